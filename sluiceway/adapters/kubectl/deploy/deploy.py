"""The deploy: apply exactly the saved set, wait if asked to, then delete what its prune file names."""

import re
from collections import Counter
from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.client_side.replacements import move_entries
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.json_output import applied_words
from sluiceway.adapters.kubectl.commands import PRUNE, waits
from sluiceway.adapters.kubectl.deploy.read_back import read_back
from sluiceway.adapters.kubectl.deploy.waiting import (
    gave_up_on_webhook,
    wait_for,
    webhook_words,
    why_not_served,
)
from sluiceway.adapters.kubectl.errors import each_error, failed, is_webhook_down
from sluiceway.adapters.kubectl.ownership.forced_apply import written_since
from sluiceway.adapters.kubectl.ownership.former_deployers import hand_over
from sluiceway.adapters.kubectl.plan import KubectlPlan
from sluiceway.adapters.kubectl.pruning.candidates import delete_file
from sluiceway.adapters.kubectl.pruning.deletion import delete, recheck
from sluiceway.adapters.kubectl.pruning.in_use import WAY_OUT, still_read
from sluiceway.adapters.kubectl.pruning.planning import Pruning
from sluiceway.adapters.kubectl.refusals import explain_apply
from sluiceway.adapters.kubectl.stages.checks import stages_of
from sluiceway.adapters.kubernetes.errors.table import NAME
from sluiceway.adapters.kubernetes.objects import ObjectRef
from sluiceway.adapters.kubernetes.waiting.deadline import Deadline
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Deployed, Failure
from sluiceway.model.text import join_names
from sluiceway.processes import Outcome

_NOTHING_DEPLOYED = ("nothing was deployed",)
_LEFT = re.compile(
    r"^Warning: (?:failed to|server rejected) [^\n]{1,200} This is non-fatal and will be retried next time you apply\. "
    rf'Error: (?:(?P<kind>{NAME}) "(?P<object>{NAME})" is (?:invalid|forbidden))?',
    re.MULTILINE,
)
"""What kubectl says when it could not take out what a client-side apply left; it exits with 0 all the same."""
_WEBHOOK_DOWN = ("failed calling webhook", "conversion webhook for")
_MOST_NAMED = 20


def deploy(place: Workplace, plan: KubectlPlan) -> Deployed | Failure:
    """Deploy ``plan``, unless its files or the cluster are no longer what the preview saw."""
    deadline = Deadline(place.minutes) if waits(place) else None
    if not plan.is_unchanged():
        return Failure(_set_changed(place.stack.id, "the rendered set", "nothing was deployed"))
    saved = replace(plan.saved, kubectl=replace(plan.saved.kubectl, place=place))
    # others may have written those fields since
    written = saved.write() if saved.kubectl.target.ignored else saved
    if isinstance(written, Failure):
        return replace(written, notes=_NOTHING_DEPLOYED)
    plan, kubectl = (
        replace(plan, saved=written),
        written.kubectl.forcing() if plan.force else written.kubectl,
    )
    if plan.force and (moved := written_since(kubectl, plan.pairs, plan.shown)):
        return replace(moved, notes=_NOTHING_DEPLOYED)
    if (
        plan.force
        and plan.replacing
        and (reason := move_entries(kubectl, plan.replacing, plan.shown))
    ):
        return Failure(reason, notes=_NOTHING_DEPLOYED)
    result = _apply_and_prune(kubectl, plan, deadline)
    return (
        result
        if isinstance(result, Failure)
        else replace(result, notes=(*result.notes, *hand_over(kubectl, plan.pairs)))
    )


