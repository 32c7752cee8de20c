"""Loads the recorder's plugin, which collects ``scenarios/``, and lets a plain ``pytest`` use two cores."""

import os
from collections.abc import Generator

import pytest

pytest_plugins = ["recorder.plugin", "pytester"]

_ONE_PROCESS = ("collectonly", "keyword", "lf", "record_mode", "update_snapshots", "usepdb")


@pytest.hookimpl(wrapper=True)
def pytest_cmdline_main(config: pytest.Config) -> Generator[None, int, int]:
    """Spread a run of all the plain tests. Any selection, recording or debugging stays in one process."""
    option = config.option
    whole = config.args_source is config.ArgsSource.TESTPATHS and option.markexpr.startswith("not live")
    plain = not any(getattr(option, name, None) for name in _ONE_PROCESS)
    free = getattr(option, "numprocesses", 0) is None and not hasattr(config, "workerinput")
    if whole and plain and free and (os.cpu_count() or 1) > 1:
        option.numprocesses, option.dist = 3, "loadfile"  # one of them is mostly waiting for a process
    return (yield)


@pytest.hookimpl(optionalhook=True)
def pytest_xdist_make_scheduler(config: pytest.Config, log: object) -> object:
    """Hand out whole files, and all tests that share the scenarios' replays to one process."""
    from xdist.scheduler import LoadFileScheduling  # noqa: PLC0415 - recording needs no xdist

    class SharingReplays(LoadFileScheduling):
        def _split_scope(self, nodeid: str) -> str:
            shares = nodeid.startswith(("scenarios/", "tests/recorder/test_recordings.py"))
            return "replays" if shares else super()._split_scope(nodeid)

    return SharingReplays(config, log)
