"""``sluiceway scan``: previews stacks and writes the dashboard issue.

Other runs can deploy a stack or redraw its row while it is being previewed. That makes the preview
out of date, so such a stack is previewed again.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from sluiceway.commands.arguments import Exit
from sluiceway.commands.context import CommandContext
from sluiceway.dashboard.body import WORKING_STATES, Board
from sluiceway.dashboard.deployments.by_rule import find_pushed_stacks
from sluiceway.dashboard.deployments.records import Record, read_records
from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.issue.lookup import find_dashboard, parse_issue
from sluiceway.dashboard.issue.writing import WriteResult
from sluiceway.dashboard.scan.publish import Previews, publish
from sluiceway.dashboard.scan.scope import choose_scope
from sluiceway.dashboard.workflow.reporting import report_rows
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.order import sorted_unique
from sluiceway.model.results import Failure
from sluiceway.model.rows import Row
from sluiceway.model.stacks import Stack
from sluiceway.model.text import format_count, make_visible
from sluiceway.runs.dependencies import find_readers
from sluiceway.runs.diff import diff_stack
from sluiceway.runs.job import Job
from sluiceway.runs.preview import preview_stack, preview_stacks

_MAX_ROUNDS = 3
"""How often a stack is previewed while other runs keep changing it. After that, their row stays."""


@dataclass(frozen=True, slots=True)
class ScanResult:
    """The rows of a scan, and the board that it wrote, if any."""

    rows: Iterable[Row] = ()
    board: Board | None = None

    @property
    def exit_code(self) -> int:
        return Exit.FAILED if any(row.failed for row in self.rows) else Exit.DONE


def scan(step: Step, drift: bool | None = None, *, only_urgent: bool = False) -> ScanResult:
    """Preview the stacks that need it, and write their rows to the issue.

    ``drift`` overrides the drift checks of ``sluiceway.yaml``. ``only_urgent`` leaves out the
    stacks that can wait for the next push.
    """
    board = parse_issue(find_dashboard(step))
    scope = choose_scope(step, board, only_urgent=only_urgent)
    step.log(scope.explanation)
    if scope.superseded:
        step.notice(f"{scope.explanation} Nothing is scanned.")
        return ScanResult()

    stack_ids = scope.stacks
    pushed = find_pushed_stacks(step, board)
    records = read_records(step)
    all_rows: dict[str, Row] = {}
    for round_number in range(_MAX_ROUNDS):
        is_repeat = round_number > 0
        if is_repeat:
            count = format_count(len(stack_ids), "stack")
            step.log(f"Other runs deployed or redrew {count} meanwhile. Previewing again.")

        stacks = [step.stacks[stack_id] for stack_id in stack_ids]
        rows = preview_and_report(
            step.context, step.job, stacks, drift=drift, reported=list(all_rows.values())
        )
        all_rows |= {row.stack: row for row in rows}

        ended_meanwhile = _make_ended_check(records)
        previews = Previews(
            rows=rows,
            initial_board=board,
            finished_at=step.now(),
            full=scope.full and not is_repeat,
            ended_meanwhile=ended_meanwhile,
            pushed=pushed,
        )
        written = publish(step, previews)
        board = written.board

        # A deploy that ended just before our write may not show in its row, only in its record.
        records = read_records(step)
        deployed = {record.stack for record in records.values() if ended_meanwhile(record)}
        for stack_id in deployed:
            step.job.outputs.forget(stack_id)

        affected = deployed | find_readers(deployed, step.stacks.values())
        outdated = affected.intersection(stack_ids) | _find_overtaken_rows(written, records)
        stack_ids = sorted_unique(step.stacks.keys() & outdated)
        if not stack_ids:
            break
    return ScanResult(all_rows.values(), board)


def _make_ended_check(earlier: Mapping[int, Record]) -> Callable[[Record], bool]:
    """Return a function that checks whether a record got its result after ``earlier`` was read."""
    newest_id = max(earlier, default=0)

    def ended_meanwhile(record: Record) -> bool:
        if record.is_open:
            return False
        if record.id in earlier:
            return earlier[record.id].is_open
        return record.id > newest_id

    return ended_meanwhile


def _find_overtaken_rows(written: WriteResult, records: Mapping[int, Record]) -> set[str]:
    """Return the stacks that another run redrew, or whose row shows a deploy that has ended."""
    stacks = set(written.redrawn)
    for stack, row in written.board.rows.items():
        if row.state not in WORKING_STATES:
            continue
        record = records.get(row.deployment or 0)
        if record and not record.is_open:
            stacks.add(stack)
        else:
            # The run that deploys the stack will draw its row.
            stacks.discard(stack)
    return stacks


def preview_and_report(
    context: CommandContext,
    job: Job,
    stacks: Sequence[Stack],
    *,
    drift: bool | None,
    reported: Sequence[Row] = (),
) -> list[Row]:
    """Preview stacks and report their rows. ``reported`` are the rows of earlier rounds."""
    with context.signals.deferred():
        previews = preview_for_dashboard(context, job, stacks, drift)
        rows = report_rows(context, previews, "scan", before=reported)
        if context.project.config.scan.log_diff:
            pending = {row.stack for row in rows if row.state == "pending"}
            _log_diffs(context, job, [stack for stack in stacks if stack.id in pending])

    if job.is_interrupted():
        raise DashboardError("The scan was interrupted: the dashboard stays as it was.")
    return rows


def _log_diffs(context: CommandContext, job: Job, stacks: Sequence[Stack]) -> None:
    for stack in stacks:
        result = diff_stack(job, stack)
        if isinstance(result, Failure):
            message = f"{stack.id}: its tool's diff can't be shown: {result.reason.text}"
            context.log.write(make_visible(message))


def preview_for_dashboard(
    context: CommandContext, job: Job, stacks: Sequence[Stack], drift: bool | None = None
) -> Iterator[Row]:
    """Preview stacks, each with its own drift check unless ``drift`` overrides that."""

    def checks_drift(stack: Stack) -> bool:
        return stack.drift_enabled if drift is None else drift

    stacks_by_id = {stack.id: stack for stack in stacks}
    context.progress.set_total(len(stacks))
    # A source may be in another shard, or untouched by the push, and still have a pending change.
    job = replace(job, previews_sources=True)
    for row in preview_stacks(job, stacks, drift=checks_drift, progress=context.progress):
        # Only a repair can deploy a pending row with a reason. The dashboard has no way to ask for
        # one, so the row is drawn from a drift check.
        if row.state == "pending" and row.reason:
            yield preview_stack(job, stacks_by_id[row.stack], drift=True)
        else:
            yield row
