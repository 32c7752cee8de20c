"""Forecasts what a deploy does to the live objects, and refuses one that would touch another release's."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass

from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.comparison import ManifestDiff, changed
from sluiceway.adapters.helm.errors import ERRORS
from sluiceway.adapters.helm.live.apply import REPLICAS, ObjectApply, stand_ins
from sluiceway.adapters.helm.live.claims import deleted_claims
from sluiceway.adapters.helm.live.field_changes import as_change, taken_over
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.live.ownership import (
    _deleted_namespaces,
    _namespace_in_use,
    _settled,
    ownership_refusal,
)
from sluiceway.adapters.helm.manifests import MARK, POLICY
from sluiceway.adapters.helm.release import ApplyMethod
from sluiceway.adapters.kubernetes import object_changes
from sluiceway.adapters.kubernetes.managed_fields import UnreadableFields
from sluiceway.adapters.kubernetes.manifest_fields import ManifestField
from sluiceway.adapters.kubernetes.wording import conflict_names, describe_fields
from sluiceway.model.changes import Change
from sluiceway.model.reasons import Reason, unreadable
from sluiceway.model.text import join_names
from sluiceway.model.trees import MISSING


@dataclass(frozen=True, slots=True)
class Forecast:
    """``changes`` stand on the row in place of, or beside, those of the code. The others are told as drift is."""

    changes: tuple[Change, ...] = ()
    on_objects: tuple[str, ...] = ()
    on_fields: tuple[str, ...] = ()
    """The notes."""
    gone: tuple[Change, ...] = ()
    """The objects of the release that the cluster lacks, as creates."""
    taken: tuple[Change, ...] = ()
    """What the deploy takes from other managers: in the objects that it takes over, and from former deployers."""
    conflicts: tuple[Change, ...] = ()
    """What else they hold of the release's own objects: only a repair takes it."""
    outside: tuple[Change, ...] = ()
    """What else was changed outside the code, and a deploy puts back."""
    unseen: tuple[Change, ...] = ()
    """What is not as the release has it where the diff plugin is blind: custom resources, items with one key."""
    in_the_way: tuple[Change, ...] = ()
    """What somebody put in place of a field of the chart, and no deploy takes out."""
    spared: tuple[Change, ...] = ()
    """What the plugin takes for drift, and the chart says nothing of."""
    lost_by_rollback: tuple[str, ...] = ()
    """The objects of which a rollback would take away what others put there."""

    def notes(self) -> Iterator[str]:
        """Yield the notes of a row with changes of the code."""
        yield from (*self.on_objects, *self.on_fields)
        if self.gone:
            yield f"not in the cluster, and made by this deploy: {join_names([it.address for it in self.gone])}"
        if self.outside:
            yield f"this deploy also writes over what was changed outside the code: {describe_fields(self.outside)}"

    @property
    def held(self) -> tuple[Change, ...]:
        """What the cluster holds otherwise than the release put it there, and who holds that."""
        return *self.outside, *self.unseen, *self.conflicts, *self.changes

    @property
    def hindrance(self) -> Reason | None:
        """Why a deploy that repairs nothing would fail, and its rollback too."""
        if not self.conflicts:
            return None
        return Reason(
            "tool-error",
            f"helm would fail: another field manager holds what the chart sets: {describe_fields(self.conflicts)}",
            ERRORS["conflict"].format_next_step(),
            detail="conflict",
            names=conflict_names(self.conflicts),
        )


def forecast(
    client: HelmClient, compared: Sequence[ManifestDiff], live: ClusterState, method: ApplyMethod
) -> Forecast | Reason:
    """Hold what the code changes against the cluster. Returns a reason where helm must not start."""
    plain = [it for it in compared if not it.either.hook]
    if refusal := ownership_refusal(plain, live, client.target):
        return refusal
    settled = [_settled(it, live) for it in plain]
    if refusal := _namespace_in_use(settled, client.target):
        return refusal
    shows, objects = client.place.shows, list(_objects(client, plain, live, method))
    own = [it for it in objects if it.before]
    turned = [
        changed(new, (), shows) for old, new in zip(plain, settled, strict=True) if new.op != old.op
    ]
    try:
        found = Forecast(
            (*turned, *filter(None, (_change(it, shows) for it in objects))),
            tuple(_of_objects(settled, live)),
            tuple(note for it in objects for note in _of_fields(it)),
            gone=tuple(
                object_changes.create_change(it.after.object)
                for it in plain
                if it.before and it.after and live.lacks(it.after.ref)
            ),
            taken=_each(objects, lambda it: it.taken),
            conflicts=_each(own, lambda it: it.conflicts, shows),
            outside=_each(own, lambda it: it.put_back, shows),
            unseen=_each(own, lambda it: [one for one in it.outside if it.is_unseen(one)], shows),
            in_the_way=_each(own, stand_ins),
            spared=_each(own, lambda it: it.spared),
            lost_by_rollback=tuple(
                it.after.address for it in own if (back := it.undone) and back.wiped
            ),
        )
    except UnreadableFields:
        return unreadable("a live object", "managed fields")
    return method.answer if isinstance(method.answer, Reason) else found


