"""Declares the commands that run in GitHub Actions jobs. A function's docstring is its help."""

from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Final

import typer

from sluiceway.cli.declaration import Section, command
from sluiceway.cli.everyday_commands import Parallel
from sluiceway.commands.arguments import Arguments

if TYPE_CHECKING:
    from sluiceway.commands.output import Output

# ruff: noqa: PLC0415 - each command imports its modules when it runs, to keep start-up fast

_github_command = partial(command, section=Section.GITHUB)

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


@_github_command(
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
            metavar="I/N", help="Preview shard I of N, and don't write the issue. Needs --rows."
        ),
    ] = None,
    rows: Annotated[
        Path | None, typer.Option(metavar="FILE", help="The file to write a shard's rows to.")
    ] = None,
    merge: Annotated[
        list[str] | None,
        typer.Option(
            metavar="FILE", help="Write the issue from a shard's --rows file. Repeatable."
        ),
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


@_github_command("sluiceway resolve --result result.json", without=_STACK_OPTIONS)
def resolve(args: Arguments, output: "Output", *, result: ResultFile = None) -> int:
    """Create a deployment record for each ticked stack.

    Ticks by users who may not deploy are cleared, with a comment. After a push, the rows that
    autoDeploy allows get a record too. The output `matrix` lists the records for the apply jobs.
    """
    from sluiceway.dashboard import entry

    return entry.Invocation("resolve", result).run(args, output)


@_github_command("sluiceway apply --deployment-id 123456", without=["replay", "concurrency"])
def apply(
    args: Arguments,
    output: "Output",
    *,
    deployment_id: Annotated[
        int, typer.Option(min=1, metavar="N", help="The id of the deployment record.")
    ],
    result: ResultFile = None,
) -> int:
    """Deploy the stack of one record, exactly as it was approved.

    The stack is previewed again, and deployed only if its hash is the approved one.
    """
    from sluiceway.dashboard import entry

    return entry.Invocation("apply", result, deployment=deployment_id).run(args, output)


@_github_command("sluiceway settle", without=_STACK_OPTIONS)
def settle(args: Arguments, output: "Output", *, result: ResultFile = None) -> int:
    """Close abandoned records, and start waiting stacks.

    A record is abandoned if its run ended without a result. The output `matrix` lists the records
    for the apply jobs.
    """
    from sluiceway.dashboard import entry

    return entry.Invocation("settle", result).run(args, output)


@_github_command("sluiceway auto", "sluiceway auto --parallel 4", without=["replay"])
def auto(
    args: Arguments, output: "Output", *, parallel: Parallel = 1, result: ResultFile = None
) -> int:
    """Scan, deploy or check, depending on the GitHub event.

    This is the action's default command.
    """
    from sluiceway.dashboard import entry

    return entry.Invocation("auto", result, parallel=parallel).run(args, output)


@_github_command(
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
            metavar="NAME", help="Preview this tool's stacks, and only list the others. Repeatable."
        ),
    ] = None,
    skip: Annotated[
        list[str] | None,
        typer.Option(metavar="GLOB", help="List matching stacks without a preview. Repeatable."),
    ] = None,
    values: Annotated[
        bool,
        typer.Option("--values", help="Show values in the run's summary. Only in a private repo."),
    ] = False,
    result: ResultFile = None,
) -> int:
    """Preview what merging a pull request would deploy.

    The preview runs code from the branch, so give the job read-only credentials. It needs git, but
    no token.
    """
    from sluiceway.dashboard import entry

    invocation = entry.Invocation(
        "pr-preview", result, rows=rows, tools=tool or (), skip=skip or ()
    )
    return invocation.run(replace(args, values=values), output)


@_github_command("sluiceway pr-comment --rows rows.json", without=_STACK_OPTIONS)
def pr_comment(
    args: Arguments,
    output: "Output",
    *,
    rows: Annotated[Path, typer.Option(metavar="FILE", help="The file that pr-preview wrote.")],
    result: ResultFile = None,
) -> int:
    """Post the result of pr-preview on the pull request.

    It keeps one comment up to date, and deletes it if there is nothing to report. It needs no
    checkout, tool or cluster.
    """
    from sluiceway.dashboard import entry

    return entry.Invocation("pr-comment", result, rows=rows).run(args, output)


@_github_command(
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
            min=0, max=60, metavar="MINUTES", help="How long to wait for you to tick a test box."
        ),
    ] = 0,
    result: ResultFile = None,
) -> int:
    """Test that GitHub behaves as the dashboard expects.

    It creates and closes an issue, and creates and deletes a deployment. It needs no checkout, tool
    or cluster.
    """
    from sluiceway.dashboard import entry

    return entry.Invocation("check-github", result, wait=wait).run(args, output)
