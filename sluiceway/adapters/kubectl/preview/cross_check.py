"""Checks that kubectl finds the same objects in the set as Sluiceway's own parser does.

An object that Sluiceway overlooks would be pruned although it is still in the manifests. An object
that only Sluiceway sees would count as in sync although it is never applied.
"""

from collections import Counter
from collections.abc import Iterable, Sequence

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.live_objects import select_objects_to_list
from sluiceway.adapters.kubectl.cluster.readings import ClusterReadings
from sluiceway.adapters.kubectl.errors import explain_failure
from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef
from sluiceway.model.reasons import Reason
from sluiceway.model.text import join_names


def find_object_mismatch(kubectl: Kubectl, readings: ClusterReadings) -> Reason | None:
    """Compare the manifests with the objects that ``kubectl get`` and ``kubectl diff`` returned."""
    by_address = {live.address: live for live in readings.live}
    by_address |= {diff.address: diff.subject for diff in readings.diffs}
    returned = list(by_address.values())

    unexpected = [live.address for live in _find_unexpected_objects(kubectl, returned)]
    unreturned = [
        f"{manifest.kind} {manifest.name} ({manifest.location})"
        for manifest in _find_unreturned_manifests(kubectl.manifests, returned)
    ]
    return _mismatch_reason(only_in_kubectl=unexpected, only_in_sluiceway=unreturned)


def check_object_names(kubectl: Kubectl, readings: ClusterReadings) -> None:
    """Have kubectl name every object in the set, unless the readings already prove them.

    The readings prove nothing about objects that Sluiceway picked from a list, or predicted.
    """
    used_lists = bool(select_objects_to_list(kubectl.manifests, kubectl.target.concurrency))
    is_any_left_out = any(diff.is_predicted or diff.is_replace for diff in readings.diffs)
    if not used_lists and not is_any_left_out:
        return

    outcome = kubectl.run(kubectl.commands.print_names())
    if not succeeded(outcome):
        raise StepFailed(explain_failure(outcome, "kubectl annotate --local"))

    # The name of a role can contain a line break, so both sides are split into lines.
    expected_output = "".join(f"{manifest.kubectl_name}\n" for manifest in kubectl.objects)
    expected_lines = Counter(expected_output.split("\n"))
    printed_lines = Counter(outcome.stdout.decode("utf-8", "surrogateescape").split("\n"))
    mismatch = _mismatch_reason(
        only_in_kubectl=[line for line in printed_lines - expected_lines if line],
        only_in_sluiceway=list(expected_lines - printed_lines),
    )
    if mismatch:
        raise StepFailed(mismatch)


def _find_unexpected_objects(kubectl: Kubectl, returned: Iterable[LiveObject]) -> list[LiveObject]:
    """Return the objects that no manifest accounts for."""
    identities = {manifest.identity for manifest in kubectl.manifests}
    all_names = {(group, kind, name) for group, kind, _, name in identities}
    names_without_namespace = {
        (group, kind, name) for group, kind, namespace, name in identities if namespace is None
    }

    unexpected = []
    for live in returned:
        if kubectl.is_inventory(live) or ObjectRef.of(live).identity in identities:
            continue
        # The manifest of a cluster-scoped object may name any namespace.
        matching_names = all_names if live.namespace is None else names_without_namespace
        name = (live.group, live.kind, live.name)
        if name not in matching_names:
            unexpected.append(live)
        # A manifest without a namespace accounts for only one object.
        names_without_namespace.discard(name)
    return unexpected


def _find_unreturned_manifests(
    manifests: Iterable[Manifest], returned: Iterable[LiveObject]
) -> list[Manifest]:
    """Return the manifests for which kubectl returned no object."""
    identities = {ObjectRef.of(live).identity for live in returned}
    names = {(group, kind, name) for group, kind, _, name in identities}

    unreturned = []
    for manifest in manifests:
        group, kind, namespace, name = manifest.identity
        if namespace:
            is_returned = manifest.identity in identities or (group, kind, None, name) in identities
        else:
            is_returned = (group, kind, name) in names
        if not is_returned:
            unreturned.append(manifest)
    return unreturned


def _mismatch_reason(
    only_in_kubectl: Sequence[str], only_in_sluiceway: Sequence[str]
) -> Reason | None:
    if objects := join_names(only_in_kubectl):
        reader = "kubectl"
    elif objects := join_names(only_in_sluiceway):
        reader = "Sluiceway"
    else:
        return None
    return Reason(
        "unreadable-output",
        f"kubectl and Sluiceway read the manifests differently: only {reader} finds {objects} in "
        "them",
        "Nothing was changed. Save that manifest as plain YAML, in UTF-8 with LF, and please "
        "report how it was written.",
        names={"objects": objects},
    )
