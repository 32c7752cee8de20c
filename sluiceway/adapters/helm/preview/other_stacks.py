"""Keeps stacks from deleting or overwriting each other's objects.

When an object moves from a chart to another stack, the chart's release would still delete it. So
a row with deletes is checked against the other stacks, and they can list this chart's objects.
"""

from contextlib import suppress
from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm import versions
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import RenderMode
from sluiceway.adapters.helm.crds.unserved import read_capabilities
from sluiceway.adapters.helm.live.lookup import FALLBACK_KEY, key_ref, read_live_objects
from sluiceway.adapters.helm.live.ownership import find_deleted_objects, keep_or_delete_advice
from sluiceway.adapters.helm.preview.readings import ReleaseReadings
from sluiceway.adapters.kubernetes.digests import build_footprint, cluster_digest
from sluiceway.adapters.kubernetes.kubeconfig import HELM_SERVER_VARIABLE, helm_context
from sluiceway.adapters.kubernetes.neighbours import (
    HELM,
    KUBECTL,
    namespace_loss_notes,
    render_neighbours,
    stack_release,
    stacks_in_cluster,
    stacks_on_server,
)
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.reasons import Reason
from sluiceway.model.rows import Footprint
from sluiceway.model.text import join_names


def check_deletes(client: HelmClient, readings: ReleaseReadings) -> list[str]:
    """Refuse to delete an object that another stack now has. Return notes about other stacks."""
    deleted = find_deleted_objects(readings.diffs, readings.live)
    if not deleted:
        return []

    workplace = client.workplace
    other_stacks = [
        stack
        for stack in stacks_in_cluster(workplace, KUBECTL, HELM)
        if stack_release(stack) != stack_release(workplace.stack)
    ]
    neighbours = render_neighbours(workplace, other_stacks)
    for neighbour in neighbours:
        if moved := [obj for obj in deleted if neighbour.declares(obj)]:
            raise StepFailed(_moved_objects_reason(moved, neighbour.stack.id))

    notes = list(namespace_loss_notes(deleted, neighbours))
    unrendered = [
        neighbour.stack.id for neighbour in neighbours if any(map(neighbour.may_declare, deleted))
    ]
    if unrendered:
        notes.append(
            "what this row deletes may have moved to a stack that can't be rendered: "
            f"{join_names(unrendered)}. Check that before you deploy"
        )
    return notes


def _moved_objects_reason(objects: list[LiveObject], stack_id: str) -> Reason:
    addresses = [obj.address for obj in objects]
    return Reason(
        "preparation-failed",
        f"the chart drops {join_names(addresses)}, which the stack {stack_id} has now: helm would "
        "delete it anyway",
        keep_or_delete_advice(objects),
        names={"objects": ", ".join(addresses), "stack": stack_id},
    )


def compute_footprint(client: HelmClient, readings: ReleaseReadings) -> Footprint:
    """Return the release's objects, and the cluster by its settings and by its uid."""
    workplace, live = client.workplace, readings.live
    if not live.objects and _has_twin_in_other_context(workplace):
        # A stack that is in sync has read no live object so far.
        with suppress(StepFailed):
            live = read_live_objects(client, [key_ref(client.target)])

    context = helm_context(workplace.stack, workplace.environment)
    cluster = cluster_digest(workplace, context, workplace.environment.get(HELM_SERVER_VARIABLE))
    addresses = [
        manifest.address
        for manifest in readings.rendered
        if not manifest.is_test_hook and not manifest.has_random_name
    ]
    key_uid = live.uid(key_ref(client.target)) or live.uid(FALLBACK_KEY)
    return build_footprint(cluster, key_uid, addresses)


def _has_twin_in_other_context(workplace: Workplace) -> bool:
    """Check for a stack with the same release, whose other context leads to this server too."""
    release = stack_release(workplace.stack)
    candidates = tuple(stack for stack in workplace.neighbours if stack_release(stack) == release)
    if not candidates:
        return False
    workplace = replace(workplace, neighbours=candidates)
    return len(stacks_on_server(workplace, HELM)) > len(stacks_in_cluster(workplace, HELM))


def list_objects(workplace: Workplace) -> tuple[str, ...]:
    """Return the addresses of the chart's objects and CRDs. Errors stay out of the job log."""
    client = HelmClient.for_stack(workplace)
    is_helm_3 = versions.is_helm_3(client.run(client.commands.short_version_for_listing()))

    # For an install, helm would refuse the very objects that are moving to this chart.
    mode = RenderMode(upgrade=True, validate=is_helm_3, schemas=False)
    outcome = client.run(client.commands.trial_render(mode, "--include-crds"))

    # The cluster may not serve the chart's kinds yet. An offline render doesn't need them.
    if not succeeded(outcome):
        with suppress(StepFailed):
            if capabilities := read_capabilities(client, mode):
                outcome = client.run(
                    client.commands.trial_render(mode, "--include-crds", capabilities=capabilities)
                )

    rendered = client.read_render(outcome)
    return tuple(manifest.address for manifest in rendered if not manifest.is_test_hook)
