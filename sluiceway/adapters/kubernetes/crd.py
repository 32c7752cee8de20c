"""Reads CustomResourceDefinitions (CRDs), and checks custom objects against their schemas.

The API server can't dry-run a custom object before its CRD is applied. If one deploy brings both,
these functions predict which fields the server would reject or drop.
"""

from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

from sluiceway.adapters.kubernetes.objects import LiveObject, Tree, as_list, as_mapping, as_string
from sluiceway.model.paths import Path, write_path
from sluiceway.model.trees import Float, get_at_path

API_VERSION = "apiextensions.k8s.io/v1"
KIND = "CustomResourceDefinition"

_IMPLICIT_FIELDS = ("apiVersion", "kind", "metadata")
"""Every object has these fields, whether or not its schema declares them."""

_PYTHON_TYPES: dict[str, tuple[type, ...]] = {
    "array": (list,),
    "boolean": (bool,),
    "integer": (int, float, Float),
    "number": (int, float, Float),
    "object": (dict,),
    "string": (str,),
}

_ELEMENT_SCHEMA_KEYS = ("items", "additionalProperties")
_NON_RULE_KEYS = ("properties", "description", *_ELEMENT_SCHEMA_KEYS)


def index_by_kind(objects: Iterable[LiveObject | None]) -> dict[tuple[str, str], LiveObject]:
    """Return the CRDs among ``objects``, by the group and kind that each defines."""
    return {
        defined_kind(candidate): candidate
        for candidate in objects
        if candidate and (candidate.api_version, candidate.kind) == (API_VERSION, KIND)
    }


def defined_kind(definition: LiveObject) -> tuple[str, str]:
    """Return the group and the kind that a CRD defines."""
    spec = definition.spec
    return as_string(spec.get("group")), as_string(get_at_path(spec, ("names", "kind")))


def versions(definition: LiveObject) -> dict[str, Tree]:
    """Return the items of ``spec.versions`` by apiVersion, including those that are not served."""
    group, _ = defined_kind(definition)
    items = map(as_mapping, as_list(definition.spec.get("versions")))
    return {f"{group}/{as_string(version.get('name'))}": version for version in items}


def served_schemas(definition: LiveObject) -> dict[str, Tree]:
    """Return the schema of each apiVersion that is served."""
    return {
        api_version: _version_schema(version)
        for api_version, version in versions(definition).items()
        if version.get("served")
    }


def storage_version(definition: LiveObject) -> str:
    """Return the apiVersion in which objects are stored, or an empty string."""
    for api_version, version in versions(definition).items():
        if version.get("storage"):
            return api_version
    return ""


def has_conversion_webhook(definition: LiveObject) -> bool:
    """Check whether a webhook converts between versions. Without one, only apiVersion changes."""
    return bool(get_at_path(definition.spec, ("conversion", "strategy")) == "Webhook")


def is_cluster_scoped(definition: LiveObject) -> bool:
    return definition.spec.get("scope") == "Cluster"


def has_status_subresource(definition: LiveObject, api_version: str) -> bool:
    """Check whether the status is a subresource, in which case an apply does not write it."""
    return "status" in as_mapping(versions(definition)[api_version].get("subresources"))


def likely_names(group: str, kind: str) -> list[str]:
    """Guess the name of a kind's CRD from regular plurals. Helm has no way to look up a plural."""
    singular = kind.lower()
    if singular.endswith(("s", "x", "ch", "sh")):
        plurals = [f"{singular}es", singular]
    else:
        plurals = [f"{singular}s"]
    if singular.endswith("y"):
        plurals.append(f"{singular.removesuffix('y')}ies")
    return [f"{plural}.{group}" for plural in plurals]


def _version_schema(version: Tree | None) -> Tree:
    return as_mapping(get_at_path(version, ("schema", "openAPIV3Schema")))


# Checking a custom object


def undeclared_fields(
    custom: LiveObject, definition: LiveObject, api_version: str = ""
) -> list[Path]:
    """Return the fields that the CRD does not declare in a version, by default the object's own."""
    version = versions(definition).get(api_version or custom.api_version)
    nodes = _walk_object(custom, _version_schema(version))
    return [node.path for node in nodes if node.schema is None]


