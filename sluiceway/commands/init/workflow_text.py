"""Composes the workflow that ``init`` writes.

The templates are ``workflow.yml`` and ``pull_request_jobs.yml``. A line like ``# <install>``
is a slot, which is filled with that field of each tool's ``JobSteps``.
"""

import json
import re
import textwrap
from collections.abc import Collection, Mapping, Sequence
from importlib.resources import files
from pathlib import Path

import yaml

from sluiceway.adapters.base import JobSteps, SetsUpJobs
from sluiceway.adapters.registry import find_adapter
from sluiceway.commands.init.proposals import DEFAULT_TOOL
from sluiceway.commands.init.sops import SOPS_STEPS

ACTION = "YOUR.ORG/sluiceway@main"
"""The templates' placeholder for the action. Nobody can register it: logins have no dots."""
BRANCH = "main"
"""The templates' placeholder for the default branch."""

_COMMENT_WIDTH = 120
_ABOUT_PULL_REQUEST_JOBS = (
    "The two jobs below comment on a pull request with what merging it would deploy (see "
    "Sluiceway's docs/pull-requests.md). To use them, remove the first `# ` from each of their "
    "lines."
)
_ABOUT_PREVIEW_ACCOUNT = (
    "They need an account that can preview and can't write: examples/preview-account has one."
)
_ABOUT_UNSAFE_TOOLS = (
    "Stacks of {tools} are listed without a preview, and their credentials are left out: their "
    "preview would run any code in the branch, and could read the secrets in their state."
)
_ABOUT_SOPS = (
    "The jobs get no SOPS key, since a branch could read it. Stacks with encrypted files would "
    "fail there, so leave those out with `--skip GLOB`."
)

_SLOT = re.compile(r"^(?P<indent> *)# <(?P<field>\w+)>\n", re.MULTILINE)
_ACTION_STEP = re.compile(
    rf"^(?P<margin>[ #]*)- uses: {re.escape(ACTION)}\n(?P<with_line>(?P=margin)  with:\n)?",
    re.MULTILINE,
)
"""A step that uses the action, even in a job that is commented out. ``with`` must come next."""
_PLAIN_BRANCH = re.compile(r"[A-Za-z][A-Za-z0-9._/-]*")
_BRANCH_FILTER_SYNTAX = re.compile(r"[!+?*\[\]\\]")


def workflow_text(
    action: str | None = None,
    branch: str = BRANCH,
    root: str = ".",
    steps: Mapping[str, JobSteps] | None = None,
    *,
    with_sops: bool = False,
) -> str:
    """Return the workflow for pushes to ``branch`` and the ``sluiceway.yaml`` in ``root``.

    ``with_sops`` adds sops and its key to the dashboard's job, but not to those of pull requests.
    """
    steps = steps or job_steps(Path(), {})
    sops_steps = [SOPS_STEPS] if with_sops else []
    text = _fill_template("workflow.yml", [*steps.values(), *sops_steps])
    text += _format_pull_request_jobs(steps, with_sops=with_sops)
    text = text.replace(f"branches: [{BRANCH}]", f"branches: [{_format_branch_filter(branch)}]")
    return _ACTION_STEP.sub(lambda step: _format_action_step(step, action or ACTION, root), text)


def job_steps(top: Path, paths: Mapping[str, Sequence[str]]) -> dict[str, JobSteps]:
    """Return the steps that set up each tool. ``paths`` maps each tool to its stacks' paths."""
    steps = {}
    for tool in sorted(paths or [DEFAULT_TOOL]):
        adapter: object = find_adapter(tool)
        if isinstance(adapter, SetsUpJobs):
            steps[tool] = adapter.job_steps(top, paths.get(tool, ()))
        else:
            steps[tool] = JobSteps(
                f"# Install {tool} and set up its credentials here.\n",
                to_do=f"Give the job {tool} and its credentials.",
            )
    return steps


def _format_pull_request_jobs(steps: Mapping[str, JobSteps], *, with_sops: bool) -> str:
    """Return the jobs, commented out. They preview only tools with read-only credentials."""
    safe_tools = [tool for tool in steps if steps[tool].preview_credentials]
    unsafe_tools = [tool for tool in steps if tool not in safe_tools]

    sentences = [_ABOUT_PULL_REQUEST_JOBS]
    if safe_tools:
        sentences.append(_ABOUT_PREVIEW_ACCOUNT)
    if unsafe_tools:
        sentences.append(_ABOUT_UNSAFE_TOOLS.format(tools=" and ".join(unsafe_tools)))
    if with_sops:
        sentences.append(_ABOUT_SOPS)
    introduction = textwrap.fill(
        " ".join(sentences), _COMMENT_WIDTH, initial_indent="  # ", subsequent_indent="  # "
    )

    jobs = _fill_template("pull_request_jobs.yml", [steps[tool] for tool in safe_tools])
    jobs = jobs.replace("<tools>", "".join(f" --tool {tool}" for tool in safe_tools))
    return f"\n{introduction}\n\n{textwrap.indent(jobs, '  # ')}"


def _fill_template(name: str, steps: Collection[JobSteps]) -> str:
    def fill_slot(slot: re.Match[str]) -> str:
        # Two tools may need the same step, which is written once.
        snippets = dict.fromkeys(getattr(tool_steps, slot["field"]) for tool_steps in steps)
        return textwrap.indent("".join(snippets), slot["indent"])

    template = files("sluiceway.commands.init").joinpath(name).read_text(encoding="utf-8")
    return _SLOT.sub(fill_slot, template)


def _format_action_step(step: re.Match[str], action: str, root: str) -> str:
    margin = step["margin"]
    uses_line = f"{margin}- uses: {action}\n"
    if root == ".":
        return uses_line + (step["with_line"] or "")

    # Keep GitHub from evaluating a directory's name as an expression.
    quoted_root = _quote(root).replace("${{", "${{ '${{' }}")
    return f"{uses_line}{margin}  with:\n{margin}    root: {quoted_root}\n"


def _format_branch_filter(branch: str) -> str:
    """Return a YAML scalar with a pattern that matches only ``branch``."""
    if _PLAIN_BRANCH.fullmatch(branch) and yaml.safe_load(branch) == branch:
        return branch
    return _quote(_BRANCH_FILTER_SYNTAX.sub(r"\\\g<0>", branch))


def _quote(text: str) -> str:
    """Quote a string for YAML, on one line. Even U+2028 would end a commented-out line."""
    return json.dumps(text, ensure_ascii=not text.isprintable())
