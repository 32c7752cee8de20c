"""The command with which a person applies files of a chart's ``crds``, in the root of the repo.

It is not ``helm show crds``: that has the files of disabled subcharts too, and Helm 3 prints nothing between two files.
"""

import os
import shlex
from collections.abc import Iterable
from dataclasses import replace

from sluiceway.adapters.helm import charts
from sluiceway.adapters.helm.commands import Way
from sluiceway.adapters.helm.manifests import Item
from sluiceway.adapters.helm.session import Session

_APPLY = "kubectl apply --server-side --force-conflicts"


def applying(session: Session, items: Iterable[Item], way: Way) -> str:
    """Return the command, in backticks."""
    names = sorted({item.source for item in items})
    files = [_in_the_repo(session, name) for name in names]
    if all(files):
        return f"`{_APPLY}{''.join(f' -f {shlex.quote(file)}' for file in files)}`"
    commands = replace(session.commands, target=session.target)
    render = shlex.join(commands.unchecked(replace(way, schemas=True), "--include-crds").argv)
    there = "" if session.place.stack.path == "." else f"cd {shlex.quote(session.place.stack.path)} && "
    written = "".join(f' -f "$d"/{shlex.quote(name)}' for name in names)
    tidy = "trap 'rm -r \"$d\"' EXIT"
    return f'`({there}d=$(mktemp -d) && {tidy} && {render} --output-dir="$d" && {_APPLY}{written})`'


def _in_the_repo(session: Session, name: str) -> str:
    """Return where a file that helm calls so lies in the repo; empty where it does not, or in a package."""
    if not session.target.is_local:
        return ""
    root, chart = session.place.root, session.place.directory / session.target.chart
    below = name.partition("/")[2]
    subchart, _, rest = below.rpartition("charts/")[2].partition("/")
    others = (root / it.path / rest for it in charts.tree(chart, root).values() if it.name == subchart)
    return next((os.path.relpath(file, root) for file in (chart / below, *others) if file.exists()), "")
