"""Finds manual changes that no apply can undo.

A server-side apply merges the manifest with what others have written. If a user changed a port's
number, or replaced a variable's ``valueFrom`` by a ``value``, the merged object has both and is
invalid. The cluster then refuses the diff of the whole set. Such an object *clashes*. It is left
out of the diff and compared here, so that the stack still gets a row.
"""

import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from copy import deepcopy
from dataclasses import dataclass, replace
from itertools import pairwise
from typing import Any

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.kubectl.client_side.probes import are_valid_as_new_objects
from sluiceway.adapters.kubectl.client_side.replacements import find_replacements
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.diff_output import DryRunDiff
from sluiceway.adapters.kubectl.cluster.json_output import parse_applied_names
from sluiceway.adapters.kubectl.cluster.live_objects import read_by_name
from sluiceway.adapters.kubectl.cluster.readings import Pair, pair_with_live
from sluiceway.adapters.kubectl.errors import explain_failure, split_errors
from sluiceway.adapters.kubectl.manifests.manifest import Identity, Manifest
from sluiceway.adapters.kubernetes.field_managers import (
    is_former_deploy,
    is_takeover,
    is_user_command,
)
from sluiceway.adapters.kubernetes.field_sets import compare_ownership
from sluiceway.adapters.kubernetes.managed_fields import (
    ManagedFieldsEntry,
    UnreadableFields,
    managed_entries,
)
from sluiceway.adapters.kubernetes.manifest_fields import ManifestField, manifest_fields
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.paths import Path, is_within, write_path
from sluiceway.model.reasons import Reason
from sluiceway.model.text import join_names
from sluiceway.model.trees import MISSING, remove_paths

# The last field of a path, and the index before it: `[1].name` in `spec.ports[1].name`.
_LAST_FIELD = r"(?:\[\d*\])?\.[^.]*$"

_InvalidPaths = Mapping[tuple[str, str], set[str]]
"""The maps and lists that contain an invalid field, by the kind and the name of the object."""


@dataclass(frozen=True, slots=True)
class Clashes:
    """The objects that must be left out of the diff."""

    diffs: dict[Identity, DryRunDiff]
    blocker: Reason | None
    """Why no deploy can succeed. It is None if all of the objects are ``replacements``."""
    replacements: tuple[Manifest, ...]
    """The objects that are invalid only because they were applied client-side before."""


def find_clashes(kubectl: Kubectl, refusal: Reason) -> Clashes | None:
    """Return the objects whose manifests are valid, but whose merged versions are not."""
    if not _parse_invalid_paths(refusal) and refusal.id != "same-node-port":
        return None

    invalid_paths = _find_invalid_objects(kubectl)
    pairs = _read_invalid_objects(kubectl, invalid_paths)
    clashing = _find_manual_clashes(pairs, invalid_paths, kubectl.target.manager)
    replacements = find_replacements(kubectl, pairs)
    if not clashing and not replacements:
        return None

    blocker = None
    if clashing:
        if not are_valid_as_new_objects(kubectl, [manifest for manifest, _ in clashing]):
            return None
        addresses = join_names([diff.address for _, diff in clashing])
        next_step = (
            f"No apply can undo the manual change to {addresses}: revert it with `kubectl edit`, "
            "or copy the change to the manifests."
        )
        blocker = replace(refusal, next_step=next_step)

    return Clashes(
        diffs={manifest.identity: diff for manifest, diff in replacements + clashing},
        blocker=blocker,
        replacements=tuple(manifest for manifest, _ in replacements),
    )


def _find_invalid_objects(kubectl: Kubectl) -> _InvalidPaths:
    """Dry-run an apply, which reports every invalid object and not just the first."""
    outcome = kubectl.run(kubectl.with_force().commands.dry_run_apply())
    reasons = [explain_failure(error, "kubectl apply") for error in split_errors(outcome)]

    invalid_paths = {}
    # This error names no object, so it may be about any Service that was not accepted.
    if any(reason.id == "same-node-port" for reason in reasons):
        accepted_names = set(parse_applied_names(outcome.stdout))
        for manifest in kubectl.manifests:
            if manifest.kind == "Service" and f"service/{manifest.name}" not in accepted_names:
                invalid_paths["Service", manifest.name] = {"spec.ports"}

    for reason in reasons:
        if paths := _parse_invalid_paths(reason):
            invalid_paths[reason.names["kind"], reason.names["object"]] = paths
    return invalid_paths


