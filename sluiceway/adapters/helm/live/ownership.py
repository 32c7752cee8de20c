"""Whose a live object is, and so what a deploy does with one that the chart adds or drops."""

import re
from collections.abc import Sequence
from dataclasses import replace

from sluiceway.adapters.helm.comparison import Compared
from sluiceway.adapters.helm.live.lookup import Live, Named
from sluiceway.adapters.helm.manifests import POLICY
from sluiceway.adapters.helm.target import Target
from sluiceway.adapters.kubernetes.errors.table import NAME
from sluiceway.adapters.kubernetes.helm_ownership import (
    LABEL,
    OF_ANOTHER,
    by_hand,
    hand_over,
    name_the_release,
    release_of,
)
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.reasons import Reason
from sluiceway.model.text import number
from sluiceway.model.trees import at_path


def ownership_refusal(
    compared: Sequence[Compared], live: Live, target: Target, hooks: Sequence[LiveObject] = ()
) -> Reason | None:
    """Return why helm must not start: an object is another release's, or the chart adds some that are nobody's.

    The objects of ``hooks`` are handed over along with those.
    """
    unmarked = []
    for one in compared:
        there = live.get(Named.of(one.either.object))
        if there is None or one.either.hook:
            continue
        owner = _other_release(there, target)
        if owner and one.after is not None:
            return _of_another(there, owner, installed=any(it.before for it in compared))
        if owner and not _is_kept(one, there):
            return _would_go(there, owner)
        marked = release_of(there) == (target.release, target.namespace) and at_path(there.tree, LABEL) == "Helm"
        if one.op == "create" and not marked:
            unmarked.append(there)
    return _unmarked([*unmarked, *hooks], target) if unmarked else None


def settled(one: Compared, live: Live) -> Compared:
    """Return a comparison as the cluster decides it: what the chart drops is kept or deleted as the live one says."""
    there = live.get(Named.of(one.either.object))
    return replace(one, op="forget" if _is_kept(one, there) else "delete") if there and one.after is None else one


def _is_kept(one: Compared, there: LiveObject) -> bool:
    return at_path(there.tree, ("metadata", "annotations", POLICY)) == "keep" and not one.for_a_hook


def _other_release(there: LiveObject, target: Target) -> str:
    release, namespace = release_of(there)
    ours = (release, namespace) == (target.release, target.namespace)
    return f"{namespace}/{release}" if not ours and all(re.fullmatch(NAME, it) for it in (release, namespace)) else ""


def _of_another(there: LiveObject, owner: str, *, installed: bool) -> Reason:
    return Reason(
        "tool-error",
        f"{there.kind} {there.name} is there already, and is not this release's: it belongs to the release {owner}",
        OF_ANOTHER if installed else name_the_release(*release_of(there)),
        names=_names(there, owner),
    )


def _unmarked(objects: Sequence[LiveObject], target: Target) -> Reason:
    first, *rest = objects
    more = f". The same goes for {number(len(rest), 'other object')} of the chart" if rest else ""
    return Reason(
        "tool-error",
        f"{first.kind} {first.name} is there already, and is not this release's: it is not marked as helm's{more}",
        hand_over(objects, target.release, target.namespace),
        names=_names(first, ""),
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
