"""``sluiceway scan``: previews stacks and writes the dashboard issue."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import chain
from pathlib import Path

from sluiceway.commands.arguments import Exit, UsageProblem
from sluiceway.commands.context import CommandContext
from sluiceway.commands.reporting import report
from sluiceway.dashboard import issues
from sluiceway.dashboard.body import WORKING, Board, OpenReason, Part, Repeated, load, merged, parse
from sluiceway.dashboard.errors import Halt
from sluiceway.dashboard.issue import find
from sluiceway.dashboard.publish import Publishing
from sluiceway.dashboard.records import Standing, all_standing
from sluiceway.dashboard.scope import Scope, scope
from sluiceway.dashboard.sharding import Shards, Watched
from sluiceway.dashboard.step import Desk
from sluiceway.dashboard.writing import Written
from sluiceway.model.order import sorted_unique
from sluiceway.model.results import Failure
from sluiceway.model.rows import Row
from sluiceway.model.stacks import Stack
from sluiceway.model.text import number, visible
from sluiceway.runs.job import Job
from sluiceway.runs.preview import diff_stack, preview_stack, preview_stacks

LARGEST_MIB = 256
TRIES = 3
"""How often stacks are looked at that others deploy at the same time."""


@dataclass(frozen=True, slots=True)
class Shard:
    """The ``number``-th of ``of`` parts of all stacks, counted from 1."""

    number: int
    of: int

    @classmethod
    def read(cls, text: str) -> "Shard":
        """Return the shard that ``text`` names: ``2/5``. Raises :class:`UsageProblem` for anything else."""
        found = re.fullmatch(r"(\d{1,4})/(\d{1,4})", text)
        if not found or not 1 <= int(found[1]) <= int(found[2]):
            raise UsageProblem(f"--shard {visible(text)}: it takes I/N, the first of five is 1/5")
        return cls(int(found[1]), int(found[2]))

    def of_all(self, stacks: Sequence[Stack]) -> tuple[Stack, ...]:
        """Return the stacks of this shard: every ``of``-th one, so that each shard has some of each directory."""
        return tuple(stacks[self.number - 1 :: self.of])


@dataclass(frozen=True, slots=True)
class Scanned:
    """The exit code of a scan, and what it wrote; None where it wrote nothing."""

    code: int
    written: Written | None = None


def scan(desk: Desk, drift: bool | None = None) -> Scanned:
    """Preview what has to be, and write the issue. ``drift`` overrides what ``sluiceway.yaml`` says of drift checks."""
    found = find(desk)
    before = parse(found.issue.body) if found.issue else Board()
    todo = scope(desk, before)
    desk.say(todo.why)
    if todo.outdated:
        desk.notice(f"{todo.why} Nothing is scanned.")
        return Scanned(Exit.DONE)
    return _looked_again(desk, todo, before, drift)


def _looked_again(desk: Desk, todo: Scope, before: Board, drift: bool | None) -> Scanned:
    """Preview and write, then again what was deployed or drawn by others meanwhile; in the end theirs stands."""
    stacks, full, seen, written = todo.stacks, todo.full, dict[str, Row](), None
    then = all_standing(desk)
    for left in reversed(range(TRIES)):
        rows = looked_at(desk.session, desk.job, [desk.stacks[stack] for stack in stacks], drift, list(seen.values()))
        seen |= {row.stack: row for row in rows}
        watched = Watched(then)
        publishing = Publishing(desk, rows, before, desk.now(), full=full, meanwhile=watched)
        written = issues.publish(desk, publishing)
        # A row that was drawn anew just before our write, and as it was before, can't be told by its text.
        then = all_standing(desk)
        deployed = {one.ticket.stack for one in then.values() if watched.ended(one)}
        drawn = publishing.kept | written.taken
        again = (deployed & set(stacks)) | (drawn - _at_work(written.board)) | _over(written.board, then)
        stacks, full, before = sorted_unique(again & desk.stacks.keys()), False, written.board
        if not stacks or not left:
            break
        desk.say(f"Others deployed or drew {number(len(stacks), 'stack')} meanwhile: looked at again.")
    return Scanned(_code(seen.values()), written)


def _code(rows: Iterable[Row]) -> int:
    return Exit.FAILED if any(row.reason or row.drift_reason for row in rows) else Exit.DONE


def _at_work(board: Board) -> set[str]:
    return {stack for stack, row in board.rows.items() if row.state in WORKING}


def _over(board: Board, records: Mapping[int, Standing]) -> set[str]:
    """Return the stacks that are at work by their rows, and no more by their records."""
    rows = ((row, records.get(row.deployment or 0)) for row in board.rows.values() if row.state in WORKING)
    return {row.stack for row, one in rows if one is not None and not one.open}


def looked_at(
    session: CommandContext, job: Job, stacks: Sequence[Stack], drift: bool | None, before: Sequence[Row] = ()
) -> list[Row]:
    """Preview ``stacks`` and report their rows.

    ``before`` are rows of this scan that were reported already.
    """
    with session.signals.deferred():
        rows = report(session, previews(session, job, stacks, drift), "scan", before=before)
        _log_diffs(session, job, rows)
    if job.interrupted():
        raise Halt("The scan was interrupted: the dashboard stays as it was.")
    return rows


def previews(session: CommandContext, job: Job, stacks: Sequence[Stack], drift: bool | None = None) -> Iterator[Row]:
    """Return the fresh rows of ``stacks``; those that check for drift come behind the others."""
    checked = {stack.id for stack in stacks if (stack.drift_enabled if drift is None else drift)}
    session.progress.expect(len(stacks))
    groups = (
        preview_stacks(
            job,
            [one for one in stacks if (one.id in checked) is with_drift],
            drift=with_drift,
            progress=session.progress,
        )
        for with_drift in (False, True)
    )
    by_id = {stack.id: stack for stack in stacks}
    # A pending row with a reason can be deployed only with a repair, and nobody can ask the issue for that.
    return (
        preview_stack(job, by_id[row.stack], drift=True) if row.state == "pending" and row.reason else row
        for row in chain.from_iterable(groups)
    )


def _log_diffs(session: CommandContext, job: Job, rows: Sequence[Row]) -> None:
    if not session.project.config.scan.log_diff:
        return
    by_id = {stack.id: stack for stack in job.stacks}
    for row in rows:
        if row.state == "pending" and isinstance(found := diff_stack(job, by_id[row.stack]), Failure):
            session.log.say(visible(f"{row.stack}: its tool's diff can't be shown: {found.reason.text}"))


def merge(desk: Desk, files: Sequence[str]) -> Scanned:
    """Write the issue from the rows of all shards. A stack that no shard has gets a row that says so."""
    parts = [_part_in(Path(file), desk.facts.sha) for file in files]
    found = merged(part.rows for part in parts)
    if isinstance(found, Repeated):
        raise UsageProblem(f"--merge: {', '.join(map(visible, found.stacks))} stands in more than one of these files")
    lost = [stack for stack in desk.stacks.values() if stack.id not in {row.stack for row in found}]
    rows = [row for row in found if row.stack in desk.stacks] + [_no_row(stack) for stack in lost]
    issue = find(desk).issue
    before = parse(issue.body) if issue else Board()
    began, done = min(part.began for part in parts), max(part.done for part in parts)
    if before.root and before.root.full_scan_at and before.root.full_scan_at > done:
        desk.notice("A later scan of all stacks was written already. Nothing is written.")
        return Scanned(Exit.DONE)
    rows = report(desk.session, rows, "scan")
    shards = Shards(began, desk.facts.sha)
    written = issues.publish(desk, Publishing(desk, rows, before, done, full=True, meanwhile=shards))
    return Scanned(_code(rows), written)


def _no_row(stack: Stack) -> Row:
    why = "No shard of the scan gave a row for this stack"
    reason = OpenReason("preparation-failed", why, "See the runs of the shards.")
    return Row(stack.id, stack.tool, "preview-failed", reason=reason)


def _part_in(file: Path, sha: str) -> Part:
    try:
        if file.stat().st_size > LARGEST_MIB * 1024 * 1024:
            raise UsageProblem(f"--merge: {visible(str(file))} is larger than {LARGEST_MIB} MiB")
        part = load(file.read_text(encoding="utf-8"))
    except (OSError, UnicodeDecodeError) as error:
        why = error.strerror if isinstance(error, OSError) else "is no text"
        raise UsageProblem(f"--merge: {visible(str(file))} can't be read: {why}") from None
    if part is None:
        raise UsageProblem(f"--merge: {visible(str(file))} is no file that `scan --shard` wrote")
    if part.sha != sha:  # what it says of its stacks would stand there as what this commit says
        raise UsageProblem(
            f"--merge: {visible(str(file))} is of commit {visible(part.sha[:7]) or '(none)'}, and this run of {sha[:7]}"
        )
    return part
