"""Tells whoever ticked, or ran a job again, why nothing is deployed: nobody reads the log of a green run."""

from collections.abc import Collection, Mapping
from contextlib import suppress

from sluiceway.commands.github_run import WorkflowRun
from sluiceway.dashboard.body import Board, Tick, parse
from sluiceway.dashboard.body.building import RESCAN
from sluiceway.dashboard.deployments.records import Record
from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.github import GitHub
from sluiceway.dashboard.issue.writing import comment_on_stacks, stack_line, stacks_comment
from sluiceway.dashboard.workflow.events import edited_dashboard
from sluiceway.dashboard.workflow.step import Step

WAITING = "Ticked, and not deployed yet"
STUCK = "Ticked, and nothing was done"


def tell_waiting(step: Step, number: int, waiting: Mapping[Tick, str]) -> None:
    """Say in a comment why ticks stay. Each run finds them again, so what was said of a tick is not repeated."""
    zone = step.settings.zone
    notes = {
        tick.stack: f"{why} (ticked by {tick.by.editor}, {tick.by.at.astimezone(zone):%Y-%m-%d %H:%M %Z})"
        for tick, why in waiting.items()
        if tick.by
    }
    said = (
        {line for text in step.github.last_comments(number).values() for line in text.splitlines()}
        if notes
        else ()
    )
    if new := {stack: note for stack, note in notes.items() if stack_line(stack, note) not in said}:
        comment_on_stacks(step, number, WAITING, new)


def tell_stuck(github: GitHub, run: WorkflowRun, why: str, *, scan_too: bool = False) -> None:
    """Say on the issue whose edit began this run ``why`` none of its ticks is taken up, if GitHub lets us.

    With ``scan_too`` that holds of the box for a scan as well. It needs no project, which may be what is broken.
    """
    if (number := edited_dashboard(run)) is None:
        return
    with suppress(DashboardError):
        # not the event's: other runs may have taken those ticks since
        board = parse(github.issue(number).body)
        ticked = [row.stack for row in board.rows.values() if row.deployable and row.ticked]
        if notes := dict.fromkeys([*ticked, *([RESCAN] if scan_too and board.rescan else [])], why):
            text = stacks_comment(run, STUCK, notes)
            if text not in github.last_comments(number).values():
                github.comment(number, text)


def tell_rerun(step: Step, board: Board, records: Collection[Record]) -> None:
    """End red where an earlier attempt of this run left a stack undeployed: green would say that it is out now."""
    own = step.run.require_attempt()
    for stack, record in {record.stack: record for record in records}.items():
        row, owner = board.rows.get(stack), record.owner or record.approval.attempt
        is_left = owner.run == own.run and owner != own and not (record.succeeded or record.waiting)
        if (
            is_left
            and row is not None
            and not row.ticked
            and (row.state != "in-sync" or row.upkeep)
        ):
            step.fail(
                f"{stack} was not deployed by attempt {owner.number} of this run, and its box is not ticked now. "
                f"Running a job again repeats no deploy: tick it again on the dashboard, {step.result.url}"
            )
