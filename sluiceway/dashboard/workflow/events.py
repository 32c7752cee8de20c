"""Decides what each GitHub event asks of ``sluiceway auto``, and where no command may run.

An event only triggers a run. What is ticked, and by whom, is always read from GitHub's API.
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

_UNSAFE_EVENTS = {
    "pull_request_target": (
        "pull_request_target gives a stranger's branch this repository's token: "
        "Sluiceway doesn't run on it. Use pull_request."
    ),
    "merge_group": (
        "A merge queue contains code that is not merged yet: "
        "on merge_group Sluiceway only checks files. Exclude this event in the job's `if`."
    ),
}


@dataclass(frozen=True, slots=True)
class Skip:
    """The event requires no work."""

    reason: str


def choose_work(run: WorkflowRun) -> Work | Skip:
    """Return the work for a run's event. Raises ``DashboardError`` if Sluiceway must not run."""
    # This is safe even in a job with credentials, because `check` starts no tool.
    if run.event in ("pull_request", "merge_group"):
        return "check"

    _require_trusted_code(run)
    if run.event == "issues":
        return _choose_work_for_edit(run.payload)
    if run.event not in ("push", "schedule", "workflow_dispatch"):
        return Skip(f"The event {make_visible(run.event) or '(none)'} needs no work.")
    if run.event == "push" and run.payload.get("deleted") is True:
        return Skip("A branch was deleted.")

    if wrong_branch := _check_branch(run):
        # A user who started the run by hand should see it fail.
        if run.event == "workflow_dispatch":
            raise DashboardError(wrong_branch)
        return Skip(wrong_branch)
    return "scan" if run.event == "push" else "all"


def check_event_is_safe(run: WorkflowRun) -> str | None:
    """Return why no job may start a tool or write anything on this event, or None."""
    return _UNSAFE_EVENTS.get(run.event)


def require_default_branch(run: WorkflowRun) -> None:
    """Raise ``DashboardError`` on another branch, in a fork, or on an unsafe event."""
    _require_trusted_code(run)
    if wrong_branch := _check_branch(run):
        raise DashboardError(wrong_branch)


def get_edited_dashboard(run: WorkflowRun) -> int | None:
    """Return the issue's number if a user's edit of a dashboard triggered the run."""
    if run.event != "issues" or _choose_work_for_edit(run.payload) != "ticks":
        return None
    number = _get_object(run.payload, "issue").get("number")
    return number if isinstance(number, int) else None


def was_triggered_after_tick(run: WorkflowRun, ticked_at: str) -> bool:
    """Check that this is the first attempt of a run that the tick, or a later edit, triggered."""
    if get_edited_dashboard(run) is None or run.attempt is None or run.attempt.number > 1:
        return False
    try:
        edited_at = datetime.fromisoformat(run.payload["issue"].get("updated_at"))
        return edited_at >= datetime.fromisoformat(ticked_at)
    except (TypeError, ValueError):
        return False


def _require_trusted_code(run: WorkflowRun) -> None:
    if problem := check_event_is_safe(run):
        raise DashboardError(problem)
    if run.fork:
        raise DashboardError(
            "This is a fork: its dashboard would deploy the stacks of another repository. "
            "Nothing was done."
        )


def _check_branch(run: WorkflowRun) -> str | None:
    """Return a message if the run is known not to be on the default branch."""
    if not run.default_branch or run.ref in ("", f"refs/heads/{run.default_branch}"):
        return None
    branch = make_visible(run.ref.removeprefix("refs/heads/"))
    return f"The dashboard shows the branch {make_visible(run.default_branch)}, not {branch}."


def _choose_work_for_edit(payload: Mapping[str, Any]) -> Work | Skip:
    changes = _get_object(payload, "changes")
    if payload.get("action") != "edited" or "body" not in changes:
        return Skip("The text of the issue wasn't edited.")
    if _get_object(payload, "sender").get("type") == "Bot":
        return Skip("A bot edited the issue: only a user's edit starts anything.")

    # The old body counts too. If the edit damaged the first line, this run redraws the dashboard.
    issue = _get_object(payload, "issue")
    bodies = (issue.get("body"), _get_object(changes, "body").get("from"))
    created_by_bot = _get_object(issue, "user").get("type") == "Bot"
    if created_by_bot and any(is_dashboard(str(body or "")) for body in bodies):
        return "ticks"
    return Skip("The issue that was edited is not a dashboard.")


def _get_object(parent: Mapping[str, Any], key: str) -> Mapping[str, Any]:
    value = parent.get(key)
    return value if isinstance(value, dict) else {}
