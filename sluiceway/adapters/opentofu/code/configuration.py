"""Indexes the code of a stack, and finds the code that a value is computed from.

A configuration is a root module together with all modules that it calls. Its top-level blocks and
locals are the nodes of a graph whose edges are references such as ``var.region``. The seal uses
the graph to decide which code an approval covers. Each call of a module has nodes of its own.

``sensitivity`` also follows references, but answers another question: whether a value may contain
a secret.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from enum import Enum
from typing import NamedTuple

from sluiceway.adapters.opentofu.code import hcl
from sluiceway.adapters.opentofu.code.hcl import Block, Expression, Quoted
from sluiceway.adapters.opentofu.code.lexer import Token, scan, text_value
from sluiceway.adapters.opentofu.code.modules import Module

Scope = tuple[str, ...]
"""The names of the module calls that lead to a module. Empty for the root module."""

Head = tuple[str, ...]
"""The type and the labels of a top-level block."""

INSTANCE_KEY = re.compile(r'\[(?:"(?>[^"\\]|\\.)*+"|[0-9]++)\]')
"""The ``["key"]`` or ``[0]`` in an address."""

_REPETITION_ARGUMENTS = ("for_each", "count")

# The attributes whose value can't end up in any resource, by type of block.
_IGNORED_ATTRIBUTES = {
    "variable": ("description",),
    "output": ("description", "depends_on"),
    "local": (),
}
_IGNORED_BY_DEFAULT = ("depends_on",)

# The type of block that the first word of a reference selects. Any other word is a resource type.
_KIND_BY_PREFIX = {
    "var": "variable",
    "local": "local",
    "data": "data",
    "ephemeral": "ephemeral",
    "action": "action",
    "resource": "resource",
}


class Node(NamedTuple):
    """A top-level block, or just one of its arguments if ``attribute`` is set.

    An argument is an attribute, or the nested blocks for which ``name_argument`` gives that name.
    The head of a local is ``("local", name)``. The head of a provider ends with its alias.
    The ``repr`` of a node goes into the seal, so the class and its fields must keep their names.
    """

    scope: Scope
    head: Head
    attribute: str = ""

    @property
    def kind(self) -> str:
        """The type of the block."""
        return self.head[0]

    @property
    def address(self) -> str:
        """The address that the tools use for the block, without instance keys."""
        parts = [f"module.{call}" for call in self.scope]
        if self.kind == "variable":
            parts.append("var")
        elif self.kind != "resource":
            parts.append(self.kind)
        parts += self.head[1:]
        return ".".join(parts)


class Index(Enum):
    """A step of a reference that is not a fixed name."""

    SPLAT = "*"
    COMPUTED = "?"


Steps = tuple[str | Index, ...]
"""The attributes and indexes after a name, such as ``[0].arn``."""


class Reference(NamedTuple):
    """A use of a node, with the steps that follow the node's name."""

    target: Node
    steps: Steps = ()
    is_each_value: bool = False


class ReachableCode(NamedTuple):
    """The code that some values are computed from."""

    nodes: set[Node]
    reads: set[Reference]
    """The references to resources and data sources in that code."""

    def root_variables(self) -> set[str]:
        """Return the names of the root module's variables among the nodes."""
        return {node.head[1] for node in self.nodes if node.kind == "variable" and not node.scope}


