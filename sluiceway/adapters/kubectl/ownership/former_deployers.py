"""Makes the stack the only owner of its fields, after it took an object over.

If an apply sets a field to the value that it already has, the stack shares it with the previous
owner, such as helm or ``kubectl create``. A shared field stays in the cluster when it is removed
from the manifests. So after the apply, the former deployer's share is patched out.
"""

from collections.abc import Iterable
from typing import Any

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.patching import patch_managed_fields
from sluiceway.adapters.kubectl.cluster.readings import Pair
from sluiceway.adapters.kubectl.target import DEFAULT_MANAGER
from sluiceway.adapters.kubernetes.defaults import is_server_default
from sluiceway.adapters.kubernetes.field_managers import (
    is_client_side,
    is_deploy_command,
    is_takeover,
)
from sluiceway.adapters.kubernetes.field_sets import compare_ownership
from sluiceway.adapters.kubernetes.managed_fields import (
    ChildFinder,
    ManagedFieldsEntry,
    UnreadableFields,
    managed_entries,
    parse_element,
    with_string_data,
)
from sluiceway.adapters.kubernetes.object_changes import was_applied_client_side
from sluiceway.adapters.kubernetes.objects import LiveObject, Tree, as_list, as_mapping, is_built_in
from sluiceway.model.paths import Path
from sluiceway.model.trees import MISSING, get_at_path


def complete_takeover(kubectl: Kubectl, pairs: Iterable[Pair]) -> list[str]:
    """Patch the managed fields after an apply. If that fails, return a note instead of raising."""
    manager = kubectl.target.manager
    manifests = [
        pair.manifest
        for pair in pairs
        if pair.live and may_share_after_apply(pair.manifest.tree, pair.live, manager)
    ]
    try:
        patch_managed_fields(kubectl, manifests, lambda live: without_shared_fields(live, manager))
    except StepFailed as error:
        note = (
            f"the takeover is not complete ({error.reason.what}). Deploy again before you remove "
            "a field from the manifests, or the field will stay in the cluster with its previous "
            "owner"
        )
        return [note]
    return []


def is_former_deployer(entry: ManagedFieldsEntry, manager: str) -> bool:
    """Check whether an entry should give up its share of the stack's fields."""
    # The default manager may be another stack, and kubectl migrates a client-side entry itself.
    if (
        entry.is_applied_by(manager)
        or entry.is_applied_by(DEFAULT_MANAGER)
        or is_client_side(entry)
    ):
        return False
    return entry.subresource is None and is_deploy_command(entry)


def may_share_after_apply(manifest: dict[str, Any], live: LiveObject, manager: str) -> bool:
    entries = managed_entries(live)
    if not entries:
        # The apply creates an entry that owns all that the object had before.
        return not was_applied_client_side(live) and is_takeover(manifest, live, manager)

    declared = with_string_data(manifest) if live.is_secret else manifest
    former_entries = [entry for entry in entries if is_former_deployer(entry, manager)]
    try:
        for entry in former_entries:
            fields = entry.effective_fields(live)
            if compare_ownership(declared, fields, live.tree, built_in=False).shared_count:
                return True
    except UnreadableFields:
        return False
    return without_shared_fields(live, manager) is not None


def without_shared_fields(live: LiveObject, manager: str) -> list[Tree] | None:
    """Return the managed fields without the former deployers' share, or None if there is none."""
    entries = managed_entries(live)
    stack_entry = next((entry for entry in entries if entry.is_applied_by(manager)), None)
    if stack_entry is None:
        return None
    stack_fields = stack_entry.effective_fields(live)
    if live.is_secret and "f:data" in stack_fields:
        stack_fields = {**stack_fields, "f:stringData": stack_fields["f:data"]}

    nodes = [node for node in as_list(live.metadata.get("managedFields")) if isinstance(node, dict)]
    new_nodes: list[Tree] = []
    for entry, node in zip(entries, nodes, strict=True):
        if not is_former_deployer(entry, manager):
            new_nodes.append(node)
            continue

        owns_defaults = entry.operation == "Update" and is_built_in(live.group)
        tree = live.tree if owns_defaults else MISSING
        try:
            remaining_fields = _subtract_fields(entry.fields, stack_fields, tree, path=())
        except UnreadableFields:
            return None
        if remaining_fields:
            new_nodes.append({**node, "fieldsV1": remaining_fields})
    return None if new_nodes == nodes else new_nodes


def _subtract_fields(fields: Tree, stack_fields: Tree, tree: Any, path: Path) -> dict[str, Any]:
    """Return ``fields`` without the stack's, and without the defaults beside those in ``tree``.

    If the former deployer still owned a default, the map around that default would stay in the
    cluster. For example, a probe would survive its removal from the manifest.
    """
    children = ChildFinder(get_at_path(tree, path))
    remaining = {}
    for element, child_fields in fields.items():
        if element == ".":
            continue
        segment, value = children.find(parse_element(element)) or (element, MISSING)
        child_path = (*path, segment)

        if element in stack_fields:
            stack_child = as_mapping(stack_fields[element])
            unshared = _subtract_fields(as_mapping(child_fields), stack_child, tree, child_path)
            if unshared:
                remaining[element] = unshared
        elif value is MISSING or not is_server_default(tree, child_path):
            remaining[element] = child_fields
    return remaining
