"""``scan --shard`` and ``scan --merge``: spreads a scan over several jobs.

Each shard previews some of the stacks and writes their rows to a file. It has the tools, but no
token. One last job merges the files into the issue. It has the token, but no tools.
"""

import re
from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path
from typing import Self

from sluiceway.commands.arguments import Arguments, Exit, UsageProblem
from sluiceway.commands.context import open_context
from sluiceway.commands.github_run import WorkflowRun
from sluiceway.commands.output import Output
from sluiceway.commands.reporting import report
from sluiceway.dashboard.commits.freshness import make_unknown_row
from sluiceway.dashboard.deployments.by_rule import find_pushed_stacks
from sluiceway.dashboard.deployments.records import Record
from sluiceway.dashboard.github import State
from sluiceway.dashboard.issue.comments import report_ignored_ticks
from sluiceway.dashboard.issue.lookup import find_dashboard, parse_issue
from sluiceway.dashboard.scan.command import ScanResult, preview_and_report
from sluiceway.dashboard.scan.publish import Previews, publish
from sluiceway.dashboard.scan.shard_file import ShardFile, read_rows_file, write_rows_file
from sluiceway.dashboard.workflow.events import check_event_is_safe
from sluiceway.dashboard.workflow.reporting import create_job
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.order import sort_by_code_unit
from sluiceway.model.rows import Row
from sluiceway.model.text import make_visible

_CLOCK_TOLERANCE = timedelta(seconds=10)
"""How much a runner's clock may differ from GitHub's."""
_MAX_DEPLOY_DURATION = timedelta(hours=6)
"""GitHub ends a job after this time."""
_STILL_TICKED = (
    "The scan left its row as it was. The next run takes the tick: "
    "to start one, untick it and tick again."
)


@dataclass(frozen=True, slots=True)
class Shard:
    """One of ``total`` parts of the stacks. ``number`` counts from 1."""

    number: int
    total: int

    @classmethod
    def parse(cls, text: str) -> Self:
        """Parse a value such as ``2/5``, or raise ``UsageProblem``."""
        match = re.fullmatch(r"(\d{1,4})/(\d{1,4})", text)
        if not match or not 1 <= int(match[1]) <= int(match[2]):
            raise UsageProblem(
                f"--shard {make_visible(text)}: expected I/N, such as 1/5 for the first of five"
            )
        return cls(int(match[1]), int(match[2]))

    def scan(
        self,
        args: Arguments,
        output: Output,
        rows_file: Path,
        *,
        drift: bool | None,
        now: Callable[[], datetime],
    ) -> int:
        """Preview the shard and write its rows. A failed preview only fails the merging job."""
        run = WorkflowRun.from_arguments(args)
        if problem := check_event_is_safe(run):
            raise UsageProblem(problem)

        with open_context(args, output, "scan") as context:
            # Taking every n-th stack gives each shard a share of every directory.
            stacks = context.project.stacks[self.number - 1 :: self.total]
            began = now()
            rows = preview_and_report(
                context, create_job(context, lambda: run), stacks, drift=drift
            )
        write_rows_file(rows_file, ShardFile(tuple(rows), began=began, done=now(), sha=run.sha))
        return Exit.DONE


def merge_shards(step: Step, files: Sequence[str]) -> ScanResult:
    """Write the issue from the rows of all shards."""
    shards = [
        read_rows_file(ShardFile, Path(file), step.run.sha, option="--merge", writer="scan --shard")
        for file in files
    ]
    rows = _collect_rows(step, shards)
    began = min(shard.began for shard in shards)
    done = max(shard.done for shard in shards)

    board = parse_issue(find_dashboard(step))
    if board.root and board.root.full_scan_at and board.root.full_scan_at > done:
        step.notice("A later scan of all stacks was written already. Nothing is written.")
        return ScanResult()

    rows = report(step.context, rows, "scan")
    previews = Previews(
        rows=rows,
        initial_board=board,
        finished_at=done,
        full=True,
        ended_meanwhile=partial(_may_have_ended_after, began),
        substitute_row=partial(_infer_row_after_deploy, step, began),
        pushed=find_pushed_stacks(step, board),
    )
    written = publish(step, previews)
    report_ignored_ticks(step.github, step.run, _STILL_TICKED)
    return ScanResult(rows, written.board)


def _collect_rows(step: Step, shards: Sequence[ShardFile]) -> list[Row]:
    """Return one row for each stack. A stack that no shard has gets a row that says so."""
    shard_rows = [row for shard in shards for row in shard.rows]
    shard_rows = sort_by_code_unit(shard_rows, key=lambda row: row.stack)

    counts = Counter(row.stack for row in shard_rows)
    duplicates = [make_visible(stack) for stack, count in counts.items() if count > 1]
    if duplicates:
        raise UsageProblem(
            f"--merge: {', '.join(duplicates)} appears in more than one of these files"
        )

    rows = [row for row in shard_rows if row.stack in step.stacks]
    reason = "No shard of the scan has a row for this stack"
    advice = "See the runs of the shards."
    missing = [stack for stack in step.stacks.values() if stack.id not in counts]
    return rows + [make_unknown_row(stack.id, stack.tool, reason, advice) for stack in missing]


def _may_have_ended_after(began: datetime, record: Record) -> bool:
    # GitHub can make a success inactive much later. That is not the end of its deploy.
    if record.state is State.INACTIVE and record.opened_at <= began - _MAX_DEPLOY_DURATION:
        return False
    return not record.is_open and record.since > began - _CLOCK_TOLERANCE


def _infer_row_after_deploy(step: Step, began: datetime, record: Record, row: Row) -> Row:
    """Return the row of a stack that was deployed during the scan, without another preview."""
    # If the shard found the stack in sync, it does not matter whether the deploy came later.
    is_certain = row.state == "in-sync" or record.since > began + _CLOCK_TOLERANCE
    if record.succeeded and record.sha == step.run.sha and is_certain:
        return Row(row.stack, row.tool, "in-sync", outcome="deployed")
    reason = "A deploy of this stack ended while the shards of the scan were running"
    return make_unknown_row(row.stack, row.tool, reason)
