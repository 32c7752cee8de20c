"""Reading the live objects of a set, and patching their managed fields.

``kubectl get -f`` asks for one object at a time. Of a kind that a set holds many of in one namespace, all are read with
one request and those of the set picked out, where the job may list them (decision 0071). Secrets are never listed: a
list would bring the values of everybody else's. Many other objects are read by a few processes side by side.
"""

import json
import math
import re
from collections import deque
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace

from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.json_output import read_objects, read_stream
from sluiceway.adapters.kubectl.cluster.readings import ClusterReadings
from sluiceway.adapters.kubectl.commands import KEY, KEY_DENIED, NAMED, PATCH, PIECES
from sluiceway.adapters.kubectl.errors import failed
from sluiceway.adapters.kubectl.manifests import documents
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubectl.manifests.locating import locate
from sluiceway.adapters.kubernetes.digests import (
    FALLBACK_NAMESPACE,
    KEY_CONFIG_MAP,
    is_key_config_map,
)
from sluiceway.adapters.kubernetes.objects import (
    LiveObject,
    ObjectRef,
    Tree,
    api_group,
    is_cluster_scoped,
)
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.processes import Command, Outcome, Running

MANY = 50
"""From how many objects of one kind in one namespace on a list is asked for. One more kubectl costs as much processor
time as about fifty requests. Where the diff asks side by side, requests in turn would outlast it sooner."""

PER_READER = 20
MOST_READERS = 4
"""A read by name gets one more kubectl for each ``PER_READER`` objects, up to so many: each of them logs in anew."""

_LISTABLE = re.compile(r"(?!Secret\.v1\.\Z)[A-Za-z][A-Za-z0-9]*\.v[a-z0-9]+\.[a-z0-9.-]*")
"""What may stand on a command line, and is no Secret."""

PATCH_TRIES = 5
"""Right after an apply controllers write the status, and each write makes the cluster refuse a patch."""


