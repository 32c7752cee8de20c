"""The live objects of a set, read while the diff runs: one by one, or as a list where many are of one kind.

``kubectl get -f`` asks for one object at a time. Of a kind that a set holds many of in one namespace, all are read with
one request and those of the set picked out, where the job may list them (decision 0071). Secrets are never listed: a
list would bring the values of everybody else's.
"""

import json
import re
from collections.abc import Iterable
from dataclasses import dataclass, field, replace

from sluiceway.adapters.kubectl.cluster.client import Session, with_set
from sluiceway.adapters.kubectl.cluster.json_output import read_objects
from sluiceway.adapters.kubectl.commands import KEY_DENIED
from sluiceway.adapters.kubectl.errors import failed
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubectl.manifests.rendering import write_private
from sluiceway.adapters.kubernetes.digests import KEY_OBJECT, is_key
from sluiceway.adapters.kubernetes.errors.exits import succeeded
from sluiceway.adapters.kubernetes.objects import LiveObject, is_of_the_cluster
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.processes import Outcome, Running

MANY = 50
"""From how many objects of one kind in one namespace on a list is asked for. One more kubectl costs as much processor
time as about fifty requests. Where the diff asks side by side, requests in turn would outlast it sooner."""

_LISTABLE = re.compile(r"(?!Secret\.v1\.\Z)[A-Za-z][A-Za-z0-9]*\.v[a-z0-9]+\.[a-z0-9.-]*")
"""What may stand on a command line, and is no Secret."""

_Named = tuple[str, str, str]
_Manifests = tuple[Manifest, ...]


