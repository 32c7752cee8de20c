"""Finds the fields that a deploy removes from objects that were applied client-side.

The diff does not show these removals. ``migration`` explains why, and predicts them for one object.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.kubectl.client_side.migration import (
    Migration,
    find_last_applied_paths,
    find_migration,
    predict_migrated_tree,
)
from sluiceway.adapters.kubectl.client_side.probes import probe_defaults
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.diff_output import DryRunDiff
from sluiceway.adapters.kubectl.cluster.diffing import diff_objects
from sluiceway.adapters.kubectl.cluster.readings import Pair, Pairing
from sluiceway.adapters.kubectl.commands import Commands
from sluiceway.adapters.kubernetes.defaults import is_server_default
from sluiceway.adapters.kubernetes.managed_fields import (
    BEFORE_FIRST_APPLY,
    UnreadableFields,
    managed_entries,
    with_managed_fields,
)
from sluiceway.adapters.kubernetes.object_changes import (
    LAST_APPLIED_PATH,
    differing_paths,
    was_applied_client_side,
)
from sluiceway.adapters.kubernetes.objects import (
    LAST_APPLIED,
    LiveObject,
    as_list,
    as_mapping,
    is_built_in,
)
from sluiceway.model.paths import Path
from sluiceway.model.reasons import Reason
from sluiceway.model.text import join_names
from sluiceway.model.trees import MISSING, get_at_path, is_same_tree

_KINDS_WITH_DERIVED_DEFAULTS = ("Job", "ReplicationController", "StatefulSet")
"""Their defaults depend on other fields, so the server may now fill in other values than before."""

_KINDS_WITH_IMMUTABLE_SPEC = (("", "PersistentVolumeClaim"), ("", "Pod"), ("batch", "Job"))
"""The cluster adds fields to their specs that can never be removed again."""


@dataclass
class Removals:
    """The objects that lose fields when kubectl migrates them to server-side apply, by address."""

    trees: dict[str, tuple[Any, Any]] = field(default_factory=dict, repr=False)
    """Each object before and after the deploy."""
    secret_paths: dict[str, list[Path]] = field(default_factory=dict, repr=False)
    """The paths that each Secret loses. They are added to its diff, in which values are masked."""
    notes: list[str] = field(default_factory=list)

    def before_and_after(self, live: LiveObject, diff: DryRunDiff | None) -> tuple[Any, Any]:
        """Return the trees of any object before and after the deploy, including its removals."""
        if diff is None or diff.live is None:
            _, after = self.trees.get(live.address, (live.tree, live.tree))
            return live.tree, after
        if live.address in self.trees and not live.is_secret:
            return self.trees[live.address]
        return diff.live.tree, diff.subject.tree


def find_removals(kubectl: Kubectl, pairing: Pairing) -> Removals:
    """Predict the removals of a set. That takes another dry run if a default may be restored."""
    removals = Removals()
    if not any(map(was_applied_client_side, pairing.live)):
        return removals
    if pairing.readings.is_forced:
        kubectl = kubectl.with_force()

    pairs = [pair for pair in pairing.pairs if not pair.is_predicted and not pair.is_replaced]
    pairs = _add_implied_managed_fields(kubectl, pairs)
    migrations = _find_migrations(pairs, kubectl.target.manager, removals.notes)
    _check_immutable_fields(migrations)

    diffs = {
        pair.address: pair.diff
        for pair in pairs
        if pair.diff and pair.diff.live and pair.diff.merged
    }
    migrations = [
        _skip_unchanged_defaults(migration, diffs.get(migration.live.address))
        for migration in migrations
    ]
    to_probe = {
        migration.live.address: migration.manifest
        for migration in migrations
        if migration.defaultable_paths
    }
    probes = probe_defaults(kubectl, to_probe)

    for migration in migrations:
        address = migration.live.address
        _add_prediction(removals, migration, diff=diffs.get(address), probe=probes.get(address))
    return removals


def _add_implied_managed_fields(kubectl: Kubectl, pairs: list[Pair]) -> list[Pair]:
    """Give each object without managed fields the entry that its first apply will create.

    That entry owns the whole object, including the last-applied annotation, so kubectl migrates it.
    Only the server knows which lists and maps are owned item by item, so this takes a dry run.
    """
    untracked = {
        pair.address
        for pair in pairs
        if pair.live and was_applied_client_side(pair.live) and not managed_entries(pair.live)
    }
    if not untracked:
        return pairs

    implied_entries = {}
    for diff in diff_objects(kubectl, Commands.diff_with_managed_fields):
        entries = as_list(diff.merged.metadata.get("managedFields")) if diff.merged else []
        implied_entries[diff.address] = [
            entry for entry in entries if as_mapping(entry).get("manager") == BEFORE_FIRST_APPLY
        ]

    def add_entry(pair: Pair) -> Pair:
        if pair.live is None or pair.address not in untracked:
            return pair
        live = with_managed_fields(pair.live, implied_entries.get(pair.address, []))
        return replace(pair, live=live)

    return [add_entry(pair) for pair in pairs]


def _find_migrations(pairs: Sequence[Pair], manager: str, notes: list[str]) -> list[Migration]:
    migrations = []
    for pair in pairs:
        try:
            if pair.live and (migration := find_migration(pair.live, pair.manifest, manager)):
                migrations.append(migration)
        except UnreadableFields:
            notes.append(
                f"{pair.address}: its managed fields can't be read, so it is unknown what a "
                "deploy removes from this object, which was applied client-side"
            )
    return migrations


def _check_immutable_fields(migrations: Sequence[Migration]) -> None:
    """Refuse to release an immutable field. The deploy would fail, and so would later previews."""
    affected = filter(_loses_immutable_field, migrations)
    addresses = join_names([migration.live.address for migration in affected])
    if not addresses:
        return
    reason = Reason(
        "preparation-failed",
        f"{addresses}: applied client-side and without managed fields, so a deploy would try to "
        "remove immutable fields",
        "Remove the last-applied annotation to keep those fields: `kubectl annotate KIND NAME "
        f"{LAST_APPLIED}-`.",
        detail="immutable-field",
        names={"objects": addresses},
    )
    raise StepFailed(reason)


def _loses_immutable_field(migration: Migration) -> bool:
    if (migration.live.group, migration.live.kind) not in _KINDS_WITH_IMMUTABLE_SPEC:
        return False
    return any(path[0] == "spec" for path in _find_added_by_others(migration))


def _skip_unchanged_defaults(migration: Migration, diff: DryRunDiff | None) -> Migration:
    """Avoid a probe if the object releases only defaults that the server will fill in again."""
    live = migration.live
    # Any other manager may own a value that someone set, and that the annotation lacks.
    if migration.managers != {"kubectl-client-side-apply"}:
        return migration
    if not is_built_in(live.group) or live.kind in _KINDS_WITH_DERIVED_DEFAULTS:
        return migration
    if diff and any(path[0] != "metadata" for path in diff.changed_paths()):
        return migration
    if _may_lose_values(migration, live.tree):
        return migration
    return migration.restricted_to(migration.released_paths - migration.defaultable_paths)


def _add_prediction(
    removals: Removals, migration: Migration, *, diff: DryRunDiff | None, probe: LiveObject | None
) -> None:
    live = migration.live
    added_by_others = _find_added_by_others(migration)
    before, merged = diff.full_trees() if diff and not live.is_secret else (live.tree, live.tree)

    # Without a probe the defaults are unknown, so only what someone set counts as removed.
    if migration.defaultable_paths and probe is None:
        if _may_lose_values(migration, merged):
            removals.notes.append(
                f"{live.address} was applied client-side before: the deploy removes the fields "
                "that its manifest no longer sets. Defaults may replace them, but can't be shown "
                "because the cluster refused the dry run of a copy"
            )
        explicit_paths = find_last_applied_paths(migration) | added_by_others
        migration = migration.restricted_to(explicit_paths | {LAST_APPLIED_PATH})

    after = predict_migrated_tree(migration, merged, probe.tree if probe else MISSING)
    removals.trees[live.address] = before, after
    if live.is_secret:
        removals.secret_paths[live.address] = differing_paths(live, after)

    keeps_additions = all(
        is_same_tree(get_at_path(live.tree, path), get_at_path(after, path))
        for path in added_by_others
    )
    if not keeps_additions:
        removals.notes.append(
            f"{live.address} has no managed fields, so the deploy also removes the fields that "
            "others added to it. To keep those fields, add them to the manifest, or first remove "
            f"the annotation {LAST_APPLIED} from the object"
        )


def _may_lose_values(migration: Migration, merged: Any) -> bool:
    """Check whether a released path was set by someone, or is no longer at its default."""
    paths = migration.defaultable_paths
    if paths & (find_last_applied_paths(migration) | _find_added_by_others(migration)):
        return True
    if not is_built_in(migration.live.group):
        return False
    merged_paths = map(migration.translator_to(merged).translate, paths)
    return not all(is_server_default(merged, path) for path in merged_paths if path)


def _find_added_by_others(migration: Migration) -> set[Path]:
    """Return the paths that others added to an object without managed fields.

    These are the released paths that are neither in the last-applied annotation nor defaults.
    """
    if all(entry.manager != BEFORE_FIRST_APPLY for entry in managed_entries(migration.live)):
        return set()
    never_applied = migration.released_paths - find_last_applied_paths(migration)
    never_applied -= {LAST_APPLIED_PATH, ("metadata", "annotations")}
    return {path for path in never_applied if not is_server_default(migration.live.tree, path)}
