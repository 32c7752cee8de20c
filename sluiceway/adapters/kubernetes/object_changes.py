"""Builds the ``Change`` that a row shows for an object that is created, updated or deleted.

An update compares the live object with the *merged* one, which is what a deploy would make of it.
Fields that the API server maintains are left out, and nothing below a Secret's data is named.
"""

from collections.abc import Iterable
from dataclasses import replace
from typing import Any

from sluiceway.adapters.kubernetes.edits import Edits, ShowsValue, show_nothing
from sluiceway.adapters.kubernetes.objects import (
    LAST_APPLIED,
    SECRET_DATA_FIELDS,
    LiveObject,
    Tree,
    as_mapping,
    is_built_in,
)
from sluiceway.adapters.kubernetes.sides import created_sides
from sluiceway.model.changes import Change, Edit, ShownValue
from sluiceway.model.order import sort_by_code_unit, sorted_unique
from sluiceway.model.paths import Path, is_within, write_path
from sluiceway.model.show_values import to_shown_value
from sluiceway.model.trees import changed_paths, get_at_path

SERVER_FIELDS = frozenset(
    {"generation", "resourceVersion", "uid", "creationTimestamp", "managedFields", "selfLink"}
)
"""The fields of ``metadata`` that the API server maintains."""

LAST_APPLIED_PATH: Path = ("metadata", "annotations", LAST_APPLIED)

TEMPLATE_GENERATION_PATH: Path = (
    "metadata",
    "annotations",
    "deprecated.daemonset.template.generation",
)
"""The API server counts a DaemonSet's pod templates here, no matter who owns the annotation."""

DERIVED_ANNOTATIONS = (LAST_APPLIED_PATH, TEMPLATE_GENERATION_PATH)
"""Annotations that the API server updates as a side effect of another change."""


def create_change(merged: LiveObject, declared: Tree | None = None) -> Change:
    """Return a create. With the object's manifest in ``declared``, the change has sides."""
    sides = None if declared is None else created_sides(LiveObject(declared))
    return Change(merged.address, merged.kind, merged.namespaced_name, "create", sides=sides)


def delete_change(live: LiveObject) -> Change:
    return Change(live.address, live.kind, live.namespaced_name, "delete")


def update_change(
    live: LiveObject,
    merged_tree: Any,
    paths: Iterable[Path],
    shows: ShowsValue,
    *,
    with_sides: bool = False,
) -> Change:
    """Return the change of an object whose ``paths`` differ.

    The change has edits only if ``paths`` cover all differences between the two versions. To get
    the edits for some of the differences, use :func:`find_edits`.
    """
    paths = truncate_secret_paths(live, paths)
    keys = {write_path(path) for path in paths}
    values = () if live.is_secret else _shown_values(live.tree, merged_tree, paths, shows)
    change = Change(
        live.address, live.kind, live.namespaced_name, "update", sorted_unique(keys), values=values
    )
    if not all(is_within(write_path(path), keys) for path in differing_paths(live, merged_tree)):
        if with_sides:
            return replace(change, sides=find_edits(live, merged_tree).sides_at_keys(keys, "both"))
        return change

    edits = find_edits(live, merged_tree, shows)
    change = replace(
        change,
        values=(*values, *edits.values_shown_by_name()),
        edits=_fold_derived_annotations(edits.all_edits(keys)),
    )
    if not with_sides:
        return change
    sides = tuple(side for side in edits.all_sides() if side.path not in DERIVED_ANNOTATIONS)
    return replace(change, sides=sides)


def find_edits(live: LiveObject, merged_tree: Any, shows: ShowsValue = show_nothing) -> Edits:
    """Compare two versions of an object. The last-applied annotation's value is never shown."""
    last_applied = write_path(LAST_APPLIED_PATH)
    before, after = _comparable_trees(live, merged_tree)
    return Edits(live, before, after, lambda path: path != last_applied and shows(path))


def differing_paths(live: LiveObject, merged_tree: Any) -> list[Path]:
    """Return the path of each leaf that differs. This includes the keys of a Secret's data."""
    before, after = _comparable_trees(live, merged_tree)
    return list(changed_paths(before, after))


def truncate_secret_paths(live: LiveObject, paths: Iterable[Path]) -> list[Path]:
    """End the paths of a Secret at its data, so that no key of it leaves the adapter."""
    if not live.is_secret:
        return list(paths)
    truncated = (path[:1] if path[0] in SECRET_DATA_FIELDS else path for path in paths)
    return list(dict.fromkeys(truncated))


def format_paths(live: LiveObject, paths: Iterable[Path]) -> tuple[str, ...]:
    """Return paths of an object as sorted strings that are safe to show."""
    return sorted_unique(map(write_path, truncate_secret_paths(live, paths)))


def without_server_fields(tree: Any) -> dict[str, Any]:
    """Return an object without its status, and without the metadata that the server maintains."""
    result = {key: value for key, value in as_mapping(tree).items() if key != "status"}
    metadata = result.get("metadata")
    if isinstance(metadata, dict):
        result["metadata"] = {
            key: value for key, value in metadata.items() if key not in SERVER_FIELDS
        }
    return result


def was_applied_client_side(live: LiveObject) -> bool:
    return LAST_APPLIED in live.annotations


def _comparable_trees(live: LiveObject, merged_tree: Any) -> tuple[dict[str, Any], dict[str, Any]]:
    merged = LiveObject(as_mapping(merged_tree))

    # An apply writes the status of a custom kind that has no status subresource. With such a
    # subresource, the two statuses are equal unless a controller wrote between the two reads.
    compares_status = (
        not is_built_in(live.group) and live.resource_version == merged.resource_version
    )

    def comparable(version: LiveObject) -> dict[str, Any]:
        tree = without_server_fields(version.tree)
        if compares_status and "status" in version.tree:
            tree["status"] = version.tree["status"]
        return tree

    return comparable(live), comparable(merged)


def _shown_values(
    before: Any, after: Any, paths: list[Path], shows: ShowsValue
) -> tuple[ShownValue, ...]:
    values = {}
    for path in paths:
        key = write_path(path)
        if path == LAST_APPLIED_PATH or not shows(key):
            continue
        value = to_shown_value(key, get_at_path(before, path), get_at_path(after, path))
        if value is not None:
            values[key] = value
    return tuple(sort_by_code_unit(values.values(), key=lambda value: value.path))


def _fold_derived_annotations(edits: tuple[Edit, ...]) -> tuple[Edit, ...]:
    """Drop the edits of derived annotations, and give their keys to the first other edit."""
    changed_keys = {edit.path for edit in edits if edit.op == "change"}
    derived_keys = changed_keys.intersection(map(write_path, DERIVED_ANNOTATIONS))
    other_edits = [edit for edit in edits if edit.path not in derived_keys]
    if not other_edits or not derived_keys:
        return edits

    first = other_edits[0]
    other_edits[0] = replace(first, keys=sorted_unique((*first.keys, *derived_keys)))
    return tuple(other_edits)
