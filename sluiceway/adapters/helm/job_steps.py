"""What a GitHub job needs for helm: the diff plugin for drift checks, which GitHub's runners don't have."""

import re
from collections.abc import Mapping, Sequence
from typing import Any

from sluiceway.adapters.helm import commands
from sluiceway.adapters.kubernetes.job_steps import cluster_job_steps

STEPS = cluster_job_steps(f"""\
# The runner's helm is used. Helm 3 and 4 deploy differently, so name the version that you use:
# - uses: azure/setup-helm@9bc31f4ebc9c6b171d7bfbaa5d006ae7abdb4310 # v5.0.1
#   with: {{version: v4.3.0}}
- name: Install helm's diff plugin
  run: |
    helm diff version 2>/dev/null && exit
    case $(helm version --short) in v3.*) flags=() ;; *) flags=({commands.UNSIGNED}) ;; esac
    {commands.INSTALL} "${{flags[@]}}"
""")

_MAY_BRING_IT = re.compile(r"diff|plugin|helmfile")
_WITH_HELM_3 = ("ubuntu-22.04", "ubuntu-24.04")


def lacks(runner: str, steps: Sequence[Mapping[str, Any]]) -> str:
    """Return why a job with ``steps`` ends up without the diff plugin; empty where it may have it."""
    said = "\n".join(str(step.get(key, "")) for step in steps for key in ("uses", "with", "run"))
    flag = "" if _has_helm_3(runner, steps) else f" {commands.UNSIGNED}"
    if not _MAY_BRING_IT.search(said):
        return f"has no step that installs helm's diff plugin, which drift checks need: add `{commands.INSTALL}{flag}`"
    if (
        flag
        and "--verify" not in said
        and re.search(r"helm plugin install \S{1,200}/helm-diff(?:\.git)?\s", said)
    ):
        return f"installs helm's diff plugin from git, which Helm 4 refuses for want of a signature: add `{flag[1:]}`"
    return ""


def _has_helm_3(runner: str, steps: Sequence[Mapping[str, Any]]) -> bool:
    """Also where the version is an expression, or helm comes in a way that can't be told."""
    for step in steps:
        if "setup-helm" in str(step.get("uses")):
            inputs = step.get("with")
            version = str(inputs.get("version", "latest")) if isinstance(inputs, dict) else "latest"
            return not version.lstrip("v").startswith(("4", "latest"))
    return runner.startswith(_WITH_HELM_3) or any(
        "get-helm-3" in str(step.get("run")) for step in steps
    )
