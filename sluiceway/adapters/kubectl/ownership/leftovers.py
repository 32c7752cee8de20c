"""Fields that the stack states and does not own yet, and fields that nobody states and a former owner keeps.

kubectl's diff shows neither. But a field that the stack does not own stays when it leaves the manifests, and an object
of which it owns nothing is never pruned (decision 0121).
"""

import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field

from sluiceway.adapters.kubectl.cluster.readings import Pair
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubernetes.defaults import is_server_default
from sluiceway.adapters.kubernetes.field_managers import (
    CONTROLLER_NAME,
    is_client_side,
    is_deploy_command,
    is_takeover,
)
from sluiceway.adapters.kubernetes.field_sets import compare_ownership
from sluiceway.adapters.kubernetes.helm_ownership import OWNERSHIP_PATHS
from sluiceway.adapters.kubernetes.ignore_differences.paths import IgnoredPaths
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
from sluiceway.model.text import join_names
from sluiceway.model.trees import get_at_path

_OTHER_DEPLOYERS = re.compile(
    r"kubectl-client-side-apply|(?:helm|kustomize)-controller|argocd.*|kapp|HashiCorp|Terraform|pulumi.*"
)
"""Field managers that deploy whole objects, beside those that a person runs (``field_managers.deploys``)."""

_CONTROLLERS = frozenset(
    {
        "kube-controller-manager",
        "kube-scheduler",
        "clusterrole-aggregation-controller",
        "cert-manager-cainjector",
    }
)
"""Field managers that only ever add to what others deploy."""

_BOUND = frozenset({("spec", "storageClassName"), ("spec", "volumeName"), ("spec", "claimRef")})
"""What ties a claim to its volume: nobody should be told to take it out."""

_UNTRACKED = ("certificates.k8s.io", "CertificateSigningRequest")
"""The API server lets nobody hold its spec."""


@dataclass(slots=True)
class Leftovers:
    """The addresses of objects, by what is said of them: ``unheld`` a deploy puts in order, ``left`` it does not.

    ``taken_over`` are the objects that a person deployed, of which no value changes.
    """

    unheld: dict[str, list[str]] = field(default_factory=dict)
    left: dict[str, list[str]] = field(default_factory=dict)
    taken_over: list[LiveObject] = field(default_factory=list)


def grouped_notes(objects: dict[str, list[str]]) -> Iterator[str]:
    """Yield one sentence for all objects of which the same is said."""
    for said, addresses in objects.items():
        yield f"{'each of ' if len(addresses) > 1 else ''}{join_names(sorted_unique(addresses), limit=10)}: {said}"


def find_leftovers(
    pairs: Iterable[Pair], manager: str, changing: set[str], ignored: IgnoreRules = NO_IGNORE_RULES
) -> Leftovers:
    """Look at the managed fields of the live objects; of those that are ``changing`` only at what others keep."""
    result = Leftovers()
    for pair in pairs:
        live = pair.live
        if live is None or (live.group, live.kind) == _UNTRACKED:
            continue
        entries = [entry for entry in managed_entries(live) if entry.subresource is None]
        own = next((entry for entry in entries if entry.is_applied_by(manager)), None)
        others = [entry for entry in entries if entry is not own]
        theirs = ignored.paths_for(live)
        with suppress(UnreadableFields):
            for said in (
                ()
                if live.address in changing
                else _unheld(pair.manifest, live, own, others, theirs)
            ):
                if own is None and is_takeover(pair.manifest.tree, live, manager):
                    result.taken_over.append(live)
                else:
                    result.unheld.setdefault(said, []).append(live.address)
            for said in _left(pair.manifest, live, own, others, theirs):
                result.left.setdefault(said, []).append(live.address)
    return result


def _unheld(
    manifest: Manifest,
    live: LiveObject,
    own: ManagedFieldsEntry | None,
    others: list[ManagedFieldsEntry],
    theirs: IgnoredPaths,
) -> Iterator[str]:
    fields = [entry.fields for entry in others if entry.api_version == manifest.api_version]
    found = compare_ownership(
        manifest.tree,
        own.fields if own else {},
        live.tree,
        others=fields,
        built_in=is_built_in(live.group),
    )
    unheld, unstated = (
        [path for path in paths if not theirs.covers(path)]
        for paths in (found.unowned, found.undeclared)
    )
    if unheld and own is None:
        holders = join_names(
            sorted_unique(_holder(entry) for entry in others if entry.manager not in _CONTROLLERS)
        )
        yield f"the stack does not hold it yet{holders and f'; it is held by {holders}'}"
    # Whoever fills a map that the manifest leaves empty takes it over.
    elif filled := [path for path in unheld if get_at_path(manifest.tree, path) != {}]:
        stated = with_managed_fields(LiveObject(manifest.tree), live.metadata.get("managedFields"))
        yield f"the stack does not hold {_paths(stated, filled)} yet"
    if unstated:
        yield f"the stack still holds {_paths(live, unstated)}, which no manifest states (the value stays)"


