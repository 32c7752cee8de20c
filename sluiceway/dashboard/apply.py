"""``sluiceway apply``: one deployment record, deployed exactly as it was approved."""

from dataclasses import dataclass, replace
from datetime import datetime
from secrets import token_hex

from sluiceway.commands.arguments import Exit
from sluiceway.commands.reporting import report
from sluiceway.dashboard.age import age, passed
from sluiceway.dashboard.behind import look_again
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
from sluiceway.dashboard.errors import Halt, sure
from sluiceway.dashboard.github import Problem, State
from sluiceway.dashboard.issue import find
from sluiceway.dashboard.records import Standing, one_standing, own_statuses, rival, tell
from sluiceway.dashboard.result import DeploymentDocument, Fate
from sluiceway.dashboard.step import Desk
from sluiceway.dashboard.writing import BEFORE_VALUES, post, signed, write
from sluiceway.model.rows import Outcome, Row
from sluiceway.model.stacks import Stack
from sluiceway.model.text import code, escaped
from sluiceway.runs.deploy import NO_KEY_HERE, VALUES_COUNT_NOW, VALUES_HINT, Approved, deploy_stack, tells_of_move
from sluiceway.runs.preview import preview_stack

_STATES: dict[Outcome, State] = {
    "deployed": State.SUCCESS,
    "in-sync": State.SUCCESS,
    "moved": State.ERROR,
    "refused": State.ERROR,
    "failed": State.FAILURE,
}
_WORDS: dict[Outcome, str] = {
    "deployed": "Deployed.",
    "in-sync": "Nothing was left to deploy: the stack is in sync.",
    "moved": "Moved: what a deploy would do is no longer what was approved. Nothing was deployed.",
    "refused": "Interrupted: nothing was deployed.",
    "failed": "The deploy failed; the run's log and summary say why.",
}
_CAUSES = {
    VALUES_HINT: VALUES_HINT,
    VALUES_COUNT_NOW: BEFORE_VALUES,
    NO_KEY_HERE: "The job that deploys can't read the key that covers values.",
}
"""What the note of a stack that moved may say is behind it, and the same for who ticked."""


@dataclass(frozen=True, slots=True)
class Ended:
    """How a record ended: the deploy's own row, and a fresh one where that shows nothing that could be approved."""

    one: Standing
    row: Row
    shown: Row

    @property
    def outcome(self) -> Outcome:
        """The deploy's outcome."""
        return self.row.outcome or "failed"


def apply(desk: Desk, number: int) -> int:
    """Deploy record ``number`` and return the exit code. Only this run's queued records are deployed, each once.

    Raises ``Halt`` where GitHub gives no answer before the deploy begins: nothing is deployed then. Where it gives none
    afterwards, the deploy was made, and the run ends red; ``settle`` gives the record its result.
    """
    one = one_standing(desk, number)
    stack = None if one is None else desk.stacks.get(one.ticket.stack)
    if one is None:
        raise Halt(f"There is no deployment record {number} of Sluiceway: nothing was deployed.")
    if one.state is not State.QUEUED or one.owner != desk.facts.needed():
        return _not_ours(desk, one)
    if stack is None:
        return _ended_before(desk, one, f"There is no stack {one.ticket.stack} any more. Nothing was deployed.")
    if why := _hindrance(desk, one):
        return _ended_before(desk, one, why)
    if not _claimed(desk, one):
        raise Halt(f"Another job deploys record {number}: nothing was deployed here.")
    return _deployed(desk, one, stack)


def _not_ours(desk: Desk, one: Standing) -> int:
    """Say why nothing is deployed: a job that was run again finds a record that has had its job."""
    words = f"Record {one.id} of {one.ticket.stack} is not deployed again"
    if one.succeeded:
        desk.notice(f"{words}: it was deployed.")
        return Exit.DONE
    stands = f"it ended as {one.state}. {one.description}" if not one.open else _owned(desk, one)
    desk.fail(f"{words}: {stands}")
    return Exit.FAILED


def _owned(desk: Desk, one: Standing) -> str:
    """Say whose an open record is that is not this job's."""
    own = desk.facts.needed()
    if one.owner is None:
        return "it waits for other stacks."
    if one.owner == own:
        return "another job of this run deploys it."
    whose = f"attempt {one.owner.number} of this run" if one.owner.run == own.run else f"run {one.owner.run}"
    return f"it belongs to {whose}. Its result comes from there, or from `settle`; then tick the row again."


def _hindrance(desk: Desk, one: Standing) -> str | None:
    if not desk.config.deploys:
        return "Deploys are turned off (`deploys: false`). Nothing was deployed."
    other = rival(desk, one)
    return f"Another record ({other.id}) has the same tick. Nothing was deployed." if other else None


def _ended_before(desk: Desk, one: Standing, why: str) -> int:
    sure(tell(desk, one.id, State.ERROR, why))
    desk.fail(f"{one.ticket.stack}: {why}")
    desk.result.deployments.append(_document(one, "error", why))
    return Exit.FAILED


def _claimed(desk: Desk, one: Standing) -> bool:
    """Take the record: of several jobs that try, the one whose status is the oldest has it.

    Each claim has words of its own: one whose answer was lost is not to be taken for that of another job.
    """
    own = sure(tell(desk, one.id, State.IN_PROGRESS, f"Deploying ({token_hex(4)})."))
    statuses = own_statuses(desk, one.id)
    claims = [status for status in statuses if status.state is State.IN_PROGRESS]
    result = next((status for status in statuses if not status.state.open), None)
    if result is not None:  # ours came after it, and must not stand over it
        sure(desk.github.create_status(one.id, result.state, description=result.description, log_url=result.log_url))
    return result is None and bool(claims) and claims[-1].id == own.id


