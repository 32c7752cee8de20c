"""Helm's own diff, for a person: the plugin's diff as text, with the person's own settings of it."""

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.helm import manifests, release
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import RenderMode
from sluiceway.adapters.helm.crds import directory
from sluiceway.adapters.helm.render import template
from sluiceway.adapters.kubernetes.errors.exits import succeeded
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure, ToolDiff
from sluiceway.processes import Outcome


def tool_diff(place: Workplace) -> ToolDiff | Failure:
    """Show the diff of the release, after learning what its Secrets hold, old and new: none of that is relayed."""
    client = HelmClient.at(place)
    mode = _conceal_both_sides(client)
    if isinstance(mode, Reason):
        return Failure(mode)
    outcome = place.runner.run(client.commands.diff_for_a_person(mode.ahead[1] if mode.ahead else None))
    if not succeeded(outcome):
        return Failure(client.failed(outcome, "helm diff upgrade"))
    return ToolDiff(differs=bool(outcome.stdout.strip()))


def _conceal_both_sides(client: HelmClient) -> RenderMode | Reason:
    plain, stored = template.start(client), client.place.runner.run(client.commands.release())
    first = release.is_missing(stored) or stored.stdout.startswith(f"{release.UNINSTALLED} ".encode())
    render, mode = (_first_install(client) if first else None) or template.finish(client, plain)
    outcomes = {"helm template": render, "helm get all": stored}
    for doing, outcome in outcomes.items():
        if doing == "helm get all" and release.is_missing(outcome):
            continue  # a release that is not installed yet holds no Secret
        if not succeeded(outcome):
            return client.failed(outcome, doing)
        client.conceal_secrets(outcome.stdout)
        client.spare_names(_items(outcome.stdout, client.target.namespace))
    return mode


def _first_install(client: HelmClient) -> tuple[Outcome, RenderMode] | None:
    """Render a chart that may bring kinds as its first install does: the plugin has to be told of them."""
    version = client.place.runner.run(client.commands.which_helm()) if directory.possible(client) else None
    rendered = template.as_deployed(client, version, upgrade=False) if version and version.stdout else None
    return rendered[:2] if isinstance(rendered, tuple) else None


def _items(printed: bytes, namespace: str) -> list[manifests.Manifest]:
    """Read the objects behind the first separator: before it stands a release's status, or nothing."""
    try:
        return manifests.read(manifests.decoded(printed).partition("---\n")[2], namespace)
    except manifests.UnreadableManifest:
        return []
