"""Reads the files that a scenario's ``keep`` names, before and after each command of a take."""

import zipfile
from collections.abc import Iterable, Iterator
from contextlib import suppress
from pathlib import Path

from sluiceway.recordings import PathPlaceholders
from sluiceway.recordings.written_files import MEMBER_SEPARATOR, split_name


def read_kept_files(globs: Iterable[str], placeholders: PathPlaceholders) -> dict[str, bytes]:
    """Return the content of each match by name. A directory has no content."""
    files: dict[str, bytes] = {}
    for glob in globs:
        placeholder, pattern = split_name(glob)
        if placeholder in placeholders.paths:
            base = Path(placeholders.paths[placeholder])
            files |= {placeholder + name: data for name, data in _read_matches(base, pattern)}
    return dict(sorted(files.items()))


def _read_matches(base: Path, pattern: str) -> Iterator[tuple[str, bytes]]:
    if pattern.startswith(MEMBER_SEPARATOR):
        with suppress(OSError, KeyError, zipfile.BadZipFile), zipfile.ZipFile(base) as archive:
            yield pattern, archive.read(pattern.removeprefix(MEMBER_SEPARATOR))
        return

    wants_directories = pattern.endswith("/")
    for path in base.glob(pattern.strip("/")):
        name = f"/{path.relative_to(base).as_posix()}"
        if wants_directories and path.is_dir():
            yield f"{name}/", b""
        elif not wants_directories and path.is_file():
            yield name, path.read_bytes()
