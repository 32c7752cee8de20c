"""Matches the globs of ``ignore``, ``inputs`` and ``scan.unrelated`` against stack ids and paths.

A path consists of segments, separated by slashes. ``*`` matches any characters within a segment,
and ``?`` matches one. ``**`` matches zero or more whole segments. Everything else is literal.
``envs/**`` matches everything below ``envs``, but not ``envs`` itself.
"""

import re
from collections.abc import Iterable
from functools import lru_cache
from itertools import takewhile


class GuessedGlob(str):
    """A glob of files that a stack may or may not read.

    A change to such a file triggers a scan of the stack. The file does not count as belonging to
    the stack, though, so it is still treated as shared with all other stacks.
    """

    __slots__ = ()


def glob_matches(glob: str, path: str) -> bool:
    """Check whether ``glob`` matches the whole of ``path``.

    For any input, the time is at most proportional to the product of the two lengths.
    """
    glob_segments = glob.split("/")
    path_segments = path.split("/")
    end = len(path_segments)

    # Each position is a number of path segments that the glob so far can have matched.
    positions = {0}
    for index, glob_segment in enumerate(glob_segments):
        if not positions:
            return False
        if glob_segment == "**":
            # A trailing `**` must match at least one segment.
            min_segments = 1 if index == len(glob_segments) - 1 else 0
            positions = set(range(min(positions) + min_segments, end + 1))
        else:
            pattern = _compile_segment(glob_segment)
            positions = {
                position + 1
                for position in positions
                if position < end and pattern.fullmatch(path_segments[position])
            }
    return end in positions


def filter_by_glob(glob: str, paths: Iterable[str]) -> list[str]:
    """Return the paths that match. Most others are ruled out without a regular expression."""
    longest_literal = max(re.split(r"[*?/]", glob), key=len)
    return [path for path in paths if longest_literal in path and glob_matches(glob, path)]


def list_fixed_segments(glob: str) -> tuple[str, ...]:
    """Return the segments of a glob up to its first wildcard."""
    return tuple(takewhile(lambda part: "*" not in part and "?" not in part, glob.split("/")))


def name_matches(glob: str, name: str) -> bool:
    """Match a type or an address. A slash in it means nothing, so ``*`` matches that too."""
    if _compile_segment(glob).fullmatch(name):
        return True
    return "**/" in glob and glob_matches(glob, name)


def make_glob(path: str) -> str:
    """Return a glob that matches ``path`` and that a user can paste into ``sluiceway.yaml``.

    Characters that are special or not allowed there are replaced with ``?``.
    """
    return re.sub(r'[][{}"*]|^!', "?", path)


@lru_cache(maxsize=8192)
def _compile_segment(segment: str) -> re.Pattern[str]:
    pieces = [_translate_piece(piece) for piece in segment.split("*")]
    if len(pieces) == 1:
        return re.compile(pieces[0], re.DOTALL)

    first, *middle, last = pieces
    # Atomic groups prevent backtracking, which would take exponential time with many stars.
    middle_pattern = "".join(f"(?>.*?{piece})" for piece in middle if piece)
    return re.compile(f"{first}{middle_pattern}.*{last}", re.DOTALL)


def _translate_piece(piece: str) -> str:
    """Translate the part of a glob between two stars into a regular expression."""
    return "".join("." if char == "?" else re.escape(char) for char in piece)
