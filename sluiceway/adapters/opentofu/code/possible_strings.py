"""Works out which strings an expression can give, as far as that is needed to find the files that it names.

The answer is a superset. A part that can't be worked out is ``UNKNOWN``, which stands for any characters.
"""

import os
import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import product
from math import prod

from sluiceway.adapters.opentofu.code import hcl
from sluiceway.adapters.opentofu.code.configuration import (
    Configuration,
    Node,
    starts_reference,
    steps_at,
)
from sluiceway.adapters.opentofu.code.hcl import Expression
from sluiceway.adapters.opentofu.code.lexer import TEXT_KINDS, Token, starts_template, text_value

UNKNOWN = "\0"

_MOST = 256
"""How many strings one template is expanded to. Beyond that its interpolations are unknown."""
_LONGEST = 1024
"""How long an interpolated string may be."""
_DEEPEST = 24
"""How many references and templates are followed, one inside the other."""

_FORMAT_ARGUMENTS = 8
"""How many arguments of ``format`` are put into its string."""

_SELECTING = frozenset(
    """abspath coalesce coalescelist compact concat distinct element flatten keys lookup merge nonsensitive one
    pathexpand reverse sensitive setsubtract setunion slice sort tolist tomap toset tostring try values zipmap
    optional object map list set tuple""".split()  # noqa: SIM905 - a paragraph of names
)
"""Functions that return some of the strings that they are given, and the constructors of types."""
_TESTING = frozenset(
    {"alltrue", "anytrue", "can", "contains", "endswith", "fileexists", "startswith"}
)
_KEYWORDS = frozenset({"for", "in", "if", "null", "string", "number", "bool", "any"})
_ARITHMETIC = frozenset("+-*/%")
_FILE_FUNCTION = re.compile(r"templatefile|file(?:exists|set|md5|(?:base64)?(?:sha[0-9]+)?)")
_FORMAT_VERB = re.compile(r"(%[^A-Za-z%]*+[A-Za-z%]?)")
_GLOB = re.compile(r"\*\*/|[*?]+|\[[^\]]*+\]|\{[^}]*+\}")


class PossibleStrings:
    """The strings of a stack's code. ``variables`` has those in the value of each variable of the root module.

    Paths are relative to the root module, as the tools have them.
    """

    def __init__(
        self, configuration: Configuration, variables: Mapping[str, set[str]], workspace: str
    ) -> None:
        self.configuration, self.variables, self.workspace = configuration, variables, workspace
        self._by_node: dict[Node, set[str]] = {}

    def templates(self, node: Node, expression: Expression) -> Iterator[str]:
        """Yield what each string in an expression of ``node`` can be."""
        reader = _Reader(self, node, expression, depth=0)
        for index, token in enumerate(reader.tokens):
            if starts_template(token):
                yield from reader.template(index)

    def files_read(self, node: Node, expression: Expression, only: str = "") -> Iterator[str]:
        """Yield each path that ``file()`` and its relatives can be called with, or ``only`` one of them."""
        reader = _Reader(self, node, expression, depth=0)
        for index, token in enumerate(reader.tokens):
            if (
                reader.is_call(index)
                and _FILE_FUNCTION.fullmatch(token.text)
                and only in ("", token.text)
            ):
                paths, *others = reader.arguments(
                    index + 1, count=2 if token.text == "fileset" else 1
                )
                if others:
                    paths = {
                        f"{path}/{pattern}"
                        for path, pattern in product(paths, map(_without_globs, others[0]))
                    }
                yield from paths

    def of_node(self, node: Node, depth: int) -> set[str]:
        """Return the strings in the value of a variable, a local, an output or an attribute."""
        if node.kind in ("resource", "data", "ephemeral", "module") and not node.attribute:
            return {UNKNOWN}
        if node.kind == "variable" and not node.scope and node.head[1] not in self.variables:
            return {UNKNOWN}
        if node not in self._by_node:
            if depth > _DEEPEST:
                return {UNKNOWN}
            self._by_node[node] = set()  # ends a cycle
            strings = set[str]()
            for name, expression in self.configuration.attributes(node):
                if node.kind == "local" or node.attribute or name in ("default", "type", "value"):
                    reader = _Reader(self, node, expression, depth + 1)
                    strings |= reader.strings(0, len(reader.tokens))
            if node.kind == "variable" and node.scope:
                strings |= self.of_node(self.configuration.argument_of(node), depth + 1)
            elif node.kind == "variable":
                strings |= self.variables[node.head[1]]
            self._by_node[node] = strings
        return self._by_node[node]

    def module_path(self, node: Node) -> str:
        """Return ``path.module`` of the module that has ``node``."""
        root, module = self.configuration.modules[()], self.configuration.modules[node.scope]
        if root is None or module is None:
            return UNKNOWN
        return os.path.relpath(os.path.realpath(module.directory), os.path.realpath(root.directory))


def _without_globs(pattern: str) -> str:
    return _GLOB.sub(UNKNOWN, pattern)


def _formatted(specification: str, arguments: Sequence[set[str]]) -> set[str]:
    """Return what ``format`` can give. From the first verb on that is more than a placeholder, all are unknown."""
    start, *pieces = _FORMAT_VERB.split(specification)
    parts, remaining = [{start}], iter(arguments)
    for verb, text in zip(pieces[::2], pieces[1::2], strict=True):
        if verb not in ("%s", "%d", "%v"):
            remaining = iter(())
        parts += [_bounded(next(remaining, set())), {text}]
    return _joined(parts)


