"""Adds the lines of ``--values`` to a row."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from functools import cache
from itertools import islice
from typing import Any

from sluiceway.job_log.masking import Masker
from sluiceway.model.changes import Change, ValueLine
from sluiceway.model.notes import ABOUT_VALUES, Note
from sluiceway.model.paths import is_within
from sluiceway.model.rows import Row
from sluiceway.model.sides import MISSING
from sluiceway.model.value_lines import HIDDEN, NOT_KNOWN, OPS_WITH_VALUES
from sluiceway.values.comparing import Comparer
from sluiceway.values.marking import TreeMarker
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
    if not row.changes_and_drift:
        return replace(row, has_values=True)

    # All trees are marked first, because a secret in one object must be hidden in the others too.
    marker = TreeMarker()
    trees = [marker.mark(tree) for tree in inputs]
    row = row.map_changes(marker.mark_change)
    for change in row.changes_and_drift:
        trees += [[sides.before, sides.after] for sides in change.sides or ()]
    redactor = Redactor(masker, marker.secrets)

    @cache
    def stack_has_secrets() -> bool:
        return declares_secrets or redactor.contains_secret(trees)

    def add_lines(change: Change, *, is_drift: bool) -> Change:
        # A string that leaves an object may have moved into the secret that it now refers to.
        hides_removed = (lambda: True) if _adds_secret_reference(change) else stack_has_secrets
        comparer = Comparer(redactor, change.address, hides_removed)
        lines = _compare_fields(change, comparer, is_drift=is_drift)
        return replace(change, value_lines=_limit(lines))

    changes = tuple(add_lines(change, is_drift=False) for change in row.changes)
    drift = row.drift and tuple(add_lines(change, is_drift=True) for change in row.drift)
    row = replace(row, has_values=True, changes=changes, drift=drift)
    return row.with_notes(*_list_notes(row))


def _adds_secret_reference(change: Change) -> bool:
    for sides in change.sides or ():
        # The keys at the end of the path count too, as in `valueFrom.secretKeyRef`.
        name = "".join(segment for segment in sides.path[-2:] if isinstance(segment, str))
        before, after = {name: sides.before}, {name: sides.after}
        if count_secret_references(after) > count_secret_references(before):
            return True
    return False


def _compare_fields(change: Change, comparer: Comparer, *, is_drift: bool) -> Iterator[ValueLine]:
    object_sides = change.sides or ()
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
        only_gives_order = isinstance(sides.after, list) and sides.path in parents
        for line in comparer.compare_sides(sides):
            if only_gives_order and line.op != "reorder":
                continue
            # Reports only count the computed attributes.
            is_computed = line.new == NOT_KNOWN and is_within(line.path, computed_keys)
            if not is_computed:
                yield line


def _limit(lines: Iterator[ValueLine]) -> tuple[ValueLine, ...]:
    shown = tuple(islice(lines, MAX_LINES_PER_OBJECT))
    if left_out := sum(1 for _ in lines):
        return (*shown, ValueLine("change", "", block=(fold_line(left_out, "more value"),)))
    return shown


def _list_notes(row: Row) -> Iterator[Note]:
    changes = row.changes_and_drift
    expects_values = any(change.op in OPS_WITH_VALUES for change in changes)
    if expects_values and all(change.sides is None for change in changes):
        yield Note(f"This row has no values: the adapter for {row.tool} gives none.", ABOUT_VALUES)
    if any(map(_has_hidden_value, changes)):
        yield _HIDDEN_NOTE


def _has_hidden_value(change: Change) -> bool:
    texts: list[str] = []
    for line in change.value_lines:
        texts += [line.old or "", *line.block]
    return any(HIDDEN in text for text in texts)
