"""Finding the dashboard issue: by label, our bot as its author, and the root marker on its first line."""

import os
import re
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from sluiceway.config.file import NAMES
from sluiceway.dashboard.body import is_dashboard, parse
from sluiceway.dashboard.errors import Halt, sure
from sluiceway.dashboard.github import Issue
from sluiceway.dashboard.step import Desk
from sluiceway.model.text import visible

_LATER = re.compile(r"[2-9]|[1-9][0-9]{1,8}")
"""How the version of a body that a later Sluiceway wrote may look."""


@dataclass(frozen=True, slots=True)
class Found:
    """The dashboard, or None. ``others`` are further open ones; ``closed`` the newest closed one, with none open."""

    issue: Issue | None = None
    others: tuple[Issue, ...] = ()
    closed: Issue | None = None


def find(desk: Desk) -> Found:
    """Return the open dashboards, the lowest number first; where there is none, the one closed last.

    One whose label was renamed or taken off is found by its author and marker, one whose first line was damaged by its
    history. Raises :class:`Halt` where GitHub gives no answer, where a later version of Sluiceway wrote it, or where it
    is another project's. A first line that names any other version is a damaged one (decision 0112).
    """
    label = desk.config.dashboard.label
    labelled = sure(desk.github.issues(creator=desk.bot.login, label=label, open=True))
    found = _ours(labelled, lambda issue: is_dashboard(issue.body) or _was(desk, issue))
    if not found:
        every = sure(desk.github.issues(creator=desk.bot.login, label=None, open=True))
        found = _ours(every, lambda issue: is_dashboard(issue.body) or (_MARKER in issue.body and _was(desk, issue)))
    if found:
        return Found(_readable(desk, found[0]), found[1:])
    closed = sure(desk.github.issues(creator=desk.bot.login, label=label, open=False, most=_LOOKED_AT))
    newest = next((issue for issue in closed if is_dashboard(issue.body)), None)
    return Found(closed=newest and _readable(desk, newest))


def without_label(desk: Desk, found: Issue) -> tuple[Issue, ...]:
    """Return the open dashboards beside ``found`` that lack its label: it was renamed or taken off. Raises ``Halt``."""
    label = desk.config.dashboard.label.lower()
    every = sure(desk.github.issues(creator=desk.bot.login, label=None, open=True))
    unlabelled = [one for one in every if label not in {name.lower() for name in one.labels}]
    return tuple(one for one in unlabelled if one.number != found.number and is_dashboard(one.body))


_LOOKED_AT = 20
_MARKER = "<!-- sluiceway:"
"""What is left of a dashboard without its label and first line: not every issue of a bot is looked up for that."""


def the_open(desk: Desk) -> Issue | None:
    """Return the dashboard that is open, or None after saying that there is none. Raises as :func:`find` does."""
    found = find(desk)
    if found.issue is not None:
        desk.result.url = found.issue.url
        return found.issue
    if found.closed is not None:
        desk.notice(f"The dashboard {found.closed.url} is closed: nothing is deployed from it. A scan opens it again.")
    else:
        desk.notice("There is no dashboard yet: the first scan makes it.")
    return None


def _ours(issues: tuple[Issue, ...], wanted: Callable[[Issue], bool]) -> tuple[Issue, ...]:
    return tuple(issue for issue in issues if wanted(issue))


def _was(desk: Desk, issue: Issue) -> bool:
    """Tell whether our bot once wrote a dashboard there: someone has damaged its first line."""
    history = sure(desk.github.history(issue.number))
    return any(edit.editor == desk.bot and is_dashboard(edit.body or "") for edit in history.edits)


def _readable(desk: Desk, issue: Issue) -> Issue:
    if _is_of_later_version(desk, issue):
        raise Halt(
            f"The dashboard {issue.url} was written by a later version of Sluiceway: it is left alone. "
            "Use that version, or close the issue and take its label off."
        )
    other = _other_project(desk, issue)
    if other is not None:
        raise Halt(
            f"The dashboard {issue.url} shows {visible(other)}, not this project: a repo has one dashboard. "
            "Declare the stacks of both in one sluiceway.yaml."
        )
    return issue


def _other_project(desk: Desk, issue: Issue) -> str | None:
    """Return the ``sluiceway.yaml`` that an issue shows, where that is another than ours; None where ours was moved.

    A tick on a row of another project's must not deploy what this one calls the same.
    """
    root = parse(issue.body).root
    if root is None or root.project == desk.project:
        return None
    place = desk.session.project.root / os.path.relpath(root.project or ".", desk.project or ".")
    there = (name for name in NAMES if (place / name).is_file())
    return next(((Path(root.project) / name).as_posix() for name in there), None)


def _is_of_later_version(desk: Desk, issue: Issue) -> bool:
    """Tell whether our bot wrote the version that the first line names: a person may have written any there."""
    version = parse(issue.body).version or ""
    if not _LATER.fullmatch(version):
        return False
    history = sure(desk.github.history(issue.number))
    # An issue that was never edited has no edits: its body is as its author, our bot, created it.
    ours = [edit.body for edit in history.edits if edit.editor == desk.bot and edit.body is not None]
    return parse(ours[0]).version == version if ours else not history.edits
