"""Finds drift: what the three-way diff shows, and neither the plain diff nor the row explains.

The three-way diff is read in both formats. The structured one has the paths that are hashed. The
text format has whole objects. They reveal the changes that the structured format misses, and
resolve its ambiguous paths.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.helm.comparison import comparable_tree, covers, drop_nulls
from sluiceway.adapters.helm.diff_plugin.names import match_known_scope, resolve_path
from sluiceway.adapters.helm.diff_plugin.structured import AnyEntry, Entry
from sluiceway.adapters.helm.diff_plugin.text import ObjectSides
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.manifests import HOOK_ANNOTATION, ChartManifest
from sluiceway.adapters.kubernetes import object_changes
from sluiceway.adapters.kubernetes.defaults import is_server_default
from sluiceway.adapters.kubernetes.edits import Edits, show_nothing
from sluiceway.adapters.kubernetes.helm_ownership import MANAGED_BY_PATH
from sluiceway.adapters.kubernetes.ignore_differences.rules import NO_IGNORE_RULES, IgnoreRules
from sluiceway.adapters.kubernetes.objects import LiveObject, as_mapping, is_built_in
from sluiceway.model.changes import Change, sort_changes
from sluiceway.model.order import sort_by_code_unit
from sluiceway.model.paths import Path, is_within, write_path
from sluiceway.model.results import DriftFound
from sluiceway.model.trees import MISSING, changed_paths, get_at_path

_HOOK_ANNOTATION_KEYS = {"metadata.annotations", f'metadata.annotations["{HOOK_ANNOTATION}"]'}


@dataclass(frozen=True, slots=True)
class PluginDiffs:
    """The three diffs of a drift check, and what is needed to interpret them."""

    plain: Sequence[Entry]
    three_way: Sequence[Entry]
    sides: Sequence[ObjectSides]
    """The three-way diff in the text format."""
    stored: Sequence[ChartManifest] = field(repr=False)
    ignored: IgnoreRules = NO_IGNORE_RULES
    live: ClusterState = field(default_factory=ClusterState, repr=False)
    with_sides: bool = False


class _Evidence(NamedTuple):
    """What each diff and the row show about one object."""

    plain: Entry | None
    three_way: Entry | None
    sides: ObjectSides | None
    code_change: Change | None


def find_drift(diffs: PluginDiffs, code_changes: Sequence[Change]) -> DriftFound:
    row = {change.address: change for change in code_changes}
    known_addresses = {*row, *(manifest.address for manifest in diffs.stored)}
    plain = _index_by_address(diffs.plain, known_addresses)
    three_way = _index_by_address(diffs.three_way, known_addresses)
    sides = _index_by_address(diffs.sides, known_addresses)

    # If the apiVersion changes, the plugin uses the stored object in place of the live one.
    unchecked = [address for address, change in row.items() if "apiVersion" in change.changed_keys]

    drift = []
    for address in dict.fromkeys([*three_way, *sides]):
        evidence = _Evidence(
            plain.get(address), three_way.get(address), sides.get(address), row.get(address)
        )
        if evidence.three_way and evidence.three_way.change == "REMOVE":
            _check_removal_is_explained(address, evidence)
        elif address not in unchecked and (change := _find_object_drift(diffs, address, evidence)):
            drift.append(change)

    notes = []
    if unchecked:
        notes.append(
            "objects whose apiVersion the code changes are not checked for drift, because helm's "
            "diff plugin does not read them from the cluster "
            f"({', '.join(sort_by_code_unit(unchecked))})"
        )
    return DriftFound(sort_changes(drift), tuple(notes))


def _index_by_address(
    entries: Iterable[AnyEntry], known_addresses: Collection[str]
) -> dict[str, AnyEntry]:
    indexed = {}
    for entry in entries:
        obj = match_known_scope(entry.object, known_addresses)
        indexed[obj.address] = replace(entry, object=obj)
    return indexed


def _check_removal_is_explained(address: str, evidence: _Evidence) -> None:
    """Fail unless the code removes the object, or makes it a hook, which this diff leaves out."""
    plain = evidence.plain
    if plain and plain.change == "REMOVE":
        return
    if plain and plain.change == "MODIFY":
        keys = set(map(write_path, _resolve_paths(plain, {}, {})))
        if evidence.code_change:
            keys.update(evidence.code_change.changed_keys)
        if keys & _HOOK_ANNOTATION_KEYS:
            return
    raise UnreadableOutput(
        f"the three-way diff: {address}", "a removal that the plain diff shows too"
    )


def _find_object_drift(diffs: PluginDiffs, address: str, evidence: _Evidence) -> Change | None:
    plain, three_way, sides, code_change = evidence
    # An object that the code creates or removes has no drift.
    if (plain and plain.change == "ADD") or (code_change and code_change.op != "update"):
        return None

    # Every deploy recreates a hook, and it may be gone in between.
    stored = [manifest for manifest in diffs.stored if manifest.address == address]
    if stored and all(manifest.is_hook for manifest in stored):
        return None

    # If the diff adds a stored object, it was deleted or has expired. Any other has a random name.
    if three_way and three_way.change == "ADD":
        was_deleted = stored and not any(manifest.object.deletes_itself for manifest in stored)
        return object_changes.delete_change(three_way.object) if was_deleted else None

    entry = sides or three_way
    if entry is None:
        return None
    stored_manifest = stored[-1] if stored else None
    paths = _find_drifted_paths(diffs, entry.object, comparable_tree(stored_manifest), evidence)
    if not paths:
        return None

    change = object_changes.update_change(entry.object, {}, paths, show_nothing)
    if sides is None or sides.before is None or sides.after is None:
        return change
    live_object = diffs.live.get(stored_manifest.ref) if stored_manifest else None
    edits = Edits(live_object or entry.object, drop_nulls(sides.before), drop_nulls(sides.after))
    if diffs.with_sides:
        change = replace(change, sides=edits.sides_at_keys(change.changed_keys, "both"))
    return replace(change, edits=edits.at_keys(change.changed_keys, "both"))


def _find_drifted_paths(
    diffs: PluginDiffs, obj: LiveObject, stored: Mapping[str, Any], evidence: _Evidence
) -> list[Path]:
    sides = evidence.sides
    ignored_paths = diffs.ignored.paths_for(obj)
    trees = (sides.before, sides.after) if sides else (stored,)
    if ignored_paths and evidence.code_change is None:
        # The plain diff then shows only ignored fields, and explains nothing.
        evidence = evidence._replace(plain=None)

    paths = []
    for path in _list_three_way_paths(evidence, stored):
        if any(ignored_paths.covers(path, tree) for tree in trees):
            continue
        if sides and (_is_side_effect(path, sides, stored) or _is_intact_helm_label(path, sides)):
            continue
        if not _is_changed_by_code(path, obj, evidence):
            paths.append(path)
    return paths


def _list_three_way_paths(evidence: _Evidence, stored: Mapping[str, Any]) -> list[Path]:
    """Combine the paths from both formats of the three-way diff."""
    sides = evidence.sides
    if sides is None or sides.before is None or sides.after is None:
        return _resolve_paths(evidence.three_way, {}, {})

    before = drop_nulls(_drop_nulled_strings(sides.before, stored))
    after = drop_nulls(_drop_nulled_strings(sides.after, stored))
    differing = list(changed_paths(before, after))
    confirmed = [
        path
        for path in _resolve_paths(evidence.three_way, before, after)
        if any(covers([path], leaf) for leaf in differing)
    ]
    return confirmed + [path for path in differing if not covers(confirmed, path)]


def _resolve_paths(entry: Entry | None, before: Any, after: Any) -> list[Path]:
    fields = entry.fields if entry else ()
    return [resolve_path(changed.path, changed.field, before, after) for changed in fields]


def _drop_nulled_strings(node: Any, stored: Any) -> Any:
    """Remove the empty strings that the API server made of the chart's nulls.

    The plugin treats a null as a removal. Helm 4 applies it, which leaves an empty string.
    """
    if not isinstance(node, dict) or not isinstance(stored, Mapping):
        return node

    result = {}
    for key, original in node.items():
        if original == "" and key in stored and stored[key] is None:
            continue
        child = _drop_nulled_strings(original, stored.get(key))
        had_only_nulls = child == {} and None in as_mapping(stored.get(key)).values()
        if not had_only_nulls:
            result[key] = child
    return result


def _is_side_effect(path: Path, sides: ObjectSides, stored: Mapping[str, Any]) -> bool:
    """Check for a field that the API server changes along with another, such as a default."""
    if not is_built_in(sides.object.group) or get_at_path(stored, path) is not MISSING:
        return False
    # A deploy may write a list as a whole, and so overwrite what someone added to an item.
    if path[-1] != "nodePort" and any(isinstance(segment, int) for segment in path):
        return False

    trees = [
        tree
        for tree in (sides.before, sides.after)
        if get_at_path(tree, path) not in (MISSING, {}, [])
    ]
    return bool(trees) and all(is_server_default(tree, path) for tree in trees)


def _is_intact_helm_label(path: Path, sides: ObjectSides) -> bool:
    """Check for helm's own label. Every deploy sets it, whatever value the chart gives it."""
    return path == MANAGED_BY_PATH and get_at_path(sides.before, path) == "Helm"


def _is_changed_by_code(path: Path, obj: LiveObject, evidence: _Evidence) -> bool:
    """Check whether the code changes the path too. The deploy then sets it either way."""
    plain, _, sides, code_change = evidence
    before, after = (sides.before or {}, sides.after or {}) if sides else ({}, {})
    if covers(_resolve_paths(plain, before, after), path):
        return True

    # For a Secret, the row has only `data`, so the plain diff is more precise if there is one.
    if code_change is None or (obj.is_secret and plain is not None):
        return False
    return is_within(write_path(path), code_change.changed_keys)
