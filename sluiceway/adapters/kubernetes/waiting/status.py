"""The result of judging an object's status, and the parts of a status that many kinds share.

A controller reports its progress in ``status``, often as a list of *conditions* such as
``Ready: True``. A status may be left over from before the deploy. To show which version it
describes, a controller copies ``metadata.generation`` into ``observedGeneration``.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Literal

from sluiceway.adapters.kubernetes.objects import LiveObject, Tree, as_list, as_mapping, as_string
from sluiceway.model.trees import get_at_path

State = Literal["ready", "waiting", "failed", "exempt", "unbound", "silent"]
"""The last three are special cases:

- ``exempt``: the object is not waited for, for example because it is paused.
- ``unbound``: a volume claim that is waited for only if a pod uses it.
- ``silent``: a custom resource without any condition that shows its readiness.
"""

Conditions = Mapping[str, Tree]
"""The conditions of a status, by their type."""

_INT64_DIGITS = re.compile("[0-9]{1,18}")


@dataclass(frozen=True, slots=True)
class Readiness:
    """How close one object is to running."""

    state: State
    description: str = ""
    """Our own words, which are safe to show."""
    reason: str = ""
    """The ``reason`` from the cluster. It can be any string, so check it before showing it."""
    since: str = ""
    """When a failure began, if it is of a kind that can end by itself."""
    id: Literal["", "run-failed", "end-unknown"] = ""
    """Identifies the failures that get advice of their own."""


READY = Readiness("ready")
NOT_OBSERVED = Readiness("waiting", "its controller has not seen this version yet")
SCALED_TO_ZERO = Readiness("exempt", "scaled to 0")
PAUSED = Readiness("exempt", "paused")
SUSPENDED = Readiness("exempt", "suspended")


def run_failed(reason: str) -> Readiness:
    """Return the readiness of a Job or Pod that has ended with a failure."""
    return Readiness("failed", "it failed", reason, id="run-failed")


def read_conditions(live: LiveObject) -> Conditions:
    conditions = map(as_mapping, as_list(live.status.get("conditions")))
    return {as_string(condition.get("type")): condition for condition in conditions}


def is_true(conditions: Conditions, name: str) -> bool:
    return conditions.get(name, {}).get("status") in ("True", True)


def is_false(conditions: Conditions, name: str) -> bool:
    """Check whether a condition is explicitly false, as opposed to unknown or absent."""
    return conditions.get(name, {}).get("status") in ("False", False)


def condition_reason(conditions: Conditions, name: str) -> str:
    return as_string(conditions.get(name, {}).get("reason"))


def is_observed(live: LiveObject) -> bool:
    """Check whether the status says that it describes the current version of the object."""
    return is_current(live, live.status)


def is_current(live: LiveObject, report: Tree) -> bool:
    """Check whether a status or a condition says that it describes the current version."""
    return "observedGeneration" in report and not is_outdated(live, report)


def is_outdated(live: LiveObject, report: Tree) -> bool:
    """Check whether a status or a condition says that it describes an earlier version."""
    observed = report.get("observedGeneration")
    # Some controllers write the number as a string.
    if isinstance(observed, str) and _INT64_DIGITS.fullmatch(observed):
        observed = int(observed)
    return type(observed) is int and observed < as_int(live.metadata.get("generation"), 0)


def status_count(live: LiveObject, name: str) -> int:
    return as_int(live.status.get(name), 0)


def desired_replicas(live: LiveObject) -> int:
    return as_int(live.spec.get("replicas"), 1)


def updates_on_delete(live: LiveObject) -> bool:
    """Check whether a workload replaces an old pod only after someone deletes that pod."""
    return bool(get_at_path(live.spec, ("updateStrategy", "type")) == "OnDelete")


def update_partition(live: LiveObject) -> int:
    """Return how many of a StatefulSet's pods a rolling update leaves at the old revision."""
    return as_int(get_at_path(live.spec, ("updateStrategy", "rollingUpdate", "partition")), 0)


def creation_time(live: LiveObject) -> str:
    return as_string(live.metadata.get("creationTimestamp"))


def as_int(node: Any, default: int) -> int:
    return node if type(node) is int else default
