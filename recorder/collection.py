"""The pytest hooks and test items for the files in ``scenarios/``.

Each scenario gets one test for each version of its tool. The test replays the scenario's recording,
or records it if ``--record-mode`` asks for that, and compares the result with the snapshots.
"""

import sys
from collections.abc import Iterator
from functools import cached_property
from pathlib import Path
from typing import Any, Final, Self

import pytest
from syrupy.assertion import SnapshotAssertion

from recorder import orphans, released_snapshots, snapshots, store
from recorder.clusters.base import ClusterError
from recorder.clusters.client import AdminError
from recorder.failures import explain_command_mismatch, explain_snapshot_mismatch
from recorder.record.finishing import TakeError
from recorder.record.scheduler import Scheduler
from recorder.replay import CommandsDifferError, ReplayCache, replay
from recorder.scenarios.check import resolve_tools
from recorder.snapshots import DataSnapshots, Snapshot, WordingSnapshots
from recorder.tools import MissingToolError
from recorder.versions import FILE as VERSIONS_FILE
from recorder.versions import versions
from recorder.yaml_lines import ScenarioError
from sluiceway.adapters.registry import known_tools
from sluiceway.recordings import RecordingError

DIRECTORY = "scenarios"
REPLAYS: pytest.StashKey[ReplayCache] = pytest.StashKey()
SCHEDULER: pytest.StashKey[Scheduler] = pytest.StashKey()

_LOOPBACK_HOSTS: Final = [r"127\.0\.0\.1", "::1", "localhost"]


class SnapshotError(Exception):
    """A replay differs from its snapshots."""


_ERRORS_WITHOUT_TRACEBACK: Final = (
    ScenarioError,
    RecordingError,
    TakeError,
    AdminError,
    ClusterError,
    MissingToolError,
    SnapshotError,
)
"""The messages of these errors already say what is wrong and what to do."""


def pytest_sessionstart(session: pytest.Session) -> None:
    session.config.stash[REPLAYS] = ReplayCache()


@pytest.fixture(scope="session")
def replays(pytestconfig: pytest.Config) -> ReplayCache:
    """Return this run's replays, so that a test can inspect one without playing it again."""
    return pytestconfig.stash[REPLAYS]


def pytest_collect_file(file_path: Path, parent: pytest.Collector) -> pytest.Collector | None:
    """Collect ``scenarios/<tool>/<name>.yaml`` and ``scenarios/versions.yaml``."""
    if file_path.parts[-2:] == (DIRECTORY, VERSIONS_FILE):
        return VersionsFile.from_parent(parent, path=file_path)

    tool = file_path.parent.name
    scenarios_directory = file_path.parent.parent
    if not orphans.is_yaml(file_path) or scenarios_directory.name != DIRECTORY:
        return None

    # The project may have an unrelated directory of the same name.
    if (scenarios_directory / VERSIONS_FILE).is_file() or tool in known_tools():
        return ScenarioFile.from_parent(parent, path=file_path)
    return None


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Check the selected scenarios. Keep one test of each invalid file, and run those first."""
    # Under pytest-xdist, only the worker that plays a scenario checks it.
    if hasattr(config, "workerinput"):
        return

    invalid_tests: dict[Path, pytest.Item] = {}
    for item in items:
        if isinstance(item, ScenarioTest) and item.file.error:
            invalid_tests.setdefault(item.path, item)

    valid_tests = [item for item in items if item.path not in invalid_tests]
    items[:] = [*invalid_tests.values(), *valid_tests]


def pytest_report_collectionfinish(config: pytest.Config, items: list[pytest.Item]) -> list[str]:
    """Report invalid scenarios before recording, since pytest's report may be minutes away."""
    if not _is_recording(config):
        return []
    tests = [item for item in items if isinstance(item, ScenarioTest)]
    errors = [str(test.file.error) for test in tests if test.file.error]
    return list(dict.fromkeys(errors))


