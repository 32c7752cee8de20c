"""Dry-runs the deferred objects of a stage, just before the deploy applies it.

The row showed only a forecast for these objects. If the real diff changes more, the deploy stops.
"""

from dataclasses import replace

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.diff_output import DryRunDiff
from sluiceway.adapters.kubectl.cluster.diffing import diff_objects
from sluiceway.adapters.kubectl.cluster.patching import patch_managed_fields
from sluiceway.adapters.kubectl.commands import Commands
from sluiceway.adapters.kubectl.errors import is_webhook_down
from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubectl.refusals import explain_diff_error
from sluiceway.adapters.kubectl.stages.split import Split
from sluiceway.adapters.kubernetes import crd
from sluiceway.adapters.kubernetes.managed_fields import managed_entries
from sluiceway.adapters.kubernetes.object_changes import LAST_APPLIED_PATH, differing_paths
from sluiceway.adapters.kubernetes.objects import LiveObject, Tree, as_list
from sluiceway.model.paths import write_path
from sluiceway.model.reasons import Reason
from sluiceway.model.text import join_names
from sluiceway.processes import Command

_ATTEMPTS_UNTIL_SERVED = 60
"""Attempts, a second apart, while a new kind or namespace is not available yet."""

_ATTEMPTS_UNTIL_NEW_SCHEMA = 5
"""Attempts while an object is refused, perhaps because the server still uses its old schema."""


def prepare_stage(kubectl: Kubectl, split: Split, stage: list[Manifest]) -> Kubectl:
    """Check the stage's deferred objects, and return a ``Kubectl`` that applies the stage."""
    if deferred := [manifest for manifest in stage if split.is_deferred(manifest)]:
        _check_deferred_objects(kubectl.write_subset(deferred), split)
    return kubectl.write_subset(stage)


def _check_deferred_objects(kubectl: Kubectl, split: Split) -> None:
    diffs = _diff_with_retries(kubectl, split)
    if diffs is None:
        outdated = [
            manifest for manifest in kubectl.manifests if _has_outdated_entry(manifest, split)
        ]
        patch_managed_fields(kubectl, outdated, _with_current_api_version)
        diffs = _diff_and_log_errors(kubectl)
    for diff in diffs:
        _check_against_forecast(diff, split)


def _diff_with_retries(kubectl: Kubectl, split: Split) -> list[DryRunDiff] | None:
    """Retry a quiet diff until the previous stage takes effect. Returns None after giving up."""
    attempts = 0
    while True:
        attempts += 1
        try:
            return diff_objects(kubectl, _build_quiet_diff)
        except StepFailed as error:
            if attempts >= _max_attempts(error.reason, split):
                return None
        kubectl.workplace.next_second()


def _build_quiet_diff(commands: Commands) -> Command:
    return replace(commands.diff(), tried=True)


def _max_attempts(error: Reason, split: Split) -> int:
    if error.detail in ("kind-unknown", "namespace-missing"):
        return _ATTEMPTS_UNTIL_SERVED
    if error.detail == "needs-earlier-object":
        # A controller creates the ServiceAccount `default` in each new namespace.
        will_appear = error.names["object"] in {"default", *split.missing.names}
        return _ATTEMPTS_UNTIL_SERVED if will_appear else 1
    return _ATTEMPTS_UNTIL_NEW_SCHEMA if error.names.get("kind") in split.missing.kinds else 1


def _diff_and_log_errors(kubectl: Kubectl) -> list[DryRunDiff]:
    try:
        return diff_objects(kubectl, Commands.diff)
    except StepFailed as error:
        reason = error.reason

    # The webhook's own server may be in this stage, and would otherwise never be deployed.
    if is_webhook_down(reason):
        return []
    if reason.detail == "kind-unknown":
        next_step = (
            "Its CustomResourceDefinition was applied: `kubectl describe crd` says why it is not "
            "established."
        )
        raise StepFailed(replace(reason, next_step=next_step))
    raise StepFailed(explain_diff_error(kubectl, reason))


def _has_outdated_entry(manifest: Manifest, split: Split) -> bool:
    """Check whether an API version in the managed fields keeps an object from being applied.

    For an apply, the server converts the object to each version that an entry names. That fails if
    the version is gone, or lacks a new field. Without a conversion webhook all versions have the
    same paths, so the entry can simply be given the current version.
    """
    dependencies = split.missing.dependencies
    diff = split.predicted_diffs[dependencies.address_of(manifest)]
    definition = dependencies.find_definition(manifest)
    if diff.live is None or definition is None or crd.has_conversion_webhook(definition):
        return False

    entry_versions = {entry.api_version for entry in managed_entries(diff.live)}
    if not entry_versions <= crd.versions(definition).keys():
        return True
    return any(
        crd.undeclared_fields(diff.subject, definition, version) for version in entry_versions
    )


def _with_current_api_version(live: LiveObject) -> list[Tree]:
    entries = as_list(live.metadata.get("managedFields"))
    return [{**entry, "apiVersion": live.api_version} for entry in entries]


def _check_against_forecast(diff: DryRunDiff, split: Split) -> None:
    forecast = split.predicted_diffs.get(diff.address)
    if forecast is None or forecast.live is None:
        return

    expected_paths = {LAST_APPLIED_PATH, *differing_paths(forecast.live, forecast.subject.tree)}
    unexpected = [write_path(path) for path in diff.changed_paths() if path not in expected_paths]
    if fields := join_names(unexpected):
        reason = Reason(
            "preparation-failed",
            f"Now that the cluster can check {diff.address}, it would change more than the row "
            f"showed: {fields}",
            "Preview again: the row will now show all changes.",
            names={"object": diff.address, "field": fields},
        )
        raise StepFailed(reason)
