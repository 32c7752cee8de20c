"""Refuses a deploy that would touch objects that are not the release's."""

import re
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import replace

from sluiceway.adapters.helm.comparison import ManifestDiff
from sluiceway.adapters.helm.errors import ERRORS
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.manifests import ChartManifest, says_keep
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.kubernetes.errors.table import NAME
from sluiceway.adapters.kubernetes.helm_ownership import (
    MANAGED_BY_PATH,
    adoption_advice,
    is_helm_entry,
    keep_commands,
    kubectl_commands,
    owning_release,
    release_annotation_owners,
    release_move_advice,
    release_option_advice,
)
from sluiceway.adapters.kubernetes.managed_fields import UnreadableFields
from sluiceway.adapters.kubernetes.manifest_fields import manifest_fields
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.reasons import Reason
from sluiceway.model.text import format_count
from sluiceway.model.trees import get_at_path


def ownership_refusal(
    compared: Sequence[ManifestDiff],
    live: ClusterState,
    target: HelmTarget,
    hooks: Sequence[LiveObject] = (),
) -> Reason | None:
    """Return why helm must not start: an object is another release's, or the chart adds some that are nobody's.

    The objects of ``hooks`` are handed over along with those.
    """
    unmarked = []
    for one in compared:
        there = live.get(one.either.ref)
        if there is None or one.either.hook:
            continue
        owner = _other_release(there, target)
        if owner and one.after is not None:
            reason = _of_another(there, owner, installed=any(diff.before for diff in compared))
            move = release_move_advice(there, target.release, target.namespace)
            return reason if one.before else replace(reason, next_step=f"{reason.next_step} {move}")
        if owner and not _is_kept(one, there):
            return _would_go(there, owner)
        if (
            one.after is None
            and not _is_kept(one, there)
            and (manager := _taken_over_by(one.either, there))
        ):
            return _applied_by_another(there, manager)
        marked = (
            owning_release(there) == (target.release, target.namespace)
            and get_at_path(there.tree, MANAGED_BY_PATH) == "Helm"
        )
        if one.op == "create" and not marked:
            unmarked.append(there)
    return _unmarked([*unmarked, *hooks], target) if unmarked else None


def deleted_live_objects(compared: Iterable[ManifestDiff], live: ClusterState) -> list[LiveObject]:
    """Return what helm deletes because the chart drops it; as it is stored, if the account may not read it."""
    dropped = (
        diff.either
        for diff in compared
        if not diff.either.hook and _settled(diff, live).op == "delete"
    )
    return [
        live.get(stored.ref) or stored.object for stored in dropped if not live.lacks(stored.ref)
    ]


def keep_or_delete(objects: Sequence[LiveObject]) -> str:
    """Return the next step for objects that the chart drops and that someone else has now."""
    return f"Let it stay: {keep_commands(objects)}. If it really should go: {kubectl_commands('delete', objects)}."


def _deleted_namespaces(settled: Iterable[ManifestDiff]) -> list[LiveObject]:
    return [
        diff.either.object
        for diff in settled
        if diff.op == "delete" and diff.either.object.is_namespace
    ]


def _namespace_in_use(settled: Sequence[ManifestDiff], target: HelmTarget) -> Reason | None:
    """Return the reason if the chart drops the namespace of the release, or of an object that the row lets stay."""
    deleted = {namespace.name: namespace for namespace in _deleted_namespaces(settled)}
    users = {
        diff.either.ref.namespace: diff.address for diff in reversed(settled) if diff.op != "delete"
    }
    users[target.namespace] = f"the release {target.release} itself"
    namespace = next((deleted[name] for name in deleted if name in users), None)
    if namespace is None:
        return None
    return Reason(
        "preparation-failed",
        f"the chart drops {namespace.address}, which would take everything in it along, even {users[namespace.name]}",
        f"Let it stay: {keep_commands([namespace])}.",
        names={"kind": namespace.kind, "object": namespace.name},
    )


def _taken_over_by(stored: ChartManifest, live: LiveObject) -> str | None:
    """Return the field manager that applies an object which helm created, if helm owns only its metadata now.

    A kubectl stack leaves an object so when it takes it over. One that went the other way was marked by hand.
    """
    marked_by = release_annotation_owners(live)
    if not marked_by or not all(map(is_helm_entry, marked_by)):
        return None
    with suppress(UnreadableFields):
        fields = manifest_fields(stored.tree, live)
        owners = [
            owner for field in fields if field.path[0] != "metadata" for owner in field.owners
        ]
        appliers = [owner.manager for owner in owners if owner.is_applied_by(owner.manager)]
        if appliers and not any(map(is_helm_entry, owners)):
            return appliers[0]
    return None


def _settled(one: ManifestDiff, live: ClusterState) -> ManifestDiff:
    """Return a comparison as the cluster decides it: what the chart drops is kept or deleted as the live one says."""
    there = live.get(one.either.ref)
    return (
        replace(one, op="forget" if _is_kept(one, there) else "delete")
        if there and one.after is None
        else one
    )


def _is_kept(one: ManifestDiff, there: LiveObject) -> bool:
    return says_keep(there.tree) and not one.for_a_hook


def _other_release(there: LiveObject, target: HelmTarget) -> str:
    release, namespace = owning_release(there)
    ours = (release, namespace) == (target.release, target.namespace)
    return (
        f"{namespace}/{release}"
        if not ours and all(re.fullmatch(NAME, it) for it in (release, namespace))
        else ""
    )


def _of_another(there: LiveObject, owner: str, *, installed: bool) -> Reason:
    return Reason(
        "tool-error",
        f"{there.kind} {there.name} is there already, and is not this release's: it belongs to the release {owner}",
        ERRORS["not-owned"].format_next_step()
        if installed
        else release_option_advice(*owning_release(there)),
        names=_names(there, owner),
    )


def _unmarked(objects: Sequence[LiveObject], target: HelmTarget) -> Reason:
    first, *rest = objects
    more = (
        f". The same goes for {format_count(len(rest), 'other object')} of the chart"
        if rest
        else ""
    )
    return Reason(
        "tool-error",
        f"{first.kind} {first.name} is there already, and is not this release's: it is not marked as helm's{more}",
        adoption_advice(objects, target.release, target.namespace),
        names=_names(first, ""),
    )


def _would_go(there: LiveObject, owner: str) -> Reason:
    return Reason(
        "preparation-failed",
        f"the chart drops {there.address}, which belongs to the release {owner} now: helm would delete it all the same",
        f"Let it stay: {keep_commands([there])}.",
        names=_names(there, owner),
    )


def _applied_by_another(live: LiveObject, manager: str) -> Reason:
    return Reason(
        "preparation-failed",
        f"the chart drops {live.address}, which the field manager {manager} has taken over: helm would delete it all "
        "the same",
        keep_or_delete([live]),
        names={**_names(live, ""), "manager": manager},
    )


def _names(there: LiveObject, owner: str) -> dict[str, str]:
    names = {
        "kind": there.kind,
        "object": there.name,
        "namespace": there.namespace,
        "owner": owner.partition("/")[2],
    }
    return {key: name for key, name in names.items() if name}
