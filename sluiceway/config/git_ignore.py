"""Decides which directories a repo's ``.gitignore`` files exclude, without starting git.

The rules are git's: the nearest file with a matching line decides, and within that file the last
matching line. Only directories are ever tested, so a trailing slash makes no difference.
"""

import fnmatch
import os
import re
from dataclasses import dataclass
from pathlib import Path

from sluiceway.repo_files import read_first_bytes

_MAX_FILE_BYTES = 256 * 1024

_GLOB_CHARACTER = re.compile(r"[*?\[\\]")
_UNESCAPED_TRAILING_SPACES = re.compile(r"(?<![\\ ]) +\Z")
_ESCAPE_OR_NEGATED_CLASS = re.compile(r"\\(.)|\[\^")
_MATCH_NOTHING = "(?!)"


@dataclass(frozen=True, slots=True)
class IgnoreRules:
    """The ``.gitignore`` files that apply to one directory, the nearest first."""

    files: tuple["_IgnoreFile", ...] = ()

    def with_file(self, root: Path, prefix: str) -> "IgnoreRules":
        """Add the file of the directory ``prefix``, such as ``a/b/``. The root's is empty."""
        file = root / prefix / ".gitignore"
        try:
            # git doesn't follow a link here either.
            if file.is_symlink() or not file.is_file():
                return self
            text = os.fsdecode(read_first_bytes(file, _MAX_FILE_BYTES)).removeprefix("\ufeff")
        except OSError:
            return self
        return IgnoreRules((_IgnoreFile(prefix, text), *self.files))

    def ignores(self, path: str) -> bool:
        """Return whether the directory ``path`` is ignored, given that its parent is not."""
        name = path.rpartition("/")[2]
        for file in self.files:
            is_ignored = file.ignores(path, name)
            if is_ignored is not None:
                return is_ignored
        return False


class _IgnoreFile:
    """One ``.gitignore``. Patterns are indexed by their last segment, so few need a full match."""

    def __init__(self, prefix: str, text: str) -> None:
        self._prefix = prefix
        self._patterns_by_name: dict[str, list[_Pattern]] = {}
        self._wildcard_patterns: list[_Pattern] = []
        for line_number, line in enumerate(text.split("\n")):
            self._add_line(line_number, _UNESCAPED_TRAILING_SPACES.sub("", line.removesuffix("\r")))

        # Most wildcards are like `*.log`. They are tested as suffixes, because compiling them would
        # take longer than searching a small repo.
        suffixes = []
        expressions = []
        for glob in {pattern.segments[-1] for pattern in self._wildcard_patterns}:
            if glob.startswith("*") and not _GLOB_CHARACTER.search(glob, pos=1):
                suffixes.append(glob.removeprefix("*"))
            else:
                expressions.append(fnmatch.translate(glob))
        self._wildcard_suffixes = tuple(suffixes)
        self._other_wildcards = re.compile("|".join(expressions) or _MATCH_NOTHING)

    def ignores(self, path: str, name: str) -> bool | None:
        """Return whether ``path`` is ignored, or None if no line matches it."""
        candidates = self._patterns_by_name.get(name, [])
        if name.endswith(self._wildcard_suffixes) or self._other_wildcards.match(name):
            candidates = candidates + self._wildcard_patterns
        if not candidates:
            return None

        names = path.removeprefix(self._prefix).split("/")
        matching = [pattern for pattern in candidates if pattern.matches(names)]
        if not matching:
            return None
        last = max(matching, key=lambda pattern: pattern.line_number)
        return not last.is_negated

    def _add_line(self, line_number: int, line: str) -> None:
        glob = line.removeprefix("!").removesuffix("/")
        if not glob or line.startswith("#"):
            return

        # A pattern without a slash matches at any depth.
        segments = glob.removeprefix("/").split("/") if "/" in glob else ["**", glob]
        pattern = _Pattern(
            line_number=line_number,
            segments=tuple(_ESCAPE_OR_NEGATED_CLASS.sub(_to_fnmatch, part) for part in segments),
            is_negated=line.startswith("!"),
        )
        if _GLOB_CHARACTER.search(segments[-1]):
            self._wildcard_patterns.append(pattern)
        else:
            self._patterns_by_name.setdefault(segments[-1], []).append(pattern)


@dataclass(frozen=True, slots=True)
class _Pattern:
    """One line of a ``.gitignore``, split at its slashes into patterns for ``fnmatch``."""

    line_number: int
    segments: tuple[str, ...]
    is_negated: bool

    def matches(self, names: list[str]) -> bool:
        # How many names the segments so far can have consumed. `**` makes several counts possible.
        counts = {0}
        for number, segment in enumerate(self.segments, 1):
            if segment == "**":
                # A final `**` matches what is inside a directory, but not the directory itself.
                minimum = 1 if number == len(self.segments) else 0
                counts = set(range(min(counts) + minimum, len(names) + 1))
            else:
                counts = {
                    count + 1
                    for count in counts
                    if count < len(names) and fnmatch.fnmatchcase(names[count], segment)
                }
            if not counts:
                return False
        return len(names) in counts


def _to_fnmatch(match: re.Match[str]) -> str:
    """Translate a backslash escape or ``[^``, neither of which ``fnmatch`` supports."""
    escaped = match[1]
    if escaped is None:
        return "[!"
    return f"[{escaped}]" if escaped in "*?[" else escaped
