"""Explaining why the cluster refused a diff or an apply: which object it was, and what to do about it."""

from collections.abc import Sequence
from dataclasses import replace

from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.json_output import applied_words
from sluiceway.adapters.kubectl.errors import ERRORS, failed
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubectl.manifests.locating import locate
from sluiceway.adapters.kubectl.ownership.former_deployers import is_former, unshared
from sluiceway.adapters.kubernetes.field_managers import is_client_side
from sluiceway.adapters.kubernetes.managed_fields import (
    Ownership,
    UnreadableFields,
    managed_entries,
)
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.paths import Path
from sluiceway.model.reasons import Reason
from sluiceway.model.text import join_names
from sluiceway.model.trees import MISSING, get_at_path, leaf_paths
from sluiceway.processes import Outcome

_TAKE_OVER_FIRST = (
    "so its old values stay beside the new ones. Where the change replaces one: deploy the manifest once as it was "
    "before, which takes the object over, and make the change then."
)


def explain_diff(kubectl: Kubectl, reason: Reason, live: Sequence[LiveObject] = ()) -> Reason:
    """Sharpen why a diff failed. Where it names no object, a dry run of the apply does: that prints those it takes."""
    crashed = reason.id == "diff-crashed"
    if not crashed and not _nameless(reason):
        return _way_out(reason, kubectl.manifests, live, kubectl.target.manager)
    tried = kubectl.run(kubectl.commands.apply_dry())
    outcome = replace(tried, exit_code=reason.exit_code)
    again = failed(outcome, "kubectl diff")
    if tried.ended != "exited" or not (again.names if crashed else again.names == reason.names):
        return reason
    return locate(_with_object(kubectl, outcome, "kubectl diff"), kubectl.manifests, "kubectl diff")


def explain_apply(kubectl: Kubectl, outcome: Outcome) -> Reason:
    """Return why an apply of the set failed."""
    return locate(
        _with_object(kubectl, outcome, "kubectl apply"), kubectl.manifests, "kubectl apply"
    )


def _nameless(reason: Reason) -> bool:
    return reason.detail == "denied" and bool(reason.names) and "object" not in reason.names


def _with_object(kubectl: Kubectl, outcome: Outcome, doing: str) -> Reason:
    """Return the reason with its object: kubectl applies in order, so its first error is of the first one it omits."""
    reason, taken = failed(outcome, doing), iter(applied_words(outcome.stdout))
    omitted = next(
        (each for each in kubectl.objects if next(taken, None) != each.kubectl_name), None
    )
    return (
        failed(outcome, doing, {"kind": omitted.kind, "object": omitted.name})
        if omitted and _nameless(reason)
        else reason
    )


def _way_out(
    reason: Reason, manifests: Sequence[Manifest], objects: Sequence[LiveObject], manager: str
) -> Reason:
    """Say what to do where an object is invalid by what the cluster keeps of it, and not by its manifest alone."""
    if reason.id not in ("invalid", "default-kept"):
        return reason
    invalid = ERRORS["invalid"].format_next_step()
    default_kept = ERRORS["default-kept"].format_next_step()
    who = (reason.names["kind"], reason.names.get("object"))
    stated = [one for one in manifests if (one.kind, one.name) == who]
    live = next((one for one in objects if (one.kind, one.name) == who), None)
    if len(stated) != 1 or live is None:
        return reason
    try:
        holders = [Ownership.resolve(entry, live) for entry in managed_entries(live)]
    except UnreadableFields:
        return reason
    moving = [held for held in holders if is_client_side(held.entry)]
    for field in reason.names.get("field", "").split(", "):
        kept = _unstated(field, stated[0], live)
        entries = [
            held.entry for held in holders if held not in moving and any(map(held.owns, kept))
        ]
        others = sorted({entry.manager for entry in entries if not entry.is_applied_by(manager)})
        if others:
            step = f"The manifest does not state {field}, and {join_names(others)} keeps it in the cluster."
            return replace(
                reason,
                next_step=f"{step} Make this change once by hand (`kubectl edit`), and take it out.",
            )
        if kept and not entries and (not moving or reason.id == "default-kept"):
            return replace(reason, next_step=default_kept)
    unfinished = unshared(live, manager) or not any(
        held.entry.is_applied_by(manager) for held in holders
    )
    moving += [held for held in holders if unfinished and is_former(held.entry, manager)]
    if names := join_names(sorted({held.entry.manager for held in moving})):
        return replace(
            reason, next_step=f"{invalid} The object is still held by {names}, {_TAKE_OVER_FIRST}"
        )
    return replace(reason, next_step=invalid)


def _unstated(field: str, manifest: Manifest, live: LiveObject) -> list[Path]:
    """Return the leaves that the live object has at a field which the manifest does not state.

    None within a list: the server counts the items of the merged one, which are neither side's.
    """
    path = tuple(field.split("."))
    if live.is_secret or get_at_path(manifest.tree, path) not in (MISSING, None):
        return []
    return list(leaf_paths(get_at_path(live.tree, path), path))
