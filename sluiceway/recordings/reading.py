"""Reads a recording from disk.

Format 2 is one YAML file. Format 1 is a directory with a manifest and a file for each output. A
recording may come from a stranger, so its size, its types and the paths in it are all checked.
"""

import os
import shlex
from collections.abc import Iterator
from functools import lru_cache
from pathlib import Path
from typing import Any, TypeVar

import yaml

from sluiceway.processes.streams import MIB
from sluiceway.recordings.digest import digest_steps
from sluiceway.recordings.document import DocumentTooLarge, load_document
from sluiceway.recordings.format import (
    MANIFEST,
    SUFFIX,
    Invocation,
    RecordedCommand,
    RecordedStep,
    Recording,
    RecordingError,
    as_bytes,
    as_text,
)
from sluiceway.recordings.paths import ROOT
from sluiceway.repo_files import read_first_bytes
from sluiceway.yaml_errors import explain_yaml_error

# Path.is_file raises for a name that is too long. os.path does not.
# ruff: noqa: PTH113

FORMAT = 2
MAX_MIB = 256
"""The size limit of a recording, with all YAML aliases expanded."""
MAX_STEPS = 1000
MAX_DEPTH = 64
"""The nesting limit of the YAML, and of the path of each recorded file."""

_MALFORMED_DOCUMENT_ERRORS = (ArithmeticError, AttributeError, LookupError, TypeError, ValueError)
"""What the parsing functions below raise for a document of the wrong shape."""

_T = TypeVar("_T")


def load_recording(path: Path) -> Recording:
    """Read a recording. Raises :class:`RecordingError` if it is missing, damaged or edited."""
    location = find_recording(path)
    if location is None:
        raise RecordingError(f"there is no recording at {path}")

    file = location / MANIFEST if location.is_dir() else location
    try:
        return parse_recording(read_first_bytes(file, MAX_MIB * MIB + 1), file)
    except OSError as error:
        raise RecordingError(
            f"the recording {location} is incomplete: {error.filename}: {error.strerror}"
        ) from None


def find_recording(path: Path) -> Path | None:
    """Return the recording's file or directory. ``path`` may be given with or without ``.yaml``."""
    if os.path.isfile(path) or os.path.isfile(path / MANIFEST):
        return path

    stem = str(path).removesuffix(SUFFIX)
    if os.path.isfile(stem + SUFFIX):
        return Path(stem + SUFFIX)
    if os.path.isfile(Path(stem, MANIFEST)):
        return Path(stem)
    return None


def parse_recording(data: bytes, file: Path) -> Recording:
    """Parse ``data`` as the content of ``file``. Raises :class:`RecordingError`."""
    try:
        document = load_document(data, max_bytes=MAX_MIB * MIB, max_depth=MAX_DEPTH)
        return _parse_document(document, file)
    except DocumentTooLarge:
        raise RecordingError(
            f"{file} is too large for a recording: at most {MAX_MIB} MiB, {MAX_DEPTH} levels deep"
        ) from None
    except yaml.YAMLError as error:
        line = explain_yaml_error(data.decode("utf-8", "replace"), error).line
        raise RecordingError(f"{file} is damaged: line {line} can't be read as YAML") from None
    except _MALFORMED_DOCUMENT_ERRORS:
        raise RecordingError(
            f"{file} is not a recording, or a part of it is missing or was edited"
        ) from None


def read_files(root: os.PathLike[str]) -> dict[str, bytes]:
    """Read every file below ``root``, by relative path. A symlink is read as its target."""
    files = {}
    for entry in _list_entries(root):
        if entry.is_dir(follow_symlinks=False):
            for name, content in read_files(entry).items():
                files[f"{entry.name}/{name}"] = content
        elif os.path.isfile(entry):
            with open(entry, "rb", buffering=0) as file:  # noqa: PTH123 - Path is slower
                files[entry.name] = file.readall()
    return files


def _list_entries(directory: os.PathLike[str]) -> list[os.DirEntry[str]]:
    try:
        return sorted(os.scandir(directory), key=lambda entry: entry.name)
    except (FileNotFoundError, NotADirectoryError):
        return []


