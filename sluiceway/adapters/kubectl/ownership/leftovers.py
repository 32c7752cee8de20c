"""Finds ownership that does not match the manifests, although no value differs.

``kubectl diff`` shows none of it, but it matters later. A field that the stack does not own stays
in the cluster when it is removed from the manifests, and an object of which the stack owns nothing
is never pruned. A deploy fixes that. It does not remove fields that only a former owner has.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field

from sluiceway.adapters.kubectl.cluster.readings import Pair
from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubernetes.defaults import is_server_default
from sluiceway.adapters.kubernetes.field_managers import (
    CONTROLLER_NAME,
    is_client_side,
    is_deploy_command,
    is_takeover,
)
from sluiceway.adapters.kubernetes.field_sets import OwnershipComparison, compare_ownership
from sluiceway.adapters.kubernetes.helm_ownership import OWNERSHIP_PATHS
from sluiceway.adapters.kubernetes.ignore_differences.rules import NO_IGNORE_RULES, IgnoreRules
from sluiceway.adapters.kubernetes.managed_fields import (
    BEFORE_FIRST_APPLY,
    ManagedFieldsEntry,
    UnreadableFields,
    managed_entries,
    with_managed_fields,
    with_string_data,
)
from sluiceway.adapters.kubernetes.object_changes import format_paths
from sluiceway.adapters.kubernetes.objects import LiveObject, as_mapping, is_built_in
from sluiceway.adapters.kubernetes.tree_diff import TreeDiff
from sluiceway.model.order import sorted_unique
from sluiceway.model.paths import Path
from sluiceway.model.text import format_count, join_names
from sluiceway.model.trees import get_at_path

_DEPLOY_TOOLS = re.compile(
    r"kubectl-client-side-apply|(?:helm|kustomize)-controller|argocd.*|kapp"
    r"|HashiCorp|Terraform|pulumi.*"
)
"""Managers that deploy whole objects, in addition to those that ``is_deploy_command`` knows."""

_ADDING_CONTROLLERS = (
    "kube-controller-manager",
    "kube-scheduler",
    "clusterrole-aggregation-controller",
    "cert-manager-cainjector",
)
"""Managers that only ever add to what others deploy."""

_VOLUME_BINDING_PATHS = (("spec", "storageClassName"), ("spec", "volumeName"), ("spec", "claimRef"))
"""These tie a claim to its volume, so no note may suggest removing them."""

_KIND_WITHOUT_OWNERS = ("certificates.k8s.io", "CertificateSigningRequest")
"""The API server lets nobody own the spec of this kind."""

_MAX_NAMES = 10


@dataclass(slots=True)
class Leftovers:
    """The findings for a set. Each dictionary maps a note to the addresses that it is about."""

    fixed_by_deploy: dict[str, list[str]] = field(default_factory=dict)
    kept_by_others: dict[str, list[str]] = field(default_factory=dict)
    taken_over: list[LiveObject] = field(default_factory=list)
    """The objects that a user deployed, and that the stack takes over without changing a value."""


def find_leftovers(
    pairs: Iterable[Pair],
    manager: str,
    changed_addresses: set[str],
    ignore_rules: IgnoreRules = NO_IGNORE_RULES,
) -> Leftovers:
    leftovers = Leftovers()
    for pair in pairs:
        live = pair.live
        if live is None or (live.group, live.kind) == _KIND_WITHOUT_OWNERS:
            continue

        inspector = _OwnershipInspector(pair.manifest, live, manager, ignore_rules)
        with suppress(UnreadableFields):
            # An object that changes is applied anyway.
            mismatches = [] if live.address in changed_addresses else inspector.compare_with_stack()
            for note in mismatches:
                if not inspector.stack_entry and is_takeover(pair.manifest.tree, live, manager):
                    leftovers.taken_over.append(live)
                else:
                    leftovers.fixed_by_deploy.setdefault(note, []).append(live.address)
            for note in inspector.describe_undeclared_fields():
                leftovers.kept_by_others.setdefault(note, []).append(live.address)
    return leftovers


def format_grouped_notes(addresses_by_note: Mapping[str, list[str]]) -> Iterator[str]:
    """Yield each note once, preceded by all the objects that it is about."""
    for note, addresses in addresses_by_note.items():
        names = join_names(sorted_unique(addresses), limit=_MAX_NAMES)
        yield f"each of {names}: {note}" if len(addresses) > 1 else f"{names}: {note}"


def is_migrated_by_deploy(entry: ManagedFieldsEntry, manifest: Manifest) -> bool:
    """Check whether the deploy removes an entry's undeclared fields, as the row then shows."""
    return is_client_side(entry) and entry.api_version == manifest.api_version


