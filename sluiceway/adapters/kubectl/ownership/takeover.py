"""How a row shows takeovers: objects that a person deployed with kubectl or helm before the stack did."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.kubectl.ownership.claims import Claims
from sluiceway.adapters.kubernetes import field_managers
from sluiceway.adapters.kubernetes.errors.table import NAME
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


def with_holders(change: Change, found: Claims) -> Change:
    """Return a change with who holds its fields, and as a takeover where it is one."""
    held = [(claim.entry, claim.paths) for claim in found.claims]
    former = [
        it
        for it in _deployers(found.before)
        if found.taken_over or field_managers.is_client_side(it)
    ]
    bare = change.changed_keys == (write_path(LAST_APPLIED_PATH),)
    if found.taken_over or (bare and former):
        change = replace(change, op="none" if bare else change.op, tracking="import")
        held += [
            (entry, ()) for entry in former if all(entry != claim.entry for claim in found.claims)
        ]
    change = replace(change, holders=found.holders(held))
    return (
        find_edits(found.before, found.after.tree).with_owner_edits(change, "before")
        if found.claims
        else change
    )


def notes(
    place: Workplace,
    changes: Sequence[Change],
    live: Iterable[LiveObject],
    unchanged: Sequence[LiveObject],
    deploy: str,
) -> Iterator[str]:
    """Yield what there is to say of the takeovers among ``changes``, and of those that are ``unchanged``."""
    if any(change.op == "none" for change in changes):
        yield "a takeover without an update changes only kubectl's own last-applied-configuration annotation"
    yield from _of_unchanged(unchanged, deploy)
    taken = {change.address for change in changes if change.tracking == "import"}
    yield from _of_releases(place, [*unchanged, *(obj for obj in live if obj.address in taken)])


def _of_unchanged(objects: Iterable[LiveObject], deploy: str) -> Iterator[str]:
    """Say from whom ``deploy`` takes over the objects of which no value changes."""
    groups: dict[str, list[str]] = {}
    for live in objects:
        names = join_names(sorted_unique(entry.manager for entry in _deployers(live)))
        groups.setdefault(f"from {names}" if names else "without managed fields", []).append(
            live.address
        )
    for whose, addresses in groups.items():
        which = join_names(sorted_unique(addresses))
        yield f"{deploy} takes over {format_count(len(addresses), 'unchanged object')} {whose}: {which}"


def _of_releases(place: Workplace, objects: Sequence[LiveObject]) -> Iterator[str]:
    """Warn once of each Helm release whose objects are taken over. One that is a stack is in use, and must stay."""
    releases = [
        release
        for release in dict.fromkeys(map(owning_release, objects))
        if all(re.fullmatch(NAME, part) for part in release)
    ]
    stacks = (
        {stack_release(stack): stack.id for stack in stacks_in_cluster(place, HELM)}
        if releases
        else {}
    )
    at_risk = {owning_release(live) for live in objects if not has_keep_policy(live)}
    for name, namespace in releases:
        stack = stacks.get((name, namespace))
        if stack and (name, namespace) in at_risk:
            yield (
                f"what is taken over comes from the release of the stack {stack}. Take it out of that chart: the "
                f"preview of {stack} then gives the command that sets {RESOURCE_POLICY}=keep, so that helm leaves it"
            )
        elif not stack:
            yield (
                f"the Helm release {namespace}/{name} still lists what is taken over from it, and `helm uninstall` "
                "would delete that. To make Helm forget the release and keep its objects: "
                f"`kubectl delete secret --namespace={namespace} --selector=owner=helm,name={name}`"
            )


def _deployers(live: LiveObject) -> list[ManagedFieldsEntry]:
    return [
        entry
        for entry in managed_entries(live)
        if field_managers.is_deploy_command(entry) and entry.manager != BEFORE_FIRST_APPLY
    ]
