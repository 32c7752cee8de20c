"""Finds out how many tools this machine or container can run at a time."""

import os
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path, PurePosixPath

_PREVIEWS_PER_CORE = 4
"""A preview waits for a server most of the time."""
_MAX_PREVIEWS = 16
_BYTES_PER_PREVIEW = 768 * 1024 * 1024
"""Room for a plan with a large provider. kubectl and helm need much less."""


def default_concurrency() -> int:
    """Return how many stacks are previewed concurrently if ``--concurrency`` is not given."""
    count = min(count_usable_cores() * _PREVIEWS_PER_CORE, _MAX_PREVIEWS)
    memory = find_usable_memory()
    if memory is not None:
        count = min(count, memory // _BYTES_PER_PREVIEW)
    return max(1, count)


def count_usable_cores() -> int:
    if hasattr(os, "sched_getaffinity"):
        return len(os.sched_getaffinity(0))
    return os.cpu_count() or 1


def find_usable_memory(system_root: Path = Path("/")) -> int | None:
    """Return the bytes that the machine has available and that the cgroups allow, if known."""
    amounts = [*_read_available_memory(system_root), *_read_cgroup_limits(system_root)]
    if not amounts:
        with suppress(OSError, ValueError):
            amounts.append(os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE"))
    return min(amounts, default=None)


def _read_available_memory(system_root: Path) -> Iterator[int]:
    for line in _read_text(system_root / "proc/meminfo").splitlines():
        match line.split():
            case ["MemAvailable:", kibibytes, "kB"] if kibibytes.isdigit():
                yield int(kibibytes) * 1024


def _read_cgroup_limits(system_root: Path) -> Iterator[int]:
    """Yield the limits of this process's cgroup and its parents, for cgroups v2 and v1."""
    mount = system_root / "sys/fs/cgroup"
    for line in _read_text(system_root / "proc/self/cgroup").splitlines():
        match line.split(":", 2):
            case [_, "", path]:
                top, file_name = mount, "memory.max"
            case [_, controllers, path] if "memory" in controllers.split(","):
                top, file_name = mount / "memory", "memory.limit_in_bytes"
            case _:
                continue

        group = PurePosixPath(path.lstrip("/"))
        for directory in (group, *group.parents):
            limit = _read_text(top / directory / file_name).strip()
            if limit.isdigit():
                yield int(limit)


def _read_text(path: Path) -> str:
    try:
        return path.read_text(encoding="ascii", errors="replace")
    except OSError:
        return ""
