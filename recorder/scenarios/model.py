"""A scenario: what is done to a cluster and asked of an adapter.

One YAML file, ``scenarios/<tool>/<name>.yaml``. A step is a mapping whose first key names what it does.
"""

import hashlib
import json
import re
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from functools import partial
from pathlib import Path, PurePosixPath
from typing import Any, Final, Literal, get_args

from recorder.clusters.admin import SYSTEM_NAMESPACES
from recorder.providers import shelf
from recorder.services.catalog import SERVICES
from recorder.yaml_lines import LocatedNode, ScenarioError
from sluiceway.model.paths import Segment

Action = Literal["check_version", "prepare", "preview", "drift", "diff", "deploy"]
ASKS: Final[tuple[Action, ...]] = get_args(Action)
NAMESPACE = "shop"
"""Where a scenario's stacks are deployed when it names no other: a fixed name, so that outputs are the same."""
OWN_TOOL = "<tool>"
"""What stacks and ``outside`` steps call the tool that is recorded, in a file that serves several tools."""
Variables = tuple[tuple[str, str], ...]
_DNS_LABEL = r"[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?"


@dataclass(frozen=True, slots=True)
class Edit:
    """Replace ``old``, which must occur exactly once in ``file``, by ``new``."""

    file: str
    old: str
    new: str


@dataclass(frozen=True, slots=True)
class Write:
    """Write ``text`` to ``file``, new or not."""

    file: str
    text: str


@dataclass(frozen=True, slots=True)
class Remove:
    """Remove ``file``, which must exist: a file, or a directory with all it holds."""

    file: str


@dataclass(frozen=True, slots=True)
class Pack:
    """Move ``directory`` into the archive ``file``, a gzipped tar such as a packaged chart."""

    directory: str
    file: str


@dataclass(frozen=True, slots=True)
class Outside:
    """Run a command that someone else runs against the cluster. ``argv[0]`` is a tool, or ``tool-<version>``.

    With ``killed_after`` it is killed after so many seconds, as a job that is cancelled is; it must still run then.
    With ``running``, the scenario goes on as soon as the command has printed that text, and it is killed at the end,
    or if ``killed`` at once. ``environment`` is as for :class:`Ask`.
    ``not_before`` names an object, as ``Job/migrate``, that has to be there first: a slow machine takes longer.
    In ``meanwhile``, it waits until the adapter has run a command that contains ``after``, and then
    for one that contains ``before``. Without either, it waits for the first write. With
    ``between_looks`` it runs after the first look of a wait, which is then recorded too.
    """

    argv: tuple[str, ...]
    killed_after: float | None = None
    may_fail: bool = False
    running: str = ""
    not_before: str = ""
    killed: bool = False
    environment: Variables = ()
    after: str = ""
    before: str = ""
    between_looks: bool = False


@dataclass(frozen=True, slots=True)
class Publish:
    """Publish the chart in the directory ``chart``, as it is now, ``to`` one of the scenario's services."""

    chart: str
    to: str


@dataclass(frozen=True, slots=True)
class ActionStep:
    """A step of Sluiceway on ``stack`` (empty: each stack in turn), recorded or only arranged.

    A deploy approves whatever its fresh preview shows, unless ``hash`` says what was approved. An arranged step
    that fails stops the recording, unless it ``may_fail``. ``meanwhile`` is what someone else runs between two of its
    commands. ``environment`` holds variables that the job has in this step; no recording does.
    ``user`` is the Kubernetes user to impersonate. A ``parallel`` step may send as many requests at
    once as a real job, and its previews share what they read. ``wait`` is the command line's flag.
    """

    name: str
    does: Action
    recorded: bool
    stack: str = ""
    hash: str = ""
    repair_drift: bool = False
    may_fail: bool = False
    meanwhile: tuple[Outside, ...] = ()
    environment: Variables = ()
    user: str = ""
    parallel: bool = False
    wait: bool | None = None


Step = Edit | Write | Remove | Pack | Outside | Publish | ActionStep


