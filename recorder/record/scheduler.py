"""Decides which recordings a pytest run makes, and makes them in background threads.

The first test that needs a recording starts all of them. Each test then waits for its own.
"""

import signal
import threading
from collections.abc import Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import ExitStack
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from queue import SimpleQueue
from typing import Any

import pytest

from recorder import store
from recorder.clusters.start import open_cluster
from recorder.providers import mirror, pulumi_home
from recorder.record.differences import verify_replay
from recorder.record.finishing import FinishedTake
from recorder.record.job import RecordingJob, require_tools
from recorder.record.progress import Progress
from recorder.record.resources import Resources
from recorder.record.takes import record
from recorder.replay import ReplayCache, ReplayResult
from recorder.scenarios.model import Scenario
from recorder.versions import server_minor
from sluiceway.processes import interrupt_all
from sluiceway.processes.signals import forget_interrupt
from sluiceway.recordings import RecordingError, load_recording
from sluiceway.recordings.reading import find_recording

ScenarioVersion = tuple[Path, str]
"""Identifies a test: the file of a scenario, and a version of its tool."""

DEFAULT_CLUSTER_KIND = "kind"
"""The cluster that a new recording is made on, unless ``--cluster`` names another."""


@dataclass
class _PendingRecording:
    """The state that a background job shares with the test that waits for it."""

    result: Future[FinishedTake] = field(default_factory=Future)
    stderr: list[str] = field(default_factory=list)
    announcements: SimpleQueue[str | None] = field(default_factory=SimpleQueue)
    """A line for each take as it begins, and None after the last take."""

    def announce_take(self, number: int, reason: str) -> None:
        self.announcements.put(f"take {number}: {reason}" if reason else f"take {number}")


