"""Runs each of ``stories.py`` in a network namespace of its own, with GitHub's stand-in, a cluster and act inside."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.github_actions.action import ROOT
from tests.live.runner import namespace, stories
from tests.live.runner.act import SECONDS, WHEELS

pytestmark = pytest.mark.live


@pytest.fixture(scope="module")
def wheels(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """What the action installs, fetched while the index can be reached."""
    if not shutil.which("act"):
        pytest.skip("the workflow was NOT run: act is not on PATH. conda-forge has it")
    if why := namespace.why_none():
        pytest.skip(f"the workflow was NOT run: act needs a network namespace, and none can be made here ({why})")
    place = tmp_path_factory.mktemp("wheels")
    lock = ["--no-deps", "--require-hashes", "--requirement", ROOT / "requirements-action.lock"]
    subprocess.run(
        [sys.executable, "-m", "pip", "download", "--quiet", *lock, "--dest", place], timeout=SECONDS, check=True
    )
    return place


@pytest.mark.parametrize("story", [name for name in vars(stories) if name.startswith("test_")])
def test_on_a_runner(story: str, wheels: Path, tmp_path: Path) -> None:
    options = ["-m", "live", "-q", "-p", "no:cacheprovider", f"--basetemp={tmp_path / 'in'}"]
    done = subprocess.run(
        namespace.inside(sys.executable, "-m", "pytest", *options, f"{stories.__file__}::{story}"),
        cwd=ROOT,
        env={**os.environ, WHEELS: str(wheels), "TMPDIR": str(tmp_path)},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        timeout=2 * SECONDS,
        check=False,
    )
    if done.returncode:
        pytest.fail(done.stdout + done.stderr, pytrace=False)