def to_list(
    manifests: Iterable[Manifest], concurrency: int | None = None
) -> dict[str | None, list[Manifest]]:
    """Return the objects that are read by listing their kinds, by the namespace as written."""
    groups: dict[tuple[str | None, str], list[Manifest]] = {}
    for manifest in manifests:
        groups.setdefault((manifest.namespace, resource_of(manifest)), []).append(manifest)
    found: dict[str | None, list[Manifest]] = {}
    for (namespace, _), group in groups.items():
        if len(group) >= max(2, MANY // (concurrency or 1)) and is_listable(group[0]):
            found.setdefault(namespace, []).extend(group)
    return found


def is_listable(manifest: Manifest) -> bool:
    """Tell whether the kind of an object may be listed."""
    return bool(_LISTABLE.fullmatch(resource_of(manifest)))


def read_set(kubectl: Kubectl) -> ClusterReadings | Failure:
    """Read the live objects of the set and the key of its seals. Where a list is refused, each object is asked for."""
    commands = kubectl.commands
    commands.write(KEY, key_file(kubectl.target.namespace, kubectl.manifests))
    groups = to_list(kubectl.manifests, kubectl.target.concurrency)
    if groups and (found := _by_lists(kubectl, groups)):
        return found
    count = _readers(kubectl, len(kubectl.objects))
    if count == 1:
        return _with_key(kubectl, [kubectl.run(commands.get_set(key=True))], [])
    # Pieces of the set itself, not its names: what kubectl finds in it is held against what we found.
    with commands.holding(
        PIECES, [piece.encode() for piece in documents.cut(kubectl.content(), count)]
    ) as files:
        return _with_key(kubectl, _side_by_side(kubectl, _gets(kubectl, files, key=True)), [])


def _by_lists(
    kubectl: Kubectl, groups: dict[str | None, list[Manifest]]
) -> ClusterReadings | Failure | None:
    """List ``groups``, and read the other objects by name; None where a list is refused."""
    lists = [
        kubectl.commands.get_list(dict.fromkeys(map(resource_of, group)), at)
        for at, group in groups.items()
    ]
    in_lists = {manifest.identity for group in groups.values() for manifest in group}
    with _naming(
        kubectl, [manifest for manifest in kubectl.manifests if manifest.identity not in in_lists]
    ) as files:
        outcomes = _side_by_side(kubectl, [*lists, *_gets(kubectl, files, key=True)])
        found: list[LiveObject] = []
        for group, outcome in zip(groups.values(), outcomes, strict=False):
            objects = _objects(outcome)
            if isinstance(objects, Reason):
                return None
            wanted = {(m.api_version, m.kind, m.name) for m in group}
            found.extend(
                live for live in objects if (live.api_version, live.kind, live.name) in wanted
            )
        return _with_key(kubectl, outcomes, found)


def _with_key(
    kubectl: Kubectl, outcomes: Iterable[Outcome], listed: list[LiveObject]
) -> ClusterReadings | Failure:
    others = _joined(kubectl, outcomes)
    if isinstance(others, Failure):
        return others
    keys = [live for live in others if is_key_config_map(live)]
    stated = sum(is_key_config_map(LiveObject(manifest.tree)) for manifest in kubectl.manifests)
    own = others[:-1] if len(keys) > stated else others  # the key is named last
    live = _in_order(kubectl, [*listed, *own]) if listed else tuple(own)
    return ClusterReadings(live=live, key=keys[-1].uid if keys else "")


def fallback_key(kubectl: Kubectl) -> str:
    """Return the uid of the key object in ``default``; empty if it can't be read. The stacks of a job ask once."""
    cache_key = ("fallback key", kubectl.target.context)
    if cache_key not in kubectl.place.shared:
        command = kubectl.commands.get_one("configmap", KEY_CONFIG_MAP, FALLBACK_NAMESPACE)
        outcome = kubectl.run(replace(command, tried=True))
        kubectl.place.shared[cache_key] = "".join(live.uid for live in read_stream(outcome.stdout))
    return str(kubectl.place.shared[cache_key])


def _in_order(kubectl: Kubectl, objects: list[LiveObject]) -> tuple[LiveObject, ...]:
    """Return objects in the order of the set, as a read by name has them: the notes of a row follow it."""
    places = {each.identity: place for place, each in enumerate(kubectl.manifests)}

    def place(live: LiveObject) -> int:
        silent = places.get((live.group, live.kind, None, live.name), len(places))
        return places.get((live.group, live.kind, live.namespace, live.name), silent)

    return tuple(sorted(objects, key=place))


def read_named(
    kubectl: Kubectl, named: Sequence[ObjectRef], *, tried: bool = False, newer: bool = False
) -> list[LiveObject] | Failure:
    """Read some objects, and conceal what the Secrets among them hold. ``tried`` and ``newer``: see ``Command``."""
    with _naming(kubectl, named) as files:
        gets = [
            replace(get, tried=tried, newer=get.argv if newer else ())
            for get in _gets(kubectl, files, key=False)
        ]
        return read_live(kubectl, *gets)


def read_live(kubectl: Kubectl, *gets: Command) -> list[LiveObject] | Failure:
    """Run each ``get`` of objects of the set, and conceal what the Secrets among them hold."""
    found = _joined(kubectl, _side_by_side(kubectl, gets))
    kubectl.conceal_live(() if isinstance(found, Failure) else found)
    return found


def _readers(kubectl: Kubectl, objects: int) -> int:
    """Return over how many processes a read by name is spread. Each makes one request for four of the diff's."""
    return max(1, min(math.ceil(objects / PER_READER), kubectl.place.requests // 4, MOST_READERS))


@contextmanager
def _naming(kubectl: Kubectl, named: Sequence[ObjectRef]) -> Iterator[list[str]]:
    """Give the files that name some objects, one for each process that reads them."""
    pieces = [names_file(piece) for piece in documents.evenly(named, _readers(kubectl, len(named)))]
    if len(pieces) > 1:
        with kubectl.commands.holding(PIECES, pieces) as files:
            yield files
        return
    for piece in pieces:
        kubectl.commands.write(NAMED, piece)
    yield [NAMED] * len(pieces)


def _gets(kubectl: Kubectl, files: Sequence[str], *, key: bool) -> list[Command]:
    """Return a ``get`` for each file. The last one reads the ``key`` too."""
    get = kubectl.commands.get_files
    return [*map(get, files[:-1]), get(*files[-1:], key=key)] if files or key else []


def _side_by_side(kubectl: Kubectl, gets: Iterable[Command]) -> Iterator[Outcome]:
    """Yield the outcome of each command in their order. A few run at a time, however many namespaces are listed."""
    running: deque[Running] = deque()
    for command in gets:
        if len(running) > MOST_READERS:
            yield running.popleft().wait()
        running.append(kubectl.place.runner.start(command))
    while running:
        yield running.popleft().wait()


def _joined(kubectl: Kubectl, outcomes: Iterable[Outcome]) -> list[LiveObject] | Failure:
    """Return the objects of several reads, or the first error: the one that a single read names too."""
    found: list[LiveObject] = []
    for objects in map(_objects, outcomes):
        if isinstance(objects, Reason):
            return Failure(locate(objects, kubectl.manifests, "kubectl get"))
        found += objects
    return found


def patch_managed_fields(
    kubectl: Kubectl, named: Sequence[ObjectRef], wanted: Callable[[LiveObject], list[Tree] | None]
) -> Reason | None:
    """Give each object the entries that are ``wanted`` for it as it is now (None: leave it). No value changes."""
    for _ in range(PATCH_TRIES):
        found = read_named(kubectl, named, tried=True, newer=True)
        if isinstance(found, Failure):
            return found.reason
        refused = [(live, why) for live in found if (why := _patch(kubectl, live, wanted(live)))]
        if not refused:
            return None
        named = [ObjectRef.of(live) for live, _ in refused]
    return refused[0][1]


def _patch(kubectl: Kubectl, live: LiveObject, entries: list[Tree] | None) -> Reason | None:
    if entries is None:
        return None
    values = {"managedFields": entries, "resourceVersion": live.resource_version}
    patch = [
        {"op": "replace", "path": f"/metadata/{key}", "value": value}
        for key, value in values.items()
    ]
    kubectl.commands.write(NAMED, names_file([ObjectRef.of(live)]))
    kubectl.commands.write(PATCH, json.dumps(patch).encode())
    outcome = kubectl.run(kubectl.commands.patch_named())
    return None if succeeded(outcome) else failed(outcome, "kubectl patch")


def names_file(named: Iterable[ObjectRef]) -> bytes:
    """Return a file that names objects and says nothing else of them."""
    return json.dumps(
        {"apiVersion": "v1", "kind": "List", "items": list(map(_stub, named))}
    ).encode()


def key_file(namespace: str | None, manifests: Iterable[Manifest]) -> bytes:
    """Return a file that names the object whose uid is the key of the seals.

    It is the one of the stack's ``namespace``, else of the first that the manifests write: the context's, which may be
    another where someone else deploys, counts only where the code names none.
    """
    written = (
        m.namespace for m in manifests if m.namespace and not is_cluster_scoped(m.group, m.kind)
    )
    found = None if namespace else min(written, default=None)
    return json.dumps(_stub(ObjectRef("v1", "ConfigMap", found, KEY_CONFIG_MAP))).encode()


def _stub(ref: ObjectRef) -> Tree:
    place = {"namespace": ref.namespace} if ref.namespace else {}
    return {
        "apiVersion": ref.api_version,
        "kind": ref.kind,
        "metadata": {"name": ref.name, **place},
    }


def _objects(outcome: Outcome) -> list[LiveObject] | Reason:
    if not succeeded(outcome) and not _lacks_only_the_key(outcome):
        return failed(outcome, "kubectl get")
    return read_objects(outcome.stdout, "the live objects of the set")


def _lacks_only_the_key(outcome: Outcome) -> bool:
    """Tell whether kubectl read all but the key of the seals, which this account may not read."""
    errors = [
        line
        for line in outcome.stderr.splitlines()
        if line.startswith(("Error", "error", "Unable", "The "))
    ]
    return (
        outcome.exit_code == 1
        and bool(errors)
        and all(line.startswith(KEY_DENIED) for line in errors)
    )


def resource_of(found: ObjectRef | LiveObject) -> str:
    """Return the :func:`resource_name` of an object."""
    return resource_name(found.api_version, found.kind)


def resource_name(api_version: str, kind: str) -> str:
    """Return a kind at a version as ``kubectl get`` takes it: ``Deployment.v1.apps``, ``Pod.v1.``."""
    group = api_group(api_version)
    return f"{kind}.{api_version.removeprefix(f'{group}/')}.{group}"
