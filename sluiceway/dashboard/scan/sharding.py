"""``scan --shard`` and ``scan --merge``: a scan spread over jobs, of which only the last talks to GitHub."""

import re
from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path
from typing import Self

from sluiceway.commands.arguments import Arguments, Exit, UsageProblem
from sluiceway.commands.context import open_context
from sluiceway.commands.github_run import WorkflowRun
from sluiceway.commands.output import Output, write_atomically
from sluiceway.commands.reporting import report
from sluiceway.dashboard.commits.freshness import unknown_row
from sluiceway.dashboard.deployments.records import Record
from sluiceway.dashboard.github import State
from sluiceway.dashboard.issue.comments import tell_stuck
from sluiceway.dashboard.issue.lookup import board_of, find_dashboard
from sluiceway.dashboard.scan.command import Scanned, preview_and_report
from sluiceway.dashboard.scan.publish import Previews, publish
from sluiceway.dashboard.scan.shard_file import Part, ShardFile, dump, load_as
from sluiceway.dashboard.workflow import events
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.order import sort_by_code_unit
from sluiceway.model.rows import Row
from sluiceway.model.text import make_visible
from sluiceway.repo_files import FileTooLarge, read_file

LARGEST_MIB = 256
CLOCKS_DIFFER = timedelta(seconds=10)
"""How much GitHub's clock and a runner's may differ."""
LONGEST_DEPLOY = timedelta(hours=6)
"""How long a deploy takes from its tick on, at most: GitHub ends a job by then."""
STILL_TICKED = "The scan left its row as it was. The next run takes the tick: to start one, untick it and tick again."


@dataclass(frozen=True, slots=True)
class Shard:
    """The ``number``-th of ``of`` parts of all stacks, counted from 1."""

    number: int
    of: int

    @classmethod
    def parse(cls, text: str) -> Self:
        """Return the shard that ``text`` names: ``2/5``. Raises :class:`UsageProblem` for anything else."""
        found = re.fullmatch(r"(\d{1,4})/(\d{1,4})", text)
        if not found or not 1 <= int(found[1]) <= int(found[2]):
            raise UsageProblem(
                f"--shard {make_visible(text)}: it takes I/N, the first of five is 1/5"
            )
        return cls(int(found[1]), int(found[2]))

    def scan(
        self,
        args: Arguments,
        output: Output,
        file: Path,
        drift: bool | None,
        now: Callable[[], datetime],
    ) -> int:
        """Preview this shard and write its rows to ``file``. A failed preview is for ``--merge`` to show."""
        run = WorkflowRun.from_arguments(args)
        if why := events.why_unsafe(run):
            raise UsageProblem(why)
        with open_context(args, output, "scan") as context:
            # Every n-th stack, so that each shard has some of each directory.
            stacks, began = context.project.stacks[self.number - 1 :: self.of], now()
            rows = preview_and_report(context, context.job(), stacks, drift)
        write_part(file, ShardFile(tuple(rows), began, now(), run.sha))
        return Exit.DONE


def merge(step: Step, files: Sequence[str]) -> Scanned:
    """Write the issue from the rows of all shards. A stack that no shard has gets a row that says so."""
    parts = [
        read_part(ShardFile, Path(file), step.run.sha, option="--merge", writer="scan --shard")
        for file in files
    ]
    found = sort_by_code_unit(
        (row for part in parts for row in part.rows), key=lambda row: row.stack
    )
    if twice := [
        stack for stack, count in Counter(row.stack for row in found).items() if count > 1
    ]:
        raise UsageProblem(
            f"--merge: {', '.join(map(make_visible, twice))} stands in more than one of these files"
        )
    rows = {row.stack: row for row in found if row.stack in step.stacks}
    why, advice = "No shard of the scan gave a row for this stack", "See the runs of the shards."
    for stack in step.stacks.values():
        rows.setdefault(stack.id, unknown_row(stack.id, stack.tool, why, advice))
    before = board_of(find_dashboard(step))
    began, done = min(part.began for part in parts), max(part.done for part in parts)
    if before.root and before.root.full_scan_at and before.root.full_scan_at > done:
        step.notice("A later scan of all stacks was written already. Nothing is written.")
        return Scanned()

    def ended(record: Record) -> bool:
        # GitHub makes successes inactive long after: that is no result of a deploy that began long before.
        is_old = record.state is State.INACTIVE and record.at <= began - LONGEST_DEPLOY
        return not record.open and record.since > began - CLOCKS_DIFFER and not is_old

    def instead(record: Record, seen: Row) -> Row:
        # This job has no tools to preview again. A stack that a shard saw in sync is so whichever came later.
        is_sure = seen.state == "in-sync" or record.since > began + CLOCKS_DIFFER
        if record.succeeded and record.sha == step.run.sha and is_sure:
            return Row(seen.stack, seen.tool, "in-sync", outcome="deployed")
        why = "A deploy of this stack ended while the shards of the scan were at work"
        return unknown_row(seen.stack, seen.tool, why)

    reported = report(step.context, list(rows.values()), "scan")
    written = publish(
        step, Previews(reported, before, done, full=True, ended=ended, instead=instead)
    )
    tell_stuck(step.github, step.run, STILL_TICKED)
    return Scanned(reported, written.board)


def write_part(file: Path, part: ShardFile) -> None:
    """Write the file of ``--rows``. Raises :class:`UsageProblem` where that can't be done."""
    try:
        write_atomically(file, dump(part).encode())
    except OSError as error:
        raise UsageProblem(
            f"--rows {make_visible(str(file))} can't be written: {error.strerror}"
        ) from None


def read_part(form: type[Part], file: Path, sha: str, *, option: str, writer: str) -> Part:
    """Return what the command ``writer`` wrote of commit ``sha``. Raises :class:`UsageProblem` for anything else."""
    name = f"{option}: {make_visible(str(file))}"
    try:
        part = load_as(form, read_file(file, LARGEST_MIB * 1024 * 1024).decode("utf-8"))
    except FileTooLarge:
        raise UsageProblem(f"{name} is larger than {LARGEST_MIB} MiB") from None
    except (OSError, UnicodeDecodeError) as error:
        why = error.strerror if isinstance(error, OSError) else "is no text"
        raise UsageProblem(f"{name} can't be read: {why}") from None
    if part is None:
        raise UsageProblem(f"{name} is no file that `{writer}` wrote")
    if part.sha != sha:  # what it says of its stacks would stand there as what this commit says
        raise UsageProblem(
            f"{name} is of commit {make_visible(part.sha[:7]) or '(none)'}, and this run of {sha[:7]}"
        )
    return part
