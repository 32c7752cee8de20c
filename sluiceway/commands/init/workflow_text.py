"""Composes the workflow that ``init`` writes: ``workflow.yml``, with the steps that the stacks' tools need."""

import json
import re
import textwrap
from collections.abc import Mapping, Sequence
from importlib.resources import files
from pathlib import Path

import yaml

from sluiceway.adapters.base import JobSteps, SetsUpJobs
from sluiceway.adapters.registry import find_adapter
from sluiceway.commands.init.proposals import USUAL_TOOL

ACTION = "YOUR.ORG/sluiceway@main"
"""What stands in the template for the repository that holds the action. No account can have a dot in its name."""
BRANCH = "main"
"""What stands in the template for the default branch."""

_ABOUT_PREVIEWS = (
    "The two jobs below show in a comment what merging a pull request would deploy (docs/pull-requests.md of "
    "Sluiceway). To use them, take the first `# ` off each of their lines."
)
_NEEDS_ACCOUNT = (
    "They need an account that can preview and can't write: examples/preview-account has one."
)
_LEFT_OUT = (
    "Stacks of {} are only named there, and their credentials are left out: their preview runs any code that the "
    "branch holds, and can read the secrets in their state."
)

_SLOT = re.compile(r"^( *)# <(\w+)>\n", re.MULTILINE)
"""A line of the template that stands for a field of :class:`JobSteps`, of all tools."""
_ACTION_STEP = re.compile(rf"^([ #]*)- uses: {re.escape(ACTION)}\n(\1  with:\n)?", re.MULTILINE)
"""Also in a job that is commented out. Where the step has inputs, they come first."""
_PLAIN_BRANCH = re.compile(r"[A-Za-z][A-Za-z0-9._/-]*")
_PATTERN = re.compile(r"[!+?*\[\]\\]")
"""What a filter of branches doesn't take as it is."""


def job_steps(top: Path, paths: Mapping[str, Sequence[str]]) -> dict[str, JobSteps]:
    """Return what a job needs for each tool, given its stacks' ``paths``; a reminder where an adapter doesn't say."""
    adapters = {tool: find_adapter(tool) for tool in sorted(paths or [USUAL_TOOL])}
    return {
        tool: adapter.job_steps(top, paths.get(tool, ()))
        if isinstance(adapter, SetsUpJobs)
        else JobSteps(
            f"# Here go {tool} and its credentials.\n",
            to_do=f"Give the job {tool} and its credentials.",
        )
        for tool, adapter in adapters.items()
    }


def workflow_text(
    action: str | None = None,
    branch: str = BRANCH,
    root: str = ".",
    steps: Mapping[str, JobSteps] | None = None,
) -> str:
    """Return the workflow; ``branch`` is the one whose pushes it scans, ``root`` where ``sluiceway.yaml`` is."""
    steps = steps or job_steps(Path(), {})
    text = _filled(_template("workflow.yml"), list(steps.values())) + _pull_request_jobs(steps)
    text = text.replace(f"branches: [{BRANCH}]", f"branches: [{_branch(branch)}]")
    return _ACTION_STEP.sub(lambda step: _action_step(step, action or ACTION, root), text)


def _template(name: str) -> str:
    return files("sluiceway.commands.init").joinpath(name).read_text(encoding="utf-8")


def _pull_request_jobs(steps: Mapping[str, JobSteps]) -> str:
    """Return the jobs for pull requests, commented out, with the tools that have an account for those."""
    safe = {tool: one for tool, one in steps.items() if one.preview_credentials}
    left_out = " and ".join(tool for tool in steps if tool not in safe)
    about = (
        _ABOUT_PREVIEWS,
        _NEEDS_ACCOUNT if safe else "",
        left_out and _LEFT_OUT.format(left_out),
    )
    prose = textwrap.fill(
        " ".join(filter(None, about)), 120, initial_indent="  # ", subsequent_indent="  # "
    )
    jobs = _filled(_template("pull_request_jobs.yml"), list(safe.values()))
    jobs = jobs.replace("<tools>", "".join(f" --tool {tool}" for tool in safe))
    return f"\n{prose}\n\n{textwrap.indent(jobs, '  # ')}"


def _filled(template: str, steps: Sequence[JobSteps]) -> str:
    """Put the tools' steps into the slots; what two tools have in common stands once."""

    def fill(slot: re.Match[str]) -> str:
        return textwrap.indent(
            "".join(dict.fromkeys(getattr(one, slot[2]) for one in steps)), slot[1]
        )

    return _SLOT.sub(fill, template)


def _action_step(step: re.Match[str], action: str, root: str) -> str:
    margin, inputs = step[1], step[2] or ""
    if root != ".":
        # What a directory is called must not be an expression that GitHub fills in.
        quoted = _quoted(root).replace("${{", "${{ '${{' }}")
        inputs = f"{margin}  with:\n{margin}    root: {quoted}\n"
    return f"{margin}- uses: {action}\n{inputs}"


def _branch(name: str) -> str:
    """Return a branch as a filter of branches has it: a pattern that means no more than this name, in YAML."""
    if _PLAIN_BRANCH.fullmatch(name) and yaml.safe_load(name) == name:
        return name
    return _quoted(_PATTERN.sub(r"\\\g<0>", name))


def _quoted(text: str) -> str:
    """Return a text for YAML, on one line: also U+2028 would end a comment."""
    return json.dumps(text, ensure_ascii=not text.isprintable())
