"""Lists what an adapter writes, links or removes in the places where its tool will look.

Those are the stack's directory, and the directories for which a command has a placeholder. A
scenario with ``keep`` has these changes in its snapshots, and the variables of ``Command.tuning``.
"""

import os
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

from recorder.inputs import InputFile
from sluiceway.processes import Command, Outcome, Runner, Running
from sluiceway.processes.protocol import replace_private_copies

_Entries = dict[str, tuple[str, str]]
"""The kind and the text of each file, link and empty directory, by path."""


class FileChangesRunner:
    """A ``Runner`` that appends to ``inputs`` what changed since the previous command ended.

    ``clean`` masks a text and removes its temporary paths.
    """

    def __init__(
        self, inner: Runner, directory: Path, inputs: list[InputFile], clean: Callable[[str], str]
    ) -> None:
        self._inner = inner
        self._inputs = inputs
        self._clean = clean
        self._directories = {str(directory): directory.name}
        self._entries = self._scan()

    def start(self, command: Command) -> Running:
        for placeholder, path in command.placeholders.items():
            self._directories[path] = placeholder
        moment = f"before {' '.join(command.argv[:2])}"
        self.list_changes(moment)
        for name, value in command.tuning.items():
            # An adapter replaces TMPDIR only if the path of its private directory is short.
            if name != "TMPDIR":
                text = self._clean(replace_private_copies(value, command.originals))
                self._inputs.append(InputFile(f"{moment}: variable {name}", text))
        return _WatchedCommand(self._inner.start(command), self._ignore_changes)

    def run(self, command: Command) -> Outcome:
        return self.start(command).wait()

    def list_changes(self, moment: str) -> None:
        before, self._entries = self._entries, self._scan()
        for name in sorted(before.keys() | self._entries.keys()):
            if before.get(name) != self._entries.get(name):
                kind, text = self._entries.get(name, ("gone", ""))
                self._inputs.append(InputFile(f"{moment}: {kind} {name}", self._clean(text)))

    def _ignore_changes(self) -> None:
        self._entries = self._scan()

    def _scan(self) -> _Entries:
        entries = {}
        for directory, placeholder in self._directories.items():
            for path, kind, text in _walk(directory):
                entries[placeholder + path.removeprefix(directory)] = kind, text
        return entries


@dataclass(frozen=True, slots=True)
class _WatchedCommand:
    inner: Running
    on_end: Callable[[], None]

    def wait(self) -> Outcome:
        outcome = self.inner.wait()
        self.on_end()
        return outcome


def _walk(directory: str) -> Iterator[tuple[str, str, str]]:
    """Yield the path, kind and text of everything below ``directory``, if that is one."""
    try:
        entries = list(os.scandir(directory))
    except OSError:
        return

    for entry in entries:
        if entry.is_symlink():
            yield entry.path, "link", str(Path(entry).readlink())
        elif entry.is_dir():
            yield from list(_walk(entry.path)) or [(entry.path, "directory", "")]
        else:
            yield entry.path, "file", Path(entry).read_bytes().decode("utf-8", "replace")
