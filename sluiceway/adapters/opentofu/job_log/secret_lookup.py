"""What can be learnt about a stack's secrets after a command failed: the state's, and which attributes are marked."""

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.json_trees import Tree, as_mapping, get_child, load_object
from sluiceway.adapters.lazy import lazy
from sluiceway.adapters.opentofu.commands import Commands
from sluiceway.adapters.opentofu.plan.secrets import state_secrets
from sluiceway.adapters.opentofu.tools import json_of
from sluiceway.processes import Command

_SCHEMAS = {"resource": "resource_schemas", "data": "data_source_schemas"}


class Hindsight:
    """Asks the tool, each question at most once. A command that fails only leaves its question unanswered."""

    def __init__(self, commands: Commands) -> None:
        self._commands = commands
        self._names: dict[tuple[str, str], frozenset[str] | None] = {
            ("resource", "terraform_data"): frozenset()
        }

    def state_secrets(self) -> set[str] | None:
        """Return the strings that the state marks as sensitive, or None if it can't be read."""
        state = self._ask(self._commands.state())
        return None if state is None else state_secrets(state)

    def sensitive_names(self, kind: str, resource_type: str) -> frozenset[str] | None:
        """Return the attributes and blocks of a type that are or hold a sensitive one; None for an unknown type."""
        if (kind, resource_type) not in self._names:
            schemas = (
                get_child(get_child(provider, _SCHEMAS.get(kind, "")), resource_type)
                for provider in self._providers
            )
            blocks = [get_child(schema, "block") for schema in schemas if schema]
            names = frozenset(name for block in blocks for name in _sensitive_names(block))
            self._names[kind, resource_type] = names if blocks else None
        return self._names[kind, resource_type]

    @lazy
    def _providers(self) -> list[Any]:
        # takes the same variables, for a backend or an encryption that needs them
        pull = self._commands.state()
        argv = (pull.argv[0], "providers", "schema", "-json", *pull.argv[3:])
        command = replace(pull, argv=argv, without=(*pull.without, "TF_CLI_ARGS_providers*"))
        return list(as_mapping(get_child(self._ask(command), "provider_schemas")).values())

    def _ask(self, command: Command) -> Tree | None:
        outcome = self._commands.place.runner.run(replace(command, tried=True))
        if not succeeded(outcome):
            return None
        try:
            # a stack without a state prints nothing
            return load_object(json_of(outcome).strip() or b"{}", "stdout")
        except UnreadableOutput:
            return None


def _sensitive_names(block: Any) -> Iterator[str]:
    for name, member in (
        *as_mapping(get_child(block, "attributes")).items(),
        *as_mapping(get_child(block, "block_types")).items(),
    ):
        nested = list(
            _sensitive_names(get_child(member, "nested_type") or get_child(member, "block"))
        )
        if (
            nested
            or get_child(member, "sensitive") is True
            or get_child(member, "write_only") is True
        ):
            yield from (name, *nested)
