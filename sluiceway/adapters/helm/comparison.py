"""Compares what the chart renders with what helm stored for the release.

The diff plugin does the same, takes longer and misses some changes, so a preview does without it (decision 0087).
"""

from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass, replace
from typing import Any, Literal

from sluiceway.adapters.helm.manifests import (
    ChartManifest,
    Key,
    clusterwide,
    decoded_secret,
    placed,
    without_metadata,
)
from sluiceway.adapters.kubernetes import object_changes
from sluiceway.adapters.kubernetes.ignore_differences.live_values import keep_ignored
from sluiceway.adapters.kubernetes.ignore_differences.rules import NO_IGNORE_RULES, IgnoreRules
from sluiceway.adapters.kubernetes.managed_fields import with_managed_fields
from sluiceway.adapters.kubernetes.objects import STRING_MAPS, LiveObject, ObjectRef
from sluiceway.model.changes import Change
from sluiceway.model.paths import Path
from sluiceway.model.trees import MISSING, changed_paths, get_at_path

Op = Literal["create", "update", "delete", "forget", "same"]


@dataclass(frozen=True, slots=True)
class ManifestDiff:
    """One object on both sides. ``paths`` are those that differ, of an update only; a Secret's are not cut yet.

    ``forget``: the chart no longer has it, and helm leaves it in the cluster.
    """

    op: Op
    before: ChartManifest | None
    after: ChartManifest | None
    paths: tuple[Path, ...] = ()
    for_a_hook: bool = False
    """A hook takes the place of the object before it is deleted, and of what that said of being kept."""

    @property
    def either(self) -> ChartManifest:
        """The object on the side that has it; the new one where both have."""
        item = self.after or self.before
        assert item is not None  # noqa: S101  # a comparison has a side
        return item

    @property
    def address(self) -> str:
        """The object's address."""
        return self.either.address


def compare(
    before: Iterable[ChartManifest],
    after: Iterable[ChartManifest],
    ignored: IgnoreRules = NO_IGNORE_RULES,
) -> list[ManifestDiff]:
    """Compare what helm stored with what the chart renders now: an entry for each object of either.

    Hooks that only ``helm test`` runs are left out: no deploy makes them. Of two objects with one key the last counts.
    A plain object that becomes a hook goes, as one that the chart drops, unless the hook is there after the upgrade.
    """
    before, after = list(before), list(after)
    # the chart may bring, or drop, the kind of an object that stays
    cluster_kinds = clusterwide([*before, *after])
    old, new = (
        {item.key: item for item in placed(side, cluster_kinds) if not item.only_a_test}
        for side in (before, after)
    )
    gone: dict[Key, ManifestDiff] = {}
    for address, hook in [key for key in old if key not in new]:
        other = (address, not hook)
        if other in old or other not in new:
            continue
        if hook:  # helm takes over nothing that a hook made: it makes the plain object, or refuses
            del old[address, hook]
            continue
        turned = new.pop(other)
        if turned.outlives_upgrade:
            new[address, hook] = turned
        elif turned.made_by("upgrade"):
            gone[address, hook] = ManifestDiff("delete", old[address, hook], None, for_a_hook=True)
    if ignored:
        new |= {key: _as_stored(old[key], new[key], ignored) for key in old.keys() & new.keys()}
    keys = [*old, *(key for key in new if key not in old)]
    return [gone.get(key) or _compared(old.get(key), new.get(key)) for key in keys]


def duplicates(items: Iterable[ChartManifest]) -> Iterator[tuple[ChartManifest, ChartManifest]]:
    """Yield each object that is there a second time, behind the first one of its name."""
    seen: dict[tuple[str, bool], ChartManifest] = {}
    for item in (item for item in items if not item.only_a_test):
        first = seen.setdefault(item.key, item)
        if first is not item:
            yield first, item


def _as_stored(before: ChartManifest, after: ChartManifest, ignored: IgnoreRules) -> ChartManifest:
    """Return an object of the render with its ignored fields as helm stored them: they are no change.

    Nor are empty annotations, which Helm 4 drops behind a post-renderer.
    """
    tree = (
        after.tree
        if after.hook
        else keep_ignored(after.tree, before.tree, ignored.paths_for(after.object))
    )
    if tree["metadata"].get("annotations") == {} and "annotations" not in before.object.metadata:
        tree = without_metadata(tree, "annotations")
    return replace(after, tree=tree)


