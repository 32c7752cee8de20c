"""The ``crds`` directories of a chart. They are no part of a release: a first install makes what is missing of them."""

import re
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace

from sluiceway.adapters.helm import manifests
from sluiceway.adapters.helm.chart import charts
from sluiceway.adapters.helm.commands import Capabilities, Way
from sluiceway.adapters.helm.live.lookup import Live, Named
from sluiceway.adapters.helm.manifests import Item
from sluiceway.adapters.helm.render import unchecked
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.kubernetes import crd, goyaml
from sluiceway.adapters.kubernetes.errors.exits import succeeded
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.reasons import Reason, unreadable
from sluiceway.processes import Outcome, Running

_TOP_LEVEL = re.compile(r"^(?=[^\s#])", re.MULTILINE)


@dataclass(frozen=True, slots=True)
class Crds:
    """What the directories hold, and what the cluster serves; the ``source`` of an item is its file."""

    items: Sequence[Item] = field(default=(), repr=False)
    cluster: Capabilities = field(default_factory=Capabilities)

    @property
    def kinds(self) -> dict[tuple[str, str], LiveObject]:
        """The definitions, by group and kind."""
        return crd.by_kind(item.object for item in self.items)

    def ahead(self, way: Way) -> Way:
        """Return how a first install renders: with the kinds that it has made by then."""
        then = _serving(self.cluster, self.kinds.values())
        return way if then == self.cluster else replace(way, ahead=(self.cluster, then))

    def missing(self, live: Live) -> Iterator[Item]:
        """Yield what the cluster lacks. Of a definition that may not be read, it tells whether the kind is served."""
        served = self.cluster.kinds
        for item in self.items:
            named = Named.of(item.object)
            if not (live.get(named) if live.knows(named) else crd.defined(item.object) in served):
                yield item


def start(session: Session) -> Running | None:
    """Ask whether the chart or a subchart has any; None for a chart that can have none."""
    return session.place.runner.start(session.commands.crds()) if possible(session) else None


def possible(session: Session) -> bool:
    """Tell from the repo's files whether the chart can have any."""
    if not session.target.is_local:
        return True
    chart, root = session.place.directory / session.target.chart, session.place.root
    there = any((chart / name).is_dir() for name in ("crds", "charts"))
    return there or any(found.lists_dependencies for found in charts.tree(chart, root).values())


def finish(session: Session, asked: Running | None, way: Way) -> Crds | Reason:
    """Read them, if there are any. ``helm show crds`` won't do for that: it has those of disabled subcharts too."""
    shown = asked.wait() if asked else None
    if shown is not None and not succeeded(shown):
        return session.failed(shown, "helm show crds")
    if shown is None or b"apiVersion" not in shown.stdout:  # of a registry, helm also prints what it pulled
        return Crds()
    cluster = unchecked.capabilities(session, way)
    if not isinstance(cluster, Capabilities):
        return cluster or Crds()
    files = unchecked.crd_files(session, way, lambda: _serving(cluster, _specs(shown.stdout)))
    if isinstance(files, Outcome):
        return session.failed(files, "helm template")
    found: dict[str, Item] = {}
    for file, text in files.items():
        session.conceal_secrets(text.encode())
        try:
            items = manifests.read(text, session.target.namespace)
        except manifests.UnreadableManifest as error:
            return unreadable(f"the chart's crds: {error.place}", error.expected)
        for item in items:
            found.setdefault(item.address, Item(file, hook=False, tree=item.tree))
    return Crds(tuple(found.values()), cluster)


def _serving(cluster: Capabilities, brought: Iterable[LiveObject]) -> Capabilities:
    """Return the cluster as it is when those of the definitions are made whose kinds it lacks."""
    kinds, served = cluster.kinds, list(cluster.served)
    for definition in brought:
        group, kind = crd.defined(definition)
        for version in () if (group, kind) in kinds else crd.schemas(definition):
            served += (version, f"{version}/{kind}")
    return replace(cluster, served=tuple(served))


def _specs(shown: bytes) -> Iterator[LiveObject]:
    """Yield each ``spec`` that ``helm show crds`` printed. Helm 3 prints nothing between two files."""
    for block in _TOP_LEVEL.split(manifests.decoded(shown)):
        with suppress(goyaml.UnreadableYAML):
            if block.startswith(("spec:\n", "spec: ")):
                yield LiveObject(goyaml.load(block))
