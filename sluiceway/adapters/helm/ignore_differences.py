"""``ignoreDifferences`` for a release: sets up the post-renderer that keeps the live values of ignored fields.

Helm 3 takes a program as post-renderer, Helm 4 only a plugin. Hooks are created anew, so nothing of them is ignored.
"""

import os
import pickle
import shlex
import sys
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path

from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm import post_renderer
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.manifests import ChartManifest
from sluiceway.adapters.helm.post_renderer import IgnoredFields
from sluiceway.adapters.kubernetes.helm_ownership import is_applied_by_helm
from sluiceway.adapters.kubernetes.ignore_differences.rules import IgnoreRules
from sluiceway.model.reasons import Reason
from sluiceway.model.text import join_names
from sluiceway.model.trees import leaf_paths
from sluiceway.processes import Command

_NAME = "sluiceway-leave"
_PLUGIN = f"""\
apiVersion: v1
type: postrenderer/v1
name: {_NAME}
version: 1.0.0
runtime: subprocess
runtimeConfig:
  platformCommand: [{{command: /bin/sh, args: ["$HELM_PLUGIN_DIR/run.sh"]}}]
"""


@dataclass(frozen=True, slots=True)
class PostRendering:
    """What a command of helm needs to use the post-renderer; nothing where it is not needed."""

    flags: tuple[str, ...] = ()
    env: Mapping[str, str] = field(default_factory=dict)

    def on(self, command: Command) -> Command:
        """Return the command with that."""
        return replace(command, argv=(*command.argv, *self.flags), env={**command.env, **self.env})


def set_up(
    client: HelmClient, fields: IgnoredFields, items: Sequence[ChartManifest], *, helm_3: bool
) -> PostRendering | Reason:
    """Have helm apply ``items`` so that the ignored fields stay as they are."""
    objects, live = concerned(fields.rules, items), fields.live
    if denied := next((live.denied[item.ref] for item in objects if item.ref in live.denied), None):
        return denied
    # no others go to disk
    fields = replace(fields, live=ClusterState({it.ref: live.get(it.ref) for it in objects}))
    if not any(map(fields.changes, objects)):
        return PostRendering()
    plugins = client.place.private / "plugins"
    write(plugins / _NAME, post_renderer.Task(fields, client.target.namespace, items))
    if helm_3:
        return PostRendering(
            ("--post-renderer=/bin/sh", f"--post-renderer-args={plugins / _NAME}/run.sh")
        )
    # The diff is a plugin, and never server-side; another one may fetch the chart.
    alone = fields.server_side and client.target.is_local
    return (None if alone else _link_others(client, plugins)) or PostRendering(
        (f"--post-renderer={_NAME}",), {"HELM_PLUGINS": str(plugins)}
    )


def write(plugin: Path, task: post_renderer.Task) -> None:
    """Write the plugin. Its Python finds modules where ours does, and none by the stack's directory or environment."""
    path = [str(Path(entry).absolute()) for entry in sys.path]
    program = f"import sys; sys.path[:] = {path!a}; from {post_renderer.__name__} import main; main(sys.argv[1])"
    script = f"exec {shlex.join([sys.executable, '-I', '-c', program, str(plugin / 'task')])}\n"
    plugin.mkdir(0o700, parents=True, exist_ok=True)
    for name, content in {
        "plugin.yaml": _PLUGIN.encode(),
        "run.sh": os.fsencode(script),
        "task": pickle.dumps(task),
    }.items():
        (plugin / name).touch(0o600)
        (plugin / name).write_bytes(content)


def _link_others(client: HelmClient, plugins: Path) -> Reason | None:
    """Put the job's own plugins beside ours: helm finds those that fetch charts only if it is given one directory."""
    outcome = client.run(client.commands.plugins())
    if not succeeded(outcome):
        return client.failed(outcome, "helm env")
    for directory in filter(None, os.fsdecode(outcome.stdout).rstrip("\n").split(os.pathsep)):
        for found in (client.place.directory / directory).glob("*/plugin.yaml"):
            if not (link := plugins / found.parent.name).exists():
                link.symlink_to(found.parent.absolute())
    return None


def by_address(items: Iterable[ChartManifest]) -> dict[str, ChartManifest]:
    """Return the objects that are no hooks."""
    return {item.address: item for item in items if not item.hook}


def concerned(ignored: IgnoreRules, items: Iterable[ChartManifest]) -> list[ChartManifest]:
    """Return the objects that have ignored fields."""
    return [item for item in items if not item.hook and ignored.paths_for(item.object)]


def reset_by_rollback(
    ignored: IgnoreRules,
    stored: Sequence[ChartManifest],
    items: Iterable[ChartManifest],
    live: ClusterState,
    *,
    helm_3: bool,
) -> str | None:
    """Return why helm must not roll back to ``stored``: it applies that as it stands, past any post-renderer.

    That a value is the live one now does not help: others may write while the deploy waits.
    """
    there = (it for item in concerned(ignored, stored) if (it := live.get(item.ref)))
    server_side = not helm_3 and all(map(is_applied_by_helm, there))
    forth = IgnoredFields(ignored, by_address(stored), live, server_side)
    applied = (replace(item, tree=forth.stated(item)) for item in concerned(ignored, items))
    back = replace(forth, before=by_address(applied))
    reset = [
        item.address
        for item in concerned(ignored, stored)
        if any(map(ignored.paths_for(item.object).covers, leaf_paths(item.tree)))
        or back.changes(item)
    ]
    return (
        f"helm's rollback would reset fields that are left to others: {join_names(reset)}"
        if reset
        else None
    )
