"""Translates the diff plugin's names for objects and fields into ours.

The plugin names an object as ``NAMESPACE, NAME, Kind (group)``. It names a field by a ``path`` and
a last key. In the path, keys are joined with dots, a key or index of digits is written as ``[n]``,
and an empty key is left out. That is ambiguous, so the path is looked up in the object itself.
"""

import re
from collections.abc import Collection, Iterator
from typing import Any, NamedTuple

from sluiceway.adapters.helm.manifests import without_metadata
from sluiceway.adapters.kubernetes.objects import (
    STRING_MAPS,
    LiveObject,
    api_group,
    is_cluster_scoped,
)
from sluiceway.model.paths import Path, Segment
from sluiceway.model.trees import MISSING, get_at_path, is_same_tree

_OBJECT_NAME = re.compile(
    r"(?P<namespace>[^,]*), (?P<name>.+), (?P<kind>[^\s,()]+) \((?P<group>[^()]+)\)"
)
_CORE_VERSION = re.compile(r"v[0-9]+(?:(?:alpha|beta)[0-9]+)?")

_DIGITS = re.compile(r"[0-9]+")
_INDEX = re.compile(r"\[([0-9]+)\]")
_POSSIBLE_KEY_END = re.compile(r"[.\[]|\Z")
_MAX_INDEX_DIGITS = 9

_MAX_ATTEMPTS = 20_000
"""How many keys are tried for one path. Dotted and empty keys allow countless combinations."""


def make_named_object(api_version: str, kind: str, namespace: str, name: str) -> LiveObject | None:
    """Return an object that has only a name, or None if no object can have that name."""
    if not all(part and part.isprintable() for part in (api_version, kind, namespace, name)):
        return None
    metadata = {"name": name}
    # The plugin prints a namespace even for a cluster-scoped object.
    if not is_cluster_scoped(api_group(api_version), kind):
        metadata["namespace"] = namespace
    return LiveObject({"apiVersion": api_version, "kind": kind, "metadata": metadata})


def match_known_scope(obj: LiveObject, known_addresses: Collection[str]) -> LiveObject:
    """Drop the namespace of a custom object that is known to be cluster-scoped."""
    without_namespace = LiveObject(without_metadata(obj.tree, "namespace"))
    return without_namespace if without_namespace.address in known_addresses else obj


def parse_object_name(text: str, default_namespace: str) -> LiveObject | None:
    match = _OBJECT_NAME.fullmatch(text)
    if match is None:
        return None
    # The text has a group but no version, except for the core group, where it has only a version.
    group = match["group"]
    api_version = group if _CORE_VERSION.fullmatch(group) else f"{group}/"
    namespace = match["namespace"] or default_namespace
    return make_named_object(api_version, match["kind"], namespace, match["name"])


class _Candidate(NamedTuple):
    """A path in an object, with the node at that path on both sides."""

    path: Path
    before: Any
    after: Any

    def children(self, key: str) -> Iterator["_Candidate"]:
        """Yield what either side has at ``key``, read as a map's key and as a list's index."""
        segments: list[Segment] = [key]
        if _is_index(key) and str(int(key)) == key:
            segments.append(int(key))
        for segment in segments:
            before = get_at_path(self.before, (segment,))
            after = get_at_path(self.after, (segment,))
            if before is not MISSING or after is not MISSING:
                yield _Candidate((*self.path, segment), before, after)

    def rank(self) -> tuple[bool, bool]:
        """Return a sort key that puts the most likely candidate first.

        Nodes that differ come first. Two maps or two lists are less likely, because the plugin
        would print the paths of their children instead.
        """
        are_same_type = type(self.before) is type(self.after)
        are_collections = are_same_type and isinstance(self.before, dict | list)
        return is_same_tree(self.before, self.after), are_collections


def resolve_path(path_text: str, last_key: str, before: Any, after: Any) -> Path:
    """Return the path that the plugin means. If neither side has it, split the text at its dots."""
    attempts = iter(range(_MAX_ATTEMPTS))

    def search(candidate: _Candidate, position: int) -> Iterator[_Candidate]:
        if position == len(path_text):
            yield from candidate.children(last_key)
        for _, (key, end) in zip(attempts, _list_next_keys(path_text, position), strict=False):
            for child in candidate.children(key):
                yield from search(child, end)

    best = min(search(_Candidate((), before, after), 0), key=_Candidate.rank, default=None)
    return best.path if best else _split_at_dots(path_text, last_key)


def _list_next_keys(path_text: str, position: int) -> Iterator[tuple[str, int]]:
    """Yield each key with which the path can continue at ``position``, and where that key ends."""
    yield "", position
    if index := _INDEX.match(path_text, position):
        yield index[1], index.end()

    # Every other key, except for the first, follows a dot.
    if position > 0 and not path_text.startswith(".", position):
        return
    start = position + 1 if position > 0 else 0
    for end in _POSSIBLE_KEY_END.finditer(path_text, start):
        key = path_text[start : end.start()]
        if key and not _DIGITS.fullmatch(key):
            yield key, end.start()


def _split_at_dots(path_text: str, last_key: str) -> Path:
    path: list[Segment] = []
    for part in path_text.split("."):
        path += _split_indexes(part)

    is_in_string_map = bool(path) and path[-1] in STRING_MAPS
    if _is_index(last_key) and not is_in_string_map:
        return (*path, int(last_key))
    return (*path, last_key)


def _split_indexes(part: str) -> Iterator[Segment]:
    """Split ``a[0][1]`` into ``a``, 0 and 1."""
    key_end = len(part)
    while part.endswith("]", 0, key_end):
        bracket = part.rfind("[", 0, key_end)
        if bracket < 0 or not _is_index(part[bracket + 1 : key_end - 1]):
            break
        key_end = bracket

    if key_end:
        yield part[:key_end]
    yield from map(int, _INDEX.findall(part, key_end))


def _is_index(text: str) -> bool:
    return len(text) <= _MAX_INDEX_DIGITS and _DIGITS.fullmatch(text) is not None
