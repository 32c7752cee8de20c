"""Which objects other stacks need: by other inventories, by ``sluiceway.yaml``, and by Helm releases."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.readings import by_name
from sluiceway.adapters.kubectl.manifests.rendering import render
from sluiceway.adapters.kubectl.pruning.inventory import (
    STACK_ANNOTATION,
    Inventory,
    get_inventory,
    inventory_name,
    inventory_of,
    is_inventory,
    own_name,
)
from sluiceway.adapters.kubectl.pruning.releases import release_uses
from sluiceway.adapters.kubectl.pruning.rules import Candidate, OtherUse, by_object
from sluiceway.adapters.kubernetes.managed_fields import managed_entries
from sluiceway.adapters.kubernetes.neighbours import (
    HELM,
    KUBECTL,
    Neighbour,
    render_neighbours,
    stacks_in_cluster,
)
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef, as_string, format_address
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.text import join_names

_NOT_LISTED = (
    "the other inventories of the namespace can't be listed, so whether another stack holds an object that goes can't "
    "be told"
)
_LET_GO = ", though the manifests of neither stack do: if nothing needs it, delete it by hand"
"""Said of what moved between two stacks and then left both: which of them may delete it, nothing tells."""
_IF_RENAMED = (
    "If this repo was renamed or moved, add `formerRepositories: [OLD_OWNER/OLD_NAME]` to sluiceway.yaml: the stack "
    "then takes that inventory over"
)


@dataclass(frozen=True, slots=True)
class OtherUses:
    """What others need, a note if the inventories may not be listed, and the stacks of the same cluster."""

    uses: Sequence[OtherUse] = ()
    notes: Sequence[str] = ()
    neighbours: Sequence[Neighbour] = ()


def read_other_uses(
    kubectl: Kubectl, own: Inventory, candidates: Sequence[Candidate]
) -> OtherUses | Reason:
    """Read the other inventories, render the other stacks, and read the releases that candidates are marked for."""
    objects = _list_inventories(kubectl)
    if isinstance(objects, Reason):
        return objects
    live = [candidate.live for candidate in candidates]
    stated, rendered = _in_manifests(kubectl, own, live)
    needed = {use.ref.identity for use in stated}
    uses = [
        replace(use, advice=_LET_GO)
        if use.inventory in rendered and use.ref.identity not in needed
        else use
        for use in _in_inventories(kubectl.place, objects or (), own)
    ]
    charts = render_neighbours(kubectl.place, stacks_in_cluster(kubectl.place, HELM))
    uses += (*stated, *_in_charts(charts, live), *release_uses(kubectl, live))
    return OtherUses(uses, [_NOT_LISTED] if objects is None else [], [*rendered.values(), *charts])


def list_objects(place: Workplace) -> tuple[str, ...] | Failure:
    """Return the addresses of a stack's manifests. One has no namespace if neither it nor the options name one."""
    kubectl = Kubectl.at(place)
    stated = _stated_by(kubectl)
    if isinstance(stated, Failure):
        return () if stated.reason.detail == "empty-set" else stated
    return _addresses(stated, kubectl.target.namespace)


def _addresses(stated: Iterable[ObjectRef], home: str | None) -> tuple[str, ...]:
    return tuple(
        format_address(ref.group, ref.kind, ref.namespace or home, ref.name) for ref in stated
    )


def read_inventories(
    kubectl: Kubectl, planned: Inventory
) -> tuple[Inventory, list[OtherUse]] | Reason:
    """Return the stack's inventory and what the others list, by one read: a delete follows, and time matters.

    The own one is read by its name where the list does not hold it: it may not be listed, or its label is gone.
    ``planned`` is the one that the preview read.
    """
    objects = _list_inventories(kubectl) or []
    if isinstance(objects, Reason):
        return objects
    live = next((live for live in objects if is_inventory(live, own_name(kubectl.place))), None)
    own = inventory_of(live) if live else get_inventory(kubectl)
    return (
        own
        if isinstance(own, Reason)
        else (own, list(_in_inventories(kubectl.place, objects, planned)))
    )


def earlier_inventories(
    kubectl: Kubectl, own: Inventory, live: Sequence[LiveObject]
) -> Iterator[str]:
    """Yield a note for each inventory that this stack may have had under another name of the repository or id.

    They are looked for only where the stack has none, though its field manager has applied some of its ``live``
    objects. Nothing in the cluster tells a renamed repo from another one, so none is taken over unasked.
    """
    applied = [
        one
        for one in live
        if any(entry.is_applied_by(kubectl.target.manager) for entry in managed_entries(one))
    ]
    if own.live or own.former or not applied:
        return
    objects = kubectl.get(kubectl.commands.look_for_inventories(), "the inventories")
    uses = [
        use
        for use in _in_inventories(
            kubectl.place, () if isinstance(objects, Reason) else objects, own
        )
        if use.advice
    ]
    there = {ObjectRef.of(one).identity for one in live}
    for other in {use.inventory: use for use in map(by_object(uses).of, applied) if use}.values():
        left = [
            f"{use.ref.kind} {use.ref.name}"
            for use in uses
            if use.inventory == other.inventory
            and there.isdisjoint((use.ref.identity, replace(use.ref, namespace=None).identity))
        ]
        more = f", and {join_names(left)}, which the manifests do not have" if left else ""
        yield f"{other.by} lists objects of this stack{more}: nothing that it lists is pruned{other.advice}"


