"""Predicts what the hooks of a deploy do to the cluster, following helm's ``action/hooks.go``.

A hook runs on every deploy, so it is on the row even if the chart doesn't change it. By default
helm first deletes any object with the hook's name. The hook's delete policy can prevent that. A
client-side deploy then fails on the existing object, and a server-side one updates it but runs
nothing.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.hooks import ownership
from sluiceway.adapters.helm.live.apply import ObjectApply
from sluiceway.adapters.helm.live.field_changes import as_takeover, fields_to_change
from sluiceway.adapters.helm.live.lookup import ClusterState, revision_ref
from sluiceway.adapters.helm.manifests import (
    BEFORE_HOOK_CREATION,
    DELETE_POLICY_ANNOTATION,
    HOOK_ANNOTATION,
    HOOK_FAILED,
    HOOK_SUCCEEDED,
    ChartManifest,
    Event,
    index_plain_objects,
)
from sluiceway.adapters.helm.release import Release
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.kubernetes import object_changes
from sluiceway.adapters.kubernetes.effects import list_object_effects
from sluiceway.adapters.kubernetes.helm_ownership import kubectl_commands
from sluiceway.adapters.kubernetes.ignore_differences.rules import NO_IGNORE_RULES
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef, as_list, as_mapping
from sluiceway.model.changes import Change, sort_changes
from sluiceway.model.effects import Effect
from sluiceway.model.notes import REPEATS_EFFECT, Note
from sluiceway.model.reasons import Reason
from sluiceway.model.text import join_names

_KINDS_WITH_DATA = {("", "PersistentVolumeClaim"), ("", "PersistentVolume"), ("", "Namespace")}
_KNOWN_POLICIES = {BEFORE_HOOK_CREATION, HOOK_SUCCEEDED, HOOK_FAILED}


@dataclass(frozen=True, slots=True)
class HookEffects:
    """All changes of a deploy including those of its hooks, and the notes on the hooks."""

    changes: tuple[Change, ...] = ()
    effects: tuple[Effect, ...] = ()
    notes: tuple[str, ...] = ()
    skipped: tuple[str, ...] = ()
    """The addresses of the hooks that don't run, because an earlier deploy left their object."""


