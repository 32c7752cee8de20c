"""Decides which changed outputs a row lists, and which of their values an approval can hold."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from sluiceway.adapters.json_trees import holds_true
from sluiceway.adapters.opentofu.code.configuration import Configuration
from sluiceway.adapters.opentofu.plan.changes import Planned
from sluiceway.adapters.opentofu.seal.values import PlanValues
from sluiceway.model.text import listed

_MOST = 3


class Outputs:
    """The outputs of a plan. Alone they are all listed, because other stacks wait for them.

    Beside changes of objects, new outputs are only named in a note. So are those that hold who is calling: they change
    for one job and not for the next, which must not keep the objects from being deployed.
    """

    def __init__(self, configuration: Configuration, values: PlanValues, changes: Sequence[Planned]) -> None:
        self.on_row: list[Planned] = []
        self.beside_row: dict[str, str] = {}
        """What is sealed of the new outputs that are not listed."""
        is_alone = not any(planned.is_object for planned in changes)
        nodes = [node for node in configuration.nodes("output") if not node.scope]
        all_reads = configuration.reach(nodes).reads
        may_vary = values.callers(all_reads) or any(map(values.changed_in_refresh, all_reads))
        reads = {node.address: configuration.reach([node]).reads for node in nodes} if may_vary else {}
        callers = {address: names for address in reads if (names := values.callers(reads[address]))}
        self.has_unsealed_values = bool(callers) and not is_alone
        self._with_caller: dict[str, list[str]] = {}

        for planned in (planned for planned in changes if planned.is_output):
            address, op = planned.change.address, planned.change.op
            if address in callers:
                self._with_caller[address] = callers[address]
            is_left_out = address in callers and not is_alone
            # What a refresh found may be different again at the next one, as the time of the last backup is.
            is_steady = not is_left_out and not any(map(values.changed_in_refresh, reads.get(address, ())))
            self.has_unsealed_values |= not is_steady or holds_true(planned.entry["change"].get("after_unknown"))
            stated = planned.stated if is_steady else ""
            if op == "create" and not is_alone:
                self.beside_row[address] = stated
            elif not is_left_out:
                self.on_row.append(replace(planned, stated=stated))

    def notes(self) -> Iterator[str]:
        """Yield what the row says of outputs that it does not list, or that no other job can deploy."""
        if self.beside_row:
            yield f"also adds {listed(sorted(self.beside_row), _MOST)}"
        for address, names in self._with_caller.items():
            yield f"{address} changes with who is calling, because it holds {listed(names, _MOST)}"