def _apply_and_prune(
    kubectl: Kubectl, plan: KubectlPlan, deadline: Deadline | None
) -> Deployed | Failure:
    said, stderr = Counter[str](), ""
    early = len(plan.split.stages) - 1 if plan.split else 0
    for number, stage in enumerate(stages_of(kubectl, plan.split) if plan.split else [kubectl]):
        if isinstance(stage, Reason):
            return _half_applied(stage, plan, said)
        taken, warnings, refusal = _apply(stage, plan, deadline)
        said.update(taken)
        stderr += warnings
        # its definitions, without which the next can't be checked
        if deadline and not refusal and number < early:
            refusal = why_not_served(stage, plan, deadline)
        if refusal:
            waited_in_vain = refusal.detail in ("not-ready", "workload-failed")
            return _half_applied(
                _with_unpruned(refusal, plan) if waited_in_vain else refusal, plan, said
            )
    done, pruning = _done(plan, said), plan.saved.pruning
    if reason := _left_over(stderr) or _applied_after_all(plan, said):
        return _nothing_deleted(reason, done)
    try:
        waited = wait_for(kubectl, plan, deadline) if deadline else Deployed()
    except StepFailed as error:
        return _nothing_deleted(_with_unpruned(error.reason, plan), done)
    checked = read_back(kubectl, plan, done)
    if isinstance(checked, Failure):
        return checked
    result = _prune(kubectl, plan, pruning, done) if pruning and pruning.deletes else Deployed(done)
    return replace(result, notes=(*waited.notes, *checked.notes, *result.notes))


def _apply(
    kubectl: Kubectl, plan: KubectlPlan, deadline: Deadline | None
) -> tuple[Counter[str], str, Reason | None]:
    """Apply, and return what kubectl took, its stderr, and why it refused the rest.

    With ``deadline``, what only a webhook that is down refuses is applied again: its pods may be part of the set.
    """
    outcome = kubectl.run(kubectl.commands.apply())
    taken, stderr = Counter(applied_words(outcome.stdout)), outcome.stderr
    if deadline:
        deadline.reset_backoff()
    while not succeeded(outcome):
        reason = explain_apply(kubectl, outcome)
        if deadline is None or not _only_webhooks_are_down(outcome):
            return taken, stderr, reason
        kubectl.place.tell([webhook_words(reason)])
        if not deadline.pause():
            return taken, stderr, gave_up_on_webhook(reason, deadline)
        # Not the whole set: the inventory states the version that it was read with, so it can be applied only once.
        missed = Counter(each.kubectl_name for each in kubectl.objects) - taken
        pairs = [each for each in plan.pairs if each.manifest.kubectl_name in missed]
        if plan.force and (moved := written_since(kubectl, pairs, plan.shown)):
            return taken, stderr, moved.reason
        kubectl = kubectl.only(each for each in kubectl.objects if each.kubectl_name in missed)
        outcome = kubectl.run(replace(kubectl.commands.apply(), chatter=_WEBHOOK_DOWN))
        taken, stderr = taken | Counter(applied_words(outcome.stdout)), stderr + outcome.stderr
        if outcome.ended in ("timed-out", "interrupted"):
            return taken, stderr, gave_up_on_webhook(reason, deadline)
    return taken, stderr, None


def _only_webhooks_are_down(outcome: Outcome) -> bool:
    return all(is_webhook_down(failed(error, "kubectl apply")) for error in each_error(outcome))


def _with_unpruned(reason: Reason, plan: KubectlPlan) -> Reason:
    """Add to the reason of a failed wait what it keeps from being deleted, and the way out."""
    addresses = [live.address for live in plan.saved.deletes]
    if not addresses:
        return reason
    return replace(
        reason,
        next_step=f"{reason.next_step} Not pruned: {join_names(addresses, _MOST_NAMED)}. {WAY_OUT}.",
        names={**reason.names, "notPruned": ", ".join(addresses)},
    )


def _prune(
    kubectl: Kubectl, plan: KubectlPlan, pruning: Pruning, done: tuple[str, ...]
) -> Deployed | Failure:
    # The row of a stack that waits counts on old pods being gone by now.
    generated = [
        each for each in pruning.generated if kubectl.target.wait and each in pruning.deletes
    ]
    there_before = (each.live for each in plan.pairs if each.live)
    kept = still_read(
        kubectl, generated, plan.saved.deletes, there_before, waited=waits(kubectl.place)
    )
    if isinstance(kept, Reason):
        return _nothing_deleted(kept, done)
    pruning = replace(
        pruning, deletes=tuple(each for each in pruning.deletes if each.live.address not in kept)
    )
    if not pruning.deletes:
        return Deployed(done, tuple(kept.values()))
    there = recheck(kubectl, pruning)
    if isinstance(there, Reason):
        return _nothing_deleted(there, done)
    if not plan.is_unchanged():
        stack = kubectl.place.stack.id
        return _nothing_deleted(
            _set_changed(stack, "the prune file", "the set was applied, nothing was deleted"), done
        )
    if kept:
        kubectl.commands.write(PRUNE, delete_file(each.live for each in pruning.deletes))
    result = delete(kubectl, pruning, there, done)
    return replace(result, notes=(*kept.values(), *result.notes))


