"""Refuses a deploy after which the garbage collector would delete an object that the row keeps."""

from collections.abc import Iterator, Sequence

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.helm.comparison import ManifestDiff
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.live.ownership import find_deleted_objects
from sluiceway.adapters.kubernetes.helm_ownership import keep_commands
from sluiceway.model.reasons import Reason
from sluiceway.model.text import join_names


def check_dependents(diffs: Sequence[ManifestDiff], cluster: ClusterState) -> None:
    """Refuse to delete every owner (``ownerReferences``) of an object that is meant to stay."""
    deleted = find_deleted_objects(diffs, cluster)
    deleted_addresses = {live.address for live in deleted}
    deleted_uids = {live.uid for live in deleted if live.uid}

    for diff in diffs:
        if diff.manifest.is_hook or diff.address in deleted_addresses:
            continue
        for owner_uids in _predict_owner_uids(diff, cluster):
            if owner_uids and owner_uids <= deleted_uids:
                owners = [live for live in deleted if live.uid in owner_uids]
                addresses = [owner.address for owner in owners]
                reason = Reason(
                    "preparation-failed",
                    f"the chart drops {join_names(addresses)}, and the cluster would then delete "
                    f"{diff.address} too, which has no other owner",
                    "Remove that object's ownerReferences, or keep what owns it: "
                    f"{keep_commands(owners)}.",
                    names={"objects": ", ".join(addresses)},
                )
                raise StepFailed(reason)


def _predict_owner_uids(diff: ManifestDiff, cluster: ClusterState) -> Iterator[frozenset[str]]:
    """Yield each set of owners that the object may have after the upgrade."""
    live = cluster.get(diff.manifest.ref)
    live_uids = live.owner_uids if live else frozenset()
    if diff.after is None:
        yield live_uids
        return

    stored_uids = diff.before.object.owner_uids if diff.before else frozenset()
    rendered_uids = diff.after.object.owner_uids
    yield (live_uids - stored_uids) | rendered_uids
    # Helm 3 replaces a custom resource's whole list, including what others have added.
    yield rendered_uids
