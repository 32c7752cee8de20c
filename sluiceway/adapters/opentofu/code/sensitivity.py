"""Tells from the code whether an expression may hold a secret, by following its references through all modules.

A failed plan has no marks to read, and a provider drops the mark when it copies a value. So this errs towards
"secret": whatever can't be followed counts as one, and ``nonsensitive()`` changes nothing.
"""

import os
import re
from collections.abc import Callable, Container, Iterable, Iterator, Sequence
from dataclasses import dataclass
from enum import Flag, auto
from functools import cached_property
from pathlib import Path

from sluiceway.adapters.opentofu.code.hcl import Block, Expression, Quoted
from sluiceway.adapters.opentofu.code.modules import Module, is_local_source, read_installed_modules

SensitiveNames = Callable[[str, str], Container[str] | None]
"""Takes ``resource`` or ``data`` and a type. Returns the attributes that its provider marks, or None if unknown."""

_REFERENCE = re.compile(
    r"""(?<![\w.])(?P<kind>(?:data|ephemeral)\.)?+(?P<root>[^\W\d][\w-]*+)
        (?:\.(?P<name>[\w-]++))?+
        (?=(?:\[[^\[\]]{0,200}+\]|\.\*|\.[0-9]++)?+\.(?P<attribute>[^\W\d][\w-]*+)|(?P<call>\())?""",
    re.VERBOSE,
)
_VERBATIM_FUNCTIONS = frozenset({
    "can", "coalesce", "coalescelist", "compact", "concat", "element", "flatten", "if", "in", "join", "jsonencode",
    "keys", "length", "lookup", "merge", "nonsensitive", "one", "tolist", "tomap", "toset", "tostring", "try", "values",
})  # fmt: skip
"""Functions whose result holds a string whole or not at all, and the keywords that may precede a parenthesis."""

_NOT_SENT = frozenset(
    {"count", "for_each", "depends_on", "provider", "lifecycle", "provisioner", "connection"}
)
"""The arguments and blocks of a resource that its provider never gets."""

_IDENTIFIERS = frozenset({"id", "arn", "name"})


class Traits(Flag):
    """What a value may be made from."""

    NONE = 0
    SECRET = auto()
    TRANSFORMED = auto()
    """The result of a function, in which masking does not recognise a known secret."""
    READ = auto()
    """What a data source reads, which only a successful plan reveals."""
    APPLIED = auto()
    """An attribute of a resource or an ephemeral variable, which a plan may lack."""
    EPHEMERAL = auto()
    """The result of an ephemeral resource, which is stored nowhere."""


UNTRACEABLE = Traits.SECRET | Traits.TRANSFORMED | Traits.READ | Traits.APPLIED


@dataclass(frozen=True, slots=True)
class Value:
    """An expression, with the module and the top-level block in which it is evaluated."""

    module: Module
    block: Block
    expression: Expression


def provider_arguments(module: Module, block: Block) -> Iterator[tuple[str, Value]]:
    """Yield the arguments that a block hands to its provider. Those of nested blocks have their own names."""
    attributes = {
        name: expression for name, expression in block.attributes.items() if name not in _NOT_SENT
    }
    sent = Block(
        attributes=attributes,
        blocks=[inner for inner in block.blocks if inner.type not in _NOT_SENT],
    )
    pending: list[tuple[Block, Expression]] = [(sent, ())]
    while pending:
        body, outer = pending.pop()
        iterated = (*outer, *dynamic_collections(body))
        yield from (
            (name, Value(module, block, (*own, *iterated))) for name, own in body.attributes.items()
        )
        pending += [(inner, iterated) for inner in body.blocks]


def dynamic_collections(*blocks: Block) -> Expression:
    """Return what the dynamic blocks among ``blocks`` iterate over, to append to an argument inside them."""
    dynamic = (block for block in blocks if block.type == "dynamic")
    return tuple(
        token for block in dynamic for token in (",", *block.attributes.get("for_each", ()))
    )


