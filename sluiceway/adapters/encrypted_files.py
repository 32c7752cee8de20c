"""Finds files that are encrypted with SOPS, and refuses those that can't be decrypted.

Some files, such as a chart's templates, are read by the tool itself. It would deploy their
ciphertext. So a preview fails on such a file, ``check`` reports it, and ``init`` leaves it out.
"""

import os
from collections.abc import Iterable, Iterator
from pathlib import Path

from sluiceway.adapters.base import FileProblem
from sluiceway.model import sops
from sluiceway.model.reasons import Reason
from sluiceway.repo_files import is_inside, read_first_bytes

DECRYPT_FIRST = "decrypt it before Sluiceway runs"

_MAX_BYTES = 64 * 1024 * 1024


def find_encrypted_files(paths: Iterable[Path], root: Path) -> Iterator[Reason]:
    """Yield a reason for each of ``paths`` that SOPS encrypted."""
    for path in dict.fromkeys(paths):
        if sops.is_encrypted_file(read_if_encrypted(path, root)):
            yield sops.encrypted_file_reason(display_path(path, root))


def read_if_encrypted(path: Path, root: Path) -> str:
    """Return the content of a file in the repo if it contains ciphertext, else an empty string."""
    try:
        if not path.is_file() or not is_inside(path, root):
            return ""
        data = read_first_bytes(path, _MAX_BYTES)
    except (OSError, ValueError):
        return ""

    if sops.MARKER.encode() not in data:
        return ""
    content = data.decode("utf-8-sig", "replace")
    return content if sops.contains_ciphertext(content) else ""


def display_path(path: Path, root: Path) -> str:
    return Path(os.path.relpath(path, root)).as_posix()


def explain_left_out(reasons: Iterable[Reason]) -> str:
    """Return why ``init`` leaves out a stack with these reasons, or an empty string for none."""
    first_reason = next(iter(reasons), None)
    if first_reason is None:
        return ""
    subject = first_reason.names.get("file", "a value")
    return f"{subject} {sops.ENCRYPTED}: {DECRYPT_FIRST}"


def as_check_problems(reasons: Iterable[Reason]) -> list[FileProblem]:
    """Convert the reasons for which a preview would fail to problems of ``sluiceway check``."""
    messages = dict.fromkeys(reason.text.removesuffix(".") for reason in reasons)
    return [FileProblem("path", message, fails_preview=True) for message in messages]
