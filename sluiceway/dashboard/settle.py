"""``sluiceway settle``: ends the records of dead runs, and starts records that were waiting.

A run can die at any moment and leave its record open, which locks the stack. A queued record has no
run at all until its dependencies are deployed. This command moves both on, and then updates their
rows. It runs no tool, so it can't preview: a row that needs a preview waits for the next scan.
"""

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime
from functools import cache, partial

from sluiceway.commands.github_run import Attempt
from sluiceway.dashboard.body import (
    WORKING_STATES,
    Board,
    DashboardRow,
    FailedDeploy,
    add_recent_deploys,
    draw_row,
    replace_rows,
)
from sluiceway.dashboard.commits.freshness import (
    OUTDATED,
    SUPERSEDED,
    TICK_AGAIN,
    find_outdated_ticks,
    find_stacks_without_preview,
    find_unscanned_stacks,
    is_superseded,
    make_unknown_row,
)
from sluiceway.dashboard.deployments.records import (
    Record,
    count_affordable_deploys,
    draw_record_row,
    get_open_records,
    get_shown_record_ids,
    make_matrix_entry,
    make_recent_deploy,
    read_record,
    read_records,
    set_status,
)
from sluiceway.dashboard.deployments.rules import TickerCheck, get_checkout_rules
from sluiceway.dashboard.github import State
from sluiceway.dashboard.issue.lookup import find_dashboard, parse_issue
from sluiceway.dashboard.issue.notifications import Notifier
from sluiceway.dashboard.issue.writing import update_board
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.rows import Row
from sluiceway.runs.dependencies import find_readers

DIED_DURING_DEPLOY = "The run ended without a result: it is not known how far the deploy got."
DIED_BEFORE_DEPLOY = "The run ended before the deploy began. Nothing was deployed."
_RULE_NEVER_WAITS = "Only the run that opens a record by rule deploys it. Nothing was deployed."


def settle(step: Step, limit: int | None = None) -> None:
    """Settle all records, and add up to ``limit`` started ones to the result's matrix."""
    step.run.require_attempt()
    issue = find_dashboard(step)
    board = parse_issue(issue)
    records = read_records(step, board)

    end_dead_records(step, records)
    _start_waiting_records(step, records, board, limit)
    if issue is None:
        return

    step.result.url = issue.url
    all_ended = bool(records) and not any(record.is_open for record in records.values())
    notifier = Notifier(step)
    redraw = partial(_redraw_rows, step, records=records, initial_board=board, notifier=notifier)
    written = update_board(step, issue.number, redraw, cached_issue=issue if all_ended else None)
    notifier.send(issue.number)
    if find_stacks_without_preview(step, written.board):
        step.result.rescan = True


def end_dead_records(step: Step, records: dict[int, Record]) -> None:
    """End the open records whose run is over, and update ``records`` in place."""

    @cache
    def get_end_time(attempt: Attempt | None) -> datetime | None:
        if attempt is None or attempt == step.run.attempt:
            return None
        run = step.github.get_run(attempt.run, attempt.number)
        # A run that GitHub no longer has is over.
        return step.now() if run is None else run.ended

    dead = [record for record in records.values() if record.is_open and get_end_time(record.owner)]
    for dead_record in dead:
        # The run may have set a result since the record was read. Now it can't set one any more.
        record = read_record(step, dead_record.id)
        if record is None:
            continue

        if not record.is_open:
            _repeat_result(step, record)
        elif end_time := get_end_time(record.owner):
            if record.state is State.IN_PROGRESS:
                record = _end_record(step, replace(record, since=end_time), DIED_DURING_DEPLOY)
            else:
                record = _end_record(step, record, DIED_BEFORE_DEPLOY)
        records[record.id] = record


def _start_waiting_records(
    step: Step, records: dict[int, Record], board: Board, limit: int | None
) -> None:
    tickers = TickerCheck(step, get_checkout_rules(step))
    waiting = [
        record
        for record in records.values()
        if record.is_waiting and record.id not in step.postponed
    ]
    tick_times = {record.stack: record.approval.ticked_at for record in waiting}
    outdated = find_outdated_ticks(step, tick_times)

    for record in waiting:
        stack = record.stack
        if record.approval.by_rule:
            records[record.id] = _end_record(step, record, _RULE_NEVER_WAITS)
        elif len(step.result.matrix) == limit or is_superseded(step, board, stack):
            continue
        elif stack in outdated:
            step.notice(f"{stack} stays queued. {OUTDATED}")
        elif stack in find_unscanned_stacks(step, board):
            step.result.rescan = True
            step.notice(
                f"{stack} stays queued: the branch has changes to it that no scan has seen."
            )
        elif count_affordable_deploys(step, running=len(step.result.matrix)) == 0:
            step.notice(
                "Queued stacks wait for a later run: GitHub's hourly limit of requests is nearly "
                "used up."
            )
        else:
            records[record.id] = _advance_record(step, record, records, tickers)


