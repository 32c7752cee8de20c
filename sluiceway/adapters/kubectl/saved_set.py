"""Writes the file that a preview diffs and a deploy applies.

It contains the rendered manifests and, if the stack prunes, the new inventory. With
``ignoreDifferences``, some manifests are first rewritten to leave the ignored fields alone.
"""

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from typing import TypeVar

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.live_objects import read_by_name
from sluiceway.adapters.kubectl.cluster.readings import Pair, pair_with_live
from sluiceway.adapters.kubectl.manifests.manifest import MAX_SET_BYTES, Manifest
from sluiceway.adapters.kubectl.manifests.rendering import Rendered, render
from sluiceway.adapters.kubectl.manifests.sources import SourceReader
from sluiceway.adapters.kubectl.manifests.subsets import join_manifests
from sluiceway.adapters.kubectl.private_files import SET_FILE
from sluiceway.adapters.kubectl.pruning.inventory import build_inventory_manifest
from sluiceway.adapters.kubectl.pruning.planning import Pruning, plan_pruning
from sluiceway.adapters.kubectl.stages.dependencies import (
    read_missing_dependencies,
    silence_dependency_errors,
)
from sluiceway.adapters.kubernetes import gojson
from sluiceway.adapters.kubernetes.ignore_differences.live_values import (
    at_risk_in_apply,
    keep_ignored,
)
from sluiceway.adapters.kubernetes.objects import LiveObject, as_mapping
from sluiceway.model.trees import is_same_tree

_Result = TypeVar("_Result")

_UNKNOWN_SOPS_FIELD = ".sops: field not declared in schema"


@dataclass(frozen=True, slots=True)
class SavedSet:
    """A stack's set, both as the code declares it and as it was written to disk."""

    kubectl: Kubectl
    """Runs commands on the file. Its manifests reflect ``ignoreDifferences``."""
    rendered: Rendered
    """The manifests as the code declares them."""
    content: bytes = field(repr=False)
    """The manifests as the code declares them, followed by the inventory."""
    pruning: Pruning | None = None
    digest: str = field(default="", repr=False)
    """The digest of the file."""

    @property
    def deletes(self) -> list[LiveObject]:
        """The objects that a deploy deletes."""
        return [candidate.live for candidate in self.pruning.deletes] if self.pruning else []

    def write(self) -> "SavedSet":
        """Write the file, so that applying it leaves the ignored fields as they are now."""
        kubectl = replace(self.kubectl, manifests=self.rendered.manifests)
        content = self.content

        if rewritten := _rewrite_for_ignored_fields(kubectl):
            by_identity = {manifest.identity: manifest for manifest in kubectl.manifests}
            by_identity |= {manifest.identity: manifest for manifest in rewritten}
            kubectl = replace(kubectl, manifests=tuple(by_identity.values()))
            content = join_manifests(kubectl.objects)

        digest = kubectl.files.write(SET_FILE, content)
        return replace(self, kubectl=kubectl, digest=digest)


def run_with_set(kubectl: Kubectl, action: Callable[[SavedSet], _Result]) -> _Result:
    """Write the set, and pass it to ``action``.

    An encrypted custom object first stays encrypted, because its operator may decrypt it. If the
    cluster then says that its kind has no field ``sops``, that kind is decrypted for a new attempt.
    """
    quiet_commands = replace(kubectl.commands, expected_errors=(_UNKNOWN_SOPS_FIELD,))
    plain_kinds: set[str] = set()
    while True:
        reader = SourceReader(kubectl.workplace, plain_kinds=plain_kinds)
        rendered = render(kubectl.workplace, kubectl.commands, reader)
        encrypted_kinds = {
            manifest.kind
            for manifest in rendered.manifests
            if "lastmodified" in as_mapping(manifest.tree.get("sops"))
        }
        if encrypted_kinds <= plain_kinds:
            return action(_save_set(kubectl, rendered))
        try:
            return action(_save_set(replace(kubectl, commands=quiet_commands), rendered))
        except StepFailed as error:
            kind = error.reason.names.get("kind", "")
            if error.reason.id != "sops-field" or kind in plain_kinds:
                raise
            plain_kinds.add(kind)


def _save_set(kubectl: Kubectl, rendered: Rendered) -> SavedSet:
    """Add the inventory if the stack prunes, and write the set."""
    if rendered.refusal:
        raise StepFailed(rendered.refusal)

    kubectl = replace(kubectl, manifests=rendered.manifests)
    if not kubectl.target.prune:
        return SavedSet(kubectl, rendered, rendered.content).write()

    pruning = plan_pruning(kubectl)
    inventory = build_inventory_manifest(
        pruning.inventory,
        stack_id=kubectl.workplace.stack.id,
        listing=pruning.listing,
        leaving_mark=pruning.leaving_mark,
        user_metadata=kubectl.target.inventory_metadata,
    )
    kubectl = replace(kubectl, inventory=inventory)
    content = rendered.content + join_manifests([inventory])
    return SavedSet(kubectl, rendered, content, pruning=pruning).write()


def _rewrite_for_ignored_fields(kubectl: Kubectl) -> list[Manifest]:
    """Return a new version of each manifest that would otherwise change an ignored field."""
    target = kubectl.target
    rewritten = []
    for pair in _read_objects_with_ignore_rules(kubectl):
        manifest, live = pair.manifest, pair.live
        if live is None:
            continue
        ignored = target.ignore_rules.paths_for(live)
        at_risk = at_risk_in_apply(live, target.manager)
        tree = keep_ignored(manifest.tree, live.tree, ignored, at_risk)
        if not is_same_tree(tree, manifest.tree):
            rewritten.append(replace(manifest, tree=tree, text=gojson.dump(tree, MAX_SET_BYTES)))
    return rewritten


def _read_objects_with_ignore_rules(kubectl: Kubectl) -> tuple[Pair, ...]:
    manifests = [
        manifest
        for manifest in kubectl.manifests
        if kubectl.target.ignore_rules.may_select(manifest.kind, manifest.name)
    ]
    if not manifests:
        return ()

    try:
        live_objects = read_by_name(silence_dependency_errors(kubectl), manifests)
    except StepFailed:
        # The read fails if the set itself brings the CRD of one of the objects.
        missing = read_missing_dependencies(kubectl)
        if missing is None:
            raise
        live_objects = read_by_name(kubectl, missing.select_readable(manifests))
    return pair_with_live(manifests, live_objects, kubectl.target.namespace)
