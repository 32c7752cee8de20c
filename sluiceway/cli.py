"""The command line: reads arguments, calls one command, returns its exit code. No logic.

A command's modules are imported when it is called: what a command doesn't use, it doesn't pay for.
"""

import errno
import os
import sys
from collections.abc import Callable, Sequence
from copy import copy
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Final

import typer

from sluiceway import __version__
from sluiceway.commands.arguments import Arguments, DemoCommand, Exit, SchemaName
from sluiceway.commands.declaration import SHARED, app, command

if TYPE_CHECKING:
    from sluiceway.commands.output import Output

# ruff: noqa: PLC0415 - see above


def _stack_ids(context: typer.Context, incomplete: str) -> list[str]:
    """Return the ids that a shell may complete ``incomplete`` to; none where sluiceway.yaml has a problem."""
    from sluiceway.config.discovery import Discovered, discover

    found = discover(Path(context.params.get("root") or "."))
    stacks = found.stacks if isinstance(found, Discovered) else ()
    return [stack.id for stack in stacks if stack.id.startswith(incomplete)]


Stack = Annotated[
    str, typer.Argument(metavar="STACK", help="A stack's id.", autocompletion=_stack_ids)
]
Stacks = Annotated[
    list[str] | None,
    typer.Argument(
        metavar="STACK...", help="Ids of stacks. [default: all]", autocompletion=_stack_ids
    ),
]
SomeStacks = Annotated[
    list[str], typer.Argument(metavar="STACK...", help="Ids of stacks.", autocompletion=_stack_ids)
]
ExitCode = Annotated[
    bool,
    typer.Option(
        "--exit-code", help="Exit with 3 when there is something to deploy and nothing failed."
    ),
]


@app.callback()
def _main(
    *,
    version: Annotated[
        bool, typer.Option("--version", is_eager=True, help="Show the version and exit.")
    ] = False,
) -> None:
    if version:
        typer.echo(f"sluiceway {__version__}")
        raise typer.Exit


@command(
    "sluiceway check",
    "sluiceway check --format json | jq -r '.problems[].problem'",
    without=["no_summary"],
)
def check(args: Arguments, output: "Output") -> int:
    """Validate sluiceway.yaml and the files of all stacks.

    It also checks workflows that run Sluiceway, but does not read manifests. Needs no tool or cluster.
    """
    from sluiceway.commands import check

    return check.run(args, output)


@command(
    "sluiceway stacks",
    "sluiceway stacks --format json | jq -r '.stacks[].stack'",
    without=["no_summary"],
)
def stacks(args: Arguments, output: "Output") -> int:
    """Show the stacks, declared and found, with their tools and options.

    Needs no tool or cluster.
    """
    from sluiceway.commands import stacks

    return stacks.run(args, output)


@command(
    "sluiceway preview",
    "sluiceway preview web --format json",
    "sluiceway preview --output html=preview.html --output junit=preview.xml",
    "sluiceway preview --exit-code --quiet",
)
def preview(
    args: Arguments, output: "Output", stacks: Stacks = None, *, exit_code: ExitCode = False
) -> int:
    """Show what a deploy would change now.

    Each stack with changes gets a hash. Pass it to deploy to approve exactly those changes.
    """
    from sluiceway.commands import preview

    return preview.run(args, output, stacks or [], drift=False, exit_code=exit_code)


@command("sluiceway drift", "sluiceway drift web --format json | jq '.stacks[].drift'")
def drift(
    args: Arguments, output: "Output", stacks: Stacks = None, *, exit_code: ExitCode = False
) -> int:
    """Show what changed outside the code, and who did it.

    The preview is included, and one hash covers both. Deploy that hash with --repair-drift.
    """
    from sluiceway.commands import preview

    return preview.run(args, output, stacks or [], drift=True, exit_code=exit_code)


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
    "sluiceway deploy net web --hash net=0123456789abcdef --hash web=fedcba9876543210",
    without=["concurrency"],
)
def deploy(  # noqa: PLR0913 - each an option of the command line
    args: Arguments,
    output: "Output",
    stacks: SomeStacks,
    *,
    hash: Annotated[  # noqa: A002 - the option's name
        list[str] | None,
        typer.Option(
            metavar="[ID=]HASH",
            help="The approved hash, one per stack. Without it, you are asked on a terminal.",
        ),
    ] = None,
    repair_drift: Annotated[
        bool,
        typer.Option(
            "--repair-drift", help="Also repair drift, with the hash that `drift` showed."
        ),
    ] = False,
    timeout: Annotated[
        float | None,
        typer.Option(min=0.01, metavar="MINUTES", help="Time limit of each stack's deploy."),
    ] = None,
    wait: Annotated[
        bool | None,
        typer.Option(
            "--wait/--no-wait",
            help="Wait until the workloads run, or don't, whatever the stack's options say.",
        ),
    ] = None,
) -> int:
    """Deploy exactly what was approved.

    Each stack is previewed again, and deployed only if its hash is the approved one.
    """
    from sluiceway.commands import deploy

    request = deploy.Request(tuple(stacks), tuple(hash or ()), repair_drift, timeout, wait)
    return deploy.run(args, output, request)


