"""Traces which code a plan's changes depend on, and whether the plan states all their effects."""

from collections.abc import Iterable, Sequence
from functools import cached_property
from typing import Any

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.json_trees import Tree, as_mapping, as_string, get_child
from sluiceway.adapters.opentofu.code.backends import get_workspace
from sluiceway.adapters.opentofu.code.configuration import (
    INSTANCE_KEY,
    Configuration,
    Node,
    ReachableCode,
    Reference,
)
from sluiceway.adapters.opentofu.code.digests import configuration_digest
from sluiceway.adapters.opentofu.code.hcl import Expression
from sluiceway.adapters.opentofu.code.modules import Module
from sluiceway.adapters.opentofu.code.possible_strings import PossibleStrings
from sluiceway.adapters.opentofu.code.variables import read_assignments
from sluiceway.adapters.opentofu.plan.changes import PlannedChange
from sluiceway.adapters.opentofu.plan.provisioners import Provisioners
from sluiceway.adapters.opentofu.plan.unstated import (
    find_deferred_reads,
    find_missing_arguments,
    find_unknown_arguments,
    get_node,
)
from sluiceway.adapters.opentofu.seal.outputs import Outputs
from sluiceway.adapters.opentofu.seal.values import PlanValues, extract_strings
from sluiceway.adapters.opentofu.wrapping import get_wrapping

PROGRAM_DATA_SOURCE = "external"

_WRITING_OPS = ("create", "update", "replace")
# The values of these blocks reach an object only if other code refers to them.
_PASSIVE_KINDS = frozenset(
    {"provider", "terraform", "check", "variable", "local", "data", "ephemeral", "output"}
)


