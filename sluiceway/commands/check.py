"""``sluiceway check``: validates ``sluiceway.yaml``, the files that it names, and the workflows.

No tool is started.
"""

import os
import sys
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from sluiceway.commands.arguments import Arguments, Exit, Format, UsageProblem
from sluiceway.commands.output import Output
from sluiceway.commands.project import ConfigProblems, Project, annotate_problems, open_project
from sluiceway.commands.stack_checks import check_stacks
from sluiceway.git_checkout import default_branch, find_checkout_top
from sluiceway.job_log.log import JobLog
from sluiceway.model.order import sorted_unique
from sluiceway.model.stacks import Problem, Stack
from sluiceway.model.text import format_count
from sluiceway.reports.lines import make_line
from sluiceway.reports.text import problem_lines
from sluiceway.workflows import Stacks, WorkflowReport, check_workflows


def run(args: Arguments, output: Output) -> int:
    """Report all errors and warnings at once. Only errors make the command fail."""
    errors: list[Problem] = []
    warnings: list[Problem] = []
    project = None
    try:
        project = open_project(args)
    except ConfigProblems as error:
        errors += error.problems

    if project:
        stack_errors, stack_warnings = check_stacks(project, args.environ)
        errors += stack_errors
        warnings += [*project.warnings, *project.remarks, *stack_warnings]

    workflow_report = _check_workflows(args, project)
    errors += workflow_report.problems
    warnings += workflow_report.warnings

    if args.github:
        with JobLog(sys.stderr, github=True) as log:
            annotate_problems(log, args, "error", errors)
            annotate_problems(log, args, "warning", warnings)

    lines = [*problem_lines(errors), *problem_lines(warnings, "warning")]
    stacks: Sequence[Stack] = ()
    if project and not errors:
        stacks = project.stacks
        lines.append(make_line(_describe_success(project)))
    output.report(args.format, lines, lambda report_format: _render(report_format, errors, stacks))
    return Exit.USAGE if errors else Exit.DONE


def _check_workflows(args: Arguments, project: Project | None) -> WorkflowReport:
    """Check the workflows of the checkout that contains the root."""
    root = args.root or Path()
    if args.replay is not None or not root.is_dir():
        return WorkflowReport()

    top = find_checkout_top(root) or root
    needs = _list_workflow_needs(project) if project else None
    report = check_workflows(top, lambda: _find_default_branch(args, top), needs)

    # Name the files relative to the root, like those of all other problems.
    top_from_root = Path(os.path.relpath(os.path.realpath(top), os.path.realpath(root)))
    return WorkflowReport(
        _prefix_files(report.problems, top_from_root), _prefix_files(report.warnings, top_from_root)
    )


def _prefix_files(problems: Sequence[Problem], prefix: Path) -> tuple[Problem, ...]:
    return tuple(replace(problem, file=(prefix / problem.file).as_posix()) for problem in problems)


def _list_workflow_needs(project: Project) -> Stacks:
    """Return the tools, GitHub environments and variables that a workflow has to provide."""
    tools = []
    environments = []
    variables = []
    for stack in project.stacks:
        # A found stack needs no tool, because it is skipped if its tool is missing.
        if stack.origin == "entry":
            tools.append(stack.tool)
        variables += [setting.env for setting in stack.settings if setting.env]
        entry = project.config.entry(stack.id)
        if entry and entry.environment:
            environments.append(entry.environment)
    return Stacks(sorted_unique(tools), sorted_unique(environments), sorted_unique(variables))


def _find_default_branch(args: Arguments, top: Path) -> str | None:
    """Return the default branch from the job's event, or else from the checkout."""
    from sluiceway.commands.github_run import WorkflowRun  # noqa: PLC0415 - only for push filters

    try:
        branch = WorkflowRun.from_arguments(args).default_branch
    except UsageProblem:
        branch = ""
    return branch or default_branch(top)


def _describe_success(project: Project) -> str:
    if not project.stacks:
        return project.why_no_stacks()
    return f"No problems in {format_count(len(project.stacks), 'stack')}."


def _render(report_format: Format, errors: Sequence[Problem], stacks: Sequence[Stack]) -> str:
    from sluiceway.reports import html, json, junit, markdown  # noqa: PLC0415 - text needs none

    if report_format is Format.JSON:
        return json.to_json(json.check_document(errors, stacks))
    if report_format is Format.HTML:
        return html.check_html(errors, stacks)
    if report_format is Format.JUNIT:
        return junit.check_junit(errors, stacks)
    return markdown.check_markdown(errors, stacks)
