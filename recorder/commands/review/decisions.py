"""Accepting and rejecting. A recording is staged or put back whole, with its snapshot: never a part of it."""

import shutil
from collections.abc import Collection, Iterable

from recorder import snapshots
from recorder.commands.review import pairs
from recorder.commands.review.changes import Change, grouped
from recorder.commands.review.git import Index, ReviewError
from recorder.commands.review.pairs import Pair
from recorder.replay import replay
from sluiceway.processes.signals import handle_signals


class Review:
    """The changes against ``index``. ``waiting`` are the recordings not yet staged or put back, with their changes."""

    def __init__(self, index: Index) -> None:
        self.index = index
        self.waiting: dict[Pair, list[Change]] = {pair: [] for pair in pairs.find(index)}
        self.changes = grouped(self.waiting)
        for change in self.changes:
            for pair in change.places:
                self.waiting[pair].append(change)
        self.staged: list[Pair] = []
        self.put_back = 0
        self.rejected_copies = index.git_directory / "sluiceway-review" / "rejected"
        # The index can't say that one of a recording's two changes is accepted: this file does, until both are.
        self._notes = self.rejected_copies.with_name("accepted")
        self._accepted = (
            set(self._notes.read_text("ascii", "ignore").split())
            if self._notes.is_file()
            else set()
        )
        for pair in self._ready():  # its last open change went away since: ask again
            self._forget(pair)

    @property
    def open(self) -> list[Change]:
        """The changes that are still to be decided."""
        return [change for change in self.changes if self.is_open(change)]

    def is_open(self, change: Change) -> bool:
        """Tell whether a recording waits for a decision on ``change``."""
        return any(_note(pair, change) not in self._accepted for pair in change.places)

    def accept(self, changes: Iterable[Change]) -> None:
        """Accept ``changes``, and stage each recording that has no other left, with the snapshot of its replay."""
        self._accepted |= {
            _note(pair, each) for each in changes if each.is_acceptable for pair in each.places
        }
        ready = self._ready()
        self._refuse_moved(ready)
        with handle_signals() as signals, signals.deferred():
            for pair in ready:
                snapshot = self.index.home / pair.name.snapshot
                if pair.new and pair.scenario:
                    steps = replay(pair.scenario, pair.new).shown if pair.old_format else pair.after
                    snapshots.write(snapshot, steps)
                else:
                    snapshots.remove(snapshot)
            self.index.stage(path for pair in ready for path in pair.paths)
            self.staged += ready
            self._close(ready)

    def reject(self, held: Collection[Pair]) -> None:
        """Put the recordings ``held`` back as the index has them, and keep a copy of what is given up."""
        self._refuse_moved(held)
        paths = {path for pair in held for path in pair.paths}
        with handle_signals() as signals, signals.deferred():
            for path in paths:
                if (self.index.home / path).is_file():
                    (self.rejected_copies / path).parent.mkdir(parents=True, exist_ok=True)
                    shutil.copyfile(self.index.home / path, self.rejected_copies / path)
            self.index.restore(paths)
            self.put_back += len(held)
            self._close(held)

    def unstaged_sources(self) -> list[str]:
        """Return the changed scenarios and example files that the staged recordings were made from."""
        sources = {"scenarios/versions.yaml"} if self.staged else set()
        sources |= {f"scenarios/{pair.name.tool}/{pair.name.scenario}.yaml" for pair in self.staged}
        examples = tuple(
            {f"examples/{pair.scenario.example}/" for pair in self.staged if pair.scenario}
        )
        changed = self.index.changed(["scenarios", "examples"])
        return sorted(path for path in changed if path in sources or path.startswith(examples))

    def _ready(self) -> list[Pair]:
        return [
            pair
            for pair, own in self.waiting.items()
            if all(_note(pair, each) in self._accepted for each in own)
        ]

    def _refuse_moved(self, held: Iterable[Pair]) -> None:
        for pair in held:
            if pair.fingerprint_in(self.index.home) != pair.fingerprint:
                raise ReviewError(f"{pair.name} changed during the review: start the review again")

    def _forget(self, pair: Pair) -> None:
        self._accepted -= {_note(pair, change) for change in self.waiting[pair]}

    def _close(self, decided: Iterable[Pair]) -> None:
        for pair in decided:
            self._forget(pair)
            for change in self.waiting.pop(pair):
                del change.places[pair]
        self._notes.parent.mkdir(exist_ok=True)
        self._notes.write_text("\n".join(self._accepted), "ascii")


def _note(pair: Pair, change: Change) -> str:
    return f"{pair.fingerprint}:{change.id}"
