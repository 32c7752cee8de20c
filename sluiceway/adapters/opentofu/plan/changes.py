"""Turns a plan into the changes of a row: those of objects, outputs and Terraform actions."""

from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field, replace
from typing import Any

from sluiceway.adapters.errors import UnknownStep, UnreadableOutput
from sluiceway.adapters.json_trees import (
    Tree,
    as_mapping,
    as_string,
    canonical_string,
    contains_true,
    get_child,
)
from sluiceway.adapters.opentofu.plan.attributes import (
    ChangedPath,
    Sides,
    find_changed_paths,
    find_replace_paths,
)
from sluiceway.adapters.opentofu.plan.edits import build_edits
from sluiceway.adapters.opentofu.plan.secrets import ObjectSecrets, PlanSecrets
from sluiceway.model.changes import Change, Op, ShownValue, Tracking
from sluiceway.model.order import sorted_unique
from sluiceway.model.paths import Path, write_path
from sluiceway.model.show_values import to_shown_value
from sluiceway.model.trees import MISSING

_OP_BY_STEPS: dict[tuple[str, ...], Op] = {
    ("no-op",): "none",
    ("create",): "create",
    ("update",): "update",
    ("delete",): "delete",
    ("delete", "create"): "replace",
    ("create", "delete"): "replace",
    ("forget",): "none",
    ("forget", "create"): "create",
    ("create", "forget"): "create",
}


@dataclass(frozen=True, slots=True)
class PlannedChange:
    """A change of the row, together with the plan's data about it."""

    change: Change
    sealed_values: str = field(repr=False)
    """The values that an approval covers. This string is hashed, so its format must not change."""
    entry: Tree = field(default_factory=dict, repr=False)
    """The plan's entry for an object. An output has only the key ``change``, an action nothing."""
    paths: tuple[ChangedPath, ...] = ()
    invocation: Tree = field(default_factory=dict, repr=False)
    """The arguments of an action, in the form of an object's ``change``."""

    @property
    def is_object(self) -> bool:
        return "type" in self.entry

    @property
    def is_output(self) -> bool:
        return bool(self.entry) and not self.is_object

    @property
    def is_action(self) -> bool:
        return not self.entry


def read_changes(
    plan: Tree, secrets: PlanSecrets, may_show: Callable[[str], bool]
) -> list[PlannedChange]:
    """Return all that applying ``plan`` does. ``may_show`` allows showing the value at a path."""
    entries = managed_entries(plan, "resource_changes")
    object_changes = [_read_object_change(entry, secrets, may_show) for entry in entries]
    changes = [planned for planned in object_changes if planned is not None]
    changes += _read_output_changes(plan)
    changes += _read_action_invocations(plan)
    return changes


def managed_entries(plan: Tree, list_name: str) -> Iterator[Tree]:
    """Yield the entries of a list that are about objects, not data sources or ephemeral values."""
    for entry in _get_entries(plan, list_name):
        if not all(as_string(entry.get(key)) for key in ("address", "type", "mode")):
            raise UnreadableOutput(list_name, "an address, a type and a mode in each entry")
        if entry["mode"] == "managed":
            yield entry
        elif entry["mode"] not in ("data", "ephemeral"):
            raise UnknownStep(entry["address"], read_steps(entry.get("change"), entry["address"]))


def _get_entries(plan: Tree, list_name: str) -> list[Tree]:
    entries = plan.get(list_name)
    if entries is None:
        return []
    if not isinstance(entries, list) or not all(isinstance(entry, dict) for entry in entries):
        raise UnreadableOutput(list_name, "a list of objects")
    return entries


def read_steps(change: Any, address: str) -> tuple[str, ...]:
    """Return the ``actions`` of a change, such as ``("delete", "create")``."""
    steps = get_child(change, "actions")
    if not isinstance(steps, list) or not all(type(step) is str for step in steps):
        raise UnreadableOutput(address, "a list of actions")
    return tuple(steps)


# Objects


