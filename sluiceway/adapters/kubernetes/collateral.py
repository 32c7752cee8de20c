"""Finds what the cluster deletes along with a change, so that ``protect`` can cover it.

- A Namespace takes everything in it.
- A CustomResourceDefinition takes all objects of its kind.
- A StatefulSet that is deleted or scaled down takes claims, if its retention policy says so.
- A claim takes its volume, unless the reclaim policy keeps that.
- An owner takes the objects that have no other owner, among the kinds in ``_DEPENDENT_KINDS``.

The rules apply again to whatever they find. If one of the first three can't read what it needs, the
result is unknown. The search for dependents skips the kinds that the account can't list.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple, Protocol

from sluiceway.adapters.kubernetes.digests import is_key_config_map
from sluiceway.adapters.kubernetes.objects import (
    LiveObject,
    api_group,
    as_list,
    as_mapping,
    as_string,
    format_address,
    is_built_in,
)
from sluiceway.model.facts import Collateral
from sluiceway.model.notes import REPEATS_EFFECT, Note
from sluiceway.model.order import sort_by_code_unit
from sluiceway.model.trees import get_at_path

CLAIM_KIND = "PersistentVolumeClaim"
_VOLUME_KIND = "PersistentVolume"

USUAL_PROTECTIONS = (CLAIM_KIND, _VOLUME_KIND, "Namespace", "CustomResourceDefinition")
"""The kinds that keep data, or contain what does. ``init`` proposes them as ``protect``."""

_DEPENDENT_KINDS = (
    ("v1", CLAIM_KIND),
    ("v1", "Secret"),
    ("v1", "ConfigMap"),
    ("v1", "Service"),
    ("apps/v1", "StatefulSet"),
    ("apps/v1", "Deployment"),
)
"""The kinds that keep data or an address, and those through which an operator usually owns them."""

_DERIVED_KINDS = frozenset(
    {
        ("", "Endpoints"),
        ("", "Event"),
        ("apps", "ControllerRevision"),
        ("discovery.k8s.io", "EndpointSlice"),
        ("events.k8s.io", "Event"),
        ("metrics.k8s.io", "PodMetrics"),
    }
)
"""The cluster derives these from other objects, so they are not listed."""

_REPLICA_KINDS = frozenset({("", "Pod"), ("apps", "ReplicaSet")})


class Listing(NamedTuple):
    """All objects of a kind in a namespace, or in the whole cluster if ``namespace`` is None."""

    api_version: str
    kind: str
    namespace: str | None


class ClusterReader(Protocol):
    """Reads the cluster with an adapter's tool. It is asked for each listing at most once."""

    def list_namespaced_kinds(self) -> Sequence[tuple[str, str]] | None:
        """Return an apiVersion and the name of each kind that a namespace can contain, or None."""

    def list_objects(
        self, listings: Sequence[Listing]
    ) -> Mapping[Listing, Sequence[LiveObject] | None]:
        """Return the objects of each listing, or None for one that can't be read.

        An object needs its apiVersion, kind, name, namespace, uid and ownerReferences, and from its
        spec only ``volumeName`` and ``persistentVolumeReclaimPolicy``.
        """


def find_collateral(
    reader: ClusterReader,
    deleted: Mapping[str, LiveObject],
    updated: Mapping[str, tuple[LiveObject, LiveObject]] | None = None,
) -> dict[str, tuple[Collateral, ...] | None]:
    """Return ``Facts.collateral``. Addresses that take nothing along are left out.

    ``deleted`` has the live objects that are deleted or replaced. ``updated`` has other objects as
    they are now and after the deploy, of which only StatefulSets matter. The cluster is read only
    if something is deleted, or if a StatefulSet deletes claims as it scales down.
    """
    search = _Search(reader, {live.uid for live in deleted.values()})
    losses = {address: search.follow([live]) for address, live in deleted.items()}
    for address, (before, after) in (updated or {}).items():
        claims = search.find_scaled_away_claims(before, after)
        losses[address] = None if claims is None else search.follow(claims, include_start=True)

    return {
        address: None if objects is None else _to_collateral(objects)
        for address, objects in losses.items()
        if objects != []
    }


