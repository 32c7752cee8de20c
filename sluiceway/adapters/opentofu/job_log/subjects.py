"""Finds what a diagnostic is about: the values of the code that it could quote."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import cached_property

from sluiceway.adapters.opentofu.code.hcl import Block
from sluiceway.adapters.opentofu.code.locations import Location, locate_lines
from sluiceway.adapters.opentofu.code.modules import Module
from sluiceway.adapters.opentofu.code.sensitivity import (
    UNTRACEABLE,
    SensitiveNames,
    Sensitivity,
    Traits,
    Value,
    dynamic_collections,
    provider_arguments,
)
from sluiceway.adapters.opentofu.output.diagnostics import Diagnostic

_CONDITION = re.compile(
    r"(?:Resource (?:pre|post)condition|Module output value precondition) failed"
)
_VALIDATION_RULE = re.compile(
    r"This was checked by the validation rule at ([^\n]{1,1000}?):([0-9]{1,9}),[0-9,-]+\.$"
)
_ABOUT_THE_RUN = re.compile(
    r"(?:Error|Failed to|Unable to) [\w ]{0,30}\b(?:state|backend|plan|plugin schemas|workspaces)\b|Cycle: |Saved plan "
    r"|Backend |Required plugins |Inconsistent dependency lock file|Provider development overrides"
)
"""The summaries of the tool's own errors that concern no expression."""

_NEVER_IN_STATE = re.compile(r"(?:^|\.)(?:ephemeral|action)\.")
_CREDENTIAL = re.compile(r"passw|secret|token|key|cert|credential|auth")
_SENSITIVE_ARGUMENT = re.compile(r"passw|secret|token|private_key")
_SENSITIVE_CALL = re.compile(r"\bsensitive\b")


@dataclass(frozen=True, slots=True)
class Subject:
    """The traits of each value that a diagnostic could quote, and the names and strings that their code spells out."""

    traits: Sequence[Traits] = ()
    words: frozenset[str] = frozenset()
    provider_traits: Sequence[Traits] = ()
    """Those of the provider's configuration, which any of its errors could quote."""
    argument: str = ""
    """The argument that the provider blames."""


