"""Writes a scan's rows to the dashboard, and maintains the issue itself.

After a scan there is exactly one open dashboard, with the configured label, title and pin.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from sluiceway.dashboard.body import (
    WORKING_STATES,
    Board,
    DashboardRow,
    FailedDeploy,
    Root,
    apply_scan,
    is_dashboard,
    parse_body,
)
from sluiceway.dashboard.commits.freshness import (
    MAX_SKIPPED_ROWS,
    find_still_current_stacks,
    is_superseded,
)
from sluiceway.dashboard.deployments.records import (
    Record,
    draw_record_row,
    get_open_records,
    get_shown_record_ids,
    group_by_stack,
    read_record,
    read_records,
)
from sluiceway.dashboard.errors import Denied, Invalid
from sluiceway.dashboard.github import Issue, State
from sluiceway.dashboard.issue.comments import post_comment
from sluiceway.dashboard.issue.lookup import find_closed_dashboard, list_open_dashboards
from sluiceway.dashboard.issue.notifications import Notifier
from sluiceway.dashboard.issue.previews import draw_preview
from sluiceway.dashboard.issue.writing import (
    STALE_TICK,
    WriteResult,
    explain_lost_ticks,
    render_board,
    update_board,
)
from sluiceway.dashboard.scan.undeclared import update_undeclared
from sluiceway.dashboard.settle import end_dead_records
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.rows import Row
from sluiceway.runs.approval import EARLIER_RELEASE

_LABEL_COLOR = "0e6ba8"
_LABEL_DESCRIPTION = "The dashboard of Sluiceway"
_MARKER_TIME_PRECISION = timedelta(minutes=1)


@dataclass(frozen=True, slots=True)
class Previews:
    """The fresh rows of a scan, and what is needed to tell whether they are still current."""

    rows: Sequence[Row]
    initial_board: Board
    """The board from when the previews began."""
    finished_at: datetime
    full: bool
    ended_meanwhile: Callable[[Record], bool]
    """Whether a record may have ended since they began, which makes its stack's row out of date."""
    substitute_row: Callable[[Record, Row], Row] | None = None
    """Returns the row for such a stack, if the scan can't preview it again."""
    pushed: frozenset[str] = frozenset()
    """The stacks that this run may deploy by rule."""


def publish(step: Step, previews: Previews) -> WriteResult:
    """Write the rows to the dashboard, which is reopened or created if none is open."""
    dashboards = list_open_dashboards(step)
    closed = None if dashboards else find_closed_dashboard(step)
    change = _ScanChange(step, previews)

    created, initial_body = None, ""
    if closed is not None:
        dashboards = [step.github.update_issue(closed.number, state="open")]
    elif not dashboards:
        initial_body = render_board(step, change(Board()))
        created = _create_dashboard(step, initial_body)
        # Another scan may have created one at the same time. The lower number wins.
        dashboards = list_open_dashboards(step) or [created]

    issue, *duplicates = dashboards
    step.result.url = issue.url
    _close_duplicates(step, issue, duplicates)
    if issue.locked:
        step.notice(
            f"The dashboard {issue.url} is locked. It still works, but comments go to the log "
            "instead."
        )

    if created is not None and created.number == issue.number:
        step.notice(f"The dashboard was created: {issue.url}")
        written = WriteResult(parse_body(initial_body))
        step.result.board = written.board
    else:
        written = update_board(step, issue.number, change, repair=True)

    change.notifier.send(issue.number)
    _restore_label_title_and_pin(step, issue)
    return WriteResult(written.board, written.redrawn | change.kept_stacks)


def _create_dashboard(step: Step, body: str) -> Issue:
    config = step.config.dashboard
    step.github.ensure_label(config.label, color=_LABEL_COLOR, description=_LABEL_DESCRIPTION)
    return step.github.create_issue(title=config.title, body=body, labels=[config.label])


def _close_duplicates(step: Step, dashboard: Issue, known_duplicates: Sequence[Issue]) -> None:
    """Close the other dashboards, including those that have lost their label."""
    duplicates = {issue.number: issue for issue in known_duplicates}
    for issue in step.github.list_open_issues(step.bot.login):
        if not issue.has_label(step.config.dashboard.label) and is_dashboard(issue.body):
            duplicates[issue.number] = issue
    duplicates.pop(dashboard.number, None)

    message = (
        f"There are two dashboards: #{dashboard.number} stays, this one is closed (run "
        f"{step.run.id})."
    )
    for issue in duplicates.values():
        post_comment(step, issue.number, message, plain_text=message)
        step.github.update_issue(issue.number, state="closed", state_reason="not_planned")
        step.notice(f"A second dashboard was closed: {issue.url}")


def _restore_label_title_and_pin(step: Step, issue: Issue) -> None:
    config, github = step.config.dashboard, step.github
    if not issue.has_label(config.label):
        github.ensure_label(config.label, color=_LABEL_COLOR, description=_LABEL_DESCRIPTION)
        github.add_label(issue.number, config.label)
    if issue.title != config.title:
        github.update_issue(issue.number, title=config.title)
    if config.pin:
        try:
            github.pin(issue)
        except (Invalid, Denied) as error:
            step.notice(f"The dashboard can't be pinned: {error}")


