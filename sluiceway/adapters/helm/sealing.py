"""What an approval of a release covers: the rendered objects on its row, and which live ones it deletes."""

from collections.abc import Iterable, Mapping, Sequence

from sluiceway.adapters.helm import manifests
from sluiceway.adapters.helm.comparison import Compared
from sluiceway.adapters.helm.live import namespaces
from sluiceway.adapters.helm.live.lookup import Live, Named
from sluiceway.adapters.helm.manifests import Item
from sluiceway.adapters.helm.readings import Readings
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.helm.stored.release import RELEASE
from sluiceway.adapters.kubernetes.digests import NO_KEY, Stated, seal
from sluiceway.model.changes import Change
from sluiceway.model.sealing import Seals

NO_UID = Seals(None, "this account may not get an object that the row deletes, or a Secret that it changes")


def seals(session: Session, readings: Readings, changes: Sequence[Change]) -> Seals:
    """Seal what goes out for each change of a row.

    The uid of a live Secret is its salt, but only in the release's namespace: whoever runs helm may read those.
    """
    target, live, inputs = session.target, readings.live, readings.drawn.inputs
    key = session.place.seal_key or live.uid(namespaces.key_ref(target))
    if not key:
        return NO_KEY
    session.place.conceal([key])
    stated, deleted = _objects_at(readings, changes), going(readings.compared, changes)
    plain = (item.object for items in stated.values() for item in items if not item.hook)
    secrets = {it.address: Named.of(it) for it in plain if it.is_secret and it.namespace == target.namespace}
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


def going(compared: Iterable[Compared], changes: Iterable[Change]) -> dict[str, Named]:
    """Return the objects of the release that a row deletes, by address. A hook has no uid that lasts."""
    deleted = {change.address for change in changes if change.op == "delete"}
    dropped = (it.either for it in compared if it.after is None and it.address in deleted)
    return {item.address: Named.of(item.object) for item in dropped if not item.hook}


def _uids(live: Live, names: Mapping[str, Named]) -> dict[str, str]:
    return {address: live.uid(named) for address, named in names.items()}


def _objects_at(readings: Readings, changes: Sequence[Change]) -> dict[str, list[Item]]:
    """Return what a deploy puts out at each address: a hook may have the name of a plain object.

    Where the release itself is on the row, that is all of its objects.
    """
    cluster_kinds = manifests.clusterwide(readings.stored)
    items = [manifests.placed(item, cluster_kinds) for item in readings.items if not item.only_a_test]
    found: dict[str, list[Item]] = {change.address: [] for change in changes}
    for item in (*readings.crds.items, *items):
        if item.address in found:
            found[item.address].append(item)
    return found | {address: items for address in found if address.startswith(f"{RELEASE}/")}
