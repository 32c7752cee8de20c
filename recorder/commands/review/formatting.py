"""Renders changes and rejections for the terminal.

Tool output and file names may contain control characters, so they all go through ``make_visible``.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator

from typer import style

from recorder.commands.review.changes import Change
from recorder.commands.review.decisions import Review
from recorder.commands.review.hunks import SNAPSHOT_ONLY, Hunk
from recorder.commands.review.pairs import Pair
from recorder.commands.review.text_diff import Edit
from sluiceway.model.list_alignment import common_prefix_length
from sluiceway.model.text import format_count, make_visible

# These limits apply unless the user asks for the full text.
_MAX_LINES = 12
_MAX_RECORDINGS = 4
_MAX_NAMES = 3
_MAX_WIDTH = 200

_KEPT_PREFIX_WIDTH = 50
"""How much of a long line is kept before its first difference."""

_EXCERPT_WIDTH = 50
"""How much of its text identifies a change in a list."""


class ChangeFormatter:
    """Renders one change. Long lists and lines are truncated unless ``full`` is set."""

    def __init__(self, change: Change, *, full: bool) -> None:
        self._change = change
        self._full = full

    def format(self, position: str) -> Iterator[str]:
        """Yield the lines to print. ``position`` is the change's number, such as ``2/5``."""
        change = self._change
        label = style(f"── {position} {change.id}", fg="cyan", bold=True)
        yield f"\n{label}  {style(_format_title(change), bold=True)}"
        yield from self._format_locations()

        diff_lines = list(self._format_diff(change.hunks[0].edit))
        if diff_lines:
            yield ""
            yield from diff_lines

        yield ""
        yield from self._format_consequences()

    def _format_locations(self) -> Iterator[str]:
        hunks_by_pair = self._change.hunks_by_pair
        places = format_count(len(self._change.hunks), "place")
        recordings = format_count(len(hunks_by_pair), "recording")
        yield f"  {places} in {recordings}:"

        lines = []
        for pair, hunks in hunks_by_pair.items():
            line = f"    {pair.name}"
            if pair.is_new and pair.new and pair.base:
                line += f" (new, against {pair.base.version})"
            steps = dict.fromkeys(hunk.step for hunk in hunks if hunk.step)
            if steps:
                line += f": {', '.join(steps)}"
            lines.append(make_visible(line))
        yield from self._limit_lines(lines, limit=_MAX_RECORDINGS, noun="recording")

    def _format_diff(self, edit: Edit) -> Iterator[str]:
        # An edit can start or end inside a line. The rest of that line is then shown on both sides.
        lines_above, _, line_start = edit.context_before.rpartition("\n")
        line_end, lines_below = "", edit.context_after
        if line_start or _ends_inside_line(edit.removed) or _ends_inside_line(edit.added):
            line_end, _, lines_below = edit.context_after.partition("\n")

        old_lines = _split_visible(line_start + edit.removed + line_end)
        new_lines = _split_visible(line_start + edit.added + line_end)
        removed = [style(f"  - {line}", fg="red") for line in self._mark(old_lines, new_lines)]
        added = [style(f"  + {line}", fg="green") for line in self._mark(new_lines, old_lines)]

        yield from self._format_context(lines_above)
        yield from self._limit_lines(removed)
        yield from self._limit_lines(added)
        yield from self._format_context(lines_below)
        if edit.removed != edit.added and edit.removed.split() == edit.added.split():
            yield "    (only whitespace differs)"

    def _format_context(self, text: str) -> list[str]:
        lines = [style(f"    {self._limit_width(line)}", dim=True) for line in _split_visible(text)]
        return self._limit_lines(lines)

    def _mark(self, lines: list[str], other_lines: list[str]) -> list[str]:
        """Highlight how ``lines`` differ from the other side, if the two can be paired up."""
        if len(lines) != len(other_lines):
            return [self._limit_width(line) for line in lines]
        return [
            self._highlight(line, other) for line, other in zip(lines, other_lines, strict=True)
        ]

    def _highlight(self, line: str, other: str) -> str:
        """Highlight the part that differs from ``other``, and truncate a long line around it."""
        start = common_prefix_length(line, other)
        common_suffix_length = common_prefix_length(line[start:][::-1], other[start:][::-1])
        end = len(line) - common_suffix_length

        prefix = line[:start]
        if not self._full and len(prefix) > _MAX_WIDTH:
            prefix = f"…{prefix[-_KEPT_PREFIX_WIDTH:]}"

        # The styles are not reset, so that the line keeps its colour.
        difference = style(self._limit_width(line[start:end]), reverse=True, reset=False)
        suffix = style(self._limit_width(line[end:]), reverse=False, reset=False)
        return prefix + difference + suffix

    def _format_consequences(self) -> Iterator[str]:
        change = self._change
        if change.hunks[0].kind == SNAPSHOT_ONLY:
            heading = "No changed text explains these snapshot lines:"
        else:
            heading = "Snapshot lines that follow:"
        yield from self._format_effects(heading, lambda hunk: hunk.effects)

        heading = "Snapshot lines that may follow (a replay could not single out their cause):"
        yield from self._format_effects(heading, lambda hunk: hunk.possible_effects)

        broken = [str(pair.name) for pair in change.hunks_by_pair if pair.problem]
        if broken:
            names = _join_names(broken, full=self._full)
            warning = f"  Does not replay, so it has no snapshot and won't be staged: {names}"
            yield style(warning, fg="red")
        if change.is_acceptable and not change.alters_snapshots:
            scope = " in the others" if broken else ""
            yield style(f"  No snapshot line follows{scope}.", dim=True)

    def _format_effects(
        self, heading: str, get_effects: Callable[[Hunk], list[str]]
    ) -> Iterator[str]:
        """Yield each distinct set of snapshot lines once, under the steps in which it occurs."""
        locations_by_effects: dict[tuple[str, ...], list[str]] = defaultdict(list)
        for pair, hunks in self._change.hunks_by_pair.items():
            for hunk in hunks:
                effects = tuple(get_effects(hunk))
                if effects:
                    location = f"{pair.name}:{hunk.step}" if hunk.step else str(pair.name)
                    locations_by_effects[effects].append(location)

        lines = []
        for effects, locations in locations_by_effects.items():
            lines.append(f"    in {_join_names(locations, full=self._full)}")
            for effect in effects:
                text = self._limit_width(make_visible(effect))
                lines.append(style(f"      {text}", fg="yellow"))

        if lines:
            yield f"  {heading}"
            yield from self._limit_lines(lines)

    def _limit_width(self, line: str) -> str:
        if self._full or len(line) <= _MAX_WIDTH:
            return line
        return f"{line[:_MAX_WIDTH]}…"

    def _limit_lines(
        self, lines: list[str], *, limit: int = _MAX_LINES, noun: str = "line"
    ) -> list[str]:
        omitted = len(lines) - limit
        # The note would take as much room as a single omitted line.
        if self._full or omitted <= 1:
            return lines
        note = style(f"    … and {format_count(omitted, f'more {noun}')}", dim=True)
        return [*lines[:limit], note]


