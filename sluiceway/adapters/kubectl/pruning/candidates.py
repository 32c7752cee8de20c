"""Reads the objects that left the manifests, even if their API version is no longer served.

kubectl caches for six hours what a cluster serves. If it asks for an object at a version that
exists only in that cache, it finds nothing, and ``--ignore-not-found`` hides that it looked in the
wrong place. So before an object counts as gone, the server is asked whether it serves that version.
"""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.json_output import parse_object_stream, parse_objects
from sluiceway.adapters.kubectl.commands import NOT_SERVED_ERROR
from sluiceway.adapters.kubectl.errors import explain_failure
from sluiceway.adapters.kubectl.private_files import PRUNE_FILE
from sluiceway.adapters.kubectl.pruning.inventory import quote_yaml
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

_STABLE_VERSION = re.compile(r"(?:.*/)?v\d+")

_DELETE_ORDER = {"CustomResourceDefinition": 1, "Namespace": 2}
"""These kinds are deleted after all others, because they take other objects with them."""


@dataclass(frozen=True, slots=True)
class CandidateSearch:
    """The objects that still exist, and notes on those whose whole kind is gone."""

    candidates: tuple[Candidate, ...] = ()
    notes: tuple[str, ...] = ()


def read_candidates(kubectl: Kubectl, refs: Sequence[ObjectRef]) -> CandidateSearch:
    """Read the listed objects. Those with and those without a namespace need different flags."""
    # An edited inventory can name one object in two ways.
    by_address: dict[str, Candidate] = {}
    notes: list[str] = []
    for own_namespaces in (False, True):
        batch = [ref for ref in refs if (ref.namespace is not None) == own_namespaces]
        if batch:
            search = _read_batch(kubectl, batch, own_namespaces=own_namespaces)
            by_address |= {candidate.address: candidate for candidate in search.candidates}
            notes += search.notes
    return CandidateSearch(tuple(by_address.values()), tuple(notes))


def _read_batch(
    kubectl: Kubectl, refs: list[ObjectRef], *, own_namespaces: bool
) -> CandidateSearch:
    kubectl.files.write(PRUNE_FILE, format_prune_file(refs))
    command = kubectl.commands.get_pruned(own_namespaces=own_namespaces)
    try:
        live_objects = kubectl.get(command, "the live objects of the inventory")
    except StepFailed as error:
        if error.reason.detail != "kind-unknown":
            raise
        return read_at_any_version(kubectl, refs)

    candidates = match_candidates(refs, live_objects)
    matched_refs = {candidate.ref for candidate in candidates}
    second_search = reread_if_version_unserved(
        kubectl, [ref for ref in refs if ref not in matched_refs]
    )
    return CandidateSearch((*candidates, *second_search.candidates), second_search.notes)


def match_candidates(
    refs: Iterable[ObjectRef], live_objects: Iterable[LiveObject]
) -> list[Candidate]:
    """Pair each reference with the object that the cluster returned for it, if there is one."""
    unmatched: dict[tuple[str, str, str], dict[str | None, LiveObject]] = {}
    for live in live_objects:
        by_namespace = unmatched.setdefault((live.group, live.kind, live.name), {})
        by_namespace.setdefault(live.namespace, live)

    candidates = []
    for ref in refs:
        by_namespace = unmatched.get((ref.group, ref.kind, ref.name), {})
        # A reference without a namespace means the one in which kubectl found the object.
        namespace = ref.namespace or next(iter(by_namespace), None)
        if match := by_namespace.pop(namespace, None) or by_namespace.pop(None, None):
            candidates.append(Candidate(ref, match))
    return candidates


def reread_if_version_unserved(kubectl: Kubectl, missing: Iterable[ObjectRef]) -> CandidateSearch:
    """Look again for the missing objects whose version is not served. The others are gone."""
    # Kubernetes never removes a stable version of a built-in group.
    doubtful = [
        ref
        for ref in missing
        if not (is_built_in(ref.group) and _STABLE_VERSION.fullmatch(ref.api_version))
    ]
    served_kinds = {
        api_version: _discover_kinds(kubectl, api_version)
        for api_version in dict.fromkeys(ref.api_version for ref in doubtful)
    }
    unserved = [ref for ref in doubtful if ref.kind not in served_kinds[ref.api_version]]
    return read_at_any_version(kubectl, unserved)


def read_at_any_version(kubectl: Kubectl, refs: Iterable[ObjectRef]) -> CandidateSearch:
    """Read each object by its kind and group alone.

    This bypasses kubectl's cache. kubectl first takes ``Widget.example.com`` for a resource, a
    version and a group, finds no such thing, and so runs discovery again.
    """
    candidates: list[Candidate] = []
    notes = []
    available_groups = {""}
    for ref in refs:
        outcome = kubectl.run(kubectl.commands.get_one(ref.resource, ref.name, ref.namespace))
        if succeeded(outcome):
            live_objects = parse_objects(outcome.stdout, "a live object of the inventory")
            candidates += match_candidates([ref], live_objects)
            continue
        if f'the server doesn\'t have a resource type "{ref.kind}"' not in outcome.stderr:
            raise StepFailed(explain_failure(outcome, "kubectl get"))

        if ref.group not in available_groups:
            _check_group_is_available(kubectl, ref.group)
            available_groups.add(ref.group)
        name = format_namespaced_name(ref.namespace, ref.name)
        notes.append(f"{ref.resource} {name} is gone with its kind")
    return CandidateSearch(tuple(candidates), tuple(notes))


def _check_group_is_available(kubectl: Kubectl, group: str) -> None:
    """Raise if a version does not answer. A kind also seems gone while its APIService is down."""
    for api_version in _discover(kubectl, group, list_key="versions", item_key="groupVersion"):
        _discover_kinds(kubectl, api_version)


def _discover_kinds(kubectl: Kubectl, api_version: str) -> list[str]:
    return _discover(kubectl, api_version, list_key="resources", item_key="kind")


def _discover(kubectl: Kubectl, api_path: str, *, list_key: str, item_key: str) -> list[str]:
    """Return one field of each item in a discovery document, or nothing if it is not served."""
    outcome = kubectl.run(kubectl.commands.discover(api_path))
    if not succeeded(outcome):
        if NOT_SERVED_ERROR in outcome.stderr:
            return []
        raise StepFailed(explain_failure(outcome, f"kubectl get --raw=/apis/{api_path}"))

    items = []
    for response in parse_object_stream(outcome.stdout):
        items += as_list(response.tree.get(list_key))
    return [as_string(as_mapping(item).get(item_key)) for item in items]


# The prune file


def format_prune_file(refs: Iterable[ObjectRef]) -> bytes:
    documents = []
    for ref in refs:
        lines = [
            f"apiVersion: {quote_yaml(ref.api_version)}",
            f"kind: {quote_yaml(ref.kind)}",
            "metadata:",
            f"  name: {quote_yaml(ref.name)}",
        ]
        if ref.namespace:
            lines.append(f"  namespace: {quote_yaml(ref.namespace)}")
        documents.append("\n".join(lines) + "\n")
    return "---\n".join(documents).encode("utf-8", "surrogateescape")


def format_delete_file(live_objects: Iterable[LiveObject]) -> bytes:
    """Return the prune file for ``kubectl delete``, in the order of deletion."""
    ordered = sorted(live_objects, key=lambda live: _DELETE_ORDER.get(live.kind, 0))
    return format_prune_file(map(ObjectRef.of, ordered))
