"""Tells field managers apart: a tool with which people deployed before, a change by hand, or a controller."""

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

_CREATES = re.compile(rf"kubectl-(?:create|run|expose|autoscale)|{BEFORE_FIRST_APPLY}")
_DEPLOYS = re.compile(r"kubectl-replace|helm[0-9]?(?:\.exe)?")
_KUBECTL = re.compile(r"kubectl(?:\.exe|-(?:edit|patch|set|label|annotate|rollout))?")
_ANNOTATION = tuple(f"f:{step}" for step in LAST_APPLIED_PATH)


def is_client_side(entry: ManagedFieldsEntry) -> bool:
    """Tell whether an entry is that of a client-side apply, which kubectl overrides without a conflict."""
    return entry.operation == "Update" and get_at_path(entry.fields, _ANNOTATION) is not MISSING


def is_deploy_command(entry: ManagedFieldsEntry) -> bool:
    """Tell whether an entry is of a command with which a person deploys whole objects."""
    if is_client_side(entry):
        return not CONTROLLER_NAME.search(entry.manager) and not entry.manager.startswith("argocd")
    return entry.is_applied_by("kubectl") or bool(
        _CREATES.fullmatch(entry.manager) or _DEPLOYS.fullmatch(entry.manager)
    )


def is_user_command(entry: ManagedFieldsEntry) -> bool:
    """Tell whether an entry is of a command that a person runs: unlike a controller, it does not write again."""
    return is_deploy_command(entry) or bool(_KUBECTL.fullmatch(entry.manager))


def is_former_deploy(
    entry: ManagedFieldsEntry, own: ManagedFieldsEntry | None, live: LiveObject
) -> bool:
    """Tell whether an entry is of a former deploy, which has not written since the stack did.

    An apply that changes no value leaves no time.
    """
    # the stack's apply removes a client-side entry
    if own is None or not is_deploy_command(entry) or is_client_side(entry):
        return False
    earlier = entry.time and (
        entry.time == live.metadata.get("creationTimestamp") or entry.time < (own.time or "")
    )
    return bool(earlier or _CREATES.fullmatch(entry.manager))


def is_takeover(stated: Tree, live: LiveObject, manager: str) -> bool:
    """Tell whether a person deployed an object, and the stack has not yet.

    That the stack has no entry is not enough: it loses that when a change by hand takes its last field, and gets none
    for a manifest that states only a name.
    """
    entries = [
        entry
        for entry in managed_entries(live)
        if entry.manager != BEFORE_FIRST_APPLY and entry.subresource is None
    ]
    if not entries:
        fields = compare_ownership(stated, {}, live.tree, built_in=False).unowned
        return (
            was_applied_client_side(live)
            or live.is_secret
            or any(get_at_path(live.tree, path) is not MISSING for path in fields)
        )
    if any(entry.is_applied_by(manager) for entry in entries):
        return False
    return any(map(is_deploy_command, entries)) and not _was_made_by_an_apply(live, entries)


def _was_made_by_an_apply(live: LiveObject, entries: list[ManagedFieldsEntry]) -> bool:
    """Tell whether an apply that has no entry any more made an object: any other maker holds its main map itself."""
    main = "f:data" if is_built_in(live.group) else "f:spec"
    held = [as_mapping(entry.fields[main]) for entry in entries if main in entry.fields]
    applies = any(entry.operation == "Apply" and is_deploy_command(entry) for entry in entries)
    return bool(held) and not applies and all(fields and "." not in fields for fields in held)
