"""Finds the dashboard issue by its label, our bot as its author, and its root marker.

Users can remove the label or damage the marker, so there is a fallback for each. A repo has only
one dashboard, because stacks with equal ids would otherwise be deployed by each other's ticks.
"""

import os
import re
from pathlib import Path

from sluiceway.dashboard.body import Board, is_dashboard, parse_body
from sluiceway.dashboard.body.markers import MARKER_PREFIX
from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.github import Issue
from sluiceway.dashboard.workflow.step import ROOT_ADVICE, Step
from sluiceway.model.order import sorted_unique
from sluiceway.model.text import make_visible
from sluiceway.repo_files import CONFIG_NAMES

_LATER_VERSION = re.compile(r"[2-9]|[1-9][0-9]{1,8}")
_MAX_CLOSED_ISSUES = 20


def find_dashboard(step: Step) -> Issue | None:
    """Return the open dashboard, if there is one.

    Like the other lookups, this raises ``DashboardError`` if the dashboard belongs to another
    project or to a later version of Sluiceway.
    """
    if dashboards := list_open_dashboards(step):
        return dashboards[0]
    # If the closed dashboard is not ours, we must not touch its deployment records either.
    find_closed_dashboard(step)
    return None


def list_open_dashboards(step: Step) -> list[Issue]:
    """Return the open dashboards by number. Only the first one counts."""
    labelled = step.github.list_open_issues(step.bot.login, step.config.dashboard.label)
    dashboards = [issue for issue in labelled if _is_or_was_dashboard(step, issue)]

    if not dashboards:
        # Reading a history costs a request, so issues without any marker are ruled out first.
        all_issues = step.github.list_open_issues(step.bot.login)
        candidates = [issue for issue in all_issues if MARKER_PREFIX in issue.body]
        dashboards = [issue for issue in candidates if _is_or_was_dashboard(step, issue)]

    if dashboards:
        _require_own_dashboard(step, dashboards[0])
    return dashboards


def find_closed_dashboard(step: Step) -> Issue | None:
    """Return the dashboard that was closed last, if there is one."""
    closed = step.github.list_closed_issues(step.bot.login, step.config.dashboard.label)
    for issue in closed[:_MAX_CLOSED_ISSUES]:
        if is_dashboard(issue.body):
            _require_own_dashboard(step, issue)
            return issue
    return None


def parse_issue(issue: Issue | None) -> Board:
    """Return the board of an issue, or an empty board if there is no issue."""
    return parse_body(issue.body) if issue else Board()


def _is_or_was_dashboard(step: Step, issue: Issue) -> bool:
    if is_dashboard(issue.body):
        return True
    edits = step.github.read_history(issue.number).edits
    return any(edit.editor == step.bot and is_dashboard(edit.body or "") for edit in edits)


def _require_own_dashboard(step: Step, issue: Issue) -> None:
    board = parse_body(issue.body)
    if _is_from_later_version(step, issue, board.version or ""):
        raise DashboardError(
            f"The dashboard {issue.url} was written by a later version of Sluiceway: "
            "it is left alone. Use that version, or close the issue and remove its label."
        )
    if step.config.file is None:
        _require_no_lost_rows(step, issue, board)
    if board.root is not None and board.root.project != step.directory:
        _require_project_has_moved(step, issue, board.root.project)


def _is_from_later_version(step: Step, issue: Issue, version: str) -> bool:
    """Check that our bot wrote the later version. Otherwise one user's edit could stop all runs."""
    if not _LATER_VERSION.fullmatch(version):
        return False

    edits = step.github.read_history(issue.number).edits
    for edit in edits:
        if edit.editor == step.bot and edit.body is not None:
            return parse_body(edit.body).version == version
    # Without any edit, the body is still the one with which our bot created the issue.
    return not edits


def _require_no_lost_rows(step: Step, issue: Issue, board: Board) -> None:
    """Stop a run without ``sluiceway.yaml`` from removing rows. Its root is probably wrong."""
    # If the last scan of this directory had no such file either, a stack was simply removed.
    if board.root and board.root.unconfigured and board.root.project == step.directory:
        return
    lost = sorted_unique(board.rows.keys() - step.stacks.keys())
    if not lost:
        return

    stacks = make_visible(lost[0])
    if len(lost) > 1:
        stacks += f" and {len(lost) - 1} more"
    raise DashboardError(
        f"The dashboard {issue.url} shows {stacks}, which would vanish: there is no sluiceway.yaml "
        f"in {step.context.project.root.absolute()}. {ROOT_ADVICE} "
        "To remove the rows, commit a sluiceway.yaml that contains only `{}`."
    )


def _require_project_has_moved(step: Step, issue: Issue, other_directory: str) -> None:
    """Accept the dashboard of another directory only if its ``sluiceway.yaml`` is gone."""
    relative_path = os.path.relpath(other_directory or ".", step.directory or ".")
    other_root = step.context.project.root / relative_path
    for name in CONFIG_NAMES:
        if (other_root / name).is_file():
            other_file = make_visible(Path(other_directory, name).as_posix())
            raise DashboardError(
                f"The dashboard {issue.url} shows {other_file}, not this project: "
                "a repo has one dashboard. Declare the stacks of both in one sluiceway.yaml."
            )
