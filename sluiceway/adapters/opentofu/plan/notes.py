"""What a row says of a plan besides its changes."""

from collections.abc import Iterable, Iterator, Sequence

from sluiceway.adapters.json_trees import (
    Tree,
    as_list,
    as_mapping,
    as_string,
    canonical_string,
    get_child,
)
from sluiceway.adapters.opentofu.plan.changes import Planned
from sluiceway.adapters.opentofu.plan.secrets import prior_resources
from sluiceway.adapters.opentofu.plan.unstated import Provisioners
from sluiceway.model.text import join_names

_MOST = 3
_REPLACE_ORDERS = {
    ("delete", "create"): "the old object is deleted before the new one is created",
    ("create", "delete"): "the new object is created before the old one is deleted",
}


def notes(
    plan: Tree, changes: Sequence[Planned], workspace: str, provisioners: Provisioners
) -> Iterator[str]:
    """Yield the notes. None holds a value."""
    yield from failing_checks(plan)
    if changes and all(it.change.op == "create" for it in changes) and is_first(plan):
        yield f"workspace `{workspace}` holds nothing yet"
    yield from about((it for it in changes if _only_marks(it)), "only what is secret changes")
    tainted = (it for it in changes if it.entry.get("action_reason") == "replace_because_tainted")
    yield from about(
        tainted, "replaced because it is tainted, as after a create that failed half-way"
    )
    replaces = [planned for planned in changes if planned.change.op == "replace"]
    for steps, order in _REPLACE_ORDERS.items():
        yield from about(
            (planned for planned in replaces if planned.entry["change"]["actions"] == list(steps)),
            order,
        )
    yield from about(
        filter(provisioners.run_for, changes), "runs commands of its own (a provisioner)"
    )


def failing_checks(plan: Tree) -> Iterator[str]:
    """Yield a note for each check that fails. Its message holds values, so it is left out."""
    for check in as_list(plan.get("checks")):
        if get_child(check, "status") in ("fail", "error"):
            yield f"check `{as_string(get_child(get_child(check, 'address'), 'to_display'))}` fails"


def about(changes: Iterable[Planned], what: str) -> Iterator[str]:
    """Yield one note for all of ``changes``, if there are any."""
    if addresses := [it.change.address for it in changes]:
        yield f"{join_names(addresses, _MOST)}: {what}"


def is_first(plan: Tree) -> bool:
    """Tell whether the state is empty. ``prior_state`` also holds the data and outputs that the plan itself found."""
    has_outputs = any(
        get_child(it, "actions") != ["create"]
        for it in as_mapping(plan.get("output_changes")).values()
    )
    has_objects = any(it.get("mode") == "managed" for it in prior_resources(plan))
    return not (has_outputs or has_objects or plan.get("resource_drift"))


def _only_marks(it: Planned) -> bool:
    if it.change.op != "update":
        return False
    change = it.entry["change"]
    if it.change.type == "output" and not it.paths:
        return not change.get("after_unknown") and canonical_string(
            change.get("before")
        ) == canonical_string(change.get("after"))
    return bool(it.paths) and all(path.only_mark for path in it.paths)