class Sensitivity:
    """The modules of a stack, local and fetched, and the flow of values between them."""

    def __init__(self, root: Module, suffixes: Sequence[str], data_directory: Path) -> None:
        self.root, self._suffixes, self._data_directory = root, suffixes, data_directory
        self._modules = {os.path.realpath(root.directory): root}
        self._declarations: dict[Module, dict[tuple[str, ...], list[Block]]] = {}

    @property
    def modules(self) -> list[Module]:
        """The root module, and each module that it calls, directly or not."""
        return [self.root, *self._callers]

    def module_at(self, directory: Path) -> Module:
        """Return the module in a directory, the same object each time."""
        path = os.path.realpath(directory)
        return self._modules.setdefault(path, Module(Path(path), self._suffixes))

    def declarations(self, module: Module, *key: str) -> list[Block]:
        """Return the top-level blocks with this type and these labels: the original, and its overrides."""
        if module not in self._declarations:
            blocks = self._declarations[module] = {}
            for body in module.bodies(""):
                for block in (
                    *body.blocks,
                    *(
                        data
                        for check in body.blocks_of_type("check")
                        for data in check.blocks_of_type("data")
                    ),
                ):
                    blocks.setdefault((block.type, *block.labels), []).append(block)
        return self._declarations[module].get(key, [])

    def trace(self, values: Iterable[Value], sensitive_names: SensitiveNames) -> Traits:
        """Return the traits of ``values`` and of all that they refer to."""
        traits, pending = Traits.NONE, list(values)
        visited: set[tuple[Module, int, Expression]] = set()
        while pending:
            value = pending.pop()
            if (key := (value.module, id(value.block), value.expression)) in visited:
                continue
            visited.add(key)
            for reference in _REFERENCE.finditer(_source_text(value.expression)):
                for source in self._sources(value, reference, sensitive_names):
                    if isinstance(source, Traits):
                        traits |= source
                    else:
                        pending.append(source)
        return traits

    def _sources(
        self, value: Value, reference: re.Match[str], marked: SensitiveNames
    ) -> Iterable[Traits | Value]:
        """Return the traits that one reference adds, and the values that it leads to."""
        module, block = value.module, value.block
        root, name, attribute = (
            reference["root"],
            reference["name"] or "",
            reference["attribute"] or "",
        )
        kind = (reference["kind"] or "resource").rstrip(".")
        sources: Iterable[Traits | Value] = ()
        if reference["call"] and root not in _VERBATIM_FUNCTIONS:
            sources = [Traits.TRANSFORMED, Traits.SECRET if root == "sensitive" else Traits.NONE]
        elif kind == "ephemeral":
            sources = [Traits.SECRET | Traits.EPHEMERAL]
        elif root == "var":
            sources = self._variable(module, name)
        elif root == "local":
            sources = _named(module, self.declarations(module, "locals"), name)
        elif root == "module":
            sources = self._outputs(module, name, attribute)
        elif root == "each" and name != "key":  # the tools refuse a sensitive key
            sources = _named(
                module, self.declarations(module, block.type, *block.labels), "for_each"
            )
        elif root == "self" and block.type in ("resource", "data", "ephemeral"):
            sources = self._attribute(module, (block.type, *block.labels), name, marked)
        elif self.declarations(module, kind, root, name):
            sources = self._attribute(module, (kind, root, name), attribute, marked)
        return sources

    def _variable(self, module: Module, name: str) -> Iterator[Traits | Value]:
        yield from map(_declared_traits, self.declarations(module, "variable", name))
        if module is not self.root and module not in self._callers:
            yield UNTRACEABLE
        for caller, call in self._callers.get(module, ()):
            yield from _named(caller, self.declarations(caller, "module", call), name)

    def _outputs(self, module: Module, call: str, name: str) -> Iterator[Traits | Value]:
        callees = [callee for callee, callers in self._callers.items() if (module, call) in callers]
        if not callees and self.declarations(module, "module", call):
            yield UNTRACEABLE
        for callee in callees:
            # With count or for_each, a name that is no output is the key of an instance.
            outputs = self.declarations(callee, "output", name) or callee.blocks("output")
            yield from map(_declared_traits, outputs)
            yield from _named(callee, outputs, "value")

    def _attribute(
        self, module: Module, key: tuple[str, ...], name: str, marked: SensitiveNames
    ) -> Iterator[Traits | Value]:
        """Yield the sources of an attribute of a resource or data source; of all of them if ``name`` is empty."""
        kind, resource_type = (*key, "")[:2]
        blocks, sensitive = self.declarations(module, *key), marked(kind, resource_type)
        yield Traits.READ if kind == "data" else Traits.APPLIED
        if kind == "ephemeral":
            yield Traits.SECRET | Traits.EPHEMERAL
        # the other stack's marks are lost on the way
        elif resource_type == "terraform_remote_state":
            yield Traits.SECRET
        elif sensitive is None:
            yield Traits.NONE if name in _IDENTIFIERS else Traits.SECRET
        elif name in sensitive or (sensitive and not name):
            yield Traits.SECRET
        # A provider may copy any argument into an attribute that it computes, unless it marks that argument itself.
        yield from _named(module, blocks, name) or (
            value
            for block in blocks
            for argument, value in provider_arguments(module, block)
            if not name or argument not in (sensitive or ())
        )

    @cached_property
    def _callers(self) -> dict[Module, set[tuple[Module, str]]]:
        """For each module, the modules that call it and the names of those calls."""
        installed = [
            (key, entry["Dir"])
            for key, entry in read_installed_modules(self._data_directory / "modules").items()
        ]
        directories = {"": self.root} | {
            key: self.module_at(self.root.directory / path) for key, path in installed
        }
        callers: dict[Module, set[tuple[Module, str]]] = {}
        for key, module in directories.items():
            parent, _, call = key.rpartition(".")
            if key and parent in directories:
                callers.setdefault(module, set()).add((directories[parent], call))
        for module in map(
            self.module_at, [local.directory for local in self.root.with_local_modules()]
        ):
            for block in module.blocks("module"):
                if block.labels and is_local_source(source := block.text("source")):
                    callers.setdefault(self.module_at(module.directory / source), set()).add(
                        (module, block.labels[0])
                    )
        return callers


def _named(module: Module, blocks: Iterable[Block], name: str) -> list[Value]:
    return [
        Value(module, block, block.attributes[name]) for block in blocks if name in block.attributes
    ]


def _declared_traits(block: Block) -> Traits:
    """Return what a variable or an output says of itself."""
    is_sensitive, is_ephemeral = (
        name in block.attributes and block.text(name) != "false"
        for name in ("sensitive", "ephemeral")
    )
    if is_ephemeral:
        return Traits.SECRET | Traits.APPLIED
    return Traits.SECRET if is_sensitive else Traits.NONE


def _source_text(expression: Expression) -> str:
    """Return an expression as text, without the strings that interpolate nothing."""
    parts: list[str] = []
    for token in expression:
        if isinstance(token, Quoted):
            parts.append(f" {token} " if "${" in token or "%{" in token else '""')
        else:
            # Two words need a space between them, and a word after a dot must not have one.
            is_second_word = parts and parts[-1] != "." and (token[0].isalnum() or token[0] == "_")
            parts.append(f" {token}" if is_second_word else token)
    return "".join(parts)
