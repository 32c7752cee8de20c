"""Checks the custom objects of a deploy against the cluster's CRDs and the chart's own.

Helm never upgrades the CRDs in a chart's ``crds`` directory. So a new version of a chart can use
fields or kinds that the cluster doesn't know until the user applies those CRDs.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import RenderMode
from sluiceway.adapters.helm.comparison import ManifestDiff
from sluiceway.adapters.helm.crds.directory import (
    ChartCrds,
    format_apply_command,
    read_crds,
    start_showing_crds,
)
from sluiceway.adapters.helm.errors import ERRORS
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.manifests import ChartManifest, Event, GroupKind
from sluiceway.adapters.helm.release import ApplyMethod
from sluiceway.adapters.kubernetes import ciphertext, crd
from sluiceway.adapters.kubernetes.helm_ownership import has_keep_policy
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef, api_group, is_built_in
from sluiceway.model.changes import Change
from sluiceway.model.paths import Path, write_path
from sluiceway.model.reasons import Reason
from sluiceway.model.text import join_names

_MAX_FILES_IN_COMMAND = 12
_MAX_DIFFERENCES_SHOWN = 3


def read_crds_for_upgrade(
    client: HelmClient, diffs: Iterable[ManifestDiff], mode: RenderMode
) -> ChartCrds:
    """Read the chart's ``crds`` if they can affect the upgrade.

    They can if a custom object changes, or if anything changes in a local chart that has ``crds``.
    """
    changed = [diff.manifest.object for diff in diffs if diff.op != "same"]
    has_crds_directory = client.target.is_local and (client.chart_directory / "crds").is_dir()
    if any(has_crds_directory or not is_built_in(obj.group) for obj in changed):
        return read_crds(client, start_showing_crds(client), mode)
    return ChartCrds()


def list_needed_crds(diffs: Iterable[ManifestDiff], chart_crds: ChartCrds) -> Iterator[ObjectRef]:
    """Yield the CRDs that have to be read from the cluster."""
    for manifest in chart_crds.manifests:
        yield manifest.ref

    written_kinds = {diff.manifest.group_kind for diff in diffs if diff.op in ("create", "update")}
    for group, kind in sorted(written_kinds - chart_crds.by_kind.keys()):
        if not is_built_in(group):
            for name in crd.likely_names(group, kind):
                yield ObjectRef(crd.API_VERSION, crd.KIND, None, name)


def add_crds_advice(client: HelmClient, reason: Reason, mode: RenderMode) -> Reason:
    """If a render failed on a kind that the chart's ``crds`` define, advise applying them."""
    if reason.detail != "kind-unknown":
        return reason
    try:
        chart_crds = read_crds(client, start_showing_crds(client), mode)
    except StepFailed:
        return reason
    return _add_apply_advice(client, reason, chart_crds, mode)


def _add_apply_advice(
    client: HelmClient, reason: Reason, chart_crds: ChartCrds, mode: RenderMode
) -> Reason:
    version = reason.names.get("version", "")
    definition = chart_crds.by_kind.get((api_group(version), reason.names.get("kind", "")))
    if definition is None or version not in crd.served_schemas(definition):
        return reason

    needed = chart_crds.select({definition.address}) + chart_crds.find_missing(ClusterState())
    command = format_apply_command(client, needed, mode)
    next_step = (
        f"The chart's crds define it, but helm never upgrades those. Apply them first: {command}."
    )
    return replace(reason, next_step=next_step)


@dataclass(frozen=True, slots=True)
class _SchemaMismatch:
    """The fields of an object that the cluster's CRD doesn't accept at the time of the deploy."""

    manifest: ChartManifest
    need_newer_crd: Sequence[Path]
    """The chart's own version of the CRD accepts these."""
    unknown: Sequence[Path]
    """Neither version of the CRD has these."""

    def describe(self, paths: Sequence[Path]) -> str:
        return f"{join_names([write_path(path) for path in paths])} of {self.manifest.address}"


