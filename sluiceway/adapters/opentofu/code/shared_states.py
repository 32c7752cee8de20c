"""Where a stack's state is, told from its files: two stacks that share one turn each other's objects into their own.

The files are asked, not ``init``, because the other stack may be one that this job does not work on.
"""

import hashlib
import os
from collections.abc import Mapping
from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.opentofu.code.backends import (
    _PLACES,
    get_workspace,
    partial_backend,
    resolve_backend,
)
from sluiceway.adapters.opentofu.code.modules import Module
from sluiceway.adapters.opentofu.tools import TOOLS
from sluiceway.model.reasons import Reason
from sluiceway.model.stacks import Stack


def check_shared_state(place: Workplace) -> Reason | None:
    """Return why the stack must not be planned, if a neighbour has the same state."""
    stack, others = place.stack, [other for other in place.neighbours if other.tool in TOOLS]
    own = _state(place, stack) if others else ""
    if sharing := [other.id for other in others if _state(place, other) == own]:
        named = ", ".join(sharing[:3]) + (f" and {len(sharing) - 3} more" if sharing[3:] else "")
        return Reason(
            "preparation-failed",
            f"{stack.id} has the same backend and workspace as {named}, so a deploy of one would take over the "
            "other's objects",
            "Give each its own workspace, or its own backendConfig or backendConfigFiles.",
            detail="state-shared",
            names={"stack": sharing[0]},
        )
    return None


def _state(place: Workplace, stack: Stack) -> str:
    """Return a digest that is the same for two stacks with one state."""
    if ("state", stack.id) not in place.shared:
        # Where this job lacks a neighbour's env file, which may name a workspace, its state can't be told.
        environment = place.environment_of(stack)
        described = ascii(
            stack.id if environment is None else _described(stack, place.root, environment)
        )
        place.shared["state", stack.id] = hashlib.sha256(described.encode()).hexdigest()
    return str(place.shared["state", stack.id])


def _described(stack: Stack, root: Path, environment: Mapping[str, str]) -> object:
    module = Module(root / stack.path, TOOLS[stack.tool].suffixes)
    if partial_backend(stack, module, environment):
        return stack.id
    kind, settings = resolve_backend(stack, module, environment)
    workspace = get_workspace(stack, environment)
    if kind == "local":
        path = settings.get("path") or "terraform.tfstate"
        if workspace != "default":
            path = f"{settings.get('workspace_dir') or 'terraform.tfstate.d'}/{workspace}/terraform.tfstate"
        return os.path.realpath(module.directory / ascii(path)[1:-1])
    settings |= {f"${name}": value for name, value in environment.items()}
    counted = _PLACES[kind].split() if kind in _PLACES else sorted(settings)
    if kind == "cloud" and workspace == "default":
        # without a name, these select the workspace
        counted += ["tags", "project", "$TF_CLOUD_PROJECT"]
    return kind, workspace, [(name, settings[name]) for name in counted if name in settings]
