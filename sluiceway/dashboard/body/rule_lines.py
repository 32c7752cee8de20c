"""Draws the lines of a row about ``destroy``, ``hold``, ``protect``, outputs and ``autoDeploy``.

Each has a brief form without names, for a redacted or a shortened row.
"""

from collections.abc import Iterator

from sluiceway.dashboard.body.formatting import BodySettings, code_span, format_message
from sluiceway.model.notes import (
    BLOCKED,
    get_note_id,
)
from sluiceway.model.order import sorted_unique
from sluiceway.model.rows import AwaitedOutput, Blocker, Row

_BRIEF_BLOCKERS: dict[Blocker, str] = {
    "hold": "The stack is on hold (`hold`).",
    "protect": "A deploy would remove a protected object (`protect`).",
    "destroy": "Another stack still needs what it would remove (`destroy`).",
}


def list_rule_lines(
    row: Row, settings: BodySettings, *, rule_run: str, brief: bool
) -> Iterator[str]:
    """Yield the lines about a destroy, a blocker, awaited outputs and a deploy by rule."""
    if row.destroys and row.changes:
        yield "- **This destroys the stack** (`destroy`)."

    if row.blocked_by:
        label = "No box" if settings.has_boxes else "Can't be deployed"
        for sentence in describe_blocker(row, brief=brief):
            yield f"- **{label}:** {format_message(sentence)}"

    if row.waits_for and brief:
        sources = sorted_unique(awaited.stack for awaited in row.waits_for)
        yield f"- Waits for outputs of {', '.join(map(code_span, sources))}."
    else:
        yield from map(_describe_awaited_output, row.waits_for)

    if rule_run and row.hash:
        yield (
            f"- `autoDeploy` allows this, so {settings.link_to_run(rule_run)} deploys it by rule. "
            "If that run can't, it needs a tick."
        )


def describe_blocker(row: Row, *, brief: bool) -> list[str]:
    """Return the sentences that say why ``hold``, ``protect`` or ``destroy`` blocks a row."""
    if row.blocked_by is None:
        return []
    notes = [note for note in row.notes if get_note_id(note) == BLOCKED]
    return notes if notes and not brief else [_BRIEF_BLOCKERS[row.blocked_by]]


def _describe_awaited_output(awaited: AwaitedOutput) -> str:
    output = f"the output {code_span(awaited.output)}" if awaited.output else "the outputs"
    # If the source waits itself, it is not known which of its outputs will change.
    cause = "will create" if awaited.cause == "missing" else "may change"
    return f"- Waits for {output} of {code_span(awaited.stack)}, which its deploy {cause}."
