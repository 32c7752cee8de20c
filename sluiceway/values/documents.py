"""Parses a string that is JSON or YAML, if a tree can show all that it says.

Anything else is compared as text: duplicate keys, tags, anchors, several documents, deep nesting,
and scripts that happen to be valid YAML.
"""

import json
import re
from collections.abc import Iterator
from typing import Any

import yaml

from sluiceway.values.nodes import NULL, Bare
from sluiceway.yaml_errors import FastSafeLoader

_MAX_YAML_DEPTH = 40

_JSON_START = re.compile(r"\s*+[\[{]")
_YAML_KEY = re.compile(r"""^(?:- )?["']?[\w./-]++["']?:(?:\s|$)""", re.MULTILINE)
_YAML_LITERAL = re.compile(
    r"|~|null|true|false|yes|no|on|off|[-+]?(?:\d[\d_]*+(?:\.\d*+)?(?:e[-+]?\d++)?|0x[\da-f]++)",
    re.IGNORECASE,
)
_COMMENT = re.compile(r"(?<!\S)#.*")


def parse_document(text: str) -> tuple[str, Any] | None:
    """Return the language and the tree of a map or a list, or None for any other text."""
    try:
        if _JSON_START.match(text):
            return "JSON", _parse_json(text)
        if "\n" in text and _YAML_KEY.search(text):
            return "YAML", _parse_yaml(text)
    except (ValueError, RecursionError, yaml.YAMLError):
        return None
    return None


def list_comments(text: str) -> list[str]:
    """Return what may be the comments of a YAML text."""
    return _COMMENT.findall(text)


def is_literal(text: str) -> bool:
    """Check whether YAML reads this as a number, a boolean or null unless it has quotes."""
    return _YAML_LITERAL.fullmatch(text) is not None


def _parse_json(text: str) -> Any:
    return json.loads(
        text, object_pairs_hook=_build_map, parse_int=Bare, parse_float=Bare, parse_constant=Bare
    )


def _parse_yaml(text: str) -> Any:
    events = yaml.parse(text, Loader=FastSafeLoader)
    # The stream and the document start first.
    next(events)
    next(events)
    tree = _build_node(next(events, None), events, depth=0)

    next(events)
    if not isinstance(tree, dict | list) or not isinstance(next(events), yaml.StreamEndEvent):
        raise ValueError("not one map or list")  # noqa: TRY004 - the text is wrong, not a type
    return tree


def _build_node(event: Any, events: Iterator[Any], depth: int) -> Any:
    is_node = isinstance(event, yaml.ScalarEvent | yaml.CollectionStartEvent)
    if not is_node or event.anchor or event.tag or depth > _MAX_YAML_DEPTH:
        raise ValueError("a tree can't show this")
    if isinstance(event, yaml.ScalarEvent):
        is_bare = not event.style and is_literal(event.value)
        return Bare(event.value or "null") if is_bare else event.value

    items = []
    while not isinstance(child := next(events), yaml.CollectionEndEvent):
        items.append(_build_node(child, events, depth + 1))
    if isinstance(event, yaml.SequenceStartEvent):
        return items

    keys = [_read_key(node, is_top_level=depth == 0) for node in items[::2]]
    return _build_map(list(zip(keys, items[1::2], strict=True)))


def _read_key(node: Any, *, is_top_level: bool) -> str:
    key = node.text if isinstance(node, Bare) else node
    # A top-level key with a space is probably a line of a script or of prose.
    if not isinstance(key, str) or (is_top_level and " " in key):
        raise ValueError("not a key of a configuration file")
    return key


def _build_map(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    mapping = {key: NULL if value is None else value for key, value in pairs}
    if len(mapping) < len(pairs):
        raise ValueError("duplicate keys")
    return mapping
