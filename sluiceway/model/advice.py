"""Adds a stack's kubeconfig context to the commands that its row suggests.

Reasons and notes suggest commands in backticks, such as ``kubectl delete pod web-0``. Without a
context, a pasted command would run against the user's current cluster, which may be another one.
"""

import re
import shlex
from dataclasses import replace
from functools import partial

from sluiceway.model.notes import edit_note
from sluiceway.model.reasons import Reason
from sluiceway.model.rows import Row

_CONTEXT_FLAGS = {"kubectl": "--context", "helm": "--kube-context"}

_CODE_SPAN = re.compile(r"`([^`]+)`")

# One command of a pipeline, an `&&` list or a subshell.
_SIMPLE_COMMAND = re.compile(
    r"""
    (?![ ])
    (?>
        '[^']*+' | "[^"]*+"   # a quoted string
      | \$\([^)]*+\)          # a command substitution
      | [^'"|&() ]            # an ordinary character
      | [ ](?![|&])           # a space, unless an operator follows
    )++
    """,
    re.VERBOSE,
)

# The start of a command that contacts a cluster. Without arguments, it is only a mention.
_CLUSTER_COMMAND = re.compile(
    r"(?:kubectl (?!config )\S+|helm (?:get \S+|history|mapkubeapis|rollback|template)) \S"
)


def add_context_to_commands(row: Row) -> Row:
    """Add the context to each suggested command, if the stack selects a context of its own."""
    if row.destination is None or not row.destination.is_explicit:
        return row

    context = row.destination.name
    add_to_note = partial(_add_to_message, context=context)
    return replace(
        row,
        notes=tuple(edit_note(note, add_to_note) for note in row.notes),
        reason=_add_to_reason(row.reason, context),
        drift_reason=_add_to_reason(row.drift_reason, context),
    )


def _add_to_reason(reason: Reason | None, context: str) -> Reason | None:
    if reason is None:
        return None
    return replace(reason, next_step=_add_to_message(reason.next_step, context))


def _add_to_message(message: str, context: str) -> str:
    def add_to_code_span(span: re.Match[str]) -> str:
        script = _SIMPLE_COMMAND.sub(lambda command: _add_to_command(command[0], context), span[1])
        return f"`{script}`"

    return _CODE_SPAN.sub(add_to_code_span, message)


def _add_to_command(command: str, context: str) -> str:
    if not _CLUSTER_COMMAND.match(command):
        return command
    program = command.partition(" ")[0]
    return f"{command} {_CONTEXT_FLAGS[program]}={shlex.quote(context)}"
