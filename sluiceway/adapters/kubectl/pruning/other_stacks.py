"""Finds the candidates that another stack needs, for example because a manifest moved there.

Managed fields can't show that, because two stacks often use the same field manager. So the other
inventories of the namespace are read, and the other stacks of ``sluiceway.yaml`` are rendered.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.readings import group_by_name
from sluiceway.adapters.kubectl.manifests.rendering import EMPTIED_FILES, render
from sluiceway.adapters.kubectl.manifests.sources import NeedsOwnWorkplace, SourceReader
from sluiceway.adapters.kubectl.pruning.inventory import (
    STACK_ANNOTATION,
    Inventory,
    UnreadableInventory,
    inventory_name,
    is_inventory,
    is_inventory_name,
    parse_inventory,
    read_inventory,
    stack_inventory_name,
)
from sluiceway.adapters.kubectl.pruning.releases import find_release_uses
from sluiceway.adapters.kubectl.pruning.rules import Candidate, OtherUse, index_uses
from sluiceway.adapters.kubernetes.managed_fields import managed_entries
from sluiceway.adapters.kubernetes.neighbours import (
    HELM,
    KUBECTL,
    Neighbour,
    render_neighbours,
    stacks_in_cluster,
    stacks_on_server,
)
from sluiceway.adapters.kubernetes.objects import (
    LiveObject,
    ObjectRef,
    as_mapping,
    as_string,
    format_address,
    parse_address,
)
from sluiceway.model.stacks import Stack
from sluiceway.model.text import join_names

_LIST_DENIED_NOTE = (
    "the other inventories of the namespace can't be listed, so it is unknown whether another "
    "stack uses an object that is deleted"
)

_ORPHAN_ADVICE = (
    ", though the manifests of neither stack do: if nothing needs it, delete it by hand"
)
"""For an object that moved between two stacks and then left both. Neither may delete it."""

_UNREADABLE_ADVICE = "; correct that ConfigMap, or delete it"

_RENAME_ADVICE = (
    "If this repo was renamed or moved, add `formerRepositories: [OLD_OWNER/OLD_NAME]` to "
    "sluiceway.yaml: the stack then takes that inventory over"
)


@dataclass(frozen=True, slots=True)
class OtherUses:
    """What others need, and the rendered stacks that deploy to the same cluster."""

    uses: Sequence[OtherUse] = ()
    notes: Sequence[str] = ()
    neighbours: Sequence[Neighbour] = ()


def find_other_uses(
    kubectl: Kubectl, inventory: Inventory, candidates: Sequence[Candidate]
) -> OtherUses:
    """Search other inventories, other kubectl stacks, Helm stacks and Helm releases."""
    workplace = kubectl.workplace
    live_objects = [candidate.live for candidate in candidates]
    config_maps = _list_inventories(kubectl)
    manifest_uses, neighbours_by_inventory = _search_kubectl_stacks(
        kubectl, inventory, live_objects
    )

    uses = []
    declared_identities = {use.ref.identity for use in manifest_uses}
    for use in _search_inventories(workplace, config_maps or (), inventory, live_objects):
        is_orphan = (
            use.inventory in neighbours_by_inventory and use.ref.identity not in declared_identities
        )
        uses.append(replace(use, advice=_ORPHAN_ADVICE) if is_orphan else use)
    uses += manifest_uses

    charts = render_neighbours(workplace, _list_living_stacks(workplace, HELM))
    uses += _search_charts(charts, live_objects)
    uses += find_release_uses(kubectl, live_objects)

    notes = [_LIST_DENIED_NOTE] if config_maps is None else []
    return OtherUses(uses, notes, neighbours=[*neighbours_by_inventory.values(), *charts])


def list_addresses(workplace: Workplace) -> tuple[str, ...]:
    """Return the addresses of a stack's manifests. One has no namespace if that is unknown."""
    if workplace.stack.destroy:
        return ()
    kubectl = Kubectl.for_stack(workplace)
    refs = _render_refs(kubectl, SourceReader(workplace))
    return _format_addresses(refs, kubectl.target.namespace)


# Other inventories


def reread_inventories(
    kubectl: Kubectl, previewed: Inventory, deletes: Collection[LiveObject] = ()
) -> tuple[Inventory, list[OtherUse]]:
    """Return the stack's own inventory, and what the others list.

    A delete follows, so this uses one command if it can. The stack's inventory is read by name only
    if listing is denied, or if it has lost its label.
    """
    config_maps = _list_inventories(kubectl) or []
    name = stack_inventory_name(kubectl.workplace)
    live = next((live for live in config_maps if is_inventory(live, name)), None)
    inventory = parse_inventory(live) if live else read_inventory(kubectl, name)
    return inventory, _search_inventories(kubectl.workplace, config_maps, previewed, deletes)


