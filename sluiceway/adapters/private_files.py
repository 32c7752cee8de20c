"""Helpers for the files that a tool writes to the private directory, such as its saved plan."""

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

# A provider creates a socket in TMPDIR, and the path of a socket is limited to 104 bytes.
_MAX_TMPDIR_BYTES = 80


def create_plan_file(directory: Path, name: str) -> Path:
    """Create an empty file that only the user can read.

    The tools keep the mode of an existing plan file, but create a new one readable by everyone.
    """
    file = directory / name
    file.touch(mode=0o600, exist_ok=False)
    return file


def write_atomically(file: Path, content: bytes) -> None:
    """Replace a file, keeping its mode. A concurrent reader sees the old content or the new."""
    file.parent.mkdir(parents=True, exist_ok=True)
    temporary = file.with_name(f".{file.name}.{os.getpid()}.{threading.get_ident()}")
    temporary.write_bytes(content)
    if file.exists():
        shutil.copymode(file, temporary)
    temporary.replace(file)


def file_sha256(file: Path) -> str:
    """Return the SHA-256 of a file, or an empty string if it can't be read."""
    try:
        with file.open("rb") as stream:
            return hashlib.file_digest(stream, "sha256").hexdigest()
    except OSError:
        return ""


def private_tmpdir_env(private: Path) -> dict[str, str]:
    """Return the variables that put a tool's temporary files into ``private``, if its path fits.

    Pass them as the command's ``tuning``, which is not recorded, because they depend on the length
    of a path on this machine.
    """
    if len(bytes(private)) > _MAX_TMPDIR_BYTES:
        return {}
    return {"TMPDIR": str(private)}
