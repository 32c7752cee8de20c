"""Checks out the commit that a pull request is merged onto, beside the job's checkout, which stays as it is."""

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

_MINUTES = 10
_SUBMODULE = "160000 "
_ADVICE = "Check out the pull request with actions/checkout, `fetch-depth: 2` and no `ref`."


@dataclass(frozen=True, slots=True)
class Base:
    """The default branch without the pull request: the project is at ``root``, which is ``directory`` in the repo.

    ``changed`` are the files that merging changes, from the top of the repo; a renamed one has both names.
    """

    root: Path
    directory: str
    changed: frozenset[str]

    def borrow(self, root: Path, files: Iterable[str]) -> None:
        """Copy those ``files`` of the project at ``root`` that no commit holds: an earlier step made them."""
        for file in files:
            is_new = os.path.normpath(Path(self.directory, file)) in self.changed
            _copy(
                root / file,
                self.root,
                file,
                wanted=not is_new and not os.path.lexists(self.root / file),
            )


@contextmanager
def base_of(context: CommandContext, pull: Pull) -> Iterator[Base]:
    """Give the base in a private directory. Raises :class:`DashboardError` where the checkout does not hold it."""
    root = context.project.root.resolve()
    top = find_checkout_top(root)
    if top is None:
        raise DashboardError(
            f"There is no git checkout here, as where the runner lacks git. {_ADVICE}"
        )

    def relay(text: str) -> None:
        context.log.write_tool_output("git", text)

    with private_directory() as private:
        tree, environment = private / "base", tool_environment(context.args.environ)
        with ProcessRunner(
            environment=environment, relay=relay, shown=relay, limit=_MINUTES
        ) as runner:
            git = _Git(runner, top, private / "index")
            commit = _base_commit(git, pull)
            differing = git.read(
                "diff-tree", "-r", "-z", "--name-only", "--no-renames", commit, "HEAD"
            )
            git.read("read-tree", commit)
            git.read("checkout-index", "--all", f"--prefix={tree}/")
            entries = git.read("ls-files", "--stage", "-z").split("\0")
        changed = frozenset(filter(None, differing.split("\0")))
        for module in (
            entry.partition("\t")[2] for entry in entries if entry.startswith(_SUBMODULE)
        ):
            _copy(top / module, tree, module, wanted=module not in changed)
        directory = root.relative_to(top)
        tree.mkdir(exist_ok=True)
        yield Base(tree / directory, directory.as_posix(), changed)


@dataclass(frozen=True, slots=True)
class _Git:
    """git in the checkout at ``top``, with an index of its own."""

    runner: Runner
    top: Path
    index: Path

    def tried(self, *words: str, quiet: bool = True) -> str | None:
        """Return what git printed, or None where it failed."""
        # In a job's container the checkout belongs to another user.
        argv = ("git", "-c", f"safe.directory={self.top}", *words)
        outcome = self.runner.run(
            Command(argv, self.top, {"GIT_INDEX_FILE": str(self.index)}, tried=quiet)
        )
        if outcome.ended == "not-started":
            raise DashboardError(
                "git can't be started: a preview of a pull request needs it on PATH."
            )
        return os.fsdecode(outcome.stdout) if outcome.exit_code == 0 else None

    def read(self, *words: str) -> str:
        """Return what git printed, or raise :class:`DashboardError`."""
        found = self.tried(*words, quiet=False)
        if found is None:
            raise DashboardError(f"`git {words[0]}` failed: the lines above say why. {_ADVICE}")
        return found


def _base_commit(git: _Git, pull: Pull) -> str:
    """Return the commit to which the checkout adds the pull request and nothing else.

    The event's own ``base.sha`` may be older than that, and the pull request be blamed for what was merged since.
    """
    _own, *parents = git.read("rev-list", "--parents", "--max-count=1", "HEAD", "--").split()
    if parents == [pull.former_base_sha, pull.head] and pull.former_base_sha != pull.base_sha:
        raise DashboardError(
            "GitHub gave this run the merge into the branch that the pull request was aimed at before. "
            "Push to it or update its branch for a preview."
        )
    if parents[1:] == [pull.head]:
        return parents[0]
    if all(
        git.tried("merge-base", "--is-ancestor", sha, "HEAD") is not None
        for sha in (pull.base_sha, pull.head)
    ):
        return pull.base_sha
    raise DashboardError(
        f"The checkout lacks the merge of this pull request, or the commit before it. {_ADVICE}"
    )


def _copy(source: Path, tree: Path, name: str, *, wanted: bool) -> None:
    target = tree / name
    if not (wanted and source.exists() and is_inside(target, tree)):
        return
    if source.is_dir():
        shutil.copytree(
            source, target, symlinks=True, dirs_exist_ok=True, ignore=shutil.ignore_patterns(".git")
        )
    else:
        target.parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(source, target)