def inventory_uses(inventory: Inventory, user: str, advice: str = "") -> list[OtherUse]:
    """Return a use for each object that an inventory lists, with its namespace filled in."""
    refs = (replace(ref, namespace=ref.namespace or inventory.namespace) for ref in inventory.refs)
    return [OtherUse(ref, user, inventory=inventory.name, advice=advice) for ref in refs]


def abandoned_inventory_notes(
    kubectl: Kubectl, inventory: Inventory, live_objects: Sequence[LiveObject]
) -> Iterator[str]:
    """Point out inventories that this stack may have had under another id or repository name.

    They are searched only if the stack has no inventory, although its field manager has applied
    some of its objects. None is taken over, because a renamed repository looks like any other.
    """
    if inventory.live or inventory.predecessors:
        return
    applied_objects = [
        live
        for live in live_objects
        if any(entry.is_applied_by(kubectl.target.manager) for entry in managed_entries(live))
    ]
    if not applied_objects:
        return
    try:
        config_maps = kubectl.get(kubectl.commands.list_inventories(quiet=True), "the inventories")
    except StepFailed:
        return

    # Only an inventory that seems abandoned comes with advice.
    uses = [
        use for use in _search_inventories(kubectl.workplace, config_maps, inventory) if use.advice
    ]
    overlaps = filter(None, map(index_uses(uses).find, applied_objects))
    identities = {ObjectRef.of(live).identity for live in live_objects}
    for overlap in {use.inventory: use for use in overlaps}.values():
        refs = [use.ref for use in uses if use.inventory == overlap.inventory]
        removed = [
            f"{ref.kind} {ref.name}"
            for ref in refs
            if identities.isdisjoint((ref.identity, replace(ref, namespace=None).identity))
        ]
        note = f"{overlap.user} lists objects of this stack"
        if removed:
            note += f", and {join_names(removed)}, which the manifests do not have"
        yield f"{note}: nothing that it lists is pruned{overlap.advice}"


def _list_inventories(kubectl: Kubectl) -> list[LiveObject] | None:
    """Return None if listing is denied. Any other error is raised, or too much could be deleted."""
    command = kubectl.commands.list_inventories()
    try:
        return kubectl.get(command, "the inventories", "kubectl get configmaps")
    except StepFailed as error:
        if error.reason.detail != "denied":
            raise
        return None


def _search_inventories(
    workplace: Workplace,
    config_maps: Iterable[LiveObject],
    stack_inventory: Inventory,
    candidates: Collection[LiveObject] = (),
) -> list[OtherUse]:
    """Return what other inventories list. One that can't be read may list any of ``candidates``."""
    stack_names = {stack_inventory.name, *(live.name for live in stack_inventory.predecessors)}
    uses = []
    for live in config_maps:
        if live.kind != "ConfigMap" or live.name in stack_names:
            continue
        stack_id = as_string(live.annotations.get(STACK_ANNOTATION))
        user = f"the inventory {live.name}"
        if stack_id:
            user += f" (stack {stack_id})"

        try:
            other = parse_inventory(live)
        except UnreadableInventory:
            possible_user = f"{user}, which can't be read, perhaps"
            uses += [
                OtherUse(ref, possible_user, advice=_UNREADABLE_ADVICE, is_uncertain=True)
                for ref in _select_possibly_listed(workplace, live, candidates)
            ]
            continue
        uses += inventory_uses(other, user, _advise_if_abandoned(workplace, other.name, stack_id))
    return uses


def _select_possibly_listed(
    workplace: Workplace, unreadable: LiveObject, candidates: Collection[LiveObject]
) -> list[ObjectRef]:
    """Return the candidates that an unreadable inventory may list, which is usually all of them."""
    if not is_inventory_name(unreadable.name):
        return []
    refs = [ObjectRef.of(live) for live in candidates]

    # If its stack is gone, no preview reports the damage. It keeps only what it still names.
    stack_id = as_string(unreadable.annotations.get(STACK_ANNOTATION))
    is_of_this_repo = unreadable.name == inventory_name(workplace.repository, stack_id)
    if is_of_this_repo and not _is_declared(workplace, stack_id):
        texts = map(as_string, as_mapping(unreadable.tree.get("data")).values())
        quoted_strings = {string for text in texts for string in text.split('"')}
        return [ref for ref in refs if ref.name in quoted_strings]
    return refs


def _is_declared(workplace: Workplace, stack_id: str) -> bool:
    return any(stack.id == stack_id for stack in (workplace.stack, *workplace.neighbours))


