"""The workflows of a repo that run Sluiceway, checked by files alone: no token, no tool, no GitHub.

Decision 0115 says what is a problem and what is advice. Only what can't work
on GitHub is a problem: nobody's unusual workflow, if it is right, may be refused.
"""

from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

from sluiceway.config.document import Finding, parse, problems_of
from sluiceway.config.file import decode
from sluiceway.model.stacks import Problem
from sluiceway.workflows.files import Candidate, candidates, is_ours

__all__ = ["Checked", "check_workflows"]

_EMPTY = "is empty: put a workflow there, docs/dashboard.md shows one, or remove the file"
_NO_MAPPING = "expected a mapping with `on` and `jobs`: docs/dashboard.md shows a workflow"
_LIMITS = ("is nested more", "holds more than")
"""How begins what is too much for us, and may be right for GitHub."""


class Checked(NamedTuple):
    """What is wrong with the workflows, and what had better be otherwise; files are relative to the checkout."""

    problems: tuple[Problem, ...] = ()
    advice: tuple[Problem, ...] = ()


def check_workflows(top: Path, branch: Callable[[], str | None]) -> Checked:
    """Check each workflow of the checkout at ``top`` that runs Sluiceway.

    ``branch`` gives the default branch, None where that can't be told; it is asked only where a workflow filters
    pushes. Never raises for what the files hold.
    """
    problems: list[Problem] = []
    advice: list[Problem] = []
    for candidate in candidates(top):
        wrong, better = _told(candidate, top, branch)
        problems += problems_of(wrong, candidate.file)
        advice += problems_of(better, candidate.file)
    return Checked(tuple(problems), tuple(advice))


def _told(candidate: Candidate, top: Path, branch: Callable[[], str | None]) -> tuple[list[Finding], list[Finding]]:
    """Return what is wrong with one file, and what is advice."""
    text = decode(candidate.content)
    if isinstance(text, Finding):
        return [], [text]
    from sluiceway.workflows.rules import tell  # noqa: PLC0415 - most repos have no such workflow
    from sluiceway.workflows.steps import workflow_of  # noqa: PLC0415

    root, findings = parse(text, empty=_EMPTY)
    if root is None:
        fatal = findings[-1:]
        return ([], fatal) if fatal[0].problem.startswith(_LIMITS) else (fatal, [])
    workflow = workflow_of(root, top)
    if workflow is None:
        return [Finding(root.position, (), _NO_MAPPING)], []
    told = tell(workflow, branch) if workflow.steps or is_ours(candidate) else None
    return (told.problems, told.advice) if told else ([], [])
