"""Reads the ``crds`` directories of a chart and its subcharts.

Their files are not part of a release. A first install creates the CRDs that are missing, and helm
never updates or deletes them.
"""

import os
import re
import shlex
from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace

from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import Capabilities, NewKinds, RenderMode
from sluiceway.adapters.helm.crds.unserved import read_capabilities, render_crd_files
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.manifests import (
    ChartManifest,
    GroupKind,
    decode_output,
    parse_manifests,
)
from sluiceway.adapters.kubernetes import crd, goyaml
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.processes import Running

_TOP_LEVEL_KEY = re.compile(r"^(?=[^\s#])", re.MULTILINE)
_KUBECTL_APPLY = "kubectl apply --server-side --force-conflicts"


@dataclass(frozen=True, slots=True)
class ChartCrds:
    """The objects in the ``crds`` directories, and what the cluster already serves."""

    manifests: Sequence[ChartManifest] = field(default=(), repr=False)
    cluster: Capabilities = field(default_factory=Capabilities)

    @property
    def by_kind(self) -> dict[GroupKind, LiveObject]:
        return crd.index_by_kind(manifest.object for manifest in self.manifests)

    def select(self, addresses: Collection[str]) -> list[ChartManifest]:
        return [manifest for manifest in self.manifests if manifest.address in addresses]

    def with_new_kinds(self, mode: RenderMode) -> RenderMode:
        """Return the mode for a first install, which renders after it has created the CRDs."""
        after = _add_kinds(self.cluster, self.by_kind.values())
        if after == self.cluster:
            return mode
        return replace(mode, new_kinds=NewKinds(self.cluster, after))

    def find_missing(self, live: ClusterState) -> list[ChartManifest]:
        """Return the CRDs that the cluster lacks.

        A CRD that could not be read is assumed to exist if the cluster serves its kind.
        """
        served_kinds = self.cluster.kinds

        def is_missing(manifest: ChartManifest) -> bool:
            if live.knows(manifest.ref):
                return live.lacks(manifest.ref)
            return crd.defined_kind(manifest.object) not in served_kinds

        return list(filter(is_missing, self.manifests))


def may_have_crds(client: HelmClient) -> bool:
    """Check the repo's files for any sign of CRDs. A remote chart may always have some."""
    if not client.target.is_local:
        return True
    if any((client.chart_directory / name).is_dir() for name in ("crds", "charts")):
        return True
    return any(chart.lists_dependencies for chart in client.charts.values())


def start_showing_crds(client: HelmClient) -> Running | None:
    return client.start(client.commands.show_crds()) if may_have_crds(client) else None


def read_crds(client: HelmClient, show_crds: Running | None, mode: RenderMode) -> ChartCrds:
    """Read the CRDs if ``helm show crds`` finds any.

    That command's output is not enough. It includes disabled subcharts, and Helm 3 prints no
    separator between two files. So the files come from a render.
    """
    if show_crds is None:
        return ChartCrds()
    outcome = show_crds.wait()
    client.require_success(outcome, "helm show crds")
    # Even without CRDs there can be output, because helm reports what it pulls from a registry.
    if b"apiVersion" not in outcome.stdout:
        return ChartCrds()

    cluster = read_capabilities(client, mode)
    if cluster is None:
        return ChartCrds()
    files = render_crd_files(
        client, mode, lambda: _add_kinds(cluster, _parse_specs(outcome.stdout))
    )

    manifests: dict[str, ChartManifest] = {}
    for file, content in files.items():
        client.mask_secrets(content.encode())
        for parsed in parse_manifests(content, client.target.namespace, "the chart's crds"):
            manifest = ChartManifest(source=file, is_hook=False, tree=parsed.tree)
            manifests.setdefault(manifest.address, manifest)
    return ChartCrds(tuple(manifests.values()), cluster)


def _add_kinds(cluster: Capabilities, definitions: Iterable[LiveObject]) -> Capabilities:
    """Return the capabilities of the cluster after the missing CRDs have been created."""
    existing_kinds = cluster.kinds
    served = list(cluster.served)
    for definition in definitions:
        group, kind = crd.defined_kind(definition)
        if (group, kind) not in existing_kinds:
            for api_version in crd.served_schemas(definition):
                served += (api_version, f"{api_version}/{kind}")
    return replace(cluster, served=tuple(served))


