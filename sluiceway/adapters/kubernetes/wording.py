"""How reasons and notes list names, fields and the managers that hold them."""

from collections.abc import Iterable, Mapping, Sequence

from sluiceway.model.changes import Change
from sluiceway.model.order import sorted_unique
from sluiceway.model.reasons import Reason
from sluiceway.model.rows import field_paths
from sluiceway.model.text import join_names


def describe_fields(changes: Iterable[Change]) -> str:
    """List the changed fields of some objects, and who holds them."""
    return join_names(
        [
            f"{join_names(field_paths(it.changed_keys, it.edits))} of {it.address}{_by_whom(it)}"
            for it in changes
        ]
    )


def _by_whom(change: Change) -> str:
    """Name the holders of a change in brackets; nothing where it has none."""
    return (
        f" ({join_names(sorted_unique(it.manager for it in change.holders))})"
        if change.holders
        else ""
    )


def conflict_names(changes: Sequence[Change]) -> Mapping[str, str]:
    """Return the names for the reason of conflicts that a preview foresees."""
    return {
        "manager": ", ".join(
            sorted_unique(holder.manager for it in changes for holder in it.holders)
        ),
        "field": join_names([key for it in changes for key in it.changed_keys]),
        "object": join_names([f"{it.type} {it.name.rpartition('/')[2]}" for it in changes]),
    }


def missing_after_deploy(addresses: Sequence[str], next_step: str = "Then deploy again.") -> Reason:
    """Return the reason for objects that are gone, or being deleted, right after they were applied."""
    return Reason(
        "tool-error",
        f"Applied, but gone from the cluster or being deleted right afterwards: {join_names(addresses)}",
        f"Find what deletes it: a controller, a hook, or an ownerReference to an object that is gone. {next_step}",
        exit_code=0,
        names={"objects": ", ".join(addresses)},
    )
