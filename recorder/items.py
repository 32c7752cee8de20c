"""What the test of a scenario does: record where ``--record-mode`` says so, replay, compare with the snapshot."""

import signal
import threading
from collections.abc import Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import ExitStack
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from queue import SimpleQueue
from typing import Any, Final

import pytest
from syrupy.assertion import SnapshotAssertion

from recorder import shelf
from recorder.clusters.base import ClusterError, open_cluster
from recorder.differences import checked_replay
from recorder.kube import AdminError
from recorder.located import ScenarioError
from recorder.plugin import DIRECTORY, WORKSHOP, ScenarioTest
from recorder.progress import Progress
from recorder.recording import Session, find_tools, record
from recorder.replaying import Replayed, replay
from recorder.snapshots import ScenarioSnapshots, document
from recorder.stage import Stage
from recorder.take import Finished, TakeError
from recorder.tools import MissingToolError
from recorder.versions import server_minor
from sluiceway.processes import interrupt_all
from sluiceway.processes.signals import forget_interrupt
from sluiceway.recordings import RecordingError, load_recording
from sluiceway.recordings.reading import find

READABLE: Final = (ScenarioError, RecordingError, TakeError, AdminError, ClusterError, MissingToolError)
"""Errors that say what is wrong and what to do."""

NEW_CLUSTER = "kind"
"""What a new recording is made with, unless ``--cluster`` says otherwise: the reference."""


def plays(request: pytest.FixtureRequest, snapshot: SnapshotAssertion, record_mode: str) -> None:
    """Play a scenario with one version of its tool, and hold what Sluiceway shows against the snapshot."""
    test = request.node
    assert isinstance(test, ScenarioTest)  # noqa: S101 # the plugin makes no others
    if test.file.mistake:
        raise test.file.mistake
    workshop = request.config.stash[WORKSHOP]
    snapshot = snapshot.use_extension(ScenarioSnapshots)
    if test not in workshop.due(record_mode):
        shown = document(_replayed(test).seen)
        assert shown == snapshot  # noqa: S101 # this is a test
    elif snapshot != document(workshop.recorded(test).seen):
        raise RecordingError(
            "Recorded, but its snapshot is missing or differs. Review it, or: pytest --snapshot-update"
        )


def _replayed(test: ScenarioTest) -> Replayed:
    recording = shelf.kept(test.scenario, test.version)
    shelf.refuse_copied(test.scenario, test.version, recording)
    return replay(test.scenario, recording, test.file.files)


def _is_due(test: ScenarioTest, record_mode: str) -> bool:
    if record_mode == "once":
        return find(place(test)) is None
    if record_mode == "new_episodes":
        # A scenario's commands depend on each other through the cluster: what is new is recorded with all the rest.
        try:
            _replayed(test)
        except Exception as error:  # noqa: BLE001 # any other error is raised again by its own test
            return isinstance(error, RecordingError)
    return record_mode in ("all", "rewrite")


def place(test: ScenarioTest) -> Path:
    """Return where the test's recording stands."""
    return shelf.place(test.scenario, test.version)


def _on_interrupt(handler: Any) -> None:
    signal.signal(signal.SIGINT, handler)


def _interrupt_once(*_: object) -> None:
    # One Ctrl-C comes twice, from the terminal and from sluiceway-recorder. The second must not stop the cleaning up.
    _on_interrupt(lambda *_: None)
    raise KeyboardInterrupt


@dataclass
class _Order:
    """One recording in the making. ``takes`` gets the number of each take as it begins, and None after the last."""

    result: Future[Finished] = field(default_factory=Future)
    takes: SimpleQueue[int | None] = field(default_factory=SimpleQueue)
    stderr: list[str] = field(default_factory=list)


