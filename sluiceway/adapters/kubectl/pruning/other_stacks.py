"""Which objects other stacks need: by the other inventories of the namespace, and by ``sluiceway.yaml``."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.manifests.documents import ObjectRef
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
from sluiceway.adapters.kubectl.pruning.rules import Candidate, OtherUse
from sluiceway.adapters.kubernetes.objects import LiveObject, text
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure

_NOT_LISTED = (
    "the other inventories of the namespace can't be listed, so whether another stack holds an object that goes can't "
    "be told"
)
_LET_GO = ", though the manifests of neither stack do: if nothing needs it, delete it by hand"
"""Said of what moved between two stacks and then left both: which of them may delete it, nothing tells."""


def read_other_uses(
    kubectl: Kubectl, own: Inventory, candidates: Sequence[Candidate]
) -> tuple[list[OtherUse], list[str]] | Reason:
    """Return what others need, and a note where the inventories may not be listed."""
    objects = _list_inventories(kubectl)
    if isinstance(objects, Reason):
        return objects
    stated, rendered = _in_manifests(kubectl, own, [candidate.live for candidate in candidates])
    needed = {use.ref.identity for use in stated}
    uses = [
        replace(use, advice=_LET_GO) if use.inventory in rendered and use.ref.identity not in needed else use
        for use in _in_inventories(kubectl.place, objects or ())
    ]
    return [*uses, *stated], [_NOT_LISTED] if objects is None else []


def read_inventories(kubectl: Kubectl) -> tuple[Inventory, list[OtherUse]] | Reason:
    """Return the stack's inventory and what the others list, by one read: a delete follows, and time matters.

    The own one is read by its name where the list does not hold it: it may not be listed, or its label is gone.
    """
    objects = _list_inventories(kubectl) or []
    if isinstance(objects, Reason):
        return objects
    live = next((live for live in objects if is_inventory(live, own_name(kubectl.place))), None)
    own = inventory_of(live) if live else get_inventory(kubectl)
    return own if isinstance(own, Reason) else (own, list(_in_inventories(kubectl.place, objects)))


def listed_uses(inventory: Inventory, by: str, advice: str = "") -> Iterator[OtherUse]:
    """Yield what an inventory lists, each in the namespace where it lives."""
    for ref in inventory.listed:
        yield OtherUse(replace(ref, namespace=ref.namespace or inventory.home), by, inventory.name, advice)


def _list_inventories(kubectl: Kubectl) -> list[LiveObject] | Reason | None:
    """List the inventories of the namespace; None when that is denied. Any other error stops: too much would go."""
    objects = kubectl.get(kubectl.commands.get_inventories(), "the inventories", "kubectl get configmaps")
    return None if isinstance(objects, Reason) and objects.detail == "denied" else objects


def _in_inventories(place: Workplace, objects: Iterable[LiveObject]) -> Iterator[OtherUse]:
    for other in (inventory_of(live) for live in objects if live.kind == "ConfigMap" and live.name != own_name(place)):
        if isinstance(other, Inventory):  # one that can't be read fails the preview of its own stack
            stack = text(other.metadata("annotations").get(STACK_ANNOTATION))
            by = f"the inventory {other.name}" + (f" (stack {stack})" if stack else "")
            yield from listed_uses(other, by, _advice(place, other.name, stack))


def _advice(place: Workplace, inventory: str, stack: str) -> str:
    """Return what to do about an inventory whose stack is gone or renamed: it would keep for ever what it lists."""
    if place.repository and inventory == inventory_name("", stack):
        return "; a deploy that gave the repository no name left it: delete that ConfigMap, if none does so any more"
    if inventory != inventory_name(place.repository, stack) or any(other.id == stack for other in place.neighbours):
        return ""
    return f"; this sluiceway.yaml has no stack {stack}: if it is gone or has a new id, delete that ConfigMap"


def _in_manifests(kubectl: Kubectl, own: Inventory, candidates: list[LiveObject]) -> tuple[list[OtherUse], set[str]]:
    """Render the other stacks of the same cluster. Return what they state, and the inventories of those that render."""
    uses, inventories = list[OtherUse](), set[str]()
    for stack in (each for each in kubectl.place.neighbours if each.tool == kubectl.place.stack.tool):
        other = Kubectl.at(replace(kubectl.place, stack=stack))
        if other.target.context != kubectl.target.context:
            continue
        rendered = render(other.place, other.commands)
        if isinstance(rendered, Failure):
            by = f"the stack {stack.id}, which can't be rendered, perhaps"
            uses += (OtherUse(ObjectRef.of(live), by) for live in candidates if rendered.reason.detail != "empty-set")
            continue
        inventories.add(own_name(other.place))
        home = own.home if other.target.namespace == kubectl.target.namespace else other.target.namespace
        for manifest in rendered.manifests:
            ref = replace(ObjectRef.of(manifest), namespace=manifest.namespace or home)
            uses.append(OtherUse(ref, f"the stack {stack.id}"))
            if ref.namespace is None:  # it may be any
                by = f"the stack {stack.id}, which names no namespace, perhaps"
                uses += (OtherUse(ObjectRef.of(live), by) for live in candidates if ref.matches(live, live.namespace))
    return uses, inventories
