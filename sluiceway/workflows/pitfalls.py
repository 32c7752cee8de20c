"""Warns about dashboard workflows that are valid but still go wrong on GitHub.

A repo's settings can't be read from its files. So a warning that depends on a setting needs a sign
of it in the other workflows: one that runs in a merge queue, or all of them pinning their actions.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

from sluiceway.adapters.base import ChecksJobs
from sluiceway.adapters.registry import find_adapter
from sluiceway.config.document import printable
from sluiceway.workflows.remarks import Remark
from sluiceway.workflows.steps import Step, Workflow, get_job_steps

# These two search the text of a workflow, for `merge_group` outside a comment and for the value of
# each `uses` that names an action in another repo.
_MERGE_GROUP_EVENT = re.compile(rb"^[^#\n]*\bmerge_group\b", re.MULTILINE)
_REMOTE_ACTION = re.compile(rb"""^[ \t-]*uses:[ \t]*["']?(?!\./|docker:)([^\s"']+)""", re.MULTILINE)

_PINNED_ACTION = re.compile(r".*@[0-9a-f]{40}")
_HOSTED_RUNNER = re.compile(r"ubuntu-(?:latest|\d\d\.04)(?:-arm)?")
# Scripts, local actions and tool managers, which could install anything.
_OPAQUE_INSTALLER = re.compile(
    r"\.sh\b|\./|\b(?:make|just|task|asdf|aqua|brew|mise|nix|devbox|flox|hermit)\b"
)

# The environment that `init` gives to its job, regardless of the stacks' environments.
_DEFAULT_ENVIRONMENT = "sluiceway-dashboard"
_MAX_NAMED_ENVIRONMENTS = 3


class Stacks(NamedTuple):
    """The tools and the GitHub environments that the stacks in ``sluiceway.yaml`` use."""

    tools: tuple[str, ...] = ()
    environments: tuple[str, ...] = ()
    variables: tuple[str, ...] = ()
    """The variables of the environment that ``set`` reads."""


@dataclass(frozen=True, slots=True)
class RepoContext:
    """What the rest of the repo reveals. ``other_workflows`` don't run the dashboard."""

    stacks: Stacks
    other_workflows: Sequence[bytes]

    @property
    def has_merge_queue(self) -> bool:
        """Whether another workflow runs in a merge queue."""
        return any(map(_MERGE_GROUP_EVENT.search, self.other_workflows))

    @property
    def pins_actions(self) -> bool:
        """Whether the other workflows use actions, and pin every one to a full commit hash."""
        actions = []
        for content in self.other_workflows:
            actions += [uses.decode("ascii", "replace") for uses in _REMOTE_ACTION.findall(content)]
        return bool(actions) and all(map(_PINNED_ACTION.fullmatch, actions))


def find_pitfalls(workflow: Workflow, repo: RepoContext) -> Iterator[Remark]:
    """Yield the warnings for a dashboard workflow."""
    jobs = {step.job: workflow.jobs[step.job] for step in workflow.steps}
    yield from _check_merge_queue(workflow, repo)
    yield from _check_tools_installed(workflow, repo.stacks.tools)
    yield from _check_environments(workflow, repo.stacks.environments)
    yield from _check_job_names(jobs)
    if repo.pins_actions:
        yield from _check_actions_pinned(jobs)


def _check_merge_queue(workflow: Workflow, repo: RepoContext) -> Iterator[Remark]:
    """Warn unless exactly the jobs that check pull requests also run in the merge queue."""
    check_steps = []
    if "pull_request" in workflow.events:
        check_steps = [
            step
            for step in workflow.steps
            if step.command == "auto" and step.runs_on("pull_request")
        ]

    if "merge_group" not in workflow.events:
        if check_steps and repo.has_merge_queue:
            message = (
                "does not include `merge_group`, so as a required check this workflow never "
                "reports in the merge queue: add the event, and run only the check job on it"
            )
            yield Remark("warning", ("on",), message)
        return

    if check_steps and not any(step.may_run_on("merge_group") for step in check_steps):
        message = (
            "skips the job in a merge queue, which counts as passed: "
            "let it run on `merge_group` too"
        )
        yield Remark("warning", ("jobs", check_steps[0].job, "if"), message)

    check_jobs = {step.job for step in check_steps}
    for step in workflow.active_steps:
        if step.job not in check_jobs and step.runs_on("merge_group"):
            message = (
                "runs in a merge queue, with its permissions and credentials, on code that isn't "
                "merged: use its `if` to limit it to the events that it needs"
            )
            yield Remark("warning", ("jobs", step.job), message)


def _check_tools_installed(workflow: Workflow, tools: Sequence[str]) -> Iterator[Remark]:
    """Ask each tool's adapter whether the jobs that start tools install what it needs."""
    action_steps = {(step.job, step.index) for step in workflow.steps if step.uses}
    job_ids = dict.fromkeys(step.job for step in workflow.active_steps if step.starts_tools)
    for job_id in job_ids:
        job = workflow.jobs[job_id]
        other_steps = [
            step
            for index, step in enumerate(get_job_steps(job))
            if (job_id, index) not in action_steps
        ]
        if not _is_setup_visible(job, other_steps):
            continue

        job_steps = [step for step in workflow.steps if step.job == job_id]
        job_tools = [tool for tool in tools if any(step.may_start_tool(tool) for step in job_steps)]
        for adapter in map(find_adapter, job_tools):
            if isinstance(adapter, ChecksJobs):
                message = adapter.check_job(job["runs-on"], other_steps)
                if message:
                    yield Remark("warning", ("jobs", job_id), message)


def _is_setup_visible(job: Mapping[str, Any], steps: Sequence[Mapping[str, Any]]) -> bool:
    """Return whether a job starts on a fresh runner of GitHub's, and shows all that it installs."""
    if "container" in job or not _HOSTED_RUNNER.fullmatch(str(job.get("runs-on"))):
        return False
    return not any(
        _OPAQUE_INSTALLER.search(f"{step.get('uses')}\n{step.get('run')}") for step in steps
    )


def _check_environments(workflow: Workflow, environments: Sequence[str]) -> Iterator[Remark]:
    """Warn about jobs that deploy without the protection rules of the stacks' environments."""
    if not environments:
        return

    names = [f"`{printable(name)}`" for name in environments[:_MAX_NAMED_ENVIRONMENTS]]
    if len(environments) > _MAX_NAMED_ENVIRONMENTS:
        names.append("…")

    for step in workflow.steps:
        environment = workflow.jobs[step.job].get("environment")
        is_unused_default = environment == _DEFAULT_ENVIRONMENT and environment not in environments
        is_unprotected = environment is None or is_unused_default
        if not is_unprotected or not _may_deploy(workflow, step):
            continue

        if step.command == "apply":
            setting = "`environment: ${{ matrix.environment }}`"
        elif is_unused_default:
            setting = "one of those as its `environment`"
        else:
            setting = "an `environment`"
        message = (
            f"deploys stacks of {', '.join(names)}, but an environment's protection rules apply "
            f"only to jobs that name it: give the job {setting}"
        )
        yield Remark("warning", ("jobs", step.job), message)


def _may_deploy(workflow: Workflow, step: Step) -> bool:
    if step.command == "auto":
        # `auto` deploys after a tick, which is an edit of the issue.
        return "issues" in workflow.events and step.may_run_on("issues")
    return step.command == "apply"


def _check_job_names(jobs: Mapping[str, Any]) -> Iterator[Remark]:
    """Warn about names that use the matrix, which GitHub does not expand for a skipped job."""
    for job_id, job in jobs.items():
        _, _, name_expression = str(job.get("name", "")).partition("${{")
        if "if" in job and "matrix." in name_expression:
            message = "is shown unexpanded when the job is skipped: give the job a fixed name"
            yield Remark("warning", ("jobs", job_id, "name"), message)


def _check_actions_pinned(jobs: Mapping[str, Any]) -> Iterator[Remark]:
    """Warn about the first action that is not pinned to a commit."""
    for job_id, job in jobs.items():
        for index, step in enumerate(get_job_steps(job)):
            if _is_unpinned_action(step.get("uses")):
                message = (
                    "is not pinned to a full commit hash, unlike the actions in the other "
                    "workflows. If the repo requires pinning, this workflow won't start: "
                    "pin each of its actions"
                )
                yield Remark("warning", ("jobs", job_id, "steps", index, "uses"), message)
                return


def _is_unpinned_action(uses: object) -> bool:
    if not isinstance(uses, str) or uses.startswith(("./", "docker:")):
        return False
    return not _PINNED_ACTION.fullmatch(uses)
