"""Setting up ``post_renderer.py`` in the private directory: Helm 3 takes a program, Helm 4 only a plugin."""

import os
import pickle
import shlex
import sys
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path

from sluiceway.adapters.helm.left import post_renderer
from sluiceway.adapters.helm.left.leaving import Leaving, by_address, concerned
from sluiceway.adapters.helm.live import lookup
from sluiceway.adapters.helm.live.lookup import Named
from sluiceway.adapters.helm.manifests import Item
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.kubernetes.errors.exits import succeeded
from sluiceway.model.reasons import Reason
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
    session: Session, stored: Sequence[Item], items: Sequence[Item], *, helm_3: bool, server_side: bool = False
) -> PostRendering | Reason:
    """Read the fields that are left as they are now, and have ``items`` go out over ``stored`` so that they stay."""
    objects = concerned(session.target.left, items)
    live = lookup.read(session, (Named.of(item.object) for item in objects))
    if isinstance(live, Reason):
        return live
    if live.denied:
        return next(iter(live.denied.values()))
    leaving = Leaving(session.target.left, by_address(stored), live, server_side)
    if not any(map(leaving.changes, objects)):
        return PostRendering()
    plugins = session.place.private / "plugins"
    write(plugins / _NAME, post_renderer.Task(leaving, session.target.namespace, items))
    if helm_3:
        return PostRendering(("--post-renderer=/bin/sh", f"--post-renderer-args={plugins / _NAME}/run.sh"))
    # The diff is a plugin, and never server-side; another one may fetch the chart.
    alone = server_side and session.target.is_local
    return (None if alone else _link_others(session, plugins)) or PostRendering(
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


def _link_others(session: Session, plugins: Path) -> Reason | None:
    """Put the job's own plugins beside ours: helm finds those that fetch charts only if it is given one directory."""
    outcome = session.place.runner.run(session.commands.plugins())
    if not succeeded(outcome):
        return session.failed(outcome, "helm env")
    for directory in filter(None, os.fsdecode(outcome.stdout).rstrip("\n").split(os.pathsep)):
        for found in (session.place.directory / directory).glob("*/plugin.yaml"):
            if not (link := plugins / found.parent.name).exists():
                link.symlink_to(found.parent.absolute())
    return None
