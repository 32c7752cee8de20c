"""``sluiceway check``: all problems of ``sluiceway.yaml``, the files it names, and the workflows. Starts no tool."""

import os
import sys
from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import cache
from pathlib import Path

from sluiceway.adapters.base import FileProblem, Warns
from sluiceway.adapters.encrypted_files import as_check_problems
from sluiceway.adapters.registry import find_adapter
from sluiceway.commands.arguments import Arguments, Exit, Format, UsageProblem
from sluiceway.commands.output import Output
from sluiceway.commands.project import ConfigProblems, Project, annotate_problems, open_project
from sluiceway.config.discovery import key_path
from sluiceway.config.document import Finding, to_problems
from sluiceway.config.reading import read_config
from sluiceway.git_checkout import default_branch, find_checkout_top
from sluiceway.job_log.log import JobLog
from sluiceway.model.order import sorted_unique
from sluiceway.model.sops import encrypted_file_reason
from sluiceway.model.stacks import Problem, Stack
from sluiceway.model.text import format_count
from sluiceway.processes.env_files import Variables, read_env_file
from sluiceway.reports.lines import make_line
from sluiceway.reports.text import problem_lines
from sluiceway.workflows import Stacks, WorkflowReport, check_workflows


def run(args: Arguments, output: Output) -> int:
    """Report every problem at once; none is ``Exit.DONE``."""
    try:
        project = open_project(args)
    except ConfigProblems as found:
        project, problems = None, found.problems
    else:
        problems = ()
    workflows = _workflows(args, project)
    problems += workflows.problems
    warnings = workflows.warnings
    if project:
        stack_errors, stack_warnings = _stack_findings(args, project)
        problems = (*stack_errors, *problems)
        warnings = (*project.warnings, *project.remarks, *stack_warnings, *warnings)
    if args.github:
        with JobLog(sys.stderr, github=True) as log:
            annotate_problems(log, args, "error", problems)
            annotate_problems(log, args, "warning", warnings)
    lines = [*problem_lines(problems), *problem_lines(warnings, "warning")]
    stacks = project.stacks if project and not problems else ()
    if project and not problems:
        lines.append(
            make_line(
                f"No problems in {format_count(len(stacks), 'stack')}."
                if stacks
                else project.why_no_stacks()
            )
        )
    output.report(args.format, lines, lambda form: _render(form, problems, stacks))
    return Exit.USAGE if problems else Exit.DONE


def _stack_findings(
    args: Arguments, project: Project
) -> tuple[tuple[Problem, ...], tuple[Problem, ...]]:
    """Return the errors and the warnings that only ``check`` looks for. A stack without an entry gets only errors."""
    indexes = {entry.stack.id: entry.index for entry in project.config.entries}
    reading = cache(
        lambda: read_config(project.root, find_adapter)
    )  # only for the lines of findings
    errors, warnings = list[Problem](), list[Problem]()
    for stack in project.stacks:
        for finding in (
            _findings_of(stack, project.root, args.environ) if stack.origin != "unasked" else ()
        ):
            if stack.id in indexes:
                key = ("stacks", indexes[stack.id], *key_path(finding.key))
                problems = to_problems(
                    [Finding(reading().position(key), key, finding.problem)], reading().file
                )
                (errors if finding.fails_preview else warnings).extend(problems)
            elif finding.fails_preview:
                errors.append(Problem(stack.path, 0, "", finding.problem))
    return tuple(sorted(errors, key=lambda error: (error.file, error.line))), tuple(warnings)


def _findings_of(stack: Stack, root: Path, environ: Mapping[str, str]) -> list[FileProblem]:
    """Return what the adapter warns of. If the env file can't be read here, only errors count: it may hold the rest."""
    adapter: object = find_adapter(stack.tool)
    variables = read_env_file(root / stack.env_file) if stack.env_file else Variables()
    environment = {**environ, **variables} if isinstance(variables, Variables) else environ
    findings = adapter.warnings(stack, root, environment) if isinstance(adapter, Warns) else []
    if isinstance(variables, Variables):
        return findings
    encrypted = as_check_problems(
        [encrypted_file_reason(stack.env_file or "")] if variables.is_encrypted else []
    )
    errors = [finding for finding in findings if finding.fails_preview]
    return [*(replace(problem, key="envFile") for problem in encrypted), *errors]


def _workflows(args: Arguments, project: Project | None) -> WorkflowReport:
    """Check the workflows of the checkout that the root lies in; their files are named from the root, as all others."""
    root = args.root or Path()
    if args.replay is not None or not root.is_dir():
        return WorkflowReport()
    top = find_checkout_top(root) or root
    above = Path(os.path.relpath(os.path.realpath(top), os.path.realpath(root)))
    found = check_workflows(
        top, lambda: _branch(args, top), _asked_of_workflows(project) if project else None
    )
    return WorkflowReport(
        *(tuple(replace(it, file=(above / it.file).as_posix()) for it in some) for some in found)
    )


def _asked_of_workflows(project: Project) -> Stacks:
    entries = (project.config.entry(stack.id) for stack in project.stacks)
    environments = sorted_unique(
        entry.environment for entry in entries if entry and entry.environment
    )
    # A stack that was only found is skipped where its tool is missing.
    return Stacks(
        sorted_unique(stack.tool for stack in project.stacks if stack.origin == "entry"),
        environments,
    )


def _branch(args: Arguments, top: Path) -> str | None:
    """Return the default branch, by the event of the job where there is one."""
    from sluiceway.commands.github_run import WorkflowRun  # noqa: PLC0415 - only for a filter of pushes

    try:
        branch = WorkflowRun.from_arguments(args).default_branch
    except UsageProblem:
        branch = ""
    return branch or default_branch(top)


def _render(form: Format, problems: Sequence[Problem], stacks: Sequence[Stack]) -> str:
    from sluiceway.reports import html, json, junit, markdown  # noqa: PLC0415 - text needs none of them

    if form is Format.JSON:
        return json.to_json(json.check_document(problems, stacks))
    others = {
        Format.HTML: html.check_html,
        Format.JUNIT: junit.check_junit,
        Format.MARKDOWN: markdown.check_markdown,
    }
    return others[form](problems, stacks)
