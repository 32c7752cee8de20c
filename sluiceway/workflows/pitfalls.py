"""What is valid in a workflow and still goes wrong on GitHub. All of it is a warning (decision 0115).

The settings of a repo can't be read from its files. So a warning that depends on one needs a sign of it: another
workflow that runs in a merge queue, or others that all pin their actions.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

from sluiceway.adapters.base import ChecksJobs
from sluiceway.adapters.registry import find_adapter
from sluiceway.config.document import printable
from sluiceway.model.paths import Path
from sluiceway.workflows.conditions import holds
from sluiceway.workflows.steps import Step, Workflow, job_conditions, mapping, texts

Pitfall = tuple[Path, str]

_QUEUE = "merge_group"
_NAMES_QUEUE = re.compile(rb"^[^#\n]*\bmerge_group\b", re.MULTILINE)
_USES = re.compile(rb"""^[ \t-]*uses:[ \t]*["']?(?!\./|docker:)([^\s"']+)""", re.MULTILINE)
_PINNED = re.compile(r".*@[0-9a-f]{40}")
_WORTH_READING = re.compile(
    rb"\bsluiceway[ \t]+(?:preview|drift|deploy)\b|\bgit push\b|/git-auto-commit-action@"
)
_PUSH = re.compile(r"\bgit push((?: +[\w:/.-]+){0,4}) *(?:$|[;&|#])", re.MULTILINE)
_SECRET = re.compile(r"\bsecrets\.(?!GITHUB_TOKEN\b)", re.IGNORECASE)
_STARTS_ANOTHER = re.compile(r"gh workflow run|/dispatches\b|[-_]dispatch@|createWorkflowDispatch")
_OUT_OF_SIGHT = re.compile(
    r"\.sh\b|\./|\b(?:make|just|task|asdf|aqua|brew|mise|nix|devbox|flox|hermit)\b"
)
"""Scripts, the repo's own actions and managers of tools: what these install can't be told."""
_MOST_NAMED = 3
_OF_INIT = "sluiceway-dashboard"
"""The environment that `init` gives its job, whatever the stacks name later."""


class Stacks(NamedTuple):
    """What the stacks of ``sluiceway.yaml`` ask of a workflow: their tools, and the environments that they name."""

    tools: tuple[str, ...] = ()
    environments: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Surroundings:
    """What the rest of a repo tells: ``others`` are the contents of the workflows that don't run the dashboard."""

    stacks: Stacks
    others: Sequence[bytes]

    @property
    def has_merge_queue(self) -> bool:
        """Whether another workflow runs in one."""
        return any(map(_NAMES_QUEUE.search, self.others))

    @property
    def pins_actions(self) -> bool:
        """Whether the other workflows use actions, and name each by a full commit."""
        used = [
            found.decode("ascii", "replace")
            for content in self.others
            for found in _USES.findall(content)
        ]
        return bool(used) and all(map(_PINNED.fullmatch, used))


def of_dashboard(workflow: Workflow, around: Surroundings) -> Iterator[Pitfall]:
    """Yield the pitfalls of a workflow that runs the dashboard."""
    jobs = {step.job: workflow.jobs[step.job] for step in workflow.steps}
    yield from _merge_queue(workflow, around)
    yield from _tools(workflow, around.stacks.tools)
    yield from _environments(workflow, around.stacks.environments)
    for name, job in jobs.items():
        if "if" in job and "matrix." in str(job.get("name", "")).partition("${{")[2]:
            yield (
                ("jobs", name, "name"),
                "shows as it is written wherever the job is skipped: give it a fixed name",
            )
    if (loose := list(_not_pinned(jobs))) and around.pins_actions:
        words = "is no full commit, unlike those in the other workflows, and where the repo demands one nothing starts"
        yield loose[0], f"{words}: name each action here by its commit"


def _not_pinned(jobs: Mapping[str, Any]) -> Iterator[Path]:
    for name, job in jobs.items():
        for index, step in enumerate(_steps(job)):
            uses = step.get("uses")
            if (
                isinstance(uses, str)
                and not uses.startswith(("./", "docker:"))
                and not _PINNED.fullmatch(uses)
            ):
                yield "jobs", name, "steps", index, "uses"


def _merge_queue(workflow: Workflow, around: Surroundings) -> Iterator[Pitfall]:
    auto = [step for step in workflow.steps if step.command == "auto"]
    checks = [
        step for step in auto if "pull_request" in workflow.events and step.runs_on("pull_request")
    ]
    if _QUEUE not in workflow.events:
        if checks and around.has_merge_queue:
            words = "leaves out `merge_group`, so as a required check this never reports in the merge queue"
            yield ("on",), f"{words}: add it, and let only the job that checks run on it"
        return
    if checks and all(step.runs_on(_QUEUE) is False for step in checks):
        words = (
            "is skipped in a merge queue, which counts as passed: let it run on `merge_group` too"
        )
        yield ("jobs", checks[0].job, "if"), words
    meant = {step.job for step in checks}
    unmerged = (step for step in workflow.steps if step.job not in meant and step.runs_on(_QUEUE))
    for job in dict.fromkeys(step.job for step in unmerged if workflow.is_at_work(step)):
        words = (
            "starts in a merge queue, with its rights and credentials, on code that isn't merged"
        )
        yield ("jobs", job), f"{words}: list the events that it is for in its `if`"


def _tools(workflow: Workflow, tools: Sequence[str]) -> Iterator[Pitfall]:
    """Ask the adapters about the jobs that start on a fresh runner of GitHub's, and whose steps are all in sight."""
    own = {step.path for step in workflow.steps if step.uses}
    for name in dict.fromkeys(
        step.job for step in workflow.steps if step.starts_tools and workflow.is_at_work(step)
    ):
        job = workflow.jobs[name]
        steps = [
            step
            for index, step in enumerate(_steps(job))
            if ("jobs", name, "steps", index) not in own
        ]
        hosted = (
            re.fullmatch(r"ubuntu-(?:latest|\d\d\.04)(?:-arm)?", str(job.get("runs-on")))
            is not None
        )
        done = "\n".join(str(step.get(key)) for step in steps for key in ("uses", "run"))
        if hosted and "container" not in job and not _OUT_OF_SIGHT.search(done):
            for adapter in map(find_adapter, tools):
                if isinstance(adapter, ChecksJobs) and (
                    words := adapter.check_job(job["runs-on"], steps)
                ):
                    yield ("jobs", name), words


def _environments(workflow: Workflow, environments: Sequence[str]) -> Iterator[Pitfall]:
    def deploys(step: Step) -> bool:
        on_ticks = (
            step.command == "auto"
            and "issues" in workflow.events
            and step.runs_on("issues") is not False
        )
        return on_ticks or step.command == "apply"

    for step in filter(deploys, workflow.steps) if environments else ():
        own = workflow.jobs[step.job].get("environment")
        if own is None or (own == _OF_INIT and own not in environments):
            named = ", ".join(f"`{printable(name)}`" for name in environments[:_MOST_NAMED])
            named += ", …" * (len(environments) > _MOST_NAMED)
            which = (
                "`environment: ${{ matrix.environment }}`"
                if step.command == "apply"
                else "an `environment`"
            )
            which = (
                "one of those as its `environment`" if own and step.command != "apply" else which
            )
            words = f"deploys stacks of {named}, but an environment's rules hold back only a job that names it"
            yield ("jobs", step.job), f"{words}: give the job {which}"


def is_worth_reading(content: bytes) -> bool:
    """Tell, without parsing it, whether :func:`of_any` may find something in a workflow."""
    return _WORTH_READING.search(content) is not None


def of_any(workflow: Workflow, scanned: str | None) -> Iterator[Pitfall]:
    """Yield the pitfalls of jobs that preview, deploy or push. The dashboard shows the branch ``scanned``, if any."""
    elsewhere = workflow.events.keys() <= {"pull_request", "pull_request_target", "workflow_call"}
    branch = None if elsewhere or _STARTS_ANOTHER.search(str(workflow.jobs)) else scanned
    for name, job in workflow.jobs.items():
        scripts = "\n".join(
            script for step in _steps(job) if isinstance(script := step.get("run"), str)
        )
        commands = set(re.findall(r"\bsluiceway[ \t]+(\w+)", scripts))
        if "deploy" in commands and _may_run(workflow, name, "push"):
            yield from _review(workflow, name)
        if commands & {"preview", "drift"} and _may_run(workflow, name, "pull_request"):
            yield from _dependabot(workflow, name)
        if branch:
            yield from _silent_pushes(name, job, branch)


def _review(workflow: Workflow, name: str) -> Iterator[Pitfall]:
    job = workflow.jobs[name]
    reviewed = any(
        "environment" in mapping(workflow.jobs.get(other)) for other in texts(job.get("needs"))
    )
    if (
        "environment" in job
        and not reviewed
        and ("concurrency" in job or "concurrency" in workflow.data)
    ):
        words = (
            "without reviewers, which most private repos can't have, lets each push deploy at once; with them, one "
            "that is not answered holds up all later deploys: review in a job before this one, as examples/ci does"
        )
        yield ("jobs", name, "environment"), words


def _dependabot(workflow: Workflow, name: str) -> Iterator[Pitfall]:
    text = str([workflow.jobs[name], job_conditions(workflow.jobs, name)])
    if _SECRET.search(text) and not re.search(r"dependabot|\[bot\]|\.type\b", text, re.IGNORECASE):
        words = "needs a secret, and fails on Dependabot's pull requests, which get none"
        yield ("jobs", name), f"{words}: add `github.actor != 'dependabot[bot]'` to its `if`"


def _silent_pushes(name: str, job: Mapping[str, Any], branch: str) -> Iterator[Pitfall]:
    pushes = [index for index, step in enumerate(_steps(job)) if _pushes(step, branch)]
    if pushes and _works_on(job, branch):
        words = "pushes with the job's own token, for which GitHub starts no scan: use an app's token, or end with"
        yield (
            ("jobs", name, "steps", pushes[0]),
            f"{words} `gh workflow run` of the dashboard's workflow",
        )


def _pushes(step: Mapping[str, Any], branch: str) -> bool:
    """Tell whether a step pushes to the branch that is checked out, or to ``branch``."""
    if "/git-auto-commit-action@" in str(step.get("uses")):
        return str(mapping(step.get("with")).get("branch", branch)) == branch
    for found in _PUSH.findall(str(step.get("run", ""))):
        words = [word for word in found.split() if not word.startswith("-")]
        target = words[1].removeprefix("HEAD:").removeprefix("refs/heads/") if words[1:] else "HEAD"
        if "--tags" not in found and words[:1] in ([], ["origin"]) and target in ("HEAD", branch):
            return True
    return False


def _works_on(job: Mapping[str, Any], branch: str) -> bool:
    """Tell whether a job stays on ``branch`` of this repo, and pushes with the token that it was given."""
    given = [
        mapping(step.get("with"))
        for step in _steps(job)
        if str(step.get("uses")).startswith("actions/checkout@")
    ]
    scripts = str([step.get("run") for step in _steps(job)])
    plain = all(
        inputs.keys().isdisjoint({"repository", "ssh-key"})
        and inputs.get("ref", branch) == branch
        and inputs.get("persist-credentials") not in (False, "false")
        and re.search(r"github[._]token", str(inputs.get("token", "github.token")), re.IGNORECASE)
        for inputs in given
    )
    return (
        bool(given)
        and plain
        and not re.search(r"\bgit (?:checkout|switch|clone|remote|init)\b", scripts)
    )


def _may_run(workflow: Workflow, job: str, event: str) -> bool:
    return event in workflow.events and all(
        holds(it, event) is not False for it in job_conditions(workflow.jobs, job)
    )


def _steps(job: object) -> list[Mapping[str, Any]]:
    steps = mapping(job).get("steps")
    return [mapping(step) for step in steps] if isinstance(steps, list) else []
