"""Asks git which files have changed, for ``--changed-since``."""

import os
import sys
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from sluiceway.commands.arguments import UsageProblem
from sluiceway.commands.context import CommandContext
from sluiceway.git_checkout import find_checkout_top
from sluiceway.model.text import make_visible
from sluiceway.processes import Command, ProcessRunner, Runner, tool_environment

_GIT_TIMEOUT_MINUTES = 10


def list_changed_files(context: CommandContext, ref: str) -> tuple[str, set[str]]:
    """Return the project's directory, and the files that differ from the merge base with ``ref``.

    Uncommitted and untracked files count. All paths are relative to the top of the checkout.
    """
    root = context.project.root.resolve()
    top = find_checkout_top(root)
    if top is None:
        raise _make_problem(ref, f"{root} is not in a git checkout")

    def relay(text: str) -> None:
        context.log.write_tool_output("git", text)

    with ProcessRunner(
        environment=tool_environment(context.args.environ),
        relay=relay,
        shown=relay,
        limit=_GIT_TIMEOUT_MINUTES,
    ) as runner:
        git = _Git(runner, top, ref)
        base = git.find_merge_base()
        tracked = git.list_files("diff", "--name-only", "--no-renames", "-z", base, "--")
        untracked = git.list_files("ls-files", "--others", "--exclude-standard", "-z")

    # A report belongs to no stack, so it would count as a file that all of them may read.
    own_files = set(_identify_own_files(context))
    files = {name for name in untracked if _identify(top / name) not in own_files}
    return root.relative_to(top).as_posix(), files | tracked


@dataclass(frozen=True, slots=True)
class _Git:
    runner: Runner
    top: Path
    ref: str

    def find_merge_base(self) -> str:
        commit = self._try("rev-parse", "--verify", "--end-of-options", f"{self.ref}^{{commit}}")
        base = commit and self._try("merge-base", commit.strip(), "HEAD")
        if base:
            return base.strip()

        problem = "it has no commit in common with HEAD" if commit else "git knows no such commit"
        if (self._try("rev-parse", "--is-shallow-repository") or "").strip() == "true":
            advice = (
                "This clone is shallow: fetch that ref with its history, for example with "
                "`fetch-depth: 0` in actions/checkout"
            )
        else:
            advice = "Check the name, or fetch it first"
        raise _make_problem(self.ref, f"{problem}. {advice}")

    def list_files(self, *arguments: str) -> set[str]:
        output = self._try(*arguments, is_quiet=False)
        if output is None:
            raise _make_problem(self.ref, f"`git {arguments[0]}` failed: the lines above say why")
        # git ends the name of an untracked repository with a slash.
        return {name.removesuffix("/") for name in output.split("\0") if name}

    def _try(self, *arguments: str, is_quiet: bool = True) -> str | None:
        # In a job's container, the checkout belongs to another user.
        settings = ("-c", f"safe.directory={self.top}", "-c", "core.fsmonitor=false")
        argv = ("git", "--no-optional-locks", *settings, *arguments)
        outcome = self.runner.run(Command(argv, self.top, tried=is_quiet))
        if outcome.ended == "not-started":
            raise _make_problem(self.ref, "git can't be started: put it on PATH")
        is_complete = outcome.ended == "exited" and outcome.exit_code == 0
        return os.fsdecode(outcome.stdout) if is_complete else None


def _identify_own_files(context: CommandContext) -> Iterator[tuple[int, int]]:
    """Identify the files that this command writes, including those that the shell opened for it."""
    files: list[Path | int] = [*context.output.files]
    for stream in (sys.stdout, sys.stderr):
        with suppress(OSError, ValueError):
            files.append(stream.fileno())
    yield from filter(None, map(_identify, files))


def _identify(file: Path | int) -> tuple[int, int] | None:
    try:
        status = os.stat(file)  # noqa: PTH116 - it may be a file descriptor
    except OSError:
        return None
    return status.st_dev, status.st_ino


def _make_problem(ref: str, problem: str) -> UsageProblem:
    return UsageProblem(make_visible(f"--changed-since {ref}: {problem}"))
