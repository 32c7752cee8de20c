"""What the dry run hides of objects that were once applied client-side, found for a whole set (decision 0071)."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from sluiceway.adapters.kubectl.client_side import migration
from sluiceway.adapters.kubectl.client_side.migration import Migration
from sluiceway.adapters.kubectl.client_side.probes import ask_defaults
from sluiceway.adapters.kubectl.cluster.client import Session
from sluiceway.adapters.kubectl.cluster.diff_output import ObjectDiff
from sluiceway.adapters.kubectl.cluster.readings import diff_with_managed_fields
from sluiceway.adapters.kubectl.pairing import Pair, Pairing
from sluiceway.adapters.kubernetes.defaults import is_filled_in
from sluiceway.adapters.kubernetes.managed_fields import (
    MADE_UP,
    Counterparts,
    UnreadableFields,
    entries_of,
    with_entries,
)
from sluiceway.adapters.kubernetes.object_changes import LAST_APPLIED, LAST_APPLIED_PATH, differing, was_applied
from sluiceway.adapters.kubernetes.objects import LiveObject, is_built_in, items, mapping
from sluiceway.adapters.kubernetes.wording import listed
from sluiceway.model.paths import Path
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.trees import MISSING, at_path, same

_CLIENT_SIDE = "kubectl-client-side-apply"

_INTERTWINED = frozenset({"Job", "ReplicationController", "StatefulSet"})
"""Kinds whose defaults follow from other fields: what was filled in once need not be what is filled in now."""

_FIXED = frozenset({("", "PersistentVolumeClaim"), ("", "Pod"), ("batch", "Job")})
"""Kinds to whose spec the cluster adds what nobody may take out again."""


@dataclass
class Hidden:
    """What the deploy really leaves, by address.

    ``after``: of objects that the diff shows, both sides whole, in place of what it shows. ``alone``: of objects that
    it does not show. ``more``: paths to add to what the diff shows (a Secret, whose values the diff masks).
    """

    after: dict[str, tuple[Any, Any]] = field(default_factory=dict)
    alone: dict[str, Any] = field(default_factory=dict)
    more: dict[str, list[Path]] = field(default_factory=dict)
    notes: list[str] = field(default_factory=list)


def find_hidden(session: Session, pairing: Pairing) -> Hidden | Failure:
    """Find what the deploy takes out although the dry run does not show it; one dry run more where defaults matter."""
    hidden = Hidden()
    pairs = _with_managed_fields(session, pairing)
    if isinstance(pairs, Failure):
        return pairs
    migrations = _migrations(session, pairs, hidden)
    stuck = [item.live.address for item in migrations if _would_jam(item)]
    if stuck:
        return Failure(_jammed(listed(stuck)))
    shown = {diff.live.address: diff for diff in pairing.readings.diffs if diff.live and diff.merged}
    migrations = [_without_what_comes_back(item, shown.get(item.live.address)) for item in migrations]
    probes = ask_defaults(session, [item for item in migrations if item.open_to_defaults])
    for item in migrations:
        _settle(item, shown.get(item.live.address), probes, hidden)
    return hidden


def _with_managed_fields(session: Session, pairing: Pairing) -> list[Pair] | Failure:
    """Give each object that has no managed fields the entry that the API server makes up at its first apply.

    That entry holds all of the object, the last-applied annotation too, so kubectl migrates it. Only the server knows
    which lists and maps it holds item by item: a dry run tells.
    """
    bare = {p.live.address for p in pairing.pairs if p.live and was_applied(p.live) and not entries_of(p.live)}
    if not bare:
        return list(pairing.pairs)
    diffs = diff_with_managed_fields(session, tuple(pair.manifest for pair in pairing.pairs))
    if isinstance(diffs, Failure):
        return diffs
    entries = {diff.merged.address: diff.merged.metadata.get("managedFields") for diff in diffs if diff.merged}

    def tracked(live: LiveObject) -> LiveObject:
        made_up = [entry for entry in items(entries.get(live.address)) if mapping(entry).get("manager") == MADE_UP]
        return with_entries(live, made_up)

    return [replace(p, live=tracked(p.live)) if p.live and p.live.address in bare else p for p in pairing.pairs]


def _migrations(session: Session, pairs: list[Pair], hidden: Hidden) -> list[Migration]:
    found = []
    for pair in pairs:
        if pair.live is None:
            continue
        try:
            item = migration.migration_of(pair.live, pair.manifest, session.target.manager)
        except UnreadableFields:
            hidden.notes.append(f"{pair.live.address}: its managed fields can't be read, so what a deploy takes out of "
                                "an object that was applied client-side can't be told")  # fmt: skip
            continue
        if item is not None:
            found.append(item)
    return found


def _without_what_comes_back(item: Migration, shown: ObjectDiff | None) -> Migration:
    """Spare the probe where it is known what it would say: all that goes was filled in, and is filled in alike."""
    live = item.live
    known = (
        item.managers == {_CLIENT_SIDE}  # another one may hold what somebody wrote and the annotation lacks
        and is_built_in(live.group)
        and live.kind not in _INTERTWINED
        and not _changes_below_metadata(shown)
        and not _may_lose(item, live.tree)
    )
    return item.only(item.doomed - item.open_to_defaults) if known else item


def _changes_below_metadata(shown: ObjectDiff | None) -> bool:
    if shown is None or shown.live is None or shown.merged is None:
        return False
    return any(path[0] != "metadata" for path in differing(shown.live, shown.merged.tree))


def _may_lose(item: Migration, merged: Any) -> bool:
    """Tell whether more goes than what the API server filled in: a field once stated, or a default that is none now."""
    paths = item.open_to_defaults
    if paths & (migration.was_stated(item) | _added_by_others(item)):
        return True
    places = map(Counterparts(item.fields, item.live.tree, merged).place, paths)
    return is_built_in(item.live.group) and not all(is_filled_in(merged, place) for place in places if place)


def _added_by_others(item: Migration) -> set[Path]:
    """Return what goes of an object without managed fields, and is neither a default nor was ever applied."""
    if all(entry.manager != MADE_UP for entry in entries_of(item.live)):
        return set()
    rest = item.doomed - migration.was_stated(item) - {LAST_APPLIED_PATH, LAST_APPLIED_PATH[:-1]}
    return {path for path in rest if not is_filled_in(item.live.tree, path)}


def _would_jam(item: Migration) -> bool:
    """Tell whether the stack would come to hold what it can't let go: the deploy would fail, and each preview since."""
    return (item.live.group, item.live.kind) in _FIXED and any(path[0] == "spec" for path in _added_by_others(item))


