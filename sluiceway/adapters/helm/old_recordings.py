"""What the Helm preview does differently when it replays a recording of Sluiceway's first version.

That version rendered a chart with a plain ``helm template`` and did not ask for helm's version
first. This takes more than another command line, so it can't be handled in
``recordings/legacy_commands.py``. None of this code runs against a real helm.
"""

from dataclasses import replace

from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import RenderMode
from sluiceway.adapters.helm.manifests import ChartManifest
from sluiceway.processes import Command, Outcome


def is_unrecorded(outcome: Outcome) -> bool:
    """Recognise the empty answer that a replay gives to a command which its recording lacks."""
    return succeeded(outcome) and not outcome.stdout


def has_plain_render(mode: RenderMode) -> bool:
    """Recognise a preview from such a recording: all other previews turn ``schemas`` off."""
    return mode.schemas


def read_deploy_render(
    client: HelmClient, mode: RenderMode, *, upgrade: bool
) -> list[ChartManifest] | None:
    """Return the chart as a deploy renders it, if the recording has such a render too."""
    if not has_plain_render(mode):
        return None

    # In these recordings, only the diff plugin reports that helm refuses an install.
    if not upgrade:
        outcome = _run_if_recorded(client, client.commands.diff())
        client.require_success(outcome, "helm diff upgrade")

    for deploy_mode in (RenderMode(upgrade, validate=True), RenderMode(upgrade)):
        if deploy_mode != mode:
            outcome = _run_if_recorded(client, client.commands.render(deploy_mode))
            if outcome.stdout:
                return client.read_render(outcome)
    return None


def _run_if_recorded(client: HelmClient, command: Command) -> Outcome:
    return client.run(replace(command, newer=command.argv))
