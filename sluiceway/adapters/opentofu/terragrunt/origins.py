"""Finds what a value of a unit may come from, by following its references through the files.

``render`` prints the values that a unit has for the command ``render``. It can't be asked about
``apply``, and a ``run`` would start the hooks. So a value that depends on the command is covered by
its origins. Locals are matched by name alone: if in doubt, an expression is an origin.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from fnmatch import fnmatchcase
from pathlib import Path

from sluiceway.adapters.opentofu.code import hcl
from sluiceway.adapters.opentofu.code.configuration import attribute_path, read_steps
from sluiceway.adapters.opentofu.code.evaluator import UNKNOWN
from sluiceway.adapters.opentofu.code.hcl import Expression
from sluiceway.adapters.opentofu.terragrunt.files import (
    COMMAND_FUNCTIONS,
    Term,
    UnitFiles,
    find_nested_calls,
)

_LOCAL_WORDS = ("local", "locals")
# Through these, one file can take a value from another, as in `include.root.inputs.name`.
_EXPOSED_PARTS = ("inputs", "feature", "remote_state", "generate", "terraform")


@dataclass(frozen=True, slots=True)
class Origins:
    """Some expressions, and all that they refer to."""

    terms: tuple[Term, ...]
    words: frozenset[str]
    """The names of functions and roots in them, such as ``get_env`` and ``dependency``."""

    @property
    def depends_on_command(self) -> bool:
        return not self.words.isdisjoint(COMMAND_FUNCTIONS)

    def select_variables(self, environment: Mapping[str, str]) -> dict[str, str]:
        """Return the environment variables that they may read."""
        patterns = {"TG_FEATURE"} if "feature" in self.words else set()
        for file, expression in self.terms:
            for arguments in find_nested_calls(expression, "get_env"):
                patterns.update(name.replace(UNKNOWN, "*") for name in file.evaluate(arguments[0]))
        return {
            name: value
            for name, value in environment.items()
            if any(fnmatchcase(name, pattern) for pattern in patterns)
        }

    def list_data_files(self) -> Iterator[Path]:
        for file, expression in self.terms:
            yield from file.list_data_files(expression)


def trace(files: UnitFiles, terms: Iterable[Term]) -> Origins:
    reached = list(terms)
    words: set[str] = set()
    followed: set[tuple[str, ...]] = set()
    # The list grows while it is read.
    for _, expression in reached:
        for word, path in list_references(expression):
            words.add(word)
            target = ("locals", *path[:1]) if word in _LOCAL_WORDS else (word,)
            if target[0] in ("locals", *_EXPOSED_PARTS) and target not in followed:
                followed.add(target)
                reached += _list_definitions(files, *target)
    return Origins(tuple(reached), frozenset(words))


def list_references(expression: Expression) -> Iterator[tuple[str, tuple[str, ...]]]:
    """Yield each word. One that starts a reference to a local or an output has its names."""
    tokens = hcl.flatten(expression)
    closing = hcl.match_brackets(tokens)
    for index, token in enumerate(tokens):
        if token.kind == "word" and token.text in ("dependency", *_LOCAL_WORDS):
            steps = read_steps(tokens, index + 1, closing)
            yield token.text, attribute_path(steps, has_instances=False)
        elif token.kind == "word":
            yield token.text, ()
        elif token.text in ("locals", *_EXPOSED_PARTS) and tokens[index - 2] == ("open", "["):
            # As in `include.root["locals"]`.
            yield token.text, ()


def _list_definitions(files: UnitFiles, part: str, wanted_name: str = "") -> Iterator[Term]:
    for file in files.all_files:
        if part in file.body.attributes:
            yield file, file.body.attributes[part]
        for block in file.body.blocks_of_type(part):
            for name, expression in block.all_attributes():
                if wanted_name in ("", name):
                    yield file, expression