@dataclass(frozen=True, slots=True)
class Hooks:
    """The hooks of one deploy. The fields are those of ``ReleaseReadings``."""

    rendered: Sequence[ChartManifest] = field(default=(), repr=False)
    last: Release | None = None
    base: Release | None = None
    is_helm_3: bool = False
    is_uninstall: bool = False
    """Whether this is the uninstall of ``last``, whose manifests are then in ``rendered``."""

    def list_needed_objects(self, target: HelmTarget) -> list[ObjectRef]:
        """List the live objects that ``predict`` needs."""
        refs = [hook.ref for hook in self._active_hooks]
        if refs and self.last is not None:
            # The revision's Secret shows, by the cluster's clock, when the last deploy ended.
            refs.append(revision_ref(target, self.last.revision))
        return refs

    def predict(
        self, client: HelmClient, live: ClusterState, changes: Iterable[Change]
    ) -> HookEffects:
        """Add the effects of the hooks to ``changes``. Raise ``StepFailed`` if one must not run."""
        hooks = self._active_hooks
        live.require_readable(hook.ref for hook in hooks)
        ownership.check_hook_objects(client, hooks, live, self.last)
        with_sides = client.workplace.wants_values
        runs = [replace(run, with_sides=with_sides) for run in self._plan_runs(live)]
        _check_leftovers(runs)
        _check_double_creation(runs)

        code_changes = {change.address: change for change in changes}
        all_changes = dict(code_changes)
        effects: list[Effect] = []
        for run in runs:
            if change := run.to_change(code_changes.get(run.hook.address)):
                all_changes[change.address] = change
                effects += list_object_effects(change.address, change.op, run.deleted, None)

        skipped = tuple(run.hook.address for run in runs if run.is_skipped)
        return HookEffects(
            changes=sort_changes(list(all_changes.values())),
            effects=(*effects, *self._list_runs(skipped)),
            notes=tuple(_hook_notes(runs)),
            skipped=skipped,
        )

    def _list_runs(self, skipped: Sequence[str]) -> Iterator[Effect]:
        """Yield an effect for each run. A Job with a time to live may be gone by the deploy."""
        for hook in self._active_hooks:
            if hook.address not in skipped or hook.object.deletes_itself:
                for event in hook.events & {f"pre-{self._event}", f"post-{self._event}"}:
                    yield Effect("run", hook.address, hook.object.kind, event=event)

    @property
    def _event(self) -> Event:
        if self.is_uninstall:
            return "delete"
        return "install" if self.base is None else "upgrade"

    @property
    def _active_hooks(self) -> list[ChartManifest]:
        return [hook for hook in self.rendered if hook.is_hook and hook.is_applied_on(self._event)]

    def _plan_runs(self, live: ClusterState) -> Iterator["HookRun"]:
        stored_objects = index_plain_objects(self.base.manifests if self.base else ())
        rendered_objects = {} if self.is_uninstall else index_plain_objects(self.rendered)
        earlier_hooks = set()
        if self.last and not self.is_uninstall:
            earlier_hooks = ownership.list_hooks_run_by(self.last)

        live_objects = filter(None, (live.get(stored.ref) for stored in stored_objects.values()))
        plain_object = next(filter(ownership.was_written_by_helm, live_objects), None)

        for hook in self._active_hooks:
            # An old recording has not looked up the hooks.
            if not live.knows(hook.ref) and not hook.has_random_name:
                continue
            existing = live.get(hook.ref)
            yield HookRun(
                hook=hook,
                event=self._event,
                existing=existing,
                has_run_before=hook.address in earlier_hooks,
                was_plain=hook.address in stored_objects,
                is_also_plain=hook.address in rendered_objects,
                is_server_side=self._is_server_side(existing, plain_object),
            )

    def _is_server_side(self, existing: LiveObject | None, plain_object: LiveObject | None) -> bool:
        """Check whether helm applies a hook server-side. It uses one method for a whole release.

        The method shows in the managed fields of an object that helm wrote. If a user handed the
        hook's object over to the release, a plain object is checked instead.
        """
        if self.is_helm_3:
            return False
        if self.base is None:
            return True
        if existing and ownership.was_written_by_helm(existing):
            return ownership.was_applied_by_helm(existing)
        if plain_object:
            return ownership.was_applied_by_helm(plain_object)
        return existing is None


