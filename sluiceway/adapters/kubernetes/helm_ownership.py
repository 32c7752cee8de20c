"""The label and annotations by which helm knows its objects, and the commands that set them by hand."""

import shlex
from collections.abc import Iterable, Sequence

from sluiceway.adapters.kubernetes.managed_fields import Entry, entries_of
from sluiceway.adapters.kubernetes.objects import LiveObject, text
from sluiceway.model.paths import Path
from sluiceway.model.trees import MISSING, at_path

MANAGER = "helm"
"""Helm's name in managed fields."""

LABEL: Path = ("metadata", "labels", "app.kubernetes.io/managed-by")
RELEASE: Path = ("metadata", "annotations", "meta.helm.sh/release-name")
NAMESPACE: Path = ("metadata", "annotations", "meta.helm.sh/release-namespace")
MARKS = (LABEL, RELEASE, NAMESPACE)

POLICY = "helm.sh/resource-policy"


def release_of(found: LiveObject) -> tuple[str, str]:
    """Return the name and the namespace of the release that an object is marked for; empty for none."""
    return text(at_path(found.tree, RELEASE)), text(at_path(found.tree, NAMESPACE))


def release_writers(live: LiveObject) -> list[Entry]:
    """Return the entries of the managed fields that own the annotation which names the release."""
    field = tuple(f"f:{step}" for step in RELEASE)
    return [entry for entry in entries_of(live) if at_path(entry.fields, field) is not MISSING]


def is_applied(found: LiveObject) -> bool:
    """Tell whether helm has applied an object server-side."""
    return any(entry.applied_by(MANAGER) for entry in entries_of(found))


def is_helm(entry: Entry) -> bool:
    """Tell whether helm wrote an entry of managed fields. It names them after its program, which may be ``helm3``."""
    return MANAGER in entry.manager.lower()


def is_kept(live: LiveObject) -> bool:
    """Tell whether an object has the annotation that keeps helm from deleting it."""
    return text(at_path(live.tree, ("metadata", "annotations", POLICY))) == "keep"


def keep(objects: Iterable[LiveObject]) -> str:
    """Return the commands after which helm no longer deletes these objects."""
    return by_hand("annotate", objects, "--overwrite", f"{POLICY}=keep")


def annotations(release: str, namespace: str) -> str:
    """Return the arguments of ``kubectl annotate`` that mark an object for a release."""
    return f"{RELEASE[-1]}={release} {NAMESPACE[-1]}={namespace}"


def hand_over(found: Sequence[LiveObject], release: str, namespace: str) -> str:
    """Return the next step for objects that the chart has too, and that are of no release."""
    label = by_hand("label", found, "--overwrite", f"{LABEL[-1]}=Helm")
    annotate = by_hand("annotate", found, "--overwrite", annotations(release, namespace))
    return (
        "Use other names in the chart, or hand over to the release what is there: "
        f"{label} and {annotate}."
    )


def name_the_release(release: str, namespace: str) -> str:
    """Return the next step where another release has the object and the stack's own is not installed."""
    return (
        f"If this stack is meant to deploy that release, set `release: {release}` and `namespace: {namespace}` in its "
        "options. For a second release beside it: give the chart's object another name, or take it out of one of the "
        "two charts."
    )


def move_between_releases(live: LiveObject, release: str, namespace: str) -> str:
    """Return how an object of another release becomes this one's, such that the other one doesn't delete it."""
    command = by_hand(
        "annotate", [live], "--overwrite", f"{POLICY}=keep", annotations(release, namespace)
    )
    return f"To move the object to this release, take it out of the other chart and run {command}."


def by_hand(verb: str, objects: Iterable[LiveObject], *more: str) -> str:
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
