"""Which objects that left the manifests are deleted, and which are kept (decision 0076).

Nothing is a delete but what the stack's own inventory lists, the manifests no longer hold, the cluster still holds,
and the stack's own field manager applied. Everything else is kept, and a note says why.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property

from sluiceway.adapters.kubectl.manifests.documents import Manifest, Names
from sluiceway.adapters.kubectl.pruning.inventory import Inventory, is_inventory
from sluiceway.adapters.kubernetes import crd
from sluiceway.adapters.kubernetes.helm_ownership import is_helm_entry
from sluiceway.adapters.kubernetes.managed_fields import BEFORE_FIRST_APPLY, managed_entries
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef, as_mapping
from sluiceway.model.trees import leaf_paths

KEEP_ANNOTATION = "sluiceway.dev/prune"
KEEP_VALUE = "disabled"
_NAMESPACE = ("", "Namespace")
_DEFINITION = ("apiextensions.k8s.io", "CustomResourceDefinition")


@dataclass(frozen=True, slots=True)
class Candidate:
    """An object that the inventory lists, the manifests no longer hold, and the cluster still does."""

    listed: ObjectRef
    live: LiveObject


@dataclass(frozen=True, slots=True)
class OtherUse:
    """An object that another inventory or another stack needs; ``by`` names that one.

    ``inventory`` is the name of the inventory that lists it, empty for what manifests state. ``advice`` says what to
    do where nothing needs it after all.
    """

    ref: ObjectRef
    by: str
    inventory: str = ""
    advice: str = ""


@dataclass(frozen=True)
class Rules:
    """The rules for one stack: its manifests, its field manager, its live inventory, and what others use."""

    manifests: tuple[Manifest, ...]
    manager: str
    inventory: Inventory
    others: Sequence[OtherUse] = ()

    def sort(
        self, candidates: Iterable[Candidate]
    ) -> tuple[list[Candidate], list[Candidate], list[str]]:
        """Return those that go, those that stay listed, and the notes. One that the set still holds is in neither."""
        deletes, kept, notes = [], [], []
        for candidate in (each for each in candidates if not self.still_in_set(each.live)):
            if why := self.kept_because(candidate.live):
                kept.append(candidate)
                notes.append(
                    f"{candidate.live.address} is no longer in the manifests and is kept: {why}"
                )
            else:
                deletes.append(candidate)
                notes.extend(_warnings(candidate.live))
        return deletes, kept, notes

    def still_in_set(self, live: LiveObject) -> bool:
        """Tell whether the set holds this very object: else writing its default namespace out would delete it."""
        return self._stated.of(live) is not None

    def kept_because(self, live: LiveObject) -> str | None:
        """Return why an object is not deleted, or None."""
        if live.deletion_time:
            waits = (
                f", and waits for the finalizers {', '.join(live.finalizers)}"
                if live.finalizers
                else ""
            )
            return f"it is being deleted already, since {live.deletion_time}{waits}"
        if why := self._protected(live) or self._not_ours(live) or self._needed(live):
            return why
        other = self._uses.of(live)
        return f"{other.by} holds it{other.advice}" if other else self._applied_by_another(live)

    @cached_property
    def _stated(self) -> Names[Manifest]:
        return Names(((each, each) for each in self.manifests), self.inventory.home)

    @cached_property
    def _uses(self) -> Names[OtherUse]:
        return by_object(self.others)

    @cached_property
    def _first_in_namespace(self) -> dict[str | None, Manifest]:
        return {each.namespace or self.inventory.home: each for each in reversed(self.manifests)}

    def _protected(self, live: LiveObject) -> str | None:
        if is_inventory(live, self.inventory.name):
            return "it is the stack's own inventory"
        if (live.group, live.kind) == _NAMESPACE:
            if live.name == "default" or live.name.startswith("kube-"):
                return "it is a namespace of the cluster itself, which is never pruned"
            if live.name == self.inventory.home:
                return "the stack's inventory lives in it"
        marked = as_mapping(live.metadata.get("annotations")).get(KEEP_ANNOTATION) == KEEP_VALUE
        return f"it is annotated {KEEP_ANNOTATION}: {KEEP_VALUE}" if marked else None

    def _not_ours(self, live: LiveObject) -> str | None:
        entries = managed_entries(live)
        if any(entry.is_applied_by(self.manager) for entry in entries):
            return None
        if all(entry.manager == BEFORE_FIRST_APPLY for entry in entries):
            return (
                f"it has no managed fields, so nothing shows that the field manager {self.manager} applied it. "
                "An object that sets a field of its own, a label for example, can be pruned; delete this one by hand"
            )
        names = (
            ", ".join(dict.fromkeys(entry.manager for entry in entries if entry.manager))
            or "someone else"
        )
        return f"the field manager {self.manager} no longer applies it; it is held by {names}"

    def _applied_by_another(self, live: LiveObject) -> str | None:
        """Find a later manager that applies all of the stack's fields too, such as a stack of another repo.

        An apply that changes no value leaves no time, so such an entry came after the one that set the values. An
        earlier one is the stack's own former ``fieldManager``. Whether helm still has the object, its release tells.
        """
        appliers = [
            entry
            for entry in managed_entries(live)
            if entry.is_applied_by(entry.manager) and not is_helm_entry(entry)
        ]
        own = next((entry for entry in appliers if entry.manager == self.manager), None)
        if own is None or own.time is None:
            return None
        for entry in appliers:
            is_later = entry.time is None or entry.time > own.time
            if is_later and set(leaf_paths(own.fields)) <= set(leaf_paths(entry.fields)):
                return f"the field manager {entry.manager} applies it too; if nothing needs it, delete it by hand"
        return None

    def _needed(self, live: LiveObject) -> str | None:
        if (live.group, live.kind) == _NAMESPACE:
            inside = self._first_in_namespace.get(live.name)
            return f"{inside.kind} {inside.name} of the manifests lives in it" if inside else None
        if (live.group, live.kind) == _DEFINITION:
            user = next(
                (m for m in self.manifests if (m.group, m.kind) == crd.defined_kind(live)), None
            )
            return f"{user.kind} {user.name} of the manifests is of its kind" if user else None
        return None


def by_object(others: Iterable[OtherUse]) -> Names[OtherUse]:
    """Return what finds the first of the others that needs an object."""
    return Names((other.ref, other) for other in others)


def _warnings(live: LiveObject) -> Iterator[str]:
    if (live.group, live.kind) == _NAMESPACE:
        yield f"{live.address} is deleted with everything that is in that namespace"
    if (live.group, live.kind) == _DEFINITION:
        yield f"{live.address} is deleted with every object of its kind, in every namespace"
    if live.finalizers:
        yield f"{live.address} has finalizers ({', '.join(live.finalizers)}): its deletion waits for them"


def changed_since(planned: LiveObject, now: LiveObject, manager: str) -> str | None:
    """Return why an object is no longer the one that the preview saw, or None."""
    if planned.uid != now.uid:
        return "it was made anew since the preview"
    before, after = (
        [entry for entry in managed_entries(live) if entry.is_applied_by(manager)]
        for live in (planned, now)
    )
    return (
        f"the field manager {manager} applied it again since the preview"
        if before != after
        else None
    )
