"""Compares what the chart renders with what helm stored for the release.

Helm's diff plugin makes the same comparison, but it is slower and misses some changes.
"""

from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass, replace
from typing import Any, Literal

from sluiceway.adapters.helm.manifests import (
    ChartManifest,
    ManifestKey,
    cluster_scoped_kinds,
    decode_secret,
    drop_namespaces,
    without_metadata,
)
from sluiceway.adapters.kubernetes import object_changes
from sluiceway.adapters.kubernetes.edits import ShowsValue
from sluiceway.adapters.kubernetes.ignore_differences.live_values import keep_ignored
from sluiceway.adapters.kubernetes.ignore_differences.rules import NO_IGNORE_RULES, IgnoreRules
from sluiceway.adapters.kubernetes.managed_fields import with_managed_fields
from sluiceway.adapters.kubernetes.objects import STRING_MAPS, LiveObject, ObjectRef, is_built_in
from sluiceway.adapters.kubernetes.old_values import read_old_values
from sluiceway.model.changes import Change
from sluiceway.model.paths import Path
from sluiceway.model.trees import MISSING, changed_paths, get_at_path

Op = Literal["create", "update", "delete", "forget", "same"]
"""``forget`` means that the chart no longer has the object, but helm leaves it in the cluster."""

_ManifestsByKey = dict[ManifestKey, ChartManifest]

MAPS_OF_SCALARS = STRING_MAPS | {
    *("options", "parameters", "selector", "volumeAttributes"),
    *("capacity", "hard", "limits", "overhead", "podFixed", "requests"),
    *("default", "defaultRequest", "max", "maxLimitRequestRatio", "min"),
}
"""The maps of strings and of quantities in the built-in kinds."""


@dataclass(frozen=True, slots=True)
class ManifestDiff:
    """One object in the stored release (``before``) and in the render (``after``)."""

    op: Op
    before: ChartManifest | None
    after: ChartManifest | None
    paths: tuple[Path, ...] = ()
    """The paths that an update changes. They still include the keys of a Secret."""
    is_replaced_by_hook: bool = False
    """A hook overwrites the object before helm deletes it, so its keep policy has no effect."""

    @property
    def manifest(self) -> ChartManifest:
        """The rendered object, or the stored one if the chart no longer has it."""
        manifest = self.after or self.before
        assert manifest is not None  # noqa: S101 - a diff has at least one side
        return manifest

    @property
    def address(self) -> str:
        return self.manifest.address


def compare(
    stored: Iterable[ChartManifest],
    rendered: Iterable[ChartManifest],
    ignored: IgnoreRules = NO_IGNORE_RULES,
) -> list[ManifestDiff]:
    """Return a diff for each object on either side.

    Test hooks are left out, because no deploy runs them. If two objects have the same key, the
    last one is compared.
    """
    stored = list(stored)
    rendered = list(rendered)
    # An object may stay while the chart adds or drops the CRD that defines its scope.
    cluster_kinds = cluster_scoped_kinds([*stored, *rendered])
    before = _index_by_key(drop_namespaces(stored, cluster_kinds))
    after = _index_by_key(drop_namespaces(rendered, cluster_kinds))

    deleted_by_hooks = _pair_converted_hooks(before, after)
    if ignored:
        for key in before.keys() & after.keys():
            after[key] = _restore_ignored_fields(before[key], after[key], ignored)

    return [
        deleted_by_hooks.get(key) or _compare_object(before.get(key), after.get(key))
        for key in before | after
    ]


def _index_by_key(manifests: Iterable[ChartManifest]) -> _ManifestsByKey:
    return {manifest.key: manifest for manifest in manifests if not manifest.is_test_hook}


def _pair_converted_hooks(
    before: _ManifestsByKey, after: _ManifestsByKey
) -> dict[ManifestKey, ManifestDiff]:
    """Adjust both sides, in place, for objects that become a hook or stop being one.

    A plain object that becomes a hook counts as dropped, unless the hook outlives the upgrade.
    Return the diffs of those that the hook overwrites first.
    """
    deleted = {}
    for old_key in [key for key in before if key not in after]:
        address, was_hook = old_key
        new_key = (address, not was_hook)
        if new_key in before or new_key not in after:
            continue

        if was_hook:
            # Helm never adopts what a hook created. It creates the plain object, or refuses.
            del before[old_key]
            continue

        hook = after.pop(new_key)
        if hook.outlives_upgrade:
            after[old_key] = hook
        elif hook.is_applied_on("upgrade"):
            deleted[old_key] = ManifestDiff(
                "delete", before[old_key], None, is_replaced_by_hook=True
            )
    return deleted


def _restore_ignored_fields(
    before: ChartManifest, after: ChartManifest, ignored: IgnoreRules
) -> ChartManifest:
    """Give the ignored fields of a rendered object their stored values, so that they match."""
    tree = after.tree
    if not after.is_hook:
        tree = keep_ignored(after.tree, before.tree, ignored.paths_for(after.object))

    # Helm 4 drops empty annotations when there is a post-renderer.
    if tree["metadata"].get("annotations") == {} and "annotations" not in before.object.metadata:
        tree = without_metadata(tree, "annotations")
    return replace(after, tree=tree)


