"""Adds a stack's context to the commands that its row advises. Without it they would run on the current one."""

import re
import shlex
from dataclasses import replace
from functools import partial

from sluiceway.model.notes import edit_note
from sluiceway.model.reasons import Reason
from sluiceway.model.rows import Row

_FLAG_BY_PROGRAM = {"kubectl": "--context", "helm": "--kube-context"}
_CLUSTER_COMMAND = re.compile(
    r"(?:kubectl (?!config )\S+|helm (?:get \S+|history|mapkubeapis|rollback|template)) \S"
)
"""The start of a command that reaches a cluster. Without arguments it is only a mention."""
_CODE_SPAN = re.compile(r"`([^`]+)`")
_SIMPLE_COMMAND = re.compile(
    r"""(?![ ])(?:'[^']*+'|"[^"]*+"|\$\([^)]*+\)|[^'"|&() ]|[ ](?![|&]))++"""
)
"""One command of a pipeline, an ``&&`` list or a subshell."""


def add_context_to_commands(row: Row) -> Row:
    """Return ``row`` with the context in each advised command, if the stack chooses its context."""
    if row.destination is None or not row.destination.is_explicit:
        return row
    context = row.destination.name

    def in_reason(reason: Reason | None) -> Reason | None:
        return reason and replace(reason, next_step=_in_text(reason.next_step, context))

    notes = tuple(edit_note(note, partial(_in_text, context=context)) for note in row.notes)
    return replace(
        row, notes=notes, reason=in_reason(row.reason), drift_reason=in_reason(row.drift_reason)
    )


def _in_text(text: str, context: str) -> str:
    def in_span(span: re.Match[str]) -> str:
        return f"`{_SIMPLE_COMMAND.sub(lambda command: _in_command(command[0], context), span[1])}`"

    return _CODE_SPAN.sub(in_span, text)


def _in_command(command: str, context: str) -> str:
    if not _CLUSTER_COMMAND.match(command):
        return command
    flag = _FLAG_BY_PROGRAM[command.partition(" ")[0]]
    return f"{command} {flag}={shlex.quote(context)}"
