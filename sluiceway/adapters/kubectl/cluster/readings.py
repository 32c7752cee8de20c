"""One reading of the cluster for a preview: the diff, and side by side with it the live objects of the set."""

from collections.abc import Collection, Iterator
from dataclasses import dataclass, field, replace

from sluiceway.adapters.kubectl.cluster.client import Session, with_set
from sluiceway.adapters.kubectl.cluster.diff_output import ObjectDiff, UnreadableDiff, read_diff
from sluiceway.adapters.kubectl.cluster.live_objects import LiveSet
from sluiceway.adapters.kubectl.errors import failed
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubectl.parts import in_parts
from sluiceway.adapters.kubectl.refusals import of_diff
from sluiceway.adapters.kubernetes.managed_fields import with_entries
from sluiceway.adapters.kubernetes.object_changes import differing
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.reasons import unreadable
from sluiceway.model.results import Failure
from sluiceway.processes import Outcome

RETAKES = 3
"""How often a raced preview is taken again."""


@dataclass(frozen=True, slots=True)
class Readings:
    """What kubectl printed, read: the objects that differ, every live object of the set, and the key of its seals."""

    diffs: tuple[ObjectDiff, ...] = ()
    live: tuple[LiveObject, ...] = ()
    key: str = field(default="", repr=False)

    @property
    def raced(self) -> tuple[str, ...]:
        """The objects that differ and were written between two of the reads: that write would read as ours.

        A write that leaves no difference (a status, a heartbeat) changes nothing of the row.
        """
        read = {live.address: live for live in self.live}
        return tuple(
            diff.live.address
            for diff in self.diffs
            if diff.live is not None
            and diff.merged is not None
            and (diff.raced or _written_between(diff, read.get(diff.live.address)))
            and differing(diff.live, diff.merged.tree)
        )

    @property
    def forced(self) -> bool:
        """Whether the diff met a conflict, and was taken again with ``--force-conflicts``."""
        return any(diff.forced for diff in self.diffs)

    def with_managed_fields(self) -> Iterator[ObjectDiff]:
        """Yield the objects that differ, with who holds what on the live side."""
        entries = {live.address: live.metadata.get("managedFields") for live in self.live}
        for diff in self.diffs:
            yield replace(diff, live=with_entries(diff.live, entries.get(diff.live.address))) if diff.live else diff

    def with_unchecked(self, diffs: Collection[ObjectDiff]) -> "Readings":
        """Return these readings with our own diffs of objects that kubectl was not asked about."""
        return replace(
            self, diffs=(*self.diffs, *diffs), live=(*self.live, *(diff.live for diff in diffs if diff.live))
        )

    def shown_twice(self) -> str | None:
        """Return the address of an object that the diff shows twice: two changes at one address can't be read."""
        seen: set[str] = set()
        for diff in self.diffs:
            address = diff.either.address
            if address in seen:
                return address
            seen.add(address)
        return None


def _written_between(diff: ObjectDiff, read: LiveObject | None) -> bool:
    """Tell whether the diff and the read beside it found an object with different content."""
    if read is None or read.resource_version == diff.either.resource_version:
        return False
    try:
        return bool(differing(read, diff.whole()[0]))
    except UnreadableDiff:
        return True


@dataclass(frozen=True, slots=True)
class Taken:
    """The readings that count, and a note for each object that was still being written."""

    readings: Readings
    notes: tuple[str, ...] = ()


def take(session: Session, manifests: tuple[Manifest, ...]) -> Taken | Failure:
    """Read the cluster; again, at once, while someone writes to an object in between."""
    readings = _once(session, manifests)
    for _retake in range(RETAKES):
        if isinstance(readings, Failure) or not readings.raced:
            break
        readings = _once(session, manifests)
    if isinstance(readings, Failure):
        return readings
    notes = tuple(
        f"{address} was written by someone else while the preview ran, {1 + RETAKES} times: "
        "a change of theirs may read as one of this row"
        for address in readings.raced
    )
    return Taken(readings, notes)


def _once(session: Session, manifests: tuple[Manifest, ...]) -> Readings | Failure:
    with in_parts(session.commands):
        diff, live = session.place.runner.start(session.commands.diff()), LiveSet.start(session, manifests)
        found = live.wait()
        objects = () if isinstance(found, Failure) else found.objects
        session.conceal_live(objects)  # before what the diff wrote is relayed: a refusal can quote an old value
        diffs = read_diff_outcome(diff.wait(), manifests)
        if isinstance(diffs, Failure) and diffs.reason.detail == "conflict":
            session = session.forcing()
            diffs = _forced_diff(session, manifests) or diffs
    if isinstance(diffs, Failure):
        return Failure(of_diff(session, diffs.reason, manifests, objects))
    if isinstance(found, Failure):
        return found
    return Readings(tuple(diffs), tuple(found.objects), found.key)


def _forced_diff(session: Session, manifests: tuple[Manifest, ...]) -> list[ObjectDiff] | Failure:
    """Look past a conflict. The managed fields on both sides tell who loses what, also where no value differs."""
    command = session.commands.diff(managed_fields=True)
    diffs = read_diff_outcome(session.place.runner.run(replace(command, newer=command.argv)), manifests)
    return diffs if isinstance(diffs, Failure) else [replace(diff, forced=True) for diff in diffs]


def diff_with_managed_fields(session: Session, manifests: tuple[Manifest, ...]) -> list[ObjectDiff] | Failure:
    """Diff the written set once more, with who holds what on both sides."""
    with in_parts(session.commands):
        outcome = session.place.runner.run(session.commands.diff(managed_fields=True))
    return read_diff_outcome(outcome, manifests)


def read_diff_outcome(outcome: Outcome, manifests: tuple[Manifest, ...]) -> list[ObjectDiff] | Failure:
    """Read what ``kubectl diff`` ended with: 0 no differences, 1 differences, above 1 an error."""
    if outcome.ended != "exited" or outcome.exit_code not in (0, 1) or (outcome.exit_code == 1 and not outcome.stdout):
        return Failure(with_set(failed(outcome, "kubectl diff"), manifests))
    if outcome.exit_code == 0:
        return Failure(unreadable("kubectl diff exited 0", "no output")) if outcome.stdout else []
    try:
        diffs = read_diff(outcome.stdout)
    except UnreadableDiff as error:
        return Failure(unreadable(error.place, error.expected))
    return diffs or Failure(unreadable("kubectl diff exited 1", "at least one object"))
