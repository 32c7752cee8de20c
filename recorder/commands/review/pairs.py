"""Loads the old and new version of each recording whose files differ from git's index."""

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
from recorder.stack_snapshot import StackSnapshot
from recorder.store import WORDING_SUFFIX, check_recorded_version
from recorder.tools import version_numbers
from sluiceway.processes.temp_dirs import private_directory
from sluiceway.recordings import Recording, RecordingError, load_recording

# A recording is one YAML file, or in format 1 a directory of files.
_RECORDING_PATH = re.compile(
    r"recordings/(?P<tool>[^/]+)/(?P<version>[^/]+)/(?P<scenario>[^/.][^/]*)(?:\.yaml|/.+)",
    re.DOTALL,
)
_SNAPSHOT_PATH = re.compile(
    r"scenarios/(?P<tool>[^/]+)/snapshots/(?P<scenario>[^/]+)/(?P<version>[^/]+)\.(?:json|txt)"
)


class RecordingName(NamedTuple):
    """Identifies a recording, and gives the paths of its related files."""

    tool: str
    version: str
    scenario: str

    def __str__(self) -> str:
        return "/".join(self)

    @property
    def scenario_file(self) -> str:
        return f"scenarios/{self.tool}/{self.scenario}.yaml"

    @property
    def snapshot(self) -> str:
        """The path of the data snapshot."""
        return f"scenarios/{self.tool}/snapshots/{self.scenario}/{self.version}.json"

    @property
    def snapshots(self) -> set[str]:
        """The paths of the data snapshot and the wording snapshot."""
        return {self.snapshot, self.snapshot.removesuffix(".json") + WORDING_SUFFIX}


@dataclass(eq=False)
class Pair:
    """A recording in the index (``old``) and in the working tree (``new``).

    Either is None if it is missing or can't be read.
    """

    name: RecordingName
    paths: set[str]
    """The recording's changed files, and its snapshots whether or not they changed."""
    base: RecordingName | None
    """The recording in the index that is ``old``. For a new version, it is the nearest one."""
    old: Recording | None = None
    new: Recording | None = None
    scenario: Scenario | None = None
    old_snapshot: dict[str, list[StackSnapshot]] = field(default_factory=dict)
    """The snapshot in the index, by step."""
    new_snapshot: dict[str, list[StackSnapshot]] = field(default_factory=dict)
    """The result of replaying ``new``. The snapshot in the working tree is not read."""
    old_format: bool = False
    """Whether the snapshot in the index has format 1. If so, ``new_snapshot`` has it too."""
    problem: str = ""
    """Why the recording can't be accepted, if it can't."""
    fingerprint: str = ""
    """The result of ``compute_fingerprint`` when the review began."""

    @property
    def is_new(self) -> bool:
        """Whether the index lacks this recording."""
        return self.base != self.name

    def is_old_outdated(self) -> bool:
        """Check whether ``old`` fails to replay with the current scenario, example and adapter."""
        if self.scenario is None or self.old is None or self.is_new:
            return False
        try:
            replay(self.scenario, self.old)
        except Exception:  # noqa: BLE001 # Any exception would fail the recording's test.
            return True
        return False

    def compute_fingerprint(self, home: Path) -> str:
        """Return a digest of the recording's name, its replay and its current files."""
        files = [home / path for path in sorted(self.paths - self.name.snapshots)]
        contents = [file.read_bytes() for file in files if file.is_file()]
        return short_digest(home, self.name, self.new_snapshot, contents)


def find_pairs(index: Index) -> list[Pair]:
    """Load and replay each recording that differs from ``index``, or whose snapshot does."""
    tracked = {}
    for name, paths in group_by_recording(index.files).items():
        has_recording = bool(paths - name.snapshots)
        if has_recording:
            tracked[name] = paths

    pairs = []
    base_paths: set[str] = set()
    for name, changed_paths in sorted(group_by_recording(index.changed()).items()):
        base = _choose_base(name, tracked)
        pairs.append(Pair(name, changed_paths | name.snapshots, base))
        if base:
            base_paths |= tracked[base]

    with private_directory() as scratch:
        old_home = index.export(base_paths, scratch)
        for pair in pairs:
            _load_old(pair, old_home)
            _load_new(pair, index.home)
            pair.fingerprint = pair.compute_fingerprint(index.home)
    return pairs


def group_by_recording(paths: Iterable[str]) -> dict[RecordingName, set[str]]:
    """Group the paths of recordings and snapshots by recording. Other paths are dropped."""
    groups: dict[RecordingName, set[str]] = defaultdict(set)
    for path in paths:
        match = _RECORDING_PATH.fullmatch(path) or _SNAPSHOT_PATH.fullmatch(path)
        if match:
            groups[RecordingName(**match.groupdict())].add(path)
    return groups


def short_digest(*parts: object) -> str:
    """Return eight hex digits that identify ``parts`` across runs."""
    return hashlib.sha256(ascii(parts).encode()).hexdigest()[:8]


def _choose_base(name: RecordingName, tracked: Iterable[RecordingName]) -> RecordingName | None:
    """Return ``name`` if it is tracked, or else the scenario's recording of the nearest version."""
    candidates = [
        other for other in tracked if other.tool == name.tool and other.scenario == name.scenario
    ]
    if name in candidates:
        return name

    def distance(other: RecordingName) -> list[int]:
        """Return the difference in the major, minor and patch number."""
        numbers = zip(version_numbers(name.version), version_numbers(other.version), strict=False)
        return [abs(number - other_number) for number, other_number in numbers]

    return min(sorted(candidates), key=distance, default=None)


def _load_old(pair: Pair, home: Path) -> None:
    if pair.base is None:
        return

    # If the recording in git is damaged, the new one is shown as if there had been none.
    with suppress(RecordingError):
        pair.old = _load_if_exists(home, pair.base)
    pair.old_snapshot = snapshots.read(home / pair.base.snapshot)
    pair.old_format = snapshots.has_old_format(home / pair.base.snapshot)


def _load_new(pair: Pair, home: Path) -> None:
    try:
        pair.new = _load_if_exists(home, pair.name)
        if pair.new:
            pair.scenario = Scenario.load(home / pair.name.scenario_file)
            check_recorded_version(pair.scenario, pair.name.version, pair.new)
            pair.new_snapshot = replay(pair.scenario, pair.new, old_format=pair.old_format).snapshot
    except (RecordingError, ScenarioError) as error:
        pair.problem = str(error).replace(f"{home}/", "")
    # An adapter's bug on one recording must not prevent the review of the others.
    except Exception as error:  # noqa: BLE001
        pair.problem = f"The adapter raised {type(error).__name__}. Run pytest to see where."


def _load_if_exists(home: Path, name: RecordingName) -> Recording | None:
    for path in (home / f"recordings/{name}.yaml", home / f"recordings/{name}"):
        if path.exists():
            return load_recording(path)
    return None
