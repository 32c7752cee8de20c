"""GitHub's runner of a composite action, as far as ours needs it: ``action.yml``, read and carried out step by step."""

import os
import subprocess
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml

from tests.github_actions.expressions import Expressions

ROOT = Path(__file__).parents[2]
ACTION: dict[str, Any] = yaml.safe_load((ROOT / "action.yml").read_text(encoding="utf-8"))
SHELL = ("bash", "--noprofile", "--norc", "-eo", "pipefail")
"""How GitHub starts a step of ``shell: bash``."""

SECONDS = 300


@dataclass(frozen=True)
class Answer:
    """How a use of the action ended: what it printed, and its own outputs."""

    well: bool
    log: str
    outputs: Mapping[str, str]


@dataclass
class Job:
    """A job on a runner. ``environment`` is what its steps inherit, ``temporary`` is its ``RUNNER_TEMP``."""

    workspace: Path
    temporary: Path
    environment: dict[str, str]
    action: Path = ROOT
    steps: dict[str, dict[str, str]] = field(default_factory=dict)
    _count: int = 0

    def uses(self, token: str, skipping: Sequence[str] = (), **inputs: str) -> Answer:
        """Use the action. Steps that are ``skipping`` count as done, with the outputs that ``steps`` has of them."""
        self.steps = {name: self.steps.get(name, {}) if name in skipping else {} for name in _ids()}
        here = {"github": {"token": token}, "steps": {name: {"outputs": told} for name, told in self.steps.items()}}
        defaults = {name: Expressions(here).filled(one["default"]) for name, one in ACTION["inputs"].items()}
        assert inputs.keys() <= defaults.keys()
        contexts = {**here, "inputs": {**defaults, **inputs}}
        well, log = True, ""
        for step in ACTION["runs"]["steps"]:
            assert step.keys() <= {"name", "id", "shell", "env", "run", "if"}
            told = Expressions(contexts, {"success": well, "failure": not well, "cancelled": False})
            if step["id"] in skipping or not told.condition(step.get("if")):
                continue
            done = self._step(step, told)
            well, log = well and done.returncode == 0, log + done.stdout + done.stderr
        outputs = {
            name: str(Expressions(contexts).filled(one["value"]) or "") for name, one in ACTION["outputs"].items()
        }
        assert not outputs["result-file"] or Path(outputs["result-file"]).is_file()
        return Answer(well, log, outputs)

    def started(self, step: Mapping[str, Any], told: Expressions) -> "subprocess.Popen[str]":
        """Start a step as a process of its own."""
        self._count += 1
        script = self.temporary / f"step-{self._count}.sh"
        assert "${{" not in step["run"], "what is filled into a script is run"
        script.write_text(step["run"], encoding="utf-8")
        own = {name: told.filled(value) for name, value in step.get("env", {}).items()}
        output = self.temporary / f"output-{self._count}"
        output.touch()
        fixed = {
            "GITHUB_ACTION_PATH": str(self.action),
            "GITHUB_OUTPUT": str(output),
            "GITHUB_STEP_SUMMARY": str(self.temporary / "summary.md"),
            "RUNNER_TEMP": str(self.temporary),
        }
        return subprocess.Popen(
            [*SHELL, str(script)],
            cwd=self.workspace,
            env={**self.environment, **fixed, **own},
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            text=True,
            encoding="utf-8",
        )

    def _step(self, step: Mapping[str, Any], told: Expressions) -> "subprocess.CompletedProcess[str]":
        with self.started(step, told) as process:
            out, err = process.communicate(timeout=SECONDS)
        self.steps[step["id"]].update(self.told())
        return subprocess.CompletedProcess(process.args, process.returncode, out, err)

    def told(self) -> dict[str, str]:
        """Return the outputs of the step that was started last."""
        lines = (self.temporary / f"output-{self._count}").read_text(encoding="utf-8").splitlines()
        return dict(line.split("=", 1) for line in lines)


def step(name: str) -> Mapping[str, Any]:
    """Return a step of the action."""
    found: Mapping[str, Any] = next(one for one in ACTION["runs"]["steps"] if one["id"] == name)
    return found


def _ids() -> list[str]:
    return [one["id"] for one in ACTION["runs"]["steps"]]


def bare(*folders: Path) -> dict[str, str]:
    """Return what any runner's steps have: a PATH, of which ``folders`` are the first, a home, and no proxy."""
    kept = ("HOME", "PIP_CERT", "PIP_FIND_LINKS", "PIP_INDEX_URL", "SSL_CERT_FILE")
    own = {name: os.environ[name] for name in kept if name in os.environ}
    return {**own, "PATH": ":".join([*map(str, folders), "/usr/bin", "/bin"]), "CI": "true", "GITHUB_ACTIONS": "true"}
