"""Runs git in the user's checkout."""

import os
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from sluiceway.commands.context import CommandContext
from sluiceway.processes import Command, ProcessRunner, Runner, tool_environment

_TIMEOUT_MINUTES = 10


class GitError(Exception):
    """git failed. The message is for the user, and has no final full stop."""


class GitMissing(GitError):
    """git can't be started."""


@dataclass(frozen=True, slots=True)
class Git:
    """Runs git in ``top``, the top directory of a checkout."""

    runner: Runner
    top: Path
    variables: Mapping[str, str]

    def run(self, *arguments: str) -> str:
        """Return git's output, or raise ``GitError``."""
        stdout = self._run(arguments, may_fail=False)
        if stdout is None:
            raise GitError(f"`git {arguments[0]}` failed: the lines above say why")
        return stdout

    def try_run(self, *arguments: str) -> str | None:
        """Return git's output, or None if the command fails. Its errors are not logged."""
        return self._run(arguments, may_fail=True)

    def _run(self, arguments: tuple[str, ...], *, may_fail: bool) -> str | None:
        # In a job's container, the checkout belongs to another user.
        settings = ("-c", f"safe.directory={self.top}", "-c", "core.fsmonitor=false")
        argv = ("git", "--no-optional-locks", *settings, *arguments)
        outcome = self.runner.run(Command(argv, self.top, self.variables, tried=may_fail))
        if outcome.ended == "not-started":
            raise GitMissing("git can't be started: put it on PATH")
        succeeded = outcome.ended == "exited" and outcome.exit_code == 0
        return os.fsdecode(outcome.stdout) if succeeded else None


@contextmanager
def open_git(context: CommandContext, top: Path, index_file: Path | None = None) -> Iterator[Git]:
    """With ``index_file``, git uses that index and leaves the checkout's own alone."""
    relay = partial(context.log.write_tool_output, "git")
    environment = tool_environment(context.args.environ)
    variables = {"GIT_INDEX_FILE": str(index_file)} if index_file else {}
    with ProcessRunner(
        environment=environment, relay=relay, shown=relay, limit=_TIMEOUT_MINUTES
    ) as runner:
        yield Git(runner, top, variables)
