"""Finds out whether a workspace exists, without creating it.

A remote backend creates a workspace when its state is read. If it has no other workspace, even
``init`` does.
"""

from dataclasses import replace
from pathlib import Path

from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.opentofu.code.backends import get_backend_type, get_workspace
from sluiceway.adapters.opentofu.commands import Commands
from sluiceway.processes import Outcome


class MissingWorkspace(Exception):
    """The stack's workspace doesn't exist yet."""


def has_remote_workspace(commands: Commands) -> bool:
    workspace = get_workspace(commands.workplace.stack, commands.workplace.environment)
    return workspace != "default" and get_backend_type(commands.root_module) != "local"


def is_listed(commands: Commands, workspace_list: Outcome) -> bool:
    """Check whether the output of ``workspace list`` has the stack's workspace."""
    workspace = get_workspace(commands.workplace.stack, commands.workplace.environment)
    lines = workspace_list.stdout.decode("utf-8", "replace").splitlines()
    return f"* {workspace}" in lines or f"  {workspace}" in lines


def require_workspace(commands: Commands, plugin_cache: Path | None) -> None:
    """Ask from the default workspace, and raise ``MissingWorkspace`` if the stack's is not there.

    Asking may fail, for example with a role that can read only the stack's own state.
    """
    runner = commands.workplace.runner
    init = commands.init(in_workspace=False, plugin_cache=plugin_cache)
    try:
        if not succeeded(runner.run(replace(init, tried=True))):
            return
        outcome = runner.run(replace(commands.workspace_list(), tried=True))
        if succeeded(outcome) and not is_listed(commands, outcome):
            raise MissingWorkspace
    finally:
        # The backend's settings may differ in the stack's workspace.
        (commands.data_directory / "terraform.tfstate").unlink(missing_ok=True)
