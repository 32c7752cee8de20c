"""actionlint reads every workflow that comes from us; with shellcheck on PATH, their scripts too."""

import shutil
import subprocess
from pathlib import Path

import pytest

from sluiceway.commands.init.workflow_text import ACTION
from tests.github_actions.action import ROOT
from tests.github_actions.shipped import workflows

pytestmark = [
    pytest.mark.live,
    pytest.mark.skipif(
        not shutil.which("actionlint"), reason="NOT linted: actionlint is not on PATH. conda-forge has it"
    ),
]


def found_in(text: str, top: Path) -> str:
    """Return what actionlint finds. With the action in the repo, it knows its inputs and outputs."""
    for name in (".git", ".github/workflows"):
        (top / name).mkdir(parents=True)
    shutil.copy(ROOT / "action.yml", top)
    (top / ".github/workflows/it.yml").write_text(text.replace(ACTION, "./"), encoding="utf-8")
    done = subprocess.run(["actionlint"], cwd=top, capture_output=True, text=True, timeout=120, check=False)  # noqa: S607
    assert bool(done.returncode) == bool(done.stdout), done.stderr
    return done.stdout


@pytest.mark.parametrize("name", workflows())
def test_nothing_is_found(name: str, tmp_path: Path) -> None:
    assert found_in(workflows()[name], tmp_path) == ""


def test_an_output_that_the_action_lacks_would_be_found(tmp_path: Path) -> None:
    text = workflows()["examples/dashboard-many/.github/workflows/sluiceway.yml"]

    assert '"rescam" is not defined' in found_in(text.replace("ticks.outputs.rescan", "ticks.outputs.rescam"), tmp_path)