def name_lost_claims(live: LiveObject, new: LiveObject | None) -> tuple[str, ...]:
    """Return the claims that a StatefulSet loses by becoming ``new``, or by a delete if None."""
    policy = (live, "whenDeleted") if new is None else (new, "whenScaled")
    if not is_stateful_set(live) or not _deletes_claims(*policy):
        return ()
    kept = range(0) if new is None else _list_ordinals(new)
    return tuple(
        format_address("", CLAIM_KIND, live.namespace, f"{prefix}{ordinal}")
        for prefix in _list_claim_prefixes(live)
        for ordinal in _list_ordinals(live)
        if ordinal not in kept
    )


def find_claim_ordinal(stateful_set: LiveObject, claim: LiveObject) -> int | None:
    """Return the number of the replica for which a StatefulSet made a claim, or None."""
    for prefix in _list_claim_prefixes(stateful_set):
        if match := re.fullmatch(f"{re.escape(prefix)}(0|[1-9][0-9]{{0,9}})", claim.name):
            return int(match[1])
    return None


def is_deleted_with(stateful_set: LiveObject, claim: LiveObject) -> bool:
    """Check whether deleting a live StatefulSet deletes one of the claims in its namespace."""
    if claim.owner_uids == {stateful_set.uid}:
        return True
    # The controller may not have written the owner yet.
    ordinal = find_claim_ordinal(stateful_set, claim)
    is_in_use = ordinal is not None and ordinal in _list_ordinals(stateful_set)
    return is_in_use and _deletes_claims(stateful_set, "whenDeleted")


def describe_lost_contents(live: LiveObject) -> Iterator[str]:
    """Yield a warning if deleting ``live`` deletes objects that no row lists."""
    if live.is_namespace:
        contents = "everything that is in that namespace"
    elif is_definition(live):
        contents = "every object of its kind, in every namespace"
    else:
        return
    yield Note(f"{live.address} is deleted with {contents}", REPEATS_EFFECT)


def is_stateful_set(live: LiveObject) -> bool:
    return (live.group, live.kind) == ("apps", "StatefulSet")


def is_definition(live: LiveObject) -> bool:
    return (live.group, live.kind) == ("apiextensions.k8s.io", "CustomResourceDefinition")


