"""Finds the drift in a refreshing plan.

The plan's ``resource_drift`` lists every difference between the state and the real objects,
including timestamps and attributes under ``ignore_changes``. A difference counts as drift only if
the plan changes that path again.
"""

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from sluiceway.adapters.errors import UnknownStep
from sluiceway.adapters.json_trees import Tree, canonical_string, get_child
from sluiceway.adapters.opentofu.plan.attributes import (
    ChangedPath,
    Sides,
    cut_at_list,
    find_changed_paths,
)
from sluiceway.adapters.opentofu.plan.changes import (
    PlannedChange,
    build_change,
    list_parents,
    managed_entries,
    read_steps,
)
from sluiceway.adapters.opentofu.plan.edits import build_edits
from sluiceway.adapters.opentofu.plan.shown_sides import SideReader
from sluiceway.adapters.opentofu.plan.unstated import find_unknown_arguments, get_node
from sluiceway.adapters.opentofu.planner import PlanRun
from sluiceway.model.changes import Change
from sluiceway.model.old_values import is_same_old_value
from sluiceway.model.order import sorted_unique
from sluiceway.model.paths import Path, write_path
from sluiceway.model.sides import FieldSides

# The JSON of a plan is loaded with its numbers as strings.
_EMPTY_VALUES: tuple[Any, ...] = (None, "", "0", False, [], {})


def find_drift(run: PlanRun) -> tuple[Change, ...]:
    """Return the objects that were changed outside the code, and that the plan repairs."""
    repairs = {
        planned.change.address: planned
        for planned in run.content.changes
        if planned.change.op in ("create", "update", "replace")
    }

    drift = []
    for entry in managed_entries(run.content.tree, "resource_drift"):
        steps = read_steps(entry.get("change"), entry["address"])
        address = build_change(entry, "update").address
        if address not in repairs or steps == ("no-op",):
            continue

        if steps == ("delete",):
            no_sides = () if run.stack.workplace.wants_values else None
            drift.append(replace(build_change(entry, "delete"), sides=no_sides))
        elif steps != ("update",):
            raise UnknownStep(address, steps)
        elif paths := _find_overwritten_paths(run, entry, repairs[address]):
            sides = _read_repair_sides(run, paths, repairs[address])
            drift.append(replace(_build_update(run, entry, paths), sides=sides))
    return tuple(drift)


def find_drifted_inputs(run: PlanRun) -> tuple[Change, ...]:
    """Return the objects that drifted at an attribute that the code of the plan's changes reads.

    The plan may leave such an object alone, for example because of ``ignore_changes``, and still
    replace the object that reads it.
    """
    changed_nodes = [
        get_node(planned.entry) for planned in run.content.changes if planned.is_object
    ]
    code = run.configuration.find_reachable(changed_nodes)
    read_nodes = {reference.target for reference in code.reads}
    read_names = run.configuration.collect_names(code.nodes)

    drift = []
    for entry in managed_entries(run.content.tree, "resource_drift"):
        if get_node(entry) not in read_nodes:
            continue
        if read_steps(entry.get("change"), entry["address"]) != ("update",):
            continue

        paths = []
        for difference in _find_differences(run, entry):
            is_read = bool(difference.path) and difference.path[0] in read_names
            if is_read and not _is_only_normalised(difference):
                paths.append(difference)
        if paths:
            sides = _read_kept_sides(run, entry, paths)
            drift.append(replace(_build_update(run, entry, paths), sides=sides))
    return tuple(drift)


def refresh_found_differences(run: PlanRun) -> bool:
    """Check whether this refreshing plan can differ from the plain plan."""
    return bool(run.content.tree.get("resource_drift"))


def only_restores_state(run: PlanRun) -> bool:
    """Estimate, without a plain plan, whether the plan only restores what the state has."""
    entries = managed_entries(run.content.tree, "resource_drift")
    drift_by_address = {entry["address"]: entry["change"] for entry in entries}
    return all(
        _restores_state(planned, drift_by_address.get(planned.change.address))
        for planned in run.content.changes
    )


def _find_differences(run: PlanRun, entry: Tree) -> Iterator[ChangedPath]:
    """Yield the paths at which the refresh found another value than the state has."""
    secrets = run.content.secrets.for_object(entry["change"])
    for difference in find_changed_paths(Sides.from_change(entry["change"]), secrets):
        if not difference.only_mark_changes:
            yield difference


def _find_overwritten_paths(run: PlanRun, entry: Tree, repair: PlannedChange) -> list[ChangedPath]:
    """Return the differences of a drift entry that are at, above or below a path of ``repair``."""
    writes = _find_writes(run, repair)
    parents_of_writes = {parent for path in writes for parent in list_parents(path)}

    overwritten: dict[Path, ChangedPath] = {}
    for difference in _find_differences(run, entry):
        path = difference.path
        is_shuffled = is_same_old_value(difference.sides.before, difference.sides.after)
        is_same_content = is_shuffled or _is_only_normalised(difference)
        if is_same_content and not _is_restored(difference, repair, writes):
            continue

        enclosing_write = _find_enclosing_write(path, writes)
        if enclosing_write and enclosing_write.ends_at_secret:
            # Only the code marks this secret, not yet the state. The path must end there anyway.
            overwritten[enclosing_write.path] = enclosing_write
        elif enclosing_write or path in writes or path in parents_of_writes:
            overwritten[path] = difference
    return list(overwritten.values())


