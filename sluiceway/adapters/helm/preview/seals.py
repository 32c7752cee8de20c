"""Computes the seals of a row, which make an approval cover the values that a deploy applies.

``kubernetes/digests.py`` explains the keys. This module decides what is sealed for each change.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.file_use import FileUse
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.comparison import ManifestDiff, comparable_tree
from sluiceway.adapters.helm.live.forecast import Forecast
from sluiceway.adapters.helm.live.lookup import FALLBACK_KEY, ClusterState, key_ref
from sluiceway.adapters.helm.manifests import (
    ChartManifest,
    cluster_scoped_kinds,
    decode_secret,
    drop_namespaces,
)
from sluiceway.adapters.helm.preview.readings import ReleaseReadings
from sluiceway.adapters.helm.release import RELEASE_TYPE
from sluiceway.adapters.helm.render.inputs import digest_code, find_template_words, list_sources
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.kubernetes.digests import (
    SealInput,
    equivalent_seals,
    seal_objects,
    seal_without_values,
)
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef, as_mapping
from sluiceway.adapters.kubernetes.old_values import read_old_secret
from sluiceway.model.changes import Change
from sluiceway.model.covered_files import CoveredFiles
from sluiceway.model.sealing import Seals

_UNREADABLE_UID = (
    "this account is not allowed to get an object that the row deletes, or a Secret that it "
    "changes. Grant that permission"
)


def compute_seals(
    client: HelmClient, readings: ReleaseReadings, forecast: Forecast, changes: Sequence[Change]
) -> Seals:
    user_key = client.workplace.seal_key
    key_uid = readings.live.uid(key_ref(client.target)) or readings.live.uid(FALLBACK_KEY)
    client.workplace.conceal([user_key, key_uid])

    inputs = _collect_seal_inputs(client.target, readings, forecast, changes)
    if inputs is None:
        seals = seal_without_values(key_uid, _UNREADABLE_UID)
    else:
        seals = seal_objects(key_uid, inputs, user_key)
    if seals.digests is not None:
        return seals

    uncovered = ["before the deploy"] if any(change.op != "create" for change in changes) else []
    if "lookup" in (find_template_words(client) or ()):
        uncovered.append("the chart's `lookup`")
    return replace(seals, uncovered=tuple(uncovered))


def compute_equivalent_seals(
    readings: ReleaseReadings, forecast: Forecast, workplace: Workplace, changes: Sequence[Change]
) -> Iterator[Seals]:
    """Return the seals with which an earlier preview of the same row may have been approved."""
    target = HelmTarget.from_stack(workplace.stack)
    # Only the preview of an install uses the fallback key, and then this one has read it too.
    key_uids = [readings.live.uid(key_ref(target)), readings.live.uid(FALLBACK_KEY)]
    inputs = _collect_seal_inputs(target, readings, forecast, changes)
    return equivalent_seals(workplace.seal_key, key_uids, inputs)


def cover_files(client: HelmClient) -> CoveredFiles | None:
    """Report the files of the render. It states all that a deploy does, so none counts by itself."""
    use = FileUse(code=partial(digest_code, client), sources=list_sources(client))
    return client.workplace.cover_files(use)


def _collect_seal_inputs(
    target: HelmTarget, readings: ReleaseReadings, forecast: Forecast, changes: Sequence[Change]
) -> list[SealInput] | None:
    """Return what is sealed for each object, or None if a uid that is needed can't be read."""
    live = readings.live
    keys: dict[str, list[str]] = defaultdict(list)
    for change in changes:
        keys[change.address] += change.changed_keys
    for effect in forecast.effects:
        keys[effect.address] += effect.paths

    applied = _find_applied_manifests(readings, keys)
    deleted = readings.find_deleted_objects(changes)
    secrets = _find_salted_secrets(target, applied)
    if any(ref in live.denied for ref in (*deleted.values(), *secrets.values())):
        return None

    # Only a chart with random values has this digest. It covers files that may contain secrets.
    inputs_digest = readings.random_values.inputs_digest
    old_secrets = {
        diff.address: _read_old_secret(diff, live, keys[diff.address])
        for diff in readings.diffs
        if diff.address in keys and diff.manifest.object.is_secret and not diff.manifest.is_hook
    }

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
                old_secret=old_secrets.get(address, {}),
            )
        )
    return seal_inputs


def _read_old_secret(diff: ManifestDiff, live: ClusterState, keys: Iterable[str]) -> dict[str, Any]:
    """Return what the deploy replaces. A Secret that can't be read is taken to be as stored."""
    stored, rendered = comparable_tree(diff.before), comparable_tree(diff.after)
    existing = live.get(diff.manifest.ref)
    tree = decode_secret(dict(existing.tree)) if existing else stored
    data = {key: ascii(value) for key, value in as_mapping(tree.get("data")).items()}
    data_keys = [*as_mapping(stored.get("data")), *as_mapping(rendered.get("data"))]
    return read_old_secret(LiveObject({**tree, "data": data}), keys, data_keys)


def _find_applied_manifests(
    readings: ReleaseReadings, addresses: Iterable[str]
) -> dict[str, list[ChartManifest]]:
    """Return what a deploy applies at ``addresses`` and at those of its hooks."""
    rendered = drop_namespaces(readings.rendered, cluster_scoped_kinds(readings.stored))
    rendered = [manifest for manifest in rendered if not manifest.is_test_hook]
    hooks = [hook for hook in rendered if hook.is_hook and hook.is_applied_on(readings.event)]

    # A hook can share a plain object's address.
    applied: dict[str, list[ChartManifest]] = {
        address: [] for address in (*addresses, *(hook.address for hook in hooks))
    }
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