def format_rejection(
    review: Review, rejected: Collection[Change], pairs: Collection[Pair]
) -> Iterator[str]:
    """Yield the recordings that a rejection restores, and the other changes that they lose."""
    recordings = format_count(len(pairs), "recording")
    yield f"Rejecting restores {recordings}, including all changes and snapshots:"
    for pair in pairs:
        remark = " (not in git, so it will be deleted)" if pair.is_new else ""
        yield f"  {make_visible(str(pair.name))}{remark}"
        if pair.is_old_outdated():
            warning = "    Its test will fail: its scenario, example or adapter has changed."
            yield style(warning, fg="yellow")

    all_changes = dict.fromkeys(change for pair in pairs for change in review.pending[pair])
    lost_changes = [change for change in all_changes if change not in rejected]
    if lost_changes:
        yield "These other changes will be undone too:"
    for change in lost_changes:
        yield _format_lost_change(review, change, pairs)


def _format_lost_change(review: Review, change: Change, restored: Collection[Pair]) -> str:
    line = f"  {change.id}  {_format_title(change)}"
    edit = change.hunks[0].edit
    single_line = " ".join((edit.added or edit.removed).split())
    if single_line:
        line += f": {make_visible(single_line[:_EXCERPT_WIDTH])}"

    remarks = ""
    if not review.is_open(change):
        remarks += " (already accepted)"
    other_pairs = change.hunks_by_pair.keys() - restored
    if other_pairs:
        remarks += f" (stays in {format_count(len(other_pairs), 'other recording')})"
    return line + style(remarks, fg="yellow")


def _format_title(change: Change) -> str:
    kind = make_visible(change.hunks[0].kind)
    subjects = _join_names((hunk.subject for hunk in change.hunks if hunk.subject), full=False)
    return f"{kind} ({subjects})" if subjects else kind


def _join_names(names: Iterable[str], *, full: bool) -> str:
    """Join the distinct names. A long list is shortened, as in ``a, b and 7 more``."""
    distinct = list(dict.fromkeys(names))
    if full or len(distinct) <= _MAX_NAMES:
        return make_visible(", ".join(distinct))

    listed = distinct[: _MAX_NAMES - 1]
    return f"{make_visible(', '.join(listed))} and {len(distinct) - len(listed)} more"


def _ends_inside_line(text: str) -> bool:
    return bool(text) and not text.endswith("\n")


def _split_visible(text: str) -> list[str]:
    if not text:
        return []
    return [make_visible(line) for line in text.removesuffix("\n").split("\n")]
