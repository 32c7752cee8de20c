"""Works out which strings an expression can give, from the files alone.

Only what paths and backend settings are usually made of is evaluated: templates, variables, locals, conditionals and
``format``. Every other part becomes :data:`UNKNOWN`.
"""

import re
from collections.abc import Collection, Iterator, Mapping
from itertools import islice, product

from sluiceway.adapters.opentofu.code.hcl import Expression, Quoted, tokens_of
from sluiceway.adapters.opentofu.code.modules import Module

UNKNOWN = "\0"
"""Stands in a string for a part that could not be worked out."""

_MAX_DEPTH = 16
_MAX_ALTERNATIVES = 64
_MAX_LENGTH = 4096
_BRACES = re.compile(r"[$%]\{|[{}]")
_FORMAT_VERB = re.compile(r"%[-+#0-9.]*+[a-z]")
_OPENING, _CLOSING = frozenset("([{"), frozenset(")]}")


class Scope:
    """Named expressions, such as ``var.region`` and ``local.prefix``. Each is evaluated at most once."""

    def __init__(self, names: Mapping[str, Expression]) -> None:
        self._names = names
        self._evaluated: dict[str, list[str]] = {}

    @classmethod
    def of(
        cls, module: Module, variables: Mapping[str, Expression], root: str = UNKNOWN
    ) -> "Scope":
        """Return the scope of a module. Paths count from its directory; ``root`` is that of the root module."""
        names = {f"var.{name}": value for name, value in variables.items()}
        for block in module.blocks("locals"):
            names |= {f"local.{name}": value for name, value in block.attributes.items()}
        return cls(
            names
            | {
                "path.module": (Quoted("."),),
                "path.root": (Quoted(root),),
                "path.cwd": (Quoted(root),),
            }
        )

    def string(self, expression: Expression) -> str | None:
        """Return the only string that an expression can give; None if that is not certain."""
        first, *others = self.strings(expression)
        return None if others or UNKNOWN in first else first

    def strings(self, expression: Expression, depth: int = 0) -> list[str]:
        """Return the strings that an expression can give, at least one."""
        if depth > _MAX_DEPTH or not expression:
            return [UNKNOWN]
        strings = list(islice(self._evaluate(expression, depth + 1), _MAX_ALTERNATIVES + 1))
        if len(strings) > _MAX_ALTERNATIVES or any(len(string) > _MAX_LENGTH for string in strings):
            return [UNKNOWN]
        return list(dict.fromkeys(strings))

    def entries(self, expression: Expression) -> dict[str, Expression]:
        """Return the entries of an object that is written out, or that a name refers to."""
        tokens = self._names.get(_name_of(expression), expression)
        signs = list(_outer_signs(tokens))
        if [sign for _, sign in signs] == ["{", "}"]:  # the tokens of a JSON file have no braces
            tokens = tokens[1:-1]
        # The tokens of JSON have no commas either, so an entry ends where the next key begins.
        starts = [index - 1 for index in _assignments(tokens)]
        values = (
            tokens[start + 2 : end]
            for start, end in zip(starts, [*starts[1:], len(tokens)], strict=False)
        )
        return {
            str(tokens[start]): split(value, ",")[0]
            for start, value in zip(starts, values, strict=False)
        }

    def _evaluate(self, tokens: Expression, depth: int) -> Iterator[str]:
        signs = list(_outer_signs(tokens))
        outline = [sign for _, sign in signs]
        if len(tokens) == 1 and isinstance(tokens[0], Quoted):
            yield from self._template(tokens[0], depth)
        elif "?" in outline:
            # Of `a ? b : c ? d : e`, the branches b, d and e.
            for part in split(tokens, ":"):
                yield from self.strings(split(part, "?")[-1], depth)
        elif outline == ["(", ")"] and len(tokens) == signs[1][0] + 1 and not signs[0][0]:
            yield from self.strings(tokens[1:-1], depth)
        elif outline == ["format", "(", ")"]:
            yield from self._format(split(tokens[2:-1], ","), depth)
        elif (name := _name_of(tokens)) in self._names:
            yield from self._named(name, depth)
        else:
            yield UNKNOWN
            yield from self._operands(tokens, depth)

    def _named(self, name: str, depth: int) -> list[str]:
        if name not in self._evaluated:
            self._evaluated[name] = [UNKNOWN]  # for a local that refers to itself
            self._evaluated[name] = self.strings(self._names[name], depth)
        return self._evaluated[name]

    def _operands(self, tokens: Expression, depth: int) -> Iterator[str]:
        """Yield the strings inside an expression that is not evaluated: an index or ``lookup`` picks one of them."""
        for index, token in enumerate(tokens):
            if isinstance(token, Quoted):
                yield from self._template(token, depth)
            elif (
                token in ("var", "local")
                and (name := _name_of(tokens[index : index + 3])) in self._names
            ):
                yield from self._named(name, depth)

    def _template(self, template: str, depth: int) -> Iterator[str]:
        parts = [
            self.strings(tuple(word for word in tokens_of(text) if word != "\n"), depth)
            if is_code
            else [text]
            for text, is_code in _template_parts(template)
        ]
        return map("".join, product(*parts))

    def _format(self, arguments: list[Expression], depth: int) -> Iterator[str]:
        for specification in self.strings(arguments[0], depth):
            first, *literals = _FORMAT_VERB.split(specification)
            parts = [[first]]
            for index, literal in enumerate(literals, 1):
                parts += [
                    self.strings(arguments[index] if index < len(arguments) else (), depth),
                    [literal],
                ]
            yield from map("".join, product(*parts))


