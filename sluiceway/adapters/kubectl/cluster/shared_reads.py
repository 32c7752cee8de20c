"""Lets the many small stacks of a scan pick their live objects from lists that they share.

A small stack spends most of its time starting kubectl, once for the diff and once for the read.
The diff is always the stack's own. The read can be replaced by a list that another stack fetched a
moment ago. The preview uses such a list only if its diff confirms it.
"""

import threading
import time
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import NamedTuple

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.json_output import parse_objects
from sluiceway.adapters.kubectl.cluster.live_objects import is_listable, select_objects_to_list
from sluiceway.adapters.kubectl.cluster.readings import ClusterReadings
from sluiceway.adapters.kubectl.cluster.references import format_key_file, versioned_resource
from sluiceway.adapters.kubectl.manifests.manifest import Identity, Manifest
from sluiceway.adapters.kubernetes.object_changes import was_applied_client_side
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.processes import STDOUT_LIMIT_MIB, Outcome

MAX_LIST_AGE_SECONDS = 5.0

STACKS_BEFORE_LISTING = 4
"""This many stacks of a namespace read by name before the first list is fetched."""

PROCESS_COST = 400_000
"""The CPU cost of starting kubectl, in bytes of a list. That is about 50 Deployments."""

_FAILED_LIST_COST = STDOUT_LIMIT_MIB * 2**20
"""A list that is refused or too large counts as the largest possible list."""


def read_from_shared_lists(kubectl: Kubectl) -> ClusterReadings | None:
    """Return the set's live objects from recent lists, or None if the stack must read them."""
    if not kubectl.may_share_reads or not all(map(is_listable, kubectl.objects)):
        return None
    # A large set fetches lists of its own.
    if select_objects_to_list(kubectl.manifests):
        return None

    by_namespace: dict[str | None, list[Manifest]] = {}
    for manifest in kubectl.objects:
        by_namespace.setdefault(manifest.namespace or kubectl.target.namespace, []).append(manifest)

    key_uid = kubectl.workplace.shared.get(_key_cache_key(kubectl))
    results: dict[Identity, LiveObject | None] = {}
    for namespace, manifests in by_namespace.items():
        cache_key = ("lists", kubectl.target.context, namespace)
        lists = kubectl.workplace.shared.setdefault(cache_key, _NamespaceLists(namespace))
        with lists.lock:
            lists.budget += PROCESS_COST // len(by_namespace)
            if key_uid is not None and lists.refresh(kubectl, map(versioned_resource, manifests)):
                results |= {manifest.identity: lists.find(manifest) for manifest in manifests}
    if key_uid is None or len(results) < len(kubectl.objects):
        return None

    live_objects = [live for manifest in kubectl.objects if (live := results[manifest.identity])]
    # These objects can put a change on the row that is not in the diff, so nothing confirms it.
    if any(live.deletion_time or was_applied_client_side(live) for live in live_objects):
        return None
    return ClusterReadings(live=tuple(live_objects), key_uid=key_uid, is_shared=True)


def share_key(kubectl: Kubectl, key_uid: str) -> None:
    """Remember the key of the seals for other stacks. A missing key may still be created."""
    if kubectl.may_share_reads and key_uid:
        kubectl.workplace.shared[_key_cache_key(kubectl)] = key_uid


def _key_cache_key(kubectl: Kubectl) -> object:
    key_file = format_key_file(kubectl.target.namespace, kubectl.manifests)
    return ("key", kubectl.target.cluster_flags(), key_file)


class _CachedList(NamedTuple):
    requested_at: float
    objects_by_name: dict[str, LiveObject]


@dataclass(slots=True)
class _NamespaceLists:
    """The lists that the stacks of a scan have fetched in one namespace."""

    namespace: str | None
    budget: int = -(STACKS_BEFORE_LISTING + 1) * PROCESS_COST
    """What reading by name would have cost so far, minus what the lists did cost.

    Nothing is listed while it is negative. A namespace that is full of unrelated objects therefore
    costs one list, and not one every few seconds.
    """
    by_resource: dict[str, _CachedList] = field(default_factory=dict, repr=False)
    lock: threading.Lock = field(default_factory=threading.Lock)

    def find(self, manifest: Manifest) -> LiveObject | None:
        return self.by_resource[versioned_resource(manifest)].objects_by_name.get(manifest.name)

    def refresh(self, kubectl: Kubectl, resources: Iterable[str]) -> bool:
        """Fetch missing lists if the budget allows. Returns whether all lists are now available."""
        now = time.monotonic()
        self.by_resource = {
            resource: cached
            for resource, cached in self.by_resource.items()
            if now - cached.requested_at < MAX_LIST_AGE_SECONDS
        }
        new_lists = {
            resource: _CachedList(now, {})
            for resource in resources
            if resource not in self.by_resource
        }
        if not new_lists:
            return True
        if self.budget < 0:
            return False

        outcome = kubectl.run(kubectl.commands.list_kinds(new_lists, self.namespace))
        live_objects = _parse_list(outcome)
        if live_objects is None:
            self.budget -= _FAILED_LIST_COST
            return False

        self.budget -= PROCESS_COST + len(outcome.stdout)
        for live in live_objects:
            if new_list := new_lists.get(versioned_resource(live)):
                new_list.objects_by_name[live.name] = live
        self.by_resource |= new_lists
        return True


def _parse_list(outcome: Outcome) -> list[LiveObject] | None:
    if not succeeded(outcome):
        return None
    try:
        return parse_objects(outcome.stdout, "a list")
    except StepFailed:
        return None
