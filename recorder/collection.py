"""pytest's view of ``scenarios/``: a test for each scenario and version, which replays it, or records it first."""

import sys
from collections.abc import Iterator
from functools import cached_property
from pathlib import Path
from typing import Any, Final, Self

import pytest
from syrupy.assertion import SnapshotAssertion

from recorder import orphans, snapshots, store
from recorder.clusters.base import ClusterError
from recorder.clusters.client import AdminError
from recorder.failures import commands_failure, snapshot_failure
from recorder.record.finishing import TakeError
from recorder.record.scheduler import Scheduler
from recorder.replay import CommandsDifferError, ReplayCache, replay
from recorder.scenarios.check import resolve_tools
from recorder.snapshots import DataSnapshots, WordingSnapshots
from recorder.tools import MissingToolError
from recorder.versions import FILE as VERSIONS
from recorder.versions import versions
from recorder.yaml_lines import ScenarioError
from sluiceway.adapters.registry import known_tools
from sluiceway.recordings import RecordingError

DIRECTORY = "scenarios"
REPLAYS: pytest.StashKey[ReplayCache] = pytest.StashKey()
SCHEDULER: pytest.StashKey[Scheduler] = pytest.StashKey()

READABLE: Final = (
    ScenarioError,
    RecordingError,
    TakeError,
    AdminError,
    ClusterError,
    MissingToolError,
)
"""Errors that say what is wrong and what to do."""


def pytest_sessionstart(session: pytest.Session) -> None:
    """Begin with nothing replayed."""
    session.config.stash[REPLAYS] = ReplayCache()


@pytest.fixture(scope="session")
def replays(pytestconfig: pytest.Config) -> ReplayCache:
    """Give the replays of this run, for tests that want to look at one without playing it again."""
    return pytestconfig.stash[REPLAYS]


def pytest_collect_file(file_path: Path, parent: pytest.Collector) -> pytest.Collector | None:
    """Collect ``scenarios/<tool>/<name>.yaml``; and ``scenarios/versions.yaml``, which stands for the whole."""
    if file_path.parts[-2:] == (DIRECTORY, VERSIONS):
        return VersionsFile.from_parent(parent, path=file_path)
    tool = file_path.parent
    if not orphans.is_yaml(file_path) or tool.parent.name != DIRECTORY:
        return None
    ours = (tool.parent / VERSIONS).is_file() or tool.name in known_tools()
    return ScenarioFile.from_parent(parent, path=file_path) if ours else None


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Check the selected scenarios. A file with a mistake is one failing test, and runs before all others."""
    # of several processes, only the one that plays a scenario checks it
    if hasattr(config, "workerinput"):
        return
    wrong: dict[Path, pytest.Item] = {}
    for item in items:
        if isinstance(item, ScenarioTest) and item.file.mistake:
            wrong.setdefault(item.path, item)
    items[:] = [*wrong.values(), *(item for item in items if item.path not in wrong)]


def pytest_report_collectionfinish(config: pytest.Config, items: list[pytest.Item]) -> list[str]:
    """Tell the mistakes at once when recording: pytest's own report may be many minutes away."""
    mistakes = (
        str(item.file.mistake)
        for item in items
        if isinstance(item, ScenarioTest) and item.file.mistake
    )
    return list(dict.fromkeys(mistakes)) if _records(config) else []


def pytest_collection_finish(session: pytest.Session) -> None:
    """Note what is to be recorded, so that the versions can be recorded side by side."""
    tests = [item for item in session.items if isinstance(item, ScenarioTest)]
    if tests:
        tests = [test for test in tests if _records(session.config) and not test.file.mistake]
        session.config.stash[SCHEDULER] = Scheduler(
            session.config, [test.played for test in tests], session.config.stash[REPLAYS]
        )


def pytest_sessionfinish(session: pytest.Session, exitstatus: int) -> None:
    """End what was started for recording, at once after an interruption."""
    scheduler = session.config.stash.get(SCHEDULER, None)
    if scheduler is None:
        return
    if exitstatus == pytest.ExitCode.INTERRUPTED:
        scheduler.interrupt()
    scheduler.close()


def pytest_terminal_summary(
    terminalreporter: "pytest.TerminalReporter", config: pytest.Config
) -> None:
    """Say how many recordings are new, changed and unchanged."""
    scheduler = config.stash.get(SCHEDULER, None)
    if scheduler and (summary := scheduler.summary()):
        terminalreporter.write_sep("-", "recordings")
        terminalreporter.write_line(summary)


def _records(config: pytest.Config) -> bool:
    return config.getoption("record_mode") not in (None, "none")


class VersionsFile(pytest.File):
    """Adds a failing test if there are scenarios, recordings or snapshots that no test plays."""

    def collect(self) -> Iterator["OrphansTest"]:
        """Look for orphans. A run that records, updates snapshots or selects looks only for misplaced scenarios."""
        scenarios = self.path.parent
        found = [*orphans.find_misplaced_scenarios(scenarios)]
        if not (
            _records(self.config)
            or self.config.option.keyword
            or self.config.option.update_snapshots
        ):
            found += [
                *orphans.find_orphaned_recordings(scenarios),
                *orphans.find_orphaned_snapshots(scenarios),
            ]
        if found:
            test = OrphansTest.from_parent(self, name="orphans")
            test.lines = [f"{path.relative_to(scenarios.parent)}: {why}" for path, why in found]
            yield test