def one_of(strings: Collection[str]) -> Expression:
    """Return an expression that can give each of ``strings``."""
    if len(strings) > _MAX_ALTERNATIVES:
        return (Quoted(UNKNOWN),)
    tokens = [token for string in strings for token in ("unknown", "?", Quoted(string), ":")]
    return tuple(tokens[:-1])


def split(tokens: Expression, separator: str) -> list[Expression]:
    """Split tokens at each ``separator`` outside of brackets."""
    cuts = [index for index, sign in _outer_signs(tokens) if sign == separator]
    return [
        tokens[start + 1 : end]
        for start, end in zip([-1, *cuts], [*cuts, len(tokens)], strict=True)
    ]


def calls(tokens: Expression, function: str) -> Iterator[list[Expression]]:
    """Yield the arguments of each call of ``function`` that is not inside another call of it."""
    start, depth = None, 0
    for index, token in enumerate(tokens):
        if isinstance(token, Quoted):
            continue
        if start is None and tokens[index - 1 : index + 1] == (function, "("):
            start, depth = index + 1, 1
        elif start is not None and not (depth := depth + (token in _OPENING) - (token in _CLOSING)):
            yield split(tokens[start:index], ",")
            start = None


def _name_of(tokens: Expression) -> str:
    return "" if any(isinstance(token, Quoted) for token in tokens) else "".join(tokens)


def _outer_signs(tokens: Expression) -> Iterator[tuple[int, str]]:
    """Yield the words and signs outside of brackets with their indexes, the outermost brackets included."""
    depth = 0
    for index, token in enumerate(tokens):
        if not isinstance(token, Quoted):
            depth -= token in _CLOSING
            if depth <= 0:
                yield index, token
            depth += token in _OPENING


def _assignments(tokens: Expression) -> Iterator[int]:
    """Yield the index of each ``=`` or ``:`` that follows a key, and is no part of a comparison or conditional."""
    signs = dict(_outer_signs(tokens))
    open_conditionals = 0
    for index, sign in signs.items():
        if sign == "?":
            open_conditionals += 1
        elif sign == ":" and open_conditionals:
            open_conditionals -= 1
        elif (
            sign in ("=", ":")
            and index
            and {signs.get(index - 1), signs.get(index + 1)}.isdisjoint("=!<>")
        ):
            yield index


def _template_parts(template: str) -> Iterator[tuple[str, bool]]:
    """Yield the literal parts and the code of the interpolations. From a directive such as ``%{ if }`` on, no code."""
    start = depth = 0
    for brace in _BRACES.finditer(template):
        if depth:
            depth += -1 if brace[0] == "}" else 1
            if not depth:
                yield template[start : brace.start()].strip("~"), True
                start = brace.end()
        elif brace[0] in ("${", "%{"):
            yield template[start : brace.start()], False
            if brace[0] == "%{":
                yield "", True
                return
            start, depth = brace.end(), 1
    yield ("", True) if depth else (template[start:], False)
