"""The diff plugin's ``path`` and ``field`` as a path of the model.

The plugin joins the keys of ``path`` with dots, writes one of digits alone as ``[n]``, be it a key or an index, and
leaves out an empty one; ``field`` is the last of them as it is. So a key with a dot, a key of digits and an empty key
can't be told from the text. They can be told from the object, on the side that has them.
"""

import re
from collections.abc import Collection, Iterator
from typing import Any

from sluiceway.adapters.kubernetes.objects import TEXT_MAPS, LiveObject, group_of, is_of_the_cluster
from sluiceway.model.paths import Path, Segment
from sluiceway.model.trees import MISSING, same

_TEXT_NAME = re.compile(r"([^,]*), (.+), ([^\s,()]+) \(([^()]+)\)")
_CORE_VERSION = re.compile(r"v[0-9]+(?:(?:alpha|beta)[0-9]+)?")


def named(api_version: str, kind: str, namespace: str, name: str) -> LiveObject | None:
    """Return an object of which no more is known than its name; None for a name that no object can have.

    The plugin writes a namespace for objects of the cluster too: it is dropped where the kind is built in.
    """
    parts = (api_version, kind, namespace, name)
    if not all(parts) or not all(part.isprintable() for part in parts):
        return None
    metadata = {"name": name}
    if not is_of_the_cluster(group_of(api_version), kind):
        metadata["namespace"] = namespace
    return LiveObject({"apiVersion": api_version, "kind": kind, "metadata": metadata})


def placed(found: LiveObject, known: Collection[str]) -> LiveObject:
    """Return the object without a namespace where ``known`` has its address like that.

    The plugin writes a namespace for every object; a custom kind may have none.
    """
    metadata = {key: node for key, node in found.metadata.items() if key != "namespace"}
    bare = LiveObject({**found.tree, "metadata": metadata})
    return bare if bare.address in known else found


def from_text(text: str, namespace: str) -> LiveObject | None:
    """Return the object that a text names, which is in ``namespace`` where the text has none; None for another text.

    The text has the group without a version; for the core group it has the version in its place. A name may hold
    ``:`` and capitals.
    """
    found = _TEXT_NAME.fullmatch(text)
    if found is None:
        return None
    place, name, kind, group = found.groups()
    api_version = group if _CORE_VERSION.fullmatch(group) else f"{group}/"
    return named(api_version, kind, place or namespace, name)


STEPS_LIMIT = 20_000
"""How many keys of an object are tried for one path; then the path is read from its text alone."""

_DIGITS = re.compile(r"[0-9]+")
_INDEX = re.compile(r"\[([0-9]+)\]")
_MARK = re.compile(r"[.\[]")
_LONGEST_INDEX = 9


def resolve(path_text: str, field: str, before: Any, after: Any) -> Path:
    """Return the path that the plugin printed, of an object that is ``before`` on one side and ``after`` on the other.

    Of several it is the first whose nodes differ and are not both maps or lists: of such two the plugin prints what is
    below. Where the object is not known (an empty map), or has no such path, the text is split at its dots.
    """
    found = list(_Search(path_text, field).found(before, after))
    return min(found, key=_rank)[0] if found else _split(path_text, field)


_Nodes = tuple[Any, Any]


class _Search:
    """The search of one printed path in an object. Each node is met at most once: its keys say how it is written."""

    def __init__(self, text: str, field: str) -> None:
        self._text = text
        self._field = field
        self._ends = [*(mark.start() for mark in _MARK.finditer(text)), len(text)]
        self._steps = STEPS_LIMIT

    def found(self, before: Any, after: Any) -> Iterator[tuple[Path, _Nodes]]:
        """Yield each path that is written like this, with its node on both sides."""
        return self._walk((before, after), 0, ())

    def _walk(self, nodes: _Nodes, at: int, path: Path) -> Iterator[tuple[Path, _Nodes]]:
        if at == len(self._text):
            for segment in self._last(nodes):
                yield (*path, segment), _below(nodes, segment)
        for segment, end in self._next(nodes, at):
            if self._steps > 0:
                yield from self._walk(_below(nodes, segment), end, (*path, segment))

    def _last(self, nodes: _Nodes) -> Iterator[Segment]:
        if _is_key(nodes, self._field):
            yield self._field
        if _is_index(nodes, self._field):
            yield int(self._field)

    def _next(self, nodes: _Nodes, at: int) -> Iterator[tuple[Segment, int]]:
        """Yield each segment that the text may go on with, and where the text goes on behind it."""
        self._steps -= 1
        if _is_key(nodes, ""):
            yield "", at
        index = _INDEX.match(self._text, at)
        if index is not None and _is_key(nodes, index[1]):
            yield index[1], index.end()
        if index is not None and _is_index(nodes, index[1]):
            yield int(index[1]), index.end()
        yield from self._keys(nodes, at)

    def _keys(self, nodes: _Nodes, at: int) -> Iterator[tuple[str, int]]:
        if at and self._text[at : at + 1] != ".":
            return
        start = at + 1 if at else 0
        for end in self._ends:
            if end <= start:
                continue
            self._steps -= 1
            if self._steps < 0:
                return
            key = self._text[start:end]
            if _is_key(nodes, key) and not _DIGITS.fullmatch(key):
                yield key, end


def _rank(found: tuple[Path, _Nodes]) -> tuple[bool, bool]:
    before, after = found[1]
    return same(before, after), type(before) is type(after) and isinstance(before, dict | list)


def _is_key(nodes: _Nodes, key: str) -> bool:
    return any(isinstance(node, dict) and key in node for node in nodes)


def _is_index(nodes: _Nodes, digits: str) -> bool:
    if len(digits) > _LONGEST_INDEX or not _DIGITS.fullmatch(digits) or str(int(digits)) != digits:
        return False
    return any(isinstance(node, list) and int(digits) < len(node) for node in nodes)


def _below(nodes: _Nodes, segment: Segment) -> _Nodes:
    return _child(nodes[0], segment), _child(nodes[1], segment)


def _child(node: Any, segment: Segment) -> Any:
    if isinstance(node, dict) and isinstance(segment, str):
        return node.get(segment, MISSING)
    if isinstance(node, list) and isinstance(segment, int) and segment < len(node):
        return node[segment]
    return MISSING


def _split(path_text: str, field: str) -> Path:
    """Read a path from its text alone."""
    path: list[Segment] = [segment for part in path_text.split(".") if part for segment in _indexed(part)]
    of_a_list = _is_short(field) and not (path and path[-1] in TEXT_MAPS)
    return (*path, int(field) if of_a_list else field)


def _indexed(part: str) -> Iterator[Segment]:
    """Yield ``a``, 0 and 1 of ``a[0][1]``."""
    end = len(part)
    while end and (opened := part.rfind("[", 0, end)) >= 0 and part[end - 1] == "]":
        if not _is_short(part[opened + 1 : end - 1]):
            break
        end = opened
    if end:
        yield part[:end]
    yield from (int(digits) for digits in _INDEX.findall(part, end))


def _is_short(digits: str) -> bool:
    return len(digits) <= _LONGEST_INDEX and _DIGITS.fullmatch(digits) is not None
