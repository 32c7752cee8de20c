"""The step of ``examples/ci`` that refuses a deploy which nobody approved, with a script in the place of gh."""

import json
import os
import subprocess
from pathlib import Path

import pytest

from tests.github_actions.action import ROOT
from tests.github_actions.workflow import read_workflow

pytestmark = pytest.mark.live


@pytest.mark.parametrize(
    ("states", "code"), [([], 1), (["pending"], 1), (["rejected"], 1), (["pending", "approved"], 0), (None, 4)]
)
def test_only_an_approval_lets_the_deploy_start(states: list[str] | None, code: int, tmp_path: Path) -> None:
    reviews = json.dumps([{"state": state, "environments": [{"name": "review"}]} for state in states or ()])
    answer = "exit 4" if states is None else f"echo '{reviews}'"
    (tmp_path / "gh").write_text(f'#!/bin/sh\n[ "$*" = "api repos/a/b/actions/runs/7/approvals" ] && {answer}\n')
    (tmp_path / "gh").chmod(0o755)
    (step,) = read_workflow(ROOT / "examples/ci/github-actions.yml")["jobs"]["review"]["steps"]
    environment = {"PATH": f"{tmp_path}:{os.environ['PATH']}", "GITHUB_REPOSITORY": "a/b", "GITHUB_RUN_ID": "7"}

    done = subprocess.run(
        ["/bin/bash", "-ec", step["run"]], env=environment, capture_output=True, text=True, timeout=60, check=False
    )

    assert (done.returncode, "::error::Nobody approved" in done.stdout) == (code, code == 1)
