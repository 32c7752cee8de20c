"""The steps that ``init`` adds to a GitHub job to give kubectl and helm access to a cluster."""

from sluiceway.adapters.base import JobSteps

_KUBECONFIG_STEP = """\
# The secret {secret} holds a kubeconfig. For a cloud's own login instead, see examples/ci of Sluiceway.
- name: Give the tools their cluster
  env:
    CONFIG: ${{ secrets.{secret} }}
  run: |
    [ -n "$CONFIG" ] || { echo "::warning::The secret {secret} is not set: put a kubeconfig there."; exit; }
    (umask 077 && printf '%s\\n' "$CONFIG" > "$RUNNER_TEMP/kubeconfig")
    echo "KUBECONFIG=$RUNNER_TEMP/kubeconfig" >> "$GITHUB_ENV"
"""


def cluster_job_steps(install_step: str) -> JobSteps:
    """Return the steps for a tool. The credential steps are identical for kubectl and helm."""
    return JobSteps(
        install_step,
        credentials=_KUBECONFIG_STEP.replace("{secret}", "KUBECONFIG"),
        preview_credentials=_KUBECONFIG_STEP.replace("{secret}", "KUBECONFIG_PREVIEW"),
        to_do="Put a kubeconfig into the secret KUBECONFIG of that environment.",
    )
