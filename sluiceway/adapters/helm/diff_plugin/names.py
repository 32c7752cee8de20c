"""Turns the plugin's names of objects (``<namespace>, <name>, <Kind> (<group>)``) and of fields into ours.

The plugin joins the keys of a field's ``path`` with dots, writes one of digits alone as ``[n]``, be it a key or an
index, and leaves out an empty one; ``field`` is the last key as it is. So a key with a dot, a key of digits and an
empty key can't be told from the text. They can be told from the object, on the side that has them.
"""

import re
from collections.abc import Collection, Iterator
from typing import Any

from sluiceway.adapters.helm.manifests import without_metadata
from sluiceway.adapters.kubernetes.objects import (
    STRING_MAPS,
    LiveObject,
    api_group,
    is_cluster_scoped,
)
from sluiceway.model.paths import Path, Segment
from sluiceway.model.trees import MISSING, get_at_path, is_same_tree

_TEXT_NAME = re.compile(r"([^,]*), (.+), ([^\s,()]+) \(([^()]+)\)")
_CORE_VERSION = re.compile(r"v[0-9]+(?:(?:alpha|beta)[0-9]+)?")

_DIGITS = re.compile(r"[0-9]+")
_INDEX = re.compile(r"\[([0-9]+)\]")
_KEY_END = re.compile(r"[.\[]|\Z")
_LONGEST_INDEX = 9
_MOST_TRIES = 20_000
"""How many keys are tried for one path. Keys with dots or without a name can be put together in countless ways."""


def named(api_version: str, kind: str, namespace: str, name: str) -> LiveObject | None:
    """Return an object of which no more is known than its name; None for a name that no object can have.

    The plugin writes a namespace for objects of the cluster too: it is dropped where the kind is built in.
    """
    parts = (api_version, kind, namespace, name)
    if not all(parts) or not all(part.isprintable() for part in parts):
        return None
    metadata = {"name": name}
    if not is_cluster_scoped(api_group(api_version), kind):
        metadata["namespace"] = namespace
    return LiveObject({"apiVersion": api_version, "kind": kind, "metadata": metadata})


def placed(found: LiveObject, known: Collection[str]) -> LiveObject:
    """Return the object without a namespace where ``known`` has its address like that.

    The plugin writes a namespace for every object; a custom kind may have none.
    """
    bare = LiveObject(without_metadata(found.tree, "namespace"))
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


def resolve(path_text: str, field: str, before: Any, after: Any) -> Path:
    """Return the path that the plugin printed, of an object that is ``before`` on one side and ``after`` on the other.

    Of several it is the first whose nodes differ and are not both maps or lists: of such two the plugin prints what is
    below. Where the object is not known (an empty map), or has no such path, the text is split at its dots.
    """
    found = list(_matches(path_text, field, before, after))
    return min(found, key=_rank)[0] if found else _split(path_text, field)


def _matches(text: str, field: str, before: Any, after: Any) -> Iterator[tuple[Path, Any, Any]]:
    """Yield each path that the plugin writes as ``text`` and ``field``, with its node on both sides."""
    tries = iter(range(_MOST_TRIES))

    def below(start: int, at: Path, before: Any, after: Any) -> Iterator[tuple[Path, Any, Any]]:
        if start == len(text):
            yield from (
                ((*at, step), old, new) for step, old, new in _children(field, before, after)
            )
        for _, (key, end) in zip(tries, _next_keys(text, start), strict=False):
            for step, old, new in _children(key, before, after):
                yield from below(end, (*at, step), old, new)

    return below(0, (), before, after)


def _next_keys(text: str, start: int) -> Iterator[tuple[str, int]]:
    """Yield each key that a printed path may go on with, and its end. A dot precedes all but the first written one."""
    yield "", start
    if index := _INDEX.match(text, start):
        yield index[1], index.end()
    if not start or text.startswith(".", start):
        first = start + 1 if start else 0
        keys = (
            (text[first : mark.start()], mark.start()) for mark in _KEY_END.finditer(text, first)
        )
        yield from ((key, end) for key, end in keys if key and not _DIGITS.fullmatch(key))


def _children(key: str, before: Any, after: Any) -> Iterator[tuple[Segment, Any, Any]]:
    """Yield what either side has under that key of a map, or at that index of a list."""
    steps: tuple[Segment, ...] = (
        (key, int(key)) if _is_short(key) and str(int(key)) == key else (key,)
    )
    for step in steps:
        old, new = get_at_path(before, (step,)), get_at_path(after, (step,))
        if old is not MISSING or new is not MISSING:
            yield step, old, new


def _rank(found: tuple[Path, Any, Any]) -> tuple[bool, bool]:
    _, before, after = found
    return is_same_tree(before, after), type(before) is type(after) and isinstance(
        before, dict | list
    )


def _split(path_text: str, field: str) -> Path:
    """Read a path from its text alone."""
    path: list[Segment] = [
        segment for part in path_text.split(".") if part for segment in _indexed(part)
    ]
    of_a_list = _is_short(field) and not (path and path[-1] in STRING_MAPS)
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
