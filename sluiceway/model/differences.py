"""Finds the part in which two strings differ, so that it is highlighted and never cut off."""

from itertools import takewhile

_CHUNK = 256
_MAX_WORD_LENGTH = 20


def count_common_ends(old: str, new: str) -> tuple[int, int]:
    """Return the lengths of the common start and the common end. They don't overlap."""
    start = _count_common_start(old, new)
    return start, _count_common_start(old[start:][::-1], new[start:][::-1])


def count_common_words(old: str, new: str) -> tuple[int, int]:
    """Like :func:`count_common_ends`, but don't split a word or a number."""
    start, end = count_common_ends(old, new)
    start -= _count_word_characters(old[max(0, start - _MAX_WORD_LENGTH) : start][::-1])
    end -= _count_word_characters(old[len(old) - end :][:_MAX_WORD_LENGTH])
    return start, end


def _count_common_start(old: str, new: str) -> int:
    limit = min(len(old), len(new))
    length = 0
    # Comparing slices is much faster than comparing characters.
    for step in (_CHUNK, 1):
        while length + step <= limit and old[length : length + step] == new[length : length + step]:
            length += step
    return length


def _count_word_characters(text: str) -> int:
    """Count to the end of a word or a version. In a longer run, any place is as good."""
    length = len(list(takewhile(lambda char: char.isalnum() or char == ".", text)))
    return length if length < _MAX_WORD_LENGTH else 0