class Subjects:
    """The subjects of the ``diagnostics`` of one command."""

    def __init__(
        self, code: Sensitivity, sensitive_names: SensitiveNames, diagnostics: Iterable[Diagnostic]
    ) -> None:
        self._code, self._sensitive_names = code, sensitive_names
        self._lines: dict[str, set[int]] = {}
        for file, line in map(_place, diagnostics):
            self._lines.setdefault(file, set()).add(line)
        self._locations: dict[str, dict[int, Location]] = {}

    def of(self, diagnostic: Diagnostic) -> Subject:
        """Return the subject of one of the diagnostics."""
        file, line = _place(diagnostic)
        if not file:
            is_in_state = diagnostic.address and not _NEVER_IN_STATE.search(diagnostic.address)
            return (
                Subject()
                if is_in_state or _ABOUT_THE_RUN.match(diagnostic.summary)
                else self._placeless
            )
        if not file.endswith((".tf", ".tofu", ".tf.json", ".tofu.json")):
            return Subject()  # a variable's value, which is a constant and masked
        path = self._code.root.directory / file
        module = self._code.module_at(path.parent)
        if path.name not in module.files:
            return Subject([UNTRACEABLE])
        if file not in self._locations:
            self._locations[file] = (
                {}
                if file.endswith(".json")
                else locate_lines(module.files[path.name], self._lines[file])
            )
        location = self._locations[file].get(line)
        return (
            self._located(diagnostic, module, location) if location else self._whole_module(module)
        )

    def _traits(self, *values: Value) -> Traits:
        return self._code.trace(values, self._sensitive_names)

    @cached_property
    def _placeless(self) -> Subject:
        """The blocks whose errors a provider may report without a place."""
        values = (
            value
            for module in self._code.modules
            for kind in ("ephemeral", "action", "import")
            for block in module.blocks(kind)
            for name, value in provider_arguments(module, block)
            if (kind, name) != ("import", "to")
        )
        return Subject([self._traits(value) for value in values])

    def _whole_module(self, module: Module) -> Subject:
        values = [
            Value(module, block, expression)
            for body in module.bodies("")
            for block in (*body.blocks, Block(attributes=body.attributes))
            for _, expression in block.all_attributes()
        ]
        return Subject(
            [
                self._traits(
                    *values, *(_variable(module, block) for block in module.blocks("variable"))
                )
            ]
        )

    def _located(self, diagnostic: Diagnostic, module: Module, location: Location) -> Subject:
        block, inner = location.blocks[0], location.blocks[-1]
        if _CONDITION.match(diagnostic.summary) or _VALIDATION_RULE.search(diagnostic.detail):
            rules = (inner if "error_message" in inner.attributes else block).all_attributes()
            named = [
                (name, Value(module, block, message))
                for name, message in rules
                if name == "error_message"
            ]
        elif block.type == "variable":
            named = [("", _variable(module, block))]
        elif location.argument and (block.type == "resource" or not diagnostic.address):
            expression = (
                *inner.attributes[location.argument],
                *dynamic_collections(*location.blocks),
            )
            named = [(location.argument, Value(module, block, expression))]
        # a provider reads a data source and its own configuration whole, whichever argument it blames
        else:
            has_overrides = block.labels and block.type != "provider"
            versions = (
                self._code.declarations(module, block.type, *block.labels)
                if has_overrides
                else [block]
            )
            named = [
                argument for version in versions for argument in provider_arguments(module, version)
            ]
        traits = [self._traits(value) for _, value in named]
        words = _words(block, named)
        if not diagnostic.address:
            return Subject(traits, words)
        if block.type == "provider":
            return Subject((), words, traits)
        traits = [
            own | self._mark(block, name) for own, (name, _) in zip(traits, named, strict=True)
        ]
        return Subject(traits, words, self._provider_traits(module, block), location.argument)

    def _mark(self, block: Block, argument: str) -> Traits:
        """Return whether the provider marks an argument itself, whatever it is set to."""
        if block.type not in ("resource", "data") or not block.labels:
            return Traits.NONE
        marked = self._sensitive_names(block.type, block.labels[0])
        is_marked = _SENSITIVE_ARGUMENT.search(argument) if marked is None else argument in marked
        return Traits.SECRET if is_marked else Traits.NONE

    def _provider_traits(self, module: Module, block: Block) -> list[Traits]:
        """Return the traits of the configuration of a block's provider, apart from the credentials that it expects."""
        implied = block.labels[0].partition("_")[0] if block.labels else ""
        provider = next(iter(block.attributes.get("provider", ())), implied)
        return [
            self._traits(value)
            for owner in dict.fromkeys((module, self._code.root))
            for configuration in self._code.declarations(owner, "provider", provider)
            for name, value in provider_arguments(owner, configuration)
            if not _CREDENTIAL.search(name)
        ]


def _place(diagnostic: Diagnostic) -> tuple[str, int]:
    """Return the file and line of the expression behind a diagnostic. A failed validation names its rule."""
    rule = _VALIDATION_RULE.search(diagnostic.detail)
    file, line = rule.groups() if rule else (diagnostic.file, diagnostic.line)
    return file, int(line) if line.isdecimal() and not line[9:] else 0


def _variable(module: Module, block: Block) -> Value:
    return Value(module, block, ("var", ".", *block.labels))


def _words(block: Block, named: Sequence[tuple[str, Value]]) -> frozenset[str]:
    """Return the names and strings in a subject's code. With ``sensitive()`` in it, any string could be the secret."""
    tokens = [token for _, value in named for token in value.expression]
    if any(map(_SENSITIVE_CALL.search, tokens)):
        tokens = []
    return frozenset([*block.labels, *(name for name, _ in named), *tokens])
