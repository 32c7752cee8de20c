"""Divides a rendered set into several files, without changing a byte of any document."""

from collections.abc import Iterable, Sequence
from itertools import pairwise
from typing import TypeVar

from sluiceway.adapters.kubectl.manifests.documents import SEPARATOR, skip_comments, split_chunks
from sluiceway.adapters.kubectl.manifests.manifest import Manifest

_Item = TypeVar("_Item")


def join_manifests(manifests: Iterable[Manifest]) -> bytes:
    """Return a set that contains exactly these rendered manifests."""
    return "".join(f"{SEPARATOR}\n{manifest.text}" for manifest in manifests).encode()


def split_round_robin(content: str, count: int) -> list[str]:
    """Distribute the objects of a set over at most ``count`` files, one to each file in turn."""
    documents = _split_by_object(content)
    return ["".join(documents[offset::count]) for offset in range(min(count, len(documents)))]


def split_in_order(content: str, count: int) -> list[str]:
    """Cut a set into at most ``count`` consecutive files."""
    return ["".join(batch) for batch in split_evenly(_split_by_object(content), count)]


def split_evenly(items: Sequence[_Item], count: int) -> list[Sequence[_Item]]:
    """Cut ``items`` into at most ``count`` batches of about equal length, none of them empty."""
    boundaries = [len(items) * index // count for index in range(count + 1)]
    return [items[start:end] for start, end in pairwise(boundaries) if start < end]


def _split_by_object(content: str) -> list[str]:
    """Return each object's document, with a separator. Comment-only documents join a neighbour."""
    first_chunk, *chunks = split_chunks(content)
    if first_chunk:
        chunks.insert(0, f"{SEPARATOR}\n{first_chunk}")

    groups: list[list[str]] = [[]]
    has_seen_object = False
    for chunk in chunks:
        if skip_comments(chunk, len(SEPARATOR)) < len(chunk):
            if has_seen_object:
                groups.append([])
            has_seen_object = True
        groups[-1].append(chunk)
    return ["".join(group) for group in groups if group]
