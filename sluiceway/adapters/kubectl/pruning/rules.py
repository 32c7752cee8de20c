"""Decides which of the objects that left the manifests are deleted.

An object is deleted only if the stack's inventory lists it, the manifests no longer contain it, the
stack's field manager applied it, and nothing else is known to need it. Every other object is kept,
with a note that says why.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Generic, NamedTuple, TypeVar

from sluiceway.adapters.kubectl.manifests.manifest import Identity, Manifest
from sluiceway.adapters.kubectl.pruning.inventory import Inventory, is_inventory
from sluiceway.adapters.kubernetes import crd
from sluiceway.adapters.kubernetes.collateral import describe_lost_contents, is_definition
from sluiceway.adapters.kubernetes.helm_ownership import is_helm_entry
from sluiceway.adapters.kubernetes.managed_fields import (
    BEFORE_FIRST_APPLY,
    ManagedFieldsEntry,
    managed_entries,
)
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef
from sluiceway.model.trees import leaf_paths

PRUNE_ANNOTATION = "sluiceway.dev/prune"

_Value = TypeVar("_Value")


@dataclass(frozen=True, slots=True)
class Candidate:
    """An object that is in the inventory and in the cluster, but no longer in the manifests."""

    ref: ObjectRef
    """The object as the inventory lists it."""
    live: LiveObject

    @property
    def address(self) -> str:
        return self.live.address


@dataclass(frozen=True, slots=True)
class OtherUse:
    """An object that another stack, inventory or Helm release needs."""

    ref: ObjectRef
    user: str
    """Names whoever needs the object, as the subject of a sentence."""
    inventory: str = ""
    """The name of the inventory that lists the object, if that is how the use is known."""
    advice: str = ""
    """Continues the note, with what to do if the object is not needed after all."""
    stack_id: str = ""
    """The stack whose code has the object, if that is how the use is known."""
    is_uncertain: bool = False
    """Whether the user can't be read, and so only may need the object."""


class Verdicts(NamedTuple):
    """The candidates to delete, those that stay in the inventory, and notes on both."""

    deletes: list[Candidate]
    kept: list[Candidate]
    notes: list[str]


@dataclass(frozen=True)
class Rules:
    """The rules for one stack."""

    manifests: tuple[Manifest, ...]
    manager: str
    inventory: Inventory
    other_uses: Sequence[OtherUse] = ()
    is_destroy: bool = False

    def judge(self, candidates: Iterable[Candidate]) -> Verdicts:
        """Sort the candidates. One that the set contains under another spelling is dropped."""
        verdicts = Verdicts([], [], [])
        for candidate in candidates:
            if self.is_in_set(candidate.live):
                continue
            if reason := self.find_reason_to_keep(candidate.live):
                verdicts.kept.append(candidate)
                verdicts.notes.append(kept_note(candidate, reason, is_destroy=self.is_destroy))
            else:
                verdicts.deletes.append(candidate)
                verdicts.notes.extend(_deletion_warnings(candidate.live))
        return verdicts

    def is_in_set(self, live: LiveObject) -> bool:
        """Check for the same object, so that spelling out its namespace does not delete it."""
        return self._manifest_index.find(live) is not None

    def find_reason_to_keep(self, live: LiveObject) -> str | None:
        return (
            self.find_own_reason_to_keep(live)
            or self._check_needed_by_others(live)
            or self._check_applied_by_later_manager(live)
        )

    def find_own_reason_to_keep(self, live: LiveObject) -> str | None:
        """Apply the rules that do not depend on whether someone else needs the object."""
        # A destroy waits for an object that is being deleted, or the stack would seem gone.
        if not self.is_destroy and (reason := _check_already_deleted(live)):
            return reason
        return (
            self._check_protected(live)
            or self._check_applied_by_stack(live)
            or self._check_needed_by_set(live)
        )

    # Each check returns why the object must be kept, or None.

    def _check_protected(self, live: LiveObject) -> str | None:
        if is_inventory(live, self.inventory.name):
            return "it is the stack's own inventory"
        if live.is_namespace and (live.name == "default" or live.name.startswith("kube-")):
            return "it is a namespace of the cluster itself, which is never pruned"
        if live.is_namespace and live.name == self.inventory.namespace:
            return "the stack's inventory lives in it"
        if live.annotations.get(PRUNE_ANNOTATION) == "disabled":
            return f"it is annotated {PRUNE_ANNOTATION}: disabled"
        return None

    def _check_applied_by_stack(self, live: LiveObject) -> str | None:
        entries = managed_entries(live)
        if any(entry.is_applied_by(self.manager) for entry in entries):
            return None
        if all(entry.manager == BEFORE_FIRST_APPLY for entry in entries):
            return (
                "it has no managed fields, so nothing shows that the field manager "
                f"{self.manager} applied it. An object that sets a field of its own, a label for "
                "example, can be pruned; delete this one by hand"
            )

        managers = dict.fromkeys(entry.manager for entry in entries if entry.manager)
        owners = ", ".join(managers) or "someone else"
        return f"the field manager {self.manager} no longer applies it; it is owned by {owners}"

    def _check_needed_by_set(self, live: LiveObject) -> str | None:
        if live.is_namespace and (manifest := self._first_manifest_by_namespace.get(live.name)):
            return f"{manifest.kind} {manifest.name} of the manifests lives in it"
        if is_definition(live):
            defined_kind = crd.defined_kind(live)
            for manifest in self.manifests:
                if (manifest.group, manifest.kind) == defined_kind:
                    return f"{manifest.kind} {manifest.name} of the manifests is of its kind"
        return None

    def _check_needed_by_others(self, live: LiveObject) -> str | None:
        use = self._use_index.find(live)
        return f"{use.user} uses it{use.advice}" if use else None

    def _check_applied_by_later_manager(self, live: LiveObject) -> str | None:
        """Look for a manager that applies all the stack's fields too, as another repo's stack may.

        An earlier manager doesn't count: it is the stack's former ``fieldManager``. Helm doesn't
        count either, because its stored release shows whether it still has the object.
        """
        appliers = [
            entry
            for entry in managed_entries(live)
            if entry.is_applied_by(entry.manager) and not is_helm_entry(entry)
        ]
        stack_entry = next((entry for entry in appliers if entry.manager == self.manager), None)
        if stack_entry is None or stack_entry.time is None:
            return None

        for entry in appliers:
            # An apply that changes no value records no time, so it came after the one that did.
            is_later = entry.time is None or entry.time > stack_entry.time
            if is_later and set(leaf_paths(stack_entry.fields)) <= set(leaf_paths(entry.fields)):
                return (
                    f"the field manager {entry.manager} applies it too; if nothing needs it, "
                    "delete it by hand"
                )
        return None

    @cached_property
    def _manifest_index(self) -> "ObjectIndex[Manifest]":
        entries = ((manifest, manifest) for manifest in self.manifests)
        return ObjectIndex(entries, self.inventory.namespace)

    @cached_property
    def _use_index(self) -> "ObjectIndex[OtherUse]":
        return index_uses(self.other_uses)

    @cached_property
    def _first_manifest_by_namespace(self) -> dict[str | None, Manifest]:
        return {
            manifest.namespace or self.inventory.namespace: manifest
            for manifest in reversed(self.manifests)
        }


