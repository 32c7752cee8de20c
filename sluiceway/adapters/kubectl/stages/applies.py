"""The applies of a set that needs an order, each after a dry run of what the preview could not check."""

from collections.abc import Iterator
from dataclasses import dataclass, replace

from sluiceway.adapters.kubectl.cluster.client import Session
from sluiceway.adapters.kubectl.cluster.diff_output import ObjectDiff
from sluiceway.adapters.kubectl.cluster.readings import read_diff_outcome
from sluiceway.adapters.kubectl.errors import ERRORS
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubectl.parts import in_parts
from sluiceway.adapters.kubectl.pieces import Pieces
from sluiceway.adapters.kubectl.plan import KubectlPlan
from sluiceway.adapters.kubectl.refusals import of_diff
from sluiceway.adapters.kubectl.stages.old_versions import held_back, renew_entries
from sluiceway.adapters.kubectl.stages.split import Split
from sluiceway.adapters.kubernetes.object_changes import LAST_APPLIED_PATH, differing
from sluiceway.adapters.kubernetes.wording import listed
from sluiceway.model.paths import write_path
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.processes import Command

SERVED_WITHIN = 60
"""How often, a second apart, the cluster is asked for a kind or a namespace that it has just been given."""

SCHEMA_WITHIN = 5
"""How often it is asked about an object that it refuses: it may not have taken in a changed schema yet."""


@dataclass(frozen=True, slots=True)
class Stage:
    """One apply, and its objects."""

    apply: Command
    manifests: tuple[Manifest, ...]


def stages(session: Session, plan: KubectlPlan) -> Iterator[Stage | Reason]:
    """Yield each apply once the cluster accepts its objects, or why it must not run. Most sets have one."""
    split, session = plan.split, replace(session, commands=plan.commands)
    if split is None:
        yield Stage(plan.commands.apply(), plan.manifests)
        return
    # Where fields are left to others, the deploy has just written the set anew.
    pieces = split.pieces if plan.content is None else Pieces(plan.commands.manifests.read_bytes(), plan.manifests)
    for stage in split.stages:
        late = tuple(each for each in stage if split.lacking.needs.address(each) in split.unchecked)
        reason = _checked(pieces.only(session, late), late, split) if late else None
        yield reason or Stage(pieces.only(session, stage).commands.apply(), tuple(stage))


def _checked(session: Session, manifests: tuple[Manifest, ...], split: Split) -> Reason | None:
    tries = 1
    while isinstance(diffs := _diffs(session, manifests, tried=True), Failure) and tries < _patience(diffs, split):
        session.place.next_second()
        tries += 1
    if isinstance(diffs, Failure):
        if reason := renew_entries(session, held_back(manifests, split)):
            return reason
        diffs = _diffs(session, manifests, tried=False)  # this time its words go to the job log
    if not isinstance(diffs, Failure):
        return _beyond_the_row(diffs, split)
    if diffs.reason.next_step == ERRORS["webhook-down"].next:
        return None  # what answers for it may be among the rest, and would never be deployed
    if diffs.reason.detail == "kind-unknown":
        step = "Its CustomResourceDefinition was applied: `kubectl describe crd` says why it is not established."
        return replace(diffs.reason, next_step=step)
    return of_diff(session, diffs.reason, manifests)


def _diffs(session: Session, manifests: tuple[Manifest, ...], *, tried: bool) -> list[ObjectDiff] | Failure:
    with in_parts(session.commands):
        return read_diff_outcome(session.place.runner.run(replace(session.commands.diff(), tried=tried)), manifests)


def _patience(failure: Failure, split: Split) -> int:
    detail, names = failure.reason.detail, failure.reason.names
    if detail in ("kind-unknown", "namespace-missing"):
        return SERVED_WITHIN
    if detail == "needs-earlier-object":  # a controller gives each new namespace its ServiceAccount `default`
        return SERVED_WITHIN if names["object"] in {"default", *split.lacking.names} else 0
    return SCHEMA_WITHIN if names.get("kind") in split.lacking.kinds else 0


def _beyond_the_row(diffs: list[ObjectDiff], split: Split) -> Reason | None:
    """Hold the server's diff of the objects that were there already against ours, which the row showed."""
    for diff in diffs:
        ours = split.unchecked.get(diff.either.address)
        if ours is None or ours.live is None:
            continue
        shown = {LAST_APPLIED_PATH, *differing(ours.live, ours.either.tree)}
        real = differing(diff.live, diff.either.tree) if diff.live else []
        if fields := listed([write_path(path) for path in real if path not in shown]):
            return Reason(
                "preparation-failed",
                f"Now that the cluster can check {ours.live.address}, it would change more than the row showed: "
                f"{fields}",
                "Preview again: the row has all of it now.",
                names={"object": ours.live.address, "field": fields},
            )
    return None
