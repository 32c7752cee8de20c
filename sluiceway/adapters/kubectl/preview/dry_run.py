"""Gets a diff for every object of a set, even if the cluster refuses to dry-run some of them.

Usually, one reading of the whole set is enough. There are three exceptions, in which some objects
are left out of ``kubectl diff`` and their changes are predicted:

- They need a Namespace or a CRD that the same set creates or changes. See ``stages``.
- Merging their manifest with the live object gives an invalid object. See ``clashes``.
- They are Jobs that the deploy replaces. See ``replaced_jobs``.
"""

from dataclasses import dataclass, replace

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.live_objects import read_set
from sluiceway.adapters.kubectl.cluster.readings import ClusterReadings
from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubectl.preview.clashes import find_clashes
from sluiceway.adapters.kubectl.preview.reading import read_cluster
from sluiceway.adapters.kubectl.replaced_jobs import find_replaced_jobs
from sluiceway.adapters.kubectl.stages.dependencies import silence_dependency_errors
from sluiceway.adapters.kubectl.stages.split import (
    Split,
    split_after_error,
    split_for_schema_change,
)
from sluiceway.model.reasons import Reason


@dataclass(frozen=True, slots=True)
class DryRun:
    """The readings of a whole set, and what it took to get them."""

    kubectl: Kubectl
    """Runs commands on those objects that the cluster could dry-run."""
    readings: ClusterReadings
    split: Split | None = None
    """The stages, if some objects have to wait for others."""
    blocker: Reason | None = None
    """Why no deploy can succeed, if a manual change clashes with a manifest."""
    replacements: tuple[Manifest, ...] = ()
    """Refused objects that a deploy can apply anyway. See ``client_side/replacements.py``."""


def dry_run_set(kubectl: Kubectl) -> DryRun:
    replaced_jobs = find_replaced_jobs(kubectl)
    if not replaced_jobs:
        return _dry_run_objects(kubectl)

    if len(replaced_jobs) < len(kubectl.objects):
        dry_run = _dry_run_objects(kubectl.without(replaced_jobs))
    else:
        dry_run = DryRun(kubectl, ClusterReadings(key_uid=read_set(kubectl).key_uid))
    return replace(
        dry_run,
        readings=dry_run.readings.with_extra_diffs(replaced_jobs.values()),
        split=dry_run.split and replace(dry_run.split, objects=kubectl.objects),
    )


def _dry_run_objects(kubectl: Kubectl) -> DryRun:
    try:
        readings = read_cluster(silence_dependency_errors(kubectl))
    except StepFailed as error:
        if split := split_after_error(kubectl, error.reason):
            return _dry_run_in_stages(split)
        return _dry_run_without_clashes(kubectl, error)

    if split := split_for_schema_change(kubectl, readings):
        return _dry_run_in_stages(split)
    return DryRun(kubectl, readings)


def _dry_run_in_stages(split: Split) -> DryRun:
    """Diff the objects that the cluster can check now, and add the predictions for the others."""
    try:
        dry_run = DryRun(split.checkable, read_cluster(split.checkable))
    except StepFailed as error:
        dry_run = _dry_run_without_clashes(split.checkable, error)
    return replace(dry_run, readings=split.complete_readings(dry_run.readings), split=split)


def _dry_run_without_clashes(kubectl: Kubectl, error: StepFailed) -> DryRun:
    """Repeat a refused diff without the clashing objects. Raises ``error`` if there are none."""
    clashes = find_clashes(kubectl, error.reason)
    if clashes is None:
        raise error

    remaining = [manifest for manifest in kubectl.objects if manifest.identity not in clashes.diffs]
    if remaining:
        kubectl = kubectl.write_subset(remaining)
        readings = read_cluster(kubectl)
    elif clashes.replacements:
        # Nothing is left to diff, but a row that can be deployed still needs the key of its seals.
        readings = ClusterReadings(key_uid=read_set(kubectl).key_uid)
    else:
        readings = ClusterReadings()

    return DryRun(
        kubectl,
        readings.with_extra_diffs(clashes.diffs.values()),
        blocker=clashes.blocker,
        replacements=clashes.replacements,
    )
