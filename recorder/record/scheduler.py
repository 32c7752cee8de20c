"""Decides which recordings a pytest run makes, makes them in the background, and shows how that goes."""

import os
import shutil
import signal
import sys
import threading
from collections.abc import Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import AbstractContextManager, ExitStack, nullcontext
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from queue import SimpleQueue
from typing import Any

import pytest

from recorder import store
from recorder.clusters.start import open_cluster
from recorder.providers import mirror, pulumi_home
from recorder.record.differences import checked_replay
from recorder.record.finishing import Finished
from recorder.record.resources import Resources
from recorder.record.takes import Setup, find_tools, record
from recorder.replay import Replayed, Replays
from recorder.scenarios.model import Scenario
from recorder.versions import server_minor
from sluiceway.processes import interrupt_all
from sluiceway.processes.signals import forget_interrupt
from sluiceway.recordings import RecordingError, load_recording
from sluiceway.recordings.reading import find_recording

# Makes room below the cursor, writes there, and puts the cursor back where pytest left it.
_BELOW = "\x1bD\x1bM\x1b7\r\n\x1b[K{}\x1b8"


class Progress:
    """One line that changes below pytest's own on a terminal; a line for each change in a log."""

    def __init__(self, config: pytest.Config) -> None:
        self._config = config

    def show(self, line: str) -> None:
        """Show ``line`` in place of the last one. An empty line takes it away."""
        with self._uncaptured():
            if sys.stdout.isatty() and os.environ.get("TERM") != "dumb":
                sys.stdout.write(_BELOW.format(line[: shutil.get_terminal_size().columns - 1]))
                sys.stdout.flush()
                return
        if line:
            self.tell(line)

    def tell(self, text: str) -> None:
        """Write ``text`` on lines of its own, to stay."""
        if self._config.pluginmanager.has_plugin("terminalreporter"):
            writer = self._config.get_terminal_writer()
            with self._uncaptured():
                writer.line(f"\n{text}" if writer.width_of_current_line else text)
                writer.flush()

    def _uncaptured(self) -> AbstractContextManager[None]:
        capture = self._config.pluginmanager.get_plugin("capturemanager")
        return capture.global_and_fixture_disabled() if capture else nullcontext()


Played = tuple[Path, str]
"""A scenario's file, and a version of its tool."""

NEW_CLUSTER = "kind"
"""What a new recording is made with, unless ``--cluster`` says otherwise: the reference."""


def _on_interrupt(handler: Any) -> None:
    signal.signal(signal.SIGINT, handler)


def _interrupt_once(*_: object) -> None:
    # One Ctrl-C comes twice, from the terminal and from sluiceway-recorder. The second must not stop the cleaning up.
    _on_interrupt(lambda *_: None)
    raise KeyboardInterrupt


@dataclass
class _Order:
    """One recording in the making. ``takes`` gets a line for each take as it begins, and None after the last."""

    result: Future[Finished] = field(default_factory=Future)
    takes: SimpleQueue[str | None] = field(default_factory=SimpleQueue)
    stderr: list[str] = field(default_factory=list)

    def taking(self, number: int, why: str) -> None:
        """Announce a take."""
        self.takes.put(f"take {number}: {why}" if why else f"take {number}")


