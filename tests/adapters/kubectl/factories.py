"""Builders for live objects, manifests and managed fields."""

from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.diff_output import DryRunDiff
from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.stacks import Stack
from sluiceway.processes import Outcome

OWN_MANAGER = "kubectl"
"""The stack's own field manager, unless a test names another."""


@dataclass
class FinishedCommand:
    """A command that ends with an outcome as soon as it is waited for."""

    outcome: Outcome

    def wait(self) -> Outcome:
        """Return the outcome."""
        return self.outcome


def workplace(runner: Any = None, root: Path = Path("/repo"), options: Any = None, **more: Any) -> Workplace:
    """Make the workplace of the stack ``web``, whose private directory is the root of its repo."""
    return Workplace(Stack("web", "web", "kubectl", options or {}), root, runner, root, **more)


def kubectl_for(place: Workplace, *manifests: Manifest, inventory: str = "") -> Kubectl:
    """Make the kubectl of a set, with an inventory of that name."""
    return replace(
        Kubectl.for_stack(place), manifests=manifests, inventory=manifest(name=inventory) if inventory else None
    )


def live(
    kind: str = "ConfigMap",
    name: str = "a",
    namespace: str | None = "t",
    *,
    version: str = "v1",
    metadata: dict[str, Any] | None = None,
    **content: Any,
) -> LiveObject:
    """Make an object as the cluster returns it."""
    place = {} if namespace is None else {"namespace": namespace}
    return LiveObject({
        "apiVersion": version,
        "kind": kind,
        "metadata": {"name": name, **place, **(metadata or {})},
        **content,
    })  # fmt: skip


def entry(manager: str, fields: dict[str, Any], operation: str = "Update", **more: Any) -> dict[str, Any]:
    """Make an entry of managed fields."""
    return {"manager": manager, "operation": operation, "apiVersion": "v1", "fieldsV1": fields, **more}


def applied(fields: dict[str, Any] | None = None, manager: str = OWN_MANAGER, **more: Any) -> dict[str, Any]:
    """Make the entry of a server-side apply."""
    return entry(manager, {"f:data": {}} if fields is None else fields, "Apply", **more)


def owned_by(*entries: dict[str, Any], **more: Any) -> dict[str, Any]:
    """Make metadata with managed fields."""
    return {"managedFields": list(entries), **more}


def manifest(
    kind: str = "ConfigMap",
    name: str = "a",
    namespace: str | None = None,
    *,
    version: str = "v1",
    **content: Any,
) -> Manifest:
    """Make an object of the set."""
    place = {} if namespace is None else {"namespace": namespace}
    tree = {"apiVersion": version, "kind": kind, "metadata": {"name": name, **place}, **content}
    return Manifest(version, kind, namespace, name, "web/a.yaml", 1, tree)


def sides(before: LiveObject | None, **changed: Any) -> DryRunDiff:
    """Make both sides of an object: the live one, and what an apply makes of it (None removes a field)."""
    assert before is not None
    after = {key: node for key, node in {**before.tree, **changed}.items() if node is not None}
    return DryRunDiff(before, LiveObject(after))