def pytest_collection_finish(session: pytest.Session) -> None:
    """Pass all tests to the scheduler up front, so that it can record versions concurrently."""
    config = session.config
    tests = [item for item in session.items if isinstance(item, ScenarioTest)]
    if not tests:
        return

    recordable = []
    if _is_recording(config):
        recordable = [test.key for test in tests if not test.file.error]
    config.stash[SCHEDULER] = Scheduler(config, recordable, config.stash[REPLAYS])


def pytest_sessionfinish(session: pytest.Session, exitstatus: int) -> None:
    """Stop what was started for recording. After an interruption, don't wait for it to finish."""
    scheduler = session.config.stash.get(SCHEDULER, None)
    if scheduler is None:
        return
    if exitstatus == pytest.ExitCode.INTERRUPTED:
        scheduler.interrupt()
    scheduler.close()


def pytest_terminal_summary(
    terminalreporter: "pytest.TerminalReporter", config: pytest.Config
) -> None:
    """Report how many recordings are new, changed and unchanged."""
    scheduler = config.stash.get(SCHEDULER, None)
    summary = scheduler.summary() if scheduler else None
    if summary:
        terminalreporter.write_sep("-", "recordings")
        terminalreporter.write_line(summary)


def _is_recording(config: pytest.Config) -> bool:
    return config.getoption("record_mode") not in (None, "none")


class VersionsFile(pytest.File):
    """The collector for ``versions.yaml``. It adds a failing test if there are orphaned files."""

    def collect(self) -> Iterator["OrphansTest"]:
        scenarios_directory = self.path.parent
        orphaned_files = list(orphans.find_misplaced_scenarios(scenarios_directory))

        # A run that records, selects tests or updates snapshots looks only for misplaced scenarios.
        options = self.config.option
        if not (_is_recording(self.config) or options.keyword or options.update_snapshots):
            orphaned_files += orphans.find_orphaned_recordings(scenarios_directory)
            orphaned_files += orphans.find_orphaned_snapshots(scenarios_directory)

        if orphaned_files:
            home = scenarios_directory.parent
            test = OrphansTest.from_parent(self, name="orphans")
            test.lines = [f"{path.relative_to(home)}: {reason}" for path, reason in orphaned_files]
            yield test


class OrphansTest(pytest.Item):
    """A test that always fails, with a list of the orphaned files."""

    lines: list[str]

    def runtest(self) -> None:
        heading = "No test plays these files. Delete or rename them:"
        pytest.fail("\n  ".join([heading, *self.lines]), pytrace=False)

    def reportinfo(self) -> tuple[Path, int, str]:
        return self.path, 0, self.name


class ScenarioFile(pytest.Module):
    """The collector for a scenario file. It poses as a module so that fixtures work as usual."""

    def _getobj(self) -> Any:
        return sys.modules[__name__]

    def collect(self) -> Iterator["ScenarioTest"]:
        try:
            test_names = self._versions
        except ScenarioError:
            # After an error in collection pytest runs no test at all, so a test reports this one.
            test_names = ("versions",)
        for name in test_names:
            yield ScenarioTest.for_version(self, name)

    @cached_property
    def _versions(self) -> tuple[str, ...]:
        tool_directory = self.path.parent
        return versions(tool_directory.parent, tool_directory.name)

    @cached_property
    def error(self) -> Exception | None:
        """The reason why the scenario can't be played, if its files reveal one."""
        try:
            for version in self._versions:
                scenario = self.config.stash[REPLAYS].get_scenario(self.path)
                resolve_tools(scenario, version)
        except Exception as error:  # noqa: BLE001 - an adapter's bug must fail only this file
            return error
        return None


