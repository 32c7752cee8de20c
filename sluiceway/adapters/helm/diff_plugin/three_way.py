"""Finds drift: what the plugin's three-way diff shows and neither its plain diff nor the row explains."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple, TypeVar

from sluiceway.adapters.helm.comparison import comparable, covers, stated
from sluiceway.adapters.helm.diff_plugin.names import placed, resolve
from sluiceway.adapters.helm.diff_plugin.structured import Entry
from sluiceway.adapters.helm.diff_plugin.text import ObjectSides
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.manifests import HOOK, ChartManifest
from sluiceway.adapters.kubernetes import object_changes
from sluiceway.adapters.kubernetes.defaults import is_server_default
from sluiceway.adapters.kubernetes.edits import Edits
from sluiceway.adapters.kubernetes.helm_ownership import MANAGED_BY_PATH
from sluiceway.adapters.kubernetes.ignore_differences.rules import NO_IGNORE_RULES, IgnoreRules
from sluiceway.adapters.kubernetes.objects import LiveObject, as_mapping, is_built_in
from sluiceway.model.changes import Change, sort_changes
from sluiceway.model.order import sort_by_code_unit
from sluiceway.model.paths import Path, is_within, write_path
from sluiceway.model.reasons import unreadable
from sluiceway.model.results import DriftFound, Failure
from sluiceway.model.trees import MISSING, changed_paths, get_at_path

_OF_A_HOOK = {"metadata.annotations", f'metadata.annotations["{HOOK}"]'}

_Printed = TypeVar("_Printed", bound=Entry)


@dataclass(frozen=True, slots=True)
class Diffs:
    """What one drift check read: the plain diff, and the three-way one as entries (``live``) and as whole objects."""

    plain: Sequence[Entry]
    live: Sequence[Entry]
    sides: Sequence[ObjectSides]
    stored: Sequence[ChartManifest] = field(repr=False)
    ignored: IgnoreRules = NO_IGNORE_RULES
    cluster: ClusterState = field(default_factory=ClusterState, repr=False)


class _Shown(NamedTuple):
    """What each of the diffs, and the row, shows of one object."""

    plain: Entry | None
    live: Entry | None
    sides: ObjectSides | None
    of_the_code: Change | None


def drift_in(diffs: Diffs, changes: Sequence[Change]) -> DriftFound | Failure:
    """Return what of the three-way diff is drift: what neither the plain diff nor the row's ``changes`` explain."""
    row = {change.address: change for change in changes}
    known = {*row, *(item.address for item in diffs.stored)}
    plain, live, sides = (
        _by_address(diffs.plain, known),
        _by_address(diffs.live, known),
        _by_address(diffs.sides, known),
    )
    shown = {
        it: _Shown(plain.get(it), live.get(it), sides.get(it), row.get(it))
        for it in (*live, *sides)
    }
    odd = next(
        (
            address
            for address, it in live.items()
            if it.change == "REMOVE" and not _goes(shown[address])
        ),
        None,
    )
    if odd is not None:
        return Failure(
            unreadable(f"the three-way diff: {odd}", "a removal that the plain diff shows too")
        )
    moving = [address for address, change in row.items() if "apiVersion" in change.changed_keys]
    found = (_drifted(diffs, address, it) for address, it in shown.items() if address not in moving)
    note = (
        "what changed outside the code can't be told where the code changes the apiVersion: helm's diff plugin "
        f"does not look at the object as it is in the cluster ({', '.join(sort_by_code_unit(moving))})"
    )
    return DriftFound(
        sort_changes([change for change in found if change]), (note,) if moving else ()
    )


def _by_address(printed: Iterable[_Printed], known: Collection[str]) -> dict[str, _Printed]:
    """Return what the plugin printed, under the addresses that the row and the release have."""
    return {
        it.address: it for it in (replace(it, object=placed(it.object, known)) for it in printed)
    }


def _goes(shown: _Shown) -> bool:
    """Tell whether the code takes an object out of what helm merges: removes it, or makes it a hook."""
    plain, _, _, of_the_code = shown
    if plain is None or plain.change == "ADD":
        return False
    keys = {write_path(resolve(it.path, it.field, {}, {})) for it in plain.fields}
    keys.update(of_the_code.changed_keys if of_the_code is not None else ())
    return plain.change == "REMOVE" or not _OF_A_HOOK.isdisjoint(keys)


