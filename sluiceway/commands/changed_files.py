"""Asks git which files have changed, for ``--changed-since``."""

import os
import sys
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from sluiceway.commands.arguments import UsageProblem
from sluiceway.commands.context import CommandContext
from sluiceway.commands.git import Git, GitError, open_git
from sluiceway.git_checkout import find_checkout_top
from sluiceway.model.text import make_visible


def list_changed_files(context: CommandContext, ref: str) -> tuple[str, set[str]]:
    """Return the project's directory, and the files that differ from the merge base with ``ref``.

    Uncommitted and untracked files count. All paths are relative to the top of the checkout.
    """
    root = context.project.root.resolve()
    top = find_checkout_top(root)
    if top is None:
        raise _make_problem(ref, f"{root} is not in a git checkout")

    try:
        with open_git(context, top) as git:
            base = _find_merge_base(git, ref)
            tracked = _list_files(git, "diff", "--name-only", "--no-renames", "-z", base, "--")
            untracked = _list_files(git, "ls-files", "--others", "--exclude-standard", "-z")
    except GitError as error:
        raise _make_problem(ref, str(error)) from None

    # A report belongs to no stack, so it would count as a file that all of them may read.
    own_files = set(_identify_own_files(context))
    files = {name for name in untracked if _identify(top / name) not in own_files}
    return root.relative_to(top).as_posix(), files | tracked


def _find_merge_base(git: Git, ref: str) -> str:
    commit = git.try_run("rev-parse", "--verify", "--end-of-options", f"{ref}^{{commit}}")
    if commit and (base := git.try_run("merge-base", commit.strip(), "HEAD")):
        return base.strip()

    problem = "it has no commit in common with HEAD" if commit else "git knows no such commit"
    if git.try_run("rev-parse", "--is-shallow-repository") == "true\n":
        advice = (
            "This clone is shallow: fetch that ref with its history, for example with "
            "`fetch-depth: 0` in actions/checkout"
        )
    else:
        advice = "Check the name, or fetch it first"
    raise _make_problem(ref, f"{problem}. {advice}")


def _list_files(git: Git, *arguments: str) -> set[str]:
    names = git.run(*arguments).split("\0")
    # git ends the name of an untracked repository with a slash.
    return {name.removesuffix("/") for name in names if name}


def _identify_own_files(context: CommandContext) -> Iterator[tuple[int, int]]:
    """Identify the files that this command writes, including those that the shell opened for it."""
    files: list[Path | int] = [*context.output.files]
    for stream in (sys.stdout, sys.stderr):
        with suppress(OSError, ValueError):
            files.append(stream.fileno())
    yield from filter(None, map(_identify, files))


def _identify(file: Path | int) -> tuple[int, int] | None:
    """Return the device and the inode, which are the same for a path and its file descriptor."""
    try:
        status = os.stat(file)  # noqa: PTH116 - it may be a file descriptor
    except OSError:
        return None
    return status.st_dev, status.st_ino


def _make_problem(ref: str, problem: str) -> UsageProblem:
    return UsageProblem(make_visible(f"--changed-since {ref}: {problem}"))
