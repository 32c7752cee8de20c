"""What a deploy that failed left in the cluster: from a reading before it and one after, else by helm's word."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any

from sluiceway.adapters.helm.live.lookup import Live, Named
from sluiceway.adapters.helm.stderr import State, state_of
from sluiceway.adapters.kubernetes.objects import LiveObject, mapping
from sluiceway.model.order import by_code_unit
from sluiceway.processes import Outcome

_COUNTERS = ("deployment.kubernetes.io/revision", "deprecated.daemonset.template.generation")
"""Annotations that count each rollout, also the one back."""


@dataclass(frozen=True, slots=True)
class Remains:
    """The addresses of what is not as before. One that was made anew is ``deleted`` and ``made``."""

    made: set[str] = field(default_factory=set)
    changed: set[str] = field(default_factory=set)
    deleted: set[str] = field(default_factory=set)
    going: set[str] = field(default_factory=set)
    unread: set[str] = field(default_factory=set)

    @classmethod
    def between(cls, before: Live, after: Live, names: Iterable[Named]) -> "Remains":
        """Compare two readings of these objects."""
        found = cls()
        for named in names:
            old, new = before.get(named), after.get(named)
            if named in before.denied or named in after.denied:
                found.unread.add(named.address)
                continue
            if old and (not new or new.uid != old.uid):
                found.deleted.add(old.address)
                old = None
            if new and (not old or _content(old) != _content(new)):
                (found.going if new.deletion_time else found.changed if old else found.made).add(new.address)
        return found

    def done(self) -> tuple[str, ...]:
        """Return what was done all the same."""
        applied, deleted = by_code_unit(self.made | self.changed), by_code_unit(self.deleted)
        return (*(f"applied {it}" for it in applied), *(f"deleted {it}" for it in deleted))

    def notes(self) -> list[str]:
        """Name every object: a person cleans up by these lists."""
        lists = {
            "made by this deploy, and still there": self.made - self.deleted,
            "changed, and not put back": self.changed,
            "deleted and made anew": self.made & self.deleted,
            "deleted, and not put back": self.deleted - self.made,
            "being deleted": self.going,
            "may not be read, so what became of it can't be told": self.unread,
        }
        told = [f"{what}: {', '.join(by_code_unit(found))}" for what, found in lists.items() if found]
        return told or ["no object of the chart differs from before this deploy"]


def _content(live: LiveObject) -> dict[str, Any]:
    annotations = {key: it for key, it in mapping(live.metadata.get("annotations")).items() if key not in _COUNTERS}
    return {**live.tree, "metadata": (live.metadata.get("labels"), annotations, live.deletion_time)}


_SAID: dict[State | None, str] = {
    "rolled-back": "helm rolled the release back, as far as it said; hooks and kept objects stay",
    "uninstalled": "helm uninstalled the release, as far as it said; hooks, kept objects, crds and the namespace stay",
    "rollback-failed": "the deploy was half done, and so is the rollback",
    "uninstall-failed": "what this first deploy made may still be there, in part or whole",
}


def by_helms_word(outcome: Outcome) -> str:
    """Say what is left where the cluster can't be read any more: the time is up, or the job is ending."""
    state = state_of(outcome.stderr)
    what = _SAID.get(state, "how far the deploy came can't be told")
    if state and outcome.ended != "exited":
        what += (
            ". It was interrupted, and then goes on with the deploy for a while beside that: an object may be as this "
            "deploy wanted it, or gone"
        )
    return f"{what}. `sluiceway drift` asks the cluster, and names the way out if the release is left pending"
