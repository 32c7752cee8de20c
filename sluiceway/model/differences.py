"""Finds the part in which two strings differ, so that it is highlighted and never cut off."""

import re
from difflib import SequenceMatcher
from itertools import takewhile

_CHUNK = 256
_MAX_WORD_LENGTH = 20

_TOKEN = re.compile(r"[^\w.-]*+[\w.-]++|[^\w.-]++")
"""A word with the punctuation before it."""
_MAX_COMPARISONS = 10_000
_MAX_DIFFERENCES = 4
_MIN_LENGTH_TO_SPLIT = 40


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


def split_at_differences(old: str, new: str) -> tuple[list[str], list[str]]:
    """Split both strings into parts that are in turn common and different. The first is common."""
    start, end = count_common_words(old, new)
    old_middle, new_middle = old[start : len(old) - end], new[start : len(new) - end]
    is_long = max(len(old_middle), len(new_middle)) > _MIN_LENGTH_TO_SPLIT
    if is_long and (parts := _split_by_words(old, new)):
        return parts
    prefix, suffix = old[:start], old[len(old) - end :]
    return [prefix, old_middle, suffix], [prefix, new_middle, suffix]


def _split_by_words(old: str, new: str) -> tuple[list[str], list[str]] | None:
    """Find a few separate differences, as in a list with commas. Return None if there are many."""
    old_words, new_words = _TOKEN.findall(old), _TOKEN.findall(new)
    if len(old_words) * len(new_words) > _MAX_COMPARISONS:
        return None
    opcodes = SequenceMatcher(None, old_words, new_words, autojunk=False).get_opcodes()
    tags = [tag for tag, *_ in opcodes]
    difference_count = len(tags) - tags.count("equal")
    if not 1 < difference_count <= _MAX_DIFFERENCES:
        return None

    # The first part has to be a common one, even if it is empty.
    old_parts = [] if tags[0] == "equal" else [""]
    new_parts = old_parts.copy()
    for _, old_start, old_end, new_start, new_end in opcodes:
        old_parts.append("".join(old_words[old_start:old_end]))
        new_parts.append("".join(new_words[new_start:new_end]))
    return old_parts, new_parts


def _count_common_start(old: str, new: str) -> int:
    limit = min(len(old), len(new))
    length = 0
    # Comparing slices is much faster than comparing characters.
    for step in (_CHUNK, 1):
        while length + step <= limit and old[length : length + step] == new[length : length + step]:
            length += step
    return length


def _count_word_characters(text: str) -> int:
    """Return the length of the word or version that starts ``text``, or 0 if it is very long."""
    length = len(list(takewhile(lambda char: char.isalnum() or char == ".", text)))
    return length if length < _MAX_WORD_LENGTH else 0
