"""``sluiceway diff``: shows the diff plugin's own text, with the person's own settings of the plugin."""

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm import manifests, release
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import RenderMode
from sluiceway.adapters.helm.crds.directory import may_have_crds
from sluiceway.adapters.helm.render import template
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure, ToolDiff
from sluiceway.processes import Outcome


def tool_diff(place: Workplace) -> ToolDiff | Failure:
    """Show the diff of the release, after learning what its Secrets hold, old and new: none of that is relayed."""
    client = HelmClient.at(place)
    mode = client.encrypted_values() or _conceal_both_sides(client)
    if isinstance(mode, Reason):
        return Failure(mode)
    outcome = client.run(
        client.commands.diff_for_a_person(mode.new_kinds[1] if mode.new_kinds else None)
    )
    if not succeeded(outcome):
        return Failure(client.failed(outcome, "helm diff upgrade"))
    return ToolDiff(differs=bool(outcome.stdout.strip()))


def _conceal_both_sides(client: HelmClient) -> RenderMode | Reason:
    plain, stored = (
        client.start(client.commands.first_render()),
        client.run(client.commands.release()),
    )
    missing = release.is_missing(stored)
    first = missing or stored.stdout.startswith(f"{release.UNINSTALLED} ".encode())
    render, mode = (_first_install(client) if first else None) or template.plainly(client, plain)
    for doing, outcome in (
        {"helm template": render} | ({} if missing else {"helm get all": stored})
    ).items():
        if not succeeded(outcome):
            return client.failed(outcome, doing)
        client.conceal_secrets(outcome.stdout)
        # behind a release's status
        objects = manifests.decoded(outcome.stdout).partition("---\n")[2]
        items = manifests.parse(objects, client.target.namespace, doing)
        client.spare_names(() if isinstance(items, Reason) else items)
    return mode


def _first_install(client: HelmClient) -> tuple[Outcome, RenderMode] | None:
    """Render a chart that may bring kinds as its first install does: the plugin has to be told of them."""
    version = client.run(client.commands.which_helm()) if may_have_crds(client) else None
    rendered = (
        template.as_deployed(client, version, upgrade=False) if version and version.stdout else None
    )
    return rendered[:2] if isinstance(rendered, tuple) else None
