"""What a tool writes into the private directory: its saved plan, and its temporary files."""

import hashlib
import os
import shutil
import threading
from pathlib import Path

from sluiceway.model.reasons import Reason

PLAN_CHANGED = Reason(
    "tool-error",
    "The plan file changed after it was made, so nothing was applied",
    "Preview again, and approve what it shows.",
    detail="set-changed",
)

_LONGEST_TMPDIR = 80
"""Bytes. A provider listens on a socket in there, and the path of a socket has 104 at most."""


def new_file(directory: Path, name: str) -> Path:
    """Make an empty plan file. The tools keep the mode of one that is there, and else let everybody read it."""
    file = directory / name
    file.touch(mode=0o600, exist_ok=False)
    return file


def write_atomically(file: Path, content: bytes) -> None:
    """Replace a file so that a concurrent reader sees the old content or the new. It keeps its mode."""
    file.parent.mkdir(parents=True, exist_ok=True)
    staged = file.with_name(f".{file.name}.{os.getpid()}.{threading.get_ident()}")
    staged.write_bytes(content)
    if file.exists():
        shutil.copymode(file, staged)
    staged.replace(file)


def digest_of(file: Path) -> str:
    """Return the SHA-256 of a file; nothing where it is gone."""
    try:
        with file.open("rb") as stream:
            return hashlib.file_digest(stream, "sha256").hexdigest()
    except OSError:
        return ""


def temporary_files_in(private: Path) -> dict[str, str]:
    """Return a command's ``tuning`` for that: no recording may hold what depends on the length of a path."""
    return {"TMPDIR": str(private)} if len(bytes(private)) <= _LONGEST_TMPDIR else {}
