"""Carries out the user's decisions by staging or restoring files.

A recording is only ever staged or restored as a whole, together with its snapshot. A mixture of two
runs would be output that no tool has printed.
"""

import shutil
from collections.abc import Collection, Iterable

from recorder import snapshots
from recorder.commands.review.changes import Change, find_changes
from recorder.commands.review.git import Index, ReviewError
from recorder.commands.review.pairs import Pair, find_pairs
from recorder.replay import replay
from sluiceway.processes.signals import handle_signals


class Review:
    """The changes of the working tree against ``index``, and the decisions made so far."""

    def __init__(self, index: Index) -> None:
        self.index = index
        self.staged: list[Pair] = []
        self.restored_count = 0

        pairs = find_pairs(index)
        self.changes = find_changes(pairs)
        self.pending: dict[Pair, list[Change]] = {pair: [] for pair in pairs}
        """The changes of each recording that has been neither staged nor restored."""
        for change in self.changes:
            for pair in change.hunks_by_pair:
                self.pending[pair].append(change)

        state_directory = index.git_directory / "sluiceway-review"
        self.backup_directory = state_directory / "rejected"
        # Git's index can't record that only some of a recording's changes are accepted.
        self._accepted_file = state_directory / "accepted"
        self._accepted_keys = self._load_accepted_keys()

        # A recording can only be fully accepted already if its last open change has disappeared
        # since the previous review. The user is then asked again.
        for pair in self._find_fully_accepted():
            self._forget_accepted(pair)

    @property
    def open_changes(self) -> list[Change]:
        return [change for change in self.changes if self.is_open(change)]

    def is_open(self, change: Change) -> bool:
        """Check whether any recording still waits for a decision on ``change``."""
        return any(not self._is_accepted(pair, change) for pair in change.hunks_by_pair)

    def accept(self, changes: Iterable[Change]) -> None:
        """Accept ``changes``, and stage each recording whose changes are now all accepted."""
        for change in changes:
            if change.is_acceptable:
                for pair in change.hunks_by_pair:
                    self._accepted_keys.add(_acceptance_key(pair, change))

        pairs = self._find_fully_accepted()
        self._check_unchanged(pairs)
        with handle_signals() as signals, signals.deferred():
            for pair in pairs:
                self._update_snapshot(pair)
            self.index.stage(path for pair in pairs for path in pair.paths)
            self.staged += pairs
            self._mark_decided(pairs)

    def reject(self, pairs: Collection[Pair]) -> None:
        """Restore recordings from the index, keeping a backup of the rejected files."""
        self._check_unchanged(pairs)
        paths = {path for pair in pairs for path in pair.paths}
        with handle_signals() as signals, signals.deferred():
            for path in paths:
                self._back_up(path)
            self.index.restore(paths)
            self.restored_count += len(pairs)
            self._mark_decided(pairs)

    def find_unstaged_sources(self) -> list[str]:
        """Return the changed scenario and example files that staged recordings were made from."""
        source_files = set()
        example_directories = set()
        for pair in self.staged:
            source_files.add("scenarios/versions.yaml")
            source_files.add(pair.name.scenario_file)
            if pair.scenario:
                example_directories.add(f"examples/{pair.scenario.example}/")

        prefixes = tuple(example_directories)
        changed = self.index.changed(["scenarios", "examples"])
        return sorted(path for path in changed if path in source_files or path.startswith(prefixes))

    def _is_accepted(self, pair: Pair, change: Change) -> bool:
        return _acceptance_key(pair, change) in self._accepted_keys

    def _find_fully_accepted(self) -> list[Pair]:
        return [
            pair
            for pair, changes in self.pending.items()
            if all(self._is_accepted(pair, change) for change in changes)
        ]

    def _check_unchanged(self, pairs: Iterable[Pair]) -> None:
        for pair in pairs:
            if pair.compute_fingerprint(self.index.home) != pair.fingerprint:
                raise ReviewError(f"{pair.name} changed during the review: start the review again")

    def _update_snapshot(self, pair: Pair) -> None:
        path = self.index.home / pair.name.snapshot
        if pair.new is None or pair.scenario is None:
            snapshots.remove(path)
        elif pair.old_format:
            # The review compared snapshots of format 1, but a new one gets the current format.
            snapshots.write(path, replay(pair.scenario, pair.new).snapshot)
        else:
            snapshots.write(path, pair.new_snapshot)

    def _back_up(self, path: str) -> None:
        file = self.index.home / path
        if file.is_file():
            backup = self.backup_directory / path
            backup.parent.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(file, backup)

    def _mark_decided(self, pairs: Iterable[Pair]) -> None:
        for pair in pairs:
            self._forget_accepted(pair)
            for change in self.pending.pop(pair):
                del change.hunks_by_pair[pair]
        self._save_accepted_keys()

    def _forget_accepted(self, pair: Pair) -> None:
        for change in self.pending[pair]:
            self._accepted_keys.discard(_acceptance_key(pair, change))

    def _load_accepted_keys(self) -> set[str]:
        if not self._accepted_file.is_file():
            return set()
        return set(self._accepted_file.read_text("ascii", errors="ignore").split())

    def _save_accepted_keys(self) -> None:
        self._accepted_file.parent.mkdir(exist_ok=True)
        self._accepted_file.write_text("\n".join(self._accepted_keys), "ascii")


def _acceptance_key(pair: Pair, change: Change) -> str:
    """Return a key that no longer matches once the recording changes again."""
    return f"{pair.fingerprint}:{change.id}"
