"""Reads a root module's outputs for other stacks. It starts no provider, and writes no state."""

import json
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import replace
from typing import Any

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed, UnreadableOutput
from sluiceway.adapters.json_trees import as_mapping, as_string, get_child
from sluiceway.adapters.opentofu.code.backends import get_workspace
from sluiceway.adapters.opentofu.code.configuration import Configuration, Node
from sluiceway.adapters.opentofu.code.modules import Module
from sluiceway.adapters.opentofu.commands import Commands
from sluiceway.adapters.opentofu.errors import require_success
from sluiceway.adapters.opentofu.init.initialise import WORKSPACE_DIRECTORY, initialise
from sluiceway.adapters.opentofu.init.workspaces import (
    MissingWorkspace,
    has_remote_workspace,
    is_listed,
)
from sluiceway.adapters.opentofu.tools import TOOLS, extract_json
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.settings import Output, Outputs, Setting, SettingValue


def read_outputs(workplace: Workplace) -> Outputs:
    outputs, _ = read_state(workplace)
    return outputs


def read_state(workplace: Workplace) -> tuple[Outputs, dict[str, Any]]:
    """Return the outputs, and the state that they are from."""
    code = _load_root_module(workplace)
    declared = frozenset(node.head[1] for node in code.nodes("output"))
    state = _read_state(workplace, code) or {}

    values = {}
    for name, output in as_mapping(state.get("outputs")).items():
        # The state learns that an output has become sensitive only with the next deploy.
        is_marked_in_code = code.setting(Node((), ("output", name)), "sensitive") == "true"
        is_secret = is_marked_in_code or get_child(output, "sensitive") is True
        values[name] = Output(get_child(output, "value"), is_secret)

    is_deployed = bool(values or state.get("resources"))
    return Outputs(values, is_deployed, declared, seal_key=as_string(state.get("lineage"))), state


def is_state_empty(workplace: Workplace) -> bool:
    """Check that the state certainly has no object and no output, without a plan."""
    state = find_state(workplace)
    return state is not None and not state.get("resources") and not state.get("outputs")


def find_state(workplace: Workplace) -> dict[str, Any] | None:
    """Return the state, or None if finding it takes an output that doesn't exist."""
    return _read_state(workplace, _load_root_module(workplace))


def _load_root_module(workplace: Workplace) -> Configuration:
    return Configuration({(): Module(workplace.directory, TOOLS[workplace.stack.tool].suffixes)})


def _read_state(workplace: Workplace, code: Configuration) -> dict[str, Any] | None:
    settings = _resolve_settings_for_init(workplace, code)
    if settings is None:
        return None
    workplace = replace(workplace, settings=settings)
    try:
        with _leave_no_workspace(workplace), initialise(workplace, may_create=False) as stack:
            return _pull_state(stack.commands) if _has_workspace(stack.commands) else {}
    except MissingWorkspace:
        return {}


def _resolve_settings_for_init(
    workplace: Workplace, code: Configuration
) -> dict[str, SettingValue] | None:
    """Return the values of ``set`` that a backend, an encryption or a module's source may read.

    Return None if one of them is an output that doesn't exist.
    """
    root_module = code.modules[()]
    if not workplace.stack.settings or root_module is None:
        return {}

    roots = code.nodes("terraform")
    if any(module.has_computed_source for module in root_module.with_local_modules()):
        roots += code.nodes("module")
    variables = code.find_reachable(roots).root_variables()

    settings = {}
    for setting in workplace.stack.settings:
        if setting.key in variables:
            value = _resolve_setting(workplace, setting)
            if value is None:
                return None
            settings[setting.key] = value
    return settings


def _resolve_setting(workplace: Workplace, setting: Setting) -> SettingValue | None:
    if setting.is_literal:
        return SettingValue(setting.literal, is_literal=True)
    if setting.env:
        if value := workplace.environment.get(setting.env):
            return SettingValue(value, setting.is_secret)
        what = f"The state can't be read, because {setting.env} is not set"
        next_step = f"Set it in this job too: it is the value of set.{setting.key}."
        names = {"variable": setting.env}
        raise StepFailed(Reason("preparation-failed", what, next_step, names=names))

    source = next(stack for stack in workplace.neighbours if stack.id == setting.stack)
    outputs = workplace.outputs_of(source)
    if isinstance(outputs, Failure):
        raise StepFailed(outputs)
    output = outputs.values.get(setting.output) if outputs else None
    return SettingValue(output.value, output.is_secret or setting.is_secret) if output else None


@contextmanager
def _leave_no_workspace(workplace: Workplace) -> Iterator[None]:
    """Remove the empty directory that the local backend creates for a workspace that it reads."""
    parent = workplace.directory / WORKSPACE_DIRECTORY
    workspace = parent / get_workspace(workplace.stack, workplace.environment)
    missing = [directory for directory in (workspace, parent) if not directory.exists()]
    try:
        yield
    finally:
        for directory in missing:
            with suppress(OSError):
                directory.rmdir()


def _has_workspace(commands: Commands) -> bool:
    """Ask a remote backend first, because reading the state of a workspace would create it."""
    if not has_remote_workspace(commands):
        return True

    command = commands.workspace_list()
    outcome = commands.workplace.runner.run(command)
    require_success(command, outcome)
    return is_listed(commands, outcome)


def _pull_state(commands: Commands) -> dict[str, Any]:
    command = commands.state_pull()
    outcome = commands.workplace.runner.run(command)
    require_success(command, outcome)

    # For a stack without a state, the tool prints nothing.
    with suppress(ValueError, RecursionError):
        state = json.loads(extract_json(outcome).strip() or b"{}")
        if isinstance(state, dict):
            return state
    raise UnreadableOutput(f"stdout of {commands.tool.program} state pull", "one JSON object")
