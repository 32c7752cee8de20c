"""What a GitHub job needs for OpenTofu or Terraform, which GitHub's runners don't have."""

import re
from collections.abc import Mapping, Sequence
from typing import Any

from sluiceway.adapters.base import JobSteps
from sluiceway.adapters.opentofu.tools import TOOLS

_INSTALL = {
    "opentofu": """\
# Name the version that you use. The action's wrapper would change what the tool prints.
- uses: opentofu/setup-opentofu@a1320f892987e89d278cc92dc5adc984fb93aca4 # v2.0.2
  with: {tofu_version: 1.12.6, tofu_wrapper: false}
""",
    "terraform": """\
# Name the version that you use. The action's wrapper would change what the tool prints.
- uses: hashicorp/setup-terraform@dfe3c3f87815947d99a8997f908cb6525fc44e9e # v4.0.1
  with: {terraform_version: 1.15.5, terraform_wrapper: false}
""",
}
_CREDENTIALS = """\
# Here go the credentials of the root modules' backends and providers. For AWS, with `id-token: write` above:
# - uses: aws-actions/configure-aws-credentials@e6de054238d6b7531b4efff3b6587d9aade6a06c # v6.2.3
#   with: {role-to-assume: "arn:aws:iam::111122223333:role/deploy", aws-region: eu-central-1}
"""
_MAY_BRING_IT = re.compile(r"tofu|terraform|\b(?:tenv|tfenv|tfswitch)\b", re.IGNORECASE)
_WITH_TERRAFORM = "ubuntu-22.04"


def steps_for(tool: str) -> JobSteps:
    """Return the step that installs ``tool``, and an example of credentials."""
    to_do = f"For {TOOLS[tool].name}, give the job `dashboard` the credentials of the backends and providers."
    return JobSteps(_INSTALL[tool], _CREDENTIALS, to_do=to_do)


def lacks(tool: str, runner: str, steps: Sequence[Mapping[str, Any]]) -> str:
    """Return why a job with ``steps`` ends up without ``tool``; empty where it may have it."""
    said = str([step.get(key) for step in steps for key in ("uses", "with", "run")])
    if _MAY_BRING_IT.search(said) or (tool, runner) == ("terraform", _WITH_TERRAFORM):
        return ""
    action = _INSTALL[tool].partition("uses: ")[2].partition("@")[0]
    return f"has no step that installs {TOOLS[tool].name}, so each of its stacks fails: add `{action}`"
