"""What a row's deletes mean for the other stacks of ``sluiceway.yaml``, and what a chart has that theirs must keep."""

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm import versions
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import Capabilities, RenderMode
from sluiceway.adapters.helm.crds import unserved
from sluiceway.adapters.helm.live.ownership import deleted_live_objects, keep_or_delete
from sluiceway.adapters.helm.preview.readings import ReleaseReadings
from sluiceway.adapters.kubernetes.neighbours import (
    HELM,
    KUBECTL,
    namespace_loss_notes,
    render_neighbours,
    stack_release,
    stacks_in_cluster,
)
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.text import join_names


def check_deletes(client: HelmClient, readings: ReleaseReadings) -> list[str] | Reason:
    """Refuse to delete an object that another stack has now. Otherwise return the notes on other stacks."""
    place, deleted = client.place, deleted_live_objects(readings.compared, readings.live)
    if not deleted:
        return []
    release = stack_release(place.stack)
    stacks = (
        stack
        for stack in stacks_in_cluster(place, KUBECTL, HELM)
        if stack_release(stack) != release
    )
    neighbours = render_neighbours(place, stacks)
    for other in neighbours:
        if moved := [live for live in deleted if other.declares(live)]:
            addresses = [live.address for live in moved]
            return Reason(
                "preparation-failed",
                f"the chart drops {join_names(addresses)}, which the stack {other.stack.id} has now: helm would delete "
                "it all the same",
                keep_or_delete(moved),
                names={"objects": ", ".join(addresses), "stack": other.stack.id},
            )
    notes = list(namespace_loss_notes(deleted, neighbours))
    if unknown := [other.stack.id for other in neighbours if any(map(other.may_declare, deleted))]:
        notes.append(
            f"what this row deletes may have moved to a stack that can't be rendered: {join_names(unknown)}. Check that "  # noqa: E501
            "before you deploy"
        )
    return notes


def list_objects(place: Workplace) -> tuple[str, ...] | Failure:
    """Return the addresses of the chart's objects and ``crds``. Errors stay out of the job log.

    It renders an upgrade, because for an install helm refuses the very objects that are moving to the chart.
    """
    client = HelmClient.at(place)
    helm_3 = versions.is_helm_3(client.run(client.commands.which_helm_lists()))
    mode = RenderMode(upgrade=True, validate=helm_3, schemas=False)
    outcome = client.run(client.commands.trial_render(mode, "--include-crds"))
    if not succeeded(outcome):  # the cluster may not serve the chart's kinds yet
        capabilities = unserved.capabilities(client, mode)
        if isinstance(capabilities, Capabilities):
            outcome = client.run(
                client.commands.trial_render(mode, "--include-crds", told=capabilities)
            )
    rendered = client.read_render(outcome)
    if isinstance(rendered, Reason):
        return Failure(rendered)
    return tuple(manifest.address for manifest in rendered if not manifest.only_a_test)
