"""A root module with all modules that it calls, and what each part of their code refers to."""

import re
from collections.abc import Iterable, Iterator, Mapping
from enum import Enum
from typing import NamedTuple

from sluiceway.adapters.opentofu.code import hcl
from sluiceway.adapters.opentofu.code.hcl import Block, Expression, Quoted
from sluiceway.adapters.opentofu.code.lexer import Token, scan, text_value
from sluiceway.adapters.opentofu.code.modules import Module

Scope = tuple[str, ...]
"""The names of the calls that lead to a module; none for the root module."""

INSTANCE_KEY = re.compile(r'\[(?:"(?:[^"\\]|\\.)*+"|[0-9]++)\]')
_REPEATS = ("for_each", "count")
_WITHOUT_VALUE = {
    "variable": ("description",),
    "output": ("description", "depends_on"),
    "local": (),
}
"""By type of block, the attributes whose value goes into no object. For any other type that is ``depends_on``."""


class Node(NamedTuple):
    """A top-level block, by its type and labels, or only one ``attribute`` of it.

    A local is ``("local", name)``, and a provider has its alias as a second label.
    """

    scope: Scope
    head: tuple[str, ...]
    attribute: str = ""

    @property
    def kind(self) -> str:
        """The type of the block."""
        return self.head[0]

    @property
    def address(self) -> str:
        """The name that the tools give it, without instance keys."""
        head = {"variable": ("var", *self.head[1:]), "resource": self.head[1:]}.get(
            self.kind, self.head
        )
        return ".".join([*(f"module.{name}" for name in self.scope), *head])


class Index(Enum):
    """A step of a reference that is no fixed name."""

    SPLAT = "*"
    COMPUTED = "?"


Steps = tuple[str | Index, ...]


class Reference(NamedTuple):
    """The use of a node. ``steps`` follow its name, as ``[0].arn`` does."""

    target: Node
    steps: Steps = ()


class ReachableCode(NamedTuple):
    """The code that some values are computed from. It ends at objects: ``reads`` has those, and data sources."""

    nodes: set[Node]
    reads: set[Reference]

    def root_variables(self) -> set[str]:
        """Return the names of the root module's variables among the nodes."""
        return {node.head[1] for node in self.nodes if node.kind == "variable" and not node.scope}


def parse_scope(module_address: str) -> Scope:
    """Return the calls ``a`` and ``b`` of ``module.a["x"].module.b``."""
    return tuple(INSTANCE_KEY.sub("", module_address).split(".")[1::2])


