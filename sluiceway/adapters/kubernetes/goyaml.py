"""Loads YAML exactly as kubectl and helm do, which is with Go's sigs.k8s.io/yaml.

A row must describe the values that the tool will send, and PyYAML reads many documents differently.
``goyaml_syntax`` parses the text and ``goscalars`` interprets scalars. This module builds the tree,
following Go on merge keys, repeated keys, tags and aliases. ``tests/live/test_yaml_as_kubectl.py``
compares the results with the real kubectl.
"""

import re
from base64 import b64decode
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

import yaml

from sluiceway.adapters.kubernetes import goscalars
from sluiceway.adapters.kubernetes.goscalars import KEYWORDS, LETTERS, Resolved
from sluiceway.adapters.kubernetes.goyaml_syntax import (
    COLLECTION,
    DEPTH_LIMIT,
    END_OF_INPUT,
    PLAIN,
    QUOTED,
    UnreadableYAML,
    find_second_document,
    line_number,
    may_have_anchors,
    parse_document,
    refuse_anchors,
)

__all__ = [
    "DEPTH_LIMIT",
    "END_OF_INPUT",
    "RepeatedKey",
    "UnreadableYAML",
    "find_second_document",
    "load",
]

_STANDARD_TAG_PREFIX = "tag:yaml.org,2002:"
_TYPES_BY_TAG: dict[str, tuple[type, ...]] = {
    "int": (int,),
    "float": (int, float),
    "bool": (bool,),
    "null": (type(None),),
    "timestamp": (str,),
}

_POSSIBLE_ODD_TAG = re.compile(r"(?:^|[\s\[{,])!\s|![^\s,\[\]{}]*,", re.MULTILINE)
"""A bare ``!``, or a tag directly before a comma. Nodes don't show these, only the text does."""

_BARE_TAG = re.compile(r"(?:&[A-Za-z0-9_-]+\s+)?!\s")
"""The start of a node with the tag ``!``, which makes it a string. An anchor may come first."""

_INVALID_UTF8_BYTE = re.compile("[\udc80-\udcff]")

_VALID_KEY = "a string, number or boolean as a key"


@dataclass(frozen=True, slots=True)
class RepeatedKey:
    """A key that appears again in its map. kubectl silently uses the last value."""

    line: int
    key: str


def load(
    text: str,
    *,
    refuse_tags: bool = False,
    repeated: list[RepeatedKey] | None = None,
    single_document: bool = False,
) -> Any:
    """Return the first document as Go would convert it to JSON, or None if it is empty.

    ``refuse_tags`` is for YAML that kubectl printed. It refuses anchors, aliases and tags, and it
    treats ``<<`` as an ordinary key, because Go prints that key without quotes. Repeated keys are
    appended to ``repeated``. ``single_document`` refuses a second document, which kubectl would
    silently drop. Raises :class:`UnreadableYAML`.
    """
    if refuse_tags:
        refuse_anchors(text)
    parsed_text, root = parse_document(text, single_document=single_document)
    if root is None:
        return None
    return _TreeBuilder(parsed_text, refuse_tags=refuse_tags, repeated=repeated).build(root)


