"""``sluiceway-recorder mutate``: which bugs would the replays miss."""

import json
import sys
from pathlib import Path
from typing import Annotated

import typer

from recorder.commands.scenarios import Format, Home, mistakes
from recorder.commands.selection import named_files
from recorder.yaml_lines import ScenarioError
from sluiceway.commands.context import default_concurrency


def mutate(  # noqa: PLR0913 - options of the command line
    paths: Annotated[
        list[str] | None,
        typer.Argument(
            help="Python files or directories, or lines as FILE:10-20. Default: the adapters."
        ),
    ] = None,
    *,
    count: Annotated[int, typer.Option(min=1, help="How many bugs to draw.")] = 100,
    seed: Annotated[int, typer.Option(help="Another seed draws another sample.")] = 0,
    every_bug: Annotated[
        bool, typer.Option("--all", help="Plant every possible bug, not a sample.")
    ] = False,
    unreached: Annotated[
        bool, typer.Option("--unreached", help="Only list the lines that no replay runs.")
    ] = False,
    exclude: Annotated[
        list[str] | None, typer.Option(help="Leave out this file or directory.")
    ] = None,
    scenario: Annotated[
        list[str] | None, typer.Option(help="Replay only this, as kubectl/prune.")
    ] = None,
    newest: Annotated[
        bool, typer.Option("--newest", help="Replay only the newest version of each tool.")
    ] = False,
    jobs: Annotated[
        int | None, typer.Option(min=1, help="Processes at once. Default: one for each core.")
    ] = None,
    fail_under: Annotated[
        float, typer.Option(min=0, max=100, help="Exit with 1 below this percentage.")
    ] = 0,
    form: Annotated[Format, typer.Option("--format", help="How to print it.")] = Format.text,
    home: Home = Path(),
) -> None:
    """Plant one-line bugs in the adapters, in memory, and list those that the replays miss.

    Example: sluiceway-recorder mutate sluiceway/adapters/kubectl/pruning --all
    """
    from recorder.mutation import bugs, report  # noqa: PLC0415 - loads pytest, which the other commands don't need
    from recorder.mutation.survey import Survey  # noqa: PLC0415 - as above

    with mistakes():
        scenarios = named_files(home.resolve(), scenario or ())
        survey = Survey(
            scenarios, paths or (), exclude or (), jobs=jobs or default_concurrency(), newest=newest
        )
        if unreached:
            statements = survey.unreached()
            text, document = (
                report.unreached_lines(statements),
                report.unreached_document(statements),
            )
            typer.echo(json.dumps(document, indent=2) if form is Format.json else "\n".join(text))
            return
        possible = survey.bugs()
        if not possible:
            raise ScenarioError(
                "no bug can be planted there; code that only init and check use is left out"
            )
        chosen = possible if every_bug else bugs.sample(possible, count, seed)
        label = f"Planting {len(chosen)} of {len(possible)} possible bugs"
        with typer.progressbar(
            survey.trials(chosen), len(chosen), label, file=sys.stderr
        ) as progress:
            trials = list(progress)
    text, document = (
        report.trial_lines(trials, survey.sources.group_of),
        report.trials_document(trials),
    )
    typer.echo(json.dumps(document, indent=2) if form is Format.json else "\n".join(text))
    raise typer.Exit(1 if report.percent_caught(trials) < fail_under else 0)
