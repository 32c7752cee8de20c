"""Tells which directories the ``.gitignore`` files of a repo leave out, as git does and without starting it."""

import fnmatch
import os
import re
from dataclasses import dataclass
from pathlib import Path

from sluiceway.repo_files import read_first_bytes

LARGEST = 256 * 1024
"""Bytes that are read of one file."""

_SPECIAL = re.compile(r"[*?\[\\]")
_TRAILING_SPACES = re.compile(r"(?<![\\ ]) +\Z")
_IN_A_NAME = re.compile(r"\\(.)|\[\^")


@dataclass(frozen=True, slots=True)
class _Pattern:
    """A line with a slash or a wildcard. ``number`` decides between lines: the last one that matches counts."""

    number: int
    names: tuple[str, ...]

    def matches(self, names: list[str]) -> bool:
        reached = {0}
        for place, pattern in enumerate(self.names, 1):
            if pattern == "**":
                reached = set(range(min(reached) + (place == len(self.names)), len(names) + 1))
            else:
                reached = {
                    at + 1
                    for at in reached
                    if at < len(names) and fnmatch.fnmatchcase(names[at], pattern)
                }
            if not reached:
                return False
        return len(names) in reached


class _File:
    """The lines of the file in the directory ``prefix``, sorted so that most directories cost two look-ups."""

    def __init__(self, prefix: str, text: str) -> None:
        self._prefix = prefix
        self._negated: set[int] = set()
        self._by_name: dict[str, list[_Pattern]] = {}
        self._with_wildcard: list[_Pattern] = []
        for number, line in enumerate(text.split("\n")):
            self._add(number, _TRAILING_SPACES.sub("", line.removesuffix("\r")))
        # Most are `*.ending`, and compiling those would take longer than the search of a small repo.
        last_names = {pattern.names[-1] for pattern in self._with_wildcard}
        others = {
            name for name in last_names if not name.startswith("*") or _SPECIAL.search(name, 1)
        }
        self._endings = tuple(name[1:] for name in last_names - others)
        self._others = re.compile("|".join(map(fnmatch.translate, others)) or "(?!)")

    def _add(self, number: int, line: str) -> None:
        if line.startswith("!"):
            self._negated.add(number)
        glob = line.removeprefix("!").removesuffix("/")
        if not glob or line.startswith("#"):
            return
        written = glob.removeprefix("/").split("/") if "/" in glob else ["**", glob]
        pattern = _Pattern(number, tuple(_IN_A_NAME.sub(_for_fnmatch, name) for name in written))
        if _SPECIAL.search(written[-1]):
            self._with_wildcard.append(pattern)
        else:
            self._by_name.setdefault(written[-1], []).append(pattern)

    def ignores(self, path: str, name: str) -> bool | None:
        """Tell whether the directory ``path``, which is called ``name``, is left out; None where no line says."""
        near = self._by_name.get(name, [])
        if name.endswith(self._endings) or self._others.match(name):
            near = near + self._with_wildcard
        if not near:
            return None
        names = path.removeprefix(self._prefix).split("/")
        last = max((pattern.number for pattern in near if pattern.matches(names)), default=None)
        return None if last is None else last not in self._negated


def _for_fnmatch(found: re.Match[str]) -> str:
    if found[1] is None:
        return "[!"
    return f"[{found[1]}]" if found[1] in "*?[" else found[1]


@dataclass(frozen=True, slots=True)
class Rules:
    """The files that hold for one directory, the nearest first."""

    files: tuple[_File, ...] = ()

    def with_file(self, root: Path, prefix: str) -> "Rules":
        """Return the rules with the file in the directory ``prefix``: ``a/b/``, or empty for the root."""
        file = root / prefix / ".gitignore"
        try:
            if file.is_symlink() or not file.is_file():  # git follows no link here either
                return self
            text = os.fsdecode(read_first_bytes(file, LARGEST)).removeprefix("\ufeff")
        except OSError:
            return self
        return Rules((_File(prefix, text), *self.files))

    def ignore(self, path: str) -> bool:
        """Tell whether the directory ``path`` is left out, given that the one above it is not."""
        name = path.rpartition("/")[2]
        for file in self.files:
            if (said := file.ignores(path, name)) is not None:
                return said
        return False
