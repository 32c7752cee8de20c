"""Writes a scan's rows into the dashboard issue, and keeps the issue itself: one, open, labelled, titled and pinned."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from itertools import chain

from sluiceway.dashboard.body import (
    WORKING,
    Board,
    DashboardRow,
    FailedDeploy,
    Root,
    draw,
    is_dashboard,
    parse,
    scanned,
)
from sluiceway.dashboard.commits.freshness import MOST_SKIPPED, is_superseded, untouched_stacks
from sluiceway.dashboard.deployments.records import (
    Record,
    open_by_stack,
    read_record,
    read_records,
    shown_records,
    working_row,
)
from sluiceway.dashboard.errors import Denied, Invalid
from sluiceway.dashboard.github import Issue, State
from sluiceway.dashboard.issue.lookup import closed_dashboard, open_dashboards
from sluiceway.dashboard.issue.writing import (
    BEFORE_VALUES,
    STALE,
    Written,
    body_of,
    comment,
    unticked,
    with_notes,
    write,
)
from sluiceway.dashboard.settle import end_dead
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.rows import Row
from sluiceway.runs.approval import predates_seals

COLOR, ABOUT = "0e6ba8", "The dashboard of Sluiceway"
_MINUTE = timedelta(minutes=1)
"""What a marker's times are cut to."""


@dataclass(frozen=True, slots=True)
class Previews:
    """The fresh rows of a scan, of all stacks where ``full``, done ``at``. ``before`` is the board when it began.

    ``ended`` tells whether a record may have got its result since then, so that the preview of its stack is past
    (decision 0113). A scan that can't preview again says by ``instead`` which row such a stack gets.
    """

    rows: Sequence[Row]
    before: Board
    at: datetime
    full: bool
    ended: Callable[[Record], bool]
    instead: Callable[[Record, Row], Row] | None = None


def publish(step: Step, previews: Previews) -> Written:
    """Write the rows into the dashboard, which is reopened or created where none is open.

    What is ``taken`` has a row that another run drew meanwhile, and is to be previewed again.
    """
    config, github = step.config.dashboard, step.github
    found = open_dashboards(step)
    closed = None if found else closed_dashboard(step)
    change, made, body = _Change(step, previews), None, ""
    if closed is not None:
        found = [github.update_issue(closed.number, state="open")]
    elif not found:
        body = body_of(step, change(Board()))
        github.ensure_label(config.label, color=COLOR, description=ABOUT)
        made = github.create_issue(title=config.title, body=body, labels=[config.label])
        # another scan may have made one too: the lower number stays
        found = open_dashboards(step) or [made]
    issue = found[0]
    step.result.url = issue.url
    _close_others(step, issue, found[1:])
    if issue.locked:
        step.notice(
            f"The dashboard {issue.url} is locked. It works all the same, but takes no comments: the log has them."
        )
    if made is not None and made.number == issue.number:
        step.notice(f"The dashboard was made: {issue.url}")
        written = Written(parse(body))
        step.result.board = written.board
    else:
        written = write(step, issue.number, change, anew=True)
    _restore_label_title_and_pin(step, issue)
    return Written(written.board, written.taken | change.kept)


def _close_others(step: Step, issue: Issue, known: Sequence[Issue]) -> None:
    """Close the ``known`` other dashboards, and those that lost their label."""
    label = step.config.dashboard.label
    unlabelled = [
        one for one in step.github.open_issues(step.bot.login) if not one.has_label(label)
    ]
    others = {
        one.number: one for one in (*known, *(one for one in unlabelled if is_dashboard(one.body)))
    }
    others.pop(issue.number, None)
    for other in others.values():
        words = f"There are two dashboards: #{issue.number} stays, this one is closed (run {step.run.id})."
        comment(step, other.number, words, words)
        step.github.update_issue(other.number, state="closed", state_reason="not_planned")
        step.notice(f"A second dashboard was closed: {other.url}")


def _restore_label_title_and_pin(step: Step, issue: Issue) -> None:
    config, github = step.config.dashboard, step.github
    if not issue.has_label(config.label):
        github.ensure_label(config.label, color=COLOR, description=ABOUT)
        github.add_label(issue.number, config.label)
    if issue.title != config.title:
        github.update_issue(issue.number, title=config.title)
    if config.pin:
        try:
            github.pin(issue)
        except (Invalid, Denied) as error:
            step.notice(f"The dashboard can't be pinned: {error}")


