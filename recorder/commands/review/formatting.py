"""The lines that a review prints. Whatever a tool printed or a file is called passes ``visible``."""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator

from typer import style

from recorder.commands.review.changes import Change
from recorder.commands.review.decisions import Review
from recorder.commands.review.hunks import SNAPSHOT_ALONE, Hunk
from recorder.commands.review.pairs import Pair
from recorder.commands.review.text_diff import Edit
from sluiceway.model.list_alignment import common_prefix_length
from sluiceway.model.text import format_count, make_visible

_LINES = 12
_NAMES = 4
_WIDTH = 200


def change_lines(change: Change, count: str, *, full: bool) -> Iterator[str]:
    """Yield a change: what it is, where it stands, and what follows. Long parts are cut unless ``full``."""
    yield f"\n{style(f'── {count} {change.id}', fg='cyan', bold=True)}  {style(_title(change), bold=True)}"
    yield from _places(change, full)
    if edit := list(_edit(change.hunks[0].edit, full)):
        yield from ("", *edit)
    yield ""
    alone = change.hunks[0].what == SNAPSHOT_ALONE
    sure = (
        "No changed text explains these snapshot lines:" if alone else "Snapshot lines that follow:"
    )
    unsure = "Snapshot lines that may follow (a replay could not single out their cause):"
    yield from _snapshot(sure, change, lambda hunk: hunk.follows, full)
    yield from _snapshot(unsure, change, lambda hunk: hunk.may_follow, full)
    if broken := [str(pair.name) for pair in change.places if pair.problem]:
        yield style(
            f"  Does not replay, so it has no snapshot and won't be staged: {_some(broken, full)}",
            fg="red",
        )
    if change.is_acceptable and not change.alters_snapshots:
        yield style(f"  No snapshot line follows{' in the others' if broken else ''}.", dim=True)


def rejection_lines(
    review: Review, changes: Collection[Change], held: Collection[Pair]
) -> Iterator[str]:
    """Yield every recording that rejecting ``changes`` puts back, and the other changes that go with them."""
    yield f"Rejecting puts back {format_count(len(held), 'recording')}, each whole and with its snapshot:"
    for pair in held:
        yield f"  {make_visible(str(pair.name))}{' (not in git: it is removed)' if pair.is_new else ''}"
        if pair.old_is_outdated():
            yield style(
                "    Its test will fail: its scenario, example or adapter has changed since.",
                fg="yellow",
            )
    others = dict.fromkeys(
        other for pair in held for other in review.waiting[pair] if other not in changes
    )
    if others:
        yield "These changes go with them:"
    for other in others:
        remarks = "" if review.is_open(other) else " (already accepted)"
        if elsewhere := len(other.places.keys() - held):
            remarks += f" (stays in {format_count(elsewhere, 'other recording')})"
        edit = other.hunks[0].edit
        gist = make_visible(" ".join((edit.added or edit.removed).split())[:50])
        yield f"  {other.id}  {_title(other)}{gist and f': {gist}'}{style(remarks, fg='yellow')}"


def _title(change: Change) -> str:
    where = _some((hunk.where for hunk in change.hunks if hunk.where), full=False)
    return make_visible(change.hunks[0].what) + (where and f" ({where})")


def _places(change: Change, full: bool) -> Iterator[str]:
    yield f"  {format_count(len(change.hunks), 'place')} in {format_count(len(change.places), 'recording')}:"
    lines = []
    for pair, hunks in change.places.items():
        steps = ", ".join(dict.fromkeys(hunk.step for hunk in hunks if hunk.step))
        against = (
            f" (new, against {pair.base.version})" if pair.base and pair.new and pair.is_new else ""
        )
        lines.append(make_visible(f"    {pair.name}{against}{steps and f': {steps}'}"))
    yield from _cut(lines, full, _NAMES, "recording")


def _edit(edit: Edit, full: bool) -> Iterator[str]:
    above, _, lead = edit.before.rpartition("\n")
    sides = (edit.removed, edit.added)
    within_line = bool(lead) or any(side and not side.endswith("\n") for side in sides)
    trail, _, below = edit.after.partition("\n") if within_line else ("", "", edit.after)
    old, new = (_lines(lead + side + trail) for side in sides)
    if len(old) == len(new):
        old, new = (
            [_marked(line, other, full) for line, other in zip(*both, strict=True)]
            for both in ((old, new), (new, old))
        )
    else:
        old, new = ([_clipped(line, full) for line in lines] for lines in (old, new))
    yield from _context(above, full)
    yield from _cut([style(f"  - {line}", fg="red") for line in old], full)
    yield from _cut([style(f"  + {line}", fg="green") for line in new], full)
    yield from _context(below, full)
    if edit.removed != edit.added and edit.removed.split() == edit.added.split():
        yield "    (only blanks or line ends differ)"


def _snapshot(
    heading: str, change: Change, lines_of: Callable[[Hunk], list[str]], full: bool
) -> Iterator[str]:
    places: dict[tuple[str, ...], list[str]] = defaultdict(list)
    for pair, hunks in change.places.items():
        for hunk in filter(lines_of, hunks):
            places[tuple(lines_of(hunk))].append(f"{pair.name}{hunk.step and f':{hunk.step}'}")
    shown = []
    for lines, names in places.items():
        shown.append(f"    in {_some(names, full)}")
        shown += [
            style(f"      {_clipped(make_visible(line), full)}", fg="yellow") for line in lines
        ]
    if shown:
        yield from (f"  {heading}", *_cut(shown, full))


def _lines(text: str) -> list[str]:
    return [make_visible(line) for line in text.removesuffix("\n").split("\n")] if text else []


def _context(text: str, full: bool) -> list[str]:
    return _cut([style(f"    {_clipped(line, full)}", dim=True) for line in _lines(text)], full)


def _marked(line: str, other: str, full: bool) -> str:
    """Return ``line`` with what differs from ``other`` highlighted. A long line is cut around that."""
    start = common_prefix_length(line, other)
    stop = len(line) - common_prefix_length(line[start:][::-1], other[start:][::-1])
    lead = line[:start] if full or start <= _WIDTH else f"…{line[start - _WIDTH // 4 : start]}"
    middle, trail = _clipped(line[start:stop], full), _clipped(line[stop:], full)
    return (
        lead + style(middle, reverse=True, reset=False) + style(trail, reverse=False, reset=False)
    )


def _clipped(line: str, full: bool) -> str:
    return line if full or len(line) <= _WIDTH else f"{line[:_WIDTH]}…"


def _cut(lines: list[str], full: bool, most: int = _LINES, noun: str = "line") -> list[str]:
    if full or len(lines) <= most + 1:
        return lines
    return [
        *lines[:most],
        style(f"    … and {format_count(len(lines) - most, f'more {noun}')}", dim=True),
    ]


def _some(names: Iterable[str], full: bool) -> str:
    each = list(dict.fromkeys(names))
    if full or len(each) < _NAMES:
        return make_visible(", ".join(each))
    return f"{make_visible(', '.join(each[:2]))} and {len(each) - 2} more"
