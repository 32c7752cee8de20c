"""The one place where the values that an adapter hands over leave a preview's result."""

from dataclasses import replace

from sluiceway.adapters.base import Preview
from sluiceway.model.changes import Change
from sluiceway.model.notes import ABOUT_VALUES, Note
from sluiceway.model.rows import Row
from sluiceway.model.stacks import Stack
from sluiceway.runs.job import Job, Settings

_FAILED = Note(
    "This row has no values, because of an internal error. Please report it.", ABOUT_VALUES
)


def replace_sides(job: Job, stack: Stack, row: Row, preview: Preview, settings: Settings) -> Row:
    """Remove the raw values from a row. If the job wants values, add those that may be shown."""
    if job.wants_values:
        row = _add_value_lines(job, stack, row, preview, settings)
    drift = None if row.drift is None else _without_sides(row.drift)
    return replace(row, changes=_without_sides(row.changes), drift=drift)


def _add_value_lines(job: Job, stack: Stack, row: Row, preview: Preview, settings: Settings) -> Row:
    from sluiceway.values.rows import add_value_lines  # noqa: PLC0415 - most runs show no values

    declares_secrets = bool(stack.env_files) or any(value.is_secret for value in settings.values())
    try:
        return add_value_lines(
            row, job.host.masker, preview.inputs, declares_secrets=declares_secrets
        )
    except Exception as error:  # noqa: BLE001 - the row is right, and can be deployed without them
        job.report_exception(stack, error)
        return replace(row, has_values=True, notes=(*row.notes, _FAILED))


def _without_sides(changes: tuple[Change, ...]) -> tuple[Change, ...]:
    return tuple(
        change if change.sides is None else replace(change, sides=None) for change in changes
    )
