"""Renders a chart for a cluster that doesn't serve the kinds of its ``crds`` yet.

Helm refuses to print a render that has an object of such a kind, but it does write one to files.
It also lets a chart either use ``lookup`` or be told about more kinds, but never both. So there is
one render that asks the cluster and two offline ones, and ``merge.py`` combines them.
"""

import re
import shutil
from collections.abc import Callable
from typing import NamedTuple

from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import Capabilities, NewKinds, RenderMode
from sluiceway.adapters.helm.crds.merge import merge_renders
from sluiceway.adapters.helm.manifests import decode_output
from sluiceway.processes import Outcome

_FILE_COMMENT = "# File of the render: "
_FILE_HEADER = re.compile(rf"^---\n{_FILE_COMMENT}(.*)\n", re.MULTILINE)
_IN_CRDS_DIRECTORY = re.compile(r"[^/]+(?:/charts/[^/]+)*/crds/")

_CAPABILITIES_TEMPLATE = (
    "apiVersion: v1\n"
    "kind: ConfigMap\n"
    "metadata: {name: served, annotations: {helm.sh/hook: test}}\n"
    "data:\n"
    "  served: {{ .Capabilities.KubeVersion.Version }} "
    '{{ .Capabilities.APIVersions | sortAlpha | join " " }}\n'
)
_CAPABILITIES_LINE = re.compile(r"^  served: (.+)$", re.MULTILINE)


class _FileRender(NamedTuple):
    """The files that a render wrote, by name. There are none unless ``outcome`` is a success."""

    outcome: Outcome
    files: dict[str, str]


def read_capabilities(client: HelmClient, mode: RenderMode) -> Capabilities | None:
    """Return the cluster's ``.Capabilities``, or None when replaying a recording without them."""
    action = "helm template of the chart that reads the cluster's kinds"
    chart = client.write_helper_chart("served", {"templates/served.yaml": _CAPABILITIES_TEMPLATE})
    outcome = client.run(client.commands.render_capabilities(chart, validate=mode.validate))
    client.require_success(outcome, action)
    if not outcome.stdout:
        return None

    line = _CAPABILITIES_LINE.search(decode_output(outcome.stdout))
    if line is None:
        raise UnreadableOutput(action, "a version and kinds")
    version, *served = line[1].split(" ")
    return Capabilities(version, tuple(served))


def render_crd_files(
    client: HelmClient, mode: RenderMode, predict_capabilities: Callable[[], Capabilities]
) -> dict[str, str]:
    """Return the ``crds`` files of the chart, followed by those of its enabled subcharts."""
    outcome, files = _render_to_files(client, mode, "--include-crds")
    if not succeeded(outcome):
        # The chart may require its own kinds, or use `lookup` on one.
        outcome, files = _render_to_files(
            client, mode, "--include-crds", capabilities=predict_capabilities()
        )
    if not succeeded(outcome):
        client.require_success(_repeat_for_job_log(client, mode, outcome), "helm template")

    names = [name for name in files if _IN_CRDS_DIRECTORY.match(name)]
    names.sort(key=lambda name: (name.count("/charts/"), name))
    return {name: files[name] for name in names}


def render_with_new_kinds(client: HelmClient, mode: RenderMode, new_kinds: NewKinds) -> Outcome:
    """Predict the render for when the CRDs exist. The deploy checks that this came true."""
    running_before = client.start(client.commands.trial_render(mode, capabilities=new_kinds.before))
    running_after = client.start(client.commands.trial_render(mode, capabilities=new_kinds.after))
    online = _render_to_files(client, mode)
    before = running_before.wait()
    after = running_after.wait()

    if not succeeded(online.outcome):
        return after if succeeded(after) else _repeat_for_job_log(client, mode, online.outcome)

    render = "".join(online.files[name] for name in sorted(online.files))
    if succeeded(before) and succeeded(after) and before.stdout != after.stdout:
        render = merge_renders(render, decode_output(before.stdout), decode_output(after.stdout))
    return Outcome("exited", 0, render.encode(), after.stderr)


def _repeat_for_job_log(client: HelmClient, mode: RenderMode, failed: Outcome) -> Outcome:
    """Repeat a failed trial render, so that its error is logged. The result is always a failure."""
    if failed.ended != "exited":
        return failed
    outcome = client.run(client.commands.render(mode))
    return failed if succeeded(outcome) else outcome


def _render_to_files(
    client: HelmClient, mode: RenderMode, *flags: str, capabilities: Capabilities | None = None
) -> _FileRender:
    directory = client.workplace.private / "output"
    output_flag = f"--output-dir={directory}"
    outcome = client.run(
        client.commands.trial_render(mode, *flags, output_flag, capabilities=capabilities)
    )
    documents = []
    for file in sorted(path for path in directory.rglob("*") if path.is_file()):
        content = decode_output(file.read_bytes())
        documents.append(f"---\n{_FILE_COMMENT}{file.relative_to(directory)}\n{content}")
    shutil.rmtree(directory, ignore_errors=True)
    if not succeeded(outcome):
        return _FileRender(outcome, {})

    # A recording contains only what commands print, so helm is made to print the files.
    files = {f"crds/{number}.yaml": document for number, document in enumerate(documents)}
    chart = client.write_helper_chart("files", files)
    outcome = client.run(client.commands.show_helper_crds(chart))
    shutil.rmtree(chart)
    if not succeeded(outcome):
        return _FileRender(outcome, {})

    # The split alternates between a file's name and its content.
    _, *parts = _FILE_HEADER.split(decode_output(outcome.stdout))
    pairs = zip(parts[0::2], parts[1::2], strict=True)
    return _FileRender(outcome, {name: content.removesuffix("\n") for name, content in pairs})
