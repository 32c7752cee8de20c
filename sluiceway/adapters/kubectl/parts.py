"""The set in several files, for ``concurrency``: kubectl asks side by side about files, and in turn within one.

Decision 0099. The parts hold the set's documents as they stand in it; together they are the set.
"""

from collections.abc import Iterator
from contextlib import contextmanager

from sluiceway.adapters.kubectl.commands import Commands
from sluiceway.adapters.kubectl.manifests import documents
from sluiceway.adapters.kubectl.manifests.rendering import write_private

_BREAK = documents.SEPARATOR + "\n"


@contextmanager
def in_parts(commands: Commands) -> Iterator[None]:
    """Have the written set in parts as well, for as long as it is asked about; one with no ``concurrency`` has none."""
    if not commands.target.asks_side_by_side:
        yield
        return
    commands.parts.mkdir(mode=0o700, exist_ok=True)
    files = [commands.parts / f"{number:02}.yaml" for number in range(commands.target.concurrency or 1)]
    try:
        content = commands.manifests.read_bytes().decode("utf-8")
        for file, part in zip(files, split(content, len(files)), strict=False):
            write_private(file, part.encode("utf-8"))
        yield
    finally:
        for file in files:
            file.unlink(missing_ok=True)
        commands.parts.rmdir()


def split(content: str, count: int) -> list[str]:
    """Return a set as at most ``count`` files with the documents in turn.

    Every byte of the set is in one of them. What looks like comments alone goes along with the document before it, so
    that the parts have as much to ask about.
    """
    parts: list[list[str]] = [[] for _ in range(count)]
    turn = -1
    first, *others = documents.chunks(content)
    for chunk in [_BREAK + first, *others] if first else others:
        turn += documents.comments_end(chunk, len(documents.SEPARATOR)) < len(chunk)
        parts[max(turn, 0) % count].append(chunk)
    return ["".join(part) for part in parts if part]
