"""Renders a chart in the same way as a deploy.

A chart can read ``.Release.IsUpgrade`` and ``.Capabilities``, so a plain ``helm template`` may
produce other values than a deploy would apply.
"""

import json
from dataclasses import dataclass, field, replace

from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm import old_recordings, versions
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import KUBE_VERSION_ERROR, PLAIN_MODE, RenderMode
from sluiceway.adapters.helm.crds.directory import ChartCrds, read_crds, start_showing_crds
from sluiceway.adapters.helm.crds.unserved import render_with_new_kinds
from sluiceway.processes import Outcome, Running

DRY_RUN_PARSE_ERRORS = (ValueError, TypeError, KeyError, IndexError, RecursionError)
"""What ``parse_dry_run`` raises if the output is not a release."""


@dataclass(frozen=True, slots=True)
class Render:
    """A run of ``helm template``, which may have failed."""

    outcome: Outcome = field(repr=False)
    mode: RenderMode
    crds: ChartCrds = field(default_factory=ChartCrds)
    """The chart's ``crds`` directories, if this is a first install."""


def render_as_deploy(client: HelmClient, helm_version: Outcome, *, upgrade: bool) -> Render:
    """Choose the mode that matches a deploy with this version of helm, and render the chart."""
    if old_recordings.is_unrecorded(helm_version):
        return finish_plain_render(client, client.start(client.commands.plain_render()))

    if warning := versions.known_bug_warning(helm_version):
        client.workplace.warn(warning)
    versions.check_helm_version(helm_version)
    mode = RenderMode(upgrade=upgrade, validate=versions.is_helm_3(helm_version), schemas=False)

    # An install creates the chart's CRDs before it renders. They seldom add kinds, so the
    # ordinary render runs while they are read.
    show_crds = None if upgrade else start_showing_crds(client)
    ordinary_render = client.start(client.commands.schema_checked_render(mode))
    crds = read_crds(client, show_crds, mode)

    mode = crds.with_new_kinds(mode)
    outcome = render_chart(client, mode) if mode.new_kinds else ordinary_render.wait()
    return Render(outcome, mode, crds)


def render_chart(client: HelmClient, mode: RenderMode) -> Outcome:
    """Render the chart. In every mode, the output looks like that of ``helm template``."""
    if mode.new_kinds:
        return render_with_new_kinds(client, mode, mode.new_kinds)
    if not mode.knows_revision:
        return client.run(client.commands.render(mode))

    outcome = client.run(client.commands.dry_upgrade())
    if not succeeded(outcome):
        return outcome
    try:
        manifests, _ = parse_dry_run(outcome.stdout)
    except DRY_RUN_PARSE_ERRORS:
        # An empty render differs from the approved one, so nothing is deployed.
        manifests = b""
    return replace(outcome, stdout=manifests)


def finish_plain_render(client: HelmClient, running: Running) -> Render:
    """Wait for a render without extra flags, and repeat it if it failed on ``kubeVersion``.

    Helm 3 checks a chart's ``kubeVersion`` against a built-in version unless it gets
    ``--validate``. Only a failure of the repeated render is real, and reaches the job log.
    """
    outcome = running.wait()
    if succeeded(outcome) or KUBE_VERSION_ERROR not in outcome.stderr:
        return Render(outcome, PLAIN_MODE)

    is_helm_3 = versions.is_helm_3(client.run(client.commands.version()))
    mode = RenderMode(validate=is_helm_3)
    return Render(render_chart(client, mode), mode)


def parse_dry_run(stdout: bytes) -> tuple[bytes, int]:
    """Return the manifests, hooks included, and the revision of a dry-run upgrade."""
    release = {"manifest": "", "hooks": [], **json.loads(stdout.splitlines()[-1])}
    documents = [release["manifest"], *(hook["manifest"] for hook in release["hooks"])]
    return "\n---\n".join(documents).encode(), int(release["version"])
