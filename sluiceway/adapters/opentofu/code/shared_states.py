"""Detects stacks that use the same state, since deploying one would take over the other's objects.

The check reads the stacks' files. ``init`` would know each backend for certain, but this job has no
reason to initialise the other stacks.
"""

import os
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.opentofu.code.backends import (
    LOCATION_SETTINGS,
    find_partial_backend,
    get_backend_type,
    get_workspace,
    list_backend_files,
    list_missing_settings,
    resolve_for_comparison,
)
from sluiceway.adapters.opentofu.code.digests import digest
from sluiceway.adapters.opentofu.code.modules import Module, read_text
from sluiceway.adapters.opentofu.tools import TERRAGRUNT, TOOLS
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.stacks import Stack

_MAX_NAMED_STACKS = 3


def check_shared_state(workplace: Workplace) -> Reason | None:
    """Return a reason not to plan the stack if another stack has the same state."""
    stack = workplace.stack
    # A stack that is being retired doesn't stop the one that has taken over its state.
    neighbours = [
        other for other in workplace.neighbours if other.tool in TOOLS and not other.destroy
    ]
    if not neighbours:
        return None

    own_state = _digest_settings(workplace, stack)
    sharing = [other.id for other in neighbours if _digest_settings(workplace, other) == own_state]
    if not sharing:
        return None
    next_step = "Give each its own workspace, or its own backendConfig or backendConfigFiles."
    return explain_shared_state(stack, sharing, next_step)


def explain_shared_state(stack: Stack, sharing: Sequence[str], next_step: str = "") -> Reason:
    """Explain that the stacks in ``sharing`` have the same state. A destroy has its own advice."""
    names = ", ".join(sharing[:_MAX_NAMED_STACKS])
    if len(sharing) > _MAX_NAMED_STACKS:
        names += f" and {len(sharing) - _MAX_NAMED_STACKS} more"
    consequence = "a deploy of one would take over the other's objects"
    if stack.destroy:
        consequence = "destroying it would delete objects that are still in use"
        next_step = "If the stack was renamed, remove its old entry instead."
    return Reason(
        "preparation-failed",
        f"{stack.id} has the same backend and workspace as {names}, so {consequence}",
        next_step,
        detail="state-shared",
        names={"stack": sharing[0]},
    )


def require_unused_state(workplace: Workplace, tools: tuple[str, ...]) -> None:
    """Refuse a destroy if a living stack of ``tools`` has the same state, or may have."""
    own_identity = find_state(workplace, workplace.stack)
    for other in workplace.neighbours:
        if other.destroy or other.tool not in tools:
            continue
        identity = find_state(workplace, other)
        if identity is None or own_identity is None:
            what = (
                f"It can't be told whether {other.id} has the same state, so nothing is destroyed"
            )
            next_step = f"Destroy it in a job in which `sluiceway preview {other.id}` works."
            names = {"stack": other.id}
            reason = Reason("preparation-failed", what, next_step, names=names)
            raise StepFailed(Failure(reason, refused=True))
        if identity == own_identity:
            reason = explain_shared_state(workplace.stack, [other.id])
            raise StepFailed(Failure(reason, refused=True))


def find_state(workplace: Workplace, stack: Stack) -> str | None:
    """Identify the state of a root module or a unit of Terragrunt, once for the job."""
    key = ("state", stack.id)
    if key not in workplace.job_cache:
        if stack.tool == TERRAGRUNT:
            # This prepares the unit in its own environment, and registers its state.
            workplace.outputs_of(stack)
        elif (environment := workplace.environment_of(stack)) is not None:
            workplace.job_cache[key] = identify_state(stack, workplace.root, environment)
    identity: str | None = workplace.job_cache.get(key)
    return identity


def identify_state(stack: Stack, root: Path, environment: Mapping[str, str]) -> str | None:
    """Return a digest of where the state is, or None if the files don't tell.

    A destroy relies on this, so in doubt two states are equal. For ``check_shared_state``, which
    stops both stacks, in doubt they differ.
    """
    module = Module(root / stack.path, TOOLS[stack.tool].suffixes)
    if not module.files or list_missing_settings(stack, module, environment):
        return None
    location = _locate_state(stack, module, environment, equal_in_doubt=True)
    return digest(location.place) if location.is_certain else None


def _digest_settings(workplace: Workplace, stack: Stack) -> str:
    """Return a digest that is equal only for stacks with one state. It is cached for the job."""
    cache_key = ("state settings", workplace.root, stack.id)
    if cache_key not in workplace.job_cache:
        environment = workplace.environment_of(stack)
        module = Module(workplace.root / stack.path, TOOLS[stack.tool].suffixes)
        # This job may lack the stack's env file, which may set a workspace. The state is unknown
        # then, so it must not equal any other.
        if environment is None or find_partial_backend(stack, module, environment):
            workplace.job_cache[cache_key] = digest(stack.id)
        else:
            location = _locate_state(stack, module, environment, equal_in_doubt=False)
            workplace.job_cache[cache_key] = digest(location)
    return str(workplace.job_cache[cache_key])


class _Location(NamedTuple):
    """Where a state is, as far as the stack's files tell."""

    place: object
    is_certain: bool
    other_inputs: list[str]
    """What may affect the place in ways that we can't see."""


def _locate_state(
    stack: Stack, module: Module, environment: Mapping[str, str], *, equal_in_doubt: bool
) -> _Location:
    backend_type, workspace = get_backend_type(module), get_workspace(stack, environment)
    settings, uncertain_names = resolve_for_comparison(
        stack, module, environment, equal_in_doubt=equal_in_doubt
    )
    other_inputs = [
        read_text(module.directory / name)
        for name in list_backend_files(stack, environment)
        if module.is_still_encrypted(name)
    ]
    if backend_type == "local":
        path = _locate_local_state(module.directory, settings, workspace)
        return _Location(path, not uncertain_names, other_inputs)

    # For a backend that we don't know, every setting and environment variable counts.
    names = list(LOCATION_SETTINGS.get(backend_type) or sorted(settings))
    if backend_type not in LOCATION_SETTINGS:
        other_inputs += sorted(map("=".join, environment.items()))
    if backend_type == "cloud" and workspace == "default":
        # These select the workspace if none is named.
        names += ["tags", "project", "$TF_CLOUD_PROJECT"]

    settings |= {f"${name}": value for name, value in environment.items()}
    place = backend_type, workspace, [(name, settings[name]) for name in names if name in settings]
    return _Location(place, uncertain_names.isdisjoint(names), other_inputs)


def _locate_local_state(directory: Path, settings: Mapping[str, str], workspace: str) -> str:
    if workspace == "default":
        path = settings.get("path") or "terraform.tfstate"
    else:
        workspaces_directory = settings.get("workspace_dir") or "terraform.tfstate.d"
        path = f"{workspaces_directory}/{workspace}/terraform.tfstate"

    # Escape characters such as NUL, which realpath rejects, and drop the quotes that ascii() adds.
    escaped_path = ascii(path)[1:-1]
    return os.path.realpath(directory / escaped_path)