def _parse_document(document: Any, file: Path) -> Recording:
    format_number = _expect(int, document["format"])
    step_nodes = _expect(list, document["steps"])
    if format_number not in (1, FORMAT):
        raise RecordingError(
            f"{file} has format {format_number}, but this version of Sluiceway reads only formats "
            f"1 and {FORMAT}"
        )
    if not 1 <= len(step_nodes) <= MAX_STEPS:
        raise RecordingError(
            f"{file} has {len(step_nodes)} steps, but a recording must have 1 to {MAX_STEPS}"
        )

    if format_number == 1:
        path = file.parent
        steps = tuple(_read_format_1_step(node, path) for node in step_nodes)
    else:
        path = file
        steps = tuple(_parse_steps(step_nodes))
        if document["digest"] != digest_steps(steps):
            raise RecordingError(
                f"{file} was edited or cut short: its steps no longer match its digest"
            )

    return Recording(
        path=path,
        scenario=_parse_string(document["scenario"]),
        description=_parse_string(document["description"]),
        repository=_parse_string(document["repository"]),
        cluster=_parse_string(document["cluster"]),
        versions=_parse_string_map(document["versions"]),
        steps=steps,
        scenario_digest=_parse_string(document.get("scenario_digest", "")),
    )


def _parse_steps(step_nodes: list[Any]) -> Iterator[RecordedStep]:
    files: dict[str, bytes] = {}
    for node in step_nodes:
        # A step lists only the files that changed since the previous step. Null means deleted.
        files = dict(files)
        for name, content in node.get("files", {}).items():
            if content is None:
                del files[_parse_relative_path(name)]
            else:
                files[_parse_relative_path(name)] = _parse_bytes(content)

        # The step's one other entry has the form `action: name`.
        (action,) = node.keys() - {"files", "commands"}
        yield RecordedStep(
            name=_parse_string(node[action]),
            action=_parse_string(action),
            commands=tuple(map(_parse_command, node["commands"])),
            files=files,
        )


def _parse_command(node: Any) -> RecordedCommand:
    invocation = Invocation(
        argv=_split_command_line(_parse_string(node["run"])),
        cwd=_parse_string(node.get("in", ROOT)),
        env=_parse_string_map(node.get("env", {})),
    )
    return RecordedCommand(
        invocation=invocation,
        exit_code=_parse_exit_code(node),
        stdout=_parse_bytes(node.get("stdout", "")),
        stderr=_parse_bytes(node.get("stderr", "")),
        written_files={
            _parse_string(name): _parse_bytes(content)
            for name, content in node.get("wrote", {}).items()
        },
    )


# shlex is slow. Most commands have no quotes, and those that do repeat.
@lru_cache(maxsize=256)
def _split_command_line(command_line: str) -> tuple[str, ...]:
    return tuple(shlex.split(command_line) if "'" in command_line else command_line.split())


def _read_format_1_step(node: Any, directory: Path) -> RecordedStep:
    files_root = directory / "files" / _parse_relative_path(node["name"])
    # This raises if the directory is missing, which read_files would take for an empty one.
    files_root.stat()

    commands = tuple(_read_format_1_command(command, directory) for command in node["commands"])
    return RecordedStep(
        name=_parse_string(node["name"]),
        action=_parse_string(node["does"]),
        commands=commands,
        files=read_files(files_root),
    )


def _read_format_1_command(node: Any, directory: Path) -> RecordedCommand:
    invocation = Invocation(
        argv=tuple(map(_parse_string, node["argv"])),
        cwd=_parse_string(node["cwd"]),
        env=_parse_string_map(node.get("env", {})),
    )
    return RecordedCommand(
        invocation=invocation,
        stdout=_read_format_1_output(node.get("stdout"), directory),
        stderr=_read_format_1_output(node.get("stderr"), directory),
        exit_code=_parse_exit_code(node),
    )


def _read_format_1_output(file_name: Any, directory: Path) -> bytes:
    return (directory / _parse_relative_path(file_name)).read_bytes() if file_name else b""


def _parse_exit_code(command_node: Any) -> int | None:
    exit_code = command_node.get("exit", 0)
    return None if exit_code is None else _expect(int, exit_code)


def _parse_relative_path(node: Any) -> str:
    """Accept only a path that stays inside the directory that it is relative to."""
    path = _parse_string(node)
    parts = path.split("/")
    if any(part in ("", ".", "..") for part in parts) or "\0" in path or len(parts) > MAX_DEPTH:
        raise ValueError
    return path


def _parse_string_map(node: Any) -> dict[str, str]:
    return {_parse_string(key): _parse_string(value) for key, value in node.items()}


def _parse_string(node: Any) -> str:
    return as_text(_parse_bytes(node))


def _parse_bytes(node: Any) -> bytes:
    """Accept a string, or ``!!binary`` for content that is not valid UTF-8."""
    return node if isinstance(node, bytes) else as_bytes(_expect(str, node))


def _expect(expected_type: type[_T], node: Any) -> _T:
    # isinstance would accept a bool as an int.
    if type(node) is not expected_type:
        raise TypeError
    return node