class Workshop:
    """Records the scenarios of a session: one after the other on each cluster, the clusters side by side."""

    def __init__(self, tests: Sequence[ScenarioTest], config: pytest.Config) -> None:
        self._tests = tests
        self._config = config
        self._cluster: str | None = config.getoption("cluster")
        self._due: list[ScenarioTest] | None = None
        self._orders: dict[ScenarioTest, _Order] = {}
        self._workers: dict[tuple[str, str | None], ThreadPoolExecutor] = {}
        self._held = ExitStack()
        self._progress = Progress(config)
        self._saved = {"new": 0, "changed": 0, "unchanged": 0}
        self._stopped = threading.Event()

    def due(self, record_mode: str) -> list[ScenarioTest]:
        """Return the tests whose recordings this session makes."""
        if self._due is None:
            self._due = [test for test in self._tests if _is_due(test, record_mode)]
        return self._due

    def recorded(self, test: ScenarioTest) -> Replayed:
        """Record the test's scenario and return its replay. It is saved only if that shows what was seen live."""
        if not self._orders:
            self._begin()
        try:
            finished = self._wait_for(test)
            replayed = checked_replay(test.scenario, finished)
        except Exception:
            test.add_report_section("call", "stderr of the tools", "\n".join(self._orders[test].stderr))
            raise
        outcome = "unchanged" if shelf.holds(finished.recording) else "changed" if find(place(test)) else "new"
        shelf.save(finished.recording)
        self._saved[outcome] += 1
        return replayed

    def summary(self) -> str:
        """Return what became of the recordings; nothing if none was to be made."""
        if not self._orders:
            return ""
        counts = ", ".join(f"{count} {outcome}" for outcome, count in self._saved.items())
        if lost := len(self._orders) - sum(self._saved.values()):
            counts += f", {lost} not saved"
        differs = self._saved["new"] or self._saved["changed"]
        return f"{counts}. Go through them with: sluiceway-recorder review" if differs else f"{counts}."

    def interrupt(self) -> None:
        """End the tools that run, so that :meth:`close` need not wait for them."""
        self._stopped.set()
        interrupt_all(signal.SIGINT)

    def close(self) -> None:
        """Give up the takes that run, drop those that wait, and end every cluster."""
        self._stopped.set()
        for worker in self._workers.values():
            worker.shutdown(wait=True, cancel_futures=True)
        self._held.close()
        if self._workers:
            forget_interrupt()

    def _begin(self) -> None:
        """Start all recordings in the background. What is missing for any of them is told before the first starts."""
        if threading.current_thread() is threading.main_thread():
            self._config.add_cleanup(partial(_on_interrupt, signal.getsignal(signal.SIGINT)))
            _on_interrupt(_interrupt_once)
        stage = self._held.enter_context(Stage(partial(open_cluster, home=self._tests[0].scenario.home)))
        ready: list[tuple[_Order, Session, ThreadPoolExecutor]] = []
        missing: list[str] = []
        for test in self._due or ():
            order = self._orders[test] = _Order()
            kind, stopped = self._kind(test), self._stopped.is_set
            session = Session(test.scenario, test.version, stage, kind, order.stderr.append, stopped, order.takes.put)
            try:
                find_tools(session)
                ready.append((order, session, self._worker(session)))
            except Exception as error:  # noqa: BLE001 # raised by the test that it belongs to
                order.result.set_exception(error)
                missing.append(str(error))
        for text in dict.fromkeys(missing):
            self._progress.tell(text)
        for order, session, worker in ready:
            order.result = worker.submit(record, session)

    def _worker(self, session: Session) -> ThreadPoolExecutor:
        # One take at a time on a cluster: it empties the namespaces, and cordons the node or not.
        key = (session.kind, server_minor(session.scenario.home / DIRECTORY, session.scenario.tool, session.version))
        if key not in self._workers:
            self._workers[key] = ThreadPoolExecutor(1, thread_name_prefix="record")
        return self._workers[key]

    def _wait_for(self, test: ScenarioTest) -> Finished:
        order = self._orders[test]
        order.result.add_done_callback(lambda _result: order.takes.put(None))
        which = f"{list(self._orders).index(test) + 1} of {len(self._orders)}"
        name = f"{test.scenario.tool}/{test.scenario.name} {test.version}"
        try:
            for take in iter(order.takes.get, None):
                self._progress.show(f"recording {which}: {name}, take {take}")
            return order.result.result()
        finally:
            self._progress.show("")

    def _kind(self, test: ScenarioTest) -> str:
        if self._cluster:
            return self._cluster
        try:
            made_with = load_recording(place(test)).cluster
        except RecordingError:
            return NEW_CLUSTER
        return made_with if made_with != "none" else NEW_CLUSTER