class _Search:
    """Applies the rules, and remembers what it has read. A result of None means unknown."""

    def __init__(self, reader: ClusterReader, deleted_uids: set[str]) -> None:
        self._reader = reader
        self._deleted_uids = deleted_uids
        self._listings: dict[Listing, Sequence[LiveObject] | None] = {}
        self._dependents: dict[str | None, dict[str, list[LiveObject]]] = {}
        self._retained_volumes: set[str] | None = None

    def follow(
        self, start: Sequence[LiveObject], *, include_start: bool = False
    ) -> list[LiveObject] | None:
        """Return everything that is deleted as a consequence of deleting ``start``."""
        seen = {live.address for live in start}
        lost = list(start) if include_start else []
        pending = list(start)
        while pending:
            live = pending.pop()
            self._deleted_uids.add(live.uid)
            contents = self._find_contents(live)
            if contents is None:
                return None
            for other in (*contents, *self._find_dependents(live)):
                if other.address not in seen:
                    seen.add(other.address)
                    lost.append(other)
                    pending.append(other)
        return lost

    def find_scaled_away_claims(
        self, before: LiveObject, after: LiveObject
    ) -> list[LiveObject] | None:
        addresses = set(name_lost_claims(before, after))
        if not addresses:
            return []
        claims = self._list([Listing("v1", CLAIM_KIND, before.namespace)])
        return claims and [claim for claim in claims if claim.address in addresses]

    def _find_contents(self, live: LiveObject) -> list[LiveObject] | None:
        if live.is_namespace:
            return self._find_namespace_contents(live.name)
        if is_definition(live):
            return self._find_custom_objects(live)
        if is_stateful_set(live) and _deletes_claims(live, "whenDeleted"):
            claims = self._list([Listing("v1", CLAIM_KIND, live.namespace)])
            return claims and [claim for claim in claims if is_deleted_with(live, claim)]
        if (live.group, live.kind) == ("", CLAIM_KIND):
            return self._find_deleted_volume(live)
        return []

    def _find_namespace_contents(self, namespace: str) -> list[LiveObject] | None:
        kinds = self._reader.list_namespaced_kinds()
        if kinds is None:
            return None
        listings = [
            Listing(api_version, kind, namespace)
            for api_version, kind in kinds
            if (api_group(api_version), kind) not in _DERIVED_KINDS
        ]
        objects = self._list(listings)
        return objects and [
            live for live in objects if live.namespace == namespace and not _is_automatic(live)
        ]

    def _find_custom_objects(self, definition: LiveObject) -> list[LiveObject] | None:
        spec = definition.spec
        versions = map(as_mapping, as_list(spec.get("versions")))
        served = [as_string(version.get("name")) for version in versions if version.get("served")]
        if not served:
            return None
        kind = as_string(get_at_path(spec, ("names", "kind")))
        return self._list([Listing(f"{as_string(spec.get('group'))}/{served[0]}", kind, None)])

    def _find_deleted_volume(self, claim: LiveObject) -> list[LiveObject]:
        """Return the claim's volume, unless it is known to be retained."""
        name = as_string(claim.spec.get("volumeName"))
        if not name:
            return []
        if self._retained_volumes is None:
            self._retained_volumes = {
                volume.name
                for volume in self._list([Listing("v1", _VOLUME_KIND, None)]) or ()
                if volume.spec.get("persistentVolumeReclaimPolicy") == "Retain"
            }
        if name in self._retained_volumes:
            return []
        return [LiveObject({"apiVersion": "v1", "kind": _VOLUME_KIND, "metadata": {"name": name}})]

    def _find_dependents(self, owner: LiveObject) -> list[LiveObject]:
        # A cluster-scoped owner takes a search of all namespaces, which only a custom one is worth.
        if not owner.uid or (owner.namespace is None and is_built_in(owner.group)):
            return []
        if owner.namespace not in self._dependents:
            self._dependents[owner.namespace] = self._index_by_owner(owner.namespace)
        candidates = self._dependents[owner.namespace].get(owner.uid, ())
        return [live for live in candidates if live.owner_uids <= self._deleted_uids]

    def _index_by_owner(self, namespace: str | None) -> dict[str, list[LiveObject]]:
        kinds = _DEPENDENT_KINDS if namespace else (*_DEPENDENT_KINDS, ("v1", "Namespace"))
        listings = [Listing(api_version, kind, namespace) for api_version, kind in kinds]
        self._read(listings)

        index = defaultdict(list)
        for listing in listings:
            for live in self._listings[listing] or ():
                for uid in live.owner_uids:
                    index[uid].append(live)
        return index

    def _list(self, listings: Sequence[Listing]) -> list[LiveObject] | None:
        self._read(listings)
        objects: list[LiveObject] = []
        for listing in listings:
            items = self._listings[listing]
            if items is None:
                return None
            objects += items
        return objects

    def _read(self, listings: Sequence[Listing]) -> None:
        if unread := [listing for listing in listings if listing not in self._listings]:
            answers = self._reader.list_objects(unread)
            self._listings.update((listing, answers.get(listing)) for listing in unread)


def _is_automatic(live: LiveObject) -> bool:
    """Check for an object that every namespace has, or that only carries out another's spec."""
    if (live.group, live.kind) in _REPLICA_KINDS:
        return bool(live.owner_uids)
    is_default_account = (live.group, live.kind, live.name) == ("", "ServiceAccount", "default")
    return is_default_account or is_key_config_map(live)


def _deletes_claims(stateful_set: LiveObject, event: str) -> bool:
    path = ("persistentVolumeClaimRetentionPolicy", event)
    return bool(get_at_path(stateful_set.spec, path) == "Delete")


def _list_claim_prefixes(stateful_set: LiveObject) -> Iterator[str]:
    for template in as_list(stateful_set.spec.get("volumeClaimTemplates")):
        yield f"{as_string(get_at_path(template, ('metadata', 'name')))}-{stateful_set.name}-"


def _list_ordinals(stateful_set: LiveObject) -> range:
    start = _as_int(get_at_path(stateful_set.spec, ("ordinals", "start")), default=0)
    return range(start, start + _as_int(stateful_set.spec.get("replicas"), default=1))


def _as_int(node: Any, default: int) -> int:
    return node if type(node) is int else default


def _to_collateral(objects: Iterable[LiveObject]) -> tuple[Collateral, ...]:
    ordered = sort_by_code_unit(objects, key=lambda live: live.address)
    return tuple(Collateral(live.address, live.kind) for live in ordered)
