"""Decides for ``sluiceway deploy`` whether a fresh row is approved: by hash, prompt or rule."""

import os
import select
import sys
import termios
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field

from sluiceway.commands.arguments import Format
from sluiceway.commands.context import CommandContext
from sluiceway.commands.output import Output
from sluiceway.model.row_difference import RowDifference
from sluiceway.model.rows import Row
from sluiceway.model.stacks import Stack
from sluiceway.model.text import make_visible
from sluiceway.model.value_lines import hides_values, without_values
from sluiceway.processes import interrupted_by
from sluiceway.reports.text import PROMPT_HINT, row_lines
from sluiceway.reports.view import deploy_command
from sluiceway.runs.deploy import (
    INTERRUPTED,
    Approved,
    Decision,
    Declined,
)

_POLL_SECONDS = 0.1
_MAX_ANSWER_BYTES = 1024
_BOOKKEEPING = ("take-over", "account")
"""The effects with which the upkeep of a stack in sync needs no approval: no object changes."""


@dataclass
class Approver:
    """Decides which hash is approved for a fresh row. It asks the user if none was given."""

    context: CommandContext
    hashes: dict[str, str]
    """The hashes from the command line, by stack id."""
    repaired_ids: Collection[str] = ()
    """The stacks whose hash includes a repair of drift."""
    approved_rows: Mapping[str, object] = field(default_factory=dict)
    """The rows of a report that the hashes come from."""
    shown_ids: set[str] = field(default_factory=set)
    """The stacks whose changes were shown at a prompt, so the report needn't repeat them."""
    lacked_hash: bool = False
    """Whether a stack had no hash, and there was no terminal to ask on."""

    def __call__(self, row: Row) -> Decision:
        if row.stack in self.hashes:
            return Approved(self.hashes[row.stack], compare=self._compare)
        if row.state == "in-sync" and all(effect.kind in _BOOKKEEPING for effect in row.effects):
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

    def has_shown(self, row: Row) -> bool:
        return row.stack in self.shown_ids

    def may_show_values(self, stacks: Sequence[Stack]) -> bool:
        """Check whether there may be a prompt, at which the user can ask for values."""
        if self.context.args.github or all(stack.id in self.hashes for stack in stacks):
            return False
        return self._find_terminal() is not None

    def _compare(self, fresh: Row) -> RowDifference | None:
        # Imported here to keep start-up fast: only a stack that has moved needs it.
        from sluiceway.commands.report_comparison import compare_with_report  # noqa: PLC0415

        return compare_with_report(self.approved_rows.get(fresh.stack), fresh)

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
        needs_gap = terminal.has_written or bool(self.shown_ids)
        self.shown_ids.add(row.stack)
        with self.context.progress.paused():
            if needs_gap:
                terminal.text("\n")
            answer = self._show_and_ask(terminal, row)

        if interrupted_by() is not None:
            return Declined(INTERRUPTED)
        if answer not in ("y", "yes"):
            return Declined("Nothing was deployed: the answer was no.")
        return Approved(row.hash or "")

    def _show_and_ask(self, terminal: Output, row: Row) -> str:
        shown_row = row if self.context.args.values else without_values(row)
        offers_values = row.has_values and hides_values(shown_row)
        terminal.lines(row_lines(shown_row, hint=PROMPT_HINT if offers_values else ""))

        while terminal.stream_error is None:
            answer = _prompt(terminal, f"Deploy {make_visible(row.stack)}?")
            if answer not in ("v", "values") or not row.has_values:
                return answer
            terminal.lines(row_lines(row))
        return ""


class RuleApprover(Approver):
    """Approves the rows that ``autoDeploy`` allows, and never asks."""

    def __call__(self, row: Row) -> Decision:
        if row.auto_deploy:
            return Approved(row.hash or "")
        if row.auto_deploy is None:
            return Declined("Not deployed by rule: no `autoDeploy` applies to this stack.")
        return Declined("Not deployed by rule.")

    def may_show_values(self, stacks: Sequence[Stack]) -> bool:  # noqa: ARG002 - an override
        return False


def _prompt(terminal: Output, question: str) -> str:
    """Ask ``question``, and return the answer in lower case. It is empty after a signal."""
    stdin = sys.stdin.fileno()
    # Discard what was typed before the question appeared.
    termios.tcflush(stdin, termios.TCIFLUSH)
    terminal.text(f"{question} [y/N] ")

    # Poll, because a blocking read would not notice a deferred signal.
    while interrupted_by() is None:
        readable, _, _ = select.select([stdin], [], [], _POLL_SECONDS)
        if readable:
            answer = os.read(stdin, _MAX_ANSWER_BYTES).decode("utf-8", "replace")
            return answer.strip().lower()
    terminal.text("\n")
    return ""
