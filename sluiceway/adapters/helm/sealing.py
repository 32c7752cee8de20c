"""What an approval of a release covers: the rendered objects on its row, and which live ones it deletes."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field

from sluiceway.adapters.helm.lookup import Named
from sluiceway.adapters.helm.manifests import Item
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.helm.uids import Denied, Lookup
from sluiceway.adapters.kubernetes.sealing import KEY_OBJECT, NO_KEY, Stated, seal
from sluiceway.model.reasons import Reason
from sluiceway.model.sealing import Seals

NO_UID = Seals(None, "this account may not get an object that the row deletes, or a Secret that it changes")


@dataclass(frozen=True, slots=True)
class Sealed:
    """The seals of a row, and of each object that it deletes the address, the name and the uid."""

    seals: Seals
    going: tuple[tuple[str, Named, str], ...] = field(default=(), repr=False)


@dataclass(frozen=True, slots=True)
class Sealing:
    """The reading of what seals take from the cluster, which runs. ``key`` is set where it was known before."""

    session: Session
    key: str = field(repr=False)
    going: Mapping[str, Named]
    secrets: Mapping[str, Named]
    lookup: Lookup | None

    @classmethod
    def start(
        cls, session: Session, changed: Iterable[Item] = (), deleted: Iterable[Item] = (), *, validate: bool = False
    ) -> "Sealing":
        """Begin to read the key, and the uids of what is ``deleted`` and of the Secrets among what is ``changed``.

        Only Secrets of the release's namespace: whoever runs helm may read those. A hook has no uid that lasts.
        """
        key = session.place.seal_key or session.place.shared.get(_key_object(session), "")
        going = {item.address: Named.of(item.object) for item in deleted}
        own = (item for item in changed if not item.hook and item.object.namespace == session.target.namespace)
        secrets = {item.address: Named.of(item.object) for item in own if item.object.is_secret}
        wanted = [*(() if key else (_key_object(session),)), *going.values(), *secrets.values()]
        return cls(session, key, going, secrets, Lookup.start(session, wanted, validate=validate) if wanted else None)

    def finish(self, stated: Mapping[str, Sequence[Item]], inputs: str = "") -> Sealed | Reason:
        """Seal what goes out for each address of a row. The ``inputs`` of a chart that draws may hold secrets."""
        uids = self.lookup.wait() if self.lookup else {}
        if isinstance(uids, Reason):
            return uids
        if isinstance(uids, Denied):
            return Sealed(NO_KEY if uids.key else NO_UID)
        key = self.key or uids[_key_object(self.session)]
        if not key:
            return Sealed(NO_KEY)
        self.session.place.conceal([key])
        self.session.place.shared[_key_object(self.session)] = key
        going, salts = ({address: uids[it] for address, it in side.items()} for side in (self.going, self.secrets))
        objects = [
            Stated(
                address,
                [[item.tree for item in sorted(items, key=lambda item: item.key)], going.get(address), inputs],
                secret=bool(inputs) or any(item.object.is_secret for item in items),
                salt=salts.get(address, ""),
            )
            for address, items in sorted(stated.items())
        ]
        return Sealed(seal(key, objects), tuple((address, it, going[address]) for address, it in self.going.items()))


def at(addresses: Iterable[str], items: Iterable[Item]) -> dict[str, list[Item]]:
    """Return what a deploy puts out at each of the addresses: a hook may have the name of a plain object."""
    found: dict[str, list[Item]] = {address: [] for address in addresses}
    for item in items:
        if item.address in found and not item.only_a_test:
            found[item.address].append(item)
    return found


def _key_object(session: Session) -> Named:
    return Named("v1", "ConfigMap", session.target.namespace, KEY_OBJECT)
