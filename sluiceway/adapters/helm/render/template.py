"""Runs ``helm template`` as a deploy renders, and a second time where the chart may draw random values.

Helm 3's ``helm template`` checks a chart's ``kubeVersion`` against a built-in version, not the cluster's. A plain
render that fails on that is repeated with the cluster's, so that only a real failure reaches the job log.
"""

import json
from dataclasses import replace

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm import old_recordings, versions
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import OTHER_KUBERNETES, PLAIN, RenderMode
from sluiceway.adapters.helm.crds import unserved
from sluiceway.adapters.helm.crds.directory import Crds, ask_crds, read_crds
from sluiceway.model.reasons import Reason
from sluiceway.processes import Outcome, Running

_NO_RELEASE = (ValueError, TypeError, KeyError, IndexError, RecursionError)


def as_deployed(
    client: HelmClient, version: Outcome, *, upgrade: bool
) -> tuple[Outcome, RenderMode, Crds] | Reason:
    """Render the chart as a deploy by the helm of that ``version`` does, and return how that is.

    A chart may ask ``.Release.IsUpgrade`` and ``.Capabilities``: the values of another render are not what goes out.
    For a first install its ``crds`` are read too: helm renders when it has made them.
    """
    if old_recordings.is_unrecorded(version):
        return *plainly(client, client.start(client.commands.first_render())), Crds()
    if warning := versions.warning(version):
        client.place.warn(warning)
    try:
        versions.check_helm_version(version)
    except StepFailed as error:
        return error.reason
    mode = RenderMode(upgrade, versions.is_helm_3(version), schemas=False)
    asked = None if upgrade else ask_crds(client)
    running = client.start(client.commands.checked_render(mode))
    brought = read_crds(client, asked, mode)
    if isinstance(brought, Reason):
        return brought
    mode = brought.first_install(mode)
    return run(client, mode) if mode.new_kinds else running.wait(), mode, brought


def run(client: HelmClient, mode: RenderMode) -> Outcome:
    """Render the chart in that way."""
    if mode.new_kinds:
        return unserved.render(client, mode, *mode.new_kinds)
    if not mode.knows_revision:
        return client.run(client.commands.render(mode))
    outcome = client.run(client.commands.dry_upgrade())
    try:
        return (
            replace(outcome, stdout=_of_release(outcome.stdout)[0])
            if succeeded(outcome)
            else outcome
        )
    except _NO_RELEASE:
        # no objects, so it differs from the render that was previewed
        return replace(outcome, stdout=b"")


def plainly(client: HelmClient, running: Running) -> tuple[Outcome, RenderMode]:
    """Wait for the plain render; return it, and whether it had to be told the cluster's version."""
    outcome = running.wait()
    if succeeded(outcome) or OTHER_KUBERNETES not in outcome.stderr:
        return outcome, PLAIN
    mode = RenderMode(validate=versions.is_helm_3(client.run(client.commands.version())))
    return run(client, mode), mode


def _of_release(printed: bytes) -> tuple[bytes, int]:
    """Return the objects and hooks of a release in JSON as a render, and its revision."""
    release = {"manifest": "", "hooks": [], **json.loads(printed.splitlines()[-1])}
    texts = [release["manifest"], *(hook["manifest"] for hook in release["hooks"])]
    return "\n---\n".join(texts).encode(), int(release["version"])
