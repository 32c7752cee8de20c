"""Reads a job's ``timeout-minutes`` from its workflow file, since GitHub does not tell the job."""

from collections.abc import Mapping
from pathlib import Path
from typing import NamedTuple

from sluiceway.config.document import parse
from sluiceway.config.file import decode
from sluiceway.git_checkout import find_workspace_checkout
from sluiceway.workflows.files import read_workflow_files
from sluiceway.workflows.steps import Workflow, as_mapping

DEFAULT_MINUTES = 360
"""GitHub's limit for a job that sets none."""


class Limits(NamedTuple):
    """The limits, in minutes, of a job and of its step that deploys. None if unset or unknown."""

    job: float | None = None
    step: float | None = None


def limits_of_job(environ: Mapping[str, str], project: Path = Path()) -> Limits:
    """Return the limits of the running job.

    A limit is unknown if it is an expression, or if the job belongs to a called workflow.
    """
    checkout = find_workspace_checkout(project, Path(environ.get("GITHUB_WORKSPACE", ".")))
    workflow = _read_workflow(checkout, environ.get("GITHUB_WORKFLOW_REF", ""))
    if workflow is None:
        return Limits()

    job_id = environ.get("GITHUB_JOB", "")
    job = as_mapping(workflow.jobs.get(job_id))
    if "steps" not in job:
        return Limits()

    step_limits = []
    for step in workflow.steps:
        if step.job == job_id and step.command in ("auto", "apply"):
            minutes = _parse_minutes(job["steps"][step.index].get("timeout-minutes"))
            if minutes is not None:
                step_limits.append(minutes)

    job_limit = _parse_minutes(job.get("timeout-minutes", DEFAULT_MINUTES))
    return Limits(job=job_limit, step=min(step_limits, default=None))


def _read_workflow(checkout: Path, reference: str) -> Workflow | None:
    """Read the workflow that a reference of the form ``OWNER/REPO/FILE@REF`` names."""
    for file, content in read_workflow_files(checkout):
        if f"/{file}@" not in reference:
            continue

        text = decode(content)
        if not isinstance(text, str):
            return None
        root, _ = parse(text)
        return None if root is None else Workflow.from_document(root, checkout)
    return None


def _parse_minutes(value: object) -> float | None:
    if isinstance(value, bool) or not isinstance(value, int | float):
        return None
    return float(value) if value > 0 else None