class Scheduler:
    """Records scenarios one at a time on each cluster, and on different clusters concurrently."""

    def __init__(
        self, config: pytest.Config, tests: Sequence[ScenarioVersion], replays: ReplayCache
    ) -> None:
        self._config = config
        self._tests = tests
        self._replays = replays
        self._requested_cluster_kind: str | None = config.getoption("cluster")
        self._tests_to_record: list[ScenarioVersion] | None = None
        self._pending: dict[ScenarioVersion, _PendingRecording] = {}
        self._workers: dict[tuple[str, str | None], ThreadPoolExecutor] = {}
        self._cleanup = ExitStack()
        self._progress = Progress(config)
        self._saved_counts = {"new": 0, "changed": 0, "unchanged": 0}
        self._stopped = threading.Event()

    def due(self, record_mode: str) -> list[ScenarioVersion]:
        """Return the tests whose recordings this run makes."""
        if self._tests_to_record is None:
            self._tests_to_record = [
                test for test in self._tests if self._needs_recording(test, record_mode)
            ]
        return self._tests_to_record

    def record(self, test: ScenarioVersion) -> ReplayResult:
        """Wait for the test's recording, verify it by a replay, save it, and return the replay."""
        if not self._pending:
            self._start_all()
        take = self._wait_for(test)
        replayed = verify_replay(self._scenario(test), take)

        if store.is_up_to_date(take.recording):
            outcome = "unchanged"
        elif find_recording(self._recording_path(test)):
            outcome = "changed"
        else:
            outcome = "new"
        store.save(take.recording)
        self._saved_counts[outcome] += 1
        return replayed

    def stderr(self, test: ScenarioVersion) -> str:
        """Return what the tools wrote to stderr while the test's scenario was recorded."""
        return "\n".join(self._pending[test].stderr) if test in self._pending else ""

    def summary(self) -> str:
        """Return the counts of recordings by outcome, or an empty string if none was started."""
        if not self._pending:
            return ""

        counts = ", ".join(f"{count} {outcome}" for outcome, count in self._saved_counts.items())
        if unsaved_count := len(self._pending) - sum(self._saved_counts.values()):
            counts += f", {unsaved_count} not saved"

        if self._saved_counts["new"] or self._saved_counts["changed"]:
            return f"{counts}. Go through them with: sluiceway-recorder review"
        return f"{counts}."

    def interrupt(self) -> None:
        """Interrupt the running tools, so that ``close`` does not have to wait for them."""
        self._stopped.set()
        interrupt_all(signal.SIGINT)

    def close(self) -> None:
        """Abandon running takes, cancel waiting ones, and stop all clusters."""
        self._stopped.set()
        for worker in self._workers.values():
            worker.shutdown(wait=True, cancel_futures=True)
        self._cleanup.close()
        if self._workers:
            forget_interrupt()

    def _needs_recording(self, test: ScenarioVersion, record_mode: str) -> bool:
        if record_mode == "once":
            return find_recording(self._recording_path(test)) is None
        if record_mode == "new_episodes":
            # Commands depend on each other through the cluster, so new ones can't be appended. The
            # whole scenario is recorded again.
            try:
                self._replays.get_replay(*test)
            except Exception as error:  # noqa: BLE001 # The test itself raises it again.
                return isinstance(error, RecordingError)
        return record_mode in ("all", "rewrite")

    def _start_all(self) -> None:
        """Start all recordings. Missing tools are reported before the first one starts."""
        if threading.current_thread() is threading.main_thread():
            previous_handler = signal.signal(signal.SIGINT, _interrupt_only_once)
            self._config.add_cleanup(lambda: _restore_interrupt_handler(previous_handler))

        home = self._scenario(self._tests[0]).home
        resources = self._cleanup.enter_context(Resources(partial(open_cluster, home=home)))

        runnable_jobs = []
        problems = []
        for test in self._tests_to_record or ():
            pending = self._pending[test] = _PendingRecording()
            job = RecordingJob(
                scenario=self._scenario(test),
                version=test[1],
                resources=resources,
                cluster_kind=self._choose_cluster_kind(test),
                log=pending.stderr.append,
                is_stopped=self._stopped.is_set,
                on_take=pending.announce_take,
            )
            try:
                require_tools(job)
                runnable_jobs.append((job, pending, self._get_worker(job)))
            except Exception as error:  # noqa: BLE001 # The job's own test raises it.
                pending.result.set_exception(error)
                problems.append(str(error))

        for problem in dict.fromkeys(problems):
            self._progress.print(problem)
        for job, pending, worker in runnable_jobs:
            pending.result = worker.submit(record, job)

    def _choose_cluster_kind(self, test: ScenarioVersion) -> str:
        if self._requested_cluster_kind:
            return self._requested_cluster_kind
        try:
            previous_kind = load_recording(self._recording_path(test)).cluster
        except RecordingError:
            return DEFAULT_CLUSTER_KIND
        return DEFAULT_CLUSTER_KIND if previous_kind == "none" else previous_kind

    def _get_worker(self, job: RecordingJob) -> ThreadPoolExecutor:
        scenario = job.scenario
        key: tuple[str, str | None]
        if scenario.tool in (*mirror.TOOLS, pulumi_home.TOOL):
            # Takes of these tools share nothing, so each version gets its own worker.
            key = (scenario.tool, job.version)
        else:
            # A take empties namespaces and cordons the node, so a cluster runs one at a time.
            minor = server_minor(scenario.home / "scenarios", scenario.tool, job.version)
            key = (job.cluster_kind, minor)

        if key not in self._workers:
            self._workers[key] = ThreadPoolExecutor(1, thread_name_prefix="record")
        return self._workers[key]

    def _wait_for(self, test: ScenarioVersion) -> FinishedTake:
        pending = self._pending[test]
        pending.result.add_done_callback(lambda _result: pending.announcements.put(None))

        file, version = test
        position = f"{list(self._pending).index(test) + 1} of {len(self._pending)}"
        heading = f"recording {position}: {file.parent.name}/{file.stem} {version}"
        try:
            for number, announcement in enumerate(iter(pending.announcements.get, None), 1):
                if number == 1:
                    self._progress.set_status(f"{heading}, {announcement}")
                else:
                    # The reason for a repeated take must stay visible, at its full length.
                    self._progress.print(f"{heading}, {announcement}")
            return pending.result.result()
        finally:
            self._progress.set_status("")

    def _scenario(self, test: ScenarioVersion) -> Scenario:
        file, _version = test
        return self._replays.get_scenario(file)

    def _recording_path(self, test: ScenarioVersion) -> Path:
        _file, version = test
        return store.recording_path(self._scenario(test), version)


def _interrupt_only_once(*_: object) -> None:
    # One Ctrl-C arrives twice, from the terminal and from sluiceway-recorder. The second signal
    # must not interrupt the clean-up.
    signal.signal(signal.SIGINT, lambda *_: None)
    raise KeyboardInterrupt


def _restore_interrupt_handler(handler: Any) -> None:
    signal.signal(signal.SIGINT, handler)
