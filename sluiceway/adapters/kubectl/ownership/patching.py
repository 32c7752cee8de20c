"""Patches of managed fields: they change who holds what, and no value."""

import json
from collections.abc import Callable, Iterable

from sluiceway.adapters.kubectl.cluster.client import Session
from sluiceway.adapters.kubectl.cluster.live_objects import names_file, read_named
from sluiceway.adapters.kubectl.errors import failed
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubectl.manifests.rendering import write_private
from sluiceway.adapters.kubernetes.errors.exits import succeeded
from sluiceway.adapters.kubernetes.objects import LiveObject, Tree
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure

TRIES = 5
"""Right after an apply controllers write the status, and each write makes the cluster refuse the patch."""


def patch_entries(
    session: Session, manifests: Iterable[Manifest], wanted: Callable[[LiveObject], list[Tree] | None]
) -> Reason | None:
    """Give each object the entries that are ``wanted`` for it as it is now (None: those that it has)."""
    for _ in range(TRIES):
        found = read_named(session, manifests, tried=True, newer=True)
        if isinstance(found, Failure):
            return found.reason
        refused = [(live, why) for live in found if (why := _patch(session, live, wanted(live)))]
        if not refused:
            return None
        manifests = [_named(live) for live, _ in refused]
    return refused[0][1]


def _named(live: LiveObject) -> Manifest:
    return Manifest("", 0, live.api_version, live.kind, live.namespace, live.name, generated_name=False, tree={})


def _patch(session: Session, live: LiveObject, entries: list[Tree] | None) -> Reason | None:
    if entries is None:
        return None
    values = {"managedFields": entries, "resourceVersion": live.resource_version}
    patch = [{"op": "replace", "path": f"/metadata/{key}", "value": value} for key, value in values.items()]
    write_private(session.commands.alone, names_file([_named(live)]))
    write_private(session.commands.patch, json.dumps(patch).encode())
    outcome = session.place.runner.run(session.commands.patch_alone())
    return None if succeeded(outcome) else failed(outcome, "kubectl patch")
