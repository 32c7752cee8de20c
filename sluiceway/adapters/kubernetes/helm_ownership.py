"""How helm marks the objects of a release, and the commands with which a user changes that.

Helm puts one label and two annotations on every object that it deploys. It refuses to touch an
existing object that lacks them, or that has those of another release.
"""

import shlex
from collections.abc import Iterable, Sequence

from sluiceway.adapters.kubernetes.managed_fields import ManagedFieldsEntry, managed_entries
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef, as_string
from sluiceway.model.paths import Path
from sluiceway.model.trees import MISSING, get_at_path

HELM_MANAGER = "helm"
"""Helm's name in the managed fields."""

RESOURCE_POLICY = "helm.sh/resource-policy"
"""The annotation whose value ``keep`` stops helm from deleting an object."""

_MANAGED_BY = "app.kubernetes.io/managed-by"
_RELEASE_NAME = "meta.helm.sh/release-name"
_RELEASE_NAMESPACE = "meta.helm.sh/release-namespace"

MANAGED_BY_PATH: Path = ("metadata", "labels", _MANAGED_BY)
RELEASE_NAME_PATH: Path = ("metadata", "annotations", _RELEASE_NAME)
RELEASE_NAMESPACE_PATH: Path = ("metadata", "annotations", _RELEASE_NAMESPACE)
OWNERSHIP_PATHS = (MANAGED_BY_PATH, RELEASE_NAME_PATH, RELEASE_NAMESPACE_PATH)


def owning_release(live: LiveObject) -> tuple[str, str]:
    """Return the name and namespace of the object's release; empty strings if it has none."""
    name = as_string(live.annotations.get(_RELEASE_NAME))
    namespace = as_string(live.annotations.get(_RELEASE_NAMESPACE))
    return name, namespace


def release_annotation_owners(live: LiveObject) -> list[ManagedFieldsEntry]:
    """Return the entries that own the annotation with the release's name."""
    elements = tuple(f"f:{key}" for key in RELEASE_NAME_PATH)
    entries = managed_entries(live)
    return [entry for entry in entries if get_at_path(entry.fields, elements) is not MISSING]


def is_applied_by_helm(live: LiveObject) -> bool:
    """Check whether helm has applied an object server-side."""
    return any(entry.is_applied_by(HELM_MANAGER) for entry in managed_entries(live))


def is_helm_entry(entry: ManagedFieldsEntry) -> bool:
    """Check whether helm wrote an entry. It uses its executable's name, which may be ``helm3``."""
    return HELM_MANAGER in entry.manager.lower()


def has_keep_policy(live: LiveObject) -> bool:
    return live.annotations.get(RESOURCE_POLICY) == "keep"


# Next steps for the user


def adoption_advice(objects: Sequence[LiveObject], release: str, namespace: str) -> str:
    """Return the next step for objects of the chart that exist already and belong to no release."""
    annotations = release_annotation_arguments(release, namespace)
    label = kubectl_commands("label", objects, "--overwrite", f"{_MANAGED_BY}=Helm")
    annotate = kubectl_commands("annotate", objects, "--overwrite", annotations)
    return (
        "Use other names in the chart, or let the release adopt the existing objects: "
        f"{label} and {annotate}."
    )


def release_option_advice(release: str, namespace: str) -> str:
    """Return the next step if another release owns an object and the stack's is not installed."""
    return (
        f"If this stack is meant to deploy that release, set `release: {release}` and "
        f"`namespace: {namespace}` in its options. To install a second release instead, "
        "rename the object in the chart, or remove it from one of the two charts."
    )


def release_move_advice(live: LiveObject, release: str, namespace: str) -> str:
    """Return how to move an object to this release without its old release deleting it."""
    annotations = release_annotation_arguments(release, namespace)
    keep = f"{RESOURCE_POLICY}=keep"
    command = kubectl_commands("annotate", [live], "--overwrite", keep, annotations)
    return f"To move the object to this release, remove it from the other chart and run {command}."


def keep_commands(objects: Iterable[LiveObject]) -> str:
    """Return the commands that stop helm from deleting these objects."""
    return kubectl_commands("annotate", objects, "--overwrite", f"{RESOURCE_POLICY}=keep")


def release_annotation_arguments(release: str, namespace: str) -> str:
    """Return the arguments of ``kubectl annotate`` that assign an object to a release."""
    return f"{_RELEASE_NAME}={release} {_RELEASE_NAMESPACE}={namespace}"


def kubectl_commands(verb: str, objects: Iterable[LiveObject], *arguments: str) -> str:
    """Format one ``kubectl VERB`` command for each namespace of ``objects``, for a message."""
    names_by_namespace: dict[str | None, list[str]] = {}
    for live in objects:
        name = shlex.quote(ObjectRef.of(live).kubectl_name)
        names_by_namespace.setdefault(live.namespace, []).append(name)

    commands = []
    for namespace, names in names_by_namespace.items():
        words = ["kubectl", verb, *names]
        if namespace:
            words.append(f"--namespace={namespace}")
        words.extend(arguments)
        commands.append(f"`{' '.join(words)}`")
    return " and ".join(commands)
