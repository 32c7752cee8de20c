"""Shows the diff plugin's own output, for ``sluiceway diff``."""

from contextlib import suppress

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import RenderMode
from sluiceway.adapters.helm.crds.directory import may_have_crds
from sluiceway.adapters.helm.manifests import UnreadableManifest, decode_output, parse_manifests
from sluiceway.adapters.helm.release import UNINSTALLED, is_release_missing
from sluiceway.adapters.helm.render.template import Render, finish_plain_render, render_as_deploy
from sluiceway.model.results import ToolDiff
from sluiceway.processes import Outcome


def show_tool_diff(workplace: Workplace) -> ToolDiff:
    client = HelmClient.for_stack(workplace)
    client.refuse_encrypted_values()
    mode = _mask_both_sides(client)

    capabilities = mode.new_kinds.after if mode.new_kinds else None
    outcome = client.run(client.commands.diff_for_user(capabilities))
    client.require_success(outcome, "helm diff upgrade")
    return ToolDiff(differs=bool(outcome.stdout.strip()))


def _mask_both_sides(client: HelmClient) -> RenderMode:
    """Mask the Secrets of the render and of the stored release. Return how the chart rendered."""
    plain_render = client.start(client.commands.plain_render())
    stored = client.run(client.commands.get_release())
    is_missing = is_release_missing(stored)

    render = None
    if is_missing or stored.stdout.startswith(f"{UNINSTALLED} ".encode()):
        render = _try_render_with_crds(client)
    if render is None:
        render = finish_plain_render(client, plain_render)

    _mask_output(client, render.outcome, "helm template")
    if not is_missing:
        _mask_output(client, stored, "helm get all")
    return render.mode


def _try_render_with_crds(client: HelmClient) -> Render | None:
    """Render a first install of a chart that may have CRDs. The plugin must be told their kinds."""
    if not may_have_crds(client):
        return None
    version = client.run(client.commands.short_version())
    if not version.stdout:
        return None
    try:
        return render_as_deploy(client, version, upgrade=False)
    except StepFailed:
        return None


def _mask_output(client: HelmClient, outcome: Outcome, action: str) -> None:
    client.require_success(outcome, action)
    client.mask_secrets(outcome.stdout)

    # In a stored release, a status line comes before the first document.
    _, _, documents = decode_output(outcome.stdout).partition("---\n")
    with suppress(UnreadableManifest):
        client.exempt_names(parse_manifests(documents, client.target.namespace))
