"""Predicts what a deploy does to the live objects.

Helm has no dry run that applies anything, so the forecast comes from the model in ``apply.py``.
That model knows nothing about admission webhooks.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.comparison import ManifestDiff, to_change
from sluiceway.adapters.helm.errors import ERRORS
from sluiceway.adapters.helm.live import ownership
from sluiceway.adapters.helm.live.apply import REPLICAS_PATH, ObjectApply
from sluiceway.adapters.helm.live.blocking_fields import find_blocking_fields
from sluiceway.adapters.helm.live.effects import list_effects
from sluiceway.adapters.helm.live.field_changes import as_takeover, fields_to_change
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.live.overwrites import find_dropped_edits, read_live_values
from sluiceway.adapters.helm.manifests import RANDOM_VALUE
from sluiceway.adapters.helm.release import ApplyMethod
from sluiceway.adapters.kubernetes.collateral import describe_lost_contents
from sluiceway.adapters.kubernetes.edits import ShowsValue, show_nothing
from sluiceway.adapters.kubernetes.helm_ownership import RESOURCE_POLICY
from sluiceway.adapters.kubernetes.managed_fields import UnreadableFields
from sluiceway.adapters.kubernetes.manifest_fields import ManifestField
from sluiceway.adapters.kubernetes.object_changes import create_change, format_paths
from sluiceway.adapters.kubernetes.wording import conflict_names, describe_fields
from sluiceway.model.changes import Change
from sluiceway.model.effects import Effect
from sluiceway.model.notes import REPEATS_EFFECT, Note
from sluiceway.model.reasons import Reason
from sluiceway.model.text import join_names
from sluiceway.model.trees import MISSING


@dataclass(frozen=True, slots=True)
class Forecast:
    """What the live objects add to the comparison of the render with the stored release."""

    changes: tuple[Change, ...] = ()
    """Changes for the row. They extend or replace those of the code."""
    effects: tuple[Effect, ...] = ()
    """All else that an upgrade does to plain objects, including what only a repair does."""
    object_notes: tuple[str, ...] = ()
    field_notes: tuple[str, ...] = ()
    missing_objects: tuple[Change, ...] = ()
    """A create for each object of the release that the cluster lacks, unless it has expired."""
    taken_over_fields: tuple[Change, ...] = ()
    """The fields that the deploy takes from other managers without a repair."""
    conflicts: tuple[Change, ...] = ()
    """The other fields of the chart that another manager owns. Only a repair takes them."""
    reverted_drift: tuple[Change, ...] = ()
    """The drift that any deploy reverts."""
    dropped_edits: tuple[Change, ...] = ()
    """The fields that someone has changed, and that the chart drops."""
    drift_missed_by_plugin: tuple[Change, ...] = ()
    """The drift in custom resources, and in lists that have two items with the same key."""
    blocking_fields: tuple[Change, ...] = ()
    """The fields with which someone replaced a field of the chart. No deploy removes them."""
    false_drift: tuple[Change, ...] = ()
    """What the diff plugin reports as drift although a deploy would not change it."""
    damaged_by_rollback: tuple[str, ...] = ()
    """The addresses of the objects from which a rollback would remove the fields of others."""

    def notes(self) -> Iterator[str]:
        """Yield the notes for a row that has code changes."""
        yield from self.object_notes
        yield from self.field_notes
        if self.missing_objects:
            addresses = [change.address for change in self.missing_objects]
            text = f"missing from the cluster, and created by this deploy: {join_names(addresses)}"
            yield Note(text, REPEATS_EFFECT)
        if self.reverted_drift:
            yield (
                "this deploy also overwrites what was changed outside the code: "
                f"{describe_fields(self.reverted_drift)}"
            )

    @property
    def live_differences(self) -> tuple[Change, ...]:
        """All fields whose live value is not the stored one, with their owners."""
        return (*self.reverted_drift, *self.drift_missed_by_plugin, *self.conflicts, *self.changes)

    @property
    def blocker(self) -> Reason | None:
        """Why a deploy and its rollback would fail without a repair, or None if they wouldn't."""
        if not self.conflicts:
            return None
        return Reason(
            "tool-error",
            "helm would fail: another field manager owns what the chart sets: "
            f"{describe_fields(self.conflicts)}",
            ERRORS["conflict"].format_next_step(),
            detail="conflict",
            names=conflict_names(self.conflicts),
        )