def _advance_record(
    step: Step, record: Record, records: Mapping[int, Record], tickers: TickerCheck
) -> Record:
    """Start a waiting record if all its dependencies are deployed, or end it if one has failed."""
    if record.stack not in step.stacks:
        return _end_record(step, record, "There is no such stack any more. Nothing was deployed.")

    failed_stacks = []
    must_wait = False
    for stack, record_id in record.approval.behind.items():
        dependency = records.get(record_id) or read_record(step, record_id)
        if dependency is None or dependency.failed:
            failed_stacks.append(stack)
        elif dependency.is_open:
            must_wait = True

    if failed_stacks:
        names = ", ".join(sorted(failed_stacks))
        description = f"{names}, which it depends on, was not deployed. Nothing was deployed."
        return _end_record(step, record, description, State.FAILURE)
    if must_wait:
        return record

    # The ticker may have lost the permission while the record waited.
    if refusal := tickers.check(record.approval.ticker, record.stack):
        return _end_record(step, record, f"{refusal} Nothing was deployed.")
    return _start_record(step, record) or record


def _start_record(step: Step, record: Record) -> Record | None:
    """Try to make this attempt the record's owner. If several runs try, the first status wins."""
    current = read_record(step, record.id)
    if current is None:
        return None

    if not current.is_open:
        _repeat_result(step, current)
    elif current.is_waiting:
        set_status(step, record, State.QUEUED, "Its deploy follows.")
        current = read_record(step, record.id)

    if current and current.state is State.QUEUED and current.owner == step.run.attempt:
        step.result.matrix.append(make_matrix_entry(step, current))
        step.result.deployments.append(current.to_document("queued", current.description))
        step.log(
            f"{current.stack}: record {current.id} is no longer waiting. {current.description}"
        )
    return current


def _repeat_result(step: Step, record: Record) -> None:
    """Set a record's result again, because a late status of another run made it look open."""
    if record.state is not None:
        step.github.create_status(record.id, record.state, record.description, record.log_url)


def _end_record(step: Step, record: Record, description: str, state: State = State.ERROR) -> Record:
    set_status(step, record, state, description)
    document = record.to_document("failed" if state is State.FAILURE else "error", description)
    step.result.deployments.append(document)
    step.notice(f"{record.stack}: record {record.id} ended. {description}")
    return replace(record, state=state, description=description)


def _redraw_rows(
    step: Step,
    board: Board,
    records: Mapping[int, Record],
    initial_board: Board,
    notifier: Notifier,
) -> Board:
    """Draw the rows of open records, and redraw the rows whose record has ended.

    ``initial_board`` is from when ``records`` were read. A row that another run has drawn since
    then is newer than what we know, and stays.
    """
    open_records = get_open_records(records.values())
    for stack, record in open_records.items():
        current_row = board.rows.get(stack)
        new_row = draw_record_row(step, record, current_row)
        if _needs_record_row(current_row, new_row, initial_board.rows.get(stack)):
            board = replace_rows(board, new_row)

    checked_ids = {None, *records, *get_shown_record_ids(initial_board)}
    for row in board.rows.values():
        has_ended = row.stack not in open_records and row.deployment in checked_ids
        if row.state in WORKING_STATES and has_ended:
            board = _redraw_ended_row(step, board, row, records.get(row.deployment or 0), notifier)
    return board


def _needs_record_row(
    current_row: DashboardRow | None, new_row: DashboardRow, initial_row: DashboardRow | None
) -> bool:
    if current_row is None:
        return True
    was_redrawn = initial_row is None or initial_row.marker != current_row.marker
    if was_redrawn and current_row.state not in WORKING_STATES:
        return False
    return (current_row.state, current_row.deployment) != (new_row.state, new_row.deployment)


def _redraw_ended_row(
    step: Step, board: Board, row: DashboardRow, record: Record | None, notifier: Notifier
) -> Board:
    """Redraw a row from the result of its record alone, without a preview."""
    stack = row.stack
    tool = step.stacks[stack].tool if stack in step.stacks else ""

    if record is not None and record.succeeded:
        board = add_recent_deploys(board, make_recent_deploy(record, record.since, record.run))
        if is_superseded(step, board, stack, record.sha):
            result = make_unknown_row(stack, tool, SUPERSEDED)
        else:
            result = Row(stack, tool, "in-sync", outcome="deployed")
        return _outdate_readers(step, replace_rows(board, draw_row(result, step.settings)), stack)

    reason = record.description if record else "Its deployment record is gone."
    failed = FailedDeploy(record.since, record.run, reason) if record else row.failed
    result = make_unknown_row(stack, tool, reason.rstrip("."), TICK_AGAIN)
    board = replace_rows(board, draw_row(result, step.settings, failed=failed))
    return notifier.observe(board, result, reason)


def _outdate_readers(step: Step, board: Board, source: str) -> Board:
    """Request a scan of the readers of a stack whose job died before it could preview them."""
    for stack in find_readers([source], step.stacks.values()):
        row = board.rows.get(stack)
        if row and row.state not in WORKING_STATES and not is_superseded(step, board, stack):
            reason = f"The outputs of {source} may have changed"
            unknown = make_unknown_row(stack, step.stacks[stack].tool, reason)
            board = replace_rows(board, draw_row(unknown, step.settings, failed=row.failed))
    return board
