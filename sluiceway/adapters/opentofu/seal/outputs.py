"""Decides which changed outputs a row lists, and which of their values an approval can hold."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from sluiceway.adapters.json_trees import contains_true
from sluiceway.adapters.opentofu.code.configuration import Configuration, Node, Reference
from sluiceway.adapters.opentofu.plan.changes import Planned
from sluiceway.adapters.opentofu.plan.unstated import argument_names
from sluiceway.adapters.opentofu.seal.values import PlanValues
from sluiceway.model.text import join_names

_MOST = 3


class Outputs:
    """The outputs of a plan. Alone they are all listed, because other stacks wait for them.

    Beside changes of objects, new outputs are only named in a note. So are those that hold who is calling: they change
    for one job and not for the next, which must not keep the objects from being deployed.
    """

    def __init__(
        self, configuration: Configuration, values: PlanValues, changes: Sequence[Planned]
    ) -> None:
        self._configuration, self._values = configuration, values
        self.on_row: list[Planned] = []
        self.beside_row: dict[str, str] = {}
        """What is sealed of the new outputs that are not listed."""
        self.unknown: set[Node] = set()
        """The outputs whose value is known only after the apply."""
        self.unsteady: list[str] = []
        """The outputs whose value may be different at each refresh, as the time of the last backup is."""
        self._with_caller: dict[str, list[str]] = {}

        is_alone = not any(planned.is_object for planned in changes)
        reads = self._reads_if_any_varies()
        callers = {address: names for address in reads if (names := values.callers(reads[address]))}
        for planned in (planned for planned in changes if planned.is_output):
            address, stated = planned.change.address, planned.stated
            is_left_out = address in callers and not is_alone
            if address in callers:
                self._with_caller[address] = callers[address]
            if is_left_out:
                stated = ""
            elif self._follows_the_provider(reads.get(address, ())):
                self.unsteady.append(address)
                stated = ""
            elif contains_true(planned.entry["change"].get("after_unknown")):
                self.unknown.add(Node((), ("output", planned.change.name)))
            if planned.change.op == "create" and not is_alone:
                self.beside_row[address] = stated
            elif not is_left_out:
                self.on_row.append(replace(planned, stated=stated))
        self.has_unsealed_values = bool(self.unsteady or (callers and not is_alone))

    def _reads_if_any_varies(self) -> dict[str, set[Reference]]:
        """Return what each output reads. That takes a walk for each, so nothing if it could make no difference."""
        nodes = [node for node in self._configuration.nodes("output") if not node.scope]
        all_reads = self._configuration.find_reachable(nodes).reads
        if self._values.callers(all_reads) or any(map(self._values.changed_in_refresh, all_reads)):
            return {
                node.address: self._configuration.find_reachable([node]).reads for node in nodes
            }
        return {}

    def _follows_the_provider(self, reads: Iterable[Reference]) -> bool:
        """Tell whether the refresh changed an attribute that is read, and that no argument of its object sets."""
        return any(
            changed - argument_names(self._configuration, read.target)
            for read in reads
            if (changed := self._values.changed_in_refresh(read))
        )

    def notes(self) -> Iterator[str]:
        """Yield what the row says of outputs that it does not list, or that no other job can deploy."""
        if self.beside_row:
            yield f"also adds {join_names(sorted(self.beside_row), _MOST)}"
        for address, names in self._with_caller.items():
            yield f"{address} changes with who is calling, because it holds {join_names(names, _MOST)}"
