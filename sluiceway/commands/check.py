"""``sluiceway check``: all problems of ``sluiceway.yaml``, the files it names, and the workflows. Starts no tool."""

import os
import sys
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

from sluiceway.commands.annotations import annotate
from sluiceway.commands.forms import problems_as
from sluiceway.commands.output import Output
from sluiceway.commands.project import Problems, Project, open_project
from sluiceway.commands.report_files import copies, write_copies
from sluiceway.commands.settings import Exit, Format, Settings, UsageProblem
from sluiceway.git_checkout import default_branch, top_of
from sluiceway.job_log.log import JobLog
from sluiceway.model.stacks import Problem
from sluiceway.model.text import number
from sluiceway.reports.lines import Line, as_text, line
from sluiceway.reports.text import problem_lines
from sluiceway.workflows import Checked, check_workflows


def run(settings: Settings, output: Output) -> int:
    """Report every problem at once; none is ``Exit.DONE``."""
    problems, project = _opened(settings)
    found = _workflows(settings)
    problems += found.problems
    warnings = (*(project.warnings if project else ()), *found.advice)
    _report(settings, output, problems, warnings, project)
    return Exit.USAGE if problems else Exit.DONE


def _opened(settings: Settings) -> tuple[tuple[Problem, ...], Project | None]:
    try:
        return (), open_project(settings)
    except Problems as found:
        return found.problems, None


def _workflows(settings: Settings) -> Checked:
    """Return what is to be said of the workflows of the checkout that the root lies in; a replay has none."""
    root = settings.root or Path()
    if settings.replay is not None or not root.is_dir():
        return Checked()
    top = top_of(root) or root
    found = check_workflows(top, lambda: _branch(settings, top))
    above = os.path.relpath(os.path.realpath(top), os.path.realpath(root))
    named = (_named(problems, Path(above)) for problems in found)
    return Checked(*named)


def _named(problems: tuple[Problem, ...], above: Path) -> tuple[Problem, ...]:
    """Return problems whose files are named from the root, as all others are."""
    return tuple(replace(problem, file=(above / problem.file).as_posix()) for problem in problems)


def _branch(settings: Settings, top: Path) -> str | None:
    """Return the default branch, by the event of the job where there is one."""
    from sluiceway.commands.github_run import facts, home  # noqa: PLC0415 - only for a filter of pushes

    try:
        told = home(facts(settings))
    except UsageProblem:
        told = None
    return told.branch if told else default_branch(top)


def _annotate(settings: Settings, problems: tuple[Problem, ...], warnings: tuple[Problem, ...]) -> None:
    if settings.github:
        with JobLog(sys.stderr, github=True) as log:
            annotate(log, settings, "error", problems)
            annotate(log, settings, "warning", warnings)


def _report(
    settings: Settings,
    output: Output,
    problems: tuple[Problem, ...],
    warnings: tuple[Problem, ...],
    project: Project | None,
) -> None:
    _annotate(settings, problems, warnings)
    stacks = project.stacks if project and not problems else ()
    lines = list(_lines(problems, warnings, project))

    def made(form: Format) -> str:
        return as_text(lines) if form is Format.TEXT else problems_as(form, problems, stacks)

    if settings.format is Format.TEXT:
        output.lines(lines)
    else:
        output.text(made(settings.format))
    write_copies(output, copies(settings), made)


def _lines(problems: tuple[Problem, ...], warnings: tuple[Problem, ...], project: Project | None) -> Iterator[Line]:
    yield from problem_lines(problems)
    yield from problem_lines(warnings, "warning")
    if project and not problems:
        count = number(len(project.stacks), "stack")
        yield line(f"No problems in {count}." if project.stacks else project.nothing())
