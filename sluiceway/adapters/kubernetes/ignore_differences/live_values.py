"""Rewrites a manifest so that deploying it leaves the ignored fields as they are in the cluster.

The best way is to omit an ignored field, because then even a concurrent write to it survives. But
an apply removes a field that its manager declared before and no longer declares, and it replaces an
atomic list as a whole. Such a field is *at risk*, and the manifest gets its live value instead.
"""

from base64 import b64encode
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Any

from sluiceway.adapters.kubernetes.ignore_differences.paths import IgnoredPaths, NamedIndex
from sluiceway.adapters.kubernetes.list_items import match_by_unique_fields
from sluiceway.adapters.kubernetes.managed_fields import (
    UnreadableFields,
    managed_entries,
    resolve_fields,
)
from sluiceway.adapters.kubernetes.object_changes import LAST_APPLIED_PATH
from sluiceway.adapters.kubernetes.objects import LiveObject, Tree, as_list, as_mapping
from sluiceway.model.paths import Path
from sluiceway.model.trees import MISSING, get_at_path

AtRisk = Callable[[Path], bool]
"""Decides whether the live value at a path would be lost if the manifest omitted it."""


def _always_at_risk(_path: Path) -> bool:
    return True


def keep_ignored(
    manifest: Tree, live: Tree, ignored: IgnoredPaths, at_risk: AtRisk = _always_at_risk
) -> dict[str, Any]:
    """Return ``manifest`` with the live values of ignored fields at risk, and without the others.

    An item that the manifest adds to a list keeps all its fields, like an object that is created.
    The exception is an item whose name is the last step of an ignored path.
    """
    if ignored.live.is_secret:
        manifest = _move_ignored_string_data(manifest, ignored)
        live = _move_ignored_string_data(live, ignored)
    return dict(_Rewriter(ignored, at_risk).rewrite(manifest, live, (), ()))


def at_risk_in_apply(live: LiveObject, manager: str) -> AtRisk:
    """Return what a server-side apply by ``manager`` puts at risk.

    Without readable managed fields, everything is at risk.
    """
    stack_paths: set[Path] = set()
    managed_paths: set[Path] = set()
    atomic_paths: set[Path] = set()
    for entry in managed_entries(live):
        try:
            nodes = list(resolve_fields(entry.effective_fields(live), live.tree))
        except UnreadableFields:
            return _always_at_risk
        paths = {node.path for node in nodes}
        managed_paths |= paths
        atomic_paths |= {node.path for node in nodes if node.is_leaf}

        is_stack_entry = entry.manager == manager and entry.subresource is None
        # kubectl takes over all fields of a client-side apply.
        if is_stack_entry or LAST_APPLIED_PATH in paths:
            stack_paths |= paths

    def at_risk(path: Path) -> bool:
        if path in stack_paths:
            return True
        return path not in managed_paths and not atomic_paths.isdisjoint(_parents(path))

    return at_risk if managed_paths else _always_at_risk


def at_risk_in_patch(previous: Tree, manifest: Tree, ignored: IgnoredPaths) -> AtRisk:
    """Return what a client-side patch from the ``previous`` manifest to this one puts at risk.

    That is every field in a list, in the previous manifest, or in a map that the patch removes.
    """
    if ignored.live.is_secret:
        previous = _move_ignored_string_data(previous, ignored)
        manifest = _move_ignored_string_data(manifest, ignored)

    def was_declared(path: Path) -> bool:
        return get_at_path(previous, path) is not MISSING

    def is_removed(path: Path) -> bool:
        value = get_at_path(manifest, path)
        return value is None or (value is MISSING and was_declared(path))

    def at_risk(path: Path) -> bool:
        is_in_list = any(isinstance(segment, int) for segment in path)
        return is_in_list or was_declared(path) or any(map(is_removed, _parents(path)))

    return at_risk


def _parents(path: Path) -> Iterator[Path]:
    return (path[:length] for length in range(1, len(path)))


def _move_ignored_string_data(secret: Tree, ignored: IgnoredPaths) -> Tree:
    """Move the ignored keys of ``stringData`` to ``data``, where the cluster stores them."""
    moved, remaining = {}, {}
    for key, value in as_mapping(secret.get("stringData")).items():
        if ignored.covers(("data", key)):
            moved[key] = b64encode(str(value or "").encode(errors="replace")).decode()
        else:
            remaining[key] = value
    if not moved:
        return secret

    result = {key: value for key, value in secret.items() if key != "stringData"}
    result["data"] = {**as_mapping(secret.get("data")), **moved}
    if remaining:
        result["stringData"] = remaining
    return result


