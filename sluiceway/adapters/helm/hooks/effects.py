"""What the hooks of a deploy do to the cluster, which is on the row even where the chart does not change them.

It follows helm's ``action/hooks.go``. Helm deletes whatever has a hook's name and puts none of its marks on what a hook
creates, so the owner of such an object has to be worked out (decision 0125).
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace

from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.hooks.ownership import (
    _hooks_run_by,
    _not_ours,
    _of_helm,
    _was_applied,
    foreign_objects,
)
from sluiceway.adapters.helm.live.apply import ObjectApply
from sluiceway.adapters.helm.live.field_changes import as_change, taken_over
from sluiceway.adapters.helm.live.lookup import ClusterState, revision_ref
from sluiceway.adapters.helm.manifests import (
    ANY,
    BEFORE,
    FAILED,
    HOOK,
    HOOK_DELETE,
    SUCCEEDED,
    ChartManifest,
    Event,
)
from sluiceway.adapters.helm.release import Release
from sluiceway.adapters.kubernetes import object_changes
from sluiceway.adapters.kubernetes.helm_ownership import (
    kubectl_commands,
)
from sluiceway.adapters.kubernetes.ignore_differences.rules import NO_IGNORE_RULES
from sluiceway.adapters.kubernetes.objects import (
    LiveObject,
    ObjectRef,
    as_list,
    as_mapping,
)
from sluiceway.model.changes import Change, sort_changes
from sluiceway.model.reasons import Reason
from sluiceway.model.text import join_names

_HOLD_DATA = frozenset({("", "PersistentVolumeClaim"), ("", "PersistentVolume"), ("", "Namespace")})
_SKIPPED = "skipping unknown hook"
"""What helm says when it leaves an object out of a render, without naming it."""

_WORK = frozenset({("batch", "Job"), ("", "Pod")})


@dataclass(frozen=True, slots=True)
class HookEffects:
    """All changes of a deploy, and the notes on its hooks. ``idle`` are the addresses of those that do not run."""

    changes: tuple[Change, ...] = ()
    notes: tuple[str, ...] = ()
    idle: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class HookRun:
    """One hook of a deploy, and the object of its name that is ``there``.

    ``again``: an earlier deploy has run it. ``was_plain``: the release has a plain object of its name, ``is_plain``:
    the chart has. ``server_side``: helm applies the hook over an object that is there, and else fails on that.
    """

    hook: ChartManifest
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
        lasts = (
            self.hook.object.deletes_itself
            and self.hook.tree["spec"]["ttlSecondsAfterFinished"] != 0
        )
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
        return (
            "another field manager holds a field that the hook sets" if applying.contested else None
        )

    def change(self, of_the_code: Change | None) -> Change | None:
        """Return what stands on the row for the object, given what the chart changes of the hook."""
        made = object_changes.create_change(self.hook.object)
        if self.there is None and not self.may_be_there:
            return made if self._stays and not self.is_plain and not self._expires else of_the_code
        if not self._stays:
            return object_changes.delete_change(self.hook.object)
        if self.left_over is None or self.hook.deleted(SUCCEEDED):
            return replace(of_the_code or made, op="replace", tracking=None)
        if of_the_code is not None and of_the_code.op == "update":
            return of_the_code
        applying = self._applying(self.left_over)
        if applying.differing:
            return as_change(applying, applying.differing)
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

    def _applying(self, there: LiveObject) -> ObjectApply:
        return ObjectApply(
            None,
            self.hook,
            there,
            server_side=lambda: True,
            ignored=NO_IGNORE_RULES.paths_for(there),
        )


def _has_failed(work: LiveObject) -> bool:
    status = as_mapping(work.tree.get("status"))
    conditions = (
        (it.get("type"), it.get("status"))
        for it in map(as_mapping, as_list(status.get("conditions")))
    )
    return status.get("phase") == "Failed" or ("Failed", "True") in conditions


@dataclass(frozen=True, slots=True)
class Hooks:
    """The hooks among ``items``, of a deploy that starts from ``start``; ``last`` is the last revision."""

    items: Sequence[ChartManifest] = field(default=(), repr=False)
    last: Release | None = None
    start: Release | None = None
    helm_3: bool = False

    def wanted(self, client: HelmClient) -> Iterator[ObjectRef]:
        """Yield what has to be known of the cluster; nothing where no hook runs."""
        yield from (hook.ref for hook in self._running)
        if self._running and self.last is not None:
            # it tells by the cluster's clock when helm ended
            yield revision_ref(client.target, self.last.revision)

    def foresee(
        self, client: HelmClient, live: ClusterState, changes: Iterable[Change]
    ) -> HookEffects | Reason:
        """Return the ``changes`` of a deploy with those that its hooks make, or why it must not start."""
        denied = (live.denied.get(hook.ref) for hook in self._running)
        if reason := next(filter(None, denied), None):
            return reason
        if foreign := foreign_objects(client, self._running, live, self.last):
            return _not_ours(client.target, foreign)
        runs = list(self._runs(live))
        if reason := _in_the_way(runs):
            return reason
        row = {change.address: change for change in changes}
        row |= {
            change.address: change
            for run in runs
            if (change := run.change(row.get(run.hook.address)))
        }
        idle = tuple(run.hook.address for run in runs if run.is_idle)
        return HookEffects(sort_changes([*row.values()]), tuple(_notes(runs)), idle)

    @property
    def _event(self) -> Event:
        return "install" if self.start is None else "upgrade"

    @property
    def _running(self) -> list[ChartManifest]:
        return [item for item in self.items if item.hook and item.made_by(self._event)]

    def _runs(self, live: ClusterState) -> Iterator[HookRun]:
        """Yield the run of each hook; an older recording knows nothing of them."""
        stored, rendered = (
            {item.key for item in side}
            for side in (self.start.items if self.start else (), self.items)
        )
        earlier = _hooks_run_by(self.last) if self.last else set()
        plain_object = next(self._written_by_helm(live), None)
        for hook in self._running:
            named, plain = hook.ref, (hook.address, False)
            if live.knows(named) or ANY in named.name:
                there = live.get(named)
                yield HookRun(
                    hook,
                    self._event,
                    there,
                    again=hook.address in earlier,
                    was_plain=plain in stored,
                    is_plain=plain in rendered,
                    server_side=self._is_server_side(there, plain_object),
                )

    def _written_by_helm(self, live: ClusterState) -> Iterator[LiveObject]:
        """Yield the plain objects of the release that helm owns fields of."""
        stored = self.start.items if self.start else ()
        existing = (live.get(item.ref) for item in stored if not item.hook)
        return (obj for obj in existing if obj and any(_of_helm(obj)))

    def _is_server_side(self, existing: LiveObject | None, plain_object: LiveObject | None) -> bool:
        """Tell whether helm applies a hook server-side: it does if it so applies the release.

        An ``existing`` object that was handed over doesn't show that, but a ``plain_object`` does.
        """
        if self.helm_3 or self.start is None:
            return not self.helm_3
        written = existing if existing and any(_of_helm(existing)) else plain_object
        return _was_applied(written) if written else existing is None


def skipped(stderr: str) -> Iterator[str]:
    """Say that helm left something out of a render, if it said so."""
    if _SKIPPED in stderr:
        yield (
            f"helm leaves out of the chart what has an unknown event in {HOOK}, and never makes or runs it: the job "
            "log has the event"
        )


def _in_the_way(runs: Sequence[HookRun]) -> Reason | None:
    """Return why helm is sure to fail on a hook that does not delete the object of its name first."""
    stuck = [(run.left_over, why) for run in runs if run.left_over and (why := run.obstacle())]
    if stuck:
        return _left_over([there for there, why in stuck if why == stuck[0][1]], stuck[0][1])
    twice = [run.hook.address for run in runs if run.meets_itself and not run.server_side]
    if not twice:
        return None
    return Reason(
        "preparation-failed",
        f"helm would make a hook twice in one deploy, and fail on it as existing already: {join_names(twice)}",
        f"Add {BEFORE} to its annotation {HOOK_DELETE}, or let it run only before or only after.",
        names={"objects": ", ".join(twice)},
    )


def _left_over(objects: Sequence[LiveObject], why: str) -> Reason:
    addresses = [there.address for there in objects]
    step = "Let only the install run the hook: the object then stays as it is."
    if not any(
        (it.group, it.kind) in _HOLD_DATA or it.kind == "CustomResourceDefinition" for it in objects
    ):
        step = (
            f"If it may be made anew, add {BEFORE} to the hook's annotation {HOOK_DELETE}, or for this once "
            f"{kubectl_commands('delete', objects)}. Else let only the install run the hook."
        )
    return Reason(
        "preparation-failed",
        f"the object of a hook is left from an earlier deploy, and {why}: {join_names(addresses)}",
        step,
        names={"objects": ", ".join(addresses)},
    )


def _notes(runs: Sequence[HookRun]) -> Iterator[str]:
    for sentence, holds in _NOTES:
        if names := [
            f"{run.hook.object.kind} {run.hook.object.name}" for run in runs if holds(run)
        ]:
            yield sentence.format(", ".join(names))


def _loses_data(run: HookRun) -> bool:
    return run.hook.group_kind in _HOLD_DATA and (
        run.hook.deleted(BEFORE) or run.hook.deleted(SUCCEEDED)
    )


_NOTES: tuple[tuple[str, Callable[[HookRun], object]], ...] = (
    (
        (
            "DATA IS LOST: this deploy deletes {} with all that it holds, because it is a hook. To keep it, take this "
            f"deploy's event out of its annotation {HOOK}"
        ),
        lambda run: run.there and _loses_data(run),
    ),
    (
        "every later deploy will delete {} with all that it holds, because it is a hook of upgrades",
        lambda run: not run.there and _loses_data(run) and run.hook.made_by("upgrade"),
    ),
    ("also runs: {}", lambda run: run.is_work and not run.is_idle),
    (
        "replaced unless its ttlSecondsAfterFinished has removed it: {}",
        lambda run: run.may_be_there,
    ),
    (
        (
            "does NOT run again: {}. Helm finds it there from an earlier deploy; to have it run, add "
            f"{BEFORE} to its annotation {HOOK_DELETE}"
        ),
        lambda run: run.is_idle,
    ),
    (
        f"without {BEFORE} in its annotation {HOOK_DELETE}, no later deploy can run it while it is there: {{}}",
        lambda run: (
            run.is_work and not run.is_idle and run.is_never_cleared and run.hook.made_by("upgrade")
        ),
    ),
    (
        f"helm passes over an unknown word in {HOOK_DELETE} (it knows {BEFORE}, {SUCCEEDED} and {FAILED}): {{}}",
        lambda run: run.hook.policies - {BEFORE, SUCCEEDED, FAILED},
    ),
)
