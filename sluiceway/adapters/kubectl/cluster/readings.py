"""The result of reading the cluster for a set, and its pairing with the manifests.

A *pair* is a manifest with its object. They can't be matched by address: a manifest need not name
its namespace, and that of a cluster-scoped object may name one that the cluster ignores.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import TypeVar

from sluiceway.adapters.kubectl.cluster.diff_output import DryRunDiff, UnreadableDiff
from sluiceway.adapters.kubectl.manifests.manifest import Identity, Manifest
from sluiceway.adapters.kubernetes.object_changes import differing_paths
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef, format_address

_Reading = TypeVar("_Reading", bound=DryRunDiff | LiveObject)


@dataclass(frozen=True, slots=True)
class ClusterReadings:
    """What ``kubectl diff`` and ``kubectl get`` returned for a set."""

    diffs: tuple[DryRunDiff, ...] = ()
    """The objects that an apply would create or change."""
    live: tuple[LiveObject, ...] = ()
    """All objects of the set that exist."""
    key_uid: str = field(default="", repr=False)
    """The key of the seals, or an empty string if it could not be read."""
    notes: tuple[str, ...] = ()
    is_shared: bool = False
    """Whether ``live`` is from lists that several stacks share, and may be older than the diff."""

    @property
    def is_forced(self) -> bool:
        """Whether the diff hit a conflict, and was repeated with ``--force-conflicts``."""
        return any(diff.is_forced for diff in self.diffs)

    def find_raced_addresses(self) -> list[str]:
        """Return the differing objects that someone wrote to while they were being read.

        Such a write would look like a change in the code. A write that leaves no difference, such
        as a status update or a heartbeat, does not affect the row.
        """
        live_by_address = {live.address: live for live in self.live}
        addresses = []
        for diff in self.diffs:
            if diff.live is None or diff.merged is None:
                continue
            is_raced = diff.is_raced or _disagrees_with_get(diff, live_by_address.get(diff.address))
            if is_raced and diff.changed_paths():
                addresses.append(diff.address)
        return addresses

    def with_reread(
        self, addresses: Collection[str], fresh: "ClusterReadings"
    ) -> "ClusterReadings":
        """Replace the readings of some objects by ``fresh`` ones, keeping the order."""
        return replace(
            self,
            diffs=_replace_readings(self.diffs, fresh.diffs, addresses),
            live=_replace_readings(self.live, fresh.live, addresses),
        )

    def with_extra_diffs(self, diffs: Collection[DryRunDiff]) -> "ClusterReadings":
        """Add the objects that were left out of ``kubectl diff`` and compared in another way."""
        live_objects = [diff.live for diff in diffs if diff.live]
        return replace(self, diffs=(*self.diffs, *diffs), live=(*self.live, *live_objects))


def _disagrees_with_get(diff: DryRunDiff, live: LiveObject | None) -> bool:
    """Check whether ``kubectl get`` returned other content than the live side of the diff has."""
    if live is None or live.resource_version == diff.subject.resource_version:
        return False
    try:
        tree_in_diff, _ = diff.full_trees()
    except UnreadableDiff:
        return True
    return bool(differing_paths(live, tree_in_diff))


def _replace_readings(
    old: Iterable[_Reading], fresh: Iterable[_Reading], addresses: Collection[str]
) -> tuple[_Reading, ...]:
    fresh_by_address = {reading.address: reading for reading in fresh}
    readings = []
    for reading in old:
        if reading.address not in addresses:
            readings.append(reading)
        elif reading.address in fresh_by_address:
            readings.append(fresh_by_address.pop(reading.address))
    return (*readings, *fresh_by_address.values())


# Pairing


@dataclass(frozen=True, slots=True)
class Pair:
    """One manifest, and what the cluster returned for it."""

    manifest: Manifest
    live: LiveObject | None
    created: LiveObject | None = None
    """The object as the apply would create it, if it does not exist yet."""
    address: str = ""
    diff: DryRunDiff | None = None
    """None if the object is in sync."""

    @property
    def live_or_created(self) -> LiveObject | None:
        return self.live or self.created

    @property
    def is_predicted(self) -> bool:
        """Whether the diff is Sluiceway's prediction, and not the API server's dry run."""
        return self.diff is not None and self.diff.is_predicted

    @property
    def is_replaced(self) -> bool:
        return self.diff is not None and self.diff.is_replace


@dataclass(frozen=True, slots=True)
class Pairing:
    """A pair for each manifest, in the order of the set."""

    pairs: tuple[Pair, ...]
    readings: ClusterReadings
    default_namespace: str | None
    """The namespace of the manifests that name none, if it is known."""

    @property
    def live(self) -> list[LiveObject]:
        return [pair.live for pair in self.pairs if pair.live]

    @property
    def created(self) -> list[LiveObject]:
        return [pair.created for pair in self.pairs if pair.created]

    def find_duplicate(self) -> tuple[Manifest, Manifest] | None:
        """Return a manifest and an earlier one that turned out to be the same object.

        That happens if only one of the two names the namespace.
        """
        first_by_address: dict[str, Manifest] = {}
        for pair in self.pairs:
            if pair.live_or_created is None:
                continue
            first = first_by_address.setdefault(pair.address, pair.manifest)
            if first is not pair.manifest:
                return pair.manifest, first
        return None


def pair_manifests(
    manifests: Sequence[Manifest], readings: ClusterReadings, default_namespace: str | None
) -> Pairing:
    """Pair manifests with the readings. A missing ``default_namespace`` is inferred from those."""
    new_objects = [diff.merged for diff in readings.diffs if diff.merged and not diff.live]
    if not default_namespace:
        default_namespace = _infer_default_namespace(manifests, [*readings.live, *new_objects])

    live_by_identity = _index_by_identity(readings.live)
    created_by_identity = _index_by_identity(new_objects)
    diffs_by_address = {diff.address: diff for diff in readings.diffs}

    pairs = []
    for manifest in manifests:
        namespace = manifest.namespace or default_namespace
        live = _find_object(live_by_identity, manifest, namespace)
        created = _find_object(created_by_identity, manifest, namespace)
        if known_object := live or created:
            address = known_object.address
        else:
            address = format_address(manifest.group, manifest.kind, namespace, manifest.name)
        diff = diffs_by_address.get(address)
        pairs.append(Pair(manifest, live, created=created, address=address, diff=diff))
    return Pairing(tuple(pairs), readings, default_namespace)


def pair_with_live(
    manifests: Sequence[Manifest], live_objects: Iterable[LiveObject], default_namespace: str | None
) -> tuple[Pair, ...]:
    """Pair manifests with live objects, if there is no diff."""
    readings = ClusterReadings(live=tuple(live_objects))
    return pair_manifests(manifests, readings, default_namespace).pairs


def group_by_name(objects: Iterable[LiveObject]) -> dict[tuple[str, str, str], list[LiveObject]]:
    """Group objects by API group, kind and name, whatever their namespace."""
    groups: dict[tuple[str, str, str], list[LiveObject]] = {}
    for live in objects:
        groups.setdefault((live.group, live.kind, live.name), []).append(live)
    return groups


def _index_by_identity(objects: Sequence[LiveObject]) -> dict[Identity, LiveObject]:
    """Index objects. Of two with the same identity, the first wins."""
    return {ObjectRef.of(live).identity: live for live in reversed(objects)}


def _find_object(
    objects: Mapping[Identity, LiveObject], manifest: Manifest, namespace: str | None
) -> LiveObject | None:
    """Look for a manifest's object in ``namespace``, and then among the cluster-scoped objects."""
    group, kind, _, name = manifest.identity
    return objects.get((group, kind, namespace, name)) or objects.get((group, kind, None, name))


def _infer_default_namespace(
    manifests: Sequence[Manifest], objects: Iterable[LiveObject]
) -> str | None:
    """Return the namespace in which kubectl found the manifests that name none, if it is clear."""
    objects_by_name = group_by_name(objects)
    candidates = []
    for manifest in manifests:
        if not manifest.namespace:
            namesakes = objects_by_name.get((manifest.group, manifest.kind, manifest.name), [])
            candidates += [live for live in namesakes if live.namespace]

    # A candidate may instead belong to another manifest that does name its namespace.
    identities = {manifest.identity for manifest in manifests}
    unclaimed = [live for live in candidates if ObjectRef.of(live).identity not in identities]
    namespaces = {live.namespace for live in unclaimed or candidates}
    return namespaces.pop() if len(namespaces) == 1 else None
