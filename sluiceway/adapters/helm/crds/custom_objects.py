"""Checks the custom objects of a deploy against their definitions: the cluster's, and those that the chart brings."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import RenderMode
from sluiceway.adapters.helm.comparison import ManifestDiff
from sluiceway.adapters.helm.crds.directory import Crds, apply_command, ask_crds, read_crds
from sluiceway.adapters.helm.errors import ERRORS
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.manifests import ChartManifest, Event, says_keep
from sluiceway.adapters.helm.release import ApplyMethod
from sluiceway.adapters.kubernetes import ciphertext, crd
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef, api_group, is_built_in
from sluiceway.model.changes import Change
from sluiceway.model.paths import Path, write_path
from sluiceway.model.reasons import Reason
from sluiceway.model.text import join_names

_MOST = 12
"""How many files the command in a note names."""


def crds_for_upgrade(
    client: HelmClient, compared: Iterable[ManifestDiff], mode: RenderMode
) -> Crds | Reason:
    """Read the ``crds`` where an upgrade changes a custom object, or anything of a chart that plainly has some."""
    changed = [it.either for it in compared if it.op != "same"]
    plainly = client.target.is_local and (client.chart_directory / "crds").is_dir()
    needed = any(plainly or not is_built_in(item.object.group) for item in changed)
    return read_crds(client, ask_crds(client), mode) if needed else Crds()


def definitions_wanted(compared: Iterable[ManifestDiff], brought: Crds) -> Iterator[ObjectRef]:
    """Yield the definitions that have to be read from the cluster."""
    yield from (item.ref for item in brought.items)
    kinds = {
        it.either.group_kind for it in compared if it.op in ("create", "update")
    } - brought.kinds.keys()
    for group, kind in sorted(kinds):
        names = () if is_built_in(group) else crd.likely_names(group, kind)
        yield from (ObjectRef(crd.API_VERSION, crd.KIND, None, name) for name in names)


def with_crds_hint(client: HelmClient, reason: Reason, mode: RenderMode) -> Reason:
    """Return why a render failed; with the way out where it lacks a kind that the chart's ``crds`` have."""
    brought = read_crds(client, ask_crds(client), mode) if reason.detail == "kind-unknown" else None
    return _with_command(client, reason, brought, mode) if isinstance(brought, Crds) else reason


def _with_command(client: HelmClient, reason: Reason, brought: Crds, mode: RenderMode) -> Reason:
    version, kind = reason.names.get("version", ""), reason.names.get("kind", "")
    definition = brought.kinds.get((api_group(version), kind))
    if definition is None or version not in crd.served_schemas(definition):
        return reason
    needed = [it for it in brought.items if it.address == definition.address]
    command = apply_command(client, [*needed, *brought.missing(ClusterState())], mode)
    return replace(
        reason,
        next_step=f"The chart's crds have it, and helm upgrades none. Apply them first: {command}.",
    )


@dataclass(frozen=True, slots=True)
class _Misfit:
    """Where an object does not fit the definition that the cluster has when the release goes out.

    ``newer`` are the paths that the chart's own definition takes, ``unknown`` the fields that neither has.
    """

    item: ChartManifest
    newer: Sequence[Path]
    unknown: Sequence[Path]

    def at(self, paths: Sequence[Path]) -> str:
        return f"{join_names([write_path(path) for path in paths])} of {self.item.address}"


