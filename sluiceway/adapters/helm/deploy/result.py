"""Tells what ``helm upgrade`` did from the release and the cluster: helm's exit code and words leave much out."""

import re
import shlex
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field, replace
from typing import Any

from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm import recovery, release
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.errors import State, state_of
from sluiceway.adapters.helm.live import lookup
from sluiceway.adapters.helm.live.claims import claims_of
from sluiceway.adapters.helm.live.forecast import not_arrived
from sluiceway.adapters.helm.live.lookup import (
    ClusterState,
    has_namespace,
    key_ref,
    namespace_ref,
    revision_ref,
)
from sluiceway.adapters.helm.manifests import ANY
from sluiceway.adapters.helm.preview.plan import HelmPlan
from sluiceway.adapters.helm.preview.readings import ReleaseReadings
from sluiceway.adapters.helm.release import History, read_history
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef, as_mapping
from sluiceway.adapters.kubernetes.wording import describe_fields, missing_after_deploy
from sluiceway.model.order import sort_by_code_unit, sorted_unique
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Deployed, Failure
from sluiceway.model.text import join_names
from sluiceway.processes import Outcome

NOTHING = "nothing was deployed"

_COUNTERS = ("deployment.kubernetes.io/revision", "deprecated.daemonset.template.generation")
"""Annotations that count each rollout, also the one back."""

_ENDINGS: dict[State | None, str] = {
    "rolled-back": "helm rolled the release back, as far as it said; hooks and kept objects stay",
    "uninstalled": "helm uninstalled the release, as far as it said; hooks, kept objects, crds and the namespace stay",
    "rollback-failed": "the deploy was half done, and so is the rollback",
    "uninstall-failed": "what this first deploy made may still be there, in part or whole",
}

_UNKNOWN = re.compile(r'\bunknown field \\?"([A-Za-z0-9_.\[\]/-]{1,200})\\?"')


def read_state(client: HelmClient, plan: HelmPlan) -> ReleaseReadings | Reason:
    """Return the plan's readings with the history, and all objects that its deploy may touch, as they are now."""
    history, then = read_history(client), plan.readings
    if isinstance(history, Reason):
        return history
    live = lookup.read(
        client, [*_touched(client.target, then), *then.hooks.wanted(client), key_ref(client.target)]
    )
    return live if isinstance(live, Reason) else replace(then, history=history, live=live)


def _touched(target: HelmTarget, then: ReleaseReadings) -> Iterator[ObjectRef]:
    revisions = (
        revision_ref(target, then.history.last + 1),
        revision_ref(target, then.history.last),
    )
    aside = (key_ref(target), lookup.FALLBACK_KEY, *revisions)
    yield from (ref for ref in (*then.live.objects, *then.live.denied) if ref not in aside)
    yield from (item.ref for item in (*then.items, *then.stored) if not item.only_a_test)
    yield from claims_of(then.items)
    if target.create_namespace and not then.history.states and not has_namespace(target, then.live):
        yield namespace_ref(target)


def result_of(
    client: HelmClient, plan: HelmPlan, before: ReleaseReadings, outcome: Outcome
) -> Deployed | Failure:
    """Return what the upgrade did, given how helm ended."""
    if succeeded(outcome):
        found = _went_through(client, plan, before)
        return replace(found, notes=(*found.notes, *dropped_fields(outcome.stderr)))
    reason = client.failed(outcome, "helm upgrade")
    # helm never started, or refused to
    if outcome.exit_code is None or reason.detail == "release-pending":
        return Failure(reason, notes=(NOTHING,))
    after = read_state(client, plan)
    if isinstance(after, Reason) or not after.history.told:
        return Failure(reason, notes=(by_helms_word(outcome),))
    left = Leftovers.between(before.live, after.live, _touched(client.target, plan.readings))
    return Failure(reason, notes=(*left.notes(), _state(client, after.history)), done=left.done())


def _state(client: HelmClient, history: History) -> str:
    if history.blocks:
        return recovery.blocked(client, history, release.read_revision(client)).text.removesuffix(
            "."
        )
    revision = f" (revision {history.last})" if history.states else ""
    return f"the release {client.target.release} is {history.state} now{revision}"


