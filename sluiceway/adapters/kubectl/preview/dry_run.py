"""Reading the cluster for a preview. For most sets that is one diff, and beside it one read of the live objects."""

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass, replace
from functools import partial

from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.diff_output import DryRunDiff
from sluiceway.adapters.kubectl.cluster.diffing import FEW, diff_beside
from sluiceway.adapters.kubectl.cluster.live_objects import read_set, to_list
from sluiceway.adapters.kubectl.cluster.readings import (
    ClusterReadings,
    pair,
    read_diff_outcome,
    run_diff,
)
from sluiceway.adapters.kubectl.cluster.shared_reads import share_key, shared_read
from sluiceway.adapters.kubectl.commands import MANIFESTS, Commands
from sluiceway.adapters.kubectl.errors import failed
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubectl.preview.clashes import find_clashes
from sluiceway.adapters.kubectl.refusals import explain_diff
from sluiceway.adapters.kubectl.stages.dependencies import expecting
from sluiceway.adapters.kubectl.stages.split import Split, split_set
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.text import join_names
from sluiceway.processes import Command

RETAKES = 3
"""How often a raced preview is taken again."""


@dataclass(frozen=True, slots=True)
class Survey:
    """The ``readings`` of the whole set; ``kubectl`` is for those of its objects that the cluster could check.

    With a ``split`` the others wait for an earlier apply. With a ``clash`` no deploy of some can succeed.
    ``replacing`` are those that a deploy can apply all the same (see ``client_side/replacements.py``).
    """

    kubectl: Kubectl
    readings: ClusterReadings
    split: Split | None = None
    clash: Reason | None = None
    replacing: tuple[Manifest, ...] = ()


def survey(kubectl: Kubectl) -> Survey | Failure:
    """Read the cluster for the written set, also where it refuses to dry-run some of its objects."""
    readings = _agreed(expecting(kubectl))
    split = split_set(kubectl, readings)
    if not isinstance(split, Split):
        return split or _around_clashes(kubectl, readings)
    rest = _around_clashes(split.checked, _agreed(split.checked))
    return (
        rest
        if isinstance(rest, Failure)
        else replace(rest, readings=split.completed(rest.readings), split=split)
    )


def _around_clashes(kubectl: Kubectl, tried: ClusterReadings | Failure) -> Survey | Failure:
    if not isinstance(tried, Failure):
        return Survey(kubectl, tried)
    clashes = find_clashes(kubectl, tried.reason)
    if clashes is None:
        return tried
    if others := [each for each in kubectl.objects if each.identity not in clashes.diffs]:
        kubectl = kubectl.only(others)
        rest = _agreed(kubectl)
    # nothing is left to diff, and the seals of a row that can be deployed still need their key
    else:
        live = read_set(kubectl) if clashes.replacing else ClusterReadings()
        rest = live if isinstance(live, Failure) else ClusterReadings(key=live.key)
    if isinstance(rest, Failure):
        return rest
    return Survey(
        kubectl,
        rest.with_unchecked(clashes.diffs.values()),
        None,
        clashes.reason,
        clashes.replacing,
    )


def _agreed(kubectl: Kubectl) -> ClusterReadings | Failure:
    """Read the cluster, and fail where kubectl finds other objects in the set than we do.

    An object that is made or deleted between the diff and the read beside it is in neither, so that is tried again.
    """
    for _attempt in range(RETAKES):
        readings = take_readings(kubectl)
        if isinstance(readings, Failure) or (differs := disagreement(kubectl, readings)) is None:
            return readings
        failure = Failure(differs)
    return failure


def take_readings(kubectl: Kubectl) -> ClusterReadings | Failure:
    """Read the diff and the live objects; both again while somebody writes in between (decision 0073)."""
    readings = _once(kubectl)
    for _attempt in range(RETAKES):
        if isinstance(readings, Failure) or not readings.raced:
            return readings
        readings = _raced_again(kubectl, readings) or _once(kubectl)
    if isinstance(readings, Failure):
        return readings
    notes = tuple(
        f"{address} was written by someone else while the preview ran, {1 + RETAKES} times: "
        "a change of theirs may read as one of this row"
        for address in readings.raced
    )
    return replace(readings, notes=notes)


def _raced_again(kubectl: Kubectl, readings: ClusterReadings) -> ClusterReadings | None:
    """Read only the raced objects again: of thousands, some are written at any time. None where all must be.

    So they must in a recording, in a part of the set, whose file this would take, and where a conflict forces the diff.
    """
    if (
        kubectl.place.requests == 1
        or len(kubectl.objects) < FEW
        or kubectl.commands.file != MANIFESTS
    ):
        return None
    raced = set(readings.raced)
    pairs = pair(kubectl.objects, readings, kubectl.target.namespace).pairs
    chosen = [each.manifest for each in pairs if each.address in raced]
    if readings.forced or len(chosen) != len(raced):
        return None
    again = _once(replace(kubectl.only(chosen), shares=False))
    return None if isinstance(again, Failure) or again.forced else readings.renewed(raced, again)


