"""All that was read of one release, and which live objects belong to that."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace

from sluiceway.adapters.helm.commands import PLAIN, Way
from sluiceway.adapters.helm.comparison import Compared
from sluiceway.adapters.helm.hooks.hooks import Hooks
from sluiceway.adapters.helm.kinds import custom_kinds
from sluiceway.adapters.helm.kinds.crds import Crds
from sluiceway.adapters.helm.live import claims, lookup, namespaces
from sluiceway.adapters.helm.live.lookup import Live, Named
from sluiceway.adapters.helm.manifests import Event, Item
from sluiceway.adapters.helm.plugin.structured import Entry
from sluiceway.adapters.helm.render.drawn import Drawn
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.helm.stored import recovery
from sluiceway.adapters.helm.stored.history import History
from sluiceway.adapters.helm.stored.method import Method
from sluiceway.adapters.helm.stored.release import DEPLOYED, Release
from sluiceway.model.reasons import Reason


@dataclass(frozen=True, slots=True)
class Readings:
    """What was read of one release.

    ``entries`` are the plugin's, ``compared`` ours. ``release`` is None for one that is not there. ``start`` is the
    revision that an upgrade starts from, None for an install. ``render`` is the render that the saved plan is made of.
    """

    entries: Sequence[Entry]
    compared: Sequence[Compared]
    release: Release | None
    start: Release | None
    items: Sequence[Item] = field(repr=False)
    render: bytes = field(repr=False)
    way: Way = PLAIN
    crds: Crds = field(default_factory=Crds)
    """The chart's ``crds``; read only where a deploy has to do with them."""
    method: Method = field(default_factory=Method)
    live: Live = field(default_factory=Live, repr=False)
    """What the cluster holds of the release and of the render; read only where a deploy has something to do."""
    history: History = field(default_factory=History)
    drawn: Drawn = field(default_factory=Drawn)
    """What the chart draws; ``items`` have its marks."""
    notes: tuple[str, ...] = ()
    """What helm said as it rendered."""

    @property
    def stored(self) -> Sequence[Item]:
        """What the revision holds that an upgrade starts from."""
        return self.start.items if self.start else ()

    @property
    def hooks(self) -> Hooks:
        """The hooks of a deploy."""
        return Hooks(self.items, self.release, self.start, helm_3=self.way.validate)

    @property
    def same_start(self) -> bool:
        """Whether the plugin's diff starts from what an upgrade starts from.

        The plugin takes the last revision for what is there, also one that failed, was cut off, or was uninstalled.
        """
        return self.release is None or self.release.state == DEPLOYED

    @property
    def event(self) -> Event:
        """What a deploy would be."""
        return "install" if self.start is None else "upgrade"


def with_live(session: Session, readings: Readings) -> Readings | Reason:
    """Return the readings with the live objects, which the preview of a stack in sync does without."""
    live = readings.live if readings.live.objects else read_live(session, readings)
    return live if isinstance(live, Reason) else replace(readings, live=live)


def read_live(session: Session, readings: Readings) -> Live | Reason:
    """Read what the cluster holds of the release and of the render."""
    live = lookup.read(session, [*_wanted(session, readings), *readings.hooks.wanted(session)])
    return (
        live if isinstance(live, Reason) else recovery.unread_revision(session.target, readings.history, live) or live
    )


def _wanted(session: Session, readings: Readings) -> Iterator[Named]:
    """Yield what has to be known of the cluster to tell what a deploy does."""
    stored = readings.stored
    sides = (side for it in readings.compared for side in (it.before, it.after) if side)
    yield from (Named.of(item.object) for item in (*readings.items, *stored, *sides) if not item.only_a_test)
    yield from custom_kinds.wanted(readings.compared, readings.crds)
    yield from (*claims.deleted_claims(stored, readings.items), *claims.deleted_claims(readings.items, stored))
    yield namespaces.key_ref(session.target)
    if readings.release is not None:
        yield from (Named.of(item.object) for item in readings.release.items if not item.hook)
        yield recovery.next_record(session.target, readings.history)