@dataclass(frozen=True, slots=True)
class Scenario:
    """One scenario. ``stacks`` are entries of ``sluiceway.yaml`` that replace the example's own, if there are any."""

    file: Path
    description: str
    example: str
    repository: str
    stacks: tuple[dict[str, Any], ...]
    namespaces: tuple[str, ...]
    steps: tuple[Step, ...]
    services: tuple[str, ...] = ()
    pods: bool = False
    show_values: tuple[str, ...] | None = None
    """Globs that replace ``dashboard.showValues``. They change no command, so they are no part of a recording."""
    show_inputs: bool = False
    """Whether snapshots hold the private files that commands name. No part of a recording either."""
    git: bool = field(default=False, kw_only=True)
    """Whether the repo is a git checkout, in which all files are tracked that no ``.gitignore`` names."""
    document: LocatedNode | None = field(default=None, compare=False, repr=False, kw_only=True)

    @property
    def name(self) -> str:
        """The scenario's name: its file's."""
        return self.file.stem

    @property
    def tool(self) -> str:
        """The tool whose adapter is asked: the name of the file's directory."""
        return self.file.parent.name

    @property
    def home(self) -> Path:
        """The directory that holds ``scenarios``, ``examples`` and ``recordings``."""
        return self.file.parents[2]

    @property
    def recorded(self) -> tuple[ActionStep, ...]:
        """The steps whose commands a recording holds."""
        return tuple(step for step in self.steps if isinstance(step, ActionStep) and step.recorded)

    @property
    def needs_cluster(self) -> bool:
        """Whether a step reaches a cluster; a version check does not."""
        return any(
            isinstance(step, Outside) or (isinstance(step, ActionStep) and step.does not in _FILES)
            for step in self.steps
        )

    @property
    def digest(self) -> str:
        """What changes with the steps, or with where they are played. Empty for a scenario without a file."""
        return compute_digest(self.document) if self.document else ""

    def where(self, *path: Segment) -> str:
        """Return ``file:line`` of the key or item at ``path``, such as ``"steps", 0``."""
        return self.document.where(*path) if self.document else str(self.file)

    @contextmanager
    def at(self, *path: Segment) -> Iterator[None]:
        """Put the file and line of ``path`` in front of a :class:`ScenarioError` that is raised inside."""
        try:
            yield
        except ScenarioError as error:
            raise ScenarioError(f"{self.where(*path)}: {error}") from None

    @classmethod
    def load(cls, file: Path) -> "Scenario":
        """Read ``file``; raise :class:`ScenarioError` with its line for whatever is not as it must be."""
        if file.suffix != ".yaml":
            raise ScenarioError(
                f"{file}:1: a scenario's file ends in .yaml: rename it to {file.stem}.yaml"
            )
        keys = (
            "description",
            "example",
            "repository",
            "namespaces",
            "services",
            "pods",
            "git",
            "showValues",
            "showInputs",
            "stacks",
            "steps",
        )
        document = LocatedNode.load(file)
        parts = document.mapping(keys, required=("description", "example", "repository", "steps"))
        tool = file.absolute().parent.name
        steps = tuple(_for_tool(step, tool) for step in _named(parts["steps"].items()))
        if not any(isinstance(step, ActionStep) and step.recorded for step in steps):
            parts["steps"].fail("no step is recorded")
        return cls(
            file=file.absolute(),
            description=" ".join(parts["description"].text().split()),
            example=_inside(parts["example"]),
            repository=parts["repository"].text(),
            stacks=tuple(_stack(item, tool) for item in parts["stacks"].items())
            if "stacks" in parts
            else (),
            namespaces=_namespaces(parts["namespaces"]) if "namespaces" in parts else (NAMESPACE,),
            steps=steps,
            services=_services(parts["services"]) if "services" in parts else (),
            pods="pods" in parts and parts["pods"].one_of(("ready", "pending")) == "ready",
            show_values=parts["showValues"].texts() if "showValues" in parts else None,
            show_inputs=_flag(parts, "showInputs"),
            git=_flag(parts, "git"),
            document=document,
        )


_PLAYED_KEYS: Final = ("example", "namespaces", "services", "pods", "git", "stacks", "steps")


def compute_digest(document: LocatedNode) -> str:
    """Return :attr:`Scenario.digest` for a scenario's file. Comments, quotes and the order of keys don't count."""
    played = {key: value for key, value in document.as_texts().items() if key in _PLAYED_KEYS}
    return f"sha256:{hashlib.sha256(json.dumps(played, sort_keys=True).encode()).hexdigest()[:32]}"


