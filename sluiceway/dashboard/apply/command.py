"""``sluiceway apply``: deploys one deployment record exactly as it was approved.

If GitHub can't confirm something before the deploy, the record goes back to waiting for a later
run, unless it is by rule. If GitHub stops responding after the deploy, ``settle`` gives the record
a result later.
"""

from collections.abc import Collection
from dataclasses import replace
from datetime import datetime

from sluiceway.commands.arguments import Exit
from sluiceway.commands.reporting import add_summary
from sluiceway.dashboard.apply.dependents import preview_dependents
from sluiceway.dashboard.apply.display import DeployResult, show_result
from sluiceway.dashboard.apply.gate import Gate
from sluiceway.dashboard.apply.tracing import NO_TICK, Untraced, trace_to_push, trace_to_tick
from sluiceway.dashboard.body import describe_failure
from sluiceway.dashboard.body.rule_lines import describe_blocker
from sluiceway.dashboard.commits.freshness import (
    OUTDATED,
    TICK_AGAIN,
    find_outdated_ticks,
    make_unknown_row,
)
from sluiceway.dashboard.deployments.records import Record, find_rival, read_record, set_status
from sluiceway.dashboard.deployments.rules import get_checkout_rules
from sluiceway.dashboard.errors import DashboardError, GitHubError
from sluiceway.dashboard.github import Issue, State
from sluiceway.dashboard.issue.comments import WAITING_HEADING, comment_on_stacks
from sluiceway.dashboard.issue.lookup import find_closed_dashboard, find_dashboard
from sluiceway.dashboard.workflow.reporting import report_rows
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.notes import MOVE_CAUSE, MOVED, REFUSED, get_note_id
from sluiceway.model.rows import Outcome, Row
from sluiceway.runs.deploy import Approved, deploy_stack
from sluiceway.runs.preview import preview_stack

_STATUSES: dict[Outcome, tuple[State, str]] = {
    "deployed": (State.SUCCESS, "Deployed."),
    "in-sync": (State.SUCCESS, "Nothing was left to deploy: the stack is in sync."),
    "moved": (
        State.ERROR,
        "Moved: what a deploy would do is no longer what was approved. Nothing was deployed.",
    ),
    "refused": (State.ERROR, "Interrupted: nothing was deployed."),
    "failed": (State.FAILURE, "The deploy failed; the run's log and summary say why."),
}
_CANCELLED = "The run was cancelled, and could not preview this stack"
_OUT_OF_TIME = "The job was near its time limit, and could not preview this stack"


def apply(step: Step, record_id: int) -> int:
    """Deploy a record that is queued for this run attempt, and return the exit code."""
    record = read_record(step, record_id)
    if record is None:
        raise DashboardError(
            f"There is no deployment record {record_id} of Sluiceway: nothing was deployed."
        )
    if record.state is not State.QUEUED or record.owner != step.run.require_attempt():
        return _decline(step, record)
    if blocker := _find_blocker(step, record):
        return _reject(step, record, blocker)

    issue = ticked_row = None
    try:
        issue = find_dashboard(step) or find_closed_dashboard(step)
        if issue is None:
            return _reject(step, record, NO_TICK, "There is no dashboard.")
        if record.approval.by_rule:
            trace_to_push(step, issue, record)
        else:
            ticked_row = trace_to_tick(step, issue, record)
        reason_to_wait = _find_reason_to_wait(step, record)
    except Untraced as error:
        return _reject(step, record, str(error), error.detail)
    except DashboardError as error:
        return _postpone(step, record, issue, str(error))

    if reason_to_wait:
        return _postpone(step, record, issue, reason_to_wait)
    return _deploy_and_record(step, Gate(step, record, ticked_row), issue)


def _decline(step: Step, record: Record) -> int:
    """Explain why the record is not for this job to deploy, which usually means it is a re-run."""
    prefix = f"Record {record.id} of {record.stack} is not deployed again"
    if record.succeeded:
        step.notice(f"{prefix}: it was deployed.")
        return Exit.DONE
    step.report_error(f"{prefix}: {_explain_decline(step, record)}")
    return Exit.FAILED


def _explain_decline(step: Step, record: Record) -> str:
    if not record.is_open:
        return f"it ended as {record.state}. {record.description} To try again, tick its row again."

    attempt, owner = step.run.require_attempt(), record.owner
    if owner == attempt:
        return "another job of this run deploys it."
    if owner is None:
        return "it waits for other stacks, or for a later run."
    name = f"attempt {owner.number} of this run" if owner.run == attempt.run else f"run {owner.run}"
    return (
        f"it belongs to {name}. Its result comes from there, or from `settle`; "
        "then tick the row again."
    )