@dataclass(frozen=True, slots=True)
class Shares:
    """A set, shared out: what is listed, by the namespace as written, and what is asked for one by one."""

    listed: dict[str | None, list[Manifest]]
    alone: list[Manifest]

    @classmethod
    def of(cls, manifests: _Manifests, concurrency: int = 1) -> "Shares":
        """Share out a set, of which the diff asks about ``concurrency`` objects at once.

        One with an object that says no name is read from its own file, and nothing is listed.
        """
        groups: dict[tuple[str | None, str], list[Manifest]] = {}
        for manifest in manifests:
            groups.setdefault((manifest.namespace, _resource(manifest)), []).append(manifest)
        shares = cls({}, [])
        for (namespace, resource), group in groups.items():
            many = len(group) >= max(2, MANY // concurrency) and _LISTABLE.fullmatch(resource)
            (shares.listed.setdefault(namespace, []) if many else shares.alone).extend(group)
        return shares if all(manifest.readable for manifest in manifests) else cls({}, list(manifests))


@dataclass(frozen=True, slots=True)
class Live:
    """The live objects of a set, and the key of its seals: empty where there is none, or it may not be read."""

    objects: list[LiveObject]
    key: str = field(default="", repr=False)


@dataclass(frozen=True, slots=True)
class LiveSet:
    """The reading of a set's live objects, which runs: the lists with what is wanted of each, and the others."""

    session: Session
    manifests: _Manifests
    lists: list[tuple[Running, set[_Named]]]
    alone: Running | None

    @classmethod
    def start(cls, session: Session, manifests: _Manifests) -> "LiveSet":
        """Begin to read."""
        shares = Shares.of(manifests, session.target.concurrency or 1)
        if _wants_key(session):
            write_private(session.commands.key, key_file(session.target.namespace, manifests))
        return cls(session, manifests, _start_lists(session, shares), _start_alone(session, shares))

    def wait(self) -> Live | Failure:
        """Return the live objects. Where a list is refused, all of the set are asked for one by one."""
        found: list[LiveObject] = []
        for running, wanted in self.lists:
            objects = _answer(running.wait())
            if isinstance(objects, Reason):
                whole = self.session.place.runner.run(self.session.commands.live_set(key=_wants_key(self.session)))
                return self._read(whole, [])
            found.extend(item for item in objects if (item.api_version, item.kind, item.name) in wanted)
        return self._read(self.alone.wait(), found) if self.alone else Live(found)

    def _read(self, outcome: Outcome, listed: list[LiveObject]) -> Live | Failure:
        others = read_live_outcome(outcome, self.manifests)
        if isinstance(others, Failure):
            return others
        keys = [live for live in others if is_key(live)] if _wants_key(self.session) else []
        stated = sum(is_key(LiveObject(manifest.tree)) for manifest in self.manifests)
        own = others[:-1] if len(keys) > stated else others  # the key is named last
        return Live([*listed, *own], keys[-1].uid if keys else "")


def _wants_key(session: Session) -> bool:
    return not session.place.seal_key


def _start_lists(session: Session, shares: Shares) -> list[tuple[Running, set[_Named]]]:
    lists = []
    for namespace, group in shares.listed.items():
        resources = dict.fromkeys(map(_resource, group))
        running = session.place.runner.start(session.commands.live_list(resources, namespace))
        lists.append((running, {(m.api_version, m.kind, m.name) for m in group}))
    return lists


def _start_alone(session: Session, shares: Shares) -> Running | None:
    key = _wants_key(session)
    if not shares.listed:
        return session.place.runner.start(session.commands.live_set(key=key))
    if not shares.alone and not key:
        return None
    write_private(session.commands.alone, names_file(shares.alone))
    return session.place.runner.start(session.commands.live_alone(named=bool(shares.alone), key=key))


def read_named(
    session: Session, named: Iterable[Manifest], *, tried: bool = False, newer: bool = False
) -> list[LiveObject] | Failure:
    """Read some objects, and conceal what the Secrets among them hold. ``tried`` and ``newer``: see ``Command``."""
    manifests = tuple(named)
    if not manifests:
        return []
    write_private(session.commands.alone, names_file(manifests))
    command = session.commands.live_alone(named=True, key=False)
    command = replace(command, tried=tried, newer=command.argv if newer else ())
    found = read_live_outcome(session.place.runner.run(command), manifests)
    session.conceal_live(() if isinstance(found, Failure) else found)
    return found


def read_live_outcome(outcome: Outcome, manifests: _Manifests) -> list[LiveObject] | Failure:
    """Read the live objects of a set: what ``kubectl get`` ended with."""
    objects = _answer(outcome)
    return Failure(with_set(objects, manifests)) if isinstance(objects, Reason) else objects


def names_file(manifests: Iterable[Manifest]) -> bytes:
    """Return a file that names objects and says nothing else of them."""
    items = [
        {"apiVersion": m.api_version, "kind": m.kind, "metadata": {"name": m.name, **_namespace(m)}} for m in manifests
    ]
    return json.dumps({"apiVersion": "v1", "kind": "List", "items": items}).encode()


def key_file(namespace: str | None, manifests: _Manifests) -> bytes:
    """Return a file that names the object whose uid is the key of the seals.

    It is the one of the stack's ``namespace``, else of the first that the manifests write: the context's, which may be
    another where someone else deploys, counts only where the code names none.
    """
    written = (m.namespace for m in manifests if m.namespace and not is_of_the_cluster(m.group, m.kind))
    found = None if namespace else min(written, default=None)
    place = {"namespace": found} if found else {}
    return json.dumps({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": KEY_OBJECT, **place}}).encode()


def _answer(outcome: Outcome) -> list[LiveObject] | Reason:
    if not succeeded(outcome) and not _lacks_only_the_key(outcome):
        return failed(outcome, "kubectl get")
    return read_objects(outcome.stdout, "the live objects of the set")


def _lacks_only_the_key(outcome: Outcome) -> bool:
    """Tell whether kubectl read all but the key of the seals, which this account may not read: it goes on behind it."""
    errors = [line for line in outcome.stderr.splitlines() if line.startswith(("Error", "error", "Unable", "The "))]
    return outcome.exit_code == 1 and bool(errors) and all(line.startswith(KEY_DENIED) for line in errors)


def _namespace(manifest: Manifest) -> dict[str, str]:
    return {"namespace": manifest.namespace} if manifest.namespace else {}


def _resource(manifest: Manifest) -> str:
    """Return the kind at the manifest's version as ``kubectl get`` takes it: ``Deployment.v1.apps``, ``Pod.v1.``."""
    return f"{manifest.kind}.{manifest.api_version.removeprefix(f'{manifest.group}/')}.{manifest.group}"
