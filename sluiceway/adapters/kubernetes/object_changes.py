"""Turns the two sides of one object into a ``Change``, with an edit for each field that differs."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import islice, product
from typing import Any, Literal

from sluiceway.adapters.kubernetes.objects import (
    SECRET_DATA_FIELDS,
    LiveObject,
    as_mapping,
    is_built_in,
)
from sluiceway.adapters.kubernetes.tree_diff import Difference, Side, TreeDiff
from sluiceway.model.changes import Change, Edit, EditOp, ShownValue
from sluiceway.model.order import natural_key, sort_by_code_unit, sorted_unique
from sluiceway.model.paths import Path, ancestors, is_within, write_path
from sluiceway.model.show_values import to_readable_value, to_shown_value
from sluiceway.model.trees import MISSING, changed_paths, get_at_path

SERVER_FIELDS = frozenset(
    {"generation", "resourceVersion", "uid", "creationTimestamp", "managedFields", "selfLink"}
)
"""Fields of ``metadata`` that the server keeps for itself; ``status`` is left out too."""


LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
"""The annotation in which a client-side apply keeps the whole object, a Secret's data included."""

LAST_APPLIED_PATH: Path = ("metadata", "annotations", LAST_APPLIED)

TEMPLATE_GENERATION_PATH: Path = (
    "metadata",
    "annotations",
    "deprecated.daemonset.template.generation",
)
"""Where the API server counts the templates that a DaemonSet has had: it keeps the count, whoever holds it."""

DERIVED_ANNOTATIONS = (LAST_APPLIED_PATH, TEMPLATE_GENERATION_PATH)
"""The annotations that the server changes along with another change."""


IndexBase = Literal["before", "both"]
"""The tree whose lists the indexes in some keys count; ``both`` where the two were compared index by index."""

_MOST_SPELLINGS = 16
_UNDONE: dict[EditOp, EditOp] = {"add": "remove", "remove": "add"}


def was_applied_client_side(live: LiveObject) -> bool:
    """Tell whether an object was ever applied client-side."""
    return LAST_APPLIED in as_mapping(live.metadata.get("annotations"))


def differing_paths(live: LiveObject, merged_tree: Any) -> list[Path]:
    """Return the paths that differ, without the server's own fields; a Secret's are not cut yet."""
    return list(changed_paths(*_sides(live, merged_tree)))


def _sides(live: LiveObject, merged_tree: Any) -> tuple[dict[str, Any], dict[str, Any]]:
    """Return what is compared, with the status of a custom object that an apply changes (decision 0117).

    With a status subresource both sides have the same status, unless a controller wrote it between the two readings.
    """
    merged = LiveObject(as_mapping(merged_tree))
    kept = (
        ("status",)
        if not is_built_in(live.group) and live.resource_version == merged.resource_version
        else ()
    )
    before, after = (
        without_server_fields(tree) | {key: node for key, node in tree.items() if key in kept}
        for tree in (live.tree, merged.tree)
    )
    return before, after


def truncate_secret_paths(live: LiveObject, paths: Iterable[Path]) -> list[Path]:
    """Cut the paths of a v1 Secret at its data: no key below it leaves the adapter."""
    if not live.is_secret:
        return list(paths)
    return list(
        dict.fromkeys(path[:1] if path[0] in SECRET_DATA_FIELDS else path for path in paths)
    )


def format_paths(live: LiveObject, paths: Iterable[Path]) -> tuple[str, ...]:
    """Write paths of an object; those of a Secret stop at its data."""
    return sorted_unique(map(write_path, truncate_secret_paths(live, paths)))


def without_server_fields(tree: Any) -> dict[str, Any]:
    """Return an object without what the server keeps for itself."""
    rest = {key: node for key, node in as_mapping(tree).items() if key != "status"}
    metadata = rest.get("metadata")
    if isinstance(metadata, dict):
        rest["metadata"] = {key: node for key, node in metadata.items() if key not in SERVER_FIELDS}
    return rest


def create_change(merged: LiveObject) -> Change:
    """Return the change of an object that is not there yet."""
    return Change(merged.address, merged.kind, merged.namespaced_name, "create")