class Configuration:
    """The code of one stack. ``modules`` has None for a module whose directory is unknown."""

    def __init__(self, modules: Mapping[Scope, Module | None]) -> None:
        self.modules = modules
        self._indexes: dict[Module, dict[Head, list[Block]]] = {}
        self._references: dict[Node, list[Reference]] = {}

    def nodes(self, *kinds: str) -> list[Node]:
        """Return the top-level blocks of these types in all modules. The default is every type."""
        nodes = []
        for scope in self.modules:
            nodes += self._nodes_in(scope, *kinds)
        return nodes

    def blocks(self, node: Node) -> list[Block]:
        """Return the blocks that make up a node, with overrides last."""
        blocks = self._get_index(node.scope).get(node.head, [])
        name = node.attribute
        if not name:
            return blocks

        parts = []
        for block in blocks:
            if name in block.attributes:
                parts.append(Block(attributes={name: block.attributes[name]}))
            if nested := [inner for inner in block.blocks if name_argument(inner) == name]:
                parts.append(Block(blocks=nested))
        return parts

    def attributes(self, node: Node) -> Iterator[tuple[str, Expression]]:
        """Yield the attributes of a node, at any depth, whose value can end up in a resource."""
        ignored = _IGNORED_ATTRIBUTES.get(node.kind, _IGNORED_BY_DEFAULT)
        for block in self.blocks(node):
            for name, expression in block.attributes.items():
                if name not in ignored:
                    yield name, expression

            # The blocks inside a variable only validate it.
            if node.kind != "variable":
                for inner in block.blocks:
                    yield from inner.all_attributes()

    def setting(self, node: Node, name: str) -> str:
        """Return an attribute that is a single string or word. The last override wins."""
        for block in reversed(self.blocks(node)):
            if name in block.attributes:
                return block.text(name)
        return ""

    def find_reachable(self, roots: Iterable[Node], *, enters_data: bool = True) -> ReachableCode:
        """Return ``roots`` and all the code that their values are computed from.

        The search records a reference to a resource, but does not enter the resource's code.
        Without ``enters_data``, that holds for data sources too.
        """
        reachable = ReachableCode(nodes=set(), reads=set())
        pending = list(roots)
        boundaries = ("resource",) if enters_data else ("resource", "data")
        while pending:
            node = pending.pop()
            if node in reachable.nodes:
                continue
            reachable.nodes.add(node)

            if node not in self._references:
                self._references[node] = list(self._find_references(node))
            for reference in self._references[node]:
                if reference.target.kind in ("resource", "data"):
                    reachable.reads.add(reference)
                # `each.value` comes from the resource's own `for_each`. A key is in the address.
                if reference.target.kind not in boundaries or reference.is_each_value:
                    pending.append(reference.target)
        return reachable

    def collect_names(self, nodes: Iterable[Node]) -> frozenset[str]:
        """Return the words and literal strings in ``nodes``. Each may select an attribute."""
        names: set[str] = set()
        for node in nodes:
            for _, expression in self.attributes(node):
                names.update(token.text for token in hcl.flatten(expression))
        return frozenset(names)

    def argument_of(self, variable: Node) -> Node:
        """Return the argument of the module call that sets a called module's variable."""
        caller_scope, call = variable.scope[:-1], variable.scope[-1]
        return Node(caller_scope, ("module", call), attribute=variable.head[1])

    def resolve(self, origin: Node, first_word: str, steps: Steps) -> list[Reference]:
        """Return what a reference in the code of ``origin`` points to."""
        scope = origin.scope
        if first_word in ("each", "count"):
            is_each_value = first_word == "each" and steps[:1] != ("key",)
            targets = [Node(scope, origin.head, name) for name in _REPETITION_ARGUMENTS]
            return [Reference(target, (), is_each_value) for target in targets]
        if first_word == "module" and steps and isinstance(steps[0], str):
            return self._resolve_outputs(Node(scope, ("module", steps[0])), steps[1:])

        kind = _KIND_BY_PREFIX.get(first_word, "resource")
        if first_word not in _KIND_BY_PREFIX:
            steps = (first_word, *steps)

        label_count = 1 if kind in ("variable", "local") else 2
        labels = [step for step in steps[:label_count] if isinstance(step, str)]
        if len(labels) < label_count and kind != "resource":
            # The reference is invalid, or we misread it. Assume that it means any such block.
            return [Reference(node) for node in self._nodes_in(scope, kind)]

        target = Node(scope, (kind, *labels))
        if kind == "variable" or target.head in self._get_index(scope):
            return [Reference(target, steps[label_count:])]
        return []

    def _resolve_outputs(self, call: Node, steps: Steps) -> list[Reference]:
        """Return what ``module.NAME`` followed by ``steps`` points to."""
        called_scope = (*call.scope, call.head[1])
        if self.modules.get(called_scope) is None:
            return [Reference(call)]

        arguments = [Node(call.scope, call.head, name) for name in _REPETITION_ARGUMENTS]
        repetitions = [argument for argument in arguments if self.blocks(argument)]

        path = attribute_path(steps, has_instances=bool(repetitions))
        if path and ("output", path[0]) in self._get_index(called_scope):
            outputs = [Node(called_scope, ("output", path[0]))]
        else:
            outputs = self._nodes_in(called_scope, "output")
        return [Reference(node) for node in repetitions + outputs]

    def _find_references(self, node: Node) -> Iterator[Reference]:
        if node.kind == "variable" and node.scope:
            yield Reference(self.argument_of(node))

        for name, expression in self.attributes(node):
            tokens = hcl.flatten(expression)
            if name in ("provider", "providers"):
                # JSON syntax writes `aws.by[var.region]` as a string without `${`.
                tokens += _scan_strings_as_code(expression)

            closing = hcl.match_brackets(tokens)
            for index, token in enumerate(tokens):
                if starts_reference(tokens, index):
                    steps = read_steps(tokens, index + 1, closing)
                    yield from self.resolve(node, token.text, steps)

    def _nodes_in(self, scope: Scope, *kinds: str) -> list[Node]:
        heads = self._get_index(scope)
        return [Node(scope, head) for head in heads if not kinds or head[0] in kinds]

    def _get_index(self, scope: Scope) -> dict[Head, list[Block]]:
        module = self.modules.get(scope)
        if module is None:
            return {}
        if module not in self._indexes:
            self._indexes[module] = _build_index(module)
        return self._indexes[module]


