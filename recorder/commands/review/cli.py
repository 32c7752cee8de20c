"""The options of the ``review`` command, and how its errors become exit codes."""

from pathlib import Path
from typing import Annotated, NoReturn

import typer

from recorder.commands.review.git import ReviewError
from recorder.commands.scenarios import Home
from sluiceway.model.text import make_visible
from sluiceway.processes.signals import Interrupted

ListOnly = Annotated[
    bool, typer.Option("--list", help="Only show the changes. Exits 1 if there are any.")
]
Accept = Annotated[
    list[str] | None,
    typer.Option(metavar="ID", help="Accept this change, or 'all'. May be repeated."),
]
Reject = Annotated[
    list[str] | None,
    typer.Option(metavar="ID", help="Reject this change, or 'all'. May be repeated."),
]
Full = Annotated[bool, typer.Option("--full", help="Don't shorten long lists and lines.")]


def review(
    list_only: ListOnly = False,
    accept: Accept = None,
    reject: Reject = None,
    full: Full = False,
    home: Home = Path(),
) -> None:
    """Review how the recordings differ from git's index, showing equal changes once.

    Accepting stages recordings with their new snapshots. Rejecting restores both.

    Example: sluiceway-recorder review --reject 3f2a91c0 --accept all
    """
    accept = accept or []
    reject = reject or []
    if list_only and (accept or reject):
        raise typer.BadParameter("--list can't be combined with --accept or --reject")
    conflicting_ids = set(accept) & set(reject)
    if conflicting_ids:
        change_id = make_visible(min(conflicting_ids))
        raise typer.BadParameter(f"{change_id} is both accepted and rejected")

    try:
        # The import is local so that the other commands start without it.
        from recorder.commands.review import dialogue  # noqa: PLC0415

        exit_code = dialogue.run(home, accept=accept, reject=reject, list_only=list_only, full=full)
    except Interrupted as interrupted:
        raise typer.Exit(interrupted.exit_code) from None
    except BrokenPipeError:
        # typer handles this one by exiting quietly.
        raise
    except ModuleNotFoundError as error:
        _fail(f"{error}: pip install 'sluiceway[recorder]'")
    except (ReviewError, OSError) as error:
        _fail(str(error))
    raise typer.Exit(exit_code)


def _fail(message: str) -> NoReturn:
    typer.echo(f"recorder: {make_visible(message)}", err=True)
    raise typer.Exit(2) from None
