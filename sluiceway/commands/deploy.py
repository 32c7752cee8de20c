"""``sluiceway deploy``: deploys what was approved, by a hash on the command line or by a yes on the terminal."""

import os
import re
import select
import sys
import termios
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace

from sluiceway.commands.arguments import Arguments, Exit, Format, UsageProblem
from sluiceway.commands.context import CommandContext, open_context
from sluiceway.commands.output import Output
from sluiceway.commands.reporting import report
from sluiceway.model.rows import Row
from sluiceway.model.text import make_visible
from sluiceway.processes import interrupted_by
from sluiceway.reports.text import row_lines
from sluiceway.reports.view import deploy_command
from sluiceway.runs.approval import REPAIR_HINT
from sluiceway.runs.deploy import (
    INTERRUPTED,
    Approved,
    Decision,
    Declined,
    DeployOptions,
    deploy_stacks,
)

DECLINED = "Nothing was deployed: the answer was no."
_HASH = re.compile(r"[0-9a-f]{16}")
_POLL_SECONDS = 0.1


@dataclass
class Approval:
    """Decides whether a fresh row is approved: by the ``given`` hashes, else by asking.

    ``seen`` are the ids of the rows that were shown to the person, ``unasked`` of those that nobody could be asked
    about.
    """

    context: CommandContext
    given: dict[str, str]
    seen: set[str] = field(default_factory=set)
    unasked: set[str] = field(default_factory=set)

    def __call__(self, row: Row) -> Decision:
        """Return the hash that was approved for ``row``, or why none was. What is in sync needs no hash."""
        if row.stack in self.given:
            return Approved(self.given[row.stack])
        if row.state == "in-sync":
            return Approved(row.hash or "")
        terminal = self._terminal()
        if terminal is None:
            self.unasked.add(row.stack)
            command = deploy_command(row, options=self.context.args.repeated or ())
            return Declined(
                f"Nothing was deployed: without a terminal to ask on, a deploy needs the hash: {command}"
            )
        self.seen.add(row.stack)
        with self.context.progress.paused():
            terminal.lines(row_lines(row))
            yes = terminal.lost is None and _confirm(terminal, f"Deploy {make_visible(row.stack)}?")
        if interrupted_by() is not None:
            return Declined(INTERRUPTED)
        return Approved(row.hash or "") if yes else Declined(DECLINED)

    def _terminal(self) -> Output | None:
        """Return where the row is shown and the question asked: never on a stdout that holds JSON or Markdown."""
        if sys.stdin is None or not sys.stdin.isatty():
            return None
        if self.context.args.format is Format.TEXT and sys.stdout.isatty():
            return self.context.output
        return Output.on(sys.stderr, self.context.args) if sys.stderr.isatty() else None


@dataclass(frozen=True, slots=True)
class Request:
    """What is to be deployed: stack ids, hashes as they were typed, and options. ``minutes`` limits each deploy.

    ``wait`` is None where each stack's options decide.
    """

    names: tuple[str, ...]
    hashes: tuple[str, ...] = ()
    repair_drift: bool = False
    minutes: float | None = None
    wait: bool | None = None


def run(args: Arguments, output: Output, request: Request) -> int:
    """Deploy the stacks of ``request`` in the order of ``dependsOn``, and report how each ended."""
    with open_context(args, output, "deploy", request.names) as context:
        given = hashes(request.hashes, request.names, context.project.id_of)
        return deploy_approved(context, request, Approval(context, given))


def deploy_approved(context: CommandContext, request: Request, approval: Approval) -> int:
    """Deploy what ``approval`` approves, and return the exit code."""
    stacks = context.project.chosen(request.names)
    context.progress.expect(len(stacks))
    options = DeployOptions(
        approval, repair_drift=request.repair_drift, minutes=request.minutes, hashes=approval.given
    )
    with context.signals.deferred():
        deployed = deploy_stacks(
            replace(context.job(), wait=request.wait), stacks, options, progress=context.progress
        )
        if not request.repair_drift:
            deployed = (_with_repair_hint(row, approval.given.get(row.stack)) for row in deployed)
        rows = report(context, deployed, "deploy", lambda row: row.stack in approval.seen)
    outcomes = {row.outcome for row in rows}
    if outcomes <= {"deployed", "in-sync"}:
        return Exit.DONE
    return Exit.USAGE if approval.unasked and not outcomes & {"failed", "moved"} else Exit.FAILED


def _with_repair_hint(row: Row, given: str | None) -> Row:
    """Name the flag where a hash was given in vain: a stack that only drifted is in sync for a plain preview."""
    if row.outcome != "in-sync" or given in (None, row.hash):
        return row
    return replace(
        row, notes=(*row.notes, f"Nothing was deployed, and drift was not checked. {REPAIR_HINT}")
    )


def hashes(
    given: Sequence[str], names: Sequence[str], id_of: Callable[[str], str]
) -> dict[str, str]:
    """Return the approved hash of each stack id: ``HASH`` for the one of ``names``, or ``ID=HASH``.

    Split at the last ``=``: an id may hold one. Raises :class:`UsageProblem` for anything else.
    """
    names = [id_of(name) for name in names]
    found: dict[str, str] = {}
    for text in given:
        name, equals, digest = text.rpartition("=")
        if not _HASH.fullmatch(digest):
            raise UsageProblem(
                "--hash takes the 16 characters 0-9 and a-f that `preview` or `drift` showed"
            )
        if not equals and len(set(names)) != 1:
            raise UsageProblem(f"--hash {digest}: several stacks need --hash ID=HASH for each")
        name = id_of(name) if equals else names[0]
        if name not in names:
            raise UsageProblem(
                f"--hash {make_visible(text)}: {make_visible(name)} is not among the stacks to deploy: name it too"
            )
        if found.get(name, digest) != digest:
            raise UsageProblem(
                f"--hash: two hashes for {make_visible(name)}: give the one that was approved"
            )
        found[name] = digest
    return found


def _confirm(terminal: Output, question: str) -> bool:
    """Ask ``question`` and return whether the answer is yes. What was typed before it stood there answers nothing.

    It polls, since a read that waits for a line would not notice a signal that is deferred.
    """
    descriptor = sys.stdin.fileno()
    termios.tcflush(descriptor, termios.TCIFLUSH)
    terminal.text(f"{question} [y/N] ")
    while interrupted_by() is None:
        if select.select([descriptor], [], [], _POLL_SECONDS)[0]:
            return os.read(descriptor, 1024).decode("utf-8", "replace").strip().lower() in {
                "y",
                "yes",
            }
    terminal.text("\n")
    return False
