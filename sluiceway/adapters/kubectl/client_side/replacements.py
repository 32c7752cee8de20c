"""Handles a client-side-applied object whose manifest swaps a field for one that excludes it.

Examples are the type of a liveness probe and the number of a port. Until the stack owns the old
value, a server-side apply keeps it beside the new one, and the object is invalid. So the row comes
from a client-side dry run, and the deploy first hands the client-side entry to the stack.
"""

from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.diff_output import DryRunDiff
from sluiceway.adapters.kubectl.cluster.diffing import diff_objects
from sluiceway.adapters.kubectl.cluster.json_output import parse_object_stream
from sluiceway.adapters.kubectl.cluster.patching import patch_managed_fields
from sluiceway.adapters.kubectl.cluster.readings import Pair
from sluiceway.adapters.kubectl.commands import Commands
from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubectl.target import DEFAULT_MANAGER
from sluiceway.adapters.kubernetes.field_managers import is_client_side, is_deploy_command
from sluiceway.adapters.kubernetes.field_sets import compare_ownership
from sluiceway.adapters.kubernetes.managed_fields import UnreadableFields, managed_entries
from sluiceway.adapters.kubernetes.object_changes import DERIVED_ANNOTATIONS
from sluiceway.adapters.kubernetes.objects import LAST_APPLIED, LiveObject, Tree, as_list
from sluiceway.model.paths import write_path
from sluiceway.model.reasons import Reason
from sluiceway.model.text import join_names

_ANNOTATION_ENTRY: Tree = {
    "manager": "kubectl-last-applied",
    "fieldsV1": {"f:metadata": {"f:annotations": {f"f:{LAST_APPLIED}": {}}}},
}
"""kubectl adds this entry when it migrates an object to its own name, to keep the annotation."""


def find_replacements(
    kubectl: Kubectl, refused_pairs: Iterable[Pair]
) -> list[tuple[Manifest, DryRunDiff]]:
    """Return the refused objects that are invalid only because of their client-side entry."""
    candidates = [
        (pair.manifest, pair.live)
        for pair in refused_pairs
        if pair.live and not pair.live.is_secret and _adopt_entry(pair.live, kubectl.target.manager)
    ]
    if not candidates:
        return []

    subset = kubectl.write_subset(manifest for manifest, _ in candidates)
    outcome = subset.run(subset.commands.dry_run_client_side_apply())
    results = {merged.address: merged for merged in parse_object_stream(outcome.stdout)}

    replacements = []
    for manifest, live in candidates:
        merged = results.get(live.address)
        with suppress(UnreadableFields):
            if merged and not _removes_fields_of_others(live, merged):
                replacements.append((manifest, DryRunDiff(live, merged, is_forced=True)))
    return replacements


def adopt_client_side_entries(
    kubectl: Kubectl, manifests: Sequence[Manifest], row_keys: Mapping[str, frozenset[str]]
) -> None:
    """Hand the entries to the stack. A real diff is then possible, and must match the row."""
    manager = kubectl.target.manager
    patch_managed_fields(kubectl, manifests, lambda live: _adopt_entry(live, manager))

    derived_keys = set(map(write_path, DERIVED_ANNOTATIONS))
    for diff in diff_objects(kubectl.write_subset(manifests), Commands.diff_with_managed_fields):
        actual_keys = set(map(write_path, diff.changed_paths()))
        mismatches = actual_keys.symmetric_difference(row_keys.get(diff.address, ())) - derived_keys
        if fields := join_names(sorted(mismatches)):
            reason = Reason(
                "preparation-failed",
                f"Now that the stack owns {diff.address}, its diff is not what the row showed: "
                f"{fields}",
                "Preview again: the row will now show the exact changes.",
                names={"object": diff.address, "field": fields},
            )
            raise StepFailed(reason)


def _removes_fields_of_others(live: LiveObject, merged: LiveObject) -> bool:
    """Check for another manager's field that the client-side dry run removed. A deploy won't."""
    return any(
        compare_ownership(merged.tree, entry.fields, live.tree, built_in=False).undeclared
        for entry in managed_entries(live)
        if not is_client_side(entry)
    )


def _adopt_entry(live: LiveObject, manager: str) -> list[Tree] | None:
    """Return the managed fields with the client-side entry renamed, or None if it can't be."""
    entries = managed_entries(live)
    client_side = [entry for entry in entries if is_client_side(entry) and is_deploy_command(entry)]
    if len(client_side) != 1 or client_side[0].api_version != live.api_version:
        return None
    if any(entry.is_applied_by(manager) for entry in entries):
        return None

    nodes = list(as_list(live.metadata.get("managedFields")))
    old_node = nodes.pop(entries.index(client_side[0]))
    stack_node = {**old_node, "manager": manager, "operation": "Apply"}
    nodes.append(stack_node)
    if manager == DEFAULT_MANAGER:
        nodes.append({**stack_node, **_ANNOTATION_ENTRY})
    return nodes
