"""What differs between two texts of a recording, apart from numbers that only count along."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cache
from itertools import accumulate

from recorder.commands.review.git import differing_spans

_LONG = 200
"""A longer line is most likely JSON: it is compared field by field."""
_CONTEXT = 3

_STAND_IN = re.compile(r"(<(?!time-step-)[\w-]+-(?=\d+>)|<tmp>/[A-Za-z-]+)\d+")
"""Numbered by first appearance, so one more of them renumbers all that follow."""
_TIME = re.compile(r"<time-step-\d+>")
_LINE_COUNTS = re.compile(r"(?m)^@@ -[\d,]+ \+[\d,]+ @@")


@dataclass(frozen=True, slots=True)
class Edit:
    """``added`` stands at ``offset`` of the new text, where the old one had ``removed``."""

    removed: str = ""
    added: str = ""
    offset: int = 0
    before: str = ""
    after: str = ""

    @property
    def key(self) -> list[list[str]]:
        """What equal edits have in common, however deep they are indented and whichever step made a time."""
        sides = [
            _TIME.sub("<time>", _unnumbered(side)).splitlines(keepends=True)
            for side in (self.removed, self.added)
        ]
        depth = min(
            (len(line) - len(line.lstrip(" ")) for lines in sides for line in lines), default=0
        )
        old, new = ([line[depth:] for line in lines] for lines in sides)
        if old and new and old[-1][-1:] == new[-1][-1:] == "\n":
            old[-1], new[-1] = old[-1][:-1], new[-1][:-1]
        return [old, new]


class Comparison:
    """Compares the texts of two recordings, and remembers which stand-in became which."""

    def __init__(self) -> None:
        self._became: dict[str, str] = {}
        self._was: dict[str, str] = {}

    def edits(self, old: str, new: str, *, by_word: bool = False) -> Iterator[Edit]:
        """Yield what differs, line by line or word by word."""
        if self._is_renumbered(old, new):
            return
        was, now = _pieces(old, by_word), _pieces(new, by_word)
        offsets = [0, *accumulate(map(len, now))]
        for gone, come in self._spans(was, now):
            first, last = max(come.start - _CONTEXT, 0), come.stop + _CONTEXT
            before = "…" * (first > 0 and not now[first - 1].endswith("\n")) + "".join(
                now[first : come.start]
            )
            after = "".join(now[come.stop : last]) + "…" * (
                last < len(now) and not now[last - 1].endswith("\n")
            )
            yield Edit("".join(was[gone]), "".join(now[come]), offsets[come.start], before, after)

    def _spans(self, was: Sequence[str], now: Sequence[str]) -> Iterator[tuple[slice, slice]]:
        at = to = 0
        end = (slice(len(was), None), slice(len(now), None))
        for gone, come in (
            *_differing(tuple(map(_unnumbered, was)), tuple(map(_unnumbered, now))),
            end,
        ):
            for one, other in zip(range(at, gone.start), range(to, come.start), strict=True):
                if "<" in was[one] and not self._is_renumbered(was[one], now[other]):
                    yield slice(one, one + 1), slice(other, other + 1)
            if (gone, come) != end:
                yield gone, come
            at, to = gone.stop, come.stop

    def _is_renumbered(self, old: str, new: str) -> bool:
        """Tell whether only numbers differ. A uid that was the same in two places and no longer is, is a change."""
        return (old == new or _unnumbered(old) == _unnumbered(new)) and all(
            self._became.setdefault(one[0], other[0]) == other[0]
            and self._was.setdefault(other[0], one[0]) == one[0]
            for one, other in zip(_STAND_IN.finditer(old), _STAND_IN.finditer(new), strict=False)
        )


_differing = cache(differing_spans)


@cache
def _unnumbered(text: str) -> str:
    return _LINE_COUNTS.sub("@@", _STAND_IN.sub(r"\1#", text))


def _pieces(text: str, by_word: bool) -> list[str]:
    if by_word:
        return re.findall(r"[^ ]* |[^ ]+", text)
    lines = re.findall(r".*\n|.+", text)
    return [
        piece
        for line in lines
        for piece in (re.findall(r"[^,{]*[,{]|[^,{]+", line) if len(line) > _LONG else [line])
    ]
