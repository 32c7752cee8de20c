"""Destroys a release: uninstalls it, waits until its objects are gone, and removes its history.

A plain ``helm uninstall`` removes the history at once, even with ``--wait`` if that times out. The
next preview could then not show an object that a finalizer still blocks.
"""

from collections.abc import Sequence
from dataclasses import replace
from itertools import count

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed, amend_failure, failure_notes
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.deploy.result import NOTHING_DEPLOYED
from sluiceway.adapters.helm.deploy.time_limit import choose_step_timeout
from sluiceway.adapters.helm.destroy.plan import DestroyPlan, plan_destroy
from sluiceway.adapters.helm.destroy.row import list_changes, list_effects, list_seal_inputs
from sluiceway.adapters.helm.live.status import StatusRead
from sluiceway.adapters.helm.release import UNINSTALLED, UNINSTALLING, read_history, release_address
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef
from sluiceway.adapters.kubernetes.waiting.deadline import Deadline
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Deployed, Failure
from sluiceway.model.text import join_names
from sluiceway.processes import Outcome

_NEXT_PREVIEW = "the release is not removed yet, and the next preview shows what is left"


def destroy(workplace: Workplace, plan: DestroyPlan) -> Deployed:
    client = HelmClient.for_stack(workplace)
    deadline = Deadline.for_deploy(workplace, default=client.target.timeout)
    with failure_notes(NOTHING_DEPLOYED):
        _check_plan_is_current(client, plan)

    if plan.release and plan.release.state != UNINSTALLED:
        timeout = choose_step_timeout(client.target.timeout, workplace.minutes, None)
        outcome = client.run(timeout.add_to(client.commands.uninstall()))
        if not succeeded(outcome):
            raise StepFailed(_describe_failed_uninstall(client, plan, outcome))

    with failure_notes(_NEXT_PREVIEW):
        remaining = _wait_until_gone(client, plan, deadline)
    done = (*_list_hook_effects(plan), *_list_deleted(plan, remaining))

    with amend_failure(lambda failure: replace(failure, done=done, notes=(_NEXT_PREVIEW,))):
        if remaining and (client.target.wait or _find_skipped(plan, remaining)):
            raise StepFailed(_explain_remaining(plan, remaining))
        if remaining:
            objects = join_names(list(map(_describe_object, remaining)))
            return Deployed(done, (f"still being deleted: {objects}", _NEXT_PREVIEW))
        _remove_history(client)
    return Deployed((*done, f"deleted {release_address(client.target)}"))


def _check_plan_is_current(client: HelmClient, plan: DestroyPlan) -> None:
    def summarise(version: DestroyPlan) -> object:
        state = version.release.state if version.release else None
        # A Job that expires in the meantime makes no difference.
        version = replace(version, deleted=[*version.deleted, *version.expired])
        row = list_changes(client.target, version), list_effects(version)
        return state, row, list_seal_inputs(client.target, version)

    if summarise(plan_destroy(client)) != summarise(plan):
        reason = Reason(
            "preparation-failed",
            "the release or its objects have changed since the preview",
            "Preview again.",
        )
        raise StepFailed(Failure(reason, moved=True))


def _describe_failed_uninstall(client: HelmClient, plan: DestroyPlan, outcome: Outcome) -> Failure:
    reason = client.explain_failure(outcome, "helm uninstall")
    # The cluster can't be read if the time is up, or if the job is ending.
    try:
        remaining = _read_remaining(client, plan.lost)
        state = read_history(client).state
    except StepFailed:
        return Failure(reason, (f"it is unknown how far helm got: {_NEXT_PREVIEW}",))

    notes = [
        f"the release {client.target.release} is {state} now: the next preview shows what is left"
    ]
    if state == UNINSTALLING:
        notes.append(
            "the next deploy starts the uninstall again, with its hooks. To change a hook or to "
            "keep the release, remove `destroy`, and follow the advice of the preview"
        )
    return Failure(reason, tuple(notes), _list_deleted(plan, remaining))


def _wait_until_gone(client: HelmClient, plan: DestroyPlan, deadline: Deadline) -> list[LiveObject]:
    """Return the objects that still exist when the wait ends."""
    remaining = plan.lost
    for poll_number in count(1):
        try:
            remaining = _read_remaining(client, remaining, poll_number)
        except StepFailed as error:
            # A read can fail while a kind is being removed, or because the time is up.
            if error.reason.detail != "denied" and deadline.pause():
                continue
            if poll_number == 1 or error.reason.detail == "denied":
                raise
            break

        if not remaining or not client.target.wait or _find_skipped(plan, remaining):
            break
        client.workplace.tell([f"{_describe_object(obj)}: being deleted" for obj in remaining])
        if not deadline.pause():
            break
    return remaining


def _remove_history(client: HelmClient) -> None:
    # The same command would uninstall a release that someone has installed during the wait.
    history = read_history(client)
    if not history.states:
        return
    if history.state != UNINSTALLED:
        reason = Reason(
            "tool-error",
            f"the release {client.target.release} is {history.state} after it was uninstalled",
            "Check whether someone else deploys it, and preview again.",
        )
        raise StepFailed(reason)
    client.require_success(client.run(client.commands.remove_history()), "helm uninstall")


def _read_remaining(
    client: HelmClient, objects: Sequence[LiveObject], poll_number: int = 0
) -> list[LiveObject]:
    """Return those of ``objects`` that still exist. One that was created again doesn't count."""
    if not objects:
        return []
    read = StatusRead.start(client, "deleted", map(ObjectRef.of, objects), poll_number=poll_number)
    uids = {obj.uid for obj in objects}
    return [obj for obj in read.parse(read.running.wait()) if obj.uid in uids]


def _find_skipped(plan: DestroyPlan, remaining: Sequence[LiveObject]) -> list[LiveObject]:
    """Return the objects whose deletion helm has not even begun."""
    uids = {obj.uid for obj in plan.deleted}
    return [obj for obj in remaining if obj.uid in uids and not obj.deletion_time]


def _list_hook_effects(plan: DestroyPlan) -> list[str]:
    return [
        f"{'deleted' if change.op == 'delete' else 'applied'} {change.address}"
        for change in plan.hooks.changes
    ]


def _list_deleted(plan: DestroyPlan, remaining: Sequence[LiveObject]) -> tuple[str, ...]:
    uids = {obj.uid for obj in remaining}
    return tuple(f"deleted {obj.address}" for obj in plan.lost if obj.uid not in uids)


def _explain_remaining(plan: DestroyPlan, remaining: Sequence[LiveObject]) -> Reason:
    if skipped := _find_skipped(plan, remaining):
        addresses = [obj.address for obj in skipped]
        what = f"helm uninstalled the release, but did not delete {join_names(addresses)}"
        next_step = "Delete by hand what should not stay, and deploy again."
    else:
        addresses = [obj.address for obj in remaining]
        objects = join_names(list(map(_describe_object, remaining)))
        what = f"the wait ended while these objects were still being deleted: {objects}"
        next_step = (
            "An object stays until its controller removes the finalizer. Check that the controller "
            "runs, and deploy again."
        )
    return Reason("tool-error", what, next_step, names={"objects": ", ".join(addresses)})


def _describe_object(obj: LiveObject) -> str:
    if not obj.finalizers:
        return obj.address
    return f"{obj.address} (finalizer {', '.join(obj.finalizers)})"
