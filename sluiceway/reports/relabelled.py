"""Updates that change nothing but the labels of chart and version: a new version of a chart does that to each object.

Only the object's own labels count. One in a pod template restarts pods, and one in a selector selects others.
"""

from collections.abc import Sequence

from sluiceway.model.changes import Change
from sluiceway.model.order import sorted_unique
from sluiceway.model.paths import write_path
from sluiceway.reports.field_lines import value

_LABELS = frozenset(
    write_path(("metadata", "labels", label)) for label in ("helm.sh/chart", "chart", "app.kubernetes.io/version")
)


def apart(changes: Sequence[Change]) -> tuple[list[Change], list[Change]]:
    """Return the changes that are listed one by one, and those that share one line: none, or several."""
    folded = [change for change in changes if _only_labels(change)]
    if len(folded) == 1:
        return list(changes), []
    return [change for change in changes if not _only_labels(change)], folded


def words(folded: Sequence[Change]) -> str:
    """Return what that line says of them."""
    return f"{len(folded)} objects, only in their labels of chart and version"


def values(folded: Sequence[Change]) -> tuple[str, ...]:
    """Return what ``dashboard.showValues`` lets out of their labels, each once."""
    return sorted_unique(f"{shown.path}: {value(shown)}" for change in folded for shown in change.values)


def _only_labels(change: Change) -> bool:
    paths = {*change.changed_keys, *(shown.path for shown in change.values)}
    is_plain = change.tracking is None and not change.holders and not change.unchecked
    return change.op == "update" and is_plain and bool(paths) and paths <= _LABELS
