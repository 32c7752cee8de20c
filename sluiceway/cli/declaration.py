"""The typer app, and the ``command`` decorator that adds a command to it.

typer reads a command's options from the signature of its function. To avoid repeating the shared
options in every signature, the decorator appends them, and passes their values as ``Arguments``.
"""

import inspect
import os
import sys
from collections.abc import Callable, Sequence
from enum import StrEnum
from functools import wraps
from pathlib import Path
from typing import Annotated, Any, Final

import typer
from typer.core import TyperCommand, TyperGroup

from sluiceway import __version__
from sluiceway.commands.arguments import Arguments, Format


class Section(StrEnum):
    """The headings under which ``--help`` lists the commands."""

    EVERYDAY = "Everyday commands"
    GITHUB = "Commands for GitHub Actions jobs"


class _SectionedGroup(TyperGroup):
    """Lists the commands by section. typer does that only with rich, which is slow to import."""

    def format_commands(self, ctx: Any, formatter: Any) -> None:  # noqa: ARG002 - an override
        name_width = max(map(len, self.commands))
        for section in Section:
            rows = [
                (name.ljust(name_width), command.get_short_help_str())
                for name, command in self.commands.items()
                if isinstance(command, _Command) and command.rich_help_panel == section
            ]
            with formatter.section(section):
                formatter.write_dl(rows)


class _Command(TyperCommand):
    def collect_usage_pieces(self, ctx: Any) -> list[str]:
        """Drop the braces that typer puts around required arguments. They look like a choice."""
        return [piece.strip("{}") for piece in super().collect_usage_pieces(ctx)]

    def get_short_help_str(self, limit: int = 0) -> str:  # noqa: ARG002 - see the docstring
        """Return the whole first sentence, so that a narrow terminal wraps it."""
        return super().get_short_help_str(sys.maxsize)


app = typer.Typer(
    cls=_SectionedGroup,
    help="Preview kubectl, Helm, OpenTofu, Terraform, Terragrunt and Pulumi stacks, find drift, "
    "and deploy what was approved.",
    epilog="Run `sluiceway COMMAND --help` for a command's options and examples.",
    rich_markup_mode=None,
    pretty_exceptions_enable=False,
    no_args_is_help=True,
    context_settings={"help_option_names": ["--help", "-h"]},
)


@app.callback()
def _top_level_options(
    *,
    version: Annotated[
        bool, typer.Option("--version", is_eager=True, help="Show the version and exit.")
    ] = False,
) -> None:
    if version:
        typer.echo(f"sluiceway {__version__}")
        raise typer.Exit


def _shared_options(  # noqa: PLR0913 - each parameter is an option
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
    format: Annotated[  # noqa: A002 - the option's name
        Format, typer.Option(help="The format of the report on stdout.")
    ] = Format.TEXT,
    output: Annotated[
        list[str] | None,
        typer.Option(metavar="FORMAT=FILE", help="Also write the report to a file. Repeatable."),
    ] = None,
    no_summary: Annotated[
        bool, typer.Option("--no-summary", help="Don't write a step summary in GitHub Actions.")
    ] = False,
    concurrency: Annotated[
        int | None,
        typer.Option(
            min=1,
            metavar="N",
            help="How many stacks to preview at once. [default: by cores and memory]",
        ),
    ] = None,
    replay: Annotated[
        str | None,
        typer.Option(metavar="FILE[:STEP]", help="Replay a recording instead of running tools."),
    ] = None,
    quiet: Annotated[
        bool, typer.Option("--quiet", "-q", help="Don't print progress or warnings.")
    ] = False,
    verbose: Annotated[
        bool, typer.Option("--verbose", "-v", help="Print a stack trace for unexpected errors.")
    ] = False,
    no_color: Annotated[
        bool, typer.Option("--no-color", help="Turn off colours. The same as NO_COLOR=1.")
    ] = False,
) -> None:
    """Declare the shared options, which are fields of ``Arguments``. This is never called."""


SHARED_OPTIONS: Final = inspect.signature(_shared_options).parameters


def command(
    *examples: str, section: Section = Section.EVERYDAY, without: Sequence[str] = ()
) -> Callable[[Callable[..., int]], Callable[..., None]]:
    """Register a function as a command, with ``examples`` in its help.

    The function takes ``Arguments``, an ``Output`` and its own options, and returns the exit code.
    ``without`` names the shared options that don't apply to it.
    """

    def register(function: Callable[..., int]) -> Callable[..., None]:
        _args, _output, *own_options = inspect.signature(function).parameters.values()
        shared = {name: option for name, option in SHARED_OPTIONS.items() if name not in without}

        @wraps(function)
        def callback(**values: Any) -> None:
            from sluiceway.commands.errors import run_command  # noqa: PLC0415 - not for `--help`

            shared_values = {name: values.pop(name) for name in shared}
            args = Arguments(**shared_values, environ=os.environ)
            raise typer.Exit(run_command(args, lambda output: function(args, output, **values)))

        parameters = [*own_options, *shared.values()]
        callback.__signature__ = inspect.Signature(parameters)  # type: ignore[attr-defined]
        callback.__annotations__ = {option.name: option.annotation for option in parameters}

        add_to_app = app.command(
            name=function.__name__.replace("_", "-"),
            help=_format_help(function, examples),
            cls=_Command,
            rich_help_panel=section,
        )
        return add_to_app(callback)

    return register


def _format_help(function: Callable[..., int], examples: Sequence[str]) -> str:
    # A line with only a backspace character keeps typer from wrapping the paragraph.
    lines = [inspect.getdoc(function) or "", "", "\b", "Examples:"]
    lines += [f"  {example}" for example in examples]
    return "\n".join(lines)
