"""Objects that move to a new version of their kind while their managed fields name an old one.

For an apply the API server converts an object to each version that an entry names. That fails for good where such a
version is gone, or lacks a new field. Without a conversion webhook all versions have the same paths, so those entries
can be given the new version.
"""

from collections.abc import Iterable

from sluiceway.adapters.kubectl.cluster.client import Session
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubectl.ownership.patching import patch_entries
from sluiceway.adapters.kubectl.stages.split import Split
from sluiceway.adapters.kubernetes import crd
from sluiceway.adapters.kubernetes.managed_fields import entries_of
from sluiceway.adapters.kubernetes.objects import LiveObject, Tree, items
from sluiceway.model.reasons import Reason


def held_back(manifests: Iterable[Manifest], split: Split) -> list[Manifest]:
    """Return those of the unchecked objects that an entry of an old version keeps from being applied."""
    needs, found = split.lacking.needs, []
    for manifest in manifests:
        diff, definition = split.unchecked[needs.address(manifest)], needs.definition(manifest)
        if diff.live and definition and not crd.has_webhook(definition):
            old, known = {entry.api_version for entry in entries_of(diff.live)}, crd.versions(definition)
            if any(it not in known or crd.undeclared(diff.either, definition, it) for it in old):
                found.append(manifest)
    return found


def renew_entries(session: Session, manifests: Iterable[Manifest]) -> Reason | None:
    """Give each entry the manifest's version. Who holds what stays as it is."""
    return patch_entries(session, manifests, _renewed)


def _renewed(live: LiveObject) -> list[Tree]:
    return [{**entry, "apiVersion": live.api_version} for entry in items(live.metadata.get("managedFields"))]
