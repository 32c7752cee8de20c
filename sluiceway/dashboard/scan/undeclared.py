"""Lists the stacks that were deployed and have lost their entry, since their objects still exist."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from sluiceway.dashboard.body import Board, DashboardRow
from sluiceway.dashboard.body.rows import SYNCED_STATES
from sluiceway.dashboard.deployments.records import Record
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.order import sorted_unique


def update_undeclared(
    step: Step, before: Board, after: Board, records: Mapping[str, Sequence[Record]]
) -> Board:
    """Add the stacks whose rows a scan has removed, and drop those that are back or ignored."""
    removed = [
        row.stack
        for row in before.rows.values()
        if row.stack not in after.rows and _was_deployed(row, records.get(row.stack, ()))
    ]
    undeclared = sorted_unique(
        stack
        for stack in (*before.undeclared, *removed)
        if stack not in step.stacks and not step.config.ignores(stack)
    )
    if new_stacks := [stack for stack in undeclared if stack not in before.undeclared]:
        step.notice(f"No longer declared, and not deleted: {', '.join(new_stacks)}")
    return replace(after, undeclared=undeclared)


def _was_deployed(row: DashboardRow, records: Sequence[Record]) -> bool:
    if row.destroyed:
        return False
    # A stack that was deployed from the command line has no record.
    has_live_objects = row.state in SYNCED_STATES or row.destroys > 0 or row.drift > 0
    return has_live_objects or any(record.succeeded for record in records)
