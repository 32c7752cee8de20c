"""The deploy: apply exactly the saved set, then delete what its prune file names."""

import re
from collections import Counter
from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.client_side.replacements import move_entries
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.json_output import applied_words
from sluiceway.adapters.kubectl.manifests.documents import ObjectRef
from sluiceway.adapters.kubectl.ownership.forced_apply import written_since
from sluiceway.adapters.kubectl.ownership.former_deployers import hand_over
from sluiceway.adapters.kubectl.plan import KubectlPlan
from sluiceway.adapters.kubectl.pruning.deletion import delete, recheck
from sluiceway.adapters.kubectl.refusals import explain_apply
from sluiceway.adapters.kubectl.stages.applies import stages_of
from sluiceway.adapters.kubernetes.errors.table import NAME
from sluiceway.adapters.kubernetes.wording import listed
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Deployed, Failure

_NOTHING_DEPLOYED = ("nothing was deployed",)
_LEFT = re.compile(
    r"^Warning: (?:failed to|server rejected) [^\n]{1,200} This is non-fatal and will be retried next time you apply\. "
    rf'Error: (?:(?P<kind>{NAME}) "(?P<object>{NAME})" is (?:invalid|forbidden))?',
    re.MULTILINE,
)
"""What kubectl says when it could not take out what a client-side apply left; it exits with 0 all the same."""


def deploy(place: Workplace, plan: KubectlPlan) -> Deployed | Failure:
    """Deploy ``plan``, unless its files or the cluster are no longer what the preview saw."""
    if not plan.is_unchanged():
        return Failure(_set_changed(place.stack.id, "the rendered set", "nothing was deployed"))
    saved = replace(plan.saved, kubectl=replace(plan.saved.kubectl, place=place))
    written = saved.write() if saved.kubectl.target.ignored else saved  # others may have written those fields since
    if isinstance(written, Failure):
        return replace(written, notes=_NOTHING_DEPLOYED)
    plan, kubectl = replace(plan, saved=written), written.kubectl.forcing() if plan.force else written.kubectl
    if plan.force and (moved := written_since(kubectl, plan.pairs, plan.shown)):
        return replace(moved, notes=_NOTHING_DEPLOYED)
    if plan.force and plan.replacing and (reason := move_entries(kubectl, plan.replacing, plan.shown)):
        return Failure(reason, notes=_NOTHING_DEPLOYED)
    result = _apply_and_prune(kubectl, plan)
    return (
        result
        if isinstance(result, Failure)
        else replace(result, notes=(*result.notes, *hand_over(kubectl, plan.pairs)))
    )


def _apply_and_prune(kubectl: Kubectl, plan: KubectlPlan) -> Deployed | Failure:
    said, stderr = Counter[str](), ""
    for stage in stages_of(kubectl, plan.split) if plan.split else [kubectl]:
        if isinstance(stage, Reason):
            return _half_applied(stage, plan, said)
        outcome = stage.run(stage.commands.apply())
        said.update(applied_words(outcome.stdout))
        stderr += outcome.stderr
        if not succeeded(outcome):
            return _half_applied(explain_apply(stage, outcome), plan, said)
    done, pruning = _done(plan, said), plan.saved.pruning
    if reason := _left_over(stderr) or _applied_after_all(plan, said):
        return _nothing_deleted(reason, done)
    if pruning is None or not pruning.deletes:
        return Deployed(done)
    there = recheck(kubectl, pruning)
    if isinstance(there, Reason):
        return _nothing_deleted(there, done)
    if not plan.is_unchanged():
        stack = kubectl.place.stack.id
        return _nothing_deleted(_set_changed(stack, "the prune file", "the set was applied, nothing was deleted"), done)
    return delete(kubectl, pruning, there, done)


def _asked(plan: KubectlPlan) -> Counter[str]:
    """Count the objects by how kubectl names them. It prints no namespace, so one name may stand for several."""
    return Counter(each.word for each in plan.saved.kubectl.objects)


def _done(plan: KubectlPlan, said: Counter[str]) -> tuple[str, ...]:
    """Return what surely was applied."""
    missed = _asked(plan) - said
    return tuple(f"applied {each.address}" for each in plan.pairs if each.manifest.word not in missed)


def _applied_after_all(plan: KubectlPlan, said: Counter[str]) -> Reason | None:
    """Return why nothing may be deleted: kubectl named an object that should go more often than the manifests do."""
    extra = said - _asked(plan)
    found = ", ".join(live.address for live in plan.saved.deletes if ObjectRef.of(live).word in extra)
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
    objects = [f"{match['kind']} {match['object']}" if match["kind"] else "an object" for match in found]
    if not objects:
        return None
    names = listed(objects)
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
        return Failure(reason, notes=("nothing was applied, as far as kubectl said, and nothing was deleted",))
    named = [each for each in plan.pairs if said[each.manifest.word]]
    rest = [each.address for each in plan.pairs if not said[each.manifest.word]]
    if inventory and not said[inventory.word]:
        rest.append(f"the stack's inventory {inventory.name}")
    # The inventory is on no row, so it is not counted.
    applied = (Counter(each.manifest.word for each in plan.pairs) & said).total()
    half = f"this is half a deploy: {applied} of {len(plan.pairs)} objects were applied, and nothing was deleted"
    notes = [f"{half}; not applied: {', '.join(rest) or 'none'}. The next deploy applies the whole set again"]
    if unsure := ", ".join(each.address for each in named if each.manifest.word in missed):
        notes.append(f"only some of {unsure} were applied; which can't be told, for kubectl names no namespace")
    if (
        inventory
        and inventory.word in missed
        and (created := ", ".join(each.address for each in named if not each.live))
    ):
        notes.append(
            f"the inventory was not written, so it does not list {created} yet: "
            "the next deploy of the same manifests lists what was created here"
        )
    return Failure(reason, notes=tuple(notes), done=_done(plan, said))


def _nothing_deleted(reason: Reason, done: tuple[str, ...]) -> Failure:
    return Failure(reason, notes=("the set was applied, and nothing was deleted",), done=done)
