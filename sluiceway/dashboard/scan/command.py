"""``sluiceway scan``: previews stacks and writes the dashboard issue."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass

from sluiceway.commands.arguments import Exit
from sluiceway.commands.context import CommandContext
from sluiceway.commands.reporting import report
from sluiceway.dashboard.body import WORKING, Board
from sluiceway.dashboard.commits.freshness import scan_scope
from sluiceway.dashboard.deployments.records import Record, read_records
from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.issue.lookup import board_of, find_dashboard
from sluiceway.dashboard.scan.publish import Previews, publish
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.order import sorted_unique
from sluiceway.model.results import Failure
from sluiceway.model.rows import Row
from sluiceway.model.stacks import Stack
from sluiceway.model.text import format_count, make_visible
from sluiceway.runs.diff import diff_stack
from sluiceway.runs.job import Job
from sluiceway.runs.preview import preview_stack, preview_stacks

TRIES = 3
"""How often a stack is previewed that other runs deploy at the same time; then their row stands."""


@dataclass(frozen=True, slots=True)
class Scanned:
    """The rows of a scan, and the board that it wrote; None where it wrote nothing."""

    rows: Iterable[Row] = ()
    board: Board | None = None

    @property
    def code(self) -> int:
        """The exit code."""
        return Exit.FAILED if any(row.failed for row in self.rows) else Exit.DONE


def scan(step: Step, drift: bool | None = None, *, only_due: bool = False) -> Scanned:
    """Preview what is due, and write the issue. ``drift`` overrides what ``sluiceway.yaml`` says of drift checks.

    ``only_due`` leaves out what can wait for the next push. What another run deploys or draws meanwhile is previewed
    again (decision 0113).
    """
    board = board_of(find_dashboard(step))
    scope = scan_scope(step, board, only_due=only_due)
    step.say(scope.why)
    if scope.outdated:
        step.notice(f"{scope.why} Nothing is scanned.")
        return Scanned()
    stacks, seen, records = scope.stacks, dict[str, Row](), read_records(step)
    for done in range(TRIES):
        if done:
            step.say(
                f"Others deployed or drew {format_count(len(stacks), 'stack')} meanwhile: looked at again."
            )
        rows = preview_and_report(
            step.context, step.job, [step.stacks[one] for one in stacks], drift, [*seen.values()]
        )
        seen |= {row.stack: row for row in rows}
        ended = _ended_since(records)
        written = publish(step, Previews(rows, board, step.now(), scope.full and not done, ended))
        # A deploy that ended just before our write may leave its row as it was: only its record tells.
        board, records = written.board, read_records(step)
        deployed = {record.stack for record in records.values() if ended(record)}
        working = {
            stack: records.get(row.deployment or 0)
            for stack, row in board.rows.items()
            if row.state in WORKING
        }
        over = {stack for stack, record in working.items() if record and not record.open}
        stacks = sorted_unique(
            step.stacks.keys()
            & (deployed.intersection(stacks) | (written.taken - {*working}) | over)
        )
        if not stacks:
            break
    return Scanned(seen.values(), board)


def _ended_since(then: Mapping[int, Record]) -> Callable[[Record], bool]:
    """Return a test of whether a record got its result after ``then`` was read."""
    newest = max(then, default=0)
    return lambda record: (
        not record.open and (then[record.id].open if record.id in then else record.id > newest)
    )


def preview_and_report(
    context: CommandContext,
    job: Job,
    stacks: Sequence[Stack],
    drift: bool | None,
    before: Sequence[Row] = (),
) -> list[Row]:
    """Preview ``stacks`` and report their rows. ``before`` are rows of this scan that were reported already."""
    with context.signals.deferred():
        rows = report(context, fresh_rows(context, job, stacks, drift), "scan", before=before)
        pending = {
            row.stack
            for row in rows
            if row.state == "pending" and context.project.config.scan.log_diff
        }
        for stack in stacks:
            if stack.id in pending and isinstance(failure := diff_stack(job, stack), Failure):
                context.log.write(
                    make_visible(
                        f"{stack.id}: its tool's diff can't be shown: {failure.reason.text}"
                    )
                )
    if job.is_interrupted():
        raise DashboardError("The scan was interrupted: the dashboard stays as it was.")
    return rows


def fresh_rows(
    context: CommandContext, job: Job, stacks: Sequence[Stack], drift: bool | None = None
) -> Iterator[Row]:
    """Preview ``stacks``; those that check for drift come after the others."""
    by_id = {stack.id: stack for stack in stacks}
    context.progress.expect(len(stacks))
    for with_drift in (False, True):
        group = [
            stack
            for stack in stacks
            if (stack.drift_enabled if drift is None else drift) is with_drift
        ]
        for row in preview_stacks(job, group, drift=with_drift, progress=context.progress):
            # A pending row with a reason can be deployed only with a repair, and nobody can ask the issue for that.
            yield (
                preview_stack(job, by_id[row.stack], drift=True)
                if row.state == "pending" and row.reason
                else row
            )
