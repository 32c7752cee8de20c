"""The render of a chart for a cluster that does not serve its kinds yet.

Helm prints no render with an object of such a kind, but it writes one to files. And it lets a chart either ask the
cluster or be told of further kinds, never both: so there are renders of each sort, which are merged.
"""

import re
import shutil
from collections.abc import Callable

from sluiceway.adapters.helm import manifests, own_chart
from sluiceway.adapters.helm.commands import Capabilities, Way
from sluiceway.adapters.helm.render import foresight
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.kubernetes.errors.exits import succeeded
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


def capabilities(session: Session, way: Way) -> Capabilities | Reason | None:
    """Return what the cluster tells a chart of itself; None in a recording that is older than this reading."""
    chart, doing = session.place.private / "served", "helm template of the chart that reads the cluster's kinds"
    own_chart.write(chart, {"templates/served.yaml": _ASKS})
    outcome = session.place.runner.run(session.commands.served(chart, validate=way.validate))
    if not succeeded(outcome):
        return session.failed(outcome, doing)
    found = _SERVED.search(manifests.decoded(outcome.stdout))
    if found is None:
        return unreadable(doing, "a version and kinds") if outcome.stdout else None
    version, *served = found[1].split(" ")
    return Capabilities(version, tuple(served))


def crd_files(session: Session, way: Way, then: Callable[[], Capabilities]) -> dict[str, str] | Outcome:
    """Return the files in the ``crds`` of the chart and of the subcharts that are switched on, the chart's first."""
    files = _files(session, way, "--include-crds")
    if isinstance(files, Outcome):  # the chart may insist on its kinds, or `lookup` one
        files = _files(session, way, "--include-crds", told=then())
    if isinstance(files, Outcome):
        return _in_earnest(session, way, files)
    names = sorted(filter(_IN_CRDS.match, files), key=lambda name: (name.count("/charts/"), name))
    return {name: files[name] for name in names}


def render(session: Session, way: Way, now: Capabilities, then: Capabilities) -> Outcome:
    """Foresee what the chart renders once the cluster is as ``then`` says. A deploy sees whether that came true."""
    runner, commands = session.place.runner, session.commands
    running = [runner.start(commands.unchecked(way, told=told)) for told in (now, then)]
    asking = _files(session, way)
    before, after = (it.wait() for it in running)
    if isinstance(asking, Outcome):
        return after if succeeded(after) else _in_earnest(session, way, asking)
    printed = "".join(asking[name] for name in sorted(asking))
    if succeeded(before) and succeeded(after) and before.stdout != after.stdout:
        printed = foresight.merge_renders(printed, manifests.decoded(before.stdout), manifests.decoded(after.stdout))
    return Outcome("exited", 0, printed.encode(), after.stderr)


def _in_earnest(session: Session, way: Way, failed: Outcome) -> Outcome:
    """Let the render fail once more: this time helm's words reach the job log."""
    outcome = session.place.runner.run(session.commands.render(way)) if failed.ended == "exited" else failed
    return failed if succeeded(outcome) else outcome


def _files(session: Session, way: Way, *flags: str, told: Capabilities | None = None) -> dict[str, str] | Outcome:
    """Render into files; return their texts by name, or how it failed. Helm prints them, for a recording to hold."""
    runner, commands = session.place.runner, session.commands
    output, chart = session.place.private / "output", session.place.private / "files"
    outcome = runner.run(commands.unchecked(way, *flags, f"--output-dir={output}", told=told))
    written = sorted(file for file in output.rglob("*") if file.is_file())
    texts = [f"---\n{_MARK}{file.relative_to(output)}\n{manifests.decoded(file.read_bytes())}" for file in written]
    shutil.rmtree(output, ignore_errors=True)
    if not succeeded(outcome):
        return outcome
    own_chart.write(chart, {f"crds/{number}.yaml": text for number, text in enumerate(texts)})
    outcome = runner.run(commands.crds_of(chart))
    shutil.rmtree(chart)
    if not succeeded(outcome):
        return outcome
    parts = _FILE.split(manifests.decoded(outcome.stdout))
    return {name: text.removesuffix("\n") for name, text in zip(parts[1::2], parts[2::2], strict=True)}
