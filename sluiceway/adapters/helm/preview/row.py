"""Previews a stack, and builds its row: the changes, the notes and the plan for a deploy."""

import hashlib
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import partial

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.helm.changes import merge_changes, with_live_values, with_owners
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.comparison import to_changes
from sluiceway.adapters.helm.crds.custom_objects import CustomKinds
from sluiceway.adapters.helm.destination import destination_notes
from sluiceway.adapters.helm.live.forecast import Forecast
from sluiceway.adapters.helm.live.lookup import namespace_ref
from sluiceway.adapters.helm.manifests import ChartManifest
from sluiceway.adapters.helm.preview.dependents import check_dependents
from sluiceway.adapters.helm.preview.facts import collect_facts
from sluiceway.adapters.helm.preview.notes import deploy_notes, row_notes
from sluiceway.adapters.helm.preview.other_stacks import check_deletes, compute_footprint
from sluiceway.adapters.helm.preview.plan import HelmPlan
from sluiceway.adapters.helm.preview.readings import ReleaseReadings, read_stack, with_live_objects
from sluiceway.adapters.helm.preview.refusals import check_stored_versions_are_served
from sluiceway.adapters.helm.preview.release_size import check_release_size
from sluiceway.adapters.helm.preview.seals import (
    compute_equivalent_seals,
    compute_seals,
    cover_files,
)
from sluiceway.adapters.helm.preview.sides import complete_sides, list_inputs
from sluiceway.adapters.helm.release import (
    DEPLOYED,
    RELEASE_TYPE,
    UNINSTALLED,
    Release,
    release_address,
)
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.kubernetes import object_changes
from sluiceway.model.changes import Change, Diff, Edit
from sluiceway.model.effects import Effect
from sluiceway.model.old_values import OldValue
from sluiceway.model.reasons import Reason
from sluiceway.model.sealing import Seals


@dataclass(frozen=True, slots=True)
class HelmPreview(Preview):
    """A preview with its intermediate results, so that a drift check doesn't repeat the work."""

    readings: ReleaseReadings = field(kw_only=True, repr=False)
    forecast: Forecast = field(kw_only=True, repr=False)
    forecast_failure: Reason | None = field(default=None, kw_only=True, repr=False)
    """Why there is no forecast. This doesn't fail a row without changes, only its drift check."""


def preview_stack(workplace: Workplace, *, keep: bool = False) -> HelmPreview:
    """Return what a deploy would change. With ``keep``, include the plan for that deploy."""
    client = HelmClient.for_stack(workplace)
    readings = read_stack(client)
    if keep or (workplace.wants_facts and workplace.checks_drift):
        # Even a stack that is in sync needs its live objects now, because a repair may follow.
        readings = with_live_objects(client, readings)

    custom_kinds = readings.custom_kinds(client)
    changes = _find_code_changes(client, readings, custom_kinds)
    general_notes = list(row_notes(client, readings))

    forecast_failure = None
    try:
        forecast = readings.forecast(client)
    except StepFailed as error:
        if changes:
            raise
        forecast, forecast_failure = Forecast(), error.reason

    effects: tuple[Effect, ...] = ()
    change_notes: list[str] = []
    if changes:
        _check_deploy_can_succeed(client, readings, custom_kinds)
        changes, effects, change_notes = _add_cluster_effects(client, readings, forecast, changes)
        changes = custom_kinds.mark_unchecked(changes)

    facts = None
    if workplace.wants_facts:
        facts = collect_facts(client, readings, forecast, changes)

    # A deploy that waits reports failed Jobs itself.
    job_notes = () if keep and client.target.wait else readings.jobs.notes
    notes = (
        *destination_notes(workplace.stack, workplace.environment),
        *job_notes,
        *change_notes,
        *general_notes,
        *custom_kinds.notes(),
    )
    return HelmPreview(
        Diff(workplace.stack.id, complete_sides(client, readings, changes), effects=effects),
        notes=notes,
        fingerprint=hashlib.sha256(readings.render_outcome.stdout).hexdigest(),
        plan=HelmPlan(readings, changes, forecast, custom_kinds.crds_to_create) if keep else None,
        shape=tuple(map(_describe_manifest, readings.rendered)),
        seals=compute_seals(client, readings, forecast, changes) if changes else Seals({}),
        other_seals=partial(compute_equivalent_seals, readings, forecast) if keep else None,
        files=cover_files(client) if changes or workplace.checks_drift else None,
        hindrance=forecast.blocker if changes else None,
        footprint=compute_footprint(client, readings),
        running=readings.jobs.running,
        facts=facts,
        inputs=list_inputs(client, readings),
        readings=readings,
        forecast=forecast,
        forecast_failure=forecast_failure,
    )


