"""Generated programs: if two deploys leave different results, their hashes differ."""

import subprocess
import sys

import pytest

from tests.live.pulumi.repo import LIVE, PulumiRepo, item, need
from tests.live.repo import ROOT

pytestmark = pytest.mark.live


def test_pairs_with_different_results_have_different_hashes() -> None:
    need()
    argv = [sys.executable, ROOT / "benchmarks/seal_pulumi.py", "--seed=5", "--pairs=2", f"--version={LIVE}"]

    ran = subprocess.run(argv, capture_output=True, text=True, check=False)

    assert (ran.returncode, "2 with different results" in ran.stdout) == (0, True), ran.stdout + ran.stderr


def test_a_random_name_is_deployed_and_a_commit_id_in_a_name_is_sealed(repo: PulumiRepo) -> None:
    def program(commit: str) -> None:
        repo.project(web=item(name="auto"), api=item(name=f"api-{commit}"))

    key = {"SLUICEWAY_SEAL_KEY": "a key for the first deploy, 32 characters or more"}
    program("1a2b3c4")
    approved = repo.preview(**key).row["hash"]
    program("deadbee")
    assert repo.preview(**key).row["hash"] != approved

    program("1a2b3c4")
    assert repo.deploy(approved, **key).row["outcome"] == "deployed"
    assert repo.items()["web-1"]["name"].startswith("web-")
