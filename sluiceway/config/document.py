"""Parses YAML into plain data that keeps the line of each key and item, and describes problems at those lines.

It is read from libyaml's events, in one pass and with limits, so that no hostile file costs much. Scalars are read as
YAML 1.2 does, which is how an editor and most people read them: ``no``, ``on`` and dates are text.
"""

import re
from dataclasses import dataclass, field
from typing import Any, NamedTuple

import yaml

from sluiceway.model.paths import Path, Segment, write_path
from sluiceway.model.stacks import Problem
from sluiceway.yaml_errors import Cause, explain_yaml_error, find_fake_space

LONGEST = 200
_LONGEST_NAME = 40


class Position(NamedTuple):
    """A place in a file. Both are 1-based; line 0 stands for the file as a whole."""

    line: int
    column: int


WHOLE_FILE = Position(0, 0)


class Finding(NamedTuple):
    """One thing that is wrong at ``path``. ``file`` and ``line`` name another file than ``sluiceway.yaml``."""

    position: Position
    path: Path
    problem: str
    file: str | None = None
    line: int = 0
    exceeds_limit: bool = False
    """True if the file is too large for our parser. It may still be valid YAML."""


def to_problems(findings: list[Finding], file: str) -> tuple[Problem, ...]:
    """Return the findings of ``file`` as problems, in the order of the file."""
    return tuple(
        Problem(
            file=finding.file or file,
            line=finding.line if finding.file else finding.position.line,
            key=printable(write_path(finding.path)),
            problem=finding.problem,
        )
        for finding in sorted(findings, key=lambda finding: finding.position)
    )


def printable(text: str) -> str:
    """Return ``text`` fit for a line of ours: no control character, no line break, not longer than a screen."""
    plain = "".join(
        char if char == " " or char.isprintable() else char.encode("unicode_escape").decode("ascii")
        for char in text
    )
    return plain if len(plain) <= LONGEST else f"{plain[: LONGEST - 1]}…"


def nearest(name: str, known: list[str]) -> str | None:
    """Return the one of ``known`` that ``name`` is most likely a slip of, or None."""
    from difflib import get_close_matches  # noqa: PLC0415 - only for a file with problems

    plain = {key.lower(): key for key in reversed(known)}
    matches = get_close_matches(
        name[:_LONGEST_NAME].lower().replace("_", "").replace("-", ""), plain, n=1
    )
    return plain[matches[0]] if matches else None


DEEPEST = 32
"""Nested mappings and lists, at most."""
MOST_NODES = 200_000
"""Keys, items and scalars with every alias written out, at most."""

_NULL = {"", "~", "null", "Null", "NULL"}
_BOOLEAN = {
    "true": True,
    "True": True,
    "TRUE": True,
    "false": False,
    "False": False,
    "FALSE": False,
}
_WHOLE = re.compile(r"[-+]?[0-9]+")
_BASED = re.compile(r"0o[0-7]+|0x[0-9a-fA-F]+")
_FLOAT = re.compile(
    r"[-+]?(?:\.[0-9]+|[0-9]+(?:\.[0-9]*)?)(?:[eE][-+]?[0-9]+)?|[-+]?\.(?:inf|Inf|INF)|\.(?:nan|NaN|NAN)"
)
_MOST_DIGITS = 20

_EMPTY = "is empty: write at least `stacks: []`, or remove the file"


@dataclass(slots=True)
class Node:
    """One mapping, list or scalar: its plain data, where it stands, and what stands below it.

    ``marks`` holds where the key or item of each child stands. ``written`` is a scalar as the file has it.
    ``size`` counts the nodes with aliases written out.
    """

    data: Any
    position: Position
    written: str = ""
    children: dict[Segment, "Node"] = field(default_factory=dict)
    marks: dict[Segment, Position] = field(default_factory=dict)
    size: int = 1

    @property
    def is_scalar(self) -> bool:
        """Whether this is neither a mapping nor a list."""
        return not isinstance(self.data, (dict, list))


class Unreadable(Exception):
    """The text can't be read any further; carries why. Never leaves this module."""

    def __init__(self, finding: Finding) -> None:
        super().__init__(finding.problem)
        self.finding = finding


def parse(text: str, empty: str = _EMPTY) -> tuple[Node | None, list[Finding]]:
    """Return the one document in ``text`` and all that is wrong with its YAML; None when it can't be read whole.

    ``empty`` is what is said of a text without any content.
    """
    if cause := find_fake_space(text):
        return None, [_not_yaml(cause)]
    builder: _Builder | None = None
    try:
        builder = _Builder(text, empty)
        return builder.document(), builder.findings
    except Unreadable as unreadable:
        fatal = unreadable.finding
    except yaml.YAMLError as error:
        fatal = _not_yaml(explain_yaml_error(text, error))
    return None, [*(builder.findings if builder else []), fatal]


def find_position(root: Node, path: Path) -> Position:
    """Return where the key or item at ``path`` stands, or the nearest one above it that is there."""
    node, position = root, root.position
    for segment in path:
        if segment not in node.children:
            break
        position, node = node.marks[segment], node.children[segment]
    return position


def node_at(root: Node, path: Path) -> Node | None:
    """Return the node at ``path``, or None."""
    node: Node | None = root
    for segment in path:
        node = node.children.get(segment) if node else None
    return node


def scalar(written: str) -> Any:
    """Return the value of an unquoted scalar by YAML 1.2's core schema.

    A whole number of more digits than any limit here is returned as a float: it is a number, and no whole one.
    """
    if written in _NULL:
        return None
    if written in _BOOLEAN:
        return _BOOLEAN[written]
    if _WHOLE.fullmatch(written):
        return int(written) if len(written) <= _MOST_DIGITS else float(written)
    if _BASED.fullmatch(written):
        return int(written, 0) if len(written) <= _MOST_DIGITS else float("inf")
    if _FLOAT.fullmatch(written):
        return float(written.lower().replace(".inf", "inf").replace(".nan", "nan"))
    return written


