"""Shows *takeovers* on a row: objects that a user first deployed with kubectl or helm."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.kubectl.ownership.claims import ObjectClaims
from sluiceway.adapters.kubernetes.errors.table import NAME
from sluiceway.adapters.kubernetes.field_managers import is_client_side, is_deploy_command
from sluiceway.adapters.kubernetes.helm_ownership import (
    RESOURCE_POLICY,
    has_keep_policy,
    owning_release,
)
from sluiceway.adapters.kubernetes.managed_fields import (
    BEFORE_FIRST_APPLY,
    ManagedFieldsEntry,
    managed_entries,
)
from sluiceway.adapters.kubernetes.neighbours import HELM, stack_release, stacks_in_cluster
from sluiceway.adapters.kubernetes.object_changes import LAST_APPLIED_PATH, find_edits
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.changes import Change
from sluiceway.model.order import sorted_unique
from sluiceway.model.paths import write_path
from sluiceway.model.text import format_count, join_names


def with_owners(change: Change, subject: ObjectClaims) -> Change:
    """Add the owners of its fields to a change, and mark it if it is a takeover."""
    owned_paths = [(claim.entry, claim.paths) for claim in subject.claims]
    deployers = _find_deployers(subject.before)
    if not subject.is_takeover:
        deployers = [entry for entry in deployers if is_client_side(entry)]

    changes_only_annotation = change.changed_keys == (write_path(LAST_APPLIED_PATH),)
    if subject.is_takeover or (changes_only_annotation and deployers):
        operation = "none" if changes_only_annotation else change.op
        change = replace(change, op=operation, tracking="import")
        # A previous deployer is named even if none of its fields changes.
        claimants = [claim.entry for claim in subject.claims]
        owned_paths += [(entry, ()) for entry in deployers if entry not in claimants]

    change = replace(change, holders=subject.format_owners(owned_paths))
    if not subject.claims:
        return change
    return find_edits(subject.before, subject.after.tree).with_owner_edits(change, "before")


def takeover_notes(
    workplace: Workplace,
    changes: Sequence[Change],
    *,
    live_objects: Iterable[LiveObject],
    unchanged_takeovers: Sequence[LiveObject],
    deploy_phrase: str,
) -> Iterator[str]:
    """Yield the notes on all takeovers. ``deploy_phrase`` is how they refer to the deploy."""
    if any(change.op == "none" for change in changes):
        yield (
            "a takeover without an update changes only kubectl's own last-applied-configuration "
            "annotation"
        )
    yield from _unchanged_object_notes(unchanged_takeovers, deploy_phrase)

    addresses = {change.address for change in changes if change.tracking == "import"}
    changed_takeovers = [live for live in live_objects if live.address in addresses]
    yield from _helm_release_notes(workplace, [*unchanged_takeovers, *changed_takeovers])


def _unchanged_object_notes(objects: Iterable[LiveObject], deploy_phrase: str) -> Iterator[str]:
    addresses_by_origin: dict[str, list[str]] = {}
    for live in objects:
        managers = join_names(sorted_unique(entry.manager for entry in _find_deployers(live)))
        origin = f"from {managers}" if managers else "without managed fields"
        addresses_by_origin.setdefault(origin, []).append(live.address)

    for origin, addresses in addresses_by_origin.items():
        count = format_count(len(addresses), "unchanged object")
        yield f"{deploy_phrase} takes over {count} {origin}: {join_names(sorted_unique(addresses))}"


def _helm_release_notes(workplace: Workplace, objects: Sequence[LiveObject]) -> Iterator[str]:
    """Warn once of each Helm release that could still delete objects that are taken over."""
    releases = [
        (name, namespace)
        for name, namespace in dict.fromkeys(map(owning_release, objects))
        if re.fullmatch(NAME, name) and re.fullmatch(NAME, namespace)
    ]
    if not releases:
        return

    stack_ids = {stack_release(stack): stack.id for stack in stacks_in_cluster(workplace, HELM)}
    releases_that_delete = {owning_release(live) for live in objects if not has_keep_policy(live)}
    for name, namespace in releases:
        # The release of another stack is in use, so it must not be forgotten.
        stack_id = stack_ids.get((name, namespace))
        if stack_id is None:
            yield (
                f"the Helm release {namespace}/{name} still lists the objects that this stack "
                "takes over, so `helm uninstall` would delete them. To make Helm forget the "
                f"release and keep its objects: `kubectl delete secret --namespace={namespace} "
                f"--selector=owner=helm,name={name}`"
            )
        elif (name, namespace) in releases_that_delete:
            yield (
                f"this stack takes over objects from the release of the stack {stack_id}. Remove "
                f"them from that chart. The preview of {stack_id} then shows the command that "
                f"sets {RESOURCE_POLICY}=keep, so that helm does not delete them"
            )


def _find_deployers(live: LiveObject) -> list[ManagedFieldsEntry]:
    return [
        entry
        for entry in managed_entries(live)
        if is_deploy_command(entry) and entry.manager != BEFORE_FIRST_APPLY
    ]
