"""Decides between which two commands of an adapter each ``meanwhile`` step runs."""

from collections import deque
from collections.abc import Iterable, Iterator

from recorder.scenarios.steps import Outside
from sluiceway.processes import Command


class MeanwhileQueue:
    """The ``meanwhile`` steps that have not run yet, in the scenario's order."""

    def __init__(self, steps: Iterable[Outside]) -> None:
        self.pending = deque(steps)
        self._commands_since_last_step: list[str] = []

    def due_before(self, command: Command) -> Iterator[Outside]:
        """Yield the steps to run before ``command`` starts. Call this for every command."""
        command_line = " ".join(command.argv)
        while self.pending and self._is_due(self.pending[0], command_line, command):
            self._commands_since_last_step.clear()
            yield self.pending.popleft()
        self._commands_since_last_step.append(command_line)

    def _is_due(self, step: Outside, command_line: str, command: Command) -> bool:
        if step.between_looks:
            return command.look > 1
        if not step.after and not step.before:
            return command.writes

        if step.after and not any(step.after in line for line in self._commands_since_last_step):
            return False
        return step.before in command_line
