"""Which other field managers own the fields that a deploy changes in one object."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from typing import Any

from sluiceway.adapters.kubectl.cluster.diff_output import DryRunDiff
from sluiceway.adapters.kubernetes import field_managers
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

_UNTOLD = "so who changed it can't be told"


@dataclass(frozen=True, slots=True)
class Claim:
    """The changing ``paths`` that one entry holds.

    ``outside`` are those that were changed outside the code. ``contested`` are those that a plain deploy must not
    take: it needs ``--repair-drift`` or ``forceConflicts``.
    """

    entry: ManagedFieldsEntry
    paths: tuple[Path, ...]
    outside: tuple[Path, ...] = ()
    contested: tuple[Path, ...] = ()


@dataclass(frozen=True, slots=True)
class Claims:
    """An object ``before`` (with its managed fields) and ``after`` the deploy; ``doubt`` says what can't be told."""

    before: LiveObject
    after: LiveObject
    taken_over: bool
    claims: tuple[Claim, ...] = ()
    doubt: str | None = None

    def holders(
        self, held: Iterable[tuple[ManagedFieldsEntry, Iterable[Path]]]
    ) -> tuple[Holder, ...]:
        """Return some entries, each with some paths, as a row names them."""
        found = (it.to_holder(format_paths(self.before, paths)) for it, paths in held)
        return tuple(
            sort_by_code_unit(found, key=lambda it: f"{it.manager}\0{it.subresource}\0{it.keys}")
        )


def losing(diff: DryRunDiff | None) -> list[ManagedFieldsEntry]:
    """Return the entries from which the forced dry run took something."""
    if diff is None or diff.live is None or not diff.forced:
        return []
    after = managed_entries(diff.either)
    return [entry for entry in managed_entries(diff.live) if entry not in after]


def claims_on(
    live: LiveObject,
    sides: tuple[Any, Any],
    diff: DryRunDiff | None,
    manager: str,
    *,
    taken_over: bool,
) -> Claims:
    """Return the claims on an object that changes. Unlike the ``diff``, ``sides`` have what the dry run hides."""
    tracked = diff.live if diff and diff.live and diff.forced else live
    before, after = (
        with_managed_fields(LiveObject(sides[0]), tracked.metadata.get("managedFields")),
        LiveObject(sides[1]),
    )
    result = Claims(before, after, taken_over)
    changed = tuple(
        path for path in differing_paths(before, after.tree) if path not in DERIVED_ANNOTATIONS
    )
    entries = [
        entry
        for entry in managed_entries(before)
        if entry.subresource != "status" or entry in losing(diff)
    ]
    own = next((entry for entry in entries if entry.is_applied_by(manager)), None)
    others = [entry for entry in entries if entry is not own]
    if not changed or (own and not others):
        return result
    try:
        held = _resolved(entries, before)
        changing = _ChangingObject(
            result, live, changed, next((it for it in held if it.entry is own), None), diff
        )
        found = [
            claim for it in held if it.entry is not own and (claim := changing.claim(it)).paths
        ]
    except UnreadableFields:
        found = [
            Claim(entry, changed, contested=changed) for entry in losing(diff) if entry in others
        ]
        return replace(
            result, claims=tuple(found), doubt=f"its managed fields can't be read, {_UNTOLD}"
        )
    return replace(result, claims=tuple(found), doubt=_doubt(live, own, others))


def _resolved(entries: list[ManagedFieldsEntry], live: LiveObject) -> list[Ownership]:
    """Return what each entry holds. An empty map reads like an atomic one, but is none where anybody holds a part."""
    held = [Ownership.resolve(entry, live) for entry in entries]
    with_parts = {
        path[:end] for it in held for path in it.owned_paths for end in range(1, len(path))
    }
    return [replace(it, leaf_paths=it.leaf_paths - with_parts) for it in held]


def _doubt(
    live: LiveObject, own: ManagedFieldsEntry | None, others: list[ManagedFieldsEntry]
) -> str | None:
    if not others:
        return f"it has no managed fields, {_UNTOLD}"
    if own and own.api_version != live.api_version:
        return "the manifests last applied it in another API version, so what of it changed outside the code can't be told"  # noqa: E501
    if names := sorted_unique(
        entry.manager for entry in others if entry.api_version != live.api_version
    ):
        return (
            f"{', '.join(names)} holds fields of it in another API version than {live.api_version}, "
            "so whether those drifted can't be told"
        )
    return None


@dataclass(frozen=True, slots=True)
class _ChangingObject:
    sides: Claims
    live: LiveObject
    changed: tuple[Path, ...]
    own: Ownership | None
    diff: DryRunDiff | None

    def claim(self, held: Ownership) -> Claim:
        entry, own = held.entry, self.own.entry if self.own else None
        paths = self._changing(held)
        person = field_managers.is_user_command(entry)
        if (person and self.sides.taken_over) or field_managers.is_former_deploy(
            entry, own, self.live
        ):
            return Claim(entry, paths)
        alone = self._not_ours(paths)
        readable = all(it.api_version == self.live.api_version for it in (entry, own) if it)
        # then the server could name no conflict
        unchecked = self.diff is not None and self.diff.unchecked
        # The server itself lets kubectl override a client-side apply, also one of a controller.
        conflicts = (
            not person
            if field_managers.is_client_side(entry)
            else entry in losing(self.diff) or unchecked
        )
        contested = (alone if person else paths) if conflicts else ()
        return Claim(entry, paths, alone if readable else (), contested)

    def _changing(self, held: Ownership) -> tuple[Path, ...]:
        entry = held.entry
        after = PathTranslator([entry.fields], self.sides.before.tree, self.sides.after.tree)
        paths = tuple(
            path for path in self.changed if held.owns(path) and self._differs(path, after)
        )
        if entry not in losing(self.diff):
            # Who once patched a Secret holds its data for ever, beside the stack's stringData.
            overwritten = (
                self.live.is_secret
                and self.own
                and (entry.time or "") <= (self.own.entry.time or "")
            )
            return self._not_ours(paths) if overwritten else paths
        # it may call any of them otherwise
        if not paths and entry.api_version != self.live.api_version:
            return self._not_ours(self.changed) or self.changed
        return paths

    def _not_ours(self, paths: tuple[Path, ...]) -> tuple[Path, ...]:
        return tuple(path for path in paths if not (self.own and self.own.owns(path)))

    def _differs(self, path: Path, after: PathTranslator) -> bool:
        """Tell whether the same item, found by its keys, differs afterwards: a shifted index is no change."""
        before = get_at_path(self.sides.before.tree, path)
        if not any(isinstance(step, int) for step in path) or before is MISSING:
            return True
        return not is_same_tree(before, after.find_node(path))
