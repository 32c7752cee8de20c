"""Adds the lines of ``--values`` to a row."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cache
from itertools import islice
from typing import Any

from sluiceway.job_log.masking import Masker
from sluiceway.model.changes import Change, ValueLine
from sluiceway.model.notes import ABOUT_VALUES, Note
from sluiceway.model.paths import is_within
from sluiceway.model.rows import Row
from sluiceway.model.sides import MISSING, FieldSides
from sluiceway.model.value_lines import HIDDEN, NOT_KNOWN, OPS_WITH_VALUES
from sluiceway.values.comparing import Comparer
from sluiceway.values.marking import Marker
from sluiceway.values.nodes import count_secret_references
from sluiceway.values.redaction import Redactor
from sluiceway.values.writing import fold_line

MAX_LINES_PER_OBJECT = 1000

_HIDDEN_NOTE = Note(f"{HIDDEN} is an old value that may have been a secret.", ABOUT_VALUES)


def add_value_lines(
    row: Row, masker: Masker, inputs: Iterable[Any] = (), *, declares_secrets: bool = False
) -> Row:
    """Set ``value_lines`` from the ``sides`` of each change.

    ``masker`` has the job's known secrets, and is not changed. ``declares_secrets`` is whether the
    stack has secret inputs that ``inputs`` may not show, such as an env file.
    """
    changes = (*row.changes, *(row.drift or ()))
    if not changes:
        return replace(row, has_values=True)

    marker = Marker()
    trees = [marker.mark(tree) for tree in inputs]
    marked_sides = [
        [marker.mark_sides(sides) for sides in change.sides or ()] for change in changes
    ]
    for object_sides in marked_sides:
        trees += ([sides.before, sides.after] for sides in object_sides)
    redactor = Redactor(masker, marker.secrets)

    @cache
    def has_secret_inputs() -> bool:
        return declares_secrets or redactor.holds_secret(trees)

    count = len(row.changes)
    described = []
    for index, (change, object_sides) in enumerate(zip(changes, marked_sides, strict=True)):
        # A string that leaves an object may have moved into the secret that it now refers to.
        hides_removed = (lambda: True) if _adds_reference(object_sides) else has_secret_inputs
        comparer = Comparer(redactor, change.address, hides_removed)
        lines = _compare_fields(change, object_sides, comparer, is_drift=index >= count)
        described.append(replace(change, value_lines=_limit(lines)))

    return replace(
        row,
        has_values=True,
        changes=tuple(described[:count]),
        drift=None if row.drift is None else tuple(described[count:]),
        notes=(*row.notes, *_list_notes(row.tool, described)),
    )


def _adds_reference(object_sides: Sequence[FieldSides]) -> bool:
    for sides in object_sides:
        name = "".join(segment for segment in sides.path[-2:] if isinstance(segment, str))
        before, after = {name: sides.before}, {name: sides.after}
        if count_secret_references(after) > count_secret_references(before):
            return True
    return False


def _compare_fields(
    change: Change, object_sides: Sequence[FieldSides], comparer: Comparer, *, is_drift: bool
) -> Iterator[ValueLine]:
    parents = {sides.path[:-1] for sides in object_sides if sides.path}
    computed_keys = set(change.computed_keys) - set(change.replace_keys)
    for sides in object_sides:
        # A delete is only named. In drift, its sides may be what a repair creates.
        if change.op == "delete" and sides.before is not MISSING:
            continue
        if is_drift and sides.before == sides.after and sides.after is not MISSING:
            yield comparer.describe_unchanged(sides)
            continue

        # If the items of a list have sides of their own, the sides of the list only give its order.
        is_order = isinstance(sides.after, list) and sides.path in parents
        for line in comparer.compare_sides(sides):
            # Reports only count the computed attributes.
            is_computed = line.new == NOT_KNOWN and is_within(line.path, computed_keys)
            if not is_computed and (line.op == "reorder" or not is_order):
                yield line


def _limit(lines: Iterator[ValueLine]) -> tuple[ValueLine, ...]:
    shown = tuple(islice(lines, MAX_LINES_PER_OBJECT))
    if left_out := sum(1 for _ in lines):
        return (*shown, ValueLine("change", "", block=(fold_line(left_out, "more value"),)))
    return shown


def _list_notes(tool: str, changes: Sequence[Change]) -> Iterator[Note]:
    with_values = [change for change in changes if change.op in OPS_WITH_VALUES]
    if with_values and all(change.sides is None for change in changes):
        yield Note(f"This row has no values: the adapter for {tool} gives none.", ABOUT_VALUES)

    lines = (line for change in changes for line in change.value_lines)
    if any(HIDDEN in text for line in lines for text in (line.old or "", *line.block)):
        yield _HIDDEN_NOTE
