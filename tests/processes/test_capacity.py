from pathlib import Path

import pytest

from sluiceway.processes import capacity
from tests.fakes import write_files

GIB = 1024**3


@pytest.mark.parametrize(
    ("cgroup", "limits", "expected"),
    [
        ("0::/\n", {"memory.max": "max\n"}, 8 * GIB),
        ("0::/jobs/7\n", {"jobs/memory.max": f"{GIB}\n", "jobs/7/memory.max": "max\n"}, GIB),
        ("3:cpu:/x\n4:memory:/docker/7\n", {"memory/memory.limit_in_bytes": f"{2 * GIB}\n"}, 2 * GIB),
        ("nonsense\n", {}, 8 * GIB),
    ],
)
def test_memory_is_the_lowest_limit(tmp_path: Path, cgroup: str, limits: dict[str, str], expected: int) -> None:
    write_files(tmp_path, {"proc/meminfo": "MemTotal: 1 kB\nMemAvailable:  8388608 kB\n", "proc/self/cgroup": cgroup})
    write_files(tmp_path / "sys/fs/cgroup", limits)
    assert capacity.find_usable_memory(tmp_path) == expected


@pytest.mark.parametrize(("cores", "memory", "expected"), [(2, 7 * GIB, 8), (64, None, 16), (8, 2 * GIB, 2), (2, 1, 1)])
def test_default_concurrency(monkeypatch: pytest.MonkeyPatch, cores: int, memory: int | None, expected: int) -> None:
    monkeypatch.setattr(capacity, "count_usable_cores", lambda: cores)
    monkeypatch.setattr(capacity, "find_usable_memory", lambda: memory)
    assert capacity.default_concurrency() == expected
