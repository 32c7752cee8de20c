"""Predicts what remains of an object when kubectl migrates it from client-side apply.

Such an object has an ``Update`` entry in its managed fields that owns the last-applied annotation.
After the first server-side apply, kubectl moves that entry's fields to its own ``Apply`` entry, and
applies again. The second apply *releases* each field that the manifest lacks: it is removed, or
reset to its default. ``kubectl diff --server-side`` dry-runs only the first apply.
"""

import json
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubectl.target import DEFAULT_MANAGER
from sluiceway.adapters.kubernetes.field_managers import is_client_side
from sluiceway.adapters.kubernetes.list_items import find_same_item
from sluiceway.adapters.kubernetes.managed_fields import (
    Ownership,
    PathTranslator,
    managed_entries,
    merge_keys_in,
    with_string_data,
)
from sluiceway.adapters.kubernetes.object_changes import (
    LAST_APPLIED_PATH,
    TEMPLATE_GENERATION_PATH,
    without_server_fields,
)
from sluiceway.adapters.kubernetes.objects import (
    LAST_APPLIED,
    LiveObject,
    Tree,
    as_list,
    as_mapping,
)
from sluiceway.model.paths import Path, Segment
from sluiceway.model.trees import MISSING, get_at_path, is_same_tree, leaf_paths

_DAEMON_SET = ("apps", "DaemonSet")
_POD_TEMPLATE: Path = ("spec", "template")

_RESTORED_BY_SERVER: dict[tuple[str, str], Path] = {
    _DAEMON_SET: TEMPLATE_GENERATION_PATH,
    ("", "Namespace"): ("metadata", "labels", "kubernetes.io/metadata.name"),
    # The type is immutable. If the manifest omits it, it is `Opaque` already or the apply fails.
    ("", "Secret"): ("type",),
}

_SET_ONLY_ON_CREATE: dict[tuple[str, str], Path] = {
    ("networking.k8s.io", "Ingress"): ("spec", "ingressClassName"),
    ("", "PersistentVolumeClaim"): ("spec", "storageClassName"),
}
"""Admission fills these in for new objects only. A probe has them, but they are no defaults."""

_ALLOCATED_SERVICE_FIELDS = ("clusterIP", "clusterIPs", "healthCheckNodePort", "nodePort")


@dataclass(frozen=True, slots=True)
class Migration:
    """One object that the deploy migrates. All paths refer to the live object."""

    live: LiveObject
    manifest: Manifest
    released_paths: frozenset[Path]
    """The paths that nobody owns after the migration."""
    released_subtrees: frozenset[Path]
    """Those of the released paths below which nobody else owns anything."""
    unowned_leaves: frozenset[Path]
    """The leaves that nobody owns even now, because the API server filled them in."""
    managers: frozenset[str]
    """The managers whose entries kubectl moves."""
    field_sets: tuple[Tree, ...] = field(repr=False)

    def restricted_to(self, paths: frozenset[Path]) -> "Migration":
        return replace(self, released_paths=self.released_paths & paths)

    @property
    def defaultable_paths(self) -> frozenset[Path]:
        """The released paths that might be reset to a default instead of being removed."""
        return frozenset(path for path in self.released_paths if _may_have_default(self.live, path))

    def translator_to(self, tree: Any) -> PathTranslator:
        return PathTranslator(self.field_sets, self.live.tree, tree)


def find_migration(live: LiveObject, manifest: Manifest, manager: str) -> Migration | None:
    """Return the migration of an object, if it releases a field. Raises ``UnreadableFields``."""
    entries = managed_entries(live)
    updates = [entry for entry in entries if entry.operation == "Update" and not entry.subresource]
    managers = {entry.manager for entry in updates if is_client_side(entry)}
    if not managers:
        return None

    moved_entries = [entry for entry in updates if entry.manager in managers]
    moved_owners = [
        Ownership.resolve(entry, live)
        for entry in moved_entries
        if entry.api_version == manifest.api_version
    ]
    other_owners = [
        Ownership.resolve(entry, live)
        for entry in entries
        if entry not in moved_entries and not entry.is_applied_by(manager)
    ]

    field_sets = tuple(owner.entry.fields for owner in moved_owners)
    declared = with_string_data(manifest.tree) if live.is_secret else manifest.tree
    to_manifest = PathTranslator(field_sets, live.tree, declared)
    protected_paths = _list_protected_paths(live, manager)
    released_paths = frozenset(
        path
        for path in _union_of_paths(moved_owners) - protected_paths
        if not _is_owned(path, other_owners) and to_manifest.find_value(path) is MISSING
    )
    if not released_paths:
        return None

    lasting_paths = protected_paths | _union_of_paths(other_owners)
    lasting_parents = {path[:length] for path in lasting_paths for length in range(1, len(path))}
    all_owners = [Ownership.resolve(entry, live) for entry in entries]
    content_leaves = leaf_paths(_without_metadata(live.tree))
    return Migration(
        live=live,
        manifest=manifest,
        released_paths=released_paths,
        released_subtrees=released_paths - lasting_parents,
        unowned_leaves=frozenset(
            path for path in content_leaves if path and not _is_owned(path, all_owners)
        ),
        managers=frozenset(managers),
        field_sets=field_sets,
    )


