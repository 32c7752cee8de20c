"""Checks the workflows of a repo, and collects the problems and warnings by file.

A dashboard workflow is one that runs Sluiceway's commands for GitHub, such as ``auto`` or ``scan``.
All rules apply to it. Other workflows are only checked by the rules in ``pipelines``.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from pathlib import Path
from typing import NamedTuple

from sluiceway.config.document import Finding, find_position, parse, printable, to_problems
from sluiceway.config.file import decode
from sluiceway.model.stacks import Problem
from sluiceway.workflows.files import DEFAULT_FILES, is_dashboard_workflow, read_workflow_files
from sluiceway.workflows.permissions import check_permissions
from sluiceway.workflows.pipelines import check_pipeline, may_be_pipeline
from sluiceway.workflows.pitfalls import RepoContext, Stacks, find_pitfalls
from sluiceway.workflows.remarks import Level, Remark
from sluiceway.workflows.steps import Step, Workflow
from sluiceway.workflows.triggers import check_event_filters, check_pull_request_target
from sluiceway.workflows.variables import check_set_variables

# Without --action, `init` writes a placeholder as the action's owner. Older versions wrote the
# second one.
_PLACEHOLDER_OWNERS = ("your.org/", "your-org/")

_EMPTY_FILE = "is empty: add a workflow (see docs/dashboard.md) or remove the file"

_Findings = list[tuple[Level, Finding]]


class WorkflowReport(NamedTuple):
    """The problems and warnings of all workflows. File names are relative to the checkout."""

    problems: tuple[Problem, ...] = ()
    warnings: tuple[Problem, ...] = ()


def check_workflows(
    checkout: Path, get_default_branch: Callable[[], str | None], stacks: Stacks | None = None
) -> WorkflowReport:
    """Check the workflows of a checkout. No content of a file makes this raise.

    ``get_default_branch`` returns None if the branch is unknown. It is called only if needed.
    """
    contents = dict(read_workflow_files(checkout))
    dashboard_files = {
        file for file, content in contents.items() if is_dashboard_workflow(checkout, file, content)
    }
    pipeline_files = {file for file, content in contents.items() if may_be_pipeline(content)}

    workflows: dict[str, Workflow] = {}
    findings: dict[str, _Findings] = {}
    for file in sorted(dashboard_files | pipeline_files):
        parsed = _parse_workflow(contents[file], checkout)
        if isinstance(parsed, Workflow):
            workflows[file] = parsed
        elif file in dashboard_files:
            findings[file] = [parsed]

    scanned_branch = None
    if pipeline_files and any(workflow.may_scan_on_push for workflow in workflows.values()):
        scanned_branch = get_default_branch() or "main"
    other_workflows = [content for file, content in contents.items() if file not in dashboard_files]
    repo = RepoContext(stacks or Stacks(), other_workflows)

    for file, workflow in workflows.items():
        remarks: list[Remark] = []
        if file in dashboard_files:
            remarks += _check_dashboard_workflow(file, workflow, get_default_branch)
            remarks += find_pitfalls(workflow, repo)
            remarks += check_set_variables(workflow, repo.stacks.variables)
        remarks += check_pipeline(workflow, scanned_branch)
        findings[file] = _locate_remarks(workflow, remarks)

    return WorkflowReport(_select_level(findings, "error"), _select_level(findings, "warning"))


def _parse_workflow(content: bytes, checkout: Path) -> Workflow | tuple[Level, Finding]:
    """Return the workflow in a file, or the reason why the file can't be parsed."""
    text = decode(content)
    if isinstance(text, Finding):
        return "warning", text

    root, findings = parse(text, empty=_EMPTY_FILE)
    if root is None:
        fatal = findings[-1]
        # A file that exceeds a limit of our parser may still be valid for GitHub.
        level: Level = "warning" if fatal.exceeds_limit else "error"
        return level, fatal
    return Workflow.from_document(root, checkout)


def _check_dashboard_workflow(
    file: str, workflow: Workflow, get_default_branch: Callable[[], str | None]
) -> Iterator[Remark]:
    if not isinstance(workflow.root.data, dict):
        message = "expected a mapping with `on` and `jobs`: see docs/dashboard.md for an example"
        yield Remark("error", (), message)
        return

    if "on" not in workflow.data and (workflow.steps or file in DEFAULT_FILES):
        message = "has no `on`, so it never runs: add the events that docs/dashboard.md lists"
        yield Remark("error", (), message)

    yield from _check_placeholder(workflow)
    for step in workflow.active_steps:
        if step.starts_tools:
            yield from _check_environment_variables(step)
    yield from check_pull_request_target(workflow)
    yield from check_permissions(workflow)
    yield from check_event_filters(workflow, get_default_branch)


def _check_placeholder(workflow: Workflow) -> Iterator[Remark]:
    """Report the placeholder for the action once, however many steps use it."""
    steps = [step for step in workflow.steps if step.uses.lower().startswith(_PLACEHOLDER_OWNERS)]
    if not steps:
        return

    first, *others = steps
    lines = [find_position(workflow.root, (*step.path, "uses")).line for step in others]
    other_lines = "".join(f" and in line {line}" for line in lines)
    message = (
        f"`{printable(first.uses)}` is a placeholder: replace it here{other_lines} with the "
        "repository of Sluiceway's action, as OWNER/NAME@REF"
    )
    yield Remark("error", (*first.path, "uses"), message)


def _check_environment_variables(step: Step) -> Iterator[Remark]:
    """Warn about variables that reach the tools by accident, or that never reach them."""
    if step.uses:
        remedy = "set it only for a step that needs it"
    else:
        remedy = "rename it to INPUT_TOKEN, which is not passed on"

    for env_path, variables in step.env.items():
        for name, value in variables.items():
            # A command line takes its token from INPUT_TOKEN.
            is_own_token = name == "INPUT_TOKEN" and not step.uses
            if name == "GITHUB_TOKEN" and value:
                message = f"is passed to every tool that Sluiceway starts: {remedy}"
                yield Remark("warning", (*env_path, name), message)
            elif name.startswith("INPUT_") and not is_own_token:
                message = "is not passed to any tool, because it starts with INPUT_: rename it"
                yield Remark("warning", (*env_path, name), message)


def _locate_remarks(workflow: Workflow, remarks: Iterable[Remark]) -> _Findings:
    """Add the position in the file to each remark, and drop duplicates."""
    findings = []
    for remark in dict.fromkeys(remarks):
        position = find_position(workflow.root, remark.path)
        findings.append((remark.level, Finding(position, remark.path, remark.message)))
    return findings


def _select_level(findings: Mapping[str, _Findings], wanted: Level) -> tuple[Problem, ...]:
    problems: list[Problem] = []
    for file in sorted(findings):
        selected = [finding for level, finding in findings[file] if level == wanted]
        problems += to_problems(selected, file)
    return tuple(problems)
