"""The deploy: apply exactly the saved set, then delete what its prune file names."""

import re
from collections import Counter
from dataclasses import dataclass, replace

from sluiceway.adapters.kubectl.client_side.replacements import move_entries
from sluiceway.adapters.kubectl.cluster.client import Session
from sluiceway.adapters.kubectl.cluster.json_output import applied_words, read_objects
from sluiceway.adapters.kubectl.errors import failed
from sluiceway.adapters.kubectl.kinds import look_again_for, read_alone
from sluiceway.adapters.kubectl.leaving import write_set
from sluiceway.adapters.kubectl.manifests.rendering import write_private
from sluiceway.adapters.kubectl.ownership.forced_apply import written_since
from sluiceway.adapters.kubectl.ownership.handover import hand_over
from sluiceway.adapters.kubectl.plan import Applied, KubectlPlan, word_of
from sluiceway.adapters.kubectl.pruning import rules
from sluiceway.adapters.kubectl.pruning.candidates import Inventory, read_inventories
from sluiceway.adapters.kubectl.pruning.deletion import Look, look_again, made_anew
from sluiceway.adapters.kubectl.pruning.inventory import Listed, objects_text
from sluiceway.adapters.kubectl.pruning.rules import Candidate, Surroundings
from sluiceway.adapters.kubectl.refusals import of_apply
from sluiceway.adapters.kubectl.stages.applies import stages
from sluiceway.adapters.kubernetes.errors.exits import succeeded
from sluiceway.adapters.kubernetes.errors.table import NAME
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.adapters.kubernetes.wording import listed
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Deployed, Failure

_LEFT = re.compile(
    r"^Warning: (?:failed to|server rejected) [^\n]{1,200} This is non-fatal and will be retried next time you apply\. "
    rf'Error: (?:(?P<kind>{NAME}) "(?P<object>{NAME})" is (?:invalid|forbidden))?',
    re.MULTILINE,
)
"""What kubectl says when it could not take out what a client-side apply left; it exits with 0 all the same."""


@dataclass(frozen=True, slots=True)
class _Check:
    """The candidates as they are right before the delete, or right after it."""

    live: tuple[tuple[Candidate, LiveObject], ...]

    @property
    def left(self) -> "_Check":
        """Those that are the very objects of the plan, and not others of their names that someone made since."""
        return _Check(tuple((candidate, live) for candidate, live in self.live if candidate.live.uid == live.uid))

    @property
    def anew(self) -> tuple[str, ...]:
        """The addresses of the others."""
        return tuple(live.address for candidate, live in self.live if candidate.live.uid != live.uid)


@dataclass(frozen=True, slots=True)
class _Said:
    """What kubectl said it applied.

    ``unsure`` are objects of one kind and name in several namespaces, of which kubectl, which prints no namespace,
    named only some. ``lines`` is how many objects it named in all.
    """

    sure: tuple[Applied, ...]
    unsure: tuple[Applied, ...]
    lines: int

    @property
    def done(self) -> tuple[str, ...]:
        """What is surely done; the inventory, which has no address here, is not told of."""
        return tuple(f"applied {applied.address}" for applied in self.sure if applied.address)


def deploy(session: Session, plan: KubectlPlan) -> Deployed | Failure:
    """Put out ``plan``: digests, apply, the reads before a delete, delete, the reads after it."""
    if not plan.unchanged():
        return Failure(_set_changed(session.place.stack.id, "the rendered set", "nothing was deployed"))
    if plan.content is not None:
        written = write_set(session, plan.content, plan.manifests)
        if isinstance(written, Failure):
            return replace(written, notes=("nothing was deployed",))
        plan = replace(plan, digest=written.digest)
    if plan.watched and (moved := written_since(session, plan.watched)):
        return moved
    if plan.watched and plan.replacing and (reason := move_entries(session, plan, plan.watched.shown)):
        return Failure(reason, notes=("nothing was deployed",))
    result = _put_out(session, plan)
    if isinstance(result, Failure):
        return result
    return replace(result, notes=(*result.notes, *hand_over(session, plan.shared)))