def schema_violations(custom: LiveObject, definition: LiveObject) -> dict[Path, bool]:
    """Map each undeclared field to True, and each string that its enum lacks to False."""
    violations = {}
    root_schema = served_schemas(definition).get(custom.api_version)
    for path, value, schema in _walk_object(custom, root_schema):
        if schema is None:
            violations[path] = True
        elif isinstance(value, str) and schema.get("enum") and value not in as_list(schema["enum"]):
            violations[path] = False
    return violations


def mistyped_fields(custom: LiveObject, definition: LiveObject, api_version: str) -> list[Path]:
    """Return the fields that the CRD declares with another type in ``api_version``."""
    paths = []
    for path, value, schema in _walk_object(custom, served_schemas(definition).get(api_version)):
        if not schema or value is None:
            continue
        allowed_types = _PYTHON_TYPES.get(as_string(schema.get("type")))
        if allowed_types and type(value) not in allowed_types:
            paths.append(path)
    return paths


def forbidden_nulls(custom: LiveObject, definition: LiveObject) -> list[Path]:
    """Return the nulls that a server-side apply refuses: in typed fields without a default."""
    paths = []
    root_schema = served_schemas(definition).get(custom.api_version)
    for path, value, schema in _walk_object(custom, root_schema):
        if not schema or path[:1] == ("status",):
            continue
        properties = as_mapping(schema.get("properties"))
        for key, child in as_mapping(value).items():
            if child is not None or (not path and key in (*_IMPLICIT_FIELDS, "status")):
                continue
            rules = as_mapping(properties.get(key, schema.get("additionalProperties")))
            if rules.get("type") and not rules.get("nullable") and "default" not in rules:
                paths.append((*path, key))
    return paths


class _SchemaNode(NamedTuple):
    """A node of a custom object. ``schema`` is None if the field needs a schema and has none."""

    path: Path
    value: Any
    schema: Tree | None


def _walk_object(custom: LiveObject, schema: Tree | None) -> Iterable[_SchemaNode]:
    return _walk(dict(custom.tree), schema, ()) if schema else ()


def _walk(value: Any, schema: Tree, path: Path) -> Iterator[_SchemaNode]:
    yield _SchemaNode(path, value, schema)

    if schema.get("items"):
        for index, item in enumerate(as_list(value)):
            yield from _walk(item, as_mapping(schema["items"]), (*path, index))

    is_object = not path or schema.get("x-kubernetes-embedded-resource")
    properties = as_mapping(schema.get("properties"))
    for key, child in as_mapping(value).items():
        if child is None or (is_object and key in _IMPLICIT_FIELDS):
            continue
        child_schema = properties.get(key, schema.get("additionalProperties"))
        if isinstance(child_schema, dict):
            yield from _walk(child, child_schema, (*path, key))
        elif not child_schema and not schema.get("x-kubernetes-preserve-unknown-fields"):
            yield _SchemaNode((*path, key), child, None)


# Comparing two CRDs


def schema_differences(first: LiveObject, second: LiveObject) -> list[str]:
    """Name the versions and fields that only one of two CRDs has, or whose rules differ."""
    differences = []
    if first.spec.get("scope") != second.spec.get("scope"):
        differences.append("scope")

    first_schemas, second_schemas = served_schemas(first), served_schemas(second)
    for api_version in sorted({*first_schemas, *second_schemas}):
        _, _, version = api_version.rpartition("/")
        paths = _compare_schemas(
            first_schemas.get(api_version), second_schemas.get(api_version), ()
        )
        differences.extend(write_path(path) if path else f"version {version}" for path in paths)
    return list(dict.fromkeys(differences))


def _compare_schemas(first: Any, second: Any, path: Path) -> Iterator[Path]:
    if first == second:
        return
    if not isinstance(first, dict) or not isinstance(second, dict):
        yield path
        return

    if _own_rules(first) != _own_rules(second):
        yield path
    for key in _ELEMENT_SCHEMA_KEYS:
        yield from _compare_schemas(first.get(key), second.get(key), path)

    first_fields = as_mapping(first.get("properties"))
    second_fields = as_mapping(second.get("properties"))
    for name in sorted({*first_fields, *second_fields}):
        yield from _compare_schemas(first_fields.get(name), second_fields.get(name), (*path, name))


def _own_rules(schema: Tree) -> Tree:
    """Return the rules for the field itself, without those that the API server would not store."""
    rules = {}
    for key, rule in schema.items():
        if key in _NON_RULE_KEYS or rule is None:
            continue
        # The server drops what is false or empty, except for a default and the number 0.
        if rule or key == "default" or type(rule) is int:
            rules[key] = rule
    return rules
