"""Searches every report for canaries, with ``--values`` and without it."""

import json
import sys
from dataclasses import dataclass
from typing import Any

from canaries import Canary
from leak_table import Table
from value_scenes import ORDINARY, Scene

from tests.live.repo import SECONDS

FORMATS = ("text", "json", "markdown", "html", "junit")


@dataclass(frozen=True)
class Outcome:
    """The row of one command, its reports by format, and the verbs of the tool that it ran."""

    row: dict[str, Any]
    reports: dict[str, str]
    verbs: list[str]


def search_values(scene: Scene, table: Table) -> None:
    """Create the stack, change all of it in the code and some of it by hand, and deploy that."""
    search = _ValueSearch(scene, table)
    scene.write(0)
    search.deploy(search.compare("preview", scene.flock.list_at(ORDINARY)))

    scene.write(1)
    search.compare("preview", scene.flock.list_at(ORDINARY))
    scene.cause_drift()
    search.deploy(search.compare("drift", scene.flock.list_at(ORDINARY)), "--repair-drift")

    arguments = "\n".join(" ".join(call) for call in scene.repo.calls())
    search.look("arguments of the tool, with `--values`", arguments, allows_ordinary=False)


@dataclass(frozen=True)
class _ValueSearch:
    scene: Scene
    table: Table

    def compare(self, command: str, expected: set[Canary]) -> str:
        """Run a command with and without the flag. Return the hash of the latter."""
        without, with_values = self._run(command), self._run(command, "--values")
        self._count("`--values` changes the hash", [command] * (without.row["hash"] != with_values.row["hash"]), 1)
        self._count("`--values` changes the tool's commands", [command] * (without.verbs != with_values.verbs), 1)

        for name, report in with_values.reports.items():
            missing = expected - self.scene.flock.found_in(report)
            lines = [f"{command} {name} {canary}" for canary in missing]
            self._count("`--values` leaves out an ordinary value", lines, len(expected))
        return str(without.row["hash"])

    def deploy(self, approved: str, *flags: str) -> None:
        """Deploy with the flag: once with a wrong hash, which reports the fresh row, and then with the right one."""
        for digest, expected in (("0" * len(approved), "moved"), (approved, "deployed")):
            row = self._run("deploy", f"--hash={digest}", "--values", *flags).row
            if row["outcome"] != expected:
                raise SystemExit(f"{self.scene.tool}: expected {expected}, got {row['outcome']}: {row.get('reason')}")

    def look(self, surface: str, text: str, *, allows_ordinary: bool) -> None:
        self.table.look(
            f"{self.scene.tool}: {surface}",
            text,
            self.scene.flock,
            lambda canary: allows_ordinary and canary.place.startswith(ORDINARY),
        )

    def _count(self, surface: str, findings: list[str], tried: int) -> None:
        self.table.count(f"{self.scene.tool}: {surface}", findings, tried)

    def _run(self, command: str, *flags: str) -> Outcome:
        """Run a command as a job of a private repository does, and search all that it writes."""
        scene, repo = self.scene, self.scene.repo
        files = {name: repo.machine / f"report.{name}" for name in (*FORMATS, "summary")}
        for file in files.values():
            file.write_text("")
        outputs = [f"--output={name}={files[name]}" for name in FORMATS]
        job = {
            "GITHUB_ACTIONS": "true",
            "GITHUB_EVENT_PATH": str(scene.event),
            "GITHUB_STEP_SUMMARY": str(files["summary"]),
        }

        print(scene.tool, command, *flags, file=sys.stderr)
        earlier_calls = len(repo.calls())
        with repo.start(command, scene.stack, *flags, *outputs, "--verbose", **job) as process:
            stdout, log = process.communicate(timeout=5 * SECONDS)
        reports = {"stdout": stdout, **{name: file.read_text() for name, file in files.items()}}

        has_values = "--values" in flags
        mode = "with `--values`" if has_values else "without `--values`"
        for report in reports.values():
            self.look(f"all formats and the summary, {mode}", report, allows_ordinary=has_values)
        self.look(f"the job log, {mode}", log, allows_ordinary=False)

        rows = json.loads(reports["json"] or '{"stacks": []}')["stacks"]
        row = next((row for row in rows if row["stack"] == scene.stack), {})
        if not {"hash", "outcome"} & row.keys() or row.get("driftReason"):
            raise SystemExit(f"{scene.tool}: {command} failed\n{stdout[-2000:]}\n{log[-2000:]}")
        return Outcome(row, reports, sorted(call[0] for call in repo.calls()[earlier_calls:]))
