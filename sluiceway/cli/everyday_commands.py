"""Declares the commands that users type themselves. A function's docstring is its help."""

from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from sluiceway.cli.declaration import SHARED_OPTIONS, command
from sluiceway.commands.arguments import Arguments, DemoCommand, SchemaName

if TYPE_CHECKING:
    from sluiceway.commands.output import Output

# ruff: noqa: PLC0415 - each command imports its modules when it runs, to keep start-up fast


def _complete_stack_id(context: typer.Context, incomplete: str) -> list[str]:
    """Return the stack ids for shell completion, or none if the configuration is invalid."""
    from sluiceway.config.discovery import Discovered, discover

    discovered = discover(Path(context.params.get("root") or "."))
    if not isinstance(discovered, Discovered):
        return []
    return [stack.id for stack in discovered.stacks if stack.id.startswith(incomplete)]


Stack = Annotated[
    str, typer.Argument(metavar="STACK", help="A stack's id.", autocompletion=_complete_stack_id)
]
OptionalStacks = Annotated[
    list[str] | None,
    typer.Argument(
        metavar="STACK...",
        help="Ids of stacks, or globs of ids. [default: all]",
        autocompletion=_complete_stack_id,
    ),
]
DeployedStacks = Annotated[
    list[str] | None,
    typer.Argument(
        metavar="STACK...",
        help="Ids of stacks, or globs of ids.",
        autocompletion=_complete_stack_id,
    ),
]
Targets = Annotated[
    list[str] | None,
    typer.Option(metavar="NAME", help="Only the stacks of this target. Repeatable."),
]
ChangedSince = Annotated[
    str | None,
    typer.Option(metavar="REF", help="Only the stacks affected by changes since this git ref."),
]
Values = Annotated[
    bool,
    typer.Option("--values", help="Show all values that are not secret. This changes no hash."),
]
Parallel = Annotated[
    int, typer.Option(min=1, metavar="N", help="How many independent stacks to deploy at once.")
]
ExitCode = Annotated[
    bool,
    typer.Option(
        "--exit-code", help="Exit with 3 if there is something to deploy and nothing failed."
    ),
]


@command(
    "sluiceway init",
    "sluiceway init --action acme/sluiceway@v1 --force",
    without=["repository", "format", "output", "no_summary", "concurrency", "replay"],
)
def init(
    args: Arguments,
    output: "Output",
    *,
    force: Annotated[bool, typer.Option("--force", help="Overwrite existing files.")] = False,
    action: Annotated[
        str | None,
        typer.Option(
            metavar="OWNER/NAME@REF",
            help="The repository and ref of Sluiceway's GitHub action.",
        ),
    ] = None,
) -> int:
    """Write a workflow and a first sluiceway.yaml.

    It proposes stacks from the files in the repo, and commits nothing.
    """
    from sluiceway.commands.init import command as init

    return init.run(args, output, force=force, action=action)


@command(
    "sluiceway check",
    "sluiceway check --format json | jq -r '.problems[].problem'",
    without=["no_summary"],
)
def check(args: Arguments, output: "Output") -> int:
    """Validate sluiceway.yaml and the files of all stacks.

    It also checks workflows that run Sluiceway, but does not read manifests. It needs no tool or
    cluster.
    """
    from sluiceway.commands import check

    return check.run(args, output)


@command(
    "sluiceway stacks",
    "sluiceway stacks --format json | jq -r '.stacks[].stack'",
    without=["no_summary"],
)
def stacks(args: Arguments, output: "Output") -> int:
    """List the stacks with their tools and options.

    This includes stacks that are found without an entry. It needs no tool or cluster.
    """
    from sluiceway.commands import stacks

    return stacks.run(args, output)


@command(
    "sluiceway preview",
    "sluiceway preview web --values",
    "sluiceway preview 'charts/*' --target prod --changed-since origin/main",
    "sluiceway preview --output html=preview.html --output junit=preview.xml",
    "sluiceway preview --exit-code --quiet",
)
def preview(  # noqa: PLR0913 - each parameter is an option
    args: Arguments,
    output: "Output",
    stacks: OptionalStacks = None,
    *,
    target: Targets = None,
    changed_since: ChangedSince = None,
    values: Values = False,
    exit_code: ExitCode = False,
) -> int:
    """Show what a deploy would change now.

    Each stack with changes gets a hash. Pass it to deploy to approve exactly those changes.
    """
    from sluiceway.commands import preview
    from sluiceway.commands.selection import Filters

    args = replace(args, values=values)
    filters = Filters(tuple(target or ()), changed_since)
    return preview.run(
        args, output, stacks or [], drift=False, exit_code=exit_code, filters=filters
    )


