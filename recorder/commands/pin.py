"""``sluiceway-recorder pin``: finds in git which scenario each older recording was made from."""

from collections.abc import Iterator
from functools import cache
from pathlib import Path

import typer

from recorder import pins, store
from recorder.commands.review.git import Index, ReviewError
from recorder.commands.review.pairs import RecordingName, group_by_recording
from recorder.commands.scenarios import Home, mistakes
from recorder.commands.selection import named_files
from recorder.scenarios.model import Scenario, digest_of
from recorder.versions import versions
from recorder.yaml_lines import Located, ScenarioError
from sluiceway.model.text import format_count
from sluiceway.processes.temp_dirs import private_directory
from sluiceway.recordings import Recording, RecordingError
from sluiceway.recordings.format import MANIFEST


def pin(home: Home = Path()) -> None:
    """Make older recordings fail too when their scenario's steps change, without recording them again.

    A recording is pinned if git shows that the steps are the same as in the commit that brought it. Exits 1 if one
    is left over.
    """
    home = home.resolve()
    pinned, left_over = [], []
    with mistakes(), private_directory() as scratch:
        history = _History(home, scratch)
        for scenario, version, recording in _older_recordings(home):
            if digest := pins.scenario_digest(recording):
                pinned.append((recording, digest))
            elif problem := history.problem(scenario, version):
                left_over.append(f"{scenario.tool}/{scenario.name} {version}: {problem}")
                left_over[-1] += store.how_to_record(scenario, version)
            else:
                pinned.append((recording, scenario.digest))
    pins.write(home / "recordings", pinned)
    typer.echo(
        "\n".join(
            [
                *left_over,
                f"{format_count(len(pinned), 'recording')} pinned, {len(left_over)} left over.",
            ]
        )
    )
    raise typer.Exit(1 if left_over else 0)


def _older_recordings(home: Path) -> Iterator[tuple[Scenario, str, Recording]]:
    for file in named_files(home, ()):
        scenario = Scenario.load(file)
        for version in versions(home / "scenarios", scenario.tool):
            try:
                recording = store.kept(scenario, version)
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
            self._commits = self._last_recorded()
        except ReviewError as error:
            raise ScenarioError(str(error)) from None

    def problem(self, scenario: Scenario, version: str) -> str:
        """Return why the recording can't be shown to be of today's ``scenario``; nothing if it can."""
        name = RecordingName(scenario.tool, version, scenario.name)
        if name not in self._commits or self._uncommitted.get(name, set()) - name.snapshots:
            return "the recording is not committed"
        commit = self._commits[name]
        if self._digest_at(commit, scenario.file.resolve()) != scenario.digest:
            return f"the scenario was different in {commit[:10]}, which brought the recording"
        return ""

    def _last_recorded(self) -> dict[RecordingName, str]:
        """Return the last commit that changed each recording. Converting it from format 1 is no change."""
        commits: dict[RecordingName, str] = {}
        for commit, files in self._index.history("recordings"):
            converted = group_by_recording(
                path for status, path in files if status == "D" and path.endswith(f"/{MANIFEST}")
            )
            for name in group_by_recording(path for _, path in files).keys() - converted.keys():
                commits.setdefault(name, commit)
        return commits

    def _read_digest(self, commit: str, file: Path) -> str:
        copy = self._scratch / file.name
        try:
            text = self._index.text_at(commit, file.relative_to(self._index.home).as_posix())
            copy.write_text(text, "utf-8")
            document = Located.load(copy)
            document.keys()  # raises unless it is a mapping
        except (ReviewError, ScenarioError, ValueError):
            return ""
        return digest_of(document)
