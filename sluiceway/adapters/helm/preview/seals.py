"""Computes the seals of a row, which make an approval cover the values that a deploy applies.

``kubernetes/digests.py`` explains the keys. This module decides what is sealed for each change.
"""

from collections.abc import Iterator, Sequence

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.live.lookup import FALLBACK_KEY, key_ref
from sluiceway.adapters.helm.manifests import ChartManifest, cluster_scoped_kinds, drop_namespaces
from sluiceway.adapters.helm.preview.readings import ReleaseReadings
from sluiceway.adapters.helm.release import RELEASE_TYPE
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.kubernetes.digests import (
    SealInput,
    equivalent_seals,
    seal_objects,
    seal_without_values,
)
from sluiceway.adapters.kubernetes.objects import ObjectRef
from sluiceway.model.changes import Change
from sluiceway.model.sealing import Seals

_UNREADABLE_UID = (
    "this account is not allowed to get an object that the row deletes, or a Secret that it changes"
)


def compute_seals(
    client: HelmClient, readings: ReleaseReadings, changes: Sequence[Change]
) -> Seals:
    user_key = client.workplace.seal_key
    key_uid = readings.live.uid(key_ref(client.target)) or readings.live.uid(FALLBACK_KEY)
    client.workplace.conceal([user_key, key_uid])

    inputs = _collect_seal_inputs(client.target, readings, changes)
    if inputs is None:
        return seal_without_values(key_uid, _UNREADABLE_UID)
    return seal_objects(key_uid, inputs, user_key)


def compute_equivalent_seals(
    readings: ReleaseReadings, workplace: Workplace, changes: Sequence[Change]
) -> Iterator[Seals]:
    """Return the seals with which an earlier preview of the same row may have been approved."""
    target = HelmTarget.from_stack(workplace.stack)
    # Only the preview of an install uses the fallback key, and then this one has read it too.
    key_uids = [readings.live.uid(key_ref(target)), readings.live.uid(FALLBACK_KEY)]
    inputs = _collect_seal_inputs(target, readings, changes)
    return equivalent_seals(workplace.seal_key, key_uids, inputs)


def _collect_seal_inputs(
    target: HelmTarget, readings: ReleaseReadings, changes: Sequence[Change]
) -> list[SealInput] | None:
    """Return what is sealed for each change, or None if a uid that is needed can't be read."""
    live = readings.live
    applied = _find_applied_manifests(readings, changes)
    deleted = readings.find_deleted_objects(changes)
    secrets = _find_salted_secrets(target, applied)
    if any(ref in live.denied for ref in (*deleted.values(), *secrets.values())):
        return None

    # Only a chart with random values has this digest. It covers files that may contain secrets.
    inputs_digest = readings.random_values.inputs_digest

    seal_inputs = []
    for address, manifests in sorted(applied.items()):
        trees = [manifest.tree for manifest in sorted(manifests, key=lambda manifest: manifest.key)]
        deleted_uid = live.uid(deleted[address]) if address in deleted else None
        has_secret = any(manifest.object.is_secret for manifest in manifests)
        seal_inputs.append(
            SealInput(
                address,
                tree=[trees, deleted_uid, inputs_digest],
                is_secret=has_secret or bool(inputs_digest),
                salt=live.uid(secrets[address]) if address in secrets else "",
            )
        )
    return seal_inputs


def _find_applied_manifests(
    readings: ReleaseReadings, changes: Sequence[Change]
) -> dict[str, list[ChartManifest]]:
    """Return what a deploy applies for each change. A hook can share a plain object's address."""
    rendered = drop_namespaces(readings.rendered, cluster_scoped_kinds(readings.stored))
    rendered = [manifest for manifest in rendered if not manifest.is_test_hook]

    applied: dict[str, list[ChartManifest]] = {change.address: [] for change in changes}
    for manifest in (*readings.crds.manifests, *rendered):
        if manifest.address in applied:
            applied[manifest.address].append(manifest)

    # A change of the release itself covers all of its objects.
    for address in applied:
        if address.startswith(f"{RELEASE_TYPE}/"):
            applied[address] = rendered
    return applied


def _find_salted_secrets(
    target: HelmTarget, applied: dict[str, list[ChartManifest]]
) -> dict[str, ObjectRef]:
    """Return the Secrets whose live uid salts their seal.

    Only Secrets in the release's namespace qualify, because anyone who runs helm can read those.
    Hooks don't, because their uid changes with each deploy.
    """
    secrets = {}
    for manifests in applied.values():
        for manifest in manifests:
            obj = manifest.object
            if obj.is_secret and obj.namespace == target.namespace and not manifest.is_hook:
                secrets[manifest.address] = manifest.ref
    return secrets