class _TreeBuilder:
    """Converts PyYAML's nodes to dicts, lists and scalars.

    This runs for every node of every manifest, so the common cases avoid extra calls.
    """

    def __init__(self, text: str, *, refuse_tags: bool, repeated: list[RepeatedKey] | None) -> None:
        self._refuse_tags = refuse_tags
        self._repeated = repeated
        self._ancestor_ids: set[int] = set()

        may_have_aliases = not refuse_tags and may_have_anchors(text)
        self._alias_counter = _AliasCounter() if may_have_aliases else None
        self.build = self._count_and_build if may_have_aliases else self._build

        # The text is kept only if it is needed. The nodes' offsets don't count a byte order mark.
        may_have_odd_tags = "!" in text and _POSSIBLE_ODD_TAG.search(text)
        self._text = text.removeprefix("\ufeff") if may_have_odd_tags else ""

    def _count_and_build(self, node: yaml.Node, depth: int = 0) -> Any:
        assert self._alias_counter is not None  # noqa: S101 - only used with a counter
        is_alias = self._alias_counter.enter(node)
        value = self._build(node, depth)
        self._alias_counter.leave(is_alias=is_alias)
        return value

    def _build(self, node: yaml.Node, depth: int = 0) -> Any:
        if type(node) is yaml.ScalarNode:
            return self._build_scalar(node)

        self._check_collection(node, depth)
        self._ancestor_ids.add(id(node))
        try:
            if isinstance(node, yaml.MappingNode):
                return self._build_mapping(node, depth)
            return [self.build(child, depth + 1) for child in node.value]
        finally:
            self._ancestor_ids.discard(id(node))

    def _check_collection(self, node: yaml.Node, depth: int) -> None:
        if depth >= DEPTH_LIMIT:
            raise UnreadableYAML(line_number(node), f"at most {DEPTH_LIMIT} levels")
        if id(node) in self._ancestor_ids:
            raise UnreadableYAML(line_number(node), "no alias inside its own anchor")
        if self._refuse_tags and node.tag is not COLLECTION:
            raise UnreadableYAML(line_number(node), "no tag")

    # Maps

    def _build_mapping(self, node: yaml.MappingNode, depth: int) -> dict[str, Any]:
        mapping: dict[str, Any] = {}
        # Keys that only a merge has set so far. Overriding one is intended, and not a repetition.
        merged_keys: set[str] = set()
        key_values: dict[str, set[str]] = {}

        for key_node, value_node in node.value:
            if key_node.value == "<<" and not self._refuse_tags and _is_merge_key(key_node):
                # Unlike most parsers, Go lets a merge override the keys that come before it.
                merged = self._build_merge(value_node, depth)
                overridden = [key for key in merged if key in mapping and key not in merged_keys]
                self._record_repeated(key_node, overridden)
                merged_keys |= merged.keys() - mapping.keys()
                mapping.update(merged)
                continue

            key = self._build_key(key_node)
            if key in merged_keys:
                merged_keys.discard(key)
            elif key in mapping:
                key_values = key_values or self._key_values(node)
                _refuse_ambiguous_key(key_node, key_values[key])
                self._record_repeated(key_node, [key])
            mapping[key] = self.build(value_node, depth + 1)

        if "-0" in mapping and "0" in mapping:
            _refuse_signed_zero_keys(node, self._key_values(node))
        return mapping

    def _build_merge(self, node: yaml.Node, depth: int) -> dict[str, Any]:
        """Return the entries that ``<<`` adds. In a list of maps, the earlier map wins."""
        sources = node.value if isinstance(node, yaml.SequenceNode) else [node]
        merged: dict[str, Any] = {}
        for source in reversed(sources):
            if not isinstance(source, yaml.MappingNode):
                raise UnreadableYAML(line_number(source), "a map, or a list of maps, to merge")
            merged.update(self.build(source, depth + 1))
        return merged

    def _build_key(self, node: yaml.Node) -> str:
        if self._alias_counter is not None:
            is_alias = self._alias_counter.enter(node)
            self._alias_counter.leave(is_alias=is_alias)

        text: str = node.value
        if node.tag is PLAIN and text[:1] in LETTERS and text not in KEYWORDS:
            return text
        if not isinstance(node, yaml.ScalarNode):
            raise UnreadableYAML(line_number(node), _VALID_KEY)
        try:
            return goscalars.key_string(self._resolve(node))
        except ValueError:
            raise UnreadableYAML(line_number(node), _VALID_KEY) from None

    def _key_values(self, mapping: yaml.MappingNode) -> dict[str, set[str]]:
        """Return, for each JSON key of a map, the ``repr`` of each YAML value that becomes it."""
        key_values: dict[str, set[str]] = {}
        for key_node, _ in mapping.value:
            if self._refuse_tags or not _is_merge_key(key_node):
                key = self._build_key(key_node)
                key_values.setdefault(key, set()).add(repr(self._resolve(key_node)))
        return key_values

    def _record_repeated(self, node: yaml.Node, keys: Iterable[str]) -> None:
        if self._repeated is not None:
            self._repeated.extend(RepeatedKey(line_number(node), key) for key in keys)

    # Scalars

    def _build_scalar(self, node: yaml.ScalarNode) -> Any:
        text: str = node.value
        if node.tag is PLAIN and text[:1] in LETTERS and text not in KEYWORDS:
            return text
        try:
            return goscalars.json_value(self._resolve(node))
        except ValueError:
            raise UnreadableYAML(line_number(node), "a finite number, as JSON requires") from None

    def _resolve(self, node: yaml.ScalarNode) -> Resolved:
        text: str = node.value
        if self._text and not text:
            self._refuse_comma_after_tag(node)
        if node.tag is QUOTED:
            return text

        has_bare_tag = self._text and _BARE_TAG.match(self._text, node.start_mark.index)
        if node.tag is PLAIN and not has_bare_tag:
            return goscalars.resolve(text)
        if self._refuse_tags:
            raise UnreadableYAML(line_number(node), "no tag")
        return text if node.tag is PLAIN else _resolve_tagged(node)

    def _refuse_comma_after_tag(self, node: yaml.ScalarNode) -> None:
        """Refuse ``[!!str, a]``, in which kubectl reads the comma as a part of the tag."""
        assert node.start_mark is not None  # noqa: S101 - every parsed node has a position
        assert node.end_mark is not None  # noqa: S101 - every parsed node has a position
        start, end = node.start_mark.index, node.end_mark.index
        if self._text.startswith(",", end) and "!" in self._text[start:end]:
            raise UnreadableYAML(line_number(node), "a space between a tag and a comma")


