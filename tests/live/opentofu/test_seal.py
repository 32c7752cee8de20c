"""Generated root modules: if two deploys leave different results, their hashes differ."""

import subprocess
import sys

import pytest

from tests.live.opentofu.repo import LIVE, need
from tests.live.repo import ROOT

pytestmark = pytest.mark.live


@pytest.mark.parametrize(("tool", "seed"), [("opentofu", 1), ("terraform", 101)])
def test_pairs_with_different_results_have_different_hashes(tool: str, seed: int) -> None:
    need(tool)
    options = [f"--tool={tool}", f"--version={LIVE[tool]}", f"--seed={seed}", "--pairs=12"]

    process = subprocess.run(
        [sys.executable, ROOT / "benchmarks/seal_opentofu.py", *options], capture_output=True, text=True, check=False
    )

    assert process.returncode == 0, process.stdout + process.stderr
    assert "12 pairs" in process.stdout
    assert " 0 with different results" not in process.stdout
