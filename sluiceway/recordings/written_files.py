"""Writes again the files that a recorded command wrote, for an adapter that reads them.

A name starts with a placeholder, as in ``<root>/app/lock.json``. One that ends with a slash is a
directory, and ``<plan>!state`` is the member ``state`` of the zip archive ``<plan>``.
"""

from pathlib import Path

from sluiceway.recordings.format import RecordingError
from sluiceway.recordings.paths import PathPlaceholders
from sluiceway.repo_files import is_inside

MEMBER_SEPARATOR = "!"


def split_name(name: str) -> tuple[str, str]:
    """Split a name into its placeholder and the rest."""
    start, bracket, rest = name.partition(">")
    return start + bracket, rest


def restore(name: str, content: bytes, placeholders: PathPlaceholders) -> None:
    """Write a file. Raise ``RecordingError`` if it is not inside its placeholder's path."""
    placeholder, rest = split_name(name)
    if placeholder not in placeholders.paths:
        raise RecordingError(f"the recorded file {name!r} has an unknown placeholder")

    base = Path(placeholders.paths[placeholder])
    try:
        if rest.startswith(MEMBER_SEPARATOR):
            _add_member(base, rest.removeprefix(MEMBER_SEPARATOR), content)
        else:
            _write_inside(base, rest.removeprefix("/"), content)
    except (OSError, ValueError):
        raise RecordingError(f"the recorded file {name!r} can't be written") from None


def _add_member(archive_path: Path, member: str, content: bytes) -> None:
    import zipfile  # noqa: PLC0415 - rarely needed

    with zipfile.ZipFile(archive_path, "a") as archive:
        archive.writestr(zipfile.ZipInfo(member), content)


def _write_inside(base: Path, relative_path: str, content: bytes) -> None:
    path = base / relative_path
    if not is_inside(path, base):
        raise ValueError
    if relative_path.endswith("/"):
        path.mkdir(parents=True, exist_ok=True)
    else:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content)
