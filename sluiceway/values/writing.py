"""Writes a node on one line, or as compact YAML. If it leaves something out, it says how much."""

import json
import re
from dataclasses import dataclass
from typing import Any

from sluiceway.model.differences import count_common_ends
from sluiceway.model.sides import Unordered
from sluiceway.model.text import format_count
from sluiceway.model.value_lines import DIGEST, FOLD_SIGN, HIDDEN, SECRET
from sluiceway.values.documents import is_literal
from sluiceway.values.nodes import NULL, Bare, Document, Withheld
from sluiceway.values.redaction import Redactor

MAX_VALUE_LENGTH = 4000
MAX_LINE_LENGTH = 500
"""For a line of a text or of a tree, of which there can be hundreds."""
MAX_BLOCK_LINES = 300

_MAX_FLOW_LENGTH = 50
_MAX_SCHEMA_LINES = 40
_CUT_CONTEXT = 60
_INDENT = "  "

_LONG_NUMBER = re.compile(r"\d{6,}")
"""A secret of digits becomes a number when a template writes it into YAML without quotes."""
_MISLEADING = re.compile(r"""^[\s"'(]|^::|\s$| → """)
"""Without quotes, this is invisible or looks like a placeholder, a workflow command or an arrow."""
_YAML_SYNTAX = re.compile(r"^[*&!|>%@`#\[{]|^[-?](?: |$)|: | #|:$")
_FLOW_SYNTAX = re.compile(r"[,\[\]{}]")

_Entry = tuple[str | None, Any]
"""A key of a map with its value, or None with an item of a list."""


@dataclass(frozen=True, slots=True)
class Writer:
    """Writes nodes without their secrets."""

    redactor: Redactor
    hides_strings: bool = False

    def write_line(self, node: Any, max_length: int) -> str | None:
        """Write a scalar, or a tree that fits in ``max_length``. Otherwise return None."""
        node = self.resolve(node)
        if isinstance(node, dict | list):
            return self._write_flow(node, max_length)
        if isinstance(node, Document) or self._is_shown_text(node):
            return None
        return self.write_scalar(node)

    def write_scalar(
        self, node: Any, max_length: int = MAX_VALUE_LENGTH, *syntax: re.Pattern[str]
    ) -> str:
        """Write a scalar. A string that matches one of ``syntax`` gets quotes."""
        if self.redactor.is_secret(node):
            return SECRET
        if isinstance(node, Withheld):
            return node.label
        if isinstance(node, Bare):
            if self.hides_strings and _LONG_NUMBER.fullmatch(node.text):
                return HIDDEN
            return cut(node.text, max_length)
        if self.hides_strings and node:
            return HIDDEN
        return quote_if_needed(cut(self.redactor.redact(node), max_length), *syntax)

    def write_block(self, node: Any, max_lines: int = MAX_BLOCK_LINES) -> list[str]:
        """Write any node in about ``max_lines``. The largest parts are folded first."""
        node = self.resolve(node)
        if isinstance(node, Document):
            # Only the text has the comments, but only the tree has all secrets marked.
            is_plain = not self.hides_strings and not self.redactor.contains_secret(node)
            keeps_text = node.language == "YAML" and is_plain
            return self.write_block(node.text if keeps_text else node.tree, max_lines)
        if self._is_shown_text(node):
            return self._write_text(node, max_lines)
        if not isinstance(node, dict | list) or not node:
            return [self.write_line(node, MAX_LINE_LENGTH) or ""]
        return self._write_entries(_list_entries(node), max_lines)

    def resolve(self, node: Any) -> Any:
        """Return the text of a document that can't be shown as a tree, and any other node as is."""
        if isinstance(node, Document) and not self.redactor.can_show_as_tree(node):
            return node.text
        return node

    def _write_entries(self, entries: list[_Entry], max_lines: int) -> list[str]:
        shown = entries[:max_lines]
        sizes = [_count_lines(child) for _, child in shown]
        lines_per_entry = _divide_lines(sizes, max_lines)

        lines = []
        for (key, child), size in zip(shown, sizes, strict=True):
            folded_lines = size if _should_fold(key, size, lines_per_entry) else 0
            lines += self._write_entry(key, child, lines_per_entry, folded_lines)
        if len(entries) > len(shown):
            lines.append(fold_line(len(entries) - len(shown), "more item"))
        return lines

    def _write_entry(
        self, key: str | None, node: Any, max_lines: int, folded_lines: int
    ) -> list[str]:
        """Write one entry. With ``folded_lines``, a long entry only says that it has that many."""
        node = self.resolve(node)
        label = "-" if key is None else f"{self._write_key(key)}:"
        if not isinstance(node, dict | list | Document) and not self._is_shown_text(node):
            return [f"{label} {self.write_scalar(node, MAX_LINE_LENGTH, _YAML_SYNTAX)}"]
        if isinstance(node, dict | list) and (flow := self._write_flow(node, _MAX_FLOW_LENGTH)):
            return [f"{label} {flow}"]
        if folded_lines:
            return [f"{label} (folded: {format_count(folded_lines, 'line')})"]

        lines = self.write_block(node, max_lines)
        if isinstance(node, Document):
            label += f" ({node.language})"
        elif isinstance(node, str):
            label += " |"
        elif key is None:
            label, lines = f"- {lines[0]}", lines[1:]
        return [label, *(_INDENT + line for line in lines)]

    def _write_flow(self, node: Any, max_length: int) -> str | None:
        """Write a node as ``{key: [a, b]}``, or return None if it doesn't fit."""
        if isinstance(node, Document) or self._is_shown_text(node):
            return None
        if not isinstance(node, dict | list):
            scalar = self.write_scalar(node, MAX_LINE_LENGTH, _YAML_SYNTAX, _FLOW_SYNTAX)
            return scalar if len(scalar) <= max_length else None

        parts = []
        room = max_length
        for key, child in _list_entries(node):
            label = "" if key is None else f"{self._write_key(key)}: "
            child_room = room - len(label) - len(", ")
            text = self._write_flow(child, child_room) if child_room > 0 else None
            if text is None:
                return None
            parts.append(label + text)
            room = child_room - len(text)
        joined = ", ".join(parts)
        return f"{{{joined}}}" if isinstance(node, dict) else f"[{joined}]"

    def _write_text(self, text: str, max_lines: int) -> list[str]:
        lines = self.redactor.redact(text).removesuffix("\n").split("\n")
        shown = [cut(line, MAX_LINE_LENGTH) for line in lines[:max_lines]]
        if len(lines) > len(shown):
            shown.append(fold_line(len(lines) - len(shown), "more line"))
        return shown

    def _write_key(self, key: str) -> str:
        name = cut(self.redactor.redact_name(key), MAX_LINE_LENGTH)
        return _quote(name) if not name or _MISLEADING.search(name) or ": " in name else name

    def _is_shown_text(self, node: Any) -> bool:
        """Check for a string of several lines that is not hidden as a whole."""
        return is_multiline(node) and not self.hides_strings and not self.redactor.is_secret(node)


