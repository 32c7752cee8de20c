"""What a review asks of git: its index, and its diff of two texts."""

import os
import re
import subprocess
import tempfile
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

_ROOMS = ("recordings", "scenarios")
_HUNK = re.compile(r"(?m)^@@ -(\d+)(?:,(\d+))? \+(\d+)(?:,(\d+))? @@")


class ReviewError(Exception):
    """Why a review can't go on, in one sentence."""


class Index:
    """The index of the repository that ``home`` lies in. All paths are relative to ``home``."""

    def __init__(self, home: Path) -> None:
        self.home = home
        if not (home / "scenarios").is_dir():
            raise ReviewError(f"there are no scenarios in {home}")
        self.git_directory = Path(self._git("rev-parse", "--absolute-git-dir").removesuffix("\n"))
        if self._git("check-ignore", "recordings"):
            raise ReviewError(
                f"git ignores {home / 'recordings'}, so there is nothing to compare it with"
            )
        if unmerged := self._differing("--diff-filter=U"):
            raise ReviewError(f"{min(unmerged)} has a merge conflict: resolve it first")
        # What `git add --intent-to-add` announced is listed, but has no content.
        self.files = self._paths("ls-files") - self._differing("--diff-filter=A")

    def changed(self, rooms: Iterable[str] = _ROOMS) -> set[str]:
        """Return the files in ``rooms`` that are changed, deleted or new in the working tree."""
        return self._paths("ls-files", "--modified", "--others", "--exclude-standard", rooms=rooms)

    def staged(self) -> set[str]:
        """Return the files that differ between the last commit and the index."""
        return self._differing("--cached")

    def history(self, room: str) -> Iterator[tuple[str, list[tuple[str, str]]]]:
        """Yield each commit that changed files in ``room``, newest first, with each file's status and path."""
        options = (
            "--format=%x01%H",
            "--name-status",
            "--no-renames",
            "--relative",
            "--topo-order",
            "-z",
        )
        for entry in self._git("log", *options, "--", room).split("\x01")[1:]:
            commit, *fields = entry.rstrip("\0").split("\0")
            yield (
                commit,
                [
                    (status.strip(), path)
                    for status, path in zip(fields[::2], fields[1::2], strict=False)
                ],
            )

    def is_shallow(self) -> bool:
        """Tell whether the clone lacks older commits."""
        return self._git("rev-parse", "--is-shallow-repository").strip() == "true"

    def text_at(self, commit: str, path: str) -> str:
        """Return the file ``path`` as ``commit`` has it."""
        return self._git("show", f"{commit}:./{path}")

    def export(self, paths: Iterable[str], directory: Path) -> Path:
        """Write the index's ``paths`` below ``directory``, and return what stands for ``home`` there."""
        self._git("checkout-index", f"--prefix={directory}/", "-z", "--stdin", paths=paths)
        return directory / self._git("rev-parse", "--show-prefix").removesuffix("\n")

    def stage(self, paths: Iterable[str]) -> None:
        """Make the index hold ``paths`` as the working tree has them, or lacks them."""
        self._git("update-index", "--add", "--remove", "-z", "--stdin", paths=paths)

    def restore(self, paths: set[str]) -> None:
        """Make the working tree hold ``paths`` as the index has them, or lacks them."""
        self._git("checkout-index", "--force", "--index", "-z", "--stdin", paths=paths & self.files)
        self._git("update-index", "--force-remove", "-z", "--stdin", paths=paths - self.files)
        for file in (self.home / path for path in paths - self.files):
            if file.exists():
                file.unlink()
                if not any(file.parent.iterdir()):
                    os.removedirs(file.parent)

    def _differing(self, which: str) -> set[str]:
        return self._paths("diff", "--name-only", "--relative", "--no-renames", which)

    def _paths(self, *words: str, rooms: Iterable[str] = _ROOMS) -> set[str]:
        return set(self._git(*words, "-z", "--", *rooms).split("\0")[:-1])

    def _git(self, *words: str, paths: Iterable[str] = ()) -> str:
        return _run(self.home, words, "".join(f"{path}\0" for path in paths))


def differing_spans(old: Sequence[str], new: Sequence[str]) -> list[tuple[slice, slice]]:
    """Return which items of ``old`` became which of ``new``. Git is asked because difflib is quadratic."""
    if old == new:
        return []
    with tempfile.TemporaryDirectory() as directory:
        for name, items in (("old", old), ("new", new)):
            Path(directory, name).write_bytes(
                b"".join(item.encode("unicode_escape") + b"\n" for item in items)
            )
        plain = (
            "--no-color",
            "--no-ext-diff",
            "--diff-algorithm=myers",
            "--unified=0",
            "--inter-hunk-context=0",
        )
        printed = _run(Path(directory), ("diff", "--no-index", *plain, "old", "new"))
    return [(_span(*numbers[:2]), _span(*numbers[2:])) for numbers in _HUNK.findall(printed)]


def _span(line: str, count: str) -> slice:
    start = int(line) - (count != "0")  # an empty span is named by the line before it
    return slice(start, start + int(count or 1))


def _run(directory: Path, words: Sequence[str], stdin: str = "") -> str:
    argv = ["git", *words]
    try:
        # In a session of its own, so that Ctrl-C does not end it between a recording and its snapshot.
        done = subprocess.run(
            argv,
            cwd=directory,
            input=os.fsencode(stdin),
            capture_output=True,
            check=False,
            start_new_session=True,
        )
    except FileNotFoundError:
        raise ReviewError(
            "review compares recordings with those in git, and git is not on PATH"
        ) from None
    if done.returncode != 0 and not (done.returncode == 1 and words[0] in ("diff", "check-ignore")):
        said = os.fsdecode(done.stderr).partition("\n")[0].removeprefix("fatal: ")
        raise ReviewError(f"review needs git, which failed in {directory}: {said}")
    return os.fsdecode(done.stdout)