def _once(kubectl: Kubectl) -> ClusterReadings | Failure:
    outcome, found = diff_beside(
        kubectl, Commands.diff, partial(_read_and_conceal, kubectl), any_conflict=True
    )
    diffs = read_diff_outcome(outcome, kubectl.manifests)
    if isinstance(diffs, Failure) and diffs.reason.detail == "conflict":
        kubectl = kubectl.forcing()
        diffs = _forced_diff(kubectl) or diffs
    if not isinstance(found, Failure) and found.shared and not _bears_out(kubectl, diffs, found):
        found = _read_and_conceal(replace(kubectl, shares=False))
    if isinstance(diffs, Failure):
        return Failure(
            explain_diff(kubectl, diffs.reason, () if isinstance(found, Failure) else found.live)
        )
    return found if isinstance(found, Failure) else replace(found, diffs=tuple(diffs))


def _read_and_conceal(kubectl: Kubectl) -> ClusterReadings | Failure:
    """Read the live objects before what the diff wrote is relayed: a refusal can quote an old value of a Secret."""
    found = shared_read(kubectl) or read_set(kubectl)
    if not isinstance(found, Failure):
        kubectl.conceal_live(found.live)
        share_key(kubectl, found.key)
    return found


def _bears_out(
    kubectl: Kubectl, diffs: list[DryRunDiff] | Failure, shared: ClusterReadings
) -> bool:
    """Tell whether a shared read has each object that differs as the diff found it, and has all the others."""
    if isinstance(diffs, Failure) or disagreement(kubectl, replace(shared, diffs=tuple(diffs))):
        return False
    versions = {live.address: live.resource_version for live in shared.live}
    return all(
        versions.get(diff.either.address) == (diff.live and diff.live.resource_version)
        for diff in diffs
    )


def _forced_diff(kubectl: Kubectl) -> list[DryRunDiff] | Failure:
    """Look past a conflict. The managed fields on both sides tell who loses what, also where no value differs."""

    def ask(commands: Commands) -> Command:
        command = commands.diff_with_holders()
        # Older recordings lack this diff. Its command line equals that of a stack that always forces.
        return replace(command, newer=command.argv)

    diffs = run_diff(kubectl, ask)
    return diffs if isinstance(diffs, Failure) else [replace(diff, forced=True) for diff in diffs]


def disagreement(kubectl: Kubectl, readings: ClusterReadings) -> Reason | None:
    """Compare the manifests with the objects that kubectl found live or showed in its diff (decision 0120).

    What our parser misses in the manifests would be pruned, and what only it sees would be called in sync.
    """
    manifests = kubectl.manifests
    found = {
        each.address: each for each in (*readings.live, *(diff.either for diff in readings.diffs))
    }
    ours = {manifest.identity for manifest in manifests}
    anywhere = {(m.group, m.kind, m.name) for m in manifests}
    silent = {(m.group, m.kind, m.name) for m in manifests if m.namespace is None}
    unknown, answers = [], set()
    for live in found.values():
        name = (live.group, live.kind, live.name)
        answers |= {(*name, live.namespace), (*name, "")}
        if kubectl.is_inventory(live) or (live.group, live.kind, live.namespace, live.name) in ours:
            continue
        if name not in (anywhere if live.namespace is None else silent):
            unknown.append(live.address)
        silent.discard(name)  # a manifest that writes no namespace stands for one object
    unnamed = [
        m
        for m in manifests
        if not any((m.group, m.kind, m.name, at) in answers for at in (m.namespace or "", None))
    ]
    return _disagreed(unknown, (f"{m.kind} {m.name} ({m.place})" for m in unnamed))


def disagreement_on_names(kubectl: Kubectl, readings: ClusterReadings) -> Reason | None:
    """Have kubectl name all objects of the set, where the readings have some only because we picked them by name."""
    if not to_list(kubectl.manifests, kubectl.target.concurrency) and not any(
        diff.unchecked for diff in readings.diffs
    ):
        return None
    outcome = kubectl.run(kubectl.commands.names())
    if not succeeded(outcome):
        return failed(outcome, "kubectl annotate --local")
    # By lines on both sides: the name of a role may hold a line break.
    ours = Counter("".join(f"{each.kubectl_name}\n" for each in kubectl.objects).split("\n"))
    theirs = Counter(outcome.stdout.decode("utf-8", "surrogateescape").split("\n"))
    return _disagreed(filter(None, theirs - ours), ours - theirs)


def _disagreed(unknown: Iterable[str], unnamed: Iterable[str]) -> Reason | None:
    theirs, ours = join_names(list(unknown)), join_names(list(unnamed))
    if not theirs and not ours:
        return None
    objects, reader = (theirs, "kubectl") if theirs else (ours, "Sluiceway")
    return Reason(
        "unreadable-output",
        f"kubectl and Sluiceway read the manifests differently: only {reader} finds {objects} in them",
        "Nothing was changed. Save that manifest as plain YAML, in UTF-8 with LF, and please report how it stood.",
        names={"objects": objects},
    )