def forecast_deploy(
    client: HelmClient,
    diffs: Sequence[ManifestDiff],
    live: ClusterState,
    method: ApplyMethod,
    *,
    follows_failure: bool = False,
) -> Forecast:
    """Predict the deploy of all objects except hooks. Raise ``StepFailed`` if it must not run."""
    plain_diffs = [diff for diff in diffs if not diff.manifest.is_hook]
    ownership.check_ownership(plain_diffs, live, client.target)
    ownership.check_deleted_namespaces(plain_diffs, live, client.target)

    applies = pair_with_live_objects(client, diffs, live, method)
    try:
        forecast = _build_forecast(
            plain_diffs, applies, live, client.workplace.shows, follows_failure=follows_failure
        )
    except UnreadableFields:
        raise UnreadableOutput("a live object", "managed fields") from None
    method.raise_if_failed()
    return forecast


def find_unapplied_fields(
    client: HelmClient, diffs: Sequence[ManifestDiff], live: ClusterState, method: ApplyMethod
) -> tuple[Change, ...]:
    """Return the fields that did not reach the cluster in a deploy that has just succeeded."""
    applies = pair_with_live_objects(client, diffs, live, method)
    try:
        return _collect_changes(applies, _select_unapplied_fields)
    except UnreadableFields:
        return ()


def _select_unapplied_fields(apply: ObjectApply) -> list[ManifestField]:
    fields = [field for field in apply.differing_fields if field.manifest_value != RANDOM_VALUE]
    return [
        field
        for field in fields
        if field.live_value is MISSING
        or apply.is_in_ambiguous_list(field)
        or apply.may_be_from_failed_revision(field)
    ]


def pair_with_live_objects(
    client: HelmClient, diffs: Sequence[ManifestDiff], live: ClusterState, method: ApplyMethod
) -> list[ObjectApply]:
    """Pair each plain object of the chart with the live one, if that exists."""
    return [
        ObjectApply(
            before=diff.before,
            after=diff.after,
            live=live_object,
            is_server_side=lambda: method.is_known_server_side(client),
            ignored=client.target.ignored.paths_for(live_object),
            with_sides=client.workplace.wants_values,
        )
        for diff in diffs
        if diff.after and not diff.after.is_hook and (live_object := live.get(diff.after.ref))
    ]


def _build_forecast(
    diffs: Sequence[ManifestDiff],
    applies: Sequence[ObjectApply],
    live: ClusterState,
    shows: ShowsValue,
    *,
    follows_failure: bool,
) -> Forecast:
    # The live object's keep policy can turn a delete into a forget, or the other way round.
    final_diffs = [ownership.apply_live_keep_policy(diff, live) for diff in diffs]
    changes = [
        to_change(final, shows)
        for diff, final in zip(diffs, final_diffs, strict=True)
        if final.op != diff.op
    ]
    changes += filter(None, (_find_extra_change(apply, shows) for apply in applies))

    missing = [
        create_change(diff.after.object)
        for diff in diffs
        if diff.before
        and diff.after
        and live.lacks(diff.after.ref)
        and not diff.before.object.deletes_itself
    ]
    existing = [apply for apply in applies if apply.before]
    effects = tuple(list_effects(final_diffs, applies, live, follows_failure=follows_failure))
    return Forecast(
        changes=tuple(changes),
        effects=effects,
        object_notes=tuple(_object_notes(final_diffs, live, effects)),
        field_notes=tuple(note for apply in applies for note in _field_notes(apply)),
        missing_objects=tuple(missing),
        taken_over_fields=_collect_changes(applies, lambda apply: apply.taken_over_fields),
        conflicts=_collect_changes(existing, lambda apply: apply.conflicting_fields, shows),
        reverted_drift=_collect_changes(existing, lambda apply: apply.reverted_fields, shows),
        dropped_edits=_collect_changes(existing, find_dropped_edits, shows),
        drift_missed_by_plugin=_collect_changes(
            existing, lambda apply: apply.fields_missed_by_plugin, shows
        ),
        blocking_fields=_collect_changes(existing, find_blocking_fields),
        false_drift=_collect_changes(existing, lambda apply: apply.harmless_nulls),
        damaged_by_rollback=tuple(
            apply.after.address for apply in existing if apply.is_damaged_by_rollback
        ),
    )


