"""Edits by hand that no apply can undo: merged with the manifest, they make an object that the cluster refuses.

A port with another number is one, or an env ``value`` in the place of a ``valueFrom``. Such objects are left out of the
diff and compared here, so that the stack keeps its row.
"""

import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from copy import deepcopy
from dataclasses import dataclass, replace
from typing import Any

from sluiceway.adapters.kubectl.client_side.probes import are_valid_alone
from sluiceway.adapters.kubectl.client_side.replacements import find_replacements
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.diff_output import DryRunDiff
from sluiceway.adapters.kubectl.cluster.json_output import applied_words
from sluiceway.adapters.kubectl.cluster.live_objects import read_named
from sluiceway.adapters.kubectl.cluster.readings import ClusterReadings, Pair, pair
from sluiceway.adapters.kubectl.errors import each_error, failed
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubernetes.field_managers import (
    is_former_deploy,
    is_takeover,
    is_user_command,
)
from sluiceway.adapters.kubernetes.field_sets import compare_ownership
from sluiceway.adapters.kubernetes.managed_fields import UnreadableFields, managed_entries
from sluiceway.adapters.kubernetes.manifest_fields import ManifestField, manifest_fields
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.paths import Path, is_within, write_path
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.text import join_names
from sluiceway.model.trees import MISSING, remove_paths


@dataclass(frozen=True, slots=True)
class Clashes:
    """Our own ``diffs`` of the refused objects, by identity. ``reason`` is about those that are not ``replacing``."""

    diffs: dict[tuple[str, str, str | None, str], DryRunDiff]
    reason: Reason | None
    replacing: tuple[Manifest, ...]


def find_clashes(kubectl: Kubectl, refusal: Reason) -> Clashes | None:
    """Return the objects of the set that are invalid only by what a person did to them."""
    if not _refused_places(refusal) and refusal.id != "same-node-port":
        return None
    outcome = kubectl.run(kubectl.forcing().commands.apply_dry())
    reasons = [failed(error, "kubectl apply") for error in each_error(outcome)]
    places = {
        (it.names["kind"], it.names["object"]): at for it in reasons if (at := _refused_places(it))
    }
    # that error names no object
    if any(reason.id == "same-node-port" for reason in reasons):
        taken = set(applied_words(outcome.stdout))
        services = (
            it.name
            for it in kubectl.manifests
            if it.kind == "Service" and f"service/{it.name}" not in taken
        )
        places = {("Service", name): {"spec.ports"} for name in services} | places
    named = [it for it in kubectl.manifests if (it.kind, it.name) in places]
    live = read_named(kubectl, named)
    if isinstance(live, Failure) or not live:
        return None
    pairs = pair(named, ClusterReadings(live=tuple(live)), kubectl.target.namespace).pairs
    found, moving = (
        list(_clashing(pairs, places, kubectl.target.manager)),
        list(find_replacements(kubectl, pairs)),
    )
    diffs = {manifest.identity: diff for manifest, diff in (*moving, *found)}
    if not diffs or (found and not are_valid_alone(kubectl, [manifest for manifest, _ in found])):
        return None
    step = (
        f"No apply can undo what was changed by hand in {join_names([diff.either.address for _, diff in found])}: "
        "put it back with `kubectl edit`, or state it in the manifests."
    )
    return Clashes(
        diffs,
        replace(refusal, next_step=step) if found else None,
        tuple(each for each, _ in moving),
    )


def _refused_places(reason: Reason) -> set[str]:
    """Return the maps or lists in which an invalid object has its refused fields."""
    if reason.id not in ("invalid", "default-kept") or "object" not in reason.names:
        return set()
    fields = reason.names.get("field", "").split(", ")
    return {re.sub(r"(?:\[\d*\])?\.[^.]*$", "", field) for field in fields if field}


def _clashing(
    pairs: Iterable[Pair], places: dict[tuple[str, str], set[str]], manager: str
) -> Iterator[tuple[Manifest, DryRunDiff]]:
    for each in pairs:
        with suppress(UnreadableFields):
            at = places[each.manifest.kind, each.manifest.name]
            if each.live and (after := _as_stated(each.manifest, each.live, at, manager)):
                yield each.manifest, DryRunDiff(each.live, after, unchecked=True)


def _as_stated(
    manifest: Manifest, live: LiveObject, places: set[str], manager: str
) -> LiveObject | None:
    """Return an object as its manifest has it; None unless a person has written within the refused ``places``."""
    if live.is_secret or is_takeover(manifest.tree, live, manager):
        return None
    entries = managed_entries(live)
    own = next((entry for entry in entries if entry.is_applied_by(manager)), None)
    people = [
        it
        for it in entries
        if it is not own and is_user_command(it) and not is_former_deploy(it, own, live)
    ]
    differing = [
        it
        for it in manifest_fields(manifest.tree, live)
        if not it.is_equivalent and it.manifest_value is not None
    ]
    changed = [it.live_path for it in differing if any(holder in people for holder in it.owners)]
    added = [
        path
        for it in people
        for path in compare_ownership(
            manifest.tree, it.fields, live.tree, built_in=False
        ).undeclared
    ]
    clashing = {path for path in (*changed, *added) if is_within(write_path(path), places)}
    if not clashing:
        return None
    tree = deepcopy(dict(live.tree))
    for field in differing:
        if field.manifest_value is not MISSING:
            _put(tree, field)
    gone: set[Path] = clashing.difference(changed) | {
        it.live_path for it in differing if it.manifest_value is MISSING
    }
    gone.update(
        compare_ownership(manifest.tree, own.fields, live.tree, built_in=False).undeclared
        if own
        else ()
    )
    return LiveObject(remove_paths(tree, gone))


def _put(node: Any, field: ManifestField) -> None:
    *way, last = field.live_path
    for step, following in zip(way, field.live_path[1:], strict=True):
        if isinstance(step, str) and node.get(step) is None:
            node[step] = [] if isinstance(following, int) else {}
        node = node[step]
    if isinstance(last, int) and field.live_value is MISSING:
        node.append(field.manifest_value)
    else:
        node[last] = field.manifest_value