def _went_through(
    client: HelmClient, plan: HelmPlan, before: ReleaseReadings
) -> Deployed | Failure:
    deletes = [change.address for change in plan.changes if change.op == "delete"]
    applied = tuple(f"applied {address}" for address in plan.applied if address not in deletes)
    after = read_state(client, plan)
    if isinstance(after, Reason):
        unsure = f", nor that {', '.join(deletes)} is gone" if deletes else ""
        return Deployed(
            applied,
            (f"helm ended well, but the release could not be checked{unsure}: {after.what}",),
        )
    staying = dict(_staying(set(deletes), before.live, after.live))
    lost = not_arrived(client, plan.readings.compared, after.live, plan.readings.method)
    untouched = {f"applied {it.address}" for it in lost} - {
        f"applied {it.address}" for it in plan.changes
    }
    applied = tuple(done for done in applied if done not in untouched)
    absent = {ref.address for ref in before.live.objects if before.live.lacks(ref)}
    gone = [address for address in deletes if address in absent]
    deleted = (address for address in deletes if address not in staying and address not in absent)
    deployed = Deployed(
        (*applied, *(f"deleted {address}" for address in deleted)),
        (
            *([f"gone already before this deploy: {join_names(gone)}"] if gone else ()),
            *(f"{address} should go, and {why}" for address, why in staying.items()),
            *(
                [f"in the release, and not so in the cluster: {describe_fields(lost)}"]
                if lost
                else ()
            ),
        ),
    )
    if missing := _missing(plan, before.live, after.live, set(deletes)):
        step = f"Then `sluiceway drift {shlex.quote(client.place.stack.id)}` gives the repair that creates it again."
        not_done = {f"applied {address}" for address in missing}
        done = tuple(line for line in deployed.done if line not in not_done)
        return Failure(
            missing_after_deploy(missing, step),
            (*deployed.notes, _state(client, after.history)),
            done,
        )
    # a later one is somebody else's
    if after.history.blocks and after.history.last == before.history.last + 1:
        reason = recovery.blocked(client, after.history, release.read_revision(client))
        return Failure(
            replace(reason, what=f"helm ended well, but {reason.what}"),
            deployed.notes,
            deployed.done,
        )
    return deployed


def _missing(
    plan: HelmPlan, before: ClusterState, after: ClusterState, deletes: set[str]
) -> list[str]:
    """Return the addresses of the applied objects that are gone, or whose deletion began during the deploy.

    Hooks and Jobs with a time to live may go. Of a kind that isn't served yet, or a random name, nothing is known.
    """
    missing = []
    for manifest in (*plan.crds, *plan.readings.items):
        ref = manifest.ref
        may_go = manifest.hook or manifest.object.deletes_itself or manifest.address in deletes
        if may_go or ANY in ref.name or ref in after.unserved:
            continue
        old, new = before.get(ref), after.get(ref)
        if after.lacks(ref) or (new and new.deletion_time and not (old and old.deletion_time)):
            missing.append(manifest.address)
    return missing


def _staying(
    deletes: set[str], before: ClusterState, after: ClusterState
) -> Iterator[tuple[str, str]]:
    """Yield what was to be deleted and is not gone, and why: Helm 3 goes on in silence where it can't delete."""
    for named in (it for it in (*after.objects, *after.denied) if it.address in deletes):
        old, new = before.get(named), after.get(named)
        if named in after.denied:
            yield named.address, "may not be read: helm then leaves it, and no longer knows it"
        elif new and new.deletion_time:
            yield named.address, "is still being deleted"
        elif old and new and new.uid == old.uid:
            yield named.address, "is still there: helm did not delete it, and no longer knows it"


@dataclass(frozen=True, slots=True)
class Leftovers:
    """What a failed deploy left changed, by address. One that was made anew is ``deleted`` and ``made``."""

    made: set[str] = field(default_factory=set)
    changed: set[str] = field(default_factory=set)
    deleted: set[str] = field(default_factory=set)
    going: set[str] = field(default_factory=set)
    unread: set[str] = field(default_factory=set)

    @classmethod
    def between(
        cls, before: ClusterState, after: ClusterState, names: Iterable[ObjectRef]
    ) -> "Leftovers":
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
                (found.going if new.deletion_time else found.changed if old else found.made).add(
                    new.address
                )
        return found

    def done(self) -> tuple[str, ...]:
        """Return what was done all the same."""
        applied, deleted = (
            sort_by_code_unit(self.made | self.changed),
            sort_by_code_unit(self.deleted),
        )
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
        fields_and_holders = [
            f"{what}: {', '.join(sort_by_code_unit(found))}"
            for what, found in lists.items()
            if found
        ]
        return fields_and_holders or ["no object of the chart differs from before this deploy"]


def _content(live: LiveObject) -> dict[str, Any]:
    annotations = {
        key: it
        for key, it in as_mapping(live.metadata.get("annotations")).items()
        if key not in _COUNTERS
    }
    return {**live.tree, "metadata": (live.metadata.get("labels"), annotations, live.deletion_time)}


def by_helms_word(outcome: Outcome) -> str:
    """Say what is left where the cluster can't be read any more: the time is up, or the job is ending."""
    state = state_of(outcome.stderr)
    what = _ENDINGS.get(state, "how far the deploy came can't be told")
    if state and outcome.ended != "exited":
        what += (
            ". It was interrupted, and then goes on with the deploy for a while beside that: an object may be as this "
            "deploy wanted it, or gone"
        )
    return f"{what}. `sluiceway drift` asks the cluster, and names the way out if the release is left pending"


def dropped_fields(stderr: str) -> Iterator[str]:
    """Name the fields that the cluster dropped. Client-side, helm only warns of them, and names no object."""
    fields = sorted_unique(_UNKNOWN.findall(stderr))
    if fields:
        yield f"the cluster dropped fields that it does not know, although the release has them: {join_names(fields)}"