def delete_change(live: LiveObject) -> Change:
    """Return the change of an object that goes."""
    return Change(live.address, live.kind, live.namespaced_name, "delete")


def update_change(
    live: LiveObject, merged_tree: Any, paths: Iterable[Path], shows: Callable[[str], bool]
) -> Change:
    """Return the change of an object that stays, with every path that differs (uncut).

    It has edits where ``paths`` are all that the two sides differ in. For a part of that, ask :func:`edits_of`.
    """
    paths = truncate_secret_paths(live, paths)
    keys = {write_path(path) for path in paths}
    values = () if live.is_secret else _values(live.tree, merged_tree, paths, shows)
    change = Change(
        live.address, live.kind, live.namespaced_name, "update", sorted_unique(keys), values=values
    )
    if not all(is_within(write_path(path), keys) for path in differing_paths(live, merged_tree)):
        return change
    edits = find_edits(live, merged_tree, shows)
    return replace(
        change,
        values=(*values, *edits.values_shown_by_name()),
        edits=_without_followers(edits.all_edits(keys)),
    )


def find_edits(
    live: LiveObject, merged_tree: Any, shows: Callable[[str], bool] = lambda _path: False
) -> "Edits":
    """Return what differs between two sides, as the lines of a row."""
    copy = write_path(LAST_APPLIED_PATH)
    return Edits(live, *_sides(live, merged_tree), lambda path: path != copy and shows(path))


def _without_followers(edits: tuple[Edit, ...]) -> tuple[Edit, ...]:
    """Leave out the annotations that only follow another change: the copy of the object, and the count of templates."""
    followers = set(map(write_path, DERIVED_ANNOTATIONS))
    following = followers.intersection(edit.path for edit in edits if edit.op == "change")
    rest = [edit for edit in edits if edit.path not in following]
    if not rest or not following:
        return edits
    return (replace(rest[0], keys=sorted_unique((*rest[0].keys, *following))), *rest[1:])


def _values(
    before: Any, after: Any, paths: list[Path], shows: Callable[[str], bool]
) -> tuple[ShownValue, ...]:
    values = {}
    for path in paths:
        written = write_path(path)
        if path != LAST_APPLIED_PATH and shows(written):
            value = to_shown_value(written, get_at_path(before, path), get_at_path(after, path))
            if value is not None:
                values[written] = value
    return tuple(sort_by_code_unit(values.values(), key=lambda value: value.path))


