"""Traces which code a plan's changes depend on, and whether the plan states all their effects."""

from collections.abc import Iterable, Sequence
from functools import cached_property
from typing import NamedTuple

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.json_trees import Tree, as_mapping, as_string, get_child
from sluiceway.adapters.opentofu.code.backends import get_workspace
from sluiceway.adapters.opentofu.code.configuration import (
    Configuration,
    Node,
    ReachableCode,
    Reference,
)
from sluiceway.adapters.opentofu.code.hcl import Expression
from sluiceway.adapters.opentofu.code.modules import Module
from sluiceway.adapters.opentofu.code.possible_strings import PossibleStrings
from sluiceway.adapters.opentofu.code.variables import read_assignments
from sluiceway.adapters.opentofu.plan.changes import PlannedChange
from sluiceway.adapters.opentofu.plan.unstated import (
    Provisioners,
    find_deferred_reads,
    find_unknown_arguments,
    get_node,
    may_set_write_only,
)
from sluiceway.adapters.opentofu.seal.files import InputFiles
from sluiceway.adapters.opentofu.seal.outputs import Outputs
from sluiceway.adapters.opentofu.seal.values import PlanValues, extract_strings
from sluiceway.adapters.opentofu.wrapping import get_wrapping

# The values of these blocks reach an object only if other code refers to them.
_PASSIVE_KINDS = frozenset(
    {"provider", "terraform", "check", "variable", "local", "data", "ephemeral", "output"}
)


class ProviderFiles(NamedTuple):
    """The files that the providers' settings name. Untracked ones are usually credentials."""

    tracked_digest: str
    untracked_names: list[str]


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

    # What the plan leaves unstated

    @cached_property
    def has_unstated_effects(self) -> bool:
        return bool(self._unstated_nodes or self._actions or self.outputs.has_unsealed_values)

    @cached_property
    def unstated_code(self) -> ReachableCode:
        """The code that determines the effects that the plan doesn't state."""
        return self.configuration.find_reachable(self._unstated_nodes)

    @cached_property
    def _unstated_nodes(self) -> set[Node]:
        nodes = {*self.outputs.unknown_nodes, *find_deferred_reads(self.plan)}
        for planned in self.objects:
            if self.provisioners.may_run_for(planned) or self._writes_unstated_argument(planned):
                nodes.add(get_node(planned.entry))
            if planned.change.op == "delete" and self.provisioners.exist_in_removed_blocks:
                nodes.update(self.configuration.nodes("removed"))
        if self._actions:
            nodes.update(self.configuration.nodes("action"))
        return nodes

    def _writes_unstated_argument(self, planned: PlannedChange) -> bool:
        if planned.change.op not in ("create", "update", "replace"):
            return False
        entry = planned.entry
        # Without the object's code, we can't rule it out.
        if not self.configuration.blocks(get_node(entry)):
            return True
        return (
            entry["change"].get("after_unknown") is True
            or bool(find_unknown_arguments(self.configuration, entry))
            or may_set_write_only(self.configuration, entry)
        )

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

    @cached_property
    def provider_files(self) -> ProviderFiles:
        files = InputFiles(self.workplace, self.possible_strings)
        files.add_named_by_code(self.provider_code.nodes, directories=False)
        covered, untracked = files.collect()
        names = [files.checkout.display_name(file) for file in untracked]
        return ProviderFiles(files.checkout.digest(covered - untracked), names)

    # Variables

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
