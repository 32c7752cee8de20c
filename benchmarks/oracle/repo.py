"""The git repository of a story, and its clones."""

import json
from collections.abc import Mapping, Sequence
from pathlib import Path

from benchmarks.oracle.stacks.base import UNRELATED_DIRECTORY, Stack
from benchmarks.oracle.stage import Stage, write_files

UNRELATED_FILE = f"{UNRELATED_DIRECTORY}/notes.md"
FILE_OF_NO_STACK = "lib/notes.txt"
STRAY_FILES = ("gha-creds-5f3a.json", "reports/junit.xml")
"""Untracked files that each job leaves in its clone, with other content each time."""


class Repo:
    """The code of ``stacks`` as it is now, and files that none of them reads."""

    def __init__(self, stage: Stage, stacks: Sequence[Stack]) -> None:
        self._stage, self._stacks = stage, stacks
        self._origin = stage.directory / "origin"
        self.other_files = {UNRELATED_FILE: stage.marker(), FILE_OF_NO_STACK: stage.marker()}
        self.commits_edits = True
        """If not, the next clone gets the edits since the last commit in its work tree only."""
        self._origin.mkdir()
        self._git("init", "--quiet", "--template=", "--initial-branch=main")

    def files(self) -> dict[str, str]:
        config = {
            "stacks": [stack.entry() for stack in self._stacks],
            "scan": {"unrelated": [f"{UNRELATED_DIRECTORY}/**"]},
        }
        files = {"sluiceway.yaml": json.dumps(config, indent=1), **self.other_files}
        for stack in self._stacks:
            files |= stack.files(stack.code)
        return files

    def environment(self) -> Mapping[str, str]:
        """Return the variables of a job that runs now."""
        environment = dict(self._stage.environment)
        for stack in self._stacks:
            environment |= stack.variables(stack.code)
        return environment

    def clone(self, name: str) -> Path:
        """Commit the files, and return a new clone."""
        if self.commits_edits:
            write_files(self._origin, self.files())
            self._git("add", "--all")
            self._git("commit", "--quiet", "--allow-empty", f"--message=Before {name}")
        clone = self._stage.directory / name
        self._git("clone", "--quiet", "--template=", ".", str(clone))
        if not self.commits_edits:
            write_files(clone, self.files())
        write_files(clone, dict.fromkeys(STRAY_FILES, json.dumps({"job": name})))
        return clone

    def _git(self, *arguments: str) -> None:
        settings = ("-c", "user.name=Oracle", "-c", "user.email=oracle@example.test", "-c", "maintenance.auto=false")
        self._stage.run(("git", *settings, *arguments), self._origin)