class OrphansTest(pytest.Item):
    """The failing test that lists the orphans."""

    lines: list[str]

    def runtest(self) -> None:
        """Fail with the list."""
        pytest.fail(
            "\n  ".join(["No test plays these files. Delete or rename them:", *self.lines]),
            pytrace=False,
        )

    def reportinfo(self) -> tuple[Path, int, str]:
        """Give the failure its heading."""
        return self.path, 0, self.name


class ScenarioFile(pytest.Module):
    """A scenario file: one test for each version of its tool. A module to pytest, so that fixtures work as usual."""

    def _getobj(self) -> Any:
        return sys.modules[__name__]

    def collect(self) -> Iterator["ScenarioTest"]:
        """Give the tests, of a wrong file too: an error here would keep pytest from running any test."""
        try:
            listed = self._versions
        except ScenarioError:
            listed = ("versions",)
        for version in listed:
            yield ScenarioTest.of(self, version)

    @cached_property
    def _versions(self) -> tuple[str, ...]:
        return versions(self.path.parent.parent, self.path.parent.name)

    @cached_property
    def mistake(self) -> Exception | None:
        """Why the scenario can't be played, as far as its files show."""
        try:
            for version in self._versions:
                resolve_tools(self.config.stash[REPLAYS].checked(self.path), version)
        # an adapter's bug too fails this file's test, and no other
        except Exception as error:  # noqa: BLE001
            return error
        return None


class ScenarioTest(pytest.Function):
    """One scenario with one version of its tool; what it does is :func:`plays`."""

    file: ScenarioFile
    version: str

    @property
    def played(self) -> tuple[Path, str]:
        """The scenario's file, and the version."""
        return self.path, self.version

    @classmethod
    def of(cls, parent: ScenarioFile, version: str) -> Self:
        """Make the test of a scenario with ``version``."""
        test = cls.from_parent(parent, name=version, callobj=plays)
        test.file, test.version = parent, version
        # A replay reaches no network, whatever else is asked for; recording reaches its own cluster on loopback.
        test.add_marker(
            pytest.mark.block_network(allowed_hosts=[r"127\.0\.0\.1", "::1", "localhost"])
        )
        return test

    def reportinfo(self) -> tuple[Path, int, str]:
        """Say where the test is: in the scenario's file."""
        return self.path, 0, f"{self.path.stem} {self.version}"

    def repr_failure(self, excinfo: pytest.ExceptionInfo[BaseException], style: Any = None) -> Any:
        """Show what is wrong with a scenario or a recording as it reads, without the way there."""
        del style
        is_readable = excinfo.errisinstance((*READABLE, SnapshotError))
        return str(excinfo.value) if is_readable else super().repr_failure(excinfo)


class SnapshotError(Exception):
    """A replay that differs from its snapshots."""


def plays(request: pytest.FixtureRequest, snapshot: SnapshotAssertion, record_mode: str) -> None:
    """Play a scenario with one version of its tool, and compare what Sluiceway shows with the snapshots."""
    test: ScenarioTest = request.node
    if test.file.mistake:
        raise test.file.mistake
    scheduler, replays = request.config.stash[SCHEDULER], request.config.stash[REPLAYS]
    scenario = replays.checked(test.path)
    name = f"{scenario.tool}/{scenario.name} {test.version}"
    file = store.snapshot_path(scenario, test.version)
    is_updating = request.config.option.update_snapshots
    old_format = not is_updating and snapshots.has_old_format(file)
    if test.played in scheduler.due(record_mode):
        try:
            replayed = scheduler.record(test.played)
        except Exception:
            test.add_report_section("call", "stderr of the tools", scheduler.stderr(test.played))
            raise
        if old_format:
            replayed = replay(scenario, replayed.recording, old_format=True)
        if not _matches(snapshot, replayed.shown, old_format=old_format):
            raise SnapshotError(
                "Recorded, but its snapshot is missing or differs. Review it, or: pytest --snapshot-update"
            )
        return
    try:
        replayed = replays.of(*test.played, old_format=old_format)
    except CommandsDifferError as error:
        expected = {} if is_updating else snapshots.read(file)
        advice = store.how_to_record(scenario, test.version)
        raise SnapshotError(commands_failure(name, expected, error, advice)) from None
    replays.release(*test.played)
    if not _matches(snapshot, replayed.shown, old_format=old_format):
        raise SnapshotError(snapshot_failure(name, snapshots.read(file), replayed.shown))


def _matches(snapshot: SnapshotAssertion, shown: snapshots.Steps, *, old_format: bool) -> bool:
    """Compare both snapshots. With ``--snapshot-update``, syrupy writes them instead."""
    has_data = snapshot.use_extension(DataSnapshots) == snapshots.data_document(
        shown, old_format=old_format
    )
    has_wording = old_format or snapshot.use_extension(
        WordingSnapshots
    ) == snapshots.wording_document(shown)
    return has_data and has_wording