class Scheduler:
    """Records the scenarios of a run: one after the other on each cluster, the clusters side by side."""

    def __init__(self, config: pytest.Config, tests: Sequence[Played], replays: Replays) -> None:
        self._replays = replays
        self._tests = tests
        self._config = config
        self._cluster: str | None = config.getoption("cluster")
        self._due: list[Played] | None = None
        self._orders: dict[Played, _Order] = {}
        self._workers: dict[tuple[str, str | None], ThreadPoolExecutor] = {}
        self._held = ExitStack()
        self._progress = Progress(config)
        self._saved = {"new": 0, "changed": 0, "unchanged": 0}
        self._stopped = threading.Event()

    def due(self, record_mode: str) -> list[Played]:
        """Return the tests whose recordings this run makes."""
        if self._due is None:
            self._due = [test for test in self._tests if self._is_due(test, record_mode)]
        return self._due

    def recorded(self, test: Played) -> Replayed:
        """Record the test's scenario and return its replay. It is saved only if that shows what was seen live."""
        if not self._orders:
            self._begin()
        finished = self._wait_for(test)
        replayed = checked_replay(self._scenario(test), finished)
        is_kept = store.is_up_to_date(finished.recording)
        outcome = (
            "unchanged" if is_kept else "changed" if find_recording(self._place(test)) else "new"
        )
        store.save(finished.recording)
        self._saved[outcome] += 1
        return replayed

    def stderr(self, test: Played) -> str:
        """Return what the tools wrote there while the test's scenario was recorded."""
        return "\n".join(self._orders[test].stderr) if test in self._orders else ""

    def summary(self) -> str:
        """Return what became of the recordings; nothing if none was to be made."""
        if not self._orders:
            return ""
        counts = ", ".join(f"{count} {outcome}" for outcome, count in self._saved.items())
        if lost := len(self._orders) - sum(self._saved.values()):
            counts += f", {lost} not saved"
        differs = self._saved["new"] or self._saved["changed"]
        return (
            f"{counts}. Go through them with: sluiceway-recorder review"
            if differs
            else f"{counts}."
        )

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

    def _scenario(self, test: Played) -> Scenario:
        return self._replays.checked(test[0])

    def _place(self, test: Played) -> Path:
        return store.place(self._scenario(test), test[1])

    def _is_due(self, test: Played, record_mode: str) -> bool:
        if record_mode == "once":
            return find_recording(self._place(test)) is None
        if record_mode == "new_episodes":
            # A scenario's commands depend on each other through the cluster: what is new is recorded with all the rest.
            try:
                self._replays.of(*test)
            # any other error is raised again by its own test
            except Exception as error:  # noqa: BLE001
                return isinstance(error, RecordingError)
        return record_mode in ("all", "rewrite")

    def _begin(self) -> None:
        """Start all recordings in the background. What is missing for any of them is told before the first starts."""
        if threading.current_thread() is threading.main_thread():
            self._config.add_cleanup(partial(_on_interrupt, signal.getsignal(signal.SIGINT)))
            _on_interrupt(_interrupt_once)
        resources = self._held.enter_context(
            Resources(partial(open_cluster, home=self._scenario(self._tests[0]).home))
        )
        ready: list[tuple[_Order, Setup, ThreadPoolExecutor]] = []
        missing: list[str] = []
        for test in self._due or ():
            order = self._orders[test] = _Order()
            kind, stopped = self._kind(test), self._stopped.is_set
            setup = Setup(
                self._scenario(test),
                test[1],
                resources,
                kind,
                order.stderr.append,
                stopped,
                order.taking,
            )
            try:
                find_tools(setup)
                ready.append((order, setup, self._worker(setup)))
            except Exception as error:  # noqa: BLE001 # raised by the test that it belongs to
                order.result.set_exception(error)
                missing.append(str(error))
        for text in dict.fromkeys(missing):
            self._progress.tell(text)
        for order, setup, worker in ready:
            order.result = worker.submit(record, setup)

    def _worker(self, setup: Setup) -> ThreadPoolExecutor:
        # One take at a time on a cluster: it empties the namespaces, and cordons the node or not.
        key = (
            setup.kind,
            server_minor(setup.scenario.home / "scenarios", setup.scenario.tool, setup.version),
        )
        if setup.scenario.tool in (*mirror.TOOLS, pulumi_home.TOOL):  # their takes share nothing
            key = (setup.scenario.tool, setup.version)
        if key not in self._workers:
            self._workers[key] = ThreadPoolExecutor(1, thread_name_prefix="record")
        return self._workers[key]

    def _wait_for(self, test: Played) -> Finished:
        order = self._orders[test]
        order.result.add_done_callback(lambda _result: order.takes.put(None))
        file, version = test
        which = f"{list(self._orders).index(test) + 1} of {len(self._orders)}"
        name = f"{file.parent.name}/{file.stem} {version}"
        try:
            for number, take in enumerate(iter(order.takes.get, None), 1):
                line = f"recording {which}: {name}, {take}"
                if number == 1:
                    self._progress.show(line)
                else:  # the reason stays, and is not cut to the terminal's width
                    self._progress.tell(line)
            return order.result.result()
        finally:
            self._progress.show("")

    def _kind(self, test: Played) -> str:
        if self._cluster:
            return self._cluster
        try:
            made_with = load_recording(self._place(test)).cluster
        except RecordingError:
            return NEW_CLUSTER
        return made_with if made_with != "none" else NEW_CLUSTER