def _drifted(diffs: Diffs, address: str, shown: _Shown) -> Change | None:
    """Return the drift of one object, or None."""
    plain, live, sides, of_the_code = shown
    if (plain and plain.change == "ADD") or (of_the_code and of_the_code.op != "update"):
        return None  # what the code makes or takes away has no drift
    stored = [item for item in diffs.stored if item.address == address]
    if stored and all(item.hook for item in stored):
        return None  # a hook is made anew by every deploy, and may be gone in between
    if live and live.change == "ADD":
        # else its name is one that this render drew
        return object_changes.delete_change(live.object) if stored else None
    seen = sides or live
    if seen is None or (live and live.change == "REMOVE"):
        return None
    tree, ignored = comparable(stored[-1] if stored else None), diffs.ignored.paths_for(seen.object)
    if ignored and of_the_code is None:
        plain = None  # it shows only ignored fields, and explains nothing
    paths = [
        path
        for path in _paths(live, sides, tree)
        if not any(
            ignored.covers(path, side)
            for side in ((sides.before, sides.after) if sides else (tree,))
        )
        and not _follows(path, sides, tree)
        and not _is_set_by_helm(path, sides)
        and not _explained(path, seen.object, plain, sides, of_the_code)
    ]
    if not paths:
        return None
    change = object_changes.update_change(seen.object, {}, paths, lambda _path: False)
    if sides is None or sides.before is None or sides.after is None:
        return change
    there = (diffs.cluster.get(stored[-1].ref) if stored else None) or seen.object
    return replace(
        change,
        edits=Edits(there, stated(sides.before), stated(sides.after)).at_keys(
            change.changed_keys, "both"
        ),
    )


def _paths(live: Entry | None, sides: ObjectSides | None, stored: Mapping[str, Any]) -> list[Path]:
    """Return the paths that the three-way diff changes, from both of its forms; ``stored`` is the release's object."""
    if sides is None or sides.before is None or sides.after is None:
        return (
            [resolve(it.path, it.field, {}, {}) for it in live.fields] if live is not None else []
        )
    before, after = (stated(_unset(side, stored)) for side in (sides.before, sides.after))
    differing = list(changed_paths(before, after))
    printed = (
        [resolve(it.path, it.field, before, after) for it in live.fields]
        if live is not None
        else []
    )
    told = [path for path in printed if any(path == found[: len(path)] for found in differing)]
    return [*told, *(path for path in differing if not covers(told, path))]


def _follows(path: Path, sides: ObjectSides | None, stored: Mapping[str, Any]) -> bool:
    """Tell whether the API server changes a field along with another one: a counter, the defaults of a new type."""
    if (
        sides is None
        or not is_built_in(sides.object.group)
        or get_at_path(stored, path) is not MISSING
    ):
        return False
    if path[-1] != "nodePort" and any(isinstance(step, int) for step in path):
        return False  # a deploy may write the list as a whole, over what somebody added
    having = [
        side
        for side in (sides.before, sides.after)
        if get_at_path(side, path) not in (MISSING, {}, [])
    ]
    return bool(having) and all(is_server_default(side, path) for side in having)


def _is_set_by_helm(path: Path, sides: ObjectSides | None) -> bool:
    """Tell whether the path is helm's own label, intact. Every deploy overrides the chart there."""
    live = sides.before if sides else None
    return path == MANAGED_BY_PATH and get_at_path(live, path) == "Helm"


def _unset(live: Any, stored: Any) -> Any:
    """Return a side without the empty texts that an API server made of nulls.

    The plugin takes a null for a field to remove. Helm 4 applies it, which leaves the empty text.
    """
    if not isinstance(live, dict) or not isinstance(stored, Mapping):
        return live
    left = {
        key: _unset(node, stored.get(key))
        for key, node in live.items()
        if not _is_null(node, stored, key)
    }
    return {
        key: node
        for key, node in left.items()
        if node != {} or None not in as_mapping(stored.get(key)).values()
    }


def _is_null(live: Any, stored: Mapping[str, Any], key: str) -> bool:
    return live == "" and key in stored and stored[key] is None


def _explained(
    path: Path,
    live: LiveObject,
    plain: Entry | None,
    sides: ObjectSides | None,
    of_the_code: Change | None,
) -> bool:
    """Tell whether the code changes the path too: the deploy sets it to the code's value either way."""
    before, after = (sides.before or {}, sides.after or {}) if sides is not None else ({}, {})
    if plain is not None and covers(
        [resolve(it.path, it.field, before, after) for it in plain.fields], path
    ):
        return True
    if of_the_code is None or (live.is_secret and plain is not None):
        return False
    return is_within(write_path(path), of_the_code.changed_keys)
