"""The last look before a forced apply: no conflict stops it from overwriting what was written since the preview."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from sluiceway.adapters.kubectl.cluster.client import Session
from sluiceway.adapters.kubectl.cluster.live_objects import read_named
from sluiceway.adapters.kubectl.ownership.claims import is_unchecked
from sluiceway.adapters.kubectl.pairing import Pair, Pairing
from sluiceway.adapters.kubernetes.field_managers import is_client_side
from sluiceway.adapters.kubernetes.field_sets import compare
from sluiceway.adapters.kubernetes.managed_fields import UnreadableFields, entries_of, with_string_data
from sluiceway.adapters.kubernetes.object_changes import differing
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.adapters.kubernetes.wording import listed
from sluiceway.model.changes import Change
from sluiceway.model.paths import write_path
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure

_NOTHING_DONE = ("nothing was deployed",)


@dataclass(frozen=True, slots=True)
class Watched:
    """The objects as the preview saw them, and by address the fields that its row changes."""

    pairs: Sequence[Pair]
    shown: Mapping[str, frozenset[str]]


def watched(pairing: Pairing, changes: Sequence[Change]) -> Watched:
    """Return the objects to look at again: all but the new ones whose namespace or kind is not there yet."""
    waiting = {diff.either.address for diff in pairing.readings.diffs if is_unchecked(diff)}
    pairs = [pair for pair in pairing.pairs if not (pair.created and pair.created.address in waiting)]
    return Watched(pairs, {change.address: frozenset(change.changed_keys) for change in changes})


def written_since(session: Session, before: Watched) -> Failure | None:
    """Read the objects again, and return why they must not be applied by force any more."""
    pairs = before.pairs
    seen = {found.address: pair for pair in pairs if (found := pair.live or pair.created)}
    named = (replace(it.manifest, api_version=it.live.api_version) if it.live else it.manifest for it in pairs)
    objects = read_named(session, named, newer=True)
    if isinstance(objects, Failure):
        return replace(objects, notes=_NOTHING_DONE)
    names = listed([now.address for now in objects if _is_touched(session, before, seen.get(now.address), now)])
    if not names:
        return None
    reason = Reason(
        "preparation-failed",
        f"someone wrote to {names} after the preview, and this deploy would overwrite that",
        "Preview again.",
        names={"objects": names},
    )
    return Failure(reason, notes=_NOTHING_DONE, moved=True)


def _is_touched(session: Session, before: Watched, pair: Pair | None, now: LiveObject) -> bool:
    """Tell whether an object is new, or changed in more than the row shows and others keep beside the manifest."""
    if pair is None or pair.live is None:
        return True
    left, shown = session.target.left.of(now), before.shown.get(now.address, ())
    paths = [path for path in differing(pair.live, now.tree) if not left.cover(path) and write_path(path) not in shown]
    stated = with_string_data(pair.manifest.tree) if now.is_secret else pair.manifest.tree
    try:
        theirs = {
            path
            for live in ((pair.live, now) if paths else ())
            for entry in entries_of(live)
            if not entry.applied_by(session.target.manager) and not is_client_side(entry)
            for path in compare(stated, entry.fields_in(live), live.tree, built_in=False).unstated
        }
    except UnreadableFields:
        return True
    return any(all(path[: end + 1] not in theirs for end in range(len(path))) for path in paths)
