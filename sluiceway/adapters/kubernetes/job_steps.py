"""The step of a GitHub job that gives kubectl and helm their cluster."""

from sluiceway.adapters.base import JobSteps

_KUBECONFIG = """\
# The secret {secret} holds a kubeconfig. For a cloud's own login instead, see examples/ci of Sluiceway.
- name: Give the tools their cluster
  env:
    CONFIG: ${{ secrets.{secret} }}
  run: |
    [ -n "$CONFIG" ] || { echo "::warning::The secret {secret} is not set: put a kubeconfig there."; exit; }
    (umask 077 && printf '%s\\n' "$CONFIG" > "$RUNNER_TEMP/kubeconfig")
    echo "KUBECONFIG=$RUNNER_TEMP/kubeconfig" >> "$GITHUB_ENV"
"""


def cluster_job_steps(install: str) -> JobSteps:
    """Return the steps of a tool that ``install`` brings. The credentials are the same text for each such tool."""
    return JobSteps(
        install,
        credentials=_KUBECONFIG.replace("{secret}", "KUBECONFIG"),
        preview_credentials=_KUBECONFIG.replace("{secret}", "KUBECONFIG_PREVIEW"),
        to_do="Put a kubeconfig into the secret KUBECONFIG of that environment.",
    )
