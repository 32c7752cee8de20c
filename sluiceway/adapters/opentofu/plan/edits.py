"""Turns the changed paths of an object into the lines of a row.

Changed paths compare lists by index, so one new item changes every item after it. They are hashed,
and stay that way. For the row's lines, the items are paired by likeness instead.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from sluiceway.adapters.json_trees import as_list, as_mapping, get_child
from sluiceway.adapters.opentofu.plan.attributes import (
    ChangedPath,
    Sides,
    find_changed_paths,
    group_by_list,
)
from sluiceway.adapters.opentofu.plan.lists import EMPTY_VALUES, is_set_of_blocks, pair_items
from sluiceway.adapters.opentofu.plan.secrets import ObjectSecrets
from sluiceway.model.changes import Edit, EditOp, ShownValue
from sluiceway.model.order import natural_key
from sluiceway.model.paths import Path, ancestors, write_path
from sluiceway.model.trees import leaf_paths


def build_edits(
    sides: Sides,
    paths: Sequence[ChangedPath],
    secrets: ObjectSecrets,
    values: Iterable[ShownValue] = (),
) -> tuple[Edit, ...]:
    """Return the edits that cover ``paths``. They show nothing but what is in ``values``."""
    builder = _EditBuilder(secrets, values)
    root = _Node(sides, (), ())
    edits = []
    for group_path, group in group_by_list(paths).items():
        group_edits = builder.describe_group(root.descend(group_path), group)
        edits += _assign_keys(group_edits, [write_path(changed.path) for changed in group])
    return tuple(sorted(edits, key=lambda edit: natural_key(edit.path)))


class _Node(NamedTuple):
    """A value before and after the change. Its paths differ if it is in an item that moved."""

    sides: Sides
    old_path: Path
    new_path: Path

    def descend(self, new_path: Path) -> "_Node":
        steps = new_path[len(self.new_path) :]
        return _Node(self.sides.get_descendant(steps), (*self.old_path, *steps), new_path)

    def get_item(self, old_index: int, new_index: int) -> "_Node":
        old, new = self.sides.get_child(old_index), self.sides.get_child(new_index)
        sides = new._replace(before=old.before, before_sensitive=old.before_sensitive)
        return _Node(sides, (*self.old_path, old_index), (*self.new_path, new_index))


class _EditBuilder:
    """Builds the edits of one object, without their keys."""

    def __init__(self, secrets: ObjectSecrets, values: Iterable[ShownValue]) -> None:
        self._secrets = secrets
        self._values_by_path = {value.path: value for value in values}

    def describe_group(self, node: _Node, paths: Sequence[ChangedPath]) -> list[Edit]:
        """Describe one result of ``group_by_list``: a single path, or the paths inside a list."""
        if _can_be_paired(node, paths) and (edits := self._describe_list(node, paths)):
            return edits
        return [self._describe_path(node, changed) for changed in paths]

    def _describe_list(self, node: _Node, paths: Sequence[ChangedPath]) -> list[Edit]:
        old_items, new_items = as_list(node.sides.before), as_list(node.sides.after)
        is_set = is_set_of_blocks(old_items, new_items)
        pairs = pair_items(old_items, new_items, is_set=is_set)

        new_indexes = [pairs[old_index] for old_index in sorted(pairs)]
        removed = sorted(set(range(len(old_items))).difference(pairs))
        added = sorted(set(range(len(new_items))).difference(new_indexes))

        edits = [self._describe_item("remove", node.get_item(index, index)) for index in removed]
        edits += [self._describe_item("add", node.get_item(index, index)) for index in added]
        if not is_set and new_indexes != sorted(new_indexes):
            edits.insert(0, Edit("reorder", write_path(node.new_path)))

        for item, item_paths in self._compare_pairs(node, pairs, paths):
            real_paths = [path for path in item_paths if not (is_set and _stays_empty(path))]
            for group_path, group in group_by_list(real_paths, len(item.new_path)).items():
                edits += self.describe_group(item.descend(group_path), group)
        return edits

    def _compare_pairs(
        self, node: _Node, pairs: dict[int, int], paths: Sequence[ChangedPath]
    ) -> Iterator[tuple[_Node, Iterable[ChangedPath]]]:
        """Yield each item that stays, with the paths at which it changes."""
        paths_by_index: dict[str | int, list[ChangedPath]] = {}
        for changed in paths:
            paths_by_index.setdefault(changed.path[len(node.new_path)], []).append(changed)

        for old_index, new_index in pairs.items():
            item = node.get_item(old_index, new_index)
            if old_index == new_index:
                yield item, paths_by_index.get(new_index, ())
            else:
                yield item, find_changed_paths(item.sides, self._secrets, item.new_path)

    def _describe_path(self, node: _Node, changed: ChangedPath) -> Edit:
        op: EditOp = "change"
        if changed.is_known and changed.sides.before is None:
            op = "add"
        elif changed.is_known and changed.sides.after is None:
            op = "remove"

        key = write_path(changed.path)
        if changed.ends_at_secret or not self._values_by_path:
            return Edit(op, key)
        old = None if op == "add" else self._get_old(node.descend(changed.path).old_path)
        new = None if op == "remove" else self._get_new(changed.path)
        is_complete = (old is not None or op == "add") and (new is not None or op == "remove")
        return Edit(op, key, values=(ShownValue(key, old, new),) if is_complete else ())

    def _describe_item(self, op: EditOp, item: _Node) -> Edit:
        """Describe an item that is added or removed as a whole."""
        content = item.sides.after if op == "add" else item.sides.before
        values = []
        for leaf in leaf_paths(content) if self._values_by_path else ():
            old = None if op == "add" else self._get_old((*item.old_path, *leaf))
            new = self._get_new((*item.new_path, *leaf)) if op == "add" else None
            if old is not None or new is not None:
                values.append(ShownValue(write_path((*item.new_path, *leaf)), old, new))

        parts = [
            name
            for name in ({} if item.sides.is_sensitive else as_mapping(content))
            if get_child(content, name) not in EMPTY_VALUES
            and not self._secrets.is_secret_key(name)
        ]
        return Edit(op, write_path(item.new_path), values=tuple(values), parts=tuple(parts))

    def _get_old(self, path: Path) -> str | None:
        value = self._values_by_path.get(write_path(path))
        return value.old if value else None

    def _get_new(self, path: Path) -> str | None:
        value = self._values_by_path.get(write_path(path))
        return value.new if value else None


def _can_be_paired(node: _Node, paths: Sequence[ChangedPath]) -> bool:
    """Check for a list in which no secret changes. The marks of a secret hold only by index."""
    depth = len(node.new_path)
    if any(len(changed.path) == depth or changed.ends_at_secret for changed in paths):
        return False
    return not any(isinstance(side, dict) for side in (node.sides.before, node.sides.after))


def _stays_empty(changed: ChangedPath) -> bool:
    sides = changed.sides
    return changed.is_known and sides.before in EMPTY_VALUES and sides.after in EMPTY_VALUES


def _assign_keys(edits: list[Edit], keys: list[str]) -> list[Edit]:
    """Give each key to the nearest edit at or above it. The first edit gets the other keys."""
    if len(edits) == 1:
        return [replace(edits[0], keys=tuple(keys))]

    index_by_path = {edit.path: index for index, edit in enumerate(edits)}
    keys_by_edit: list[list[str]] = [[] for _ in edits]
    for key in keys:
        indexes = (index_by_path[path] for path in ancestors(key) if path in index_by_path)
        keys_by_edit[next(indexes, 0)].append(key)
    return [replace(edit, keys=tuple(keys_by_edit[index])) for index, edit in enumerate(edits)]
