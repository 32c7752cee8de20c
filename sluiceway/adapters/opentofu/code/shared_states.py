"""Detects stacks that use the same state, since deploying one would take over the other's objects.

The check reads the stacks' files. ``init`` would know each backend for certain, but this job has no
reason to initialise the other stacks.
"""

import os
from collections.abc import Mapping
from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.opentofu.code.backends import (
    LOCATION_SETTINGS,
    find_partial_backend,
    get_workspace,
    resolve_backend,
)
from sluiceway.adapters.opentofu.code.digests import digest
from sluiceway.adapters.opentofu.code.modules import Module
from sluiceway.adapters.opentofu.tools import TOOLS
from sluiceway.model.reasons import Reason
from sluiceway.model.stacks import Stack

_MAX_NAMED_STACKS = 3


def check_shared_state(workplace: Workplace) -> Reason | None:
    """Return a reason not to plan the stack if another stack has the same state."""
    stack = workplace.stack
    neighbours = [other for other in workplace.neighbours if other.tool in TOOLS]
    if not neighbours:
        return None

    own_state = _identify_state(workplace, stack)
    sharing = [other.id for other in neighbours if _identify_state(workplace, other) == own_state]
    if not sharing:
        return None

    names = ", ".join(sharing[:_MAX_NAMED_STACKS])
    if len(sharing) > _MAX_NAMED_STACKS:
        names += f" and {len(sharing) - _MAX_NAMED_STACKS} more"
    return Reason(
        "preparation-failed",
        f"{stack.id} has the same backend and workspace as {names}, so a deploy of one would take "
        "over the other's objects",
        "Give each its own workspace, or its own backendConfig or backendConfigFiles.",
        detail="state-shared",
        names={"stack": sharing[0]},
    )


def _identify_state(workplace: Workplace, stack: Stack) -> str:
    """Return a digest that is equal for stacks with the same state. It is cached for the job."""
    cache_key = ("state", stack.id)
    if cache_key not in workplace.shared:
        environment = workplace.environment_of(stack)
        if environment is None:
            # This job lacks the stack's env file, which may set a workspace. The state is unknown,
            # so it must not equal any other.
            workplace.shared[cache_key] = digest(stack.id)
        else:
            location = _locate_state(stack, workplace.root, environment)
            workplace.shared[cache_key] = digest(location)
    return str(workplace.shared[cache_key])


def _locate_state(stack: Stack, root: Path, environment: Mapping[str, str]) -> object:
    """Return a value that describes where the state is, or the stack's id if that is unknown."""
    module = Module(root / stack.path, TOOLS[stack.tool].suffixes)
    if find_partial_backend(stack, module, environment):
        return stack.id

    backend_type, settings = resolve_backend(stack, module, environment)
    workspace = get_workspace(stack, environment)
    if backend_type == "local":
        return _locate_local_state(module.directory, settings, workspace)

    settings |= {f"${name}": value for name, value in environment.items()}
    # For a backend that we don't know, every setting and environment variable counts.
    names = list(LOCATION_SETTINGS.get(backend_type) or sorted(settings))
    if backend_type == "cloud" and workspace == "default":
        # These select the workspace if none is named.
        names += ["tags", "project", "$TF_CLOUD_PROJECT"]

    location = [(name, settings[name]) for name in names if name in settings]
    return backend_type, workspace, location


def _locate_local_state(directory: Path, settings: Mapping[str, str], workspace: str) -> str:
    if workspace == "default":
        path = settings.get("path") or "terraform.tfstate"
    else:
        workspaces_directory = settings.get("workspace_dir") or "terraform.tfstate.d"
        path = f"{workspaces_directory}/{workspace}/terraform.tfstate"

    # Escape characters such as NUL, which realpath rejects, and drop the quotes that ascii() adds.
    escaped_path = ascii(path)[1:-1]
    return os.path.realpath(directory / escaped_path)
