"""The git commands that a review needs, to read and update the index and to diff two sequences."""

import os
import re
import subprocess
import tempfile
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

_REVIEWED_DIRECTORIES = ("recordings", "scenarios")

# The header of a hunk, `@@ -LINE,COUNT +LINE,COUNT @@`. Git omits a count of 1.
_HUNK_HEADER = re.compile(r"^@@ -(\d+)(?:,(\d+))? \+(\d+)(?:,(\d+))? @@", re.MULTILINE)

_PLAIN_DIFF_FLAGS = (
    "--no-color",
    "--no-ext-diff",
    "--diff-algorithm=myers",
    "--unified=0",
    "--inter-hunk-context=0",
)
"""Flags that give hunks without context, whatever the user has configured."""


class ReviewError(Exception):
    """The review can't continue. The message is shown to the user."""


class Index:
    """The index of the git repository that contains ``home``. Paths are relative to ``home``."""

    def __init__(self, home: Path) -> None:
        self.home = home
        if not (home / "scenarios").is_dir():
            raise ReviewError(f"there are no scenarios in {home}")
        self.git_directory = Path(self._git("rev-parse", "--absolute-git-dir").removesuffix("\n"))

        if self._git("check-ignore", "recordings"):
            raise ReviewError(
                f"git ignores {home / 'recordings'}, so there is nothing to compare it with"
            )
        unmerged = self._diff_names("--diff-filter=U")
        if unmerged:
            raise ReviewError(f"{min(unmerged)} has a merge conflict: resolve it first")

        # The index lists files from `git add --intent-to-add`, but does not have their content.
        self.files = self._list_paths("ls-files") - self._diff_names("--diff-filter=A")

    def changed(self, directories: Iterable[str] = _REVIEWED_DIRECTORIES) -> set[str]:
        """Return the files that are modified, deleted or new in the working tree."""
        flags = ("--modified", "--others", "--exclude-standard")
        return self._list_paths("ls-files", *flags, directories=directories)

    def staged(self) -> set[str]:
        """Return the files that differ between the last commit and the index."""
        return self._diff_names("--cached")

    def history(self, directory: str) -> Iterator[tuple[str, list[tuple[str, str]]]]:
        """Yield each commit that changed ``directory``, newest first.

        A commit comes with the status letter and the path of each file that it changed.
        """
        flags = ("--name-status", "--no-renames", "--relative", "--topo-order", "-z")
        # Each commit is printed as the byte 1 and its hash, then a status and a path for each file.
        output = self._git("log", "--format=%x01%H", *flags, "--", directory)
        for entry in output.split("\x01")[1:]:
            commit, *fields = entry.rstrip("\0").split("\0")
            statuses = [status.strip() for status in fields[::2]]
            paths = fields[1::2]
            yield commit, list(zip(statuses, paths, strict=False))

    def is_shallow(self) -> bool:
        return self._git("rev-parse", "--is-shallow-repository").strip() == "true"

    def text_at(self, commit: str, path: str) -> str:
        """Return the content of a file in ``commit``."""
        return self._git("show", f"{commit}:./{path}")

    def export(self, paths: Iterable[str], directory: Path) -> Path:
        """Copy files from the index into ``directory``, and return the copy of ``home`` in it."""
        self._git_on_paths(paths, "checkout-index", f"--prefix={directory}/")
        return directory / self._git("rev-parse", "--show-prefix").removesuffix("\n")

    def stage(self, paths: Iterable[str]) -> None:
        """Stage the files, including the deletion of those that no longer exist."""
        self._git_on_paths(paths, "update-index", "--add", "--remove")

    def restore(self, paths: set[str]) -> None:
        """Restore the files from the index, and delete those that the index does not have."""
        self._git_on_paths(paths & self.files, "checkout-index", "--force", "--index")

        new_paths = paths - self.files
        self._git_on_paths(new_paths, "update-index", "--force-remove")
        for path in new_paths:
            file = self.home / path
            if file.exists():
                file.unlink()
                if not any(file.parent.iterdir()):
                    os.removedirs(file.parent)

    def _diff_names(self, flag: str) -> set[str]:
        return self._list_paths("diff", "--name-only", "--relative", "--no-renames", flag)

    def _list_paths(
        self, *arguments: str, directories: Iterable[str] = _REVIEWED_DIRECTORIES
    ) -> set[str]:
        output = self._git(*arguments, "-z", "--", *directories)
        return {path for path in output.split("\0") if path}

    def _git_on_paths(self, paths: Iterable[str], *arguments: str) -> None:
        stdin = "".join(f"{path}\0" for path in paths)
        _run_git(self.home, [*arguments, "-z", "--stdin"], stdin)

    def _git(self, *arguments: str) -> str:
        return _run_git(self.home, arguments)


def diff_sequences(old: Sequence[str], new: Sequence[str]) -> list[tuple[slice, slice]]:
    """Return each span of ``old`` that differs, with the span of ``new`` that replaces it.

    This uses git, because difflib takes quadratic time.
    """
    if old == new:
        return []

    with tempfile.TemporaryDirectory() as directory:
        for name, items in (("old", old), ("new", new)):
            # Escaping puts each item on exactly one line.
            lines = [item.encode("unicode_escape") + b"\n" for item in items]
            Path(directory, name).write_bytes(b"".join(lines))
        diff = _run_git(Path(directory), ["diff", "--no-index", *_PLAIN_DIFF_FLAGS, "old", "new"])

    spans = []
    for old_line, old_count, new_line, new_count in _HUNK_HEADER.findall(diff):
        spans.append((_parse_span(old_line, old_count), _parse_span(new_line, new_count)))
    return spans


def _parse_span(line: str, count: str) -> slice:
    length = int(count or 1)
    # Git counts lines from 1, and gives an empty span the number of the line before it.
    start = int(line) - 1 if length else int(line)
    return slice(start, start + length)


def _run_git(directory: Path, arguments: Sequence[str], stdin: str = "") -> str:
    argv = ["git", *arguments]
    try:
        result = subprocess.run(
            argv,
            cwd=directory,
            input=os.fsencode(stdin),
            capture_output=True,
            check=False,
            # Ctrl-C must not stop git between a recording and its snapshot.
            start_new_session=True,
        )
    except FileNotFoundError:
        raise ReviewError(
            "review needs git to compare the recordings, but git is not on PATH"
        ) from None

    # These two commands exit with 1 to report that files differ or that a path is not ignored.
    expected_codes = (0, 1) if arguments[0] in ("diff", "check-ignore") else (0,)
    if result.returncode not in expected_codes:
        first_line = os.fsdecode(result.stderr).partition("\n")[0].removeprefix("fatal: ")
        raise ReviewError(f"review needs git, which failed in {directory}: {first_line}")
    return os.fsdecode(result.stdout)