def _deployed(desk: Desk, one: Standing, stack: Stack) -> int:
    desk.session.progress.expect(1)
    with desk.session.signals.deferred():
        ended = _put_out(desk, one, stack)
        report(desk.session, [ended.row], "deploy")
        cause = _cause(desk, ended)
        note = f"Moved: nothing was deployed. {cause}" if cause else _WORDS[ended.outcome]
        desk.result.deployments.append(_document(one, ended.outcome, note))
        if ended.outcome in ("moved", "refused"):
            desk.fail(f"{stack.id}: {note}")
        told = tell(desk, one.id, _STATES[ended.outcome], _why_failed(desk, ended) or note)
        if isinstance(told, Problem):
            desk.fail(f"{stack.id}: the result could not be recorded. {told.note}")
        _show(desk, ended, desk.now() if isinstance(told, Problem) else told.created_at)
    if ended.outcome == "deployed":
        look_again(desk, stack.id)
    well = ended.outcome in ("deployed", "in-sync") and not isinstance(told, Problem)
    return Exit.DONE if well else Exit.FAILED


def _put_out(desk: Desk, one: Standing, stack: Stack) -> Ended:
    desk.session.progress.begin(stack)
    row = deploy_stack(desk.job, stack, approve=lambda _row: Approved(one.ticket.hash), repair_drift=one.ticket.drift)
    desk.session.progress.end(stack, row)
    stuck = row.outcome == "failed" or (row.outcome == "moved" and row.reason is not None)
    # What failed half-way shows nothing that a person could approve: look at what is left. Likewise at what is left
    # to put in order, which only a preview's notes tell.
    again = stuck or (row.upkeep and row.state == "in-sync" and not desk.job.interrupted())
    shown = preview_stack(desk.job, stack, drift=one.ticket.drift) if again else row
    return Ended(one, row, shown)


def _show(desk: Desk, ended: Ended, at: datetime) -> None:
    """Draw the stack's row, and say in a comment that it moved. The record has its result already."""
    issue = find(desk).issue
    if issue is None:
        desk.notice("There is no open dashboard to show this on.")
        return
    desk.result.url = issue.url
    write(desk, issue.number, lambda board: _drawn(desk, board, ended, at))
    if ended.outcome == "moved":
        stack, words = ended.one.ticket.stack, "was not deployed: what a deploy would do is no longer what was ticked."
        run = f"([run {desk.facts.run}]({desk.facts.run_page}), record {ended.one.id})"
        cause = _cause(desk, ended)
        text = " ".join(
            filter(None, (code(stack), words, escaped(cause), "Its row shows what is known of it now.", run))
        )
        post(desk, issue.number, text, f"{stack} {words}")


def _cause(desk: Desk, ended: Ended) -> str:
    """Return what may be behind a deploy that moved, whose row may well read as before; else nothing."""
    if ended.outcome != "moved":
        return ""
    if ended.row.reason is not None:
        return failed_why(ended.row.reason, desk.settings)
    note = next((note for note in ended.row.notes if tells_of_move(note, ended.one.ticket.hash)), "")
    return next((words for hint, words in _CAUSES.items() if hint in note), "")


def _drawn(desk: Desk, board: Board, ended: Ended, at: datetime) -> Board:
    """Return the board with the stack's row as the deploy left it."""
    ticket = ended.one.ticket
    is_passed = not age(desk, board, desk.facts.sha).tells(ticket.stack)
    row = passed(ticket.stack, ended.shown.tool) if is_passed else _for_tickers(ended)
    fresh = draw(row, desk.settings, preview_url=desk.facts.run_page, failed=_failure(desk, board, ended, at))
    if ended.outcome == "moved":
        words = f"What was ticked is no longer what a deploy would do: it was not deployed. {_cause(desk, ended)}"
        fresh = cleared(fresh, signed(desk, words.rstrip()))
    board = replaced(board, fresh)
    if ended.outcome != "deployed":
        return board
    return with_recent(board, Recent(ticket.stack, at, ticket.ticker, desk.facts.run))


def _for_tickers(ended: Ended) -> Row:
    """Return the row to show without the note on what moved, which is for the command line: hashes and an option."""
    approved = ended.one.ticket.hash
    return replace(ended.shown, notes=tuple(note for note in ended.shown.notes if not tells_of_move(note, approved)))


def _failure(desk: Desk, board: Board, ended: Ended, at: datetime) -> FailedDeploy | None:
    """Return the failed deploy that the row tells of: this one, or one before that no deploy has made up for."""
    if why := _why_failed(desk, ended):
        return FailedDeploy(at, desk.facts.run, why)
    old = board.rows.get(ended.one.ticket.stack)
    failed = old.failed if old and ended.outcome in ("moved", "refused") else None
    return failed and failed.unexplained()


def _why_failed(desk: Desk, ended: Ended) -> str:
    """Return why a deploy failed, or nothing where it did not."""
    reason = ended.row.reason or ended.row.drift_reason
    return failed_why(reason, desk.settings) if ended.outcome == "failed" and reason else ""


def _document(one: Standing, outcome: Fate, note: str) -> DeploymentDocument:
    ticket = one.ticket
    return {
        "deployment": one.id,
        "stack": ticket.stack,
        "hash": ticket.hash,
        "ticker": ticket.ticker,
        "outcome": outcome,
        "note": note,
    }
