"""Decides when an old generated ConfigMap or Secret is *due*, which means safe to delete.

A generator, such as kustomize's, appends a hash to the name, so each change creates a new object.
Old pods keep reading the old one until their rollout is over. It is therefore deleted by a later
deploy, unless the stack waits for the rollout. It is never deleted while a pod is known to use it.
"""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import NamedTuple

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.readings import Pairing
from sluiceway.adapters.kubectl.cluster.references import format_names_file
from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubectl.private_files import NAMES_FILE
from sluiceway.adapters.kubectl.pruning.in_use import (
    find_declared_users,
    find_fully_replaced_workloads,
    find_users,
)
from sluiceway.adapters.kubectl.pruning.rules import Candidate
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef, as_string
from sluiceway.adapters.kubernetes.waiting.pods import may_have_old_pods, workload_addresses

_HASHED_NAME = re.compile(
    r"""
    (?P<stem>.+)-
    (?: (?P<kustomize_hash>[2456789bcdfghkmt]{10})  # Also from `kubectl create --append-hash`.
      | (?=\d*[a-f])[0-9a-f]{8,64}                  # Hex with a letter, and so not a date.
    )
    """,
    re.VERBOSE,
)

_DELETED_WITH_NEXT_DEPLOY = "The next deploy that has other changes will delete it"
_DELETED_WHEN_UNUSED = "A later deploy will delete it once it is unused"


class Selection(NamedTuple):
    """The generated objects that are due, and notes on the others."""

    due: list[Candidate]
    notes: list[str]


def find_generated(candidates: Iterable[Candidate], manifests: Iterable[Manifest]) -> set[str]:
    """Return the addresses of the candidates that a generator made."""
    successors = {
        (manifest.kind, match["stem"])
        for manifest in manifests
        if (match := _HASHED_NAME.fullmatch(manifest.name))
    }

    addresses = set()
    for candidate in candidates:
        live = candidate.live
        match = _HASHED_NAME.fullmatch(live.name) if _address_without_hash(live) else None
        # Users also choose names that end in hex, so such a name counts only with a successor.
        if match and (match["kustomize_hash"] or (live.kind, match["stem"]) in successors):
            addresses.add(live.address)
    return addresses


def select_due(
    kubectl: Kubectl, generated: Sequence[Candidate], pairing: Pairing, *, has_other_work: bool
) -> Selection:
    """Select for a stack that does not wait. Generated objects alone never make it pending."""
    users = find_users(pairing.live) if has_other_work else {}
    just_replaced = _find_just_replaced(generated, pairing, users)

    unreferenced, notes = [], []
    for candidate in generated:
        if user := users.get(candidate.address):
            reason = (
                f"it is generated, and the pods that {user} had so far read it. "
                f"{_DELETED_WHEN_UNUSED}"
            )
            notes.append(_kept_note(candidate, reason))
        elif not has_other_work or candidate.address in just_replaced:
            reason = f"it is generated, and pods may still read it. {_DELETED_WITH_NEXT_DEPLOY}"
            notes.append(_kept_note(candidate, reason))
        else:
            unreferenced.append(candidate)

    # An empty stack will have no later deploy.
    if not kubectl.manifests:
        return Selection(unreferenced, notes)

    # A rollout can hang for longer than one deploy, so the pods themselves are checked too.
    due, pod_notes = _select_unused_by_pods(kubectl, unreferenced, pairing, ending=())
    return Selection(due, notes + pod_notes)


def select_due_after_wait(
    kubectl: Kubectl, generated: Sequence[Candidate], pairing: Pairing, deletes: Sequence[Candidate]
) -> Selection:
    """Select for a stack that waits. Pods that its rollouts and ``deletes`` end don't count."""
    if not kubectl.manifests:
        return Selection(list(generated), [])

    users = find_declared_users(pairing)
    unreferenced, notes = [], []
    for candidate in generated:
        if user := users.get(candidate.address):
            notes.append(_kept_note(candidate, f"{user} refers to it"))
        else:
            unreferenced.append(candidate)

    ending = find_fully_replaced_workloads(pairing) | {candidate.address for candidate in deletes}
    due, pod_notes = _select_unused_by_pods(kubectl, unreferenced, pairing, ending=ending)
    return Selection(due, notes + pod_notes)


def find_still_used(
    kubectl: Kubectl,
    generated: Sequence[Candidate],
    *,
    deletes: Iterable[LiveObject],
    previewed_objects: Iterable[LiveObject],
    has_waited: bool,
) -> dict[str, str]:
    """Check again just before the delete. Returns a note for each object to keep, by address."""
    if not kubectl.manifests:
        return {}
    pods = _read_pod_usage(kubectl, generated, ending={live.address for live in deletes})
    unverified = [item for item in generated if item.live.namespace in pods.denied_namespaces]

    if has_waited:
        # The workloads are read again, because one may have been paused during the wait.
        workloads = [
            live
            for live in previewed_objects
            if live.group == "apps" and live.namespace in pods.denied_namespaces
        ]
        kept = _keep_for_possible_pods(unverified, _read_status(kubectl, workloads), users={})
    else:
        reason = f"old pods may still read it. {_DELETED_WHEN_UNUSED}"
        kept = {candidate.address: _kept_note(candidate, reason) for candidate in unverified}
    return kept | _keep_for_known_pods(generated, pods.users)


