"""The ``crds`` directories of a chart: no render holds them, and a first install puts them out."""

import hashlib
import json
import re
from pathlib import Path

from sluiceway.adapters.helm import charts
from sluiceway.adapters.helm.manifests import decoded
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.kubernetes.ends import answered
from sluiceway.model.reasons import Reason
from sluiceway.processes import Running

_BETWEEN = re.compile(r"^(?:#.*|--- *)$", re.MULTILINE)
_TOP = re.compile(r"^(?=\S)", re.MULTILINE)


def start(session: Session) -> Running | None:
    """Ask for what they hold, those of its subcharts too; None for a local chart that can have none."""
    if session.target.is_local and not _may_have(session.place.directory / session.target.chart, session.place.root):
        return None
    return session.place.runner.start(session.commands.crds())


def _may_have(chart: Path, root: Path) -> bool:
    """Tell it alike before and after the dependencies are built: a recording holds the files as they were before."""
    there = any((chart / name).is_dir() for name in ("crds", "charts"))
    return there or any(found.lists_dependencies for found in charts.tree(chart, root).values())


def finish(session: Session, asked: Running | None) -> str | Reason:
    """Return the digest of what they hold, empty for nothing. It is one over values: it never leaves the process."""
    if asked is None:
        return ""
    outcome = asked.wait()
    return digest(outcome.stdout) if answered(outcome) else session.failed(outcome, "helm show crds")


def digest(printed: bytes) -> str:
    """Digest the text under each top-level key, in whatever order these come.

    It is not parsed: Helm 3 prints the files with nothing between them, and subcharts come in an order of chance.
    """
    blocks = sorted(filter(None, (block.rstrip() for block in _TOP.split(_BETWEEN.sub("", decoded(printed))))))
    return hashlib.sha256(json.dumps(blocks).encode()).hexdigest() if blocks else ""