def _jammed(objects: str) -> Reason:
    return Reason(
        "preparation-failed",
        f"{objects}: applied client-side and without managed fields, so a deploy would take out what can't be changed",
        f"Take the annotation off, and nothing is lost: `kubectl annotate KIND NAME {LAST_APPLIED}-`.",
        detail="immutable-field",
        names={"objects": objects},
    )


def _settle(item: Migration, shown: ObjectDiff | None, probes: Mapping[str, LiveObject], hidden: Hidden) -> None:
    address = item.live.address
    probe = probes[address].tree if address in probes else MISSING
    by_others = _added_by_others(item)
    if item.open_to_defaults and probe is MISSING:
        if _may_lose(item, shown.whole()[1] if shown else item.live.tree):
            hidden.notes.append(
                f"{address} was applied client-side before: the deploy takes out what its manifest no longer states. "
                "Defaults may take its place: the cluster refused the dry run of a copy, which would have shown them"
            )
        item = item.only(migration.was_stated(item) | by_others | {LAST_APPLIED_PATH})
    if item.live.is_secret:
        after = migration.after_migration(item, item.live.tree, MISSING)
        hidden.alone[address] = after
        hidden.more[address] = differing(item.live, after)
    elif shown is not None:
        before, merged = shown.whole()
        hidden.after[address] = (before, migration.after_migration(item, merged, probe))
    else:
        hidden.alone[address] = migration.after_migration(item, item.live.tree, probe)
    left = hidden.alone[address] if address in hidden.alone else hidden.after[address][1]
    if any(not same(at_path(item.live.tree, path), at_path(left, path)) for path in by_others):
        hidden.notes.append(
            f"{address} has no managed fields, so the deploy takes out what others added to it too. To keep that, "
            f"state it, or take the annotation {LAST_APPLIED} off the object first"
        )
