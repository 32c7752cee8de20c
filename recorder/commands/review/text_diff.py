"""Diffs the output and files of two recordings, ignoring placeholders that were only renumbered.

A recording replaces random ids with placeholders such as ``<uid-1>``, numbered in order of first
appearance. One new id therefore renumbers all later ones, which a plain diff would report as many
changes. The line numbers in a tool's own diff shift in the same way.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cache
from itertools import accumulate

from recorder.commands.review.git import diff_sequences

_MAX_LINE_LENGTH = 200
"""A longer line is probably JSON, and is compared field by field."""

_CONTEXT_TOKENS = 3

_NUMBERED_PLACEHOLDER = re.compile(
    r"""
    (?P<stem>
        <(?!time-step-)[\w-]+-(?=\d+>)  # <uid-1>, but not a time, whose number is its step
      | <tmp>/[A-Za-z-]+                # <tmp>/LIVE-1
    )
    \d+
    """,
    re.VERBOSE,
)
_TIME_PLACEHOLDER = re.compile(r"<time-step-\d+>")
_DIFF_HUNK_HEADER = re.compile(r"^@@ -[\d,]+ \+[\d,]+ @@", re.MULTILINE)

# Each of these splits a string into tokens that keep their separator.
_WORD = re.compile(r"[^ ]* |[^ ]+")
_LINE = re.compile(r".*\n|.+")
_JSON_FIELD = re.compile(r"[^,{]*[,{]|[^,{]+")

# Many recordings contain the same output, and each diff starts git.
_cached_diff = cache(diff_sequences)


@dataclass(frozen=True, slots=True)
class Edit:
    """The replacement of ``removed`` with ``added``, which starts at ``offset`` in the new text."""

    removed: str = ""
    added: str = ""
    offset: int = 0
    context_before: str = ""
    context_after: str = ""

    @property
    def key(self) -> list[list[str]]:
        """The removed and added lines, without indentation, placeholder numbers or time steps."""
        old = _normalize_lines(self.removed)
        new = _normalize_lines(self.added)

        indent = min((len(line) - len(line.lstrip(" ")) for line in old + new), default=0)
        old = [line[indent:] for line in old]
        new = [line[indent:] for line in new]

        # The same edit in the last line of a file may have no newline on either side.
        if old and new and old[-1].endswith("\n") and new[-1].endswith("\n"):
            old[-1] = old[-1].removesuffix("\n")
            new[-1] = new[-1].removesuffix("\n")
        return [old, new]


class TextDiffer:
    """Diffs the contents of one pair of recordings, tracking how placeholders were renumbered."""

    def __init__(self) -> None:
        self._new_by_old: dict[str, str] = {}
        self._old_by_new: dict[str, str] = {}

    def find_edits(self, old: str, new: str, *, by_word: bool = False) -> Iterator[Edit]:
        """Yield the differences, line by line or word by word."""
        if self._is_only_renumbered(old, new):
            return

        old_tokens = _tokenize(old, by_word=by_word)
        new_tokens = _tokenize(new, by_word=by_word)
        offsets = list(accumulate(map(len, new_tokens), initial=0))
        for old_span, new_span in self._find_changed_spans(old_tokens, new_tokens):
            yield Edit(
                removed="".join(old_tokens[old_span]),
                added="".join(new_tokens[new_span]),
                offset=offsets[new_span.start],
                context_before=_context_before(new_tokens, new_span.start),
                context_after=_context_after(new_tokens, new_span.stop),
            )

    def _find_changed_spans(
        self, old: Sequence[str], new: Sequence[str]
    ) -> Iterator[tuple[slice, slice]]:
        """Diff the tokens without their numbers, then check the numbers in the equal parts."""
        spans = _cached_diff(tuple(map(_strip_numbers, old)), tuple(map(_strip_numbers, new)))

        old_position = new_position = 0
        for old_span, new_span in spans:
            equal_indexes = zip(
                range(old_position, old_span.start),
                range(new_position, new_span.start),
                strict=True,
            )
            yield from self._find_changed_placeholders(old, new, equal_indexes)
            yield old_span, new_span
            old_position, new_position = old_span.stop, new_span.stop

        tail = zip(range(old_position, len(old)), range(new_position, len(new)), strict=True)
        yield from self._find_changed_placeholders(old, new, tail)

    def _find_changed_placeholders(
        self, old: Sequence[str], new: Sequence[str], indexes: Iterator[tuple[int, int]]
    ) -> Iterator[tuple[slice, slice]]:
        for old_index, new_index in indexes:
            may_have_placeholder = "<" in old[old_index]
            if may_have_placeholder and not self._is_only_renumbered(
                old[old_index], new[new_index]
            ):
                yield slice(old_index, old_index + 1), slice(new_index, new_index + 1)

    def _is_only_renumbered(self, old: str, new: str) -> bool:
        """Check that the strings differ only by a consistent renumbering, and remember it.

        If a uid was the same in two places and no longer is, that is a real change.
        """
        if old != new and _strip_numbers(old) != _strip_numbers(new):
            return False

        placeholders = zip(_find_placeholders(old), _find_placeholders(new), strict=False)
        for old_placeholder, new_placeholder in placeholders:
            if self._new_by_old.setdefault(old_placeholder, new_placeholder) != new_placeholder:
                return False
            if self._old_by_new.setdefault(new_placeholder, old_placeholder) != old_placeholder:
                return False
        return True


def _tokenize(text: str, *, by_word: bool) -> list[str]:
    if by_word:
        return _WORD.findall(text)

    tokens = []
    for line in _LINE.findall(text):
        if len(line) > _MAX_LINE_LENGTH:
            tokens += _JSON_FIELD.findall(line)
        else:
            tokens.append(line)
    return tokens


def _context_before(tokens: Sequence[str], edit_start: int) -> str:
    start = max(edit_start - _CONTEXT_TOKENS, 0)
    context = "".join(tokens[start:edit_start])
    starts_inside_line = start > 0 and not tokens[start - 1].endswith("\n")
    return f"…{context}" if starts_inside_line else context


def _context_after(tokens: Sequence[str], edit_end: int) -> str:
    end = edit_end + _CONTEXT_TOKENS
    context = "".join(tokens[edit_end:end])
    ends_inside_line = end < len(tokens) and not tokens[end - 1].endswith("\n")
    return f"{context}…" if ends_inside_line else context


def _find_placeholders(text: str) -> list[str]:
    return [match[0] for match in _NUMBERED_PLACEHOLDER.finditer(text)]


def _normalize_lines(text: str) -> list[str]:
    return _TIME_PLACEHOLDER.sub("<time>", _strip_numbers(text)).splitlines(keepends=True)


@cache
def _strip_numbers(text: str) -> str:
    """Remove the numbers of placeholders, and the line numbers in a tool's own diff."""
    text = _NUMBERED_PLACEHOLDER.sub(r"\g<stem>#", text)
    return _DIFF_HUNK_HEADER.sub("@@", text)