_FILES: Final = ("check_version", "prepare")


def _step(node: LocatedNode) -> Step:
    keys = node.keys()
    kind = keys[0] if keys else ""
    if kind not in _STEPS:
        node.fail(f"a step starts with one of {', '.join(_STEPS)}")
    return _STEPS[kind](node)


def _edit(node: LocatedNode) -> Edit:
    parts = node.mapping(("edit", "old", "new"), required=("old", "new"))
    return Edit(_inside(parts["edit"]), parts["old"].text(), parts["new"].text())


def _write(node: LocatedNode) -> Write:
    parts = node.mapping(("write", "text"), required=("text",))
    return Write(_inside(parts["write"]), parts["text"].text())


def _remove(node: LocatedNode) -> Remove:
    return Remove(_inside(node.mapping(("remove",))["remove"]))


def _pack(node: LocatedNode) -> Pack:
    parts = node.mapping(("pack", "to"), required=("to",))
    return Pack(_inside(parts["pack"]), _inside(parts["to"]))


def _outside(node: LocatedNode, other_keys: tuple[str, ...] = ()) -> Outside:
    keys = ("outside", "killed_after", "not_before", "may_fail", "running", "killed", "environment")
    parts = node.mapping((*keys, *other_keys))
    argv = parts["outside"].texts() or parts["outside"].fail("a command is expected")
    if argv[0] == shelf.PROGRAM:
        node.mapping(("outside", *other_keys))
        try:
            shelf.parse_arguments(argv[1:])
        except ScenarioError as error:
            node.fail(str(error))
    if "running" in parts:
        node.mapping(("outside", "running", "killed", "environment", *other_keys))
        printed = parts["running"].matching(r".+", "a text that the command prints is expected")
        return Outside(
            argv, running=printed, killed=_flag(parts, "killed"), environment=_variables(parts)
        )
    if "killed" in parts:
        parts["killed"].fail("killed needs running")
    seconds = _seconds(parts["killed_after"]) if "killed_after" in parts else None
    awaited = ""
    if "not_before" in parts:
        awaited = parts["not_before"].matching(r"\w+/\S+", "an object is expected, as Job/migrate")
        if seconds is None:
            parts["not_before"].fail("not_before needs killed_after")
    return Outside(
        argv, seconds, _flag(parts, "may_fail"), not_before=awaited, environment=_variables(parts)
    )


def _for_tool(step: Step, tool: str) -> Step:
    def own(outside: Outside) -> Outside:
        return (
            replace(outside, argv=(tool, *outside.argv[1:]))
            if outside.argv[0] == OWN_TOOL
            else outside
        )

    if isinstance(step, ActionStep):
        return replace(step, meanwhile=tuple(map(own, step.meanwhile)))
    return own(step) if isinstance(step, Outside) else step


def _meanwhile(node: LocatedNode) -> Outside:
    if next(iter(node.keys()), "") != "outside":
        node.fail("an outside step is expected")
    keys = ("after", "before")
    outside, parts = _outside(node, (*keys, "between_looks")), node.mapping(node.keys())
    after, before = (
        parts[key].matching(r".+", "a part of a command is expected") if key in parts else ""
        for key in keys
    )
    between_looks = _flag(parts, "between_looks")
    if between_looks and (after or before):
        parts["between_looks"].fail("between_looks can't be combined with after or before")
    return replace(outside, after=after, before=before, between_looks=between_looks)


def _publish(node: LocatedNode) -> Publish:
    parts = node.mapping(("publish", "to"), required=("to",))
    return Publish(_inside(parts["publish"]), parts["to"].one_of(("registry", "charts")))


def _services(node: LocatedNode) -> tuple[str, ...]:
    return tuple(sorted({item.one_of(tuple(SERVICES)) for item in node.items()}))


def _seconds(node: LocatedNode) -> float:
    return float(node.matching(r"[1-9]\d?", "a number of seconds is expected, 1 to 99"))


def _name(node: LocatedNode) -> str:
    # It follows the colon of --replay, and is a directory in a recording of format 1.
    return node.matching(
        r"\w[^/\\:\x00-\x1f]*", "a name is expected: a letter or digit first, and no slash or colon"
    )


