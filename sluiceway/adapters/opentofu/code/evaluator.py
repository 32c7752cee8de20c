"""Evaluates an expression to strings, using only the variables and locals of one module.

This answers "what is this module source, path or backend setting?" before the tool has run. It
supports what such values usually consist of: templates, variables, locals, conditionals and
``format``. Any other part becomes ``UNKNOWN``, so a caller can see whether a result is certain.

``possible_strings`` answers another question for the seal: which strings can appear anywhere inside
a value. It looks into collections and across modules, and never claims to be exact.
"""

import re
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from itertools import islice, pairwise, product
from typing import Self

from sluiceway.adapters.opentofu.code.hcl import (
    CLOSING_BRACKETS,
    OPENING_BRACKETS,
    Expression,
    Quoted,
    is_single_string,
    tokenize,
)
from sluiceway.adapters.opentofu.code.modules import Module

UNKNOWN = "\0"
"""Marks a part of a string that could not be evaluated."""

# An expression that exceeds one of these limits is unknown.
_MAX_DEPTH = 16
_MAX_ALTERNATIVES = 64
_MAX_LENGTH = 4096

_TEMPLATE_BRACE = re.compile(r"[$%]\{|[{}]")
_FORMAT_VERB = re.compile(r"%[-+#0-9.]*+[a-z]")
_COMPARISON_SIGNS = frozenset("=!<>")


class Evaluator:
    """Evaluates expressions. ``definitions`` has the values of names such as ``var.region``.

    ``call`` returns the result of a function for some arguments, or ``UNKNOWN``.
    """

    def __init__(
        self,
        definitions: Mapping[str, Expression],
        call: Callable[[str, Sequence[str]], str] | None = None,
    ) -> None:
        self._call = call
        self._definitions = definitions
        self._strings_by_name: dict[str, list[str]] = {}

    @classmethod
    def for_module(
        cls, module: Module, variables: Mapping[str, Expression], root_path: str
    ) -> Self:
        """Return an evaluator whose paths are relative to the module's directory.

        ``root_path`` is the path from there to the root module.
        """
        definitions = collect_definitions(module, variables)
        definitions["path.module"] = (Quoted("."),)
        definitions["path.root"] = (Quoted(root_path),)
        definitions["path.cwd"] = (Quoted(root_path),)
        return cls(definitions)

    def evaluate(self, expression: Expression, depth: int = 0) -> list[str]:
        """Return the strings that an expression can evaluate to. There is at least one."""
        if depth > _MAX_DEPTH or not expression:
            return [UNKNOWN]

        alternatives = self._iter_alternatives(expression, depth + 1)
        strings = list(islice(alternatives, _MAX_ALTERNATIVES + 1))
        if len(strings) > _MAX_ALTERNATIVES or any(len(text) > _MAX_LENGTH for text in strings):
            return [UNKNOWN]
        return list(dict.fromkeys(strings))

    def evaluate_exactly(self, expression: Expression) -> str | None:
        """Return the only string that an expression can evaluate to, or None if it is uncertain."""
        strings = self.evaluate(expression)
        if len(strings) > 1 or UNKNOWN in strings[0]:
            return None
        return strings[0]

    def read_object(self, expression: Expression) -> dict[str, Expression]:
        """Return the entries of an object literal, or of the one that a name is defined as."""
        tokens = self._definitions.get(_as_name(expression), expression)
        if _outline(tokens) == ["{", "}"]:
            tokens = tokens[1:-1]

        # An entry ends at a comma, or at the next key if the comma is missing.
        key_indexes = [index - 1 for index in _find_assignments(tokens)]
        entries = {}
        for key_index, end in pairwise([*key_indexes, len(tokens)]):
            value = tokens[key_index + 2 : end]
            entries[str(tokens[key_index])] = _split(value, ",")[0]
        return entries

    def _iter_alternatives(self, tokens: Expression, depth: int) -> Iterator[str]:
        outline = _outline(tokens)
        name = _as_name(tokens)
        if is_single_string(tokens):
            yield from self._expand_template(tokens[0], depth)
        elif "?" in outline:
            # The branches of `a ? b : c ? d : e` are b, d and e.
            for part in _split(tokens, ":"):
                branch = _split(part, "?")[-1]
                yield from self.evaluate(branch, depth)
        elif _is_parenthesized(tokens):
            yield from self.evaluate(tokens[1:-1], depth)
        elif outline == ["format", "(", ")"]:
            yield from self._expand_format(_split(tokens[2:-1], ","), depth)
        elif self._call and outline[1:] == ["(", ")"]:
            arguments = [self.evaluate(item, depth) for item in _split(tokens[2:-1], ",") if item]
            yield from (self._call(tokens[0], values) for values in product(*arguments))
        elif name in self._definitions:
            yield from self._evaluate_name(name, depth)
        else:
            yield UNKNOWN
            yield from self._iter_operands(tokens, depth)

    def _evaluate_name(self, name: str, depth: int) -> list[str]:
        if name not in self._strings_by_name:
            # A local that refers to itself finds this placeholder.
            self._strings_by_name[name] = [UNKNOWN]
            self._strings_by_name[name] = self.evaluate(self._definitions[name], depth)
        return self._strings_by_name[name]

    def _iter_operands(self, tokens: Expression, depth: int) -> Iterator[str]:
        """Yield the strings in an unsupported expression. An index or ``lookup`` may pick one."""
        for index, token in enumerate(tokens):
            if isinstance(token, Quoted):
                yield from self._expand_template(token, depth)
            elif token in ("var", "local"):
                name = _as_name(tokens[index : index + 3])
                if name in self._definitions:
                    yield from self._evaluate_name(name, depth)

    def _expand_template(self, template: str, depth: int) -> Iterator[str]:
        parts = []
        for text, is_code in _split_template(template):
            if is_code:
                expression = tuple(word for word in tokenize(text) if word != "\n")
                parts.append(self.evaluate(expression, depth))
            else:
                parts.append([text])
        return map("".join, product(*parts))

    def _expand_format(self, arguments: list[Expression], depth: int) -> Iterator[str]:
        for format_string in self.evaluate(arguments[0], depth):
            prefix, *literals = _FORMAT_VERB.split(format_string)
            parts = [[prefix]]
            for position, literal in enumerate(literals, start=1):
                argument = arguments[position] if position < len(arguments) else ()
                parts.append(self.evaluate(argument, depth))
                parts.append([literal])
            yield from map("".join, product(*parts))


