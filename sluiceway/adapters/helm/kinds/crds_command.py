"""The command with which a person applies files of a chart's ``crds``, in the root of the repo.

It is not ``helm show crds``: that has the files of disabled subcharts too, and Helm 3 prints nothing between two files.
"""

import os
import shlex
from collections.abc import Iterable, Iterator
from dataclasses import replace

from sluiceway.adapters.helm.chart import charts
from sluiceway.adapters.helm.commands import Way
from sluiceway.adapters.helm.manifests import Item
from sluiceway.adapters.helm.session import Session

_APPLY = "kubectl apply --server-side --force-conflicts"


def apply_command(session: Session, items: Iterable[Item], way: Way) -> str:
    """Return the command, in backticks."""
    names = sorted({item.source for item in items})
    files = [_in_the_repo(session, name) for name in names]
    if all(files):
        return f"`{_APPLY}{''.join(f' -f {shlex.quote(file)}' for file in files)}`"
    written = "".join(f' -f "$d"/{shlex.quote(name)}' for name in names)
    steps = ("d=$(mktemp -d)", "trap 'rm -r \"$d\"' EXIT", *_rendering(session, way), f"{_APPLY}{written}")
    return f"`({' && '.join(steps)})`"


def _rendering(session: Session, way: Way) -> Iterator[str]:
    """Yield the steps that write them to ``$d``. A chart that lacks dependencies gets them in a copy."""
    place, chart = session.place, shlex.quote(session.target.chart)
    if place.built:
        tree = charts.tree(place.directory / session.target.chart, place.root)
        yield f'tar -chf - {shlex.join(f"./{path}" for path in tree)} | tar -xf - -C "$d"'
        for path, found in tree.items():  # the stack's own is the last
            chart = f'"$d"/{shlex.quote(path)}'
            if found.lists_dependencies:
                yield f"helm dependency build {chart}"
    if place.stack.path != ".":
        yield f"cd {shlex.quote(place.stack.path)}"
    argv = session.commands.unchecked(replace(way, schemas=True), "--include-crds").argv
    yield f'{shlex.join(argv[:3])} {chart} {shlex.join(argv[4:])} --output-dir="$d"'


def _in_the_repo(session: Session, name: str) -> str:
    """Return where a file that helm calls so lies in the repo; empty where it does not, or in a package."""
    if not session.target.is_local:
        return ""
    root, chart = session.place.root, session.place.directory / session.target.chart
    below = name.partition("/")[2]
    subchart, _, rest = below.rpartition("charts/")[2].partition("/")
    others = (root / it.path / rest for it in charts.tree(chart, root).values() if it.name == subchart)
    return next((os.path.relpath(file, root) for file in (chart / below, *others) if file.exists()), "")