def _find_extra_change(apply: ObjectApply, shows: ShowsValue) -> Change | None:
    """Return what the deploy changes in an object beyond what the code changed."""
    extra_values = dict.fromkeys(apply.extra_removals)
    if apply.resets_replicas:
        extra_values[REPLICAS_PATH] = 1

    is_takeover = apply.before is None
    if not is_takeover and not apply.extra_writes and not extra_values:
        return None
    change = fields_to_change(apply, apply.extra_writes, extra_values, shows)
    live_paths = [*(field.live_path for field in apply.extra_writes), *extra_values]
    change = replace(change, old_values=read_live_values(apply, live_paths))
    return as_takeover(apply, change) if is_takeover else change


def _collect_changes(
    applies: Iterable[ObjectApply],
    select_fields: Callable[[ObjectApply], Sequence[ManifestField]],
    shows: ShowsValue = show_nothing,
) -> tuple[Change, ...]:
    """Return a change for each object in which ``select_fields`` finds any."""
    changes = []
    for apply in applies:
        fields = select_fields(apply)
        if fields:
            changes.append(fields_to_change(apply, fields, shows=shows))
    return tuple(changes)


def _object_notes(
    diffs: Sequence[ManifestDiff], live: ClusterState, effects: Sequence[Effect]
) -> Iterator[str]:
    for diff in diffs:
        if diff.op != "forget":
            continue
        if live.lacks(diff.manifest.ref):
            yield f"{diff.address} is no longer in the chart and is already gone from the cluster"
        else:
            yield (
                f"{diff.address} is no longer in the chart and stays in the cluster, because of "
                f"its annotation {RESOURCE_POLICY}"
            )

    for namespace in ownership.find_deleted_namespaces(diffs):
        yield from describe_lost_contents(namespace)

    missing = {ref.address for ref in live.objects if live.lacks(ref)}
    if claims := [claim for effect in effects for claim in effect.objects if claim not in missing]:
        yield (
            "DATA IS LOST: the persistentVolumeClaimRetentionPolicy of a StatefulSet deletes "
            f"{', '.join(claims)}"
        )

    if unreadable := [diff.address for diff in diffs if diff.manifest.ref in live.denied]:
        yield (
            "this account is not allowed to get these objects, so they are compared only with the "
            f"stored release: {join_names(unreadable)}"
        )


def _field_notes(apply: ObjectApply) -> Iterator[str]:
    address = apply.after.address
    is_takeover = apply.before is None

    if apply.resets_replicas:
        yield (
            f"spec.replicas of {address} becomes 1: the chart sets no number, and the cluster "
            "fills in its default. To leave it to an autoscaler, add it to "
            "options.ignoreDifferences"
        )

    if apply.lingering_fields:
        change = fields_to_change(apply, apply.lingering_fields)
        cause = (
            "another manager owns it" if change.holders else "a key of stringData is never removed"
        )
        yield (
            f"no longer in the chart, but stays in the cluster because {cause}: "
            f"{describe_fields([change])}"
        )

    if apply.was_updated_by_hand:
        yield (
            f"{address} already matches the chart, because someone has made this change in the "
            "cluster"
        )

    if apply.wiped_paths:
        paths = join_names(format_paths(apply.live, apply.wiped_paths))
        yield (
            f"{paths} of {address} was added by others, and IS REMOVED: the chart drops the map "
            "or list around it, or sets that to null. To keep it, put an empty map or list in the "
            "chart"
        )

    if is_takeover and apply.shared_fields:
        fields = describe_fields([fields_to_change(apply, apply.shared_fields)])
        yield f"other managers still own {fields}, so the first change there needs --repair-drift"

    if apply.garbled_lists:
        paths = join_names(format_paths(apply.live, apply.garbled_lists))
        yield (
            f"two items of {paths} of {address} have, or had, the same name or port. Helm patches "
            "this release client-side, so it treats them as one item and may lose either"
        )

    if is_takeover:
        yield from _takeover_notes(apply)


def _takeover_notes(apply: ObjectApply) -> Iterator[str]:
    if apply.differing_fields and apply.is_patched_blindly:
        fields = describe_fields([fields_to_change(apply, apply.differing_fields)])
        yield f"helm takes over a custom resource as it is, and does not set {fields}"
    elif apply.live.is_secret:
        paths = [field.path for field in apply.extra_writes] + apply.extra_removals
        if "data" in format_paths(apply.live, paths):
            yield (
                f"{apply.after.address} already exists with values that differ from the chart's, "
                "and the deploy overwrites them"
            )