def _read_object_change(
    entry: Tree, secrets: PlanSecrets, may_show: Callable[[str], bool]
) -> PlannedChange | None:
    steps = read_steps(entry.get("change"), entry["address"])
    if steps not in _OP_BY_STEPS:
        raise UnknownStep(entry["address"], steps)
    op = _OP_BY_STEPS[steps]
    tracking = _read_tracking(entry, steps)
    if op == "none" and tracking is None:
        return None

    change = build_change(entry, op, tracking)
    if op not in ("update", "replace"):
        return PlannedChange(change, _serialise_sealed_values(entry, op, ()), entry)

    object_secrets = secrets.for_object(entry["change"])
    sides = Sides.from_change(entry["change"])
    paths = tuple(changed for changed in find_changed_paths(sides, object_secrets) if changed.path)
    keys = [write_path(changed.path) for changed in paths]
    shown_values = [_get_shown_value(changed, object_secrets, may_show) for changed in paths]
    values = tuple(filter(None, shown_values))
    replace_keys = _find_replace_keys(entry, paths, object_secrets) if op == "replace" else ()

    change = replace(
        change,
        changed_keys=sorted_unique((*keys, *replace_keys)),
        replace_keys=replace_keys,
        values=values,
        edits=build_edits(sides, paths, object_secrets, values),
    )
    return PlannedChange(change, _serialise_sealed_values(entry, op, paths), entry, paths)


def _read_tracking(entry: Tree, steps: tuple[str, ...]) -> Tracking | None:
    if "forget" in steps:
        return "forget"
    if entry["change"].get("importing") is not None:
        return "import"
    if as_string(entry.get("previous_address")) not in ("", entry["address"]):
        return "move"
    return None


def build_change(entry: Tree, op: Op, tracking: Tracking | None = None) -> Change:
    """Return a change with the address, type and name of an entry, and no paths yet."""
    address = entry["address"]
    if entry.get("deposed"):
        address += f" deposed {as_string(entry['deposed'])}"

    # The name is the address without the type. Splitting at dots would break instance keys.
    module = as_string(entry.get("module_address"))
    module_prefix = f"{module}." if module else ""
    type_prefix = f"{module_prefix}{entry['type']}."
    name = address
    if address.startswith(type_prefix):
        name = module_prefix + address.removeprefix(type_prefix)

    previous = as_string(entry.get("previous_address")) if tracking == "move" else None
    return Change(address, entry["type"], name, op, tracking=tracking, previous_address=previous)


def _get_shown_value(
    changed: ChangedPath, secrets: ObjectSecrets, may_show: Callable[[str], bool]
) -> ShownValue | None:
    key = write_path(changed.path)
    if not may_show(key) or changed.ends_at_secret or not changed.is_known:
        return None

    before, after = changed.sides.before, changed.sides.after
    if secrets.is_secret_value(before) or secrets.is_secret_value(after):
        return None
    return to_shown_value(
        key, MISSING if before is None else before, MISSING if after is None else after
    )


def _find_replace_keys(
    entry: Tree, paths: tuple[ChangedPath, ...], secrets: ObjectSecrets
) -> tuple[str, ...]:
    """Return the changed paths that force a replace.

    If no changed path is at or below one of the plan's ``replace_paths``, that one is used itself.
    """
    forcing_paths = set(find_replace_paths(entry["change"], secrets))
    unmatched = set(forcing_paths)
    replace_paths: list[Path] = []
    for changed in paths:
        if matched := forcing_paths.intersection([*list_parents(changed.path), changed.path]):
            replace_paths.append(changed.path)
            unmatched -= matched
    return sorted_unique(write_path(path) for path in (*replace_paths, *unmatched))


def list_parents(path: Path) -> list[Path]:
    """Return the non-empty paths above ``path``, shortest first."""
    return [path[:length] for length in range(1, len(path))]


