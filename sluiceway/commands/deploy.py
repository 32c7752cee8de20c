"""``sluiceway deploy``: deploys what the user approves, with ``--hash`` or at a prompt."""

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

_HASH = re.compile(r"[0-9a-f]{16}")
_POLL_SECONDS = 0.1
_MAX_ANSWER_BYTES = 1024


@dataclass(frozen=True, slots=True)
class Request:
    """The arguments of ``sluiceway deploy``."""

    names: tuple[str, ...]
    hashes: tuple[str, ...] = ()
    """Each ``[ID=]HASH``, not yet parsed."""
    repair_drift: bool = False
    minutes: float | None = None
    """The time limit of each stack's deploy."""
    wait: bool | None = None
    """None leaves it to the options of each stack."""


def run(args: Arguments, output: Output, request: Request) -> int:
    """Deploy the stacks in the order of ``dependsOn``, and report the outcome of each."""
    with open_context(args, output, "deploy", request.names) as context:
        hashes = parse_hashes(request.hashes, request.names, context.project.resolve_id)
        return deploy_approved(context, request, Approver(context, hashes))


def deploy_approved(context: CommandContext, request: Request, approver: "Approver") -> int:
    """Deploy the stacks that ``approver`` approves, and return the exit code."""
    stacks = context.project.select_stacks(request.names)
    context.progress.set_total(len(stacks))
    options = DeployOptions(
        approver, repair_drift=request.repair_drift, minutes=request.minutes, hashes=approver.hashes
    )

    with context.signals.deferred():
        job = replace(context.job(), wait=request.wait)
        results = deploy_stacks(job, stacks, options, progress=context.progress)
        if not request.repair_drift:
            results = (_add_repair_hint(row, approver.hashes.get(row.stack)) for row in results)
        rows = report(context, results, "deploy", lambda row: row.stack in approver.shown_ids)

    outcomes = {row.outcome for row in rows}
    if outcomes <= {"deployed", "in-sync"}:
        return Exit.DONE
    if approver.lacked_hash and outcomes.isdisjoint({"failed", "moved"}):
        return Exit.USAGE
    return Exit.FAILED


def parse_hashes(
    values: Sequence[str], names: Sequence[str], resolve_id: Callable[[str], str]
) -> dict[str, str]:
    """Return the approved hash of each stack id, from the ``values`` of ``--hash``.

    A value is ``ID=HASH``, or only ``HASH`` if there is one stack. Anything else raises
    ``UsageProblem``.
    """
    stack_ids = [resolve_id(name) for name in names]
    hashes: dict[str, str] = {}
    for value in values:
        # Split at the last `=`, because an id may contain one.
        name, separator, digest = value.rpartition("=")
        if not _HASH.fullmatch(digest):
            raise UsageProblem(
                "--hash expects the 16 hexadecimal characters that `preview` or `drift` showed"
            )
        if not separator and len(set(stack_ids)) != 1:
            raise UsageProblem(
                f"--hash {digest}: with several stacks, pass --hash ID=HASH for each one"
            )

        stack_id = resolve_id(name) if separator else stack_ids[0]
        if stack_id not in stack_ids:
            raise UsageProblem(
                f"--hash {make_visible(value)}: {make_visible(stack_id)} is not among the stacks "
                "to deploy: add it to the command"
            )
        if stack_id in hashes and hashes[stack_id] != digest:
            raise UsageProblem(
                f"--hash: two hashes for {make_visible(stack_id)}: pass only the one that was "
                "approved"
            )
        hashes[stack_id] = digest
    return hashes


@dataclass
class Approver:
    """Decides which hash is approved for a fresh row. It asks the user if none was given."""

    context: CommandContext
    hashes: dict[str, str]
    """The hashes from the command line, by stack id."""
    shown_ids: set[str] = field(default_factory=set)
    """The stacks whose changes were shown at a prompt, so the report needn't repeat them."""
    lacked_hash: bool = False
    """Whether a stack had no hash, and there was no terminal to ask on."""

    def __call__(self, row: Row) -> Decision:
        if row.stack in self.hashes:
            return Approved(self.hashes[row.stack])
        # Without changes there is nothing to approve.
        if row.state == "in-sync":
            return Approved(row.hash or "")

        terminal = self._find_terminal()
        if terminal is not None:
            return self._ask(terminal, row)

        self.lacked_hash = True
        command = deploy_command(row, options=self.context.args.options_to_repeat or ())
        return Declined(
            "Nothing was deployed. Without a terminal for the prompt, a deploy needs the hash: "
            f"{command}"
        )

    def _find_terminal(self) -> Output | None:
        """Return the stream for the prompt. It is stdout only if the report there is text."""
        args = self.context.args
        if sys.stdin is None or not sys.stdin.isatty():
            return None
        if args.format is Format.TEXT and sys.stdout.isatty():
            return self.context.output
        if sys.stderr.isatty():
            return Output.for_stream(sys.stderr, args)
        return None

    def _ask(self, terminal: Output, row: Row) -> Decision:
        self.shown_ids.add(row.stack)
        with self.context.progress.paused():
            terminal.lines(row_lines(row))
            was_shown = terminal.stream_error is None
            is_confirmed = was_shown and _confirm(terminal, f"Deploy {make_visible(row.stack)}?")

        if interrupted_by() is not None:
            return Declined(INTERRUPTED)
        if not is_confirmed:
            return Declined("Nothing was deployed: the answer was no.")
        return Approved(row.hash or "")


def _confirm(terminal: Output, question: str) -> bool:
    """Ask ``question``, and return whether the answer is yes."""
    stdin = sys.stdin.fileno()
    # Discard what was typed before the question appeared.
    termios.tcflush(stdin, termios.TCIFLUSH)
    terminal.text(f"{question} [y/N] ")

    # Poll, because a blocking read would not notice a deferred signal.
    while interrupted_by() is None:
        readable, _, _ = select.select([stdin], [], [], _POLL_SECONDS)
        if readable:
            answer = os.read(stdin, _MAX_ANSWER_BYTES).decode("utf-8", "replace")
            return answer.strip().lower() in {"y", "yes"}
    terminal.text("\n")
    return False


def _add_repair_hint(row: Row, approved_hash: str | None) -> Row:
    """Suggest ``--repair-drift`` if the hash probably came from ``drift``.

    Without that flag, a stack that has only drifted is in sync, so its hash goes unused.
    """
    if row.outcome != "in-sync" or approved_hash in (None, row.hash):
        return row
    hint = f"Nothing was deployed, and drift was not checked. {REPAIR_HINT}"
    return replace(row, notes=(*row.notes, hint))
