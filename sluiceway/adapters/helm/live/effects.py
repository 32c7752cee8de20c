"""Lists the effects of an upgrade on the plain objects of a release.

An upgrade applies the whole release, so it also touches objects that the chart doesn't change.
"""

from collections.abc import Iterator, Sequence

from sluiceway.adapters.helm.comparison import ManifestDiff
from sluiceway.adapters.helm.live.apply import ObjectApply
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.live.overwrites import find_overwrite
from sluiceway.adapters.kubernetes.collateral import is_stateful_set
from sluiceway.adapters.kubernetes.effects import list_object_effects
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.changes import Op
from sluiceway.model.effects import Effect

_SCALING_FIELDS = ("replicas", "ordinals", "persistentVolumeClaimRetentionPolicy")


def list_effects(
    diffs: Sequence[ManifestDiff],
    applies: Sequence[ObjectApply],
    live: ClusterState,
    *,
    follows_failure: bool,
) -> Iterator[Effect]:
    """Yield the effects. An object that was not read is taken to be as the release stored it."""
    applies_by_address = {apply.after.address: apply for apply in applies}
    for diff in diffs:
        address, ref = diff.address, diff.manifest.ref
        existing = live.get(ref)
        if diff.before and not live.knows(ref):
            existing = diff.before.object

        if diff.after is None:
            if diff.op == "delete":
                yield from list_object_effects(address, "delete", existing, None)
        elif existing is None:
            yield from list_object_effects(address, "create", None, diff.after.object)
            # After a failure, the row has a missing object as a create.
            if diff.before and not diff.before.object.deletes_itself and not follows_failure:
                yield Effect("recreate", address, diff.after.object.kind)
        else:
            apply = applies_by_address.get(address)
            yield from _list_update_effects(diff, existing, apply, follows_failure=follows_failure)


def _list_update_effects(
    diff: ManifestDiff, existing: LiveObject, apply: ObjectApply | None, *, follows_failure: bool
) -> Iterator[Effect]:
    overwrite = None
    if apply and apply.before:
        overwrite = find_overwrite(apply, follows_failure=follows_failure)
    if overwrite:
        yield overwrite

    updated = diff.manifest.object
    if apply and is_stateful_set(existing):
        updated = predict_scaling(apply)
    # A Job or Pod that exists starts nothing if only its metadata changes.
    writes_spec = (
        is_stateful_set(existing)
        or any(path[0] == "spec" for path in diff.paths)
        or bool(apply and any(field.path[0] == "spec" for field in apply.extra_writes))
        or bool(overwrite and any(key.startswith("spec") for key in overwrite.paths))
    )
    op: Op = "update" if writes_spec else "none"
    yield from list_object_effects(diff.address, op, existing, updated)


def predict_scaling(apply: ObjectApply) -> LiveObject:
    """Return a StatefulSet after the deploy, in the fields that decide which claims it keeps."""
    spec = dict(apply.live.spec)
    rendered_spec = apply.after.object.spec
    stored_spec = apply.before.object.spec if apply.before else {}
    for key in _SCALING_FIELDS:
        if apply.ignored.covers(("spec", key)):
            continue
        if key in rendered_spec:
            spec[key] = rendered_spec[key]
        elif apply.resets_replicas if key == "replicas" else key in stored_spec:
            spec.pop(key, None)
    return LiveObject({**apply.live.tree, "spec": spec})
