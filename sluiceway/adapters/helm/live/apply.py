"""What helm does to the fields of one live object, following its ``kube/client.go``.

Server-side it applies the manifest, and fails on a field that another manager holds. Client-side it patches: one of
Kubernetes' own kinds with what differs from the live object, a custom one only with what the chart changed.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any

from sluiceway.adapters.helm.comparison import covers
from sluiceway.adapters.helm.manifests import ChartManifest, decoded_secret
from sluiceway.adapters.kubernetes import field_sets
from sluiceway.adapters.kubernetes.defaults import is_server_default
from sluiceway.adapters.kubernetes.field_managers import is_deploy_command
from sluiceway.adapters.kubernetes.helm_ownership import HELM_MANAGER, OWNERSHIP_PATHS
from sluiceway.adapters.kubernetes.ignore_differences.paths import IgnoredPaths
from sluiceway.adapters.kubernetes.list_items import (
    find_namesakes,
    has_duplicate_patch_keys,
    hashable,
)
from sluiceway.adapters.kubernetes.managed_fields import (
    ManagedFieldsEntry,
    Ownership,
    managed_entries,
)
from sluiceway.adapters.kubernetes.manifest_fields import ManifestField, manifest_fields
from sluiceway.adapters.kubernetes.objects import LiveObject, Tree, as_list, as_mapping, is_built_in
from sluiceway.model.paths import Path
from sluiceway.model.trees import MISSING, get_at_path, is_same_tree, leaf_paths

REPLICAS: Path = ("spec", "replicas")

_DATA: Path = ("data",)
_SCALED = frozenset({"Deployment", "ReplicaSet", "ReplicationController", "StatefulSet"})

_HELMS_OWN = frozenset({*OWNERSHIP_PATHS, *(path[:-1] for path in OWNERSHIP_PATHS)})
"""Helm writes its marks there, whatever the chart says."""


@dataclass(frozen=True)
class ObjectApply:
    """One object of the render that is in the cluster. ``before`` is None where the release takes it over.

    ``server_side`` tells how helm applies the release. It costs a command, so it is asked last.
    """

    before: ChartManifest | None
    after: ChartManifest
    live: LiveObject
    server_side: Callable[[], bool] = field(repr=False)
    ignored: IgnoredPaths = field(repr=False)

    @cached_property
    def unequal(self) -> list[ManifestField]:
        """The fields that the cluster does not hold word for word as the chart states them."""
        return [it for it in self._fields if not it.is_equal]

    @cached_property
    def differing(self) -> list[ManifestField]:
        """Those of them that mean something else. A null says something only of what somebody put there."""
        found = [
            it
            for it in self.unequal
            if not it.is_equivalent and (it.manifest_value is not None or it.owners)
        ]
        return [it for it in found if not self._says_nothing(it)]

    @property
    def spared(self) -> list[ManifestField]:
        """The nulls in place of a map or list that an apply passes over, where the diff plugin's patch does not."""
        return [it for it in self.unequal if it.manifest_value is None and self._says_nothing(it)]

    def _says_nothing(self, one: ManifestField) -> bool:
        if (
            one.manifest_value is MISSING
            and isinstance(one.path[-1], str)
            and not one.in_atomic_list
        ):
            return not self.server_side()  # a patch merges every map
        return one.manifest_value is None and one.has_owned_parts and self.server_side()

    @cached_property
    def outside(self) -> list[ManifestField]:
        """The fields that somebody else changed or took away: what helm holds is only how the server has put it."""
        if self.built_in and all(it.owners and not others(it.owners) for it in self.differing):
            return []
        stored = {it.live_path for it in self._stored if it.is_equivalent}
        lacking = {
            _shape(it) for it in self._stored if it.live_value is MISSING and not it.is_equivalent
        }
        found = (
            it
            for it in self.differing
            if (_shape(it) in lacking if it.live_value is MISSING else it.live_path not in stored)
        )
        found = (it for it in found if not self._is_left_over(it) and not self._is_a_default(it))
        return [
            it for it in found if others(it.owners) or not it.owners or self.is_left_by_helm(it)
        ]

    def _is_a_default(self, one: ManifestField) -> bool:
        """Tell whether the cluster filled in a value: nobody holds it, and the release stated none in its place."""
        return (
            one.live_value is not MISSING
            and not one.owners
            and one.live_path not in self._overwritten
        )

    @property
    def put_back(self) -> list[ManifestField]:
        """The fields that somebody else changed and any deploy puts back."""
        conflicts = {it.path for it in self.contested}
        found = [
            it for it in self.outside if it.path not in conflicts and it.manifest_value is not None
        ]
        return [
            it for it in found if (self.built_in and not self.is_of_twins(it)) or self.server_side()
        ]

    @property
    def conflicts(self) -> list[ManifestField]:
        """The contested fields that only a repair takes."""
        taken = {it.path for it in self.taken}
        return [it for it in self.contested if it.path not in taken]

    @cached_property
    def taken(self) -> list[ManifestField]:
        """The contested fields that any deploy takes: all of a take-over, and later what a former deployer left."""
        return [it for it in self.contested if self.before is None or self._is_left_over(it)]

    def _is_left_over(self, one: ManifestField) -> bool:
        """Tell whether only former deployers hold a field, and none of them changed what the release put there."""
        holders = others(one.owners)
        return (
            bool(holders)
            and all(map(is_deploy_command, holders))
            and one.live_path not in self._overwritten
        )

    @cached_property
    def _overwritten(self) -> set[Path]:
        return {it.live_path for it in self._stored if not it.is_equivalent}

    @property
    def authors(self) -> list[ManagedFieldsEntry]:
        """Who else deployed the object, or holds a field that the chart states."""
        holding = {entry.manager for it in self._fields for entry in it.owners}
        return [
            entry for entry in self._others if entry.manager in holding or is_deploy_command(entry)
        ]

    @cached_property
    def contested(self) -> list[ManifestField]:
        """The fields on which a deploy fails unless it is forced."""
        held = [
            it
            for it in self.unequal
            if not it.has_owned_parts and not self._as_string_data(self.after, it)
        ]
        found = [
            it
            for it in held
            if others(it.owners) or (self.before is None and _by_a_patch(it.owners))
        ]
        return found if found and self.server_side() else []

    @property
    def is_patched_blindly(self) -> bool:
        """Whether helm changes only what the chart changed, whatever the object holds."""
        return not self.built_in and not self.server_side()

    def is_left_by_helm(self, one: ManifestField) -> bool:
        """Tell whether a value may be that of a failed revision, which no later patch of a custom resource mends."""
        a_default = one.manifest_value is None or (
            one.manifest_value is MISSING and isinstance(one.path[-1], str)
        )
        return not a_default and self.is_patched_blindly

    @property
    def built_in(self) -> bool:
        """Whether the kind is one of Kubernetes' own."""
        return is_built_in(self.live.group)

    @cached_property
    def staying(self) -> list[ManifestField]:
        """The fields that the chart drops and the object keeps."""
        if not self._others and not self.live.is_secret:
            return []
        dropped = [
            it
            for it in self._stored
            if it.live_path not in self.stated and MISSING not in (it.live_value, it.manifest_value)
        ]
        return [
            it
            for it in dropped
            if self._as_string_data(self.before, it) or (others(it.owners) and self.server_side())
        ]

    @cached_property
    def written(self) -> list[ManifestField]:
        """The fields that the deploy sets although the chart is as it was there, or was not there at all."""
        found = self.differing
        if self.before is not None:
            found = [
                it
                for it in found
                if it.manifest_value is None and others(it.owners) and not it.has_owned_parts
            ]
        return [] if found and self.is_patched_blindly else found

    @cached_property
    def removed(self) -> list[Path]:
        """The paths of the live object that the deploy takes away although the stored release lacks them."""
        return [*(self._once_ours() if self.before is None else ()), *self.wiped]

    @cached_property
    def wiped(self) -> list[Path]:
        """What others put into a map or list that the chart drops or nulls: a patch takes all of that away."""
        if not self._others:
            return []
        before = {
            it.live_path[:length]
            for it in self._stored
            if it.manifest_value is not None
            for length in range(len(it.live_path) + 1)
        }
        nulls = {
            it.live_path for it in self._fields if it.manifest_value is None and it.has_owned_parts
        }
        going = (before - self.stated - _HELMS_OWN) | (nulls if self.built_in else nulls & before)
        if self.live.is_secret:  # the patch knows nothing of stringData
            had = self.before is not None and "data" in self.before.tree
            going = (
                going | {_DATA}
                if self.after.tree.get("data", None if had else {}) is None
                else going - {_DATA}
            )
        held = (
            path
            for entry in self._others
            if going
            for path in Ownership.resolve(entry, self.live).leaf_paths
        )
        theirs = (
            path
            for path in held
            if path not in before and path not in self.stated and not self.ignored.covers(path)
        )
        found = [path for path in theirs if covers(going, path)]
        return [] if found and self.server_side() else found

    @property
    def undone(self) -> "ObjectApply | None":
        """The rollback of this, where that changes the object back."""
        if self.before is None or self.before.tree == self.after.tree:
            return None
        return replace(self, before=self.after, after=self.before)

    @property
    def is_done_by_hand(self) -> bool:
        """Whether the object is as the chart has it since somebody changed it so."""
        if not self._others:
            return False
        by_hand = any(
            not it.is_equivalent and it.manifest_value not in (None, MISSING) and others(it.owners)
            for it in self._stored
        )
        return (
            by_hand
            and not self.differing
            and all(it.live_path in self.stated for it in self._stored)
        )

    @property
    def shared(self) -> list[ManifestField]:
        """The fields with the chart's value that others go on holding, of whom only a repair takes them."""
        found = [
            it
            for it in self._fields
            if it.is_equal and not all(map(is_deploy_command, others(it.owners)))
        ]
        return found if found and self.server_side() else []

    @property
    def falls_to_one(self) -> bool:
        """Whether the deploy takes the replicas of a workload away, so that the server fills in its default."""
        if (
            not self.built_in
            or self.live.kind not in _SCALED
            or get_at_path(self.live.tree, REPLICAS) == 1
        ):
            return False
        stated = get_at_path(self.after.tree, REPLICAS)
        if stated is not MISSING:
            return stated is None and not self.ignored.covers(REPLICAS)
        dropped = {it.path for it in self._stored} - {it.path for it in self.staying}
        return REPLICAS in dropped or REPLICAS in self.removed

    @cached_property
    def twins(self) -> set[Path]:
        """The lists that hold two items which a client-side patch takes for one."""
        sides = (
            (self.before, self.after) if self.built_in and self.live.kind != "NetworkPolicy" else ()
        )
        return {path for side in sides if side for path in _twins(side.tree, ())}

    @property
    def mixed_up(self) -> list[Path]:
        """Those of them that such a patch changes."""
        was = self.before.tree if self.before else {}
        found = [
            path
            for path in self.twins
            if not is_same_tree(get_at_path(was, path), get_at_path(self.after.tree, path))
        ]
        return [] if found and self.server_side() else found

    def is_unseen(self, one: ManifestField) -> bool:
        """Tell whether the diff plugin's three-way merge is blind to a field."""
        return (
            not self.built_in
            or self.live.kind == "CustomResourceDefinition"
            or self.is_of_twins(one)
        )

    def is_of_twins(self, one: ManifestField) -> bool:
        """Tell whether a field lies in such a list."""
        return covers(self.twins, one.path)

    @cached_property
    def _others(self) -> list[ManagedFieldsEntry]:
        """Who else has written to the object. Mostly nobody has, which spares all comparisons but one."""
        return others(managed_entries(self.live))

    @cached_property
    def _fields(self) -> list[ManifestField]:
        return self._beside(self.after)

    @cached_property
    def stated(self) -> set[Path]:
        """Every node of the live object that the chart states, or passes through."""
        return {
            ("metadata",),
            *(
                it.live_path[:length]
                for it in self._fields
                for length in range(len(it.live_path) + 1)
            ),
            (),
        }

    @cached_property
    def _stored(self) -> list[ManifestField]:
        if self.before is None:
            return []
        return self._fields if self.before.tree == self.after.tree else self._beside(self.before)

    def _beside(self, item: ChartManifest) -> list[ManifestField]:
        stated, live = item.tree, self.live
        if live.is_secret:
            stated = {
                **({"data": stated["data"]} if "data" in stated else {}),
                **decoded_secret(stated),
            }
            live = LiveObject(decoded_secret(dict(live.tree)))
        return [
            stated_field
            for stated_field in manifest_fields(stated, live)
            if stated_field.path not in _HELMS_OWN
            and not self.ignored.covers(stated_field.path, stated)
        ]

    def _as_string_data(self, item: ChartManifest | None, one: ManifestField) -> bool:
        """Tell whether a Secret's key is written so: the server copies it into ``data``, and never takes it out."""
        written = as_mapping(item.tree.get("stringData")) if item and self.live.is_secret else {}
        return one.path[0] == "data" and one.path[-1] in written

    def _once_ours(self) -> Iterator[Path]:
        """Yield what helm alone holds of a kept object and the chart no longer states: an apply takes that away."""
        entries = managed_entries(self.live)
        theirs = [Ownership.resolve(entry, self.live) for entry in others(entries)]
        for entry in (entry for entry in entries if entry.manager == HELM_MANAGER):
            unstated = field_sets.compare_ownership(
                self.after.tree, entry.fields, self.live.tree, built_in=self.built_in
            ).undeclared
            for path in (
                leaf
                for top in unstated
                for leaf in leaf_paths(get_at_path(self.live.tree, top), top)
            ):
                stays = (
                    path in OWNERSHIP_PATHS
                    or self.ignored.covers(path)
                    or any(held.owns(path) for held in theirs)
                )
                if (
                    not stays
                    and not (self.built_in and is_server_default(self.live.tree, path))
                    and self.server_side()
                ):
                    yield path