def _find_blocker(step: Step, record: Record) -> str | None:
    """Return why the record must never be deployed, or None."""
    if reason := get_checkout_rules(step).check_stack(record.stack):
        return reason
    if rival := find_rival(step, record):
        return f"Another record ({rival.id}) has the same tick."
    return None


def _find_reason_to_wait(step: Step, record: Record) -> str | None:
    """Return why a later run has to deploy the record, or None."""
    # In a first attempt, the commit was already checked when the record was opened or started.
    is_rerun = step.run.require_attempt().number > 1
    if is_rerun and find_outdated_ticks(step, {record.stack: record.approval.ticked_at}):
        return OUTDATED
    return step.time_limit.check_time_to_deploy(step.stacks[record.stack])


def _reject(step: Step, record: Record, reason: str, detail: str = "") -> int:
    """End a record without deploying it. ``settle`` redraws its row."""
    description = f"{reason} Nothing was deployed. {detail}".rstrip()
    set_status(step, record, State.ERROR, description)
    step.report_error(f"{record.stack}: {description}")
    step.result.deployments.append(record.to_document("error", description))
    return Exit.FAILED


def _postpone(step: Step, record: Record, issue: Issue | None, reason: str) -> int:
    """Let the record wait again, so that its tick stays valid. A later ``settle`` starts it."""
    if record.approval.by_rule:
        return _reject(step, record, "It can't be deployed by rule now.", reason)

    step.report_error(f"{record.stack} stays queued: nothing was deployed. {reason}")
    step.postponed.add(record.id)
    step.github.create_status(record.id, State.QUEUED, f"Waits for a later run. {reason}")
    step.result.deployments.append(record.to_document("waiting", reason))
    if issue is not None:
        comment_on_stacks(step, issue.number, WAITING_HEADING, {record.stack: reason})
    return Exit.FAILED


def _deploy_and_record(step: Step, gate: Gate, issue: Issue) -> int:
    with step.context.signals.deferred():
        with step.time_limit.enforce():
            result = _deploy(step, gate)
        if gate.reason_to_wait:
            return _postpone(step, gate.record, issue, gate.reason_to_wait)

        # Only the job with the claim may set a result, even if it deployed nothing.
        gate.claim()
        recorded_at = _record_result(step, result)
        show_result(step, issue, result, recorded_at or step.now())

    preview_dependents(step, gate.record.stack, result.outcome)
    succeeded = result.outcome in ("deployed", "in-sync") or result.is_overtaken
    return Exit.DONE if succeeded and recorded_at else Exit.FAILED


def _deploy(step: Step, gate: Gate) -> DeployResult:
    row, preview_notes = _run_deploy(step, gate)
    outcome = row.outcome or "failed"
    refusal = gate.refusal or (_explain_refusal(step, row) if outcome == "refused" else "")

    next_row = _report_and_preview_again(step, row, outcome, drift=gate.record.approval.drift)
    if outcome == "deployed" and next_row is row:
        next_row = _drop_preview_notes(row, preview_notes)
    return DeployResult(
        record=gate.record,
        outcome=outcome,
        row=_drop_terminal_notes(next_row, is_refused=bool(refusal)),
        move_cause=_describe_move(step, row) if outcome == "moved" else "",
        failure=_explain_failure(step, row) if outcome == "failed" else "",
        refusal=refusal,
        is_overtaken=gate.is_overtaken,
    )


def _run_deploy(step: Step, gate: Gate) -> tuple[Row, set[str]]:
    """Return the row of the deploy, and the notes that its preview already had."""
    approval = gate.record.approval
    job, stack = step.job, step.stacks[approval.stack]
    # Another run may have deployed a source since this job read its outputs.
    for source in stack.source_ids:
        job.outputs.forget(source)

    preview_notes: set[str] = set()

    def confirm(fresh: Row) -> str | None:
        preview_notes.update(fresh.notes)
        with step.turns.take():
            return gate.confirm(fresh)

    progress = step.context.progress
    progress.set_total(1)
    progress.begin(stack)
    with step.turns.give_way():
        row = deploy_stack(
            job,
            stack,
            approve=lambda _row: Approved(approval.hash, confirm, gate.compare),
            repair_drift=approval.drift,
            approved=approval.hash,
        )
    progress.end(stack, row)
    return row, preview_notes


