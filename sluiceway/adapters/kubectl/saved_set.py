"""The rendered set on disk, with its inventory: what a preview asks about, and a deploy applies."""

from dataclasses import dataclass, field, replace

from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.live_objects import read_named
from sluiceway.adapters.kubectl.cluster.readings import ClusterReadings, Pair, pair
from sluiceway.adapters.kubectl.commands import MANIFESTS, KubectlTarget
from sluiceway.adapters.kubectl.manifests import documents
from sluiceway.adapters.kubectl.manifests.documents import SIZE_LIMIT, Manifest
from sluiceway.adapters.kubectl.manifests.rendering import Rendered, render
from sluiceway.adapters.kubectl.pruning.inventory import inventory_manifest
from sluiceway.adapters.kubectl.pruning.planning import Pruning, plan_pruning
from sluiceway.adapters.kubectl.stages.dependencies import Missing, expecting
from sluiceway.adapters.kubernetes import gojson
from sluiceway.adapters.kubernetes.ignore_differences.live_values import (
    at_risk_in_apply,
    keep_ignored,
)
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.results import Failure
from sluiceway.model.trees import is_same_tree


@dataclass(frozen=True, slots=True)
class SavedSet:
    """``rendered`` and ``content`` are the set as the code has it; ``content`` includes the inventory.

    ``kubectl`` and ``digest`` are for the file on disk, which differs from that only by ``ignoreDifferences``.
    """

    kubectl: Kubectl
    rendered: Rendered
    content: bytes = field(repr=False)
    pruning: Pruning | None = None
    digest: str = field(default="", repr=False)

    @property
    def deletes(self) -> list[LiveObject]:
        """The objects that a deploy deletes."""
        return [candidate.live for candidate in self.pruning.deletes] if self.pruning else []

    def write(self) -> "SavedSet | Failure":
        """Write the file, such that an apply leaves the fields of ``ignoreDifferences`` as they are now."""
        kubectl, content = replace(self.kubectl, manifests=self.rendered.manifests), self.content
        pairs = _with_ignored_fields(kubectl)
        if isinstance(pairs, Failure):
            return pairs
        if anew := {
            found.identity: found for each in pairs if (found := _restated(kubectl.target, each))
        }:
            kubectl = replace(
                kubectl,
                manifests=tuple(anew.get(each.identity, each) for each in kubectl.manifests),
            )
            content = documents.as_set(kubectl.objects)
        return replace(self, kubectl=kubectl, digest=kubectl.commands.write(MANIFESTS, content))


def save_set(kubectl: Kubectl) -> SavedSet | Failure:
    """Render the stack, add the inventory where it prunes, and write the set."""
    rendered = render(kubectl.place, kubectl.commands)
    if isinstance(rendered, Failure):
        return rendered
    if rendered.refusal:
        return Failure(rendered.refusal)
    kubectl = replace(kubectl, manifests=rendered.manifests)
    if not kubectl.target.prune:
        return SavedSet(kubectl, rendered, rendered.content).write()
    pruning = plan_pruning(kubectl)
    if isinstance(pruning, Failure):
        return pruning
    found, stack = pruning.inventory, kubectl.place.stack.id
    inventory = inventory_manifest(
        found, stack, pruning.objects, pruning.mark, kubectl.target.inventory_metadata
    )
    content = rendered.content + documents.as_set([inventory])
    return SavedSet(replace(kubectl, inventory=inventory), rendered, content, pruning).write()


def _with_ignored_fields(kubectl: Kubectl) -> tuple[Pair, ...] | Failure:
    wanted = [
        each
        for each in kubectl.manifests
        if kubectl.target.ignored.may_select(each.kind, each.name)
    ]
    if not wanted:
        return ()
    live = read_named(expecting(kubectl), wanted)
    if isinstance(live, Failure) and (missing := Missing.read(kubectl)):
        live = read_named(kubectl, missing.readable(wanted))
    return (
        live
        if isinstance(live, Failure)
        else pair(wanted, ClusterReadings(live=tuple(live)), kubectl.target.namespace).pairs
    )


def _restated(target: KubectlTarget, both: Pair) -> Manifest | None:
    """Return a manifest as it has to be applied; None where that is as the code has it."""
    manifest, live = both.manifest, both.live
    if live is None:
        return None
    tree = keep_ignored(
        manifest.tree,
        live.tree,
        target.ignored.paths_for(live),
        at_risk_in_apply(live, target.manager),
    )
    return (
        None
        if is_same_tree(tree, manifest.tree)
        else replace(manifest, tree=tree, text=gojson.dump(tree, SIZE_LIMIT))
    )
