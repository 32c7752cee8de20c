"""Finds what a stack shares with other Pulumi stacks, so that a destroy takes nothing of theirs."""

import os
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.json_trees import Tree, as_string
from sluiceway.adapters.pulumi import commands
from sluiceway.adapters.pulumi.errors import fetch_resources
from sluiceway.adapters.pulumi.output.events import resource_type
from sluiceway.adapters.pulumi.project.project_file import read_project
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.stacks import Stack

_FILE_SCHEME = "file://"


class StateLocation(NamedTuple):
    """Where a stack's state is. The directory of its project plays no part in that."""

    backend: str
    """It is empty for the backend of the current login, which could be any."""
    project: str
    stack: str


def locate_state(stack: Stack, root: Path, environment: Mapping[str, str]) -> StateLocation | None:
    """Return the state's location, or None if the project can't be read."""
    directory = root / stack.path
    project = read_project(directory)
    if project is None or project.error:
        return None

    url = environment.get("PULUMI_BACKEND_URL") or project.setting("backend", "url")
    backend = url.partition("?")[0]
    if backend.startswith(_FILE_SCHEME):
        path = backend.removeprefix(_FILE_SCHEME)
        if path.startswith("~"):
            path = environment.get("HOME", "/~") + path[1:]
        backend = _FILE_SCHEME + os.path.realpath(directory / path)
    return StateLocation(backend.rstrip("/"), project.setting("name"), stack.name or "")


def check_nothing_is_shared(workplace: Workplace, resources: Sequence[Tree]) -> None:
    """Refuse the destroy if a living stack may have the same state, or has one of its objects."""
    stack = workplace.stack
    own_location = locate_state(stack, workplace.root, workplace.environment)
    deleted = _index_objects(
        resource for resource in resources if not resource.get("retainOnDelete")
    )

    for neighbour in workplace.neighbours:
        if neighbour.tool != stack.tool or neighbour.destroy:
            continue
        environment = workplace.environment_of(neighbour)
        location = None
        if environment is not None:
            location = locate_state(neighbour, workplace.root, environment)
        if location is None or own_location is None:
            raise _refusal(_unreadable_reason(neighbour))

        backends = {location.backend, own_location.backend} - {""}
        if len(backends) > 1:
            continue
        if (location.project, location.stack) == (own_location.project, own_location.stack):
            raise _refusal(_same_state_reason(neighbour))
        if deleted:
            _check_objects(workplace, neighbour, deleted)


def _check_objects(
    workplace: Workplace, neighbour: Stack, deleted: Mapping[tuple[str, str], Tree]
) -> None:
    try:
        resources = fetch_resources(workplace, commands.export(replace(workplace, stack=neighbour)))
    except StepFailed:
        raise _refusal(_unreadable_reason(neighbour)) from None

    for identity, resource in _index_objects(resources).items():
        own_resource = deleted.get(identity)
        # Stacks in different accounts or clusters often have equal ids. Only an import shares one.
        if own_resource and (resource.get("importID") or own_resource.get("importID")):
            raise _refusal(_same_object_reason(neighbour, as_string(own_resource.get("urn"))))


def _index_objects(resources: Iterable[Tree]) -> dict[tuple[str, str], Tree]:
    """Return the resources that manage an object, by its type and id."""
    return {
        (resource_type(as_string(resource.get("urn"))), as_string(resource["id"])): resource
        for resource in resources
        if resource.get("id") and not resource.get("external")
    }


def _refusal(reason: Reason) -> StepFailed:
    return StepFailed(Failure(reason, refused=True))


def _unreadable_reason(neighbour: Stack) -> Reason:
    return Reason(
        "preparation-failed",
        f"The stack can't be destroyed while {neighbour.id} can't be read, "
        "which may have the same state or objects",
        f"Preview {neighbour.id} to see why.",
        names={"stack": neighbour.id},
    )


def _same_state_reason(neighbour: Stack) -> Reason:
    return Reason(
        "preparation-failed",
        f"The stack can't be destroyed: {neighbour.id} has the same project name and stack name, "
        "and so the same state",
        "If the directory was renamed or copied, remove the old entry without destroying it. "
        "If the two have different backends, name both in backend.url or PULUMI_BACKEND_URL.",
        names={"stack": neighbour.id},
    )


def _same_object_reason(neighbour: Stack, urn: str) -> Reason:
    return Reason(
        "preparation-failed",
        f"The stack can't be destroyed: {neighbour.id} also manages the object of {urn}",
        "Take it out of this stack with `pulumi state delete`, which keeps the object.",
        names={"stack": neighbour.id, "object": urn},
    )
