"""The last step of a takeover: a patch of the managed fields, after which the stack alone holds what it states."""

from sluiceway.adapters.kubectl.cluster.client import Session
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubectl.ownership.former_deployers import unshared
from sluiceway.adapters.kubectl.ownership.patching import patch_entries


def hand_over(session: Session, manifests: tuple[Manifest, ...]) -> tuple[str, ...]:
    """Patch the objects, and return a note where that failed."""
    reason = patch_entries(session, manifests, lambda live: unshared(live, session.target.manager))
    if reason is None:
        return ()
    note = (
        f"the takeover is not complete ({reason.what}). Deploy again before you take a field out of the manifests: "
        "the former deployer would keep it"
    )
    return (note,)
