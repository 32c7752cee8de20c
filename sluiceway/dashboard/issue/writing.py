"""Writes the issue's body and comments.

GitHub has no conditional write. So the body is read late and written, and then what others wrote in between is found
in the edit history and merged (decision 0102).
"""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from itertools import accumulate
from typing import TypeVar

from sluiceway.commands.github_run import WorkflowRun
from sluiceway.dashboard.body import (
    AIM,
    WORKING,
    Board,
    TooLarge,
    build,
    cleared,
    parse,
    rebased,
    same,
)
from sluiceway.dashboard.errors import DashboardError, Denied, NoHistory, Outdated
from sluiceway.dashboard.github import Issue
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.order import sorted_unique
from sluiceway.model.text import message_to_markdown, to_code_span

T = TypeVar("T")
Change = Callable[[Board], Board]
"""Returns the board as a writer wants it, from the board as it is. Called again where another wrote in between."""

TRIES = 3
LOOKS = (4, 50, 50, 50)
"""How many revisions are asked for, one time after the other, until ours and the one before it are among them."""
_CLOCKS_DIFFER = timedelta(seconds=1)

STALE = (
    "A tick was on what this row showed before. That, or a value that it does not show, has changed: "
    "look at it again, then tick it."
)
BEFORE_VALUES = "The tick is from before ticks covered values too: tick again."
MAY_BE_HIDDEN = (
    "If that stays so, GitHub hides the history from this token, and no tick deploys anything."
)
GONE = "A tick was on what its row showed before. That row has no box now, or is gone."


@dataclass(frozen=True, slots=True)
class Written:
    """The board that the issue shows now. ``taken`` are stacks whose row is as another writer has just drawn it."""

    board: Board
    taken: frozenset[str] = frozenset()


def write(
    step: Step, number: int, change: Change, *, anew: bool = False, known: Issue | None = None
) -> Written:
    """Write what ``change`` makes of the issue's body, and nothing else.

    A tick that somebody set in between is carried over; where its row now shows something else, the row says so, or a
    comment where the row has no box any more. A body whose root marker is damaged is left alone unless it is written
    ``anew``, as by a scan: else the ticks of a damaged body would come to stand in a sound one (decision 0112).
    ``known`` is the issue as it was read a moment ago: if that needs no change, GitHub is not asked again.
    """
    draft = _Draft(step, number, change, anew)
    if known is not None:
        draft.start_from(known)
        if same(draft.base, draft.body) and parse(draft.base).root is not None:
            return draft.finish()
    draft.read()
    for _ in range(TRIES):
        if draft.is_done():
            return draft.finish()
        # also where it is written though its answer is lost, and then written over
        draft.gone |= draft.dropped
        try:
            step.github.write_body(number, draft.body, was=draft.base)
        except Outdated:
            draft.read()
        else:
            draft.merge_concurrent_edits()
    if draft.is_done():
        return draft.finish()
    raise DashboardError(
        f"The dashboard was edited while it was written, {TRIES} times over. Run this again."
    )


@dataclass
class _Draft:
    """``body`` is to be written over ``base``, which the issue held at ``since``.

    ``stale`` are ticks that were set in between on what their row no longer shows. ``dropped`` are ticks of ``base``
    that ``body`` has no box for, and ``gone`` those that a write took away like that.
    """

    step: Step
    number: int
    change: Change
    anew: bool
    base: str = ""
    body: str = ""
    since: datetime = field(init=False)
    stale: set[str] = field(default_factory=set)
    dropped: set[str] = field(default_factory=set)
    gone: set[str] = field(default_factory=set)
    taken: set[str] = field(default_factory=set)

    def read(self) -> None:
        self.start_from(self.step.github.issue(self.number))

    def start_from(self, issue: Issue) -> None:
        self.base, self.body, self.since = issue.body, issue.body, issue.updated_at
        if not self._is_off_limits():
            self.body, self.dropped = self._changed(self.base)

    def is_done(self) -> bool:
        if self._is_off_limits():
            self.step.notice(
                "The dashboard's first line is damaged: it stays as it is until the next scan draws it anew."
            )
            return True
        return same(self.base, self.body)

    def merge_concurrent_edits(self) -> None:
        """Make the next draft of what was written, what that overwrote, and what was written over it."""
        overwritten, now = self._around_our_write()
        wanted = self.body
        if not same(self.base, overwritten):
            wanted = self._merged(self.base, overwritten, wanted)
        if not same(self.body, now):
            wanted, dropped = self._changed(self._merged(self.body, now, wanted))
            self.gone |= dropped
        if self.stale:
            board = parse(wanted)
            wanted = body_of(
                self.step,
                with_notes(self.step, board, dict.fromkeys(unticked(board, self.stale), STALE)),
            )
        self.base, self.body = now, wanted

    def finish(self) -> Written:
        board = parse(self.body)
        if boxless := sorted_unique(
            stack for stack in self.stale | self.gone if _is_boxless(board, stack)
        ):
            try:
                comment_on_stacks(
                    self.step, self.number, "Ticks that were cleared", dict.fromkeys(boxless, GONE)
                )
            # the body is written: what follows it is not to be left undone
            except DashboardError as error:
                self.step.fail(
                    f"{error} Ticks were cleared of {', '.join(boxless)}, and no comment says so."
                )
        self.step.result.board = board
        return Written(board, frozenset(self.taken))

    def _is_off_limits(self) -> bool:
        return not self.anew and parse(self.base).root is None

    def _changed(self, body: str) -> tuple[str, set[str]]:
        """Return the changed body, and the stacks whose tick the change takes away together with its box."""
        before = parse(body)
        after = self.change(before)
        ticked = {row.stack for row in before.rows.values() if row.deployable and row.ticked}
        return body_of(self.step, after), {stack for stack in ticked if _is_boxless(after, stack)}

    def _merged(self, base: str, theirs: str, ours: str) -> str:
        merged = _fitting(rebased(base, theirs, ours, self.step.settings))
        self.stale.update(merged.stale)
        self.taken.update(merged.taken)
        return merged.body

    def _around_our_write(self) -> tuple[str, str]:
        """Return the body just before our write, and the body now."""
        for again, most in enumerate(LOOKS):
            try:
                history = self.step.github.history(self.number, most=most, again=again)
            # the rows are still worth showing, and no tick can count that would be lost
            except NoHistory as error:
                self.step.lacks_history(error)
                return self.base, self.body
            self.step.extend_history(self.number, history.edits)
            for edit, before in zip(history.edits, history.edits[1:], strict=False):
                # While the history lags, an older edit of ours may have the same text.
                is_recent = edit.at >= self.since - _CLOCKS_DIFFER
                if is_recent and edit.editor == self.step.bot and same(edit.body or "", self.body):
                    self.since = history.edits[0].at
                    return (self.base if before.body is None else before.body), history.body
        raise DashboardError(
            "GitHub's edit history doesn't hold what was just written: whether a tick was lost can't be told. "
            f"{MAY_BE_HIDDEN}"
        )


