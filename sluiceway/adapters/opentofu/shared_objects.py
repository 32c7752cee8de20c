"""Refuses a destroy that would delete objects which a living stack has in another state.

That happens if a state was copied or migrated, which leaves the old one behind, or if an object was
imported elsewhere. An id alone proves nothing, since it is often a name that each account has.
"""

from collections.abc import Iterator
from typing import Any

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.json_trees import Tree, as_list, as_mapping, as_string, canonical_string
from sluiceway.adapters.opentofu.code.digests import digest
from sluiceway.adapters.opentofu.outputs import find_state
from sluiceway.adapters.opentofu.tools import TOOLS
from sluiceway.model.order import sorted_unique
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.stacks import Stack
from sluiceway.model.text import join_names

_GLOBAL_NAMES = ("arn", "self_link")
"""Attributes that identify an object across all accounts."""

_RELATIVE_TYPES = ("local_file", "local_sensitive_file")
"""Equal attributes can mean different objects, because a path is relative to its root module."""


def check_nothing_is_shared(workplace: Workplace) -> None:
    """Raise ``StepFailed`` if a living stack has one of the objects, or if that can't be told."""
    neighbours = [other for other in workplace.neighbours if _may_share(workplace.stack, other)]
    resources = index_objects(workplace) if neighbours else {}
    if not resources:
        return

    for neighbour in neighbours:
        identities = workplace.objects_of(neighbour)
        if identities is None:
            raise _refusal(
                f"the state of {neighbour.id} can't be read, so it may have the same objects",
                f"Fix the preview of {neighbour.id}, or give this job what it needs to read that.",
                stack=neighbour.id,
            )
        if shared := sorted_unique(resources[key] for key in identities if key in resources):
            raise _refusal(
                f"the state of {neighbour.id} has its objects too: {join_names(shared)}",
                "If the stack was renamed, remove this entry instead. To destroy only the rest, "
                "first take those out of this stack's state with `state rm`.",
                stack=neighbour.id,
                objects=", ".join(shared),
            )


def index_objects(workplace: Workplace) -> dict[str, str]:
    """Map each identity of the state's objects to its resource. Identities are never shown."""
    state = find_state(workplace)
    if state is None:
        what = "The state can't be found, because an output that it takes is missing"
        raise StepFailed(Reason("preparation-failed", what, "Deploy the source of that output."))

    objects = list(_list_objects(state))
    # An env file or an AWS account can tell apart two objects that look the same.
    arns = [as_string(attributes.get("arn")).split(":") for _, attributes in objects]
    accounts = sorted_unique(account for arn in arns for account in arn[4:5] if account.isdigit())
    place = (workplace.stack.env_files, accounts)

    resources: dict[str, str] = {}
    for resource, attributes in objects:
        object_type = as_string(resource.get("type"))
        evidence: list[Any] = [attributes[name] for name in _GLOBAL_NAMES if attributes.get(name)]
        if object_id := attributes.get("id"):
            evidence.append((state.get("lineage"), object_id))
            if object_type not in _RELATIVE_TYPES:
                evidence.append((place, canonical_string(attributes)))

        parts = (as_string(resource.get(key)) for key in ("module", "type", "name"))
        address = ".".join(filter(None, parts))
        resources |= {digest((object_type, item)): address for item in evidence}
    return resources


def _may_share(stack: Stack, other: Stack) -> bool:
    # Two targets are two places, and the job of one often has no access to the other.
    has_other_target = bool(stack.target and other.target) and stack.target != other.target
    return other.tool in TOOLS and not other.destroy and not has_other_target


def _list_objects(state: Tree) -> Iterator[tuple[Tree, Tree]]:
    """Yield each managed object as its resource and its attributes."""
    for resource in map(as_mapping, as_list(state.get("resources"))):
        if resource.get("mode") == "managed":
            for instance in map(as_mapping, as_list(resource.get("instances"))):
                yield resource, as_mapping(instance.get("attributes"))


def _refusal(cause: str, next_step: str, **names: str) -> StepFailed:
    what = f"The stack can't be destroyed: {cause}"
    reason = Reason("preparation-failed", what, next_step, names=names)
    return StepFailed(Failure(reason, refused=True))