@command("sluiceway drift", "sluiceway drift web --format json | jq '.stacks[].drift'")
def drift(  # noqa: PLR0913 - each parameter is an option
    args: Arguments,
    output: "Output",
    stacks: OptionalStacks = None,
    *,
    target: Targets = None,
    changed_since: ChangedSince = None,
    values: Values = False,
    exit_code: ExitCode = False,
) -> int:
    """Show what changed outside the code, and who did it.

    The preview is included, and one hash covers both. Deploy that hash with --repair-drift.
    """
    from sluiceway.commands import preview
    from sluiceway.commands.selection import Filters

    args = replace(args, values=values)
    filters = Filters(tuple(target or ()), changed_since)
    return preview.run(args, output, stacks or [], drift=True, exit_code=exit_code, filters=filters)


@command(
    "sluiceway diff web",
    "KUBECTL_EXTERNAL_DIFF='diff -u' sluiceway diff web | less",
    without=["format", "output", "no_summary", "concurrency"],
)
def diff(args: Arguments, output: "Output", stack: Stack) -> int:
    """Show the tool's own diff of one stack.

    Unlike Sluiceway's reports, it shows values in clear text.
    """
    from sluiceway.commands import diff

    return diff.run(args, output, stack)


@command(
    "sluiceway deploy web",
    "sluiceway deploy web --hash 0123456789abcdef",
    "sluiceway deploy net web --hash net=$NET_HASH --hash web=$WEB_HASH",
    "sluiceway deploy --all --target staging",
    "sluiceway deploy --approved preview.json --parallel 4",
    "sluiceway deploy --auto",
    without=["concurrency"],
)
def deploy(  # noqa: PLR0913 - each parameter is an option
    args: Arguments,
    output: "Output",
    stacks: DeployedStacks = None,
    *,
    all_stacks: Annotated[bool, typer.Option("--all", help="Deploy all stacks.")] = False,
    target: Targets = None,
    changed_since: ChangedSince = None,
    hash: Annotated[  # noqa: A002 - the option's name
        list[str] | None,
        typer.Option(
            metavar="[ID=]HASH",
            help="The approved hash, one per stack. Without it, a terminal prompts you.",
        ),
    ] = None,
    approved: Annotated[
        Path | None,
        typer.Option(
            metavar="FILE", help="Take stacks and hashes from a JSON report of preview or drift."
        ),
    ] = None,
    auto: Annotated[
        bool, typer.Option("--auto", help="Deploy what autoDeploy allows, and list the rest.")
    ] = False,
    parallel: Parallel = 1,
    values: Values = False,
    repair_drift: Annotated[
        bool,
        typer.Option("--repair-drift", help="Also repair drift. Use the hash that `drift` showed."),
    ] = False,
    timeout: Annotated[
        float | None,
        typer.Option(min=0.01, metavar="MINUTES", help="Time limit of each stack's deploy."),
    ] = None,
    wait: Annotated[
        bool | None,
        typer.Option(
            "--wait/--no-wait",
            help="Whether to wait until the workloads run. Overrides the stack's options.",
        ),
    ] = None,
) -> int:
    """Deploy exactly what was approved.

    Each stack is previewed again, and deployed only if its hash is the approved one.
    """
    from sluiceway.commands import deploy
    from sluiceway.commands.selection import Filters

    request = deploy.Request(
        names=tuple(stacks or ()),
        hashes=tuple(hash or ()),
        repair_drift=repair_drift,
        minutes=timeout,
        wait=wait,
        all_stacks=all_stacks,
        filters=Filters(tuple(target or ()), changed_since),
        approved_report=approved,
        by_rule=auto,
        parallel=parallel,
    )
    return deploy.run(replace(args, values=values), output, request)


@command(
    "sluiceway schema > sluiceway.schema.json",
    "sluiceway schema output",
    "sluiceway schema result",
    without=list(SHARED_OPTIONS),
)
def schema(
    _args: Arguments,
    output: "Output",
    which: Annotated[
        SchemaName,
        typer.Argument(
            metavar="|".join(SchemaName),
            help="The schema of sluiceway.yaml, of --format json, or of a --result file.",
        ),
    ] = SchemaName.CONFIG,
) -> int:
    """Print the JSON Schema of sluiceway.yaml or of the output."""
    from sluiceway.commands import schema

    return schema.run(output, which)


@command(
    "sluiceway demo",
    "sluiceway demo drift",
    without=["root", "repository", "format", "output", "no_summary", "concurrency", "replay"],
)
def demo(
    args: Arguments,
    output: "Output",
    act: Annotated[
        DemoCommand | None,
        typer.Argument(
            metavar="COMMAND", help="Show only one command: preview, drift, diff or deploy."
        ),
    ] = None,
) -> int:
    """Take a tour of an example, without tools or a cluster.

    It runs the real code on recordings of the real tools, and changes nothing.
    """
    from sluiceway.commands import demo

    return demo.run(args, output, act)