def find_last_applied_paths(migration: Migration) -> frozenset[Path]:
    """Return the released paths that the last client-side apply set; all if that is unknown."""
    annotation = migration.live.annotations.get(LAST_APPLIED)
    try:
        tree = json.loads(annotation) if isinstance(annotation, str) else None
    except (ValueError, RecursionError):
        tree = None
    if not isinstance(tree, dict):
        return migration.released_paths

    if migration.live.is_secret:
        tree = with_string_data(tree)
    to_last_applied = migration.translator_to(tree)
    return frozenset(
        path for path in migration.released_paths if to_last_applied.find_value(path) is not MISSING
    )


def _list_protected_paths(live: LiveObject, manager: str) -> set[Path]:
    paths = set()
    if restored_path := _RESTORED_BY_SERVER.get((live.group, live.kind)):
        paths.add(restored_path)
    # kubectl keeps the annotation up to date as long as it applies under its own name.
    if manager == DEFAULT_MANAGER:
        paths.add(LAST_APPLIED_PATH)
    return paths


def _union_of_paths(owners: Sequence[Ownership]) -> set[Path]:
    return {path for owner in owners for path in owner.owned_paths}


def _is_owned(path: Path, owners: Sequence[Ownership]) -> bool:
    return any(owner.owns(path) for owner in owners)


def _without_metadata(tree: Any) -> Tree:
    content = without_server_fields(tree).items()
    return {key: node for key, node in content if key not in ("apiVersion", "kind", "metadata")}


def _may_have_default(live: LiveObject, path: Path) -> bool:
    if live.is_secret or path[:2] in (("metadata", "labels"), ("metadata", "annotations")):
        return False
    is_config_map = (live.group, live.kind) == ("", "ConfigMap")
    return not (is_config_map and path[0] in ("data", "binaryData"))


# Predicting the second apply


class _Reset(NamedTuple):
    """What becomes of a released node."""

    default: Any
    """The value that takes its place, or ``MISSING``."""
    includes_children: bool
    """If false, a map or list is reset only once none of its children remains."""


def predict_migrated_tree(migration: Migration, merged: Any, probe: Any) -> Any:
    """Return ``merged``, the result of the dry run, as the second apply leaves it.

    ``probe`` is what the API server makes of the manifest alone, or ``MISSING`` if that is unknown.
    """
    live = migration.live
    to_merged, to_probe = migration.translator_to(merged), migration.translator_to(probe)
    resets: dict[Path, _Reset] = {}
    maps_with_new_default: set[Path] = set()
    for path in migration.released_paths:
        merged_path = to_merged.translate(path)
        if merged_path is None:
            continue
        # A default can be null: a Role without rules has `rules: null`.
        default = MISSING if _is_set_only_on_create(live, path) else to_probe.find_node(path)
        if default is not MISSING and _is_allocated(live, path):
            continue
        # The labels of a Job's probe contain the probe's own name and uid.
        if default is not MISSING and _is_job_label(live, path):
            default = get_at_path(live.tree, _POD_TEMPLATE + path)

        resets[merged_path] = _Reset(default, includes_children=path in migration.released_subtrees)
        has_default = default is not MISSING and default is not None
        if has_default and not is_same_tree(default, get_at_path(merged, merged_path)):
            maps_with_new_default.add(merged_path[:-1])

    # A new default has side effects. A Service that becomes a ClusterIP loses its node ports, and a
    # Deployment that becomes a RollingUpdate gains the settings for that.
    if maps_with_new_default:
        for path in _find_obsolete_paths(migration, merged, probe):
            resets[path] = _Reset(MISSING, includes_children=True)
    tree = _apply_resets(merged, (), resets)
    for path in maps_with_new_default:
        field_sets = _descend(migration.field_sets, *path)
        _fill_in_defaults(get_at_path(tree, path), get_at_path(probe, path), field_sets)

    if (live.group, live.kind) == _DAEMON_SET:
        return _update_template_generation(tree, merged)
    return tree


def _is_set_only_on_create(live: LiveObject, path: Path) -> bool:
    is_finalizer = path[:2] == ("metadata", "finalizers")
    return is_finalizer or path == _SET_ONLY_ON_CREATE.get((live.group, live.kind))


def _is_allocated(live: LiveObject, path: Path) -> bool:
    """Check for a value that an object gets when it is created, and keeps while it needs one."""
    if (live.group, live.kind) == ("", "Service"):
        return path[-1] in _ALLOCATED_SERVICE_FIELDS
    # A Job without labels gets those of its pod template, which include the Job's uid.
    if _is_job_label(live, path):
        template_value = get_at_path(live.tree, _POD_TEMPLATE + path)
        return is_same_tree(get_at_path(live.tree, path), template_value)
    return False


