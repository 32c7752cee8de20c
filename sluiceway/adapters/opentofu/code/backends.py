"""Reads a stack's backend settings and workspace, which together say where its state is stored.

The settings come from the ``backend`` or ``cloud`` block and from ``-backend-config`` flags. A
backend is partial if a required setting is in neither. OpenTofu also allows variables and locals
in the block.
"""

import hashlib
import os
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from functools import cached_property

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.opentofu.code.evaluator import collect_definitions
from sluiceway.adapters.opentofu.code.hcl import Expression, Quoted, is_single_string
from sluiceway.adapters.opentofu.code.modules import NO_PRIVATE_FILES, Module, PrivateFiles
from sluiceway.adapters.opentofu.code.variables import (
    list_plan_flags,
    list_var_files,
    parse_cli_args,
    read_assignments,
)
from sluiceway.adapters.opentofu.tools import TOOLS
from sluiceway.model import sops
from sluiceway.model.results import Failure
from sluiceway.model.stacks import Stack

LOCATION_SETTINGS = {
    "s3": (
        "bucket", "key", "workspace_key_prefix", "endpoint", "endpoints",
        "$AWS_ENDPOINT_URL", "$AWS_ENDPOINT_URL_S3", "$AWS_S3_ENDPOINT",
    ),
    "gcs": ("bucket", "prefix", "storage_custom_endpoint"),
    "azurerm": ("storage_account_name", "container_name", "key", "environment"),
    "http": ("address", "$TF_HTTP_ADDRESS"),
    "consul": ("address", "datacenter", "path", "$CONSUL_HTTP_ADDR"),
    "pg": (
        "conn_str", "schema_name", "table_name",
        "$PG_CONN_STR", "$PG_SCHEMA_NAME", "$PG_TABLE_NAME", "$PGHOST", "$PGPORT", "$PGDATABASE",
    ),
    "cloud": ("hostname", "organization", "name", "$TF_CLOUD_HOSTNAME", "$TF_CLOUD_ORGANIZATION"),
}  # fmt: skip
"""The settings and environment variables (with ``$``) that locate a state, by type of backend."""

_GENERIC_LOCATION_SETTINGS = (
    "path", "workspace_dir", "name", "organization", "bucket", "key", "prefix",
)  # fmt: skip