def _put_out(session: Session, plan: KubectlPlan) -> Deployed | Failure:
    stdout, stderr = b"", ""
    for stage in stages(session, plan):
        if isinstance(stage, Reason):
            return _half_applied(stage, plan, _said(stdout, plan))
        outcome = session.place.runner.run(stage.apply)
        stdout, stderr = stdout + outcome.stdout, stderr + outcome.stderr
        if not succeeded(outcome):
            return _half_applied(of_apply(session, outcome, stage.manifests), plan, _said(stdout, plan))
    said = _said(stdout, plan)
    left = _left_over(stderr)
    if left is not None:
        return _nothing_deleted(left, said.done)
    applied = _applied_after_all(stdout, plan)
    if applied is not None:
        return _nothing_deleted(applied, said.done)
    return _prune(session, plan, said.done) if plan.deletes else Deployed(said.done)


def _applied_after_all(stdout: bytes, plan: KubectlPlan) -> Reason | None:
    """Return why nothing may be deleted: kubectl applied, as it says, what the preview missed in the manifests.

    It prints no namespace. So what it names more often than the manifests do may be the very object that goes.
    """
    said, stated = Counter(applied_words(stdout)), Counter(applied.word for applied in plan.applied)
    words = ((c.live.address, word_of(c.live.group, c.live.kind, c.live.name)) for c in plan.deletes)
    found = ", ".join(address for address, word in words if said[word] > stated[word])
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


def _said(stdout: bytes, plan: KubectlPlan) -> _Said:
    """Compare what kubectl says it applied with what it was asked to."""
    said = Counter(applied_words(stdout))
    asked = Counter(applied.word for applied in plan.applied)
    return _Said(
        sure=tuple(applied for applied in plan.applied if said[applied.word] >= asked[applied.word]),
        unsure=tuple(applied for applied in plan.applied if 0 < said[applied.word] < asked[applied.word]),
        lines=sum(min(said[word], count) for word, count in asked.items()),
    )


def _half_applied(reason: Reason, plan: KubectlPlan, said: _Said) -> Failure:
    if not said.lines:
        return Failure(reason, notes=("nothing was applied, as far as kubectl said, and nothing was deleted",))
    named = {*said.sure, *said.unsure}
    rest = [item.address or f"the stack's inventory {plan.inventory}" for item in plan.applied if item not in named]
    half = f"this is half a deploy: {said.lines} of {len(plan.applied)} objects were applied, and nothing was deleted"
    notes = [f"{half}; not applied: {', '.join(rest) or 'none'}. The next deploy applies the whole set again"]
    if said.unsure:
        names = ", ".join(item.address for item in said.unsure)
        notes.append(f"only some of {names} were applied; which can't be told, for kubectl names no namespace")
    unlisted = plan.inventory is not None and not any(item.address == "" for item in said.sure)
    created = [item.address for item in (*said.sure, *said.unsure) if item.created]
    if unlisted and created:
        notes.append(
            f"the inventory was not written, so it does not list {', '.join(created)} yet: "
            "the next deploy of the same manifests lists what was created here"
        )
    return Failure(reason, notes=tuple(notes), done=said.done)