class _Builder:
    """Builds the nodes of one text from its events."""

    def __init__(self, text: str, empty: str) -> None:
        self._loader = yaml.CSafeLoader(text)
        self._empty = empty
        self._anchors: dict[str, Node | None] = {}
        self.findings: list[Finding] = []

    def document(self) -> Node:
        """Build the only document of the text."""
        self._next()
        if self._loader.check_event(yaml.StreamEndEvent):
            raise Unreadable(Finding(Position(1, 1), (), self._empty))
        self._next()
        root = self._node((), 0)
        if root.data is None:
            raise Unreadable(Finding(Position(1, 1), (), self._empty))
        self._next()
        if not self._loader.check_event(yaml.StreamEndEvent):
            self._wrong(_start(self._loader.get_event()), (), "holds a second document: keep one")
        return root

    def _next(self) -> Any:
        return self._loader.get_event()

    def _node(self, path: Path, depth: int) -> Node:
        event = self._next()
        if isinstance(event, yaml.AliasEvent):
            return self._alias(event, path)
        if event.tag is not None:
            self._wrong(
                _start(event),
                path,
                f"has the tag `{printable(event.tag)}`: tags mean nothing here, remove it",
            )
        if event.anchor is not None:
            self._anchors[event.anchor] = None
        node = self._built(event, path, depth)
        if event.anchor is not None:
            self._anchors[event.anchor] = node
        return node

    def _built(self, event: Any, path: Path, depth: int) -> Node:
        if isinstance(event, yaml.ScalarEvent):
            unquoted = event.implicit[0] and event.tag is None
            return Node(
                scalar(event.value) if unquoted else event.value, _start(event), event.value
            )
        if depth == DEEPEST:
            raise Unreadable(
                Finding(
                    _start(event),
                    path,
                    f"is nested more than {DEEPEST} deep: nest it less",
                    exceeds_limit=True,
                )
            )
        if isinstance(event, yaml.SequenceStartEvent):
            return self._list(_start(event), path, depth + 1)
        return self._mapping(_start(event), path, depth + 1)

    def _alias(self, event: Any, path: Path) -> Node:
        node = self._anchors.get(event.anchor)
        if node is None:
            why = (
                "stands inside its own anchor"
                if event.anchor in self._anchors
                else "has no anchor above it"
            )
            raise Unreadable(
                Finding(
                    _start(event),
                    path,
                    f"the alias `*{printable(event.anchor)}` {why}: write the value out",
                )
            )
        return node

    def _list(self, start: Position, path: Path, depth: int) -> Node:
        node = Node([], start)
        while not self._loader.check_event(yaml.SequenceEndEvent):
            index = len(node.data)
            mark = _start(self._loader.peek_event())
            self._put(node, index, mark, self._node((*path, index), depth))
            node.data.append(node.children[index].data)
        self._next()
        return node

    def _mapping(self, start: Position, path: Path, depth: int) -> Node:
        node = Node({}, start)
        merged: list[Node] = []
        while not self._loader.check_event(yaml.MappingEndEvent):
            merging = _is_merge(self._loader.peek_event())
            mark = _start(self._loader.peek_event())
            key = self._node(path, depth)
            at = (*path, key.written)
            value = self._node(at, depth)
            if not key.is_scalar:
                self._wrong(mark, path, "has a key that is a list or a mapping, expected text")
            elif merging:
                merged += self._mergeable(mark, at, value)
            elif key.written in node.children:
                first = node.marks[key.written].line
                self._wrong(mark, at, f"stands twice, first on line {first}: keep one")
            else:
                self._put(node, key.written, mark, value)
        self._next()
        self._merge(node, merged)
        node.data = {name: child.data for name, child in node.children.items()}
        return node

    def _mergeable(self, mark: Position, path: Path, value: Node) -> list[Node]:
        sources = list(value.children.values()) if isinstance(value.data, list) else [value]
        if all(isinstance(source.data, dict) for source in sources):
            return sources
        self._wrong(mark, path, "expected a mapping, or a list of mappings, to merge")
        return []

    def _merge(self, node: Node, sources: list[Node]) -> None:
        for source in sources:
            self._grow(node, source)
            for name, child in source.children.items():
                if name not in node.children:
                    node.children[name], node.marks[name] = child, source.marks[name]

    def _put(self, node: Node, segment: Segment, mark: Position, child: Node) -> None:
        self._grow(node, child)
        node.children[segment], node.marks[segment] = child, mark

    def _grow(self, node: Node, child: Node) -> None:
        node.size += child.size
        if node.size > MOST_NODES:
            raise Unreadable(
                Finding(
                    node.position,
                    (),
                    f"holds more than {MOST_NODES:,} values with its aliases: use fewer",
                    exceeds_limit=True,
                )
            )

    def _wrong(self, position: Position, path: Path, problem: str) -> None:
        self.findings.append(Finding(position, path, problem))


def _is_merge(event: Any) -> bool:
    return (
        isinstance(event, yaml.ScalarEvent)
        and event.value == "<<"
        and bool(event.implicit[0])
        and event.tag is None
    )


def _start(event: Any) -> Position:
    return Position(event.start_mark.line + 1, event.start_mark.column + 1)


def _not_yaml(cause: Cause) -> Finding:
    return Finding(Position(cause.line, cause.column), (), f"is not YAML: {cause.message}")