class _AliasCounter:
    """Counts the nodes that aliases expand to, and refuses an alias bomb as early as Go does.

    Up to 99 % of a small document may come from aliases, but only 10 % of a large one.
    """

    _MIN_ALIASED_NODES = 100
    _MIN_NODES = 1000
    _SMALL_DOCUMENT_NODES = 400_000
    _SMALL_DOCUMENT_RATIO = 0.99
    _LARGE_DOCUMENT_NODES = 4_000_000
    _LARGE_DOCUMENT_RATIO = 0.10

    def __init__(self) -> None:
        # Go counts the document as a node too.
        self._node_count = 1
        self._aliased_count = 0
        self._alias_depth = 0
        self._visited_ids: set[int] = set()

    def enter(self, node: yaml.Node) -> bool:
        """Count a node before it is built. Returns whether an alias led to it."""
        is_alias = id(node) in self._visited_ids
        self._visited_ids.add(id(node))
        self._count(node)
        if is_alias:
            # Go counts both the alias and the node that it refers to.
            self._alias_depth += 1
            self._count(node)
        return is_alias

    def leave(self, *, is_alias: bool) -> None:
        if is_alias:
            self._alias_depth -= 1

    def _count(self, node: yaml.Node) -> None:
        self._node_count += 1
        if self._alias_depth > 0:
            self._aliased_count += 1
        if (
            self._aliased_count > self._MIN_ALIASED_NODES
            and self._node_count > self._MIN_NODES
            and self._aliased_count > self._allowed_ratio() * self._node_count
        ):
            raise UnreadableYAML(
                line_number(node),
                "fewer aliases: they expand to nearly all of the document",
            )

    def _allowed_ratio(self) -> float:
        """Interpolate linearly between the ratios for a small and a large document."""
        size_range = self._LARGE_DOCUMENT_NODES - self._SMALL_DOCUMENT_NODES
        position = (self._node_count - self._SMALL_DOCUMENT_NODES) / size_range
        ratio_range = self._SMALL_DOCUMENT_RATIO - self._LARGE_DOCUMENT_RATIO
        return self._SMALL_DOCUMENT_RATIO - ratio_range * min(max(position, 0.0), 1.0)


def _is_merge_key(node: yaml.Node) -> bool:
    return node.value == "<<" and node.tag in (PLAIN, f"{_STANDARD_TAG_PREFIX}merge")


def _refuse_ambiguous_key(node: yaml.Node, yaml_values: set[str]) -> None:
    """Refuse keys such as ``1`` and ``"1"``, which differ in YAML but are one key in JSON.

    Go keeps either of their values at random. Two NaN keys differ in YAML too.
    """
    if len(yaml_values) > 1 or "nan" in yaml_values:
        raise UnreadableYAML(
            line_number(node),
            "no two keys that become the same string: kubectl keeps one of them at random",
        )


def _refuse_signed_zero_keys(mapping: yaml.Node, key_values: dict[str, set[str]]) -> None:
    """Refuse the keys ``-0.0`` and ``0.0`` in one map. Go takes them for the same key."""
    if "-0.0" in key_values.get("-0", ()) and "0.0" in key_values.get("0", ()):
        raise UnreadableYAML(
            line_number(mapping),
            "no two keys that are the same number: kubectl keeps the later one",
        )


def _resolve_tagged(node: yaml.ScalarNode) -> Resolved:
    """Resolve a scalar with an explicit tag. Any unknown tag gives a string."""
    text: str = node.value
    if not node.tag.startswith(_STANDARD_TAG_PREFIX):
        return text
    tag = node.tag.removeprefix(_STANDARD_TAG_PREFIX)
    if tag == "binary":
        return _decode_binary(node)
    if tag not in _TYPES_BY_TAG:
        return text

    value = goscalars.resolve(text)
    if type(value) not in _TYPES_BY_TAG[tag]:
        raise UnreadableYAML(line_number(node), f"a scalar that fits its tag (!!{tag})")
    return float(value) if tag == "float" and isinstance(value, int) else value


def _decode_binary(node: yaml.ScalarNode) -> str:
    try:
        data = b64decode(node.value.replace("\n", "").replace("\r", ""), validate=True)
    except ValueError:
        raise UnreadableYAML(line_number(node), "base64 after !!binary") from None
    # Go writes one replacement character for each invalid byte, where Python may merge several.
    return _INVALID_UTF8_BYTE.sub("\ufffd", data.decode("utf-8", "surrogateescape"))