def _prune(session: Session, plan: KubectlPlan, done: tuple[str, ...]) -> Deployed | Failure:
    checked = _still_ours(session, plan, done)
    if isinstance(checked, Failure):
        return checked
    waiting = {candidate.live.address: live.finalizers for candidate, live in checked.live if live.finalizers}
    if not plan.unchanged():
        stack = session.place.stack.id
        return _nothing_deleted(_set_changed(stack, "the prune file", "the set was applied, nothing was deleted"), done)
    if any(candidate.live.api_version != live.api_version for candidate, live in checked.live):
        # The set just applied took the version away at which the preview found it.
        served = (replace(candidate, live=live) for candidate, live in checked.live)
        write_private(plan.commands.prune, rules.delete_file(served))
    outcome = session.place.runner.run(plan.commands.delete(namespaced=plan.namespaced))
    after = _live_candidates(session, plan)
    if isinstance(after, Reason):
        reason = after if succeeded(outcome) else failed(outcome, "kubectl delete")
        return Failure(reason, notes=_unknown_end(plan, waiting), done=done)
    doomed = _doomed(plan, after)
    look = look_again(session, plan, doomed, lambda: _still_doomed(session, plan, doomed))
    if not succeeded(outcome):
        notes = (*_not_deleted(after.left, waiting), *_found(look))
        return Failure(failed(outcome, "kubectl delete"), notes=notes, done=(*done, *_gone(plan, after)))
    return _outcome(after, look, (*done, *_gone(plan, after)))


def _outcome(after: _Check, look: Look, done: tuple[str, ...]) -> Deployed | Failure:
    """Tell what the delete left: gone, waiting for its finalizers, or still there, which is a failed deploy."""
    notes = (
        *(made_anew(address) for address in after.anew),
        *(
            f"{candidate.live.address} is being deleted and waits for its finalizers ({', '.join(live.finalizers)})"
            for candidate, live in after.left.live
            if live.deletion_time
        ),
    )
    stuck = [candidate.live.address for candidate, live in after.left.live if not live.deletion_time]
    if stuck:
        return Failure(_stuck(stuck), notes=(*notes, *_found(look)), done=done)
    if look.reason:
        return Failure(look.reason, notes=(*notes, *look.notes), done=done)
    return Deployed(done, (*notes, *look.notes))


def _stuck(stuck: list[str]) -> Reason:
    return Reason(
        "tool-error",
        f"kubectl delete exited with code 0, and the cluster still holds {', '.join(stuck)}",
        "They stay listed; the next deploy tries again.",
        exit_code=0,
        names={"objects": ", ".join(stuck)},
    )


def _found(look: Look) -> tuple[str, ...]:
    """Return what the look found as notes, where something else is the reason."""
    return (*((look.reason.text,) if look.reason else ()), *look.notes)


def _gone(plan: KubectlPlan, after: _Check) -> tuple[str, ...]:
    left = {candidate.live.address for candidate, _ in after.left.live}
    return tuple(f"deleted {c.live.address}" for c in plan.deletes if c.live.address not in left)


def _doomed(plan: KubectlPlan, after: _Check) -> tuple[Candidate, ...]:
    """Return what is gone, or waits only for its finalizers, and that nobody made anew."""
    there = {candidate.live.address for candidate, live in after.live if not live.deletion_time}
    return tuple(candidate for candidate in plan.deletes if candidate.live.address not in there)


def _still_doomed(session: Session, plan: KubectlPlan, doomed: tuple[Candidate, ...]) -> tuple[Candidate, ...]:
    """Read again which of those are gone; all of them where nobody can look."""
    again = _live_candidates(session, plan)
    return doomed if isinstance(again, Reason) else _doomed(plan, again)


def _unknown_end(plan: KubectlPlan, waiting: dict[str, tuple[str, ...]]) -> tuple[str, ...]:
    """Say what is known when nobody could look after the delete: that it began, and not how far it came."""
    asked = ", ".join(candidate.live.address for candidate in plan.deletes)
    note = f"the set was applied; which of {asked} are gone can't be told. The next preview shows what is left"
    return (note, *_waits(waiting))


def _not_deleted(after: _Check, waiting: dict[str, tuple[str, ...]]) -> tuple[str, ...]:
    left = [candidate.live.address for candidate, _ in after.live]
    note = (
        f"the set was applied; not deleted, and still listed: {', '.join(left) or 'none'}. The next deploy tries again"
    )
    return (note, *_waits({address: names for address, names in waiting.items() if address in left}))


