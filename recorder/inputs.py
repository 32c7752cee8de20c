"""The private files that an adapter hands to its tool. A recording holds only their names."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

from sluiceway.processes import Command, Outcome, Runner, Running


@dataclass(frozen=True, slots=True)
class InputsRunner:
    """A ``Runner`` that adds to ``inputs`` each file below ``private`` that a command names.

    ``mask`` gets each file's text.
    """

    inner: Runner
    private: Path
    inputs: list[tuple[str, list[str]]]
    """A heading and the lines, for each command and file."""
    mask: Callable[[str], str]

    def start(self, command: Command) -> Running:
        """Note the files of ``command``, and start it."""
        for file in self._files_of(command):
            heading = f"{' '.join(command.argv[:2])} < {file.relative_to(self.private).as_posix()}"
            lines = self.mask(file.read_bytes().decode("utf-8", "replace")).split("\n")
            self.inputs.append((heading, lines))
        return self.inner.start(command)

    def run(self, command: Command) -> Outcome:
        """Start ``command`` and wait for it."""
        return self.start(command).wait()

    def _files_of(self, command: Command) -> Iterator[Path]:
        for path in (Path(argument.rpartition("=")[2]) for argument in command.argv):
            if path.is_relative_to(self.private):
                yield from (file for file in (path, *sorted(path.glob("*"))) if file.is_file())


def input_lines(inputs: list[tuple[str, list[str]]]) -> Iterator[str]:
    """Yield each heading, numbered after its text, and each text the first time."""
    numbers: dict[tuple[str, ...], int] = {}
    for heading, lines in inputs:
        is_new = tuple(lines) not in numbers
        yield f"{heading} (text {numbers.setdefault(tuple(lines), len(numbers) + 1)})"
        if is_new:
            yield from (f"  {line}" for line in (lines if lines[-1] else lines[:-1]))
