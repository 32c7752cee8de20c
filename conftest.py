"""Loads the recorder's plugin, which collects ``scenarios/``, and keeps a plain ``pytest`` fast."""

import gc
import marshal
import os
import re
import tempfile
from collections.abc import Generator
from typing import Any

import pytest

pytest_plugins = ["recorder.plugin", "pytester"]

# pytest-cov decides whether the run is distributed before any hook of this file can say so.
_ONE_PROCESS = ("collectonly", "cov_source", "keyword", "lf", "record_mode", "update_snapshots", "usepdb")
_MAX_WORKERS = 4  # each of them collects all tests
_MEMORY = "/dev/shm"  # noqa: S108 - pytest and Sluiceway each make a private directory in it
_MIN_FREE_BYTES = 2 * 1024**3
_TOOL_OF_REPLAY = re.compile(r"scenarios/(\w+)/|tests/recorder/test_recordings\.py::\w+\[(\w+)\]")


@pytest.hookimpl(wrapper=True)
def pytest_cmdline_main(config: pytest.Config) -> Generator[None, int, int]:
    """Spread a run of all the plain tests. Any selection, recording or debugging stays in one process."""
    option = config.option
    needs_no_tools = option.markexpr.startswith("not live") and not getattr(option, "record_mode", None)
    if needs_no_tools and "TMPDIR" not in os.environ and _has_room_in_memory():
        tempfile.tempdir = os.environ["TMPDIR"] = _MEMORY
    is_whole = needs_no_tools and config.args_source is config.ArgsSource.TESTPATHS
    needs_one_process = any(getattr(option, name, None) for name in _ONE_PROCESS)
    is_undecided = getattr(option, "numprocesses", 0) is None and not hasattr(config, "workerinput")
    cores = os.cpu_count() or 1
    if is_whole and is_undecided and not needs_one_process and cores > 1:
        # One more worker keeps the cores busy while a test waits for a timeout.
        option.numprocesses, option.dist = min(cores + 1, _MAX_WORKERS), "loadfile"
    return (yield)


def _has_room_in_memory() -> bool:
    """Tell whether the tests' many small files, some of them programs, can stay off the disk."""
    if not hasattr(os, "ST_NOEXEC") or not os.access(_MEMORY, os.W_OK):
        return False
    stats = os.statvfs(_MEMORY)
    return not stats.f_flag & os.ST_NOEXEC and stats.f_bavail * stats.f_frsize > _MIN_FREE_BYTES


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_collection() -> Generator[None, object, object]:
    """Keep the garbage collector from going through all modules and tests again and again."""
    gc.disable()
    try:
        return (yield)
    finally:
        gc.freeze()
        gc.set_threshold(50_000)
        gc.enable()


@pytest.hookimpl(optionalhook=True)
def pytest_xdist_make_scheduler(config: pytest.Config, log: object) -> object:
    """Hand out whole files, and all tests that share the replays of one tool to one process."""
    from xdist.scheduler import LoadFileScheduling  # noqa: PLC0415 - recording needs no xdist

    class SharingReplays(LoadFileScheduling):
        def _split_scope(self, nodeid: str) -> str:
            match = _TOOL_OF_REPLAY.match(nodeid)
            return f"replays of {match[1] or match[2]}" if match else super()._split_scope(nodeid)

    return SharingReplays(config, log)


def pytest_plugin_registered(plugin: Any) -> None:
    """Keep a worker from sending the four of its six messages per test that a row of dots does not need.

    They cost more than most tests do.
    """
    if type(plugin).__name__ != "WorkerInteractor" or not hasattr(plugin, "sendevent"):
        return
    option = plugin.config.option
    if option.verbose > 0 or getattr(option, "xmlpath", None) or option.durations is not None:
        return
    send_event = plugin.sendevent

    def send_if_needed(name: str, **arguments: Any) -> None:
        is_routine_report = name == "testreport" and arguments["data"].get("is_routine")
        if name not in ("logstart", "logfinish") and not is_routine_report:
            send_event(name, **arguments)

    plugin.sendevent = send_if_needed


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_report_to_serializable(config: pytest.Config, report: pytest.TestReport) -> Generator[None, Any, Any]:
    """Let a worker send each report as one value: xdist encodes and decodes every field in Python."""
    fields = yield
    if not hasattr(config, "workerinput"):
        return fields
    is_routine = report.passed and report.when in ("setup", "teardown")
    try:
        return {"packed": marshal.dumps(fields), "is_routine": is_routine}
    except ValueError:  # a field of a type that marshal does not know
        return fields


@pytest.hookimpl(tryfirst=True)
def pytest_report_from_serializable(data: dict[str, Any]) -> None:
    """Unpack a worker's report in place, before pytest's own hook reads it."""
    if "packed" in data:
        del data["is_routine"]
        data.update(marshal.loads(data.pop("packed")))  # noqa: S302 - from our own worker
