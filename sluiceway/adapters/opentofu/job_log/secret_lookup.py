"""Asks the tool what is secret, after a command has failed.

A failed plan has no JSON with sensitive marks. The state still shows which stored values are
secret, and the providers' schemas show which attributes always are.
"""

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.json_trees import Tree, as_mapping, get_child, load_object
from sluiceway.adapters.lazy import lazy
from sluiceway.adapters.opentofu.commands import Commands
from sluiceway.adapters.opentofu.plan.secrets import find_state_secrets
from sluiceway.adapters.opentofu.tools import extract_json
from sluiceway.processes import Command

_SCHEMA_KEYS = {"resource": "resource_schemas", "data": "data_source_schemas"}


class SecretLookup:
    """Looks up secrets on demand. If a command fails, its answer is None: unknown."""

    def __init__(self, commands: Commands) -> None:
        self._commands = commands
        # The built-in `terraform_data` has no sensitive attribute, so it needs no command.
        self._names_by_type: dict[tuple[str, str], frozenset[str] | None] = {
            ("resource", "terraform_data"): frozenset()
        }

    def read_state_secrets(self) -> set[str] | None:
        """Return the strings that the state marks as sensitive."""
        state = self._try_command(self._commands.state_pull())
        return None if state is None else find_state_secrets(state)

    def get_sensitive_names(self, kind: str, resource_type: str) -> frozenset[str] | None:
        """Return the attributes and blocks of a type that are sensitive, or contain such a one."""
        key = (kind, resource_type)
        if key not in self._names_by_type:
            self._names_by_type[key] = self._search_schemas(kind, resource_type)
        return self._names_by_type[key]

    def _search_schemas(self, kind: str, resource_type: str) -> frozenset[str] | None:
        blocks = []
        for provider in self._provider_schemas:
            schemas = get_child(provider, _SCHEMA_KEYS.get(kind, ""))
            if schema := get_child(schemas, resource_type):
                blocks.append(get_child(schema, "block"))
        if not blocks:
            return None
        return frozenset(name for block in blocks for name in _find_sensitive_names(block))

    @lazy
    def _provider_schemas(self) -> list[Any]:
        output = self._try_command(self._commands.providers_schema())
        return list(as_mapping(get_child(output, "provider_schemas")).values())

    def _try_command(self, command: Command) -> Tree | None:
        outcome = self._commands.workplace.runner.run(replace(command, tried=True))
        if not succeeded(outcome):
            return None
        try:
            # For a stack without a state, the tool prints nothing.
            return load_object(extract_json(outcome).strip() or b"{}", "stdout")
        except UnreadableOutput:
            return None


def _find_sensitive_names(block: Any) -> Iterator[str]:
    attributes = as_mapping(get_child(block, "attributes"))
    block_types = as_mapping(get_child(block, "block_types"))
    for name, member in (*attributes.items(), *block_types.items()):
        nested_block = get_child(member, "nested_type") or get_child(member, "block")
        nested_names = list(_find_sensitive_names(nested_block))
        is_marked = any(get_child(member, mark) is True for mark in ("sensitive", "write_only"))
        if is_marked or nested_names:
            yield name
            yield from nested_names
