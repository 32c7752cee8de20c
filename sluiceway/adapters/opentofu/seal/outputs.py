"""Decides which changed outputs a row lists, and which of their values an approval covers.

If no object changes, all changed outputs are listed, because other stacks may wait for them.
Otherwise new outputs are one effect. Outputs with the caller's identity only get a note: they change
for one job and not for the next, and that must not block the deploy of the objects.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from sluiceway.adapters.json_trees import contains_true
from sluiceway.adapters.opentofu.code.configuration import Configuration, Node, Reference
from sluiceway.adapters.opentofu.plan.changes import PlannedChange
from sluiceway.adapters.opentofu.plan.unstated import list_argument_names
from sluiceway.adapters.opentofu.seal.values import PlanValues
from sluiceway.model.notes import REPEATS_EFFECT, Note
from sluiceway.model.text import join_names

_MAX_NAMES = 3


class Outputs:
    """The changed outputs of a plan, grouped by how the row treats them."""

    def __init__(
        self, configuration: Configuration, values: PlanValues, changes: Sequence[PlannedChange]
    ) -> None:
        self._configuration = configuration
        self._values = values
        self._objects_change = any(planned.is_object for planned in changes)

        self.listed: list[PlannedChange] = []
        self.unlisted_values: dict[str, str] = {}
        """The sealed values of the new outputs that are an effect, by address."""
        self.unknown_nodes: set[Node] = set()
        """The outputs whose value is known only after the apply."""
        self.volatile: list[str] = []
        """The outputs that may change with each refresh, such as the time of the last backup."""
        self._identity_sources: dict[str, list[str]] = {}

        reads_by_output = self._trace_outputs()
        for planned in changes:
            if planned.is_output:
                self._classify(planned, reads_by_output.get(planned.change.address, set()))

        # This includes outputs that don't change in this job, because they may in another.
        self.unsealed_nodes = {
            Node((), ("output", address.removeprefix("output.")))
            for address, reads in reads_by_output.items()
            if address in self.volatile
            or (self._objects_change and values.find_identity_reads(reads))
        }

    def describe(self) -> Iterator[str]:
        """Yield notes about outputs that aren't listed, or that differ between jobs."""
        if self.unlisted_values:
            names = join_names(sorted(self.unlisted_values), _MAX_NAMES)
            yield Note(f"also adds {names}", REPEATS_EFFECT)
        for address, sources in self._identity_sources.items():
            names = join_names(sources, _MAX_NAMES)
            yield f"{address} depends on the caller's identity, because it contains {names}"

    def _trace_outputs(self) -> dict[str, set[Reference]]:
        """Return what each root output reads, or nothing if no output reads a varying value.

        Tracing each output separately is costly, so all of them are first traced together.
        """
        find_reachable = self._configuration.find_reachable
        nodes = [node for node in self._configuration.nodes("output") if not node.scope]
        all_reads = find_reachable(nodes).reads

        reads_identity = bool(self._values.find_identity_reads(all_reads))
        if reads_identity or any(self._values.find_refreshed_names(read) for read in all_reads):
            return {node.address: find_reachable([node]).reads for node in nodes}
        return {}

    def _classify(self, planned: PlannedChange, reads: set[Reference]) -> None:
        address = planned.change.address
        identity_sources = self._values.find_identity_reads(reads)
        if identity_sources:
            self._identity_sources[address] = identity_sources
        is_hidden = bool(identity_sources) and self._objects_change

        sealed_values = planned.sealed_values
        if is_hidden:
            sealed_values = ""
        elif self._reads_volatile_attribute(reads):
            self.volatile.append(address)
            sealed_values = ""
        elif contains_true(planned.entry["change"].get("after_unknown")):
            self.unknown_nodes.add(Node((), ("output", planned.change.name)))

        if planned.change.op == "create" and self._objects_change:
            self.unlisted_values[address] = sealed_values
        elif not is_hidden:
            self.listed.append(replace(planned, sealed_values=sealed_values))

    def _reads_volatile_attribute(self, reads: Iterable[Reference]) -> bool:
        """Check for an attribute that the refresh changed, and that the code doesn't set."""
        for read in reads:
            refreshed = self._values.find_refreshed_names(read)
            if refreshed and refreshed - list_argument_names(self._configuration, read.target):
                return True
        return False
