"""A digest of a YAML file in which comments, layout, quoting style and the order of keys don't count."""

import hashlib
import re
from dataclasses import dataclass, field
from typing import NamedTuple

import yaml

from sluiceway.adapters.pulumi.project.project_file import DEEPEST

_MAY_BE_NO_STRING = re.compile(
    r"[-+.0-9][-+.,:_0-9a-fotxz ]*|[-+]?\.(?:inf|nan)|y|n|yes|no|on|off|true|false|null|~|<<|=|",
    re.IGNORECASE,
)
"""Scalars whose meaning may depend on their quotes."""


class _Node(NamedTuple):
    digest: bytes
    text: str = ""


@dataclass(slots=True)
class _Collection:
    start: yaml.CollectionStartEvent | None
    children: list[_Node] = field(default_factory=list)


def digest_of_yaml(data: bytes) -> str:
    """Return the digest of a project file or program, without its ``description``. Invalid YAML counts byte by byte."""
    try:
        documents = _documents(data)
    except yaml.YAMLError:
        documents = None
    return (
        _digest("bytes", data).hex()
        if documents is None
        else _digest("documents", *documents).hex()
    )


def _documents(data: bytes) -> list[bytes] | None:
    """Return a digest of each document, or None if one is nested too deep. An alias costs no more than its name."""
    unfinished = [_Collection(None)]
    anchors: dict[str | None, _Node] = {}
    for event in yaml.parse(data, yaml.CBaseLoader):
        if isinstance(event, yaml.CollectionStartEvent):
            anchors.pop(event.anchor, None)
            unfinished.append(_Collection(event))
            if len(unfinished) > DEEPEST + 1:
                return None
        elif isinstance(event, yaml.AliasEvent):
            if event.anchor not in anchors:
                return None
            unfinished[-1].children.append(anchors[event.anchor])
        elif isinstance(event, yaml.ScalarEvent):
            may_be_typed = not event.style and bool(_MAY_BE_NO_STRING.fullmatch(event.value))
            anchors[event.anchor] = _Node(
                _digest(ascii((event.tag, may_be_typed, event.value))), event.value
            )
            unfinished[-1].children.append(anchors[event.anchor])
        elif isinstance(event, yaml.CollectionEndEvent):
            collection = unfinished.pop()
            node = _finish(collection, is_top_level=len(unfinished) == 1)
            anchors[collection.start.anchor if collection.start else None] = node
            unfinished[-1].children.append(node)
    return [document.digest for document in unfinished[0].children]


def _finish(collection: _Collection, *, is_top_level: bool) -> _Node:
    children, tag = collection.children, collection.start and collection.start.tag
    if isinstance(collection.start, yaml.SequenceStartEvent):
        return _Node(_digest(f"sequence {tag!a}", *(child.digest for child in children)))
    # Pulumi reads many keys without regard to case, and the last of two equal ones wins: those keep their order.
    pairs = sorted(
        zip(children[::2], children[1::2], strict=True), key=lambda pair: pair[0].text.casefold()
    )
    kept = (
        node.digest
        for pair in pairs
        if not (is_top_level and pair[0].text == "description")
        for node in pair
    )
    return _Node(_digest(f"mapping {tag!a}", *kept))


def _digest(label: str, *parts: bytes) -> bytes:
    return hashlib.sha256(b"".join((label.encode(), b"\0", *parts))).digest()
