"""Splitting a set into the objects that the cluster can check now, and those that wait for an earlier apply."""

from collections import Counter
from dataclasses import dataclass, replace

from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.diff_output import DryRunDiff
from sluiceway.adapters.kubectl.cluster.json_output import applied_words
from sluiceway.adapters.kubectl.cluster.live_objects import fallback_key, read_named
from sluiceway.adapters.kubectl.cluster.readings import ClusterReadings, Pair, pair
from sluiceway.adapters.kubectl.errors import each_error, failed
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubectl.manifests.locating import locate
from sluiceway.adapters.kubectl.stages.dependencies import (
    Missing,
    Needs,
    expecting,
    is_namespace,
    namespace_address,
)
from sluiceway.adapters.kubectl.stages.forecast import depends_on_schema, forecast
from sluiceway.adapters.kubectl.stages.validation import namespace_error, schema_error
from sluiceway.adapters.kubernetes import crd
from sluiceway.adapters.kubernetes.managed_fields import UnreadableFields
from sluiceway.model.order import sorted_unique
from sluiceway.model.reasons import Reason, unreadable
from sluiceway.model.results import Failure
from sluiceway.model.text import join_names


@dataclass(frozen=True, slots=True)
class Split:
    """``checked`` is kubectl for the objects that need not wait; ``unchecked`` are our own diffs of the others."""

    objects: tuple[Manifest, ...]
    checked: Kubectl
    unchecked: dict[str, DryRunDiff]
    missing: Missing

    def waits(self, manifest: Manifest) -> bool:
        """Tell whether an object waits for an earlier apply."""
        return self.missing.needs.address(manifest) in self.unchecked

    @property
    def stages(self) -> list[list[Manifest]]:
        """The objects of each apply: what others need, as early as it can go, and then the rest."""
        first = {
            at: it
            for each in filter(self.waits, self.objects)
            for at, it in self.missing.of(each).items()
        }
        stages, left = [], first
        while ready := {
            at: it for at, it in left.items() if self.missing.of(it).keys().isdisjoint(left.keys())
        }:
            stages.append(list(ready.values()))
            left = {at: it for at, it in left.items() if at not in ready}
        return [
            *stages,
            [each for each in self.objects if self.missing.needs.address(each) not in first],
        ]

    def completed(self, readings: ClusterReadings) -> ClusterReadings:
        """Return the readings of the whole set, given those of the checked objects."""
        kinds: dict[str, list[str]] = {}
        for each in (each for stage in self.stages[:-1] for each in stage):
            kinds.setdefault(each.kind, []).append(each.name)
        first = "; ".join(
            f"{kind} {join_names(sorted_unique(names), limit=2)}" for kind, names in kinds.items()
        )
        note = (
            f"the deploy first applies what the cluster needs before it can check the rest: {first}"
        )
        whole = readings.with_unchecked(self.unchecked.values())
        return replace(whole, key=self._key() or readings.key, notes=(note, *readings.notes))

    def _key(self) -> str:
        """Read the key of the seals in `default`: a namespace that the set makes has none yet."""
        return fallback_key(self.checked) if any(map(is_namespace, self.missing.objects)) else ""


def split_set(kubectl: Kubectl, tried: ClusterReadings | Failure) -> Split | Failure | None:
    """Split the set after its diff was ``tried``; None where that diff holds, or no order of applies would help."""
    may_help = (
        tried.reason.kind == "tool-error"
        if isinstance(tried, Failure)
        else _is_outdated(kubectl, tried)
    )
    missing = Missing.read(kubectl) if may_help else None
    late = _waiting(kubectl, missing) if missing else None
    if isinstance(late, Failure):
        return late
    if not missing or not late:
        return None
    needs, unchecked = missing.needs, {}
    for each in late:
        try:
            after = forecast(each, needs, kubectl.target.manager)
        except UnreadableFields:
            return Failure(unreadable(each.address, "managed fields of a known form"))
        unchecked[after.address] = DryRunDiff(each.live, after, unchecked=True)
    checked = kubectl.only(each for each in kubectl.objects if needs.address(each) not in unchecked)
    return Split(kubectl.objects, checked, unchecked, missing)


def _is_outdated(kubectl: Kubectl, readings: ClusterReadings) -> bool:
    """Tell whether a diff that went well checked an object against a schema that the same deploy changes for it."""
    if not crd.index_by_kind(diff.live for diff in readings.diffs):
        return False
    home, manager = kubectl.target.namespace, kubectl.target.manager
    needs, live = Needs(kubectl.manifests, home), crd.index_by_kind(readings.live)
    for each in pair(kubectl.manifests, readings, home).pairs:
        old, new = (
            live.get((each.manifest.group, each.manifest.kind)),
            needs.definition(each.manifest),
        )
        if (
            old
            and new
            and (
                schema_error(each.manifest, each.live, new)
                or depends_on_schema(each, old, new, manager)
            )
        ):
            return True
    return False


def _waiting(kubectl: Kubectl, missing: Missing) -> list[Pair] | Failure:
    """Return the objects that the cluster refuses, or would treat differently, until it has what the set brings."""
    needs, in_need = missing.needs, [each for each in kubectl.objects if missing.of(each)]
    objects = read_named(kubectl, missing.readable(in_need))
    if isinstance(objects, Failure):
        return objects
    live = {each.address: each for each in objects}
    pairs = [
        Pair(each, live.get(needs.address(each)), address=needs.address(each)) for each in in_need
    ]
    unserved = [each for each in in_need if missing.served_version(each) != each.api_version]
    late = {each.identity for each in unserved}
    for each in pairs:
        if (new := needs.definition(each.manifest)) and each.manifest.kind in missing.kinds:
            if wrong := schema_error(each.manifest, each.live, new):
                return Failure(wrong)
            old = missing.live.get(needs.definition_address(new))
            if old and depends_on_schema(each, old, new, kubectl.target.manager):
                late.add(each.manifest.identity)
    if wrong := namespace_error(kubectl, unserved, needs):
        return Failure(wrong)
    asked = [each for each in in_need if each.identity not in late]
    refused = _refused(expecting(kubectl).forcing().only(asked), missing) if asked else []
    if isinstance(refused, Failure):
        return refused
    late.update(each.identity for each in refused)
    return [each for each in pairs if each.manifest.identity in late]


def _refused(kubectl: Kubectl, missing: Missing) -> list[Manifest] | Failure:
    """Try them: an apply goes on after an error, and checks fields and types before it looks for the namespace."""
    command = kubectl.commands.apply_dry()
    outcome = kubectl.run(command)
    doing = "kubectl apply --dry-run=server"
    for error in () if succeeded(outcome) else each_error(outcome):
        reason = failed(error, doing)
        if not _is_for_lack(reason, missing):
            kubectl.run(replace(command, tried=False))  # once more, for its words in the job log
            return Failure(locate(reason, kubectl.manifests, doing))
    # kubectl prints no namespace: where it took only some of one kind and name, all of them wait.
    words = {each.identity: each.kubectl_name for each in missing.readable(kubectl.objects)}
    missed = Counter(words.values()) - Counter(applied_words(outcome.stdout))
    return [
        each
        for each in kubectl.objects
        if each.identity not in words or each.kubectl_name in missed
    ]


def _is_for_lack(reason: Reason, missing: Missing) -> bool:
    if reason.detail == "namespace-missing":
        return namespace_address(reason.names["namespace"]) in missing.objects
    if reason.detail == "needs-earlier-object":
        return reason.names["object"] in missing.names
    return reason.detail != "denied" and reason.names.get("kind") in missing.kinds
