"""Parses YAML into plain data with the position of each key, so that problems can name their line.

The nodes are built from libyaml's events in one pass. Depth and size are limited, so a hostile file
can't use much time or memory. Scalars follow YAML 1.2, as editors do: ``no``, ``on`` and dates are
strings. PyYAML's own loader follows YAML 1.1.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple

import yaml

from sluiceway.model.paths import Path, Segment, write_path
from sluiceway.model.stacks import Problem
from sluiceway.yaml_errors import Cause, explain_yaml_error, find_fake_space

MAX_DEPTH = 32
MAX_NODES = 200_000
"""Counted with every alias expanded."""
MAX_PRINTED_LENGTH = 200
_MAX_COMPARED_LENGTH = 40
_MAX_INTEGER_DIGITS = 20

# The scalars of YAML 1.2's core schema.
_NULLS = {"", "~", "null", "Null", "NULL"}
_TRUES = {"true", "True", "TRUE"}
_FALSES = {"false", "False", "FALSE"}
_DECIMAL = re.compile(r"[-+]?[0-9]+")
_OCTAL_OR_HEX = re.compile(r"0o[0-7]+|0x[0-9a-fA-F]+")
_FLOAT = re.compile(
    r"""
      [-+]? (?: \.[0-9]+ | [0-9]+ (?:\.[0-9]*)? ) (?: [eE][-+]?[0-9]+ )?
    | [-+]? \. (?: inf | Inf | INF )
    | \. (?: nan | NaN | NAN )
    """,
    re.VERBOSE,
)

_EMPTY_CONFIG = "is empty: write at least `stacks: []`, or remove the file"


class Position(NamedTuple):
    """A line and column, both counted from 1. Line 0 means the whole file."""

    line: int
    column: int


WHOLE_FILE = Position(0, 0)


class Finding(NamedTuple):
    """A problem with the key or item at ``path``."""

    position: Position
    path: Path
    problem: str
    file: str | None = None
    """Set, together with ``line``, if the problem is in another file that the key refers to."""
    line: int = 0
    exceeds_limit: bool = False
    """True if the file is too large for our parser. It may still be valid YAML."""
    tag: str = ""
    """Set if the problem is that the node has this tag."""


@dataclass(slots=True)
class Node:
    """A mapping, list or scalar."""

    data: Any
    """The value as plain Python data."""
    position: Position
    source: str = ""
    """The text of a scalar, before it was converted."""
    children: dict[Segment, "Node"] = field(default_factory=dict)
    child_positions: dict[Segment, Position] = field(default_factory=dict)
    """The position of each key or list item."""
    size: int = 1
    """The number of nodes in this tree, with aliases expanded."""
    variable: str = ""
    """The name of the variable that this node is the value of, if it replaced ``${NAME}``."""

    @property
    def is_scalar(self) -> bool:
        return not isinstance(self.data, (dict, list))

    def with_children(self, changes: Mapping[Segment, "Node | None"]) -> "Node":
        """Return a copy of a mapping with some keys replaced or added. None removes a key."""
        merged = {**self.children, **changes}
        children = {key: child for key, child in merged.items() if child is not None}
        positions = {
            key: self.child_positions.get(key, child.position) for key, child in children.items()
        }
        data = {key: child.data for key, child in children.items()}
        return Node(data, self.position, children=children, child_positions=positions)


def parse(text: str, empty: str = _EMPTY_CONFIG) -> tuple[Node | None, list[Finding]]:
    """Return the root of the only document in ``text``, and all problems of its YAML.

    The root is None if parsing had to stop. ``empty`` is the message for a file without content.
    """
    if cause := find_fake_space(text):
        return None, [_syntax_finding(cause)]

    findings: list[Finding] = []
    try:
        return _TreeBuilder(text, findings).build_document(empty), findings
    except _ParsingStopped as error:
        findings.append(error.finding)
    except yaml.YAMLError as error:
        findings.append(_syntax_finding(explain_yaml_error(text, error)))
    return None, findings


def parse_scalar(source: str) -> Any:
    """Return the value of an unquoted scalar.

    A very long integer becomes a float. It is cheap to convert, and no integer key accepts it.
    """
    if source in _NULLS:
        return None
    if source in _TRUES:
        return True
    if source in _FALSES:
        return False
    if _DECIMAL.fullmatch(source):
        return int(source) if len(source) <= _MAX_INTEGER_DIGITS else float(source)
    if _OCTAL_OR_HEX.fullmatch(source):
        return int(source, 0) if len(source) <= _MAX_INTEGER_DIGITS else float("inf")
    if _FLOAT.fullmatch(source):
        return float(source.lower().replace(".inf", "inf").replace(".nan", "nan"))
    return source


def find_node(root: Node, path: Path) -> Node | None:
    node = root
    for segment in path:
        if segment not in node.children:
            return None
        node = node.children[segment]
    return node


def find_position(root: Node, path: Path) -> Position:
    """Return the position of the key or item at ``path``, or of its nearest existing parent."""
    node = root
    position = root.position
    for segment in path:
        if segment not in node.children:
            break
        position = node.child_positions[segment]
        node = node.children[segment]
    return position


def to_problems(findings: list[Finding], file: str) -> tuple[Problem, ...]:
    """Convert the findings of ``file`` to problems, sorted by position."""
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
    """Escape control characters and shorten ``text``, so that a message can quote it."""
    escaped = "".join(
        char if char.isprintable() else char.encode("unicode_escape").decode("ascii")
        for char in text
    )
    if len(escaped) > MAX_PRINTED_LENGTH:
        return f"{escaped[: MAX_PRINTED_LENGTH - 1]}…"
    return escaped


def suggest_name(typo: str, known_names: list[str]) -> str | None:
    """Return the known name that ``typo`` most likely means, or None."""
    from difflib import get_close_matches  # noqa: PLC0415 - only an invalid file needs it

    # If two names differ only in case, the first one wins.
    names_by_lowercase = {name.lower(): name for name in reversed(known_names)}
    normalized = typo[:_MAX_COMPARED_LENGTH].lower().replace("_", "").replace("-", "")
    matches = get_close_matches(normalized, names_by_lowercase, n=1)
    return names_by_lowercase[matches[0]] if matches else None


class _ParsingStopped(Exception):
    """The rest of the document can't be parsed."""

    def __init__(self, finding: Finding) -> None:
        super().__init__(finding.problem)
        self.finding = finding


