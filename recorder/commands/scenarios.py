"""The commands ``record``, ``sync``, ``compare`` and ``matrix``, and options that others share."""

import json
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from enum import StrEnum
from pathlib import Path
from typing import Annotated

import typer

from recorder import installing, required_tools, sigterm, tools, versions
from recorder.clusters.base import ClusterKind
from recorder.commands.selection import load_scenarios
from recorder.commands.sync import find_unrecorded, remove_unlisted
from recorder.scenarios.model import Scenario
from recorder.yaml_lines import ScenarioError
from sluiceway.model.text import format_count
from sluiceway.recordings import RecordingError

Names = Annotated[
    list[str] | None,
    typer.Argument(help="Scenarios, such as prune or kubectl/prune. Default: all."),
]
Home = Annotated[Path, typer.Option(help="The directory with scenarios, examples and recordings.")]

USAGE_ERROR = 2
"""The exit code for a mistake in the command line or in a file."""


class Format(StrEnum):
    """How a report is printed."""

    text = "text"
    json = "json"


def add_commands(app: typer.Typer) -> None:
    app.command()(record)
    app.command()(sync)
    app.command("compare")(compare_versions)
    app.command()(matrix)


def record(
    names: Names = None,
    cluster: Annotated[
        ClusterKind | None, typer.Option(help="Default: the type used last time, or else kind.")
    ] = None,
    version: Annotated[
        str | None, typer.Option(help="Only this version of the tool, such as v1.34.0.")
    ] = None,
    snapshots: Annotated[
        bool, typer.Option("--snapshots", help="Update the snapshots too.")
    ] = False,
    home: Home = Path(),
) -> None:
    """Record scenarios again, as pytest --record-mode=rewrite does.

    Example: sluiceway-recorder record prune --cluster local
    """
    scenarios, load_exit_code = _select(home, names or (), [version] if version else ())
    options = ["--record-mode=rewrite"]
    if cluster:
        options.append(f"--cluster={cluster}")
    if snapshots:
        options.append("--snapshot-update")
    exit_code = _run_pytest(home, [(scenario, version) for scenario in scenarios], options)
    raise typer.Exit(exit_code or load_exit_code)


def sync(
    cluster: Annotated[
        ClusterKind | None, typer.Option(help="Default: kind where Docker runs, else local.")
    ] = None,
    home: Home = Path(),
) -> None:
    """Bring the recordings in line with scenarios/versions.yaml.

    Installs the tools and records what is missing, with snapshots. Then removes the versions that
    are no longer listed.
    """
    scenarios, load_exit_code = _select(home)
    if cluster is None:
        has_docker = isinstance(tools.find("docker"), tools.FoundTool)
        cluster = "kind" if has_docker else "local"
    with exit_on_usage_error():
        unrecorded = find_unrecorded(scenarios)
        requirements = []
        for scenario, version in unrecorded:
            requirements += required_tools.for_recording(scenario, version, cluster)
        script = versions.script_after_sync(home / "scenarios")
    typer.echo(f"{len(unrecorded)} to record")
    _install_tools(list(dict.fromkeys(requirements)))

    options = ["--record-mode=once", f"--cluster={cluster}", "--snapshot-update"]
    exit_code = _run_pytest(home, unrecorded, options) or load_exit_code
    if exit_code:
        raise typer.Exit(exit_code)

    for version in remove_unlisted(scenarios):
        typer.echo(f"removed the recordings and snapshots of {version}")
    if script:
        raise typer.Exit(sigterm.run([sys.executable, script], cwd=home).returncode)


def compare_versions(
    one: Annotated[str, typer.Argument(metavar="A", help="A recorded version, such as v1.34.0.")],
    other: Annotated[str, typer.Argument(metavar="B", help="Another version of the same tool.")],
    names: Names = None,
    home: Home = Path(),
) -> None:
    """Show how Sluiceway's output differs between two versions of a tool. Exits with 1 if it does.

    Example: sluiceway-recorder compare v1.34.0 v1.37.1
    """
    from recorder.commands.compare import compare  # noqa: PLC0415 - only this command needs it

    # The parameters keep their released names, which are the names of the arguments.
    old_version, new_version = one, other
    scenarios, exit_code = _select(home, names or (), [old_version, new_version], unlisted=True)
    differences = []
    compared_count = 0
    for scenario in scenarios:
        try:
            differences += compare(scenario, old_version, new_version)
            compared_count += 1
        except (RecordingError, ScenarioError) as error:
            _print_error(error)
            exit_code = USAGE_ERROR
    if not compared_count:
        raise typer.Exit(exit_code)

    for difference in differences:
        typer.echo(difference)
    summary = (
        f"{format_count(len(differences), 'difference')} "
        f"in {format_count(compared_count, 'scenario')}"
    )
    typer.echo(summary, err=True)
    raise typer.Exit(exit_code or (1 if differences else 0))


def matrix(home: Home = Path()) -> None:
    """Print a GitHub Actions matrix: a job for each version, with the tools it needs on kind."""
    # An invalid scenario fails the jobs of its own tool, and must not stop the others.
    scenarios, _ = _select(home)
    jobs = []
    with exit_on_usage_error():
        for tool, tool_versions in versions.all_versions(home / "scenarios").items():
            tool_scenarios = [scenario for scenario in scenarios if scenario.tool == tool]
            if tool_scenarios:
                jobs += [
                    required_tools.matrix_entry(tool_scenarios, version)
                    for version in tool_versions
                ]
    typer.echo(json.dumps({"include": jobs}))


@contextmanager
def exit_on_usage_error() -> Iterator[None]:
    """Print a mistake in the command line or in a file as one sentence, and exit."""
    try:
        yield
    except (ScenarioError, tools.MissingToolError) as error:
        _print_error(error)
        raise typer.Exit(USAGE_ERROR) from None


def _select(
    home: Path,
    names: Sequence[str] = (),
    required_versions: Sequence[str] = (),
    *,
    unlisted: bool = False,
) -> tuple[list[Scenario], int]:
    """Return the valid scenarios and an exit code. Invalid ones are reported and left out."""
    with exit_on_usage_error():
        scenarios, errors = load_scenarios(home, names, required_versions, unlisted=unlisted)
    for error in errors:
        _print_error(error)
    return scenarios, USAGE_ERROR if errors else 0


def _install_tools(requirements: Sequence[tuple[str, str]]) -> None:
    if not installing.install(requirements):
        raise typer.Exit(1)
    with exit_on_usage_error():
        for name, version in requirements:
            tools.need(name, version)


def _run_pytest(
    home: Path, tests: Sequence[tuple[Scenario, str | None]], options: Sequence[str]
) -> int:
    if not tests:
        return 0
    test_ids = [
        f"{scenario.file}::{version}" if version else str(scenario.file)
        for scenario, version in tests
    ]
    argv = [sys.executable, "-m", "pytest", "-p", "recorder", *options, *test_ids]
    return sigterm.run(argv, grace=60, cwd=home).returncode


def _print_error(error: Exception) -> None:
    typer.echo(f"recorder: {error}", err=True)
