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
from sluiceway.commands.git import Git, GitError, GitMissing, open_git
from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.pull_requests.handover import Pull
from sluiceway.git_checkout import find_checkout_top
from sluiceway.processes.temp_dirs import private_directory
from sluiceway.repo_files import is_inside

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
        try:
            with open_git(context, repo_top, index_file=private / "index") as git:
                commit = _find_base_commit(git, pull)
                changed_files = _list_changed_files(git, commit)
                _write_commit(git, commit, base_top, changed_files)
        except GitMissing as error:
            raise DashboardError(f"{error}.") from None
        except GitError as error:
            raise DashboardError(f"{error}. {_CHECKOUT_ADVICE}") from None

        base_top.mkdir(exist_ok=True)
        directory = root.relative_to(repo_top)
        yield BaseCheckout(base_top / directory, directory.as_posix(), changed_files)


def _find_base_commit(git: Git, pull: Pull) -> str:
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
    if _is_ancestor_of_head(git, pull.base_sha) and _is_ancestor_of_head(git, pull.head):
        return pull.base_sha
    raise DashboardError(
        "The checkout lacks the merge of this pull request, or the commit before it. "
        f"{_CHECKOUT_ADVICE}"
    )


def _is_ancestor_of_head(git: Git, sha: str) -> bool:
    return git.try_run("merge-base", "--is-ancestor", sha, "HEAD") is not None


def _list_changed_files(git: Git, commit: str) -> frozenset[str]:
    diff = git.run("diff-tree", "-r", "-z", "--name-only", "--no-renames", commit, "HEAD")
    return frozenset(name for name in diff.split("\0") if name)


def _write_commit(git: Git, commit: str, directory: Path, changed_files: frozenset[str]) -> None:
    git.run("read-tree", commit)
    git.run("checkout-index", "--all", f"--prefix={directory}/")

    # git does not check out submodules, but the job's checkout has the unchanged ones.
    for entry in git.run("ls-files", "--stage", "-z").split("\0"):
        path = entry.partition("\t")[2]
        if entry.startswith(_SUBMODULE_MODE) and path not in changed_files:
            _copy_into(git.top, directory, path)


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
