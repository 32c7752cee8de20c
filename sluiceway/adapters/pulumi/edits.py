"""Makes the changed keys of a resource easier to read. Nothing here affects a hash.

Providers compare lists by position, so one inserted item reads as a change of every later one.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from sluiceway.adapters.json_trees import as_mapping
from sluiceway.adapters.pulumi.changed_keys import ChangedKey
from sluiceway.adapters.pulumi.output.events import Step
from sluiceway.adapters.pulumi.output.properties import UNKNOWN
from sluiceway.adapters.pulumi.output.secrets import Secrets
from sluiceway.model.changes import Change, Edit, EditOp, ShownValue
from sluiceway.model.list_alignment import align_items
from sluiceway.model.order import natural_key, sorted_unique
from sluiceway.model.paths import Path, ancestors, write_path
from sluiceway.model.trees import MISSING, changed_paths, get_at_path, leaf_paths

_ShownValues = Mapping[str, ShownValue]


def classify_unknown_keys(change: Change, step: Step, keys: Sequence[ChangedKey]) -> Change:
    """Name the keys that change only in that their new value is not known yet."""
    inputs = {*as_mapping(step.old.get("inputs")), *as_mapping(step.new.get("inputs"))}
    deferred_keys = []
    computed_keys = []
    for key in keys:
        if not (path := key.value_path):
            continue
        if get_at_path(step.new.get("inputs"), path) == UNKNOWN:
            deferred_keys.append(key.text)
        elif path[0] not in inputs and get_at_path(step.new.get("outputs"), path) == UNKNOWN:
            computed_keys.append(key.text)
    return replace(
        change,
        deferred_keys=sorted_unique(deferred_keys),
        computed_keys=sorted_unique(computed_keys),
    )


def pair_list_items(
    change: Change, step: Step, keys: Sequence[ChangedKey], secrets: Secrets
) -> Change:
    """Describe each list whose items have shifted by its items, if that takes fewer lines."""
    values = {value.path: value for value in change.values}
    paired_edits: list[Edit] = []
    for list_path, key_texts in _group_by_list(keys).items():
        old = get_at_path(step.old.get("inputs"), list_path)
        new = get_at_path(step.new.get("inputs"), list_path)
        are_lists = isinstance(old, list) and isinstance(new, list)
        if not are_lists or secrets.is_above_secret(step.urn, list_path):
            continue

        edits = _compare_lists(list_path, old, new, values)
        if 0 < len(edits) < len(key_texts):
            paired_edits += _assign_keys(edits, key_texts)

    if not paired_edits:
        return change
    paired_keys = {key for edit in paired_edits for key in edit.keys}
    edits = [edit for edit in change.edits if edit.path not in paired_keys] + paired_edits
    return replace(change, edits=tuple(sorted(edits, key=lambda edit: natural_key(edit.path))))


def _group_by_list(keys: Sequence[ChangedKey]) -> dict[Path, set[str]]:
    """Group the keys that lead into a list by the outermost one."""
    texts_by_list: dict[Path, set[str]] = defaultdict(set)
    for key in keys:
        for position, segment in enumerate(key.known_path):
            if isinstance(segment, int):
                texts_by_list[key.known_path[:position]].add(key.text)
                break
    return texts_by_list


def _compare_lists(path: Path, old: list[Any], new: list[Any], values: _ShownValues) -> list[Edit]:
    """Return the edits of a list, those that shift its items first. Without a shift it has none."""
    pairs = align_items(old, new)
    if all(old_index == new_index for old_index, new_index in pairs.items()):
        return []

    added = sorted(set(range(len(new))).difference(pairs.values()))
    removed = sorted(set(range(len(old))).difference(pairs))
    edits = [_describe_item("add", (*path, index), new[index], values) for index in added]
    edits += [_describe_item("remove", (*path, index), old[index], values) for index in removed]
    new_order = [pairs[index] for index in sorted(pairs)]
    if new_order != sorted(new_order):
        edits.append(Edit("reorder", write_path(path)))

    for old_index, new_index in pairs.items():
        item_paths = (*path, old_index), (*path, new_index)
        edits += _compare_items(item_paths, old[old_index], new[new_index], values)
    return edits


def _describe_item(op: EditOp, path: Path, item: Any, values: _ShownValues) -> Edit:
    shown = []
    for leaf in map(write_path, leaf_paths(item, path)):
        value = values.get(leaf, ShownValue(leaf))
        one_side = replace(value, old=None) if op == "add" else replace(value, new=None)
        if one_side != ShownValue(leaf):
            shown.append(one_side)
    return Edit(op, write_path(path), values=tuple(shown), parts=sorted_unique(as_mapping(item)))


def _compare_items(
    item_paths: tuple[Path, Path], old: Any, new: Any, values: _ShownValues
) -> Iterator[Edit]:
    """Yield the edits within an item. They show only values that the change already has."""
    for leaf in changed_paths(old, new):
        old_path, new_path = (write_path((*item_path, *leaf)) for item_path in item_paths)
        old_text = values.get(old_path, ShownValue(old_path)).old
        new_text = values.get(new_path, ShownValue(new_path)).new
        was_set = get_at_path(old, leaf) is not MISSING
        is_set = get_at_path(new, leaf) is not MISSING

        op: EditOp = "change"
        if was_set != is_set:
            op = "add" if is_set else "remove"
        has_both_sides = (old_text is not None, new_text is not None) == (was_set, is_set)
        shown = (ShownValue(new_path, old_text, new_text),) if has_both_sides else ()
        yield Edit(op, new_path, values=shown)


def _assign_keys(edits: Sequence[Edit], key_texts: set[str]) -> Iterator[Edit]:
    """Give each key to the edit at or above it. The first edit gets those that merely shifted."""
    position_by_path = {edit.path: position for position, edit in enumerate(edits)}
    keys_by_position: dict[int, list[str]] = defaultdict(list)
    for key in key_texts:
        positions = (position_by_path[path] for path in ancestors(key) if path in position_by_path)
        keys_by_position[next(positions, 0)].append(key)

    for position, edit in enumerate(edits):
        yield replace(edit, keys=sorted_unique(keys_by_position[position]))