class _Change:
    """Makes the board after a scan from the board as it is, again whenever another run has written in between.

    ``kept`` are the stacks whose row it left, because that is newer than their preview.
    """

    def __init__(self, step: Step, previews: Previews) -> None:
        self._step, self._previews = step, previews
        self._notes: dict[str, str] = {}
        self.kept: set[str] = set()
        self._records = read_records(step, previews.before)
        self._newest = max({0, *self._records, *shown_records(previews.before)})
        for number, record in self._records.items():
            # only all statuses tell when it succeeded
            if record.state is State.INACTIVE and previews.ended(record):
                self._records[number] = read_record(step, number) or record
        if step.run.attempt is not None:
            end_dead(step, self._records)

    def __call__(self, board: Board) -> Board:
        step, previews = self._step, self._previews
        if board.root is None:  # its first line was damaged: no tick of that body deploys anything
            self._notes |= {
                stack: STALE for stack, row in board.rows.items() if row.deployable and row.ticked
            }
            board = replace(
                board, rows={stack: row.with_tick(False) for stack, row in board.rows.items()}
            )
        # Where a later commit was scanned, the board stays that scan's, and so do stacks that only it knows.
        later = board.root if untouched_stacks(step, board, step.run.sha) is not None else None
        found = scanned(
            board,
            list(self._rows(board)),
            later
            or Root(
                step.run.sha,
                step.run.id,
                previews.at,
                None,
                step.directory,
                step.config.file is None,
            ),
            known={**step.stacks, **board.rows} if later else step.stacks,
            full=previews.full,
            open_rows=list(self._working_rows(board)),
            # A full scan answers who asked for one before it began.
            rescan=board.rescan and not (previews.full and previews.before.rescan),
        )
        after = found.board
        if later and previews.full:
            after = replace(after, root=replace(later, full_scan_at=previews.at))
        for row in previews.rows:
            if row.stack in found.stale and predates_seals(row, board.rows[row.stack].hash):
                self._notes[row.stack] = BEFORE_VALUES
        self._notes = dict.fromkeys(found.stale, STALE) | self._notes
        return with_notes(
            step, after, {stack: self._notes[stack] for stack in unticked(after, self._notes)}
        )

    def _working_rows(self, board: Board) -> Iterator[DashboardRow]:
        """Yield the rows of open records, also of stacks that are gone: by its row such a record is found again."""
        for row in board.rows.values():
            # opened after the records were read
            if row.state in WORKING and (row.deployment or 0) > self._newest:
                yield row
        for stack, record in open_by_stack(self._records.values()).items():
            yield working_row(self._step, record, board.rows.get(stack))

    def _rows(self, board: Board) -> Iterator[DashboardRow]:
        """Yield the fresh rows, but the board's own where that is of a later commit or was drawn meanwhile."""
        step, previews = self._step, self._previews
        idle = {stack: row for stack, row in board.rows.items() if row.state not in WORKING}
        yield from (row for stack, row in idle.items() if is_superseded(step, board, stack))
        ended = {
            record.stack: record for record in self._records.values() if previews.ended(record)
        }
        self.kept.clear()
        surplus = {
            row.stack for row in [row for row in previews.rows if row.skipped][MOST_SKIPPED:]
        }
        for row in previews.rows:
            stack, then = row.stack, previews.before.rows.get(row.stack)
            if is_superseded(step, board, stack) or (stack in surplus and stack not in board.rows):
                continue
            if stack in ended and previews.instead:
                yield self._drawn(previews.instead(ended[stack], row), board)
            elif stack in idle and (
                stack in ended or (then is not None and then.marker != idle[stack].marker)
            ):
                self.kept.add(stack)
                yield idle[stack]
            else:
                yield self._drawn(row, board)

    def _drawn(self, row: Row, board: Board) -> DashboardRow:
        old = board.rows.get(row.stack)
        failed = self._explained(row.stack, old.failed) if old and old.failed else None
        return draw(row, self._step.settings, preview_url=self._step.run.url, failed=failed)

    def _explained(self, stack: str, failed: FailedDeploy) -> FailedDeploy:
        """Return a row's failed deploy with the reason that its record gives: a person may have written the row's."""
        records = [
            record
            for record in reversed(self._records.values())
            if record.stack == stack and record.failed
        ]
        own = (record for record in records if record.run == failed.run)
        # The last status of a deploy that was killed links to the run that found it.
        killed = (
            record
            for record in records
            if record.at < failed.at + _MINUTE and record.since >= failed.at
        )
        return replace(failed, why=next((record.description for record in chain(own, killed)), ""))
