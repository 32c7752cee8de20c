"""Models what helm does to the fields of one live object, following its ``kube/client.go``.

Helm has two methods. A server-side *apply* sets the manifest's fields, and fails on a field that
another field manager owns with a different value. A client-side *patch* never conflicts. For a
built-in kind it corrects whatever differs from the live object, but for a custom kind it contains
only what the chart changed.
"""

import dataclasses
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import takewhile
from typing import Any

from sluiceway.adapters.helm.comparison import MAPS_OF_SCALARS, covers
from sluiceway.adapters.helm.manifests import ChartManifest, decode_secret
from sluiceway.adapters.kubernetes import field_sets
from sluiceway.adapters.kubernetes.defaults import is_server_default
from sluiceway.adapters.kubernetes.field_managers import is_deploy_command
from sluiceway.adapters.kubernetes.helm_ownership import (
    HELM_MANAGER,
    OWNERSHIP_PATHS,
    is_applied_by_helm,
)
from sluiceway.adapters.kubernetes.ignore_differences.paths import IgnoredPaths
from sluiceway.adapters.kubernetes.list_items import has_duplicate_patch_keys, hashable
from sluiceway.adapters.kubernetes.managed_fields import (
    ManagedFieldsEntry,
    Ownership,
    managed_entries,
)
from sluiceway.adapters.kubernetes.manifest_fields import ManifestField, manifest_fields
from sluiceway.adapters.kubernetes.objects import LiveObject, as_mapping, is_built_in
from sluiceway.model.paths import Path
from sluiceway.model.trees import MISSING, changed_paths, get_at_path, is_same_tree, leaf_paths

REPLICAS_PATH: Path = ("spec", "replicas")

_DATA_PATH: Path = ("data",)
_KINDS_WITH_REPLICAS = {"Deployment", "ReplicaSet", "ReplicationController", "StatefulSet"}

_HELM_PATHS = frozenset({*OWNERSHIP_PATHS, *(path[:-1] for path in OWNERSHIP_PATHS)})
"""Helm writes its label and annotations here, whatever the chart says."""


