"""Where a stack's state is, told from its files: two stacks that share one turn each other's objects into their own.

The files are asked, not ``init``, because the other stack may be one that this job does not work on.
"""

import hashlib
import os
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.opentofu.code.hcl import Expression, Quoted
from sluiceway.adapters.opentofu.code.modules import Module, settings_in
from sluiceway.adapters.opentofu.code.variables import parse_cli_args, read_assignments
from sluiceway.adapters.opentofu.tools import TOOLS
from sluiceway.model.results import Failure
from sluiceway.model.stacks import Stack

_PLACES = {
    "s3": "bucket key workspace_key_prefix endpoint endpoints $AWS_ENDPOINT_URL $AWS_ENDPOINT_URL_S3 $AWS_S3_ENDPOINT",
    "gcs": "bucket prefix storage_custom_endpoint",
    "azurerm": "storage_account_name container_name key environment",
    "http": "address $TF_HTTP_ADDRESS",
    "consul": "address datacenter path $CONSUL_HTTP_ADDR",
    "pg": "conn_str schema_name table_name $PG_CONN_STR $PG_SCHEMA_NAME $PG_TABLE_NAME $PGHOST $PGPORT $PGDATABASE",
    "cloud": "hostname organization name $TF_CLOUD_HOSTNAME $TF_CLOUD_ORGANIZATION",
}
"""The settings and variables that say where a backend keeps a state. Of any other backend all of them count."""

_REQUIRED = {
    "s3": ("bucket", "key"),
    "gcs": ("bucket",),
    "azurerm": ("storage_account_name", "container_name", "key"),
    "http": ("address",),
    "consul": ("path",),
    "kubernetes": ("secret_suffix",),
    "oss": ("bucket",),
    "cos": ("bucket",),
    "oci": ("bucket", "namespace"),
    "remote": ("organization",),
    "cloud": ("organization",),
}
"""The settings without which a backend has no place for a state. Regions and credentials have too many sources."""
_FROM_ENVIRONMENT = {"http": "TF_HTTP_ADDRESS", "cloud": "TF_CLOUD_ORGANIZATION"}
"""The variables that can stand in for a backend's only required setting."""

_REFERENCE = re.compile(r"\b(?:var|local)\.[\w-]+")
_INTERPOLATED = re.compile(r"\$\{\s*+((?:var|local)\.[\w-]++)\s*+\}")
_DEEPEST = 8
_LONGEST = 4096
"""How many references are followed one behind the other, and how long a text may get by that."""


@dataclass(frozen=True, slots=True)
class PartialBackend:
    """A backend of type ``kind`` that is not given the required settings in ``missing``."""

    kind: str
    missing: tuple[str, ...]

    @property
    def description(self) -> str:
        """What is missing, as a clause."""
        *others, last = self.missing
        block = "cloud block" if self.kind == "cloud" else f"{self.kind} backend"
        return f"the {block} lacks {', '.join(others)}{' and ' if others else ''}{last}"

    @property
    def variable(self) -> str:
        """The environment variable that can complete the backend."""
        return _FROM_ENVIRONMENT.get(self.kind, "TF_CLI_ARGS_init")

    @property
    def remedy(self) -> str:
        """How to complete the backend in the repo's files, as a clause."""
        if self.kind == "cloud":  # it takes no -backend-config
            return "add it to the block"
        return "complete it with options.backendConfig or options.backendConfigFiles"


def partial_backend(
    stack: Stack, module: Module, environment: Mapping[str, str]
) -> PartialBackend | None:
    """Return what the backend lacks after the stack's options and ``environment``; None if nothing, or if unsure."""
    kind = backend_kind(module)
    if kind not in _REQUIRED or environment.get(_FROM_ENVIRONMENT.get(kind, "")):
        return None
    settings = dict(_settings(stack, module, environment))
    missing = tuple(name for name in _REQUIRED[kind] if _is_unset(settings.get(name, ())))
    # A file that can't be read here may hold the rest, and if not, the tool names it.
    files = [
        module.directory / name
        for name in _all_backend_arguments(stack, environment)
        if "=" not in name
    ]
    return PartialBackend(kind, missing) if missing and all(map(os.path.isfile, files)) else None


def explain_partial_backend(place: Workplace, failure: Failure) -> Failure:
    """Add what a partial backend lacks to an unexplained failure of ``init``.

    The tool is asked first: a replay lacks the environment that completed the backend when it was recorded.
    """
    reason = failure.reason
    if reason.kind != "preparation-failed" or reason.exit_code is None or reason.detail is not None:
        return failure
    module = Module(place.directory, TOOLS[place.stack.tool].suffixes)
    if partial := partial_backend(place.stack, module, place.environment):
        next_step = f"{partial.remedy[0].upper()}{partial.remedy[1:]}, or set {partial.variable} in the job."
        reason = replace(
            reason, what=f"{reason.what}, and {partial.description}", next_step=next_step
        )
    return replace(failure, reason=reason)


