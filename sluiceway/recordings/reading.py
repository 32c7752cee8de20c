"""Reads a recording: one YAML file (format 2), or a directory with a file for each text (format 1)."""

import os
import shlex
from collections.abc import Iterator
from pathlib import Path
from typing import Any, TypeVar

import yaml

from sluiceway.processes.streams import MIB
from sluiceway.recordings.digest import digest_steps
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

FORMAT = 2
MOST_MIB = 256
"""How large a recording may be, with each alias counted as what it stands for."""
MOST_STEPS = 1000
DEEPEST = 64
"""How deep its YAML, and the path of a file in it, may be nested."""

_NODE_BYTES = 256
"""What one value costs besides its text."""
_LOADER = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
_T = TypeVar("_T")


def find_recording(path: Path) -> Path | None:
    """Return the file or directory of the recording that ``path`` names, with or without ``.yaml``; None if none."""
    bare = str(path).removesuffix(SUFFIX)
    places = (
        (path, path),
        (path, path / MANIFEST),
        (bare + SUFFIX, bare + SUFFIX),
        (bare, Path(bare, MANIFEST)),
    )
    # never raises
    return next((Path(place) for place, file in places if os.path.isfile(file)), None)  # noqa: PTH113


def load_recording(path: Path) -> Recording:
    """Read the recording at ``path``; raise :class:`RecordingError` when it is missing, damaged or edited."""
    found = find_recording(path)
    if found is None:
        raise RecordingError(f"there is no recording at {path}")
    file = found / MANIFEST if found.is_dir() else found
    try:
        return parse_recording(read_first_bytes(file, MOST_MIB * MIB + 1), file)
    except OSError as error:
        raise RecordingError(
            f"the recording {found} is not whole: {error.filename}: {error.strerror}"
        ) from None


def parse_recording(data: bytes, file: Path) -> Recording:
    """Return the recording that ``file`` is when it holds ``data``. Raises as :func:`load_recording` does."""
    try:
        _refuse_too_much(data, file)
        return _recording(yaml.load(data, _LOADER), file)  # noqa: S506 # a safe one
    except yaml.YAMLError as error:
        line = explain_yaml_error(data.decode("utf-8", "replace"), error).line
        raise RecordingError(f"{file} is damaged: line {line} can't be read as YAML") from None
    except (ArithmeticError, AttributeError, LookupError, TypeError, ValueError):
        raise RecordingError(
            f"{file} is no recording, or a part of it is missing or was edited"
        ) from None


def _refuse_too_much(data: bytes, file: Path) -> None:
    """Measure before anything is built: a few lines of aliases can stand for gigabytes."""
    size = 0
    anchored: dict[str | None, int] = {}
    opened: list[tuple[str | None, int]] = []
    for event in yaml.parse(data, _LOADER):
        size += _NODE_BYTES
        if isinstance(event, yaml.ScalarEvent):
            anchored[event.anchor] = len(event.value)
            size += len(event.value)
        elif isinstance(event, yaml.AliasEvent):
            size += anchored.get(event.anchor, 0)
        elif isinstance(event, yaml.CollectionStartEvent):
            opened.append((event.anchor, size))
        elif isinstance(event, yaml.CollectionEndEvent):
            anchor, start = opened.pop()
            anchored[anchor] = size - start
        if max(size, len(data)) > MOST_MIB * MIB or len(opened) > DEEPEST:
            raise RecordingError(
                f"{file} is too large for a recording: at most {MOST_MIB} MiB, {DEEPEST} levels deep"
            )


def _recording(document: Any, file: Path) -> Recording:
    form, items = _of(int, document["format"]), _of(list, document["steps"])
    if form not in (1, FORMAT):
        raise RecordingError(
            f"{file} is of format {form}, and this Sluiceway reads formats 1 and {FORMAT}"
        )
    if not 0 < len(items) <= MOST_STEPS:
        raise RecordingError(
            f"{file} has {len(items)} steps, and a recording has 1 to {MOST_STEPS}"
        )
    if form == 1:
        path, steps = file.parent, tuple(_step_in_directory(item, file.parent) for item in items)
    else:
        path, steps = file, tuple(_steps(items))
        if document["digest"] != digest_steps(steps):
            raise RecordingError(
                f"{file} was edited or cut short: its steps no longer match its digest"
            )
    scenario, description, repository, cluster = (
        _text(document[key]) for key in ("scenario", "description", "repository", "cluster")
    )
    versions, scenario_digest = (
        _texts(document["versions"]),
        _text(document.get("scenario_digest", "")),
    )
    return Recording(
        path, scenario, description, repository, cluster, versions, steps, scenario_digest
    )


def _steps(items: list[Any]) -> Iterator[RecordedStep]:
    files: dict[str, bytes] = {}
    for item in items:
        (does,) = item.keys() - {"files", "commands"}
        files = dict(files)
        for name, content in item.get("files", {}).items():
            if content is None:
                del files[_inside(name)]
            else:
                files[_inside(name)] = _bytes(content)
        yield RecordedStep(
            _text(item[does]), _text(does), tuple(map(_command, item["commands"])), files
        )


def _command(item: Any) -> RecordedCommand:
    run = _text(item["run"])
    argv = shlex.split(run) if "'" in run else run.split()
    asked = Invocation(tuple(argv), _text(item.get("in", ROOT)), _texts(item.get("env", {})))
    return RecordedCommand(
        asked, _exit_code(item), _bytes(item.get("stdout", "")), _bytes(item.get("stderr", ""))
    )


def _step_in_directory(item: Any, directory: Path) -> RecordedStep:
    root = directory / "files" / _inside(item["name"])
    root.stat()
    commands = tuple(_command_in_directory(command, directory) for command in item["commands"])
    return RecordedStep(_text(item["name"]), _text(item["does"]), commands, read_files(root))


def _command_in_directory(item: Any, directory: Path) -> RecordedCommand:
    asked = Invocation(
        tuple(map(_text, item["argv"])), _text(item["cwd"]), _texts(item.get("env", {}))
    )
    names = item.get("stdout"), item.get("stderr")
    stdout, stderr = ((directory / _inside(name)).read_bytes() if name else b"" for name in names)
    return RecordedCommand(asked, _exit_code(item), stdout, stderr)


def read_files(root: Path) -> dict[str, bytes]:
    """Return every file under ``root`` by its relative path, forward slashes; a link is read as what it leads to."""
    return {
        path.relative_to(root).as_posix(): path.read_bytes()
        for path in sorted(root.rglob("*"))
        if path.is_file()
    }


def _exit_code(item: Any) -> int | None:
    code = item.get("exit", 0)
    return None if code is None else _of(int, code)


def _inside(node: Any) -> str:
    """Return a path that stays inside the directory that it is relative to."""
    path = _text(node)
    parts = path.split("/")
    if {"", ".", ".."} & set(parts) or "\0" in path or len(parts) > DEEPEST:
        raise ValueError
    return path


def _texts(node: Any) -> dict[str, str]:
    return {_text(name): _text(value) for name, value in node.items()}


def _text(node: Any) -> str:
    return as_text(_bytes(node))


def _bytes(node: Any) -> bytes:
    return node if isinstance(node, bytes) else as_bytes(_of(str, node))


def _of(kind: type[_T], node: Any) -> _T:
    if type(node) is not kind:
        raise TypeError
    return node
