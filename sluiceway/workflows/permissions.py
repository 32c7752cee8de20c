"""Checks that each job's token has the permissions that its commands need, and no risky ones.

The ``permissions`` of a job replace those of the workflow. If neither is set, the job gets the
repo's default, or the caller's permissions if the workflow is called by another.
"""

from collections.abc import Iterator, Mapping

from sluiceway.config.document import printable
from sluiceway.model.paths import Path as KeyPath
from sluiceway.workflows.remarks import Remark
from sluiceway.workflows.steps import Step, Workflow, as_mapping

_TICK_PERMISSIONS = {"contents": "read", "issues": "write", "deployments": "write"}
_SCAN_PERMISSIONS = {**_TICK_PERMISSIONS, "actions": "read"}

REQUIRED_PERMISSIONS = {
    "auto": _SCAN_PERMISSIONS,
    "scan": _SCAN_PERMISSIONS,
    "settle": _SCAN_PERMISSIONS,
    "resolve": _TICK_PERMISSIONS,
    "apply": _TICK_PERMISSIONS,
    "pr-preview": {},
    "pr-comment": {"contents": "read", "pull-requests": "write"},
    "check-github": _SCAN_PERMISSIONS,
}
"""The permissions that each command needs."""

# The levels that are too low for a required level. Any other value, such as an expression, passes.
_INSUFFICIENT_LEVELS = {"read": ("none",), "write": ("none", "read")}


def check_permissions(workflow: Workflow) -> Iterator[Remark]:
    """Check the permissions of every job that runs one of the dashboard's commands."""
    steps_by_job: dict[str, list[Step]] = {}
    for step in workflow.active_steps:
        steps_by_job.setdefault(step.job, []).append(step)

    for job_id, steps in steps_by_job.items():
        yield from _check_required_permissions(workflow, job_id, steps)
        if any(step.command == "pr-preview" for step in steps):
            yield from _check_read_only(workflow, job_id)


def _check_required_permissions(
    workflow: Workflow, job_id: str, steps: list[Step]
) -> Iterator[Remark]:
    required = _collect_required_permissions(steps)
    if not required:
        return

    job = f"the job `{printable(job_id)}`"
    commands = " and ".join(dict.fromkeys(f"`sluiceway {step.command}`" for step in steps))
    remedy = f"for {commands}, set {_format_permissions(required)}"

    path: KeyPath
    if "permissions" in workflow.jobs[job_id]:
        path = ("jobs", job_id, "permissions")
    elif "permissions" in workflow.data:
        path = ("permissions",)
    else:
        if not workflow.is_reusable:
            message = (
                f"{job} sets no permissions, so it gets the repo's default, which may be too few "
                f"or too many: {remedy}"
            )
            yield Remark("warning", ("jobs", job_id), message)
        return

    granted = _get_permissions(workflow, job_id)
    if granted == "write-all":
        yield Remark("warning", path, f"gives {job} every permission: {remedy}")
        return

    missing = _find_missing_permissions(required, granted)
    problem = f"can't work without {_format_permissions(missing)}: add what is missing"
    if "write" in missing.values():
        yield Remark("error", path, f"{job} runs {commands}, which {problem}")
    elif missing:
        # A public repo can be read without any permission.
        yield Remark("warning", path, f"{job} runs {commands}, which in a private repo {problem}")


def _collect_required_permissions(steps: list[Step]) -> dict[str, str]:
    required: dict[str, str] = {}
    for step in steps:
        # A shard of a scan does not talk to GitHub.
        if step.uses_job_token and "--shard" not in step.options:
            required |= REQUIRED_PERMISSIONS[step.command]
    return required


def _find_missing_permissions(required: Mapping[str, str], granted: object) -> dict[str, str]:
    """Return the required permissions that are certainly not granted."""
    if granted == "read-all":
        granted = dict.fromkeys(required, "read")
    if not isinstance(granted, dict):
        return {}
    return {
        scope: level
        for scope, level in required.items()
        if granted.get(scope, "none") in _INSUFFICIENT_LEVELS[level]
    }


def _check_read_only(workflow: Workflow, job_id: str) -> Iterator[Remark]:
    """Warn if a job that runs the code of a pull request may have a token that can write."""
    granted = _get_permissions(workflow, job_id)
    if granted is None:
        may_write = not workflow.is_reusable
    else:
        # `id-token: write` only allows logging in to a cloud.
        levels = [level for scope, level in as_mapping(granted).items() if scope != "id-token"]
        may_write = granted == "write-all" or "write" in levels

    if may_write:
        message = (
            f"the job `{printable(job_id)}` runs a pull request's code with a token that may have "
            "write access: give it only `contents: read`, and move `pr-comment` to a separate job"
        )
        yield Remark("warning", ("jobs", job_id), message)


def _get_permissions(workflow: Workflow, job_id: str) -> object:
    return workflow.jobs[job_id].get("permissions", workflow.data.get("permissions"))


def _format_permissions(permissions: Mapping[str, str]) -> str:
    return ", ".join(f"`{scope}: {level}`" for scope, level in permissions.items())