def _find_writes(run: PlanRun, repair: PlannedChange) -> dict[Path, ChangedPath]:
    """Return the paths to which a change writes a value.

    Every update makes computed attributes unknown, so an unknown counts only if the code sets it.
    """
    unknown_arguments = find_unknown_arguments(run.configuration, repair.entry)
    writes = {}
    for changed in repair.paths:
        is_written = changed.is_known or changed.path[0] in unknown_arguments
        if is_written and not changed.only_mark_changes:
            writes[changed.path] = changed
    return writes


def _find_enclosing_write(path: Path, writes: Mapping[Path, ChangedPath]) -> ChangedPath | None:
    for parent in list_parents(path):
        if parent in writes:
            return writes[parent]
    return None


def _is_restored(
    difference: ChangedPath, repair: PlannedChange, writes: Mapping[Path, ChangedPath]
) -> bool:
    """Check whether the provider goes back to the old form because it sees a difference.

    A replace writes everything anew, and an update may turn an empty value into null on its way.
    """
    write = writes.get(difference.path)
    if write is None or not write.is_known:
        return False
    if canonical_string(write.sides.after) != canonical_string(difference.sides.before):
        return False
    if repair.change.op == "replace":
        return write_path(write.path) in repair.change.replace_keys
    return not _is_null_against_empty(write) or all(map(_is_null_against_empty, writes.values()))


def _is_null_against_empty(changed: ChangedPath) -> bool:
    return all(value in (None, "", [], {}) for value in changed.sides.values[:2])


def _is_only_normalised(difference: ChangedPath) -> bool:
    """Check whether the provider only reformatted a value, as is common after a create."""
    before, after = difference.sides.before, difference.sides.after
    if before is None or after is None:
        return before in _EMPTY_VALUES and after in _EMPTY_VALUES
    document = _normalise_json(before)
    return document is not None and document == _normalise_json(after)


def _normalise_json(value: Any) -> str | None:
    """Reformat a string that contains a JSON object or list. Return None for any other value."""
    if not isinstance(value, str) or not value.lstrip().startswith(("{", "[")):
        return None
    try:
        return json.dumps(json.loads(value), sort_keys=True)
    except (ValueError, RecursionError):
        return None


def _build_update(run: PlanRun, entry: Tree, paths: Sequence[ChangedPath]) -> Change:
    secrets = run.content.secrets.for_object(entry["change"])
    return replace(
        build_change(entry, "update"),
        changed_keys=sorted_unique(write_path(changed.path) for changed in paths),
        edits=build_edits(Sides.from_change(entry["change"]), paths, secrets),
    )


def _read_repair_sides(
    run: PlanRun, drifted: Sequence[ChangedPath], repair: PlannedChange
) -> tuple[FieldSides, ...] | None:
    """Return the values at the drifted paths as they are now, and as the repair sets them."""
    if not run.stack.workplace.wants_values:
        return None

    drifted_paths = {cut_at_list(changed.path) for changed in drifted}
    parents = {parent for path in drifted_paths for parent in list_parents(path)}
    repaired = []
    for changed in repair.paths:
        path = cut_at_list(changed.path)
        if path in parents or not drifted_paths.isdisjoint([*list_parents(path), path]):
            repaired.append(changed)

    return _open_side_reader(run, repair.entry).read_fields(repaired)


def _read_kept_sides(
    run: PlanRun, entry: Tree, drifted: Sequence[ChangedPath]
) -> tuple[FieldSides, ...] | None:
    """Return the values at drifted paths that the plan leaves as they are."""
    if not run.stack.workplace.wants_values:
        return None
    fields = _open_side_reader(run, entry).read_fields(drifted)
    return tuple(replace(field, before=field.after) for field in fields)


def _open_side_reader(run: PlanRun, entry: Tree) -> SideReader:
    secrets = run.content.secrets.for_object(entry["change"])
    blocks = run.configuration.blocks(get_node(entry))
    return SideReader(Sides.from_change(entry["change"]), secrets, blocks)


def _restores_state(planned: PlannedChange, drift: Tree | None) -> bool:
    if planned.is_action:
        return True
    if planned.is_output:
        return planned.change.op == "update"
    if planned.change.tracking is not None or planned.change.op == "delete":
        return False
    if planned.change.op == "create":
        return drift is not None

    stored_object = (drift or planned.entry["change"]).get("before")
    for changed in planned.paths:
        if not changed.is_known:
            continue
        stored_value = stored_object
        for key in changed.path:
            stored_value = get_child(stored_value, key)
        if canonical_string(stored_value) != canonical_string(changed.sides.after):
            return False
    return True
