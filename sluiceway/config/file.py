"""Finds ``sluiceway.yaml`` and decodes it, or explains why it can't be read."""

import codecs
import re
import stat
from pathlib import Path

from sluiceway.config.document import Finding, Position
from sluiceway.repo_files import CONFIG_NAMES, is_inside, read_first_bytes

MAX_FILE_BYTES = 4 * 1024 * 1024
"""Enough for about 10,000 stacks."""

# UTF-32 comes first, because its little-endian mark starts with the mark of UTF-16.
_FOREIGN_BYTE_ORDER_MARKS = (
    (codecs.BOM_UTF32_LE, "UTF-32"),
    (codecs.BOM_UTF32_BE, "UTF-32"),
    (codecs.BOM_UTF16_LE, "UTF-16"),
    (codecs.BOM_UTF16_BE, "UTF-16"),
)
_FORBIDDEN_IN_YAML = re.compile(
    "[^\t\n\r\x20-\x7e\x85\xa0-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]"
)
_LINE_BREAK = re.compile("\r\n|\r|\n")


def read_source(root: Path) -> tuple[str, str | Finding] | None:
    """Return the config file's name, with its text or with the reason why it can't be read.

    Return None if the repo has no config file.
    """
    name = CONFIG_NAMES[0]
    try:
        existing = [candidate for candidate in CONFIG_NAMES if _exists(root / candidate)]
        if not existing:
            if root.is_dir():
                return None
            return name, _finding("the root directory does not exist: check `--root`")

        name = existing[-1]
        if len(existing) > 1:
            return name, _finding(f"exists as well as {CONFIG_NAMES[0]}: keep one of the two")
        if problem := _find_file_problem(root, root / name):
            return name, _finding(problem)
        return name, decode(read_first_bytes(root / name, MAX_FILE_BYTES + 1))
    except FileNotFoundError:
        return name, _finding("is a broken link: fix it, or remove it")
    except OSError as error:
        return name, _finding(f"can't be read ({error.strerror}): check its permissions")


def decode(data: bytes) -> str | Finding:
    """Return the text of a YAML file without its byte order mark, or why it is not valid text."""
    if len(data) > MAX_FILE_BYTES:
        mebibytes = MAX_FILE_BYTES // 1024 // 1024
        return _finding(f"is larger than {mebibytes} MiB: remove what is not needed")

    for mark, encoding in _FOREIGN_BYTE_ORDER_MARKS:
        if data.startswith(mark):
            return _finding(f"is saved as {encoding}: save it as UTF-8", line=1)
    if b"\0" in data:
        line = _count_lines(data[: data.index(b"\0")])
        return _finding("contains a NUL byte, so it may be UTF-16: save it as UTF-8", line)

    try:
        text = data.decode("utf-8-sig")
    except UnicodeDecodeError as error:
        # The offset in the error doesn't count the byte order mark.
        mark_length = len(data) - len(error.object)
        line = _count_lines(data[: mark_length + error.start])
        return _finding("contains bytes that are not UTF-8: save it as UTF-8", line)

    if forbidden := _FORBIDDEN_IN_YAML.search(text):
        line = _count_lines(text[: forbidden.start()].encode())
        code_point = f"U+{ord(forbidden.group()):04X}"
        return _finding(
            f"contains a character that YAML doesn't allow ({code_point}): remove it", line
        )
    return text


def _exists(path: Path) -> bool:
    """Like ``os.path.lexists``, but raise ``OSError`` if access is denied."""
    try:
        path.lstat()
    except (FileNotFoundError, NotADirectoryError):
        return False
    return True


def _find_file_problem(root: Path, path: Path) -> str | None:
    mode = path.stat().st_mode
    if stat.S_ISDIR(mode):
        return "is a directory, expected a file"
    if not stat.S_ISREG(mode):
        return "is not a regular file: replace it with one"
    if not is_inside(path, root):
        return "is a link that leads out of the repo: replace it with its target"
    return None


def _count_lines(data: bytes) -> int:
    return 1 + len(_LINE_BREAK.findall(data.decode("utf-8", "replace")))


def _finding(problem: str, line: int = 0) -> Finding:
    """Return a finding for one line, or by default for the whole file."""
    return Finding(Position(line, 1), (), problem)
