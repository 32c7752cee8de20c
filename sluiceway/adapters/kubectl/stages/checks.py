"""Applying a set in stages, each after a dry run of the objects that the preview could not check."""

from collections.abc import Iterator
from dataclasses import replace

from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.diff_output import DryRunDiff
from sluiceway.adapters.kubectl.cluster.live_objects import patch_managed_fields
from sluiceway.adapters.kubectl.cluster.readings import run_diff
from sluiceway.adapters.kubectl.commands import Commands
from sluiceway.adapters.kubectl.errors import is_webhook_down
from sluiceway.adapters.kubectl.refusals import explain_diff
from sluiceway.adapters.kubectl.stages.split import Split
from sluiceway.adapters.kubernetes import crd
from sluiceway.adapters.kubernetes.managed_fields import managed_entries
from sluiceway.adapters.kubernetes.object_changes import LAST_APPLIED_PATH, differing_paths
from sluiceway.adapters.kubernetes.objects import LiveObject, Tree, as_list
from sluiceway.model.paths import write_path
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.text import join_names
from sluiceway.processes import Command

SERVED_WITHIN = 60
"""How often, a second apart, the cluster is asked for a kind or a namespace that it has just been given."""

SCHEMA_WITHIN = 5
"""How often it is asked about an object that it refuses: it may not have taken in a changed schema yet."""


def stages_of(kubectl: Kubectl, split: Split) -> Iterator[Kubectl | Reason]:
    """Yield the kubectl for each apply once the cluster accepts its objects, or why it must not run."""
    for stage in split.stages:
        late = list(filter(split.waits, stage))
        yield (_check(kubectl.only(late), split) if late else None) or kubectl.only(stage)


def _check(kubectl: Kubectl, split: Split) -> Reason | None:
    tries = 1
    while isinstance(diffs := run_diff(kubectl, _quiet_diff), Failure) and tries < _patience(
        diffs, split
    ):
        kubectl.place.next_second()
        tries += 1
    if isinstance(diffs, Failure):
        if reason := _renew_entries(kubectl, split):
            return reason
        diffs = run_diff(kubectl, Commands.diff)  # this time its words go to the job log
    if not isinstance(diffs, Failure):
        return _beyond_the_row(diffs, split)
    if is_webhook_down(diffs.reason):
        return None  # what answers for it may be among the rest, and would never be deployed
    if diffs.reason.detail == "kind-unknown":
        step = "Its CustomResourceDefinition was applied: `kubectl describe crd` says why it is not established."
        return replace(diffs.reason, next_step=step)
    return explain_diff(kubectl, diffs.reason)


def _quiet_diff(commands: Commands) -> Command:
    return replace(commands.diff(), tried=True)


def _patience(failure: Failure, split: Split) -> int:
    detail, names = failure.reason.detail, failure.reason.names
    if detail in ("kind-unknown", "namespace-missing"):
        return SERVED_WITHIN
    # a controller gives each new namespace its ServiceAccount `default`
    if detail == "needs-earlier-object":
        return SERVED_WITHIN if names["object"] in {"default", *split.missing.names} else 0
    return SCHEMA_WITHIN if names.get("kind") in split.missing.kinds else 0


def _renew_entries(kubectl: Kubectl, split: Split) -> Reason | None:
    """Give the manifest's version to managed fields whose old version keeps an object from being applied.

    For an apply the API server converts an object to each version that an entry names. That fails for good where such a
    version is gone, or lacks a new field. Without a conversion webhook all versions have the same paths.
    """
    needs, held_back = split.missing.needs, []
    for manifest in kubectl.manifests:
        diff, definition = split.unchecked[needs.address(manifest)], needs.definition(manifest)
        if diff.live and definition and not crd.has_conversion_webhook(definition):
            old, known = (
                {entry.api_version for entry in managed_entries(diff.live)},
                crd.versions(definition),
            )
            if any(
                it not in known or crd.undeclared_fields(diff.either, definition, it) for it in old
            ):
                held_back.append(manifest)
    return patch_managed_fields(kubectl, held_back, _renewed)


def _renewed(live: LiveObject) -> list[Tree]:
    return [
        {**entry, "apiVersion": live.api_version}
        for entry in as_list(live.metadata.get("managedFields"))
    ]


def _beyond_the_row(diffs: list[DryRunDiff], split: Split) -> Reason | None:
    """Compare the server's diff of the objects that were there already with ours, which the row showed."""
    for diff in diffs:
        ours = split.unchecked.get(diff.either.address)
        if ours is None or ours.live is None:
            continue
        shown = {LAST_APPLIED_PATH, *differing_paths(ours.live, ours.either.tree)}
        if fields := join_names(
            [write_path(path) for path in diff.changed_paths() if path not in shown]
        ):
            return Reason(
                "preparation-failed",
                f"Now that the cluster can check {ours.live.address}, it would change more than the row showed: "
                f"{fields}",
                "Preview again: the row has all of it now.",
                names={"object": ours.live.address, "field": fields},
            )
    return None
