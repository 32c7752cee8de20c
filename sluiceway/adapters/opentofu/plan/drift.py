"""Drift: what was changed outside the code, and the refreshing plan changes again."""

import json
from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import Any

from sluiceway.adapters.errors import UnknownStep
from sluiceway.adapters.json_trees import Tree, canonical_string, get_child
from sluiceway.adapters.opentofu.plan.attributes import Changed, Sides, changed
from sluiceway.adapters.opentofu.plan.changes import Planned, edit, managed, named, steps_of
from sluiceway.adapters.opentofu.plan.unstated import node_of, unknown_arguments
from sluiceway.adapters.opentofu.planner import PlanRun
from sluiceway.model.changes import Change
from sluiceway.model.order import natural_key, sorted_unique
from sluiceway.model.paths import Path


def drifted(run: PlanRun) -> tuple[Change, ...]:
    """Return the objects that a refreshing plan finds gone, or changes at a path where they drifted."""
    return tuple(_drifted(run))


def _drifted(run: PlanRun) -> Iterator[Change]:
    reading = run.reading
    repairs = {
        planned.change.address: planned
        for planned in reading.changes
        if planned.change.op in ("create", "update", "replace")
    }
    for entry in managed(reading.tree, "resource_drift"):
        steps, change = steps_of(entry.get("change"), entry["address"]), named(entry, "update")
        if change.address not in repairs or steps == ("no-op",):
            continue
        if steps == ("delete",):
            yield named(entry, "delete")
            continue
        if steps != ("update",):
            raise UnknownStep(change.address, steps)
        repair = repairs[change.address]
        differences = changed(Sides.of(entry["change"]), reading.secrets.of(entry["change"]))
        paths = _changed_again(
            differences, repair, unknown_arguments(run.configuration, repair.entry)
        )
        if paths:
            yield _at_paths(change, paths)


def _at_paths(change: Change, paths: Iterable[Changed]) -> Change:
    edits = sorted(map(edit, paths), key=lambda line: natural_key(line.path))
    return replace(
        change, changed_keys=sorted_unique(line.path for line in edits), edits=tuple(edits)
    )


def drifted_inputs(run: PlanRun) -> tuple[Change, ...]:
    """Return the objects that drifted at an attribute which the code of the plan's changes reads.

    The plan may leave them as they are, because of ``ignore_changes`` for example, and still replace what reads them.
    """
    reading, configuration = run.reading, run.configuration
    reach = configuration.find_reachable(
        node_of(planned.entry) for planned in reading.changes if planned.is_object
    )
    targets, names = {read.target for read in reach.reads}, configuration.collect_names(reach.nodes)
    changes = []
    for entry in managed(reading.tree, "resource_drift"):
        if node_of(entry) in targets and steps_of(entry.get("change"), entry["address"]) == (
            "update",
        ):
            differences = changed(Sides.of(entry["change"]), reading.secrets.of(entry["change"]))
            read = (
                path
                for path in differences
                if path.path and path.path[0] in names and not path.only_mark
            )
            if paths := [path for path in read if not _is_respelled(path, None)]:
                changes.append(_at_paths(named(entry, "update"), paths))
    return tuple(changes)


def _changed_again(
    differences: Iterable[Changed], repair: Planned, unknown: set[str]
) -> list[Changed]:
    """Return the differences at which the repair writes. Each update makes computed attributes unknown: not those."""
    written = {
        path.path: path
        for path in repair.paths
        if (path.known or path.path[0] in unknown) and not path.only_mark
    }
    above = {path[:end] for path in written for end in range(1, len(path))}
    drift: dict[Path, Changed] = {}
    for difference in differences:
        path = difference.path
        if difference.only_mark or _is_respelled(difference, written.get(path)):
            continue
        # The repair's path ends sooner if only the code marks a secret; then the drift's has to end there too.
        outer = next(
            (written[path[:end]] for end in range(1, len(path)) if path[:end] in written), None
        )
        if outer or path in written or path in above:
            shown = outer if outer is not None and outer.closed else difference
            drift[shown.path] = shown
    return list(drift.values())


def _is_respelled(difference: Changed, written: Changed | None) -> bool:
    """Tell whether the refresh only wrote the same value in another way, as providers do after a create."""
    before, after = difference.sides.before, difference.sides.after
    if (
        written is not None
        and written.known
        and canonical_string(written.sides.after) == canonical_string(before)
    ):
        return False  # the provider takes the two for different: it puts the old value back
    if before is None or after is None:
        return all(side in (None, "", "0", False, [], {}) for side in (before, after))
    document = _json_document(before)
    return document is not None and document == _json_document(after)


def _json_document(value: Any) -> str | None:
    if not isinstance(value, str) or not value.lstrip().startswith(("{", "[")):
        return None
    try:
        return json.dumps(json.loads(value), sort_keys=True)
    except (ValueError, RecursionError):
        return None


def is_only_a_repair(run: PlanRun) -> bool:
    """Tell whether a refreshing plan does no more than go back to the state, as far as it shows without a plain one."""
    drift = {
        entry["address"]: entry["change"] for entry in managed(run.reading.tree, "resource_drift")
    }
    return all(
        _goes_back(planned, drift.get(planned.change.address)) for planned in run.reading.changes
    )


def _goes_back(planned: Planned, drift: Tree | None) -> bool:
    if not planned.is_object:
        return planned.change.op == "update" or not planned.is_output
    if planned.change.tracking is not None or planned.change.op == "delete":
        return False
    if planned.change.op == "create":
        return drift is not None
    for path in (path for path in planned.paths if path.known):
        stored = (drift or planned.entry["change"]).get("before")
        for key in path.path:
            stored = get_child(stored, key)
        if canonical_string(stored) != canonical_string(path.sides.after):
            return False
    return True