def _parse_specs(show_crds_output: bytes) -> Iterator[LiveObject]:
    """Yield each top-level ``spec`` as an object of its own. This needs no document separators."""
    for block in _TOP_LEVEL_KEY.split(decode_output(show_crds_output)):
        if block.startswith(("spec:\n", "spec: ")):
            with suppress(goyaml.UnreadableYAML):
                yield LiveObject(goyaml.load(block))


# The command with which a user applies CRDs


def format_apply_command(
    client: HelmClient, manifests: Iterable[ChartManifest], mode: RenderMode
) -> str:
    """Return a shell command, in backticks, that applies the files of these CRDs."""
    sources = sorted({manifest.source for manifest in manifests})
    repo_paths = [_find_in_repo(client, source) for source in sources]
    if all(repo_paths):
        flags = "".join(f" -f {shlex.quote(path)}" for path in repo_paths)
        return f"`{_KUBECTL_APPLY}{flags}`"

    # The files are remote or packaged, so the command renders them into a temporary directory.
    flags = "".join(f' -f "$d"/{shlex.quote(source)}' for source in sources)
    steps = [
        "d=$(mktemp -d)",
        "trap 'rm -r \"$d\"' EXIT",
        *_format_render_steps(client, mode),
        f"{_KUBECTL_APPLY}{flags}",
    ]
    hint = " (add the stack's set to helm's flags)" if client.private_values.settings else ""
    return f"`({' && '.join(steps)})`{hint}"


def _format_render_steps(client: HelmClient, mode: RenderMode) -> Iterator[str]:
    """Yield the shell commands that write the render to ``$d``."""
    workplace = client.workplace
    chart_argument = shlex.quote(client.target.chart)

    # Missing dependencies are built in a copy, so that the user's checkout stays as it is.
    if client.target.repository:
        chart_argument += f" --repo={shlex.quote(client.target.repository)}"
    elif workplace.built:
        directories = shlex.join(f"./{path}" for path in client.charts)
        yield f'tar -chf - {directories} | tar -xf - -C "$d"'
        # The stack's own chart comes last, so `chart_argument` ends up as its copy.
        for path, chart in client.charts.items():
            chart_argument = f'"$d"/{shlex.quote(path)}'
            if chart.lists_dependencies:
                yield f"helm dependency build {chart_argument}"

    if workplace.stack.path != ".":
        yield f"cd {shlex.quote(workplace.stack.path)}"

    # The user has no access to our private values files.
    values_flags = ""
    for number, name in enumerate(client.target.values_files):
        if name in client.private_values.decrypted:
            yield f'sops decrypt {shlex.quote(name)} > "$d"/values-{number}.yaml'
            values_flags += f' --values="$d"/values-{number}.yaml'
        else:
            values_flags += f" {shlex.quote(f'--values={name}')}"

    commands = replace(client.commands, target=replace(client.commands.target, values_files=()))
    render = commands.trial_render(replace(mode, schemas=True), "--include-crds")
    helm, template, release, _chart, *flags = render.argv
    start = shlex.join([helm, template, release])
    yield f'{start} {chart_argument} {shlex.join(flags)}{values_flags} --output-dir="$d"'


def _find_in_repo(client: HelmClient, source: str) -> str:
    """Return the repo path, if any, of a source like ``web/charts/db/crds/a.yaml``."""
    if not client.target.is_local:
        return ""
    root = client.workplace.root
    _, _, path_in_chart = source.partition("/")
    candidates = [client.chart_directory / path_in_chart]

    # A local dependency is not in the `charts` directory, but elsewhere in the repo.
    _, _, subchart_path = path_in_chart.rpartition("charts/")
    subchart_name, _, path_in_subchart = subchart_path.partition("/")
    subcharts = [chart for chart in client.charts.values() if chart.name == subchart_name]
    candidates += [root / chart.path / path_in_subchart for chart in subcharts]

    return next((os.path.relpath(file, root) for file in candidates if file.exists()), "")
