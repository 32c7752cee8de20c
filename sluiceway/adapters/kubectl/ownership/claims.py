"""Finds the other field managers that own the fields which a deploy changes in one object.

Such a manager has a *claim*. A claim is harmless if it is left over from an earlier way of
deploying. Otherwise it is drift, a conflict, or both.
"""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from typing import Any

from sluiceway.adapters.kubectl.cluster.diff_output import DryRunDiff
from sluiceway.adapters.kubernetes.field_managers import (
    is_client_side,
    is_former_deploy,
    is_user_command,
)
from sluiceway.adapters.kubernetes.managed_fields import (
    ManagedFieldsEntry,
    Ownership,
    PathTranslator,
    UnreadableFields,
    managed_entries,
    with_managed_fields,
)
from sluiceway.adapters.kubernetes.object_changes import (
    DERIVED_ANNOTATIONS,
    differing_paths,
    format_paths,
)
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.changes import Holder
from sluiceway.model.order import sort_by_code_unit, sorted_unique
from sluiceway.model.paths import Path
from sluiceway.model.trees import MISSING, get_at_path, is_same_tree


@dataclass(frozen=True, slots=True)
class Claim:
    """The changing paths that one entry of the managed fields owns."""

    entry: ManagedFieldsEntry
    paths: tuple[Path, ...]
    drifted_paths: tuple[Path, ...] = ()
    """The paths that were changed outside the code."""
    conflicting_paths: tuple[Path, ...] = ()
    """The paths that a deploy may take only with ``--repair-drift`` or ``forceConflicts``."""


@dataclass(frozen=True, slots=True)
class ObjectClaims:
    """One object before and after the deploy, and the claims on its changes."""

    before: LiveObject
    after: LiveObject
    is_takeover: bool
    claims: tuple[Claim, ...] = ()
    caveat: str | None = None
    """Why the claims may be incomplete."""

    def list_reset_keys(self) -> tuple[str, ...]:
        """Return the keys that a controller has written, or that someone has scaled.

        The cluster forgets what the stack last applied to a field that it lost, so the code may
        have changed too. What else a person wrote therefore counts as an old value.
        """
        paths = [
            path
            for claim in self.claims
            for path in claim.drifted_paths
            if path[-1] == "replicas" or not is_user_command(claim.entry)
        ]
        return format_paths(self.before, paths)

    def format_owners(
        self, owned_paths: Iterable[tuple[ManagedFieldsEntry, Iterable[Path]]]
    ) -> tuple[Holder, ...]:
        """Return entries and their paths in the form, and the order, in which a row names them."""
        owners = (entry.to_holder(format_paths(self.before, paths)) for entry, paths in owned_paths)
        return tuple(sort_by_code_unit(owners, key=_sort_key))


def _sort_key(owner: Holder) -> str:
    return f"{owner.manager}\0{owner.subresource}\0{owner.keys}"


def find_claims(
    live: LiveObject,
    trees: tuple[Any, Any],
    *,
    diff: DryRunDiff | None,
    manager: str,
    is_takeover: bool,
) -> ObjectClaims:
    """Return the claims on an object. ``trees`` are its versions before and after the deploy."""
    before_tree, after_tree = trees
    # A forced diff has managed fields from the same instant as its values.
    source = diff.live if diff and diff.live and diff.is_forced else live
    before = with_managed_fields(LiveObject(before_tree), source.metadata.get("managedFields"))
    result = ObjectClaims(before, LiveObject(after_tree), is_takeover)

    changed_paths = tuple(
        path for path in differing_paths(before, after_tree) if path not in DERIVED_ANNOTATIONS
    )
    losers = find_losing_entries(diff)
    entries = [
        entry
        for entry in managed_entries(before)
        if entry.subresource != "status" or entry in losers
    ]
    stack_entry = next((entry for entry in entries if entry.is_applied_by(manager)), None)
    other_entries = [entry for entry in entries if entry is not stack_entry]
    if not changed_paths or (stack_entry and not other_entries):
        return result

    try:
        owners = _resolve_owners(entries, before)
        classifier = _ClaimClassifier(
            subject=result,
            live=live,
            changed_paths=changed_paths,
            stack_owner=next((owner for owner in owners if owner.entry is stack_entry), None),
            losers=losers,
            is_predicted=diff is not None and diff.is_predicted,
        )
        claims = [classifier.classify(owner) for owner in owners if owner.entry is not stack_entry]
        caveat = _find_caveat(live, stack_entry, other_entries)
    except UnreadableFields:
        claims = [
            Claim(entry, changed_paths, conflicting_paths=changed_paths)
            for entry in losers
            if entry in other_entries
        ]
        caveat = "its managed fields can't be read, so it is unknown who changed it"
    return replace(result, claims=tuple(claim for claim in claims if claim.paths), caveat=caveat)


