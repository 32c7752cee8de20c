"""Ending the share that helm and ``kubectl create`` keep of an object after the stack took it over (decision 0131).

An apply shares equal values with them, and a shared field stays when it leaves the manifests.
"""

from collections.abc import Iterable
from typing import Any

from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.live_objects import patch_managed_fields
from sluiceway.adapters.kubectl.cluster.readings import Pair
from sluiceway.adapters.kubectl.commands import DEFAULT_MANAGER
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


def hand_over(kubectl: Kubectl, pairs: Iterable[Pair]) -> tuple[str, ...]:
    """After an apply, patch the managed fields so that the stack alone holds what it states. A failure is a note."""
    manager = kubectl.target.manager
    shared = [
        each.manifest
        for each in pairs
        if each.live and will_share(each.manifest.tree, each.live, manager)
    ]
    if reason := patch_managed_fields(kubectl, shared, lambda live: unshared(live, manager)):
        note = (
            f"the takeover is not complete ({reason.what}). Deploy again before you take a field out of the manifests: "
            "the former deployer would keep it"
        )
        return (note,)
    return ()


def is_former(entry: ManagedFieldsEntry, manager: str) -> bool:
    """Tell whether an entry is to give way. kubectl moves a client-side one itself; its own name may be a stack's."""
    of_a_stack = entry.is_applied_by(manager) or entry.is_applied_by(DEFAULT_MANAGER)
    return (
        is_deploy_command(entry)
        and entry.subresource is None
        and not is_client_side(entry)
        and not of_a_stack
    )


def will_share(manifest: dict[str, Any], live: LiveObject, manager: str) -> bool:
    """Tell whether the stack may share fields of an object with a former deployer after its apply."""
    if not (entries := managed_entries(live)):  # the apply makes one up
        return not was_applied_client_side(live) and is_takeover(manifest, live, manager)
    stated = with_string_data(manifest) if live.is_secret else manifest
    former = (entry.effective_fields(live) for entry in entries if is_former(entry, manager))
    try:
        shared = any(
            compare_ownership(stated, fields, live.tree, built_in=False).shared_count
            for fields in former
        )
    except UnreadableFields:
        return False
    return shared or unshared(live, manager) is not None


def unshared(live: LiveObject, manager: str) -> list[Tree] | None:
    """Return the managed fields in which no former deployer has what the stack holds; None where they are so."""
    entries = managed_entries(live)
    own = next(
        (entry.effective_fields(live) for entry in entries if entry.is_applied_by(manager)), None
    )
    if own is None:
        return None
    if live.is_secret and "f:data" in own:
        own = {**own, "f:stringData": own["f:data"]}
    before = [
        node for node in as_list(live.metadata.get("managedFields")) if isinstance(node, dict)
    ]
    after: list[Tree] = []
    try:
        for entry, node in zip(entries, before, strict=True):
            with_defaults = entry.operation == "Update" and is_built_in(live.group)
            if not is_former(entry, manager):
                after.append(node)
            elif rest := _rest(entry.fields, own, live.tree if with_defaults else MISSING, ()):
                after.append({**node, "fieldsV1": rest})
    except UnreadableFields:
        return None
    return None if after == before else after


def _rest(fields: Tree, own: Tree, tree: Any, at: Path) -> dict[str, Any]:
    """Return ``fields`` without the stack's ``own``, and without the defaults that ``tree`` has beside those.

    A default that somebody holds would keep the map around it, such as a probe that the code drops.
    """
    rest, children = {}, ChildFinder(get_at_path(tree, at))
    for name, below in fields.items():
        if name == ".":
            continue
        step, node = children.find(parse_element(name)) or (name, MISSING)
        if name in own:
            if kept := _rest(as_mapping(below), as_mapping(own[name]), tree, (*at, step)):
                rest[name] = kept
        elif node is MISSING or not is_server_default(tree, (*at, step)):
            rest[name] = below
    return rest
