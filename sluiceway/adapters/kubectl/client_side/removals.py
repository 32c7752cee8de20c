"""The fields that a deploy removes from client-side-applied objects, although the dry run hides it (decision 0071)."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from sluiceway.adapters.kubectl.client_side import migration
from sluiceway.adapters.kubectl.client_side.migration import Migration
from sluiceway.adapters.kubectl.client_side.probes import ask_defaults
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.diff_output import DryRunDiff, UnreadableDiff
from sluiceway.adapters.kubectl.cluster.readings import Pair, Pairing, run_diff
from sluiceway.adapters.kubectl.commands import Commands
from sluiceway.adapters.kubernetes.defaults import is_server_default
from sluiceway.adapters.kubernetes.managed_fields import (
    BEFORE_FIRST_APPLY,
    PathTranslator,
    UnreadableFields,
    managed_entries,
    with_managed_fields,
)
from sluiceway.adapters.kubernetes.object_changes import (
    LAST_APPLIED,
    LAST_APPLIED_PATH,
    differing_paths,
    was_applied_client_side,
)
from sluiceway.adapters.kubernetes.objects import LiveObject, as_list, as_mapping, is_built_in
from sluiceway.model.paths import Path
from sluiceway.model.reasons import Reason, unreadable
from sluiceway.model.results import Failure
from sluiceway.model.text import join_names
from sluiceway.model.trees import MISSING, get_at_path, is_same_tree

_CLIENT_SIDE = "kubectl-client-side-apply"
_INTERTWINED = frozenset({"Job", "ReplicationController", "StatefulSet"})
"""Kinds whose defaults follow from other fields: what was filled in once need not be what is filled in now."""

_FIXED = frozenset({("", "PersistentVolumeClaim"), ("", "Pod"), ("batch", "Job")})
"""Kinds to whose spec the cluster adds what nobody may take out again."""


@dataclass
class Removals:
    """By address, each such object whole, before and after the deploy.

    The diff masks the values of a Secret, so its own sides can't be replaced: ``secret_paths`` are added to them.
    """

    sides: dict[str, tuple[Any, Any]] = field(default_factory=dict, repr=False)
    secret_paths: dict[str, list[Path]] = field(default_factory=dict, repr=False)
    notes: list[str] = field(default_factory=list)

    def sides_of(self, live: LiveObject, diff: DryRunDiff | None) -> tuple[Any, Any]:
        """Return any object before and after the deploy, with the removals."""
        if diff is None or diff.live is None:
            return live.tree, self.sides[live.address][
                1
            ] if live.address in self.sides else live.tree
        shown = (diff.live.tree, diff.either.tree)
        return shown if live.is_secret else self.sides.get(live.address, shown)


def find_removals(kubectl: Kubectl, pairing: Pairing) -> Removals | Failure:
    """Find the removals of a set. That takes one more dry run where a default may take a field's place."""
    result = Removals()
    if not any(map(was_applied_client_side, pairing.live)):
        return result
    kubectl = kubectl.forcing() if pairing.readings.forced else kubectl
    pairs = _with_managed_fields(kubectl, [each for each in pairing.pairs if not each.unchecked])
    if isinstance(pairs, Failure):
        return pairs
    found = list(_migrations(pairs, kubectl.target.manager, result.notes))
    if stuck := join_names([item.live.address for item, _ in found if _would_jam(item)]):
        return Failure(_jammed(stuck))
    found = [(_without_what_comes_back(item, shown), shown) for item, shown in found]
    probes = ask_defaults(kubectl, [item for item, _ in found if item.open_to_defaults])
    try:
        for item, shown in found:
            _settle(item, shown, probes, result)
    except UnreadableDiff as error:
        return Failure(unreadable(error.place, error.expected))
    return result


def _with_managed_fields(kubectl: Kubectl, pairs: list[Pair]) -> list[Pair] | Failure:
    """Give each object that has no managed fields the entry that the API server makes up at its first apply.

    That entry holds all of the object, the last-applied annotation too, so kubectl migrates it. Only the server knows
    which lists and maps it holds item by item: a dry run tells.
    """
    bare = {
        p.address
        for p in pairs
        if p.live and was_applied_client_side(p.live) and not managed_entries(p.live)
    }
    diffs = run_diff(kubectl, Commands.diff_with_holders) if bare else []
    if isinstance(diffs, Failure):
        return diffs
    entries = {
        diff.merged.address: diff.merged.metadata.get("managedFields")
        for diff in diffs
        if diff.merged
    }

    def tracked(live: LiveObject) -> LiveObject:
        made_up = [
            entry
            for entry in as_list(entries.get(live.address))
            if as_mapping(entry).get("manager") == BEFORE_FIRST_APPLY
        ]
        return with_managed_fields(live, made_up)

    return [replace(p, live=tracked(p.live)) if p.live and p.address in bare else p for p in pairs]


