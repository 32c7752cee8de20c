"""Predicts what ``helm uninstall`` deletes and what it leaves, following ``action/uninstall.go``.

Helm deletes the objects of the last revision by name, unless their *stored* manifest has a resource
policy. So neither the chart nor the values are needed.

A destroy keeps the release's history until every object is gone. A release in the state
``uninstalled`` is therefore a destroy that has not ended, in which helm deletes nothing more.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import NamedTuple, Self

from sluiceway.adapters.helm import versions
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.destroy import refusals
from sluiceway.adapters.helm.hooks.effects import HookEffects, Hooks
from sluiceway.adapters.helm.live.listings import HelmClusterReader
from sluiceway.adapters.helm.live.lookup import (
    FALLBACK_KEY,
    ClusterState,
    key_ref,
    read_live_objects,
    revision_ref,
)
from sluiceway.adapters.helm.live.ownership import belongs_to_other_release
from sluiceway.adapters.helm.manifests import ChartManifest, index_plain_objects
from sluiceway.adapters.helm.preview.refusals import check_stored_versions_are_served
from sluiceway.adapters.helm.recovery import check_next_revision_is_free
from sluiceway.adapters.helm.release import (
    DEPLOYED,
    UNINSTALLED,
    History,
    Release,
    read_relevant_history,
    read_revision,
)
from sluiceway.adapters.kubernetes import collateral, crd
from sluiceway.adapters.kubernetes.collateral import CLAIM_KIND, Listing
from sluiceway.adapters.kubernetes.objects import LiveObject


@dataclass(frozen=True, slots=True)
class DestroyPlan:
    """What an uninstall would do now. The objects in it exist, except ``expired``."""

    release: Release | None = None
    """The last revision, or None if nothing is left."""
    live: ClusterState = field(default_factory=ClusterState, repr=False)
    deleted: Sequence[LiveObject] = ()
    """The objects that helm deletes."""
    taken_along: Sequence[LiveObject] = ()
    """The claims and kept objects that the cluster deletes as a consequence."""
    kept: Sequence[LiveObject] = ()
    """The objects of the release that stay."""
    kept_claims: Sequence[LiveObject] = ()
    hooks: HookEffects = field(default_factory=HookEffects)
    expired: Sequence[LiveObject] = ()
    """The stored manifests of the Jobs with a time to live that are gone already."""

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_error: object) -> None:
        """Do nothing, because the plan has no files."""

    @property
    def lost(self) -> list[LiveObject]:
        return [*self.deleted, *self.taken_along]


def plan_destroy(client: HelmClient) -> DestroyPlan:
    """Read the release and its objects. Raise ``StepFailed`` if helm must not uninstall it."""
    last = read_revision(client)
    if last is None:
        return DestroyPlan()

    history = read_relevant_history(client, last)
    plain_objects = list(index_plain_objects(last.manifests).values())
    forgotten = _list_forgotten_objects(client, last, history)
    client.exempt_names((*last.manifests, *forgotten))
    live = _read_objects(client, last, forgotten)
    check_next_revision_is_free(client.target, history, live)

    deletable = [manifest for manifest in plain_objects if not manifest.has_resource_policy]
    live.require_readable(manifest.ref for manifest in deletable)
    existing = [(manifest, obj) for manifest in deletable if (obj := live.get(manifest.ref))]
    if last.state == UNINSTALLED:
        deleted = [obj for _, obj in existing if obj.deletion_time]
        hooks = HookEffects()
        expired = []
    else:
        check_stored_versions_are_served(client.target, deletable, (), live)
        for manifest, obj in existing:
            refusals.check_may_delete(client.target, manifest, obj)
        deleted = [obj for _, obj in existing]
        hooks = _predict_hooks(client, last, live)
        missing = [manifest.object for manifest in deletable if live.lacks(manifest.ref)]
        expired = [obj for obj in missing if obj.deletes_itself]

    deleted_uids = {obj.uid for obj in deleted}
    others = filter(None, (live.get(manifest.ref) for manifest in (*plain_objects, *forgotten)))
    kept = [
        obj
        for obj in others
        if obj.uid not in deleted_uids and not belongs_to_other_release(obj, client.target)
    ]
    plan = DestroyPlan(last, live, deleted, kept=kept, hooks=hooks, expired=expired)
    return _with_consequences(plan, list(_find_claims(client, plan, plain_objects)))


def _list_forgotten_objects(
    client: HelmClient, last: Release, history: History
) -> list[ChartManifest]:
    """Return what only the deployed revision has, after a failed upgrade. Helm overlooks it."""
    revision = history.find_newest(DEPLOYED)
    deployed = None if revision in (None, last.revision) else read_revision(client, revision)
    if deployed is None:
        return []
    known = index_plain_objects(last.manifests)
    manifests = index_plain_objects(deployed.manifests).values()
    return [manifest for manifest in manifests if manifest.address not in known]


def _read_objects(
    client: HelmClient, last: Release, forgotten: Sequence[ChartManifest]
) -> ClusterState:
    target = client.target
    refs = [manifest.ref for manifest in (*last.manifests, *forgotten)]
    refs += [revision_ref(target, last.revision), revision_ref(target, last.revision + 1)]
    refs += [key_ref(target), FALLBACK_KEY]
    return read_live_objects(client, refs)


def _predict_hooks(client: HelmClient, last: Release, live: ClusterState) -> HookEffects:
    if not any(hook.is_hook and hook.is_applied_on("delete") for hook in last.manifests):
        return HookEffects()
    is_helm_3 = versions.is_helm_3(client.run(client.commands.short_version()))
    hooks = Hooks(last.manifests, last, is_helm_3=is_helm_3, is_uninstall=True)
    return hooks.predict(client, live, ())


class _Claim(NamedTuple):
    """A volume claim that a StatefulSet of the release made."""

    live: LiveObject
    is_deleted: bool


def _find_claims(
    client: HelmClient, plan: DestroyPlan, manifests: Sequence[ChartManifest]
) -> Iterator[_Claim]:
    stateful_sets = [
        plan.live.get(manifest.ref) or manifest.object
        for manifest in manifests
        if collateral.is_stateful_set(manifest.object)
        and manifest.object.spec.get("volumeClaimTemplates")
    ]
    if not stateful_sets:
        return

    listings = {obj.namespace: Listing("v1", CLAIM_KIND, obj.namespace) for obj in stateful_sets}
    claims = HelmClusterReader(client).list_objects(list(listings.values()))
    deleted_uids = {obj.uid for obj in plan.deleted}
    for stateful_set in stateful_sets:
        listing = listings[stateful_set.namespace]
        if listing not in claims:
            raise refusals.unlisted_claims_error(stateful_set)
        for claim in claims[listing]:
            if collateral.find_claim_ordinal(stateful_set, claim) is None:
                continue
            goes_along = stateful_set.uid in deleted_uids and collateral.is_deleted_with(
                stateful_set, claim
            )
            yield _Claim(claim, is_deleted=goes_along or claim.deletion_time is not None)


def _with_consequences(plan: DestroyPlan, claims: Sequence[_Claim]) -> DestroyPlan:
    """Add the claims. An object doesn't stay if its namespace, its kind or its owners go."""
    namespaces = {obj.name for obj in plan.deleted if obj.is_namespace}
    kinds = {crd.defined_kind(obj) for obj in plan.deleted if collateral.is_definition(obj)}
    deleted_uids = {obj.uid for obj in plan.deleted}

    def is_lost(obj: LiveObject) -> bool:
        loses_owners = bool(obj.owner_uids) and obj.owner_uids <= deleted_uids
        return loses_owners or obj.namespace in namespaces or (obj.group, obj.kind) in kinds

    # A chart can bring the claims of its own StatefulSet.
    claims_by_uid = {claim.uid: claim for claim, _ in claims if claim.uid not in deleted_uids}
    candidates = claims_by_uid | {obj.uid: obj for obj in plan.kept}
    lost_uids = {claim.uid for claim, is_deleted in claims if is_deleted}
    lost_uids.update(uid for uid, obj in candidates.items() if is_lost(obj))

    kept_uids = {obj.uid for obj in plan.kept}
    return replace(
        plan,
        taken_along=[obj for uid, obj in candidates.items() if uid in lost_uids],
        kept=[obj for obj in plan.kept if obj.uid not in lost_uids],
        kept_claims=[
            claim
            for uid, claim in claims_by_uid.items()
            if uid not in lost_uids and uid not in kept_uids
        ],
    )
