"""The recorder's commands that work on scenarios: ``record``, ``sync``, ``compare`` and ``matrix``."""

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
from recorder.commands.selection import choose
from recorder.commands.sync import remove_unlisted, unrecorded
from recorder.scenarios.model import Scenario
from recorder.yaml_lines import ScenarioError
from sluiceway.recordings import RecordingError

Names = Annotated[
    list[str] | None, typer.Argument(help="Scenarios, as prune or kubectl/prune; all by default.")
]
Home = Annotated[
    Path, typer.Option(help="The directory that holds scenarios, examples and recordings.")
]

MISTAKE = 2
"""The exit code for a mistake in the command or in a file."""


class Format(StrEnum):
    """How a report is printed."""

    text = "text"
    json = "json"


def add_to(app: typer.Typer) -> None:
    """Add the commands to ``app``."""
    app.command()(record)
    app.command()(sync)
    app.command("compare")(compare_versions)
    app.command()(matrix)


def record(
    names: Names = None,
    cluster: Annotated[
        ClusterKind | None, typer.Option(help="Default: as each was recorded, new ones kind.")
    ] = None,
    version: Annotated[
        str | None, typer.Option(help="Only this version, as v1.34.0, of the tool that has it.")
    ] = None,
    snapshots: Annotated[
        bool, typer.Option("--snapshots", help="Take the snapshots over too.")
    ] = False,
    home: Home = Path(),
) -> None:
    """Record scenarios anew, as pytest --record-mode=rewrite does.

    Example: sluiceway-recorder record prune --cluster local
    """
    scenarios, code = _chosen(home, names or (), [version] if version else ())
    options = ["--record-mode=rewrite"]
    options += [f"--cluster={cluster}"] if cluster else []
    options += ["--snapshot-update"] if snapshots else []
    raise typer.Exit(
        _pytest(home, [(scenario, version) for scenario in scenarios], options) or code
    )


def sync(
    cluster: Annotated[
        ClusterKind | None, typer.Option(help="Default: kind where Docker runs, else local.")
    ] = None,
    home: Home = Path(),
) -> None:
    """Bring the recordings in line with scenarios/versions.yaml.

    Installs the tools and records what is new, with snapshots. Then removes the versions that are no longer listed.
    """
    scenarios, code = _chosen(home)
    cluster = cluster or ("kind" if isinstance(tools.find("docker"), tools.FoundTool) else "local")
    with mistakes():
        due = unrecorded(scenarios)
        needed = dict.fromkeys(
            need for pair in due for need in required_tools.for_recording(*pair, cluster)
        )
        script = versions.script_after_sync(home / "scenarios")
    typer.echo(f"{len(due)} to record")
    if not installing.install(needed):
        raise typer.Exit(1)
    with mistakes():
        for need in needed:
            tools.need(*need)
    if (
        failed := _pytest(
            home, due, ["--record-mode=once", f"--cluster={cluster}", "--snapshot-update"]
        )
        or code
    ):
        raise typer.Exit(failed)
    for version in remove_unlisted(scenarios):
        typer.echo(f"removed the recordings and snapshots of {version}")
    raise typer.Exit(sigterm.run([sys.executable, script], cwd=home).returncode if script else 0)


def compare_versions(
    one: Annotated[
        str, typer.Argument(metavar="A", help="A version that is recorded, as v1.34.0.")
    ],
    other: Annotated[str, typer.Argument(metavar="B", help="Another one of the same tool.")],
    names: Names = None,
    home: Home = Path(),
) -> None:
    """Show what differs in Sluiceway's output between two versions of a tool. Exits 1 when something does.

    Example: sluiceway-recorder compare v1.34.0 v1.37.1
    """
    # the other commands need none of it
    from recorder.commands.compare import compare  # noqa: PLC0415

    scenarios, code = _chosen(home, names or (), [one, other], unlisted=True)
    compared = []
    for scenario in scenarios:
        try:
            compared.append(compare(scenario, one, other))
        except (RecordingError, ScenarioError) as error:
            code = _tell(error)
    if not compared:
        raise typer.Exit(code)
    differences = [difference for each in compared for difference in each]
    for difference in differences:
        typer.echo(difference)
    summary = f"{len(differences)} differences" if len(differences) != 1 else "1 difference"
    typer.echo(
        f"{summary} in {len(compared)} scenario{'' if len(compared) == 1 else 's'}", err=True
    )
    raise typer.Exit(code or (1 if differences else 0))


def matrix(home: Home = Path()) -> None:
    """Print a matrix for GitHub Actions, as JSON: a job for each version, with the tools that it needs on kind."""
    scenarios, _ = _chosen(home)  # a wrong file fails the jobs of its own tool, and stops no other
    jobs = []
    with mistakes():
        for tool, listed in versions.all_versions(home / "scenarios").items():
            if own := [scenario for scenario in scenarios if scenario.tool == tool]:
                jobs += [required_tools.matrix_entry(own, version) for version in listed]
    typer.echo(json.dumps({"include": jobs}))


@contextmanager
def mistakes() -> Iterator[None]:
    """End the command with one sentence at a mistake in it or in a file."""
    try:
        yield
    except (ScenarioError, tools.MissingToolError) as error:
        raise typer.Exit(_tell(error)) from None


def _chosen(
    home: Path, names: Sequence[str] = (), wanted: Sequence[str] = (), *, unlisted: bool = False
) -> tuple[list[Scenario], int]:
    """Return the scenarios that are meant, and the exit code so far: a wrong file is told and left out."""
    with mistakes():
        scenarios, wrong = choose(home, names, wanted, unlisted=unlisted)
    return scenarios, max(map(_tell, wrong), default=0)


def _pytest(
    home: Path, tests: Sequence[tuple[Scenario, str | None]], options: Sequence[str]
) -> int:
    ids = [f"{each.file}::{version}" if version else str(each.file) for each, version in tests]
    argv = [sys.executable, "-m", "pytest", "-p", "recorder", *options, *ids]
    return sigterm.run(argv, grace=60, cwd=home).returncode if tests else 0


def _tell(error: Exception) -> int:
    typer.echo(f"recorder: {error}", err=True)
    return MISTAKE