def others(holders: Iterable[ManagedFieldsEntry]) -> list[ManagedFieldsEntry]:
    """Return the holders that are not helm."""
    return [entry for entry in holders if entry.manager != HELM_MANAGER]


def _by_a_patch(holders: Iterable[ManagedFieldsEntry]) -> bool:
    """Tell whether a client-side helm holds a field: to an apply that is another manager."""
    return any(entry.operation != "Apply" for entry in holders)


def _shape(one: ManifestField) -> tuple[Path, Any]:
    """Return what tells a field that the cluster lacks from another: all items that a list lacks stand at its end."""
    return one.live_path, hashable(one.manifest_value) if isinstance(
        one.live_path[-1], int
    ) else None


def _twins(node: Any, at: Path) -> Iterator[Path]:
    if isinstance(node, dict):
        for key, child in node.items():
            yield from _twins(child, (*at, key))
    elif isinstance(node, list):
        if has_duplicate_patch_keys(node, at):
            yield at
        for number, child in enumerate(node):
            yield from _twins(child, (*at, number))


def stand_ins(one: ObjectApply) -> list[ManifestField]:
    """Return what somebody put in place of a field of the chart: a ``value`` for a ``valueFrom``, another port number.

    Neither a patch nor an apply takes it out, so a deploy would leave the object with both.
    """
    tree = one.live.tree
    lost = (it for it in one.outside if it.live_value is MISSING and not it.in_atomic_list)
    places = dict.fromkeys(
        path for it in lost for path in _next_to(it, tree) if path not in one.stated
    )
    held = (
        [(entry, Ownership.resolve(entry, one.live)) for entry in others(managed_entries(one.live))]
        if places
        else []
    )
    found = []
    for path in places:
        node = get_at_path(tree, path)
        holders = tuple(entry for entry, its in held if any(map(its.owns, leaf_paths(node, path))))
        if holders and not one.ignored.covers(path):
            found.append(
                ManifestField(
                    path,
                    path,
                    MISSING,
                    node,
                    holders,
                    is_equivalent=False,
                    has_owned_parts=False,
                    in_atomic_list=False,
                )
            )
    return found


def _next_to(lost: ManifestField, tree: Tree) -> Iterator[Path]:
    """Yield the items that have the name of a lost item, or the fields beside one that an item has lost."""
    above = lost.live_path
    while (node := get_at_path(tree, above)) is MISSING:
        above = above[:-1]
    yield from ((*above, index) for index in find_namesakes(lost.manifest_value, as_list(node)))
    if any(isinstance(step, int) for step in above):
        yield from ((*above, key) for key in as_mapping(node))
