"""Which work each GitHub event asks of ``sluiceway auto``, and where no command may run (decision 0111).

An event only wakes us: what is ticked, and by whom, is asked of GitHub.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Literal

from sluiceway.commands.github_run import WorkflowRun
from sluiceway.dashboard.body import is_dashboard
from sluiceway.dashboard.errors import DashboardError
from sluiceway.model.text import make_visible

Work = Literal["scan", "ticks", "all", "check"]

_UNSAFE = {
    "pull_request_target": (
        "pull_request_target gives a stranger's branch this repository's token: Sluiceway doesn't run on it. "
        "Use pull_request."
    ),
    "merge_group": (
        "A merge queue holds code that is not merged yet: on merge_group Sluiceway only checks files. "
        "Leave this job out by its `if`."
    ),
}


@dataclass(frozen=True, slots=True)
class Skip:
    """The event asks for nothing; ``why`` is a sentence."""

    why: str


def work_for(run: WorkflowRun) -> Work | Skip:
    """Return what the event asks for. Raises :class:`DashboardError` where Sluiceway must not run."""
    # also in a job with credentials: `check` starts no tool
    if run.event in ("pull_request", "merge_group"):
        return "check"
    _refuse_strangers(run)
    if run.event == "issues":
        return _work_for_edit(run.payload)
    if run.event not in ("push", "schedule", "workflow_dispatch"):
        return Skip(f"The event {make_visible(run.event) or '(none)'} asks for nothing.")
    if run.event == "push" and run.payload.get("deleted") is True:
        return Skip("A branch was deleted.")
    # somebody asked for this run, and is to see why it does nothing
    if run.event == "workflow_dispatch":
        require_default_branch(run)
    elif why := _other_branch(run):
        return Skip(why)
    return "scan" if run.event == "push" else "all"


def why_unsafe(run: WorkflowRun) -> str | None:
    """Return why this event may start no tool and write nothing, in whichever job; None where it may."""
    return _UNSAFE.get(run.event)


def require_default_branch(run: WorkflowRun) -> None:
    """Raise :class:`DashboardError` on another branch, in a fork, and on an event that is unsafe."""
    _refuse_strangers(run)
    if why := _other_branch(run):
        raise DashboardError(why)


def _refuse_strangers(run: WorkflowRun) -> None:
    if why := why_unsafe(run):
        raise DashboardError(why)
    if run.fork:
        why = "This is a fork: its dashboard would deploy what is another repository's. Nothing was done."
        raise DashboardError(why)


def _other_branch(run: WorkflowRun) -> str | None:
    if not run.default_branch or run.ref in ("", f"refs/heads/{run.default_branch}"):
        return None
    here = make_visible(run.ref.removeprefix("refs/heads/"))
    return f"The dashboard shows the branch {make_visible(run.default_branch)}, not {here}."


def edited_dashboard(run: WorkflowRun) -> int | None:
    """Return the number of the dashboard whose edit by a person began this run; None for any other event."""
    number = _mapping(run.payload.get("issue")).get("number")
    is_ours = run.event == "issues" and _work_for_edit(run.payload) == "ticks"
    return number if is_ours and isinstance(number, int) else None


def began_after_tick(run: WorkflowRun, ticked_at: str) -> bool:
    """Tell whether this is the first attempt of a run that the tick of that time began, or a later edit."""
    if edited_dashboard(run) is None or run.attempt is None or run.attempt.number > 1:
        return False
    try:
        return datetime.fromisoformat(
            run.payload["issue"].get("updated_at")
        ) >= datetime.fromisoformat(ticked_at)
    except (TypeError, ValueError):
        return False


def _work_for_edit(payload: Mapping[str, Any]) -> Work | Skip:
    issue, sender = _mapping(payload.get("issue")), _mapping(payload.get("sender"))
    if payload.get("action") != "edited" or "body" not in _mapping(payload.get("changes")):
        return Skip("The text of the issue wasn't edited.")
    if sender.get("type") == "Bot":
        return Skip("A bot edited the issue: only a person's edit starts anything.")
    # An edit that damaged the first line is ours too: its run draws the dashboard anew.
    bodies = (issue.get("body"), _mapping(_mapping(payload.get("changes"))["body"]).get("from"))
    if _mapping(issue.get("user")).get("type") != "Bot" or not any(
        is_dashboard(str(body or "")) for body in bodies
    ):
        return Skip("The issue that was edited is no dashboard.")
    return "ticks"


def _mapping(node: Any) -> Mapping[str, Any]:
    return node if isinstance(node, dict) else {}
