"""What helm does with the object of one hook that it runs (its ``action/hooks.go``)."""

from dataclasses import dataclass, replace

from sluiceway.adapters.helm.live.applying import Applying
from sluiceway.adapters.helm.live.field_changes import setting, taken_over
from sluiceway.adapters.helm.manifests import BEFORE, SUCCEEDED, Event, Item
from sluiceway.adapters.kubernetes import object_changes
from sluiceway.adapters.kubernetes.objects import LiveObject, items, mapping
from sluiceway.model.changes import Change

_WORK = frozenset({("batch", "Job"), ("", "Pod")})


@dataclass(frozen=True, slots=True)
class Run:
    """One hook of a deploy, and the object of its name that is ``there``.

    ``again``: an earlier deploy has run it. ``was_plain``: the release has a plain object of its name, ``is_plain``:
    the chart has. ``server_side``: helm applies the hook over an object that is there, and else fails on that.
    """

    hook: Item
    event: Event
    there: LiveObject | None
    again: bool
    was_plain: bool
    is_plain: bool
    server_side: bool

    @property
    def is_work(self) -> bool:
        """Whether the object does something, once."""
        return self.hook.group_kind in _WORK

    @property
    def left_over(self) -> LiveObject | None:
        """The object that is still there when helm makes the hook's."""
        dropped = self.was_plain and not self.is_plain and not self._runs("pre")
        return None if self.hook.deleted(BEFORE) or dropped else self.there

    @property
    def is_idle(self) -> bool:
        """Whether helm takes the work of an earlier deploy for this one's."""
        return self.is_work and self.left_over is not None

    @property
    def may_be_there(self) -> bool:
        """Whether it is a Job that the cluster removes at some time. The row is the same before and after that."""
        lasts = self.hook.object.deletes_itself and self.hook.tree["spec"]["ttlSecondsAfterFinished"] != 0
        return lasts and self.again and self.hook.deleted(BEFORE) and self._stays

    @property
    def is_never_cleared(self) -> bool:
        """Whether the object of a run that went well is still there at the next one."""
        return not self.hook.deleted(BEFORE) and not self.hook.deleted(SUCCEEDED)

    @property
    def meets_itself(self) -> bool:
        """Whether that next run is one of the same deploy."""
        return self.is_never_cleared and self._runs("pre") and self._runs("post")

    def obstacle(self) -> str | None:
        """Return why helm is sure to fail on the object that is left over, or None."""
        there = self.left_over
        if there is None:
            return None
        if not self.server_side:
            return "helm fails on it as existing already"
        if self.is_work and _has_failed(there):
            return "it has failed, which helm takes for a failure of this deploy"
        applying = self._applying(there)
        if self.is_work and any(it.path[:2] == ("spec", "template") for it in applying.differing):
            return "the chart changes its pod template, which the cluster refuses"
        return "another field manager holds a field that the hook sets" if applying.contested else None

    def change(self, of_the_code: Change | None) -> Change | None:
        """Return what stands on the row for the object, given what the chart changes of the hook."""
        made = object_changes.create(self.hook.object)
        if self.there is None and not self.may_be_there:
            return made if self._stays and not self.is_plain and not self._expires else of_the_code
        if not self._stays:
            return object_changes.delete(self.hook.object)
        if self.left_over is None or self.hook.deleted(SUCCEEDED):
            return replace(of_the_code or made, op="replace", tracking=None)
        if of_the_code is not None and of_the_code.op == "update":
            return of_the_code
        applying = self._applying(self.left_over)
        if applying.differing:
            return setting(applying, applying.differing)
        return of_the_code and taken_over(applying, made)

    @property
    def _expires(self) -> bool:
        return self.hook.object.deletes_itself and self.again

    @property
    def _stays(self) -> bool:
        """Whether there is such an object after the deploy. Plain ones are made and deleted between the hooks."""
        if self.is_plain and not self._runs("post"):
            return True
        return self.hook.outlives_upgrade if self.was_plain else not self.hook.deleted(SUCCEEDED)

    def _runs(self, when: str) -> bool:
        return f"{when}-{self.event}" in self.hook.events

    def _applying(self, there: LiveObject) -> Applying:
        return Applying(None, self.hook, there, server_side=lambda: True, leaves=lambda _path: False)


def _has_failed(work: LiveObject) -> bool:
    status = mapping(work.tree.get("status"))
    conditions = ((it.get("type"), it.get("status")) for it in map(mapping, items(status.get("conditions"))))
    return status.get("phase") == "Failed" or ("Failed", "True") in conditions