def _bounded(options: set[str]) -> set[str]:
    """Return what an interpolated value can be; unknown if nothing is known of it, or too much."""
    is_too_large = len(options) > _MOST or any(len(option) > _LONGEST for option in options)
    return {UNKNOWN} if is_too_large or not options else options


def _joined(parts: Sequence[set[str]]) -> set[str]:
    """Return each string that has one option of each part."""
    if prod(len(options) for options in parts if len(options) > 1) > _MOST:
        return {"".join(next(iter(options)) if len(options) == 1 else UNKNOWN for options in parts)}
    return {"".join(choice) for choice in product(*parts)}


class _Reader:
    """Reads one expression."""

    def __init__(
        self, values: PossibleStrings, node: Node, expression: Expression, depth: int
    ) -> None:
        self._values, self._node, self._depth = values, node, depth
        self.tokens = hcl.flatten(expression)
        self._closing = hcl.closing_indexes(self.tokens)
        self._collections = self._find_collections()
        self._by_name: dict[str, set[str]] = {}
        self._by_template: dict[int, set[str]] = {}

    def _find_collections(self) -> dict[str, list[int]]:
        """Map each name that a ``for`` binds to where its collection starts."""
        collections: dict[str, list[int]] = {}
        for index, token in enumerate(self.tokens):
            if token == ("word", "for") and ("word", "in") in (
                following := self.tokens[index + 1 : index + 5]
            ):
                names = following[: following.index(Token("word", "in"))]
                for name in names[::2]:
                    collections.setdefault(name.text, []).append(index + len(names) + 2)
        return collections

    def is_call(self, index: int) -> bool:
        return self.tokens[index].kind == "word" and self.tokens[index + 1 : index + 2] == [
            ("open", "(")
        ]

    def arguments(self, bracket: int, count: int) -> Sequence[set[str]]:
        """Return the strings of the first ``count`` arguments in the bracket at that index."""
        arguments, start = [], bracket + 1
        for _ in range(count):
            end = self._end_of_item(start, ",")
            arguments.append(self.strings(start, end))
            start = min(end + 1, self._closing[bracket])
        return arguments

    def _end_of_item(self, index: int, separator: str) -> int:
        while index < len(self.tokens) and self.tokens[index].kind != "close":
            if self.tokens[index] == ("sign", separator):
                break
            index = self._closing.get(index, index) + 1
        return min(index, len(self.tokens))

    def strings(self, start: int, end: int) -> set[str]:
        """Return the strings in the value of the tokens from ``start`` to ``end``."""
        if self._depth > _DEEPEST:
            return {UNKNOWN}
        self._depth += 1
        strings = set[str]()
        index = start
        while index < end:
            token = self.tokens[index]
            if starts_template(token):
                strings |= self.template(index)
                index = self._closing[index]
            elif self.is_call(index) and token.text not in _KEYWORDS:
                if token.text not in _SELECTING:
                    strings |= self._result_of_call(index)
                    index = self._closing[index + 1]
            elif starts_reference(self.tokens, index):
                strings |= self._reference(index)
            elif token.kind == "word" and token.text[0].isdigit():
                strings.add(token.text)
            elif token.kind == "sign" and token.text in _ARITHMETIC:
                strings.add(UNKNOWN)
            index += 1
        self._depth -= 1
        return strings

    def _result_of_call(self, index: int) -> set[str]:
        function = self.tokens[index].text
        if function == "fileset":
            return set(map(_without_globs, self.arguments(index + 1, count=2)[1]))
        if function == "format":
            specifications, *arguments = self.arguments(index + 1, count=_FORMAT_ARGUMENTS + 1)
            return {
                string
                for specification in specifications
                for string in _formatted(specification, arguments)
            }
        return set() if function in _TESTING else {UNKNOWN}

    def _reference(self, index: int) -> set[str]:
        name, steps = self.tokens[index].text, steps_at(self.tokens, index + 1, self._closing)
        # also beside `for path in`
        is_path = name == "path" and steps[:1] in (("module",), ("root",), ("cwd",))
        if name in self._collections and not is_path:
            return self._bound(name)
        if not steps:
            return set() if name in _KEYWORDS else {name}  # the key of an object, true or false
        if name == "path":
            return {self._values.module_path(self._node) if steps[0] == "module" else "."}
        if name == "terraform":
            return {self._values.workspace}
        references = (
            [] if name == "count" else self._values.configuration.resolve(self._node, name, steps)
        )
        strings = [self._values.of_node(reference.target, self._depth) for reference in references]
        return set[str]().union(*strings) if strings else {UNKNOWN}

    def _bound(self, name: str) -> set[str]:
        if name not in self._by_name:
            self._by_name[name] = set()  # ends a cycle
            starts = self._collections[name]
            collections = [self.strings(start, self._end_of_item(start, ":")) for start in starts]
            # or the index in a list
            self._by_name[name] = set[str]().union(*collections, map(str, range(10)))
        return self._by_name[name]

    def template(self, start: int) -> set[str]:
        """Return the strings that the template at ``start`` can give."""
        if start not in self._by_template:
            self._by_template[start] = self._expand(start)
        return self._by_template[start]

    def _expand(self, start: int) -> set[str]:
        parts: list[set[str]] = []
        index = start + 1
        while index < self._closing[start]:
            token, end = self.tokens[index], self._closing.get(index, index)
            if token.kind in TEXT_KINDS:
                parts.append({text_value(token)})
            else:
                parts.append(
                    _bounded(self.strings(index + 1, end) if token.text == "${" else set())
                )
            index = end + 1
        return _joined(parts)