def _serialise_sealed_values(entry: Tree, op: Op, paths: tuple[ChangedPath, ...]) -> str:
    change = entry["change"]
    sides = Sides.from_change(change)
    values: list[Any] = [
        entry.get("provider_name"),
        # The actions show in which order a replace happens.
        change["actions"],
        get_child(change.get("importing"), "id"),
        get_child(change.get("importing"), "identity"),
    ]

    if op in ("create", "replace"):
        # Unset attributes are left out, because another version of the provider may lack them.
        after = as_mapping(sides.after)
        values.append({name: value for name, value in after.items() if value is not None})
        values.append(_normalise_marks(sides.after_unknown))
        values.append(_normalise_marks(sides.after_sensitive))
    if op in ("delete", "replace") or "forget" in change["actions"]:
        # The approval is for this object, not for a later one with the same address.
        values.append(get_child(sides.before, "id"))
    if op == "update":
        # The other attributes are only what the refresh read, and the update leaves them alone.
        values += sorted(_serialise_new_value(changed) for changed in paths)
    return canonical_string(values, keep_null=True)


def _serialise_new_value(changed: ChangedPath) -> str:
    unknown = _normalise_marks(changed.sides.after_unknown)
    sensitive = _normalise_marks(changed.sides.after_sensitive)
    return canonical_string([changed.path, changed.sides.after, unknown, sensitive], keep_null=True)


def _normalise_marks(marks: Any) -> Any:
    """Remove the subtrees that have no ``true``, which each tool writes in its own way."""
    if isinstance(marks, dict):
        children = {key: _normalise_marks(child) for key, child in marks.items()}
        return {key: child for key, child in children.items() if child} or None
    if isinstance(marks, list):
        return [_normalise_marks(child) for child in marks] if contains_true(marks) else None
    return marks or None


# Outputs and actions


def _read_output_changes(plan: Tree) -> Iterator[PlannedChange]:
    outputs = plan.get("output_changes")
    if outputs is not None and not isinstance(outputs, dict):
        raise UnreadableOutput("output_changes", "an object")

    for name, change in as_mapping(outputs).items():
        address = f"output.{name}"
        steps = read_steps(change, address)
        if steps not in _OP_BY_STEPS or "forget" in steps:
            raise UnknownStep(address, steps)
        op = _OP_BY_STEPS[steps]
        if op == "none":
            continue

        sides = Sides.from_change(change)
        values = [sides.after, _normalise_marks(sides.after_unknown), sides.after_sensitive is True]
        sealed = canonical_string(values, keep_null=True)
        yield PlannedChange(Change(address, "output", name, op), sealed, {"change": change})


def _read_action_invocations(plan: Tree) -> Iterator[PlannedChange]:
    """Yield Terraform's actions. They call other systems, so each invocation counts as a change."""
    entries = _get_entries(plan, "action_invocations")
    descriptions = [_describe_invocation(entry) for entry in entries]
    counts = Counter(descriptions)

    for entry, description in zip(entries, descriptions, strict=True):
        address = description
        if counts[description] > 1:
            trigger = entry.get("lifecycle_action_trigger")
            block_index = as_string(get_child(trigger, "action_trigger_block_index")) or "0"
            list_index = as_string(get_child(trigger, "actions_list_index")) or "0"
            address = f"{description} {block_index} {list_index}"

        name = address.replace(f"action.{entry['type']}.", "", 1)
        values = [entry.get("config_values"), _normalise_marks(entry.get("config_unknown"))]
        change = Change(address, f"action {entry['type']}", name, "create")
        invocation = {
            "after": entry.get("config_values"),
            "after_unknown": entry.get("config_unknown"),
            "after_sensitive": entry.get("config_sensitive"),
        }
        yield PlannedChange(change, canonical_string(values), invocation=invocation)


def _describe_invocation(entry: Tree) -> str:
    address = as_string(entry.get("address"))
    if not address or not as_string(entry.get("type")):
        raise UnreadableOutput("action_invocations", "an address and a type in each entry")

    trigger = as_mapping(entry.get("lifecycle_action_trigger"))
    if not trigger:
        return address
    resource = as_string(trigger.get("triggering_resource_address"))
    event = as_string(trigger.get("action_trigger_event"))
    return f"{address} for {resource} {event}"