def _compare_object(before: ChartManifest | None, after: ChartManifest | None) -> ManifestDiff:
    if before is None:
        return ManifestDiff("create", None, after)
    if after is None:
        # Helm never deletes a hook just because the chart dropped it.
        stays = before.has_keep_policy or before.is_hook
        return ManifestDiff("forget" if stays else "delete", before, None)

    paths = tuple(changed_paths(comparable_tree(before), comparable_tree(after)))
    return ManifestDiff("update" if paths else "same", before, after, paths)


def find_duplicates(
    manifests: Iterable[ChartManifest],
) -> Iterator[tuple[ChartManifest, ChartManifest]]:
    """Yield ``(first, duplicate)`` for each object that appears more than once."""
    seen: _ManifestsByKey = {}
    for manifest in manifests:
        if manifest.is_test_hook:
            continue
        first = seen.setdefault(manifest.key, manifest)
        if first is not manifest:
            yield first, manifest


def comparable_tree(manifest: ChartManifest | None) -> Any:
    """Return an object without its nulls and, if it is a Secret, with its data decoded."""
    if manifest is None:
        return {}
    tree = drop_nulls(manifest.tree)
    return decode_secret(tree) if manifest.object.is_secret else tree


def drop_nulls(tree: Any) -> Any:
    """Remove the keys of an object whose value is null, where the cluster takes that for absent.

    That holds for the fields of a built-in kind. In a map of strings or quantities a null becomes
    ``""`` or ``"0"``, and a custom resource may store it as it is.
    """
    if not isinstance(tree, dict) or is_built_in(LiveObject(tree).group):
        return _drop_null_fields(tree)
    return tree | _drop_null_fields({"metadata": tree.get("metadata")})


def _drop_null_fields(node: Any, *, is_map: bool = False) -> Any:
    if isinstance(node, list):
        return [_drop_null_fields(child) for child in node]
    if not isinstance(node, dict):
        return node
    return {
        key: _drop_null_fields(child, is_map=key in MAPS_OF_SCALARS)
        for key, child in node.items()
        if child is not None or is_map
    }


def covers(paths: Collection[Path], path: Path) -> bool:
    """Check whether ``path`` is one of ``paths``, or is below one. Pass a set for speed."""
    return any(path[:length] in paths for length in range(len(path) + 1))


# From diffs to the changes on a row


def to_changes(
    diffs: Iterable[ManifestDiff],
    shows: ShowsValue,
    get_live_object: Callable[[ObjectRef], LiveObject | None],
    *,
    with_sides: bool = False,
) -> tuple[Change, ...]:
    """Return one change for each address that differs."""
    changed = [_shorten_paths(diff) for diff in diffs if diff.op != "same"]
    return tuple(
        to_change(diff, shows, get_live_object(diff.manifest.ref), with_sides=with_sides)
        for diff in _merge_by_address(changed)
    )


def to_change(
    diff: ManifestDiff,
    shows: ShowsValue,
    live_object: LiveObject | None = None,
    *,
    with_sides: bool = False,
) -> Change:
    """Return the change for a diff. The live object's managed fields help to name list items."""
    obj = diff.manifest.object
    if diff.op == "create":
        return object_changes.create_change(obj)
    if diff.op == "delete":
        return object_changes.delete_change(obj)
    if diff.op == "forget":
        return Change(obj.address, obj.kind, obj.namespaced_name, "none", tracking="forget")

    managed_fields = live_object.metadata.get("managedFields") if live_object else None
    before = with_managed_fields(LiveObject(comparable_tree(diff.before)), managed_fields)
    after = comparable_tree(diff.after)
    change = object_changes.update_change(before, after, diff.paths, shows, with_sides=with_sides)
    if diff.manifest.is_hook:
        return change
    # Where the live value is not the stored one, ``live/overwrites.py`` adds it.
    return replace(change, old_values=read_old_values(before, change.changed_keys))


def _shorten_paths(diff: ManifestDiff) -> ManifestDiff:
    if diff.op != "update":
        return diff
    before = comparable_tree(diff.before)
    after = comparable_tree(diff.after)
    paths = dict.fromkeys(_shorten_path(path, before, after) for path in diff.paths)
    return replace(diff, paths=tuple(paths))


def _shorten_path(path: Path, before: Any, after: Any) -> Path:
    """End a path as the diff plugin does: at a removed field, a scalar or a new list item."""
    for length, segment in enumerate(path, 1):
        before = get_at_path(before, (segment,))
        after = get_at_path(after, (segment,))
        is_new_item = isinstance(segment, int) and before in (MISSING, None)
        if is_new_item or not isinstance(after, dict | list):
            return path[:length]
    return path


def _merge_by_address(diffs: Iterable[ManifestDiff]) -> Iterable[ManifestDiff]:
    """Merge the diff of a hook into that of a plain object with the same name."""
    merged: dict[str, ManifestDiff] = {}
    for diff in diffs:
        first = merged.setdefault(diff.address, diff)
        if first is diff:
            continue
        plain, hook = (diff, first) if first.manifest.is_hook else (first, diff)
        if plain.op == hook.op == "update":
            plain = replace(plain, paths=(*plain.paths, *hook.paths))
        merged[diff.address] = plain
    return merged.values()
