"""Two random runs, and forty with the marker ``slow``; ``benchmarks/dashboard_runs.py`` plays a thousand."""

from pathlib import Path

import pytest

from tests.dashboard.random_runs import RandomRun


@pytest.mark.parametrize("seed", [9001, 9002, *(pytest.param(n, marks=pytest.mark.slow) for n in range(9003, 9041))])
def test_a_random_run(seed: int, tmp_path: Path) -> None:
    run = RandomRun(seed, tmp_path)
    assert run.play(12) == [], "\n".join(run.log)
    assert run.server.violations == []
