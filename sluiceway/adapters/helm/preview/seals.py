"""Computes the seals of a row."""

from collections.abc import Iterable, Iterator, Sequence

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.helm import manifests
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.comparison import ManifestDiff
from sluiceway.adapters.helm.live.lookup import FALLBACK_KEY, key_ref
from sluiceway.adapters.helm.manifests import ChartManifest
from sluiceway.adapters.helm.preview.readings import ReleaseReadings
from sluiceway.adapters.helm.release import RELEASE
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.kubernetes.digests import (
    SealInput,
    equivalent_seals,
    seal_objects,
    seal_without_values,
)
from sluiceway.adapters.kubernetes.objects import ObjectRef
from sluiceway.model.changes import Change
from sluiceway.model.sealing import Seals

_UNREADABLE_UID = (
    "this account may not get an object that the row deletes, or a Secret that it changes"
)


def seals(client: HelmClient, readings: ReleaseReadings, changes: Sequence[Change]) -> Seals:
    """Return the keyed digests of what a deploy applies for each change of a row."""
    own_key = client.place.seal_key
    key_uid = readings.live.uid(key_ref(client.target)) or readings.live.uid(FALLBACK_KEY)
    client.place.conceal([own_key, key_uid])
    stated = _stated(client.target, readings, changes)
    return (
        seal_without_values(key_uid, _UNREADABLE_UID)
        if stated is None
        else seal_objects(key_uid, stated, own_key)
    )


def other_seals(
    readings: ReleaseReadings, place: Workplace, changes: Sequence[Change]
) -> Iterator[Seals]:
    """Return the seals under which an earlier preview of the same row may have been approved."""
    target = HelmTarget.of(place.stack)
    # Only a preview of an install uses the fallback, and the deploy's own preview has then read it too.
    key_uids = [readings.live.uid(ref) for ref in (key_ref(target), FALLBACK_KEY)]
    return equivalent_seals(place.seal_key, key_uids, _stated(target, readings, changes))


def _stated(
    target: HelmTarget, readings: ReleaseReadings, changes: Sequence[Change]
) -> list[SealInput] | None:
    """Return what the digests are made of; None if a uid that belongs in them may not be read.

    The uid of a live Secret is its salt, but only in the release's namespace: whoever runs helm may read those.
    """
    live, inputs = readings.live, readings.drawn.inputs
    stated, deleted = _objects_at(readings, changes), deleted_objects(readings.compared, changes)
    plain = (item.object for items in stated.values() for item in items if not item.hook)
    secrets = {
        it.address: ObjectRef.of(it)
        for it in plain
        if it.is_secret and it.namespace == target.namespace
    }
    if not live.denied.keys().isdisjoint([*deleted.values(), *secrets.values()]):
        return None
    uids, salts = (
        {address: live.uid(ref) for address, ref in side.items()} for side in (deleted, secrets)
    )
    return [
        SealInput(
            address,
            [
                [item.tree for item in sorted(items, key=lambda item: item.key)],
                uids.get(address),
                inputs,
            ],
            # the inputs may hold secrets
            is_secret=bool(inputs) or any(item.object.is_secret for item in items),
            salt=salts.get(address, ""),
        )
        for address, items in sorted(stated.items())
    ]


def deleted_objects(
    compared: Iterable[ManifestDiff], changes: Iterable[Change]
) -> dict[str, ObjectRef]:
    """Return the objects of the release that a row deletes, by address. A hook has no uid that lasts."""
    deleted = {change.address for change in changes if change.op == "delete"}
    dropped = (it.either for it in compared if it.after is None and it.address in deleted)
    return {item.address: item.ref for item in dropped if not item.hook}


def _objects_at(
    readings: ReleaseReadings, changes: Sequence[Change]
) -> dict[str, list[ChartManifest]]:
    """Return what a deploy applies at each address: a hook may have the name of a plain object.

    Where the release itself is on the row, that is all of its objects.
    """
    placed = manifests.placed(readings.items, manifests.clusterwide(readings.stored))
    items = [item for item in placed if not item.only_a_test]
    found: dict[str, list[ChartManifest]] = {change.address: [] for change in changes}
    for item in (*readings.crds.items, *items):
        if item.address in found:
            found[item.address].append(item)
    return found | {address: items for address in found if address.startswith(f"{RELEASE}/")}