class PlanAnalysis:
    """One plan with its code. Following references is costly, so each result is cached."""

    def __init__(
        self,
        workplace: Workplace,
        plan: Tree,
        configuration: Configuration,
        changes: Sequence[PlannedChange],
    ) -> None:
        self.workplace = workplace
        self.plan = plan
        self.configuration = configuration
        self.values = PlanValues(plan)
        self.provisioners = Provisioners(plan, configuration)
        self.objects = [planned for planned in changes if planned.is_object]
        self.outputs = Outputs(configuration, self.values, changes)
        self._actions = [planned for planned in changes if planned.is_action]
        self.row_changes = [*self.objects, *self.outputs.listed, *self._actions]

    @property
    def sealed_values(self) -> dict[str, str]:
        return {planned.change.address: planned.sealed_values for planned in self.row_changes}

    @cached_property
    def root_module(self) -> Module:
        root = self.configuration.modules[()]
        assert root is not None  # noqa: S101 - only a called module can be unknown
        return root

    @cached_property
    def code_digest(self) -> str:
        """It counts even without a key, so it leaves out what Terragrunt generates."""
        if wrapping := get_wrapping(self.workplace):
            return wrapping.digest_code(self.configuration, is_public=True)
        return configuration_digest(self.configuration)

    # What the plan leaves unstated

    @cached_property
    def has_unstated_effects(self) -> bool:
        return bool(self._unstated_nodes or self.runs_command or self.outputs.unsealed_nodes)

    @cached_property
    def unstated_code(self) -> ReachableCode:
        """The code that the apply evaluates again, to values that the plan doesn't state."""
        if not all(map(self._has_code, self._unstated_nodes)):
            return self.deployed_code
        return self.configuration.find_reachable(self._unstated_nodes, enters_data=False)

    @cached_property
    def unstated_inputs(self) -> dict[str, Any]:
        """The values that this code reads, by address. No other input changes the deploy."""
        output_code = self.unsealed_output_code
        data_reads = {read for read in output_code.reads if read.target.kind == "data"}
        inputs = self.read_variables(output_code.root_variables()) | self.values.resolve(data_reads)
        return inputs | self._resolve_inputs(self.unstated_code) | self._own_values

    @cached_property
    def unsealed_output_code(self) -> ReachableCode:
        """The code that stands in for the outputs whose values differ between jobs."""
        return self.configuration.find_reachable(self.outputs.unsealed_nodes, enters_data=False)

    @cached_property
    def _unstated_nodes(self) -> set[Node]:
        nodes = {*self.outputs.unknown_nodes, *find_deferred_reads(self.plan), *self._command_nodes}
        for planned in self.objects:
            if planned.change.op not in _WRITING_OPS:
                continue
            entry, node = planned.entry, get_node(planned.entry)
            if entry["change"].get("after_unknown") is True or not self._has_code(node):
                nodes.add(node)
            elif names := (
                find_unknown_arguments(self.configuration, entry)
                | find_missing_arguments(self.configuration, entry)
            ):
                # In a `.tf.json` file, `dynamic` looks like an attribute.
                nodes.update(node._replace(attribute=name) for name in (*names, "dynamic"))
        return nodes

    def _has_code(self, node: Node) -> bool:
        return bool(self.configuration.blocks(node._replace(attribute="")))

    def _resolve_inputs(self, code: ReachableCode) -> dict[str, Any]:
        names_in_code = self.configuration.collect_names(code.nodes)
        variables = self.read_variables(code.root_variables())
        return variables | self.values.resolve(code.reads, names_in_code)

    @cached_property
    def row_code(self) -> ReachableCode:
        """The code behind all that the row writes or runs."""
        return self.configuration.find_reachable({*self.written_nodes, *self._unstated_nodes})

    @cached_property
    def written_nodes(self) -> set[Node]:
        """The arguments and outputs to which the row gives a value."""
        outputs = [planned.change.address for planned in self.outputs.listed]
        nodes = {
            Node((), ("output", address.removeprefix("output.")))
            for address in (*outputs, *self.outputs.unlisted_values)
        }
        for planned in self.objects:
            if planned.change.op == "update":
                names = {str(changed.path[0]) for changed in planned.paths}
            else:
                after = as_mapping(planned.entry["change"].get("after"))
                names = {name for name, value in after.items() if value is not None}
            if planned.change.op in _WRITING_OPS:
                node = get_node(planned.entry)
                nodes.update(node._replace(attribute=name) for name in (*names, "dynamic"))
        return nodes

    # Commands

    @property
    def runs_command(self) -> bool:
        return bool(self._command_nodes or self._actions)

    @cached_property
    def command_code(self) -> ReachableCode:
        """The code behind the provisioners, actions and programs that will run."""
        return self.configuration.find_reachable(self._command_nodes, enters_data=False)

    @cached_property
    def command_values(self) -> list[Any]:
        """The values that the words of commands are made from."""
        code = self.command_code
        values = [*self._resolve_inputs(code).values(), *self._own_values.values()]
        values += [planned.invocation["after"] for planned in self._actions]

        names = self.configuration.collect_names(code.nodes)
        targets = {read.target for read in code.reads}
        for planned in self.objects:
            if get_node(planned.entry) in targets:
                after = as_mapping(planned.entry["change"].get("after"))
                values += [after[name] for name in after.keys() & names]
        return values

    @cached_property
    def deferred_programs(self) -> set[Node]:
        reads = find_deferred_reads(self.plan)
        return {node for node in reads if node.head[1] == PROGRAM_DATA_SOURCE}

    @cached_property
    def _command_nodes(self) -> set[Node]:
        nodes = set(self.deferred_programs)
        for planned in self.objects:
            for provisioner in self.provisioners.list_for(planned):
                nodes.update((provisioner.node, provisioner.node._replace(attribute="connection")))

        addresses = [INSTANCE_KEY.sub("", planned.change.address) for planned in self._actions]
        invoked = {address.partition(" ")[0] for address in addresses}
        nodes.update(node for node in self.configuration.nodes("action") if node.address in invoked)
        return nodes

    @cached_property
    def _own_values(self) -> dict[str, Any]:
        """What provisioners may read as ``self``. Of a deleted object, nothing else is covered."""
        values = {}
        for planned in self.objects:
            for _, event, node in self.provisioners.list_for(planned):
                nodes = [node, node._replace(attribute="connection")]
                names = self.configuration.collect_names(nodes)
                side = planned.entry["change"].get("before" if event == "destroy" else "after")
                if "self" in names:
                    own = as_mapping(side)
                    # `self` alone, as in `jsonencode(self)`, reads every attribute.
                    for name in own.keys() & names or own:
                        values[f"{planned.change.address}.{name} on {event}"] = own[name]
        return values

    @cached_property
    def deployed_code(self) -> ReachableCode:
        """All code whose values can end up in an object, a root output or a command."""
        roots = set(self._unstated_nodes)
        for node in self.configuration.nodes():
            is_root_output = node.kind == "output" and not node.scope
            if self._is_call_of_known_module(node):
                # The call's other arguments are reached through the module's variables.
                roots.update(node._replace(attribute=name) for name in ("count", "for_each"))
            elif is_root_output or node.kind not in _PASSIVE_KINDS:
                roots.add(node)
        return self.configuration.find_reachable(roots)

    def _is_call_of_known_module(self, node: Node) -> bool:
        if node.kind != "module":
            return False
        return self.configuration.modules.get((*node.scope, node.head[1])) is not None

    # Providers

    @cached_property
    def provider_code(self) -> ReachableCode:
        """The code behind the provider blocks that can affect the deploy."""
        unused_names = set() if self.has_unstated_effects else self._find_unused_providers()
        nodes = self.configuration.nodes("provider")
        return self.configuration.find_reachable(
            node for node in nodes if node.head[1] not in unused_names
        )

    def _find_unused_providers(self) -> set[str]:
        """Return the local names of the providers that no changed object uses."""
        used_sources = {planned.entry.get("provider_name") for planned in self.objects}
        all_names, used_names = set(), set()
        providers = as_mapping(get_child(self.plan.get("configuration"), "provider_config"))
        for provider in providers.values():
            name = as_string(get_child(provider, "name"))
            all_names.add(name)
            if as_string(get_child(provider, "full_name")) in used_sources:
                used_names.add(name)
        return all_names - used_names

    @cached_property
    def provider_only_variables(self) -> set[str]:
        """The variables that only providers and the backend use, such as a job's credentials."""
        nodes = self.configuration.nodes("provider", "terraform")
        variables = self.configuration.find_reachable(nodes).root_variables()
        if not variables:
            return set()
        return variables - self.deployed_code.root_variables()

    @cached_property
    def provider_only_reads(self) -> set[Reference]:
        """The references to data sources and objects that only the provider blocks have."""
        if not self.provider_code.reads:
            return set()
        return self.provider_code.reads - self.deployed_code.reads

    # Variables

    def read_variables(self, names: Iterable[str]) -> dict[str, Any]:
        """Return the values of variables by address. A plan has none for an ephemeral variable."""
        return {
            f"var.{name}": self.values.variables.get(name)
            for name in names
            if not self.is_ephemeral(name)
        }

    def is_ephemeral(self, variable: str) -> bool:
        return self.configuration.setting(Node((), ("variable", variable)), "ephemeral") == "true"

    def is_sensitive(self, variable: str) -> bool:
        return self.configuration.setting(Node((), ("variable", variable)), "sensitive") == "true"

    @cached_property
    def assignments_in_files(self) -> dict[str, Expression]:
        """The values that the variables would have in a job with an empty environment."""
        return dict(
            read_assignments(self.workplace.stack, self.root_module, self._unit_environment)
        )

    @property
    def _unit_environment(self) -> dict[str, str]:
        """What a unit of Terragrunt sets. A sensitive input is often a credential of the job."""
        wrapping = get_wrapping(self.workplace)
        if wrapping is None:
            return {}
        return {
            name: wrapping.remove_local_paths(value) if name.startswith("TF_VAR_") else value
            for name, value in wrapping.environment.items()
            if not self.is_sensitive(name.removeprefix("TF_VAR_"))
        }

    def find_set_by_environment(self, variables: Iterable[str]) -> list[str]:
        """Return those of ``variables`` that the environment sets, except ephemeral ones."""
        stack, environment = self.workplace.stack, self.workplace.environment
        assignments = dict(read_assignments(stack, self.root_module, environment))
        return sorted(
            name
            for name in variables
            if assignments.get(name) != self.assignments_in_files.get(name)
            and not self.is_ephemeral(name)
        )

    @cached_property
    def possible_strings(self) -> PossibleStrings:
        """Evaluates the code's strings, with the plan's variables, to find the files they name."""
        strings_by_variable = {
            name: set(extract_strings(value))
            for name, value in self.values.variables.items()
            if not self.is_ephemeral(name)
        }
        workspace = get_workspace(self.workplace.stack, self.workplace.environment)
        return PossibleStrings(self.configuration, strings_by_variable, workspace)
