"""The typer application: reads arguments, calls one function, prints one report. No logic."""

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
    help="Make recordings, on clusters made for them.",
)
cluster_app = typer.Typer(
    no_args_is_help=True, help="Clusters of the recorder's own, which stand until 'down'."
)
app.add_typer(cluster_app, name="cluster")
scenarios.add_to(app)
app.command()(review)
app.command()(convert)
app.command()(mutate)
app.command()(pin)


@app.command("tools")
def list_tools(
    names: Annotated[
        list[str] | None, typer.Argument(help="Tools, as helm or helm=4.2.0; all by default.")
    ] = None,
    form: Annotated[Format, typer.Option("--format", help="How to print it.")] = Format.text,
    install: Annotated[
        bool, typer.Option("--install", help="Get what is missing from conda-forge, or build.")
    ] = False,
    build: Annotated[
        bool, typer.Option("--build", help="Build what is missing, with Go; may take an hour.")
    ] = False,
    home: scenarios.Home = Path(),
) -> None:
    """Show the tools that scenarios/versions.yaml calls for: where each is, or the command that installs it."""
    with scenarios.mistakes():
        needed = (
            required_tools.for_names(home, names)
            if names
            else required_tools.for_all_versions(home)
        )
    fine = (
        installing.install(needed, only_build=not install, guess=bool(names))
        if install or build
        else True
    )
    results = [(wanted, tools.find(name, wanted)) for name, wanted in needed]
    if form is Format.json:
        typer.echo(json.dumps([_as_json(*result) for result in results], indent=2))
    else:
        typer.echo("\n".join(_as_text(*result) for result in results))
    raise typer.Exit(0 if fine else 1)


@cluster_app.command()
def up(
    minor: Annotated[
        list[str] | None, typer.Option(help="Kubernetes minor, may be repeated; all by default.")
    ] = None,
    nodes: Annotated[
        int, typer.Option(min=0, help="Nodes that stand in, so that pods become ready (local).")
    ] = 0,
    cluster: Annotated[
        ClusterKind, typer.Option(help="Containers by kind, or plain local processes.")
    ] = "local",
) -> None:
    """Make clusters that stand until 'down', and print how to use each."""
    with _errors(), scenarios.mistakes():
        minors = (
            minor
            or versions.minors(versions.find_directory(Path()))
            or versions.minors(versions.BUILTIN_DIRECTORY)
        )
        made = detached.start_clusters(cluster, minors, nodes=nodes)
    for each in made:
        typer.echo(f"# {each.context} ({each.server_version})")
        typer.echo(f"export KUBECONFIG={shlex.quote(str(each.kubeconfig))}")


@cluster_app.command()
def status() -> None:
    """Show the clusters that stand."""
    with _errors():
        for each in detached.list_clusters():
            missing = detached.find_stopped(each)
            state = f"not running: {', '.join(missing)}" if missing else "running"
            typer.echo(
                f"{each.name}  {each.server_version or 'not finished'}  {state}  {each.kubeconfig}"
            )


@cluster_app.command()
def down() -> None:
    """End every cluster that stands, and remove its files."""
    with _errors():
        for each in detached.list_clusters():
            detached.stop_cluster(each)
            typer.echo(f"ended {each.name}")


@contextmanager
def _errors() -> Iterator[None]:
    try:
        yield
    except ClusterError as error:
        typer.echo(f"recorder: {error}", err=True)
        raise typer.Exit(1) from None


def _as_text(wanted: str, result: FoundTool | MissingTool) -> str:
    if isinstance(result, FoundTool):
        return f"{result.tool:<24} {wanted or 'any':<10} {result.version:<10} {result.path}"
    return f"{result.tool:<24} {wanted or 'any':<10} {'missing':<10} {result.advice}"


def _as_json(wanted: str, result: FoundTool | MissingTool) -> dict[str, object]:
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
