"""The example's tree of three units, on a machine that has Terragrunt and one of the tools that it starts."""

import json
import os
import pty
import select
import shutil
import subprocess
import sys
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from recorder import tools
from tests.live.opentofu.repo import TofuRepo
from tests.live.repo import MODULE, ROOT, SECONDS, Answer
from tests.recorded import VERSIONS

VERSION = VERSIONS["terragrunt"][-1][1:]


@dataclass
class UnitsRepo(TofuRepo):
    def __post_init__(self) -> None:
        super().__post_init__()
        (self.root / "app").rmdir()
        shutil.copytree(ROOT / "examples" / "terragrunt-basic", self.root, dirs_exist_ok=True)
        (self.machine / "bin" / "terragrunt").symlink_to(tools.need("terragrunt", VERSION).path)

    def run(self, *arguments: str, **keywords: Any) -> Answer:
        """Run a command, which must leave the checkout as it was, except for states."""
        before = self._read_checkout()
        answer = super().run(*arguments, **keywords)
        assert self._read_checkout() == before
        assert "mock-" not in answer.out
        return answer

    def edit(self, name: str, old: str, new: str) -> None:
        text = (self.root / name).read_text()
        assert old in text
        self.write(name, text.replace(old, new))

    def append(self, name: str, text: str) -> None:
        self.write(name, f"{(self.root / name).read_text()}{text}\n")

    def deploy_all(self, *stacks: str) -> dict[str, str]:
        """Deploy on a terminal, answer each question with yes, and return the outcomes in their order."""
        report = self.machine / "report.json"
        argv = [sys.executable, *MODULE, "deploy", *(stacks or ["--all"]), f"--output=json={report}"]
        before = self._read_checkout()
        keyboard, terminal = pty.openpty()
        environment = {**self.environment, "TERM": "dumb"}
        with subprocess.Popen(
            argv, cwd=self.root, env=environment, stdin=terminal, stdout=terminal, stderr=terminal
        ) as process:
            os.close(terminal)
            screen = _answer_questions(keyboard)
            process.kill()
        os.close(keyboard)

        assert self._read_checkout() == before
        assert "mock-" not in screen + "".join(file.read_text() for file in self.root.rglob("*.tfstate"))
        outcomes = {row["stack"]: row["outcome"] for row in json.loads(report.read_text())["stacks"]}
        assert set(outcomes.values()) == {"deployed"}, screen
        return outcomes

    def deployed_input(self, unit: str) -> str:
        state = json.loads((self.root / "states" / f"{unit}.tfstate").read_text())
        return str(state["resources"][-1]["instances"][0]["attributes"]["input"]["value"])

    def _read_checkout(self) -> dict[str, bytes | None]:
        paths = [path for path in self.root.rglob("*") if path.name != "states" and ".tfstate" not in path.name]
        return {str(path): path.read_bytes() if path.is_file() else None for path in paths}


def _answer_questions(keyboard: int) -> str:
    """Read the terminal until it closes or stays silent, and return what it showed."""
    screen, answered = "", 0
    with suppress(OSError):
        while select.select([keyboard], [], [], SECONDS)[0] and (chunk := os.read(keyboard, 4096)):
            screen += chunk.decode("utf-8", "replace")
            if screen.count("[y/N]") > answered:
                os.write(keyboard, b"y\n")
                answered += 1
    return screen