def _is_boxless(board: Board, stack: str) -> bool:
    """Tell whether a stack has no row that a note could stand on, and none that says that it is being deployed."""
    row = board.rows.get(stack)
    return row is None or (not row.deployable and row.state not in WORKING)


def unticked(board: Board, stacks: Iterable[str]) -> list[str]:
    """Return those of ``stacks`` whose row is there and not ticked."""
    return [stack for stack in stacks if stack in board.rows and not board.rows[stack].ticked]


def signed(note: str, run: str) -> str:
    """Return a note for a row that names the run: by that, two clearings of one box differ (decision 0108)."""
    return f"{note} (run {run})" if run else note


def with_notes(step: Step, board: Board, notes: Mapping[str, str]) -> Board:
    """Return ``board`` with the boxes of these stacks cleared, and a signed note on each row that has a box."""
    rows = (board.rows[stack] for stack in notes if stack in board.rows)
    noted = {row.stack: cleared(row, signed(notes[row.stack], step.run.id)) for row in rows}
    return replace(board, rows={**board.rows, **noted})


def body_of(step: Step, board: Board) -> str:
    """Return the text of a board. Raises :class:`DashboardError` where it is more than GitHub takes."""
    return _fitting(build(board, step.settings))


def _fitting(found: T | TooLarge) -> T:
    if isinstance(found, TooLarge):
        raise DashboardError(
            f"The dashboard would have {found.units} characters, more than GitHub takes: the old one stays. "
            "Leave stacks out by `ignore`, or take fewer of them into one repo."
        )
    return found


def comment_on_stacks(step: Step, number: int, heading: str, notes: Mapping[str, str]) -> None:
    """Write one comment with a note for each stack, cut to what GitHub takes."""
    text = stacks_comment(step.run, heading, notes)
    comment(step, number, text, " ".join(f"{stack}: {note}" for stack, note in notes.items()))


def stacks_comment(run: WorkflowRun, heading: str, notes: Mapping[str, str]) -> str:
    """Return the text of a comment with a note for each stack, cut to what GitHub takes."""
    lines = [stack_line(stack, note) for stack, note in notes.items()]
    sizes = accumulate(len(line.encode("utf-16-le")) // 2 + 1 for line in lines)
    shown = [line for line, size in zip(lines, sizes, strict=True) if size <= AIM]
    more = (
        [f"- and {len(lines) - len(shown)} more, which the log of the run names"]
        if len(shown) < len(lines)
        else []
    )
    return "\n".join([f"{heading} ([run {run.id}]({run.url})):", "", *shown, *more])


def stack_line(stack: str, note: str) -> str:
    """Return the line of one stack in a comment."""
    return f"- {to_code_span(stack)}: {message_to_markdown(note)}"


def comment(step: Step, number: int, text: str, plain: str) -> None:
    """Write a comment, or log ``plain`` where the issue takes none: it is locked, or has 2,500 comments."""
    try:
        step.github.comment(number, text)
    except Denied as error:  # a token that may not write issues at all fails at the body too
        step.say(f"The issue takes no comment. {error} It would say: {plain}")
