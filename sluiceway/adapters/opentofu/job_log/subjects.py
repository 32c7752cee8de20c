"""Finds the subject of a diagnostic: the values in the code that it could quote.

A diagnostic usually points to a file and a line. The expressions there are traced to their sources,
which gives their ``Traits``, such as being secret. If the line can't be resolved to a block, the
subject is the whole module.
"""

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
from sluiceway.adapters.opentofu.diagnostics import Diagnostic

_CODE_SUFFIXES = (".tf", ".tofu", ".tf.json", ".tofu.json")
_MAX_LINE_DIGITS = 9

_FAILED_CONDITION = re.compile(
    r"(?:Resource (?:pre|post)condition|Module output value precondition) failed"
)
_VALIDATION_RULE = re.compile(
    r"This was checked by the validation rule at ([^\n]{1,1000}?):([0-9]{1,9}),[0-9,-]+\.$"
)

# The summaries of the tool's own errors that are not about any expression.
_GENERAL_ERROR = re.compile(
    r"(?:Error|Failed to|Unable to) [\w ]{0,30}\b(?:state|backend|plan|plugin schemas|workspaces)\b"
    r"|Cycle: |Saved plan |Backend |Required plugins |Inconsistent dependency lock file"
    r"|Provider development overrides"
)

_STATELESS_ADDRESS = re.compile(r"(?:^|\.)(?:ephemeral|action)\.")
_PROVIDER_CREDENTIAL = re.compile(r"passw|secret|token|key|cert|credential|auth")
_LIKELY_SENSITIVE_ARGUMENT = re.compile(r"passw|secret|token|private_key")
_SENSITIVE_CALL = re.compile(r"\bsensitive\b")

_Arguments = Sequence[tuple[str, Value]]


@dataclass(frozen=True, slots=True)
class Subject:
    """What a diagnostic could quote."""

    traits: Sequence[Traits] = ()
    """The traits of each value."""
    code_words: frozenset[str] = frozenset()
    """The names and strings that appear in the code of those values, and so are no secret."""
    provider_traits: Sequence[Traits] = ()
    """The traits of the provider's settings, which any error of the provider could quote."""
    argument: str = ""
    """The argument that the provider blames."""


