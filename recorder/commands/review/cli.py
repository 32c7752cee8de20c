"""The command ``review`` of the recorder's command line."""

from pathlib import Path
from typing import Annotated

import typer

from recorder.commands.review.git import ReviewError
from recorder.commands.scenarios import Home
from sluiceway.model.text import make_visible
from sluiceway.processes.signals import Interrupted

Accept = Annotated[
    list[str] | None,
    typer.Option(metavar="ID", help="Accept this change, or 'all'. May be repeated."),
]
Reject = Annotated[
    list[str] | None,
    typer.Option(metavar="ID", help="Reject this change, or 'all'. May be repeated."),
]


def review(
    listing: Annotated[
        bool, typer.Option("--list", help="Only show the changes. Exits 1 if there are any.")
    ] = False,
    accept: Accept = None,
    reject: Reject = None,
    full: Annotated[bool, typer.Option("--full", help="Cut no long list, text or line.")] = False,
    home: Home = Path(),
) -> None:
    """Go through what differs between the recordings and git's index, equal changes once.

    Accepting stages recordings with their new snapshots. Rejecting puts both back.

    Example: sluiceway-recorder review --reject 3f2a91c0 --accept all
    """
    accept, reject = accept or [], reject or []
    if listing and (accept or reject):
        raise typer.BadParameter("--list decides nothing: give it without --accept and --reject")
    if both := set(accept) & set(reject):
        raise typer.BadParameter(f"{make_visible(min(both))} is both accepted and rejected")
    try:
        # the other commands need none of it
        from recorder.commands.review import dialogue  # noqa: PLC0415

        code = dialogue.run(home, accept, reject, listing=listing, full=full)
    except Interrupted as interrupted:
        raise typer.Exit(interrupted.exit_code) from None
    except BrokenPipeError:
        raise  # typer ends quietly
    except (ReviewError, OSError, ModuleNotFoundError) as error:
        advice = (
            ": pip install 'sluiceway[recorder]'" if isinstance(error, ModuleNotFoundError) else ""
        )
        typer.echo(f"recorder: {make_visible(str(error))}{advice}", err=True)
        raise typer.Exit(2) from None
    raise typer.Exit(code)