def _parse_invalid_paths(reason: Reason) -> set[str]:
    """Return the maps and lists that contain the invalid fields of a refused object."""
    if reason.id not in ("invalid", "default-kept") or "object" not in reason.names:
        return set()
    fields = reason.names.get("field", "").split(", ")
    return {re.sub(_LAST_FIELD, "", field) for field in fields if field}


def _read_invalid_objects(kubectl: Kubectl, invalid_paths: _InvalidPaths) -> tuple[Pair, ...]:
    """Pair the invalid manifests with their live objects. Returns nothing if the read fails."""
    manifests = [
        manifest
        for manifest in kubectl.manifests
        if (manifest.kind, manifest.name) in invalid_paths
    ]
    try:
        live_objects = read_by_name(kubectl, manifests)
    except StepFailed:
        return ()
    return pair_with_live(manifests, live_objects, kubectl.target.namespace)


def _find_manual_clashes(
    pairs: Iterable[Pair], invalid_paths: _InvalidPaths, manager: str
) -> list[tuple[Manifest, DryRunDiff]]:
    clashing = []
    for pair in pairs:
        manifest, live = pair.manifest, pair.live
        if live is None:
            continue
        paths = invalid_paths[manifest.kind, manifest.name]
        with suppress(UnreadableFields):
            if reverted := _revert_manual_change(manifest, live, paths, manager):
                clashing.append((manifest, DryRunDiff(live, reverted, is_predicted=True)))
    return clashing


def _revert_manual_change(
    manifest: Manifest, live: LiveObject, invalid_paths: set[str], manager: str
) -> LiveObject | None:
    """Return the object as its manifest wants it, if a user wrote within ``invalid_paths``."""
    if live.is_secret or is_takeover(manifest.tree, live, manager):
        return None

    entries = managed_entries(live)
    stack_entry = next((entry for entry in entries if entry.is_applied_by(manager)), None)
    user_entries = [
        entry
        for entry in entries
        if entry is not stack_entry
        and is_user_command(entry)
        and not is_former_deploy(entry, stack_entry, live)
    ]
    differing_fields = [
        field
        for field in manifest_fields(manifest.tree, live)
        if not field.is_equivalent and field.manifest_value is not None
    ]

    changed_by_user = {
        field.live_path
        for field in differing_fields
        if any(owner in user_entries for owner in field.owners)
    }
    added_by_user = set()
    for entry in user_entries:
        added_by_user |= _find_undeclared_paths(manifest, live, entry)
    clashing_paths = {
        path
        for path in changed_by_user | added_by_user
        if is_within(write_path(path), invalid_paths)
    }
    if not clashing_paths:
        return None

    tree = deepcopy(dict(live.tree))
    removed_paths = clashing_paths - changed_by_user
    for field in differing_fields:
        if field.manifest_value is MISSING:
            removed_paths.add(field.live_path)
        else:
            _set_manifest_value(tree, field)
    if stack_entry:
        removed_paths |= _find_undeclared_paths(manifest, live, stack_entry)
    return LiveObject(remove_paths(tree, removed_paths))


def _find_undeclared_paths(
    manifest: Manifest, live: LiveObject, entry: ManagedFieldsEntry
) -> set[Path]:
    return set(compare_ownership(manifest.tree, entry.fields, live.tree, built_in=False).undeclared)


def _set_manifest_value(tree: Any, field: ManifestField) -> None:
    """Write a field of the manifest into a copy of the live tree, creating missing parents."""
    node = tree
    for segment, next_segment in pairwise(field.live_path):
        if isinstance(segment, str) and node.get(segment) is None:
            node[segment] = [] if isinstance(next_segment, int) else {}
        node = node[segment]

    last_segment = field.live_path[-1]
    if isinstance(last_segment, int) and field.live_value is MISSING:
        node.append(field.manifest_value)
    else:
        node[last_segment] = field.manifest_value
