"""``sluiceway apply``: deploys one deployment record, exactly as it was approved, and shows the result."""

from dataclasses import dataclass, replace
from datetime import datetime

from sluiceway.commands.arguments import Exit
from sluiceway.commands.reporting import add_summary, report
from sluiceway.dashboard.apply.gate import Gate
from sluiceway.dashboard.apply.tracing import NO_TICK, Untraced, trace
from sluiceway.dashboard.body import (
    Board,
    FailedDeploy,
    Recent,
    cleared,
    draw,
    failed_why,
    replaced,
    with_recent,
)
from sluiceway.dashboard.body.formatting import AFTER_A_DEPLOY, for_the_dashboard
from sluiceway.dashboard.commits.freshness import (
    OUTDATED,
    SUPERSEDED,
    TICK_AGAIN,
    is_superseded,
    outdated_stacks,
    unknown_row,
)
from sluiceway.dashboard.deployments.records import Record, find_rival, read_record, set_status
from sluiceway.dashboard.deployments.rules import checkout_rules
from sluiceway.dashboard.errors import DashboardError, GitHubError
from sluiceway.dashboard.github import Issue, State
from sluiceway.dashboard.issue.comments import WAITING
from sluiceway.dashboard.issue.lookup import board_of, closed_dashboard, find_dashboard
from sluiceway.dashboard.issue.writing import (
    BEFORE_VALUES,
    comment,
    comment_on_stacks,
    signed,
    write,
)
from sluiceway.dashboard.scan.command import fresh_rows
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.notes import (
    MOVED_BEFORE_SEALS,
    MOVED_BY_VALUES,
    MOVED_IDS,
    MOVED_WITHOUT_KEY,
    REFUSED,
    get_note_id,
)
from sluiceway.model.rows import Outcome, Row
from sluiceway.model.text import message_to_markdown, to_code_span
from sluiceway.runs.approval import VALUES_HINT
from sluiceway.runs.dependencies import transitive_dependencies
from sluiceway.runs.deploy import Approved, deploy_stack
from sluiceway.runs.preview import preview_stack

_RESULTS: dict[Outcome, tuple[State, str]] = {
    "deployed": (State.SUCCESS, "Deployed."),
    "in-sync": (State.SUCCESS, "Nothing was left to deploy: the stack is in sync."),
    "moved": (
        State.ERROR,
        "Moved: what a deploy would do is no longer what was approved. Nothing was deployed.",
    ),
    "refused": (State.ERROR, "Interrupted: nothing was deployed."),
    "failed": (State.FAILURE, "The deploy failed; the run's log and summary say why."),
}
_WHY_MOVED = {
    MOVED_BY_VALUES: VALUES_HINT,
    MOVED_BEFORE_SEALS: BEFORE_VALUES,
    MOVED_WITHOUT_KEY: "The job that deploys can't read the key that covers values.",
}
"""The likely cause of a move as the dashboard words it, by the id of the row's note."""
CANCELLED = "The run was cancelled, and could not preview this stack"
OUT_OF_TIME = "The job was near its time limit, and could not preview this stack"


@dataclass(frozen=True, slots=True)
class _Deploy:
    """How a deploy ended, and the row to show for it. Each ``why`` is empty unless it ended that way."""

    record: Record
    outcome: Outcome
    row: Row
    why_moved: str
    why_failed: str
    why_refused: str


def apply(step: Step, number: int) -> int:
    """Deploy record ``number`` and return the exit code. Only this attempt's queued records are deployed, each once.

    If GitHub can't confirm something before the deploy, the record waits for a later run. If it stops answering after
    the deploy, ``settle`` gives the record a result.
    """
    record = read_record(step, number)
    if record is None:
        raise DashboardError(
            f"There is no deployment record {number} of Sluiceway: nothing was deployed."
        )
    if record.state is not State.QUEUED or record.owner != step.run.require_attempt():
        return _decline(step, record)
    if why := _blocker(step, record):
        return _close(step, record, why)
    issue = None
    try:
        issue = find_dashboard(step) or closed_dashboard(step)
        if issue is None:
            return _close(step, record, NO_TICK, "There is no dashboard.")
        gate = Gate(step, record, trace(step, issue, record))
        gate.postponed = _why_not_now(step, record) or ""
    except Untraced as error:
        return _close(step, record, str(error), error.detail)
    except DashboardError as error:
        return _postpone(step, record, issue, str(error))
    return (
        _postpone(step, record, issue, gate.postponed)
        if gate.postponed
        else _deploy_and_show(step, gate, issue)
    )


def _deploy_and_show(step: Step, gate: Gate, issue: Issue) -> int:
    record = gate.record
    with step.context.signals.deferred():
        with step.time_limit.watching():
            deploy = _deploy(step, gate)
        if gate.postponed:
            return _postpone(step, record, issue, gate.postponed)
        gate.claim()  # if nothing was deployed: only the job that has the record gives it a result
        at = _record_result(step, deploy)
        _show(step, issue, deploy, at or step.now())
    if deploy.outcome == "deployed" and not step.job.is_interrupted():
        _retry_dependents(step, record.stack)
    return Exit.DONE if at and deploy.outcome in ("deployed", "in-sync") else Exit.FAILED


