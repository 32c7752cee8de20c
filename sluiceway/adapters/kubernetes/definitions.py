"""What a CustomResourceDefinition says: which kind it serves, and which fields an object of that may have."""

from collections.abc import Iterable, Iterator
from typing import Any

from sluiceway.adapters.kubernetes.objects import LiveObject, Tree, items, mapping, text
from sluiceway.model.paths import Path, write_path

API_VERSION, KIND = "apiextensions.k8s.io/v1", "CustomResourceDefinition"

_OF_EVERY_OBJECT = ("apiVersion", "kind", "metadata")
_BELOW = ("items", "additionalProperties")
_NO_RULES = ("properties", "description", *_BELOW)


def by_kind(objects: Iterable[LiveObject | None]) -> dict[tuple[str, str], LiveObject]:
    """Return the definitions among some objects, by the group and kind that each defines."""
    return {defined(it): it for it in objects if it and (it.api_version, it.kind) == (API_VERSION, KIND)}


def defined(definition: LiveObject) -> tuple[str, str]:
    """Return the group and the kind."""
    spec = _spec(definition)
    return text(spec.get("group")), text(mapping(spec.get("names")).get("kind"))


def versions(definition: LiveObject) -> dict[str, Tree]:
    """Return what is said of each apiVersion, served or not."""
    group, _ = defined(definition)
    return {f"{group}/{text(it.get('name'))}": it for it in map(mapping, items(_spec(definition).get("versions")))}


def schemas(definition: LiveObject) -> dict[str, Tree]:
    """Return the schema of each apiVersion that is served."""
    return {
        name: mapping(mapping(version.get("schema")).get("openAPIV3Schema"))
        for name, version in versions(definition).items()
        if version.get("served")
    }


def is_of_the_cluster(definition: LiveObject) -> bool:
    """Tell whether objects of the kind have no namespace."""
    return bool(_spec(definition).get("scope") == "Cluster")


def has_own_status(definition: LiveObject, api_version: str) -> bool:
    """Tell whether the status is a subresource at that version, so that an apply does not write it."""
    return "status" in mapping(versions(definition)[api_version].get("subresources"))


def likely_names(group: str, kind: str) -> list[str]:
    """Return what the definition of a kind is called, if its plural is a regular one: helm tells no plurals."""
    word = kind.lower()
    plurals = [f"{word}es", word] if word.endswith(("s", "x", "ch", "sh")) else [f"{word}s"]
    if word.endswith("y"):
        plurals.append(f"{word[:-1]}ies")
    return [f"{plural}.{group}" for plural in plurals]


def misfits(custom: LiveObject, definition: LiveObject) -> dict[Path, bool]:
    """Return where an object has what a definition does not list: True for a field, False for a word of an enum."""
    schema = schemas(definition).get(custom.api_version)
    return dict(_misfits(dict(custom.tree), schema, ())) if schema else {}


def undeclared(custom: LiveObject, definition: LiveObject) -> list[Path]:
    """Return the fields of an object that a definition does not declare."""
    return [path for path, is_field in misfits(custom, definition).items() if is_field]


def _misfits(node: Any, schema: Tree, path: Path) -> Iterator[tuple[Path, bool]]:
    if isinstance(node, str) and schema.get("enum") and node not in items(schema["enum"]):
        yield path, False
    if schema.get("items"):
        for number, child in enumerate(items(node)):
            yield from _misfits(child, mapping(schema["items"]), (*path, number))
    whole = not path or schema.get("x-kubernetes-embedded-resource")
    for key, child in mapping(node).items():
        if child is None or (whole and key in _OF_EVERY_OBJECT):
            continue
        below = mapping(schema.get("properties")).get(key, schema.get("additionalProperties"))
        if isinstance(below, dict):
            yield from _misfits(child, below, (*path, key))
        elif not below and not schema.get("x-kubernetes-preserve-unknown-fields"):
            yield (*path, key), True


def differences(one: LiveObject, other: LiveObject) -> list[str]:
    """Return the versions and fields that only one of two definitions has, or for which they have other rules."""
    ours, theirs = schemas(one), schemas(other)
    found = [] if _spec(one).get("scope") == _spec(other).get("scope") else ["scope"]
    for version in sorted({*ours, *theirs}):
        paths = _differences(ours.get(version), theirs.get(version), ())
        found.extend(write_path(path) if path else f"version {version.rpartition('/')[2]}" for path in paths)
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
    ours, theirs = mapping(one.get("properties")), mapping(other.get("properties"))
    for key in sorted({*ours, *theirs}):
        yield from _differences(ours.get(key), theirs.get(key), (*path, key))


def _rules(schema: Tree) -> Tree:
    """Return what a schema says of its own field. An API server leaves out what is false or empty."""
    said = {key: rule for key, rule in schema.items() if key not in _NO_RULES and rule is not None}
    return {key: rule for key, rule in said.items() if rule or key == "default" or type(rule) is int}


def _spec(definition: LiveObject) -> Tree:
    return mapping(definition.tree.get("spec"))