def find_losing_entries(diff: DryRunDiff | None) -> list[ManagedFieldsEntry]:
    """Return the entries from which a forced dry run took a field."""
    if diff is None or diff.live is None or not diff.is_forced:
        return []
    entries_after = managed_entries(diff.subject)
    return [entry for entry in managed_entries(diff.live) if entry not in entries_after]


def _resolve_owners(entries: list[ManagedFieldsEntry], live: LiveObject) -> list[Ownership]:
    owners = [Ownership.resolve(entry, live) for entry in entries]

    # A map that was applied empty looks atomic. It is not, if anyone owns a part of it.
    granular_paths: set[Path] = set()
    for owner in owners:
        for path in owner.owned_paths:
            granular_paths.update(path[:length] for length in range(1, len(path)))
    return [replace(owner, leaf_paths=owner.leaf_paths - granular_paths) for owner in owners]


def _find_caveat(
    live: LiveObject, stack_entry: ManagedFieldsEntry | None, others: list[ManagedFieldsEntry]
) -> str | None:
    if not others:
        return "it has no managed fields, so it is unknown who changed it"
    if stack_entry and stack_entry.api_version != live.api_version:
        return (
            "the stack last applied it in another API version, so it is unknown what changed "
            "outside the code"
        )

    managers = sorted_unique(
        entry.manager for entry in others if entry.api_version != live.api_version
    )
    if managers:
        return (
            f"{', '.join(managers)} owns some of its fields in an API version other than "
            f"{live.api_version}, so it is unknown whether they drifted"
        )
    return None


@dataclass(frozen=True, slots=True)
class _ClaimClassifier:
    """Decides for one object which of another manager's paths are drift, and which conflict."""

    subject: ObjectClaims
    live: LiveObject
    changed_paths: tuple[Path, ...]
    stack_owner: Ownership | None
    losers: list[ManagedFieldsEntry]
    is_predicted: bool

    def classify(self, owner: Ownership) -> Claim:
        entry = owner.entry
        stack_entry = self.stack_owner.entry if self.stack_owner else None
        paths = self._find_claimed_paths(owner)

        is_by_user = is_user_command(entry)
        is_taken_over = is_by_user and self.subject.is_takeover
        if is_taken_over or is_former_deploy(entry, stack_entry, self.live):
            return Claim(entry, paths)

        # The paths of an entry in another API version may mean other fields.
        unshared_paths = self._without_stack_paths(paths)
        versions = {entry.api_version, (stack_entry or entry).api_version}
        drifted_paths = unshared_paths if versions == {self.live.api_version} else ()

        if not self._is_conflict(entry):
            return Claim(entry, paths, drifted_paths)
        conflicting_paths = unshared_paths if is_by_user else paths
        return Claim(entry, paths, drifted_paths, conflicting_paths)

    def _is_conflict(self, entry: ManagedFieldsEntry) -> bool:
        # The server lets kubectl override any client-side apply, but a controller's must conflict.
        if is_client_side(entry):
            return not is_user_command(entry)
        # Without a dry run, the server had no chance to report a conflict.
        return entry in self.losers or self.is_predicted

    def _find_claimed_paths(self, owner: Ownership) -> tuple[Path, ...]:
        entry = owner.entry
        to_after = PathTranslator([entry.fields], self.subject.before.tree, self.subject.after.tree)
        paths = tuple(
            path
            for path in self.changed_paths
            if owner.owns(path) and self._really_changes(path, to_after)
        )

        if entry not in self.losers:
            return self._without_stack_paths(paths) if self._is_stale_on_secret(entry) else paths
        # The entry loses something, but its API version may have other names for the fields.
        if not paths and entry.api_version != self.live.api_version:
            return self._without_stack_paths(self.changed_paths) or self.changed_paths
        return paths

    def _is_stale_on_secret(self, entry: ManagedFieldsEntry) -> bool:
        """Check for an old patch of ``data``. It stays an owner beside the stack's stringData."""
        if not self.live.is_secret or self.stack_owner is None:
            return False
        return (entry.time or "") <= (self.stack_owner.entry.time or "")

    def _without_stack_paths(self, paths: tuple[Path, ...]) -> tuple[Path, ...]:
        if self.stack_owner is None:
            return paths
        return tuple(path for path in paths if not self.stack_owner.owns(path))

    def _really_changes(self, path: Path, to_after: PathTranslator) -> bool:
        """Rule out a list item that differs only because it moves to another index."""
        old_value = get_at_path(self.subject.before.tree, path)
        if old_value is MISSING or not any(isinstance(segment, int) for segment in path):
            return True
        return not is_same_tree(old_value, to_after.find_node(path))
