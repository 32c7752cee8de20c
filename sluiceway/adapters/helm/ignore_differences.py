"""Implements ``ignoreDifferences`` for a release, by setting up a post-renderer.

Helm pipes the render through a post-renderer before it applies it. Ours (``post_renderer.py``)
gives each ignored field its live value. Helm 3 accepts any program as a post-renderer, and Helm 4
only a plugin. Hooks are recreated by each deploy, so none of their fields is ignored.
"""

import os
import pickle
import shlex
import sys
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path

from sluiceway.adapters.helm import post_renderer
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.manifests import ChartManifest, index_plain_objects
from sluiceway.adapters.helm.post_renderer import IgnoredFields, PostRenderTask
from sluiceway.adapters.kubernetes.helm_ownership import is_applied_by_helm
from sluiceway.adapters.kubernetes.ignore_differences.rules import IgnoreRules
from sluiceway.model.text import join_names
from sluiceway.model.trees import leaf_paths
from sluiceway.processes import Command

_PLUGIN_NAME = "sluiceway-leave"
_PLUGIN_YAML = f"""\
apiVersion: v1
type: postrenderer/v1
name: {_PLUGIN_NAME}
version: 1.0.0
runtime: subprocess
runtimeConfig:
  platformCommand: [{{command: /bin/sh, args: ["$HELM_PLUGIN_DIR/run.sh"]}}]
"""


@dataclass(frozen=True, slots=True)
class PostRenderer:
    """The flags and variables that make helm use the post-renderer, or none if it isn't needed."""

    flags: tuple[str, ...] = ()
    env: Mapping[str, str] = field(default_factory=dict)

    def add_to(self, command: Command) -> Command:
        return replace(command, argv=(*command.argv, *self.flags), env={**command.env, **self.env})


def set_up_post_renderer(
    client: HelmClient,
    ignored_fields: IgnoredFields,
    rendered: Sequence[ChartManifest],
    *,
    is_helm_3: bool,
) -> PostRenderer:
    """Write the post-renderer, if helm would otherwise change an ignored field."""
    affected = find_objects_with_ignored_fields(ignored_fields.rules, rendered)
    live = ignored_fields.live
    live.require_readable(manifest.ref for manifest in affected)

    # The task is written to disk, so it gets only the live objects that it needs.
    needed = ClusterState({manifest.ref: live.get(manifest.ref) for manifest in affected})
    ignored_fields = replace(ignored_fields, live=needed)
    if not any(map(ignored_fields.modifies, affected)):
        return PostRenderer()

    plugins = client.workplace.private / "plugins"
    plugin = plugins / _PLUGIN_NAME
    write_plugin(plugin, PostRenderTask(ignored_fields, client.target.namespace, rendered))
    if is_helm_3:
        return PostRenderer(("--post-renderer=/bin/sh", f"--post-renderer-args={plugin}/run.sh"))

    # The user's plugins are needed to fetch a remote chart and to run the diff. The diff never sets
    # `server_side`, so a server-side run with a local chart needs none of them.
    if not (ignored_fields.server_side and client.target.is_local):
        _link_installed_plugins(client, plugins)
    return PostRenderer((f"--post-renderer={_PLUGIN_NAME}",), {"HELM_PLUGINS": str(plugins)})


def write_plugin(directory: Path, task: PostRenderTask) -> None:
    # The plugin's Python gets our module path. With -I, neither the stack's directory nor its
    # environment can add modules.
    module_path = [str(Path(entry).absolute()) for entry in sys.path]
    program = (
        f"import sys; sys.path[:] = {module_path!a}; "
        f"from {post_renderer.__name__} import main; main(sys.argv[1])"
    )
    command = shlex.join([sys.executable, "-I", "-c", program, str(directory / "task")])
    files = {
        "plugin.yaml": _PLUGIN_YAML.encode(),
        "run.sh": os.fsencode(f"exec {command}\n"),
        "task": pickle.dumps(task),
    }

    directory.mkdir(0o700, parents=True, exist_ok=True)
    for name, content in files.items():
        (directory / name).touch(0o600)
        (directory / name).write_bytes(content)


def _link_installed_plugins(client: HelmClient, plugins: Path) -> None:
    """Link the user's plugins next to ours. With several directories, helm finds no downloaders."""
    outcome = client.run(client.commands.plugin_directories())
    client.require_success(outcome, "helm env")

    directories = os.fsdecode(outcome.stdout).rstrip("\n").split(os.pathsep)
    for directory in filter(None, directories):
        for plugin_file in (client.workplace.directory / directory).glob("*/plugin.yaml"):
            link = plugins / plugin_file.parent.name
            if not link.exists():
                link.symlink_to(plugin_file.parent.absolute())


def find_objects_with_ignored_fields(
    rules: IgnoreRules, manifests: Iterable[ChartManifest]
) -> list[ChartManifest]:
    return [
        manifest
        for manifest in manifests
        if not manifest.is_hook and rules.paths_for(manifest.object)
    ]


def find_ignored_fields_risk(
    rules: IgnoreRules,
    stored: Sequence[ChartManifest],
    rendered: Iterable[ChartManifest],
    live: ClusterState,
    *,
    is_helm_3: bool,
) -> str | None:
    """Describe which ignored fields a rollback would reset. Return None if there are none.

    A rollback applies the stored revision as it is, without a post-renderer. Even a stored value
    that equals the live one is a risk, because others may write while the deploy waits.
    """
    affected = find_objects_with_ignored_fields(rules, stored)
    live_objects = filter(None, (live.get(manifest.ref) for manifest in affected))
    server_side = not is_helm_3 and all(map(is_applied_by_helm, live_objects))

    upgrade = IgnoredFields(rules, index_plain_objects(stored), live, server_side)
    upgraded = [
        replace(manifest, tree=upgrade.apply_to(manifest))
        for manifest in find_objects_with_ignored_fields(rules, rendered)
    ]
    rollback = replace(upgrade, stored=index_plain_objects(upgraded))

    addresses = []
    for manifest in affected:
        ignored_paths = rules.paths_for(manifest.object)
        sets_ignored_field = any(map(ignored_paths.covers, leaf_paths(manifest.tree)))
        if sets_ignored_field or rollback.modifies(manifest):
            addresses.append(manifest.address)
    if not addresses:
        return None
    return (
        f"helm's rollback would reset fields in options.ignoreDifferences: {join_names(addresses)}"
    )
