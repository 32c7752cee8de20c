"""Writes comments on the dashboard issue.

Nobody reads the log of a successful run, so a comment is how a user learns why a tick deployed
nothing. Unlike a note on a row, a comment also survives the next scan.
"""

from collections.abc import Mapping
from contextlib import suppress

from sluiceway.commands.github_run import WorkflowRun
from sluiceway.dashboard.body import TARGET_BODY_SIZE, Tick, parse_body
from sluiceway.dashboard.body.building import RESCAN_LABEL
from sluiceway.dashboard.body.rows import utf16_length
from sluiceway.dashboard.errors import DashboardError, Denied
from sluiceway.dashboard.github import GitHub
from sluiceway.dashboard.workflow.events import get_edited_dashboard
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.text import message_to_markdown, to_code_span

REFUSED_HEADING = "Not deployed"
WAITING_HEADING = "Ticked, and not deployed yet"
_IGNORED_HEADING = "Ticked, and nothing was done"


def post_comment(step: Step, issue_number: int, markdown: str, plain_text: str) -> None:
    """Write a comment. If the issue is locked or has 2,500 comments, log ``plain_text`` instead."""
    try:
        step.github.comment_on_issue(issue_number, markdown)
    except Denied as error:
        # This does not hide a missing permission, because writing the body would fail too.
        step.log(
            f"The issue accepts no comments. {error} The comment would have been: {plain_text}"
        )


def comment_on_stacks(
    step: Step, issue_number: int, heading: str, notes: Mapping[str, str]
) -> None:
    """Write one comment with a note for each stack."""
    plain_text = " ".join(f"{stack}: {note}" for stack, note in notes.items())
    post_comment(step, issue_number, _format_comment(step.run, heading, notes), plain_text)


def report_waiting_ticks(step: Step, issue_number: int, reasons: Mapping[Tick, str]) -> None:
    """Explain why ticks have to wait. Every run finds them again, so no line is repeated."""
    notes = {}
    for tick, reason in reasons.items():
        if tick.edit:
            time = tick.edit.at.astimezone(step.settings.zone)
            notes[tick.stack] = f"{reason} (ticked by {tick.edit.editor}, {time:%Y-%m-%d %H:%M %Z})"
    if not notes:
        return

    posted_lines = set()
    for body in step.github.list_own_comments(issue_number).values():
        posted_lines.update(body.splitlines())
    new_notes = {
        stack: note
        for stack, note in notes.items()
        if _format_line(stack, note) not in posted_lines
    }
    if new_notes:
        comment_on_stacks(step, issue_number, WAITING_HEADING, new_notes)


def report_ignored_ticks(
    github: GitHub, run: WorkflowRun, reason: str, *, include_rescan: bool = False
) -> None:
    """Try to explain, on the issue whose edit triggered the run, why none of its ticks is handled.

    ``include_rescan`` extends this to the box that asks for a scan. The function takes no ``Step``,
    because the reason may be that the project can't be opened.
    """
    issue_number = get_edited_dashboard(run)
    if issue_number is None:
        return

    with suppress(DashboardError):
        # The event's copy of the body may show ticks that other runs have handled since.
        board = parse_body(github.get_issue(issue_number).body)
        boxes = [row.stack for row in board.ticked_rows]
        if include_rescan and board.rescan:
            boxes.append(RESCAN_LABEL)
        if not boxes:
            return

        comment = _format_comment(run, _IGNORED_HEADING, dict.fromkeys(boxes, reason))
        if comment not in github.list_own_comments(issue_number).values():
            github.comment_on_issue(issue_number, comment)


def _format_comment(run: WorkflowRun, heading: str, notes: Mapping[str, str]) -> str:
    """Return a comment with as many of the notes as GitHub's size limit allows."""
    lines: list[str] = []
    size = 0
    for stack, note in notes.items():
        line = _format_line(stack, note)
        size += utf16_length(line) + 1
        if size > TARGET_BODY_SIZE:
            lines.append(f"- and {len(notes) - len(lines)} more, which the log of the run names")
            break
        lines.append(line)
    return "\n".join([f"{heading} ([run {run.id}]({run.url})):", "", *lines])


def _format_line(stack: str, note: str) -> str:
    return f"- {to_code_span(stack)}: {message_to_markdown(note)}"
