"""Lists whole kinds, so that ``kubernetes/collateral.py`` can find what a delete takes along."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.json_output import parse_objects
from sluiceway.adapters.kubectl.cluster.references import format_resource
from sluiceway.adapters.kubernetes.collateral import Listing
from sluiceway.adapters.kubernetes.objects import LiveObject, api_group

_MIN_RESOURCE_COLUMNS = 4
"""The name, apiVersion, scope and kind. A column of short names may follow the name."""

_Objects = dict[Listing, Sequence[LiveObject] | None]


@dataclass(frozen=True, slots=True)
class KubectlReader:
    """A ``ClusterReader`` that needs one command for all kinds of a namespace."""

    kubectl: Kubectl

    def list_namespaced_kinds(self) -> Sequence[tuple[str, str]] | None:
        outcome = self.kubectl.run(self.kubectl.commands.list_namespaced_resources())
        rows = [line.split() for line in outcome.stdout.decode("utf-8", "replace").splitlines()]
        if not succeeded(outcome) or not rows or min(map(len, rows)) < _MIN_RESOURCE_COLUMNS:
            return None
        return sorted({(api_version, kind) for *_, api_version, _, kind in rows})

    def list_objects(
        self, listings: Sequence[Listing]
    ) -> Mapping[Listing, Sequence[LiveObject] | None]:
        by_namespace: dict[str | None, list[Listing]] = {}
        for listing in listings:
            by_namespace.setdefault(listing.namespace, []).append(listing)

        objects: _Objects = {}
        for batch in by_namespace.values():
            objects |= self._list_batch(batch)
        return objects

    def _list_batch(self, batch: Sequence[Listing]) -> _Objects:
        """List kinds of one namespace. If that fails, halve them to find the unreadable ones."""
        live_objects = self._get(batch)
        if live_objects is None:
            if len(batch) == 1:
                return {batch[0]: None}
            middle = len(batch) // 2
            return self._list_batch(batch[:middle]) | self._list_batch(batch[middle:])

        by_kind: dict[tuple[str, str], list[LiveObject]] = {}
        for live in live_objects:
            by_kind.setdefault((live.group, live.kind), []).append(live)
        return {
            listing: by_kind.get((api_group(listing.api_version), listing.kind), [])
            for listing in batch
        }

    def _get(self, batch: Sequence[Listing]) -> list[LiveObject] | None:
        resources = [format_resource(listing.api_version, listing.kind) for listing in batch]
        outcome = self.kubectl.run(
            self.kubectl.commands.list_contents(resources, batch[0].namespace)
        )
        try:
            return parse_objects(outcome.stdout, "a list") if succeeded(outcome) else None
        except UnreadableOutput:
            return None
