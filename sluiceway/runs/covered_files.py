"""The rule that says which files an approval covers, for all tools.

1. The stack's own code. The adapter seals that, because comments and layout don't count.
2. All that its ``inputs`` names, tracked or not.
3. Each file or directory, tracked or not, whose path is a whole planned value, a word of a command
   that will run, or the argument of a file function.
4. If the plan does not state all that the deploy does: every tracked file whose change would make a
   push scan the stack.

Without a key, a digest of a secret would confirm guesses. The hash then covers only what its
readers have anyway: the code, the literal settings, and the ids of unmodified tracked files.
"""

import hashlib
import json
import os
import re
import stat
from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import replace
from functools import cache, cached_property
from pathlib import Path

from sluiceway.adapters.file_use import FileUse, Mention
from sluiceway.adapters.input_files import is_installed, walk_files
from sluiceway.model.covered_files import CoveredFiles, PublicCode
from sluiceway.model.effects import Effect
from sluiceway.model.globs import glob_matches, list_fixed_segments
from sluiceway.model.stacks import Stack
from sluiceway.repo_files import read_regular_file, real_path, with_real_parent
from sluiceway.runs.checkout import TOOL_DIRECTORIES, Checkout, is_state_or_lock_file
from sluiceway.runs.tracked_files import compute_blob_id, digest_ids

# Unlike the methods of Path, os.path doesn't raise for a string that is no path.
# ruff: noqa: PTH112, PTH113, PTH114, PTH116

_MAX_PATH_LENGTH = 4096
# Plans, logs, reports and credentials that jobs leave in a checkout.
_JOB_ARTIFACT = re.compile(
    r".*(?:\.(?:tf)?plan|\.log|\.out)|(?:tf)?plan(?:\..*)?|gha-creds-.*|sluiceway-.*|report\..*"
)
_REPORT_SUFFIXES = (".html", ".json", ".md", ".txt", ".xml")
# The start of the JSON, or the command with which every other format ends.
_REPORT_MARK = re.compile(rb'\A\{\n  "version": 1,\n(?:  "repo.*\n)?  "stacks"|sluiceway deploy ')
_MAX_REPORT_BYTES = 32 * 1024 * 1024

_Stamp = tuple[int, int] | None


def cover_files(
    read_checkout: Callable[[], Checkout], stack: Stack, use: FileUse, *, will_deploy: bool
) -> CoveredFiles:
    """Apply the rule to one preview. Git is asked only if some file may count."""
    mentioned = list(_find_mentioned(use.mentions))
    if not (stack.inputs or mentioned or use.paths or use.unstated):
        return CoveredFiles(
            "",
            cache(lambda: _describe_public_code(_Selection(read_checkout(), stack, use))),
        )

    checkout = read_checkout()
    selection = _Selection(checkout, stack, use)
    selection.add_inputs()
    for path, mention in mentioned:
        selection.add_mentioned(path, mention)
    for path in use.paths:
        selection.add_path(path)
    effect = selection.add_scanned_files() if use.unstated else None

    return CoveredFiles(
        selection.digest(),
        cache(lambda: _describe_public_code(selection)),
        effect=effect,
        uncommitted=tuple(selection.list_uncommitted()) if checkout.tracked.has_git else (),
        untracked=tuple(selection.list_untracked()) if checkout.tracked.has_git else (),
        passed_over=tuple(sorted(selection.passed_over)),
        have_changed=selection.watch() if will_deploy else lambda: False,
    )


def _find_mentioned(mentions: Iterable[Mention]) -> Iterator[tuple[Path, Mention]]:
    """Yield the mentions that exist. Few do, so a listing of the base saves system calls."""

    @cache
    def list_first_segments(base: Path) -> set[str]:
        names = os.listdir(base) if os.path.isdir(base) else []  # noqa: PTH208 - names suffice
        return {"", ".", "..", *(name.casefold() for name in names)}

    for mention in set(mentions):
        text = mention.text
        if not 0 < len(text) < _MAX_PATH_LENGTH or "\0" in text:
            continue
        if text.partition("/")[0].casefold() in list_first_segments(mention.base):
            path = mention.base / text
            if os.path.isfile(path) or os.path.isdir(path):
                yield path, mention


def _describe_public_code(selection: "_Selection") -> PublicCode:
    checkout, stack, use = selection.checkout, selection.stack, selection.use
    # Parsed code counts by its digest even if it is modified, and var files count as sources.
    exempt = [*use.exempt, *use.code_files]
    selection = selection.without(exempt)
    sources = _Selection(checkout, stack, FileUse(exempt=exempt, fetched=use.fetched))
    if use.has_unnamed_sources:
        sources.add_scanned_files()
    for path in (*use.sources, *(checkout.root / name for name in stack.env_files)):
        sources.add_path(path)

    literals = [(setting.key, setting.literal) for setting in stack.settings if setting.is_literal]
    settings = json.dumps([dict(stack.options), dict(literals)], sort_keys=True, default=ascii)
    code = use.code() if callable(use.code) else use.code
    parts = [code, settings, selection.digest_committed(), sources.digest_committed()]

    variables = [f"${setting.env}" for setting in stack.settings if setting.env]
    files = sorted({*selection.list_uncommitted(), *sources.list_uncommitted()})
    return PublicCode(hashlib.sha256(ascii(parts).encode()).hexdigest(), (*variables, *files))


