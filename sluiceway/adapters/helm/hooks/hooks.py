"""The hooks of a deploy: what they do to the cluster stands on its row, though the chart may not change them."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field

from sluiceway.adapters.helm.hooks import hook_owners
from sluiceway.adapters.helm.hooks.hook_runs import Run
from sluiceway.adapters.helm.live.lookup import Live, Named
from sluiceway.adapters.helm.manifests import BEFORE, FAILED, HOOK, HOOK_DELETE, SUCCEEDED, Event, Item
from sluiceway.adapters.helm.render.drawn import ANY
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.helm.stored import recovery
from sluiceway.adapters.helm.stored.release import Release
from sluiceway.adapters.kubernetes.helm_ownership import by_hand
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.adapters.kubernetes.wording import listed
from sluiceway.model.changes import Change, sort_changes
from sluiceway.model.reasons import Reason

_HOLD_DATA = frozenset({("", "PersistentVolumeClaim"), ("", "PersistentVolume"), ("", "Namespace")})
_SKIPPED = "skipping unknown hook"
"""What helm says when it leaves an object out of a render, without naming it."""


@dataclass(frozen=True, slots=True)
class Foreseen:
    """All changes of a deploy, and the notes on its hooks. ``idle`` are the addresses of those that do not run."""

    changes: tuple[Change, ...] = ()
    notes: tuple[str, ...] = ()
    idle: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Hooks:
    """The hooks among ``items``, of a deploy that starts from ``start``; ``last`` is the last revision."""

    items: Sequence[Item] = field(default=(), repr=False)
    last: Release | None = None
    start: Release | None = None
    helm_3: bool = False

    def wanted(self, session: Session) -> Iterator[Named]:
        """Yield what has to be known of the cluster; nothing where no hook runs."""
        yield from (Named.of(hook.object) for hook in self._running)
        if self._running and self.last is not None:
            yield recovery.record(session.target, self.last.revision)  # it tells by the cluster's clock when helm ended

    def foresee(self, session: Session, live: Live, changes: Iterable[Change]) -> Foreseen | Reason:
        """Return the ``changes`` of a deploy with those that its hooks make, or why it must not start."""
        denied = (live.denied.get(Named.of(hook.object)) for hook in self._running)
        if reason := next(filter(None, denied), None):
            return reason
        if foreign := hook_owners.foreign_objects(session, self._running, live, self.last):
            return hook_owners._not_ours(session.target, foreign)
        runs = list(self._runs(live))
        if reason := _in_the_way(runs):
            return reason
        row = {change.address: change for change in changes}
        row |= {change.address: change for run in runs if (change := run.change(row.get(run.hook.address)))}
        idle = tuple(run.hook.address for run in runs if run.is_idle)
        return Foreseen(sort_changes([*row.values()]), tuple(_notes(runs)), idle)

    @property
    def _event(self) -> Event:
        return "install" if self.start is None else "upgrade"

    @property
    def _running(self) -> list[Item]:
        return [item for item in self.items if item.hook and item.made_by(self._event)]

    def _runs(self, live: Live) -> Iterator[Run]:
        """Yield the run of each hook; an older recording knows nothing of them."""
        stored, rendered = (
            {item.key for item in side} for side in (self.start.items if self.start else (), self.items)
        )
        earlier = hook_owners._hooks_run_by(self.last) if self.last else set()
        for hook in self._running:
            named, plain = Named.of(hook.object), (hook.address, False)
            if live.knows(named) or ANY in named.name:
                there = live.get(named)
                yield Run(
                    hook,
                    self._event,
                    there,
                    again=hook.address in earlier,
                    was_plain=plain in stored,
                    is_plain=plain in rendered,
                    server_side=not self.helm_3
                    and (self.start is None or there is None or hook_owners.was_applied(there)),
                )


def skipped(stderr: str) -> Iterator[str]:
    """Say that helm left something out of a render, if it said so."""
    if _SKIPPED in stderr:
        yield (
            f"helm leaves out of the chart what has an unknown event in {HOOK}, and never makes or runs it: the job "
            "log has the event"
        )


def _in_the_way(runs: Sequence[Run]) -> Reason | None:
    """Return why helm is sure to fail on a hook that does not delete the object of its name first."""
    stuck = [(run.left_over, why) for run in runs if run.left_over and (why := run.obstacle())]
    if stuck:
        return _left_over([there for there, why in stuck if why == stuck[0][1]], stuck[0][1])
    twice = [run.hook.address for run in runs if run.meets_itself and not run.server_side]
    if not twice:
        return None
    return Reason(
        "preparation-failed",
        f"helm would make a hook twice in one deploy, and fail on it as existing already: {listed(twice)}",
        f"Add {BEFORE} to its annotation {HOOK_DELETE}, or let it run only before or only after.",
        names={"objects": ", ".join(twice)},
    )


def _left_over(objects: Sequence[LiveObject], why: str) -> Reason:
    addresses = [there.address for there in objects]
    step = "Let only the install run the hook: the object then stays as it is."
    if not any((it.group, it.kind) in _HOLD_DATA or it.kind == "CustomResourceDefinition" for it in objects):
        step = (
            f"If it may be made anew, add {BEFORE} to the hook's annotation {HOOK_DELETE}, or for this once "
            f"{by_hand('delete', objects)}. Else let only the install run the hook."
        )
    return Reason(
        "preparation-failed",
        f"the object of a hook is left from an earlier deploy, and {why}: {listed(addresses)}",
        step,
        names={"objects": ", ".join(addresses)},
    )


def _notes(runs: Sequence[Run]) -> Iterator[str]:
    for sentence, holds in _NOTES:
        if names := [f"{run.hook.object.kind} {run.hook.object.name}" for run in runs if holds(run)]:
            yield sentence.format(", ".join(names))


def _loses_data(run: Run) -> bool:
    return run.hook.group_kind in _HOLD_DATA and (run.hook.deleted(BEFORE) or run.hook.deleted(SUCCEEDED))


_NOTES: tuple[tuple[str, Callable[[Run], object]], ...] = (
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
    ("replaced unless its ttlSecondsAfterFinished has removed it: {}", lambda run: run.may_be_there),
    (
        (
            "does NOT run again: {}. Helm finds it there from an earlier deploy; to have it run, add "
            f"{BEFORE} to its annotation {HOOK_DELETE}"
        ),
        lambda run: run.is_idle,
    ),
    (
        f"without {BEFORE} in its annotation {HOOK_DELETE}, no later deploy can run it while it is there: {{}}",
        lambda run: run.is_work and not run.is_idle and run.is_never_cleared and run.hook.made_by("upgrade"),
    ),
    (
        f"helm passes over an unknown word in {HOOK_DELETE} (it knows {BEFORE}, {SUCCEEDED} and {FAILED}): {{}}",
        lambda run: run.hook.policies - {BEFORE, SUCCEEDED, FAILED},
    ),
)