def collect_definitions(
    module: Module, variables: Mapping[str, Expression]
) -> dict[str, Expression]:
    """Return ``variables`` and the module's locals under the names by which code refers to them."""
    definitions = {f"var.{name}": value for name, value in variables.items()}
    for block in module.blocks("locals"):
        for name, value in block.attributes.items():
            definitions[f"local.{name}"] = value
    return definitions


def build_choice(strings: Collection[str]) -> Expression:
    """Return a chain of conditionals that can evaluate to each of ``strings``."""
    if len(strings) > _MAX_ALTERNATIVES:
        return (Quoted(UNKNOWN),)

    tokens: list[str] = []
    for string in strings:
        if tokens:
            tokens.append(":")
        tokens += ["unknown", "?", Quoted(string)]
    return tuple(tokens)


def find_calls(tokens: Expression, function: str) -> Iterator[list[Expression]]:
    """Yield the arguments of each call of ``function`` that is not inside another call of it."""
    arguments_start = 0
    depth = 0
    for index, token in enumerate(tokens):
        if isinstance(token, Quoted):
            continue

        if depth == 0:
            if index > 0 and (tokens[index - 1], token) == (function, "("):
                arguments_start = index + 1
                depth = 1
        elif token in OPENING_BRACKETS:
            depth += 1
        elif token in CLOSING_BRACKETS:
            depth -= 1
            if depth == 0:
                yield _split(tokens[arguments_start:index], ",")