def _is_job_label(live: LiveObject, path: Path) -> bool:
    return (live.group, live.kind) == ("batch", "Job") and path[:2] == ("metadata", "labels")


def _find_obsolete_paths(migration: Migration, merged: Any, probe: Any) -> Iterator[Path]:
    """Yield the paths of ``merged`` that the server filled in, and that the probe lacks."""
    manifest_tree = migration.manifest.tree
    to_merged, to_probe = migration.translator_to(merged), migration.translator_to(probe)
    # The manifest counts too, because the probe omits values that must be unique.
    to_manifest = migration.translator_to(manifest_tree)
    for path in migration.unowned_leaves:
        if to_probe.find_value(path) is MISSING and to_manifest.find_value(path) is MISSING:
            merged_path = to_merged.translate(path)
            if merged_path is not None:
                yield merged_path

    others = [migration.live.tree, manifest_tree, probe]
    yield from _find_extra_paths(_without_metadata(merged), others, migration.field_sets, ())


def _find_extra_paths(
    node: Any, others: list[Any], field_sets: Sequence[Tree], path: Path
) -> Iterator[Path]:
    """Yield the keys at or below ``node`` that none of the ``others`` has."""
    if isinstance(node, dict):
        for key, child in node.items():
            matches = [other[key] for other in others if key in as_mapping(other)]
            if matches:
                yield from _find_extra_paths(
                    child, matches, _descend(field_sets, key), (*path, key)
                )
            else:
                yield (*path, key)
    elif isinstance(node, list) and (merge_keys := _find_merge_keys(field_sets)):
        item_fields = _descend(field_sets, 0)
        for index, item in enumerate(node):
            results = (find_same_item(item, as_list(other), merge_keys) for other in others)
            if matches := [match for match in results if match is not None]:
                yield from _find_extra_paths(item, matches, item_fields, (*path, index))


def _apply_resets(node: Any, path: Path, resets: dict[Path, _Reset]) -> Any:
    """Return a copy of ``node`` with the resets applied, or ``MISSING`` if it is removed."""
    reset = resets.get(path)
    if reset and reset.includes_children:
        return reset.default

    remaining: Any
    if isinstance(node, dict):
        children = {key: _apply_resets(child, (*path, key), resets) for key, child in node.items()}
        remaining = {key: child for key, child in children.items() if child is not MISSING}
    elif isinstance(node, list):
        items = [_apply_resets(item, (*path, index), resets) for index, item in enumerate(node)]
        remaining = [item for item in items if item is not MISSING]
    else:
        return reset.default if reset else node
    return reset.default if reset and not remaining else remaining


def _fill_in_defaults(node: Any, defaults: Any, field_sets: Sequence[Tree]) -> None:
    """Add the keys that only ``defaults`` has to ``node``, in place."""
    if isinstance(node, dict) and isinstance(defaults, dict):
        for key, default in defaults.items():
            if key in node:
                _fill_in_defaults(node[key], default, _descend(field_sets, key))
            else:
                node[key] = default
    elif isinstance(node, list) and (merge_keys := _find_merge_keys(field_sets)):
        item_fields = _descend(field_sets, 0)
        for item in node:
            _fill_in_defaults(
                item, find_same_item(item, as_list(defaults), merge_keys), item_fields
            )


def _descend(field_sets: Sequence[Tree], *path: Segment) -> Sequence[Tree]:
    """Return the field sets below a path. An index selects all items of its list."""
    for segment in path:
        children = []
        for fields in field_sets:
            if isinstance(segment, int):
                children += [child for element, child in fields.items() if element.startswith("k:")]
            elif f"f:{segment}" in fields:
                children.append(fields[f"f:{segment}"])
        field_sets = [as_mapping(child) for child in children]
    return field_sets


def _find_merge_keys(field_sets: Sequence[Tree]) -> tuple[str, ...]:
    return tuple(next(merge_keys_in(field_sets), ()))


def _update_template_generation(tree: Any, merged: Any) -> Any:
    """Count a DaemonSet's templates like the server: one more for each apply that changes it."""
    generation = get_at_path(merged, TEMPLATE_GENERATION_PATH)
    if not isinstance(generation, str) or not generation.isdigit():
        return tree
    if not is_same_tree(get_at_path(tree, _POD_TEMPLATE), get_at_path(merged, _POD_TEMPLATE)):
        generation = str(int(generation) + 1)

    migrated = LiveObject(tree)
    annotations = {**migrated.annotations, str(TEMPLATE_GENERATION_PATH[-1]): generation}
    return {**tree, "metadata": {**migrated.metadata, "annotations": annotations}}
