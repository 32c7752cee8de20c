"""Turns the fields that helm will write into a ``Change`` for the row."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from sluiceway.adapters.helm.live.apply import ObjectApply, without_helm
from sluiceway.adapters.kubernetes import object_changes
from sluiceway.adapters.kubernetes.edits import ShowsValue, show_nothing
from sluiceway.adapters.kubernetes.manifest_fields import ManifestField
from sluiceway.adapters.kubernetes.objects import LiveObject, as_list, as_mapping
from sluiceway.model.changes import Change, Edit, Holder
from sluiceway.model.order import sorted_unique
from sluiceway.model.paths import Path, Segment
from sluiceway.model.trees import MISSING, get_at_path


def fields_to_change(
    apply: ObjectApply,
    fields: Sequence[ManifestField],
    extra_values: Mapping[Path, Any] | None = None,
    shows: ShowsValue = show_nothing,
) -> Change:
    """Return the update that gives ``fields`` the chart's values, and sets ``extra_values``.

    The change's keys number list items as the manifest does. Its edits are computed from the live
    object, whose lists may have more items.
    """
    live = apply.live
    fields_by_live_path = _locate_in_live_object(fields, live)
    new_values = {path: field.manifest_value for path, field in fields_by_live_path.items()}
    new_values.update(extra_values or {})

    updated = _with_values(live.tree, new_values)
    paths = [*new_values, *object_changes.differing_paths(live, updated)]
    change = object_changes.update_change(live, updated, paths, shows, with_sides=apply.with_sides)

    manifest_keys = {}
    for path in new_values:
        manifest_path = fields_by_live_path[path].path if path in fields_by_live_path else path
        manifest_keys[_format_key(live, path)] = _format_key(live, manifest_path)

    edits = []
    for edit in change.edits:
        keys = sorted_unique(manifest_keys[key] for key in edit.keys if key in manifest_keys)
        edits.append(replace(edit, keys=keys))

    return replace(
        change,
        address=apply.after.address,
        name=apply.after.object.namespaced_name,
        changed_keys=sorted_unique(manifest_keys.values()),
        edits=tuple(edits),
        holders=_list_owners(live, fields, edits),
    )


def as_takeover(apply: ObjectApply, change: Change) -> Change:
    """Mark a change as the takeover of an existing object, and list all its previous managers."""
    listed = {owner.manager for owner in change.holders}
    unlisted = [
        entry.to_holder() for entry in apply.previous_managers if entry.manager not in listed
    ]
    return replace(
        change,
        op="update" if change.changed_keys else "none",
        tracking="import",
        holders=(*change.holders, *unlisted),
    )


def _list_owners(
    live: LiveObject, fields: Iterable[ManifestField], edits: Sequence[Edit]
) -> tuple[Holder, ...]:
    keys_by_owner: dict[Holder, set[str]] = defaultdict(set)
    for field in fields:
        for entry in without_helm(field.owners):
            keys_by_owner[entry.to_holder()].add(_format_key(live, field.path))

    owners = []
    for owner, keys in keys_by_owner.items():
        owned_edits = tuple(edit for edit in edits if not keys.isdisjoint(edit.keys))
        owners.append(replace(owner, keys=sorted_unique(keys), edits=owned_edits))
    return tuple(owners)


def _format_key(live: LiveObject, path: Path) -> str:
    return object_changes.format_paths(live, [path])[0]


def _locate_in_live_object(
    fields: Iterable[ManifestField], live: LiveObject
) -> dict[Path, ManifestField]:
    """Return the fields by their live path. Missing list items are appended to their list."""
    located = {}
    next_indexes: dict[Path, int] = {}
    for field in fields:
        parent, segment = field.live_path[:-1], field.live_path[-1]
        if field.live_value is MISSING and isinstance(segment, int):
            segment = next_indexes.get(parent, len(as_list(get_at_path(live.tree, parent))))
            next_indexes[parent] = segment + 1
        located[(*parent, segment)] = field
    return located


def _with_values(tree: Any, values: Mapping[Path, Any]) -> Any:
    """Return a copy with new values. None or ``MISSING`` removes a node, and emptied parents."""
    if () in values:
        return MISSING if values[()] is None else values[()]

    values_by_child: dict[Segment, dict[Path, Any]] = defaultdict(dict)
    for path, value in values.items():
        values_by_child[path[0]][path[1:]] = value

    is_list = any(isinstance(segment, int) for segment in values_by_child)
    children: dict[Any, Any] = dict(enumerate(as_list(tree))) if is_list else dict(as_mapping(tree))
    for segment, child_values in values_by_child.items():
        children[segment] = _with_values(children.get(segment), child_values)

    remaining = {segment: child for segment, child in children.items() if child is not MISSING}
    if not remaining:
        return MISSING
    return list(remaining.values()) if is_list else remaining
