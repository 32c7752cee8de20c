"""The check right before a forced apply, which would overwrite whatever somebody wrote since the preview."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace

from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.live_objects import read_named
from sluiceway.adapters.kubectl.cluster.readings import Pair
from sluiceway.adapters.kubectl.commands import KubectlTarget
from sluiceway.adapters.kubernetes.field_managers import is_client_side
from sluiceway.adapters.kubernetes.field_sets import compare_ownership
from sluiceway.adapters.kubernetes.managed_fields import (
    UnreadableFields,
    managed_entries,
    with_string_data,
)
from sluiceway.adapters.kubernetes.object_changes import differing_paths
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.paths import write_path
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.text import join_names


def written_since(
    kubectl: Kubectl, pairs: Iterable[Pair], shown: Mapping[str, frozenset[str]]
) -> Failure | None:
    """Read the objects again, and return why they must not be applied by force; ``shown`` are the row's fields."""
    # their namespace or kind is not there
    pairs = [each for each in pairs if not (each.created and each.unchecked)]
    named = [
        replace(it.manifest, api_version=it.live.api_version) if it.live else it.manifest
        for it in pairs
    ]
    objects = read_named(kubectl, named, newer=True)
    if isinstance(objects, Failure):
        return objects
    seen = {each.address: each for each in pairs}
    names = join_names(
        [
            now.address
            for now in objects
            if _is_touched(kubectl.target, seen.get(now.address), now, shown.get(now.address, ()))
        ]
    )
    if not names:
        return None
    reason = Reason(
        "preparation-failed",
        f"someone wrote to {names} after the preview, and this deploy would overwrite that",
        "Preview again.",
        names={"objects": names},
    )
    return Failure(reason, moved=True)


def _is_touched(
    target: KubectlTarget, pair: Pair | None, now: LiveObject, shown: Collection[str]
) -> bool:
    """Tell whether an object is new, or changed in more than the row shows and others keep beside the manifest."""
    if pair is None or pair.live is None:
        return True
    ignored = target.ignored.paths_for(now)
    paths = [
        path
        for path in differing_paths(pair.live, now.tree)
        if not ignored.covers(path) and write_path(path) not in shown
    ]
    stated = with_string_data(pair.manifest.tree) if now.is_secret else pair.manifest.tree
    try:
        theirs = {
            path
            for live in ((pair.live, now) if paths else ())
            for entry in managed_entries(live)
            if not entry.is_applied_by(target.manager) and not is_client_side(entry)
            for path in compare_ownership(
                stated, entry.effective_fields(live), live.tree, built_in=False
            ).undeclared
        }
    except UnreadableFields:
        return True
    return any(all(path[: end + 1] not in theirs for end in range(len(path))) for path in paths)
