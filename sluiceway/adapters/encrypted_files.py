"""Finds the files of a stack that SOPS encrypted, and words them for ``sluiceway check``."""

import os
from collections.abc import Iterable, Iterator
from pathlib import Path

from sluiceway.adapters.base import FileProblem
from sluiceway.model import sops
from sluiceway.model.reasons import Reason
from sluiceway.repo_files import is_inside, read_first_bytes

DECRYPT_FIRST = "decrypt it before Sluiceway runs"

_LARGEST = 64 << 20


def content_with_ciphertext(path: Path, root: Path) -> str:
    """Return the text of a regular file inside ``root`` if it holds ciphertext, else an empty string."""
    try:
        if not path.is_file() or not is_inside(path, root):
            return ""
        data = read_first_bytes(path, _LARGEST)
    except (OSError, ValueError):
        return ""
    content = data.decode("utf-8-sig", "replace") if sops.MARKER.encode() in data else ""
    return content if sops.contains_ciphertext(content) else ""


def from_root(path: Path, root: Path) -> str:
    """Return the name of a file for a message."""
    return Path(os.path.relpath(path, root)).as_posix()


def encrypted_among(paths: Iterable[Path], root: Path) -> Iterator[Reason]:
    """Yield the refusal of each of ``paths`` that SOPS encrypted."""
    for path in dict.fromkeys(paths):
        if sops.is_encrypted_file(content_with_ciphertext(path, root)):
            yield sops.encrypted_file_reason(from_root(path, root))


def left_out_for(reasons: Iterable[Reason]) -> str:
    """Return why ``init`` leaves out a stack with such refusals; an empty string if there are none."""
    reason = next(iter(reasons), None)
    return (
        f"{reason.names.get('file', 'a value')} {sops.ENCRYPTED}: {DECRYPT_FIRST}" if reason else ""
    )


def as_problems(reasons: Iterable[Reason]) -> list[FileProblem]:
    """Return refusals of previews as problems of ``sluiceway check``."""
    texts = dict.fromkeys(reason.text.removesuffix(".") for reason in reasons)
    return [FileProblem("path", text, fails_preview=True) for text in texts]