@dataclass(frozen=True)
class ObjectApply:
    """A rendered object that already exists in the cluster."""

    before: ChartManifest | None
    """The stored manifest, or None if the release takes the object over."""
    after: ChartManifest
    live: LiveObject
    is_server_side: Callable[[], bool] = dataclasses.field(repr=False)
    """Calling this may run helm, so every condition checks it last."""
    ignored: IgnoredPaths = dataclasses.field(repr=False)
    with_sides: bool = False

    @property
    def is_built_in(self) -> bool:
        return is_built_in(self.live.group)

    @property
    def is_patched_blindly(self) -> bool:
        """Whether helm changes only what the chart changed, regardless of the live values."""
        return not self.is_built_in and not self.is_server_side()

    # How the live object differs from the chart

    @cached_property
    def differing_fields(self) -> list[ManifestField]:
        """The fields whose live value differs from the chart's in more than its spelling."""
        fields = []
        for field in self._unequal_fields:
            # A null only removes a value that someone owns.
            is_unowned_null = field.manifest_value is None and not field.owners
            if not field.is_equivalent and not is_unowned_null and not self._has_no_effect(field):
                fields.append(field)
        return fields

    @property
    def harmless_nulls(self) -> list[ManifestField]:
        """The nulls that an apply skips, or that were stored as a zero. Neither is drift."""
        nulls = [field for field in self._unequal_fields if field.manifest_value is None]
        return list(filter(self._has_no_effect, nulls))

    def _has_no_effect(self, field: ManifestField) -> bool:
        if _is_undeclared_key(field) and not field.in_atomic_list:
            # A patch merges every map, even one that an apply would replace as a whole.
            return not self.is_server_side()
        if _is_zeroed_null(field):
            return True
        return field.manifest_value is None and field.has_owned_parts and self.is_server_side()

    # Drift

    @cached_property
    def drifted_fields(self) -> list[ManifestField]:
        """The edited fields, except those that a former deploy tool left."""
        return [field for field in self.edited_fields if not self._is_from_former_deploy(field)]

    @cached_property
    def edited_fields(self) -> list[ManifestField]:
        """The fields of the chart that someone else has set or removed."""
        # If only helm owns a field, the difference is just the API server's normalisation.
        if self.is_built_in and all(map(_is_owned_only_by_helm, self.differing_fields)):
            return []

        intact_paths = {field.live_path for field in self.stored_fields if field.is_equivalent}
        removed = {
            _identify_missing_field(field)
            for field in self.stored_fields
            if field.live_value is MISSING and not field.is_equivalent
        }

        fields = []
        for field in self.differing_fields:
            if field.live_value is MISSING:
                differs_from_stored = _identify_missing_field(field) in removed
            else:
                differs_from_stored = field.live_path not in intact_paths
            if not differs_from_stored or self._is_default(field):
                continue
            if not _is_owned_only_by_helm(field) or self.may_be_from_failed_revision(field):
                fields.append(field)
        return fields

    @property
    def reverted_fields(self) -> list[ManifestField]:
        """The drifted fields that any deploy restores, even without a repair."""
        contested_paths = {field.path for field in self.contested_fields}
        fields = []
        for field in self.drifted_fields:
            if field.path in contested_paths or field.manifest_value is None:
                continue
            patch_restores_it = self.is_built_in and not self.is_in_ambiguous_list(field)
            if patch_restores_it or self.is_server_side():
                fields.append(field)
        return fields

    @property
    def fields_missed_by_plugin(self) -> list[ManifestField]:
        """The drifted fields that the diff plugin's three-way merge doesn't see."""
        if not self.is_built_in or self.live.kind == "CustomResourceDefinition":
            return self.drifted_fields
        return list(filter(self.is_in_ambiguous_list, self.drifted_fields))

    @property
    def was_updated_by_hand(self) -> bool:
        """Whether someone has already made the chart's change in the cluster."""
        if not self.other_entries:
            return False
        was_edited = any(
            not field.is_equivalent
            and field.manifest_value not in (None, MISSING)
            and without_helm(field.owners)
            for field in self.stored_fields
        )
        if not was_edited or self.differing_fields:
            return False
        return all(field.live_path in self.declared_paths for field in self.stored_fields)

    def may_be_from_failed_revision(self, field: ManifestField) -> bool:
        """Check for a value that a failed revision may have set, and a patch would not correct."""
        may_be_default = field.manifest_value is None or _is_undeclared_key(field)
        return not may_be_default and self.is_patched_blindly

    def _is_default(self, field: ManifestField) -> bool:
        """Check whether the live value is a default that the cluster filled in."""
        is_unowned = field.live_value is not MISSING and not field.owners
        return is_unowned and field.live_path not in self._overwritten_paths

    # Conflicts with other field managers

    @cached_property
    def contested_fields(self) -> list[ManifestField]:
        """The fields on which an apply fails unless it is forced."""
        fields = []
        for field in self._unequal_fields:
            if field.has_owned_parts or self._is_string_data(self.after, field):
                continue
            # In a takeover, a client-side helm counts as another manager too.
            was_patched = any(owner.operation != "Apply" for owner in field.owners)
            if without_helm(field.owners) or (self.before is None and was_patched):
                fields.append(field)
        return fields if fields and self.is_server_side() else []

    @cached_property
    def taken_over_fields(self) -> list[ManifestField]:
        """The contested fields that a deploy takes without a repair.

        In a takeover it takes all of them, and otherwise those that a former deploy tool owns.
        """
        if self.before is None:
            return self.contested_fields
        return list(filter(self._is_from_former_deploy, self.contested_fields))

    @property
    def conflicting_fields(self) -> list[ManifestField]:
        """The contested fields that only a repair takes."""
        taken_paths = {field.path for field in self.taken_over_fields}
        return [field for field in self.contested_fields if field.path not in taken_paths]

    @property
    def shared_fields(self) -> list[ManifestField]:
        """The fields with the chart's value that others still own. Only a repair can change one."""
        fields = [
            field
            for field in self.rendered_fields
            if field.is_equal and not all(map(is_deploy_command, without_helm(field.owners)))
        ]
        return fields if fields and self.is_server_side() else []

    @property
    def previous_managers(self) -> list[ManagedFieldsEntry]:
        """The other managers that have deployed the object, or own a field that the chart sets."""
        owners = {owner.manager for field in self.rendered_fields for owner in field.owners}
        return [
            entry
            for entry in self.other_entries
            if entry.manager in owners or is_deploy_command(entry)
        ]

    def _is_from_former_deploy(self, field: ManifestField) -> bool:
        """Check whether only earlier deploy tools own a field, and none overwrote the release."""
        owners = without_helm(field.owners)
        if not owners or field.live_path in self._overwritten_paths:
            return False
        return all(map(is_deploy_command, owners))

    # Effects that the comparison of the two manifests doesn't show

    @cached_property
    def extra_writes(self) -> list[ManifestField]:
        """The fields that a takeover sets, or that a null in the chart takes from others."""
        fields = self.differing_fields
        if self.before is not None:
            fields = [
                field
                for field in fields
                if field.manifest_value is None
                and without_helm(field.owners)
                and not field.has_owned_parts
            ]
        # A patch removes the zeros that an install has made of nulls.
        if zeros := list(filter(_is_zeroed_null, self._unequal_fields)):
            fields = fields if is_applied_by_helm(self.live) else [*fields, *zeros]
        return [] if fields and self.is_patched_blindly else fields

    @cached_property
    def extra_removals(self) -> list[Path]:
        """The live paths that the deploy removes although the stored release doesn't have them."""
        abandoned = [] if self.before else list(self.find_abandoned_paths())
        if abandoned and self.is_server_side():
            return [*abandoned, *self.wiped_paths]
        return self.wiped_paths

    @cached_property
    def wiped_paths(self) -> list[Path]:
        """The paths of others that a patch removes along with a map or list around them.

        That happens if the chart drops the map or list, or sets it to null.
        """
        if not self.other_entries:
            return []
        stored_paths = _with_ancestors(
            field.live_path for field in self.stored_fields if field.manifest_value is not None
        )
        dropped_paths = self._find_paths_dropped_by_patch(stored_paths)
        if not dropped_paths:
            return []

        paths = []
        for entry in self.other_entries:
            for path in Ownership.resolve(entry, self.live).leaf_paths:
                is_in_chart = path in stored_paths or path in self.declared_paths
                if (
                    not is_in_chart
                    and not self.ignored.covers(path)
                    and covers(dropped_paths, path)
                ):
                    paths.append(path)
        return [] if paths and self.is_server_side() else paths

    @cached_property
    def patched_lists(self) -> set[Path]:
        """The outermost lists that the chart changes. A custom kind's patch replaces them whole."""
        paths = changed_paths(self.before.tree, self.after.tree) if self.before else ()
        lists = ((path, tuple(takewhile(lambda key: isinstance(key, str), path))) for path in paths)
        return {outermost for path, outermost in lists if outermost != path}

    def _find_paths_dropped_by_patch(self, stored_paths: set[Path]) -> set[Path]:
        nulls = {
            field.live_path
            for field in self.rendered_fields
            if field.manifest_value is None and field.has_owned_parts
        }
        dropped = stored_paths - self.declared_paths - _HELM_PATHS
        if not self.is_built_in:
            nulls -= {field.live_path for field in self.stored_fields} - stored_paths
            return dropped | nulls | self.patched_lists if self.before else dropped
        dropped |= nulls
        if not self.live.is_secret:
            return dropped

        # A patch doesn't know that stringData ends up in data, so only `data` itself counts.
        if "data" in self.after.tree:
            drops_data = self.after.tree["data"] is None
        else:
            drops_data = self.before is not None and "data" in self.before.tree
        return dropped | {_DATA_PATH} if drops_data else dropped - {_DATA_PATH}

    def find_abandoned_paths(self) -> Iterator[Path]:
        """Yield the paths that only helm owns and the chart omits, which an apply removes.

        They exist in an object that an earlier release or a failed revision left behind.
        """
        tree = self.live.tree
        other_ownerships = [Ownership.resolve(entry, self.live) for entry in self.other_entries]

        def stays(path: Path) -> bool:
            return (
                path in OWNERSHIP_PATHS
                or self.ignored.covers(path)
                or any(ownership.owns(path) for ownership in other_ownerships)
                or (self.is_built_in and is_server_default(tree, path))
            )

        for entry in managed_entries(self.live):
            if entry.manager != HELM_MANAGER:
                continue
            comparison = field_sets.compare_ownership(
                self.after.tree, entry.fields, tree, built_in=self.is_built_in
            )
            for undeclared in comparison.undeclared:
                for path in leaf_paths(get_at_path(tree, undeclared), undeclared):
                    if not stays(path):
                        yield path

    @cached_property
    def lingering_fields(self) -> list[ManifestField]:
        """The fields that the chart drops but the object keeps."""
        if not self.other_entries and not self.live.is_secret:
            return []
        fields = []
        for field in self.stored_fields:
            if field.live_path in self.declared_paths or MISSING in (
                field.live_value,
                field.manifest_value,
            ):
                continue
            is_string_data = self._is_string_data(self.before, field)
            if is_string_data or (without_helm(field.owners) and self.is_server_side()):
                fields.append(field)
        return fields

    @property
    def resets_replicas(self) -> bool:
        """Whether the deploy removes ``spec.replicas``, so that the server sets it to 1."""
        has_replicas = self.is_built_in and self.live.kind in _KINDS_WITH_REPLICAS
        if not has_replicas or get_at_path(self.live.tree, REPLICAS_PATH) == 1:
            return False

        replicas = get_at_path(self.after.tree, REPLICAS_PATH)
        if replicas is not MISSING:
            return replicas is None and not self.ignored.covers(REPLICAS_PATH)
        stored_paths = {field.path for field in self.stored_fields}
        lingering_paths = {field.path for field in self.lingering_fields}
        return (
            REPLICAS_PATH in stored_paths - lingering_paths or REPLICAS_PATH in self.extra_removals
        )

    @property
    def is_damaged_by_rollback(self) -> bool:
        """Whether a rollback of this change would remove fields that others added."""
        if self.before is None or self.before.tree == self.after.tree:
            return False
        return bool(replace(self, before=self.after, after=self.before).wiped_paths)

    # Ambiguous lists: a patch confuses two items with the same key, such as TCP and UDP on one port

    @property
    def garbled_lists(self) -> list[Path]:
        """The ambiguous lists that a patch changes, and in which it may lose an item."""
        stored_tree = self.before.tree if self.before else {}
        paths = [
            path
            for path in self._ambiguous_lists
            if not is_same_tree(get_at_path(stored_tree, path), get_at_path(self.after.tree, path))
        ]
        return [] if paths and self.is_server_side() else paths

    def is_in_ambiguous_list(self, field: ManifestField) -> bool:
        return covers(self._ambiguous_lists, field.path)

    @cached_property
    def _ambiguous_lists(self) -> set[Path]:
        if not self.is_built_in or self.live.kind == "NetworkPolicy":
            return set()
        paths = set(_find_ambiguous_lists(self.after.tree))
        if self.before:
            paths.update(_find_ambiguous_lists(self.before.tree))
        return paths

    # The fields of both manifests, paired with their live values

    @cached_property
    def other_entries(self) -> list[ManagedFieldsEntry]:
        """The other managers. Usually there is none, which saves most of the comparisons."""
        return without_helm(managed_entries(self.live))

    @cached_property
    def declared_paths(self) -> set[Path]:
        """Every path of the live object that the chart sets or passes through."""
        paths = _with_ancestors(field.live_path for field in self.rendered_fields)
        return paths | {(), ("metadata",)}

    @cached_property
    def rendered_fields(self) -> list[ManifestField]:
        return self._pair_with_live_values(self.after)

    @cached_property
    def _unequal_fields(self) -> list[ManifestField]:
        return [field for field in self.rendered_fields if not field.is_equal]

    @cached_property
    def stored_fields(self) -> list[ManifestField]:
        if self.before is None:
            return []
        if self.before.tree == self.after.tree:
            return self.rendered_fields
        return self._pair_with_live_values(self.before)

    @cached_property
    def _overwritten_paths(self) -> set[Path]:
        """The paths at which the live object no longer has the stored release's value."""
        return {field.live_path for field in self.stored_fields if not field.is_equivalent}

    def _pair_with_live_values(self, manifest: ChartManifest) -> list[ManifestField]:
        tree, live = manifest.tree, self.live
        if live.is_secret:
            # Decoding drops a `data` that is empty or null, but here that makes a difference.
            original_data = {"data": tree["data"]} if "data" in tree else {}
            tree = original_data | decode_secret(tree)
            live = LiveObject(decode_secret(dict(live.tree)))
        return [
            field
            for field in manifest_fields(tree, live)
            if field.path not in _HELM_PATHS and not self.ignored.covers(field.path, tree)
        ]

    def _is_string_data(self, manifest: ChartManifest | None, field: ManifestField) -> bool:
        """Check for a key of ``stringData``. The server copies it to ``data``, where it stays."""
        if manifest is None or not self.live.is_secret:
            return False
        return field.path[0] == "data" and field.path[-1] in as_mapping(
            manifest.tree.get("stringData")
        )


