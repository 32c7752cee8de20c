"""Reads the cluster for a preview, with one ``kubectl diff`` and a concurrent ``kubectl get``.

The ``get`` is needed because the diff omits objects that are in sync, masks Secrets and has no
managed fields. The two commands don't see the cluster at the same instant. If someone writes in
between, which is called a *race*, the write would look like a change in the code. Both commands
are then repeated.
"""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.kubectl.cluster import diffing
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.diff_output import DryRunDiff
from sluiceway.adapters.kubectl.cluster.live_objects import read_set
from sluiceway.adapters.kubectl.cluster.readings import ClusterReadings, pair_manifests
from sluiceway.adapters.kubectl.cluster.shared_reads import read_from_shared_lists, share_key
from sluiceway.adapters.kubectl.commands import Commands
from sluiceway.adapters.kubectl.preview.cross_check import find_object_mismatch
from sluiceway.adapters.kubectl.private_files import SET_FILE
from sluiceway.adapters.kubectl.refusals import explain_diff_error
from sluiceway.processes import Command, Outcome

MAX_RACE_RETRIES = 3
_MAX_MISMATCH_ATTEMPTS = 3


def read_cluster(kubectl: Kubectl) -> ClusterReadings:
    """Return readings that account for exactly the objects in the set."""
    # An object that is created or deleted between the two commands can be missing from both.
    for _ in range(_MAX_MISMATCH_ATTEMPTS):
        readings = read_until_stable(kubectl)
        mismatch = find_object_mismatch(kubectl, readings)
        if mismatch is None:
            return readings
        error = StepFailed(mismatch)
    raise error


def read_until_stable(kubectl: Kubectl) -> ClusterReadings:
    """Repeat the reading while it has races. An object that keeps racing gets a note."""
    readings = _diff_and_get(kubectl)
    for _ in range(MAX_RACE_RETRIES):
        raced_addresses = readings.find_raced_addresses()
        if not raced_addresses:
            return readings
        readings = _reread_objects(kubectl, readings, raced_addresses) or _diff_and_get(kubectl)

    notes = [
        f"{address} was written by someone else during all {1 + MAX_RACE_RETRIES} attempts to "
        "preview it: their change may appear on this row"
        for address in readings.find_raced_addresses()
    ]
    return replace(readings, notes=tuple(notes))


def _diff_and_get(kubectl: Kubectl) -> ClusterReadings:
    """Run both commands once. If both fail, the error of the diff is raised."""
    readings, read_error = ClusterReadings(), None
    with diffing.start_diff(kubectl, Commands.diff) as diff:
        # The diff's error can quote an old value of a Secret. The read masks those values before
        # waiting for the diff logs its stderr.
        try:
            readings = _get_live_objects(kubectl)
        except StepFailed as error:
            read_error = error.reason
        outcome = diff.wait(accept_conflict=True, read_error=read_error)

    diffs = _collect_diffs(kubectl, outcome, readings)
    if read_error:
        raise StepFailed(read_error)

    if readings.is_shared and not _confirms_shared_read(kubectl, diffs, readings):
        readings = _get_live_objects(replace(kubectl, may_share_reads=False))
    return replace(readings, diffs=tuple(diffs))


def _get_live_objects(kubectl: Kubectl) -> ClusterReadings:
    readings = read_from_shared_lists(kubectl) or read_set(kubectl)
    kubectl.mask_secrets(readings.live)
    share_key(kubectl, readings.key_uid)
    return readings


def _collect_diffs(
    kubectl: Kubectl, outcome: Outcome, readings: ClusterReadings
) -> list[DryRunDiff]:
    """Parse the diff's outcome. A diff with a conflict prints nothing, so it is then forced."""
    try:
        if diffing.is_conflict(outcome):
            kubectl = kubectl.with_force()
            if diffs := diffing.diff_objects(kubectl, _build_forced_diff):
                return [replace(diff, is_forced=True) for diff in diffs]
        return diffing.parse_diff_outcome(outcome, kubectl.manifests)
    except StepFailed as error:
        live_objects = readings.live
        if readings.is_shared:
            # Without a diff, nothing confirms the shared lists.
            live_objects = ()
            with suppress(StepFailed):
                live_objects = _get_live_objects(replace(kubectl, may_share_reads=False)).live
        raise StepFailed(explain_diff_error(kubectl, error.reason, live_objects)) from None


def _build_forced_diff(commands: Commands) -> Command:
    """Include the managed fields, which show who loses a field even if its value stays."""
    command = commands.diff_with_managed_fields()
    # Older recordings lack this diff. Its command line equals that of a stack that always forces.
    return replace(command, newer=command.argv)


def _confirms_shared_read(
    kubectl: Kubectl, diffs: Sequence[DryRunDiff], shared: ClusterReadings
) -> bool:
    """Check that the lists have each changed object at the diff's version, and all the others."""
    if find_object_mismatch(kubectl, replace(shared, diffs=tuple(diffs))):
        return False

    listed_versions = {live.address: live.resource_version for live in shared.live}
    for diff in diffs:
        version_in_diff = diff.live.resource_version if diff.live else None
        if listed_versions.get(diff.address) != version_in_diff:
            return False
    return True


def _reread_objects(
    kubectl: Kubectl, readings: ClusterReadings, addresses: Sequence[str]
) -> ClusterReadings | None:
    """Read only some objects again, or return None if the whole set must be read again.

    Of thousands of objects, some are always being written, so a full reading would race again.
    """
    is_recorded = kubectl.workplace.requests == 1
    is_small = len(kubectl.objects) < diffing.MIN_CONCURRENT_OBJECTS
    # There is only one file for subsets.
    is_subset = kubectl.commands.file != SET_FILE
    if is_recorded or is_small or is_subset or readings.is_forced:
        return None

    wanted = set(addresses)
    pairs = pair_manifests(kubectl.objects, readings, kubectl.target.namespace).pairs
    manifests = [pair.manifest for pair in pairs if pair.address in wanted]
    if len(manifests) != len(wanted):
        return None

    try:
        fresh = _diff_and_get(replace(kubectl.write_subset(manifests), may_share_reads=False))
    except StepFailed:
        return None
    return None if fresh.is_forced else readings.with_reread(wanted, fresh)
