"""What is left of one object after ``kubectl apply --server-side`` has migrated it from client-side apply.

An object that was once applied client-side has an ``Update`` entry that owns the last-applied annotation. After its
first server-side apply, kubectl moves what that entry holds to its own ``Apply`` entry and applies again: what the
manifest does not state is then removed, or goes back to its default. ``kubectl diff --server-side`` shows none of it.
"""

import json
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field, replace
from functools import reduce
from typing import Any

from sluiceway.adapters.kubectl.commands import DEFAULT_MANAGER
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubernetes.field_managers import is_client_side
from sluiceway.adapters.kubernetes.list_items import find_same_item
from sluiceway.adapters.kubernetes.managed_fields import (
    Ownership,
    PathTranslator,
    managed_entries,
    merge_keys_in,
    with_string_data,
)
from sluiceway.adapters.kubernetes.object_changes import (
    LAST_APPLIED,
    LAST_APPLIED_PATH,
    TEMPLATE_GENERATION_PATH,
    without_server_fields,
)
from sluiceway.adapters.kubernetes.objects import LiveObject, as_list, as_mapping
from sluiceway.model.paths import Path
from sluiceway.model.trees import MISSING, get_at_path, is_same_tree
from sluiceway.model.trees import leaf_paths as tree_leaves

_Fields = list[dict[str, Any]]

_IDENTITY = frozenset({"apiVersion", "kind", "metadata"})

_DAEMON_SET = ("apps", "DaemonSet")
_TEMPLATE: Path = ("spec", "template")

_KEPT: dict[tuple[str, str], Path] = {
    _DAEMON_SET: TEMPLATE_GENERATION_PATH,
    ("", "Namespace"): ("metadata", "labels", "kubernetes.io/metadata.name"),
    ("", "Secret"): ("type",),
}
"""What the API server puts back as it was. A Secret's type is immutable: one that is no longer stated is ``Opaque``
already, or the apply is refused."""

_ALLOCATED = frozenset({"clusterIP", "clusterIPs", "healthCheckNodePort", "nodePort"})
"""What a Service is given when it is made, and keeps as long as it needs one."""

_ADMITTED: dict[tuple[str, str], Path] = {
    ("networking.k8s.io", "Ingress"): ("spec", "ingressClassName"),
    ("", "PersistentVolumeClaim"): ("spec", "storageClassName"),
}

_NO_DEFAULTS = (("metadata", "labels"), ("metadata", "annotations"))
"""Maps in which the API server sets no default: what is taken out there is gone."""


@dataclass(frozen=True, slots=True)
class Migration:
    """One object that the deploy migrates.

    ``doomed`` are the paths of the live object that nobody holds afterwards; ``whole`` are those of them that go with
    all that is below, since nobody else holds a part of it; ``unheld`` are leaves that nobody holds now: the API server
    filled them in. ``managers`` are those whose entries move.
    """

    live: LiveObject
    manifest: Manifest
    doomed: frozenset[Path]
    whole: frozenset[Path]
    unheld: frozenset[Path]
    managers: frozenset[str]
    fields: tuple[dict[str, Any], ...] = field(repr=False)

    def only(self, paths: frozenset[Path]) -> "Migration":
        """Return the same migration with fewer doomed paths."""
        return replace(self, doomed=self.doomed & paths)

    @property
    def open_to_defaults(self) -> frozenset[Path]:
        """The doomed paths at which a default could stand afterwards."""
        return frozenset(
            p for p in self.doomed if not (self.live.is_secret or _without_default(self.live, p))
        )


def _without_default(live: LiveObject, path: Path) -> bool:
    return path[:2] in _NO_DEFAULTS or (
        live.kind == "ConfigMap" and not live.group and path[0] in ("data", "binaryData")
    )


