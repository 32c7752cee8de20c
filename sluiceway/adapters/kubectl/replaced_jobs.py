"""Implements ``replace: [Job]``: a Job whose immutable fields change is deleted and created again.

The cluster refuses to dry-run such a change, so the Job is left out of the diff. Its row compares
the old Job with a dry run of the new one under another name, which also proves that it is valid.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import Any

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.client_side.probes import require_probe
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.deleting import delete_and_wait, describe_survivors
from sluiceway.adapters.kubectl.cluster.diff_output import DryRunDiff
from sluiceway.adapters.kubectl.cluster.live_objects import read_by_name
from sluiceway.adapters.kubectl.cluster.readings import Pair, pair_with_live
from sluiceway.adapters.kubectl.errors import explain_failure
from sluiceway.adapters.kubectl.manifests.manifest import Identity, Manifest
from sluiceway.adapters.kubectl.pruning.candidates import format_delete_file
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef
from sluiceway.adapters.kubernetes.waiting.status import is_true, read_conditions, status_count
from sluiceway.model.changes import Change
from sluiceway.model.paths import is_within
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.text import join_names

_MUTABLE_FIELDS = frozenset(
    {
        "metadata",
        "spec.activeDeadlineSeconds",
        "spec.backoffLimit",
        "spec.manualSelector",
        "spec.maxFailedIndexes",
        "spec.parallelism",
        "spec.podReplacementPolicy",
        "spec.suspend",
        "spec.ttlSecondsAfterFinished",
    }
)


# The preview


def find_replaced_jobs(kubectl: Kubectl) -> dict[Identity, DryRunDiff]:
    """Return the old and the new version of each Job that can't be changed in place."""
    jobs = [item for item in kubectl.manifests if (item.group, item.kind) == ("batch", "Job")]
    if not kubectl.target.replaces_jobs or not jobs:
        return {}

    pairs = pair_with_live(jobs, read_by_name(kubectl, jobs), kubectl.target.namespace)
    existing = [(pair.manifest, pair.live) for pair in pairs if pair.live]
    # Usually no Job changes, which one command shows.
    if len(existing) > 1 and not _dry_run(kubectl, [manifest for manifest, _ in existing]):
        return {}

    diffs = {}
    for manifest, live in existing:
        error = _dry_run(kubectl, [manifest])
        if error and error.detail == "immutable-field":
            probe = require_probe(kubectl, manifest)
            new_job = LiveObject(_rename(probe.tree, {probe.name: live.name, probe.uid: live.uid}))
            diffs[manifest.identity] = DryRunDiff(live, new_job, is_replace=True)
    return diffs


def as_replace(change: Change) -> Change:
    """Turn the update of a replaced Job into a replace, with the keys that force it."""
    forcing_keys = tuple(key for key in change.changed_keys if not is_within(key, _MUTABLE_FIELDS))
    return replace(change, op="replace", replace_keys=forcing_keys)


def running_job_notes(pairs: Iterable[Pair]) -> Iterator[str]:
    for pair in pairs:
        if pair.is_replaced and pair.live and _is_running(pair.live):
            yield f"{pair.address} is still running: a deploy is refused until it has ended"


def _dry_run(kubectl: Kubectl, manifests: Sequence[Manifest]) -> Reason | None:
    subset = kubectl.with_force().write_subset(manifests)
    outcome = subset.run(subset.commands.dry_run_apply())
    return None if succeeded(outcome) else explain_failure(outcome, "kubectl apply")


def _rename(node: Any, names: dict[str, str]) -> Any:
    """Undo the probe's name and uid, which the server copies into the selector and the labels."""
    if isinstance(node, dict):
        return {key: _rename(child, names) for key, child in node.items()}
    if isinstance(node, list):
        return [_rename(child, names) for child in node]
    return names.get(node, node) if isinstance(node, str) else node


def _is_running(job: LiveObject) -> bool:
    """Check whether a Job has pods or may still start one."""
    conditions = read_conditions(job)
    if is_true(conditions, "Complete") or is_true(conditions, "Failed"):
        return False
    return not job.spec.get("suspend") or status_count(job, "active") > 0


# The deploy


def check_old_jobs(kubectl: Kubectl, pairs: Sequence[Pair]) -> list[LiveObject]:
    """Return the old Jobs that still exist. Raise if one of them must not be deleted now."""
    previewed = [pair.live for pair in pairs if pair.live]
    previewed_uids = {live.uid for live in previewed}
    current = _read_jobs(kubectl, previewed)

    if addresses := join_names(
        [live.address for live in current if live.uid not in previewed_uids]
    ):
        what = f"someone recreated {addresses} after the preview"
        reason = Reason("preparation-failed", what, "Preview again.", names={"objects": addresses})
        raise StepFailed(Failure(reason, moved=True))
    if addresses := join_names([live.address for live in current if _is_running(live)]):
        reason = Reason(
            "preparation-failed",
            f"{addresses} is still running, so it can't be replaced",
            "Deploy again when it has ended. If it never will, delete it by hand first.",
            names={"objects": addresses},
        )
        raise StepFailed(Failure(reason, refused=True))

    # The preview may be old, if it waited at a prompt.
    for pair in pairs:
        require_probe(kubectl, pair.manifest)
    return current


def delete_old_jobs(kubectl: Kubectl, jobs: Sequence[LiveObject]) -> None:
    if error := delete_and_wait(kubectl, format_delete_file(jobs)):
        survivors = _read_jobs(kubectl, jobs)
        raise StepFailed(describe_survivors(survivors, error) if survivors else error)


def _read_jobs(kubectl: Kubectl, jobs: Sequence[LiveObject]) -> list[LiveObject]:
    return read_by_name(kubectl, [ObjectRef.of(live) for live in jobs])
