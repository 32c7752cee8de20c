"""Property paths in the one notation that every adapter writes."""

import re
from collections.abc import Container, Iterator, Sequence
from functools import lru_cache

__all__ = ["ItemName", "Path", "Segment", "ancestors", "is_within", "write_path"]

Segment = str | int
"""A map key (``str``) or a list index (``int``)."""

Path = tuple[Segment, ...]
"""The path of a property, as segments from the outermost key."""

_PLAIN = re.compile(r"[A-Za-z_][A-Za-z0-9_]*\Z")


class ItemName(str):
    """The name of a list item, in the place of its index."""

    __slots__ = ()


def write_path(path: Sequence[Segment]) -> str:
    r"""Write ``("spec", "containers", 0, "image")`` as ``spec.containers[0].image``.

    A key that is not a plain name is written ``["k.e-y"]``, with ``"`` as ``\"`` and a backslash as it is.
    """
    return "".join(_written(segment, first=not index) for index, segment in enumerate(path))


def is_within(written: str, paths: Container[str]) -> bool:
    """Tell whether a written path is one of ``paths``, or lies below one."""
    return any(place in paths for place in ancestors(written))


def ancestors(written: str) -> Iterator[str]:
    """Yield a written path and then its parents, nearest first."""
    yield written
    yield from (written[:end] for end in reversed(range(len(written))) if written[end] in ".[")


@lru_cache(maxsize=4096, typed=True)
def _written(segment: Segment, *, first: bool) -> str:
    if isinstance(segment, int | ItemName):
        return f"[{segment}]"
    if _PLAIN.match(segment):
        return segment if first else f".{segment}"
    return '["' + segment.replace('"', '\\"') + '"]'
