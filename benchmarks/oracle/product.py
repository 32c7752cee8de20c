"""Runs Sluiceway's command line from a source tree, without the cost of a new interpreter for each command."""

import json
import os
import subprocess
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any, Self

REPOSITORY = "acme/shop"
END_SECONDS = 30


class StoryError(Exception):
    """A story could not be played to its end, so it shows nothing."""


class Product:
    """The Sluiceway in ``source``. ``cpu_seconds`` is what its commands and their tools have used so far."""

    def __init__(self, source: Path) -> None:
        self.source = source
        self.cpu_seconds = 0.0

    def __enter__(self) -> Self:
        self._server = subprocess.Popen(
            [sys.executable, "-P", Path(__file__).with_name("fork_server.py")],
            env={**os.environ, "PYTHONPATH": str(self.source)},
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
        )
        if Path(self._read_answer()["package"]).parent != self.source:
            self.__exit__()
            raise SystemExit(f"{self.source} has no package sluiceway")
        return self

    def __exit__(self, *_exc_info: object) -> None:
        try:
            self._server.communicate(timeout=END_SECONDS)
        except subprocess.TimeoutExpired:
            self._server.kill()

    def run(
        self, arguments: Sequence[str], checkout: Path, environment: Mapping[str, str], report: Path
    ) -> dict[str, Any]:
        """Run a command that writes ``report``, and return its rows by stack. Its output goes to a file beside it."""
        log = report.with_suffix(".log")
        report.unlink(missing_ok=True)
        request = {
            "arguments": [*arguments, f"--repository={REPOSITORY}", f"--output=json={report}"],
            "directory": str(checkout),
            "environment": dict(environment),
            "log": str(log),
        }
        print(json.dumps(request), file=self._server.stdin, flush=True)
        answer = self._read_answer()
        self.cpu_seconds += answer["cpu_seconds"]
        if not report.exists() or not report.stat().st_size:
            raise StoryError(f"{arguments[0]} ended with {answer['exit_code']} and no report: {log.read_text()}")
        return {row["stack"]: row for row in json.loads(report.read_bytes())["stacks"]}

    def _read_answer(self) -> dict[str, Any]:
        line = self._server.stdout.readline()
        if not line:
            raise SystemExit(f"the Sluiceway in {self.source} can't be run")
        return json.loads(line)