def _advise_if_abandoned(workplace: Workplace, name: str, stack_id: str) -> str:
    """Return advice if an inventory's stack is gone or renamed. It would keep objects forever."""
    if workplace.repository and name == inventory_name("", stack_id):
        return (
            "; a deploy that gave the repository no name left it: delete that ConfigMap, if none "
            "does so any more"
        )

    is_declared = _is_declared(workplace, stack_id)
    has_current_name = name == inventory_name(workplace.repository, stack_id)
    has_former_name = any(
        name == inventory_name(repository, stack_id) for repository in workplace.former_repositories
    )
    if not has_current_name and not has_former_name:
        return f"; it is of another repository name. {_RENAME_ADVICE}" if is_declared else ""
    if not is_declared:
        return (
            f"; this sluiceway.yaml has no stack {stack_id}: if it is gone or has a new id, "
            "delete that ConfigMap"
        )
    if not has_current_name:
        return f"; it is of a former name of the repository: deploy {stack_id}, which takes it over"
    return ""


# Other stacks of sluiceway.yaml


def _search_kubectl_stacks(
    kubectl: Kubectl, inventory: Inventory, live_objects: list[LiveObject]
) -> tuple[list[OtherUse], dict[str, Neighbour]]:
    """Return what the other stacks declare, and each rendered stack by its inventory's name."""
    objects_by_name = group_by_name(live_objects)
    uses = []
    neighbours_by_inventory = {}
    for stack in _list_living_stacks(kubectl.workplace, KUBECTL):
        other = Kubectl.for_stack(replace(kubectl.workplace, stack=stack, settings={}))
        refs = _render_neighbour(other)
        if refs is None:
            uses += [_possible_use(live, stack.id) for live in live_objects]
            continue

        default_namespace = other.target.namespace
        if default_namespace == kubectl.target.namespace:
            default_namespace = inventory.namespace
        neighbour = Neighbour(stack, _format_addresses(refs, default_namespace))
        neighbours_by_inventory[stack_inventory_name(other.workplace)] = neighbour

        for ref in refs:
            namespace = ref.namespace or default_namespace
            uses.append(_declared_use(replace(ref, namespace=namespace), stack.id))
            if namespace is None:
                user = f"the stack {stack.id}, which names no namespace, perhaps"
                namesakes = objects_by_name.get((ref.group, ref.kind, ref.name), [])
                uses += [
                    OtherUse(ObjectRef.of(live), user, stack_id=stack.id) for live in namesakes
                ]
    return uses, neighbours_by_inventory


def _search_charts(charts: Sequence[Neighbour], live_objects: list[LiveObject]) -> list[OtherUse]:
    uses = []
    for live in live_objects:
        if chart := next((chart for chart in charts if chart.declares(live)), None):
            uses.append(_declared_use(ObjectRef.of(live), chart.stack.id))
        elif chart := next((chart for chart in charts if chart.may_declare(live)), None):
            uses.append(_possible_use(live, chart.stack.id))
    return uses


def _declared_use(ref: ObjectRef, stack_id: str) -> OtherUse:
    return OtherUse(ref, f"the stack {stack_id}", stack_id=stack_id)


def _possible_use(live: LiveObject, stack_id: str) -> OtherUse:
    user = f"the stack {stack_id}, which can't be rendered, perhaps"
    return OtherUse(ObjectRef.of(live), user, stack_id=stack_id, is_uncertain=True)


def _list_living_stacks(workplace: Workplace, tool: str) -> list[Stack]:
    """Return the stacks that may deploy to this cluster. A destroy counts any context for it."""
    select = stacks_on_server if workplace.stack.destroy else stacks_in_cluster
    return [stack for stack in select(workplace, tool) if not stack.destroy]


def _render_neighbour(other: Kubectl) -> list[ObjectRef] | None:
    """Return the objects that another stack declares, or None if that is unknown."""
    workplace = other.workplace
    try:
        return _render_refs(other, SourceReader(workplace, is_neighbour=True))
    except StepFailed:
        return None
    except NeedsOwnWorkplace:
        addresses = workplace.objects_of(workplace.stack)
        return None if addresses is None else [parse_address(address) for address in addresses]


def _render_refs(kubectl: Kubectl, reader: SourceReader) -> list[ObjectRef]:
    """Return the objects that a stack declares. A scan renders each stack only once for this.

    Files without objects declare nothing. Files that may be missing from the checkout are an error.
    """
    workplace = kubectl.workplace
    cache = workplace.shared if workplace.scanning else {}
    cache_key = ("declared objects", workplace.stack.id)
    if cache_key not in cache:
        try:
            rendered = render(workplace, kubectl.commands, reader)
        except StepFailed as error:
            if error.reason.id != EMPTIED_FILES:
                raise
            return []
        cache[cache_key] = [ObjectRef.of(manifest) for manifest in rendered.manifests]
    return list(cache[cache_key])


def _format_addresses(refs: Iterable[ObjectRef], default_namespace: str | None) -> tuple[str, ...]:
    return tuple(
        format_address(ref.group, ref.kind, ref.namespace or default_namespace, ref.name)
        for ref in refs
    )