class Edits:
    """All that differs between the trees ``before`` and ``after`` a deploy of the object ``live``.

    ``live`` tells whether it is a Secret and, where it has managed fields, the keys of its lists.
    """

    def __init__(
        self,
        live: LiveObject,
        before: Any,
        after: Any,
        shows: Callable[[str], bool] = lambda _path: False,
    ) -> None:
        self._walk, self._secret, self._shows = TreeDiff(live), live.is_secret, shows
        found = self._walk.differences(Side(before), Side(after))
        self._found = sorted(
            found,
            key=lambda one: (natural_key(write_path(one.subject.named_path)), one.op != "remove"),
        )

    def all_edits(self, keys: Iterable[str]) -> tuple[Edit, ...]:
        """Return every edit, each with those of the changed ``keys`` that it stands for."""
        shared = self._shared(keys, "both")
        return tuple(
            self._edit(one, shared.get(number, ())) for number, one in enumerate(self._found)
        )

    def at_keys(self, keys: Iterable[str], of: IndexBase) -> tuple[Edit, ...]:
        """Return only the edits at ``keys``: for trees that differ in more than the row is about."""
        wanted = set(keys)
        shared = self._shared(wanted, of)
        whole = {it.new.path for it in self._walk.atomic_lists if wanted.issuperset(_keys(it, of))}
        edits = []
        for number, one in enumerate(self._found):
            if any(one.new.path[: length + 1] in whole for length in range(len(one.new.path))):
                edits.append(self._edit(one, shared.get(number, ())))
            elif number in shared:
                edit = self._edit(one, shared[number])
                # Who wrote one field of an item that the code drops did not add the item.
                partly = (
                    of == "before"
                    and one.op == "remove"
                    and not all(is_within(it, wanted) for it in _keys(one, of))
                )
                edits.append(replace(edit, op="change", parts=()) if partly else edit)
        return tuple(edits)

    def with_owner_edits(self, change: Change, of: IndexBase) -> Change:
        """Return ``change`` with the edits that each of its holders holds."""
        return replace(
            change,
            holders=tuple(replace(it, edits=self.at_keys(it.keys, of)) for it in change.holders),
        )

    def to_drift(self, change: Change, of: IndexBase) -> Change:
        """Return drift with the edits that were made outside the code."""
        return as_drift(
            self.with_owner_edits(replace(change, edits=self.at_keys(change.changed_keys, of)), of)
        )

    def values_shown_by_name(self) -> Iterator[ShownValue]:
        """Yield the values that ``showValues`` allows only by the name of a list item, at their paths by index."""
        for one in self._found:
            for side, value in self._values(one):
                if not self._shows(path := write_path(side.path)):
                    yield replace(value, path=path)

    def _shared(self, keys: Iterable[str], of: IndexBase) -> dict[int, list[str]]:
        """Return the keys of each difference: those at, in or around it; else those that it shifts in its list."""
        at: dict[str, set[int]] = defaultdict(set)
        around: dict[str, set[int]] = defaultdict(set)
        shifts: dict[str, int] = {}
        for number, one in enumerate(self._found):
            is_item = one.op != "change" and isinstance(one.subject.path[-1], int)
            for side in [one.old] if of == "before" else [one.old, one.new]:
                places = list(ancestors(write_path(side.path)))
                for place in places:
                    around[place].add(number)
                if one.op == "reorder" or (is_item and side.node is MISSING):
                    shifts.setdefault(places[0], number)
                else:
                    at[places[0]].add(number)
        shared: dict[int, list[str]] = defaultdict(list)
        for key in keys:
            own = around[key].union(*(at.get(place, ()) for place in ancestors(key)))
            for number in own or [shifts[place] for place in ancestors(key) if place in shifts][:1]:
                shared[number].append(key)
        return shared

    def _edit(self, one: Difference, keys: Iterable[str]) -> Edit:
        side = one.subject
        has_parts = one.op != "change" and isinstance(side.path[-1], str) and not self._secret
        parts = sorted_unique(as_mapping(side.node) if has_parts else ())
        values = tuple(value for _, value in self._values(one))
        return Edit(one.op, write_path(side.named_path), sorted_unique(keys), values, parts)

    def _values(self, one: Difference) -> Iterator[tuple[Side, ShownValue]]:
        """Each side must be allowed at its own path: an index names another item once the list has shifted."""
        if self._secret or one.op == "reorder":
            return
        old, new = (
            {it.path[len(side.path) :]: it for it in self._walk.leaves(side)}
            for side in (one.old, one.new)
        )
        for below, leaf in {**old, **new}.items():
            sides = [
                whole if not below else it.get(below, Side(MISSING))
                for whole, it in ((one.old, old), (one.new, new))
            ]
            allowed = all(
                side.node is MISSING or any(map(self._shows, _spellings(side))) for side in sides
            )
            if allowed and (
                value := to_readable_value(
                    write_path(leaf.named_path), sides[0].node, sides[1].node
                )
            ):
                yield leaf, value


def _keys(one: Difference, of: IndexBase) -> Iterator[str]:
    return map(
        write_path,
        changed_paths(one.old.node, one.new.node, (one.old if of == "before" else one.new).path),
    )


def as_drift(change: Change) -> Change:
    """Turn a change into drift, which is the opposite of what the deploy does, and has no values."""

    def undone(edits: Sequence[Edit]) -> tuple[Edit, ...]:
        return tuple(replace(it, op=_UNDONE.get(it.op, it.op), values=()) for it in edits)

    holders = tuple(replace(it, edits=undone(it.edits)) for it in change.holders)
    return replace(change, values=(), edits=undone(change.edits), holders=holders)


def _spellings(side: Side) -> Iterator[str]:
    """Return the ways to write a path: each item by its index or by its name."""
    mixed: Iterable[Path] = product(
        *map(dict.fromkeys, zip(side.path, side.named_path, strict=True))
    )
    return map(write_path, {side.named_path, *islice(mixed, _MOST_SPELLINGS)})
