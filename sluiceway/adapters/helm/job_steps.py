"""Sets up and checks the GitHub job of a Helm stack.

GitHub's runners have helm, but not the diff plugin that drift checks need.
"""

import re
from collections.abc import Mapping, Sequence
from typing import Any

from sluiceway.adapters.helm.commands import INSTALL_PLUGIN, NO_VERIFY_FLAG
from sluiceway.adapters.kubernetes.job_steps import cluster_job_steps

STEPS = cluster_job_steps(f"""\
# The runner's helm is used. Helm 3 and 4 deploy differently, so name the version that you use:
# - uses: azure/setup-helm@9bc31f4ebc9c6b171d7bfbaa5d006ae7abdb4310 # v5.0.1
#   with: {{version: v4.3.0}}
- name: Install helm's diff plugin
  run: |
    helm diff version 2>/dev/null && exit
    case $(helm version --short) in v3.*) flags=() ;; *) flags=({NO_VERIFY_FLAG}) ;; esac
    {INSTALL_PLUGIN} "${{flags[@]}}"
""")

_MAY_INSTALL_PLUGIN = re.compile(r"diff|plugin|helmfile")
_INSTALLS_PLUGIN_FROM_GIT = re.compile(r"helm plugin install \S{1,200}/helm-diff(?:\.git)?\s")
_RUNNERS_WITH_HELM_3 = ("ubuntu-22.04", "ubuntu-24.04")


def find_job_problem(runner: str, steps: Sequence[Mapping[str, Any]]) -> str:
    """Return why a job ends up without the diff plugin, or an empty string if it may have it."""
    text = "\n".join(str(step.get(key, "")) for step in steps for key in ("uses", "with", "run"))
    needs_no_verify = not _may_have_helm_3(runner, steps)

    if not _MAY_INSTALL_PLUGIN.search(text):
        command = f"{INSTALL_PLUGIN} {NO_VERIFY_FLAG}" if needs_no_verify else INSTALL_PLUGIN
        return (
            "has no step that installs helm's diff plugin, which drift checks need: add "
            f"`{command}`"
        )
    if needs_no_verify and "--verify" not in text and _INSTALLS_PLUGIN_FROM_GIT.search(text):
        return (
            "installs helm's diff plugin from git, which Helm 4 refuses because there is no "
            f"signature: add `{NO_VERIFY_FLAG}`"
        )
    return ""


def _may_have_helm_3(runner: str, steps: Sequence[Mapping[str, Any]]) -> bool:
    """Guess the job's helm. A version that is given as an expression counts as Helm 3."""
    for step in steps:
        if "setup-helm" in str(step.get("uses")):
            inputs = step.get("with")
            version = inputs.get("version", "latest") if isinstance(inputs, dict) else "latest"
            return not str(version).lstrip("v").startswith(("4", "latest"))

    if runner.startswith(_RUNNERS_WITH_HELM_3):
        return True
    return any("get-helm-3" in str(step.get("run")) for step in steps)
