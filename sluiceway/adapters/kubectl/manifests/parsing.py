"""Finds the objects in one document of a manifest file.

A document can contain no object, one object, a list of objects, or several JSON values. It usually
goes into the set unchanged, because writing it anew would deploy any mistake of our parser. It is
*rewritten*, as one line of JSON for each object, only if kubectl would read it differently in the
middle of the set, or if its objects must be separable.
"""

from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

from sluiceway import yaml_errors
from sluiceway.adapters.kubectl.manifests.documents import (
    BYTE_ORDER_MARK,
    END_MARKER,
    UNICODE_BREAKS,
    Document,
    load_yaml,
    skip_comments,
)
from sluiceway.adapters.kubectl.manifests.manifest import Manifest, RefusedManifest
from sluiceway.adapters.kubernetes import gojson, goyaml
from sluiceway.adapters.kubernetes.objects import LiveObject, as_string

_NOT_AN_OBJECT = "has a document that is not an object"


@dataclass(frozen=True, slots=True)
class ParsedDocument:
    """The objects of a document, and what represents the document in the set."""

    manifests: list[Manifest]
    rewritten_trees: list[Any] = field(repr=False)
    """Each of these becomes a document of its own."""
    verbatim_text: str = field(repr=False)
    """This follows the rewritten trees."""
    repeated_key_lines: list[int]
    """The lines of the file at which a key of a map appears for the second time."""


def parse_document(document: Document) -> ParsedDocument:
    """Parse a document as JSON or as YAML, whichever kubectl would. Raises ``RefusedManifest``."""
    if _may_be_json(document):
        try:
            values = list(gojson.parse_values(document.text))
        except RecursionError:
            raise RefusedManifest(document.file, document.line, "is nested too deep") from None
        if values:
            return _parse_json(document, values)
    return _parse_yaml(document)


def _may_be_json(document: Document) -> bool:
    if not document.text.lstrip(" \t\n").startswith("{"):
        return False
    # After a separator, kubectl reads JSON as YAML. That matters only with YAML's line breaks.
    return not (document.separator and any(char in document.text for char in UNICODE_BREAKS))


def _parse_yaml(document: Document) -> ParsedDocument:
    tree, text, repeated_key_lines = load_yaml(document)
    if isinstance(tree, str) and (cause := yaml_errors.find_non_yaml(text)):
        raise document.error_at_line(cause.line, f"{_NOT_AN_OBJECT}: {cause.message}")

    line = document.line_at(skip_comments(document.text))
    manifests = _extract_manifests(document.file, line, tree)

    # If a byte order mark in a string falls on the start of the buffer of Go's parser, the parser
    # skips characters in later lines. JSON escapes that mark.
    if manifests and ("items" in tree or BYTE_ORDER_MARK in text):
        trees = [manifest.tree for manifest in manifests]
        return ParsedDocument(manifests, trees, "", repeated_key_lines)
    return ParsedDocument(manifests, [], text, repeated_key_lines)


def _parse_json(document: Document, values: list[gojson.Value]) -> ParsedDocument:
    trailing_comments = _read_text_after_json(document, values[-1].end)

    manifests, trees, repeated_key_lines = [], [], []
    line, position = document.line, 0
    for value in values:
        line += document.text.count("\n", position, value.start)
        position = value.start

        value_manifests = _extract_manifests(document.file, line, value.tree)
        manifests += value_manifests
        trees += [manifest.tree for manifest in value_manifests] or [value.tree]
        if value.has_repeated_keys:
            repeated_key_lines += _find_repeated_keys(document.text[value.start : value.end], line)
    return ParsedDocument(manifests, trees, trailing_comments, repeated_key_lines)


def _read_text_after_json(document: Document, json_end: int) -> str:
    """Return what follows the last JSON value. Only comments and ``...`` are allowed there."""
    text = document.text
    content_start = skip_comments(text, json_end)
    if content_start < len(text) and not END_MARKER.match(text, content_start):
        problem = "has text after a JSON value that is not JSON: fix it or remove it"
        raise document.error_at_index(content_start, problem)

    remainder = text[json_end:].lstrip(" \t")
    if not remainder.strip(" \t\n"):
        return ""
    return _parse_yaml(Document(document.file, document.line_at(json_end), remainder)).verbatim_text


def _find_repeated_keys(json_text: str, first_line: int) -> list[int]:
    """Locate repeated keys with the YAML parser. If that fails, return the value's first line."""
    repeated_keys: list[goyaml.RepeatedKey] = []
    with suppress(goyaml.UnreadableYAML):
        goyaml.load(json_text, repeated=repeated_keys)
    return [first_line + key.line - 1 for key in repeated_keys] or [first_line]


def _extract_manifests(file: str, line: int, tree: Any) -> list[Manifest]:
    """Return the objects in a tree. For kubectl, any tree with the key ``items`` is a list."""
    if tree is None:
        return []
    if not isinstance(tree, dict):
        raise RefusedManifest(file, line, _NOT_AN_OBJECT)

    manifest = _build_manifest(file, line, tree)
    if "items" not in tree:
        return [manifest]
    if problem := _find_list_problem(manifest):
        raise RefusedManifest(file, line, problem)
    return [_build_item_manifest(item, manifest) for item in tree["items"]]


def _find_list_problem(list_manifest: Manifest) -> str:
    items = list_manifest.tree["items"]
    consequence = "kubectl treats the object as a list and does not apply it"
    if not isinstance(items, list):
        return f"has a top-level items field that is not a list: {consequence}"
    if not items and list_manifest.name and not list_manifest.kind.endswith("List"):
        return f"has an empty top-level items field: {consequence}"
    # `kubectl get` prints the kind after the items, so a truncated export lacks it.
    if not list_manifest.api_version or not list_manifest.kind:
        return "has a list without its apiVersion or kind: check whether it is cut off"
    return ""


def _build_item_manifest(item: Any, list_manifest: Manifest) -> Manifest:
    file, line = list_manifest.file, list_manifest.line
    if not isinstance(item, dict):
        raise RefusedManifest(file, line, "has a list with an item that is not an object")
    if "items" in item:
        raise RefusedManifest(file, line, "has a list in a list: kubectl reads only the outer one")

    # An item of a typed list, such as a ConfigMapList, may leave both of these out.
    if not as_string(item.get("apiVersion")) and not as_string(item.get("kind")):
        kind = list_manifest.kind.removesuffix("List")
        item = {**item, "apiVersion": list_manifest.api_version, "kind": kind}
    return _build_manifest(file, line, item)


def _build_manifest(file: str, line: int, tree: dict[str, Any]) -> Manifest:
    declared = LiveObject(tree)
    return Manifest(
        api_version=declared.api_version,
        kind=declared.kind,
        namespace=declared.namespace,
        name=declared.name,
        file=file,
        line=line,
        tree=tree,
    )
