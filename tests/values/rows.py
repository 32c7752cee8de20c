"""Builds rows with values from pairs of trees."""

from sluiceway.job_log.masking import Masker
from sluiceway.model.changes import Change
from sluiceway.model.paths import write_path
from sluiceway.model.rows import Row
from sluiceway.model.sides import MISSING, FieldSides
from sluiceway.reports.html import rows_html
from sluiceway.reports.json import rows_document, to_json
from sluiceway.reports.junit import rows_junit
from sluiceway.reports.lines import as_text
from sluiceway.reports.markdown import rows_markdown
from sluiceway.reports.text import row_lines
from sluiceway.values.rows import add_value_lines


def update(*sides: FieldSides, address: str = "thing.a", **fields) -> Change:
    fields.setdefault("changed_keys", tuple(write_path(side.path) for side in sides))
    return Change(address, "thing", address.removeprefix("thing."), fields.pop("op", "update"), sides=sides, **fields)


def create(tree) -> Change:
    return Change("thing.new", "thing", "new", "create", sides=(FieldSides((), MISSING, tree),))


def with_values(*changes: Change, known=(), inputs=(), drift=None) -> Row:
    masker = Masker()
    masker.add(known)
    return add_value_lines(Row("app", "tool", "pending", changes=changes, drift=drift), masker, inputs)


def object_lines(row: Row) -> list[str]:
    """Return the lines below the objects, without their indentation."""
    return [line.text[14:] for line in row_lines(row) if line.text.startswith(" " * 14)]


def show(before, after, key: str = "x", **options) -> list[str]:
    return object_lines(with_values(update(FieldSides((key,), before, after)), **options))


def render_all(row: Row) -> dict[str, str]:
    return {
        "text": as_text(row_lines(row)),
        "json": to_json(rows_document([row])),
        "markdown": rows_markdown([row]),
        "html": rows_html([row]),
        "junit": rows_junit([row]),
        "repr": repr(row),
    }
