"""Finds ``sluiceway.yaml`` and reads its text, or says why it can't be read."""

import codecs
import re
import stat
from pathlib import Path

from sluiceway.config.document import Finding, Position
from sluiceway.repo_files import is_inside, read_first_bytes

CONFIG_NAMES = ("sluiceway.yaml", "sluiceway.yml")
MAX_FILE_BYTES = 4 * 1024 * 1024
"""The largest file that is read, in bytes: some 10,000 stacks."""

_OTHER_ENCODINGS = (
    (codecs.BOM_UTF32_LE, "UTF-32"),
    (codecs.BOM_UTF32_BE, "UTF-32"),
    (codecs.BOM_UTF16_LE, "UTF-16"),
    (codecs.BOM_UTF16_BE, "UTF-16"),
)
_NOT_YAML = re.compile("[^\t\n\r\x20-\x7e\x85\xa0-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]")
_LINE_BREAK = re.compile("\r\n|\r|\n")


def read_source(root: Path) -> tuple[str, str | Finding] | None:
    """Return the config file's name with its text or why it can't be read, or None when the repo has no such file."""
    name = CONFIG_NAMES[0]
    try:
        present = [one for one in CONFIG_NAMES if _is_there(root / one)]
        if not present:
            return (
                None
                if root.is_dir()
                else (name, _at(0, "the root directory is not there: see what `--root` names"))
            )
        name = present[-1]
        problem = (
            f"stands beside {CONFIG_NAMES[0]}: keep one of the two"
            if present[1:]
            else _why_no_file(root, root / name)
        )
        if problem is None:
            return name, decode(read_first_bytes(root / name, MAX_FILE_BYTES + 1))
    except FileNotFoundError:
        problem = "is a link that leads nowhere: mend it, or remove it"
    except OSError as error:
        problem = f"can't be read ({error.strerror}): see who may read it"
    return name, _at(0, problem)


def _why_no_file(root: Path, path: Path) -> str | None:
    mode = path.stat().st_mode
    if stat.S_ISDIR(mode):
        return "is a directory, expected a file"
    if not stat.S_ISREG(mode):
        return "is not a regular file: put one there"
    inside = is_inside(path, root)
    return None if inside else "is a link that leads out of the repo: put what it leads to there"


def _is_there(path: Path) -> bool:
    try:
        path.lstat()
    except (FileNotFoundError, NotADirectoryError):
        return False
    return True


def decode(data: bytes) -> str | Finding:
    """Return the text of a YAML file, without a byte order mark, or why it is not UTF-8 text."""
    if len(data) > MAX_FILE_BYTES:
        return _at(
            0, f"is larger than {MAX_FILE_BYTES // 1024 // 1024} MiB: take out what is not needed"
        )
    for mark, encoding in _OTHER_ENCODINGS:
        if data.startswith(mark):
            return _at(1, f"is saved as {encoding}: save it as UTF-8")
    if b"\0" in data:
        return _at(
            _line_of(data, data.index(b"\0")),
            "holds a NUL byte: is it saved as UTF-16? Save it as UTF-8",
        )
    try:
        text = data.decode("utf-8-sig")
    except UnicodeDecodeError as error:
        # The codec counts behind the byte order mark.
        start = error.start + len(data) - len(error.object)
        return _at(_line_of(data, start), "holds bytes that are not UTF-8: save it as UTF-8")
    if control := _NOT_YAML.search(text):
        line = _line_of(text[: control.start()].encode(), None)
        return _at(
            line,
            f"holds a character that YAML doesn't allow (U+{ord(control.group()):04X}): take it out",
        )
    return text


def _line_of(data: bytes, end: int | None) -> int:
    return 1 + len(_LINE_BREAK.findall(data[:end].decode("utf-8", "replace")))


def _at(line: int, problem: str) -> Finding:
    """Return a problem of a line; line 0 is the file as a whole."""
    return Finding(Position(line, 1), (), problem)