def not_arrived(
    client: HelmClient, compared: Sequence[ManifestDiff], live: ClusterState, method: ApplyMethod
) -> tuple[Change, ...]:
    """Return what the cluster lacks of the objects that a deploy has just applied."""
    objects = _objects(client, [it for it in compared if not it.either.hook], live, method)
    try:
        return _each(objects, lambda it: [one for one in it.differing if _is_lost(it, one)])
    except UnreadableFields:
        return ()


def _is_lost(one: ObjectApply, field: ManifestField) -> bool:
    return field.manifest_value != MARK and (
        field.live_value is MISSING or one.is_of_twins(field) or one.is_left_by_helm(field)
    )


def _objects(
    client: HelmClient, compared: Sequence[ManifestDiff], live: ClusterState, method: ApplyMethod
) -> Iterator[ObjectApply]:
    def server_side() -> bool:
        return method.ask(client) is True

    for one in compared:
        if one.after and (there := live.get(one.after.ref)):
            yield ObjectApply(
                one.before, one.after, there, server_side, client.target.ignored.paths_for(there)
            )


def _change(one: ObjectApply, shows: Callable[[str], bool]) -> Change | None:
    """Return what the deploy changes of an object beyond what the code changed."""
    more = dict.fromkeys(one.removed) | ({REPLICAS: 1} if one.falls_to_one else {})
    if one.before is None:
        return taken_over(one, as_change(one, one.written, more, shows))
    return as_change(one, one.written, more, shows) if one.written or more else None


def _each(
    objects: Iterable[ObjectApply],
    fields: Callable[[ObjectApply], Sequence[ManifestField]],
    shows: Callable[[str], bool] = lambda _path: False,
) -> tuple[Change, ...]:
    return tuple(as_change(one, found, shows=shows) for one in objects if (found := fields(one)))


def _of_objects(settled: Sequence[ManifestDiff], live: ClusterState) -> Iterator[str]:
    for kept in (diff for diff in settled if diff.op == "forget"):
        fate = (
            "is gone from the cluster already"
            if live.lacks(kept.either.ref)
            else f"stays in the cluster: its annotation {POLICY} says so"
        )
        yield f"{kept.address} is no longer in the chart and {fate}"
    for namespace in _deleted_namespaces(settled):
        yield f"{namespace.address} is deleted with everything that is in that namespace"
    stored = [it.before for it in settled if it.before and it.op != "forget"]
    going = deleted_claims(stored, [it.after for it in settled if it.after])
    if lost := [named.address for named in going if not live.lacks(named)]:
        yield f"DATA IS LOST: the persistentVolumeClaimRetentionPolicy of a StatefulSet deletes {', '.join(lost)}"
    if unread := [it.address for it in settled if it.either.ref in live.denied]:
        yield f"compared with what helm stored alone, since this account may not get it: {join_names(unread)}"


def _of_fields(one: ObjectApply) -> Iterator[str]:
    address = one.after.address
    if one.falls_to_one:
        yield (
            f"spec.replicas of {address} becomes 1: the chart states no number, and the cluster fills in its default. "
            "To leave it to an autoscaler, name it in options.ignoreDifferences"
        )
    if one.staying:
        stays = as_change(one, one.staying)
        why = (
            "another manager holds it"
            if stays.holders
            else "a key of stringData is never taken out"
        )
        yield f"no longer in the chart, and stays in the cluster, since {why}: {describe_fields([stays])}"
    if one.is_done_by_hand:
        yield f"{address} is in the cluster as the chart has it now: somebody has made this change there already"
    if one.wiped:
        yield (
            f"{join_names(object_changes.format_paths(one.live, one.wiped))} of {address} "
            "was put there by others, and GOES: "
            "the chart drops the map or list around it, or has a null there. An empty one in the chart keeps it"
        )
    if one.before is None and one.shared:
        shared = describe_fields([as_change(one, one.shared)])
        yield f"others go on holding {shared}: its first change takes --repair-drift"
    if one.mixed_up:
        yield (
            f"two items of {join_names(object_changes.format_paths(one.live, one.mixed_up))} of {address} have, or had, "  # noqa: E501
            "one name or port: helm patches this release client-side, takes them for one, and may lose either"
        )
    if one.before is None and one.differing and one.is_patched_blindly:
        unset = describe_fields([as_change(one, one.differing)])
        yield f"helm takes a custom resource over as it is, and does not set {unset}"
    elif (
        one.before is None
        and one.live.is_secret
        and "data"
        in object_changes.format_paths(one.live, [*(it.path for it in one.written), *one.removed])
    ):
        yield f"{address} is there already and holds other values than the chart: the deploy writes over them"