def kept_note(candidate: Candidate, reason: str, *, is_destroy: bool) -> str:
    state = "is kept" if is_destroy else "is no longer in the manifests and is kept"
    return f"{candidate.address} {state}: {reason}"


def describe_change_since_preview(
    previewed: LiveObject, current: LiveObject, manager: str
) -> str | None:
    """Return why an object is no longer the one that the preview judged, or None if it is."""
    if previewed.uid != current.uid:
        return "it was recreated since the preview"
    if _find_apply_entries(previewed, manager) != _find_apply_entries(current, manager):
        return f"the field manager {manager} applied it again since the preview"
    return None


def _find_apply_entries(live: LiveObject, manager: str) -> list[ManagedFieldsEntry]:
    return [entry for entry in managed_entries(live) if entry.is_applied_by(manager)]


def _check_already_deleted(live: LiveObject) -> str | None:
    if not live.deletion_time:
        return None
    reason = f"it is being deleted already, since {live.deletion_time}"
    if live.finalizers:
        reason += f", and waits for the finalizers {', '.join(live.finalizers)}"
    return reason


def _deletion_warnings(live: LiveObject) -> Iterator[str]:
    yield from describe_lost_contents(live)
    if terminating := _check_already_deleted(live):
        yield f"{live.address}: {terminating}"
    elif live.finalizers:
        yield (
            f"{live.address} has finalizers ({', '.join(live.finalizers)}): its deletion waits "
            "for them"
        )


class ObjectIndex(Generic[_Value]):
    """Finds the first value whose reference matches a live object, in constant time."""

    def __init__(
        self, entries: Iterable[tuple[ObjectRef, _Value]], default_namespace: str | None = None
    ) -> None:
        self._values: dict[Identity, _Value] = {}
        for ref, value in entries:
            # The object may turn out to be cluster-scoped, whatever namespace the reference has.
            for namespace in (ref.namespace or default_namespace, None):
                self._values.setdefault((ref.group, ref.kind, namespace, ref.name), value)

    def find(self, live: LiveObject) -> _Value | None:
        return self._values.get(ObjectRef.of(live).identity)


def index_uses(uses: Iterable[OtherUse]) -> ObjectIndex[OtherUse]:
    return ObjectIndex((use.ref, use) for use in uses)
