"""Predicts the result of a server-side apply for an object that the cluster can't dry-run yet.

This imitates the API server's merge, guided by the schema in the set's CRD. The deploy compares the
forecast with a real dry run before it applies the object.
"""

from typing import Any

from sluiceway.adapters.kubectl.cluster.readings import Pair
from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubectl.ownership.leftovers import is_migrated_by_deploy
from sluiceway.adapters.kubectl.stages.dependencies import Dependencies
from sluiceway.adapters.kubectl.target import DEFAULT_MANAGER
from sluiceway.adapters.kubernetes import crd
from sluiceway.adapters.kubernetes.field_sets import compare_ownership
from sluiceway.adapters.kubernetes.list_items import WHOLE_ITEM, item_key
from sluiceway.adapters.kubernetes.managed_fields import (
    Ownership,
    UnreadableFields,
    managed_entries,
)
from sluiceway.adapters.kubernetes.object_changes import (
    LAST_APPLIED_PATH,
    was_applied_client_side,
    without_server_fields,
)
from sluiceway.adapters.kubernetes.objects import (
    LAST_APPLIED,
    LiveObject,
    Tree,
    as_list,
    as_mapping,
)
from sluiceway.model.paths import Path
from sluiceway.model.trees import MISSING, Float, is_same_tree, remove_paths

_LIST_TYPE = "x-kubernetes-list-type"
_LIST_KEYS = "x-kubernetes-list-map-keys"
_KEEPS_UNKNOWN = "x-kubernetes-preserve-unknown-fields"

_ANYTHING: Tree = {_KEEPS_UNKNOWN: True, "nullable": True}
"""The schema of a field that is kept although it is not declared. The server stores its nulls."""

_METADATA_SCHEMA = {
    "properties": {
        "finalizers": {_LIST_TYPE: "set"},
        "ownerReferences": {_LIST_TYPE: "map", _LIST_KEYS: ["uid"]},
    }
}


def forecast_object(pair: Pair, dependencies: Dependencies, manager: str) -> LiveObject:
    """Return a new or existing object after the apply. Raises ``UnreadableFields``."""
    manifest = pair.manifest
    if pair.live:
        return forecast_update(manifest, pair.live, dependencies.find_definition(manifest), manager)
    metadata = {**manifest.metadata, "namespace": dependencies.namespace_of(manifest)}
    return LiveObject({**manifest.tree, "metadata": metadata})


def forecast_update(
    manifest: Manifest, live: LiveObject, definition: LiveObject | None, manager: str
) -> LiveObject:
    """Return ``live`` after the apply, given the CRD of its kind. Raises ``UnreadableFields``."""
    schema = crd.served_schemas(definition)[manifest.api_version] if definition else {}
    properties = {**as_mapping(schema.get("properties")), "metadata": _METADATA_SCHEMA}
    declared = _select_applied_fields(manifest, definition)

    tree = remove_paths(live.tree, _find_released_paths(manifest, live, manager))
    tree = _merge(tree, declared, {**schema, "properties": properties})
    # The server drops the fields that the new schema does not declare.
    if definition:
        tree = remove_paths(tree, set(crd.undeclared_fields(LiveObject(tree), definition)))
    if "status" not in declared:
        tree = {**tree, "status": live.tree.get("status")}
        tree = {key: node for key, node in tree.items() if node is not None}

    # The server rewrites this annotation. Its value is never shown, so any other one will do.
    if was_applied_client_side(live) and manager == DEFAULT_MANAGER:
        tree = _merge(tree, {"metadata": {"annotations": {LAST_APPLIED: ""}}}, {})
    return LiveObject(tree)


def depends_on_schema(
    pair: Pair, old_definition: LiveObject, new_definition: LiveObject, manager: str
) -> bool:
    """Check whether the new CRD changes the result, by adding a default or dropping a field."""
    manifest, live = pair.manifest, pair.live
    if live is None or manifest.api_version not in crd.served_schemas(old_definition):
        return False
    try:
        with_old = forecast_update(manifest, live, old_definition, manager)
        with_new = forecast_update(manifest, live, new_definition, manager)
    except UnreadableFields:
        return True
    return not is_same_tree(with_old.tree, with_new.tree)


