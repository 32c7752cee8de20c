"""What one job knows of its checkout: the tracked files, and the stacks that they belong to.

Paths are relative to the top of the checkout, or without git to the project's root.
"""

import os
import re
from collections.abc import Callable, Collection, Sequence
from functools import cached_property
from pathlib import Path
from threading import Lock

from sluiceway.git_checkout import find_checkout_top
from sluiceway.model.globs import filter_by_glob, list_fixed_segments
from sluiceway.model.stacks import Stack
from sluiceway.processes import Runner
from sluiceway.repo_files import CONFIG_NAMES, real_path
from sluiceway.runs.stack_files import FileClaim, list_file_claims
from sluiceway.runs.tracked_files import TrackedFiles, digest_ids, read_tracked_files

TOOL_DIRECTORIES = frozenset(
    {".git", ".pulumi", ".terraform", ".terragrunt-cache", "__pycache__", "terraform.tfstate.d"}
)
"""Directories that tools fill as they run."""

_STATE_OR_LOCK_FILE = re.compile(r"\.terraform\.lock\.hcl|.*\.tfstate(?:\..*)?", re.DOTALL)
_SCRIPT_SUFFIXES = (".bash", ".js", ".mjs", ".pl", ".ps1", ".py", ".rb", ".sh", ".sql", ".ts")
_TOOL_PATH_MARKS = (".terra", ".pulumi", ".tfstate", "__pycache__")


def is_state_or_lock_file(name: str) -> bool:
    return bool(_STATE_OR_LOCK_FILE.fullmatch(name))


class Checkout:
    """It is read once, because deploys and the tools' own ``init`` rewrite tracked files."""

    def __init__(
        self,
        root: Path,
        stacks: Sequence[Stack] | Callable[[], Sequence[Stack]],
        unrelated: Sequence[str],
    ) -> None:
        self.root = real_path(root)
        self._git_top = find_checkout_top(root)
        self._stacks = stacks
        self._unrelated_globs = unrelated
        self._tracked: TrackedFiles | None = None
        self._lock = Lock()
        self._shared_digests: dict[frozenset[str], str] = {}

    def read(self, runner: Runner) -> None:
        """Ask git, unless that was done. Everything else needs this to be called first."""
        with self._lock:
            if self._tracked is None:
                top = self._git_top
                self._tracked = read_tracked_files(runner, top) if top else TrackedFiles()

    @cached_property
    def stacks(self) -> Sequence[Stack]:
        """All stacks of the project, whichever the job works on. Finding them may take a search."""
        return self._stacks() if callable(self._stacks) else self._stacks

    @property
    def is_read(self) -> bool:
        return self._tracked is not None

    @property
    def tracked(self) -> TrackedFiles:
        if self._tracked is None:
            raise TypeError("the checkout was not read")
        return self._tracked

    @property
    def top(self) -> Path:
        return self._git_top if self._git_top and self.tracked.has_git else self.root

    def name(self, path: Path) -> str:
        """Return the path from the top. It starts with ``..`` if it is outside."""
        return os.path.relpath(path, self.top)

    def list_tracked(self, directory: str) -> list[str]:
        """Return the tracked files at or below a path, except those that tools write."""
        return [path for path in self.tracked.list_within(directory) if path not in self._written]

    def list_matching(self, glob: str) -> list[str]:
        """Return the tracked files that a glob matches, and a submodule or link that it enters."""
        fixed = list_fixed_segments(glob)
        prefix = "/".join(fixed) or "."
        for length in range(1, len(fixed) + 1):
            if self.tracked.ids.get(parent := "/".join(fixed[:length])):
                return self.list_tracked(parent)

        candidates = self.list_tracked(prefix)
        if glob.split("/")[len(fixed) :] == ["**"]:
            return candidates
        return filter_by_glob(glob, candidates)

    def list_own(self, stack: Stack) -> set[str]:
        """Return the tracked files that a stack claims.

        A guess at a whole parent directory, as from ``cd ..``, takes no file that is unrelated or
        belongs to another stack. Or else every commit would move the hash.
        """
        parent_globs = {(parent / "**").as_posix() for parent in Path(self.at(stack.path)).parents}
        own: set[str] = set()
        for claim in self._claims_by_stack.get(stack.id, ()):
            paths = set(self.list_matching(claim.glob))
            is_wide_guess = claim.is_loose and claim.glob in parent_globs
            own |= paths - self.claimed - self.unrelated if is_wide_guess else paths
        return own

    @cached_property
    def claimed(self) -> set[str]:
        """The tracked files that belong to some stack.

        A script outside of the stacks' directories belongs to none, since any of them may run it.
        Or else one stack's ``inputs`` would take it out of the approvals of all others.
        """
        claims = [claim for claims in self._claims_by_stack.values() for claim in claims]
        globs = {claim.glob for claim in claims if not claim.is_loose}
        claimed = {path for glob in globs for path in self.list_matching(glob)}

        directories = {self.at(stack.path) for stack in self.stacks}
        in_stacks = {path for directory in directories for path in self.list_tracked(directory)}
        return {path for path in claimed if path in in_stacks or not self._is_script(path)}

    def _is_script(self, path: str) -> bool:
        return path.endswith(_SCRIPT_SUFFIXES) or path in self.tracked.executables

    @cached_property
    def unrelated(self) -> set[str]:
        """The tracked files that ``scan.unrelated`` lists."""
        return {
            path for glob in self._unrelated_globs for path in self.list_matching(self.at(glob))
        }

    @cached_property
    def shared(self) -> set[str]:
        """The project's tracked files that belong to no stack, and that any stack may read."""
        project_files = set(self.list_tracked(self.name(self.root)))
        return project_files - self.claimed - self.unrelated - self.config_files

    @cached_property
    def config_files(self) -> set[str]:
        """An entry counts by what it makes the tool plan, so another stack's entry does not."""
        return {self.at(name) for name in CONFIG_NAMES}

    def digest_shared(self, without: Collection[str]) -> str:
        """Digest the shared files. There can be very many, so stacks share the result."""
        left_out = frozenset(self.shared.intersection(without))
        if left_out not in self._shared_digests:
            ids = self.tracked.ids
            digest = digest_ids((path, ids[path]) for path in self.shared - left_out)
            self._shared_digests[left_out] = digest
        return self._shared_digests[left_out]

    def at(self, project_path: str) -> str:
        """Turn a path or glob from the project's root into one from the top."""
        return os.path.normpath(f"{self.name(self.root)}/{project_path}")

    @cached_property
    def _claims_by_stack(self) -> dict[str, list[FileClaim]]:
        claims: dict[str, list[FileClaim]] = {}
        for claim in list_file_claims(self.stacks, self.root, self.name(self.root)):
            claims.setdefault(claim.stack, []).append(claim)
        return claims

    @cached_property
    def _written(self) -> set[str]:
        """The tracked states and lock files, which change with a run."""
        ids = self.tracked.ids
        candidates = {path for mark in _TOOL_PATH_MARKS for path in ids if mark in path}
        written = set()
        for path in candidates:
            *directories, name = path.split("/")
            if is_state_or_lock_file(name) or not TOOL_DIRECTORIES.isdisjoint(directories):
                written.add(path)
        return written
