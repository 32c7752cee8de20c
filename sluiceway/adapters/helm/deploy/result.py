"""Works out what ``helm upgrade`` did, by comparing the cluster before and after it.

Helm's exit code and messages are not enough. It can succeed without deleting an object, and when
it fails it doesn't say what is left.
"""

import re
import shlex
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from sluiceway.adapters.errors import StepFailed, failure_notes
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.errors import UndoState, parse_undo_state
from sluiceway.adapters.helm.live.claims import list_claims
from sluiceway.adapters.helm.live.forecast import find_unapplied_fields
from sluiceway.adapters.helm.live.lookup import (
    FALLBACK_KEY,
    ClusterState,
    has_namespace,
    key_ref,
    namespace_ref,
    read_live_objects,
    revision_ref,
)
from sluiceway.adapters.helm.preview.plan import HelmPlan
from sluiceway.adapters.helm.preview.readings import ReleaseReadings
from sluiceway.adapters.helm.recovery import explain_stuck_release
from sluiceway.adapters.helm.release import History, read_history, try_read_revision
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef
from sluiceway.adapters.kubernetes.wording import describe_fields, missing_after_deploy
from sluiceway.model.order import sort_by_code_unit, sorted_unique
from sluiceway.model.results import Deployed, Failure
from sluiceway.model.text import join_names
from sluiceway.processes import Outcome

NOTHING_DEPLOYED = "nothing was deployed"

_ROLLOUT_COUNTERS = (
    "deployment.kubernetes.io/revision",
    "deprecated.daemonset.template.generation",
)
"""Annotations that change with every rollout, even one that restores the previous state."""

_UNDO_DESCRIPTIONS: dict[UndoState | None, str] = {
    None: "it is unknown how far the deploy got",
    "rolled-back": "helm reports that it rolled the release back; hooks and kept objects stay",
    "uninstalled": (
        "helm reports that it uninstalled the release; hooks, kept objects, crds and the "
        "namespace stay"
    ),
    "rollback-failed": "both the deploy and its rollback are incomplete",
    "uninstall-failed": "some or all of the objects that this first deploy created may still exist",
}

_UNKNOWN_FIELD_WARNING = re.compile(r'\bunknown field \\?"([A-Za-z0-9_.\[\]/-]{1,200})\\?"')


def read_result(
    client: HelmClient, plan: HelmPlan, before: ReleaseReadings, upgrade: Outcome
) -> Deployed:
    """Return what the upgrade did. If it failed, raise a failure that says what it left."""
    if not succeeded(upgrade):
        raise StepFailed(_describe_failed_upgrade(client, plan, before, upgrade))

    notes = tuple(dropped_field_notes(upgrade.stderr))
    with failure_notes(*notes):
        deployed = _verify_upgrade(client, plan, before)
    return replace(deployed, notes=(*deployed.notes, *notes))


def read_current_state(client: HelmClient, plan: HelmPlan) -> ReleaseReadings:
    """Return the plan's readings with a fresh history and fresh live objects."""
    planned = plan.readings
    history = read_history(client)
    refs = [
        *_list_touched_objects(client.target, planned),
        *planned.hooks.list_needed_objects(client.target),
        key_ref(client.target),
    ]
    return replace(planned, history=history, live=read_live_objects(client, refs))


def _list_touched_objects(target: HelmTarget, planned: ReleaseReadings) -> list[ObjectRef]:
    """List every object that the deploy may create, change or delete."""
    last_revision = planned.history.last_revision
    bookkeeping = (
        key_ref(target),
        FALLBACK_KEY,
        revision_ref(target, last_revision),
        revision_ref(target, last_revision + 1),
    )
    refs = [ref for ref in (*planned.live.objects, *planned.live.denied) if ref not in bookkeeping]

    manifests = (*planned.rendered, *planned.stored)
    refs += [manifest.ref for manifest in manifests if not manifest.is_test_hook]
    refs += list_claims(planned.rendered)

    namespace_exists = bool(planned.history.states) or has_namespace(target, planned.live)
    if target.create_namespace and not namespace_exists:
        refs.append(namespace_ref(target))
    return refs


def _describe_release(client: HelmClient, history: History) -> str:
    if history.blocks_upgrade:
        reason = explain_stuck_release(client, history, try_read_revision(client))
        return reason.text.removesuffix(".")
    revision = f" (revision {history.last_revision})" if history.states else ""
    return f"the release {client.target.release} is {history.state} now{revision}"


# After helm has succeeded


