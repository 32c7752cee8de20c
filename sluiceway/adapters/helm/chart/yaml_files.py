"""Reads the YAML files of a chart as helm does, but never from outside the repo.

A file that can't be used is a normal result here, because most callers skip it and leave the error
to helm. Only ``sluiceway check`` reports it.
"""

import re
import stat
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from sluiceway import yaml_errors
from sluiceway.adapters.kubernetes import goyaml
from sluiceway.repo_files import FileTooLarge, is_inside, read_file

MAX_FILE_MIB = 16
MAX_FILE_BYTES = MAX_FILE_MIB * 1024 * 1024

_LINE_WITHOUT_VALUE = re.compile(r"\s*#|---\s*\Z|%")


@dataclass(frozen=True, slots=True)
class UnreadableFile:
    """Why a file can't be used. It never quotes the file. ``line`` is 0 if there is none."""

    problem: str
    line: int = 0

    @classmethod
    def from_cause(cls, cause: yaml_errors.Cause) -> "UnreadableFile":
        return cls(f"can't be read as YAML: {cause.message}", cause.line)


def read_text(path: Path, root: Path) -> str | UnreadableFile:
    if not is_inside(path, root):
        return UnreadableFile("is outside the repo: use a path inside it")
    try:
        mode = path.stat().st_mode
        if stat.S_ISDIR(mode):
            return UnreadableFile("is a directory, expected a file")
        if not stat.S_ISREG(mode):
            return UnreadableFile("is not a regular file: replace it with one")
        return read_file(path, MAX_FILE_BYTES).decode("utf-8-sig")
    except FileTooLarge:
        return UnreadableFile(f"is larger than {MAX_FILE_MIB} MiB: remove what is not needed")
    except FileNotFoundError:
        if path.is_symlink():
            return UnreadableFile("is a broken link: fix or remove it")
        return UnreadableFile("there is no such file: fix the path, or create the file")
    except OSError as error:
        return UnreadableFile(f"can't be read ({error.strerror}): check its path and permissions")
    except UnicodeDecodeError as error:
        line = error.object.count(b"\n", 0, error.start) + 1
        return UnreadableFile("is not UTF-8 text: save it as UTF-8", line)


def read_mapping(path: Path, root: Path) -> dict[str, Any] | UnreadableFile:
    text = read_text(path, root)
    return text if isinstance(text, UnreadableFile) else parse_mapping(text)


def parse_mapping(text: str) -> dict[str, Any] | UnreadableFile:
    """Parse the first document. Like helm, accept only a mapping or an empty document."""
    try:
        tree = goyaml.load(text)
    except goyaml.UnreadableYAML as error:
        if cause := error.cause or yaml_errors.find_non_yaml(text, max(error.line, 1)):
            return UnreadableFile.from_cause(cause)
        expected = "" if error.expected == "YAML" else f": expected {error.expected}"
        return UnreadableFile(f"can't be read as YAML{expected}", error.line)

    if tree is None or isinstance(tree, dict):
        return tree or {}
    if cause := yaml_errors.find_fake_space(text):
        return UnreadableFile.from_cause(cause)
    return UnreadableFile("is not a mapping: write keys with their values", _find_first_value(text))


def _find_first_value(text: str) -> int:
    for number, line in enumerate(text.split("\n"), 1):
        if line.strip() and not _LINE_WITHOUT_VALUE.match(line):
            return number
    return 1
