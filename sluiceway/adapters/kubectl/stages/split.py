"""Splits a set into the objects that the cluster can dry-run now, and those that are deferred."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace

from sluiceway.adapters.errors import StepFailed, UnreadableOutput
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.diff_output import DryRunDiff
from sluiceway.adapters.kubectl.cluster.json_output import parse_applied_names
from sluiceway.adapters.kubectl.cluster.live_objects import read_by_name, read_fallback_key
from sluiceway.adapters.kubectl.cluster.readings import ClusterReadings, Pair, pair_manifests
from sluiceway.adapters.kubectl.errors import explain_failure, split_errors
from sluiceway.adapters.kubectl.manifests.locating import locate_error
from sluiceway.adapters.kubectl.manifests.manifest import Identity, Manifest
from sluiceway.adapters.kubectl.stages.dependencies import (
    Dependencies,
    MissingDependencies,
    definition_address,
    is_namespace_address,
    namespace_address,
    read_missing_dependencies,
    silence_dependency_errors,
)
from sluiceway.adapters.kubectl.stages.forecast import depends_on_schema, forecast_object
from sluiceway.adapters.kubectl.stages.validation import check_namespaces, find_schema_error
from sluiceway.adapters.kubernetes import crd
from sluiceway.adapters.kubernetes.managed_fields import UnreadableFields
from sluiceway.model.order import sorted_unique
from sluiceway.model.reasons import Reason
from sluiceway.model.text import join_names


@dataclass(frozen=True, slots=True)
class Split:
    """A set that must be applied in stages."""

    objects: tuple[Manifest, ...]
    checkable: Kubectl
    """Runs commands on the objects that are not deferred."""
    predicted_diffs: dict[str, DryRunDiff]
    """The forecast for each deferred object, by address."""
    missing: MissingDependencies

    def is_deferred(self, manifest: Manifest) -> bool:
        return self.missing.dependencies.address_of(manifest) in self.predicted_diffs

    @property
    def stages(self) -> list[list[Manifest]]:
        """The objects of each apply: the dependencies as early as possible, and then the rest."""
        required: dict[str, Manifest] = {}
        for manifest in filter(self.is_deferred, self.objects):
            required |= self.missing.required_by(manifest)

        stages = []
        pending = dict(required)
        while ready := self._find_ready(pending):
            stages.append([pending.pop(address) for address in ready])

        address_of = self.missing.dependencies.address_of
        stages.append(
            [manifest for manifest in self.objects if address_of(manifest) not in required]
        )
        return stages

    def complete_readings(self, readings: ClusterReadings) -> ClusterReadings:
        """Extend the readings of the checkable objects to the whole set."""
        key_uid = readings.key_uid
        # A namespace that the set creates has no key for the seals yet.
        if any(map(is_namespace_address, self.missing.manifests)):
            key_uid = read_fallback_key(self.checkable) or key_uid

        notes = (self._describe_early_stages(), *readings.notes)
        readings = readings.with_extra_diffs(self.predicted_diffs.values())
        return replace(readings, key_uid=key_uid, notes=notes)

    def _find_ready(self, pending: dict[str, Manifest]) -> list[str]:
        return [
            address
            for address, manifest in pending.items()
            if pending.keys().isdisjoint(self.missing.required_by(manifest))
        ]

    def _describe_early_stages(self) -> str:
        names_by_kind: dict[str, list[str]] = {}
        for stage in self.stages[:-1]:
            for manifest in stage:
                names_by_kind.setdefault(manifest.kind, []).append(manifest.name)
        objects = "; ".join(
            f"{kind} {join_names(sorted_unique(names), limit=2)}"
            for kind, names in names_by_kind.items()
        )
        return (
            "the deploy first applies what the cluster needs before it can check the rest: "
            f"{objects}"
        )


def split_after_error(kubectl: Kubectl, diff_error: Reason) -> Split | None:
    """Split a set whose diff failed. Returns None if no order of applies would help."""
    return _split_set(kubectl) if diff_error.kind == "tool-error" else None


def split_for_schema_change(kubectl: Kubectl, readings: ClusterReadings) -> Split | None:
    """Split a set if its diff succeeded, but used a schema that the same deploy replaces."""
    return _split_set(kubectl) if _used_outdated_schema(kubectl, readings) else None


def _used_outdated_schema(kubectl: Kubectl, readings: ClusterReadings) -> bool:
    changed_definitions = crd.index_by_kind(diff.live for diff in readings.diffs)
    if not changed_definitions:
        return False

    target = kubectl.target
    dependencies = Dependencies(kubectl.manifests, target.namespace)
    live_definitions = crd.index_by_kind(readings.live)
    for pair in pair_manifests(kubectl.manifests, readings, target.namespace).pairs:
        old_definition = live_definitions.get((pair.manifest.group, pair.manifest.kind))
        new_definition = dependencies.find_definition(pair.manifest)
        if old_definition is None or new_definition is None:
            continue
        if find_schema_error(pair.manifest, pair.live, new_definition):
            return True
        if depends_on_schema(pair, old_definition, new_definition, target.manager):
            return True
    return False


def _split_set(kubectl: Kubectl) -> Split | None:
    missing = read_missing_dependencies(kubectl)
    if missing is None:
        return None
    deferred = _find_deferred(kubectl, missing)
    if not deferred:
        return None

    predicted_diffs = {}
    for pair in deferred:
        try:
            merged = forecast_object(pair, missing.dependencies, kubectl.target.manager)
        except UnreadableFields:
            raise UnreadableOutput(pair.address, "managed fields of a known form") from None
        predicted_diffs[merged.address] = DryRunDiff(pair.live, merged, is_predicted=True)

    checkable = kubectl.write_subset(
        manifest
        for manifest in kubectl.objects
        if missing.dependencies.address_of(manifest) not in predicted_diffs
    )
    return Split(kubectl.objects, checkable, predicted_diffs=predicted_diffs, missing=missing)


def _find_deferred(kubectl: Kubectl, missing: MissingDependencies) -> list[Pair]:
    """Return the objects whose dry run fails, or is wrong, until their dependencies exist."""
    dependents = [manifest for manifest in kubectl.objects if missing.required_by(manifest)]
    live_objects = read_by_name(kubectl, missing.select_readable(dependents))
    live_by_address = {live.address: live for live in live_objects}
    pairs = []
    for manifest in dependents:
        address = missing.dependencies.address_of(manifest)
        pairs.append(Pair(manifest, live_by_address.get(address), address=address))

    deferred = _check_against_new_schemas(pairs, missing, kubectl.target.manager)

    unserved = [
        manifest
        for manifest in dependents
        if missing.served_version(manifest) != manifest.api_version
    ]
    check_namespaces(kubectl, unserved, missing.dependencies)
    deferred |= {manifest.identity for manifest in unserved}

    if undecided := [manifest for manifest in dependents if manifest.identity not in deferred]:
        subset = silence_dependency_errors(kubectl).with_force().write_subset(undecided)
        deferred |= _find_refused(subset, missing)
    return [pair for pair in pairs if pair.manifest.identity in deferred]


def _check_against_new_schemas(
    pairs: Sequence[Pair], missing: MissingDependencies, manager: str
) -> set[Identity]:
    """Raise if an object violates its new CRD. Returns the objects that the new CRD changes."""
    affected = set()
    for pair in pairs:
        new_definition = missing.dependencies.find_definition(pair.manifest)
        if new_definition is None or pair.manifest.kind not in missing.kinds:
            continue
        if error := find_schema_error(pair.manifest, pair.live, new_definition):
            raise StepFailed(error)
        old_definition = missing.live.get(definition_address(new_definition))
        if old_definition and depends_on_schema(pair, old_definition, new_definition, manager):
            affected.add(pair.manifest.identity)
    return affected


def _find_refused(kubectl: Kubectl, missing: MissingDependencies) -> set[Identity]:
    """Dry-run an apply, and return the objects that are refused for a missing dependency.

    Any other error is raised. The server checks fields and types before it looks for the namespace,
    so this finds mistakes even in objects that are deferred.
    """
    action = "kubectl apply --dry-run=server"
    command = kubectl.commands.dry_run_apply()
    outcome = kubectl.run(command)
    errors = [] if succeeded(outcome) else split_errors(outcome)
    for error in errors:
        reason = explain_failure(error, action)
        if not _is_caused_by_missing_dependency(reason, missing):
            # The first run was quiet, so run it again to get the error into the job log.
            kubectl.run(replace(command, tried=False))
            raise StepFailed(locate_error(reason, kubectl.manifests, action))

    # kubectl prints no namespaces. If it accepted only some objects of one name, all are deferred.
    readable = missing.select_readable(kubectl.objects)
    expected_names = Counter(manifest.kubectl_name for manifest in readable)
    refused_names = expected_names - Counter(parse_applied_names(outcome.stdout))
    accepted = {
        manifest.identity for manifest in readable if manifest.kubectl_name not in refused_names
    }
    return {manifest.identity for manifest in kubectl.objects} - accepted


def _is_caused_by_missing_dependency(reason: Reason, missing: MissingDependencies) -> bool:
    if reason.detail == "namespace-missing":
        return namespace_address(reason.names["namespace"]) in missing.manifests
    if reason.detail == "needs-earlier-object":
        return reason.names["object"] in missing.names
    return reason.detail != "denied" and reason.names.get("kind") in missing.kinds