def is_multiline(node: Any) -> bool:
    return isinstance(node, str) and "\n" in node.removesuffix("\n")


def quote_if_needed(text: str, *syntax: re.Pattern[str]) -> str:
    """Quote a string that could be taken for something else, or that matches one of ``syntax``."""
    # Our own placeholders may start with a parenthesis.
    user_text = text.removeprefix(SECRET).removeprefix(DIGEST)
    is_unclear = is_literal(text) or _MISLEADING.search(user_text) or not text.isprintable()
    return _quote(text) if is_unclear or any(pattern.search(text) for pattern in syntax) else text


def cut(text: str, max_length: int) -> str:
    """Leave out the middle of a string that is too long, and say so."""
    if len(text) <= max_length:
        return text
    end = text[-_CUT_CONTEXT:]
    start = text[: max_length - len(end)]
    return start + _describe_cut(len(text) - max_length) + end


def cut_pair(old: str, new: str, max_length: int) -> tuple[str, str]:
    """Cut two strings that are too long so that their first difference is still shown."""
    if max(len(old), len(new)) <= max_length:
        return old, new

    common_start, common_end = count_common_ends(old, new)
    start = max(0, common_start - _CUT_CONTEXT)
    end = max(0, common_end - _CUT_CONTEXT)
    before, after = _describe_cut(start), _describe_cut(end)
    old_part, new_part = old[start : len(old) - end], new[start : len(new) - end]
    return (
        before + cut(old_part, MAX_LINE_LENGTH) + after,
        before + cut(new_part, MAX_LINE_LENGTH) + after,
    )


def fold_line(count: int, noun: str) -> str:
    return f"{FOLD_SIGN} {format_count(count, noun)} left out"


def _describe_cut(length: int) -> str:
    return f"…({format_count(length, 'character')} cut)…" if length else ""


def _quote(text: str) -> str:
    return json.dumps(text, ensure_ascii=False)


def _list_entries(node: dict[str, Any] | list[Any]) -> list[_Entry]:
    """Return the keys and children to write. A provider fills a set's items with empty fields."""
    if isinstance(node, dict):
        return list(node.items())
    if isinstance(node, Unordered):
        return [(None, omit_empty_fields(item)) for item in node]
    return [(None, item) for item in node]


def omit_empty_fields(node: Any) -> Any:
    if not isinstance(node, dict):
        return node
    return {key: child for key, child in node.items() if child not in ("", [], NULL)}


def _count_lines(node: Any) -> int:
    """Estimate the lines of an entry."""
    if isinstance(node, Document):
        return _count_lines(node.tree)
    if isinstance(node, dict | list):
        children = node.values() if isinstance(node, dict) else node
        return 1 + sum(map(_count_lines, children))
    return 1 + node.count("\n") if isinstance(node, str) else 1


def _should_fold(key: str | None, size: int, available_lines: int) -> bool:
    """Fold a long schema, as in a CRD, and an entry that has no room for more than its key."""
    if key is not None and key.lower().endswith("schema"):
        return size > _MAX_SCHEMA_LINES
    return available_lines <= 1 and size > available_lines


def _divide_lines(sizes: list[int], max_lines: int) -> int:
    """Return the most lines that one entry may take. Those that need fewer leave them to others."""
    room = max_lines
    for index, size in enumerate(sorted(sizes)):
        share = room // (len(sizes) - index)
        if size > share:
            return max(1, share)
        room -= size
    return max_lines
