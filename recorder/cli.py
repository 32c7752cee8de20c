"""The command line of ``sluiceway-recorder``, with the ``tools`` and ``cluster`` commands."""

import json
import shlex
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Annotated

import typer

from recorder import installing, required_tools, tools, versions
from recorder.clusters import detached
from recorder.clusters.base import ClusterError, ClusterKind
from recorder.commands import scenarios
from recorder.commands.convert import convert
from recorder.commands.mutate import mutate
from recorder.commands.pin import pin
from recorder.commands.review.cli import review
from recorder.commands.scenarios import Format
from recorder.tools import FoundTool, MissingTool

app = typer.Typer(
    no_args_is_help=True,
    add_completion=False,
    pretty_exceptions_enable=False,
    help="Record scenarios with the real tools, on throwaway clusters.",
)
cluster_app = typer.Typer(
    no_args_is_help=True, help="Manage throwaway clusters that run until 'down'."
)
app.add_typer(cluster_app, name="cluster")
scenarios.add_commands(app)
app.command()(review)
app.command()(convert)
app.command()(mutate)
app.command()(pin)


@app.command("tools")
def list_tools(
    names: Annotated[
        list[str] | None, typer.Argument(help="Tools, such as helm or helm=4.2.0. Default: all.")
    ] = None,
    output_format: Annotated[
        Format, typer.Option("--format", help="The format of the output.")
    ] = Format.text,
    install: Annotated[
        bool,
        typer.Option(
            "--install", help="Install missing tools from conda-forge, or else build them."
        ),
    ] = False,
    build: Annotated[
        bool, typer.Option("--build", help="Build missing tools with Go. May take an hour.")
    ] = False,
    home: scenarios.Home = Path(),
) -> None:
    """Show where each tool in scenarios/versions.yaml is, or the command that installs it."""
    with scenarios.exit_on_usage_error():
        if names:
            requirements = required_tools.for_names(home, names)
        else:
            requirements = required_tools.for_all_versions(home)

    succeeded = True
    if install or build:
        succeeded = installing.install(requirements, only_build=not install, guess=bool(names))

    results = [(version, tools.find(name, version)) for name, version in requirements]
    if output_format is Format.json:
        entries = [_tool_to_json(version, result) for version, result in results]
        typer.echo(json.dumps(entries, indent=2))
    else:
        typer.echo("\n".join(_format_tool(version, result) for version, result in results))
    raise typer.Exit(0 if succeeded else 1)


@cluster_app.command()
def up(
    minor: Annotated[
        list[str] | None, typer.Option(help="A Kubernetes minor version. Repeatable. Default: all.")
    ] = None,
    nodes: Annotated[
        int, typer.Option(min=0, help="Simulated nodes, so that pods become ready (local only).")
    ] = 0,
    cluster: Annotated[
        ClusterKind, typer.Option(help="Containers made by kind, or local processes.")
    ] = "local",
) -> None:
    """Start clusters that run until 'down', and print the KUBECONFIG of each."""
    with _exit_on_cluster_error(), scenarios.exit_on_usage_error():
        minors = (
            minor
            or versions.minors(versions.find_directory(Path()))
            or versions.minors(versions.BUILTIN_DIRECTORY)
        )
        clusters = detached.start_clusters(cluster, minors, nodes=nodes)
    for running_cluster in clusters:
        typer.echo(f"# {running_cluster.context} ({running_cluster.server_version})")
        typer.echo(f"export KUBECONFIG={shlex.quote(str(running_cluster.kubeconfig))}")


@cluster_app.command()
def status() -> None:
    """Show the running clusters."""
    with _exit_on_cluster_error():
        for running_cluster in detached.list_clusters():
            stopped = detached.find_stopped(running_cluster)
            state = f"not running: {', '.join(stopped)}" if stopped else "running"
            version = running_cluster.server_version or "not ready"
            typer.echo(f"{running_cluster.name}  {version}  {state}  {running_cluster.kubeconfig}")


@cluster_app.command()
def down() -> None:
    """Stop all running clusters, and remove their files."""
    with _exit_on_cluster_error():
        for running_cluster in detached.list_clusters():
            detached.stop_cluster(running_cluster)
            typer.echo(f"ended {running_cluster.name}")


@contextmanager
def _exit_on_cluster_error() -> Iterator[None]:
    try:
        yield
    except ClusterError as error:
        typer.echo(f"recorder: {error}", err=True)
        raise typer.Exit(1) from None


def _format_tool(wanted: str, result: FoundTool | MissingTool) -> str:
    if isinstance(result, FoundTool):
        return f"{result.tool:<24} {wanted or 'any':<10} {result.version:<10} {result.path}"
    return f"{result.tool:<24} {wanted or 'any':<10} {'missing':<10} {result.advice}"


def _tool_to_json(wanted: str, result: FoundTool | MissingTool) -> dict[str, object]:
    common: dict[str, object] = {
        "tool": result.tool,
        "wanted": wanted,
        "found": isinstance(result, FoundTool),
    }
    if isinstance(result, FoundTool):
        return {
            **common,
            "version": result.version,
            "path": str(result.path),
            "place": result.place,
        }
    return {**common, "looked": list(result.looked), "home": result.home, "command": result.command}
