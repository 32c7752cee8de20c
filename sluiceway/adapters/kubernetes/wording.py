"""Phrases and reasons that kubectl stacks and Helm stacks word in the same way."""

from collections.abc import Iterable, Mapping, Sequence

from sluiceway.model.changes import Change
from sluiceway.model.order import sorted_unique
from sluiceway.model.reasons import Reason
from sluiceway.model.rows import field_paths
from sluiceway.model.text import join_names


def describe_fields(changes: Iterable[Change]) -> str:
    """List changed fields with their owners, as in ``data.a of ConfigMap/shop/web (helm)``."""
    descriptions = []
    for change in changes:
        fields = join_names(field_paths(change.changed_keys, change.edits))
        description = f"{fields} of {change.address}"
        if change.holders:
            managers = sorted_unique(holder.manager for holder in change.holders)
            description += f" ({join_names(managers)})"
        descriptions.append(description)
    return join_names(descriptions)


def conflict_names(changes: Sequence[Change]) -> Mapping[str, str]:
    """Return the ``names`` of the reason for conflicts that a preview predicts."""
    managers = sorted_unique(holder.manager for change in changes for holder in change.holders)
    fields = [key for change in changes for key in change.changed_keys]
    objects = []
    for change in changes:
        _, _, name_without_namespace = change.name.rpartition("/")
        objects.append(f"{change.type} {name_without_namespace}")
    return {
        "manager": ", ".join(managers),
        "field": join_names(fields),
        "object": join_names(objects),
    }


def missing_after_deploy(addresses: Sequence[str], next_step: str = "Then deploy again.") -> Reason:
    """Return the reason for a deploy whose tool succeeded, although applied objects are gone."""
    return Reason(
        "tool-error",
        "These objects were applied, but were gone or being deleted right afterwards: "
        f"{join_names(addresses)}",
        "Find out what deletes them: a controller, a hook, or an ownerReference "
        f"to an object that is gone. {next_step}",
        exit_code=0,
        names={"objects": ", ".join(addresses)},
    )