@dataclass(frozen=True, slots=True)
class HookRun:
    """One hook in one deploy."""

    hook: ChartManifest
    event: Event
    existing: LiveObject | None
    """The live object with the hook's name."""
    has_run_before: bool
    was_plain: bool
    """The stored release has a plain object with the hook's name."""
    is_also_plain: bool
    """The chart has a plain object with the hook's name."""
    is_server_side: bool
    with_sides: bool = False

    @property
    def is_task(self) -> bool:
        return self.hook.is_task

    @property
    def leftover(self) -> LiveObject | None:
        """The object that still exists when helm creates the hook."""
        was_dropped = self.was_plain and not self.is_also_plain and not self._runs_in("pre")
        if was_dropped or self.hook.is_deleted_by(BEFORE_HOOK_CREATION):
            return None
        return self.existing

    @property
    def deleted(self) -> LiveObject | None:
        """The existing object, if helm deletes it before or after the hook runs."""
        stays = self.leftover is not None and not self.hook.is_deleted_by(HOOK_SUCCEEDED)
        return None if stays else self.existing

    @property
    def is_skipped(self) -> bool:
        """Whether helm mistakes the finished task of an earlier deploy for this one's."""
        return self.is_task and self.leftover is not None

    @property
    def runs_task(self) -> bool:
        return self.is_task and not self.is_skipped

    @property
    def is_upgrade_hook(self) -> bool:
        return self.hook.is_applied_on("upgrade")

    @property
    def may_have_expired(self) -> bool:
        """Whether the Job's TTL may have deleted it. The row must be the same either way."""
        job = self.hook.object
        if not job.deletes_itself or job.spec["ttlSecondsAfterFinished"] == 0:
            return False
        is_replaced = self.hook.is_deleted_by(BEFORE_HOOK_CREATION)
        return self.has_run_before and is_replaced and self._exists_afterwards

    @property
    def is_never_deleted(self) -> bool:
        """Whether the object of a successful run still exists at the next run."""
        return not any(map(self.hook.is_deleted_by, (BEFORE_HOOK_CREATION, HOOK_SUCCEEDED)))

    @property
    def is_created_twice(self) -> bool:
        return self.is_never_deleted and self._runs_in("pre") and self._runs_in("post")

    @property
    def loses_data(self) -> bool:
        return self.hook.group_kind in _KINDS_WITH_DATA and not self.is_never_deleted

    def find_blocker(self) -> str | None:
        """Return why helm is certain to fail on the leftover object, or None."""
        leftover = self.leftover
        if leftover is None:
            return None
        if not self.is_server_side:
            return "helm fails because it already exists"
        if self.is_task and _has_failed(leftover):
            return "it has failed, which helm treats as a failure of this deploy"

        apply = self._apply_to(leftover)
        if self.is_task:
            changed_parents = {changed.path[:2] for changed in apply.differing_fields}
            if ("spec", "template") in changed_parents:
                return "the chart changes its pod template, which the cluster refuses"
        if apply.contested_fields:
            return "another field manager owns a field that the hook sets"
        return None

    def to_change(self, code_change: Change | None) -> Change | None:
        """Return the row's change for the object, given how the chart changes the hook."""
        create = object_changes.create_change(self.hook.object)
        if self.existing is None and not self.may_have_expired:
            has_expired = self.hook.object.deletes_itself and self.has_run_before
            is_new_object = self._exists_afterwards and not self.is_also_plain and not has_expired
            return create if is_new_object else code_change

        if not self._exists_afterwards:
            return object_changes.delete_change(self.hook.object)
        if self.leftover is None or self.hook.is_deleted_by(HOOK_SUCCEEDED):
            return replace(code_change or create, op="replace", tracking=None)

        # Helm applies the hook over the leftover object.
        if code_change is not None and code_change.op == "update":
            return code_change
        apply = self._apply_to(self.leftover)
        if apply.differing_fields:
            return fields_to_change(apply, apply.differing_fields)
        return as_takeover(apply, create) if code_change else None

    @property
    def _exists_afterwards(self) -> bool:
        # Helm creates and deletes plain objects between the pre and the post hooks.
        if self.is_also_plain and not self._runs_in("post"):
            return True
        if self.was_plain:
            return self.hook.outlives_upgrade
        return not self.hook.is_deleted_by(HOOK_SUCCEEDED)

    def _runs_in(self, phase: str) -> bool:
        return f"{phase}-{self.event}" in self.hook.events

    def _apply_to(self, existing: LiveObject) -> ObjectApply:
        return ObjectApply(
            before=None,
            after=self.hook,
            live=existing,
            is_server_side=lambda: True,
            ignored=NO_IGNORE_RULES.paths_for(existing),
            with_sides=self.with_sides,
        )


def _has_failed(task: LiveObject) -> bool:
    conditions = map(as_mapping, as_list(task.status.get("conditions")))
    return task.status.get("phase") == "Failed" or any(
        condition.get("type") == "Failed" and condition.get("status") == "True"
        for condition in conditions
    )


