"""Digests a YAML file so that comments, layout, quoting style and key order don't count.

The digest is built from the parser's events, from the leaves up. An alias reuses the digest of its
anchor, so a file with many aliases costs no more than its length.
"""

import hashlib
import re
from collections.abc import Collection
from dataclasses import dataclass, field
from typing import NamedTuple

import yaml

from sluiceway.adapters.pulumi.project.project_file import MAX_DEPTH

# Scalars that may be a number, a date, a boolean or null unless they are quoted.
_MAY_NOT_BE_STRING = re.compile(
    r"[-+.0-9][-+.,:_0-9a-fotxz ]*|[-+]?\.(?:inf|nan)|y|n|yes|no|on|off|true|false|null|~|<<|=|",
    re.IGNORECASE,
)


class _Node(NamedTuple):
    digest: bytes
    scalar_value: str = ""


@dataclass(slots=True)
class _OpenCollection:
    start: yaml.CollectionStartEvent | None
    children: list[_Node] = field(default_factory=list)


def digest_yaml(data: bytes, ignored_keys: Collection[str] = ("description",)) -> str:
    """Digest a file without the ``ignored_keys`` at its top, or its bytes if it is invalid."""
    try:
        document_digests = _digest_documents(data, ignored_keys)
    except yaml.YAMLError:
        document_digests = None
    if document_digests is None:
        return _digest("bytes", data).hex()
    return _digest("documents", *document_digests).hex()


def _digest_documents(data: bytes, ignored_keys: Collection[str]) -> list[bytes] | None:
    """Return a digest of each document, or None for too much nesting or an unknown alias."""
    # The first entry collects the documents.
    stack = [_OpenCollection(None)]
    anchors: dict[str | None, _Node] = {}
    for event in yaml.parse(data, yaml.CBaseLoader):
        if isinstance(event, yaml.CollectionStartEvent):
            anchors.pop(event.anchor, None)
            stack.append(_OpenCollection(event))
            if len(stack) > MAX_DEPTH + 1:
                return None
        elif isinstance(event, yaml.AliasEvent):
            if event.anchor not in anchors:
                return None
            stack[-1].children.append(anchors[event.anchor])
        elif isinstance(event, yaml.ScalarEvent):
            node = _digest_scalar(event)
            anchors[event.anchor] = node
            stack[-1].children.append(node)
        elif isinstance(event, yaml.CollectionEndEvent):
            collection = stack.pop()
            node = _digest_collection(collection, ignored_keys if len(stack) == 1 else ())
            anchors[collection.start.anchor if collection.start else None] = node
            stack[-1].children.append(node)
    # A file without a document says the same as one with only ignored keys.
    return [document.digest for document in stack[0].children] or [_digest("mapping None")]


def _digest_scalar(event: yaml.ScalarEvent) -> _Node:
    may_be_typed = not event.style and bool(_MAY_NOT_BE_STRING.fullmatch(event.value))
    return _Node(_digest(ascii((event.tag, may_be_typed, event.value))), event.value)


def _digest_collection(collection: _OpenCollection, ignored_keys: Collection[str]) -> _Node:
    children = collection.children
    tag = collection.start.tag if collection.start else None
    if isinstance(collection.start, yaml.SequenceStartEvent):
        return _Node(_digest(f"sequence {tag!a}", *(child.digest for child in children)))

    # Pulumi ignores the case of many keys, and the last duplicate wins. So keys that differ only in
    # case keep their order.
    entries = list(zip(children[::2], children[1::2], strict=True))
    entries.sort(key=lambda entry: entry[0].scalar_value.casefold())
    digests = []
    for key, value in entries:
        if key.scalar_value not in ignored_keys:
            digests += [key.digest, value.digest]
    return _Node(_digest(f"mapping {tag!a}", *digests))


def _digest(label: str, *parts: bytes) -> bytes:
    return hashlib.sha256(b"".join((label.encode(), b"\0", *parts))).digest()
