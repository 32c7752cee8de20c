"""Writes and checks the steps that install Terragrunt and its tool in a GitHub job."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from sluiceway.adapters.base import JobSteps
from sluiceway.adapters.layout import path_and_parents
from sluiceway.adapters.opentofu import job_steps
from sluiceway.adapters.opentofu.code.modules import read_text
from sluiceway.adapters.opentofu.terragrunt.files import UnitFiles
from sluiceway.adapters.opentofu.terragrunt.proposals import list_module_paths
from sluiceway.adapters.opentofu.tools import LOCK_FILE

_INSTALL_STEP = """\
- name: Install Terragrunt
  env: {GH_TOKEN: "${{ github.token }}"}
  run: |
    mkdir -p "$RUNNER_TEMP/terragrunt" && cd "$RUNNER_TEMP/terragrunt"
    gh release download v1.0.6 --repo gruntwork-io/terragrunt --pattern terragrunt_linux_amd64 \\
      --output terragrunt
    chmod +x terragrunt && pwd >> "$GITHUB_PATH"
"""

# A step that mentions Terragrunt or a version manager is assumed to install it.
_INSTALL_HINT = re.compile(r"terragrunt|\b(?:tenv|tgenv|tgswitch|mise|asdf)\b", re.IGNORECASE)
_TERRAFORM_BINARY = re.compile(r'^\s*+terraform_binary\s*+=\s*+"[^"\n]*terraform', re.MULTILINE)


def build_job_steps(top: Path, paths: Sequence[str]) -> JobSteps:
    tool = "terraform" if any(_uses_terraform(top, path) for path in paths) else "opentofu"
    steps = job_steps.build_job_steps(tool, top, list_module_paths(top, paths))
    to_do = (
        f"{steps.to_do} Check that your units use that tool: Terragrunt starts tofu if it is "
        "installed, and terraform otherwise."
    )
    return replace(steps, install=steps.install + _INSTALL_STEP, to_do=to_do)


def _uses_terraform(top: Path, path: str) -> bool:
    """Look for a sign of Terraform. Without one, Terragrunt's default applies."""
    if any(_TERRAFORM_BINARY.search(file.text) for file in UnitFiles(top / path).merged):
        return True
    directories = [top / directory for directory in path_and_parents(path)]
    if any((directory / ".terraform-version").exists() for directory in directories):
        return True
    return any(".terraform.io/" in read_text(directory / LOCK_FILE) for directory in directories)


def check_job_installs_terragrunt(steps: Sequence[Mapping[str, Any]]) -> str:
    steps_text = str([step.get(key) for step in steps for key in ("uses", "with", "run")])
    if _INSTALL_HINT.search(steps_text):
        return ""
    return "has no step that installs Terragrunt, so each of its stacks fails: add one"
