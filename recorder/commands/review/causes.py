"""Finds which hunk of a recording causes each changed line of its snapshot.

A step is replayed in memory with some of its hunks undone. The snapshot lines that then differ are
caused by those hunks, and bisecting narrows them down to one. Steps are replayed independently, so
a hunk can only affect the lines of its own step.
"""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from recorder.commands.compare import changed_line
from recorder.commands.review.hunks import NEW_STEP, REMOVED_STEP, Hunk, undo_hunks
from recorder.commands.review.pairs import Pair
from recorder.replay import replay_step
from recorder.stack_snapshot import StackSnapshot
from sluiceway.model.paths import Path
from sluiceway.model.trees import MISSING, changed_paths, get_at_path

_MAX_REPLAYS = 40
"""The limit for one step. Beyond it, hunks are only reported as possible causes."""

_WORDING = "wording"
"""The key under which a row's text is compared, beside the keys of its data."""


def assign_causes(pair: Pair, hunks: Sequence[Hunk]) -> list[str]:
    """Fill in the effects of ``hunks``, and return the snapshot lines that no hunk explains."""
    unexplained = []
    for step_name in {**pair.new_snapshot, **pair.old_snapshot}:
        step = _StepComparison(pair, step_name)
        step_hunks = [hunk for hunk in hunks if hunk.step == step_name]
        explained = step.explain(step_hunks)
        unexplained += step.format_lines(step.changed - explained)
    return unexplained


class _StepComparison:
    """The old and new snapshot of one step. ``changed`` are the paths at which they differ."""

    def __init__(self, pair: Pair, step_name: str) -> None:
        self._pair = pair
        self._step_name = step_name
        self._old = _to_tree(pair.old_snapshot.get(step_name, []))
        self._new = _to_tree(pair.new_snapshot.get(step_name, []))
        self._replay_count = 0
        self._unresolved: set[Hunk] = set()
        self.changed = set(changed_paths(self._old, self._new))

    def explain(self, hunks: Sequence[Hunk]) -> set[Path]:
        """Fill in the effects of the step's ``hunks``, and return the paths that they explain."""
        if not hunks or not self.changed:
            return set()

        pair = self._pair
        if self._step_name in pair.old_snapshot and self._step_name in pair.new_snapshot:
            return self._bisect(hunks, suspected=self.changed)
        if hunks[0].kind in (NEW_STEP, REMOVED_STEP):
            hunks[0].effects = self.format_lines(self.changed)
            return self.changed
        return set()

    def format_lines(self, paths: set[Path]) -> list[str]:
        """Return a line with the old and new value of each path, in the snapshot's order.

        Changes of wording are left out unless nothing else changed.
        """
        # A row's keys come first in a path, or second if the step has several stacks.
        data_paths = {path for path in paths if _WORDING not in path[:2]}
        selected = data_paths or paths

        ordered = [path for path in changed_paths(self._old, self._new) if path in selected]
        collapsed = dict.fromkeys(self._collapse_removed(path) for path in ordered)
        return [changed_line(self._old, self._new, path) for path in collapsed]

    def _bisect(self, hunks: Sequence[Hunk], *, suspected: set[Path]) -> set[Path]:
        """Find the causes among ``hunks``, and return the paths that were assigned to them.

        ``suspected`` become possible effects of the hunks if a replay is inconclusive.
        """
        affected = self._replay_without(hunks)

        # Equal hunks are never split up, because a deploy reads twice and stops if the two
        # readings differ.
        hunk_ids = list(dict.fromkeys(hunk.id for hunk in hunks))
        if affected is not None and (len(hunk_ids) == 1 or not affected):
            hunks[0].effects = self.format_lines(affected)
            return affected

        assigned: set[Path] = set()
        if len(hunk_ids) > 1 and self._replay_count < _MAX_REPLAYS:
            middle = len(hunk_ids) // 2
            for half_ids in (set(hunk_ids[:middle]), set(hunk_ids[middle:])):
                half = [hunk for hunk in hunks if hunk.id in half_ids]
                assigned |= self._bisect(half, suspected=set())
        else:
            self._unresolved.update(hunks)

        unassigned = (affected or suspected) - assigned
        if unassigned:
            lines = self.format_lines(unassigned)
            candidates = self._unresolved.intersection(hunks) or hunks
            for hunk in candidates:
                hunk.possible_effects += lines
        return assigned | unassigned

    def _replay_without(self, hunks: Sequence[Hunk]) -> set[Path] | None:
        """Return the paths that change when ``hunks`` are undone, or None if that is unknown."""
        scenario, recording = self._pair.scenario, self._pair.new
        if scenario is None or recording is None:
            return None
        step = undo_hunks(recording.step(self._step_name), hunks)
        if step is None:
            return None

        self._replay_count += 1
        try:
            mixture = replace(recording, steps=(step,))
            rows = replay_step(scenario, mixture, self._step_name, old_format=self._pair.old_format)
        # No tool printed this mixture of old and new output, so an adapter may fail in any way.
        except Exception:  # noqa: BLE001
            return None

        # If lines change that are equal in both snapshots, the mixture is invalid (half a JSON
        # object, for example) and proves nothing.
        affected = set(changed_paths(_to_tree(rows), self._new))
        return affected if affected <= self.changed else None

    def _collapse_removed(self, path: Path) -> Path:
        """Return the outermost removed item above ``path``, so that it takes only one line."""
        for length in range(2, len(path)):
            if get_at_path(self._new, path[:length]) is MISSING:
                return path[:length]
        return path


def _to_tree(rows: list[StackSnapshot]) -> dict[str, Any]:
    """Return a step's rows by stack, or the row itself if there is only one."""
    tree_by_stack = {}
    for row in rows:
        tree = {key: _key_by_address(value) for key, value in row.data.items()}
        tree[_WORDING] = row.text
        tree_by_stack[row.stack_id] = tree

    if len(tree_by_stack) == 1:
        return tree_by_stack[rows[0].stack_id]
    return tree_by_stack


def _key_by_address(value: Any) -> Any:
    """Turn a list of changes into a mapping, so that a new item does not shift the others."""
    if not isinstance(value, list) or not value:
        return value

    by_address = {
        item["address"]: item for item in value if isinstance(item, dict) and "address" in item
    }
    return by_address if len(by_address) == len(value) else value