class SubjectFinder:
    """Finds the subjects of one command's ``diagnostics``, and searches each file only once."""

    def __init__(
        self,
        sensitivity: Sensitivity,
        get_sensitive_names: SensitiveNames,
        diagnostics: Iterable[Diagnostic],
    ) -> None:
        self._sensitivity = sensitivity
        self._get_sensitive_names = get_sensitive_names
        self._locations_by_file: dict[str, dict[int, Location]] = {}
        self._lines_by_file: dict[str, set[int]] = {}
        for diagnostic in diagnostics:
            file, line = _get_source_line(diagnostic)
            self._lines_by_file.setdefault(file, set()).add(line)

    def find(self, diagnostic: Diagnostic) -> Subject:
        file, line = _get_source_line(diagnostic)
        if not file:
            return self._find_without_file(diagnostic)
        if not file.endswith(_CODE_SUFFIXES):
            # The subject is the value of a variable, which is a constant and is masked.
            return Subject()

        path = self._sensitivity.root.directory / file
        module = self._sensitivity.module_at(path.parent)
        if path.name not in module.files:
            return Subject([UNTRACEABLE])

        location = self._locate_lines(file, module.files[path.name]).get(line)
        if location is None:
            return self._find_in_whole_module(module)
        return self._find_at_location(diagnostic, module, location)

    def _locate_lines(self, file: str, text: str) -> dict[int, Location]:
        if file.endswith(".json"):
            return {}
        if file not in self._locations_by_file:
            self._locations_by_file[file] = locate_lines(text, self._lines_by_file[file])
        return self._locations_by_file[file]

    def _find_without_file(self, diagnostic: Diagnostic) -> Subject:
        address = diagnostic.address
        is_about_stored_object = bool(address) and not _STATELESS_ADDRESS.search(address)
        if is_about_stored_object or _GENERAL_ERROR.match(diagnostic.summary):
            return Subject()
        return self._unlocated_subject

    @cached_property
    def _unlocated_subject(self) -> Subject:
        """The arguments of all blocks whose errors a provider may report without a location."""
        traits = []
        for module in self._sensitivity.modules:
            for kind in ("ephemeral", "action", "import"):
                for block in module.blocks(kind):
                    traits += [
                        self._trace(value)
                        for name, value in provider_arguments(module, block)
                        if (kind, name) != ("import", "to")
                    ]
        return Subject(traits)

    def _find_in_whole_module(self, module: Module) -> Subject:
        values = []
        for body in module.bodies(""):
            for block in (*body.blocks, Block(attributes=body.attributes)):
                for _, expression in block.all_attributes():
                    values.append(Value(module, block, expression))
        values += [_variable_value(module, block) for block in module.blocks("variable")]
        return Subject([self._trace(*values)])

    def _find_at_location(
        self, diagnostic: Diagnostic, module: Module, location: Location
    ) -> Subject:
        block = location.blocks[0]
        arguments = self._select_arguments(diagnostic, module, location)
        traits = [self._trace(value) for _, value in arguments]
        code_words = _collect_code_words(block, arguments)

        # Only a provider's diagnostic has an address.
        if not diagnostic.address:
            return Subject(traits, code_words)
        if block.type == "provider":
            return Subject(code_words=code_words, provider_traits=traits)

        for index, (name, _) in enumerate(arguments):
            if self._is_marked_by_provider(block, name):
                traits[index] |= Traits.SECRET
        return Subject(
            traits=traits,
            code_words=code_words,
            provider_traits=self._trace_provider_settings(module, block),
            argument=location.argument,
        )

    def _select_arguments(
        self, diagnostic: Diagnostic, module: Module, location: Location
    ) -> _Arguments:
        """Return the name and value of each argument that the diagnostic could quote."""
        block, innermost = location.blocks[0], location.blocks[-1]

        # A failed condition or validation prints its `error_message`.
        if _FAILED_CONDITION.match(diagnostic.summary) or _VALIDATION_RULE.search(
            diagnostic.detail
        ):
            rule = innermost if "error_message" in innermost.attributes else block
            return [
                (name, Value(module, block, expression))
                for name, expression in rule.all_attributes()
                if name == "error_message"
            ]

        if block.type == "variable":
            return [("", _variable_value(module, block))]

        if location.argument and (block.type == "resource" or not diagnostic.address):
            collections = dynamic_collections(*location.blocks)
            expression = (*innermost.attributes[location.argument], *collections)
            return [(location.argument, Value(module, block, expression))]

        # A provider reads all arguments of a data source or of its own configuration at once, so it
        # may quote any of them. Override files can declare the same block again.
        declarations: Sequence[Block] = [block]
        if block.labels and block.type != "provider":
            declarations = self._sensitivity.declarations(module, block.type, *block.labels)
        arguments: list[tuple[str, Value]] = []
        for declaration in declarations:
            arguments += provider_arguments(module, declaration)
        return arguments

    def _is_marked_by_provider(self, block: Block, argument: str) -> bool:
        """Check whether an argument is always sensitive. Without a schema, guess from its name."""
        if block.type not in ("resource", "data") or not block.labels:
            return False
        sensitive_names = self._get_sensitive_names(block.type, block.labels[0])
        if sensitive_names is None:
            return bool(_LIKELY_SENSITIVE_ARGUMENT.search(argument))
        return argument in sensitive_names

    def _trace_provider_settings(self, module: Module, block: Block) -> list[Traits]:
        """Trace the settings of a block's provider, except those that are meant for credentials."""
        provider = _get_provider_name(block)
        traits = []
        for owner in dict.fromkeys((module, self._sensitivity.root)):
            for provider_block in self._sensitivity.declarations(owner, "provider", provider):
                for name, value in provider_arguments(owner, provider_block):
                    if not _PROVIDER_CREDENTIAL.search(name):
                        traits.append(self._trace(value))
        return traits

    def _trace(self, *values: Value) -> Traits:
        return self._sensitivity.trace(values, self._get_sensitive_names)


def _get_source_line(diagnostic: Diagnostic) -> tuple[str, int]:
    """Return the file and line of a diagnostic. For a failed validation, those of its rule."""
    rule = _VALIDATION_RULE.search(diagnostic.detail)
    file, line = rule.groups() if rule else (diagnostic.file, diagnostic.line)
    is_valid_line = line.isdecimal() and len(line) <= _MAX_LINE_DIGITS
    return file, int(line) if is_valid_line else 0


def _get_provider_name(block: Block) -> str:
    """Return the provider that a block names, or else the prefix of its type."""
    if expression := block.attributes.get("provider"):
        return expression[0]
    return block.labels[0].partition("_")[0] if block.labels else ""


def _variable_value(module: Module, variable: Block) -> Value:
    # A label is a quoted string, which would not be read as part of the reference.
    return Value(module, variable, ("var", ".", *map(str, variable.labels)))


def _collect_code_words(block: Block, arguments: _Arguments) -> frozenset[str]:
    names = [*block.labels, *(name for name, _ in arguments)]
    tokens = [token for _, value in arguments for token in value.expression]
    # If the code calls `sensitive()`, any of its strings could be the secret.
    if any(_SENSITIVE_CALL.search(token) for token in tokens):
        return frozenset(names)
    return frozenset([*names, *tokens])
