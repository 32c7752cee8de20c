"""Writes and checks the steps that install OpenTofu or Terraform in a GitHub job."""

import re
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from sluiceway.adapters.base import JobSteps
from sluiceway.adapters.opentofu.code.versions import VersionChoice, choose_version
from sluiceway.adapters.opentofu.tools import TOOLS, Tool
from sluiceway.adapters.versions import format_version
from sluiceway.model.text import join_names, make_visible

_INSTALL_STEPS = {
    "opentofu": """\
# <advice> The action's wrapper would change what the tool prints.
- uses: opentofu/setup-opentofu@a1320f892987e89d278cc92dc5adc984fb93aca4 # v2.0.2
  with: {tofu_version: <version>, tofu_wrapper: false}
""",
    "terraform": """\
# <advice> The action's wrapper would change what the tool prints.
- uses: hashicorp/setup-terraform@dfe3c3f87815947d99a8997f908cb6525fc44e9e # v4.0.1
  with: {terraform_version: <version>, terraform_wrapper: false}
""",
}
_CREDENTIALS_EXAMPLE = """\
# Here go the credentials of the root modules' backends and providers. For AWS, \
with `id-token: write` above:
# - uses: aws-actions/configure-aws-credentials@e6de054238d6b7531b4efff3b6587d9aade6a06c # v6.2.3
#   with: {role-to-assume: "arn:aws:iam::111122223333:role/deploy", aws-region: eu-central-1}
"""

# A step that mentions either tool or a version manager is assumed to install the tool.
_INSTALL_HINT = re.compile(r"tofu|terraform|\b(?:tenv|tfenv|tfswitch)\b", re.IGNORECASE)
_RUNNER_WITH_TERRAFORM = "ubuntu-22.04"
_MAX_NAMES = 3


def build_job_steps(tool: str, checkout: Path, paths: Sequence[str]) -> JobSteps:
    """Return steps that install the version that the root modules at ``paths`` require."""
    choice = choose_version(tool, checkout, paths)
    if choice.origin:
        advice = f"This version fits {choice.origin}."
    else:
        advice = "Name the version that you use."

    install = _INSTALL_STEPS[tool].replace("<advice>", advice)
    install = install.replace("<version>", format_version(choice.version))
    return JobSteps(install, _CREDENTIALS_EXAMPLE, to_do=_describe_to_do(TOOLS[tool], choice))


def _describe_to_do(tool: Tool, choice: VersionChoice) -> str:
    version = format_version(choice.version)
    sentences = [
        f"For {tool.name}, give the job `dashboard` the credentials of the backends and providers."
    ]
    if choice.version < tool.minimum_version:
        sentences.append(
            f"The job installs {version}, as {choice.origin} asks, but Sluiceway needs "
            f"{format_version(tool.minimum_version)} or newer: upgrade the repo and the workflow."
        )
    if choice.incompatible_paths:
        paths = make_visible(join_names(choice.incompatible_paths, _MAX_NAMES))
        sentences.append(
            f"Version {version} does not fit {paths}: "
            "use one version everywhere, or install a version manager such as tenv."
        )
    return " ".join(sentences)


def check_job_installs_tool(tool: str, runner: str, steps: Sequence[Mapping[str, Any]]) -> str:
    """Return a problem if nothing suggests that the job gets ``tool``, or an empty string."""
    if tool == "terraform" and runner == _RUNNER_WITH_TERRAFORM:
        return ""
    steps_text = str([step.get(key) for step in steps for key in ("uses", "with", "run")])
    if _INSTALL_HINT.search(steps_text):
        return ""

    pinned_action = _INSTALL_STEPS[tool].partition("uses: ")[2]
    action = pinned_action.partition("@")[0]
    return (
        f"has no step that installs {TOOLS[tool].name}, so each of its stacks fails: add `{action}`"
    )
