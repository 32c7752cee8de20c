"""Loads the YAML of a recording, within limits on its size and nesting.

``yaml.safe_load`` has no such limits, so the text would have to be parsed once more to check them.
Building the values from the parser's events does both in one pass, and in under half the time.
"""

from typing import Any, NamedTuple

import yaml

from sluiceway.yaml_errors import FastSafeLoader

_NODE_OVERHEAD_BYTES = 256
"""The estimated memory of a YAML node, without its text."""
_STRING_TAG = "tag:yaml.org,2002:str"


class DocumentTooLarge(Exception):
    """A document is too large or too deeply nested."""


def load_document(data: bytes, *, max_bytes: int, max_depth: int) -> Any:
    """Return the only document in ``data``, as ``yaml.safe_load`` would.

    An alias counts with the size of what it names, because a few lines can expand to gigabytes.
    Raises :class:`DocumentTooLarge` or ``yaml.YAMLError``. Raises ``ValueError`` or ``TypeError``
    for YAML that no recording has, such as a second document or a list as a key.
    """
    if len(data) > max_bytes:
        raise DocumentTooLarge
    (document,) = _Builder(data, max_bytes, max_depth).read_items(depth=0)
    return document


class _Anchored(NamedTuple):
    value: Any
    size: int


class _Builder:
    def __init__(self, data: bytes, max_bytes: int, max_depth: int) -> None:
        self._loader: Any = FastSafeLoader(data)
        self._max_bytes = max_bytes
        self._max_depth = max_depth
        self._size = 0
        self._anchors: dict[str, _Anchored] = {}

    def read_items(self, depth: int) -> list[Any]:
        """Read up to the end of the current collection. A mapping's keys and values alternate."""
        if depth > self._max_depth:
            raise DocumentTooLarge

        items = []
        for event in iter(self._loader.get_event, None):
            if isinstance(event, yaml.CollectionEndEvent):
                break
            if isinstance(event, yaml.NodeEvent):
                items.append(self._read_node(event, depth))
            if self._size > self._max_bytes:
                raise DocumentTooLarge
        return items

    def _read_node(self, event: Any, depth: int) -> Any:
        size_before = self._size
        self._size += _NODE_OVERHEAD_BYTES
        if isinstance(event, yaml.AliasEvent):
            return self._resolve_alias(event)

        if isinstance(event, yaml.ScalarEvent):
            value = self._build_scalar(event)
        else:
            value = self._read_collection(event, depth)

        if event.anchor:
            self._anchors[event.anchor] = _Anchored(value, self._size - size_before)
        return value

    def _resolve_alias(self, event: Any) -> Any:
        if event.anchor not in self._anchors:
            raise yaml.composer.ComposerError(None, None, "unknown alias", event.start_mark)
        anchored = self._anchors[event.anchor]
        self._size += anchored.size
        return anchored.value

    def _build_scalar(self, event: Any) -> Any:
        self._size += len(event.value)
        tag = event.tag or self._loader.resolve(yaml.ScalarNode, event.value, event.implicit)
        if tag == _STRING_TAG:
            return event.value
        node = yaml.ScalarNode(tag, event.value, event.start_mark, event.end_mark)
        return self._loader.construct_document(node)

    def _read_collection(self, event: Any, depth: int) -> Any:
        if event.tag is not None:
            raise ValueError("a collection has a tag")
        items = self.read_items(depth + 1)
        if isinstance(event, yaml.MappingStartEvent):
            return dict(zip(items[::2], items[1::2], strict=True))
        return items