def _decline(step: Step, record: Record) -> int:
    """Say why a record is not this job's to deploy, as a job finds that is run again."""
    words, owner = f"Record {record.id} of {record.stack} is not deployed again", record.owner
    if record.succeeded:
        step.notice(f"{words}: it was deployed.")
        return Exit.DONE
    if not record.open:
        why = f"it ended as {record.state}. {record.description} To try again, tick its row again."
    elif (own := step.run.require_attempt()) == owner:
        why = "another job of this run deploys it."
    elif owner is None:
        why = "it waits for other stacks, or for a later run."
    else:
        whose = (
            f"attempt {owner.number} of this run" if owner.run == own.run else f"run {owner.run}"
        )
        why = f"it belongs to {whose}. Its result comes from there, or from `settle`; then tick the row again."
    step.fail(f"{words}: {why}")
    return Exit.FAILED


def _blocker(step: Step, record: Record) -> str | None:
    if why := checkout_rules(step).why_closed(record.stack):
        return why
    rival = find_rival(step, record)
    return f"Another record ({rival.id}) has the same tick." if rival else None


def _why_not_now(step: Step, record: Record) -> str | None:
    """Return why a later run has to deploy the record. A first attempt's commit was checked with the tick."""
    if step.run.require_attempt().number > 1 and outdated_stacks(
        step, {record.stack: record.approval.ticked}
    ):
        return OUTDATED
    return step.time_limit.why_no_deploy(step.stacks[record.stack])


def _close(step: Step, record: Record, why: str, detail: str = "") -> int:
    """End a record that must not be deployed. ``settle`` redraws its row."""
    why = f"{why} Nothing was deployed. {detail}".rstrip()
    set_status(step, record, State.ERROR, why)
    step.fail(f"{record.stack}: {why}")
    step.result.deployments.append(record.document("error", why))
    return Exit.FAILED


def _postpone(step: Step, record: Record, issue: Issue | None, why: str) -> int:
    """Let the record wait again, so that its tick stays: ``settle`` of a later job starts it."""
    step.fail(f"{record.stack} stays queued: nothing was deployed. {why}")
    step.postponed.add(record.id)
    step.github.create_status(record.id, State.QUEUED, f"Waits for a later run. {why}")
    step.result.deployments.append(record.document("waiting", why))
    if issue is not None:
        comment_on_stacks(step, issue.number, WAITING, {record.stack: why})
    return Exit.FAILED


def _deploy(step: Step, gate: Gate) -> _Deploy:
    record = gate.record
    stack, approval, progress = step.stacks[record.stack], record.approval, step.context.progress
    progress.expect(1)
    progress.begin(stack)
    row = deploy_stack(
        step.job,
        stack,
        approve=lambda _row: Approved(approval.hash, gate.confirm),
        repair_drift=approval.drift,
        approved=approval.hash,
    )
    progress.end(stack, row)
    outcome = row.outcome or "failed"
    # What failed half-way shows nothing that a person could approve, so what is left is previewed. So is a stack with
    # something left to put in order, which only a preview's notes tell.
    is_stuck = outcome == "failed" or (outcome == "moved" and row.reason is not None)
    again = is_stuck or (row.upkeep and row.state == "in-sync")
    shown = (
        preview_stack(step.job, stack, drift=approval.drift)
        if again and not step.job.is_interrupted()
        else row
    )
    report(step.context, [_for_who_ticked(step, row)], "deploy")
    if step.job.is_interrupted() and (is_stuck or shown.reason or shown.drift_reason):
        shown = unknown_row(
            stack.id, stack.tool, OUT_OF_TIME if step.time_limit.reached else CANCELLED, TICK_AGAIN
        )
    elif shown is not row:  # the dashboard links to this run for the whole of its row
        add_summary(step.context, [shown], "preview, after the deploy")
    # The note on what moved is for the command line: it has hashes and an option.
    dropped_ids = set(MOVED_IDS)
    if gate.refusal:  # the row gets a note that says the same, and names the run
        dropped_ids.add(REFUSED)
    notes = tuple(note for note in shown.notes if get_note_id(note) not in dropped_ids)
    shown = replace(shown, notes=notes)
    reason = row.reason or row.drift_reason
    why_failed = failed_why(reason, step.settings) if outcome == "failed" and reason else ""
    if why_failed and step.time_limit.reached:
        why_failed = step.time_limit.interruption
        step.fail(f"{stack.id}: {why_failed}")
    return _Deploy(record, outcome, shown, _why_moved(step, row), why_failed, gate.refusal)


def _for_who_ticked(step: Step, row: Row) -> Row:
    """Return the row of a deploy for the run's log, which must not advise to run the job again: that does nothing."""
    if row.reason is None:
        return row
    advice = for_the_dashboard(row.reason.next_step, step.settings, again=AFTER_A_DEPLOY)
    return replace(row, reason=replace(row.reason, next_step=advice))