def migration_of(live: LiveObject, manifest: Manifest, manager: str) -> Migration | None:
    """Return what the deploy would migrate of ``live``, or None. Raises :class:`~.managed_fields.UnreadableFields`."""
    entries = managed_entries(live)
    names = {
        entry.manager for entry in entries if is_client_side(entry) and entry.subresource is None
    }
    if not names:
        return None
    moved = [
        entry
        for entry in entries
        if entry.operation == "Update" and entry.subresource is None and entry.manager in names
    ]
    same_version = [
        Ownership.resolve(entry, live)
        for entry in moved
        if entry.api_version == manifest.api_version
    ]
    others = [
        Ownership.resolve(entry, live)
        for entry in entries
        if entry not in moved and not entry.is_applied_by(manager)
    ]
    stated = with_string_data(manifest.tree) if live.is_secret else manifest.tree
    # kubectl keeps its copy of the manifest up to date, as long as it applies under its own name.
    kept = (
        _KEPT.get((live.group, live.kind), ()),
        LAST_APPLIED_PATH if manager == DEFAULT_MANAGER else (),
    )
    fields = tuple(held.entry.fields for held in same_version)
    in_manifest = PathTranslator(fields, live.tree, stated)
    doomed = frozenset(
        path
        for held in same_version
        for path in held.owned_paths
        if path not in kept
        and not any(other.owns(path) for other in others)
        and in_manifest.find_value(path) is MISSING
    )
    if not doomed:
        return None
    everyone = [Ownership.resolve(entry, live) for entry in entries]
    unheld = frozenset(
        p for p in _below_metadata(live.tree) if not any(held.owns(p) for held in everyone)
    )
    staying = (*kept, *(path for other in others for path in other.owned_paths))
    shared = {path[:length] for path in staying for length in range(1, len(path))}
    whole = doomed - shared
    return Migration(live, manifest, doomed, whole, unheld, frozenset(names), fields)


def _below_metadata(tree: Any) -> Iterable[Path]:
    return (path for path in tree_leaves(without_server_fields(tree)) if path[0] not in _IDENTITY)


def after_migration(migration: Migration, merged: Any, probe: Any) -> Any:
    """Return ``merged`` (the dry run's result) as the second apply leaves it.

    ``probe`` is what the API server makes of the manifest alone, :data:`MISSING` where no default can be set.
    """
    live, fields = migration.live.tree, list(migration.fields)
    in_merged, in_probe = PathTranslator(fields, live, merged), PathTranslator(fields, live, probe)
    actions: dict[Path, _Action] = {}
    retyped: set[Path] = set()
    for path in migration.doomed:
        place = in_merged.translate(path)
        if place is None:
            continue
        default = in_probe.find_node(path)  # a null too: a Role without rules has ``rules: null``
        if _only_when_made(migration.live, path):
            default = MISSING
        if default is not MISSING and _is_allocated(migration.live, path):
            continue
        if default is not MISSING and _is_job_label(migration.live, path):
            default = get_at_path(live, _TEMPLATE + path)  # the probe's have its own name and uid
        actions[place] = _Action(default, whole=path in migration.whole)
        if (
            default is not MISSING
            and default is not None
            and not is_same_tree(default, get_at_path(merged, place))
        ):
            retyped.add(place[:-1])
    if retyped:
        actions.update(_consequences(migration, merged, probe))
    after = _rebuilt(merged, (), actions)
    # the server sets more along with such a default: a rolling update, node ports
    for path in retyped:
        _fill(get_at_path(after, path), get_at_path(probe, path), reduce(_below, path, fields))
    return (
        _counted(after, merged)
        if (migration.live.group, migration.live.kind) == _DAEMON_SET
        else after
    )


def _is_allocated(live: LiveObject, path: Path) -> bool:
    # one without labels has those of its template, its uid among them
    if (live.group, live.kind) == ("batch", "Job"):
        return path[:2] == ("metadata", "labels") and is_same_tree(
            get_at_path(live.tree, path), get_at_path(live.tree, _TEMPLATE + path)
        )
    return live.kind == "Service" and not live.group and path[-1] in _ALLOCATED


def _is_job_label(live: LiveObject, path: Path) -> bool:
    return (live.group, live.kind) == ("batch", "Job") and path[:2] == ("metadata", "labels")


def _only_when_made(live: LiveObject, path: Path) -> bool:
    """Tell whether what the probe has at ``path`` is an admission's, which gives it to new objects alone."""
    return path[:2] == ("metadata", "finalizers") or path == _ADMITTED.get((live.group, live.kind))


def _counted(after: Any, merged: Any) -> Any:
    """Count a DaemonSet's templates as the API server does: one more with each apply that changes it, never less."""
    count = get_at_path(merged, TEMPLATE_GENERATION_PATH)
    if not isinstance(count, str) or not count.isdigit():
        return after
    if not is_same_tree(get_at_path(after, _TEMPLATE), get_at_path(merged, _TEMPLATE)):
        count = str(int(count) + 1)
    metadata = as_mapping(after.get("metadata"))
    annotations = {
        **as_mapping(metadata.get("annotations")),
        str(TEMPLATE_GENERATION_PATH[-1]): count,
    }
    return {**after, "metadata": {**metadata, "annotations": annotations}}