def _compared(before: ChartManifest | None, after: ChartManifest | None) -> ManifestDiff:
    if before is None:
        return ManifestDiff("create", None, after)
    if after is None:
        # helm deletes no hook because the chart dropped it, and nothing that says it is to be kept.
        return ManifestDiff("forget" if before.kept or before.hook else "delete", before, None)
    paths = tuple(changed_paths(comparable(before), comparable(after)))
    return ManifestDiff("update" if paths else "same", before, after, paths)


def comparable(item: ChartManifest | None) -> Any:
    """Return the object as far as two of them are compared: null says nothing, a Secret's data is decoded."""
    if item is None:
        return {}
    tree = stated(item.tree)
    return decoded_secret(tree) if item.object.is_secret else tree


def stated(node: Any) -> Any:
    """Return a tree without the keys whose value is null: to the API server they are not there.

    But in a map of texts: there a null becomes an empty text, or takes one away, by what applies it and what is there.
    """
    if isinstance(node, dict):
        return {
            key: _texts(child) if key in STRING_MAPS else stated(child)
            for key, child in node.items()
            if child is not None
        }
    return [stated(child) for child in node] if isinstance(node, list) else node


def _texts(node: Any) -> Any:
    if not isinstance(node, dict):
        return stated(node)
    return {key: child if child is None else stated(child) for key, child in node.items()}


def covers(printed: Collection[Path], path: Path) -> bool:
    """Tell whether ``path`` is one of the printed paths or lies below one: an added item is printed as one path.

    A set answers fastest.
    """
    return any(path[:length] in printed for length in range(len(path) + 1))


def changes_of(
    compared: Iterable[ManifestDiff],
    shows: Callable[[str], bool],
    live: Callable[[ObjectRef], LiveObject | None],
) -> tuple[Change, ...]:
    """Return the changes of a row, one for each address."""
    differing = _one_each(_with_short_paths(item) for item in compared if item.op != "same")
    return tuple(changed(item, item.paths, shows, live(item.either.ref)) for item in differing)


def _with_short_paths(item: ManifestDiff) -> ManifestDiff:
    """Name once, and not leaf by leaf, what goes or becomes a scalar, and a new list item: as the diff plugin does."""
    if item.op != "update":
        return item
    sides = comparable(item.before), comparable(item.after)
    return replace(item, paths=tuple(dict.fromkeys(_short(path, *sides) for path in item.paths)))


def _short(path: Path, before: Any, after: Any) -> Path:
    for length, step in enumerate(path, 1):
        before, after = get_at_path(before, (step,)), get_at_path(after, (step,))
        if not isinstance(after, dict | list) or (
            isinstance(step, int) and before in (MISSING, None)
        ):
            return path[:length]
    return path


def _one_each(differing: Iterable[ManifestDiff]) -> Iterable[ManifestDiff]:
    """Return one comparison for each address: a hook may have the name of a plain object."""
    found: dict[str, ManifestDiff] = {}
    for item in differing:
        first = found.setdefault(item.address, item)
        if first is not item:
            plain, hook = (item, first) if first.either.hook else (first, item)
            both = {plain.op, hook.op} == {"update"}
            found[item.address] = (
                replace(plain, paths=(*plain.paths, *hook.paths)) if both else plain
            )
    return found.values()


def changed(
    item: ManifestDiff,
    paths: Iterable[Path],
    shows: Callable[[str], bool],
    there: LiveObject | None = None,
) -> Change:
    """Return the change of an object. The managed fields of the one ``there`` name its list items."""
    live = item.either.object
    if item.op == "create":
        return object_changes.create_change(live)
    if item.op == "delete":
        return object_changes.delete_change(live)
    if item.op == "forget":
        return Change(live.address, live.kind, live.namespaced_name, "none", tracking="forget")
    before = with_managed_fields(
        LiveObject(comparable(item.before)), there and there.metadata.get("managedFields")
    )
    return object_changes.update_change(before, comparable(item.after), paths, shows)
