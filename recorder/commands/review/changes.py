"""Groups the equal hunks of all recordings into changes."""

from collections.abc import Iterable
from dataclasses import dataclass, field

from recorder.commands.review.causes import assign_causes
from recorder.commands.review.hunks import SNAPSHOT_ONLY, Hunk, find_hunks, summarize_step
from recorder.commands.review.pairs import Pair
from recorder.commands.review.text_diff import Edit


@dataclass(eq=False)
class Change:
    """All hunks with the same ``id``, which the user accepts or rejects together."""

    id: str
    hunks_by_pair: dict[Pair, list[Hunk]] = field(default_factory=dict)
    """A recording is removed from here once it has been staged or restored."""

    @property
    def hunks(self) -> list[Hunk]:
        return [hunk for hunks in self.hunks_by_pair.values() for hunk in hunks]

    @property
    def alters_snapshots(self) -> bool:
        """Whether the change has proven or possible effects on a snapshot."""
        return any(hunk.effects or hunk.possible_effects for hunk in self.hunks)

    @property
    def is_acceptable(self) -> bool:
        """Whether any of its recordings can be staged."""
        return any(not pair.problem for pair in self.hunks_by_pair)


def find_changes(pairs: Iterable[Pair]) -> list[Change]:
    """Return the changes in the order in which they are reviewed."""
    changes: dict[str, Change] = {}
    for pair in pairs:
        for hunk in _collect_hunks(pair):
            change = changes.setdefault(hunk.id, Change(hunk.id))
            change.hunks_by_pair.setdefault(pair, []).append(hunk)
    return sorted(changes.values(), key=_review_order)


def _review_order(change: Change) -> tuple[int, ...]:
    """Put broken recordings first, then proven effects, possible effects, and common changes."""
    has_proven_effects = any(hunk.effects for hunk in change.hunks)
    return (
        change.is_acceptable,
        not has_proven_effects,
        not change.alters_snapshots,
        -len(change.hunks_by_pair),
    )


def _collect_hunks(pair: Pair) -> list[Hunk]:
    """Return at least one hunk, so that no recording is staged without a decision."""
    name = pair.name
    hunks = list(find_hunks(pair.old, pair.new)) if pair.old and pair.new else []

    if pair.problem:
        return [Hunk(f"{name} does not replay", Edit(context_before=f"{pair.problem}\n")), *hunks]

    if pair.new is None:
        kind = "snapshot without a recording" if pair.is_new else "deleted recording"
        return [Hunk(f"{kind} of {name.tool} {name.version}", effects=["the snapshot is deleted"])]

    unexplained_lines = assign_causes(pair, hunks)
    if pair.old is None:
        kind = "new recording" if pair.is_new else "recording that can't be read in git"
        summary = "".join(summarize_step(step) for step in pair.new.steps)
        return [Hunk(f"{kind}: {name.scenario}", Edit(added=summary), effects=unexplained_lines)]

    if unexplained_lines:
        hunks.append(Hunk(SNAPSHOT_ONLY, effects=unexplained_lines))
    if hunks:
        return hunks

    if pair.paths == name.snapshots:
        return [Hunk("snapshot that is not what the replay gives (accepting writes it anew)")]
    return [Hunk("same texts (the format, the cluster or the numbers of stand-ins differ)")]