def _is_unset(value: Expression) -> bool:
    return not "".join(value) or (value == ("null",) and not isinstance(value[0], Quoted))


def backend_kind(module: Module) -> str:
    """Return the type of a module's backend; ``cloud`` for a cloud block."""
    return (*module.backend.labels, module.backend.type)[0] if module.backend else "local"


def get_workspace(stack: Stack, environment: Mapping[str, str]) -> str:
    """Return the workspace in which a stack's commands run."""
    return stack.options.get("workspace") or environment.get("TF_WORKSPACE") or "default"


def backend_arguments(stack: Stack) -> list[str]:
    """Return the values of the stack's ``-backend-config`` flags: its files, then ``key=value``, which wins."""
    settings = sorted(stack.options.get("backendConfig", {}).items())
    return [
        *stack.options.get("backendConfigFiles", ()),
        *(f"{key}={value}" for key, value in settings),
    ]


def resolve_backend(
    stack: Stack, module: Module, environment: Mapping[str, str]
) -> tuple[str, dict[str, str]]:
    """Return the type of a stack's backend, and its settings as far as they can be worked out."""
    values = _Values(stack, module, environment)
    return backend_kind(module), {
        name: values.settled(value) for name, value in _settings(stack, module, environment)
    }


def describe_state_location(place: Workplace, module: Module) -> str:
    """Return which state a plan is for: a copy of a state has its lineage, and a key of one's own is the same for all.

    Of the backend only what the files say of the place counts, since each job may have its own way in.
    """
    kind, settings = resolve_backend(place.stack, module, {})
    counted = set(
        _PLACES.get(kind, "path workspace_dir name organization bucket key prefix").split()
    ) - {"conn_str"}
    named = sorted(it for it in settings.items() if it[0] in counted)
    return ascii((get_workspace(place.stack, place.environment), kind, named))


def _settings(
    stack: Stack, module: Module, environment: Mapping[str, str]
) -> Iterator[tuple[str, Expression]]:
    """Yield the backend's settings; of two with one name the later one counts."""
    if module.backend is None:
        return
    for name, value in module.backend.all_attributes():
        yield name, value
        if name == "workspaces":  # a block, which JSON writes as an attribute
            yield "name", value
    for text in _all_backend_arguments(stack, environment):
        name, equals, setting = text.partition("=")
        yield from (
            [(name, (Quoted(setting),))] if equals else settings_in(module.directory / text).items()
        )


def _all_backend_arguments(stack: Stack, environment: Mapping[str, str]) -> list[str]:
    flags = [
        value
        for flag, value in parse_cli_args(environment, "TF_CLI_ARGS_init")
        if flag == "-backend-config" and value
    ]
    return [*flags, *backend_arguments(stack)]


class _Values:
    """The variables and locals from which OpenTofu may take a backend's settings. They are read when first needed."""

    def __init__(self, stack: Stack, module: Module, environment: Mapping[str, str]) -> None:
        self._stack, self._module, self._environment = stack, module, environment
        self._known: dict[str, Expression] = {}
        self._settled: dict[str, str] = {}

    def settled(self, value: Expression, depth: int = 0) -> str:
        """Return the text that an expression gives. Of one that we can't work out: all that it depends on."""
        text = "".join(value)
        is_text = len(value) == 1 and isinstance(value[0], Quoted)
        if not is_text and _REFERENCE.fullmatch(text):
            return self._named(text, depth)
        if is_text and "{" not in _INTERPOLATED.sub("", text):
            return _short(_INTERPOLATED.sub(lambda found: self._named(found[1], depth), text))
        inputs = [
            self._named(name, depth)
            for name in _REFERENCE.findall(" ".join(value).replace(" . ", "."))
        ]
        return _short(
            repr([text, self._stack.path if "(" in text or "path." in text else "", *inputs])
        )

    def _named(self, name: str, depth: int) -> str:
        if not self._known:
            self._known = {
                f"var.{key}": it
                for key, it in read_assignments(self._stack, self._module, self._environment)
            }
            for block in self._module.blocks("locals"):
                self._known |= {f"local.{key}": it for key, it in block.attributes.items()}
            self._known[""] = ()
        if name not in self._settled:
            known = name in self._known and depth < _DEEPEST
            self._settled[name] = (
                self.settled(self._known[name], depth + 1)
                if known
                else f"{name} of {self._stack.id}"
            )
        return self._settled[name]


def _short(text: str) -> str:
    return text if len(text) <= _LONGEST else hashlib.sha256(ascii(text).encode()).hexdigest()