def _asked(plan: KubectlPlan) -> Counter[str]:
    """Count the objects by how kubectl names them. It prints no namespace, so one name may stand for several."""
    return Counter(each.kubectl_name for each in plan.saved.kubectl.objects)


def _done(plan: KubectlPlan, said: Counter[str]) -> tuple[str, ...]:
    """Return what surely was applied."""
    missed = _asked(plan) - said
    return tuple(
        f"applied {each.address}" for each in plan.pairs if each.manifest.kubectl_name not in missed
    )


def _applied_after_all(plan: KubectlPlan, said: Counter[str]) -> Reason | None:
    """Return why nothing may be deleted: kubectl named an object that should go more often than the manifests do."""
    extra = said - _asked(plan)
    found = ", ".join(
        live.address for live in plan.saved.deletes if ObjectRef.of(live).kubectl_name in extra
    )
    if not found:
        return None
    return Reason(
        "tool-error",
        f"kubectl has just applied {found}, which should go: the manifests hold what the preview did not see there",
        "Please report it, and show how that manifest is written.",
        names={"objects": found},
    )


def _left_over(stderr: str) -> Reason | None:
    """Return why a deploy failed that kubectl only warns of."""
    found = _LEFT.finditer(stderr)
    objects = [
        f"{match['kind']} {match['object']}" if match["kind"] else "an object" for match in found
    ]
    if not objects:
        return None
    names = join_names(objects)
    return Reason(
        "tool-error",
        f"The cluster refuses to take out what the manifests no longer state of {names}, applied client-side before",
        "Why stands in the job log. Preview again: it says what can't be changed.",
        exit_code=0,
        names={"objects": names},
    )


def _set_changed(stack: str, what: str, so: str) -> Reason:
    return Reason(
        "preparation-failed",
        f"{stack}: {what} is not the one that was previewed any more; {so}",
        "Preview again.",
        detail="set-changed",
        names={"stack": stack},
    )


def _half_applied(reason: Reason, plan: KubectlPlan, said: Counter[str]) -> Failure:
    asked, inventory = _asked(plan), plan.saved.kubectl.inventory
    missed = asked - said
    if not asked & said:
        return Failure(
            reason, notes=("nothing was applied, as far as kubectl said, and nothing was deleted",)
        )
    named = [each for each in plan.pairs if said[each.manifest.kubectl_name]]
    rest = [each.address for each in plan.pairs if not said[each.manifest.kubectl_name]]
    if inventory and not said[inventory.kubectl_name]:
        rest.append(f"the stack's inventory {inventory.name}")
    # The inventory is on no row, so it is not counted.
    applied = (Counter(each.manifest.kubectl_name for each in plan.pairs) & said).total()
    half = f"this is half a deploy: {applied} of {len(plan.pairs)} objects were applied, and nothing was deleted"
    notes = [
        f"{half}; not applied: {', '.join(rest) or 'none'}. The next deploy applies the whole set again"
    ]
    if unsure := ", ".join(each.address for each in named if each.manifest.kubectl_name in missed):
        notes.append(
            f"only some of {unsure} were applied; which can't be told, for kubectl names no namespace"
        )
    if (
        inventory
        and inventory.kubectl_name in missed
        and (created := ", ".join(each.address for each in named if not each.live))
    ):
        notes.append(
            f"the inventory was not written, so it does not list {created} yet: "
            "the next deploy of the same manifests lists what was created here"
        )
    return Failure(reason, notes=tuple(notes), done=_done(plan, said))


def _nothing_deleted(reason: Reason, done: tuple[str, ...]) -> Failure:
    return Failure(reason, notes=("the set was applied, and nothing was deleted",), done=done)
