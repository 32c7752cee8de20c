"""Merges the plugin's diff and our own comparison into the changes of one row (decision 0087)."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace

from sluiceway.adapters.helm.comparison import ObjectDiff, changed, comparable, covers
from sluiceway.adapters.helm.diff_plugin.names import placed, resolve
from sluiceway.adapters.helm.diff_plugin.structured import Entry
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.kubernetes import object_changes
from sluiceway.model.changes import Change
from sluiceway.model.paths import Path
from sluiceway.model.trees import at_path, same


@dataclass(frozen=True, slots=True)
class Merged:
    """The changes of both readings. ``unseen`` are the addresses of which the plugin shows nothing, or not all.

    ``unknown`` are those that only the plugin has: our reading sees no such difference.
    """

    changes: tuple[Change, ...]
    unseen: tuple[str, ...]
    unknown: tuple[str, ...]

    @property
    def agreed(self) -> bool:
        """Whether both readings show the same."""
        return not self.unseen and not self.unknown


def merge(
    entries: Sequence[Entry],
    compared: Iterable[ObjectDiff],
    shows: Callable[[str], bool],
    live: ClusterState | None = None,
) -> Merged:
    """Merge what the plugin printed with what we compared.

    A field that is the same on both of our sides is no change, whatever the plugin shows (a null, the release's
    namespace written out, other quotes); an object that we have on neither side is shown as the plugin has it.
    """
    ours = _one_each(compared)
    printed = {placed(entry.object, ours).address: entry for entry in entries}
    changes: list[Change] = []
    unseen: list[str] = []
    unknown = [address for address in printed if address not in ours or ours[address].op == "same"]
    for address, item in ours.items():
        if item.op == "same":
            continue
        entry = printed.get(address)
        paths = printed_paths(entry, item) if entry is not None and item.op == "update" else []
        missing = [path for path in item.paths if not covers(paths, path)]
        if entry is None or missing:
            unseen.append(address)
        elif len(paths) < len(entry.fields):
            unknown.append(address)
        there = live.get(item.either.ref) if live else None
        changes.append(changed(item, [*paths, *missing], shows, there))
    changes.extend(only_printed(entry) for address, entry in printed.items() if address not in ours)
    return Merged(tuple(changes), tuple(unseen), tuple(dict.fromkeys(unknown)))


def _one_each(compared: Iterable[ObjectDiff]) -> dict[str, ObjectDiff]:
    """Return one comparison for each address: a hook may have the name of a plain object. What changes counts."""
    ours: dict[str, ObjectDiff] = {}
    for item in compared:
        first = ours.get(item.address)
        if first is None or first.op == "same":
            ours[item.address] = item
        elif item.op != "same":
            ours[item.address] = _joined(*((item, first) if first.either.hook else (first, item)))
    return ours


def _joined(plain: ObjectDiff, hook: ObjectDiff) -> ObjectDiff:
    if {plain.op, hook.op} != {"update"}:
        return plain
    return replace(plain, paths=tuple(dict.fromkeys((*plain.paths, *hook.paths))))


def printed_paths(entry: Entry, item: ObjectDiff) -> list[Path]:
    """Return the paths that the plugin printed of an object that we have on both sides, and that differ there."""
    before, after = comparable(item.before), comparable(item.after)
    paths = [resolve(field.path, field.field, before, after) for field in entry.fields]
    return [path for path in paths if not same(at_path(before, path), at_path(after, path))]


def only_printed(entry: Entry) -> Change:
    """Return the change of an object that only the plugin shows."""
    live = entry.object
    if entry.change == "ADD":
        return object_changes.create(live)
    if entry.change == "REMOVE":
        return object_changes.delete(live)
    paths = [resolve(field.path, field.field, {}, {}) for field in entry.fields]
    return object_changes.update(live, {}, paths, lambda _path: False)