class _TreeBuilder:
    """Builds nodes from parser events. Problems that don't stop it are added to ``findings``."""

    def __init__(self, text: str, findings: list[Finding]) -> None:
        self._loader = yaml.CSafeLoader(text)
        self._findings = findings
        # An anchor maps to None while its node is still being built.
        self._anchors: dict[str, Node | None] = {}

    def build_document(self, empty_message: str) -> Node:
        empty = Finding(Position(1, 1), (), empty_message)
        self._next_event()  # The start of the stream.
        if self._loader.check_event(yaml.StreamEndEvent):
            raise _ParsingStopped(empty)

        self._next_event()  # The start of the document.
        root = self._build_node((), depth=0)
        if root.data is None:
            raise _ParsingStopped(empty)

        self._next_event()  # The end of the document.
        if not self._loader.check_event(yaml.StreamEndEvent):
            self._report(
                _start(self._next_event()), (), "contains a second YAML document: keep only one"
            )
        return root

    def _build_node(self, path: Path, depth: int) -> Node:
        event = self._next_event()
        if isinstance(event, yaml.AliasEvent):
            return self._resolve_alias(event, path)

        if event.tag is not None:
            problem = f"has the tag `{printable(event.tag)}`, but tags are not supported: remove it"
            self._findings.append(Finding(_start(event), path, problem, tag=event.tag))

        if event.anchor is not None:
            self._anchors[event.anchor] = None
        node = self._build_value(event, path, depth)
        if event.anchor is not None:
            self._anchors[event.anchor] = node
        return node

    def _resolve_alias(self, event: Any, path: Path) -> Node:
        node = self._anchors.get(event.anchor)
        if node is not None:
            return node

        if event.anchor in self._anchors:
            mistake = "is inside its own anchor"
        else:
            mistake = "has no anchor above it"
        problem = f"the alias `*{printable(event.anchor)}` {mistake}: write the value out"
        raise _ParsingStopped(Finding(_start(event), path, problem))

    def _build_value(self, event: Any, path: Path, depth: int) -> Node:
        start = _start(event)
        if isinstance(event, yaml.ScalarEvent):
            data = parse_scalar(event.value) if _is_unquoted(event) else event.value
            return Node(data, start, source=event.value)

        if depth == MAX_DEPTH:
            problem = f"is nested more than {MAX_DEPTH} levels deep: reduce the nesting"
            raise _ParsingStopped(Finding(start, path, problem, exceeds_limit=True))
        if isinstance(event, yaml.SequenceStartEvent):
            return self._build_list(start, path, depth + 1)
        return self._build_mapping(start, path, depth + 1)

    def _build_list(self, start: Position, path: Path, depth: int) -> Node:
        node = Node([], start)
        while not self._loader.check_event(yaml.SequenceEndEvent):
            index = len(node.data)
            position = _start(self._loader.peek_event())
            item = self._build_node((*path, index), depth)
            _add_child(node, index, position, item)
            node.data.append(item.data)
        self._next_event()  # The end of the list.
        return node

    def _build_mapping(self, start: Position, path: Path, depth: int) -> Node:
        node = Node({}, start)
        merge_sources: list[Node] = []
        while not self._loader.check_event(yaml.MappingEndEvent):
            key_event = self._loader.peek_event()
            position = _start(key_event)
            key = self._build_node(path, depth)
            value_path = (*path, key.source)
            value = self._build_node(value_path, depth)

            if not key.is_scalar:
                self._report(position, path, "has a key that is a list or a mapping, expected text")
            elif _is_merge_key(key_event):
                merge_sources += self._list_merge_sources(position, value_path, value)
            elif key.source in node.children:
                line = node.child_positions[key.source].line
                self._report(position, value_path, f"appears twice, first on line {line}: keep one")
            else:
                _add_child(node, key.source, position, value)
        self._next_event()  # The end of the mapping.

        for source in merge_sources:
            _merge_missing_keys(node, source)
        node.data = {name: child.data for name, child in node.children.items()}
        return node

    def _list_merge_sources(self, position: Position, path: Path, value: Node) -> list[Node]:
        """Return the mappings in the value of a ``<<`` key."""
        sources = list(value.children.values()) if isinstance(value.data, list) else [value]
        if all(isinstance(source.data, dict) for source in sources):
            return sources
        self._report(position, path, "expected a mapping, or a list of mappings, to merge")
        return []

    def _next_event(self) -> Any:
        return self._loader.get_event()

    def _report(self, position: Position, path: Path, problem: str) -> None:
        self._findings.append(Finding(position, path, problem))