def _verify_upgrade(client: HelmClient, plan: HelmPlan, before: ReleaseReadings) -> Deployed:
    deletes = [change.address for change in plan.changes if change.op == "delete"]
    applied = [address for address in plan.applied if address not in deletes]
    try:
        after = read_current_state(client, plan)
    except StepFailed as error:
        unconfirmed = f", nor that {', '.join(deletes)} is gone" if deletes else ""
        note = (
            f"helm succeeded, but the release could not be checked{unconfirmed}: "
            f"{error.reason.what}"
        )
        return Deployed(_format_done(applied, []), (note,))

    deleted, notes = _verify_deletes(deletes, before.live, after.live)

    readings = plan.readings
    unapplied = find_unapplied_fields(client, readings.diffs, after.live, readings.apply_method)
    if unapplied:
        notes.append(
            f"these fields of the release did not reach the cluster: {describe_fields(unapplied)}"
        )
        on_row = {change.address for change in plan.changes}
        untouched = {change.address for change in unapplied} - on_row
        applied = [address for address in applied if address not in untouched]

    if missing := _find_missing_objects(plan, before.live, after.live, set(deletes)):
        stack = shlex.quote(client.workplace.stack.id)
        next_step = f"Then `sluiceway drift {stack}` gives the repair that creates it again."
        applied = [address for address in applied if address not in missing]
        notes.append(_describe_release(client, after.history))
        reason = missing_after_deploy(missing, next_step)
        raise StepFailed(Failure(reason, tuple(notes), _format_done(applied, deleted)))

    done = _format_done(applied, deleted)
    # A later revision that is pending belongs to someone else's deploy.
    is_own_revision = after.history.last_revision == before.history.last_revision + 1
    if after.history.blocks_upgrade and is_own_revision:
        reason = explain_stuck_release(client, after.history, try_read_revision(client))
        reason = replace(reason, what=f"helm succeeded, but {reason.what}")
        raise StepFailed(Failure(reason, tuple(notes), done))
    return Deployed(done, tuple(notes))


def _format_done(applied: Iterable[str], deleted: Iterable[str]) -> tuple[str, ...]:
    return (
        *(f"applied {address}" for address in applied),
        *(f"deleted {address}" for address in deleted),
    )


def _verify_deletes(
    deletes: Sequence[str], before: ClusterState, after: ClusterState
) -> tuple[list[str], list[str]]:
    """Return the addresses that helm really deleted, and notes about the others."""
    absent = {ref.address for ref in before.objects if before.lacks(ref)}
    remaining = _find_undeleted_objects(set(deletes), before, after)

    notes = []
    if already_gone := [address for address in deletes if address in absent]:
        notes.append(
            f"these objects were already gone before this deploy: {join_names(already_gone)}"
        )
    for address, state in remaining.items():
        notes.append(f"{address} should have been deleted, but {state}")

    deleted = [address for address in deletes if address not in absent and address not in remaining]
    return deleted, notes


def _find_undeleted_objects(
    deletes: Collection[str], before: ClusterState, after: ClusterState
) -> dict[str, str]:
    """Describe each object that is not gone. Helm 3 silently skips a delete that it can't do."""
    states = {}
    for ref in (*after.objects, *after.denied):
        if ref.address not in deletes:
            continue
        old, new = before.get(ref), after.get(ref)
        if ref in after.denied:
            states[ref.address] = (
                "this account can't read it, so helm leaves it and no longer tracks it"
            )
        elif new and new.deletion_time:
            states[ref.address] = "is still being deleted"
        elif old and new and new.uid == old.uid:
            states[ref.address] = "still exists: helm did not delete it, and no longer tracks it"
    return states


def _find_missing_objects(
    plan: HelmPlan, before: ClusterState, after: ClusterState, deletes: Collection[str]
) -> list[str]:
    """Return the applied objects that are gone, or whose deletion began during the deploy."""
    missing = []
    for manifest in (*plan.crds, *plan.readings.rendered):
        ref = manifest.ref
        may_be_gone = manifest.is_hook or manifest.object.deletes_itself or ref.address in deletes
        was_looked_up = not manifest.has_random_name and ref not in after.unserved
        if may_be_gone or not was_looked_up:
            continue
        began_deletion = _is_terminating(after.get(ref)) and not _is_terminating(before.get(ref))
        if after.lacks(ref) or began_deletion:
            missing.append(manifest.address)
    return missing


