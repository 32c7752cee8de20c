"""The label and annotations by which helm knows its objects, and the commands that set them by hand."""

import shlex
from collections.abc import Iterable, Sequence

from sluiceway.adapters.kubernetes.managed_fields import ManagedFieldsEntry, managed_entries
from sluiceway.adapters.kubernetes.objects import LiveObject, as_string
from sluiceway.model.paths import Path
from sluiceway.model.trees import MISSING, get_at_path

HELM_MANAGER = "helm"
"""Helm's name in managed fields."""

MANAGED_BY_PATH: Path = ("metadata", "labels", "app.kubernetes.io/managed-by")
RELEASE_NAME_PATH: Path = ("metadata", "annotations", "meta.helm.sh/release-name")
RELEASE_NAMESPACE_PATH: Path = ("metadata", "annotations", "meta.helm.sh/release-namespace")
OWNERSHIP_PATHS = (MANAGED_BY_PATH, RELEASE_NAME_PATH, RELEASE_NAMESPACE_PATH)

RESOURCE_POLICY = "helm.sh/resource-policy"


def owning_release(found: LiveObject) -> tuple[str, str]:
    """Return the name and the namespace of the release that an object is marked for; empty for none."""
    return as_string(get_at_path(found.tree, RELEASE_NAME_PATH)), as_string(
        get_at_path(found.tree, RELEASE_NAMESPACE_PATH)
    )


def release_annotation_owners(live: LiveObject) -> list[ManagedFieldsEntry]:
    """Return the entries of the managed fields that own the annotation which names the release."""
    field = tuple(f"f:{step}" for step in RELEASE_NAME_PATH)
    return [
        entry for entry in managed_entries(live) if get_at_path(entry.fields, field) is not MISSING
    ]


def is_applied_by_helm(found: LiveObject) -> bool:
    """Tell whether helm has applied an object server-side."""
    return any(entry.is_applied_by(HELM_MANAGER) for entry in managed_entries(found))


def is_helm_entry(entry: ManagedFieldsEntry) -> bool:
    """Tell whether helm wrote an entry of managed fields. It names them after its program, which may be ``helm3``."""
    return HELM_MANAGER in entry.manager.lower()


def has_keep_policy(live: LiveObject) -> bool:
    """Tell whether an object has the annotation that keeps helm from deleting it."""
    return as_string(get_at_path(live.tree, ("metadata", "annotations", RESOURCE_POLICY))) == "keep"


def keep_commands(objects: Iterable[LiveObject]) -> str:
    """Return the commands after which helm no longer deletes these objects."""
    return kubectl_commands("annotate", objects, "--overwrite", f"{RESOURCE_POLICY}=keep")


def release_annotation_arguments(release: str, namespace: str) -> str:
    """Return the arguments of ``kubectl annotate`` that mark an object for a release."""
    return f"{RELEASE_NAME_PATH[-1]}={release} {RELEASE_NAMESPACE_PATH[-1]}={namespace}"


def adoption_advice(found: Sequence[LiveObject], release: str, namespace: str) -> str:
    """Return the next step for objects that the chart has too, and that are of no release."""
    label = kubectl_commands("label", found, "--overwrite", f"{MANAGED_BY_PATH[-1]}=Helm")
    annotate = kubectl_commands(
        "annotate", found, "--overwrite", release_annotation_arguments(release, namespace)
    )
    return (
        "Use other names in the chart, or hand over to the release what is there: "
        f"{label} and {annotate}."
    )


def release_option_advice(release: str, namespace: str) -> str:
    """Return the next step where another release has the object and the stack's own is not installed."""
    return (
        f"If this stack is meant to deploy that release, set `release: {release}` and `namespace: {namespace}` in its "
        "options. For a second release beside it: give the chart's object another name, or take it out of one of the "
        "two charts."
    )


def release_move_advice(live: LiveObject, release: str, namespace: str) -> str:
    """Return how an object of another release becomes this one's, such that the other one doesn't delete it."""
    command = kubectl_commands(
        "annotate",
        [live],
        "--overwrite",
        f"{RESOURCE_POLICY}=keep",
        release_annotation_arguments(release, namespace),
    )
    return f"To move the object to this release, take it out of the other chart and run {command}."


def kubectl_commands(verb: str, objects: Iterable[LiveObject], *more: str) -> str:
    """Return the commands of kubectl that do something to objects, one for each namespace."""
    places: dict[str | None, list[str]] = {}
    for found in objects:
        places.setdefault(found.namespace, []).append(
            shlex.quote(f"{found.address.partition('/')[0].lower()}/{found.name}")
        )
    lines = (
        ("kubectl", verb, *names, *([f"--namespace={place}"] if place else []), *more)
        for place, names in places.items()
    )
    return " and ".join(f"`{' '.join(line)}`" for line in lines)
