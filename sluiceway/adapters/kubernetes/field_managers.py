"""Classifies field managers: a command that deploys, a manual change, or a controller.

The class decides how a stack treats the manager's fields. Fields of an earlier deploy command are
taken over, a manual change is drift, and a controller would only write its fields again.
"""

import re

from sluiceway.adapters.kubernetes.field_sets import compare_ownership
from sluiceway.adapters.kubernetes.managed_fields import (
    BEFORE_FIRST_APPLY,
    ManagedFieldsEntry,
    managed_entries,
)
from sluiceway.adapters.kubernetes.object_changes import LAST_APPLIED_PATH, was_applied_client_side
from sluiceway.adapters.kubernetes.objects import LiveObject, Tree, as_mapping, is_built_in
from sluiceway.model.trees import MISSING, get_at_path

CONTROLLER_NAME = re.compile(r"controller|operator|injector|scaler")
"""Words that suggest a controller if they appear in a manager's name."""

_CREATING_COMMAND = re.compile(rf"kubectl-(?:create|run|expose|autoscale)|{BEFORE_FIRST_APPLY}")
_REPLACING_COMMAND = re.compile(r"kubectl-replace|helm[0-9]?(?:\.exe)?")
_EDITING_COMMAND = re.compile(r"kubectl(?:\.exe|-(?:edit|patch|set|label|annotate|rollout))?")

_LAST_APPLIED_ELEMENTS = tuple(f"f:{key}" for key in LAST_APPLIED_PATH)


def is_client_side(entry: ManagedFieldsEntry) -> bool:
    """Check whether an entry is from a client-side apply. kubectl never conflicts with those."""
    if entry.operation != "Update":
        return False
    return get_at_path(entry.fields, _LAST_APPLIED_ELEMENTS) is not MISSING


def is_deploy_command(entry: ManagedFieldsEntry) -> bool:
    """Check whether an entry is from a command with which a user deploys whole objects."""
    manager = entry.manager
    if is_client_side(entry):
        return not CONTROLLER_NAME.search(manager) and not manager.startswith("argocd")
    if entry.is_applied_by("kubectl"):
        return True
    return bool(_CREATING_COMMAND.fullmatch(manager) or _REPLACING_COMMAND.fullmatch(manager))


def is_user_command(entry: ManagedFieldsEntry) -> bool:
    """Check whether an entry is from any command that a user runs, as opposed to a controller."""
    return is_deploy_command(entry) or bool(_EDITING_COMMAND.fullmatch(entry.manager))


def is_former_deploy(
    entry: ManagedFieldsEntry, stack_entry: ManagedFieldsEntry | None, live: LiveObject
) -> bool:
    """Check whether an entry is from a deploy command that has not written since the stack did."""
    if stack_entry is None or not is_deploy_command(entry):
        return False
    # The stack's apply removes a client-side entry, so one that exists was written afterwards.
    if is_client_side(entry):
        return False
    if _CREATING_COMMAND.fullmatch(entry.manager):
        return True
    if not entry.time:
        return False

    # An apply that changes no value records no time, so the stack's entry may have none.
    created_the_object = entry.time == live.metadata.get("creationTimestamp")
    return created_the_object or entry.time < (stack_entry.time or "")


def is_takeover(manifest: Tree, live: LiveObject, manager: str) -> bool:
    """Check whether a user deployed an object, and the stack has not deployed it yet.

    It is not enough that the stack has no entry. The stack loses its entry when a manual change
    takes its last field, and it never gets one for a manifest that declares only a name.
    """
    entries = [
        entry
        for entry in managed_entries(live)
        if entry.manager != BEFORE_FIRST_APPLY and entry.subresource is None
    ]
    if not entries:
        return was_applied_client_side(live) or live.is_secret or _has_any_field(live, manifest)
    if any(entry.is_applied_by(manager) for entry in entries):
        return False
    return any(map(is_deploy_command, entries)) and not _was_created_by_lost_apply(live, entries)


def _has_any_field(live: LiveObject, manifest: Tree) -> bool:
    declared_paths = compare_ownership(manifest, {}, live.tree, built_in=False).unowned
    return any(get_at_path(live.tree, path) is not MISSING for path in declared_paths)


def _was_created_by_lost_apply(live: LiveObject, entries: list[ManagedFieldsEntry]) -> bool:
    """Check whether the object was created by a server-side apply whose entry is gone.

    Any other creator owns the object's main map (``data`` or ``spec``) itself, not only its keys.
    """
    if any(entry.operation == "Apply" and is_deploy_command(entry) for entry in entries):
        return False
    main_map = "f:data" if is_built_in(live.group) else "f:spec"
    field_sets = [
        as_mapping(entry.fields[main_map]) for entry in entries if main_map in entry.fields
    ]
    return bool(field_sets) and all(fields and "." not in fields for fields in field_sets)
