"""Replaces ``${NAME}`` in the strings of an entry.

``$${`` is a literal ``${``. Nothing else is special, and a variable's value is never searched for
further variables.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Annotated, NamedTuple

from sluiceway.adapters.options import Text
from sluiceway.config.document import Node, printable, suggest_name
from sluiceway.model.paths import Path, Segment

NAME = r"[A-Za-z_][A-Za-z0-9_-]*"
MAX_EXPANDED_SIZE = 2_000_000
"""The most values in all entries together. A long string counts as several values."""

_CHARACTERS_PER_VALUE = 32
_MAX_LISTED_NAMES = 12
_BUILT_IN_NAMES = ("target", "dir")
_SPECIAL = re.compile(rf"(?P<escape>\$\$\{{)|\$\{{(?:(?P<name>{NAME})\}})?")
_ESCAPE_HINT = "For a literal `${`, write `$${`"


def _check_variable_name(name: str) -> str:
    if name in _BUILT_IN_NAMES:
        raise ValueError("is set by Sluiceway: give the variable another name")
    if not re.fullmatch(NAME, name):
        raise ValueError("expected a name of letters, digits, `_` and `-`, with a letter first")
    return name


VariableName = Annotated[str, Text(_check_variable_name, f"(?!(?:target|dir)$){NAME}")]


class Reference(NamedTuple):
    """``${name}`` in a string."""

    name: str


class TooLarge(Exception):
    """The expanded entries exceed ``MAX_EXPANDED_SIZE``."""


@dataclass(slots=True)
class Budget:
    """Limits the size of the expansion, which is the product of several parts of the file."""

    remaining: int = MAX_EXPANDED_SIZE

    def spend(self, text: str) -> None:
        self.remaining -= 1 + len(text) // _CHARACTERS_PER_VALUE
        if self.remaining < 0:
            raise TooLarge

    def spend_tree(self, node: Node) -> None:
        self.spend(node.source)
        for segment, child in node.children.items():
            self.spend(str(segment))
            self.spend_tree(child)


def parse_template(text: str) -> list[str | Reference]:
    """Split ``text`` into literal pieces and references. Raise ``ValueError`` for the user."""
    pieces: list[str | Reference] = []
    position = 0
    for match in _SPECIAL.finditer(text):
        pieces.append(text[position : match.start()])
        position = match.end()
        if match["escape"]:
            pieces.append("${")
        elif match["name"]:
            pieces.append(Reference(match["name"]))
        else:
            raise ValueError(
                "has a `${` without a name and `}` after it. There are no defaults, conditions or "
                f"functions. {_ESCAPE_HINT}"
            )
    pieces.append(text[position:])
    return [piece for piece in pieces if piece]


class Substitution:
    """Replaces the variables of one stack. What it can't replace goes into ``problems``."""

    def __init__(self, variables: Mapping[Segment, Node], budget: Budget) -> None:
        self._variables = variables
        self._budget = budget
        self.problems: dict[Path, str] = {}

    def apply(self, node: Node, path: Path = ()) -> Node:
        """Return ``node`` with its strings and keys replaced. It keeps their positions."""
        self._budget.spend(node.source)
        if not node.is_scalar:
            return self._apply_to_children(node, path)
        if not isinstance(node.data, str) or "${" not in node.data:
            return node

        try:
            pieces = parse_template(node.data)
            if len(pieces) == 1 and isinstance(pieces[0], Reference):
                return replace(self._look_up(pieces[0].name), variable=pieces[0].name)
            text = self._join(pieces)
        except ValueError as error:
            self.problems[path] = str(error)
            return node
        return Node(text, node.position, source=text)

    def _apply_to_children(self, node: Node, path: Path) -> Node:
        copy = Node(None, node.position)
        for segment, child in node.children.items():
            child_path = (*path, segment)
            key = self._apply_to_key(segment, child_path)
            if key in copy.children:
                self.problems[child_path] = "becomes the same key as an earlier one: keep one"
            copy.children[key] = self.apply(child, child_path)
            copy.child_positions[key] = node.child_positions[segment]

        data = {key: child.data for key, child in copy.children.items()}
        copy.data = list(data.values()) if isinstance(node.data, list) else data
        return copy

    def _apply_to_key(self, key: Segment, path: Path) -> Segment:
        self._budget.spend(str(key))
        if isinstance(key, int) or "${" not in key:
            return key
        try:
            return self._join(parse_template(key))
        except ValueError as error:
            self.problems[path] = str(error)
            return key

    def _join(self, pieces: list[str | Reference]) -> str:
        texts = []
        for piece in pieces:
            if isinstance(piece, str):
                texts.append(piece)
                continue

            value = self._look_up(piece.name)
            if not value.is_scalar or value.data is None:
                raise ValueError(
                    f"`${{{piece.name}}}` is part of a longer text, but its value on line "
                    f"{value.position.line} is not text, a number, true or false"
                )
            # The source keeps the spelling of a number, such as the version 1.10.
            texts.append(value.source)
        return "".join(texts)

    def _look_up(self, name: str) -> Node:
        if name not in self._variables:
            raise ValueError(self._describe_unknown_name(name))
        self._budget.spend_tree(self._variables[name])
        return self._variables[name]

    def _describe_unknown_name(self, name: str) -> str:
        reference = f"`${{{printable(name)}}}`"
        if name == "dir":
            return f"{reference} is the last segment of `path`, so it has no value in it or for `.`"
        if "target" not in self._variables:
            return f"{reference} is unknown, because the entry has no `targets`. {_ESCAPE_HINT}"

        known_names = [str(known_name) for known_name in self._variables][:_MAX_LISTED_NAMES]
        target = printable(self._variables["target"].source)
        problem = f"{reference} is not a variable of the target `{target}`"
        if suggestion := suggest_name(name, known_names):
            return f"{problem}; did you mean `{printable(suggestion)}`?"
        return f"{problem}: add it to its `vars`. {_ESCAPE_HINT}"