def _check_leftovers(runs: Sequence[HookRun]) -> None:
    """Fail if helm would fail on an object that a hook left in an earlier deploy.

    The reason describes the first problem, and names every object that has it.
    """
    leftovers_by_blocker: dict[str, list[LiveObject]] = {}
    for run in runs:
        if run.leftover and (blocker := run.find_blocker()):
            leftovers_by_blocker.setdefault(blocker, []).append(run.leftover)
    if not leftovers_by_blocker:
        return

    blocker, leftovers = next(iter(leftovers_by_blocker.items()))
    if any(map(_must_not_be_deleted, leftovers)):
        next_step = "Run the hook only on install, so that the object stays as it is."
    else:
        next_step = (
            f"If the object may be recreated, add {BEFORE_HOOK_CREATION} to the hook's annotation "
            f"{DELETE_POLICY_ANNOTATION}, or for this deploy only, run "
            f"{kubectl_commands('delete', leftovers)}. Otherwise, run the hook only on install."
        )

    addresses = [leftover.address for leftover in leftovers]
    reason = Reason(
        "preparation-failed",
        f"the object of a hook is left from an earlier deploy, and {blocker}: "
        f"{join_names(addresses)}",
        next_step,
        names={"objects": ", ".join(addresses)},
    )
    raise StepFailed(reason)


def _must_not_be_deleted(obj: LiveObject) -> bool:
    return (obj.group, obj.kind) in _KINDS_WITH_DATA or obj.kind == "CustomResourceDefinition"


def _check_double_creation(runs: Sequence[HookRun]) -> None:
    addresses = [
        run.hook.address for run in runs if run.is_created_twice and not run.is_server_side
    ]
    if addresses:
        reason = Reason(
            "preparation-failed",
            "helm would create a hook twice in one deploy, and fail because it already exists: "
            f"{join_names(addresses)}",
            f"Add {BEFORE_HOOK_CREATION} to its annotation {DELETE_POLICY_ANNOTATION}, or make it "
            "only a pre hook or only a post hook.",
            names={"objects": ", ".join(addresses)},
        )
        raise StepFailed(reason)


def _hook_notes(runs: Sequence[HookRun]) -> Iterator[str]:
    def list_hooks(condition: Callable[[HookRun], object]) -> str:
        objects = [run.hook.object for run in runs if condition(run)]
        return ", ".join(f"{obj.kind} {obj.name}" for obj in objects)

    if hooks := list_hooks(lambda run: run.loses_data and run.existing):
        yield (
            f"DATA IS LOST: this deploy deletes {hooks} with everything in it, because it is a "
            f"hook. To keep it, remove this deploy's event from its annotation {HOOK_ANNOTATION}"
        )
    if hooks := list_hooks(lambda run: run.loses_data and not run.existing and run.is_upgrade_hook):
        yield (
            f"every later deploy will delete {hooks} with everything in it, because it is an "
            "upgrade hook"
        )
    if hooks := list_hooks(lambda run: run.runs_task):
        yield Note(f"also runs: {hooks}", REPEATS_EFFECT)
    if hooks := list_hooks(lambda run: run.may_have_expired):
        yield f"replaced unless its ttlSecondsAfterFinished has removed it: {hooks}"
    if hooks := list_hooks(lambda run: run.is_skipped):
        yield (
            f"does NOT run again: {hooks}. It still exists from an earlier deploy. To run it, add "
            f"{BEFORE_HOOK_CREATION} to its annotation {DELETE_POLICY_ANNOTATION}"
        )
    if hooks := list_hooks(
        lambda run: run.runs_task and run.is_never_deleted and run.is_upgrade_hook
    ):
        yield (
            f"without {BEFORE_HOOK_CREATION} in its annotation {DELETE_POLICY_ANNOTATION}, no "
            f"later deploy can run this hook while its object exists: {hooks}"
        )
    if hooks := list_hooks(lambda run: run.hook.delete_policies - _KNOWN_POLICIES):
        yield (
            f"helm ignores an unknown policy in {DELETE_POLICY_ANNOTATION} (it knows "
            f"{BEFORE_HOOK_CREATION}, {HOOK_SUCCEEDED} and {HOOK_FAILED}): {hooks}"
        )
