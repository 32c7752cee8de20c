"""CustomResourceDefinitions: the kind and versions that one serves, and whether an object fits its schema."""

from collections.abc import Iterable, Iterator
from typing import Any

from sluiceway.adapters.kubernetes.objects import LiveObject, Tree, as_list, as_mapping, as_string
from sluiceway.model.paths import Path, write_path
from sluiceway.model.trees import Float

API_VERSION, KIND = "apiextensions.k8s.io/v1", "CustomResourceDefinition"

_OF_EVERY_OBJECT = ("apiVersion", "kind", "metadata")
_NUMBERS = (int, float, Float)
_TYPES: dict[str, tuple[type, ...]] = {
    "array": (list,), "boolean": (bool,), "integer": _NUMBERS, "number": _NUMBERS, "object": (dict,), "string": (str,),
}  # fmt: skip
_BELOW = ("items", "additionalProperties")
_NO_RULES = ("properties", "description", *_BELOW)


def index_by_kind(objects: Iterable[LiveObject | None]) -> dict[tuple[str, str], LiveObject]:
    """Return the definitions among some objects, by the group and kind that each defines."""
    return {
        defined_kind(it): it
        for it in objects
        if it and (it.api_version, it.kind) == (API_VERSION, KIND)
    }


def defined_kind(definition: LiveObject) -> tuple[str, str]:
    """Return the group and the kind."""
    spec = _spec(definition)
    return as_string(spec.get("group")), as_string(as_mapping(spec.get("names")).get("kind"))


def versions(definition: LiveObject) -> dict[str, Tree]:
    """Return what is said of each apiVersion, served or not."""
    group, _ = defined_kind(definition)
    return {
        f"{group}/{as_string(it.get('name'))}": it
        for it in map(as_mapping, as_list(_spec(definition).get("versions")))
    }


def served_schemas(definition: LiveObject) -> dict[str, Tree]:
    """Return the schema of each apiVersion that is served."""
    return {
        name: _schema(version)
        for name, version in versions(definition).items()
        if version.get("served")
    }


def storage_version(definition: LiveObject) -> str:
    """Return the apiVersion in which objects are stored."""
    return next(
        (name for name, version in versions(definition).items() if version.get("storage")), ""
    )


def has_conversion_webhook(definition: LiveObject) -> bool:
    """Tell whether a webhook converts between the versions; without one only the apiVersion changes."""
    return bool(as_mapping(_spec(definition).get("conversion")).get("strategy") == "Webhook")


def is_cluster_scoped(definition: LiveObject) -> bool:
    """Tell whether objects of the kind have no namespace."""
    return bool(_spec(definition).get("scope") == "Cluster")


def has_status_subresource(definition: LiveObject, api_version: str) -> bool:
    """Tell whether the status is a subresource at that version, so that an apply does not write it."""
    return "status" in as_mapping(versions(definition)[api_version].get("subresources"))


def likely_names(group: str, kind: str) -> list[str]:
    """Return what the definition of a kind is called, if its plural is a regular one: helm tells no plurals."""
    word = kind.lower()
    plurals = [f"{word}es", word] if word.endswith(("s", "x", "ch", "sh")) else [f"{word}s"]
    if word.endswith("y"):
        plurals.append(f"{word[:-1]}ies")
    return [f"{plural}.{group}" for plural in plurals]


def schema_violations(custom: LiveObject, definition: LiveObject) -> dict[Path, bool]:
    """Return where an object has what a definition does not list: True for a field, False for a word of an enum."""
    return {
        path: schema is None
        for path, node, schema in _nodes(custom, served_schemas(definition).get(custom.api_version))
        if schema is None
        or (isinstance(node, str) and schema.get("enum") and node not in as_list(schema["enum"]))
    }


def undeclared_fields(
    custom: LiveObject, definition: LiveObject, api_version: str = ""
) -> list[Path]:
    """Return the fields of an object that a definition does not declare at a version, by default the object's."""
    of_version = _schema(versions(definition).get(api_version or custom.api_version))
    return [path for path, _, schema in _nodes(custom, of_version) if schema is None]


def mistyped_fields(custom: LiveObject, definition: LiveObject, api_version: str) -> list[Path]:
    """Return the fields of an object that a definition declares with another type at a version."""
    return [
        path
        for path, node, schema in _nodes(custom, served_schemas(definition).get(api_version))
        if schema
        and node is not None
        and type(node) not in _TYPES.get(as_string(schema.get("type")), (type(node),))
    ]


def _nodes(custom: LiveObject, schema: Tree | None) -> Iterable[tuple[Path, Any, Tree | None]]:
    return _with_schemas(dict(custom.tree), schema, ()) if schema else ()


def _with_schemas(node: Any, schema: Tree, path: Path) -> Iterator[tuple[Path, Any, Tree | None]]:
    """Yield each node with its schema; None for a field that must have one and has none."""
    yield path, node, schema
    if schema.get("items"):
        for number, child in enumerate(as_list(node)):
            yield from _with_schemas(child, as_mapping(schema["items"]), (*path, number))
    whole = not path or schema.get("x-kubernetes-embedded-resource")
    for key, child in as_mapping(node).items():
        if child is None or (whole and key in _OF_EVERY_OBJECT):
            continue
        below = as_mapping(schema.get("properties")).get(key, schema.get("additionalProperties"))
        if isinstance(below, dict):
            yield from _with_schemas(child, below, (*path, key))
        elif not below and not schema.get("x-kubernetes-preserve-unknown-fields"):
            yield (*path, key), child, None


def schema_differences(one: LiveObject, other: LiveObject) -> list[str]:
    """Return the versions and fields that only one of two definitions has, or for which they have other rules."""
    ours, theirs = served_schemas(one), served_schemas(other)
    found = [] if _spec(one).get("scope") == _spec(other).get("scope") else ["scope"]
    for version in sorted({*ours, *theirs}):
        paths = _differences(ours.get(version), theirs.get(version), ())
        found.extend(
            write_path(path) if path else f"version {version.rpartition('/')[2]}" for path in paths
        )
    return list(dict.fromkeys(found))


def _differences(one: Any, other: Any, path: Path) -> Iterator[Path]:
    if one == other:
        return
    if not isinstance(one, dict) or not isinstance(other, dict):
        yield path
        return
    if _rules(one) != _rules(other):
        yield path
    for key in _BELOW:
        yield from _differences(one.get(key), other.get(key), path)
    ours, theirs = as_mapping(one.get("properties")), as_mapping(other.get("properties"))
    for key in sorted({*ours, *theirs}):
        yield from _differences(ours.get(key), theirs.get(key), (*path, key))


def _rules(schema: Tree) -> Tree:
    """Return what a schema says of its own field. An API server leaves out what is false or empty."""
    said = {key: rule for key, rule in schema.items() if key not in _NO_RULES and rule is not None}
    return {
        key: rule for key, rule in said.items() if rule or key == "default" or type(rule) is int
    }


def _schema(version: Tree | None) -> Tree:
    return as_mapping(as_mapping(as_mapping(version).get("schema")).get("openAPIV3Schema"))


def _spec(definition: LiveObject) -> Tree:
    return as_mapping(definition.tree.get("spec"))