def name_argument(nested: Block) -> str:
    """Return the argument that a nested block belongs to. Provisioners are grouped by event."""
    if nested.type == "provisioner":
        return name_provisioners("destroy" if "destroy" in nested.text("when") else "create")
    return nested.labels[0] if nested.type == "dynamic" and nested.labels else nested.type


def name_provisioners(event: str) -> str:
    return f"provisioner {event}"


def _build_index(module: Module) -> dict[Head, list[Block]]:
    index: dict[Head, list[Block]] = {}
    for body in module.bodies(""):
        for top_level_block in body.blocks:
            for head, block in _list_index_entries(top_level_block):
                index.setdefault(head, []).append(block)
    return index


def _list_index_entries(block: Block) -> list[tuple[Head, Block]]:
    if block.type == "locals":
        return [
            (("local", name), Block(attributes={name: expression}))
            for name, expression in block.attributes.items()
        ]

    # The tool rejects such a block if it has no name.
    if block.type in ("module", "output", "variable") and not block.labels:
        return []

    head = [block.type, *block.labels]
    if block.type == "provider":
        head.append(block.text("alias"))
    return [(tuple(map(str, head)), block)]


def _scan_strings_as_code(expression: Expression) -> list[Token]:
    tokens = []
    for part in expression:
        if isinstance(part, Quoted):
            tokens += [token for token, _ in scan(part)]
    return tokens


def parse_scope(module_address: str) -> Scope:
    """Return ``("a", "b")`` for the address ``module.a["x"].module.b``."""
    words = INSTANCE_KEY.sub("", module_address).split(".")
    return tuple(words[1::2])


def starts_reference(tokens: list[Token], index: int) -> bool:
    """Return whether the token at ``index`` is a name that does not follow a dot."""
    token = tokens[index]
    follows_dot = index > 0 and tokens[index - 1] == ("sign", ".")
    return token.kind == "word" and not follows_dot and not token.text[0].isdigit()


def read_steps(tokens: list[Token], start: int, closing: Mapping[int, int]) -> Steps:
    """Return the steps that begin at ``start``. ``closing`` comes from ``hcl.match_brackets``."""
    steps: list[str | Index] = []
    index = start
    while index + 1 < len(tokens):
        token, following = tokens[index], tokens[index + 1]
        if token.kind == "newline":
            index += 1
        elif token == ("sign", ".") and following.kind == "word":
            # The lexer reads the two steps of `.0.1` as one number.
            steps += following.text.split(".")
            index += 2
        elif token == ("sign", ".") and following == ("sign", "*"):
            steps.append(Index.SPLAT)
            index += 2
        elif token == ("open", "["):
            # Four tokens are enough to classify the step, and copying more would be quadratic.
            end = min(closing[index], index + 5)
            steps.append(_read_bracket_step(tokens[index + 1 : end]))
            index = closing[index] + 1
        else:
            break
    return tuple(steps)


def _read_bracket_step(content: list[Token]) -> str | Index:
    if content == [("sign", "*")]:
        return Index.SPLAT
    if [token.kind for token in content] == ["open", "quoted text", "close"]:
        return text_value(content[1])
    return Index.COMPUTED


def attribute_path(steps: Steps, *, has_instances: bool) -> tuple[str, ...]:
    """Return the names that ``steps`` select within one instance, up to the first computed step."""
    if has_instances or steps[:1] == (Index.SPLAT,):
        steps = steps[1:]

    path = []
    for step in steps:
        if not isinstance(step, str):
            break
        path.append(step)
    return tuple(path)
