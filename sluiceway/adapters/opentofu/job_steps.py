"""What a GitHub job needs for OpenTofu or Terraform, which GitHub's runners don't have."""

import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from sluiceway.adapters.base import JobSteps
from sluiceway.adapters.opentofu.code.versions import Version, VersionChoice, choose_version
from sluiceway.adapters.opentofu.tools import TOOLS, Tool
from sluiceway.model.text import make_visible

_INSTALL = {
    "opentofu": """\
# <about> The action's wrapper would change what the tool prints.
- uses: opentofu/setup-opentofu@a1320f892987e89d278cc92dc5adc984fb93aca4 # v2.0.2
  with: {tofu_version: <version>, tofu_wrapper: false}
""",
    "terraform": """\
# <about> The action's wrapper would change what the tool prints.
- uses: hashicorp/setup-terraform@dfe3c3f87815947d99a8997f908cb6525fc44e9e # v4.0.1
  with: {terraform_version: <version>, terraform_wrapper: false}
""",
}
_CREDENTIALS = """\
# Here go the credentials of the root modules' backends and providers. For AWS, with `id-token: write` above:
# - uses: aws-actions/configure-aws-credentials@e6de054238d6b7531b4efff3b6587d9aade6a06c # v6.2.3
#   with: {role-to-assume: "arn:aws:iam::111122223333:role/deploy", aws-region: eu-central-1}
"""
_MAY_BRING_IT = re.compile(r"tofu|terraform|\b(?:tenv|tfenv|tfswitch)\b", re.IGNORECASE)
_WITH_TERRAFORM = "ubuntu-22.04"
_MAX_NAMED = 3


def steps_for(tool: str, top: Path, paths: Sequence[str]) -> JobSteps:
    """Return the step that installs the version that the root modules at ``paths`` ask for, and example credentials."""
    choice = choose_version(tool, top, paths)
    about = (
        f"This version fits {choice.origin}." if choice.origin else "Name the version that you use."
    )
    install = _INSTALL[tool].replace("<about>", about).replace("<version>", _dotted(choice.version))
    return JobSteps(install, _CREDENTIALS, to_do=" ".join(_to_do(TOOLS[tool], choice)))


def _to_do(tool: Tool, choice: VersionChoice) -> Iterator[str]:
    yield f"For {tool.name}, give the job `dashboard` the credentials of the backends and providers."
    version = _dotted(choice.version)
    if choice.version < tool.floor:
        yield (
            f"The job installs {version}, as {choice.origin} asks, but Sluiceway needs {_dotted(tool.floor)} or newer: "
            "upgrade the repo and the workflow."
        )
    if choice.incompatible_paths:
        more = (
            f" and {len(choice.incompatible_paths) - _MAX_NAMED} more"
            if choice.incompatible_paths[_MAX_NAMED:]
            else ""
        )
        names = make_visible(", ".join(choice.incompatible_paths[:_MAX_NAMED]))
        yield f"Version {version} does not fit {names}{more}: agree on one, or install a version manager such as tenv."


def _dotted(version: Version) -> str:
    return ".".join(map(str, version))


def lacks(tool: str, runner: str, steps: Sequence[Mapping[str, Any]]) -> str:
    """Return why a job with ``steps`` ends up without ``tool``; empty where it may have it."""
    said = str([step.get(key) for step in steps for key in ("uses", "with", "run")])
    if _MAY_BRING_IT.search(said) or (tool, runner) == ("terraform", _WITH_TERRAFORM):
        return ""
    action = _INSTALL[tool].partition("uses: ")[2].partition("@")[0]
    return (
        f"has no step that installs {TOOLS[tool].name}, so each of its stacks fails: add `{action}`"
    )
