"""A repository on GitHub's stand-in whose workflow is run by act, with this checkout as Sluiceway's action.

act checks neither ``permissions`` nor ``concurrency``: tests/dashboard/test_workflow.py does.
"""

import json
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from sluiceway.commands.init.command import WORKFLOW
from tests.dashboard.github.standin import GitHubServer
from tests.dashboard.github.standin.state import Commit
from tests.github_actions.action import ROOT
from tests.live.runner import namespace

ACTION = "acme/sluiceway@v1"
TOKEN = "ghs_c4n4ry-0f-the-runner"  # noqa: S105 - it opens nothing but the stand-in
WHEELS = "SLUICEWAY_TEST_WHEELS"
"""Names the directory that holds what the action installs: the namespace reaches no index."""
SECONDS = 600

_STAND_INS = Path(__file__).parent / "actions"
_GIT = ("git", "-c", "user.name=Ada", "-c", "user.email=ada@example.com")


@dataclass(frozen=True)
class Run:
    """How a run ended: the result of each job that ran, and what its steps printed."""

    jobs: dict[str, str]
    log: str


@dataclass
class Repository:
    """The checkout ``root`` is also the repository that jobs fetch from. ``place`` is the runner's machine."""

    server: GitHubServer
    root: Path
    place: Path
    secrets: dict[str, str] = field(default_factory=dict)

    def __post_init__(self) -> None:
        for name in ("bin", "home", "tmp", "action"):
            (self.place / name).mkdir(parents=True)
        self.install("python3", Path(sys.executable).resolve())
        for name in ("action.yml", "requirements-action.lock"):
            shutil.copy(ROOT / name, self.place / "action")
        shutil.copytree(ROOT / "sluiceway", self.place / "action/sluiceway", ignore=shutil.ignore_patterns("*.pyc"))
        self.server.state.token(TOKEN, self.server.state.bot)
        self.root.mkdir(exist_ok=True)
        self.git("init", "--quiet", "--initial-branch=main")

    def install(self, name: str, program: Path) -> None:
        """Put a program on the runner's PATH."""
        (self.place / "bin" / name).symlink_to(program)

    @property
    def environment(self) -> dict[str, str]:
        """All that the runner has: no credentials, and nothing of the machine's settings."""
        return {
            "PATH": f"{self.place / 'bin'}:/usr/bin:/bin",
            "HOME": str(self.place / "home"),
            "TMPDIR": str(self.place / "tmp"),
            "ORIGIN": str(self.root),
            "ARTIFACTS": str(self.place / "artifacts"),
            "PIP_NO_INDEX": "1",
            "PIP_FIND_LINKS": os.environ[WHEELS],
            "ACT_DISABLE_VERSION_CHECK": "1",
        }

    def git(self, *arguments: str) -> str:
        return self._said([*_GIT, *arguments], self.environment)

    def sluiceway(self, *arguments: str) -> str:
        """Run a command as a person does in the checkout; it must go well."""
        return self._said([sys.executable, "-m", "sluiceway", *arguments], {"PYTHONPATH": str(ROOT)})

    def _said(self, command: list[str], environment: Mapping[str, str]) -> str:
        done = subprocess.run(
            command, cwd=self.root, env=environment, capture_output=True, text=True, timeout=SECONDS, check=False
        )
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout.strip()

    def commit(self, branch: str = "main") -> str:
        """Commit what was changed onto a branch, which is checked out from then on, and let GitHub know of it."""
        state = self.server.state
        parent = self.git("for-each-ref", "--format=%(objectname)", "--count=1", "--sort=-HEAD", "refs/heads")
        self.git("checkout", "--quiet", "-B", branch)
        self.git("add", "--all")
        files = self.git("diff", "--cached", "--name-only").splitlines()
        self.git("commit", "--quiet", "--message=Change something")
        sha = self.git("rev-parse", "HEAD")
        state.commits[sha] = Commit(sha, parent or None, dict.fromkeys(files), state.clock.advance(seconds=1))
        state.branches[branch] = sha
        return sha

    def happens(self, event: str, payload: Mapping[str, Any], ref: str = "refs/heads/main") -> Run:
        """Run the workflow for an event, on the commit that ``ref`` names."""
        assert namespace.is_cut_off(), "act runs only in a network namespace with loopback alone"
        run = self.server.state.start_run(event)
        (self.place / "event.json").write_text(json.dumps(payload), encoding="utf-8")
        told = {name: value for name, value in self.server.environment().items() if name != "INPUT_TOKEN"}
        told |= {"GITHUB_RUN_ID": str(run.id), "GITHUB_REF": ref, "SHA_REF": self.git("rev-parse", ref)}
        secrets = {**self.secrets, "GITHUB_TOKEN": TOKEN}
        command = [
            *(str(shutil.which("act")), event, "--json", f"--eventpath={self.place / 'event.json'}"),
            *("--platform=ubuntu-latest=-self-hosted", "--no-cache-server", "--container-daemon-socket=-"),
            *("--no-skip-checkout", f"--actor={payload.get('sender', {}).get('login', 'nobody')}"),
            *(f"--local-repository={name}={place}" for name, place in self._actions().items()),
            *(f"--env={name}={value}" for name, value in told.items()),
            *(f"--secret={name}={value}" for name, value in secrets.items()),
        ]
        done = subprocess.run(
            command,
            cwd=self.root,
            env=self.environment,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            timeout=SECONDS,
            check=False,
        )
        self.server.state.end_run(run, "failure" if done.returncode else "success")
        lines = [json.loads(line) for line in done.stdout.splitlines()]
        jobs = {line["jobID"]: line["jobResult"] for line in lines if line.get("jobResult", "skipped") != "skipped"}
        log = "\n".join(line["msg"].rstrip() for line in lines) + done.stderr
        assert bool(done.returncode) == ("failure" in jobs.values()), log
        return Run(jobs, log)

    def _actions(self) -> dict[str, Path]:
        """Return the directory of each action that the workflow uses."""
        text = (self.root / WORKFLOW).read_text(encoding="utf-8")
        theirs = {used: _STAND_INS / name for used, name in re.findall(r"uses: (actions/([\w-]+)@\w+)", text)}
        return {**theirs, ACTION: self.place / "action"}
