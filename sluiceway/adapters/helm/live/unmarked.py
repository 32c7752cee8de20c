"""Objects of the chart that are there without a release's marks. Helm names the first; a person needs them all."""

from collections.abc import Sequence
from dataclasses import replace

from sluiceway.adapters.helm import manifests
from sluiceway.adapters.helm.commands import Capabilities, Way
from sluiceway.adapters.helm.comparison import Compared, compare
from sluiceway.adapters.helm.hooks import hook_owners
from sluiceway.adapters.helm.live import lookup, ownership
from sluiceway.adapters.helm.live.lookup import Live, Named
from sluiceway.adapters.helm.render import unchecked
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.kubernetes.errors.exits import succeeded
from sluiceway.adapters.kubernetes.helm_ownership import HAND_OVER, OF_ANOTHER, name_the_release, release_of
from sluiceway.model.reasons import Reason


def failed_install(session: Session, reason: Reason, way: Way) -> Reason:
    """Return why a render failed. Where such an object is why, render without the cluster to find the others."""
    if reason.next_step == OF_ANOTHER:
        namespace = reason.names.get("owner_namespace", session.target.namespace)
        return replace(reason, next_step=name_the_release(reason.names["owner"], namespace))
    told = unchecked.capabilities(session, way) if reason.next_step.startswith(HAND_OVER) else None
    if not isinstance(told, Capabilities):
        return reason
    outcome = session.place.runner.run(session.commands.unchecked(way, told=told))
    if not succeeded(outcome):
        return reason
    session.conceal_secrets(outcome.stdout)
    try:
        rendered = manifests.read(manifests.decoded(outcome.stdout), session.target.namespace)
    except manifests.UnreadableManifest:
        return reason
    items = [item for item in rendered if item.made_by("install")]
    session.spare_names(items)
    live = lookup.read(session, (Named.of(item.object) for item in items))
    if isinstance(live, Reason):
        return reason
    hooks = hook_owners.foreign_objects(session, (item for item in items if item.hook), live, None)
    free = [found for found in hooks if not any(release_of(found))]
    return _in_place_of(reason, ownership.ownership_refusal(compare((), items), live, session.target, free))


def failed_upgrade(session: Session, reason: Reason, compared: Sequence[Compared], live: Live) -> Reason:
    """Return why the plugin's diff failed. Where such an object is why, the others have been read already."""
    whole = (
        ownership.ownership_refusal(compared, live, session.target) if reason.next_step.startswith(HAND_OVER) else None
    )
    return _in_place_of(reason, whole)


def _in_place_of(reason: Reason, whole: Reason | None) -> Reason:
    return replace(whole, exit_code=reason.exit_code) if whole else reason
