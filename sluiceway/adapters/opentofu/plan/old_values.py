"""Reads the old side of a change, for the seal."""

from sluiceway.adapters.json_trees import Tree, canonical_string, get_child
from sluiceway.adapters.opentofu.plan.attributes import ChangedPath, Sides
from sluiceway.adapters.opentofu.plan.changes import PlannedChange
from sluiceway.model.old_values import OldValue
from sluiceway.model.paths import write_path


def read_old_values(planned: PlannedChange, drift: Tree | None) -> tuple[OldValue, ...]:
    """Return what the changed keys hold now. ``drift`` is what the refresh found in the object.

    A drifted key is a changed key of its repair, so this is the old side of drift too.
    """
    if planned.is_output:
        is_covered = planned.change.op == "update" and bool(planned.sealed_values)
        return (OldValue("", planned.entry["change"].get("before")),) if is_covered else ()

    computed_keys = set(planned.change.computed_keys)
    old_values = []
    for changed in planned.paths:
        key = write_path(changed.path)
        if key not in computed_keys:
            is_reset = drift is not None and _is_reset(planned, changed, drift)
            old_values.append(OldValue(key, changed.sides.before, is_reset))
    return tuple(old_values)


def _is_reset(planned: PlannedChange, changed: ChangedPath, drift: Tree) -> bool:
    """Check whether the plan puts back what the state has. Claims hang on a StatefulSet's size."""
    if not changed.is_known or (changed.path[-1] == "replicas" and _is_stateful_set(planned)):
        return False
    stored = Sides.from_change(drift).get_descendant(changed.path).before
    return canonical_string(stored) == canonical_string(changed.sides.after)


def _is_stateful_set(planned: PlannedChange) -> bool:
    manifest = get_child(planned.entry["change"].get("before"), "manifest")
    return "stateful_set" in planned.change.type or get_child(manifest, "kind") == "StatefulSet"
