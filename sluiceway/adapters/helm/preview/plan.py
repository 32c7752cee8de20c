"""What an approval of a release covers: the rendered objects on its row, and which live ones it deletes."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from types import TracebackType
from typing import Self

from sluiceway.adapters.helm import ignore_differences, manifests, rollback
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import PLAIN, RenderMode
from sluiceway.adapters.helm.comparison import ObjectDiff
from sluiceway.adapters.helm.hooks import Hooks
from sluiceway.adapters.helm.live import lookup
from sluiceway.adapters.helm.live.forecast import Forecast
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.manifests import Manifest, ObjectRef
from sluiceway.adapters.helm.preview.readings import Readings
from sluiceway.adapters.helm.release import RELEASE, ApplyMethod, History
from sluiceway.adapters.helm.render.random_values import DrawnValues
from sluiceway.adapters.kubernetes.digests import NO_KEY, Stated, seal
from sluiceway.adapters.kubernetes.ignore_differences import IgnoreRules
from sluiceway.adapters.kubernetes.wording import listed
from sluiceway.model.changes import Change
from sluiceway.model.sealing import Seals


@dataclass(frozen=True, slots=True)
class HelmPlan:
    """What the preview rendered. Nothing of it is on disk."""

    changes: tuple[Change, ...]
    applied: tuple[str, ...] = ()
    """The addresses of all that a deploy puts out: the whole release, hooks included."""
    mode: RenderMode = PLAIN
    """How the chart was rendered, and has to be again."""
    crds: Sequence[Manifest] = field(default=(), repr=False)
    """What a first install makes of the chart's ``crds``, before the release. It stays whatever becomes of that."""
    compared: Sequence[ObjectDiff] = field(default=(), repr=False)
    forecast: Forecast = field(default_factory=Forecast)
    method: ApplyMethod = field(default_factory=ApplyMethod)
    hooks: Hooks = field(default_factory=Hooks, repr=False)
    drawn: DrawnValues = field(default_factory=DrawnValues, repr=False)
    items: Sequence[Manifest] = field(default=(), repr=False)
    """What the chart rendered."""
    stored: Sequence[Manifest] = field(default=(), repr=False)
    """What the revision holds that an upgrade starts from."""
    live: ClusterState = field(default_factory=ClusterState, repr=False)
    """What the cluster held of both."""
    history: History = field(default_factory=History)
    """The revisions of the release."""

    def __enter__(self) -> Self:
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        """Remove nothing: the plan has nothing on disk."""

    def objection(self, left: IgnoreRules) -> str | None:
        """Return why helm must not undo this deploy if it fails; None where that loses nothing."""
        lost = self.forecast.lost_by_rollback
        return (
            rollback.objection(self.history, self.stored, self.items, self.live)
            or ignore_differences.reset_by_rollback(left, self.stored, self.items, self.live, helm_3=self.mode.validate)
            or (f"helm's rollback would take away what others put into {listed(lost)}" if lost else None)
        )


def plan_of(
    readings: Readings, ahead: Forecast, changes: tuple[Change, ...] = (), crds: Sequence[Manifest] = ()
) -> HelmPlan:
    """Return the plan of a row with these changes, for which those ``crds`` are made."""
    applied = dict.fromkeys(item.address for item in (*crds, *readings.items) if item.made_by(readings.event))
    return HelmPlan(
        changes,
        tuple(applied),
        readings.mode,
        crds,
        compared=readings.compared,
        forecast=ahead,
        method=readings.method,
        hooks=readings.hooks,
        drawn=readings.drawn,
        items=readings.items,
        stored=readings.stored,
        live=readings.live,
        history=readings.history,
    )


NO_UID = Seals(None, "this account may not get an object that the row deletes, or a Secret that it changes")


def seals(client: HelmClient, readings: Readings, changes: Sequence[Change]) -> Seals:
    """Seal what goes out for each change of a row.

    The uid of a live Secret is its salt, but only in the release's namespace: whoever runs helm may read those.
    """
    target, live, inputs = client.target, readings.live, readings.drawn.inputs
    key = client.place.seal_key or live.uid(lookup.key_ref(target))
    if not key:
        return NO_KEY
    client.place.conceal([key])
    stated, deleted = _objects_at(readings, changes), going(readings.compared, changes)
    plain = (item.object for items in stated.values() for item in items if not item.hook)
    secrets = {it.address: ObjectRef.of(it) for it in plain if it.is_secret and it.namespace == target.namespace}
    if not live.denied.keys().isdisjoint([*deleted.values(), *secrets.values()]):
        return NO_UID
    uids, salts = _uids(live, deleted), _uids(live, secrets)
    objects = [
        Stated(
            address,
            [[item.tree for item in sorted(items, key=lambda item: item.key)], uids.get(address), inputs],
            secret=bool(inputs) or any(item.object.is_secret for item in items),  # the inputs may hold secrets
            salt=salts.get(address, ""),
        )
        for address, items in sorted(stated.items())
    ]
    return seal(key, objects)


def going(compared: Iterable[ObjectDiff], changes: Iterable[Change]) -> dict[str, ObjectRef]:
    """Return the objects of the release that a row deletes, by address. A hook has no uid that lasts."""
    deleted = {change.address for change in changes if change.op == "delete"}
    dropped = (it.either for it in compared if it.after is None and it.address in deleted)
    return {item.address: ObjectRef.of(item.object) for item in dropped if not item.hook}


def _uids(live: ClusterState, names: Mapping[str, ObjectRef]) -> dict[str, str]:
    return {address: live.uid(named) for address, named in names.items()}


def _objects_at(readings: Readings, changes: Sequence[Change]) -> dict[str, list[Manifest]]:
    """Return what a deploy puts out at each address: a hook may have the name of a plain object.

    Where the release itself is on the row, that is all of its objects.
    """
    cluster_kinds = manifests.clusterwide(readings.stored)
    items = [manifests.placed(item, cluster_kinds) for item in readings.items if not item.only_a_test]
    found: dict[str, list[Manifest]] = {change.address: [] for change in changes}
    for item in (*readings.crds.items, *items):
        if item.address in found:
            found[item.address].append(item)
    return found | {address: items for address in found if address.startswith(f"{RELEASE}/")}