class _OwnershipInspector:
    """Compares one manifest with the managed fields of its live object."""

    def __init__(
        self, manifest: Manifest, live: LiveObject, manager: str, ignore_rules: IgnoreRules
    ) -> None:
        self._manifest = manifest
        self._live = live
        self._declared = with_string_data(manifest.tree) if live.is_secret else manifest.tree
        self._ignored = ignore_rules.paths_for(live)

        entries = [entry for entry in managed_entries(live) if entry.subresource is None]
        self.stack_entry = next((entry for entry in entries if entry.is_applied_by(manager)), None)
        self._other_entries = [entry for entry in entries if entry is not self.stack_entry]

    def compare_with_stack(self) -> list[str]:
        """Describe how the fields that the stack owns differ from those that it declares."""
        manifest, live = self._manifest, self._live
        comparison = compare_ownership(
            manifest.tree,
            self.stack_entry.fields if self.stack_entry else {},
            live.tree,
            others=[
                entry.fields
                for entry in self._other_entries
                if entry.api_version == manifest.api_version
            ],
            built_in=is_built_in(live.group),
        )
        unowned = self._without_ignored(comparison.unowned)
        if unowned and self.stack_entry is None:
            return [self._describe_unowned_object()]

        notes = []
        # If the manifest leaves a map empty, whoever fills it takes it over.
        if unowned := [path for path in unowned if get_at_path(manifest.tree, path) != {}]:
            managed_fields = live.metadata.get("managedFields")
            declared = with_managed_fields(LiveObject(manifest.tree), managed_fields)
            notes.append(f"the stack does not own {_format_fields(declared, unowned)} yet")
        if undeclared := self._without_ignored(comparison.undeclared):
            fields = _format_fields(live, undeclared)
            notes.append(f"the stack still owns {fields}, which no manifest sets (the value stays)")
        return notes

    def describe_undeclared_fields(self) -> Iterator[str]:
        """Describe the fields that no manifest declares, and that no deploy will remove."""
        if count := self._count_orphaned_secret_keys():
            stay, pronoun = ("stays", "it") if count == 1 else ("stay", "them")
            yield (
                f"{format_count(count, 'key')} that the manifest no longer sets {stay} in the "
                f"cluster: no deploy removes what was written as stringData. Remove {pronoun} "
                "with `kubectl edit secret`"
            )

        for entry in self._other_entries:
            if entry.manager in _ADDING_CONTROLLERS or is_migrated_by_deploy(entry, self._manifest):
                continue
            kept_paths = self._without_ignored(self._find_paths_of_former_owner(entry))
            if paths := [path for path in kept_paths if path not in OWNERSHIP_PATHS]:
                are, stay = ("is", "stays") if len(paths) == 1 else ("are", "stay")
                yield (
                    f"{format_count(len(paths), 'field')} that no manifest sets {are} owned by "
                    f"{_format_owner(entry)} and {stay}: {_format_fields(self._live, paths)}. "
                    "Remove unwanted fields by hand, and add the others to the manifest"
                )

    def _describe_unowned_object(self) -> str:
        entries = [
            entry for entry in self._other_entries if entry.manager not in _ADDING_CONTROLLERS
        ]
        note = "the stack does not own it yet"
        if owners := join_names(sorted_unique(map(_format_owner, entries))):
            note += f"; it is owned by {owners}"
        return note

    def _find_paths_of_former_owner(self, entry: ManagedFieldsEntry) -> list[Path]:
        """Return an entry's undeclared paths, unless it only adds fields beside the stack's."""
        live = self._live
        comparison = self._compare(entry)
        # The server creates this entry if a manifest without any field is applied twice.
        declares_nothing = not comparison.shared_count and not comparison.unowned
        if entry.manager == BEFORE_FIRST_APPLY and declares_nothing:
            return []

        paths = comparison.undeclared
        if entry.operation == "Update" and is_built_in(live.group):
            paths = [
                path
                for path in paths
                if path[:2] not in _VOLUME_BINDING_PATHS and not is_server_default(live.tree, path)
            ]
        if not paths or comparison.shared_count or self._has_deployed_object(entry):
            return paths

        # This entry only adds fields. Unless it was applied by someone other than a controller,
        # only the fields that the stack is about to give up are reported.
        released = set(self._compare(self.stack_entry).undeclared) if self.stack_entry else set()
        is_applier = entry.operation == "Apply" and not CONTROLLER_NAME.search(entry.manager)
        return [path for path in paths if is_applier or path in released]

    def _has_deployed_object(self, entry: ManagedFieldsEntry) -> bool:
        if is_deploy_command(entry) or _DEPLOY_TOOLS.fullmatch(entry.manager):
            return True
        # The creator of an object owns its maps themselves, even after losing all their keys.
        return entry.operation == "Update" and any(
            "." in as_mapping(entry.fields.get(f"f:{key}"))
            for key, value in self._declared.items()
            if value
        )

    def _count_orphaned_secret_keys(self) -> int:
        """Count keys that were written as ``stringData``. Nobody owns their copies in ``data``."""
        if not self._live.is_secret or self.stack_entry is None:
            return 0

        # If the deploy removes the last owned key of `data`, the whole map goes with it.
        stack_fields = self.stack_entry.fields
        gives_up_data = stack_fields.get("f:data") and not self._manifest.tree.get("data")
        if gives_up_data and not any("f:data" in entry.fields for entry in self._other_entries):
            return 0

        owned_elements = set(as_mapping(stack_fields.get("f:data")))
        for entry in self._other_entries:
            owned_elements.update(as_mapping(entry.effective_fields(self._live).get("f:data")))
        undeclared_keys = as_mapping(self._live.tree.get("data")).keys() - self._declared["data"]
        unowned: list[Path] = [
            ("data", key) for key in undeclared_keys if f"f:{key}" not in owned_elements
        ]
        return len(self._without_ignored(unowned))

    def _compare(self, entry: ManagedFieldsEntry) -> OwnershipComparison:
        fields = entry.effective_fields(self._live)
        return compare_ownership(self._declared, fields, self._live.tree, built_in=False)

    def _without_ignored(self, paths: Iterable[Path]) -> list[Path]:
        return [path for path in paths if not self._ignored.covers(path)]


def _format_owner(entry: ManagedFieldsEntry) -> str:
    return f"{entry.manager} ({entry.operation})"


def _format_fields(live: LiveObject, paths: list[Path]) -> str:
    """List paths for a note. Metadata comes last, because every tool leaves labels there."""
    fields = format_paths(live, TreeDiff(live).name_paths(paths))
    return join_names(sorted(fields, key=lambda name: name.startswith("metadata")), _MAX_NAMES)
