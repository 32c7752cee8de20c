"""Writes the notes that a row shows about a plan. No note contains a value."""

from collections.abc import Iterator, Sequence

from sluiceway.adapters.json_trees import (
    Tree,
    as_list,
    as_mapping,
    as_string,
    canonical_string,
    get_child,
)
from sluiceway.adapters.opentofu.plan.changes import PlannedChange
from sluiceway.adapters.opentofu.plan.provisioners import Provisioners
from sluiceway.adapters.opentofu.plan.secrets import prior_resources
from sluiceway.model.notes import REPEATS_EFFECT, Note
from sluiceway.model.text import join_names

_MAX_NAMES = 3
_REPLACE_ORDERS = {
    ("delete", "create"): "the old object is deleted before the new one is created",
    ("create", "delete"): "the new object is created before the old one is deleted",
}


def describe_plan(
    plan: Tree, changes: Sequence[PlannedChange], workspace: str, provisioners: Provisioners
) -> Iterator[str]:
    yield from describe_failing_checks(plan)

    only_creates = all(planned.change.op == "create" for planned in changes)
    if changes and only_creates and has_empty_state(plan):
        yield f"workspace `{workspace}` is still empty"

    mark_changes = [planned for planned in changes if _changes_only_marks(planned)]
    yield from _note_about(mark_changes, "only the sensitive marks change, not the values")

    tainted = [planned for planned in changes if _is_tainted(planned)]
    yield from _note_about(
        tainted, "replaced because it is tainted, for example after a failed create"
    )

    replaces = [planned for planned in changes if planned.change.op == "replace"]
    for steps, order in _REPLACE_ORDERS.items():
        matching = [planned for planned in replaces if _get_steps(planned) == steps]
        yield from _note_about(matching, order)

    provisioned = [planned for planned in changes if provisioners.list_for(planned)]
    for note in _note_about(provisioned, "runs a provisioner, which can execute commands"):
        yield Note(note, REPEATS_EFFECT)


def describe_failing_checks(plan: Tree) -> Iterator[str]:
    """Yield a note for each failing check, without its message, which may contain values."""
    for check in as_list(plan.get("checks")):
        if get_child(check, "status") in ("fail", "error"):
            name = as_string(get_child(get_child(check, "address"), "to_display"))
            yield f"check `{name}` fails"


def has_empty_state(plan: Tree) -> bool:
    """Check whether the plan starts from an empty state.

    Even then ``prior_state`` is not empty: the plan adds the data sources and outputs it evaluated.
    """
    outputs = as_mapping(plan.get("output_changes")).values()
    has_outputs = any(get_child(output, "actions") != ["create"] for output in outputs)
    has_objects = any(resource.get("mode") == "managed" for resource in prior_resources(plan))
    return not (has_outputs or has_objects or plan.get("resource_drift"))


def _note_about(changes: Sequence[PlannedChange], remark: str) -> Iterator[str]:
    """Yield one note for all of ``changes``, if there are any."""
    if changes:
        addresses = [planned.change.address for planned in changes]
        yield f"{join_names(addresses, _MAX_NAMES)}: {remark}"


def _is_tainted(planned: PlannedChange) -> bool:
    return planned.entry.get("action_reason") == "replace_because_tainted"


def _get_steps(planned: PlannedChange) -> tuple[str, ...]:
    return tuple(planned.entry["change"]["actions"])


def _changes_only_marks(planned: PlannedChange) -> bool:
    """Check for an update that changes no value, but only which values are sensitive."""
    if planned.change.op != "update":
        return False
    if planned.paths:
        return all(changed.only_mark_changes for changed in planned.paths)

    change = planned.entry["change"]
    if planned.change.type != "output" or change.get("after_unknown"):
        return False
    return canonical_string(change.get("before")) == canonical_string(change.get("after"))
