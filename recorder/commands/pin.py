"""The ``pin`` command, which ties older recordings to the scenario that they were made from.

Newer recordings contain a digest of their scenario's steps. For an older one, git's history shows
whether the steps are still the same, and the digest is then stored beside the recordings.
"""

from collections.abc import Iterator
from functools import cache
from pathlib import Path

import typer

from recorder import pins, store
from recorder.commands.review.git import Index, ReviewError
from recorder.commands.review.pairs import RecordingName, group_by_recording
from recorder.commands.scenarios import Home, exit_on_usage_error
from recorder.commands.selection import find_scenario_files
from recorder.scenarios.model import Scenario, compute_digest
from recorder.versions import versions
from recorder.yaml_lines import LocatedNode, ScenarioError
from sluiceway.model.text import format_count
from sluiceway.processes.temp_dirs import private_directory
from sluiceway.recordings import Recording, RecordingError
from sluiceway.recordings.format import MANIFEST


def pin(home: Home = Path()) -> None:
    """Make older recordings fail when their scenario's steps change, without recording again.

    A recording is pinned if the steps are the same as in the commit that added it. Exits with 1 if
    any recording can't be pinned.
    """
    home = home.resolve()
    pinned = []
    problems = []
    with exit_on_usage_error(), private_directory() as scratch:
        history = _History(home, scratch)
        for scenario, version, recording in _find_recordings_without_digest(home):
            if digest := pins.find_scenario_digest(recording):
                pinned.append((recording, digest))
            elif problem := history.check(scenario, version):
                advice = store.how_to_record(scenario, version)
                problems.append(f"{scenario.tool}/{scenario.name} {version}: {problem}{advice}")
            else:
                pinned.append((recording, scenario.digest))

    pins.write(home / "recordings", pinned)
    for problem in problems:
        typer.echo(problem)
    typer.echo(f"{format_count(len(pinned), 'recording')} pinned, {len(problems)} left over.")
    raise typer.Exit(1 if problems else 0)


def _find_recordings_without_digest(home: Path) -> Iterator[tuple[Scenario, str, Recording]]:
    for file in find_scenario_files(home, ()):
        scenario = Scenario.load(file)
        for version in versions(home / "scenarios", scenario.tool):
            try:
                recording = store.load(scenario, version)
            except RecordingError as error:
                raise ScenarioError(str(error)) from None
            if not recording.scenario_digest:
                yield scenario, version, recording


class _History:
    """What git knows about the recordings in ``home``."""

    def __init__(self, home: Path, scratch: Path) -> None:
        self._scratch = scratch
        self._digest_at = cache(self._read_digest)
        try:
            self._index = Index(home)
            if self._index.is_shallow():
                raise ScenarioError(
                    "this clone lacks older commits: run git fetch --unshallow first"
                )
            self._uncommitted = group_by_recording(self._index.changed() | self._index.staged())
            self._commits = self._find_recording_commits()
        except ReviewError as error:
            raise ScenarioError(str(error)) from None

    def check(self, scenario: Scenario, version: str) -> str:
        """Return why the recording may be of other steps than today's, or an empty string."""
        name = RecordingName(scenario.tool, version, scenario.name)
        if name not in self._commits or self._uncommitted.get(name, set()) - name.snapshots:
            return "the recording is not committed"
        commit = self._commits[name]
        if self._digest_at(commit, scenario.file.resolve()) != scenario.digest:
            return f"the scenario was different in {commit[:10]}, which brought the recording"
        return ""

    def _find_recording_commits(self) -> dict[RecordingName, str]:
        """Return the last commit that changed each recording, ignoring format conversions."""
        commits: dict[RecordingName, str] = {}
        for commit, files in self._index.history("recordings"):
            deleted_paths = [path for status, path in files if status == "D"]
            old_manifests = [path for path in deleted_paths if path.endswith(f"/{MANIFEST}")]
            converted = group_by_recording(old_manifests)
            for name in group_by_recording(path for _, path in files):
                if name not in converted:
                    commits.setdefault(name, commit)
        return commits

    def _read_digest(self, commit: str, file: Path) -> str:
        copy = self._scratch / file.name
        try:
            text = self._index.text_at(commit, file.relative_to(self._index.home).as_posix())
            copy.write_text(text, "utf-8")
            document = LocatedNode.load(copy)
            # This raises unless the document is a mapping.
            document.keys()
        except (ReviewError, ScenarioError, ValueError):
            return ""
        return compute_digest(document)
