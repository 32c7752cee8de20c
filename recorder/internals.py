"""Summarises what an adapter tells the runtime in one step, and what no row or log line shows.

A secret that is no longer masked changes a snapshot only if the tool happened to print it. With
``showInternals``, the snapshot changes in any case. A set of strings is written as its size and a
digest, because it may be long or secret.
"""

import hashlib
import os
import stat
import sys
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from typing import Any, Final, NamedTuple

import sluiceway
from sluiceway.adapters.base import Preview
from sluiceway.job_log.masking import Masker, MaybeSecret
from sluiceway.model.paths import Path
from sluiceway.model.sides import MISSING, UNKNOWN, Sensitive
from sluiceway.processes import Command, Outcome, Runner, Running
from sluiceway.processes.protocol import replace_private_copies

# The fields of ``Command`` that decide how it runs, and that a recording omits.
_COMMAND_FLAGS: Final = ("shown", "writes", "tried", "patient", "sieve", "watch", "seconds")
_COMMAND_NUMBERS: Final = ("tried_above", "crash_code")
_COMMAND_STRINGS: Final = ("without", "answers", "chatter", "cut", "cut_all")

_DIGEST_LENGTH: Final = 6
_PACKAGE_DIRECTORY: Final = sluiceway.__path__[0]


class _Leaf(NamedTuple):
    path: Path
    text: str
    is_marked: bool


class Internals(Masker):
    """A masker that remembers what it is told. It also takes the step's commands and previews.

    With ``hide_paths``, which replaces the replay's temporary paths in a string, the summary of a
    command also covers its ``tuning`` and the files in its private copies, and that of a preview
    covers the digest of its destination.
    """

    def __init__(self, hide_paths: Callable[[str], str] | None = None) -> None:
        super().__init__()
        self._hide_paths = hide_paths
        self._strings_by_role: dict[str, set[str]] = defaultdict(set)
        self._commands: set[str] = set()

    def add(self, values: Iterable[str]) -> None:
        values = list(values)
        super().add(values)
        for value in filter(None, values):
            role = "maybeSecrets" if isinstance(value, MaybeSecret) else "secrets"
            self._strings_by_role[role].add(str(value))

    def exempt(self, names: Iterable[str]) -> None:
        names = list(names)
        super().exempt(names)
        self._strings_by_role["exemptNames"].update(names)

    def add_command(self, command: Command) -> None:
        words = [*command.argv[:2], *_describe_settings(command)]
        if self._hide_paths:
            words[0] = self._hide_paths(words[0])
            words += _describe_environment(command, self._hide_paths)
        self._commands.add(" ".join(words))

    def add_preview(self, preview: Preview) -> None:
        stack_id = preview.diff.stack_id
        for leaf in _list_leaves(preview.inputs, (stack_id,)) if preview.inputs else ():
            self._strings_by_role["inputValues"].add(str(leaf))
        for change in preview.diff.changes:
            for sides in change.sides or ():
                path = (stack_id, change.address, *sides.path)
                leaves = _list_leaves((sides.before, sides.after), path)
                marked_leaves = (str(leaf) for leaf in leaves if leaf.is_marked)
                self._strings_by_role["markedValues"].update(marked_leaves)
                if sides.is_next_to_secret:
                    self._strings_by_role["fieldsNextToSecrets"].add(str(path))
                if sides.key:
                    self._strings_by_role["variableNames"].add(f"{path} {sides.key}")

        if self._hide_paths and preview.footprint.where:
            self._strings_by_role["destinations"].add(preview.footprint.where)
        if preview.is_free_of_drift:
            self._strings_by_role["stacksFreeOfDrift"].add(stack_id)
        if preview.plan is not None:
            self._strings_by_role["stacksWithPlan"].add(stack_id)

    def to_data(self) -> dict[str, Any]:
        roles = sorted(role for role, strings in self._strings_by_role.items() if strings)
        summaries = {role: _summarise(self._strings_by_role[role]) for role in roles}
        return {**summaries, "commands": sorted(self._commands)}


@dataclass(frozen=True, slots=True)
class InternalsRunner:
    """A ``Runner`` that reports each command to ``internals``."""

    inner: Runner
    internals: Internals

    def start(self, command: Command) -> Running:
        self.internals.add_command(command)
        return self.inner.start(command)

    def run(self, command: Command) -> Outcome:
        return self.start(command).wait()


def _describe_settings(command: Command) -> Iterator[str]:
    yield from (name for name in _COMMAND_FLAGS if getattr(command, name))
    for name in _COMMAND_NUMBERS:
        if (number := getattr(command, name)) is not None:
            yield f"{name}={number}"
    for name in _COMMAND_STRINGS:
        # An adapter replaces TMPDIR only if the path of its private directory is short.
        if strings := set(getattr(command, name)) - {"TMPDIR"}:
            yield f"{name}={_summarise(strings)}"
    if command.stdin:
        yield f"stdin={_summarise([command.stdin.hex()])}"


def _describe_environment(command: Command, hide_paths: Callable[[str], str]) -> Iterator[str]:
    def make_portable(text: str) -> str:
        text = hide_paths(replace_private_copies(text, command.originals))
        text = text.replace(sys.executable, "<python>").replace(_PACKAGE_DIRECTORY, "<package>")
        # A script quotes a path only on a machine on which it has a special character.
        return text.replace("'", "")

    variables = [f"{name}={value}" for name, value in command.tuning.items() if name != "TMPDIR"]
    files = [file for copy in command.originals for file in _describe_files(copy)]
    for name, strings in (("tuning", variables), ("files", files)):
        if strings:
            yield f"{name}={_summarise(map(make_portable, strings))}"


def _describe_files(path: str) -> Iterator[str]:
    """Yield each directory's path, and each file's path with its content and executable bit."""
    if os.path.isdir(path):  # noqa: PTH112 - strings are faster than Path
        yield path
        with os.scandir(path) as entries:
            for entry in entries:
                if not entry.is_symlink():
                    yield from _describe_files(entry.path)
    elif os.path.isfile(path):  # noqa: PTH113
        with open(path, "rb") as file:  # noqa: PTH123
            is_executable = bool(os.fstat(file.fileno()).st_mode & stat.S_IXUSR)
            yield f"{path} {is_executable} {file.read().decode(errors='replace')}"


def _list_leaves(node: Any, path: Path, *, is_marked: bool = False) -> Iterator[_Leaf]:
    if isinstance(node, Sensitive):
        yield from _list_leaves(node.value, path, is_marked=True)
    elif node and isinstance(node, dict | list | tuple):
        for key, child in node.items() if isinstance(node, dict) else enumerate(node):
            yield from _list_leaves(child, (*path, key), is_marked=is_marked)
    else:
        is_marker = node is UNKNOWN or node is MISSING
        yield _Leaf(path, "" if is_marker else str(node), is_marked)


def _summarise(strings: Iterable[str]) -> str:
    """Return the number of strings and their digest, as in ``3:9f86d0``."""
    ordered = sorted(strings)
    digest = hashlib.sha256(ascii(ordered).encode()).hexdigest()
    return f"{len(ordered)}:{digest[:_DIGEST_LENGTH]}"
