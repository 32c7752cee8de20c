"""What an adapter says about the files that a deploy reads, for ``Workplace.cover_files``.

The adapter reports only what its tool's plan and its code show. Sluiceway decides which files the
approval covers, by one rule for all tools.
"""

import re
from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass, field
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

__all__ = ["FileUse", "Mention", "mention_values", "mention_words"]

_WORD = re.compile(
    r"""(?P<redirect>(?:>|\btee\s+(?:-a\s)?)\s*+["']?)?  # marks a file that the command writes
        (?P<word>[^\s"'`;,=:()<>|&\[\]{}]++)""",
    re.VERBOSE,
)
# A quoted string that is not the target of a redirect.
_QUOTED = re.compile(r"""(?<!>)(?<!> )(["'])(?P<content>[^"'\n]{1,255}+)\1""")
_PLACEHOLDER = re.compile(r"[%*?$]")
_CHANGES_DIRECTORY = ("cd", "pushd", "-C")
_MAX_BASES = 8


class Mention(NamedTuple):
    """A text that counts as a path if a file or directory of that name exists."""

    text: str
    base: Path
    """The directory that a relative path starts from."""
    is_word: bool = False
    needs_tracking: bool = False
    """Whether it is passed over if git doesn't track it, as a job's credentials must be."""


@dataclass(frozen=True, slots=True)
class FileUse:
    """How a deploy uses files. All paths are absolute."""

    mentions: Collection[Mention] = field(default=(), repr=False)
    """The planned values, and the words of the commands that will run."""
    paths: Collection[Path] = field(default=(), repr=False)
    """The files and directories that are known to be read, such as a file function's argument."""
    unstated: str = ""
    """Why the plan does not state all that the deploy does, such as ``a command runs``."""
    code: str | Callable[[], str] = field(default="", repr=False)
    """A digest of the code, without comments and layout. It counts if the seals have no key.

    A function is called only then.
    """
    code_files: Collection[Path] = ()
    """The files in that digest which are not ``exempt``. Without a key they count only by it."""
    sources: Collection[Path] = ()
    """Files and directories whose values the seals cover. Without a key they count by blob id."""
    has_unnamed_sources: bool = False
    """Whether such values come from files that can't be named, so that any may be a source."""
    exempt: Collection[Path] = ()
    """Files that don't count for lying in a covered directory: parsed code, var files, states."""
    fetched: Collection[Path] = ()
    """Directories with code from elsewhere. Their place varies, and their content is no secret."""


def mention_values(values: Iterable[str], base: Path) -> Iterator[Mention]:
    """Yield each whole value as a possible path."""
    for value in values:
        yield Mention(value, base)


def mention_words(command: str, base: Path) -> Iterator[Mention]:
    """Yield each word of a shell command as a possible path, except the files that it writes."""
    words = [match["word"] for match in _WORD.finditer(command) if not match["redirect"]]
    bases = [base]
    for previous_word, word in pairwise(words):
        if previous_word in _CHANGES_DIRECTORY and len(bases) < _MAX_BASES:
            bases.append(bases[-1] / word)

    words += [match["content"] for match in _QUOTED.finditer(command)]
    for text in {part for word in words for part in _list_literal_parts(word)}:
        for directory in bases:
            yield Mention(text, directory, is_word=True)


def _list_literal_parts(word: str) -> list[str]:
    """Return the word, or ``sql/`` for ``sql/*.sql``, and ``run.sh`` for ``$DIR/run.sh``."""
    pieces = _PLACEHOLDER.split(word)
    if len(pieces) == 1:
        # After `${DIR}`, the rest of the path is a word that starts with a slash.
        return [word, word.lstrip("/")]
    directory, slash, _ = pieces[0].rpartition("/")
    return [word, directory + slash, pieces[-1].partition("/")[2]]
