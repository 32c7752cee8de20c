"""Which lines of a snapshot follow from which hunk: the step is replayed without the hunk, in memory."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from recorder.commands.compare import changed_line
from recorder.commands.review.hunks import NEW_STEP, REMOVED_STEP, Hunk, undone
from recorder.commands.review.pairs import Pair
from recorder.replay import replay_step
from recorder.shown import Shown
from sluiceway.model.paths import Path
from sluiceway.model.trees import MISSING, changed_paths, get_at_path

_MOST_REPLAYS = 40
"""For one step. What they leave open is said to be open."""

_WORDING = "wording"


def explain(pair: Pair, hunks: Sequence[Hunk]) -> list[str]:
    """Give each of ``hunks`` its lines of the snapshot. Return the changed lines that follow from none of them."""
    left = []
    for step in {**pair.after, **pair.before}:
        trials = _Trials(pair, step)
        own = [hunk for hunk in hunks if hunk.step == step]
        if step in pair.before and step in pair.after:
            explained = trials.blame(own, trials.changed) if own and trials.changed else set()
        elif own and own[0].what in (NEW_STEP, REMOVED_STEP):
            explained, own[0].follows = trials.changed, trials.lines(trials.changed)
        else:
            explained = set()
        left += trials.lines(trials.changed - explained)
    return left


class _Trials:
    """The replays of one step. Steps are replayed apart, so a hunk can only change its own step's lines."""

    def __init__(self, pair: Pair, step: str) -> None:
        self._pair, self._step = pair, step
        self._before, self._after = (
            _by_stack(pair.before.get(step, [])),
            _by_stack(pair.after.get(step, [])),
        )
        self._replays = 0
        self._untried: set[Hunk] = set()
        self.changed = set(changed_paths(self._before, self._after))

    def blame(self, hunks: Sequence[Hunk], suspected: set[Path]) -> set[Path]:
        """Find the causes among ``hunks`` by halving, and return the paths that they were given.

        ``suspected`` are the paths that may be theirs if they can't be tried.
        """
        moved = self._moved_without(hunks)
        # Equal hunks stay together: a deploy reads twice, and stops where the two readings differ.
        ids = list(dict.fromkeys(hunk.id for hunk in hunks))
        if moved is not None and (len(ids) == 1 or not moved):
            hunks[0].follows = self.lines(moved)
            return moved
        given: set[Path] = set()
        if (middle := len(ids) // 2) and self._replays < _MOST_REPLAYS:
            for half in (set(ids[:middle]), set(ids[middle:])):
                given |= self.blame([hunk for hunk in hunks if hunk.id in half], set())
        else:
            self._untried.update(hunks)
        if rest := (moved or suspected) - given:
            lines = self.lines(rest)
            for hunk in self._untried.intersection(hunks) or hunks:
                hunk.may_follow += lines
        return given | rest

    def lines(self, paths: set[Path]) -> list[str]:
        """Return each of ``paths`` with its old and new value, in the snapshot's order. Wording only if that is all."""
        paths = {path for path in paths if _WORDING not in path[:2]} or paths
        ordered = (path for path in changed_paths(self._before, self._after) if path in paths)
        return [
            changed_line(self._before, self._after, path)
            for path in dict.fromkeys(map(self._shortened, ordered))
        ]

    def _shortened(self, path: Path) -> Path:
        """Return the item of the row that ``path`` lies in, if that is gone as a whole: one line says so."""
        above = (path[:length] for length in range(2, len(path)))
        return next((each for each in above if get_at_path(self._after, each) is MISSING), path)

    def _moved_without(self, hunks: Sequence[Hunk]) -> set[Path] | None:
        """Return the paths that are otherwise without ``hunks``; None where a replay can't tell."""
        scenario, recording = self._pair.scenario, self._pair.new
        if scenario is None or recording is None:
            return None
        if (step := undone(recording.step(self._step), hunks)) is None:
            return None
        self._replays += 1
        try:
            mixture = replace(recording, steps=(step,))
            shown = replay_step(scenario, mixture, self._step, old_format=self._pair.old_format)
        # no tool printed this mixture, so an adapter may fail on it in any way
        except Exception:  # noqa: BLE001
            return None
        moved = set(changed_paths(_by_stack(shown), self._after))
        # If lines move that the refresh left alone, the mixture is nonsense (half a JSON object) and proves nothing.
        return moved if moved <= self.changed else None


def _by_stack(stacks: list[Shown]) -> dict[str, Any]:
    rows = {
        shown.stack: {key: _by_address(value) for key, value in shown.data.items()}
        | {_WORDING: shown.text}
        for shown in stacks
    }
    return next(iter(rows.values())) if len(rows) == 1 else rows


def _by_address(value: Any) -> Any:
    """Key a list of changes by their objects, so that one more of them does not shift all the others."""
    if not isinstance(value, list):
        return value
    keyed = {
        item["address"]: item for item in value if isinstance(item, dict) and "address" in item
    }
    return keyed if keyed and len(keyed) == len(value) else value