class Configuration:
    """The code of one stack. ``modules`` has None for a module whose directory is not known."""

    def __init__(self, modules: Mapping[Scope, Module | None]) -> None:
        self.modules = modules
        self._indexes: dict[Module | None, dict[tuple[str, ...], list[Block]]] = {None: {}}
        self._references: dict[Node, list[Reference]] = {}

    def nodes(self, *kinds: str) -> list[Node]:
        """Return the top-level blocks of these types in all modules; without ``kinds``, all of them."""
        heads = ((scope, head) for scope in self.modules for head in self._index(scope))
        return [Node(scope, head) for scope, head in heads if not kinds or head[0] in kinds]

    def blocks(self, node: Node) -> list[Block]:
        """Return the blocks that make up a node, overrides last."""
        blocks = self._index(node.scope).get(node.head, [])
        if not node.attribute:
            return blocks
        name = node.attribute
        return [
            Block(attributes={name: block.attributes[name]})
            for block in blocks
            if name in block.attributes
        ]

    def attributes(self, node: Node) -> Iterator[tuple[str, Expression]]:
        """Yield the attributes of a node at any depth, except those whose value goes into no object."""
        skipped = _WITHOUT_VALUE.get(node.kind, ("depends_on",))
        for block in self.blocks(node):
            yield from (
                (name, value) for name, value in block.attributes.items() if name not in skipped
            )
            for inner in block.blocks if node.kind != "variable" else ():
                yield from inner.all_attributes()

    def setting(self, node: Node, name: str) -> str:
        """Return an attribute that is one string or word, as the last override has it."""
        return next(
            (block.text(name) for block in reversed(self.blocks(node)) if name in block.attributes),
            "",
        )

    def find_reachable(self, roots: Iterable[Node]) -> ReachableCode:
        """Return ``roots`` with all that their values are computed from."""
        reach = ReachableCode(set(), set())
        pending = list(roots)
        while pending:
            node = pending.pop()
            if node in reach.nodes:
                continue
            reach.nodes.add(node)
            for reference in self._references_of(node):
                if reference.target.kind in ("resource", "data"):
                    reach.reads.add(reference)
                if reference.target.kind != "resource":
                    pending.append(reference.target)
        return reach

    def collect_names(self, nodes: Iterable[Node]) -> frozenset[str]:
        """Return the words and literal strings in the code of ``nodes``. Any of them may select an attribute."""
        expressions = (expression for node in nodes for _, expression in self.attributes(node))
        return frozenset(
            token.text for expression in expressions for token in hcl.flatten(expression)
        )

    def argument_of(self, variable: Node) -> Node:
        """Return the attribute of the module call that sets a called module's variable."""
        return Node(variable.scope[:-1], ("module", variable.scope[-1]), variable.head[1])

    def _references_of(self, node: Node) -> list[Reference]:
        if node not in self._references:
            references = self._references[node] = []
            if node.kind == "variable" and node.scope:
                references.append(Reference(self.argument_of(node)))
            for name, expression in self.attributes(node):
                tokens = hcl.flatten(expression)
                # JSON has `aws.by[var.region]` as a string, without `${`
                if name in ("provider", "providers"):
                    tokens += [
                        token
                        for part in expression
                        if isinstance(part, Quoted)
                        for token, _ in scan(part)
                    ]
                closing = hcl.closing_indexes(tokens)
                for index in range(len(tokens)):
                    if starts_reference(tokens, index):
                        references += self.resolve(
                            node, tokens[index].text, steps_at(tokens, index + 1, closing)
                        )
        return self._references[node]

    def resolve(self, user: Node, root: str, steps: Steps) -> list[Reference]:
        """Return what ``root`` and the ``steps`` behind it refer to in the code of ``user``."""
        scope = user.scope
        if root in ("each", "count"):
            return [Reference(Node(scope, user.head, name)) for name in _REPEATS]
        if root == "module" and steps and isinstance(steps[0], str):
            return self._outputs(Node(scope, ("module", steps[0])), steps[1:])
        kind = {"var": "variable"}.get(root, root)
        label_count = 1 if root in ("var", "local") else 2
        if root not in ("var", "local", "data", "ephemeral", "action", "resource"):
            kind, steps = "resource", (root, *steps)
        labels = [step for step in steps[:label_count] if isinstance(step, str)]
        if len(labels) < label_count and kind != "resource":
            # No valid reference, or one that this reader misunderstands: it may be any block of its kind.
            return [Reference(Node(scope, head)) for head in self._index(scope) if head[0] == kind]
        target = Node(scope, (kind, *labels))
        is_declared = kind == "variable" or target.head in self._index(scope)
        return [Reference(target, steps[label_count:])] if is_declared else []

    def _outputs(self, call: Node, steps: Steps) -> list[Reference]:
        inner = (*call.scope, call.head[1])
        if self.modules.get(inner) is None:
            return [Reference(call)]
        repeats = [
            node for name in _REPEATS if self.blocks(node := Node(call.scope, call.head, name))
        ]
        path = attribute_path(steps, has_instances=bool(repeats))
        if path and ("output", path[0]) in self._index(inner):
            outputs = [Node(inner, ("output", path[0]))]
        else:
            outputs = [Node(inner, head) for head in self._index(inner) if head[0] == "output"]
        return list(map(Reference, (*repeats, *outputs)))

    def _index(self, scope: Scope) -> dict[tuple[str, ...], list[Block]]:
        module = self.modules.get(scope)
        if module is not None and module not in self._indexes:
            index = self._indexes[module] = {}
            for block in (block for body in module.bodies("") for block in body.blocks):
                if block.type == "locals":
                    for name, expression in block.attributes.items():
                        index.setdefault(("local", name), []).append(
                            Block(attributes={name: expression})
                        )
                # else the tool refuses it
                elif block.labels or block.type not in ("module", "output", "variable"):
                    alias = (block.text("alias"),) if block.type == "provider" else ()
                    index.setdefault(
                        tuple(map(str, (block.type, *block.labels, *alias))), []
                    ).append(block)
        return self._indexes[module]


def starts_reference(tokens: list[Token], index: int) -> bool:
    """Tell whether the token at ``index`` is a name that is not itself an attribute of something."""
    follows_dot = index > 0 and tokens[index - 1] == ("sign", ".")
    return tokens[index].kind == "word" and not follows_dot and not tokens[index].text[0].isdigit()


def steps_at(tokens: list[Token], start: int, closing: Mapping[int, int]) -> Steps:
    """Return the attributes and indexes that follow one another from ``start`` on."""
    steps: list[str | Index] = []
    index = start
    while index + 1 < len(tokens):
        token, following = tokens[index], tokens[index + 1]
        if token.kind == "newline":
            index += 1
        elif token == ("sign", ".") and (following.kind == "word" or following == ("sign", "*")):
            # `.0.1` is one number
            steps += following.text.split(".") if following.kind == "word" else [Index.SPLAT]
            index += 2
        elif token == ("open", "["):
            steps.append(_bracket_step(tokens[index + 1 : min(closing[index], index + 5)]))
            index = closing[index] + 1
        else:
            break
    return tuple(steps)


def _bracket_step(inside: list[Token]) -> str | Index:
    if inside == [("sign", "*")]:
        return Index.SPLAT
    if [token.kind for token in inside] == ["open", "quoted text", "close"]:
        return text_value(inside[1])
    return Index.COMPUTED


def attribute_path(steps: Steps, *, has_instances: bool) -> tuple[str, ...]:
    """Return the names that ``steps`` select within one instance, as far as they are fixed."""
    if has_instances or steps[:1] == (Index.SPLAT,):
        steps = steps[1:]
    path = []
    for step in steps:
        if not isinstance(step, str):
            break
        path.append(step)
    return tuple(path)
