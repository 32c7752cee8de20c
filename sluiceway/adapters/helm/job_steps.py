"""What a GitHub job needs for helm: the diff plugin, which no runner of GitHub's has."""

from sluiceway.adapters.helm import commands
from sluiceway.adapters.kubernetes.job_steps import with_cluster

STEPS = with_cluster(f"""\
# The runner's helm is used. Helm 3 and 4 deploy differently, so name the version that you use:
# - uses: azure/setup-helm@9bc31f4ebc9c6b171d7bfbaa5d006ae7abdb4310 # v5.0.1
#   with: {{version: v4.3.0}}
- name: Install helm's diff plugin
  run: |
    helm diff version 2>/dev/null && exit
    case $(helm version --short) in v3.*) flags=() ;; *) flags=({commands.UNSIGNED}) ;; esac
    {commands.INSTALL} "${{flags[@]}}"
""")
