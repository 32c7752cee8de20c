"""Writes the notes of a row, and decides whether a stack without changes still needs a deploy."""

import shlex
from collections.abc import Iterator
from typing import NamedTuple

from sluiceway.adapters.kubectl.cluster.readings import Pairing
from sluiceway.adapters.kubectl.ownership.drift import OwnershipReport
from sluiceway.adapters.kubectl.ownership.former_deployers import without_shared_fields
from sluiceway.adapters.kubectl.ownership.leftovers import find_leftovers, format_grouped_notes
from sluiceway.adapters.kubectl.ownership.takeover import takeover_notes
from sluiceway.adapters.kubectl.pruning.in_use import NO_WAIT_ADVICE
from sluiceway.adapters.kubectl.replaced_jobs import running_job_notes
from sluiceway.adapters.kubectl.saved_set import SavedSet
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.adapters.kubernetes.waiting.readiness import has_readiness
from sluiceway.model.text import join_names


class Upkeep(NamedTuple):
    """Work for a deploy that changes no value: taking over fields, or updating the inventory."""

    is_needed: bool
    notes: list[str]
    taken_over: list[LiveObject]
    """The objects that a deploy takes over without changing them."""


class WorkloadStatus(NamedTuple):
    """Whether a stack's workloads are running. That is None unless the stack waits for them."""

    are_running: bool | None
    notes: list[str]


def collect_notes(saved: SavedSet, pairing: Pairing) -> Iterator[str]:
    """Yield the notes about the stack's files, its options and the state of its objects."""
    kubectl = saved.kubectl
    yield from saved.rendered.notes
    if saved.pruning:
        yield from saved.pruning.notes
    if saved.deletes and (empty_files := join_names(saved.rendered.empty_files)):
        yield (
            f"{empty_files}: no objects found. Check that this is intended, because this row "
            "deletes any objects that were declared there"
        )
    yield from pairing.readings.notes
    yield from running_job_notes(pairing.pairs)

    objects = (pair.live_or_created for pair in pairing.pairs if pair.live_or_created)
    yield from kubectl.target.ignore_rules.unmatched_notes(objects)

    if saved.pruning and not kubectl.workplace.repository:
        yield (
            "the repository has no name, so prune can't tell its objects from those of another "
            "repo with this stack. Before you deploy, set `repository: OWNER/NAME` in "
            "sluiceway.yaml"
        )
        if saved.deletes:
            yield (
                "the deletes on this row may be objects of another repo that was deployed "
                "without a name"
            )

    for live in pairing.readings.live:
        if live.deletion_time:
            yield _describe_ongoing_deletion(live)
    for created in pairing.created:
        if created.deletes_itself:
            yield (
                f"{created.address} deletes itself when it is done (ttlSecondsAfterFinished): "
                "from then on it is a create on the row, and each deploy runs it again"
            )


def assess_upkeep(
    saved: SavedSet, pairing: Pairing, ownership: OwnershipReport, *, is_deploy: bool
) -> Upkeep:
    """Look for upkeep, and write the notes on ownership. ``is_deploy`` is set in a deploy."""
    kubectl = saved.kubectl
    target, workplace = kubectl.target, kubectl.workplace
    changed_addresses = {change.address for change in ownership.changes}
    lasting_pairs = [pair for pair in pairing.pairs if not pair.is_replaced]
    leftovers = find_leftovers(
        lasting_pairs, target.manager, changed_addresses, ignore_rules=target.ignore_rules
    )
    lacks_ownership = bool(leftovers.fixed_by_deploy or leftovers.taken_over)
    inventory_differs = any(kubectl.is_inventory(diff.subject) for diff in pairing.readings.diffs)

    # A row without changes invites no deploy, so its notes name the command.
    if ownership.changes or is_deploy:
        deploy_phrase = "the deploy"
    else:
        deploy_phrase = f"`sluiceway deploy {shlex.quote(workplace.stack.id)}`"

    notes = [*format_grouped_notes(leftovers.kept_by_others), *ownership.notes]
    notes += takeover_notes(
        workplace,
        ownership.changes,
        live_objects=pairing.readings.live,
        unchanged_takeovers=leftovers.taken_over,
        deploy_phrase=deploy_phrase,
    )

    # A deploy does the upkeep right away, including some that is not worth a note.
    if is_deploy:
        shares_fields = any(without_shared_fields(live, target.manager) for live in pairing.live)
        is_needed = lacks_ownership or inventory_differs or shares_fields
        return Upkeep(is_needed, notes, leftovers.taken_over)

    for note in format_grouped_notes(leftovers.fixed_by_deploy):
        notes.append(f"{note}; {deploy_phrase} fixes that")
    is_inventory_outdated = (
        inventory_differs and saved.pruning is not None and saved.pruning.is_inventory_incomplete
    )
    if is_inventory_outdated and not ownership.changes:
        notes.append(f"the stack's inventory is out of date: {deploy_phrase} updates it")
    return Upkeep(lacks_ownership or is_inventory_outdated, notes, leftovers.taken_over)


def assess_workloads(saved: SavedSet, pairing: Pairing, *, is_deploy: bool) -> WorkloadStatus:
    """Judge the workloads by the live objects that the preview has read anyway."""
    if not saved.kubectl.target.wait:
        return WorkloadStatus(are_running=None, notes=[])

    # Imported here to keep start-up fast: most stacks don't wait.
    from sluiceway.adapters.kubernetes.waiting.wait import describe_unready  # noqa: PLC0415

    causes = describe_unready(saved.kubectl.workplace, pairing.live)
    is_any_missing = any(map(has_readiness, pairing.created))

    # The wait of a deploy reports the causes itself.
    notes = []
    if causes and not is_deploy:
        notes.append(f"not running: {causes}")
        if saved.deletes:
            notes.append(f"objects are deleted only after the wait. {NO_WAIT_ADVICE}")
    return WorkloadStatus(are_running=not causes and not is_any_missing, notes=notes)


def _describe_ongoing_deletion(live: LiveObject) -> str:
    state = f"{live.address} has been terminating since {live.deletion_time}"
    if live.finalizers:
        state += f" and waits for its finalizers ({', '.join(live.finalizers)})"
    return (
        f"{state}; a deploy can't stop the deletion, but the first deploy after it creates the "
        "object again"
    )
