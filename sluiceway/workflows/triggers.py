"""Checks the ``on`` of a dashboard workflow for unsafe events, and for filters that drop events."""

import re
from collections.abc import Callable, Iterator

from sluiceway.config.document import printable
from sluiceway.workflows.remarks import Remark
from sluiceway.workflows.steps import Workflow, as_mapping, as_strings

# Only branch filters with a few stars and no other special character are evaluated. More stars
# could make matching slow.
_SIMPLE_BRANCH_FILTER = re.compile(r"[\w./-]*(?:\*{1,2}[\w./-]+){0,4}\*{0,2}")
_WILDCARD_PATTERNS = {"**": ".*", "*": "[^/]*"}


def check_pull_request_target(workflow: Workflow) -> Iterator[Remark]:
    """Report steps that run on ``pull_request_target``, which hands the repo's token to forks."""
    event = "pull_request_target"
    if event not in workflow.events:
        return

    message = (
        f"Sluiceway doesn't run on {event}, which gives the repo's token to pull requests "
        "from forks: use pull_request"
    )
    steps = [step for step in workflow.steps if step.command]
    if any(step.runs_on(event) for step in steps):
        yield Remark("error", ("on", event), message)
        return

    uncertain_jobs = [f"`{printable(step.job)}`" for step in steps if step.may_run_on(event)]
    if uncertain_jobs:
        jobs = " or ".join(dict.fromkeys(uncertain_jobs))
        yield Remark("warning", ("on", event), f"{message} if {jobs} runs on this event")


def check_event_filters(
    workflow: Workflow, get_default_branch: Callable[[], str | None]
) -> Iterator[Remark]:
    """Warn about filters that drop an event that the dashboard needs."""
    yield from _check_issue_types(workflow)
    yield from _check_pull_request_types(workflow)
    yield from _check_branch_filter(workflow, "branches", get_default_branch)
    yield from _check_branch_filter(workflow, "branches-ignore", get_default_branch)


def _check_issue_types(workflow: Workflow) -> Iterator[Remark]:
    # Without `types`, every change to an issue starts the workflow.
    types = _get_filter(workflow, "issues", "types")
    if types and "edited" not in types and workflow.may_run(("auto", "resolve"), "issues"):
        message = "does not include `edited`, so ticking a box starts nothing: add it"
        yield Remark("warning", ("on", "issues", "types"), message)


def _check_pull_request_types(workflow: Workflow) -> Iterator[Remark]:
    event = "pull_request"
    if event not in workflow.events or not workflow.may_run(("pr-preview",), event):
        return

    # GitHub reports a new base branch as `edited`, which is not among the default types.
    if "edited" not in _get_filter(workflow, event, "types"):
        message = (
            "starts no preview when a pull request's base is changed to the default branch: "
            "set `types: [opened, synchronize, reopened, edited]`"
        )
        yield Remark("warning", ("on", event), message)


def _check_branch_filter(
    workflow: Workflow, key: str, get_default_branch: Callable[[], str | None]
) -> Iterator[Remark]:
    """Warn if ``branches`` or ``branches-ignore`` drops the pushes to the default branch."""
    patterns = _get_filter(workflow, "push", key)
    if not patterns or not all(map(_SIMPLE_BRANCH_FILTER.fullmatch, patterns)):
        return
    if not workflow.may_scan_on_push:
        return
    branch = get_default_branch()
    if not branch:
        return

    is_listed = any(_matches_branch(pattern, branch) for pattern in patterns)
    if key == "branches" and not is_listed:
        remedy = "add it to the list"
    elif key == "branches-ignore" and is_listed:
        remedy = "remove it from the list"
    else:
        return

    message = (
        f"excludes the default branch `{printable(branch)}`, so pushes to it don't update the "
        f"dashboard: {remedy}"
    )
    yield Remark("warning", ("on", "push", key), message)


def _get_filter(workflow: Workflow, event: str, key: str) -> list[str]:
    filters = as_mapping(workflow.events.get(event))
    return as_strings(filters.get(key))


def _matches_branch(pattern: str, branch: str) -> bool:
    parts = re.split(r"(\*\*|\*)", pattern)
    regex = "".join(_WILDCARD_PATTERNS.get(part, re.escape(part)) for part in parts)
    return re.fullmatch(regex, branch) is not None
