"""How a function becomes a command: the program, the options that all commands share, and their help."""

import inspect
import os
import sys
from collections.abc import Callable, Sequence
from functools import wraps
from pathlib import Path
from typing import Annotated, Any, Final

import typer
from typer.core import TyperCommand

from sluiceway.commands.arguments import Arguments, Format

app = typer.Typer(
    help="Preview kubectl, Helm, OpenTofu, Terraform and Pulumi stacks, find drift, and deploy what was approved.",
    rich_markup_mode=None,
    pretty_exceptions_enable=False,
    no_args_is_help=True,
    context_settings={"help_option_names": ["--help", "-h"]},
)


def _shared_options(  # noqa: PLR0913 - only its signature is used: each parameter is an option, and a field of Arguments
    *,
    root: Annotated[
        Path | None,
        typer.Option(metavar="DIR", help="The root of the repo. [default: the current directory]"),
    ] = None,
    repository: Annotated[
        str | None,
        typer.Option(
            metavar="OWNER/NAME", help="The name of the repo. [default: $GITHUB_REPOSITORY]"
        ),
    ] = None,
    format: Annotated[  # noqa: A002
        Format, typer.Option(help="The format of the report on stdout.")
    ] = Format.TEXT,
    output: Annotated[
        list[str] | None,
        typer.Option(metavar="FORMAT=FILE", help="Also write the report to a file. Repeatable."),
    ] = None,
    no_summary: Annotated[
        bool, typer.Option("--no-summary", help="In GitHub Actions, write no step summary.")
    ] = False,
    concurrency: Annotated[
        int | None,
        typer.Option(
            min=1,
            metavar="N",
            help="Stacks to preview in parallel. [default: CPU cores, at most 8]",
        ),
    ] = None,
    replay: Annotated[
        str | None,
        typer.Option(metavar="FILE[:STEP]", help="Replay a recording instead of running tools."),
    ] = None,
    quiet: Annotated[
        bool, typer.Option("--quiet", "-q", help="Print no progress or warnings.")
    ] = False,
    verbose: Annotated[
        bool, typer.Option("--verbose", "-v", help="Print a stack trace for unexpected errors.")
    ] = False,
    no_color: Annotated[
        bool, typer.Option("--no-color", help="No colours. The same as NO_COLOR=1.")
    ] = False,
) -> None: ...


SHARED: Final = inspect.signature(_shared_options).parameters


class _Command(TyperCommand):
    def collect_usage_pieces(self, ctx: Any) -> list[str]:
        """Return what is typed; typer puts what is required into braces, which elsewhere mean a choice."""
        return [piece.strip("{}") for piece in super().collect_usage_pieces(ctx)]

    def get_short_help_str(self, limit: int = 0) -> str:  # noqa: ARG002 - a narrow terminal folds it
        """Return the first sentence, whole."""
        return super().get_short_help_str(sys.maxsize)


def command(
    *examples: str, without: Sequence[str] = ()
) -> Callable[[Callable[..., int]], Callable[..., None]]:
    """Make a function a command, which gets the shared options and stdout first, with ``examples`` in its help."""

    def made(function: Callable[..., int]) -> Callable[..., None]:
        _args, _output, *own = inspect.signature(function).parameters.values()
        shared = {name: option for name, option in SHARED.items() if name not in without}

        @wraps(function)
        def called(**given: Any) -> None:
            from sluiceway.commands.errors import run_command  # noqa: PLC0415 - `--help` needs none of it

            args = Arguments(**{name: given.pop(name) for name in shared}, environ=os.environ)
            raise typer.Exit(run_command(args, lambda output: function(args, output, **given)))

        # typer reads the options from the signature.
        parameters = [*own, *shared.values()]
        called.__signature__ = inspect.Signature(parameters)  # type: ignore[attr-defined]
        called.__annotations__ = {parameter.name: parameter.annotation for parameter in parameters}
        text = "\n\n".join(
            [inspect.getdoc(function) or "", "\b\nExamples:\n  " + "\n  ".join(examples)]
        )
        app.command(function.__name__.replace("_", "-"), help=text, cls=_Command)(called)
        return called

    return made
