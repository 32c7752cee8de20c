"""Refuses a local chart that is too large for helm to store.

Helm stores each revision in a Secret of at most 1 MiB, with all files of the chart's directory in
it. It notices the limit only during the deploy. This check errs on the side of the chart: it
counts only files that are certainly stored, and fails only if they certainly don't fit.
"""

import base64
import os
import zlib
from collections.abc import Iterator, Sequence
from fnmatch import fnmatchcase
from pathlib import Path

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.errors import ERRORS
from sluiceway.model.reasons import Reason

_MAX_COMPRESSED_BYTES = 1024 * 1024 * 3 // 4
"""Helm stores the compressed release as base64."""

_CERTAINLY_TOO_LARGE = _MAX_COMPRESSED_BYTES * 11 // 10
"""The limit plus a margin, because helm's compressor is not the same as ours."""

_NOT_STORED_AS_FILES = ("/charts", "/Chart.*", "/values.yaml", "/requirements.*", "templates/.?*")


def check_release_size(client: HelmClient) -> None:
    if not client.target.is_local:
        return

    chart = client.chart_directory
    try:
        sizes = dict(_list_stored_files(chart, "", _read_ignore_patterns(chart)))
        if sum(sizes.values()) < _MAX_COMPRESSED_BYTES:
            return
        if not _is_too_large([chart / name for name in sizes]):
            return
    except (OSError, UnicodeError):
        return

    # There is no limit if helm stores releases in a database.
    probe = client.run(client.commands.probe_sql_driver())
    if not succeeded(probe) or not probe.stdout:
        return

    error = ERRORS["release-too-large"]
    what = error.format_what()
    largest = max(sizes, key=lambda name: sizes[name])
    if largest.isprintable():
        what += f"; the largest is {largest}"
    raise StepFailed(Reason("preparation-failed", what, error.format_next_step(), id=error.id))


def _read_ignore_patterns(chart: Path) -> list[str]:
    """Return patterns that match at least the files that helm leaves out."""
    file = chart / ".helmignore"
    content = file.read_text(encoding="utf-8-sig") if file.is_file() else ""

    patterns = list(_NOT_STORED_AS_FILES)
    for line in map(str.strip, content.split("\n")):
        if not line or line.startswith("#"):
            continue
        # Negations and escapes are not modelled, so such a rule may match anything.
        if any(character in line for character in "!^\\"):
            return ["*"]
        patterns.append(line.removesuffix("/"))
    return patterns


def _list_stored_files(
    chart: Path, subdirectory: str, ignore_patterns: Sequence[str]
) -> Iterator[tuple[str, int]]:
    """Yield the path and size of each file, in helm's order. Links are not followed."""
    for entry in sorted(os.scandir(chart / subdirectory), key=lambda entry: entry.name):
        path = subdirectory + entry.name
        if any(_matches(pattern, path, entry.name) for pattern in ignore_patterns):
            continue
        if entry.is_dir(follow_symlinks=False):
            yield from _list_stored_files(chart, f"{path}/", ignore_patterns)
        elif entry.is_file(follow_symlinks=False):
            yield path, entry.stat().st_size


def _matches(pattern: str, path: str, name: str) -> bool:
    return fnmatchcase(path if "/" in pattern else name, pattern.removeprefix("/"))


def _is_too_large(files: Sequence[Path]) -> bool:
    # The fastest compression is enough to show that most charts fit.
    return (
        _compressed_size(files, zlib.Z_BEST_SPEED) > _CERTAINLY_TOO_LARGE
        and _compressed_size(files, zlib.Z_BEST_COMPRESSION) > _CERTAINLY_TOO_LARGE
    )


def _compressed_size(files: Sequence[Path], level: int) -> int:
    """Compress the files as helm does, which encodes each as base64 first."""
    compressor = zlib.compressobj(level)
    size = 0
    for file in files:
        size += len(compressor.compress(base64.b64encode(file.read_bytes())))
    return size + len(compressor.flush())
