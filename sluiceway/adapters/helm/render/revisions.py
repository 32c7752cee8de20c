"""Compares ``helm template``, where ``.Release.Revision`` is always 1, with a dry-run upgrade.

Charts use the revision mostly in the name of a Job or a hook, so that each deploy runs it again.
"""

import re
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import Any

from sluiceway.adapters.helm.comparison import ManifestDiff
from sluiceway.adapters.helm.manifests import ChartManifest, decode_secret, index_plain_objects
from sluiceway.adapters.helm.render.random_values import is_renumbered, is_scalar_at
from sluiceway.model.order import sorted_unique
from sluiceway.model.trees import changed_paths, get_at_path, is_same_tree

_FIRST_REVISION_IN_NAME = re.compile(r"[-.](?:r|v|rev)?1(?:-|\Z)")


@dataclass(frozen=True, slots=True)
class RevisionRender:
    """The objects of a render, and the revision for which they were rendered."""

    manifests: Sequence[ChartManifest] = field(repr=False)
    revision: int


def has_numbered_job_or_hook(first: Iterable[ChartManifest], release: str) -> bool:
    """Check whether an upgrade runs a Job or hook whose name seems to contain revision 1."""
    return any(
        _is_numbered(manifest, release)
        for manifest in first
        if manifest.is_applied_on("upgrade") and (manifest.is_hook or manifest.is_job)
    )


def may_depend_on_revision(
    diffs: Iterable[ManifestDiff], stored_revision: int, release: str
) -> bool:
    """Guess whether a chart that can't be searched uses the revision, and so needs a dry run.

    A dry run costs as much as two renders. If the stored revision is above 1, an object that is
    named after it shows as a delete. If it is 1, the render has the same names. The only signs are
    then a numbered name, or a Job, which needs a new name to run again.
    """
    plain_diffs = [diff for diff in diffs if not diff.manifest.is_hook]
    if any(diff.after is None for diff in plain_diffs):
        return True
    return stored_revision == 1 and any(
        diff.manifest.is_job or _is_numbered(diff.manifest, release) for diff in plain_diffs
    )


def _is_numbered(manifest: ChartManifest, release: str) -> bool:
    name_without_release = manifest.object.name.replace(release, "", 1)
    return _FIRST_REVISION_IN_NAME.search(name_without_release) is not None


def revision_changes_objects(
    first: Sequence[ChartManifest], upgrade: RevisionRender, *, may_be_random: bool
) -> bool:
    """Check whether the revision seems to change a chart's objects, or which hooks it has."""
    before = index_plain_objects(first)
    after = index_plain_objects(upgrade.manifests)
    if before.keys() != after.keys() or _count_hooks(first) != _count_hooks(upgrade.manifests):
        return True

    for address, manifest in before.items():
        old = _decode_if_secret(manifest)
        new = _decode_if_secret(after[address])
        for path in changed_paths(old, new):
            if not may_be_random or not (is_scalar_at(old, path) and is_scalar_at(new, path)):
                return True
            # The value may just be random, so it counts only if it contains the revision.
            old_value, new_value = str(get_at_path(old, path)), str(get_at_path(new, path))
            if is_renumbered(old_value, new_value, upgrade.revision):
                return True
    return False


def with_first_hooks(
    upgrade: Sequence[ChartManifest], first: Sequence[ChartManifest]
) -> list[ChartManifest]:
    """Replace the hooks of ``upgrade`` with those of ``first``, if their kinds and events match.

    A hook's numbered name is then treated like a random one, and doesn't keep the stack pending.
    """
    if _count_hooks(first) != _count_hooks(upgrade):
        return list(upgrade)
    first_hooks = [manifest for manifest in first if manifest.is_hook]
    return [*index_plain_objects(upgrade).values(), *first_hooks]


def find_differing_objects(
    first: Iterable[ChartManifest], upgrade: Iterable[ChartManifest]
) -> tuple[str, ...]:
    """Return the addresses of the objects that differ, or that only one of the renders has."""
    before = {manifest.key: manifest.tree for manifest in first if not manifest.is_test_hook}
    after = {manifest.key: manifest.tree for manifest in upgrade if not manifest.is_test_hook}
    keys = [key for key in before | after if not is_same_tree(before.get(key), after.get(key))]
    return sorted_unique(address for address, _ in keys)


def _decode_if_secret(manifest: ChartManifest) -> dict[str, Any]:
    return decode_secret(manifest.tree) if manifest.object.is_secret else manifest.tree


def _count_hooks(manifests: Iterable[ChartManifest]) -> Counter[object]:
    """Count the hooks by kind and events."""
    return Counter(
        (hook.group_kind, hook.events)
        for hook in manifests
        if hook.is_hook and not hook.is_test_hook
    )