def _flag(parts: dict[str, LocatedNode], key: str) -> bool:
    return key in parts and parts[key].one_of(("true", "false")) == "true"


def _variables(parts: dict[str, LocatedNode]) -> Variables:
    if (node := parts.get("environment")) is None:
        return ()
    for name in node.keys():  # noqa: SIM118 - it is no dict
        if not (name.isascii() and name.isidentifier()):
            node.fail(f"{name} is no name of a variable")
    return tuple((name, value.text()) for name, value in node.mapping(node.keys()).items())


def _ask(does: Action, node: LocatedNode) -> ActionStep:
    only_deploys = ("hash", "repair_drift", "wait") if does == "deploy" else ()
    keys = ("name", "stack", "may_fail", "environment", "user", "parallel", "meanwhile")
    parts = node.mapping((does, *keys, *only_deploys))
    recorded = parts[does].one_of(("recorded", "arranged")) == "recorded"
    if recorded and "may_fail" in parts:
        parts["may_fail"].fail(
            "may_fail is for arranged steps: the failure of a recorded step goes into the snapshot"
        )
    return ActionStep(
        name=_name(parts["name"]) if "name" in parts else "",
        does=does,
        recorded=recorded,
        stack=parts["stack"].text() if "stack" in parts else "",
        hash=parts["hash"].text() if "hash" in parts else "",
        repair_drift=_flag(parts, "repair_drift"),
        may_fail=_flag(parts, "may_fail"),
        meanwhile=tuple(map(_meanwhile, parts["meanwhile"].items()))
        if "meanwhile" in parts
        else (),
        environment=_variables(parts),
        user=parts["user"].matching(r".+", "a user name is expected") if "user" in parts else "",
        parallel=_flag(parts, "parallel"),
        wait=_flag(parts, "wait") if "wait" in parts else None,
    )


_STEPS: Final[dict[str, Callable[[LocatedNode], Step]]] = {
    "edit": _edit,
    "write": _write,
    "remove": _remove,
    "pack": _pack,
    "outside": _outside,
    "publish": _publish,
    **{does: partial(_ask, does) for does in ASKS},
}


def _namespaces(node: LocatedNode) -> tuple[str, ...]:
    names: list[str] = []
    for item in node.items():
        name = item.matching(
            _DNS_LABEL, "a namespace is expected: at most 63 lower-case letters, digits and -"
        )
        if name in names:
            item.fail(f"the namespace {name} is listed twice")
        if name in SYSTEM_NAMESPACES:
            item.fail(
                f"the namespace {name} counts as the cluster's own and is never emptied: choose another name"
            )
        names.append(name)
    return tuple(names)


def _stack(node: LocatedNode, tool: str) -> dict[str, Any]:
    entry = node.plain()
    if not isinstance(entry, dict) or "path" not in entry:
        node.fail("an entry of sluiceway.yaml's stacks is expected: a mapping with path")
    return entry | {"tool": tool} if entry.get("tool") == OWN_TOOL else entry


def _inside(node: LocatedNode) -> str:
    text = node.text()
    path = PurePosixPath(text)
    if path.is_absolute() or ".." in path.parts or not path.parts:
        node.fail("a relative path inside the example is expected")
    if re.search(rb"\0|[^/]{256}", text.encode()):
        node.fail("no file can have this name")
    return text


def _named(nodes: list[LocatedNode]) -> tuple[Step, ...]:
    """Name each unnamed step after what it does. Names of recorded steps are unique: the second is numbered 2."""
    taken: Counter[str] = Counter()
    result: list[Step] = []
    for node in nodes:
        step = _step(node)
        if isinstance(step, ActionStep):
            name = step.name or step.does
            taken[name] += step.recorded
            if step.recorded and taken[name] > 1:
                name = f"{name}-{taken[name]}"
            if step.recorded and any(
                isinstance(it, ActionStep) and it.recorded and it.name == name for it in result
            ):
                node.fail(f"an earlier step is named {name} too: give one of them another name")
            step = replace(step, name=name)
        result.append(step)
    return tuple(result)


__all__ = [
    "ASKS",
    "ActionStep",
    "Edit",
    "Outside",
    "Remove",
    "Scenario",
    "ScenarioError",
    "Step",
    "Write",
]