class _Selection:
    """The files that count for one row. Tracked ones are paths from the top of the checkout."""

    def __init__(self, checkout: Checkout, stack: Stack, use: FileUse) -> None:
        self.checkout = checkout
        self.stack = stack
        self.use = use
        self._tracked: set[str] = set()
        self._untracked: dict[Path, str] = {}
        """The id of each file's content."""
        self.passed_over: set[str] = set()
        self._has_shared_files = False
        self._walked: set[Path] = set()

    # The rule

    def add_inputs(self) -> None:
        checkout = self.checkout
        for glob in self.stack.inputs:
            fixed = list_fixed_segments(glob)
            start = checkout.root.joinpath(*fixed)
            pattern = "/".join(glob.split("/")[len(fixed) :])
            if not pattern:
                self.add_path(start)
                continue

            self._tracked.update(checkout.list_matching(checkout.at(glob)))
            for file in self._walk(start):
                is_match = glob_matches(pattern, os.path.relpath(file, start))
                if is_match and not _is_own_report(file):
                    self._add_file(file)

    def add_mentioned(self, path: Path, mention: Mention) -> None:
        target = real_path(path)
        # Such a path is a program of this machine, or a file on the machine being deployed to.
        if mention.text.startswith("/") and not self._is_known_place(target):
            return
        tracked = self.checkout.tracked
        is_untracked = tracked.has_git and self.checkout.name(target) not in tracked.ids
        if mention.needs_tracking and (is_untracked or not self._is_known_place(target)):
            self.passed_over.add(self._name_untracked(target))
        elif not os.path.isdir(target):
            if not is_state_or_lock_file(path.name):
                self._add_file(path)
        elif self._is_known_place(target) and target.name not in TOOL_DIRECTORIES:
            self._add_directory(path, with_unrelated=not mention.is_word)

    def add_path(self, path: Path) -> None:
        if os.path.isdir(path):
            self._add_directory(path, with_unrelated=True)
        else:
            self._add_file(path)

    def add_scanned_files(self) -> Effect:
        """Add every tracked file whose change would make a push scan the stack."""
        checkout = self.checkout
        self._add_own_directory()
        if not checkout.tracked.has_git:
            return Effect("files", type="directory", name=self.use.unstated)

        self._tracked |= checkout.list_own(self.stack) - self._exempt
        self._has_shared_files = True
        return Effect("files", type="tracked", name=self.use.unstated)

    def _add_directory(self, path: Path, *, with_unrelated: bool) -> None:
        checkout = self.checkout
        directory = real_path(path)
        tracked = set(checkout.list_tracked(checkout.name(directory))) - self._exempt
        if self._directory.is_relative_to(directory):
            # Jobs leave their own files here, and a parent of the stack can be the whole repo.
            own = checkout.list_own(self.stack)
            foreign = checkout.claimed if with_unrelated else checkout.claimed | checkout.unrelated
            self._tracked |= tracked - (foreign - own)
            self._add_own_directory()
        elif directory not in self._walked:
            self._walked.add(directory)
            self._tracked |= tracked
            for file in self._walk(directory):
                if checkout.name(file) not in self._exempt:
                    self._add_file(file)

    def _add_own_directory(self) -> None:
        """Stand in for git, if that tracks nothing in the stack's directory."""
        checkout = self.checkout
        name = checkout.name(self._directory)
        if checkout.tracked.list_within(name) or checkout.tracked.find_submodule(name):
            return
        other_stacks = {real_path(checkout.root / stack.path) for stack in checkout.stacks}
        for file in self._walk(
            self._directory, lambda child: child in other_stacks or is_installed(child)
        ):
            is_artifact = _JOB_ARTIFACT.fullmatch(file.name) or _is_own_report(file)
            if not is_artifact and checkout.name(file) not in self._exempt:
                self._add_file(file)

    def _add_file(self, path: Path) -> None:
        """Add a file, and what it links to. It may be one that a sparse checkout lacks."""
        tracked = self.checkout.tracked
        if (
            os.path.islink(path)
            and (link := self.checkout.name(with_real_parent(path))) in tracked.ids
        ):
            self._tracked.add(link)

        file = real_path(path)
        name = self.checkout.name(file)
        if name in tracked.ids:
            self._tracked.add(name)
        elif file not in self._untracked and os.path.isfile(file):
            self._untracked[file] = compute_blob_id(file)

    def _walk(
        self, directory: Path, skips: Callable[[Path], bool] = lambda _child: False
    ) -> Iterator[Path]:
        """Yield the files below a directory, except those that tools write."""
        for file in walk_files(
            directory, lambda child: child.name in TOOL_DIRECTORIES or skips(child)
        ):
            if not is_state_or_lock_file(file.name):
                yield file

    def _is_known_place(self, path: Path) -> bool:
        return path.is_relative_to(self.checkout.top) or self._find_fetched(path) is not None

    def _find_fetched(self, path: Path) -> Path | None:
        return next((top for top in self._fetched if path.is_relative_to(top)), None)

    @cached_property
    def _fetched(self) -> list[Path]:
        return sorted(map(real_path, self.use.fetched), reverse=True)

    @cached_property
    def _directory(self) -> Path:
        return real_path(self.checkout.root / self.stack.path)

    @cached_property
    def _exempt(self) -> set[str]:
        names = {self.checkout.name(with_real_parent(path)) for path in self.use.exempt}
        return names | self.checkout.config_files

    # The result

    def digest(self) -> str:
        ids = self.checkout.tracked.ids
        pairs = [(self._name_from_root(path), ids[path]) for path in self._tracked]
        pairs += [(self._name_untracked(file), id_) for file, id_ in self._untracked.items()]
        return digest_ids(pairs) + self._digest_shared(())

    def without(self, exempt: Collection[Path]) -> "_Selection":
        rest = _Selection(self.checkout, self.stack, replace(self.use, exempt=exempt))
        rest._has_shared_files, rest._walked = self._has_shared_files, self._walked
        rest._tracked = self._tracked - rest._exempt
        for file, id_ in self._untracked.items():
            if self.checkout.name(file) not in rest._exempt:
                rest._untracked[file] = id_
        return rest

    def digest_committed(self) -> str:
        """Digest only what a reader of the repo has anyway."""
        tracked = self.checkout.tracked
        paths = set(self._tracked)
        pairs = []
        for file, id_ in self._untracked.items():
            if self._find_fetched(file):
                pairs.append((self._name_untracked(file), id_))
            elif submodule := tracked.find_submodule(self.checkout.name(file)):
                paths.add(submodule)
        pairs += [(path, tracked.ids[path]) for path in paths - tracked.modified]
        return digest_ids(pairs) + self._digest_shared(tracked.modified)

    def list_uncommitted(self) -> list[str]:
        """Name the files that are modified or untracked, without a path of this machine."""
        paths = [path for path in self.checkout.tracked.modified if self._covers(path)]
        return sorted([*map(self._name_from_root, paths), *self.list_untracked()])

    def list_untracked(self) -> list[str]:
        checkout, tracked = self.checkout, self.checkout.tracked
        names = []
        for file in self._untracked:
            submodule = tracked.find_submodule(checkout.name(file))
            is_committed = submodule is not None and submodule not in tracked.modified
            if not is_committed and not self._find_fetched(file):
                names.append(self._name_untracked(file))
        return sorted(names)

    def watch(self) -> Callable[[], bool]:
        """Return a check for a later edit of a covered file."""
        top, ids = self.checkout.top, self.checkout.tracked.ids
        paths = self._tracked | (self.checkout.shared if self._has_shared_files else set())
        expected_ids = {f"{top}/{path}": ids[path] for path in paths}
        expected_ids |= {str(file): id_ for file, id_ in self._untracked.items()}
        stamps = {file: _read_stamp(file) for file in expected_ids}

        def have_changed() -> bool:
            touched = [file for file, stamp in stamps.items() if _read_stamp(file) != stamp]
            return any(compute_blob_id(Path(file)) != expected_ids[file] for file in touched)

        return have_changed

    def _covers(self, path: str) -> bool:
        is_shared = self._has_shared_files and path in self.checkout.shared
        return path in self._tracked or (is_shared and path not in self._exempt)

    def _digest_shared(self, without: Iterable[str]) -> str:
        if not self._has_shared_files:
            return ""
        return self.checkout.digest_shared({*self._exempt, *without})

    def _name_from_root(self, tracked_path: str) -> str:
        """Name a file alike with and without git."""
        if self.checkout.top == self.checkout.root:
            return tracked_path
        return os.path.relpath(self.checkout.top / tracked_path, self.checkout.root)

    def _name_untracked(self, file: Path) -> str:
        if fetched := self._find_fetched(file):
            return f"fetched:{file.relative_to(fetched)}"
        if file.is_relative_to(self.checkout.top):
            return os.path.relpath(file, self.checkout.root)
        walked = [directory for directory in self._walked if file.is_relative_to(directory)]
        return str(file.relative_to(min(walked, default=file.parent)))


def _is_own_report(file: Path) -> bool:
    """Check for a report of Sluiceway. It is still empty if this run's output is sent there."""
    if file.suffix not in _REPORT_SUFFIXES:
        return False
    content = read_regular_file(file, _MAX_REPORT_BYTES)
    return content is not None and (not content or bool(_REPORT_MARK.search(content)))


def _read_stamp(file: str) -> _Stamp:
    try:
        status = os.stat(file)
    except OSError:
        return None
    # A submodule's directory changes whenever a tool writes to it.
    return None if stat.S_ISDIR(status.st_mode) else (status.st_size, status.st_ctime_ns)
