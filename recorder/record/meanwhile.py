"""Decides between which two commands of an adapter each ``meanwhile`` step runs."""

from collections import deque
from collections.abc import Iterable, Iterator

from recorder.scenarios.model import Outside
from sluiceway.processes import Command


class Meanwhile:
    """The steps that have not run yet, in their order."""

    def __init__(self, steps: Iterable[Outside]) -> None:
        self.pending = deque(steps)
        self._started: list[str] = []
        """The command lines since the last step ran."""

    def due_before(self, command: Command) -> Iterator[Outside]:
        """Yield the steps to run before ``command`` starts. Call it for every command."""
        line = " ".join(command.argv)
        while self.pending and self._is_due(self.pending[0], line, command):
            self._started.clear()
            yield self.pending.popleft()
        self._started.append(line)

    def _is_due(self, step: Outside, line: str, command: Command) -> bool:
        if step.between_looks:
            return command.look > 1
        if not step.after and not step.before:
            return command.writes
        is_late_enough = not step.after or any(step.after in earlier for earlier in self._started)
        return is_late_enough and step.before in line