class _ScanChange:
    """Applies a scan to the current board. It is called again after each concurrent write."""

    def __init__(self, step: Step, previews: Previews) -> None:
        self._step = step
        self._previews = previews
        # Notes on lost ticks are kept between calls, since a later board no longer has the ticks.
        self._notes: dict[str, str] = {}
        self.kept_stacks: set[str] = set()
        """The stacks whose existing row is newer than our preview."""
        self.notifier = Notifier(step)
        self._drawn_rows: list[Row] = []

        self._records = read_records(step, previews.initial_board)
        shown_ids = get_shown_record_ids(previews.initial_board)
        self._newest_record_id = max((*self._records, *shown_ids), default=0)
        for record_id, record in self._records.items():
            # The latest status of an inactive record does not say when it succeeded.
            if record.state is State.INACTIVE and previews.ended_meanwhile(record):
                self._records[record_id] = read_record(step, record_id) or record
        if step.run.attempt is not None:
            end_dead_records(step, self._records)
        self._records_by_stack = group_by_stack(self._records)

    def __call__(self, board: Board) -> Board:
        step, previews = self._step, self._previews
        if board.root is None:
            board = self._untick_damaged_board(board)

        # If a later commit was scanned, its root marker stays, and so do the stacks that it added.
        is_old_checkout = find_still_current_stacks(step, board, step.run.sha) is not None
        later_root = board.root if is_old_checkout else None
        # A full scan only satisfies a request that was made before it began.
        satisfies_request = previews.full and previews.initial_board.rescan

        result = apply_scan(
            board,
            list(self._choose_rows(board)),
            later_root or self._make_root(),
            known={*step.stacks, *board.rows} if later_root else step.stacks,
            full=previews.full,
            open_rows=list(self._draw_working_rows(board)),
            rescan=board.rescan and not satisfies_request,
        )
        new_board = result.board
        if later_root and previews.full:
            new_board = replace(
                new_board, root=replace(later_root, full_scan_at=previews.finished_at)
            )
        if not later_root:
            new_board = update_undeclared(step, board, new_board, self._records_by_stack)

        for row in self._drawn_rows:
            new_board = self.notifier.observe(new_board, row)
        new_board = self.notifier.drop_unused_keys(new_board)

        self._note_stale_ticks(board, result.stale)
        return explain_lost_ticks(step, new_board, self._notes)

    def _untick_damaged_board(self, board: Board) -> Board:
        """Clear all ticks, because none of them counts in a body with a damaged root marker."""
        self._notes |= {row.stack: STALE_TICK for row in board.ticked_rows}
        rows = {stack: row.with_tick(False) for stack, row in board.rows.items()}
        return replace(board, rows=rows)

    def _make_root(self) -> Root:
        step = self._step
        return Root(
            scan_sha=step.run.sha,
            scan_run=step.run.id,
            scan_at=self._previews.finished_at,
            project=step.directory,
            unconfigured=step.config.file is None,
        )

    def _note_stale_ticks(self, board: Board, stale_stacks: Sequence[str]) -> None:
        for stack in stale_stacks:
            is_old = board.rows[stack].is_of_earlier_release
            self._notes.setdefault(stack, EARLIER_RELEASE if is_old else STALE_TICK)

    def _draw_working_rows(self, board: Board) -> Iterator[DashboardRow]:
        """Yield the rows of open records. Even a removed stack needs one, to find its record."""
        for row in board.rows.values():
            # Such a record was opened after the records were read.
            if row.state in WORKING_STATES and (row.deployment or 0) > self._newest_record_id:
                yield row
        for stack, record in get_open_records(self._records.values()).items():
            yield draw_record_row(self._step, record, board.rows.get(stack))

    def _choose_rows(self, board: Board) -> Iterator[DashboardRow]:
        """Yield the fresh rows, or the existing ones if those are newer or from a later commit."""
        step, previews = self._step, self._previews
        idle_rows = {
            stack: row for stack, row in board.rows.items() if row.state not in WORKING_STATES
        }
        yield from (row for stack, row in idle_rows.items() if is_superseded(step, board, stack))

        ended_records = {
            record.stack: record
            for record in self._records.values()
            if previews.ended_meanwhile(record)
        }
        skipped_stacks = [row.stack for row in previews.rows if row.skipped]
        without_room = set(skipped_stacks[MAX_SKIPPED_ROWS:]) - board.rows.keys()

        self.kept_stacks.clear()
        self._drawn_rows.clear()
        for row in previews.rows:
            stack = row.stack
            if is_superseded(step, board, stack) or stack in without_room:
                continue

            ended_record, existing_row = ended_records.get(stack), idle_rows.get(stack)
            if ended_record and previews.substitute_row:
                yield self._draw(previews.substitute_row(ended_record, row), board)
            elif existing_row and (ended_record or self._was_redrawn(existing_row)):
                self.kept_stacks.add(stack)
                yield existing_row
            else:
                yield self._draw(row, board)

    def _was_redrawn(self, row: DashboardRow) -> bool:
        initial_row = self._previews.initial_board.rows.get(row.stack)
        return initial_row is not None and initial_row.marker != row.marker

    def _draw(self, row: Row, board: Board) -> DashboardRow:
        old_row = board.rows.get(row.stack)
        failed = old_row.failed if old_row else None
        if failed:
            # A user may have edited the reason in the row, so it is taken from the record.
            failed = replace(failed, reason=self._find_failure_reason(row.stack, failed))

        self._drawn_rows.append(row)
        records = self._records_by_stack.get(row.stack, ())
        is_pushed = row.stack in self._previews.pushed
        return draw_preview(self._step, row, records, failed=failed, is_pushed=is_pushed)

    def _find_failure_reason(self, stack: str, failed: FailedDeploy) -> str:
        candidates = [record for record in self._records_by_stack.get(stack, ()) if record.failed]
        for record in candidates:
            if record.run == failed.run:
                return record.description

        # The last status of a killed deploy links to the run that found it, so only the time helps.
        for record in candidates:
            if record.opened_at - _MARKER_TIME_PRECISION < failed.at <= record.since:
                return record.description
        return ""