def find_calls_at_any_depth(tokens: Expression, function: str) -> Iterator[list[Expression]]:
    """Like ``find_calls``, but also look inside templates."""
    pending = [(tokens, 0)]
    while pending:
        expression, depth = pending.pop()
        yield from find_calls(expression, function)
        if depth < _MAX_DEPTH:
            templates = [token for token in expression if isinstance(token, Quoted)]
            pending += [(_tokenize_code(text), depth + 1) for text in templates if function in text]


def _tokenize_code(template: Quoted) -> Expression:
    """Return the tokens of all interpolations and directives, even of those after a directive."""
    tokens: list[str] = []
    start = depth = 0
    for brace in _TEMPLATE_BRACE.finditer(template):
        if depth > 0:
            depth += -1 if brace[0] == "}" else 1
            if depth == 0:
                tokens += tokenize(template[start : brace.start()])
        elif brace[0] in ("${", "%{"):
            start, depth = brace.end(), 1
    return tuple(token for token in tokens if token != "\n")  # noqa: S105 - no password


def split_list(tokens: Expression) -> list[Expression] | None:
    """Return the items of a list literal, or None for any other expression."""
    if _outer_symbols(tokens) != {0: "[", len(tokens) - 1: "]"} or tokens[1] == "for":
        return None
    return [item for item in _split(tokens[1:-1], ",") if item]


def _as_name(tokens: Expression) -> str:
    """Join tokens to a name such as ``var.region``. Return ``""`` if one of them is a string."""
    if any(isinstance(token, Quoted) for token in tokens):
        return ""
    return "".join(tokens)


def _outer_symbols(tokens: Expression) -> dict[int, str]:
    """Return the outermost brackets, and the words and signs outside them, by index."""
    symbols = {}
    depth = 0
    for index, token in enumerate(tokens):
        if isinstance(token, Quoted):
            continue
        if token in CLOSING_BRACKETS:
            depth -= 1
        if depth <= 0:
            symbols[index] = token
        if token in OPENING_BRACKETS:
            depth += 1
    return symbols


def _outline(tokens: Expression) -> list[str]:
    return list(_outer_symbols(tokens).values())


def _is_parenthesized(tokens: Expression) -> bool:
    return _outer_symbols(tokens) == {0: "(", len(tokens) - 1: ")"}


def _split(tokens: Expression, separator: str) -> list[Expression]:
    """Split tokens at each ``separator`` that is outside brackets."""
    parts = []
    start = 0
    for index, symbol in _outer_symbols(tokens).items():
        if symbol == separator:
            parts.append(tokens[start:index])
            start = index + 1
    parts.append(tokens[start:])
    return parts


def _find_assignments(tokens: Expression) -> Iterator[int]:
    """Yield the index of each ``=`` or ``:`` that follows the key of an object's entry."""
    symbols = _outer_symbols(tokens)
    open_conditionals = 0
    for index, symbol in symbols.items():
        if symbol == "?":
            open_conditionals += 1
        elif symbol == ":" and open_conditionals:
            open_conditionals -= 1
        elif symbol in ("=", ":") and index > 0:
            neighbours = (symbols.get(index - 1), symbols.get(index + 1))
            if _COMPARISON_SIGNS.isdisjoint(neighbours):
                yield index


def _split_template(template: str) -> Iterator[tuple[str, bool]]:
    """Yield each part of a template, and whether it is the code of an interpolation.

    Everything from a directive such as ``%{ if }`` on, and an unclosed interpolation, is yielded as
    empty code, which evaluates to ``UNKNOWN``.
    """
    start = 0
    depth = 0
    for brace in _TEMPLATE_BRACE.finditer(template):
        if depth > 0:
            depth += -1 if brace[0] == "}" else 1
            if depth == 0:
                yield template[start : brace.start()].strip("~"), True
                start = brace.end()
        elif brace[0] == "${":
            yield template[start : brace.start()], False
            start = brace.end()
            depth = 1
        elif brace[0] == "%{":
            yield template[start : brace.start()], False
            yield "", True
            return

    if depth > 0:
        yield "", True
    else:
        yield template[start:], False