class ScenarioTest(pytest.Function):
    """The test of one scenario with one version of its tool. Its body is ``play_scenario``."""

    file: ScenarioFile
    version: str

    @classmethod
    def for_version(cls, parent: ScenarioFile, version: str) -> Self:
        test = cls.from_parent(parent, name=version, callobj=play_scenario)
        test.file = parent
        test.version = version

        # Block the network whatever the options say. Recording needs only its cluster on loopback.
        test.add_marker(pytest.mark.block_network(allowed_hosts=_LOOPBACK_HOSTS))
        return test

    @property
    def key(self) -> tuple[Path, str]:
        """What identifies this test to the scheduler."""
        return self.path, self.version

    def reportinfo(self) -> tuple[Path, int, str]:
        return self.path, 0, f"{self.path.stem} {self.version}"

    def repr_failure(
        self,
        excinfo: pytest.ExceptionInfo[BaseException],
        style: Any = None,  # noqa: ARG002 - pytest's signature
    ) -> Any:
        if excinfo.errisinstance(_ERRORS_WITHOUT_TRACEBACK):
            return str(excinfo.value)
        return super().repr_failure(excinfo)


def play_scenario(
    request: pytest.FixtureRequest, snapshot: SnapshotAssertion, record_mode: str
) -> None:
    """Record or replay a scenario, and compare what Sluiceway shows with the snapshots."""
    test: ScenarioTest = request.node
    if test.file.error:
        raise test.file.error

    config = request.config
    scenario = config.stash[REPLAYS].get_scenario(test.path)
    snapshot_file = store.snapshot_path(scenario, test.version)

    # An update converts a snapshot of the old format to the current one.
    old_format = not config.option.update_snapshots and snapshots.has_old_format(snapshot_file)

    if test.key in config.stash[SCHEDULER].due(record_mode):
        _record_and_compare(test, snapshot, old_format=old_format)
    else:
        _replay_and_compare(test, snapshot, old_format=old_format)


def _record_and_compare(
    test: ScenarioTest, assertion: SnapshotAssertion, *, old_format: bool
) -> None:
    scheduler = test.config.stash[SCHEDULER]
    try:
        replayed = scheduler.record(test.key)
    except Exception:
        test.add_report_section("call", "stderr of the tools", scheduler.stderr(test.key))
        raise

    if old_format:
        scenario = test.config.stash[REPLAYS].get_scenario(test.path)
        replayed = replay(scenario, replayed.recording, old_format=True)

    if not _matches_stored_snapshots(assertion, replayed.snapshot, old_format=old_format):
        raise SnapshotError(
            "The scenario was recorded, but its snapshot is missing or differs. "
            "Review the change, or accept it with: pytest --snapshot-update"
        )


def _replay_and_compare(
    test: ScenarioTest, assertion: SnapshotAssertion, *, old_format: bool
) -> None:
    cache = test.config.stash[REPLAYS]
    scenario = cache.get_scenario(test.path)
    label = f"{scenario.tool}/{scenario.name} {test.version}"
    snapshot_file = store.snapshot_path(scenario, test.version)

    try:
        replayed = cache.get_replay(test.path, test.version, old_format=old_format)
    except CommandsDifferError as error:
        expected = {} if test.config.option.update_snapshots else snapshots.read(snapshot_file)
        advice = store.how_to_record(scenario, test.version)
        raise SnapshotError(explain_command_mismatch(label, expected, error, advice)) from None
    cache.release(test.path, test.version)

    actual: Snapshot = replayed.snapshot
    if old_format:
        actual = released_snapshots.accept_stored_wording(actual, snapshot_file)
    if not _matches_stored_snapshots(assertion, actual, old_format=old_format):
        expected = snapshots.read(snapshot_file)
        raise SnapshotError(explain_snapshot_mismatch(label, expected, actual))


def _matches_stored_snapshots(
    assertion: SnapshotAssertion, actual: Snapshot, *, old_format: bool
) -> bool:
    """Compare the data and the wording. With ``--snapshot-update``, ``==`` writes them instead."""
    data = snapshots.build_data(actual, old_format=old_format)
    data_matches: bool = assertion.use_extension(DataSnapshots) == data
    if old_format:
        return data_matches

    wording_matches = assertion.use_extension(WordingSnapshots) == snapshots.format_wording(actual)
    return data_matches and wording_matches
