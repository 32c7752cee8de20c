"""``sluiceway auto``: what the event asks for, in one job."""

from sluiceway.commands.arguments import Exit
from sluiceway.dashboard.apply import apply
from sluiceway.dashboard.errors import Halt
from sluiceway.dashboard.events import Work
from sluiceway.dashboard.resolve import resolve
from sluiceway.dashboard.result import Go
from sluiceway.dashboard.scan import scan
from sluiceway.dashboard.settle import settle
from sluiceway.dashboard.step import Desk


def auto(desk: Desk, work: Work) -> int:
    """Do what an event asks for and return the exit code; what fails does not keep the rest from being done."""
    codes = [] if work == "scan" else [_deploys(desk)]
    if work in ("scan", "all") or desk.result.rescan:
        codes.append(_scan(desk))
    desk.result.rescan = False
    return max(codes)


def _scan(desk: Desk) -> int:
    try:
        found = scan(desk)
    except Halt as halt:
        desk.fail(str(halt))
        return Exit.FAILED
    rows = found.written.board.rows.values() if found.written else ()
    # A tick that was set while the issue was written has lost its own wake-up, and one that waited may go on.
    ticked = any(row.deployable and row.ticked for row in rows)
    return max(found.code, _deploys(desk) if ticked else Exit.DONE)


AT_ONCE = 20
"""How many ticks are taken up at a time: where GitHub gives no more answers, the others stay ticked."""


def _deploys(desk: Desk) -> int:
    """Settle, resolve, apply each, until nothing is left that can be deployed now."""
    code = Exit.DONE
    waits, queue = True, _settled(desk)
    while waits or queue:
        if waits:
            more, waits, well = _resolved(desk)
            queue, code = queue + more, code if well else Exit.FAILED
        if not queue:
            break
        for go in queue:
            code = max(code, Exit(_applied(desk, go)))
        queue = _settled(desk)
    return Exit.FAILED if desk.result.problems else code


def _settled(desk: Desk) -> list[Go]:
    try:
        settle(desk)
    except Halt as halt:
        desk.fail(str(halt))
    return _taken(desk)


def _resolved(desk: Desk) -> tuple[list[Go], bool, bool]:
    """Return what to apply, whether ticks wait for that or for room, and whether it went well."""
    try:
        found = resolve(desk, AT_ONCE)
        while found.more and not desk.result.matrix:  # what was taken up waits for others: there is room again
            found = resolve(desk, AT_ONCE)
    except Halt as halt:
        desk.fail(str(halt))
        return _taken(desk), False, False
    return _taken(desk), bool(found.waits or found.more), True


def _taken(desk: Desk) -> list[Go]:
    """Return what is to be applied, which this job does itself: no other is to."""
    todo = desk.result.matrix
    desk.result.matrix = []
    return todo


def _applied(desk: Desk, go: Go) -> int:
    try:
        return apply(desk, go.deployment)
    except Halt as halt:
        desk.fail(f"{go.stack}: {halt}")
        return Exit.FAILED