def _why_moved(step: Step, row: Row) -> str:
    """Return what may be behind a deploy that moved: its row may well read as before."""
    if row.outcome != "moved":
        return ""
    if row.reason is not None:
        return failed_why(row.reason, step.settings)
    note_ids = map(get_note_id, row.notes)
    return next((_WHY_MOVED[note_id] for note_id in note_ids if note_id in _WHY_MOVED), "")


def _record_result(step: Step, deploy: _Deploy) -> datetime | None:
    """Give the record its result and return when; None where GitHub didn't take it."""
    record, (state, note) = deploy.record, _RESULTS[deploy.outcome]
    if deploy.why_moved:
        note = f"Moved: nothing was deployed. {deploy.why_moved}"
    if deploy.why_refused:
        note = f"{deploy.why_refused} Nothing was deployed."
        step.result.refused.append(
            {"stack": record.stack, "ticker": record.approval.ticker, "why": deploy.why_refused}
        )
    step.result.deployments.append(record.document(deploy.outcome, note))
    if state is State.ERROR:
        step.fail(f"{record.stack}: {note}")
    try:
        return set_status(step, record, state, deploy.why_failed or note).created_at
    except GitHubError as error:
        step.fail(f"{record.stack}: the result could not be recorded. {error}")
        return None


def _show(step: Step, issue: Issue, deploy: _Deploy, at: datetime) -> None:
    """Draw the stack's row, and say in a comment if it moved or was refused."""
    if issue.closed_at is not None:
        step.notice("There is no open dashboard to show this on.")
        return
    step.result.url = issue.url
    write(step, issue.number, lambda board: _with_result(step, board, deploy, at))
    if deploy.why_refused:
        comment_on_stacks(
            step, issue.number, "Not deployed", {deploy.record.stack: deploy.why_refused}
        )
    if deploy.outcome == "moved":
        stack, words = (
            deploy.record.stack,
            "was not deployed: what a deploy would do is no longer what was ticked.",
        )
        run = f"([run {step.run.id}]({step.run.url}), record {deploy.record.id})"
        parts = (
            to_code_span(stack),
            words,
            message_to_markdown(deploy.why_moved),
            "Its row shows what is known of it now.",
            run,
        )
        comment(step, issue.number, " ".join(filter(None, parts)), f"{stack} {words}")


def _with_result(step: Step, board: Board, deploy: _Deploy, at: datetime) -> Board:
    stack, row = deploy.record.stack, deploy.row
    if is_superseded(step, board, stack):
        row = unknown_row(stack, row.tool, SUPERSEDED)
    failed = FailedDeploy(at, step.run.id, deploy.why_failed) if deploy.why_failed else None
    if deploy.outcome in ("moved", "refused"):  # no deploy has made up for one that failed before
        failed = _earlier_failure(board, stack)
    fresh = draw(row, step.settings, preview_url=step.run.url, failed=failed)
    if deploy.outcome == "moved":
        words = f"What was ticked is no longer what a deploy would do: it was not deployed. {deploy.why_moved}"
        fresh = cleared(fresh, signed(words.rstrip(), step.run.id))
    if deploy.why_refused:
        fresh = cleared(fresh, signed(f"{deploy.why_refused} Nothing was deployed.", step.run.id))
    if deploy.outcome == "deployed":
        board = with_recent(board, Recent(stack, at, deploy.record.approval.ticker, step.run.id))
    return replaced(board, fresh)


def _earlier_failure(board: Board, stack: str) -> FailedDeploy | None:
    """Return the failed deploy that a row tells of, without its reason: a person may have written that."""
    old = board.rows.get(stack)
    return old.failed.unexplained() if old and old.failed else None


def _retry_dependents(step: Step, deployed: str) -> None:
    """Preview again the dependents of ``deployed`` whose preview failed: it may have made what they lacked."""

    def is_stuck(board: Board, stack: str) -> bool:
        row = board.rows.get(stack)
        return (
            row is not None
            and row.state == "preview-failed"
            and not is_superseded(step, board, stack)
        )

    def change(board: Board) -> Board:
        for row in rows:
            if is_stuck(board, row.stack):
                failed = _earlier_failure(board, row.stack)
                board = replaced(
                    board, draw(row, step.settings, preview_url=step.run.url, failed=failed)
                )
        return board

    known = list(step.stacks.values())
    dependents = [stack for stack in known if deployed in transitive_dependencies(stack, known)]
    issue = find_dashboard(step) if dependents else None
    before = board_of(issue)
    stuck = [stack for stack in dependents if is_stuck(before, stack.id)]
    if issue is None or not stuck:
        return
    if rows := [
        row for row in fresh_rows(step.context, step.job, stuck) if row.state != "preview-failed"
    ]:
        report(step.context, rows, "scan")
        write(step, issue.number, change)
