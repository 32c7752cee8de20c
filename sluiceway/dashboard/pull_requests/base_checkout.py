"""Checks out the commit that a pull request is merged onto, without touching the job's checkout.

For a pull request, GitHub checks out a merge commit. Its first parent is the default branch without
the pull request. That commit is written to a private directory, through a separate git index.
"""

import os
import shutil
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from sluiceway.commands.context import CommandContext
from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.pull_requests.handover import Pull
from sluiceway.git_checkout import find_checkout_top
from sluiceway.processes import Command, ProcessRunner, Runner, tool_environment
from sluiceway.processes.temp_dirs import private_directory
from sluiceway.repo_files import is_inside

_GIT_TIMEOUT_MINUTES = 10
_SUBMODULE_MODE = "160000 "
_CHECKOUT_ADVICE = (
    "Check out the pull request with actions/checkout, `fetch-depth: 2` and no `ref`."
)


@dataclass(frozen=True, slots=True)
class BaseCheckout:
    """The default branch without the pull request."""

    root: Path
    """The project's root in this checkout."""
    directory: str
    """The project's directory in the repo."""
    changed_files: frozenset[str]
    """The files that merging changes, relative to the repo. A renamed file has both names."""

    def copy_untracked_files(self, source_root: Path, files: Iterable[str]) -> None:
        """Copy those of the project's files that are in neither commit, as a step created them."""
        for file in files:
            is_changed = os.path.normpath(Path(self.directory, file)) in self.changed_files
            if not is_changed and not os.path.lexists(self.root / file):
                _copy_into(source_root, self.root, file)


@contextmanager
def check_out_base(context: CommandContext, pull: Pull) -> Iterator[BaseCheckout]:
    """Check out the base. Raises ``DashboardError`` if the job's checkout lacks that commit."""
    root = context.project.root.resolve()
    repo_top = find_checkout_top(root)
    if repo_top is None:
        raise DashboardError(
            "There is no git checkout here, perhaps because the runner lacks git. "
            f"{_CHECKOUT_ADVICE}"
        )

    with private_directory() as private:
        base_top = private / "base"
        with _open_runner(context) as runner:
            git = _Git(runner, repo_top, index_file=private / "index")
            commit = _find_base_commit(git, pull)
            diff = git.run("diff-tree", "-r", "-z", "--name-only", "--no-renames", commit, "HEAD")
            git.run("read-tree", commit)
            git.run("checkout-index", "--all", f"--prefix={base_top}/")
            index_entries = git.run("ls-files", "--stage", "-z").split("\0")
        changed_files = frozenset(name for name in diff.split("\0") if name)

        # git does not check out submodules, but the job's checkout has the unchanged ones.
        for entry in index_entries:
            path = entry.partition("\t")[2]
            if entry.startswith(_SUBMODULE_MODE) and path not in changed_files:
                _copy_into(repo_top, base_top, path)

        base_top.mkdir(exist_ok=True)
        directory = root.relative_to(repo_top)
        yield BaseCheckout(base_top / directory, directory.as_posix(), changed_files)


def _open_runner(context: CommandContext) -> ProcessRunner:
    def relay(text: str) -> None:
        context.log.write_tool_output("git", text)

    environment = tool_environment(context.args.environ)
    return ProcessRunner(
        environment=environment, relay=relay, shown=relay, limit=_GIT_TIMEOUT_MINUTES
    )


@dataclass(frozen=True, slots=True)
class _Git:
    """Runs git in the job's checkout, with a separate index."""

    runner: Runner
    repo_top: Path
    index_file: Path

    def run(self, *arguments: str) -> str:
        """Return git's output, or raise ``DashboardError``."""
        stdout = self._run(arguments, may_fail=False)
        if stdout is None:
            raise DashboardError(
                f"`git {arguments[0]}` failed: the lines above say why. {_CHECKOUT_ADVICE}"
            )
        return stdout

    def is_ancestor_of_head(self, sha: str) -> bool:
        return self._run(("merge-base", "--is-ancestor", sha, "HEAD"), may_fail=True) is not None

    def _run(self, arguments: tuple[str, ...], *, may_fail: bool) -> str | None:
        # In a job's container, the checkout belongs to another user.
        argv = ("git", "-c", f"safe.directory={self.repo_top}", *arguments)
        variables = {"GIT_INDEX_FILE": str(self.index_file)}
        outcome = self.runner.run(Command(argv, self.repo_top, variables, tried=may_fail))
        if outcome.ended == "not-started":
            raise DashboardError(
                "git can't be started: a preview of a pull request needs it on PATH."
            )
        return os.fsdecode(outcome.stdout) if outcome.exit_code == 0 else None


def _find_base_commit(git: _Git, pull: Pull) -> str:
    """Return the commit to which the checkout adds the pull request and nothing else.

    The event's ``base.sha`` can be older. The pull request would then be blamed for later merges.
    """
    _head, *parents = git.run("rev-list", "--parents", "--max-count=1", "HEAD", "--").split()
    if parents == [pull.former_base_sha, pull.head] and pull.former_base_sha != pull.base_sha:
        raise DashboardError(
            "GitHub gave this run the merge into the pull request's previous base branch. "
            "Push to the pull request or update its branch for a preview."
        )
    if parents[1:] == [pull.head]:
        return parents[0]

    # The checkout is not GitHub's merge commit, but may still contain both sides.
    if git.is_ancestor_of_head(pull.base_sha) and git.is_ancestor_of_head(pull.head):
        return pull.base_sha
    raise DashboardError(
        "The checkout lacks the merge of this pull request, or the commit before it. "
        f"{_CHECKOUT_ADVICE}"
    )


def _copy_into(source_root: Path, target_root: Path, path: str) -> None:
    """Copy a file or directory, unless it is missing or a link leads out of ``target_root``."""
    source, target = source_root / path, target_root / path
    if not source.exists() or not is_inside(target, target_root):
        return
    if source.is_dir():
        ignore_git = shutil.ignore_patterns(".git")
        shutil.copytree(source, target, symlinks=True, dirs_exist_ok=True, ignore=ignore_git)
    else:
        target.parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(source, target)
