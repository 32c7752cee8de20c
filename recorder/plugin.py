"""The pytest plugin: each scenario file is collected, one test a version.

``--record-mode`` is pytest-recording's own option and means for recordings of commands what it means for cassettes.
Loaded by a ``conftest.py`` (``pytest_plugins = ["recorder.plugin"]``) or by ``-p recorder``; not by an entry point,
because it would then load in every pytest of whoever installed Sluiceway.
"""

from collections.abc import Iterator
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any, Self

import pytest

from recorder.located import ScenarioError
from recorder.versions import FILE as VERSIONS
from recorder.versions import versions
from sluiceway.adapters.registry import known_tools

if TYPE_CHECKING:
    from recorder.checking import Files
    from recorder.items import Workshop
    from recorder.scenario import Scenario

DIRECTORY = "scenarios"
CLUSTERS = ("kind", "local", "none")
WORKSHOP: pytest.StashKey["Workshop"] = pytest.StashKey()

pytest.register_assert_rewrite("recorder.items")


def pytest_addoption(parser: pytest.Parser) -> None:
    """Add the one option that pytest-recording has no word for."""
    parser.getgroup("recording").addoption(
        "--cluster",
        choices=CLUSTERS,
        default=None,
        help="Where --record-mode records: kind makes clusters on Docker, local runs a control plane as plain "
        "processes, none reaches no cluster. Default: as the recording at hand was made; a new one with kind.",
    )


def pytest_configure(config: pytest.Config) -> None:
    """Refuse to run without the plugins that this one builds on."""
    for option, package in (("record_mode", "pytest-recording"), ("update_snapshots", "syrupy")):
        if not hasattr(config.option, option):
            raise pytest.UsageError(f"the plugin recorder needs {package}: pip install 'sluiceway[recorder]'")


def is_yaml(file: Path) -> bool:
    """Tell whether ``file`` is meant as YAML, however its ending is spelt. An editor's hidden file is not."""
    return file.suffix.lower() in (".yaml", ".yml") and not file.name.startswith(".")


def pytest_collect_file(file_path: Path, parent: pytest.Collector) -> pytest.Collector | None:
    """Collect ``scenarios/<tool>/<name>.yaml``; and ``scenarios/versions.yaml``, which stands for the whole."""
    if file_path.parts[-2:] == (DIRECTORY, VERSIONS):
        return VersionsFile.from_parent(parent, path=file_path)
    tool = file_path.parent
    if not is_yaml(file_path) or tool.parent.name != DIRECTORY:
        return None
    ours = (tool.parent / VERSIONS).is_file() or tool.name in known_tools()
    return ScenarioFile.from_parent(parent, path=file_path) if ours else None


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Check the selected scenarios. A file with a mistake is one failing test, and runs before all others."""
    wrong: dict[Path, pytest.Item] = {}
    for item in items:
        if isinstance(item, ScenarioTest) and item.file.mistake:
            wrong.setdefault(item.path, item)
    items[:] = [*wrong.values(), *(item for item in items if item.path not in wrong)]


def pytest_report_collectionfinish(config: pytest.Config, items: list[pytest.Item]) -> list[str]:
    """Tell the mistakes at once when recording: pytest's own report may be many minutes away."""
    mistakes = (str(item.file.mistake) for item in items if isinstance(item, ScenarioTest) and item.file.mistake)
    return list(dict.fromkeys(mistakes)) if _records(config) else []


def pytest_collection_finish(session: pytest.Session) -> None:
    """Note what is to be recorded, so that the versions can be recorded side by side."""
    tests = [item for item in session.items if isinstance(item, ScenarioTest) and not item.file.mistake]
    if tests:
        from recorder.items import Workshop  # noqa: PLC0415 # only a session that plays scenarios pays for it

        session.config.stash[WORKSHOP] = Workshop(tests, session.config)


def pytest_sessionfinish(session: pytest.Session, exitstatus: int) -> None:
    """End what was started for recording, at once after an interruption."""
    workshop = session.config.stash.get(WORKSHOP, None)
    if workshop is None:
        return
    if exitstatus == pytest.ExitCode.INTERRUPTED:
        workshop.interrupt()
    workshop.close()


