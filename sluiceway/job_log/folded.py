"""Finds the parts of secrets that YAML has folded over lines.

Go's YAML writers break a long string at a space once the line is wider than 80 columns. A diff may show any of those
lines without the others, so each line is judged alone, by the words of the secrets.
"""

import re
from collections.abc import Iterable, Iterator, Sequence

_WIDTH = 80
_WORD = re.compile(r"[^ \r\n]+")
_INDENTATION = re.compile(r"[-+ ] +")
_ESCAPED_SPACE = "\\"
"""What starts a line of a double-quoted string that goes on with a space."""


class FoldedSecrets:
    """The words of secrets with spaces. Words are only added, so a search may run beside an addition."""

    def __init__(self) -> None:
        self._first_words: set[str] = set()
        self._inner_words = {_ESCAPED_SPACE}
        self._last_words: set[str] = set()
        self._lengths: set[int] = set()

    def add(self, spellings: Iterable[str]) -> None:
        """Learn the words of each spelling that is one line and has a space to break at."""
        for spelling in spellings:
            if (
                " " in spelling
                and "\n" not in spelling
                and len(words := _WORD.findall(spelling)) > 1
            ):
                self._first_words.add(words[0])
                self._inner_words.update(words[1:-1])
                self._last_words.add(words[-1])
                self._lengths.update((len(words[0]), len(words[-1])))

    def spans(self, line: str) -> Iterator[tuple[int, int]]:
        """Yield where a line of a diff, without colours, holds the beginning, the middle or the end of a secret."""
        if not self._lengths or not (indentation := _INDENTATION.match(line)):
            return
        words = list(_WORD.finditer(line, indentation.end()))
        if (
            words
            and words[-1].end() > _WIDTH
            and (start := self._start_of_broken_secret(words)) is not None
        ):
            yield start, words[-1].end()
        if end := self._end_of_continued_secret(words):
            yield indentation.end(), end

    def _start_of_broken_secret(self, words: Sequence[re.Match[str]]) -> int | None:
        """Return where the secret starts with which a line ends, or None."""
        start, lengths = None, tuple(self._lengths)
        for word in reversed(words):
            if length := max(
                (length for length in lengths if word[0][-length:] in self._first_words), default=0
            ):
                start = max(word.start(), word.end() - length)
            if word[0] not in self._inner_words:
                return start
        return words[0].start()

    def _end_of_continued_secret(self, words: Sequence[re.Match[str]]) -> int | None:
        """Return where the secret ends with which a line starts, or None. A line that starts with a key has none."""
        end, lengths = None, tuple(self._lengths)
        for position, word in enumerate(words):
            length = max(
                (length for length in lengths if word[0][:length] in self._last_words), default=0
            )
            if length and (position or not word[0][length:].endswith(":")):
                end = min(word.end(), word.start() + length)
            if word[0] not in self._inner_words:
                break
        return end