def _find_code_changes(
    client: HelmClient, readings: ReleaseReadings, custom_kinds: CustomKinds
) -> tuple[Change, ...]:
    """Return the differences between the render and the stored release."""
    shows, with_sides = client.workplace.shows, client.workplace.wants_values
    changes = list(to_changes(readings.diffs, shows, readings.live.get, with_sides=with_sides))
    changes += [object_changes.create_change(crd.object) for crd in custom_kinds.crds_to_create]

    # A failed release needs a deploy even if its manifests are up to date.
    if readings.last and readings.last.state not in (DEPLOYED, UNINSTALLED):
        changes.append(_release_status_change(client.target, readings.last))
    return tuple(changes)


def _release_status_change(target: HelmTarget, last: Release) -> Change:
    name = f"{target.namespace}/{target.release}"
    edit = Edit("change", "status", ("status",))
    # Another failed revision may have left other values in the cluster.
    old_status = OldValue("status", f"{last.state} since revision {last.revision}")
    change = Change(release_address(target), RELEASE_TYPE, name, "update", edit.keys)
    return replace(change, edits=(edit,), old_values=(old_status,))


def _check_deploy_can_succeed(
    client: HelmClient, readings: ReleaseReadings, custom_kinds: CustomKinds
) -> None:
    check_stored_versions_are_served(
        client.target, readings.stored, readings.rendered, readings.live
    )
    custom_kinds.check()
    check_release_size(client)
    check_dependents(readings.diffs, readings.live)


def _add_cluster_effects(
    client: HelmClient,
    readings: ReleaseReadings,
    forecast: Forecast,
    code_changes: Sequence[Change],
) -> tuple[tuple[Change, ...], tuple[Effect, ...], list[str]]:
    """Return all that a deploy does, given the live objects and the hooks, with notes on it."""
    changes: Iterable[Change] = _merge_with_forecast(code_changes, readings, forecast)
    hook_effects = readings.hooks.predict(client, readings.live, changes)
    other_stack_notes = check_deletes(client, readings)

    changes = _mark_stored_hooks(hook_effects.changes, readings)
    changes = with_live_values(changes, (*forecast.dropped_edits, *forecast.live_differences))
    changes = with_owners(changes, forecast.live_differences)

    random_value_notes = readings.random_values.notes(
        readings.event, readings.stored, readings.live, client.target.ignored
    )
    notes = [
        *hook_effects.notes,
        *random_value_notes,
        *forecast.notes(),
        *other_stack_notes,
        *deploy_notes(client, readings, forecast),
    ]
    effects = [*forecast.effects, *hook_effects.effects]
    if readings.last is None and client.target.create_namespace:
        # An earlier stack may create it before this deploy, which must not move the hash.
        effects.append(
            Effect("create-if-missing", namespace_ref(client.target).address, "Namespace")
        )
    return tuple(changes), tuple(effects), notes


def _merge_with_forecast(
    changes: Sequence[Change], readings: ReleaseReadings, forecast: Forecast
) -> list[Change]:
    # If the last revision is deployed, a missing object is drift and not a change.
    if readings.starts_from_last_revision:
        return merge_changes(changes, forecast.changes)

    # A failed revision may have created only some of its objects.
    deleted = readings.find_deleted_objects(changes)
    never_created = {address for address, ref in deleted.items() if readings.live.lacks(ref)}
    merged = merge_changes(changes, forecast.changes, forecast.missing_objects)
    return [change for change in merged if change.address not in never_created]


def _mark_stored_hooks(changes: Iterable[Change], readings: ReleaseReadings) -> Iterator[Change]:
    """Mark the hooks that don't run, unless the deploy applies another object of the same name."""
    applied = {
        manifest.address for manifest in readings.rendered if manifest.is_applied_on(readings.event)
    }
    only_stored = set(readings.only_stored_hooks) - applied
    for change in changes:
        if change.address in only_stored and change.op != "delete":
            yield replace(change, only_stored=True)
        else:
            yield change


def _describe_manifest(manifest: ChartManifest) -> str:
    obj = manifest.object
    suffix = " (hook)" if manifest.is_hook else ""
    return f"{obj.api_version} {obj.kind} {obj.namespace or '-'} {obj.name}{suffix}"
