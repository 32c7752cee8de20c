"""Reading the objects that left the manifests, also where their API version or kind is no longer served.

kubectl caches for six hours what a cluster serves. At a version that is only in that cache it finds nothing, and
``--ignore-not-found`` hides that it looked in the wrong place. So before an object counts as gone, the cluster itself
is asked whether it serves that version (decision 0120).
"""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.json_output import read_objects, read_stream
from sluiceway.adapters.kubectl.commands import NOT_SERVED, PRUNE
from sluiceway.adapters.kubectl.errors import failed
from sluiceway.adapters.kubectl.pruning.inventory import quoted
from sluiceway.adapters.kubectl.pruning.rules import Candidate
from sluiceway.adapters.kubernetes.objects import (
    LiveObject,
    ObjectRef,
    as_list,
    as_mapping,
    as_string,
    format_namespaced_name,
    is_built_in,
)
from sluiceway.model.reasons import Reason

_STABLE = re.compile(r"(?:.*/)?v\d+")
_LAST = {"CustomResourceDefinition": 1, "Namespace": 2}


@dataclass(frozen=True, slots=True)
class Found:
    """The candidates that the cluster still holds, and notes about those whose kind is gone."""

    live: tuple[Candidate, ...] = ()
    notes: tuple[str, ...] = ()


def prune_file(named: Iterable[ObjectRef]) -> bytes:
    """Return a file that names objects, every word quoted."""
    documents = (
        f"apiVersion: {quoted(ref.api_version)}\nkind: {quoted(ref.kind)}\nmetadata:\n  name: {quoted(ref.name)}\n"
        + (f"  namespace: {quoted(ref.namespace)}\n" if ref.namespace else "")
        for ref in named
    )
    return "---\n".join(documents).encode("utf-8", "surrogateescape")


def delete_file(objects: Iterable[LiveObject]) -> bytes:
    """Return the prune file to delete with. What other objects live in, or are a kind of, goes last."""
    return prune_file(map(ObjectRef.of, sorted(objects, key=lambda live: _LAST.get(live.kind, 0))))


def read_candidates(kubectl: Kubectl, gone: Sequence[ObjectRef]) -> Found | Reason:
    """Read what left the manifests: first those that state no namespace, then the others."""
    # an inventory that someone edited can name one object in two ways
    live: dict[str, Candidate] = {}
    notes: list[str] = []
    for namespaced in (False, True):
        group = [ref for ref in gone if (ref.namespace is not None) is namespaced]
        found = _read_group(kubectl, group, namespaced=namespaced) if group else Found()
        if isinstance(found, Reason):
            return found
        live |= {candidate.live.address: candidate for candidate in found.live}
        notes += found.notes
    return Found(tuple(live.values()), tuple(notes))


def _read_group(kubectl: Kubectl, group: list[ObjectRef], *, namespaced: bool) -> Found | Reason:
    kubectl.commands.write(PRUNE, prune_file(group))
    objects = kubectl.get(
        kubectl.commands.get_pruned(namespaced=namespaced), "the live objects of the inventory"
    )
    if isinstance(objects, Reason):
        return read_one_by_one(kubectl, group) if objects.detail == "kind-unknown" else objects
    found = matched(group, objects)
    there = {candidate.listed for candidate in found}
    moved = read_unserved(kubectl, (ref for ref in group if ref not in there))
    return moved if isinstance(moved, Reason) else Found((*found, *moved.live), moved.notes)


def matched(asked: Iterable[ObjectRef], answers: Iterable[LiveObject]) -> list[Candidate]:
    """Pair what was asked for with what the cluster answered; what it did not answer is gone."""
    rest: dict[tuple[str, str, str], dict[str | None, LiveObject]] = {}
    for live in answers:
        rest.setdefault((live.group, live.kind, live.name), {}).setdefault(live.namespace, live)
    found = []
    for ref in asked:
        alike = rest.get((ref.group, ref.kind, ref.name), {})
        # without one, it is where kubectl found it
        namespace = ref.namespace or next(iter(alike), None)
        if answer := alike.pop(namespace, None) or alike.pop(None, None):
            found.append(Candidate(ref, answer))
    return found


def read_unserved(kubectl: Kubectl, not_found: Iterable[ObjectRef]) -> Found | Reason:
    """Read again what kubectl did not find at a version that the cluster does not serve; the others are gone."""
    # Kubernetes never takes a stable version of its own groups away.
    doubtful = [
        ref
        for ref in not_found
        if not (is_built_in(ref.group) and _STABLE.fullmatch(ref.api_version))
    ]
    kinds: dict[str, list[str]] = {}
    for version in dict.fromkeys(ref.api_version for ref in doubtful):
        answer = _discover(kubectl, version, "resources", "kind")
        if isinstance(answer, Reason):
            return answer
        kinds[version] = answer
    return read_one_by_one(
        kubectl, [ref for ref in doubtful if ref.kind not in kinds[ref.api_version]]
    )


def read_one_by_one(kubectl: Kubectl, named: Iterable[ObjectRef]) -> Found | Reason:
    """Read each object by its kind and group: another version of it may be served, or the kind may be gone.

    kubectl takes ``Widget.example.com`` for a resource, a version and a group first, finds no such thing, and asks the
    cluster anew for all that it serves.
    """
    live, notes, answering = list[Candidate](), list[str](), {""}
    for ref in named:
        outcome = kubectl.run(kubectl.commands.get_one(ref.resource, ref.name, ref.namespace))
        if succeeded(outcome):
            objects = read_objects(outcome.stdout, "a live object of the inventory")
            if isinstance(objects, Reason):
                return objects
            live += matched([ref], objects)
        elif f'the server doesn\'t have a resource type "{ref.kind}"' not in outcome.stderr:
            return failed(outcome, "kubectl get")
        elif ref.group not in answering and (silent := _unavailable(kubectl, ref.group)):
            return silent
        else:
            answering.add(ref.group)
            notes.append(
                f"{ref.resource} {format_namespaced_name(ref.namespace, ref.name)} is gone with its kind"
            )
    return Found(tuple(live), tuple(notes))


def _unavailable(kubectl: Kubectl, group: str) -> Reason | None:
    """Return why a group does not answer: while the server behind an APIService is down, kubectl knows no such kind."""
    versions = _discover(kubectl, group, "versions", "groupVersion")
    if isinstance(versions, Reason):
        return versions
    answers = (_discover(kubectl, version, "resources", "kind") for version in versions)
    return next((answer for answer in answers if isinstance(answer, Reason)), None)


def _discover(kubectl: Kubectl, part: str, key: str, name: str) -> list[str] | Reason:
    """Return the ``name`` of each item in the list ``key`` of ``/apis/<part>``; none where there is no such part."""
    outcome = kubectl.run(kubectl.commands.discover(part))
    if not succeeded(outcome):
        return (
            []
            if NOT_SERVED in outcome.stderr
            else failed(outcome, f"kubectl get --raw=/apis/{part}")
        )
    return [
        as_string(as_mapping(item).get(name))
        for it in read_stream(outcome.stdout)
        for item in as_list(it.tree.get(key))
    ]
