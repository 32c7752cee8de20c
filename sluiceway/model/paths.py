"""The notation for field paths that all adapters share, such as ``spec.containers[0].image``."""

import re
from collections.abc import Container, Iterator, Sequence
from functools import lru_cache

__all__ = ["ItemName", "Path", "Segment", "ancestors", "is_within", "write_path"]

Segment = str | int
"""A map key (``str``) or a list index (``int``)."""

Path = tuple[Segment, ...]
"""The path of a field, as segments starting with the outermost key."""

_IDENTIFIER = re.compile(r"[A-Za-z_][A-Za-z0-9_]*\Z")


class ItemName(str):
    """The name of a list item, used as a segment instead of its index."""

    __slots__ = ()


def write_path(path: Sequence[Segment]) -> str:
    r"""Write ``("spec", "containers", 0, "image")`` as ``spec.containers[0].image``.

    A key that is not an identifier is quoted, as in ``["k.e-y"]``. Inside the quotes, ``"`` becomes
    ``\"``, and backslashes stay as they are.
    """
    return "".join(
        _write_segment(segment, is_first=index == 0) for index, segment in enumerate(path)
    )


def is_within(written: str, paths: Container[str]) -> bool:
    """Check whether a written path is one of ``paths``, or lies below one."""
    return any(ancestor in paths for ancestor in ancestors(written))


def ancestors(written: str) -> Iterator[str]:
    """Yield a written path and then its parents, nearest first."""
    yield written
    for end in reversed(range(len(written))):
        if written[end] in ".[":
            yield written[:end]


# The cache is typed because an ItemName equals the plain string, but is written differently.
@lru_cache(maxsize=4096, typed=True)
def _write_segment(segment: Segment, *, is_first: bool) -> str:
    if isinstance(segment, int | ItemName):
        return f"[{segment}]"
    if _IDENTIFIER.match(segment):
        return segment if is_first else f".{segment}"
    escaped = segment.replace('"', '\\"')
    return f'["{escaped}"]'
