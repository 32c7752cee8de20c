"""What ``ignoreDifferences`` means for a release. Hooks are made anew, so they are always the chart's."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from sluiceway.adapters.helm.live.lookup import Live, Named
from sluiceway.adapters.helm.manifests import Item
from sluiceway.adapters.kubernetes.helm_ownership import MANAGER, is_applied
from sluiceway.adapters.kubernetes.ignore_differences import IgnoreRules, by_apply, by_patch, keep_ignored
from sluiceway.adapters.kubernetes.wording import listed
from sluiceway.model.trees import leaves, same


@dataclass(frozen=True, slots=True)
class Leaving:
    """One run of helm that leaves fields as they are. ``before`` is what the release has, by address."""

    left: IgnoreRules
    before: Mapping[str, Item]
    live: Live = field(repr=False)
    server_side: bool = False

    def stated(self, item: Item) -> dict[str, Any]:
        """Return an object of the render as helm has to put it out."""
        named = Named.of(item.object)
        live = self.live.get(named) or self.live.get(named._replace(namespace=""))
        if item.hook or live is None:
            return item.tree
        fields, before = self.left.of(live), self.before.get(item.address) or self.before.get(live.address)
        was = before.tree if before else {}
        at_risk = by_apply(live, MANAGER) if self.server_side else by_patch(was, item.tree, fields)
        return keep_ignored(item.tree, live.tree, fields, at_risk)

    def changes(self, item: Item) -> bool:
        """Tell whether that is not as the chart renders it."""
        return not same(self.stated(item), item.tree)


def by_address(items: Iterable[Item]) -> dict[str, Item]:
    """Return the objects that are no hooks."""
    return {item.address: item for item in items if not item.hook}


def concerned(left: IgnoreRules, items: Iterable[Item]) -> list[Item]:
    """Return the objects of which fields are left."""
    return [item for item in items if not item.hook and left.of(item.object)]


def reset_by_rollback(
    left: IgnoreRules, stored: Sequence[Item], items: Iterable[Item], live: Live, *, helm_3: bool
) -> str | None:
    """Return why helm must not roll back to ``stored``: it puts that out as it stands, past any post-renderer.

    That a value is the live one now does not help: others may write while the deploy waits.
    """
    there = (it for item in concerned(left, stored) if (it := live.get(Named.of(item.object))))
    server_side = not helm_3 and all(map(is_applied, there))
    forth = Leaving(left, by_address(stored), live, server_side)
    put_out = (replace(item, tree=forth.stated(item)) for item in concerned(left, items))
    back = replace(forth, before=by_address(put_out))
    reset = [
        item.address
        for item in concerned(left, stored)
        if any(map(left.of(item.object).cover, leaves(item.tree))) or back.changes(item)
    ]
    return f"helm's rollback would reset fields that are left to others: {listed(reset)}" if reset else None