def _waits(waiting: dict[str, tuple[str, ...]]) -> tuple[str, ...]:
    return tuple(f"{address} waits for its finalizers ({', '.join(names)})" for address, names in waiting.items())


def _still_ours(session: Session, plan: KubectlPlan, done: tuple[str, ...]) -> _Check | Failure:
    """Read again the inventory and what goes; whatever is not as it was judged stops every delete.

    The inventories come last, all in one read: a deploy that comes in between has written its own.
    """
    check = _live_candidates(session, plan)
    if isinstance(check, Reason):
        return _nothing_deleted(check, done)
    inventories = read_inventories(session)
    if isinstance(inventories, Failure):
        return _nothing_deleted(inventories.reason, done)
    own, holders = inventories.own, inventories.others.found
    if (objects_text(own.listed), own.going) != (plan.objects, plan.going):
        return _nothing_deleted(_other_inventory(own), done)
    around = Surroundings(plan.manifests, session.target.manager, own.home, own.name, holders)
    for candidate, live in check.live:
        why = rules.changed_since(candidate, live, session.target.manager) or _kept_now(candidate, live, around)
        if why is not None:
            return _nothing_deleted(_judged_anew(live, why), done)
    return check


def _kept_now(candidate: Candidate, live: LiveObject, around: Surroundings) -> str | None:
    if rules.still_in_set(live, around):
        return "the set that was just applied holds it"
    if live.deletion_time:
        return None
    return rules.kept_because(Candidate(candidate.listed, live), around)


def _nothing_deleted(reason: Reason, done: tuple[str, ...]) -> Failure:
    return Failure(reason, notes=("the set was applied, and nothing was deleted",), done=done)


def _other_inventory(inventory: Inventory) -> Reason:
    address = inventory.live.address if inventory.live else f"ConfigMap/{inventory.name}"
    return Reason(
        "tool-error",
        f"The inventory {address} is not the one that was just applied: another deploy of the stack ran",
        "Preview again; what should go is still listed.",
        names={"inventory": address},
    )


def _judged_anew(live: LiveObject, why: str) -> Reason:
    return Reason(
        "tool-error",
        f"{live.address} is not what the preview judged any more: {why}",
        "Preview again; what should go is still listed.",
        names={"object": live.address},
    )


def _live_candidates(session: Session, plan: KubectlPlan) -> _Check | Reason:
    outcome = session.place.runner.run(plan.commands.live_candidates(namespaced=plan.namespaced))
    if not succeeded(outcome):
        reason = failed(outcome, "kubectl get")
        # A CustomResourceDefinition among them takes its kind along, and then kubectl reads none of the rest.
        return _each_alone(session, plan) if reason.detail == "kind-unknown" else reason
    objects = read_objects(outcome.stdout, "the live objects of the prune file")
    if isinstance(objects, Reason):
        return objects
    there = {live.address for live in objects}
    missing = [_as_found(candidate) for candidate in plan.deletes if candidate.live.address not in there]
    moved = look_again_for(session, missing)
    if isinstance(moved, Failure):
        return moved.reason
    return _check(plan, [*objects, *(candidate.live for candidate in moved.live)])


def _as_found(candidate: Candidate) -> Listed:
    """Return how the object was listed, with the version at which the cluster gave it."""
    return replace(candidate.listed, api_version=candidate.live.api_version)


def _each_alone(session: Session, plan: KubectlPlan) -> _Check | Reason:
    found = read_alone(session, [candidate.listed for candidate in plan.deletes])
    return found.reason if isinstance(found, Failure) else _check(plan, [candidate.live for candidate in found.live])


def _check(plan: KubectlPlan, objects: list[LiveObject]) -> _Check:
    by_address = {live.address: live for live in objects}
    return _Check(tuple((c, by_address[c.live.address]) for c in plan.deletes if c.live.address in by_address))
