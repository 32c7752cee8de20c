"""The ``mutate`` command, which reports the bugs that the replays would miss."""

import json
import sys
from collections.abc import Iterable
from pathlib import Path
from typing import Annotated

import typer

from recorder.commands.scenarios import Format, Home, exit_on_usage_error
from recorder.commands.selection import find_scenario_files
from recorder.yaml_lines import ScenarioError
from sluiceway.processes.capacity import count_usable_cores


def mutate(  # noqa: PLR0913 - options of the command line
    paths: Annotated[
        list[str] | None,
        typer.Argument(
            help="Python files or directories, or lines as FILE:10-20. Default: the adapters."
        ),
    ] = None,
    *,
    count: Annotated[int, typer.Option(min=1, help="How many bugs to plant.")] = 100,
    seed: Annotated[int, typer.Option(help="The seed of the random sample.")] = 0,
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
    output_format: Annotated[
        Format, typer.Option("--format", help="The format of the output.")
    ] = Format.text,
    home: Home = Path(),
) -> None:
    """Plant one-line bugs in the adapters, in memory, and list those that the replays miss.

    Example: sluiceway-recorder mutate sluiceway/adapters/kubectl/pruning --all
    """
    # These imports load pytest, which the other commands don't need.
    from recorder.mutation import bugs, report  # noqa: PLC0415
    from recorder.mutation.survey import Survey  # noqa: PLC0415

    with exit_on_usage_error():
        scenario_files = find_scenario_files(home.resolve(), scenario or ())
        jobs = jobs or min(count_usable_cores(), 8)
        survey = Survey(scenario_files, paths or (), exclude or (), jobs=jobs, newest=newest)
        if unreached:
            statements = survey.find_unreached()
            document = report.unreached_to_json(statements)
            _print_report(output_format, report.format_unreached(statements), document)
            return

        all_bugs = survey.list_bugs()
        if not all_bugs:
            raise ScenarioError(
                "no bug can be planted there; code that only init and check use is left out"
            )
        chosen_bugs = all_bugs if every_bug else bugs.sample(all_bugs, count, seed)
        label = f"Planting {len(chosen_bugs)} of {len(all_bugs)} possible bugs"
        results = survey.run_trials(chosen_bugs)
        with typer.progressbar(results, len(chosen_bugs), label, file=sys.stderr) as progress:
            trials = list(progress)

    lines = report.format_trials(trials, survey.sources.group_name)
    _print_report(output_format, lines, report.trials_to_json(trials))
    raise typer.Exit(1 if report.percent_caught(trials) < fail_under else 0)


def _print_report(output_format: Format, lines: Iterable[str], document: object) -> None:
    if output_format is Format.json:
        typer.echo(json.dumps(document, indent=2))
    else:
        typer.echo("\n".join(lines))
