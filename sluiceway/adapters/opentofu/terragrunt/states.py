"""Checks where a unit's state is: outside the working copy, and not that of another stack."""

import shutil
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.json_trees import as_list, as_mapping, get_child
from sluiceway.adapters.opentofu.code.backends import (
    describe_state_location,
    get_workspace,
    resolve_backend,
)
from sluiceway.adapters.opentofu.code.modules import Module
from sluiceway.adapters.opentofu.code.shared_states import (
    explain_shared_state,
    find_state,
    identify_state,
)
from sluiceway.adapters.opentofu.terragrunt.dependencies import Source
from sluiceway.adapters.opentofu.terragrunt.root_module import as_root_module
from sluiceway.adapters.opentofu.terragrunt.unit import Unit
from sluiceway.adapters.opentofu.tools import TERRAGRUNT, TOOLS
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.settings import Outputs
from sluiceway.repo_files import real_path

_UNSAVED_STATE = "errored.tfstate"


def require_lasting_state(workplace: Workplace, unit: Unit) -> str:
    """Refuse a state that would go with the working copy. Return its location for the seal."""
    copy = as_root_module(unit, workplace)
    module = Module(copy.directory, TOOLS[copy.stack.tool].suffixes)
    backend_type, settings = resolve_backend(copy.stack, module, copy.environment)

    is_default = get_workspace(copy.stack, copy.environment) == "default"
    setting = "path" if is_default else "workspace_dir"
    path = settings.get(setting, "")
    is_lasting = (
        path.startswith("/")
        and path.isprintable()
        and not real_path(Path(path)).is_relative_to(unit.terragrunt.scratch)
    )
    if backend_type == "local" and not is_lasting:
        cause = f"its local backend has no absolute {setting}"
        if module.backend is None:
            cause = "it has no backend"
        raise StepFailed(
            Reason(
                "preparation-failed",
                f"The unit's state would be lost with Terragrunt's cache, because {cause}",
                f"Add a remote_state block with a remote backend, or with an absolute {setting} "
                "such as one below get_terragrunt_dir().",
            )
        )
    return describe_state_location(copy, module, unit.describe_environment({}))


def register_state(workplace: Workplace, unit: Unit) -> None:
    copy = as_root_module(unit, workplace)
    identity = identify_state(copy.stack, copy.root, copy.environment)
    workplace.job_cache["state", workplace.stack.id] = identity


def require_own_state(workplace: Workplace) -> None:
    """Refuse the state of a root module, or of a unit that this job has previewed before."""
    stack, cache = workplace.stack, workplace.job_cache
    identity = cache["state", stack.id]
    if identity is None:
        return

    owner_id = cache.setdefault(("owner", identity), stack.id)
    sharing_ids = [] if owner_id == stack.id else [owner_id]
    modules = [other for other in workplace.neighbours if other.tool in TOOLS and not other.destroy]
    sharing_ids += [other.id for other in modules if find_state(workplace, other) == identity]
    if sharing_ids:
        next_step = "Give each its own state, for example with path_relative_to_include()."
        raise StepFailed(explain_shared_state(stack, sharing_ids, next_step))


def list_objects(state: Mapping[str, Any]) -> frozenset[tuple[str, str]]:
    objects = set()
    for resource in map(as_mapping, as_list(state.get("resources"))):
        for instance in as_list(resource.get("instances")):
            object_id = get_child(get_child(instance, "attributes"), "id")
            if resource.get("mode") == "managed":
                objects.add((str(resource.get("type")), str(object_id or resource.get("name"))))
    return frozenset(objects)


def require_no_copied_state(workplace: Workplace, own: Source) -> None:
    """Refuse a destroy if a living unit has a copy of the state, as it has after a rename."""
    for other in workplace.neighbours:
        if other.tool != TERRAGRUNT or other.destroy:
            continue
        outputs = workplace.outputs_of(other)
        # A copy keeps the lineage. Without that, equal ids may belong to different accounts.
        is_copy = isinstance(outputs, Outputs) and outputs.seal_key == own.outputs.seal_key
        if isinstance(outputs, Failure):
            what = f"The state of {other.id} can't be read, and may have the same objects"
            next_step = f"Destroy it in a job in which `sluiceway preview {other.id}` works."
        elif is_copy and own.objects & workplace.job_cache["source", other.id].objects:
            what = f"{other.id} has a copy of this unit's state, with objects that it would delete"
            next_step = "If the unit was renamed, remove its old entry instead."
        else:
            continue
        reason = Reason("preparation-failed", what, next_step, names={"stack": other.id})
        raise StepFailed(Failure(reason, refused=True))


def rescue_unsaved_state(workplace: Workplace, unit: Unit) -> tuple[str, ...]:
    """Move a state that the backend didn't take out of the working copy. Return a note about it."""
    unsaved = unit.directory / _UNSAVED_STATE
    # Terragrunt has copied an older one from the unit's directory.
    target = unit.files.directory / _UNSAVED_STATE
    if not unsaved.is_file() or (target.is_file() and target.read_bytes() == unsaved.read_bytes()):
        return ()

    while target.exists():
        target = target.with_name(f"newer.{target.name}")
    unsaved.chmod(0o600)
    shutil.move(unsaved, target)
    return (f"the state that could not be saved is in {workplace.stack.path}/{target.name}",)