def _left(
    manifest: Manifest,
    live: LiveObject,
    own: ManagedFieldsEntry | None,
    others: list[ManagedFieldsEntry],
    theirs: IgnoredPaths,
) -> Iterator[str]:
    if live.is_secret and own:
        yield from _stranded_keys(manifest, live, own, others, theirs)
    for entry in others:
        if entry.manager in _CONTROLLERS or migrates(entry, manifest):
            continue
        paths = [
            path
            for path in _kept_by(entry, manifest, live, own)
            if not theirs.covers(path) and path not in OWNERSHIP_PATHS
        ]
        if paths:
            fields, are, stay = (
                ("field", "is", "stays") if len(paths) == 1 else ("fields", "are", "stay")
            )
            yield (
                f"{len(paths)} {fields} that no manifest states {are} held by {_holder(entry)} and {stay}: "
                f"{_paths(live, paths)}. Take out by hand what should go, and state what should stay"
            )


def migrates(entry: ManagedFieldsEntry, manifest: Manifest) -> bool:
    """Tell whether the deploy takes out what an entry holds beyond the manifest: the row has that as a change."""
    return is_client_side(entry) and entry.api_version == manifest.api_version


def _kept_by(
    entry: ManagedFieldsEntry, manifest: Manifest, live: LiveObject, own: ManagedFieldsEntry | None
) -> list[Path]:
    """Return what an entry keeps as a former holder; what someone adds beside the stack is theirs."""
    stated = with_string_data(manifest.tree) if live.is_secret else manifest.tree
    found = compare_ownership(stated, entry.effective_fields(live), live.tree, built_in=False)
    if entry.manager == BEFORE_FIRST_APPLY and not (found.shared_count or found.unowned):
        return []  # a manifest that states nothing, applied twice
    with_defaults = entry.operation == "Update" and is_built_in(live.group)
    paths = [
        p
        for p in found.undeclared
        if not (with_defaults and (p[:2] in _BOUND or is_server_default(live.tree, p)))
    ]
    # Who made an object holds its maps themselves, also when all that is stated in them has changed hands.
    made = entry.operation == "Update" and any(
        "." in as_mapping(entry.fields.get(f"f:{key}")) for key in stated if stated[key]
    )
    if (
        not paths
        or found.shared_count
        or made
        or is_deploy_command(entry)
        or _OTHER_DEPLOYERS.fullmatch(entry.manager)
    ):
        return paths
    leaving = (
        set(
            compare_ownership(
                stated, own.effective_fields(live), live.tree, built_in=False
            ).undeclared
        )
        if own
        else set()
    )
    applies = entry.operation == "Apply" and not CONTROLLER_NAME.search(entry.manager)
    return [path for path in paths if applies or path in leaving]


def _holder(entry: ManagedFieldsEntry) -> str:
    return f"{entry.manager} ({entry.operation})"


def _paths(live: LiveObject, paths: list[Path]) -> str:
    """Write paths, those of the metadata last: every tool leaves its labels there."""
    written = format_paths(live, TreeDiff(live).name_paths(paths))
    return join_names(sorted(written, key=lambda path: path.startswith("metadata")), limit=10)


def _stranded_keys(
    manifest: Manifest,
    live: LiveObject,
    own: ManagedFieldsEntry,
    others: list[ManagedFieldsEntry],
    theirs: IgnoredPaths,
) -> Iterator[str]:
    """Count the keys that stay in a Secret: the server merges ``stringData`` into ``data``, which nobody owns."""
    if (
        not manifest.tree.get("data")
        and own.fields.get("f:data")
        and not any("f:data" in e.fields for e in others)
    ):
        # the deploy takes out the last key that anybody holds, and the whole map goes with it
        return
    holders = (own.fields, *(entry.effective_fields(live) for entry in others))
    held = {name for fields in holders for name in as_mapping(fields.get("f:data"))}
    unstated = (
        as_mapping(live.tree.get("data")).keys() - with_string_data(manifest.tree)["data"].keys()
    )
    count = sum(f"f:{key}" not in held and not theirs.covers(("data", key)) for key in unstated)
    if count:
        keys, stay, them = ("key", "stays", "it") if count == 1 else ("keys", "stay", "them")
        yield (
            f"{count} {keys} that the manifest no longer states {stay} in the cluster: no deploy removes what was "
            f"written as stringData. Take {them} out with `kubectl edit secret`"
        )
