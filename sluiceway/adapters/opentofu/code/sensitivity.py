"""Decides from the code whether an expression may contain a secret.

The tools mark sensitive values in a plan, but a failed plan has no marks to read, and a provider
drops the mark when it copies a value. So this module follows an expression's references through all
modules. It errs towards "secret": a reference that can't be followed counts as one, and
``nonsensitive()`` changes nothing.

``configuration`` also follows references, but answers another question: which code an approval
covers. It stops at resources, whereas a secret can flow through them.
"""

import os
import re
from collections.abc import Callable, Container, Iterable, Iterator, Sequence
from dataclasses import dataclass
from enum import Flag, auto
from functools import cached_property
from pathlib import Path
from typing import NamedTuple

from sluiceway.adapters.opentofu.code.hcl import Block, Expression, Quoted
from sluiceway.adapters.opentofu.code.modules import Module, is_local_source, read_installed_modules

SensitiveNames = Callable[[str, str], Container[str] | None]
"""Takes ``resource`` or ``data`` and a type. Returns the sensitive attributes, if known."""

# A reference such as `data.aws_ami.web[0].id`, or the name of a function that is called.
_REFERENCE = re.compile(
    r"""(?<![\w.])
        (?>(?P<kind>(?:data|ephemeral)\.))?+
        (?P<root>[^\W\d][\w-]*+)
        (?>\.(?P<name>[\w-]++))?+
        # Only look ahead from here, because an index can contain further references.
        (?=
            (?>\[[^\[\]]{0,200}+\]|\.\*|\.[0-9]++)?+\.(?P<attribute>[^\W\d][\w-]*+)
          | (?P<call>\()
        )?""",
    re.VERBOSE,
)

# Functions whose result contains a string either unchanged or not at all, and the keywords that
# can precede a parenthesis.
_VERBATIM_FUNCTIONS = frozenset({
    "can", "coalesce", "coalescelist", "compact", "concat", "element", "flatten", "if", "in",
    "join", "jsonencode", "keys", "length", "lookup", "merge", "nonsensitive", "one", "tolist",
    "tomap", "toset", "tostring", "try", "values",
})  # fmt: skip

# The arguments and blocks of a resource that its provider never receives.
_META_ARGUMENTS = frozenset(
    {"count", "for_each", "depends_on", "provider", "lifecycle", "provisioner", "connection"}
)

# The only attributes that are assumed not to be sensitive if the provider's schema is unknown.
_IDENTIFIERS = frozenset({"id", "arn", "name"})


class Traits(Flag):
    """What a value may be made from."""

    NONE = 0
    SECRET = auto()
    TRANSFORMED = auto()
    """The result of a function, in which masking can't recognise a known secret."""
    READ = auto()
    """The result of a data source, which only a successful plan reveals."""
    APPLIED = auto()
    """An attribute of a resource or an ephemeral variable, which a plan may not contain."""
    EPHEMERAL = auto()
    """The result of an ephemeral resource, which is never stored."""


UNTRACEABLE = Traits.SECRET | Traits.TRANSFORMED | Traits.READ | Traits.APPLIED
"""The traits of a value whose origin can't be found."""


@dataclass(frozen=True, slots=True)
class Value:
    """An expression, with the module and the top-level block in which it is evaluated."""

    module: Module
    block: Block
    expression: Expression


_Source = Traits | Value
"""What a reference leads to: traits that are known at once, or another value to follow."""


class _ModuleCall(NamedTuple):
    """A ``module`` block, identified by the module that contains it and its name."""

    caller: Module
    name: str


