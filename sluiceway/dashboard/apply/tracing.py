"""Traces a deployment record to a person's tick in the issue's edit history (docs/threat-model.md).

Any job of the repo can write a record, so its payload is only a claim. Who made an edit, and when, can't be forged.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from sluiceway.dashboard.body import WORKING, Board, DashboardRow, IssueEdit, parse, replaced
from sluiceway.dashboard.body.comparing import HIDDEN, is_hidden
from sluiceway.dashboard.body.rows import units
from sluiceway.dashboard.body.ticks import find_tick, repairs
from sluiceway.dashboard.deployments.records import Record, working_row
from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.github import Issue
from sluiceway.dashboard.issue.edit_history import MOST, known_edits, read_edits
from sluiceway.dashboard.issue.writing import write
from sluiceway.dashboard.workflow.step import Step
from sluiceway.runs.dependencies import transitive_dependencies

NO_TICK = "This record can't be traced to a tick."


class Untraced(DashboardError):
    """The history shows no tick that the record may deploy. The text says so, and ``detail`` what was found."""

    def __init__(self, why: str, detail: str = "") -> None:
        super().__init__(why)
        self.detail = detail


@dataclass(frozen=True, slots=True)
class TickedRow:
    """A row as its ticker saw it, and the size of the largest body that held it like that."""

    row: DashboardRow
    body_size: int


def trace(step: Step, issue: Issue, record: Record) -> TickedRow:
    """Return the row whose tick ``record`` deploys. Raises :class:`Untraced`, or another error if GitHub can't tell.

    A tick belongs to the first record that its row names afterwards. Records can be deleted, but edits can't: so a
    tick counts once.
    """
    edits: Sequence[IssueEdit] = known_edits(step, issue)
    if _naming_edit(edits, record) is None or not _reach_tick(edits, record):
        edits = _read(step, issue, record)
    if _naming_edit(edits, record) is None:  # the run that opened it could not write the issue
        _tick_of(record, edits)
        write(step, issue.number, lambda board: _with_record(step, board, record))
        edits = _read(step, issue, record)
    naming = _naming_edit(edits, record)
    if naming is None:
        raise Untraced(NO_TICK, "The dashboard does not name it.")
    earlier = edits[naming + 1 :]
    tick, row = _tick_of(record, earlier)
    if why := _why_void(record, edits, naming, edits.index(tick, naming)):
        raise Untraced(NO_TICK, why)
    if is_hidden(tick.body or "", row):
        raise Untraced(HIDDEN, "Scan all stacks, then tick it.")
    _require_order(step, record, parse(edits[naming].body or ""))
    sizes = (units(edit.body or "") for edit in earlier if _has_text(edit, row))
    return TickedRow(row, max(sizes))


def _read(step: Step, issue: Issue, record: Record) -> Sequence[IssueEdit]:
    """Read the edits, back to the one before the record's tick if GitHub still has that."""
    edits, whole = read_edits(step, issue)
    if not whole and not _reach_tick(edits, record):
        edits, _ = read_edits(step, issue, MOST)
    return edits


def _reach_tick(edits: Sequence[IssueEdit], record: Record) -> bool:
    naming = _naming_edit(edits, record)
    earlier = edits if naming is None else edits[naming + 1 :]
    return find_tick(earlier, record.stack, record.approval.hash)[0] is not None


def _naming_edit(edits: Sequence[IssueEdit], record: Record) -> int | None:
    """Return the index of the oldest edit after which the stack's row names the record."""
    for index in reversed(range(len(edits))):
        body = edits[index].body or ""
        row = parse(body).rows.get(record.stack) if str(record.id) in body else None
        if row is not None and row.state in WORKING and row.deployment == record.id:
            return index
    return None


def _tick_of(record: Record, edits: Sequence[IssueEdit]) -> tuple[IssueEdit, DashboardRow]:
    """Return the edit and the row of the tick that is open after ``edits``, if ``record`` claims that one."""
    approval = record.approval
    edit, why = find_tick(edits, record.stack, approval.hash)
    if edit is None or edit.body is None:
        raise Untraced(NO_TICK, why)
    row = parse(edit.body).rows[record.stack]
    claimed = (approval.ticker.lower(), approval.ticked, approval.drift)
    if edit.bot or ((edit.editor or "").lower(), edit.at.isoformat(), repairs(row)) != claimed:
        raise Untraced(NO_TICK, "The tick in the issue's edit history is another one.")
    return edit, row


def _why_void(record: Record, edits: Sequence[IssueEdit], naming: int, tick: int) -> str | None:
    """Return why the tick of edit ``tick`` no longer counts, although edit ``naming`` gave it to the record.

    A job can hide a tick or its record from our runs, and bring it out when the same hash comes round again.
    """
    if any(edit.body is None for edit in edits[:tick]):
        return "A later edit was removed from the history."
    rows = [parse(edit.body or "").rows.get(record.stack) for edit in edits]
    known_records = {row.deployment for row in rows[naming:] if row is not None}
    for index, (edit, row, before) in enumerate(zip(edits[:tick], rows, rows[1:], strict=False)):
        if row is None:
            continue
        if row.state in WORKING and row.deployment not in known_records:
            return "A later record has taken its row."
        if edit.ours and row.state not in WORKING and row.hash != record.approval.hash:
            return "Its row has shown something else since."
        # Anybody but the ticker may only have saved a page from before the tick.
        saw_tick = edit.editor == edits[tick].editor or (before is not None and before.ticked)
        if index < naming and not edit.bot and saw_tick and row.deployable and not row.ticked:
            return "The tick was taken back."
    return None


def _with_record(step: Step, board: Board, record: Record) -> Board:
    return replaced(board, working_row(step, record, board.rows.get(record.stack)))


def _require_order(step: Step, record: Record, board: Board) -> None:
    """Refuse a record that was opened although a stack that it depends on was neither deployed nor on its way."""
    for stack in sorted(
        transitive_dependencies(step.stacks[record.stack], list(step.stacks.values()))
    ):
        row = board.rows.get(stack)
        is_on_its_way = (
            row is not None
            and stack in record.approval.behind
            and (row.state in WORKING or row.ticked)
        )
        if not (is_on_its_way or (row is not None and row.done)):
            raise Untraced(f"It depends on {stack}, which must be deployed first.")


def _has_text(edit: IssueEdit, row: DashboardRow) -> bool:
    other = parse(edit.body or "").rows.get(row.stack)
    return other is not None and other.hash == row.hash and other.short == row.short
