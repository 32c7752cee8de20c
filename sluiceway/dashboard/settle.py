"""``sluiceway settle``: ends the records of runs that died, and starts those that waited for other stacks."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime
from functools import cache, partial

from sluiceway.commands.github_run import Attempt
from sluiceway.dashboard.body import (
    WORKING,
    Board,
    DashboardRow,
    FailedDeploy,
    Recent,
    draw,
    replaced,
    with_recent,
)
from sluiceway.dashboard.commits.freshness import (
    OUTDATED,
    SUPERSEDED,
    TICK_AGAIN,
    is_superseded,
    outdated_stacks,
    unknown_row,
    unscanned_stacks,
    unseen_stacks,
)
from sluiceway.dashboard.deployments.approvals import Tickers
from sluiceway.dashboard.deployments.records import (
    Record,
    affordable,
    matrix_entry,
    open_by_stack,
    read_record,
    read_records,
    set_status,
    shown_records,
    working_row,
)
from sluiceway.dashboard.deployments.rules import checkout_rules
from sluiceway.dashboard.github import State
from sluiceway.dashboard.issue.lookup import board_of, find_dashboard
from sluiceway.dashboard.issue.writing import write
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.rows import Row

DIED = "The run ended without a result: how far the deploy came can't be told."
NEVER = "The run ended before the deploy began. Nothing was deployed."


def settle(step: Step, most: int | None = None) -> None:
    """End dead records, add up to ``most`` whose turn has come to the result's matrix, and redraw their rows."""
    step.run.require_attempt()
    issue = find_dashboard(step)
    before = board_of(issue)
    records, tickers = read_records(step, before), Tickers(step, checkout_rules(step))
    end_dead(step, records)
    waiting = [
        record for record in records.values() if record.waiting and record.id not in step.postponed
    ]
    outdated = outdated_stacks(step, {record.stack: record.approval.ticked for record in waiting})
    for record in waiting:
        if len(step.result.matrix) == most or is_superseded(step, before, record.stack):
            continue
        if record.stack in outdated:
            step.notice(f"{record.stack} stays queued. {OUTDATED}")
        elif record.stack in unscanned_stacks(step, before):
            step.result.rescan = True
            step.notice(
                f"{record.stack} stays queued: the branch has changes of it that no scan has seen."
            )
        elif affordable(step, len(step.result.matrix)) == 0:
            step.notice(
                "Queued stacks wait for a later run: GitHub's hourly limit of requests is nearly used up."
            )
        else:
            records[record.id] = _move_on(step, tickers, records, record)
    if issue is not None:
        step.result.url = issue.url
        have_all_ended = bool(records) and not any(record.open for record in records.values())
        redraw = partial(_redrawn, step, records=records, before=before)
        written = write(step, issue.number, redraw, known=issue if have_all_ended else None)
        step.result.rescan |= bool(unseen_stacks(step, written.board))


def end_dead(step: Step, records: dict[int, Record]) -> None:
    """End the open records whose run is over, and bring ``records`` up to date."""

    @cache
    def ended(attempt: Attempt | None) -> datetime | None:
        if attempt is None or attempt == step.run.attempt:
            return None
        run = step.github.run(attempt.run, attempt.number)
        return step.now() if run is None else run.ended  # one that GitHub no longer has is over

    for number in [record.id for record in records.values() if record.open and ended(record.owner)]:
        # It may have got its result since it was read. Now that its run is over, nobody gives it one any more.
        record = read_record(step, number)
        if record is None:
            continue
        # a claim that came too late is listed over its result
        if record.state is not None and not record.open:
            step.github.create_status(number, record.state, record.description, record.log_url)
        elif at := ended(record.owner):
            has_begun = record.state is State.IN_PROGRESS
            record = (
                _end(step, replace(record, since=at), DIED)
                if has_begun
                else _end(step, record, NEVER)
            )
        records[number] = record


def _move_on(step: Step, tickers: Tickers, records: Mapping[int, Record], record: Record) -> Record:
    """End a waiting record where a stack before it failed, start it where all were deployed; return it."""
    if record.stack not in step.stacks:
        return _end(step, record, "There is no such stack any more. Nothing was deployed.")
    before = {
        stack: records.get(one) or read_record(step, one)
        for stack, one in record.approval.behind.items()
    }
    if failed := sorted(stack for stack, other in before.items() if other is None or other.failed):
        why = f"{', '.join(failed)}, which it depends on, was not deployed. Nothing was deployed."
        return _end(step, record, why, State.FAILURE)
    if not all(other and other.succeeded for other in before.values()):
        return record
    # who ticked may have lost the right since
    if refusal := tickers.why_not(record.approval.ticker, record.stack):
        return _end(step, record, f"{refusal} Nothing was deployed.")
    # Several runs may start it at once: the first start decides whose it is.
    now = read_record(step, record.id)
    # a queued status is listed over its result
    if now is not None and now.state is not None and not now.open:
        step.github.create_status(now.id, now.state, now.description, now.log_url)
    elif now is not None and now.waiting:
        set_status(step, record, State.QUEUED, "Its deploy follows.")
        now = read_record(step, record.id)
    if now is not None and now.state is State.QUEUED and now.owner == step.run.attempt:
        step.result.matrix.append(matrix_entry(step, now))
        step.result.deployments.append(now.document("queued", now.description))
        step.say(f"{now.stack}: record {now.id} waits no longer. {now.description}")
    return now or record


def _end(step: Step, record: Record, why: str, state: State = State.ERROR) -> Record:
    set_status(step, record, state, why)
    step.result.deployments.append(
        record.document("failed" if state is State.FAILURE else "error", why)
    )
    step.notice(f"{record.stack}: record {record.id} ended. {why}")
    return replace(record, state=state, description=why)


def _redrawn(step: Step, board: Board, records: Mapping[int, Record], before: Board) -> Board:
    """Return ``board`` with the rows of open records drawn, and those redrawn whose record is no longer open.

    ``before`` is the board when ``records`` were read. A row that another run drew since stays as it is.
    """
    under_way, asked = open_by_stack(records.values()), {None, *records, *shown_records(before)}
    for stack, record in under_way.items():
        old, then = board.rows.get(stack), before.rows.get(stack)
        row = working_row(step, record, old)
        is_newer = (
            old is not None
            and old.state not in WORKING
            and (then is None or then.marker != old.marker)
        )
        if not is_newer and (
            old is None or (old.state, old.deployment) != (row.state, row.deployment)
        ):
            board = replaced(board, row)
    for row in board.rows.values():
        if row.state in WORKING and row.stack not in under_way and row.deployment in asked:
            board = _with_ended(step, board, row, records.get(row.deployment or 0))
    return board


def _with_ended(step: Step, board: Board, row: DashboardRow, record: Record | None) -> Board:
    """Return ``board`` with the row of a stack that nobody deploys any more, without a preview (decision 0112)."""
    stack = row.stack
    tool = step.stacks[stack].tool if stack in step.stacks else ""
    if record is not None and record.succeeded:
        board = with_recent(board, Recent(stack, record.since, record.approval.ticker, record.run))
        is_old = is_superseded(step, board, stack, record.sha)
        fresh = (
            unknown_row(stack, tool, SUPERSEDED)
            if is_old
            else Row(stack, tool, "in-sync", outcome="deployed")
        )
        return replaced(board, draw(fresh, step.settings))
    why = record.description if record else "Its deployment record is gone."
    failed = FailedDeploy(record.since, record.run, why) if record else row.failed
    fresh = unknown_row(stack, tool, why.rstrip("."), TICK_AGAIN)
    return replaced(board, draw(fresh, step.settings, failed=failed))