class Sensitivity:
    """Traces values through the modules of a stack, both local and fetched."""

    def __init__(self, root: Module, suffixes: Sequence[str], data_directory: Path) -> None:
        self.root = root
        self._suffixes = suffixes
        self._data_directory = data_directory
        self._modules = {os.path.realpath(root.directory): root}
        self._indexes: dict[Module, dict[tuple[str, ...], list[Block]]] = {}

    @property
    def modules(self) -> list[Module]:
        """The root module and all modules that it calls, directly or indirectly."""
        return [self.root, *self._calls]

    def module_at(self, directory: Path) -> Module:
        """Return the module in a directory. The same directory always gives the same object."""
        path = os.path.realpath(directory)
        return self._modules.setdefault(path, Module(Path(path), self._suffixes))

    def declarations(self, module: Module, *head: str) -> list[Block]:
        """Return the top-level block with this type and these labels, and its overrides."""
        if module not in self._indexes:
            self._indexes[module] = _index_blocks(module)
        return self._indexes[module].get(head, [])

    def trace(self, values: Iterable[Value], sensitive_names: SensitiveNames) -> Traits:
        """Return the combined traits of ``values`` and of everything that they refer to."""
        traits = Traits.NONE
        pending = list(values)
        visited: set[object] = set()
        while pending:
            value = pending.pop()
            key = (value.module, id(value.block), value.expression)
            if key in visited:
                continue
            visited.add(key)

            for reference in _REFERENCE.finditer(_to_source_text(value.expression)):
                for source in self._follow_reference(value, reference, sensitive_names):
                    if isinstance(source, Traits):
                        traits |= source
                    else:
                        pending.append(source)
        return traits

    def _follow_reference(
        self, value: Value, reference: re.Match[str], sensitive_names: SensitiveNames
    ) -> Iterator[_Source]:
        module, block = value.module, value.block
        own_head = (block.type, *block.labels)
        kind = (reference["kind"] or "resource").rstrip(".")
        root = reference["root"]
        name = reference["name"] or ""
        attribute = reference["attribute"] or ""

        if reference["call"] and root not in _VERBATIM_FUNCTIONS:
            yield Traits.TRANSFORMED
            if root == "sensitive":
                yield Traits.SECRET
        elif kind == "ephemeral":
            yield Traits.SECRET | Traits.EPHEMERAL
        elif root == "var":
            yield from self._follow_variable(module, name)
        elif root == "local":
            yield from _find_values(module, self.declarations(module, "locals"), name)
        elif root == "module":
            yield from self._follow_output(_ModuleCall(module, name), attribute)
        elif root == "each" and name != "key":
            # `each.key` is never a secret, because the tools reject sensitive keys.
            yield from _find_values(module, self.declarations(module, *own_head), "for_each")
        elif root == "self" and block.type in ("resource", "data", "ephemeral"):
            yield from self._follow_attribute(module, own_head, name, sensitive_names)
        elif self.declarations(module, kind, root, name):
            head = (kind, root, name)
            yield from self._follow_attribute(module, head, attribute, sensitive_names)

    def _follow_variable(self, module: Module, name: str) -> Iterator[_Source]:
        for block in self.declarations(module, "variable", name):
            yield _read_declared_traits(block)

        if module is not self.root and module not in self._calls:
            yield UNTRACEABLE
        for call in self._calls.get(module, ()):
            blocks = self.declarations(call.caller, "module", call.name)
            yield from _find_values(call.caller, blocks, name)

    def _follow_output(self, call: _ModuleCall, name: str) -> Iterator[_Source]:
        callees = [module for module, calls in self._calls.items() if call in calls]
        if not callees and self.declarations(call.caller, "module", call.name):
            yield UNTRACEABLE

        for callee in callees:
            # If no output has this name, it is the key of an instance, so any output may be meant.
            outputs = self.declarations(callee, "output", name) or callee.blocks("output")
            yield from map(_read_declared_traits, outputs)
            yield from _find_values(callee, outputs, "value")

    def _follow_attribute(
        self, module: Module, head: tuple[str, ...], name: str, sensitive_names: SensitiveNames
    ) -> Iterator[_Source]:
        """Follow an attribute of a resource or data source. An empty name means all attributes."""
        kind = head[0]
        resource_type = head[1] if len(head) > 1 else ""
        sensitive = sensitive_names(kind, resource_type)

        yield Traits.READ if kind == "data" else Traits.APPLIED
        if kind == "ephemeral":
            yield Traits.SECRET | Traits.EPHEMERAL
        elif _may_be_sensitive(resource_type, name, sensitive):
            yield Traits.SECRET

        blocks = self.declarations(module, *head)
        configured_values = _find_values(module, blocks, name)
        if configured_values:
            yield from configured_values
            return

        # The provider computes the attribute, and may copy any argument into it. We trust it not
        # to copy an argument that it marks as sensitive itself.
        for block in blocks:
            for argument, value in provider_arguments(module, block):
                if not name or argument not in (sensitive or ()):
                    yield value

    @cached_property
    def _calls(self) -> dict[Module, set[_ModuleCall]]:
        """The calls of each called module."""
        calls: dict[Module, set[_ModuleCall]] = {}
        for callee, call in (*self._find_installed_calls(), *self._find_local_calls()):
            calls.setdefault(callee, set()).add(call)
        return calls

    def _find_installed_calls(self) -> Iterator[tuple[Module, _ModuleCall]]:
        """Yield the calls that ``init`` has recorded, each with the module that it calls."""
        modules_by_key = {"": self.root}
        for key, entry in read_installed_modules(self._data_directory / "modules").items():
            modules_by_key[key] = self.module_at(self.root.directory / entry["Dir"])

        for key, callee in modules_by_key.items():
            caller_key, _, name = key.rpartition(".")
            if key and caller_key in modules_by_key:
                yield callee, _ModuleCall(modules_by_key[caller_key], name)

    def _find_local_calls(self) -> Iterator[tuple[Module, _ModuleCall]]:
        """Yield the calls whose source is a path. These are known even if ``init`` has failed."""
        for local_module in self.root.with_local_modules():
            caller = self.module_at(local_module.directory)
            for block in caller.blocks("module"):
                source = block.text("source")
                if block.labels and is_local_source(source):
                    callee = self.module_at(caller.directory / source)
                    yield callee, _ModuleCall(caller, block.labels[0])


