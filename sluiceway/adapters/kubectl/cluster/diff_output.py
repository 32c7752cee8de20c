"""Parses the output of ``kubectl diff`` back into objects.

kubectl writes the *live* and the *merged* version of each object to YAML files, and runs a diff
program on them. The adapter chooses a program that prints so much context that each object is one
hunk. Both versions can therefore be rebuilt from the lines of that hunk.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.kubectl.cluster.diff_sides import load_full_tree, load_sides
from sluiceway.adapters.kubernetes import goyaml
from sluiceway.adapters.kubernetes.object_changes import differing_paths
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.paths import Path

# The start and the line count of each side, as in `@@ -1,7 +1,8 @@`. A count of 1 is omitted.
_HUNK_HEADER = re.compile(r"@@ -(\d+)(?:,(\d+))? \+(\d+)(?:,(\d+))? @@")

_NO_NEWLINE_MARKER = "\\ "
"""The start of the line "No newline at end of file", whose words depend on the locale."""


class UnreadableDiff(UnreadableOutput):
    """The output is not what the adapter's diff program prints."""


@dataclass(frozen=True, slots=True)
class Hunk:
    """The YAML of both versions of one object."""

    number: int
    """The position of the object in the output, counted from 1."""
    live: str = field(repr=False)
    merged: str = field(repr=False)


@dataclass(frozen=True, slots=True)
class DryRunDiff:
    """One object before and after an apply. ``live`` is None for an object that is created.

    For speed, the trees omit blocks that are equal on both sides. ``full_trees`` includes them.
    """

    live: LiveObject | None
    merged: LiveObject | None
    hunk: Hunk | None = field(default=None, repr=False)
    is_predicted: bool = False
    """Whether Sluiceway worked out ``merged``, because the cluster can't dry-run the object."""
    is_forced: bool = False
    """Whether this is from the forced diff after a conflict. Both sides have managed fields."""
    is_replace: bool = False
    """Whether ``merged`` is a new object, which the deploy creates after deleting ``live``."""

    @property
    def subject(self) -> LiveObject:
        """The merged object, or the live one if there is no merged object."""
        subject = self.merged or self.live
        assert subject is not None  # noqa: S101 - parse_diff rejects a diff without either side
        return subject

    @property
    def address(self) -> str:
        return self.subject.address

    @property
    def is_raced(self) -> bool:
        """Whether someone wrote to the object between kubectl's read and its dry run."""
        if self.live is None or self.merged is None:
            return False
        return self.live.resource_version != self.merged.resource_version

    def changed_paths(self) -> list[Path]:
        """Return the paths that differ. An object that is created has none."""
        return differing_paths(self.live, self.subject.tree) if self.live else []

    def full_trees(self) -> tuple[Any, Any]:
        """Return the complete live and merged trees. Raises ``UnreadableDiff``."""
        if self.hunk is None:
            live_tree = self.live.tree if self.live else None
            merged_tree = self.merged.tree if self.merged else None
            return live_tree, merged_tree
        try:
            return load_full_tree(self.hunk.live), load_full_tree(self.hunk.merged)
        except goyaml.UnreadableYAML as error:
            raise _yaml_error(self.hunk, error) from None


def parse_diff(output: bytes) -> list[DryRunDiff]:
    """Return the diff of each object in the output. Raises ``UnreadableDiff``."""
    try:
        text = output.decode("utf-8")
    except UnicodeDecodeError:
        raise UnreadableDiff("the diff", "UTF-8") from None
    return [_parse_object(hunk) for hunk in split_hunks(text)]


def split_hunks(text: str) -> Iterator[Hunk]:
    reader = _HunkReader(text)
    while reader.has_more_lines():
        yield reader.read_hunk()


class _HunkReader:
    """Reads a unified diff line by line.

    A line of an object can look like a header, so only the line counts decide where a hunk ends.
    """

    def __init__(self, text: str) -> None:
        self._lines = text.removesuffix("\n").split("\n") if text else []
        self._position = 0
        self._hunk_number = 0

    def has_more_lines(self) -> bool:
        return self._position < len(self._lines)

    def read_hunk(self) -> Hunk:
        self._hunk_number += 1
        self._skip_file_header()
        live_count, merged_count = self._read_hunk_header()

        live_lines: list[str] = []
        merged_lines: list[str] = []
        while live_count or merged_count:
            line = self._current_line()
            marker, text = line[:1], line[1:]
            if marker == " " and live_count and merged_count:
                live_lines.append(text)
                merged_lines.append(text)
                live_count -= 1
                merged_count -= 1
            elif marker == "-" and live_count:
                live_lines.append(text)
                live_count -= 1
            elif marker == "+" and merged_count:
                merged_lines.append(text)
                merged_count -= 1
            elif not line.startswith(_NO_NEWLINE_MARKER):
                raise self._error("a line of the object")
            self._position += 1

        while self._current_line().startswith(_NO_NEWLINE_MARKER):
            self._position += 1
        return Hunk(self._hunk_number, _join_lines(live_lines), _join_lines(merged_lines))

    def _skip_file_header(self) -> None:
        # BusyBox's diff does not print this line.
        if self._current_line().startswith("diff "):
            self._position += 1

        for prefix in ("---", "+++"):
            if not self._current_line().startswith(f"{prefix} "):
                raise self._error(f"a line that starts with {prefix!r}")
            self._position += 1

    def _read_hunk_header(self) -> tuple[int, int]:
        """Return the line counts of the live side and of the merged side."""
        header = _HUNK_HEADER.match(self._current_line())
        if header is None:
            raise self._error("the header of a hunk")

        live_start, live_count, merged_start, merged_count = map(int, header.groups(default="1"))
        # An empty side starts at line 0.
        if live_start != min(live_count, 1) or merged_start != min(merged_count, 1):
            raise self._error("a hunk that holds the whole object, from line 1")
        self._position += 1
        return live_count, merged_count

    def _current_line(self) -> str:
        return self._lines[self._position] if self._position < len(self._lines) else ""

    def _error(self, expected: str) -> UnreadableDiff:
        location = f"object {self._hunk_number} of the diff, line {self._position + 1}"
        return UnreadableDiff(location, expected)


def _join_lines(lines: list[str]) -> str:
    return "\n".join(lines) + "\n" if lines else ""


def _parse_object(hunk: Hunk) -> DryRunDiff:
    try:
        live_tree, merged_tree = load_sides(hunk.live, hunk.merged)
    except goyaml.UnreadableYAML as error:
        raise _yaml_error(hunk, error) from None

    location = f"object {hunk.number} of the diff"
    live = _to_object(live_tree, f"{location}, live side")
    merged = _to_object(merged_tree, f"{location}, merged side")
    if live is None and merged is None:
        raise UnreadableDiff(location, "an object on one side at least")
    if live and merged and live.address != merged.address:
        raise UnreadableDiff(location, "the same object on both sides")
    return DryRunDiff(live, merged, hunk)


def _to_object(tree: Any, location: str) -> LiveObject | None:
    if tree is None:
        return None
    if not isinstance(tree, dict) or not LiveObject(tree).has_identity:
        raise UnreadableDiff(location, "an object with apiVersion, kind and name")
    return LiveObject(tree)


def _yaml_error(hunk: Hunk, error: goyaml.UnreadableYAML) -> UnreadableDiff:
    return UnreadableDiff(f"object {hunk.number} of the diff, line {error.line}", error.expected)
