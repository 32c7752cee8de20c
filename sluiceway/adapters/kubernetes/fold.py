"""The fold: both sides of one object become a change."""

from collections.abc import Callable, Iterable
from dataclasses import replace
from typing import Any

from sluiceway.adapters.kubernetes.edits import Edits
from sluiceway.adapters.kubernetes.objects import SECRET_PARTS, LiveObject, mapping
from sluiceway.adapters.kubernetes.scopes import is_built_in
from sluiceway.model.changes import Change, Edit, ShownValue
from sluiceway.model.order import by_code_unit, sorted_unique
from sluiceway.model.paths import Path, is_within, write_path
from sluiceway.model.shown import shown_value
from sluiceway.model.trees import at_path, changed_paths

SERVER_FIELDS = frozenset(
    {"generation", "resourceVersion", "uid", "creationTimestamp", "managedFields", "selfLink"}
)  # fmt: skip
"""Fields of ``metadata`` that the server keeps for itself; ``status`` is left out too."""

STATUS: Path = ("status",)
"""What a controller writes, where the kind has a subresource for it."""

LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
"""The annotation in which a client-side apply keeps the whole object, a Secret's data included."""

LAST_APPLIED_PATH: Path = ("metadata", "annotations", LAST_APPLIED)

TEMPLATE_COUNT_PATH: Path = ("metadata", "annotations", "deprecated.daemonset.template.generation")
"""Where the API server counts the templates that a DaemonSet has had: it keeps the count, whoever holds it."""

FOLLOWERS = (LAST_APPLIED_PATH, TEMPLATE_COUNT_PATH)
"""The annotations that the server changes along with another change."""


def was_applied(live: LiveObject) -> bool:
    """Tell whether an object was ever applied client-side."""
    return LAST_APPLIED in mapping(live.metadata.get("annotations"))


def differing(live: LiveObject, merged_tree: Any) -> list[Path]:
    """Return the paths that differ, without the server's own fields; a Secret's are not cut yet."""
    return list(changed_paths(*_sides(live, merged_tree)))


def _sides(live: LiveObject, merged_tree: Any) -> tuple[dict[str, Any], dict[str, Any]]:
    """Return what is compared, with the status of a custom object that an apply changes (decision 0117).

    Where its kind has a status subresource that is the same. A write in between shows a controller's status.
    """
    merged = LiveObject(mapping(merged_tree))
    kept = STATUS if not is_built_in(live.group) and live.resource_version == merged.resource_version else ()
    before, after = (
        comparable(tree) | {key: node for key, node in tree.items() if key in kept} for tree in (live.tree, merged.tree)
    )
    return before, after


def cut(live: LiveObject, paths: Iterable[Path]) -> list[Path]:
    """Cut the paths of a v1 Secret at its data: no key below it leaves the adapter."""
    if not live.is_secret:
        return list(paths)
    return list(dict.fromkeys(path[:1] if path[0] in SECRET_PARTS else path for path in paths))


def keys_of(live: LiveObject, paths: Iterable[Path]) -> tuple[str, ...]:
    """Write paths of an object; those of a Secret stop at its data."""
    return sorted_unique(map(write_path, cut(live, paths)))


def comparable(tree: Any) -> dict[str, Any]:
    """Return an object without what the server keeps for itself."""
    rest = {key: node for key, node in mapping(tree).items() if key != "status"}
    metadata = rest.get("metadata")
    if isinstance(metadata, dict):
        rest["metadata"] = {key: node for key, node in metadata.items() if key not in SERVER_FIELDS}
    return rest


def create(merged: LiveObject) -> Change:
    """Return the change of an object that is not there yet."""
    return Change(merged.address, merged.kind, merged.place, "create")


def delete(live: LiveObject) -> Change:
    """Return the change of an object that goes."""
    return Change(live.address, live.kind, live.place, "delete")


def update(live: LiveObject, merged_tree: Any, paths: Iterable[Path], shows: Callable[[str], bool]) -> Change:
    """Return the change of an object that stays, with every path that differs (uncut).

    It has edits where ``paths`` are all that the two sides differ in. For a part of that, ask :func:`edits_of`.
    """
    paths = cut(live, paths)
    keys = {write_path(path) for path in paths}
    values = () if live.is_secret else _values(live.tree, merged_tree, paths, shows)
    change = Change(live.address, live.kind, live.place, "update", sorted_unique(keys), values=values)
    if not all(is_within(write_path(path), keys) for path in differing(live, merged_tree)):
        return change
    edits = edits_of(live, merged_tree, shows)
    return replace(change, values=(*values, *edits.shown_by_name()), edits=_without_followers(edits.all(keys)))


def edits_of(live: LiveObject, merged_tree: Any, shows: Callable[[str], bool] = lambda _path: False) -> Edits:
    """Return what differs between two sides, as the lines of a row."""
    copy = write_path(LAST_APPLIED_PATH)
    return Edits(live, *_sides(live, merged_tree), lambda path: path != copy and shows(path))


def _without_followers(edits: tuple[Edit, ...]) -> tuple[Edit, ...]:
    """Leave out the annotations that only follow another change: the copy of the object, and the count of templates."""
    followers = set(map(write_path, FOLLOWERS))
    following = followers.intersection(edit.path for edit in edits if edit.op == "change")
    rest = [edit for edit in edits if edit.path not in following]
    if not rest or not following:
        return edits
    return (replace(rest[0], keys=sorted_unique((*rest[0].keys, *following))), *rest[1:])


def _values(before: Any, after: Any, paths: list[Path], shows: Callable[[str], bool]) -> tuple[ShownValue, ...]:
    values = {}
    for path in paths:
        written = write_path(path)
        if path != LAST_APPLIED_PATH and shows(written):
            value = shown_value(written, at_path(before, path), at_path(after, path))
            if value is not None:
                values[written] = value
    return tuple(by_code_unit(values.values(), key=lambda value: value.path))
