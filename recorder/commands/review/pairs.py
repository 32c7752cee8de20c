"""Each recording that differs from git's index, or whose snapshot does: as it was and as it is."""

import hashlib
import re
from collections import defaultdict
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import NamedTuple

from recorder import snapshots
from recorder.commands.review.git import Index
from recorder.replay import replay
from recorder.scenarios.model import Scenario, ScenarioError
from recorder.shown import Shown
from recorder.store import WORDING, refuse_copied
from recorder.tools import version_numbers
from sluiceway.processes.temp_dirs import private_directory
from sluiceway.recordings import Recording, RecordingError, load_recording

_RECORDING = re.compile(
    r"recordings/(?P<tool>[^/]+)/(?P<version>[^/]+)/(?P<scenario>[^/.][^/]*)(?:\.yaml|/.+)",
    re.DOTALL,
)
_SNAPSHOT = re.compile(
    r"scenarios/(?P<tool>[^/]+)/snapshots/(?P<scenario>[^/]+)/(?P<version>[^/]+)\.(?:json|txt)"
)


class RecordingName(NamedTuple):
    """Which recording is meant."""

    tool: str
    version: str
    scenario: str

    def __str__(self) -> str:
        return "/".join(self)

    @property
    def snapshot(self) -> str:
        """The path of its data snapshot."""
        return f"scenarios/{self.tool}/snapshots/{self.scenario}/{self.version}.json"

    @property
    def snapshots(self) -> set[str]:
        """The paths of its data and wording snapshots."""
        return {self.snapshot, self.snapshot.removesuffix(".json") + WORDING}


@dataclass(eq=False)
class Pair:
    """A recording in the index (``old``) and in the working tree (``new``); None where there is none to be read."""

    name: RecordingName
    paths: set[str]
    """Its files that differ, and always its snapshots."""
    base: RecordingName | None
    """What it is held against: itself, or the nearest version where it is new."""
    old: Recording | None = None
    new: Recording | None = None
    scenario: Scenario | None = None
    before: dict[str, list[Shown]] = field(default_factory=dict)
    """The snapshot in the index, by step."""
    after: dict[str, list[Shown]] = field(default_factory=dict)
    """What ``new`` replays to, whatever the working tree's snapshot says."""
    old_format: bool = False
    """Whether the snapshot in the index is of format 1. ``after`` is then of that format too."""
    problem: str = ""
    """Why it can't be accepted."""
    fingerprint: str = ""

    @property
    def is_new(self) -> bool:
        """Whether git has no such recording."""
        return self.base != self.name

    def old_is_outdated(self) -> bool:
        """Tell whether git's recording no longer replays with the scenario, example and adapter as they are now."""
        try:
            if self.scenario and self.old and not self.is_new:
                replay(self.scenario, self.old)
        except Exception:  # noqa: BLE001 # its test would fail, whatever is raised
            return True
        return False

    def fingerprint_in(self, home: Path) -> str:
        """Return a digest of the recording's name, its replay, and its files as they are now."""
        files = [home / path for path in sorted(self.paths - self.name.snapshots)]
        return digest(
            home, self.name, self.after, [file.read_bytes() for file in files if file.is_file()]
        )


def digest(*parts: object) -> str:
    """Return a short name for ``parts``, the same in every run."""
    return hashlib.sha256(ascii(parts).encode()).hexdigest()[:8]


def group_by_recording(paths: Iterable[str]) -> dict[RecordingName, set[str]]:
    """Sort the files of recordings, in either format, and of snapshots by their recording; drop all others."""
    named: dict[RecordingName, set[str]] = defaultdict(set)
    for path in paths:
        if found := _RECORDING.fullmatch(path) or _SNAPSHOT.fullmatch(path):
            named[RecordingName(**found.groupdict())].add(path)
    return named


def find(index: Index) -> list[Pair]:
    """Read and replay what differs from ``index``."""
    kept = {
        name: paths
        for name, paths in group_by_recording(index.files).items()
        if paths - name.snapshots
    }
    changed = sorted(group_by_recording(index.changed()).items())
    pairs = [Pair(name, paths | name.snapshots, _nearest(name, kept)) for name, paths in changed]
    with private_directory() as scratch:
        former = index.export(
            {path for pair in pairs if pair.base for path in kept[pair.base]}, scratch
        )
        for pair in pairs:
            _read_old(pair, former)
            _read_new(pair, index.home)
            pair.fingerprint = pair.fingerprint_in(index.home)
    return pairs


def _nearest(name: RecordingName, kept: Iterable[RecordingName]) -> RecordingName | None:
    """Return the scenario's recording whose version is closest: by major first, then by minor, then by patch."""

    def distance(other: RecordingName) -> list[int]:
        return [
            abs(a - b)
            for a, b in zip(
                version_numbers(name.version), version_numbers(other.version), strict=False
            )
        ]

    same = [other for other in kept if (other.tool, other.scenario) == (name.tool, name.scenario)]
    return name if name in same else min(sorted(same), key=distance, default=None)


def _read_old(pair: Pair, home: Path) -> None:
    if pair.base is None:
        return
    # What git holds may be damaged: the refresh is then shown as if there had been nothing.
    with suppress(RecordingError):
        pair.old = _load(home, pair.base)
    pair.before = snapshots.read(home / pair.base.snapshot)
    pair.old_format = snapshots.has_old_format(home / pair.base.snapshot)


def _read_new(pair: Pair, home: Path) -> None:
    try:
        pair.new = _load(home, pair.name)
        if pair.new:
            pair.scenario = Scenario.load(
                home / "scenarios" / pair.name.tool / f"{pair.name.scenario}.yaml"
            )
            refuse_copied(pair.scenario, pair.name.version, pair.new)
            pair.after = replay(pair.scenario, pair.new, old_format=pair.old_format).shown
    except (RecordingError, ScenarioError) as error:
        pair.problem = str(error).replace(f"{home}/", "")
    # an adapter's bug on one recording must not hide all the others
    except Exception as error:  # noqa: BLE001
        pair.problem = f"The adapter raised {type(error).__name__}; pytest shows where."


def _load(home: Path, name: RecordingName) -> Recording | None:
    places = (home / f"recordings/{name}.yaml", home / f"recordings/{name}")
    return next((load_recording(place) for place in places if place.exists()), None)