@dataclass(frozen=True, slots=True)
class CustomKinds:
    """The custom kinds in one deploy."""

    client: HelmClient
    mode: RenderMode
    event: Event
    diffs: Sequence[ManifestDiff]
    chart_crds: ChartCrds
    live: ClusterState
    apply_method: ApplyMethod

    @property
    def crds_to_create(self) -> list[ChartManifest]:
        """The missing CRDs that an install creates first."""
        if self.event != "install":
            return []
        # Helm would refuse a template whose CRD has just been created outside of the release.
        templated = {diff.address for diff in self.diffs}
        missing = self.chart_crds.find_missing(self.live)
        return [manifest for manifest in missing if manifest.address not in templated]

    def check(self) -> None:
        """Fail if the cluster would not accept an object as the chart renders it."""
        self._check_kinds_are_served()
        mismatches = self._find_schema_mismatches()
        self._check_crds_are_current(mismatches)
        self._check_unknown_fields(mismatches)
        self._check_deleted_crds()

    def mark_unchecked(self, changes: Iterable[Change]) -> tuple[Change, ...]:
        """Mark the changes of objects whose kind the cluster doesn't serve yet."""
        unserved = {
            manifest.address for manifest in self._applied if manifest.ref in self.live.unserved
        }
        return tuple(replace(change, unchecked=change.address in unserved) for change in changes)

    def notes(self) -> Iterator[str]:
        if self.mode.new_kinds and self._applied:
            yield (
                "the chart's crds are created first. The release is installed only if the chart "
                "then renders what was previewed"
            )
        yield from self._outdated_crd_notes()

        for mismatch in self._find_schema_mismatches():
            if mismatch.unknown:
                yield (
                    f"the cluster drops {mismatch.describe(mismatch.unknown)}: the definition of "
                    "its kind has no such field"
                )
            if mismatch.need_newer_crd:
                yield (
                    f"{mismatch.describe(mismatch.need_newer_crd)} needs the definition that this "
                    "same upgrade brings, and helm does not wait for that: the cluster may refuse "
                    "or drop it. To be sure, deploy the definition first"
                )

        for definition in self._find_deleted_crds().values():
            yield (
                f"{definition.address} is deleted with every object of its kind, in every namespace"
            )

    @property
    def _applied(self) -> list[ChartManifest]:
        rendered = filter(None, (diff.after for diff in self.diffs))
        return [manifest for manifest in rendered if manifest.is_applied_on(self.event)]

    def _check_kinds_are_served(self) -> None:
        """Refuse an object whose kind the cluster won't serve when helm applies it.

        A render usually fails on such a kind, but not for a hook or when it writes to files.
        """
        created_first = _index_crds(self.crds_to_create)
        # Only a hook can run late enough to use a CRD from the templates.
        available_to_hooks = created_first | _index_crds(self._applied)

        for manifest in self._applied:
            ref = manifest.ref
            if ref not in self.live.unserved:
                continue
            available = available_to_hooks if manifest.is_hook else created_first
            definition = available.get(manifest.group_kind)
            if definition and ref.api_version in crd.served_schemas(definition):
                continue
            # An operator in the chart may create the kind before the hook runs.
            if manifest.is_hook and manifest.group_kind not in self.chart_crds.by_kind:
                continue

            names = {"kind": ref.kind, "version": ref.api_version}
            reason = replace(ERRORS["kind-unknown"].to_reason(names), kind="preparation-failed")
            raise StepFailed(_add_apply_advice(self.client, reason, self.chart_crds, self.mode))

    def _find_schema_mismatches(self) -> list[_SchemaMismatch]:
        in_cluster = crd.index_by_kind(self.live.objects.values())
        in_cluster |= _index_crds(self.crds_to_create)
        in_chart = self.chart_crds.by_kind | _index_crds(self._applied)
        changed = {diff.address for diff in self.diffs if diff.op != "same"}

        mismatches = []
        for manifest in self._applied:
            if manifest.address not in changed or manifest.group_kind not in in_cluster:
                continue
            obj = manifest.object
            violations = crd.schema_violations(obj, in_cluster[manifest.group_kind])

            remaining = violations
            newer_crd = in_chart.get(manifest.group_kind)
            if newer_crd and obj.api_version in crd.served_schemas(newer_crd):
                remaining = crd.schema_violations(obj, newer_crd)

            need_newer_crd = [path for path in violations if path not in remaining]
            unknown = [path for path in violations if remaining.get(path)]
            mismatches.append(_SchemaMismatch(manifest, need_newer_crd, unknown))
        return mismatches

    def _check_crds_are_current(self, mismatches: Sequence[_SchemaMismatch]) -> None:
        definitions = self.chart_crds.by_kind
        outdated = [
            mismatch
            for mismatch in mismatches
            if mismatch.need_newer_crd and mismatch.manifest.group_kind in definitions
        ]
        if not outdated:
            return

        addresses = {definitions[mismatch.manifest.group_kind].address for mismatch in outdated}
        command = format_apply_command(self.client, self.chart_crds.select(addresses), self.mode)
        first = outdated[0]
        reason = Reason(
            "preparation-failed",
            "the chart's crds are newer than the cluster's, which would drop or refuse "
            f"{first.describe(first.need_newer_crd)}",
            f"Helm never upgrades them. Apply them first: {command}.",
            names={"object": first.manifest.address},
        )
        raise StepFailed(reason)

    def _check_unknown_fields(self, mismatches: Sequence[_SchemaMismatch]) -> None:
        """Refuse unknown fields in a server-side apply. A patch drops them, and gets a note."""
        for mismatch in mismatches:
            manifest = mismatch.manifest
            source = manifest.source or "the render"
            if reason := ciphertext.undeclared_sops_reason(manifest.tree, mismatch.unknown, source):
                raise StepFailed(reason)
            if mismatch.unknown and self.apply_method.is_known_server_side(self.client):
                reason = Reason(
                    "preparation-failed",
                    f"the cluster would refuse {mismatch.describe(mismatch.unknown)}: the "
                    "definition of its kind has no such field",
                    "Remove the field, correct its name, or upgrade the CustomResourceDefinition "
                    "first.",
                    names={"object": manifest.address},
                )
                raise StepFailed(reason)

    def _find_deleted_crds(self) -> dict[GroupKind, LiveObject]:
        deleted = []
        for diff in self.diffs:
            stored = diff.manifest
            if diff.after is not None or stored.is_hook:
                continue
            if not has_keep_policy(self.live.get(stored.ref) or stored.object):
                deleted.append(stored)
        return _index_crds(deleted)

    def _check_deleted_crds(self) -> None:
        """Refuse to delete the CRD of an object that is meant to stay."""
        deleted = self._find_deleted_crds()
        for diff in self.diffs:
            manifest = diff.manifest
            if diff.op == "delete" or manifest.is_hook or manifest.group_kind not in deleted:
                continue
            name = deleted[manifest.group_kind].name
            reason = Reason(
                "preparation-failed",
                f"the chart's templates drop the definition {name}, which would also delete "
                f"{manifest.address}",
                f"To keep it: `kubectl annotate crd {name} helm.sh/resource-policy=keep`.",
                names={"object": manifest.address},
            )
            raise StepFailed(reason)

    def _outdated_crd_notes(self) -> Iterator[str]:
        """Describe how the cluster's CRDs will still differ from the chart's after the deploy."""
        outdated = []
        descriptions = []
        if self.event == "upgrade":
            for manifest in self.chart_crds.find_missing(self.live):
                outdated.append(manifest)
                descriptions.append(f"{manifest.object.name} (missing)")
        for manifest in self.chart_crds.manifests:
            live_crd = self.live.get(manifest.ref)
            if live_crd and (differences := crd.schema_differences(manifest.object, live_crd)):
                outdated.append(manifest)
                fields = join_names(differences, _MAX_DIFFERENCES_SHOWN)
                descriptions.append(f"{manifest.object.name} ({fields})")

        if outdated:
            advice = format_apply_command(self.client, outdated[:_MAX_FILES_IN_COMMAND], self.mode)
            if len(outdated) > _MAX_FILES_IN_COMMAND:
                advice += "; a preview then names the rest"
            yield (
                "the cluster differs from the chart's crds, and the deploy does not change that: "
                f"{join_names(descriptions, _MAX_DIFFERENCES_SHOWN)}. If the chart's are newer, "
                f"apply them: {advice}"
            )

        refs = [manifest.ref for manifest in self.chart_crds.manifests]
        if denied := [ref.name for ref in refs if ref in self.live.denied]:
            yield (
                "the chart's crds are not compared with the cluster: this account is not allowed "
                f"to get {join_names(denied)}"
            )


def _index_crds(manifests: Iterable[ChartManifest]) -> dict[GroupKind, LiveObject]:
    return crd.index_by_kind(manifest.object for manifest in manifests)
