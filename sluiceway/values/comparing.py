"""Compares the two sides of a field, and describes each difference in one ``ValueLine``.

A secret that has been replaced is no longer known, so it can't be searched for. An old value is
therefore hidden in two cases:

- ``hides_old``: either side contains a secret, or the new one refers to a secret.
- ``hides_removed``: the stack has secrets, and the value is removed or its successor is unknown.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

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


class _Pairing(NamedTuple):
    """How the items of two lists correspond, and what each is called in a path."""

    new_indexes: dict[int, int]
    """By old index. An item that is removed is missing."""
    old_segments: Sequence[Segment]
    new_segments: Sequence[Segment]


class Comparer:
    """Compares the fields of one object."""

    def __init__(self, redactor: Redactor, address: str, hides_removed: Callable[[], bool]) -> None:
        """``hides_removed`` is a function because it is costly, and seldom needed."""
        self._redactor = redactor
        self._writer = Writer(redactor)
        self._hiding_writer = Writer(redactor, hides_strings=True)
        self._address = address
        self._hides_removed = hides_removed

    def compare_sides(self, sides: FieldSides) -> Iterator[ValueLine]:
        """Yield the lines for sides that are already marked."""
        old, new = sides.before, sides.after
        is_new_object = not sides.path and old is MISSING and isinstance(new, dict)
        if is_new_object:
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
        names = find_item_names(old, new)
        if names and self._adds_secret_name(*names):
            names = None

        if names:
            pairing = self._pair_by_name(*names)
        else:
            pairing = _Pairing(pair_items(old, new), range(len(old)), range(len(new)))
            # The pairs are a guess, so any old item may be what a secret item replaces.
            hides_old = hides_old or self._redactor.contains_secret([old, new])

        is_unordered = is_set(old, new)
        if is_unordered:
            old, new = list(map(omit_empty_fields, old)), list(map(omit_empty_fields, new))
        else:
            yield from self._describe_reorder(path, names[1] if names else new, pairing)

        for index, item in enumerate(old):
            if index not in pairing.new_indexes:
                item_path = (*path, pairing.old_segments[index])
                yield from self._compare(item_path, item, MISSING, hides_old=hides_old)

        old_items = {new_index: old[index] for index, new_index in pairing.new_indexes.items()}
        for index, item in enumerate(new):
            old_item = old_items.get(index, MISSING)
            item_path = (*path, pairing.new_segments[index])
            lines = self._compare(item_path, old_item, item, hides_old=hides_old)
            if is_unordered and not names:
                lines = self._add_context(lines, old_item, item)
            yield from lines

    def _pair_by_name(self, old_names: list[str], new_names: list[str]) -> _Pairing:
        indexes_by_name = {name: index for index, name in enumerate(new_names)}
        new_indexes = {
            index: indexes_by_name[name]
            for index, name in enumerate(old_names)
            if name in indexes_by_name
        }
        return _Pairing(
            new_indexes,
            old_segments=[self._redact_segment(ItemName(name)) for name in old_names],
            new_segments=[self._redact_segment(ItemName(name)) for name in new_names],
        )

    def _describe_reorder(
        self, path: Path, new_items: list[Any], pairing: _Pairing
    ) -> Iterator[ValueLine]:
        """Yield a line if the remaining items change places, with both orders if they fit on it."""
        old_order = [pairing.new_indexes[index] for index in sorted(pairing.new_indexes)]
        new_order = sorted(old_order)
        if old_order == new_order:
            return

        old = self._writer.write_line([new_items[index] for index in old_order], _MAX_TREE_LENGTH)
        new = self._writer.write_line([new_items[index] for index in new_order], _MAX_TREE_LENGTH)
        # An item that also changes would be shown with its new value in the old order.
        if old is None or new is None or any(isinstance(item, dict) for item in new_items):
            old = new = None
        yield ValueLine("reorder", write_path(path), old, new)

    def _add_context(self, lines: Iterator[ValueLine], old: Any, new: Any) -> Iterator[ValueLine]:
        """Say on the first line which item of a set changes, because its index means nothing."""
        if isinstance(old, dict) and isinstance(new, dict) and (first_line := next(lines, None)):
            unchanged = {key: child for key, child in new.items() if old.get(key) == child}
            context = self._writer.write_line(unchanged, _MAX_TREE_LENGTH) if unchanged else None
            yield replace(first_line, context=context or "")
        yield from lines

    def _compare_documents(
        self, path: Path, old: Document, new: Document, *, hides_old: bool
    ) -> Iterator[ValueLine]:
        hides_old = hides_old or self._redactor.contains_secret([old, new])
        lines = list(self._compare(path, old.tree, new.tree, hides_old=hides_old))
        yield from lines

        is_yaml = "YAML" in (old.language, new.language)
        comments_differ = is_yaml and list_comments(old.text) != list_comments(new.text)
        if comments_differ and lines:
            yield ValueLine("change", write_path(path), remark="comments")
        elif comments_differ:
            yield self._describe_change(path, old.text, new.text, hides_old=hides_old)
        elif not lines:
            yield ValueLine("change", write_path(path), remark="layout")

    def _describe_change(self, path: Path, old: Any, new: Any, *, hides_old: bool) -> ValueLine:
        """Describe a value that is added, removed or replaced as a whole."""
        redactor = self._redactor
        line = ValueLine(_get_op(old, new), write_path(path))
        if old is not MISSING and redactor.is_secret(new):
            if old in (NULL, ""):
                return replace(line, old=self._writer.write_scalar(old), new=SECRET)
            remark = _compare_secrets(old, new, if_unknown="may-change")
            return replace(line, old=SECRET, new=SECRET, remark=remark)
        if all(isinstance(side, Withheld) and side.label == DIGEST for side in (old, new)):
            return replace(line, new=DIGEST_CHANGES)

        if old is not MISSING:
            adds_reference = count_secret_references(new) > count_secret_references(old)
            hides_old = hides_old or adds_reference or redactor.contains_secret([old, new])

        old, new = _omit_item_name(path, old), _omit_item_name(path, new)
        old_text, new_text = _get_text(old), _get_text(new)
        if old_text and new_text and not redactor.is_secret(old):
            return self._describe_text_change(line, old_text, new_text, hides_old=hides_old)

        # Here an old string has no successor, or one that is unknown and may hold a secret.
        if not hides_old and _has_strings(old) and self._hides_removed():
            hides_old = True
            old = reveal_vocabulary(old, _get_last_key(path))
        return self._describe_replacement(line, old, new, hides_old=hides_old)

    def _describe_replacement(
        self, line: ValueLine, old: Any, new: Any, *, hides_old: bool
    ) -> ValueLine:
        """Write both sides on the line if they fit, and otherwise both in a block."""
        old_writer = self._hiding_writer if hides_old else self._writer
        has_old, has_new = old is not MISSING, new is not MISSING
        old_text = old_writer.write_line(old, _MAX_TREE_LENGTH) if has_old else None
        new_text = self._writer.write_line(new, _MAX_TREE_LENGTH) if has_new else None

        is_too_long = (has_old and old_text is None) or (has_new and new_text is None)
        if is_too_long:
            removed = _add_signs("-", old_writer.write_block(old)) if has_old else ()
            added = _add_signs("+", self._writer.write_block(new)) if has_new else ()
            return replace(line, block=removed + added)

        remark: ValueRemark | None = "changes" if old_text == new_text else None
        return replace(line, old=old_text, new=new_text, remark=remark)

    def _describe_text_change(
        self, line: ValueLine, old: str, new: str, *, hides_old: bool
    ) -> ValueLine:
        redactor = self._redactor
        if is_multiline(old) or is_multiline(new):
            hides_removed = not hides_old and self._hides_removed()
            block = diff_texts(old, new, redactor, hides_old=hides_old, hides_removed=hides_removed)
            return replace(line, block=block)
        if hides_old:
            return replace(line, old=HIDDEN, new=self._writer.write_scalar(new))

        old, new = cut_pair(redactor.redact(old), redactor.redact(new), MAX_VALUE_LENGTH)
        remark: ValueRemark | None = "changes" if old == new else None
        return replace(line, old=quote_if_needed(old), new=quote_if_needed(new), remark=remark)

    def _redact_segment(self, segment: Segment) -> Segment:
        if isinstance(segment, int) or segment in self._address:
            return segment
        name = cut(self._redactor.redact_name(segment), MAX_LINE_LENGTH)
        return ItemName(name) if isinstance(segment, ItemName) else name


def _omit_item_name(path: Path, node: Any) -> Any:
    """Leave out the name of a list item that its path already has, unless nothing else is left."""
    if not path or not isinstance(path[-1], ItemName) or not isinstance(node, dict):
        return node
    other_fields = {key: child for key, child in node.items() if (key, child) != ("name", path[-1])}
    return other_fields or node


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
