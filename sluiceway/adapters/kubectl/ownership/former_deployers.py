"""Ending the share that helm and ``kubectl create`` keep of an object after the stack took it over (decision 0131).

An apply shares equal values with them, and a shared field stays when it leaves the manifests.
"""

from collections.abc import Iterable
from typing import Any

from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.live_objects import patch_managed_fields
from sluiceway.adapters.kubectl.cluster.readings import Pair
from sluiceway.adapters.kubectl.commands import DEFAULT_MANAGER
from sluiceway.adapters.kubernetes.defaults import is_filled_in
from sluiceway.adapters.kubernetes.field_managers import deploys, is_client_side, is_taken_over
from sluiceway.adapters.kubernetes.field_sets import compare
from sluiceway.adapters.kubernetes.managed_fields import (
    Children,
    Entry,
    UnreadableFields,
    entries_of,
    read_element,
    with_string_data,
)
from sluiceway.adapters.kubernetes.object_changes import was_applied
from sluiceway.adapters.kubernetes.objects import LiveObject, Tree, is_built_in, items, mapping
from sluiceway.model.paths import Path
from sluiceway.model.trees import MISSING, at_path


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


def is_former(entry: Entry, manager: str) -> bool:
    """Tell whether an entry is to give way. kubectl moves a client-side one itself; its own name may be a stack's."""
    of_a_stack = entry.applied_by(manager) or entry.applied_by(DEFAULT_MANAGER)
    return (
        deploys(entry)
        and entry.subresource is None
        and not is_client_side(entry)
        and not of_a_stack
    )


def will_share(manifest: dict[str, Any], live: LiveObject, manager: str) -> bool:
    """Tell whether the stack may share fields of an object with a former deployer after its apply."""
    if not (entries := entries_of(live)):  # the apply makes one up
        return not was_applied(live) and is_taken_over(manifest, live, manager)
    stated = with_string_data(manifest) if live.is_secret else manifest
    former = (entry.fields_in(live) for entry in entries if is_former(entry, manager))
    try:
        shared = any(compare(stated, fields, live.tree, built_in=False).shared for fields in former)
    except UnreadableFields:
        return False
    return shared or unshared(live, manager) is not None


def unshared(live: LiveObject, manager: str) -> list[Tree] | None:
    """Return the managed fields in which no former deployer has what the stack holds; None where they are so."""
    entries = entries_of(live)
    own = next((entry.fields_in(live) for entry in entries if entry.applied_by(manager)), None)
    if own is None:
        return None
    if live.is_secret and "f:data" in own:
        own = {**own, "f:stringData": own["f:data"]}
    before = [node for node in items(live.metadata.get("managedFields")) if isinstance(node, dict)]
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
    rest, children = {}, Children(at_path(tree, at))
    for name, below in fields.items():
        if name == ".":
            continue
        step, node = children.find(read_element(name)) or (name, MISSING)
        if name in own:
            if kept := _rest(mapping(below), mapping(own[name]), tree, (*at, step)):
                rest[name] = kept
        elif node is MISSING or not is_filled_in(tree, (*at, step)):
            rest[name] = below
    return rest