def _is_terminating(live_object: LiveObject | None) -> bool:
    return live_object is not None and live_object.deletion_time is not None


def dropped_field_notes(stderr: str) -> Iterator[str]:
    """Name the unknown fields that a client-side upgrade warned of. Helm names no object."""
    fields = sorted_unique(_UNKNOWN_FIELD_WARNING.findall(stderr))
    if fields:
        yield (
            "the cluster dropped fields that it does not know, although the release has them: "
            f"{join_names(fields)}"
        )


# After helm has failed


def _describe_failed_upgrade(
    client: HelmClient, plan: HelmPlan, before: ReleaseReadings, upgrade: Outcome
) -> Failure:
    reason = client.explain_failure(upgrade, "helm upgrade")
    never_started = upgrade.exit_code is None
    if never_started or reason.detail == "release-pending":
        return Failure(reason, notes=(NOTHING_DEPLOYED,))

    # The cluster can't be read if the time is up, or if the job is ending.
    try:
        after = read_current_state(client, plan)
    except StepFailed:
        after = None
    if after is None or not after.history.is_known:
        return Failure(reason, notes=(_describe_from_stderr(upgrade),))

    touched = _list_touched_objects(client.target, plan.readings)
    leftovers = Leftovers.between(before.live, after.live, touched)
    notes = (*leftovers.notes(), _describe_release(client, after.history))
    return Failure(reason, notes=notes, done=leftovers.done())


def _describe_from_stderr(upgrade: Outcome) -> str:
    """Describe what is left from helm's error alone."""
    undo_state = parse_undo_state(upgrade.stderr)
    description = _UNDO_DESCRIPTIONS.get(undo_state, _UNDO_DESCRIPTIONS[None])
    if undo_state and upgrade.ended != "exited":
        description += (
            ". Helm was interrupted, and in that case it continues the deploy for a while as it "
            "undoes it. So an object may have its new state, or be gone"
        )
    return (
        f"{description}. `sluiceway drift` checks the cluster, and explains how to recover if the "
        "release is left pending"
    )


@dataclass(frozen=True, slots=True)
class Leftovers:
    """The addresses of what a failed deploy changed. A recreated object is deleted and created."""

    created: set[str] = field(default_factory=set)
    changed: set[str] = field(default_factory=set)
    deleted: set[str] = field(default_factory=set)
    terminating: set[str] = field(default_factory=set)
    unreadable: set[str] = field(default_factory=set)

    @classmethod
    def between(
        cls, before: ClusterState, after: ClusterState, refs: Iterable[ObjectRef]
    ) -> "Leftovers":
        leftovers = cls()
        for ref in refs:
            if ref in before.denied or ref in after.denied:
                leftovers.unreadable.add(ref.address)
            else:
                leftovers._compare(before.get(ref), after.get(ref))
        return leftovers

    def _compare(self, old: LiveObject | None, new: LiveObject | None) -> None:
        if old and (new is None or new.uid != old.uid):
            self.deleted.add(old.address)
            old = None
        if new is None or (old and _comparable_content(old) == _comparable_content(new)):
            return

        if new.deletion_time:
            self.terminating.add(new.address)
        elif old:
            self.changed.add(new.address)
        else:
            self.created.add(new.address)

    def done(self) -> tuple[str, ...]:
        applied = sort_by_code_unit(self.created | self.changed)
        return _format_done(applied, sort_by_code_unit(self.deleted))

    def notes(self) -> list[str]:
        """List every object without shortening, because the user cleans up by these lists."""
        groups = {
            "created by this deploy, and not removed": self.created - self.deleted,
            "changed, and not restored": self.changed,
            "deleted and recreated": self.created & self.deleted,
            "deleted, and not restored": self.deleted - self.created,
            "being deleted": self.terminating,
            "in an unknown state, because this account can't read them": self.unreadable,
        }
        notes = [
            f"{label}: {', '.join(sort_by_code_unit(addresses))}"
            for label, addresses in groups.items()
            if addresses
        ]
        return notes or ["no object of the chart differs from before this deploy"]


def _comparable_content(live_object: LiveObject) -> dict[str, Any]:
    """Return an object without the metadata that changes even if a rollback restores the rest."""
    annotations = {
        key: value for key, value in live_object.annotations.items() if key not in _ROLLOUT_COUNTERS
    }
    metadata = {
        "labels": live_object.metadata.get("labels"),
        "annotations": annotations,
        "deletionTimestamp": live_object.deletion_time,
    }
    return {**live_object.tree, "metadata": metadata}
