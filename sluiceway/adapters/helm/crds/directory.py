"""Reads a chart's ``crds`` directories. They are no part of a release: a first install creates what is missing."""

import os
import re
import shlex
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace

from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm import manifests
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import Capabilities, RenderMode
from sluiceway.adapters.helm.crds import unserved
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.manifests import ChartManifest
from sluiceway.adapters.kubernetes import crd, goyaml
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.reasons import Reason
from sluiceway.processes import Outcome, Running

_TOP_LEVEL = re.compile(r"^(?=[^\s#])", re.MULTILINE)

_APPLY = "kubectl apply --server-side --force-conflicts"


@dataclass(frozen=True, slots=True)
class Crds:
    """What the directories hold, and what the cluster serves; the ``source`` of an item is its file."""

    items: Sequence[ChartManifest] = field(default=(), repr=False)
    cluster: Capabilities = field(default_factory=Capabilities)

    @property
    def kinds(self) -> dict[tuple[str, str], LiveObject]:
        """The definitions, by group and kind."""
        return crd.index_by_kind(item.object for item in self.items)

    def first_install(self, mode: RenderMode) -> RenderMode:
        """Return how a first install renders: with the kinds that it has made by then."""
        then = _serving(self.cluster, self.kinds.values())
        return mode if then == self.cluster else replace(mode, new_kinds=(self.cluster, then))

    def missing(self, live: ClusterState) -> Iterator[ChartManifest]:
        """Yield what the cluster lacks. Of a definition that may not be read, it tells whether the kind is served."""
        served = self.cluster.kinds
        for item in self.items:
            named = item.ref
            if not (
                live.get(named) if live.knows(named) else crd.defined_kind(item.object) in served
            ):
                yield item


def ask_crds(client: HelmClient) -> Running | None:
    """Ask whether the chart or a subchart has any; None for a chart that can have none."""
    return client.start(client.commands.crds()) if may_have_crds(client) else None


def may_have_crds(client: HelmClient) -> bool:
    """Tell from the repo's files whether the chart can have any."""
    if not client.target.is_local:
        return True
    there = any((client.chart_directory / name).is_dir() for name in ("crds", "charts"))
    return there or any(found.lists_dependencies for found in client.charts.values())


def read_crds(client: HelmClient, asked: Running | None, mode: RenderMode) -> Crds | Reason:
    """Read them, if there are any. ``helm show crds`` won't do for that: it has those of disabled subcharts too."""
    shown = asked.wait() if asked else None
    if shown is not None and not succeeded(shown):
        return client.failed(shown, "helm show crds")
    # of a registry, helm also prints what it pulled
    if shown is None or b"apiVersion" not in shown.stdout:
        return Crds()
    cluster = unserved.capabilities(client, mode)
    if not isinstance(cluster, Capabilities):
        return cluster or Crds()
    files = unserved.crd_files(client, mode, lambda: _serving(cluster, _specs(shown.stdout)))
    if isinstance(files, Outcome):
        return client.failed(files, "helm template")
    found: dict[str, ChartManifest] = {}
    for file, text in files.items():
        client.conceal_secrets(text.encode())
        items = manifests.parse(text, client.target.namespace, "the chart's crds")
        if isinstance(items, Reason):
            return items
        for item in items:
            found.setdefault(item.address, ChartManifest(file, hook=False, tree=item.tree))
    return Crds(tuple(found.values()), cluster)


def _serving(cluster: Capabilities, brought: Iterable[LiveObject]) -> Capabilities:
    """Return the cluster as it is when those of the definitions are made whose kinds it lacks."""
    kinds, served = cluster.kinds, list(cluster.served)
    for definition in brought:
        group, kind = crd.defined_kind(definition)
        for version in () if (group, kind) in kinds else crd.served_schemas(definition):
            served += (version, f"{version}/{kind}")
    return replace(cluster, served=tuple(served))


def _specs(shown: bytes) -> Iterator[LiveObject]:
    """Yield each ``spec`` that ``helm show crds`` printed. Helm 3 prints nothing between two files."""
    for block in _TOP_LEVEL.split(manifests.decoded(shown)):
        with suppress(goyaml.UnreadableYAML):
            if block.startswith(("spec:\n", "spec: ")):
                yield LiveObject(goyaml.load(block))


def apply_command(client: HelmClient, items: Iterable[ChartManifest], mode: RenderMode) -> str:
    """Return the command with which a person applies these files of the ``crds``, in backticks.

    It is not ``helm show crds``: that has those of disabled subcharts too, and Helm 3 prints nothing between two files.
    """
    names = sorted({item.source for item in items})
    files = [_in_the_repo(client, name) for name in names]
    if all(files):
        return f"`{_APPLY}{''.join(f' -f {shlex.quote(file)}' for file in files)}`"
    written = "".join(f' -f "$d"/{shlex.quote(name)}' for name in names)
    steps = (
        "d=$(mktemp -d)",
        "trap 'rm -r \"$d\"' EXIT",
        *_rendering(client, mode),
        f"{_APPLY}{written}",
    )
    return f"`({' && '.join(steps)})`"


def _rendering(client: HelmClient, mode: RenderMode) -> Iterator[str]:
    """Yield the steps that write them to ``$d``. A chart that lacks dependencies gets them in a copy."""
    place, chart = client.place, shlex.quote(client.target.chart)
    if place.built:
        yield f'tar -chf - {shlex.join(f"./{path}" for path in client.charts)} | tar -xf - -C "$d"'
        for path, found in client.charts.items():  # the stack's own is the last
            chart = f'"$d"/{shlex.quote(path)}'
            if found.lists_dependencies:
                yield f"helm dependency build {chart}"
    if place.stack.path != ".":
        yield f"cd {shlex.quote(place.stack.path)}"
    argv = client.commands.trial_render(replace(mode, schemas=True), "--include-crds").argv
    yield f'{shlex.join(argv[:3])} {chart} {shlex.join(argv[4:])} --output-dir="$d"'


def _in_the_repo(client: HelmClient, name: str) -> str:
    """Return where a file that helm calls so lies in the repo; empty where it does not, or in a package."""
    if not client.target.is_local:
        return ""
    root, chart = client.place.root, client.chart_directory
    below = name.partition("/")[2]
    subchart, _, rest = below.rpartition("charts/")[2].partition("/")
    others = (root / it.path / rest for it in client.charts.values() if it.name == subchart)
    return next(
        (os.path.relpath(file, root) for file in (chart / below, *others) if file.exists()), ""
    )
