"""Warns about jobs, in any workflow, that run Sluiceway's command line or push commits.

A pipeline runs ``sluiceway preview``, ``drift`` or ``deploy`` without the dashboard. Pushes matter
because GitHub starts no workflow for a push that is made with a job's own token, so the dashboard
would miss the commit.
"""

import re
from collections.abc import Iterator, Mapping
from typing import Any

from sluiceway.workflows.conditions import evaluate_condition
from sluiceway.workflows.remarks import Remark
from sluiceway.workflows.steps import (
    Workflow,
    as_mapping,
    as_strings,
    collect_job_conditions,
    get_job_steps,
)

_PIPELINE_HINT = re.compile(
    rb"\bsluiceway[ \t]+(?:preview|drift|deploy)\b|\bgit push\b|/git-auto-commit-action@"
)
_SLUICEWAY_COMMAND = re.compile(r"\bsluiceway[ \t]+(\w+)")

_SECRET = re.compile(r"\bsecrets\.(?!GITHUB_TOKEN\b)", re.IGNORECASE)
# A sign that a job already treats bots differently.
_BOT_CHECK = re.compile(r"dependabot|\[bot\]|\.type\b", re.IGNORECASE)

# A `git push` with up to four literal arguments. With variables, its target would be unknown.
_GIT_PUSH = re.compile(r"\bgit push((?: +[\w:/.-]+){0,4}) *(?:$|[;&|#])", re.MULTILINE)
_CHANGES_CHECKOUT = re.compile(r"\bgit (?:checkout|switch|clone|remote|init)\b")
_JOB_TOKEN = re.compile(r"github[._]token", re.IGNORECASE)
_STARTS_WORKFLOW = re.compile(r"gh workflow run|/dispatches\b|[-_]dispatch@|createWorkflowDispatch")
# On these events, a job is not known to be on the default branch.
_OTHER_BRANCH_EVENTS = frozenset({"pull_request", "pull_request_target", "workflow_call"})


def may_be_pipeline(content: bytes) -> bool:
    """Return, without parsing a workflow, whether ``check_pipeline`` may find something in it."""
    return _PIPELINE_HINT.search(content) is not None


def check_pipeline(workflow: Workflow, scanned_branch: str | None) -> Iterator[Remark]:
    """Yield the warnings for a workflow. ``scanned_branch`` is the dashboard's branch, if any."""
    may_miss_scan = not (
        _OTHER_BRANCH_EVENTS.issuperset(workflow.events)
        or _STARTS_WORKFLOW.search(str(workflow.jobs))
    )

    for job_id, job in workflow.jobs.items():
        commands = _find_commands(job)
        if "deploy" in commands and _may_run_on(workflow, job_id, "push"):
            yield from _check_review(workflow, job_id)
        if commands & {"preview", "drift"} and _may_run_on(workflow, job_id, "pull_request"):
            yield from _check_dependabot(workflow, job_id)
        if scanned_branch and may_miss_scan:
            yield from _check_pushes(job_id, job, scanned_branch)


def _find_commands(job: object) -> set[str]:
    commands = set()
    for step in get_job_steps(job):
        script = step.get("run")
        if isinstance(script, str):
            commands.update(_SLUICEWAY_COMMAND.findall(script))
    return commands


def _may_run_on(workflow: Workflow, job_id: str, event: str) -> bool:
    if event not in workflow.events:
        return False
    conditions = collect_job_conditions(workflow.jobs, job_id)
    return all(evaluate_condition(condition, event) is not False for condition in conditions)


def _check_review(workflow: Workflow, job_id: str) -> Iterator[Remark]:
    """Warn if a deploy job waits for its review while it occupies a concurrency group."""
    job = workflow.jobs[job_id]
    needed_jobs = [as_mapping(workflow.jobs.get(other)) for other in as_strings(job.get("needs"))]
    is_reviewed_earlier = any("environment" in needed for needed in needed_jobs)
    has_concurrency = "concurrency" in job or "concurrency" in workflow.data

    if "environment" in job and has_concurrency and not is_reviewed_earlier:
        message = (
            "lets every push deploy at once if it has no reviewers, and most private repos can't "
            "have any. If it has reviewers, an unanswered review holds up all later deploys: "
            "move the review to an earlier job, as examples/ci does"
        )
        yield Remark("warning", ("jobs", job_id, "environment"), message)


def _check_dependabot(workflow: Workflow, job_id: str) -> Iterator[Remark]:
    """Warn if a job needs a secret on pull requests, because Dependabot's don't get any."""
    job_text = str([workflow.jobs[job_id], collect_job_conditions(workflow.jobs, job_id)])
    if _SECRET.search(job_text) and not _BOT_CHECK.search(job_text):
        message = (
            "needs a secret, so it fails on Dependabot's pull requests, which get no secrets: "
            "add `github.actor != 'dependabot[bot]'` to its `if`"
        )
        yield Remark("warning", ("jobs", job_id), message)


def _check_pushes(job_id: str, job: object, branch: str) -> Iterator[Remark]:
    """Warn about the first step that pushes to ``branch`` with the job's own token."""
    steps = get_job_steps(job)
    pushing_steps = [index for index, step in enumerate(steps) if _pushes_to(step, branch)]
    if pushing_steps and _keeps_default_checkout(steps, branch):
        message = (
            "pushes with the job's own token, so GitHub starts no scan: use an app's token, or "
            "start the dashboard's workflow afterwards with `gh workflow run`"
        )
        yield Remark("warning", ("jobs", job_id, "steps", pushing_steps[0]), message)


def _pushes_to(step: Mapping[str, Any], branch: str) -> bool:
    """Return whether a step pushes to ``branch`` or to the branch that is checked out."""
    if "/git-auto-commit-action@" in str(step.get("uses")):
        inputs = as_mapping(step.get("with"))
        return str(inputs.get("branch", branch)) == branch

    for arguments in _GIT_PUSH.findall(str(step.get("run", ""))):
        positional = [word for word in arguments.split() if not word.startswith("-")]
        remote = positional[0] if positional else "origin"
        refspec = positional[1] if len(positional) > 1 else "HEAD"
        target = refspec.removeprefix("HEAD:").removeprefix("refs/heads/")
        if "--tags" not in arguments and remote == "origin" and target in ("HEAD", branch):
            return True
    return False


def _keeps_default_checkout(steps: list[Mapping[str, Any]], branch: str) -> bool:
    """Return whether a job checks out ``branch`` of this repo with its own token, and stays."""
    checkouts = [step for step in steps if str(step.get("uses")).startswith("actions/checkout@")]
    if not checkouts:
        return False

    scripts = str([step.get("run") for step in steps])
    if _CHANGES_CHECKOUT.search(scripts):
        return False
    return all(_is_default_checkout(as_mapping(step.get("with")), branch) for step in checkouts)


def _is_default_checkout(inputs: Mapping[str, Any], branch: str) -> bool:
    return (
        "repository" not in inputs
        and "ssh-key" not in inputs
        and inputs.get("ref", branch) == branch
        and inputs.get("persist-credentials") not in (False, "false")
        and _JOB_TOKEN.search(str(inputs.get("token", "github.token"))) is not None
    )
