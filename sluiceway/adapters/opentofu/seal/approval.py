"""Decides what an approval of a plan covers.

If the plan states all that a deploy does, its values are enough. Otherwise everything counts that the plan was made
from. The code is then read only to take out what differs from job to job; what can't be followed stays in.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.json_trees import Tree, as_mapping, as_string, canonical_string, get_child
from sluiceway.adapters.opentofu.code.backends import (
    backend_arguments,
    describe_state_location,
    get_workspace,
)
from sluiceway.adapters.opentofu.code.configuration import Configuration, Node, ReachableCode
from sluiceway.adapters.opentofu.code.digests import (
    block_digest,
    digest,
    expression_digest,
    module_digest,
)
from sluiceway.adapters.opentofu.code.modules import Module
from sluiceway.adapters.opentofu.code.possible_strings import PossibleStrings
from sluiceway.adapters.opentofu.code.variables import read_assignments
from sluiceway.adapters.opentofu.plan import unstated
from sluiceway.adapters.opentofu.plan.changes import Planned
from sluiceway.adapters.opentofu.plan.unstated import Provisioners, node_of
from sluiceway.adapters.opentofu.seal.files import InputFiles
from sluiceway.adapters.opentofu.seal.outputs import Outputs
from sluiceway.adapters.opentofu.seal.values import PlanValues, strings_in
from sluiceway.model.stacks import Stack
from sluiceway.model.text import join_names

_NO_ROOTS = ("provider", "terraform", "check", "variable", "local", "data", "ephemeral", "output")
"""The blocks whose values go into no object, or only if something refers to them."""
_CALL_SETTINGS = ("count", "for_each")
_DIFFERS_BY_MACHINE = ("external", "http")
_MOST = 4


@dataclass(frozen=True, slots=True)
class Coverage:
    """What an approval covers. The values of ``changes`` and ``inputs`` are secret.

    ``changes`` is by address, ``inputs`` by a name for people. ``gaps`` name what can't be covered, and ``varying``
    what is covered although it may differ from job to job.
    """

    changes: dict[str, str] = field(repr=False)
    inputs: dict[str, str] = field(repr=False)
    gaps: tuple[str, ...] = ()
    varying: tuple[str, ...] = ()
    files_changed: Callable[[], bool] = lambda: False
    """Tells whether a covered file was edited since. The apply reads them again, perhaps after a long prompt."""

    def by_address(self) -> dict[str, str]:
        """Return what is sealed of each change. The inputs go with the first."""
        first = min(self.changes)
        return {**self.changes, first: self.changes[first] + digest(sorted(self.inputs.items()))}


def target_of(stack: Stack, workspace: str, plan: Tree, changes: Sequence[Planned]) -> str:
    """Return what an approval covers before there is a key: names that anybody who reads the code knows."""
    addresses = {node_of(planned.entry).address for planned in changes if planned.is_object}
    aliases = sorted(
        (address, key)
        for address, resource in unstated.configured_resources(plan)
        if address in addresses
        and "." in (key := as_string(resource.get("provider_config_key"))).rpartition(":")[2]
    )
    settings: list[Any] = [list(stack.options.get("varFiles", ())), backend_arguments(stack)]
    settings += [aliases] if aliases else []
    return ascii([workspace, *settings]) if workspace != "default" or any(settings) else ""


class Sealer:
    """Works out the coverage of one plan."""

    def __init__(
        self, place: Workplace, plan: Tree, configuration: Configuration, changes: Sequence[Planned]
    ) -> None:
        self._place, self._plan, self._configuration = place, plan, configuration
        self._values = PlanValues(plan)
        self._objects = [planned for planned in changes if planned.is_object]
        self._actions = [planned for planned in changes if not planned.entry]
        self.provisioners = Provisioners(plan, configuration)
        self.outputs = Outputs(configuration, self._values, changes)
        self.changes = [*self._objects, *self.outputs.on_row, *self._actions]
        """The changes that the row lists."""

    def coverage(self) -> Coverage:
        """Return what an approval of the row covers."""
        inputs = {
            "the state's location": describe_state_location(self._place, self._root),
            **self.outputs.beside_row,
        }
        inputs |= self._providers_chosen() | self._providers_configured()
        files = InputFiles(self._place, self._strings)
        for planned in self._objects:  # a provider may read these during the apply
            files.add_named_by_values(
                strings_in(planned.entry["change"].get("after"), with_keys=False)
            )
        if self._is_open:
            inputs |= self._everything(files)
        counted, untracked = files.collect()
        contents = inputs["the files"] = files.digest(counted)
        names = sorted(map(files.name_of, untracked))
        varying = (*self._varying(), *(f"the untracked file {name}" for name in names))
        stated = {planned.change.address: planned.stated for planned in self.changes}
        return Coverage(
            stated,
            inputs,
            tuple(self._gaps(files)),
            varying,
            lambda: files.digest(counted) != contents,
        )

    @cached_property
    def _root(self) -> Module:
        root = self._configuration.modules[()]
        assert root is not None  # noqa: S101 - only a called module can be unknown
        return root

    @cached_property
    def _unstated(self) -> set[Node]:
        """The blocks for which the apply does something that the plan does not state."""
        configuration = self._configuration
        nodes = self.outputs.unknown.union(
            map(node_of, unstated.data_read_during_apply(self._plan))
        )
        for planned in self._objects:
            writes = planned.change.op in ("create", "update", "replace")
            if self.provisioners.run_for(planned) or (
                writes and self._has_unstated_argument(planned.entry)
            ):
                nodes.add(node_of(planned.entry))
            if planned.change.op == "delete" and self.provisioners.are_in_removed_blocks:
                nodes.update(configuration.nodes("removed"))
        return nodes.union(configuration.nodes("action") if self._actions else ())

    def _has_unstated_argument(self, entry: Tree) -> bool:
        configuration = self._configuration
        return (
            not configuration.blocks(node_of(entry))
            or entry["change"].get("after_unknown") is True
            or bool(unstated.unknown_arguments(configuration, entry))
            or unstated.may_have_write_only(configuration, entry)
        )

    @cached_property
    def _is_open(self) -> bool:
        """Whether the row has anything that its plan does not state."""
        return bool(self._unstated or self._actions or self.outputs.has_unsealed_values)

    @cached_property
    def _deployed(self) -> ReachableCode:
        """All code whose values can go into an object, an output or a command."""
        configuration = self._configuration
        roots = set(self._unstated)
        for node in configuration.nodes():
            if (
                node.kind == "module"
                and configuration.modules.get((*node.scope, node.head[1])) is not None
            ):
                roots.update(node._replace(attribute=name) for name in _CALL_SETTINGS)
            elif node.kind not in _NO_ROOTS or (node.kind == "output" and not node.scope):
                roots.add(node)
        return configuration.find_reachable(roots)

    @cached_property
    def _only_for_providers(self) -> set[str]:
        """The variables that only providers and the backend use. Each job may have its own credentials."""
        used = self._configuration.find_reachable(
            self._configuration.nodes("provider", "terraform")
        ).root_variables()
        return used and used - self._deployed.root_variables()

    def _is_ephemeral(self, variable: str) -> bool:
        return self._configuration.setting(Node((), ("variable", variable)), "ephemeral") == "true"

    @cached_property
    def _strings(self) -> PossibleStrings:
        variables = self._values.variables.items()
        strings = {
            name: set(strings_in(value))
            for name, value in variables
            if not self._is_ephemeral(name)
        }
        return PossibleStrings(
            self._configuration, strings, get_workspace(self._place.stack, self._place.environment)
        )

    def _variables(self, names: Iterable[str]) -> dict[str, Any]:
        return {
            f"var.{name}": self._values.variables.get(name)
            for name in names
            if not self._is_ephemeral(name)
        }

    def _code(self, reach: ReachableCode) -> str:
        blocks = {node: self._configuration.blocks(node) for node in reach.nodes}
        return digest(
            sorted((node, list(map(block_digest, own))) for node, own in blocks.items() if own)
        )

    def _everything(self, files: InputFiles) -> dict[str, str]:
        """Return all that the plan was made from, and add its files to ``files``."""
        variables = self._variables(self._values.variables.keys() - self._only_for_providers)
        data = self._values.read_by(
            read for read in self._deployed.reads if read.target.kind == "data"
        )
        behind = self._behind_unstated
        reads = (read for read in behind.reads if read.target.kind == "resource")
        objects = self._values.read_by(reads, self._configuration.collect_names(behind.nodes))
        files.add_modules()
        files.add_named_by_code(self._deployed.nodes)
        files.add_named_by_values(strings_in(list(variables.values())), as_commands=True)
        files.add_named_by_values(strings_in(list(data.values())))
        modules = self._configuration.modules
        digests = {
            module: module_digest(module) for module in set(modules.values()) if module is not None
        }
        code = sorted(
            (scope, digests[module] if module else "") for scope, module in modules.items()
        )
        return {"the code": digest(code), **_written(variables | data | objects)}

    @cached_property
    def _behind_unstated(self) -> ReachableCode:
        return self._configuration.find_reachable(self._unstated)

    def _providers_chosen(self) -> dict[str, str]:
        """Return what decides which provider configuration each object uses. The plan's changes don't tell."""
        roots = set()
        for node in (node_of(planned.entry) for planned in self._objects):
            roots.add(node._replace(attribute="provider"))
            calls = enumerate(node.scope)
            roots.update(
                Node(node.scope[:depth], ("module", name), "providers") for depth, name in calls
            )
        reach = self._configuration.find_reachable(roots)
        values = self._variables(reach.root_variables()) | self._values.read_by(reach.reads)
        return {"the choice of providers": self._code(reach), **_written(values)}

    @cached_property
    def _behind_providers(self) -> ReachableCode:
        """The code of the provider blocks, apart from those of providers that no change of the row uses."""
        used = {planned.entry.get("provider_name") for planned in self._objects}
        sources: dict[str, set[str]] = {}
        for provider in map(
            as_mapping,
            as_mapping(get_child(self._plan.get("configuration"), "provider_config")).values(),
        ):
            sources.setdefault(as_string(provider.get("name")), set()).add(
                as_string(provider.get("full_name"))
            )
        unused = {name for name, full_names in sources.items() if used.isdisjoint(full_names)}
        nodes = self._configuration.nodes("provider")
        return self._configuration.find_reachable(
            node for node in nodes if self._is_open or node.head[1] not in unused
        )

    @cached_property
    def _provider_files(self) -> tuple[str, list[str]]:
        """A digest of the tracked files that the providers' settings name, and the names of the others: credentials."""
        files = InputFiles(self._place, self._strings)
        files.add_named_by_code(self._behind_providers.nodes, directories=False)
        named, untracked = files.collect()
        return files.digest(named - untracked), list(map(files.name_of, untracked))

    def _providers_configured(self) -> dict[str, str]:
        """Return the providers' settings, without what only they take from the environment or from a data source."""
        reach = self._behind_providers
        if not reach.nodes:
            return {}
        in_files = dict(read_assignments(self._place.stack, self._root, {}))
        own = {
            name
            for name in reach.root_variables() & self._only_for_providers
            if not self._is_ephemeral(name)
        }
        settings = [
            (name, expression_digest(in_files[name])) for name in sorted(own & in_files.keys())
        ]
        values = self._variables(reach.root_variables() - own)
        values |= self._values.read_by(reach.reads and reach.reads & self._deployed.reads)
        contents, _ = self._provider_files
        return {
            "the providers' settings": digest((self._code(reach), settings, contents)),
            **_written(values),
        }

    def _from_environment(self, variables: Iterable[str]) -> list[str]:
        stack, root = self._place.stack, self._root
        in_files, in_job = (
            dict(read_assignments(stack, root, {})),
            dict(read_assignments(stack, root, self._place.environment)),
        )
        names = (name for name in variables if in_job.get(name) != in_files.get(name))
        return sorted(name for name in names if not self._is_ephemeral(name))

    def _gaps(self, files: InputFiles) -> Iterator[str]:
        """Yield what a deploy of this row depends on and no approval can cover."""
        behind, configuration = self._behind_unstated, self._configuration
        if callers := self._values.callers(behind.reads):
            yield f"who is calling ({join_names(callers, _MOST)})"
        ephemeral = [node.address for node in behind.nodes if node.kind == "ephemeral"]
        ephemeral += [f"var.{name}" for name in behind.root_variables() if self._is_ephemeral(name)]
        if ephemeral:
            yield f"ephemeral values ({join_names(sorted(set(ephemeral)), _MOST)})"
        late = {node_of(entry) for entry in unstated.data_read_during_apply(self._plan)}
        # A policy document is made of its arguments alone.
        if names := sorted(
            node.address for node in late if not node.head[1].endswith("_policy_document")
        ):
            yield f"what is read during the deploy ({join_names(names, _MOST)})"
        if names := sorted({node.address for node in behind.nodes if files.may_miss_reads(node)}):
            yield f"files that are read by a computed path ({join_names(names, _MOST)})"
        if self.outputs.unsteady:
            yield f"outputs that follow a value which the provider updates ({join_names(self.outputs.unsteady, _MOST)})"
        if any(map(self.provisioners.run_for, self._objects)):
            yield "what commands read from the environment, or from files that the code does not name"
        of_providers = self._behind_providers.root_variables()
        variables = self._from_environment(of_providers & self._only_for_providers)
        variables += filter(self._is_ephemeral, of_providers)
        nodes = [Node((), ("variable", name)) for name in variables]
        settings = [
            node.address for node in nodes if configuration.setting(node, "sensitive") != "true"
        ]
        reads = self._behind_providers.reads and self._behind_providers.reads - self._deployed.reads
        settings += {read.target.address for read in reads if not self._values.callers([read])}
        settings += self._provider_files[1]
        if settings:
            yield f"what only providers take from the environment or read ({join_names(sorted(set(settings)), _MOST)})"

    def _varying(self) -> Iterator[str]:
        """Yield the covered values that are known to differ between jobs."""
        changed = [
            node_of(planned.entry) for planned in self._objects if planned.change.op != "delete"
        ]
        changed += [Node((), ("output", planned.change.name)) for planned in self.outputs.on_row]
        stated = self._configuration.find_reachable(changed)
        yield from self._values.callers(stated.reads)
        reach = self._deployed if self._is_open else stated
        variables = (
            self._values.variables.keys() - self._only_for_providers
            if self._is_open
            else stated.root_variables()
        )
        yield from (
            f"var.{name} from the environment" for name in self._from_environment(variables)
        )
        in_files = dict(read_assignments(self._place.stack, self._root, {}))
        for name in sorted(
            self._behind_providers.root_variables() & self._only_for_providers & in_files.keys()
        ):
            variable = Node((), ("variable", name))
            if self._configuration.setting(
                variable, "sensitive"
            ) == "true" and not self._is_ephemeral(name):
                yield f"{variable.address} if a var file sets it"
        data = {read.target for read in reach.reads if read.target.kind == "data"}
        yield from sorted(node.address for node in data if node.head[1] in _DIFFERS_BY_MACHINE)
        code = (
            "".join(value)
            for node in stated.nodes
            for _, value in self._configuration.attributes(node)
        )
        if any("path.cwd" in expression or "abspath(" in expression for expression in code):
            yield "the checkout's path (path.cwd or abspath)"


def _written(values: dict[str, Any]) -> dict[str, str]:
    return {name: canonical_string(value, keep_null=True) for name, value in values.items()}
