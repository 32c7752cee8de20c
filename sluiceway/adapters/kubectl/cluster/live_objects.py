"""Reading the live objects of a set, and patching their managed fields.

``kubectl get -f`` asks for one object at a time. Of a kind that a set holds many of in one namespace, all are read with
one request and those of the set picked out, where the job may list them (decision 0071). Secrets are never listed: a
list would bring the values of everybody else's.
"""

import json
import re
from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace

from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.json_output import read_objects
from sluiceway.adapters.kubectl.cluster.readings import Readings
from sluiceway.adapters.kubectl.commands import KEY, KEY_DENIED, NAMED, PATCH
from sluiceway.adapters.kubectl.errors import failed
from sluiceway.adapters.kubectl.manifests.documents import Manifest, ObjectRef
from sluiceway.adapters.kubectl.manifests.locating import locate
from sluiceway.adapters.kubernetes.digests import KEY_OBJECT, is_key
from sluiceway.adapters.kubernetes.objects import LiveObject, Tree, is_of_the_cluster
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.processes import Command, Outcome

MANY = 50
"""From how many objects of one kind in one namespace on a list is asked for. One more kubectl costs as much processor
time as about fifty requests. Where the diff asks side by side, requests in turn would outlast it sooner."""

_LISTABLE = re.compile(r"(?!Secret\.v1\.\Z)[A-Za-z][A-Za-z0-9]*\.v[a-z0-9]+\.[a-z0-9.-]*")
"""What may stand on a command line, and is no Secret."""

PATCH_TRIES = 5
"""Right after an apply controllers write the status, and each write makes the cluster refuse a patch."""


def to_list(manifests: Iterable[Manifest], concurrency: int | None = None) -> dict[str | None, list[Manifest]]:
    """Return the objects that are read by listing their kinds, by the namespace as written."""
    groups: dict[tuple[str | None, str], list[Manifest]] = {}
    for manifest in manifests:
        groups.setdefault((manifest.namespace, _resource(manifest)), []).append(manifest)
    found: dict[str | None, list[Manifest]] = {}
    for (namespace, resource), group in groups.items():
        if len(group) >= max(2, MANY // (concurrency or 1)) and _LISTABLE.fullmatch(resource):
            found.setdefault(namespace, []).extend(group)
    return found


def read_set(kubectl: Kubectl) -> Readings | Failure:
    """Read the live objects of the set and the key of its seals. Where a list is refused, each object is asked for."""
    commands, start, key = kubectl.commands, kubectl.place.runner.start, not kubectl.place.seal_key
    if key:
        commands.write(KEY, key_file(kubectl.target.namespace, kubectl.manifests))
    groups = to_list(kubectl.manifests, kubectl.target.concurrency)
    if not groups:
        return _with_key(kubectl, kubectl.run(commands.get_set(key=key)), [])
    lists = [start(commands.get_list(dict.fromkeys(map(_resource, group)), at)) for at, group in groups.items()]
    in_lists = {manifest.identity for group in groups.values() for manifest in group}
    others = [manifest for manifest in kubectl.manifests if manifest.identity not in in_lists]
    commands.write(NAMED, names_file(others))
    rest = start(commands.get_files(*([NAMED] if others else []), key=key)) if others or key else None
    found: list[LiveObject] = []
    for running, group in zip(lists, groups.values(), strict=True):
        objects = _objects(running.wait())
        if isinstance(objects, Reason):
            return _with_key(kubectl, kubectl.run(commands.get_set(key=key)), [])
        wanted = {(m.api_version, m.kind, m.name) for m in group}
        found.extend(live for live in objects if (live.api_version, live.kind, live.name) in wanted)
    return _with_key(kubectl, rest.wait(), found) if rest else Readings(live=tuple(found))


def _with_key(kubectl: Kubectl, outcome: Outcome, listed: list[LiveObject]) -> Readings | Failure:
    others = _objects(outcome)
    if isinstance(others, Reason):
        return Failure(locate(others, kubectl.manifests))
    keys = [] if kubectl.place.seal_key else [live for live in others if is_key(live)]
    stated = sum(is_key(LiveObject(manifest.tree)) for manifest in kubectl.manifests)
    own = others[:-1] if len(keys) > stated else others  # the key is named last
    return Readings(live=(*listed, *own), key=keys[-1].uid if keys else "")


def read_named(
    kubectl: Kubectl, named: Sequence[ObjectRef], *, tried: bool = False, newer: bool = False
) -> list[LiveObject] | Failure:
    """Read some objects, and conceal what the Secrets among them hold. ``tried`` and ``newer``: see ``Command``."""
    if not named:
        return []
    kubectl.commands.write(NAMED, names_file(named))
    command = kubectl.commands.get_files(NAMED)
    return read_live(kubectl, replace(command, tried=tried, newer=command.argv if newer else ()))


def read_live(kubectl: Kubectl, command: Command) -> list[LiveObject] | Failure:
    """Run a ``get`` of objects of the set, and conceal what the Secrets among them hold."""
    found = _objects(kubectl.run(command))
    if isinstance(found, Reason):
        return Failure(locate(found, kubectl.manifests))
    kubectl.conceal_live(found)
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
    patch = [{"op": "replace", "path": f"/metadata/{key}", "value": value} for key, value in values.items()]
    kubectl.commands.write(NAMED, names_file([ObjectRef.of(live)]))
    kubectl.commands.write(PATCH, json.dumps(patch).encode())
    outcome = kubectl.run(kubectl.commands.patch_named())
    return None if succeeded(outcome) else failed(outcome, "kubectl patch")


def names_file(named: Iterable[ObjectRef]) -> bytes:
    """Return a file that names objects and says nothing else of them."""
    return json.dumps({"apiVersion": "v1", "kind": "List", "items": list(map(_stub, named))}).encode()


def key_file(namespace: str | None, manifests: Iterable[Manifest]) -> bytes:
    """Return a file that names the object whose uid is the key of the seals.

    It is the one of the stack's ``namespace``, else of the first that the manifests write: the context's, which may be
    another where someone else deploys, counts only where the code names none.
    """
    written = (m.namespace for m in manifests if m.namespace and not is_of_the_cluster(m.group, m.kind))
    found = None if namespace else min(written, default=None)
    return json.dumps(_stub(ObjectRef("v1", "ConfigMap", found, KEY_OBJECT))).encode()


def _stub(ref: ObjectRef) -> Tree:
    place = {"namespace": ref.namespace} if ref.namespace else {}
    return {"apiVersion": ref.api_version, "kind": ref.kind, "metadata": {"name": ref.name, **place}}


def _objects(outcome: Outcome) -> list[LiveObject] | Reason:
    if not succeeded(outcome) and not _lacks_only_the_key(outcome):
        return failed(outcome, "kubectl get")
    return read_objects(outcome.stdout, "the live objects of the set")


def _lacks_only_the_key(outcome: Outcome) -> bool:
    """Tell whether kubectl read all but the key of the seals, which this account may not read."""
    errors = [line for line in outcome.stderr.splitlines() if line.startswith(("Error", "error", "Unable", "The "))]
    return outcome.exit_code == 1 and bool(errors) and all(line.startswith(KEY_DENIED) for line in errors)


def _resource(manifest: Manifest) -> str:
    """Return the kind at the manifest's version as ``kubectl get`` takes it: ``Deployment.v1.apps``, ``Pod.v1.``."""
    return f"{manifest.kind}.{manifest.api_version.removeprefix(f'{manifest.group}/')}.{manifest.group}"
