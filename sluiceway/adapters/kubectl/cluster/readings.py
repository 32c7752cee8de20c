"""What the cluster says of a set: the diff and the live objects, paired with the manifests."""

from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass, field, replace
from typing import TypeVar

from sluiceway.adapters.kubectl.cluster import diffing
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.diff_output import DryRunDiff, UnreadableDiff, read_diff
from sluiceway.adapters.kubectl.errors import failed
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubectl.manifests.locating import locate
from sluiceway.adapters.kubernetes.object_changes import differing_paths
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef, format_address
from sluiceway.model.reasons import unreadable
from sluiceway.model.results import Failure
from sluiceway.processes import Outcome

T = TypeVar("T")


@dataclass(frozen=True, slots=True)
class ClusterReadings:
    """The objects that differ, every live object of the set, and the key of its seals (empty where there is none)."""

    diffs: tuple[DryRunDiff, ...] = ()
    live: tuple[LiveObject, ...] = ()
    key: str = field(default="", repr=False)
    notes: tuple[str, ...] = ()
    shared: bool = False
    """Whether ``live`` is from lists that several stacks share, and so may be older than the diff."""

    @property
    def raced(self) -> list[str]:
        """The objects that differ and were written between two of the reads: that write would count as the code's.

        A write that leaves no difference (a status, a heartbeat) changes nothing of the row.
        """
        read = {live.address: live for live in self.live}
        return [
            diff.live.address
            for diff in self.diffs
            if diff.live
            and diff.merged
            and (diff.raced or _written_between(diff, read.get(diff.live.address)))
            and diff.changed_paths()
        ]

    @property
    def forced(self) -> bool:
        """Whether the diff met a conflict, and was taken again with ``--force-conflicts``."""
        return any(diff.forced for diff in self.diffs)

    def renewed(self, addresses: Collection[str], again: "ClusterReadings") -> "ClusterReadings":
        """Return these readings with what was read ``again`` of some objects, each in its old place."""

        def merged(
            old: Iterable[T], new: Iterable[T], address: Callable[[T], str]
        ) -> tuple[T, ...]:
            fresh = {address(each): each for each in new}
            kept = (
                fresh.pop(address(each), None) if address(each) in addresses else each
                for each in old
            )
            return (*filter(None, kept), *fresh.values())

        diffs = merged(self.diffs, again.diffs, lambda diff: diff.either.address)
        return replace(
            self, diffs=diffs, live=merged(self.live, again.live, lambda live: live.address)
        )

    def with_unchecked(self, diffs: Collection[DryRunDiff]) -> "ClusterReadings":
        """Return these readings with our own diffs of objects that kubectl was not asked about."""
        live = (diff.live for diff in diffs if diff.live)
        return replace(self, diffs=(*self.diffs, *diffs), live=(*self.live, *live))


def _written_between(diff: DryRunDiff, read: LiveObject | None) -> bool:
    """Tell whether the diff and the read beside it found an object with different content."""
    if read is None or read.resource_version == diff.either.resource_version:
        return False
    try:
        return bool(differing_paths(read, diff.whole()[0]))
    except UnreadableDiff:
        return True


def run_diff(kubectl: Kubectl, ask: diffing.Ask) -> list[DryRunDiff] | Failure:
    """Run a ``kubectl diff`` of the set, and parse it."""
    return read_diff_outcome(diffing.diff(kubectl, ask), kubectl.manifests)


def read_diff_outcome(
    outcome: Outcome, manifests: tuple[Manifest, ...]
) -> list[DryRunDiff] | Failure:
    """Read what ``kubectl diff`` ended with: 0 no differences, 1 differences, above 1 an error."""
    if (
        outcome.ended != "exited"
        or outcome.exit_code not in (0, 1)
        or (outcome.exit_code == 1 and not outcome.stdout)
    ):
        return Failure(locate(failed(outcome, "kubectl diff"), manifests, "kubectl diff"))
    if outcome.exit_code == 0:
        return Failure(unreadable("kubectl diff exited 0", "no output")) if outcome.stdout else []
    try:
        diffs = read_diff(outcome.stdout)
    except UnreadableDiff as error:
        return Failure(unreadable(error.place, error.expected))
    return diffs or Failure(unreadable("kubectl diff exited 1", "at least one object"))


@dataclass(frozen=True, slots=True)
class Pair:
    """One manifest with its live object, the object that the diff creates, and its diff; None where there is none."""

    manifest: Manifest
    live: LiveObject | None
    created: LiveObject | None = None
    address: str = ""
    diff: DryRunDiff | None = None

    @property
    def unchecked(self) -> bool:
        """Whether the diff is our own forecast, and not the API server's."""
        return self.diff is not None and self.diff.unchecked


@dataclass(frozen=True, slots=True)
class Pairing:
    """Every object of the set, in the set's order. ``home`` is the namespace of those that state none."""

    pairs: tuple[Pair, ...]
    readings: ClusterReadings
    home: str | None

    @property
    def live(self) -> list[LiveObject]:
        """The objects that the cluster has."""
        return [each.live for each in self.pairs if each.live]

    def doubled(self) -> tuple[Manifest, Manifest] | None:
        """Return an object that the set holds twice, the later one first: with and without its namespace written."""
        seen: dict[str, Manifest] = {}
        for each in self.pairs:
            if (each.live or each.created) and seen.setdefault(
                each.address, each.manifest
            ) is not each.manifest:
                return each.manifest, seen[each.address]
        return None


def pair(manifests: Sequence[Manifest], readings: ClusterReadings, home: str | None) -> Pairing:
    """Pair manifests with what was read. Where ``home`` is None only kubectl knows it, and its answers tell."""
    new = tuple(
        diff.merged for diff in readings.diffs if diff.live is None and diff.merged is not None
    )
    home = home or _home(manifests, by_name((*readings.live, *new)))
    sides = [
        {ObjectRef.of(each).identity: each for each in reversed(side)}
        for side in (readings.live, new)
    ]
    diffs = {diff.either.address: diff for diff in readings.diffs}
    pairs = []
    for manifest in manifests:
        group, kind, namespace, name = manifest.identity
        live, created = (
            side.get((group, kind, namespace or home, name)) or side.get((group, kind, None, name))
            for side in sides
        )
        address = format_address(
            manifest.group, manifest.kind, manifest.namespace or home, manifest.name
        )
        address = found.address if (found := live or created) else address
        pairs.append(Pair(manifest, live, created, address, diffs.get(address)))
    return Pairing(tuple(pairs), readings, home)


_Named = dict[tuple[str, str, str], list[LiveObject]]


def by_name(objects: Iterable[LiveObject]) -> _Named:
    """Return objects by group, kind and name, in whichever namespace."""
    named: _Named = {}
    for live in objects:
        named.setdefault((live.group, live.kind, live.name), []).append(live)
    return named


def _home(manifests: Sequence[Manifest], named: _Named) -> str | None:
    """Return the namespace in which kubectl found an object that writes none, beside those that write one."""
    written = {(m.group, m.kind, m.name, m.namespace) for m in manifests}
    silent = [
        live
        for m in manifests
        if not m.namespace
        for live in named.get((m.group, m.kind, m.name), [])
    ]
    found = [live for live in silent if live.namespace]
    free = [
        live for live in found if (live.group, live.kind, live.name, live.namespace) not in written
    ]
    places = {live.namespace for live in free or found}
    return places.pop() if len(places) == 1 else None