def without_helm(entries: Iterable[ManagedFieldsEntry]) -> list[ManagedFieldsEntry]:
    return [entry for entry in entries if entry.manager != HELM_MANAGER]


def _is_owned_only_by_helm(field: ManifestField) -> bool:
    return bool(field.owners) and not without_helm(field.owners)


def _is_zeroed_null(field: ManifestField) -> bool:
    is_zero = field.manifest_value is None and field.live_value in ("", "0")
    is_in_map = not MAPS_OF_SCALARS.isdisjoint(field.path[-2:-1])
    return is_zero and is_in_map and _is_owned_only_by_helm(field)


def _is_undeclared_key(field: ManifestField) -> bool:
    return field.manifest_value is MISSING and isinstance(field.path[-1], str)


def _identify_missing_field(field: ManifestField) -> tuple[Path, Any]:
    """Return a key for a missing field. Missing list items share a path, so their value counts."""
    is_list_item = isinstance(field.live_path[-1], int)
    return field.live_path, hashable(field.manifest_value) if is_list_item else None


def _with_ancestors(paths: Iterable[Path]) -> set[Path]:
    return {path[:length] for path in paths for length in range(len(path) + 1)}


def _find_ambiguous_lists(node: Any, path: Path = ()) -> Iterator[Path]:
    if isinstance(node, dict):
        for key, child in node.items():
            yield from _find_ambiguous_lists(child, (*path, key))
    elif isinstance(node, list):
        if has_duplicate_patch_keys(node, path):
            yield path
        for index, child in enumerate(node):
            yield from _find_ambiguous_lists(child, (*path, index))
