"""Equal hunks of all recordings, as one change each."""

from collections.abc import Iterable
from dataclasses import dataclass, field

from recorder.commands.review import causes
from recorder.commands.review.hunks import SNAPSHOT_ALONE, Hunk, between, outline
from recorder.commands.review.pairs import Pair
from recorder.commands.review.text_diff import Edit


@dataclass(eq=False)
class Change:
    """What is decided at once: the hunks with one ``id``, by the recordings that still wait."""

    id: str
    places: dict[Pair, list[Hunk]] = field(default_factory=dict)

    @property
    def hunks(self) -> list[Hunk]:
        """Its hunks in all recordings."""
        return [hunk for hunks in self.places.values() for hunk in hunks]

    @property
    def alters_snapshots(self) -> bool:
        """Whether lines of a snapshot follow from it, or may."""
        return any(hunk.follows or hunk.may_follow for hunk in self.hunks)

    @property
    def is_acceptable(self) -> bool:
        """Whether any recording that holds it can be staged."""
        return not all(pair.problem for pair in self.places)


def grouped(pairs: Iterable[Pair]) -> list[Change]:
    """Return the changes: first those of broken recordings, then those that alter snapshots, the commonest first."""
    changes: dict[str, Change] = {}
    for pair in pairs:
        for hunk in _hunks(pair):
            changes.setdefault(hunk.id, Change(hunk.id)).places.setdefault(pair, []).append(hunk)
    return sorted(changes.values(), key=_rank)


def _rank(change: Change) -> tuple[int, ...]:
    proved = any(hunk.follows for hunk in change.hunks)
    return change.is_acceptable, not proved, not change.alters_snapshots, -len(change.places)


def _hunks(pair: Pair) -> list[Hunk]:
    """Return at least one hunk, so that nothing is staged unasked."""
    name = pair.name
    hunks = list(between(pair.old, pair.new)) if pair.old and pair.new else []
    if pair.problem:
        return [Hunk(f"{name} does not replay", Edit(before=f"{pair.problem}\n")), *hunks]
    if pair.new is None:
        what = "snapshot without a recording" if pair.is_new else "deleted recording"
        return [Hunk(f"{what} of {name.tool} {name.version}", follows=["the snapshot is deleted"])]
    lines = causes.explain(pair, hunks)
    if pair.old is None:
        what = "new recording" if pair.is_new else "recording that can't be read in git"
        return [
            Hunk(
                f"{what}: {name.scenario}",
                Edit(added="".join(map(outline, pair.new.steps))),
                follows=lines,
            )
        ]
    if lines:
        hunks.append(Hunk(SNAPSHOT_ALONE, follows=lines))
    if hunks:
        return hunks
    if pair.paths == name.snapshots:
        return [Hunk("snapshot that is not what the replay gives (accepting writes it anew)")]
    return [Hunk("same texts (the format, the cluster or the numbers of stand-ins differ)")]
