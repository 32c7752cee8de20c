"""Renders a chart for a cluster that does not serve the kinds of its ``crds`` yet (decision 0127).

Helm prints no render with an object of such a kind, but it writes one to files. And it lets a chart either ask the
cluster or be told of further kinds, never both: so there are renders of each sort, which are merged.
"""

import re
import shutil
from collections.abc import Callable

from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm import manifests
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import Capabilities, RenderMode
from sluiceway.adapters.helm.crds.merge import merge_renders
from sluiceway.model.reasons import Reason, unreadable
from sluiceway.processes import Outcome

_MARK = "# File of the render: "
_FILE = re.compile(rf"^---\n{_MARK}(.*)\n", re.MULTILINE)
_IN_CRDS = re.compile(r"[^/]+(?:/charts/[^/]+)*/crds/")
_SERVED = re.compile(r"^  served: (.+)$", re.MULTILINE)
_ASKS = """\
apiVersion: v1
kind: ConfigMap
metadata: {name: served, annotations: {helm.sh/hook: test}}
data:
  served: {{ .Capabilities.KubeVersion.Version }} {{ .Capabilities.APIVersions | sortAlpha | join " " }}
"""


def capabilities(client: HelmClient, mode: RenderMode) -> Capabilities | Reason | None:
    """Return what the cluster tells a chart of itself; None in a recording that is older than this reading."""
    doing = "helm template of the chart that reads the cluster's kinds"
    chart = client.write_chart("served", {"templates/served.yaml": _ASKS})
    outcome = client.run(client.commands.served(chart, validate=mode.validate))
    if not succeeded(outcome):
        return client.failed(outcome, doing)
    found = _SERVED.search(manifests.decoded(outcome.stdout))
    if found is None:
        return unreadable(doing, "a version and kinds") if outcome.stdout else None
    version, *served = found[1].split(" ")
    return Capabilities(version, tuple(served))


def crd_files(
    client: HelmClient, mode: RenderMode, then: Callable[[], Capabilities]
) -> dict[str, str] | Outcome:
    """Return the files in the ``crds`` of the chart and of the subcharts that are switched on, the chart's first."""
    files = _files(client, mode, "--include-crds")
    if isinstance(files, Outcome):  # the chart may insist on its kinds, or `lookup` one
        files = _files(client, mode, "--include-crds", told=then())
    if isinstance(files, Outcome):
        return _fail_aloud(client, mode, files)
    names = sorted(filter(_IN_CRDS.match, files), key=lambda name: (name.count("/charts/"), name))
    return {name: files[name] for name in names}


def render(client: HelmClient, mode: RenderMode, now: Capabilities, then: Capabilities) -> Outcome:
    """Foresee what the chart renders once the cluster is as ``then`` says. A deploy sees whether that came true."""
    running = [client.start(client.commands.trial_render(mode, told=told)) for told in (now, then)]
    asking = _files(client, mode)
    before, after = (it.wait() for it in running)
    if isinstance(asking, Outcome):
        return after if succeeded(after) else _fail_aloud(client, mode, asking)
    printed = "".join(asking[name] for name in sorted(asking))
    if succeeded(before) and succeeded(after) and before.stdout != after.stdout:
        printed = merge_renders(
            printed, manifests.decoded(before.stdout), manifests.decoded(after.stdout)
        )
    return Outcome("exited", 0, printed.encode(), after.stderr)


def _fail_aloud(client: HelmClient, mode: RenderMode, failed: Outcome) -> Outcome:
    """Let the render fail once more: this time helm's words reach the job log."""
    outcome = client.run(client.commands.render(mode)) if failed.ended == "exited" else failed
    return failed if succeeded(outcome) else outcome


def _files(
    client: HelmClient, mode: RenderMode, *flags: str, told: Capabilities | None = None
) -> dict[str, str] | Outcome:
    """Render into files; return their texts by name, or how it failed. Helm prints them, for a recording to hold."""
    output = client.place.private / "output"
    outcome = client.run(
        client.commands.trial_render(mode, *flags, f"--output-dir={output}", told=told)
    )
    written = sorted(file for file in output.rglob("*") if file.is_file())
    texts = [
        f"---\n{_MARK}{file.relative_to(output)}\n{manifests.decoded(file.read_bytes())}"
        for file in written
    ]
    shutil.rmtree(output, ignore_errors=True)
    if not succeeded(outcome):
        return outcome
    chart = client.write_chart(
        "files", {f"crds/{number}.yaml": text for number, text in enumerate(texts)}
    )
    outcome = client.run(client.commands.crds_of(chart))
    shutil.rmtree(chart)
    if not succeeded(outcome):
        return outcome
    parts = _FILE.split(manifests.decoded(outcome.stdout))
    return {
        name: text.removesuffix("\n") for name, text in zip(parts[1::2], parts[2::2], strict=True)
    }
