"""Live objects for the many small stacks of a scan, picked from lists that they share.

Most of what such a stack costs is starting kubectl, twice. The diff is always its own and fresh. The read beside it may
come from a list that another stack asked for a moment ago, if the diff bears it out.
"""

import threading
import time
from collections.abc import Iterable
from dataclasses import dataclass, field

from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.json_output import read_objects
from sluiceway.adapters.kubectl.cluster.live_objects import (
    is_listable,
    key_file,
    resource_of,
    to_list,
)
from sluiceway.adapters.kubectl.cluster.readings import ClusterReadings
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubernetes.object_changes import was_applied_client_side
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.reasons import Reason
from sluiceway.processes import STDOUT_LIMIT_MIB

FRESH = 5.0
"""Seconds for which a list is used, from when it was asked for."""

FIRST = 4
"""So many stacks of a namespace read by name before anything is listed."""

PROCESS = 400_000
"""The bytes of a list that cost as much processor time as one more kubectl: some fifty Deployments."""


@dataclass(slots=True)
class _Namespace:
    """What the stacks of a scan have listed in one namespace.

    ``saved`` is what reading by name would have cost, less what the lists did, in bytes. Nothing is listed while it is
    below zero: so a namespace that is full of other people's objects costs one list, and not one every few seconds.
    """

    saved: int = -(FIRST + 1) * PROCESS
    lists: dict[str, tuple[float, dict[str, LiveObject]]] = field(default_factory=dict, repr=False)
    """By kind, when it was asked for, and its objects by name."""
    lock: threading.Lock = field(default_factory=threading.Lock)


def shared_read(kubectl: Kubectl) -> ClusterReadings | None:
    """Return the live objects of the set as they were at most ``FRESH`` seconds ago; None where it has to read them.

    So it has where a live object can put a change on the row that no diff shows: nothing would bear that out.
    """
    if (
        not kubectl.shares
        or to_list(kubectl.manifests)
        or not all(map(is_listable, kubectl.objects))
    ):
        return None
    key = kubectl.place.shared.get(_key_of(kubectl))
    groups: dict[str | None, list[Manifest]] = {}
    for each in kubectl.objects:
        groups.setdefault(each.namespace or kubectl.target.namespace, []).append(each)
    found: dict[object, LiveObject | None] = {}
    for namespace, group in groups.items():
        there = kubectl.place.shared.setdefault(
            ("lists", kubectl.target.context, namespace), _Namespace()
        )
        with there.lock:
            there.saved += PROCESS // len(groups)
            if key is not None and _has_listed(kubectl, there, namespace, map(resource_of, group)):
                found |= {
                    each.identity: there.lists[resource_of(each)][1].get(each.name)
                    for each in group
                }
    if key is None or len(found) < len(kubectl.objects):
        return None
    live = tuple(it for each in kubectl.objects if (it := found[each.identity]))
    return (
        None
        if any(it.deletion_time or was_applied_client_side(it) for it in live)
        else ClusterReadings(live=live, key=key, shared=True)
    )


def share_key(kubectl: Kubectl, key: str) -> None:
    """Keep the key of the seals that a stack has read for the others. None is not kept: it may yet be made."""
    if kubectl.shares and key:
        kubectl.place.shared[_key_of(kubectl)] = key


def _key_of(kubectl: Kubectl) -> object:
    return (
        "key",
        kubectl.target.cluster_flags(),
        key_file(kubectl.target.namespace, kubectl.manifests),
    )


def _has_listed(
    kubectl: Kubectl, there: _Namespace, namespace: str | None, kinds: Iterable[str]
) -> bool:
    """Tell whether there are fresh lists of these kinds, after asking for those that are missing where that pays."""
    now = time.monotonic()
    there.lists = {kind: listed for kind, listed in there.lists.items() if now - listed[0] < FRESH}
    missing: dict[str, dict[str, LiveObject]] = {
        kind: {} for kind in kinds if kind not in there.lists
    }
    if not missing or there.saved < 0:
        return not missing
    outcome = kubectl.run(kubectl.commands.get_list(missing, namespace))
    objects = read_objects(outcome.stdout, "a list") if succeeded(outcome) else None
    if objects is None or isinstance(objects, Reason):
        there.saved -= STDOUT_LIMIT_MIB << 20  # refused or too large: as dear as a list can be
        return False
    there.saved -= PROCESS + len(outcome.stdout)
    for live in objects:
        missing.get(resource_of(live), {})[live.name] = live
    there.lists |= {kind: (now, named) for kind, named in missing.items()}
    return True