@dataclass(frozen=True, slots=True)
class _Rewriter:
    """Walks a manifest and its live object together.

    ``path`` is always the named path in the manifest, and ``live_path`` the one in the live object.
    """

    ignored: IgnoredPaths
    at_risk: AtRisk

    def rewrite(self, manifest: Any, live: Any, path: Path, live_path: Path) -> Any:
        """Return the node to deploy in place of ``manifest``, or ``MISSING`` to omit it."""
        if not self.ignored.may_affect(path):
            return manifest
        if _present_sides_are(dict, manifest, live):
            return self._rewrite_map(manifest, live, path, live_path)
        if self.ignored.covers_named(path):
            return live if self.at_risk(live_path) else MISSING
        if isinstance(manifest, list) and isinstance(live, list):
            return self._rewrite_list(manifest, live, path, live_path)

        # Only one side has the list, but an item that is ignored by name must still stay as it is.
        if self.ignored.item_names and _present_sides_are(list, manifest, live):
            items = self._rewrite_list(
                as_list(manifest), as_list(live), path, live_path, only_named=True
            )
            if items:
                return items
            return MISSING if manifest else manifest
        return manifest

    def _rewrite_map(self, manifest: Any, live: Any, path: Path, live_path: Path) -> Any:
        manifest_map, live_map = as_mapping(manifest), as_mapping(live)
        result = {}
        for key in {**manifest_map, **live_map}:
            manifest_child = manifest_map.get(key, MISSING)
            live_child = live_map.get(key, MISSING)
            child = self.rewrite(manifest_child, live_child, (*path, key), (*live_path, key))
            if child is not MISSING:
                result[key] = child

        if result:
            return result
        if not manifest_map and not self.ignored.covers_named(path):
            return manifest
        # All keys are omitted. The empty map stays only if the live one would otherwise be lost.
        return {} if isinstance(live, dict) and self.at_risk(live_path) else MISSING

    def _rewrite_list(
        self,
        manifest: list[Any],
        live: list[Any],
        path: Path,
        live_path: Path,
        *,
        only_named: bool = False,
    ) -> list[Any]:
        indexes = self.ignored.named_indexes(manifest, path)
        live_indexes = self._match_items(manifest, live, path)

        result = []
        for index, item, live_index in zip(indexes, manifest, live_indexes, strict=True):
            if live_index is None:
                if not self._is_ignored_by_name(path, index):
                    result.append(item)
            elif self.ignored.covers_named((*path, index)):
                result.append(live[live_index])
            else:
                node = self.rewrite(
                    item, live[live_index], (*path, index), (*live_path, live_index)
                )
                result.append(live[live_index] if node is MISSING else node)

        # Keep the ignored items that only the live list has.
        matched_indexes = set(live_indexes)
        for position, named_index in enumerate(self.ignored.named_indexes(live, path)):
            if position in matched_indexes or not self.at_risk((*live_path, position)):
                continue
            is_past_the_end = position >= len(manifest)
            if self._is_ignored_by_name(path, named_index):
                result.insert(position, live[position])
            elif (
                is_past_the_end and not only_named and self.ignored.covers_named((*path, position))
            ):
                result.append(live[position])
        return result

    def _match_items(self, manifest: list[Any], live: list[Any], path: Path) -> list[int | None]:
        """Return the live index of each item of the manifest, or None if it has no live item."""
        indexes = self.ignored.named_indexes(manifest, path)
        live_indexes = self.ignored.named_indexes(live, path)
        live_index_by_name = {
            name: int(index) for index in live_indexes for name in _exact_names(index)
        }

        # A live item that a pattern names can be matched by that name only.
        reserved = {
            live_index_by_name.get(name) for index in indexes for name in _exact_names(index)
        }
        reserved |= {int(index) for index in live_indexes if self._is_ignored_by_name(path, index)}

        by_fields = match_by_unique_fields(manifest, live)
        matches = []
        for index, match in zip(indexes, by_fields.live_indexes, strict=True):
            if names := _exact_names(index):
                candidates = (
                    live_index_by_name[name] for name in names if name in live_index_by_name
                )
                matches.append(next(candidates, None))
                continue

            live_index = match
            # Fall back to the position if the items have no identifying field that is not ignored.
            if match is None and index < len(live):
                field_paths = ((*path, int(index), field) for field in by_fields.fields)
                if all(map(self.ignored.covers_named, field_paths)):
                    live_index = int(index)
            matches.append(None if live_index in reserved else live_index)
        return matches

    def _is_ignored_by_name(self, path: Path, index: int) -> bool:
        """Check whether a pattern ends with the item's name.

        Like an ignored key of a map, such an item is neither added nor removed by a deploy.
        """
        plain_index = int(index)
        covers = self.ignored.covers_named
        return covers((*path, index)) and not covers((*path, plain_index))


def _present_sides_are(collection_type: type, manifest: Any, live: Any) -> bool:
    """Check whether at least one side has a value, and every such value is of this type."""
    values = [side for side in (manifest, live) if side is not MISSING and side is not None]
    return bool(values) and all(isinstance(value, collection_type) for value in values)


def _exact_names(index: int) -> list[str]:
    """Return the names without a wildcard by which the patterns select an item."""
    if not isinstance(index, NamedIndex):
        return []
    return sorted(name for name in index.names if "*" not in name)
