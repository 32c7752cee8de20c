"""Finds all strings that can appear in a value, so that the seal covers the files that it names.

The answer is a superset. It includes every string inside a collection, and follows references
through all modules of a stack. A part that can't be determined is ``UNKNOWN``, which matches any
characters.

``evaluator`` answers another question, before the tool has run: which string an expression is,
within one module.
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
    read_steps,
    starts_reference,
)
from sluiceway.adapters.opentofu.code.evaluator import UNKNOWN
from sluiceway.adapters.opentofu.code.hcl import Expression
from sluiceway.adapters.opentofu.code.lexer import TEXT_KINDS, Token, starts_template, text_value

__all__ = ["UNKNOWN", "PossibleStrings"]

# Whatever exceeds one of these limits is unknown.
_MAX_EXPANSIONS = 256
_MAX_INTERPOLATED_LENGTH = 1024
_MAX_DEPTH = 24
_MAX_FORMAT_ARGUMENTS = 8

# Functions that return some of the strings in their arguments, and the constructors of types.
_SELECTING_FUNCTIONS = frozenset({
    "abspath", "coalesce", "coalescelist", "compact", "concat", "distinct", "element", "flatten",
    "keys", "lookup", "merge", "nonsensitive", "one", "pathexpand", "reverse", "sensitive",
    "setsubtract", "setunion", "slice", "sort", "tolist", "tomap", "toset", "tostring", "try",
    "values", "zipmap", "optional", "object", "map", "list", "set", "tuple",
})  # fmt: skip
_BOOLEAN_FUNCTIONS = frozenset(
    {"alltrue", "anytrue", "can", "contains", "endswith", "fileexists", "startswith"}
)
_KEYWORDS = frozenset({"for", "in", "if", "null", "string", "number", "bool", "any"})
_ARITHMETIC_SIGNS = frozenset("+-*/%")

# Besides the strings in its collection, a `for` can bind a name to an index of a list.
_LIST_INDEXES = frozenset("0123456789")

_FILE_FUNCTION = re.compile(r"templatefile|file(?:exists|set|md5|(?:base64)?(?:sha[0-9]+)?)")
_FORMAT_VERB = re.compile(r"(%[^A-Za-z%]*+[A-Za-z%]?)")
# `**/`, `*`, `?`, `[abc]` or `{a,b}` in a pattern of `fileset`.
_WILDCARD = re.compile(r"\*\*/|[*?]+|\[[^\]]*+\]|\{[^}]*+\}")


class PossibleStrings:
    """The strings in the code of a stack. Paths are relative to the root module, as in the tools.

    ``variables`` has the strings in the value of each variable of the root module.
    """

    def __init__(
        self, configuration: Configuration, variables: Mapping[str, set[str]], workspace: str
    ) -> None:
        self.configuration = configuration
        self.variables = variables
        self.workspace = workspace
        self._strings_by_node: dict[Node, set[str]] = {}

    def templates(self, node: Node, expression: Expression) -> Iterator[str]:
        """Yield the possible values of each template in an expression of ``node``."""
        reader = _ExpressionReader(self, node, expression, depth=0)
        for index, token in enumerate(reader.tokens):
            if starts_template(token):
                yield from reader.expand_template(index)

    def evaluate(self, node: Node, expression: Expression) -> set[str]:
        """Return the strings in the value of an expression of ``node``."""
        reader = _ExpressionReader(self, node, expression, depth=0)
        return reader.read_range(0, len(reader.tokens))

    def files_read(
        self, node: Node, expression: Expression, *, is_template_file: bool = False
    ) -> Iterator[tuple[str, str]]:
        """Yield the name of each file function, with each path that it can be called with."""
        reader = _ExpressionReader(self, node, expression, depth=0)
        reader.is_template_file = is_template_file
        for index, token in enumerate(reader.tokens):
            if not reader.is_call(index) or not _FILE_FUNCTION.fullmatch(token.text):
                continue

            if token.text == "fileset":
                directories, patterns = reader.read_arguments(index, count=2)
                for directory, pattern in product(
                    directories or {UNKNOWN}, _replace_wildcards(patterns or {UNKNOWN})
                ):
                    yield token.text, f"{directory}/{pattern}"
            else:
                for path in reader.read_arguments(index, count=1)[0] or {UNKNOWN}:
                    yield token.text, path

    def module_path(self, node: Node) -> str:
        """Return the value of ``path.module`` in the code of ``node``."""
        root = self.configuration.modules[()]
        module = self.configuration.modules[node.scope]
        if root is None or module is None:
            return UNKNOWN
        return os.path.relpath(os.path.realpath(module.directory), os.path.realpath(root.directory))

    def read_node(self, node: Node, depth: int) -> set[str]:
        """Return the strings in the value of a variable, a local, an output or an attribute."""
        if node.kind in ("resource", "data", "ephemeral", "module") and not node.attribute:
            return {UNKNOWN}
        if node.kind == "variable" and not node.scope and node.head[1] not in self.variables:
            return {UNKNOWN}

        if node not in self._strings_by_node:
            if depth > _MAX_DEPTH:
                return {UNKNOWN}
            # A node that refers to itself finds this placeholder.
            self._strings_by_node[node] = set()
            self._strings_by_node[node] = self._collect_strings(node, depth + 1)
        return self._strings_by_node[node]

    def _collect_strings(self, node: Node, depth: int) -> set[str]:
        strings: set[str] = set()
        for name, expression in self.configuration.attributes(node):
            # A type can contain defaults, as in `optional(string, "a.txt")`.
            if node.kind == "local" or node.attribute or name in ("default", "type", "value"):
                reader = _ExpressionReader(self, node, expression, depth)
                strings |= reader.read_range(0, len(reader.tokens))

        if node.kind == "variable" and node.scope:
            strings |= self.read_node(self.configuration.argument_of(node), depth)
        elif node.kind == "variable":
            strings |= self.variables[node.head[1]]
        return strings


class _ExpressionReader:
    """Finds the strings in one expression. Its methods take indexes into ``tokens``."""

    def __init__(
        self, stack_strings: PossibleStrings, node: Node, expression: Expression, depth: int
    ) -> None:
        self.tokens = hcl.flatten(expression)
        self.is_template_file = False
        self._stack_strings = stack_strings
        self._node = node
        self._depth = depth
        self._closing = hcl.match_brackets(self.tokens)
        self._loop_variables = _find_loop_variables(self.tokens)
        self._strings_by_loop_variable: dict[str, set[str]] = {}
        self._strings_by_template: dict[int, set[str]] = {}

    def is_call(self, index: int) -> bool:
        following = self.tokens[index + 1 : index + 2]
        return self.tokens[index].kind == "word" and following == [("open", "(")]

    def read_range(self, start: int, end: int) -> set[str]:
        """Return the strings in the value of the tokens from ``start`` up to ``end``."""
        if self._depth > _MAX_DEPTH:
            return {UNKNOWN}

        self._depth += 1
        strings: set[str] = set()
        index = start
        while index < end:
            token = self.tokens[index]
            if starts_template(token):
                strings |= self.expand_template(index)
                index = self._closing[index]
            elif self.is_call(index) and token.text not in _KEYWORDS:
                # For a selecting function, the loop goes on into the arguments.
                if token.text not in _SELECTING_FUNCTIONS:
                    strings |= self._read_call(index)
                    index = self._closing[index + 1]
            elif starts_reference(self.tokens, index):
                strings |= self._read_reference(index)
            elif token.kind == "word" and token.text[0].isdigit():
                strings.add(token.text)
            elif token.kind == "sign" and token.text in _ARITHMETIC_SIGNS:
                strings.add(UNKNOWN)
            index += 1
        self._depth -= 1
        return strings

    def read_arguments(self, call: int, count: int) -> list[set[str]]:
        """Return the strings in each of the first ``count`` arguments of a call."""
        bracket = call + 1
        start = bracket + 1
        arguments = []
        for _ in range(count):
            end = self._find_item_end(start, separator=",")
            arguments.append(self.read_range(start, end))
            start = min(end + 1, self._closing[bracket])
        return arguments

    def expand_template(self, start: int) -> set[str]:
        """Return the possible values of the template that opens at ``start``."""
        if start not in self._strings_by_template:
            self._strings_by_template[start] = _concatenate(self._read_template_parts(start))
        return self._strings_by_template[start]

    def _read_template_parts(self, start: int) -> list[set[str]]:
        parts = []
        index = start + 1
        while index < self._closing[start]:
            token = self.tokens[index]
            end = self._closing.get(index, index)
            if token.kind in TEXT_KINDS:
                parts.append({text_value(token)})
            elif token.text == "${":
                parts.append(_limit_interpolation(self.read_range(index + 1, end)))
            else:
                # A directive, such as `%{ if … }`.
                parts.append({UNKNOWN})
            index = end + 1
        return parts

    def _read_call(self, index: int) -> set[str]:
        function = self.tokens[index].text
        if function == "fileset":
            _, patterns = self.read_arguments(index, count=2)
            return _replace_wildcards(patterns)

        if function == "format":
            format_strings, *arguments = self.read_arguments(index, _MAX_FORMAT_ARGUMENTS + 1)
            strings: set[str] = set()
            for format_string in format_strings:
                strings |= _expand_format(format_string, arguments)
            return strings

        return set() if function in _BOOLEAN_FUNCTIONS else {UNKNOWN}

    def _read_reference(self, index: int) -> set[str]:
        name = self.tokens[index].text
        steps = read_steps(self.tokens, index + 1, self._closing)

        # `path.module` keeps its meaning in an expression that also has `for path in …`.
        is_builtin_path = name == "path" and bool(steps) and steps[0] in ("module", "root", "cwd")
        if name in self._loop_variables and not is_builtin_path:
            return self._read_loop_variable(name)

        if not steps:
            # A bare word is a keyword, a key, `true`, `false`, or a variable of a template file.
            return set() if name in _KEYWORDS else {UNKNOWN if self.is_template_file else name}
        if name == "path":
            return {self._stack_strings.module_path(self._node) if steps[0] == "module" else "."}
        if name == "terraform":
            return {self._stack_strings.workspace}
        if name == "count":
            return {UNKNOWN}

        references = self._stack_strings.configuration.resolve(self._node, name, steps)
        if not references:
            return {UNKNOWN}
        strings: set[str] = set()
        for reference in references:
            strings |= self._stack_strings.read_node(reference.target, self._depth)
        return strings

    def _read_loop_variable(self, name: str) -> set[str]:
        if name not in self._strings_by_loop_variable:
            # A collection that uses the same name finds this placeholder.
            self._strings_by_loop_variable[name] = set()
            strings = set(_LIST_INDEXES)
            for start in self._loop_variables[name]:
                strings |= self.read_range(start, self._find_item_end(start, separator=":"))
            self._strings_by_loop_variable[name] = strings
        return self._strings_by_loop_variable[name]

    def _find_item_end(self, index: int, separator: str) -> int:
        """Return the index of the next separator or closing bracket, skipping nested brackets."""
        while index < len(self.tokens):
            token = self.tokens[index]
            if token.kind == "close" or token == ("sign", separator):
                return index
            index = self._closing.get(index, index) + 1
        return len(self.tokens)


def _find_loop_variables(tokens: list[Token]) -> dict[str, list[int]]:
    """Map each name that a ``for`` binds to the indexes at which its collections start."""
    keyword_in = Token("word", "in")
    collection_starts: dict[str, list[int]] = {}
    for index, token in enumerate(tokens):
        if token != ("word", "for"):
            continue

        # The longest header is `for key, value in`.
        header = tokens[index + 1 : index + 5]
        if keyword_in in header:
            names_and_commas = header[: header.index(keyword_in)]
            start = index + len(names_and_commas) + 2
            for name in names_and_commas[::2]:
                collection_starts.setdefault(name.text, []).append(start)
    return collection_starts


def _replace_wildcards(patterns: set[str]) -> set[str]:
    return {_WILDCARD.sub(UNKNOWN, pattern) for pattern in patterns}


def _expand_format(format_string: str, arguments: Sequence[set[str]]) -> set[str]:
    """Return the possible results of a call of ``format``."""
    prefix, *pieces = _FORMAT_VERB.split(format_string)
    verbs, literals = pieces[::2], pieces[1::2]

    parts = [{prefix}]
    remaining = iter(arguments)
    for verb, literal in zip(verbs, literals, strict=True):
        # Other verbs can reformat, skip or reorder arguments, so the rest is unknown.
        if verb not in ("%s", "%d", "%v"):
            remaining = iter(())
        parts.append(_limit_interpolation(next(remaining, set())))
        parts.append({literal})
    return _concatenate(parts)


def _limit_interpolation(strings: set[str]) -> set[str]:
    """Replace the values of an interpolation with ``UNKNOWN`` if there are none, or too many."""
    if not strings or len(strings) > _MAX_EXPANSIONS:
        return {UNKNOWN}
    if any(len(string) > _MAX_INTERPOLATED_LENGTH for string in strings):
        return {UNKNOWN}
    return strings


def _concatenate(parts: Sequence[set[str]]) -> set[str]:
    """Return every string that is made of one alternative of each part."""
    if prod(len(part) for part in parts if len(part) > 1) > _MAX_EXPANSIONS:
        parts = [part if len(part) == 1 else {UNKNOWN} for part in parts]
    return {"".join(combination) for combination in product(*parts)}