def provider_arguments(module: Module, block: Block) -> Iterator[tuple[str, Value]]:
    """Yield the arguments that a block passes to its provider, including those of nested blocks."""
    without_meta_arguments = Block(
        attributes={
            name: value for name, value in block.attributes.items() if name not in _META_ARGUMENTS
        },
        blocks=[inner for inner in block.blocks if inner.type not in _META_ARGUMENTS],
    )

    pending: list[tuple[Block, Expression]] = [(without_meta_arguments, ())]
    while pending:
        body, outer_collections = pending.pop()
        collections = outer_collections + dynamic_collections(body)
        for name, expression in body.attributes.items():
            yield name, Value(module, block, expression + collections)
        pending += [(inner, collections) for inner in body.blocks]


def dynamic_collections(*blocks: Block) -> Expression:
    """Return the ``for_each`` of each dynamic block among ``blocks``, each after a comma.

    An argument inside a dynamic block depends on that collection. Append the result to the
    argument's expression to trace both.
    """
    tokens: list[str] = []
    for block in blocks:
        if block.type == "dynamic":
            tokens.append(",")
            tokens += block.attributes.get("for_each", ())
    return tuple(tokens)


def _index_blocks(module: Module) -> dict[tuple[str, ...], list[Block]]:
    """Group the top-level blocks, and the data sources of ``check`` blocks, by type and labels."""
    index: dict[tuple[str, ...], list[Block]] = {}
    for body in module.bodies(""):
        blocks = list(body.blocks)
        for check in body.blocks_of_type("check"):
            blocks += check.blocks_of_type("data")
        for block in blocks:
            index.setdefault((block.type, *block.labels), []).append(block)
    return index


def _find_values(module: Module, blocks: Iterable[Block], name: str) -> list[Value]:
    """Return the attribute ``name`` of each block that sets it."""
    return [
        Value(module, block, block.attributes[name]) for block in blocks if name in block.attributes
    ]


def _may_be_sensitive(resource_type: str, attribute: str, sensitive: Container[str] | None) -> bool:
    if resource_type == "terraform_remote_state":
        # The other stack's outputs arrive without their marks.
        return True
    if sensitive is None:
        return attribute not in _IDENTIFIERS
    if not attribute:
        return bool(sensitive)
    return attribute in sensitive


def _read_declared_traits(block: Block) -> Traits:
    """Return the traits that a variable or an output declares."""
    if _may_be_true(block, "ephemeral"):
        return Traits.SECRET | Traits.APPLIED
    if _may_be_true(block, "sensitive"):
        return Traits.SECRET
    return Traits.NONE


def _may_be_true(block: Block, attribute: str) -> bool:
    return attribute in block.attributes and block.text(attribute) != "false"


def _to_source_text(expression: Expression) -> str:
    """Join an expression into text for ``_REFERENCE``. Literal strings are emptied."""
    parts: list[str] = []
    for token in expression:
        if isinstance(token, Quoted):
            has_code = "${" in token or "%{" in token
            parts.append(f" {token} " if has_code else '""')
        else:
            # Two words need a space between them, but a word after a dot must not have one.
            is_word = token[0].isalnum() or token[0] == "_"
            needs_space = is_word and bool(parts) and parts[-1] != "."
            parts.append(f" {token}" if needs_space else token)
    return "".join(parts)
