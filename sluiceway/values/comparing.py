"""Compares the two sides of a field, and describes each difference in one ``ValueLine``.

A secret that has been replaced is no longer known. So an old value is hidden if either side holds
a secret, or if the new one refers to a secret. In a stack that has secrets, it is also hidden if it
is removed, or if its successor is not known yet.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from typing import Any

from sluiceway.model.changes import EditOp, ValueLine, ValueRemark
from sluiceway.model.paths import ItemName, Path, Segment, write_path
from sluiceway.model.sides import MISSING, FieldSides
from sluiceway.model.value_lines import DIGEST, DIGEST_CHANGES, FOLD_SIGN, HIDDEN, SECRET
from sluiceway.values.documents import list_comments
from sluiceway.values.nodes import NULL, Document, Withheld, count_secret_references, identify
from sluiceway.values.pairing import find_item_names, is_set, pair_items
from sluiceway.values.redaction import Redactor
from sluiceway.values.text_diff import diff_texts
from sluiceway.values.vocabulary import reveal_vocabulary
from sluiceway.values.writing import (
    MAX_LINE_LENGTH,
    MAX_VALUE_LENGTH,
    Writer,
    cut,
    cut_pair,
    is_multiline,
    omit_empty_fields,
    quote_if_needed,
)

_MAX_TREE_LENGTH = 160
"""A map or a list that fits in this many characters is written on one line."""
_HIDDEN_KEY = "***"


class Comparer:
    """Compares the fields of one object."""

    def __init__(self, redactor: Redactor, address: str, hides_removed: Callable[[], bool]) -> None:
        """``hides_removed`` is a function because it is costly, and seldom needed."""
        self._redactor = redactor
        self._writer = Writer(redactor)
        self._address = address
        self._hides_removed = hides_removed

    def compare_sides(self, sides: FieldSides) -> Iterator[ValueLine]:
        """Yield the lines for sides that are already marked."""
        old, new = sides.before, sides.after
        if not sides.path and old is MISSING and isinstance(new, dict):
            if new:
                yield ValueLine("add", "", block=_add_signs(" ", self._writer.write_block(new)))
            return

        field = write_path(sides.path)
        path = tuple(map(self._redact_segment, sides.path))
        if self._redactor.is_secret(old) and self._redactor.is_secret(new):
            # The adapter says that this field changes, even if the tool doesn't tell the values.
            remark = _compare_secrets(old, new, if_unknown="changes")
            yield ValueLine("change", write_path(path), SECRET, SECRET, remark=remark, field=field)
            return

        for line in self._compare(path, old, new, hides_old=sides.is_next_to_secret):
            yield replace(line, field=field)

    def describe_unchanged(self, sides: FieldSides) -> ValueLine:
        """Show a field that has drifted, and that a repair leaves as it is."""
        path = tuple(map(self._redact_segment, sides.path))
        line = self._describe_change(path, MISSING, sides.after, hides_old=False)
        block = tuple(f" {text[1:]}" if text.startswith("+") else text for text in line.block)
        field = write_path(sides.path)
        return replace(line, op="change", old=line.new, block=block, remark="same", field=field)

    def _compare(self, path: Path, old: Any, new: Any, *, hides_old: bool) -> Iterator[ValueLine]:
        if old == new:
            return
        old, new = self._writer.resolve(old), self._writer.resolve(new)

        if isinstance(old, dict) and isinstance(new, dict):
            yield from self._compare_maps(path, old, new, hides_old=hides_old)
        elif isinstance(old, list) and isinstance(new, list):
            yield from self._compare_lists(path, old, new, hides_old=hides_old)
        elif isinstance(old, Document) and isinstance(new, Document):
            yield from self._compare_documents(path, old, new, hides_old=hides_old)
        else:
            yield self._describe_change(path, old, new, hides_old=hides_old)

    def _compare_maps(
        self, path: Path, old: dict[str, Any], new: dict[str, Any], *, hides_old: bool
    ) -> Iterator[ValueLine]:
        hides_removed_keys = self._adds_secret_name(old, new)
        for key in old | new:
            old_child, new_child = old.get(key, MISSING), new.get(key, MISSING)
            if old_child != new_child:
                is_hidden = hides_removed_keys and key not in new
                child_path = (*path, _HIDDEN_KEY if is_hidden else self._redact_segment(key))
                yield from self._compare(child_path, old_child, new_child, hides_old=hides_old)

    def _adds_secret_name(self, old_names: Iterable[str], new_names: Iterable[str]) -> bool:
        """Check for a new key or item name with a secret. A removed one may be its predecessor."""
        added = set(new_names).difference(old_names)
        return any(self._redactor.redact_name(name) != name for name in added)

    def _compare_lists(
        self, path: Path, old: list[Any], new: list[Any], *, hides_old: bool
    ) -> Iterator[ValueLine]:
        old_segments: list[Segment] = list(range(len(old)))
        new_segments: list[Segment] = list(range(len(new)))
        names = find_item_names(old, new)
        if names and self._adds_secret_name(*names):
            names = None
        if names:
            old_names, new_names = names
            new_indexes = {name: index for index, name in enumerate(new_names)}
            pairs = {
                i: new_indexes[name] for i, name in enumerate(old_names) if name in new_indexes
            }
            old_segments = [self._redact_segment(ItemName(name)) for name in old_names]
            new_segments = [self._redact_segment(ItemName(name)) for name in new_names]
        else:
            pairs = pair_items(old, new)
            # The pairs are a guess, so any old item may be what a secret item replaces.
            hides_old = hides_old or self._redactor.holds_secret([old, new])

        is_unordered = is_set(old, new)
        if is_unordered:
            old, new = list(map(omit_empty_fields, old)), list(map(omit_empty_fields, new))
        elif (order := [pairs[index] for index in sorted(pairs)]) != sorted(order):
            yield self._describe_reorder(path, names[1] if names else new, order)

        for index, item in enumerate(old):
            if index not in pairs:
                item_path = (*path, old_segments[index])
                yield from self._compare(item_path, item, MISSING, hides_old=hides_old)

        old_items = {new_index: old[old_index] for old_index, new_index in pairs.items()}
        for index, item in enumerate(new):
            old_item = old_items.get(index, MISSING)
            lines = self._compare((*path, new_segments[index]), old_item, item, hides_old=hides_old)
            if is_unordered and not names:
                lines = self._add_context(lines, old_item, item)
            yield from lines

    def _describe_reorder(self, path: Path, items: list[Any], old_order: list[int]) -> ValueLine:
        """Show the items that stay in both orders, if they fit on a line."""
        old = self._writer.write_line([items[index] for index in old_order], _MAX_TREE_LENGTH)
        new = self._writer.write_line([items[i] for i in sorted(old_order)], _MAX_TREE_LENGTH)
        # An item that also changes would be shown with its new value in the old order.
        if old is None or new is None or any(isinstance(item, dict) for item in items):
            return ValueLine("reorder", write_path(path))
        return ValueLine("reorder", write_path(path), old, new)

    def _add_context(self, lines: Iterator[ValueLine], old: Any, new: Any) -> Iterator[ValueLine]:
        """Say on the first line which item of a set changes, because its index means nothing."""
        for line in lines:
            if isinstance(old, dict) and isinstance(new, dict):
                unchanged = {key: child for key, child in new.items() if old.get(key) == child}
                context = self._writer.write_line(unchanged, _MAX_TREE_LENGTH)
                yield replace(line, context=context if unchanged and context else "")
            else:
                yield line
            break
        yield from lines

    def _compare_documents(
        self, path: Path, old: Document, new: Document, *, hides_old: bool
    ) -> Iterator[ValueLine]:
        hides_old = hides_old or self._redactor.holds_secret([old, new])
        lines = list(self._compare(path, old.tree, new.tree, hides_old=hides_old))
        yield from lines

        is_yaml = "YAML" in (old.language, new.language)
        if not is_yaml or list_comments(old.text) == list_comments(new.text):
            if not lines:
                yield ValueLine("change", write_path(path), remark="layout")
        elif lines:
            yield ValueLine("change", write_path(path), remark="comments")
        else:
            yield self._describe_change(path, old.text, new.text, hides_old=hides_old)

    def _describe_change(self, path: Path, old: Any, new: Any, *, hides_old: bool) -> ValueLine:
        """Describe a value that is added, removed or replaced as a whole."""
        redactor = self._redactor
        line = ValueLine(_get_op(old, new), write_path(path))
        if old is not MISSING and redactor.is_secret(new):
            if old in (NULL, ""):
                return replace(line, old=self._writer.write_line(old, 0), new=SECRET)
            remark = _compare_secrets(old, new, if_unknown="may-change")
            return replace(line, old=SECRET, new=SECRET, remark=remark)
        if all(isinstance(side, Withheld) and side.label == DIGEST for side in (old, new)):
            return replace(line, new=DIGEST_CHANGES)

        if old is not MISSING:
            adds_reference = count_secret_references(new) > count_secret_references(old)
            hides_old = hides_old or adds_reference or redactor.holds_secret([old, new])

        old, new = _omit_item_name(path, old), _omit_item_name(path, new)
        old_text, new_text = _get_text(old), _get_text(new)
        if old_text and new_text and not redactor.is_secret(old):
            return self._describe_text_change(line, old_text, new_text, hides_old=hides_old)

        # Here an old string has no successor, or one that is unknown and may hold a secret.
        if not hides_old and _has_strings(old) and self._hides_removed():
            hides_old = True
            old = reveal_vocabulary(old, _get_last_key(path))
        return _describe_replacement(line, (Writer(redactor, hides_old), old), (self._writer, new))

    def _describe_text_change(
        self, line: ValueLine, old: str, new: str, *, hides_old: bool
    ) -> ValueLine:
        redactor = self._redactor
        if is_multiline(old) or is_multiline(new):
            hides_removed = not hides_old and self._hides_removed()
            block = diff_texts(old, new, redactor, hides_old=hides_old, hides_removed=hides_removed)
            return replace(line, block=block)
        if hides_old:
            return replace(line, old=HIDDEN, new=self._writer.write_line(new, 0))

        old, new = cut_pair(redactor.redact(old), redactor.redact(new), MAX_VALUE_LENGTH)
        remark: ValueRemark | None = "changes" if old == new else None
        return replace(line, old=quote_if_needed(old), new=quote_if_needed(new), remark=remark)

    def _redact_segment(self, segment: Segment) -> Segment:
        if isinstance(segment, int) or segment in self._address:
            return segment
        name = cut(self._redactor.redact_name(segment), MAX_LINE_LENGTH)
        return ItemName(name) if isinstance(segment, ItemName) else name


def _describe_replacement(
    line: ValueLine, old_side: tuple[Writer, Any], new_side: tuple[Writer, Any]
) -> ValueLine:
    """Write both sides on the line if they fit, and otherwise both in a block."""
    sides = {"-": old_side, "+": new_side}
    sides = {sign: side for sign, side in sides.items() if side[1] is not MISSING}
    texts = {
        sign: writer.write_line(node, _MAX_TREE_LENGTH) for sign, (writer, node) in sides.items()
    }
    if None not in texts.values():
        old, new = texts.get("-"), texts.get("+")
        return replace(line, old=old, new=new, remark="changes" if old == new else None)

    block: tuple[str, ...] = ()
    for sign, (writer, node) in sides.items():
        block += _add_signs(sign, writer.write_block(node))
    return replace(line, block=block)


def _omit_item_name(path: Path, node: Any) -> Any:
    """Leave out the name of a list item that its path already has, unless nothing else is left."""
    if not path or not isinstance(path[-1], ItemName) or not isinstance(node, dict):
        return node
    return {key: child for key, child in node.items() if (key, child) != ("name", path[-1])} or node


def _add_signs(sign: str, lines: list[str]) -> tuple[str, ...]:
    return tuple(line if line.startswith(f"{FOLD_SIGN} ") else f"{sign} {line}" for line in lines)


def _compare_secrets(old: Any, new: Any, if_unknown: ValueRemark) -> ValueRemark:
    if any(isinstance(side, Withheld) and not side.is_known for side in (old, new)):
        return if_unknown
    return "same" if _identify_node(old) == _identify_node(new) else "changes"


def _identify_node(node: Any) -> object:
    return node.identity if isinstance(node, Withheld) else identify(_get_text(node) or node)


def _get_op(old: Any, new: Any) -> EditOp:
    if old is MISSING:
        return "add"
    return "remove" if new is MISSING else "change"


def _get_last_key(path: Path) -> str:
    return next((segment for segment in reversed(path) if isinstance(segment, str)), "")


def _get_text(node: Any) -> str | None:
    if isinstance(node, Document):
        return node.text
    return node if isinstance(node, str) else None


def _has_strings(node: Any) -> bool:
    return isinstance(node, str | Document | dict | list)
