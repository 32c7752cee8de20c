"""The oldest versions that are served."""

from sluiceway.adapters.kubernetes.tool_versions import dotted

HELM = (3, 18, 0)
PLUGIN = (3, 15, 11)
PLUGIN_NAME = "helm diff plugin"

SOUND_HELM = (3, 18, 5)
"""An older helm is served with a warning."""

_INSTALL = f"helm plugin install https://github.com/databus23/helm-diff --version v{dotted(PLUGIN)}"
INSTALL_PLUGIN = f"`{_INSTALL}`, with Helm 4 `{_INSTALL} --verify=false`"
