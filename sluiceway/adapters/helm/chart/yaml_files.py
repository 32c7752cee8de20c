"""Reads YAML files as helm does."""

import re
import stat
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from sluiceway import yaml_errors
from sluiceway.adapters.kubernetes import goyaml
from sluiceway.repo_files import FileTooLarge, is_inside, read_file

LARGEST_MIB = 16
"""A larger file is not read."""

_NOTHING = re.compile(r"\s*#|---\s*\Z|%")
"""A line that holds no value."""


@dataclass(frozen=True, slots=True)
class Unread:
    """Why a file can't be used. ``line`` is 1-based, 0 where none can be named. Never holds what the file does."""

    problem: str
    line: int = 0


def text_of(path: Path, root: Path) -> str | Unread:
    """Return the text of a file inside ``root``, or why it can't be had."""
    if not is_inside(path, root):
        return Unread("leads out of the repo: name one in it")
    try:
        found = path.stat()
        if stat.S_ISDIR(found.st_mode):
            return Unread("is a directory, expected a file")
        if not stat.S_ISREG(found.st_mode):
            return Unread("is no regular file: put one there")
        data = read_file(path, LARGEST_MIB * 1024 * 1024)
    except FileTooLarge:
        return Unread(f"is larger than {LARGEST_MIB} MiB: take out what is not needed")
    except FileNotFoundError:
        return Unread(
            "is a link to nothing: mend it, or remove it"
            if path.is_symlink()
            else "there is no such file: mend the path, or write it"
        )
    except OSError as error:
        return Unread(f"can't be read ({error.strerror}): see who may read it")
    return _decoded(data)


def mapping_of(path: Path, root: Path) -> dict[str, Any] | Unread:
    """Return what the first document of a YAML file says; an empty one says nothing.

    Helm refuses anything but a mapping too.
    """
    text = text_of(path, root)
    return text if isinstance(text, Unread) else mapping_in(text)


def mapping_in(text: str) -> dict[str, Any] | Unread:
    """Return what the first document of a text says, likewise."""
    try:
        tree = goyaml.load(text)
    except goyaml.UnreadableYAML as error:
        expected = "" if error.expected == "YAML" else f": expected {error.expected}"
        cause = error.cause or yaml_errors.find_non_yaml(text, max(error.line, 1))
        return no_yaml(cause) or Unread(f"can't be read as YAML{expected}", error.line)
    if tree is None or isinstance(tree, dict):
        return tree or {}
    return no_yaml(yaml_errors.find_fake_space(text)) or Unread(
        "holds no mapping: write keys with their values", _first_line(text)
    )


def no_yaml(cause: yaml_errors.Cause | None) -> Unread | None:
    """Return why a file with such a cause can't be used; None without one."""
    return Unread(f"can't be read as YAML: {cause.message}", cause.line) if cause else None


def _decoded(data: bytes) -> str | Unread:
    try:
        return data.decode("utf-8-sig")
    except UnicodeDecodeError as error:
        return Unread(
            "is not UTF-8 text: save it as UTF-8", error.object.count(b"\n", 0, error.start) + 1
        )


def _first_line(text: str) -> int:
    said = (
        number
        for number, line in enumerate(text.split("\n"), 1)
        if line.strip() and not _NOTHING.match(line)
    )
    return next(said, 1)