def _migrations(
    pairs: list[Pair], manager: str, notes: list[str]
) -> Iterator[tuple[Migration, DryRunDiff | None]]:
    """Yield each object that the deploy migrates, with its diff where that has both sides."""
    for each in pairs:
        try:
            if each.live and (item := migration.migration_of(each.live, each.manifest, manager)):
                yield item, each.diff if each.diff and each.diff.live and each.diff.merged else None
        except UnreadableFields:
            notes.append(
                f"{each.address}: its managed fields can't be read, so what a deploy takes out of "
                "an object that was applied client-side can't be told"
            )


def _without_what_comes_back(item: Migration, shown: DryRunDiff | None) -> Migration:
    """Spare the probe where it is known what it would say: all that goes was filled in, and is filled in alike."""
    live = item.live
    known = (
        # another one may hold what somebody wrote and the annotation lacks
        item.managers == {_CLIENT_SIDE}
        and is_built_in(live.group)
        and live.kind not in _INTERTWINED
        and not (shown and any(path[0] != "metadata" for path in shown.changed_paths()))
        and not _may_lose(item, live.tree)
    )
    return item.only(item.doomed - item.open_to_defaults) if known else item


def _may_lose(item: Migration, merged: Any) -> bool:
    """Tell whether more goes than what the API server filled in: a field once stated, or a default that is none now."""
    paths = item.open_to_defaults
    if paths & (migration.was_stated(item) | _added_by_others(item)):
        return True
    places = map(PathTranslator(item.fields, item.live.tree, merged).translate, paths)
    return is_built_in(item.live.group) and not all(
        is_server_default(merged, place) for place in places if place
    )


def _added_by_others(item: Migration) -> set[Path]:
    """Return what goes of an object without managed fields, and is neither a default nor was ever applied."""
    if all(entry.manager != BEFORE_FIRST_APPLY for entry in managed_entries(item.live)):
        return set()
    rest = item.doomed - migration.was_stated(item) - {LAST_APPLIED_PATH, LAST_APPLIED_PATH[:-1]}
    return {path for path in rest if not is_server_default(item.live.tree, path)}


def _would_jam(item: Migration) -> bool:
    """Tell whether the stack would come to hold what it can't let go: the deploy would fail, and each preview since."""
    return (item.live.group, item.live.kind) in _FIXED and any(
        path[0] == "spec" for path in _added_by_others(item)
    )


def _jammed(objects: str) -> Reason:
    return Reason(
        "preparation-failed",
        f"{objects}: applied client-side and without managed fields, so a deploy would take out what can't be changed",
        f"Take the annotation off, and nothing is lost: `kubectl annotate KIND NAME {LAST_APPLIED}-`.",
        detail="immutable-field",
        names={"objects": objects},
    )


def _settle(
    item: Migration, shown: DryRunDiff | None, probes: Mapping[str, LiveObject], result: Removals
) -> None:
    live, by_others = item.live, _added_by_others(item)
    probe = probes[live.address].tree if live.address in probes else MISSING
    before, merged = shown.whole() if shown and not live.is_secret else (live.tree, live.tree)
    if item.open_to_defaults and probe is MISSING:
        if _may_lose(item, merged):
            result.notes.append(
                f"{live.address} was applied client-side before: the deploy takes out what its manifest no longer "
                "states. Defaults may take its place: the cluster refused the dry run of a copy, which would have "
                "shown them"
            )
        item = item.only(migration.was_stated(item) | by_others | {LAST_APPLIED_PATH})
    after = migration.after_migration(item, merged, probe)
    result.sides[live.address] = before, after
    if live.is_secret:
        result.secret_paths[live.address] = differing_paths(live, after)
    if any(
        not is_same_tree(get_at_path(live.tree, path), get_at_path(after, path))
        for path in by_others
    ):
        result.notes.append(
            f"{live.address} has no managed fields, so the deploy takes out what others added to it too. To keep that, "
            f"state it, or take the annotation {LAST_APPLIED} off the object first"
        )
