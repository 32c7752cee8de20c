"""Reads a job's ``timeout-minutes`` from its workflow file: GitHub does not tell a job its own limit."""

from collections.abc import Mapping
from pathlib import Path
from typing import NamedTuple

from sluiceway.config.document import parse
from sluiceway.config.file import decode
from sluiceway.git_checkout import find_workspace_checkout
from sluiceway.workflows.steps import Workflow, mapping, workflow_files

DEFAULT_MINUTES = 360
"""GitHub's limit for a job that names none."""


class Limits(NamedTuple):
    """The minutes of a job, and of its step that deploys; None if there is no limit, or it can't be told."""

    job: float | None = None
    step: float | None = None


def limits_of_job(environ: Mapping[str, str], project: Path = Path()) -> Limits:
    """Return the limits of the job that this is part of. Those of a called workflow or an expression are unknown."""
    top, name = (
        find_workspace_checkout(project, Path(environ.get("GITHUB_WORKSPACE", "."))),
        environ.get("GITHUB_JOB", ""),
    )
    reference = environ.get("GITHUB_WORKFLOW_REF", "")
    content = next(
        (content for file, content in workflow_files(top) if f"/{file}@" in reference), None
    )
    text = None if content is None else decode(content)
    root = parse(text)[0] if isinstance(text, str) else None
    if root is None:
        return Limits()
    workflow = Workflow.of(root, top)
    job = mapping(workflow.jobs.get(name))
    if "steps" not in job:
        return Limits()
    deploying = [
        step for step in workflow.steps if step.job == name and step.command in ("auto", "apply")
    ]
    of_steps = [_minutes(job["steps"][step.path[-1]].get("timeout-minutes")) for step in deploying]
    return Limits(
        _minutes(job.get("timeout-minutes", DEFAULT_MINUTES)),
        min(filter(None, of_steps), default=None),
    )


def _minutes(value: object) -> float | None:
    return (
        float(value)
        if isinstance(value, int | float) and not isinstance(value, bool) and value > 0
        else None
    )