def _add_child(node: Node, segment: Segment, position: Position, child: Node) -> None:
    _add_size(node, child)
    node.children[segment] = child
    node.child_positions[segment] = position


def _merge_missing_keys(node: Node, source: Node) -> None:
    _add_size(node, source)
    for name, child in source.children.items():
        if name not in node.children:
            node.children[name] = child
            node.child_positions[name] = source.child_positions[name]


def _add_size(node: Node, child: Node) -> None:
    node.size += child.size
    if node.size > MAX_NODES:
        problem = f"has more than {MAX_NODES:,} values when its aliases are expanded: use fewer"
        raise _ParsingStopped(Finding(node.position, (), problem, exceeds_limit=True))


def _is_merge_key(event: Any) -> bool:
    return isinstance(event, yaml.ScalarEvent) and event.value == "<<" and _is_unquoted(event)


def _is_unquoted(event: Any) -> bool:
    """Return whether a scalar has neither quotes nor a tag, so that its type has to be inferred."""
    return bool(event.implicit[0]) and event.tag is None


def _start(event: Any) -> Position:
    return Position(event.start_mark.line + 1, event.start_mark.column + 1)


def _syntax_finding(cause: Cause) -> Finding:
    return Finding(Position(cause.line, cause.column), (), f"is not YAML: {cause.message}")