def _select_applied_fields(manifest: Manifest, definition: LiveObject | None) -> dict[str, Any]:
    declared = without_server_fields(manifest.tree)
    declared["metadata"].pop("namespace", None)
    applies_status = definition and not crd.has_status_subresource(definition, manifest.api_version)
    if applies_status and "status" in manifest.tree:
        declared["status"] = manifest.tree["status"]
    return declared


def _find_released_paths(manifest: Manifest, live: LiveObject, manager: str) -> set[Path]:
    """Return the paths that only the stack owns, and that the manifest no longer has."""
    stack_entries, other_owners = [], []
    for entry in managed_entries(live):
        if entry.is_applied_by(manager) or is_migrated_by_deploy(entry, manifest):
            stack_entries.append(entry)
        else:
            other_owners.append(Ownership.resolve(entry, live))

    paths = set()
    for entry in stack_entries:
        comparison = compare_ownership(manifest.tree, entry.fields, live.tree, built_in=False)
        for path in comparison.undeclared:
            if not any(owner.owns(path) for owner in other_owners):
                paths.add(path)
        if is_migrated_by_deploy(entry, manifest):
            paths.add(LAST_APPLIED_PATH)
    return paths


def _merge(live: Any, declared: Any, schema: Tree) -> Any:
    if isinstance(declared, dict):
        is_atomic = schema.get("x-kubernetes-map-type") == "atomic"
        return _merge_maps({} if is_atomic else as_mapping(live), declared, schema)
    if isinstance(declared, list):
        is_atomic = schema.get(_LIST_TYPE) not in ("map", "set")
        return _merge_lists([] if is_atomic else as_list(live), declared, schema)
    if isinstance(declared, Float):
        # The server stores 1.0 as 1, and 0.50 as 0.5.
        number = float(declared)
        return int(number) if number.is_integer() else Float(number)
    return declared


def _merge_maps(live: Tree, declared: Tree, schema: Tree) -> Tree:
    properties = as_mapping(schema.get("properties"))
    other_schema: Tree = _ANYTHING if schema.get(_KEEPS_UNKNOWN) else {}
    other_schema = as_mapping(schema.get("additionalProperties")) or other_schema
    merged = dict(live)
    for key, value in declared.items():
        child_schema = as_mapping(properties.get(key, other_schema))
        if value is not None or child_schema.get("nullable"):
            merged[key] = _merge(live.get(key), value, child_schema)
        elif not isinstance(live.get(key), dict):
            # A default takes its place below. Without one, `validation` has refused the object.
            merged.pop(key, None)

    for key, child_schema in properties.items():
        if key not in merged and "default" in as_mapping(child_schema):
            merged[key] = _merge(MISSING, child_schema["default"], child_schema)
    return merged


def _merge_lists(live: list[Any], declared: list[Any], schema: Tree) -> list[Any]:
    """Merge by keys, in the manifest's order. Any other item stays behind its predecessor."""
    item_schema = as_mapping(schema.get("items"))
    defaulted_items = [_merge(MISSING, item, item_schema) for item in declared]
    if not live:
        return defaulted_items

    key_names = [str(name) for name in as_list(schema.get(_LIST_KEYS))] or [WHOLE_ITEM]
    keys = [item_key(item, key_names) for item in defaulted_items]
    declared_by_key = dict(zip(keys, declared, strict=True))

    # A group is one declared item, and the undeclared items that follow it in the live list.
    groups = {key: [item] for key, item in zip(keys, defaulted_items, strict=True)}
    leading_items: list[Any] = []
    current_group = leading_items
    for item in live:
        key = item_key(item, key_names)
        if key in declared_by_key:
            current_group = [_merge(item, declared_by_key[key], item_schema)]
            groups[key] = current_group
        else:
            current_group.append(item)
    return leading_items + [item for group in groups.values() for item in group]