def _address_without_hash(live: LiveObject) -> str | None:
    """Return what all versions of a generated object have in common; None for another object."""
    if live.group or live.kind not in ("ConfigMap", "Secret"):
        return None
    match = _HASHED_NAME.fullmatch(live.address)
    return match["stem"] if match else None


def _find_just_replaced(
    generated: Iterable[Candidate], pairing: Pairing, users: Mapping[str, str]
) -> set[str]:
    """Return the current version of each generated object whose successor this deploy creates."""

    def recency(live: LiveObject) -> tuple[bool, str, str]:
        creation_time = as_string(live.metadata.get("creationTimestamp"))
        return live.address in users, creation_time, live.resource_version.zfill(20)

    oldest_first = sorted((candidate.live for candidate in generated), key=recency)
    current_by_stem = {_address_without_hash(live): live.address for live in oldest_first}
    created_stems = {_address_without_hash(created) for created in pairing.created}
    return {address for stem, address in current_by_stem.items() if stem in created_stems}


# Looking at pods


class _PodUsage(NamedTuple):
    users: dict[str, str]
    """Maps the address of each object that pods refer to, to the address of one such pod."""
    denied_namespaces: list[str]
    """The namespaces whose pods the account may not list."""


def _select_unused_by_pods(
    kubectl: Kubectl, generated: Sequence[Candidate], pairing: Pairing, *, ending: Collection[str]
) -> Selection:
    """Select what no pod uses. If pods can't be listed, their workloads decide."""
    pods = _read_pod_usage(kubectl, generated, ending=ending)
    replaced = find_fully_replaced_workloads(pairing)
    workloads = [
        live
        for live in pairing.live
        if live.namespace in pods.denied_namespaces and live.address not in replaced
    ]
    used = _keep_for_known_pods(generated, pods.users)
    possibly_used = _keep_for_possible_pods(generated, workloads, users=find_users(workloads))
    kept_addresses = used.keys() | possibly_used.keys()
    due = [candidate for candidate in generated if candidate.address not in kept_addresses]

    due_namespaces = {candidate.live.namespace for candidate in due}
    notes = [
        f"the pods of {namespace} can't be listed, so it is unknown whether one still reads a "
        "generated object that is deleted"
        for namespace in pods.denied_namespaces
        if namespace in due_namespaces
    ]
    return Selection(due, [*notes, *used.values(), *possibly_used.values()])


def _read_pod_usage(
    kubectl: Kubectl, generated: Iterable[Candidate], *, ending: Collection[str]
) -> _PodUsage:
    """Read the pods beside ``generated``, without the ``ending`` pods and workloads."""
    usage = _PodUsage({}, [])
    for namespace in dict.fromkeys(candidate.live.namespace or "" for candidate in generated):
        command = kubectl.commands.list_active_pods(namespace)
        try:
            pods = kubectl.get(command, "the pods", "kubectl get pods")
        except StepFailed as error:
            if error.reason.detail != "denied":
                raise
            usage.denied_namespaces.append(namespace)
        else:
            usage.users.update(find_users(pod for pod in pods if not _is_ending(pod, ending)))
    return usage


def _is_ending(pod: LiveObject, ending: Collection[str]) -> bool:
    addresses = (pod.address, *workload_addresses(pod))
    return bool(pod.deletion_time) or any(address in ending for address in addresses)


def _read_status(kubectl: Kubectl, workloads: Sequence[LiveObject]) -> list[LiveObject]:
    if not workloads:
        return []
    kubectl.files.write(NAMES_FILE, format_names_file(map(ObjectRef.of, workloads)))
    return kubectl.get(kubectl.commands.get_status(NAMES_FILE), "the status")


def _keep_for_known_pods(generated: Iterable[Candidate], pods: Mapping[str, str]) -> dict[str, str]:
    notes = {}
    for candidate in generated:
        if pod := pods.get(candidate.address):
            reason = f"{pod} still reads it. {_DELETED_WHEN_UNUSED}"
            notes[candidate.address] = _kept_note(candidate, reason)
    return notes


def _keep_for_possible_pods(
    generated: Iterable[Candidate], workloads: Iterable[LiveObject], *, users: Mapping[str, str]
) -> dict[str, str]:
    """Keep each object that a workload refers to, or in whose namespace one has old pods.

    A workload no longer shows what its old pods use, so it may be any object of the namespace.
    """
    with_old_pods = {live.namespace: live.address for live in workloads if may_have_old_pods(live)}
    notes = {}
    for candidate in generated:
        workload = users.get(candidate.address) or with_old_pods.get(candidate.live.namespace)
        if workload:
            reason = (
                f"pods can't be listed, and old ones of {workload} may still read it. "
                f"{_DELETED_WHEN_UNUSED}"
            )
            notes[candidate.address] = _kept_note(candidate, reason)
    return notes


def _kept_note(candidate: Candidate, reason: str) -> str:
    return f"{candidate.address} is no longer in the manifests and is kept for now: {reason}"