# The settings without which a backend can't locate a state. Regions and credentials are not
# checked, because they can come from too many sources.
_REQUIRED_SETTINGS = {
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
# The environment variables that can replace a backend's only required setting.
_FALLBACK_VARIABLES = {"http": "TF_HTTP_ADDRESS", "cloud": "TF_CLOUD_ORGANIZATION"}

_REFERENCE = re.compile(r"\b(?:var|local)\.[\w-]+")
_INTERPOLATED_REFERENCE = re.compile(r"\$\{\s*+((?:var|local)\.[\w-]++)\s*+\}")
# An expression with one of these strings may have another value in another directory.
_CALLS_OR_READS_DIRECTORY = ("(", "path.")
_READS_DIRECTORY = ("file", "path")
_MAX_REFERENCE_DEPTH = 8
_MAX_SETTING_LENGTH = 4096


def get_workspace(stack: Stack, environment: Mapping[str, str]) -> str:
    """Return the workspace in which a stack's commands run."""
    return stack.options.get("workspace") or environment.get("TF_WORKSPACE") or "default"


def get_backend_type(module: Module) -> str:
    """Return the type of a module's backend, or ``cloud`` for a ``cloud`` block."""
    backend = module.backend
    if backend is None:
        return "local"
    return backend.labels[0] if backend.labels else backend.type


def backend_arguments(stack: Stack, private_files: PrivateFiles = NO_PRIVATE_FILES) -> list[str]:
    """Return the values of the stack's ``-backend-config`` flags. A later value wins."""
    files = [private_files.locate(name) for name in stack.options.get("backendConfigFiles", ())]
    settings = sorted(stack.options.get("backendConfig", {}).items())
    return files + [f"{key}={value}" for key, value in settings]


def resolve_backend(
    stack: Stack, module: Module, environment: Mapping[str, str]
) -> tuple[str, dict[str, str]]:
    """Return the type of a stack's backend, and its settings with references resolved."""
    resolver = _SettingResolver(stack, module, environment)
    settings = {}
    for name, expression in _iter_settings(stack, module, environment):
        settings[name] = resolver.resolve(expression)
    return get_backend_type(module), settings


def resolve_for_comparison(
    stack: Stack, module: Module, environment: Mapping[str, str], *, equal_in_doubt: bool
) -> tuple[dict[str, str], set[str]]:
    """Return the backend's settings to compare with other stacks', and those that are uncertain."""
    directory_hints = _READS_DIRECTORY if equal_in_doubt else _CALLS_OR_READS_DIRECTORY
    settings, uncertain_names = {}, set()
    for name, expression in dict(_iter_settings(stack, module, environment)).items():
        resolver = _SettingResolver(stack, module, environment, directory_hints)
        settings[name] = resolver.resolve(expression)
        if resolver.has_unknown_input or sops.MARKER in settings[name]:
            uncertain_names.add(name)
    return settings, uncertain_names


def describe_state_location(
    workplace: Workplace, module: Module, environment: Mapping[str, str]
) -> str:
    """Return the string by which the seal identifies the stack's state.

    The seal's key can't do that: a copied state keeps its lineage, and a user's own key is the same
    for all stacks. Only the settings in the repo's files that locate the state count, because each
    job may have its own endpoint and credentials. So ``environment`` has only what files set.
    """
    backend_type, settings = resolve_backend(workplace.stack, module, environment)
    names = set(LOCATION_SETTINGS.get(backend_type, _GENERIC_LOCATION_SETTINGS))
    # A connection string includes credentials.
    names.discard("conn_str")

    location = sorted((name, value) for name, value in settings.items() if name in names)
    workspace = get_workspace(workplace.stack, workplace.environment)
    return ascii((workspace, backend_type, location))


@dataclass(frozen=True, slots=True)
class PartialBackend:
    """A backend that lacks the required settings in ``missing``."""

    backend_type: str
    missing: tuple[str, ...]

    @property
    def description(self) -> str:
        """A clause that says what is missing."""
        block = "cloud block" if self.backend_type == "cloud" else f"{self.backend_type} backend"
        *others, last = self.missing
        names = f"{', '.join(others)} and {last}" if others else last
        return f"the {block} lacks {names}"

    @property
    def variable(self) -> str:
        """The environment variable that can complete the backend."""
        return _FALLBACK_VARIABLES.get(self.backend_type, "TF_CLI_ARGS_init")

    @property
    def remedy(self) -> str:
        """A clause that says how to complete the backend in the repo's files."""
        # A cloud block does not accept -backend-config.
        if self.backend_type == "cloud":
            return "add it to the block"
        return "complete it with options.backendConfig or options.backendConfigFiles"


def find_partial_backend(
    stack: Stack, module: Module, environment: Mapping[str, str]
) -> PartialBackend | None:
    """Return what the stack's backend lacks, or None unless it certainly lacks something."""
    missing = list_missing_settings(stack, module, environment)
    if not missing:
        return None

    # A file that is encrypted, or does not exist here, may provide the rest in the job.
    for name in list_backend_files(stack, environment):
        if not os.path.isfile(module.directory / name) or module.is_still_encrypted(name):  # noqa: PTH113 - Path.is_file can raise
            return None
    return PartialBackend(get_backend_type(module), missing)


def list_missing_settings(
    stack: Stack, module: Module, environment: Mapping[str, str]
) -> tuple[str, ...]:
    """Return the required settings of the backend that we can't find."""
    backend_type = get_backend_type(module)
    if backend_type not in _REQUIRED_SETTINGS:
        return ()
    if backend_type in _FALLBACK_VARIABLES and environment.get(_FALLBACK_VARIABLES[backend_type]):
        return ()

    settings = dict(_iter_settings(stack, module, environment))
    required = _REQUIRED_SETTINGS[backend_type]
    return tuple(name for name in required if _is_unset(settings.get(name, ())))


def list_backend_files(stack: Stack, environment: Mapping[str, str]) -> list[str]:
    return [argument for argument in _list_all_arguments(stack, environment) if "=" not in argument]


def explain_partial_backend(workplace: Workplace, failure: Failure) -> Failure:
    """Add the settings that the backend lacks to an unexplained failure of ``init``.

    The backend is not checked before ``init``, because a replay lacks the environment that
    completed the backend during the recording.
    """
    reason = failure.reason
    is_explained = bool(reason.id) or reason.detail is not None
    if reason.kind != "preparation-failed" or reason.exit_code is None or is_explained:
        return failure

    module = Module(workplace.directory, TOOLS[workplace.stack.tool].suffixes)
    partial = find_partial_backend(workplace.stack, module, workplace.environment)
    if partial is None:
        return failure

    remedy = partial.remedy[0].upper() + partial.remedy[1:]
    explained = replace(
        reason,
        what=f"{reason.what}, and {partial.description}",
        next_step=f"{remedy}, or set {partial.variable} in the job.",
    )
    return replace(failure, reason=explained)


def _is_unset(value: Expression) -> bool:
    is_null = value == ("null",) and not is_single_string(value)
    return is_null or not "".join(value)


def _iter_settings(
    stack: Stack, module: Module, environment: Mapping[str, str]
) -> Iterator[tuple[str, Expression]]:
    """Yield the backend's settings. A later setting with the same name wins."""
    if module.backend is None:
        return

    for name, value in module.backend.all_attributes():
        yield name, value
        # In JSON syntax, the block `workspaces { name = … }` is read as one attribute.
        if name == "workspaces":
            yield "name", value

    for argument in _list_all_arguments(stack, environment):
        name, equals, text = argument.partition("=")
        if equals:
            yield name, (Quoted(text),)
        else:
            yield from module.read_settings(argument).items()


def _list_all_arguments(stack: Stack, environment: Mapping[str, str]) -> list[str]:
    """Return the ``-backend-config`` values of the environment, followed by the stack's own."""
    flags = parse_cli_args(environment, "TF_CLI_ARGS_init")
    arguments = [flag.value for flag in flags if flag.name == "-backend-config" and flag.value]
    return arguments + backend_arguments(stack)


class _SettingResolver:
    """Turns a backend setting into a string that can be compared between stacks.

    Unlike ``Evaluator``, it never answers "unknown", which would make different settings look
    equal. The strings go into the seal, so their format must not change.
    """

    def __init__(
        self,
        stack: Stack,
        module: Module,
        environment: Mapping[str, str],
        directory_hints: tuple[str, ...] = _CALLS_OR_READS_DIRECTORY,
    ) -> None:
        self.has_unknown_input = False
        self._directory_hints = directory_hints
        self._stack = stack
        self._module = module
        self._environment = environment
        self._resolved: dict[str, str] = {}

    def resolve(self, expression: Expression, depth: int = 0) -> str:
        """Return the value of a simple expression, or else a description of it and its inputs."""
        text = "".join(expression)
        is_string = is_single_string(expression)
        if not is_string and _REFERENCE.fullmatch(text):
            return self._resolve_name(text, depth)

        if is_string and "{" not in _INTERPOLATED_REFERENCE.sub("", text):
            value = _INTERPOLATED_REFERENCE.sub(
                lambda match: self._resolve_name(match[1], depth), text
            )
            return _hash_if_long(value)

        source_text = " ".join(expression).replace(" . ", ".")
        inputs = [self._resolve_name(name, depth) for name in _REFERENCE.findall(source_text)]
        may_depend_on_directory = any(hint in text for hint in self._directory_hints)
        directory = self._stack.path if may_depend_on_directory else ""
        return _hash_if_long(repr([text, directory, *inputs]))

    def _resolve_name(self, name: str, depth: int) -> str:
        if name not in self._resolved:
            if name in self._definitions and depth < _MAX_REFERENCE_DEPTH:
                self._resolved[name] = self.resolve(self._definitions[name], depth + 1)
            else:
                # The stack's id keeps an unknown value from equalling that of another stack.
                self._resolved[name] = f"{name} of {self._stack.id}"
                self.has_unknown_input = True
        return self._resolved[name]

    @cached_property
    def _definitions(self) -> dict[str, Expression]:
        variables = dict(read_assignments(self._stack, self._module, self._environment))
        flags = list_plan_flags(self._stack, self._module.directory, self._environment)
        if any(map(self._module.is_still_encrypted, list_var_files(flags))):
            # A file that we can't read may override any default.
            for name, default in self._module.variable_defaults():
                if variables.get(name) == default:
                    del variables[name]
        return collect_definitions(self._module, variables)


def _hash_if_long(text: str) -> str:
    if len(text) <= _MAX_SETTING_LENGTH:
        return text
    return hashlib.sha256(ascii(text).encode()).hexdigest()
