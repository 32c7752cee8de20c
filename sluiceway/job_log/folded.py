"""Finds the parts of secrets that YAML has folded over several lines.

Go's YAML writers break a long string at a space once the line is wider than 80 columns. A diff may
show any of those lines without the others, so each line is checked on its own against the words of
the secrets.
"""

import re
from collections.abc import Iterable, Iterator, Sequence

_FOLD_COLUMN = 80
_WORD = re.compile(r"[^ \r\n]+")
_DIFF_INDENTATION = re.compile(r"[-+ ] +")
_ESCAPED_SPACE = "\\"
"""In a double-quoted string, a backslash starts a continuation line that begins with a space."""


class FoldedSecrets:
    """The words of the secrets that contain spaces.

    Words are only ever added, so one thread may search while another adds.
    """

    def __init__(self) -> None:
        self._first_words: set[str] = set()
        self._inner_words = {_ESCAPED_SPACE}
        self._last_words: set[str] = set()
        self._outer_word_lengths: set[int] = set()

    def add(self, spellings: Iterable[str]) -> None:
        """Learn the words of each spelling that is a single line with a space to break at."""
        for spelling in spellings:
            if " " not in spelling or "\n" in spelling:
                continue
            words = _WORD.findall(spelling)
            if len(words) > 1:
                first_word, *inner_words, last_word = words
                self._first_words.add(first_word)
                self._inner_words.update(inner_words)
                self._last_words.add(last_word)
                self._outer_word_lengths.update((len(first_word), len(last_word)))

    def find_spans(self, line: str) -> Iterator[tuple[int, int]]:
        """Yield the ranges of an uncoloured diff line that hold a secret's start, middle or end."""
        if not self._outer_word_lengths:
            return
        indentation = _DIFF_INDENTATION.match(line)
        if indentation is None:
            return
        words = list(_WORD.finditer(line, indentation.end()))

        may_be_folded = bool(words) and words[-1].end() > _FOLD_COLUMN
        if may_be_folded:
            start = self._find_start_of_trailing_secret(words)
            if start is not None:
                yield start, words[-1].end()

        end = self._find_end_of_leading_secret(words)
        if end is not None:
            yield indentation.end(), end

    def _find_start_of_trailing_secret(self, words: Sequence[re.Match[str]]) -> int | None:
        """Walk back over inner words to the start of a secret that continues on the next line."""
        lengths = tuple(self._outer_word_lengths)
        start = None
        for word in reversed(words):
            # The secret's first word may have a prefix, such as a quote or `password=`.
            matching_lengths = [size for size in lengths if word[0][-size:] in self._first_words]
            if matching_lengths:
                start = max(word.start(), word.end() - max(matching_lengths))
            if word[0] not in self._inner_words:
                return start

        # The line consists of inner words only, so it is the middle of a secret.
        return words[0].start()

    def _find_end_of_leading_secret(self, words: Sequence[re.Match[str]]) -> int | None:
        """Walk over inner words to the last word of a secret that began in the previous line."""
        lengths = tuple(self._outer_word_lengths)
        end = None
        for position, word in enumerate(words):
            # The secret's last word may have a suffix, such as a quote.
            matching_lengths = [size for size in lengths if word[0][:size] in self._last_words]
            if matching_lengths:
                length = max(matching_lengths)
                is_yaml_key = position == 0 and word[0][length:].endswith(":")
                if not is_yaml_key:
                    end = min(word.end(), word.start() + length)
            if word[0] not in self._inner_words:
                break
        return end