def pytest_terminal_summary(terminalreporter: "pytest.TerminalReporter", config: pytest.Config) -> None:
    """Say how many recordings are new, changed and unchanged."""
    workshop = config.stash.get(WORKSHOP, None)
    if workshop and (summary := workshop.summary()):
        terminalreporter.write_sep("-", "recordings")
        terminalreporter.write_line(summary)


def _records(config: pytest.Config) -> bool:
    return config.getoption("record_mode") not in (None, "none")


class VersionsFile(pytest.File):
    """Adds a failing test if there are scenarios, recordings or snapshots that no test plays."""

    def collect(self) -> Iterator["OrphansTest"]:
        """Look for orphans. A run that records, updates snapshots or selects looks only for misplaced scenarios."""
        from recorder import orphans  # noqa: PLC0415 # as above

        scenarios = self.path.parent
        found = [*orphans.misplaced(scenarios)]
        if not (_records(self.config) or self.config.option.keyword or self.config.option.update_snapshots):
            found += [*orphans.recordings(scenarios), *orphans.snapshots(scenarios)]
        if found:
            test = OrphansTest.from_parent(self, name="orphans")
            test.lines = [f"{path.relative_to(scenarios.parent)}: {why}" for path, why in found]
            yield test


class OrphansTest(pytest.Item):
    """The failing test that lists the orphans."""

    lines: list[str]

    def runtest(self) -> None:
        """Fail with the list."""
        pytest.fail("\n  ".join(["No test plays these files. Delete or rename them:", *self.lines]), pytrace=False)

    def reportinfo(self) -> tuple[Path, int, str]:
        """Give the failure its heading."""
        return self.path, 0, self.name


class ScenarioFile(pytest.Module):
    """A scenario file: one test for each version of its tool. A module to pytest, so that fixtures work as usual."""

    files: "Files | None" = None

    def _getobj(self) -> Any:
        from recorder import items  # noqa: PLC0415 # as above

        return items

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
    def scenario(self) -> "Scenario":
        """What the file says."""
        from recorder.scenario import Scenario  # noqa: PLC0415 # as above

        return Scenario.load(self.path)

    @cached_property
    def mistake(self) -> Exception | None:
        """Why the scenario can't be played, as far as its files show."""
        from recorder.checking import check  # noqa: PLC0415 # as above

        try:
            self.files = check(self.scenario, self._versions)
        except Exception as error:  # noqa: BLE001 # an adapter's bug too fails this file's test, and no other
            return error
        return None


class ScenarioTest(pytest.Function):
    """One scenario with one version of its tool; what it does is :func:`recorder.items.plays`."""

    file: ScenarioFile
    version: str

    @property
    def scenario(self) -> "Scenario":
        """The scenario that is played."""
        return self.file.scenario

    @classmethod
    def of(cls, parent: ScenarioFile, version: str) -> Self:
        """Make the test of a scenario with ``version``."""
        test = cls.from_parent(parent, name=version, callobj=parent.obj.plays)
        test.file, test.version = parent, version
        # A replay reaches no network, whatever else is asked for; recording reaches its own cluster on loopback.
        test.add_marker(pytest.mark.block_network(allowed_hosts=[r"127\.0\.0\.1", "::1", "localhost"]))
        return test

    def reportinfo(self) -> tuple[Path, int, str]:
        """Say where the test is: in the scenario's file."""
        return self.path, 0, f"{self.path.stem} {self.version}"

    def repr_failure(self, excinfo: pytest.ExceptionInfo[BaseException], style: Any = None) -> Any:
        """Show what is wrong with a scenario or a recording as it reads, without the way there."""
        del style
        from recorder.items import READABLE  # noqa: PLC0415 # as above

        if excinfo.errisinstance(AssertionError) and excinfo.traceback[-1].name == self.obj.__name__:
            _assertion, _, difference = str(excinfo.value).partition("\n")
            return (
                f"What Sluiceway shows (+) is not what the snapshot holds (-).\n{difference}\n"
                "If it is right, run again with --snapshot-update."
            )
        return str(excinfo.value) if excinfo.errisinstance(READABLE) else super().repr_failure(excinfo)
