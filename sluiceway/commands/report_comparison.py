"""Compares a row of an approved JSON report with the fresh row, to say why a stack has moved."""

from typing import Any

from pydantic import TypeAdapter, ValidationError

from sluiceway.model.effects import Effect
from sluiceway.model.row_difference import Outline, RowDifference, compare_outlines
from sluiceway.model.rows import Row
from sluiceway.reports.json import row_document
from sluiceway.reports.schema import RowDocument


def compare_with_report(approved: object, fresh: Row) -> RowDifference | None:
    """Return None unless ``approved`` is a whole, valid row. A script may have trimmed it."""
    try:
        document = TypeAdapter(RowDocument).validate_python(approved, strict=True)
    except ValidationError:
        return None
    if "effects" not in document:
        return RowDifference(is_of_earlier_release=True)
    return compare_outlines(_outline(dict(document)), _outline(row_document(fresh)))


def _outline(row: dict[str, Any]) -> Outline:
    outline = {}
    for change in row["changes"]:
        verbs = [verb for verb in (change["op"], change.get("tracking", "none")) if verb != "none"]
        keys = {*change["changedKeys"], *(f"because of {key}" for key in change["replaceKeys"])}
        if "previousAddress" in change:
            keys.add(f"from {change['previousAddress']}")
        if change.get("unchecked"):
            keys.add("not checked yet")
        outline[f"{' and '.join(verbs)} {change['address']}"] = keys

    for drifted in row.get("drift", ()):
        verb = "restore" if drifted["op"] == "delete" else "repair"
        outline[f"{verb} {drifted['address']}"] = set(drifted["changedKeys"])

    for effect in row["effects"]:
        # The report's own `text` is not used, because its wording may be another release's.
        names = {key: effect.get(key, "") for key in ("kind", "address", "type", "name", "event")}
        keys = outline.setdefault(Effect(**names).describe(), set())
        keys.update(effect.get("paths", ()), effect.get("objects", ()))
    return outline
