"""Fixtures for all tests, and hooks that keep the run short."""

import os
import signal
import tempfile
from collections.abc import Iterator
from contextlib import suppress
from importlib import import_module
from pathlib import Path

import pytest

from sluiceway.adapters.registry import BUILT_IN, find_adapter
from tests.fakes import World

_RECORDING_FIXTURES = {"block_network", "disable_recording", "record_mode", "vcr", "vcr_cassette_dir", "vcr_markers"}

pytest.register_assert_rewrite("tests.live.reader")  # so that a page that differs is shown as a diff

# `pytest &` in a script ignores SIGINT, and `nohup pytest` SIGHUP. Programs that tests start would inherit that.
if signal.getsignal(signal.SIGINT) == signal.SIG_IGN:
    signal.signal(signal.SIGINT, signal.default_int_handler)
if signal.getsignal(signal.SIGHUP) == signal.SIG_IGN:
    signal.signal(signal.SIGHUP, lambda _number, _frame: None)

# Otherwise each Python that a test starts would compile the project again.
os.environ.pop("PYTHONDONTWRITEBYTECODE", None)


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Don't import the live or browser tests if their marker is excluded."""
    name, expression = collection_path.name, config.option.markexpr
    return (name in ("live", "browser") and f"not {name}" in expression.split(" and ")) or None


@pytest.hookimpl(wrapper=True)
def pytest_collection(session: pytest.Session) -> Iterator[None]:
    _compile_own_share(session.config)
    return (yield)


def _compile_own_share(config: pytest.Config) -> None:
    """Let each worker compile a different share of the test files first, so that none is compiled twice."""
    worker = getattr(config, "workerinput", None)
    if worker and config.args_source is config.ArgsSource.TESTPATHS:
        files = sorted(path.relative_to(config.rootpath) for path in Path(__file__).parent.rglob("test_*.py"))
        plain = [path for path in files if path.parts[1] not in ("live", "browser")]
        for path in plain[int(worker["workerid"][2:]) :: worker["workercount"]]:
            with suppress(Exception):  # collection reports the error
                import_module(".".join(path.with_suffix("").parts))


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Skip pytest-recording's automatic fixtures if they would do nothing. They cost more than most tests."""
    if config.getoption("block_network"):
        return
    for item in items:
        if type(item) is pytest.Function and not any(map(item.get_closest_marker, ("vcr", "block_network"))):
            unused = _RECORDING_FIXTURES.difference(item._fixtureinfo.argnames)
            item.fixturenames = [name for name in item.fixturenames if name not in unused]


@pytest.fixture
def tmp_path(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Replaces pytest's fixture, which lists all earlier directories to number the next one."""
    return Path(tempfile.mkdtemp(dir=tmp_path_factory.getbasetemp()))


@pytest.fixture
def few_plugins(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let a pytest that the test starts load only what the recorder's plugin builds on."""
    for name in BUILT_IN:  # pytester forgets each module that its pytest is the first to import
        find_adapter(name).options()
    for name in ("PYTEST_XDIST_WORKER", "PYTEST_XDIST_WORKER_COUNT"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    monkeypatch.setenv("PYTEST_PLUGINS", "pytest_recording.plugin,syrupy")


@pytest.fixture
def world(tmp_path: Path) -> World:
    return World(tmp_path)
