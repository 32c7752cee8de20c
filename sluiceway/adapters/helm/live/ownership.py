"""Whose a live object is, and so what a deploy does with one that the chart adds or drops."""

import re
from collections.abc import Sequence
from dataclasses import replace

from sluiceway.adapters.helm.comparison import Compared
from sluiceway.adapters.helm.live.lookup import Live, Named
from sluiceway.adapters.helm.manifests import POLICY
from sluiceway.adapters.helm.target import Target
from sluiceway.adapters.kubernetes.helm_marks import LABEL, OF_ANOTHER, by_hand, hand_over, release_of
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.adapters.kubernetes.patterns import NAME
from sluiceway.model.reasons import Reason
from sluiceway.model.trees import at_path


def settled(compared: Sequence[Compared], live: Live, target: Target) -> list[Compared] | Reason:
    """Return the comparison as the cluster decides it, or why helm must not start.

    What the chart adds, and is there, has to be marked for the release. What it drops is kept or deleted as the live
    object says.
    """
    found = []
    for one in compared:
        there = live.get(Named.of(one.either.object))
        decided = _decided(one, there, target) if there else one
        if isinstance(decided, Reason):
            return decided
        found.append(decided)
    return found


def _decided(one: Compared, there: LiveObject, target: Target) -> Compared | Reason:
    release, namespace = release_of(there)
    ours = (release, namespace) == (target.release, target.namespace)
    owner = f"{namespace}/{release}" if not ours and all(re.fullmatch(NAME, it) for it in (release, namespace)) else ""
    if one.op == "create":
        return one if ours and at_path(there.tree, LABEL) == "Helm" else _not_ours(there, owner, target)
    if one.after is not None:
        return _not_ours(there, owner, target) if owner else one
    if at_path(there.tree, ("metadata", "annotations", POLICY)) == "keep" and not one.for_a_hook:
        return replace(one, op="forget")
    return _would_go(there, owner) if owner else replace(one, op="delete")


def _not_ours(there: LiveObject, owner: str, target: Target) -> Reason:
    whose = f"it belongs to the release {owner}" if owner else "it is not marked as helm's"
    return Reason(
        "tool-error",
        f"{there.kind} {there.name} is there already, and is not this release's: {whose}",
        OF_ANOTHER if owner else hand_over(there, target.release, target.namespace),
        names=_names(there, owner),
    )


def _would_go(there: LiveObject, owner: str) -> Reason:
    return Reason(
        "preparation-failed",
        f"the chart drops {there.address}, which belongs to the release {owner} now: helm would delete it all the same",
        f"Let it stay: {by_hand('annotate', [there], '--overwrite', f'{POLICY}=keep')}.",
        names=_names(there, owner),
    )


def _names(there: LiveObject, owner: str) -> dict[str, str]:
    names = {"kind": there.kind, "object": there.name, "namespace": there.namespace, "owner": owner.partition("/")[2]}
    return {key: name for key, name in names.items() if name}
