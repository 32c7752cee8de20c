"""A scenario, and how it is loaded from ``scenarios/<tool>/<name>.yaml``.

A scenario starts from a copy of a repo in ``examples/``. Its steps change the files or the cluster,
and run Sluiceway's actions on them.
"""

import hashlib
import json
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Final

from recorder.clusters.admin import SYSTEM_NAMESPACES
from recorder.scenarios.steps import (
    TOOL_PLACEHOLDER,
    ActionStep,
    Outside,
    Step,
    parse_flag,
    parse_relative_path,
    parse_steps,
)
from recorder.services.catalog import SERVICES
from recorder.yaml_lines import LocatedNode, ScenarioError
from sluiceway.model.paths import Segment

__all__ = ["Scenario", "ScenarioError", "compute_digest"]

_KEYS: Final = (
    "description",
    "example",
    "repository",
    "namespaces",
    "services",
    "pods",
    "git",
    "keep",
    "showValues",
    "showInputs",
    "showInternals",
    "showEnvironment",
    "values",
    "stacks",
    "steps",
)
_REQUIRED_KEYS: Final = ("description", "example", "repository", "steps")
_DIGEST_KEYS: Final = (
    "example",
    "namespaces",
    "services",
    "pods",
    "git",
    "keep",
    "stacks",
    "steps",
)

_ACTIONS_WITHOUT_CLUSTER: Final = ("check", "check_version", "prepare")

# The name is fixed so that every take prints the same output.
_DEFAULT_NAMESPACE: Final = "shop"
_KEPT_GLOB: Final = r"<[\w.-]+>[/!](?!.*\.\.)[^/].*"
_DNS_LABEL: Final = r"[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?"


@dataclass(frozen=True, slots=True)
class Scenario:
    """The content of one scenario file."""

    file: Path
    description: str
    example: str
    repository: str
    stacks: tuple[dict[str, Any], ...]
    """Entries for ``sluiceway.yaml``. If there are any, they replace the example's own file."""
    namespaces: tuple[str, ...]
    steps: tuple[Step, ...]
    services: tuple[str, ...] = ()
    pods: bool = False
    """Whether pods get a node and become ready. The pods of Helm scenarios always do."""
    show_values: tuple[str, ...] | None = None
    """Globs that replace ``dashboard.showValues``. They affect snapshots but not recordings."""
    show_inputs: bool = False
    """Whether snapshots include the private files that commands name. Recordings never do."""
    show_internals: bool = field(default=False, kw_only=True)
    """Whether snapshots summarise the masked values, and how each command is run."""
    show_environment: bool = field(default=False, kw_only=True)
    """Whether that summary covers each command's unrecorded variables and private copies too."""
    values: bool = field(default=False, kw_only=True)
    """Whether snapshots have the values of ``--values``, and all that ``showValues`` could show."""
    git: bool = field(default=False, kw_only=True)
    """Whether the repo is a git checkout that tracks every file that is not ignored."""
    keep: tuple[str, ...] = field(default=(), kw_only=True)
    """Globs of the files that the tool writes and the adapter reads. Recordings contain them."""
    document: LocatedNode | None = field(default=None, compare=False, repr=False, kw_only=True)

    @classmethod
    def load(cls, file: Path) -> "Scenario":
        """Read ``file``. Raise a ``ScenarioError`` with the line of the first mistake."""
        if file.suffix != ".yaml":
            raise ScenarioError(
                f"{file}:1: a scenario file must end in .yaml: rename it to {file.stem}.yaml"
            )

        document = LocatedNode.load(file)
        fields = document.mapping(_KEYS, required=_REQUIRED_KEYS)
        tool = file.absolute().parent.name

        steps = parse_steps(fields["steps"], tool)
        if not any(isinstance(step, ActionStep) and step.recorded for step in steps):
            fields["steps"].fail("no step is recorded")

        show_environment = parse_flag(fields, "showEnvironment")
        return cls(
            file=file.absolute(),
            description=" ".join(fields["description"].text().split()),
            example=parse_relative_path(fields["example"]),
            repository=fields["repository"].text(),
            stacks=_parse_stacks(fields.get("stacks"), tool),
            namespaces=_parse_namespaces(fields.get("namespaces")),
            steps=steps,
            services=_parse_services(fields.get("services")),
            pods="pods" in fields and fields["pods"].one_of(("ready", "pending")) == "ready",
            show_values=fields["showValues"].strings() if "showValues" in fields else None,
            show_inputs=parse_flag(fields, "showInputs"),
            show_internals=parse_flag(fields, "showInternals") or show_environment,
            show_environment=show_environment,
            values=parse_flag(fields, "values"),
            git=parse_flag(fields, "git"),
            keep=_parse_keep(fields.get("keep")),
            document=document,
        )

    @property
    def name(self) -> str:
        return self.file.stem

    @property
    def tool(self) -> str:
        """The tool whose adapter the scenario tests."""
        return self.file.parent.name

    @property
    def home(self) -> Path:
        """The directory that contains ``scenarios``, ``examples`` and ``recordings``."""
        return self.file.parents[2]

    @property
    def recorded_steps(self) -> tuple[ActionStep, ...]:
        return tuple(step for step in self.steps if isinstance(step, ActionStep) and step.recorded)

    @property
    def needs_cluster(self) -> bool:
        for step in self.steps:
            if isinstance(step, Outside):
                return True
            if isinstance(step, ActionStep) and step.action not in _ACTIONS_WITHOUT_CLUSTER:
                return True
        return False

    @property
    def needs_sops(self) -> bool:
        """Whether a step sets one of sops's variables, even to an empty string."""
        steps = [step for step in self.steps if isinstance(step, ActionStep)]
        return any(name.startswith("SOPS_") for step in steps for name, _ in step.environment)

    @property
    def digest(self) -> str:
        """The result of ``compute_digest``, or "" if the scenario was not loaded from a file."""
        return compute_digest(self.document) if self.document else ""

    def location(self, *path: Segment) -> str:
        """Return ``file:line`` of the key or item at ``path``, such as ``"steps", 0``."""
        return self.document.location(*path) if self.document else str(self.file)

    @contextmanager
    def locate_errors(self, *path: Segment) -> Iterator[None]:
        """Prefix a ``ScenarioError`` from the ``with`` block with the location of ``path``."""
        try:
            yield
        except ScenarioError as error:
            raise ScenarioError(f"{self.location(*path)}: {error}") from None