@dataclass(frozen=True, slots=True)
class CustomKinds:
    """The custom kinds of one deploy."""

    client: HelmClient
    mode: RenderMode
    event: Event
    compared: Sequence[ManifestDiff]
    brought: Crds
    live: ClusterState
    method: ApplyMethod

    @property
    def made(self) -> list[ChartManifest]:
        """What the deploy makes of the ``crds``. What the templates have too is left to them: helm would refuse it."""
        templated = {it.address for it in self.compared}
        missing = self.brought.missing(self.live) if self.event == "install" else ()
        return [item for item in missing if item.address not in templated]

    def refusal(self) -> Reason | None:
        """Return why the cluster would not take an object as the chart renders it, or None."""
        return (
            next(self._unserved(), None)
            or self._newer()
            or next(self._unknown(), None)
            or self._taken_along()
        )

    def marked(self, changes: Iterable[Change]) -> tuple[Change, ...]:
        """Return the changes, those as unchecked whose kinds the cluster does not serve yet."""
        new = {item.address for item in self._applied() if item.ref in self.live.unserved}
        return tuple(replace(it, unchecked=it.address in new) for it in changes)

    def notes(self) -> Iterator[str]:
        """Say what the row can't."""
        if self.mode.new_kinds and any(self._applied()):
            yield (
                "the kinds of the chart's crds are made first, and the release only if the chart then renders what was "
                "previewed"
            )
        yield from self._left_alone()
        for it in self._misfits():
            if it.unknown:
                yield f"the cluster drops {it.at(it.unknown)}: the definition of its kind has no such field"
            if it.newer:
                yield (
                    f"{it.at(it.newer)} needs the definition that this same upgrade brings, and helm does not wait for "
                    "that: the cluster may refuse or drop it. To be sure, deploy the definition first"
                )
        for gone in self._deleted().values():
            yield f"{gone.address} is deleted with every object of its kind, in every namespace"

    def _applied(self) -> Iterator[ChartManifest]:
        return (it.after for it in self.compared if it.after and it.after.made_by(self.event))

    def _deleted(self) -> dict[tuple[str, str], LiveObject]:
        dropped = (it.either for it in self.compared if it.after is None and not it.either.hook)
        return crd.index_by_kind(
            it.object for it in dropped if not says_keep((self.live.get(it.ref) or it).tree)
        )

    def _taken_along(self) -> Reason | None:
        """Return the reason where an object that the row lets stay would go with the definition of its kind."""
        deleted = self._deleted()
        staying = (it.either for it in self.compared if it.op != "delete" and not it.either.hook)
        item = next((item for item in staying if item.group_kind in deleted), None)
        if item is None:
            return None
        name = deleted[item.group_kind].name
        return Reason(
            "preparation-failed",
            f"the chart's templates drop the definition {name}, which would take {item.address} along",
            f"Have helm leave it: `kubectl annotate crd {name} helm.sh/resource-policy=keep`.",
            names={"object": item.address},
        )

    def _unserved(self) -> Iterator[Reason]:
        """Yield what no render has told: helm does not look at the kinds of hooks, nor at any in a render to files."""
        first = crd.index_by_kind(item.object for item in self.made)
        later = first | crd.index_by_kind(item.object for item in self._applied())
        for item in self._applied():
            named, definition = item.ref, (later if item.hook else first).get(item.group_kind)
            if named not in self.live.unserved or (
                definition and named.api_version in crd.served_schemas(definition)
            ):
                continue
            if item.hook and item.group_kind not in self.brought.kinds:
                continue  # an operator of the chart may make the kind before the hook runs
            yield _with_command(self.client, _no_such_kind(named), self.brought, self.mode)

    def _misfits(self) -> Iterator[_Misfit]:
        there = crd.index_by_kind(
            [*self.live.objects.values(), *(item.object for item in self.made)]
        )
        charts = self.brought.kinds | crd.index_by_kind(item.object for item in self._applied())
        changed = {it.address for it in self.compared if it.op != "same"}
        for item in self._applied():
            if item.address in changed and item.group_kind in there:
                found = crd.schema_violations(item.object, there[item.group_kind])
                own = charts.get(item.group_kind)
                has_version = own and item.object.api_version in crd.served_schemas(own)
                still = crd.schema_violations(item.object, own) if own and has_version else found
                newer, unknown = (
                    [at for at in found if at not in still],
                    [at for at in found if still.get(at)],
                )
                yield _Misfit(item, newer, unknown)

    def _newer(self) -> Reason | None:
        brought = self.brought.kinds
        found = [it for it in self._misfits() if it.newer and it.item.group_kind in brought]
        if not found:
            return None
        needed = {brought[it.item.group_kind].address for it in found}
        command = apply_command(
            self.client, (item for item in self.brought.items if item.address in needed), self.mode
        )
        return Reason(
            "preparation-failed",
            f"the chart's crds are newer than the cluster's, which would drop or refuse {found[0].at(found[0].newer)}",
            f"Helm upgrades none of them. Apply them first: {command}.",
            names={"object": found[0].item.address},
        )

    def _unknown(self) -> Iterator[Reason]:
        """Yield the fields that fail a server-side apply. Any other one loses them, which a note says."""
        for it in self._misfits():
            if encrypted := ciphertext.undeclared_sops_reason(
                it.item.tree, it.unknown, it.item.source or "the render"
            ):
                yield encrypted
            if it.unknown and self.method.ask(self.client) is True:
                yield Reason(
                    "preparation-failed",
                    f"the cluster would refuse {it.at(it.unknown)}: the definition of its kind has no such field",
                    "Take the field out, correct its name, or upgrade the CustomResourceDefinition first.",
                    names={"object": it.item.address},
                )

    def _left_alone(self) -> Iterator[str]:
        """Say where the cluster is not as the chart's ``crds`` are, and stays so."""
        other = [
            (item, "not there")
            for item in self.brought.missing(self.live)
            if self.event == "upgrade"
        ]
        for item in self.brought.items:
            there = self.live.get(item.ref)
            if there and (differences := crd.schema_differences(item.object, there)):
                other.append((item, join_names(differences, 3)))
        if other:
            command = apply_command(self.client, (item for item, _ in other[:_MOST]), self.mode)
            yield (
                "the cluster differs from the chart's crds, and the deploy leaves it so: "
                f"{join_names([f'{item.object.name} ({how})' for item, how in other], 3)}. If the chart's are the newer "  # noqa: E501
                f"ones: {command}" + ("; a preview then names the rest" if other[_MOST:] else "")
            )
        denied = [item.object.name for item in self.brought.items if item.ref in self.live.denied]
        if denied:
            yield f"the chart's crds are not compared with the cluster: this account may not get {join_names(denied)}"


def _no_such_kind(named: ObjectRef) -> Reason:
    reason = ERRORS["kind-unknown"].to_reason({"kind": named.kind, "version": named.api_version})
    return replace(reason, kind="preparation-failed")
