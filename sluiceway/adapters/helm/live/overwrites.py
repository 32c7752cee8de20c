"""Finds the live values that a deploy replaces although they are not those of the stored release.

The old side of a change has two parts. The change itself has the stored values, which every
account that runs helm can read. Wherever the cluster has another value, an ``overwrite`` effect
has that one. So an account that can't read an untouched object still gets the deployer's hash.
"""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import replace

from sluiceway.adapters.helm.comparison import covers
from sluiceway.adapters.helm.live.apply import ObjectApply, without_helm
from sluiceway.adapters.kubernetes.helm_ownership import is_applied_by_helm
from sluiceway.adapters.kubernetes.manifest_fields import ManifestField
from sluiceway.adapters.kubernetes.object_changes import format_paths
from sluiceway.adapters.kubernetes.objects import as_mapping
from sluiceway.adapters.kubernetes.old_values import read_old_values
from sluiceway.model.effects import Effect
from sluiceway.model.old_values import OldValue, is_same_old_value
from sluiceway.model.paths import Path, Segment, write_path
from sluiceway.model.trees import MISSING


def find_overwrite(apply: ObjectApply, *, follows_failure: bool) -> Effect | None:
    """Return what an upgrade undoes in an object of the release, if it forces any conflicts."""
    fields = [
        *_find_rewritten_fields(apply),
        *_find_removed_items(apply),
        *find_dropped_edits(apply),
    ]
    if fields:
        shuffled_paths = _find_shuffled_paths(apply)
        fields = [field for field in fields if field.live_path not in shuffled_paths]
    live_paths = list(apply.wiped_paths)
    if follows_failure:
        fields += _find_failed_writes(apply)
        live_paths += _find_failed_additions(apply)
    reordered = _find_reordered_lists(apply)

    paths = [*(field.path for field in fields), *live_paths, *reordered]
    if not paths:
        return None
    live_paths += (*(field.live_path for field in fields), *reordered.values())
    return Effect(
        "overwrite",
        apply.after.address,
        apply.live.kind,
        paths=format_paths(apply.live, paths),
        old_values=read_live_values(apply, live_paths),
    )


def read_live_values(apply: ObjectApply, live_paths: Iterable[Path]) -> tuple[OldValue, ...]:
    paths = set(live_paths)
    reset_paths = paths - _list_code_changes(apply) if apply.before else set()
    return read_old_values(apply.live, map(write_path, paths), set(map(write_path, reset_paths)))


def find_dropped_edits(apply: ObjectApply) -> list[ManifestField]:
    """Return the fields that the chart drops, after someone gave them another value."""
    if not apply.other_entries:
        return []
    lingering_paths = {field.live_path for field in apply.lingering_fields}
    return [
        replace(field, manifest_value=MISSING)
        for field in apply.stored_fields
        if not field.is_equivalent
        and field.live_value is not MISSING
        and not field.has_owned_parts
        and without_helm(field.owners)
        and field.live_path not in apply.declared_paths
        and field.live_path not in lingering_paths
    ]


def _find_rewritten_fields(apply: ObjectApply) -> list[ManifestField]:
    """Return the edited fields that the deploy sets."""
    if not apply.edited_fields:
        return []
    written = (*apply.reverted_fields, *apply.contested_fields, *apply.extra_writes)
    # Even a patch that ignores the live values writes what the chart changes.
    paths = {field.live_path for field in written} | _list_code_changes(apply) | apply.patched_lists
    return [
        field
        for field in apply.edited_fields
        if covers(paths, field.live_path)
        # Of a map or list that becomes null, only the parts count.
        and not (field.manifest_value is None and field.has_owned_parts)
    ]


def _find_removed_items(apply: ObjectApply) -> list[ManifestField]:
    """Return the list items that the chart changes, and that someone has removed."""

    def index(fields: Iterable[ManifestField]) -> dict[object, ManifestField]:
        return {
            (field.live_path, ascii(as_mapping(field.manifest_value).get("name"))): field
            for field in fields
            if field.live_value is MISSING and isinstance(field.live_path[-1], int)
        }

    missing = index(apply.differing_fields)
    stored = index(apply.stored_fields) if missing else {}
    return [
        field
        for key, field in missing.items()
        if key in stored and stored[key].manifest_value != field.manifest_value
    ]


def _find_shuffled_paths(apply: ObjectApply) -> set[Path]:
    """Return the code's changes whose old value is the stored JSON text in another order."""
    return _list_code_changes(apply).intersection(
        field.live_path
        for field in apply.stored_fields
        if is_same_old_value(field.manifest_value, field.live_value)
    )


def _list_code_changes(apply: ObjectApply) -> set[Path]:
    """Return the live paths to which the chart gives another value than the stored release."""
    stored = {field.live_path: field.manifest_value for field in apply.stored_fields}
    rendered = {field.live_path: field.manifest_value for field in apply.rendered_fields}
    return {
        path
        for path in stored | rendered
        if stored.get(path, MISSING) != rendered.get(path, MISSING)
    }


def _find_failed_writes(apply: ObjectApply) -> list[ManifestField]:
    """Return the fields that a failed revision changed, and that get their stored value back."""
    code_changes = _list_code_changes(apply)
    fields = [field for field in apply.differing_fields if field.live_path not in code_changes]
    return [] if fields and apply.is_patched_blindly else fields


def _find_failed_additions(apply: ObjectApply) -> list[Path]:
    """Return the fields that only a failed revision has. A server-side apply removes them."""
    if not is_applied_by_helm(apply.live):
        return []
    stored_paths = {field.live_path for field in apply.stored_fields}
    return [path for path in apply.find_abandoned_paths() if not covers(stored_paths, path)]


def _find_reordered_lists(apply: ObjectApply) -> dict[Path, Path]:
    """Return the live path of each list whose order a deploy restores, by its stored path."""
    if all(field.path == field.live_path for field in apply.rendered_fields):
        return {}

    live_indexes: dict[tuple[Path, Path], list[Segment]] = defaultdict(list)
    for field in apply.stored_fields:
        if field.live_value is MISSING or apply.is_in_ambiguous_list(field):
            continue
        for depth, segment in enumerate(field.live_path):
            if isinstance(segment, int) and field.live_path[: depth + 1] in apply.declared_paths:
                live_indexes[field.path[:depth], field.live_path[:depth]].append(segment)

    lists = dict(paths for paths, indexes in live_indexes.items() if indexes != sorted(indexes))
    if lists and apply.is_patched_blindly:
        return {path: lists[path] for path in lists if covers(apply.patched_lists, path)}
    return lists
