"""Finds the dashboard issue: by its label, our bot as its author, and the root marker on its first line."""

import os
import re
from pathlib import Path

from sluiceway.config.file import CONFIG_NAMES
from sluiceway.dashboard.body import Board, is_dashboard, parse
from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.github import Issue
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.order import sorted_unique
from sluiceway.model.text import make_visible

_LATER_VERSION = re.compile(r"[2-9]|[1-9][0-9]{1,8}")
_CLOSED_LOOKED_AT = 20
_MARKER = "<!-- sluiceway:"
"""What is left of a dashboard without its label and first line: not every issue of a bot is worth a request."""


def open_dashboards(step: Step) -> list[Issue]:
    """Return the open dashboards. The first, which has the lowest number, is the one that counts.

    One whose label was renamed or taken off is found by its author and marker, one whose first line was damaged by its
    history. Raises :class:`DashboardError` where it is of a later Sluiceway or of another project (decision 0112).
    """
    labelled = step.github.open_issues(step.bot.login, step.config.dashboard.label)
    found = [issue for issue in labelled if _is_or_was_dashboard(step, issue)]
    if not found:
        every = step.github.open_issues(step.bot.login)
        found = [
            issue for issue in every if _MARKER in issue.body and _is_or_was_dashboard(step, issue)
        ]
    if found:
        _require_ours(step, found[0])
    return found


def find_dashboard(step: Step) -> Issue | None:
    """Return the open dashboard, or None. Raises as :func:`open_dashboards` does."""
    if found := open_dashboards(step):
        return found[0]
    closed_dashboard(step)  # where that is not ours, its records are not ours to touch either
    return None


def closed_dashboard(step: Step) -> Issue | None:
    """Return the dashboard that was closed last, or None. Raises as :func:`open_dashboards` does."""
    closed = step.github.closed_issues(step.bot.login, step.config.dashboard.label)[
        :_CLOSED_LOOKED_AT
    ]
    found = next((issue for issue in closed if is_dashboard(issue.body)), None)
    if found is not None:
        _require_ours(step, found)
    return found


def board_of(issue: Issue | None) -> Board:
    """Return what an issue shows; an empty board where there is none."""
    return parse(issue.body) if issue else Board()


def _is_or_was_dashboard(step: Step, issue: Issue) -> bool:
    return is_dashboard(issue.body) or any(
        edit.editor == step.bot and is_dashboard(edit.body or "")
        for edit in step.github.history(issue.number).edits
    )


def _require_ours(step: Step, issue: Issue) -> None:
    board = parse(issue.body)
    if _is_of_later_version(step, issue, board.version or ""):
        raise DashboardError(
            f"The dashboard {issue.url} was written by a later version of Sluiceway: it is left alone. "
            "Use that version, or close the issue and take its label off."
        )
    if step.config.file is None:
        _require_no_loss(step, issue, board)
    if board.root is None or board.root.project == step.directory:
        return
    # A tick on another project's row must not deploy what this one calls the same. Where that project's file is gone,
    # it is this one, and was moved.
    place = step.context.project.root / os.path.relpath(
        board.root.project or ".", step.directory or "."
    )
    for name in CONFIG_NAMES:
        if (place / name).is_file():
            raise DashboardError(
                f"The dashboard {issue.url} shows {make_visible(Path(board.root.project, name).as_posix())}, "
                "not this project: a repo has one dashboard. Declare the stacks of both in one sluiceway.yaml."
            )


def _require_no_loss(step: Step, issue: Issue, board: Board) -> None:
    """Refuse a root without ``sluiceway.yaml`` where rows would vanish: the root is wrong, or the file got lost.

    Where the same root had none at the last scan either, a stack was taken out of the repo.
    """
    is_same = (
        board.root is not None and board.root.unconfigured and board.root.project == step.directory
    )
    lost = [] if is_same else sorted_unique(board.rows.keys() - step.stacks.keys())
    if lost:
        more = f" and {len(lost) - 1} more" if lost[1:] else ""
        raise DashboardError(
            f"The dashboard {issue.url} shows {make_visible(lost[0])}{more}, which would vanish: there is no sluiceway.yaml "  # noqa: E501
            f"in {step.context.project.root.absolute()}. Where it lies elsewhere, say so by the action's `root`. "
            "If the rows are to go, commit one that holds `{}`."
        )


def _is_of_later_version(step: Step, issue: Issue, version: str) -> bool:
    """Tell whether our bot wrote the later version that the first line names: a person may have written any there."""
    if not _LATER_VERSION.fullmatch(version):
        return False
    edits = step.github.history(issue.number).edits
    # An issue that was never edited has no edits: its body is as its author, our bot, created it.
    ours = [edit.body for edit in edits if edit.editor == step.bot and edit.body is not None]
    return parse(ours[0]).version == version if ours else not edits
