"""Lists what a deploy does apart from its changes: the code that runs, and what a delete takes."""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from sluiceway.adapters.json_trees import as_string
from sluiceway.adapters.pulumi.changes import PlannedChange
from sluiceway.adapters.pulumi.output.events import ROOT_TYPE, resource_type
from sluiceway.adapters.pulumi.output.state import State
from sluiceway.model.effects import Effect
from sluiceway.model.order import sorted_unique

_HELM_RELEASE = r"kubernetes:helm\.sh/\w+:Release"
# A Helm release runs the hooks of its chart.
_RUNS_CODE = re.compile(rf"command:.*|{_HELM_RELEASE}|aws:lambda/invocation:Invocation")
_JOB = re.compile(r"kubernetes:batch/\w+:Job")
# Deleting one of these deletes objects in a cluster, which the state doesn't list.
_HAS_UNLISTED_CONTENTS = re.compile(
    rf"kubernetes:core/v1:Namespace|kubernetes:[\w./]+:CustomResourceDefinition|{_HELM_RELEASE}"
)


class Contents(NamedTuple):
    """What is deleted along with the object of a change."""

    address: str
    urns: tuple[str, ...]
    is_complete: bool
    """False if there is more than the state lists."""


def list_effects(
    changes: Sequence[PlannedChange],
    state: State,
    *,
    has_plan: bool = True,
    has_options: bool = True,
) -> Iterator[Effect]:
    if changes and not has_plan:
        # The program may then do what the row doesn't show.
        yield Effect("run", type=ROOT_TYPE, name="without a saved plan")
    for planned in changes:
        change = planned.change
        yield from planned.runs
        if not has_options:
            yield Effect("run", change.address, change.type, "hooks, if any,", change.op)
        is_job = change.op != "delete" and _JOB.fullmatch(change.type)
        calls_provider = planned.step.op != "same" and change.op != "none"
        if calls_provider and (is_job or _RUNS_CODE.fullmatch(change.type)):
            yield Effect("run", change.address, change.type, event=change.op)

    for contents in find_contents(changes, state):
        yield Effect("delete-contents", contents.address, objects=contents.urns)


def find_contents(changes: Sequence[PlannedChange], state: State) -> Iterator[Contents]:
    """Yield what each delete takes along, according to the ``deletedWith`` in the state."""
    urns_by_owner: dict[str, list[str]] = defaultdict(list)
    for key, options in state.options.items():
        urns_by_owner[as_string(options.get("deletedWith"))].append(key.urn)

    for planned in changes:
        old = planned.step.old
        is_kept = old.get("retainOnDelete") or old.get("external")
        if planned.change.op not in ("delete", "replace") or is_kept:
            continue
        urns = _follow_owners(planned.step.old_urn, urns_by_owner)
        types = [planned.change.type, *map(resource_type, urns)]
        is_complete = not any(map(_HAS_UNLISTED_CONTENTS.fullmatch, types))
        if urns or not is_complete:
            yield Contents(planned.change.address, urns, is_complete)


def _follow_owners(owner: str, urns_by_owner: dict[str, list[str]]) -> tuple[str, ...]:
    visited = {owner}
    pending = [owner]
    while pending:
        new_urns = set(urns_by_owner.get(pending.pop(), ())) - visited
        visited |= new_urns
        pending += new_urns
    return sorted_unique(visited - {owner})