def _consequences(migration: Migration, merged: Any, probe: Any) -> dict[Path, "_Action"]:
    """Return what the API server drops by itself once another default stands somewhere (a node port, for example)."""
    live, fields = migration.live.tree, list(migration.fields)
    # The probe leaves out what only one object can have.
    kept = [PathTranslator(fields, live, tree) for tree in (probe, migration.manifest.tree)]
    gone = (
        path for path in migration.unheld if all(tree.find_value(path) is MISSING for tree in kept)
    )
    places = [
        place
        for place in map(PathTranslator(fields, live, merged).translate, gone)
        if place is not None
    ]
    rest = {
        key: node for key, node in without_server_fields(merged).items() if key not in _IDENTITY
    }
    places.extend(_filled_in(rest, [live, migration.manifest.tree, probe], fields))
    return {place: _Action(MISSING, whole=True) for place in places}


def _filled_in(node: Any, others: list[Any], fields: _Fields, at: Path = ()) -> Iterator[Path]:
    """Yield what only the dry run has, and none of ``others``: the API server filled it in beside what goes."""
    if isinstance(node, dict):
        for key, child in node.items():
            there = [other[key] for other in others if isinstance(other, dict) and key in other]
            yield from (
                _filled_in(child, there, _below(fields, key), (*at, key)) if there else [(*at, key)]
            )
    elif isinstance(node, list) and (keys := _keys_of_items(fields)):
        for number, item in enumerate(node):
            there = [
                match
                for other in others
                if (match := find_same_item(item, as_list(other), keys)) is not None
            ]
            yield from _filled_in(item, there, _below(fields, 0), (*at, number)) if there else ()


def _fill(node: Any, defaults: Any, fields: _Fields) -> None:
    if isinstance(node, dict) and isinstance(defaults, dict):
        for key, value in defaults.items():
            if key in node:
                _fill(node[key], value, _below(fields, key))
            else:
                node[key] = value
    elif isinstance(node, list) and (keys := _keys_of_items(fields)):
        for item in node:
            _fill(item, find_same_item(item, as_list(defaults), keys), _below(fields, 0))


def _below(fields: _Fields, step: str | int) -> _Fields:
    """Return the managed fields below a field, or below any item of a list."""
    if isinstance(step, str):
        return [dict(as_mapping(known[f"f:{step}"])) for known in fields if f"f:{step}" in known]
    return [
        dict(as_mapping(below))
        for known in fields
        for name, below in known.items()
        if name.startswith("k:")
    ]


def _keys_of_items(fields: _Fields) -> tuple[str, ...]:
    """Return the keys by which the items of a list are told apart; none where nothing says so."""
    return tuple(next(merge_keys_in(fields), ()))


@dataclass(frozen=True, slots=True)
class _Action:
    """What stands at a doomed node afterwards; ``whole`` when all that is below goes with it."""

    default: Any
    whole: bool


def _rebuilt(node: Any, at: Path, actions: dict[Path, _Action]) -> Any:
    action = actions.get(at)
    if action is not None and (action.whole or not isinstance(node, dict | list) or not node):
        return action.default
    if isinstance(node, dict):
        rest: Any = {
            key: new
            for key, child in node.items()
            if (new := _rebuilt(child, (*at, key), actions)) is not MISSING
        }
    elif isinstance(node, list):
        rest = [
            new
            for n, child in enumerate(node)
            if (new := _rebuilt(child, (*at, n), actions)) is not MISSING
        ]
    else:
        return node
    return action.default if action is not None and not rest else rest


def was_stated(migration: Migration) -> frozenset[Path]:
    """Return the doomed paths that the last client-side apply stated: what is taken out when no default can be asked.

    An annotation that can't be read leaves every doomed path in.
    """
    annotation = as_mapping(migration.live.metadata.get("annotations")).get(LAST_APPLIED)
    try:
        tree = json.loads(annotation) if isinstance(annotation, str) else None
    except (ValueError, RecursionError):
        tree = None
    if not isinstance(tree, dict):
        return migration.doomed
    if migration.live.is_secret:
        tree = with_string_data(tree)
    applied = PathTranslator(migration.fields, migration.live.tree, tree)
    return frozenset(p for p in migration.doomed if applied.find_value(p) is not MISSING)
