"""``sluiceway check``: all problems of ``sluiceway.yaml``, the files it names, and the workflows. Starts no tool."""

import os
import sys
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path

from sluiceway.commands.arguments import Arguments, Exit, Format, UsageProblem
from sluiceway.commands.output import Output, copies, write_copies
from sluiceway.commands.project import Problems, Project, annotate_problems, open_project
from sluiceway.git_checkout import default_branch, top_of
from sluiceway.job_log.log import JobLog
from sluiceway.model.stacks import Problem, Stack
from sluiceway.model.text import number
from sluiceway.reports.lines import Line, as_text, line
from sluiceway.reports.text import problem_lines
from sluiceway.workflows import WorkflowReport, check_workflows


def run(args: Arguments, output: Output) -> int:
    """Report every problem at once; none is ``Exit.DONE``."""
    problems, project = _opened(args)
    found = _workflows(args)
    problems += found.problems
    warnings = (*(project.warnings if project else ()), *found.warnings)
    _report(args, output, problems, warnings, project)
    return Exit.USAGE if problems else Exit.DONE


def _opened(args: Arguments) -> tuple[tuple[Problem, ...], Project | None]:
    try:
        return (), open_project(args)
    except Problems as found:
        return found.problems, None


def _workflows(args: Arguments) -> WorkflowReport:
    """Return what is to be said of the workflows of the checkout that the root lies in; a replay has none."""
    root = args.root or Path()
    if args.replay is not None or not root.is_dir():
        return WorkflowReport()
    top = top_of(root) or root
    found = check_workflows(top, lambda: _branch(args, top))
    above = os.path.relpath(os.path.realpath(top), os.path.realpath(root))
    named = (_named(problems, Path(above)) for problems in found)
    return WorkflowReport(*named)


def _named(problems: tuple[Problem, ...], above: Path) -> tuple[Problem, ...]:
    """Return problems whose files are named from the root, as all others are."""
    return tuple(replace(problem, file=(above / problem.file).as_posix()) for problem in problems)


def _branch(args: Arguments, top: Path) -> str | None:
    """Return the default branch, by the event of the job where there is one."""
    from sluiceway.commands.github_run import facts, home  # noqa: PLC0415 - only for a filter of pushes

    try:
        told = home(facts(args))
    except UsageProblem:
        told = None
    return told.branch if told else default_branch(top)


def _annotate(args: Arguments, problems: tuple[Problem, ...], warnings: tuple[Problem, ...]) -> None:
    if args.github:
        with JobLog(sys.stderr, github=True) as log:
            annotate_problems(log, args, "error", problems)
            annotate_problems(log, args, "warning", warnings)


def _report(
    args: Arguments,
    output: Output,
    problems: tuple[Problem, ...],
    warnings: tuple[Problem, ...],
    project: Project | None,
) -> None:
    _annotate(args, problems, warnings)
    stacks = project.stacks if project and not problems else ()
    lines = list(_lines(problems, warnings, project))

    def made(form: Format) -> str:
        return as_text(lines) if form is Format.TEXT else problems_as(form, problems, stacks)

    if args.format is Format.TEXT:
        output.lines(lines)
    else:
        output.text(made(args.format))
    write_copies(output, copies(args), made)


def _lines(problems: tuple[Problem, ...], warnings: tuple[Problem, ...], project: Project | None) -> Iterator[Line]:
    yield from problem_lines(problems)
    yield from problem_lines(warnings, "warning")
    if project and not problems:
        count = number(len(project.stacks), "stack")
        yield line(f"No problems in {count}." if project.stacks else project.nothing())


def problems_as(form: Format, problems: Sequence[Problem], stacks: Sequence[Stack]) -> str:
    """Return what ``check`` found, in a form other than text."""
    match form:
        case Format.MARKDOWN:
            from sluiceway.reports.markdown import check_markdown  # noqa: PLC0415 - only for this form

            return check_markdown(problems, stacks)
        case Format.HTML:
            from sluiceway.reports.html import check_html  # noqa: PLC0415 - only for this form

            return check_html(problems, stacks)
        case Format.JUNIT:
            from sluiceway.reports.junit import check_junit  # noqa: PLC0415 - only for this form

            return check_junit(problems, stacks)
        case _:
            from sluiceway.reports.json import check_document, written  # noqa: PLC0415 - only for this form

            return written(check_document(problems, stacks))
