"""What a row says of a plan besides its changes."""

import re
from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from sluiceway.adapters.json_trees import Tree, canonical, child, items, mapping, text
from sluiceway.adapters.opentofu.plan.changes import Planned
from sluiceway.adapters.opentofu.plan.secrets import prior_resources
from sluiceway.model.text import listed

_MOST = 3
INSTANCE_KEY = re.compile(r'\[(?:"(?:[^"\\]|\\.)*+"|[0-9]++)\]')


def notes(plan: Tree, changes: Sequence[Planned], workspace: str) -> Iterator[str]:
    """Yield the notes. None holds a value: the message of a check does, so it is left out."""
    for check in items(plan.get("checks")):
        if child(check, "status") in ("fail", "error"):
            yield f"check `{text(child(child(check, 'address'), 'to_display'))}` fails"
    if changes and all(it.change.op == "create" for it in changes) and is_first(plan):
        yield f"workspace `{workspace}` holds nothing yet"
    yield from about((it for it in changes if _only_marks(it)), "only what is secret changes")
    tainted = (it for it in changes if it.entry.get("action_reason") == "replace_because_tainted")
    yield from about(tainted, "replaced because it is tainted, as after a create that failed half-way")
    running = provisioners(plan)
    yield from about((it for it in changes if provisioners_of(it, running)), "runs commands of its own (a provisioner)")


def about(changes: Iterable[Planned], what: str) -> Iterator[str]:
    """Yield one note for all of ``changes``, if there are any."""
    if addresses := [it.change.address for it in changes]:
        yield f"{listed(addresses, _MOST)}: {what}"


def is_first(plan: Tree) -> bool:
    """Tell whether the state is empty. ``prior_state`` also holds the data and outputs that the plan itself found."""
    has_outputs = any(child(it, "actions") != ["create"] for it in mapping(plan.get("output_changes")).values())
    has_objects = any(it.get("mode") == "managed" for it in prior_resources(plan))
    return not (has_outputs or has_objects or plan.get("resource_drift"))


def _only_marks(it: Planned) -> bool:
    if it.change.op != "update":
        return False
    change = it.entry["change"]
    if it.change.type == "output" and not it.paths:
        return not change.get("after_unknown") and canonical(change.get("before")) == canonical(change.get("after"))
    return bool(it.paths) and all(path.only_mark for path in it.paths)


def provisioners(plan: Tree) -> dict[str, Any]:
    """Return the provisioners of the code, by the address of their resource without instance keys."""
    found = {}
    modules = [("", child(plan.get("configuration"), "root_module"))]
    while modules:
        above, module = modules.pop()
        for resource in items(child(module, "resources")):
            if stated := child(resource, "provisioners"):
                found[above + text(resource.get("address"))] = stated
        calls = mapping(child(module, "module_calls"))
        modules += [(f"{above}module.{name}.", child(call, "module")) for name, call in calls.items()]
    return found


def provisioners_of(it: Planned, stated: dict[str, Any]) -> Any:
    """Return the provisioners that a change may run; None where there are none."""
    if not stated or it.change.op not in ("create", "replace", "delete"):
        return None
    return stated.get(INSTANCE_KEY.sub("", text(it.entry.get("address"))))
