"""Draws the row of a fresh preview together with what the stack's records say about it."""

from collections.abc import Sequence

from sluiceway.dashboard.body import DashboardRow, FailedDeploy, draw_row
from sluiceway.dashboard.deployments.by_rule import (
    FAILED_BEFORE,
    NOT_PUSHED,
    has_failed_before,
    is_allowed_by_rule,
)
from sluiceway.dashboard.deployments.records import Record
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.notes import NEEDS_APPROVAL, Note
from sluiceway.model.rows import Row

_MAY_QUALIFY_LATER = ("waiting", "preview-failed")
"""A row in these states is previewed again when the same run has deployed its dependencies."""


def draw_preview(
    step: Step,
    row: Row,
    records: Sequence[Record],
    *,
    failed: FailedDeploy | None,
    is_pushed: bool = False,
) -> DashboardRow:
    """Draw a row. ``records`` are those of its stack, newest first.

    ``is_pushed`` says that this run may deploy the stack by rule. If the row qualifies, or still
    may, it is marked with the run's id.
    """
    is_marked = is_pushed and row.state in _MAY_QUALIFY_LATER
    if step.settings.has_boxes and is_allowed_by_rule(row):
        if has_failed_before(step, records, row.hash):
            row = _explain_box(row, FAILED_BEFORE)
        elif is_pushed:
            is_marked = True
        else:
            row = _explain_box(row, NOT_PUSHED)

    return draw_row(
        row,
        step.settings,
        preview_url=step.run.url,
        changes_url=_get_changes_url(step, records),
        failed=failed,
        rule_run=step.run.id if is_marked else "",
    )


def _explain_box(row: Row, reason: str) -> Row:
    return row.with_notes(Note(f"{reason} It needs a tick.", NEEDS_APPROVAL))


def _get_changes_url(step: Step, records: Sequence[Record]) -> str:
    """Return the page that compares the last deployed commit with this run's, if they differ."""
    deployed_sha = next((record.sha for record in records if record.succeeded), "")
    if not step.run.sha or deployed_sha in ("", step.run.sha):
        return ""
    return f"{step.run.repository_url}/compare/{deployed_sha}...{step.run.sha}"
