"""Captures the private files that an adapter passes to its tool, such as rendered manifests.

A recording contains only the names of these files. With ``showInputs``, a scenario's snapshots
contain their masked content as well. They also list each copy of a directory that the job has
built for a command, such as a chart with its dependencies.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple

from sluiceway.processes import Command, Outcome, Runner, Running
from sluiceway.processes.protocol import replace_private_copies


class InputFile(NamedTuple):
    """A file as one command received it. ``heading`` names the command and the file."""

    heading: str
    masked_text: str


@dataclass(frozen=True, slots=True)
class InputsRunner:
    """A ``Runner`` that appends to ``inputs`` each file under ``private`` that a command names."""

    inner: Runner
    private: Path
    inputs: list[InputFile]
    mask: Callable[[str], str]

    def start(self, command: Command) -> Running:
        program_and_verb = " ".join(command.argv[:2])
        for file in self._find_private_files(command):
            name = file.relative_to(self.private).as_posix()
            text = file.read_bytes().decode("utf-8", "replace")
            self.inputs.append(InputFile(f"{program_and_verb} < {name}", self.mask(text)))
        for copy in self._find_built_copies(command):
            text = replace_private_copies("".join(_describe_copy(copy)), command.originals)
            self.inputs.append(InputFile(f"{program_and_verb} < a built copy", self.mask(text)))
        return self.inner.start(command)

    def run(self, command: Command) -> Outcome:
        return self.start(command).wait()

    def _find_private_files(self, command: Command) -> Iterator[Path]:
        private = str(self.private)
        for argument in command.argv:
            if private not in argument:
                continue
            # An argument is either a path or ``--flag=path``. The path may be a directory.
            path = Path(argument.rpartition("=")[2])
            if path.is_relative_to(self.private):
                candidates = [path, *sorted(path.glob("*"))]
                yield from (file for file in candidates if file.is_file())

        # A tool that reads "." in a private copy of the repo may read any file of that copy.
        if "." in command.argv:
            for copy in map(Path, command.originals):
                if copy.is_relative_to(self.private) and command.cwd.is_relative_to(copy):
                    yield from (file for file in sorted(copy.rglob("*")) if file.is_file())

    def _find_built_copies(self, command: Command) -> Iterator[Path]:
        """Yield the copies that a command names or runs in. A job builds them for all stacks."""
        for copy in map(Path, command.originals):
            is_used = copy == command.cwd or str(copy) in command.argv
            if is_used and copy.is_dir() and not copy.is_relative_to(self.private):
                yield copy


def _describe_copy(directory: Path, prefix: str = "") -> Iterator[str]:
    """Yield a line for each link, directory and file, with a link's target or a file's content."""
    for entry in sorted(directory.iterdir()):
        name = prefix + entry.name
        if entry.is_symlink():
            yield f"{name} -> {entry.readlink()}\n"
        elif entry.is_dir():
            yield f"{name}/\n"
            yield from _describe_copy(entry, f"{name}/")
        else:
            yield f"{name}: {entry.read_bytes().decode('utf-8', 'replace')}\n"


def format_inputs(inputs: list[InputFile]) -> Iterator[str]:
    """Yield each file's heading and content. Repeated content is referred to by its number."""
    number_by_text: dict[str, int] = {}
    for heading, text in inputs:
        is_new = text not in number_by_text
        number = number_by_text.setdefault(text, len(number_by_text) + 1)
        yield f"{heading} (text {number})"

        if is_new and text:
            for line in text.removesuffix("\n").split("\n"):
                yield f"  {line}"
