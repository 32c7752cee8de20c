"""Checks that a forced apply overwrites nothing that was written since the preview.

``--force-conflicts`` applies to the whole set, and not only to the conflicts that the row showed.
"""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.live_objects import read_by_name
from sluiceway.adapters.kubectl.cluster.readings import Pair
from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubectl.target import KubectlTarget
from sluiceway.adapters.kubernetes.field_managers import is_client_side
from sluiceway.adapters.kubernetes.field_sets import compare_ownership
from sluiceway.adapters.kubernetes.managed_fields import (
    UnreadableFields,
    managed_entries,
    with_string_data,
)
from sluiceway.adapters.kubernetes.object_changes import differing_paths
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.paths import Path, write_path
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.text import join_names


def check_no_new_writes(
    kubectl: Kubectl, pairs: Iterable[Pair], approved_keys: Mapping[str, Collection[str]]
) -> None:
    """End the deploy as moved if it would overwrite a new value, except at ``approved_keys``."""
    # An object can't be read before its namespace or its kind exists.
    readable = {pair.address: pair for pair in pairs if not (pair.created and pair.is_predicted)}
    refs = [
        replace(pair.manifest, api_version=pair.live.api_version) if pair.live else pair.manifest
        for pair in readable.values()
    ]

    addresses = []
    for current in read_by_name(kubectl, refs, newer=True):
        previewed = readable.get(current.address)
        if _would_overwrite(
            kubectl.target, previewed, current, approved_keys.get(current.address, ())
        ):
            addresses.append(current.address)
    if not addresses:
        return

    names = join_names(addresses)
    reason = Reason(
        "preparation-failed",
        f"someone wrote to {names} after the preview, and this deploy would overwrite their change",
        "Preview again.",
        names={"objects": names},
    )
    raise StepFailed(Failure(reason, moved=True))


def _would_overwrite(
    target: KubectlTarget,
    previewed: Pair | None,
    current: LiveObject,
    approved_keys: Collection[str],
) -> bool:
    if previewed is None or previewed.live is None:
        # Someone has created the object since the preview.
        return True

    ignored = target.ignore_rules.paths_for(current)
    written_paths = [
        path
        for path in differing_paths(previewed.live, current.tree)
        if not ignored.covers(path) and write_path(path) not in approved_keys
    ]
    if not written_paths:
        return False

    try:
        safe_paths = _find_paths_left_alone(previewed.manifest, previewed.live, target.manager)
        safe_paths |= _find_paths_left_alone(previewed.manifest, current, target.manager)
    except UnreadableFields:
        return True
    return not all(_is_at_or_below(path, safe_paths) for path in written_paths)


def _find_paths_left_alone(manifest: Manifest, live: LiveObject, manager: str) -> set[Path]:
    """Return the paths that others own and the manifest lacks, which an apply does not touch."""
    declared = with_string_data(manifest.tree) if live.is_secret else manifest.tree
    paths = set()
    for entry in managed_entries(live):
        if not entry.is_applied_by(manager) and not is_client_side(entry):
            fields = entry.effective_fields(live)
            paths.update(compare_ownership(declared, fields, live.tree, built_in=False).undeclared)
    return paths


def _is_at_or_below(path: Path, prefixes: set[Path]) -> bool:
    return any(path[:length] in prefixes for length in range(1, len(path) + 1))
