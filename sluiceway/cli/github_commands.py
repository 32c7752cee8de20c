"""Declares the commands that run in GitHub Actions jobs. A function's docstring is its help."""

from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Final

import typer

from sluiceway.cli.declaration import command
from sluiceway.commands.arguments import Arguments

if TYPE_CHECKING:
    from sluiceway.commands.output import Output

# ruff: noqa: PLC0415 - each command imports its modules when it runs, to keep start-up fast

ResultFile = Annotated[
    Path | None,
    typer.Option(
        metavar="FILE", help="Write the result to a JSON file (`sluiceway schema result`)."
    ),
]
Drift = Annotated[
    bool | None,
    typer.Option("--drift/--no-drift", help="Whether to check for drift. [default: drift.enabled]"),
]
_STACK_OPTIONS: Final = ("format", "output", "no_summary", "replay", "concurrency")
"""The shared options that only apply to commands which run tools and report rows."""


@command(
    "sluiceway scan",
    "sluiceway scan --shard 1/5 --rows rows-1.json",
    "sluiceway scan --merge rows-1.json --merge rows-2.json",
    without=["replay"],
)
def scan(  # noqa: PLR0913 - each parameter is an option
    args: Arguments,
    output: "Output",
    *,
    drift: Drift = None,
    shard: Annotated[
        str | None,
        typer.Option(
            metavar="I/N", help="Preview part I of N without writing the issue. Needs --rows."
        ),
    ] = None,
    rows: Annotated[
        Path | None, typer.Option(metavar="FILE", help="The file to write a shard's rows to.")
    ] = None,
    merge: Annotated[
        list[str] | None,
        typer.Option(metavar="FILE", help="Write the issue from the rows of a shard. Repeatable."),
    ] = None,
    result: ResultFile = None,
) -> int:
    """Preview the stacks and write the dashboard issue.

    After a push, only the stacks that it affects are previewed.
    """
    from sluiceway.dashboard import entry

    invocation = entry.Invocation(
        "scan", result, drift=drift, shard=shard, rows=rows, merge=merge or ()
    )
    return invocation.run(args, output)


@command("sluiceway resolve --result result.json", without=_STACK_OPTIONS)
def resolve(args: Arguments, output: "Output", *, result: ResultFile = None) -> int:
    """Open a deployment record for each tick of the dashboard.

    Ticks by people who may not deploy are cleared, with a comment. The output `matrix` is for apply jobs.
    """
    from sluiceway.dashboard import entry

    return entry.Invocation("resolve", result).run(args, output)


@command("sluiceway apply --deployment-id 123456", without=["replay", "concurrency"])
def apply(
    args: Arguments,
    output: "Output",
    *,
    deployment_id: Annotated[int, typer.Option(min=1, metavar="N", help="The deployment record.")],
    result: ResultFile = None,
) -> int:
    """Deploy one deployment record, exactly as it was ticked.

    The stack is previewed again, and deployed only if its hash is the ticked one.
    """
    from sluiceway.dashboard import entry

    return entry.Invocation("apply", result, deployment=deployment_id).run(args, output)


@command("sluiceway settle", without=_STACK_OPTIONS)
def settle(args: Arguments, output: "Output", *, result: ResultFile = None) -> int:
    """Close the records of dead runs, and start stacks that were waiting.

    The output `matrix` is for the apply jobs.
    """
    from sluiceway.dashboard import entry

    return entry.Invocation("settle", result).run(args, output)


@command("sluiceway auto", without=["replay"])
def auto(args: Arguments, output: "Output", *, result: ResultFile = None) -> int:
    """Scan, deploy or check, depending on the GitHub event.

    This is the action's default command.
    """
    from sluiceway.dashboard import entry

    return entry.Invocation("auto", result).run(args, output)


@command(
    "sluiceway pr-preview --tool kubectl --tool helm --rows rows.json",
    "sluiceway pr-preview --tool helm --skip 'prod/**' --rows rows.json",
    without=["replay", "format", "output"],
)
def pr_preview(  # noqa: PLR0913 - each parameter is an option
    args: Arguments,
    output: "Output",
    *,
    rows: Annotated[
        Path, typer.Option(metavar="FILE", help="The file to write the rows to, for pr-comment.")
    ],
    tool: Annotated[
        list[str] | None,
        typer.Option(
            metavar="NAME", help="Preview this tool's stacks; others are named. Repeatable."
        ),
    ] = None,
    skip: Annotated[
        list[str] | None,
        typer.Option(metavar="GLOB", help="Only name the stacks with such an id. Repeatable."),
    ] = None,
    result: ResultFile = None,
) -> int:
    """Preview what merging a pull request would deploy.

    It runs what the branch holds: give the job credentials that can't write. Needs git, and no token.
    """
    from sluiceway.dashboard import entry

    invocation = entry.Invocation(
        "pr-preview", result, rows=rows, tools=tool or (), skip=skip or ()
    )
    return invocation.run(args, output)


@command("sluiceway pr-comment --rows rows.json", without=_STACK_OPTIONS)
def pr_comment(
    args: Arguments,
    output: "Output",
    *,
    rows: Annotated[Path, typer.Option(metavar="FILE", help="The file that pr-preview wrote.")],
    result: ResultFile = None,
) -> int:
    """Keep a pull request's one comment, from the rows of pr-preview.

    The comment goes when there is nothing to say. Needs no checkout, tool or cluster.
    """
    from sluiceway.dashboard import entry

    return entry.Invocation("pr-comment", result, rows=rows).run(args, output)


@command(
    "sluiceway check-github",
    "sluiceway check-github --wait 5",
    without=_STACK_OPTIONS,
)
def check_github(
    args: Arguments,
    output: "Output",
    *,
    wait: Annotated[
        int,
        typer.Option(
            min=0, max=60, metavar="MINUTES", help="How long to wait for a person's click on a box."
        ),
    ] = 0,
    result: ResultFile = None,
) -> int:
    """Try, in a job, what the dashboard assumes of GitHub.

    It writes an issue and closes it, and a deployment and deletes it. Needs no checkout, tool or cluster.
    """
    from sluiceway.dashboard import entry

    return entry.Invocation("check-github", result, wait=wait).run(args, output)
