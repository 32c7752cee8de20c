"""Replaces an adapter's raw values, which may be secret, with what ``--values`` may show."""

from dataclasses import replace

from sluiceway.adapters.base import Preview
from sluiceway.model.changes import Change
from sluiceway.model.notes import ABOUT_VALUES, Note
from sluiceway.model.rows import Row
from sluiceway.model.stacks import Stack
from sluiceway.runs.job import Job, Settings

_INTERNAL_ERROR_NOTE = Note(
    "This row has no values, because of an internal error. Please report it.", ABOUT_VALUES
)


def replace_sides(job: Job, stack: Stack, row: Row, preview: Preview, settings: Settings) -> Row:
    """Remove the raw values from a row. If the job wants values, add those that may be shown."""
    if job.wants_values:
        row = _add_value_lines(job, stack, row, preview, settings)
    effects = tuple(replace(effect, old_values=()) for effect in row.effects)
    return replace(row.map_changes(_without_raw_values), effects=effects)


def _add_value_lines(job: Job, stack: Stack, row: Row, preview: Preview, settings: Settings) -> Row:
    from sluiceway.values.rows import add_value_lines  # noqa: PLC0415 - most runs show no values

    declares_secrets = bool(stack.env_files) or any(value.is_secret for value in settings.values())
    try:
        return add_value_lines(
            row, job.host.masker, preview.inputs, declares_secrets=declares_secrets
        )
    except Exception as error:  # noqa: BLE001 - the row is right, and can be deployed without them
        job.report_exception(stack, error)
        return replace(row, has_values=True).with_notes(_INTERNAL_ERROR_NOTE)


def _without_raw_values(change: Change) -> Change:
    if change.sides is None and not change.old_values:
        return change
    return replace(change, sides=None, old_values=())