def _explain_refusal(step: Step, row: Row) -> str:
    """Return why a deploy was refused, unless the gate did that or the run was interrupted."""
    if row.blocked_by:
        return " ".join(describe_blocker(row, brief=step.settings.redact))
    if row.state == "waiting":
        return "It waits for outputs of another stack."
    if step.job.is_interrupted():
        return ""
    if row.reason:
        return describe_failure(row.reason, step.settings)
    if not row.hash:
        return "A deploy can't make the changes that its row shows now."
    if row.destroys:
        return "The stacks that depend on it must be destroyed first."
    return ""


def _report_and_preview_again(step: Step, row: Row, outcome: Outcome, *, drift: bool) -> Row:
    """Report a deploy's row in the log, and return the row that the dashboard should show next.

    The row of a deploy that failed halfway can't be approved, so the stack is previewed again. The
    same goes for a stack with upkeep left to do and for a destroyed one, because only a preview
    says what is left of them.
    """
    stack = step.stacks[row.stack]
    is_incomplete = outcome == "failed" or (outcome == "moved" and row.reason is not None)
    has_upkeep = row.upkeep and row.state == "in-sync"
    is_destroyed = row.destroys and outcome == "deployed"

    next_row = row
    if (is_incomplete or has_upkeep or is_destroyed) and not step.job.is_interrupted():
        next_row = preview_stack(step.job, stack, drift=drift)
    report_rows(step.context, [row], "deploy")

    if step.job.is_interrupted() and (is_incomplete or next_row.reason or next_row.drift_reason):
        reason = _OUT_OF_TIME if step.time_limit.reached else _CANCELLED
        return make_unknown_row(stack.id, stack.tool, reason, TICK_AGAIN)
    if next_row is not row:
        # The dashboard links to this run for the full preview.
        add_summary(step.context, [next_row], "preview, after the deploy")
    return next_row


def _drop_preview_notes(row: Row, preview_notes: Collection[str]) -> Row:
    """Keep only the notes that the deploy added, since the others describe the state before it.

    The next scan brings back those that still hold.
    """
    return replace(row, notes=tuple(note for note in row.notes if note not in preview_notes))


def _drop_terminal_notes(row: Row, *, is_refused: bool) -> Row:
    """Drop the notes about a move or a refusal. The dashboard adds its own, which name the run."""
    dropped_ids = {MOVED, MOVE_CAUSE, REFUSED} if is_refused else {MOVED, MOVE_CAUSE}
    notes = tuple(note for note in row.notes if get_note_id(note) not in dropped_ids)
    return replace(row, notes=notes)


def _describe_move(step: Step, row: Row) -> str:
    """Say why the hash changed. The row itself may look the same as before."""
    if row.reason is not None:
        return describe_failure(row.reason, step.settings)
    causes = [note for note in row.notes if get_note_id(note) == MOVE_CAUSE]
    if causes and step.settings.redact:
        return "The log of the run says more."
    return " ".join(cause[0].upper() + cause[1:] for cause in causes)


def _explain_failure(step: Step, row: Row) -> str:
    """Return why a deploy failed. If the job's time limit interrupted it, also report that."""
    reason = row.reason or row.drift_reason
    if reason is None:
        return ""
    if step.time_limit.reached:
        step.report_error(f"{row.stack}: {step.time_limit.interruption_message}")
        return step.time_limit.interruption_message
    return describe_failure(reason, step.settings)


def _record_result(step: Step, result: DeployResult) -> datetime | None:
    """Set the record's final status. Return its time, or None if GitHub did not accept it."""
    record = result.record
    state, note = _STATUSES[result.outcome]
    if result.move_cause:
        note = f"Moved: nothing was deployed. {result.move_cause}"
    if result.refusal:
        note = f"{result.refusal} Nothing was deployed."
        step.result.add_refusal(record.stack, record.approval.ticker, result.refusal)

    step.result.deployments.append(record.to_document(result.outcome, note))
    if result.is_overtaken:
        step.notice(f"{record.stack}: {note}")
    elif state is State.ERROR:
        step.report_error(f"{record.stack}: {note}")
    try:
        return set_status(step, record, state, result.failure or note).created_at
    except GitHubError as error:
        step.report_error(f"{record.stack}: the result could not be recorded. {error}")
        return None
