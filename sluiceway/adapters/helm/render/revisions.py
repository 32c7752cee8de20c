"""Compares ``helm template``, in which ``.Release.Revision`` is always 1, with a dry run of the upgrade."""

import re
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field

from sluiceway.adapters.helm.comparison import ManifestDiff
from sluiceway.adapters.helm.manifests import ChartManifest, decoded_secret
from sluiceway.adapters.helm.render.random_values import is_renumbered
from sluiceway.model.order import sorted_unique
from sluiceway.model.trees import MISSING, changed_paths, get_at_path, is_same_tree

_FIRST_REVISION = re.compile(r"[-.](?:r|v|rev)?1(?:-|\Z)")


@dataclass(frozen=True, slots=True)
class Render:
    """The objects of a render, and the revision that it was made for."""

    items: Sequence[ChartManifest] = field(repr=False)
    revision: int


def has_numbered_run(first: Iterable[ChartManifest], release: str) -> bool:
    """Tell whether a hook or Job of an upgrade has a name that looks as if it held revision 1."""
    runs = (
        manifest
        for manifest in first
        if manifest.made_by("upgrade") and (manifest.hook or _is_job(manifest))
    )
    return any(_is_numbered(manifest, release) for manifest in runs)


def may_hide_revision(compared: Iterable[ManifestDiff], stored_revision: int, release: str) -> bool:
    """Tell whether a pending row of a chart that can't be searched is worth a dry run, which costs two renders.

    Against a later revision, an object that is named after it shows as a delete. Against revision 1 nothing shows, so
    the signs are a numbered name, and a Job, which needs a new name to run again.
    """
    plain = [diff for diff in compared if not diff.either.hook]
    if any(diff.after is None for diff in plain):
        return True
    return stored_revision == 1 and any(
        _is_job(diff.either) or _is_numbered(diff.either, release) for diff in plain
    )


def _is_job(manifest: ChartManifest) -> bool:
    return manifest.group_kind == ("batch", "Job")


def _is_numbered(manifest: ChartManifest, release: str) -> bool:
    return _FIRST_REVISION.search(manifest.object.name.replace(release, "", 1)) is not None


def changes_objects(first: Iterable[ChartManifest], upgrade: Render, *, may_draw: bool) -> bool:
    """Tell whether the revision seems to change the objects of a chart, or which hooks it has.

    If the chart ``may_draw`` random values, a value that differs counts only if it holds the revision's number.
    """
    first = list(first)
    before, after = _plain(first), _plain(upgrade.items)
    if before.keys() != after.keys() or _hook_kinds(first) != _hook_kinds(upgrade.items):
        return True
    for address, manifest in before.items():
        old, new = (
            decoded_secret(side.tree) if side.object.is_secret else side.tree
            for side in (manifest, after[address])
        )
        for path in changed_paths(old, new):
            values = get_at_path(old, path), get_at_path(new, path)
            is_shape = any(value is MISSING or isinstance(value, dict | list) for value in values)
            if (
                not may_draw
                or is_shape
                or is_renumbered(str(values[0]), str(values[1]), upgrade.revision)
            ):
                return True
    return False


def with_first_hooks(
    upgrade: Sequence[ChartManifest], first: Sequence[ChartManifest]
) -> list[ChartManifest]:
    """Return the objects of ``upgrade`` with the hooks of ``first``, if both have the same kinds of hooks.

    A hook's numbered name then gets a mark, as a random one does, and makes no stack pending.
    """
    if _hook_kinds(first) != _hook_kinds(upgrade):
        return list(upgrade)
    return [*_plain(upgrade).values(), *(manifest for manifest in first if manifest.hook)]


def differing_objects(
    first: Iterable[ChartManifest], upgrade: Iterable[ChartManifest]
) -> tuple[str, ...]:
    """Return the addresses of what only one of the two renders has, or what they have with different content."""
    before, after = (
        {item.key: item.tree for item in side if not item.only_a_test} for side in (first, upgrade)
    )
    return sorted_unique(
        key[0]
        for key in before.keys() | after.keys()
        if not is_same_tree(before.get(key), after.get(key))
    )


def _plain(render: Iterable[ChartManifest]) -> dict[str, ChartManifest]:
    return {manifest.address: manifest for manifest in render if not manifest.hook}


def _hook_kinds(render: Iterable[ChartManifest]) -> Counter[object]:
    return Counter(
        (hook.group_kind, hook.events) for hook in render if hook.hook and not hook.only_a_test
    )
