"""The changes of a plan: of objects, of outputs, and Terraform's actions."""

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
from sluiceway.adapters.opentofu.plan.attributes import Changed, Sides, changed, replace_paths
from sluiceway.adapters.opentofu.plan.secrets import ObjectSecrets, Secrets
from sluiceway.model.changes import Change, Edit, EditOp, Op, ShownValue, Tracking
from sluiceway.model.order import natural_key, sorted_unique
from sluiceway.model.paths import Path, write_path
from sluiceway.model.show_values import to_shown_value
from sluiceway.model.trees import MISSING

_STEPS: dict[tuple[str, ...], Op] = {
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
class Planned:
    """A change with what the plan has of it. ``stated`` holds its values, which an approval covers."""

    change: Change
    stated: str = field(repr=False)
    entry: Tree = field(default_factory=dict, repr=False)
    paths: tuple[Changed, ...] = ()

    @property
    def is_object(self) -> bool:
        """Whether it changes an object, and is no output or action."""
        return "type" in self.entry

    @property
    def is_output(self) -> bool:
        """Whether it changes an output of the root module."""
        return bool(self.entry) and not self.is_object


def planned_changes(plan: Tree, secrets: Secrets, shows: Callable[[str], bool]) -> list[Planned]:
    """Return all that applying ``plan`` does. Raises :class:`UnreadableOutput` and :class:`UnknownStep`."""
    objects = (_object(entry, secrets, shows) for entry in managed(plan, "resource_changes"))
    return [*filter(None, objects), *_outputs(plan), *_actions(plan)]


def managed(plan: Tree, key: str) -> Iterator[Tree]:
    """Yield the entries of one of the plan's lists that are about objects: data and ephemeral values are none."""
    for entry in _entries(plan, key):
        if not (
            as_string(entry.get("address"))
            and as_string(entry.get("type"))
            and as_string(entry.get("mode"))
        ):
            raise UnreadableOutput(key, "an address, a type and a mode in each entry")
        if entry["mode"] == "managed":
            yield entry
        elif entry["mode"] not in ("data", "ephemeral"):
            raise UnknownStep(entry["address"], steps_of(entry.get("change"), entry["address"]))


def _entries(plan: Tree, key: str) -> list[Tree]:
    entries = [] if plan.get(key) is None else plan[key]
    if not isinstance(entries, list) or not all(isinstance(entry, dict) for entry in entries):
        raise UnreadableOutput(key, "a list of objects")
    return entries


def steps_of(change: Any, address: str) -> tuple[str, ...]:
    """Return the steps of a change."""
    steps = get_child(change, "actions")
    if not isinstance(steps, list) or not all(type(step) is str for step in steps):
        raise UnreadableOutput(address, "a list of actions")
    return tuple(steps)


def named(entry: Tree, op: Op, tracking: Tracking | None = None) -> Change:
    """Return a change with the address, type and name of an entry. Keys hold dots, so nothing is cut at one."""
    address, kind, module = entry["address"], entry["type"], as_string(entry.get("module_address"))
    address += f" deposed {as_string(entry['deposed'])}" if entry.get("deposed") else ""
    above = f"{module}." if module else ""
    name = (
        above + address.removeprefix(f"{above}{kind}.")
        if address.startswith(f"{above}{kind}.")
        else address
    )
    previous = as_string(entry.get("previous_address")) if tracking == "move" else None
    return Change(address, kind, name, op, tracking=tracking, previous_address=previous)


def _object(entry: Tree, secrets: Secrets, shows: Callable[[str], bool]) -> Planned | None:
    steps = steps_of(entry.get("change"), entry["address"])
    if steps not in _STEPS:
        raise UnknownStep(entry["address"], steps)
    op, tracking = _STEPS[steps], _tracking(entry, steps)
    if op == "none" and tracking is None:
        return None
    change, sides, paths = (
        named(entry, op, tracking),
        Sides.of(entry["change"]),
        tuple[Changed, ...](),
    )
    if op in ("update", "replace"):
        own = secrets.of(entry["change"])
        paths = tuple(it for it in changed(sides, own) if it.path)
        forcing = set(replace_paths(entry["change"], own)) if op == "replace" else set()
        change = _with_keys(
            change, paths, forcing, lambda it, key: _shown(it, key, own) if shows(key) else None
        )
    return Planned(change, _stated(entry, op, paths), entry, paths)


def _tracking(entry: Tree, steps: tuple[str, ...]) -> Tracking | None:
    if "forget" in steps:
        return "forget"
    if entry["change"].get("importing") is not None:
        return "import"
    return (
        "move" if as_string(entry.get("previous_address")) not in ("", entry["address"]) else None
    )


def _with_keys(
    change: Change,
    paths: tuple[Changed, ...],
    forcing: set[Path],
    show: Callable[[Changed, str], ShownValue | None],
) -> Change:
    edits = [edit(it, show(it, write_path(it.path))) for it in paths]
    forced = (
        {it.path: forcing.intersection(with_those_above(it.path)) for it in paths}
        if forcing
        else {}
    )
    # Where no changed key lies at or below a path that forces the replace, the path itself stands for it.
    replaced = [*(path for path, by in forced.items() if by), *forcing.difference(*forced.values())]
    replace_keys = sorted_unique(map(write_path, replaced))
    return replace(
        change,
        changed_keys=sorted_unique((*(it.path for it in edits), *replace_keys)),
        replace_keys=replace_keys,
        values=tuple(value for it in edits for value in it.values),
        edits=tuple(sorted(edits, key=lambda it: natural_key(it.path))),
    )


def with_those_above(path: Path) -> Iterator[Path]:
    """Yield a path and each that it lies below."""
    return (path[:end] for end in range(1, len(path) + 1))


def edit(it: Changed, value: ShownValue | None = None) -> Edit:
    """Return the line of a row for a changed path."""
    key, before, after = write_path(it.path), it.sides.before, it.sides.after
    op: EditOp = (
        "change"
        if not it.known
        else "add"
        if before is None
        else "remove"
        if after is None
        else "change"
    )
    return Edit(op, key, (key,), (value,) if value else ())


def _shown(it: Changed, key: str, secrets: ObjectSecrets) -> ShownValue | None:
    sides = it.sides.before, it.sides.after
    if it.closed or not it.known or any(map(secrets.in_value, sides)):
        return None
    return to_shown_value(key, *(MISSING if side is None else side for side in sides))


def _stated(entry: Tree, op: Op, paths: tuple[Changed, ...]) -> str:
    """Return the values that an approval covers. The rest of an update is what the refresh read, and stays as it is."""
    change, sides = entry["change"], Sides.of(entry["change"])
    # The steps tell the order of a replace.
    values: list[Any] = [entry.get("provider_name"), change["actions"]]
    values += [get_child(change.get("importing"), key) for key in ("id", "identity")]
    if op in ("create", "replace"):
        # Without unset attributes, which another version of the provider may not have.
        attributes = {
            name: value for name, value in as_mapping(sides.after).items() if value is not None
        }
        values += [attributes, _unknowns(sides.unknown), _unknowns(sides.is_marked)]
    if op in ("delete", "replace"):
        # the approval is for this object, not for the next one of its name
        values += [get_child(sides.before, "id")]
    if op == "update":
        values += sorted(canonical_string(_new_side(changed), keep_null=True) for changed in paths)
    return canonical_string(values, keep_null=True)


def _new_side(changed: Changed) -> list[Any]:
    return [
        changed.path,
        changed.sides.after,
        _unknowns(changed.sides.unknown),
        _unknowns(changed.sides.is_marked),
    ]


def _unknowns(node: Any) -> Any:
    """Return a tree of unknowns without the empty parts, which each tool writes in its own way."""
    if isinstance(node, dict):
        return {key: marks for key, inner in node.items() if (marks := _unknowns(inner))} or None
    if isinstance(node, list):
        return list(map(_unknowns, node)) if contains_true(node) else None
    return node or None


def _outputs(plan: Tree) -> Iterator[Planned]:
    outputs = plan.get("output_changes")
    if outputs is not None and not isinstance(outputs, dict):
        raise UnreadableOutput("output_changes", "an object")
    for name, change in as_mapping(outputs).items():
        address = f"output.{name}"
        steps = steps_of(change, address)
        if steps not in _STEPS or "forget" in steps:
            raise UnknownStep(address, steps)
        if _STEPS[steps] != "none":
            sides = Sides.of(change)
            stated = canonical_string(
                [sides.after, _unknowns(sides.unknown), sides.is_marked is True], keep_null=True
            )
            yield Planned(
                Change(address, "output", name, _STEPS[steps]), stated, {"change": change}
            )


def _actions(plan: Tree) -> Iterator[Planned]:
    """Yield Terraform's actions. They call other systems during a deploy, and stand in no list of changes."""
    entries = _entries(plan, "action_invocations")
    addresses = list(map(_invocation, entries))
    times = Counter(addresses)
    for entry, plain in zip(entries, addresses, strict=True):
        trigger = entry.get("lifecycle_action_trigger")
        indexes = (
            as_string(get_child(trigger, key)) or "0"
            for key in ("action_trigger_block_index", "actions_list_index")
        )
        address = " ".join((plain, *indexes)) if times[plain] > 1 else plain
        name = address.replace(f"action.{entry['type']}.", "", 1)
        stated = canonical_string(
            [entry.get("config_values"), _unknowns(entry.get("config_unknown"))]
        )
        yield Planned(Change(address, f"action {entry['type']}", name, "create"), stated)


def _invocation(entry: Tree) -> str:
    if not (as_string(entry.get("address")) and as_string(entry.get("type"))):
        raise UnreadableOutput("action_invocations", "an address and a type in each entry")
    trigger = as_mapping(entry.get("lifecycle_action_trigger"))
    cause = [
        as_string(trigger.get(key))
        for key in ("triggering_resource_address", "action_trigger_event")
    ]
    return " ".join((entry["address"], "for", *cause)) if trigger else str(entry["address"])