def compute_digest(document: LocatedNode) -> str:
    """Return a digest of a scenario's steps and setup, which shows if a recording is outdated.

    Comments, quoting and the order of keys don't affect it.
    """
    data = document.to_untyped_data()
    relevant_data = {key: value for key, value in data.items() if key in _DIGEST_KEYS}
    digest = hashlib.sha256(json.dumps(relevant_data, sort_keys=True).encode()).hexdigest()
    return f"sha256:{digest[:32]}"


def _parse_stacks(node: LocatedNode | None, tool: str) -> tuple[dict[str, Any], ...]:
    if node is None:
        return ()

    entries = []
    for item in node.items():
        entry = item.to_data()
        if not isinstance(entry, dict) or "path" not in entry:
            item.fail("an entry of sluiceway.yaml's stacks is expected: a mapping with path")
        if entry.get("tool") == TOOL_PLACEHOLDER:
            entry = entry | {"tool": tool}
        entries.append(entry)
    return tuple(entries)


def _parse_namespaces(node: LocatedNode | None) -> tuple[str, ...]:
    if node is None:
        return (_DEFAULT_NAMESPACE,)

    names: list[str] = []
    for item in node.items():
        name = item.matching(
            _DNS_LABEL, "a namespace is expected: at most 63 lower-case letters, digits and -"
        )
        if name in names:
            item.fail(f"the namespace {name} is listed twice")
        if name in SYSTEM_NAMESPACES:
            item.fail(
                f"the namespace {name} belongs to the cluster and is never emptied: "
                "choose another name"
            )
        names.append(name)
    return tuple(names)


def _parse_keep(node: LocatedNode | None) -> tuple[str, ...]:
    problem = "a glob below a placeholder is expected, such as <root>/*/lock.json"
    items = node.items() if node else ()
    return tuple(item.matching(_KEPT_GLOB, problem) for item in items)


def _parse_services(node: LocatedNode | None) -> tuple[str, ...]:
    if node is None:
        return ()
    names = {item.one_of(tuple(SERVICES)) for item in node.items()}
    return tuple(sorted(names))