@command(
    "sluiceway schema > sluiceway.schema.json",
    "sluiceway schema output",
    "sluiceway schema result",
    without=list(SHARED),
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
            metavar="COMMAND", help="Only this command: preview, drift, diff or deploy."
        ),
    ] = None,
) -> int:
    """Take a tour of an example, without tools or a cluster.

    It runs the real code on recordings of the real tools, and changes nothing.
    """
    from sluiceway.commands import demo

    return demo.run(args, output, act)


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
_QUIET_END: Final = ("format", "output", "no_summary", "replay")


@command(
    "sluiceway scan",
    "sluiceway scan --shard 1/5 --rows rows-1.json",
    "sluiceway scan --merge rows-1.json --merge rows-2.json",
    without=["replay"],
)
def scan(  # noqa: PLR0913 - each an option of the command line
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

    return entry.Invocation(
        "scan", result, drift=drift, shard=shard, rows=rows, merge=merge or ()
    ).run(args, output)


@command("sluiceway resolve --result result.json", without=[*_QUIET_END, "concurrency"])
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


@command("sluiceway settle", without=[*_QUIET_END, "concurrency"])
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
def pr_preview(  # noqa: PLR0913 - each an option of the command line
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

    return entry.Invocation("pr-preview", result, rows=rows, tools=tool or (), skip=skip or ()).run(
        args, output
    )


@command("sluiceway pr-comment --rows rows.json", without=[*_QUIET_END, "concurrency"])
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
    without=[*_QUIET_END, "concurrency"],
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
            help="The repository that holds Sluiceway's action.yml, and its ref.",
        ),
    ] = None,
) -> int:
    """Write a workflow and a first sluiceway.yaml.

    It proposes stacks from the files in the repo, and commits nothing.
    """
    from sluiceway.commands.init import command as init

    return init.run(args, output, force=force, action=action)


def run(arguments: Sequence[str]) -> int:
    """Do what ``arguments`` say and return the exit code. No exception but ``KeyboardInterrupt`` leaves it."""
    _open_closed_streams()
    try:
        _program(arguments[0] if arguments else "")(args=list(arguments), prog_name="sluiceway")
    except SystemExit as ended:
        return _flushed(ended.code if isinstance(ended.code, int) else Exit.DONE)
    except OSError as error:
        return _lost(error)
    except Exception as error:  # noqa: BLE001 - in typer or in a completion: a command has caught its own
        from sluiceway.commands.errors import bug_report

        sys.stderr.write(
            bug_report(error, verbose="--verbose" in arguments or "-v" in arguments) + "\n"
        )
        return Exit.FAILED
    except BaseException as ended:
        from sluiceway.processes.signals import Interrupted

        if not isinstance(ended, Interrupted):
            raise
        sys.stderr.write(f"sluiceway: {ended}\n")
        return _flushed(ended.exit_code)
    return Exit.DONE


@cache
def _program(first: str) -> Callable[..., object]:
    """Return the parser of the command that the ``first`` word names, else of all: each takes a millisecond or two."""
    chosen = copy(app)
    chosen.registered_commands = [
        each
        for each in app.registered_commands
        if each.callback and each.callback.__name__ == first
    ] or app.registered_commands
    return typer.main.get_command(chosen)


def _open_closed_streams() -> None:
    """Give the program streams where it was started with closed ones: Python has None there."""
    for name in ("stdin", "stdout", "stderr"):
        if getattr(sys, name) is None:
            # open for good
            setattr(
                sys,
                name,
                Path(os.devnull).open("r" if name == "stdin" else "w", encoding="utf-8"),  # noqa: SIM115
            )


def _flushed(code: int) -> int:
    try:
        sys.stdout.flush()
    except OSError as error:
        return code or _lost(error)
    return code


def _lost(error: OSError) -> int:
    # else Python complains at its end of what stdout still holds
    with Path(os.devnull).open("wb") as nowhere:
        os.dup2(nowhere.fileno(), sys.stdout.fileno())
    if error.errno != errno.EPIPE:
        sys.stderr.write(
            f"sluiceway: stdout can't be written: {os.strerror(error.errno or errno.EIO)}\n"
        )
    return Exit.FAILED