def listed_uses(inventory: Inventory, by: str, advice: str = "") -> Iterator[OtherUse]:
    """Yield what an inventory lists, each in the namespace where it lives."""
    for ref in inventory.listed:
        yield OtherUse(
            replace(ref, namespace=ref.namespace or inventory.home), by, inventory.name, advice
        )


def _list_inventories(kubectl: Kubectl) -> list[LiveObject] | Reason | None:
    """List the inventories of the namespace; None when that is denied. Any other error stops: too much would go."""
    objects = kubectl.get(
        kubectl.commands.get_inventories(), "the inventories", "kubectl get configmaps"
    )
    return None if isinstance(objects, Reason) and objects.detail == "denied" else objects


def _in_inventories(
    place: Workplace, objects: Iterable[LiveObject], own: Inventory
) -> Iterator[OtherUse]:
    ours = {own.name, *(live.name for live in own.former)}
    for other in (
        inventory_of(live) for live in objects if live.kind == "ConfigMap" and live.name not in ours
    ):
        # one that can't be read fails the preview of its own stack
        if isinstance(other, Inventory):
            stack = as_string(other.metadata("annotations").get(STACK_ANNOTATION))
            by = f"the inventory {other.name}" + (f" (stack {stack})" if stack else "")
            yield from listed_uses(other, by, _advice(place, other.name, stack))


def _advice(place: Workplace, inventory: str, stack: str) -> str:
    """Return what to do about an inventory whose stack is gone or renamed: it would keep for ever what it lists."""
    if place.repository and inventory == inventory_name("", stack):
        return "; a deploy that gave the repository no name left it: delete that ConfigMap, if none does so any more"
    is_declared = any(other.id == stack for other in (place.stack, *place.neighbours))
    former_names = set(place.former_repositories) - {place.repository}
    is_former = any(inventory == inventory_name(name, stack) for name in former_names)
    if inventory != inventory_name(place.repository, stack) and not is_former:
        return f"; it is of another repository name. {_IF_RENAMED}" if is_declared else ""
    if not is_declared:
        return f"; this sluiceway.yaml has no stack {stack}: if it is gone or has a new id, delete that ConfigMap"
    return (
        f"; it is of a former name of the repository: deploy {stack}, which takes it over"
        if is_former
        else ""
    )


def _in_manifests(
    kubectl: Kubectl, own: Inventory, candidates: list[LiveObject]
) -> tuple[list[OtherUse], dict[str, Neighbour]]:
    """Render the other stacks of the same cluster. Return what they state, and those that render by inventory."""
    uses, rendered, alike = list[OtherUse](), dict[str, Neighbour](), by_name(candidates)
    for stack in stacks_in_cluster(kubectl.place, KUBECTL):
        other = Kubectl.at(replace(kubectl.place, stack=stack))
        stated = _stated_by(other)
        if isinstance(stated, Failure):
            by = f"the stack {stack.id}, which can't be rendered, perhaps"
            uses += (
                OtherUse(ObjectRef.of(live), by)
                for live in candidates
                if stated.reason.detail != "empty-set"
            )
            continue
        home = (
            own.home
            if other.target.namespace == kubectl.target.namespace
            else other.target.namespace
        )
        rendered[own_name(other.place)] = Neighbour(stack, _addresses(stated, home))
        for ref in (replace(each, namespace=each.namespace or home) for each in stated):
            uses.append(OtherUse(ref, f"the stack {stack.id}"))
            if ref.namespace is None:  # it may be any
                by = f"the stack {stack.id}, which names no namespace, perhaps"
                uses += (
                    OtherUse(ObjectRef.of(live), by)
                    for live in alike.get((ref.group, ref.kind, ref.name), ())
                )
    return uses, rendered


def _in_charts(charts: Sequence[Neighbour], candidates: Iterable[LiveObject]) -> Iterator[OtherUse]:
    for live in candidates:
        if chart := next((chart for chart in charts if chart.declares(live)), None):
            yield OtherUse(ObjectRef.of(live), f"the stack {chart.stack.id}")
        elif chart := next((chart for chart in charts if chart.may_declare(live)), None):
            yield OtherUse(
                ObjectRef.of(live), f"the stack {chart.stack.id}, which can't be rendered, perhaps"
            )


def _stated_by(other: Kubectl) -> list[ObjectRef] | Failure:
    """Return what another stack states. A scan renders it once, however many stacks have something to delete."""
    known, key = (
        other.place.shared if other.place.scanning else {},
        ("stated", other.place.stack.id),
    )
    if key not in known:
        rendered = render(other.place, other.commands)
        if isinstance(rendered, Failure):
            return rendered
        known[key] = [ObjectRef.of(manifest) for manifest in rendered.manifests]
    return list(known[key])
