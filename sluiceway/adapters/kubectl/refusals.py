"""Adds to the reason for a refused diff or apply: which object it was, and how to proceed.

Some errors name no object, such as a denial by a webhook. ``kubectl apply`` prints each object that
it has applied, in order, so its first error is about the first object that it does not print.
"""

from collections.abc import Sequence
from dataclasses import replace

from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.json_output import parse_applied_names
from sluiceway.adapters.kubectl.errors import ERRORS, explain_failure
from sluiceway.adapters.kubectl.manifests.locating import locate_error
from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubectl.ownership.former_deployers import (
    is_former_deployer,
    without_shared_fields,
)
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


def explain_diff_error(
    kubectl: Kubectl, reason: Reason, live_objects: Sequence[LiveObject] = ()
) -> Reason:
    """Improve the reason for a failed diff. This may run a dry run of the apply."""
    if reason.id == "diff-crashed" or _is_denial_without_object(reason):
        return _identify_by_dry_run(kubectl, reason)
    if reason.id in ("invalid", "default-kept"):
        return replace(reason, next_step=_advise_on_invalid_object(kubectl, reason, live_objects))
    if reason.detail == "immutable-field" and reason.names.get("kind") == "Job":
        advice = "To have the deploy do that, set the option `replace: [Job]`."
        return replace(reason, next_step=f"{reason.next_step} {advice}")
    return reason


def explain_apply_error(kubectl: Kubectl, outcome: Outcome) -> Reason:
    return _explain_with_object(kubectl, outcome, "kubectl apply")


# Finding the object


def _is_denial_without_object(reason: Reason) -> bool:
    return reason.detail == "denied" and bool(reason.names) and "object" not in reason.names


def _identify_by_dry_run(kubectl: Kubectl, diff_reason: Reason) -> Reason:
    dry_run = kubectl.run(kubectl.commands.dry_run_apply())
    if dry_run.ended != "exited":
        return diff_reason

    # The error is reported as that of the diff, which is the command in the job log.
    outcome = replace(dry_run, exit_code=diff_reason.exit_code)
    names = explain_failure(outcome, "kubectl diff").names
    if diff_reason.id == "diff-crashed":
        explains_diff = bool(names)
    else:
        explains_diff = names == diff_reason.names
    return _explain_with_object(kubectl, outcome, "kubectl diff") if explains_diff else diff_reason


def _explain_with_object(kubectl: Kubectl, outcome: Outcome, action: str) -> Reason:
    reason = explain_failure(outcome, action)
    refused = _find_first_unapplied(kubectl, outcome)
    if refused and _is_denial_without_object(reason):
        reason = explain_failure(outcome, action, {"kind": refused.kind, "object": refused.name})
    return locate_error(reason, kubectl.manifests, action)


def _find_first_unapplied(kubectl: Kubectl, outcome: Outcome) -> Manifest | None:
    applied_names = iter(parse_applied_names(outcome.stdout))
    for manifest in kubectl.objects:
        if next(applied_names, None) != manifest.kubectl_name:
            return manifest
    return None


# Advice for an invalid object


def _advise_on_invalid_object(
    kubectl: Kubectl, reason: Reason, live_objects: Sequence[LiveObject]
) -> str:
    """Return the next step. A valid manifest can be refused for what the live object adds to it."""
    refused = (reason.names["kind"], reason.names.get("object"))
    manifests = [
        manifest for manifest in kubectl.manifests if (manifest.kind, manifest.name) == refused
    ]
    live = next((live for live in live_objects if (live.kind, live.name) == refused), None)
    if len(manifests) != 1 or live is None:
        return reason.next_step

    try:
        owners = [Ownership.resolve(entry, live) for entry in managed_entries(live)]
    except UnreadableFields:
        return reason.next_step

    manager = kubectl.target.manager
    advice = _advise_on_kept_field(reason, manifests[0], live, owners=owners, manager=manager)
    return advice or _advise_on_takeover(live, manager)


def _advise_on_kept_field(
    reason: Reason,
    manifest: Manifest,
    live: LiveObject,
    *,
    owners: Sequence[Ownership],
    manager: str,
) -> str:
    """Return advice if a refused field is not in the manifest, but stays in the live object."""
    # The deploy itself removes the fields of a client-side entry.
    lasting_owners = [owner for owner in owners if not is_client_side(owner.entry)]
    has_client_side_entry = len(lasting_owners) < len(owners)

    for field in reason.names.get("field", "").split(", "):
        kept_paths = _find_undeclared_leaves(field, manifest, live)
        entries = [owner.entry for owner in lasting_owners if any(map(owner.owns, kept_paths))]
        managers = sorted({entry.manager for entry in entries if not entry.is_applied_by(manager)})
        if managers:
            return (
                f"The manifest does not set {field}, and {join_names(managers)} keeps it in the "
                "cluster. Make this change once by hand with `kubectl edit`, and remove that "
                "field in the same edit."
            )

        is_unowned = bool(kept_paths) and not entries
        if is_unowned and (reason.id == "default-kept" or not has_client_side_entry):
            return ERRORS["default-kept"].format_next_step()
    return ""


def _advise_on_takeover(live: LiveObject, manager: str) -> str:
    """Return the usual next step, and more if the stack has not fully taken the object over."""
    entries = managed_entries(live)
    managers = {entry.manager for entry in entries if is_client_side(entry)}
    was_applied = any(entry.is_applied_by(manager) for entry in entries)
    if not was_applied or without_shared_fields(live, manager):
        managers |= {entry.manager for entry in entries if is_former_deployer(entry, manager)}

    usual_step = ERRORS["invalid"].format_next_step()
    if not managers:
        return usual_step
    return (
        f"{usual_step} The object is still owned by {join_names(sorted(managers))}, so its old "
        "values stay beside the new ones. If your change replaces one of them, first deploy the "
        "unchanged manifest to take the object over, and then make the change."
    )


def _find_undeclared_leaves(field: str, manifest: Manifest, live: LiveObject) -> list[Path]:
    """Return the live object's leaves at ``field``, if the manifest does not set that field.

    A field inside a list finds nothing. Its index refers to the merged list, which is neither the
    manifest's nor the live object's.
    """
    path = tuple(field.split("."))
    if live.is_secret or get_at_path(manifest.tree, path) not in (MISSING, None):
        return []
    return list(leaf_paths(get_at_path(live.tree, path), path))
