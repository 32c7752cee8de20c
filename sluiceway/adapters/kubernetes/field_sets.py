"""Compares the fields that a manifest declares with the fields that one field manager owns.

A server-side apply makes its manager the owner of exactly the fields in the manifest. So the
difference between the two shows what an apply would take over, and what it would give up.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from sluiceway.adapters.kubernetes.list_items import locate_keys
from sluiceway.adapters.kubernetes.managed_fields import element_key
from sluiceway.adapters.kubernetes.object_changes import LAST_APPLIED_PATH, SERVER_FIELDS
from sluiceway.adapters.kubernetes.objects import Tree, as_list, as_mapping
from sluiceway.model.paths import Path, Segment
from sluiceway.model.trees import MISSING, get_at_path

NEVER_OWNED: frozenset[Path] = frozenset(
    {("apiVersion",), ("kind",), ("status",), LAST_APPLIED_PATH}
    | {("metadata", name) for name in (*SERVER_FIELDS, "name", "namespace", "clusterName")}
)
"""Paths that an apply does not come to own, even if the manifest has them."""

GRANULAR_MAPS = frozenset(
    {"persistentVolumeClaimRetentionPolicy", "rollingUpdate", "strategy", "updateStrategy"}
)
"""Built-in maps that are not atomic. Users often leave them empty for the API server to fill."""


@dataclass(slots=True)
class OwnershipComparison:
    """How a manifest differs from one manager's field set."""

    unowned: list[Path] = field(default_factory=list)
    """Paths of the manifest that the manager does not own."""
    undeclared: list[Path] = field(default_factory=list)
    """Paths of the live object that the manager owns and the manifest lacks."""
    shared_count: int = 0
    """The number of fields that both have, not counting the merge keys of list items."""


def compare_ownership(
    manifest: Tree, fields: Tree, live: Tree, *, others: Sequence[Tree] = (), built_in: bool
) -> OwnershipComparison:
    """Compare a manifest with a field set. Raises :class:`~.managed_fields.UnreadableFields`.

    In a field set, an atomic map looks the same as a map that was applied empty. A map counts as
    atomic unless one of the ``others`` (the field sets of other managers) owns a part of it, or it
    is a known granular map of a ``built_in`` kind.
    """
    comparer = _Comparer(GRANULAR_MAPS if built_in else frozenset(), others)
    comparer.compare_maps(manifest, fields, live, _Paths((), (), ()))
    return comparer.result


class _Paths(NamedTuple):
    """The path of one node in each of the three trees."""

    manifest: Path
    live: Path
    field_set: Path

    def child(self, in_manifest: Segment, in_live: Segment, element: str) -> "_Paths":
        return _Paths(
            (*self.manifest, in_manifest), (*self.live, in_live), (*self.field_set, element)
        )


class _Comparer:
    """Walks the manifest, the field set and the live object together, and fills ``result``."""

    def __init__(self, granular_maps: frozenset[str], other_field_sets: Sequence[Tree]) -> None:
        self._granular_maps = granular_maps
        self._other_field_sets = other_field_sets
        self.result = OwnershipComparison()

    def compare_maps(self, manifest: Tree, fields: Tree, live: Tree, paths: _Paths) -> None:
        for key, value in manifest.items():
            child_fields = fields.get(f"f:{key}")
            if child_fields is None:
                self.result.unowned.extend(_paths_owned_by_apply(value, (*paths.manifest, key)))
            elif not child_fields and not isinstance(value, dict):
                # A shortcut for leaves, of which a stack has many thousands.
                self.result.shared_count += 1
            elif paths.manifest or key != "status":
                child_paths = paths.child(key, key, f"f:{key}")
                self._compare(value, as_mapping(child_fields), live.get(key), child_paths)

        for element, child_fields in fields.items():
            key = element.removeprefix("f:")
            if key not in manifest and element.startswith("f:"):
                live_value = live.get(key, MISSING)
                self._add_undeclared(as_mapping(child_fields), live_value, (*paths.live, key))

    def _compare(self, manifest: Any, fields: Tree, live: Any, paths: _Paths) -> None:
        is_leaf = not fields and not (isinstance(manifest, dict) and self._is_granular(paths))
        if is_leaf:
            if manifest != {}:
                self.result.shared_count += 1
        elif isinstance(manifest, list) or isinstance(live, list):
            self._compare_lists(as_list(manifest), fields, as_list(live), paths)
        else:
            self.compare_maps(as_mapping(manifest), fields, as_mapping(live), paths)

    def _compare_lists(
        self, manifest: list[Any], fields: Tree, live: list[Any], paths: _Paths
    ) -> None:
        manifest_indexes = _locate_elements(fields, manifest)
        live_indexes = _locate_elements(fields, live)
        for element, item_fields in fields.items():
            if element not in live_indexes:
                continue
            live_index = live_indexes[element]
            if element in manifest_indexes:
                index = manifest_indexes[element]
                item_paths = paths.child(index, live_index, element)
                self._compare(
                    manifest[index], as_mapping(item_fields), live[live_index], item_paths
                )
                self.result.shared_count -= _count_merge_keys(element, item_fields, manifest[index])
            elif not item_fields or "." in item_fields:
                # The manager owns the item itself. Owning only some of its fields doesn't count.
                self.result.undeclared.append((*paths.live, live_index))

        owned_indexes = set(manifest_indexes.values())
        self.result.unowned.extend(
            (*paths.manifest, index) for index in range(len(manifest)) if index not in owned_indexes
        )

    def _add_undeclared(self, fields: Tree, live: Any, live_path: Path) -> None:
        if live is MISSING or live_path in NEVER_OWNED:
            return
        if fields:
            self._compare(None, fields, live, _Paths((), live_path, ()))
        else:
            self.result.undeclared.append(live_path)

    def _is_granular(self, paths: _Paths) -> bool:
        if paths.manifest[-1] in self._granular_maps:
            return True
        return any(
            as_mapping(get_at_path(other, paths.field_set)) for other in self._other_field_sets
        )


def _paths_owned_by_apply(node: Any, path: Path) -> Iterator[Path]:
    """Yield the paths that applying ``node`` surely owns. Nulls and empty lists are uncertain."""
    if path in NEVER_OWNED or node is None or node == []:
        return
    if isinstance(node, dict) and node:
        for key, child in node.items():
            yield from _paths_owned_by_apply(child, (*path, key))
    else:
        yield path


def _locate_elements(fields: Tree, items: list[Any]) -> dict[str, int]:
    """Return the index of each item that the field set of a list names."""
    elements = {element_key(element): element for element in fields if element != "."}
    return {elements[key]: index for key, index in locate_keys(items, elements).items()}


def _count_merge_keys(element: str, item_fields: Tree, item: Any) -> int:
    """Count the merge keys that both the field set and the manifest have for one item."""
    key_names = [name for name, _ in element_key(element)]
    return sum(f"f:{name}" in item_fields and name in as_mapping(item) for name in key_names)
