"""Reads a project file, ``Pulumi.yaml``, and the paths that it names.

Files are located as Pulumi does it (``workspace/paths.go`` in its SDK), without asking a backend.
"""

import json
import os
import posixpath
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml

from sluiceway.repo_files import FileTooLarge, read_file, real_path
from sluiceway.yaml_errors import explain_yaml_error

PROJECT_FILES = ("Pulumi.json", "Pulumi.yaml", "Pulumi.yml")
"""Pulumi uses the first of these that exists."""
MAX_FILE_BYTES = 4 * 1024 * 1024
"""A project file can be large, because it may contain a whole program in YAML."""
MAX_DEPTH = 100


class InvalidFile(Exception):
    """A project file or stack file can't be used. The message quotes none of its content."""

    def __init__(self, problem: str, line: int = 0) -> None:
        super().__init__(problem)
        self.problem = problem
        self.line = line


@dataclass(frozen=True, slots=True)
class Project:
    """A Pulumi project, as its project file describes it."""

    file: Path
    settings: Mapping[str, Any] = field(default_factory=dict, repr=False)
    """The content of the file. Every scalar of a YAML file is a string."""
    error: InvalidFile | None = None

    def setting(self, *keys: str) -> str:
        """Return the string at a path of keys, or an empty string if there is none."""
        value: Any = self.settings
        for key in keys:
            value = value.get(key) if isinstance(value, dict) else None
        if not isinstance(value, str) or value in ("~", "null") or "\0" in value:
            return ""
        return value

    @property
    def runtime(self) -> str:
        """The program's language, such as ``nodejs``."""
        return self.setting("runtime") or self.setting("runtime", "name")

    @property
    def refreshes_always(self) -> bool:
        return self.setting("options", "refresh") == "always"

    @property
    def stack_directory(self) -> Path:
        """The directory of the stack files."""
        # ``config`` is the older spelling. Pulumi treats both as relative, even with a slash first.
        relative_path = self.setting("stackConfigDir") or self.setting("config")
        return Path(os.path.normpath(self.file.parent / relative_path.lstrip("/")))

    @property
    def program_directory(self) -> Path:
        """Where the program runs. ``main`` names this directory or a file in it."""
        main = self.file.parent / self.setting("main")
        return main if os.path.isdir(main) else main.parent  # noqa: PTH112 - see is_file

    @property
    def yaml_programs(self) -> list[Path]:
        """The project file, and the other files that Pulumi may read a YAML program from."""
        names = ("Main.json", "Main.yaml", "Pulumi.yaml") if self.runtime == "yaml" else ()
        candidates = (self.file, *(self.program_directory / name for name in names))
        return [real_path(file) for file in candidates if is_file(file)]

    @property
    def plugin_paths(self) -> list[Path]:
        """The existing plugins and packages that the project takes from a relative path."""
        paths = (self.file.parent / source for source in self.local_sources)
        return [path for path in paths if os.path.lexists(path)]

    @property
    def local_sources(self) -> list[str]:
        """The relative paths of plugins and packages, as the file has them."""
        sources = [
            *_local_plugins(self.settings.get("plugins")),
            *_local_packages(self.settings.get("packages")),
        ]
        return [source for source in sources if source and "\0" not in source]

    def stack_file(self, stack_name: str) -> Path:
        return self.stack_directory / f"Pulumi.{stack_name}{self.file.suffix}"


def read_project(directory: Path) -> Project | None:
    """Return the project in ``directory``, or None if it has no project file."""
    candidates = (directory / name for name in PROJECT_FILES)
    file = next(filter(is_file, candidates), None)
    if file is None:
        return None
    try:
        project = Project(file, _parse_file(file))
    except InvalidFile as error:
        return Project(file, error=error)
    if not project.setting("name"):
        return Project(file, project.settings, InvalidFile("has no `name`: give it one"))
    return project


def read_settings(file: Path) -> dict[str, Any]:
    """Return the mapping in a JSON or YAML file, or an empty one if the file is invalid."""
    try:
        return _parse_file(file)
    except InvalidFile:
        return {}


def read_bytes_or_empty(file: Path) -> bytes:
    try:
        return file.read_bytes() if file.is_file() else b""
    except OSError:
        return b""


def is_file(path: Path) -> bool:
    """Like ``Path.is_file``, but doesn't raise if a name is too long."""
    return os.path.isfile(path)  # noqa: PTH113


def read_nodes(file: Path) -> yaml.Node | None:
    """Return the first document of a file with its scalars as written. Raise ``InvalidFile``."""
    data = _read_within_limit(file)
    if file.suffix == ".json" and data.strip():
        # YAML lacks some of JSON's escapes.
        data = json.dumps(_parse_json(data, int), ensure_ascii=False).encode(errors="replace")
    with _explain_yaml_errors(data):
        _check_depth(data)
        return next(yaml.compose_all(data, yaml.CSafeLoader), None)


def _read_within_limit(file: Path) -> bytes:
    try:
        return read_file(file, MAX_FILE_BYTES)
    except FileTooLarge:
        problem = f"is larger than {MAX_FILE_BYTES >> 20} MiB, and is not read: split it"
        raise InvalidFile(problem) from None
    except OSError as error:
        raise InvalidFile(f"can't be read ({error.strerror}): check its permissions") from None


def _parse_file(file: Path) -> dict[str, Any]:
    data = _read_within_limit(file)
    document = _parse_json(data, str) if file.suffix == ".json" else _parse_yaml(data)
    if not isinstance(document, dict):
        raise InvalidFile("expected a mapping with a `name`")
    return document


def _parse_json(data: bytes, parse_int: Callable[[str], Any]) -> Any:
    try:
        return json.loads(data, parse_int=parse_int)
    except json.JSONDecodeError as error:
        raise InvalidFile("is not valid JSON: fix it", error.lineno) from None
    except (ValueError, RecursionError):
        raise InvalidFile("is not JSON in UTF-8, or is nested too deeply: fix it") from None


def _parse_yaml(data: bytes) -> Any:
    """Return the first document, which is all that Pulumi reads."""
    with _explain_yaml_errors(data):
        _check_depth(data)
        document = next(yaml.load_all(data, yaml.CBaseLoader), None)

    if isinstance(document, dict):
        _apply_merge_key(document)
    return document


@contextmanager
def _explain_yaml_errors(data: bytes) -> Iterator[None]:
    try:
        yield
    except yaml.YAMLError as error:
        cause = explain_yaml_error(data.decode("utf-8", "replace"), error)
        raise InvalidFile(f"is not YAML: {cause.message}", cause.line) from None


def _check_depth(data: bytes) -> None:
    """Reject a first document that is nested deeply enough to crash libyaml's loader."""
    depth = 0
    for event in yaml.parse(data, yaml.CBaseLoader):
        if isinstance(event, yaml.CollectionStartEvent):
            depth += 1
        elif isinstance(event, yaml.CollectionEndEvent):
            depth -= 1
        elif isinstance(event, yaml.DocumentEndEvent):
            return
        if depth > MAX_DEPTH:
            line = event.start_mark.line + 1 if event.start_mark else 1
            raise InvalidFile(f"is nested more than {MAX_DEPTH} levels deep: flatten it", line)


def _apply_merge_key(document: dict[str, Any]) -> None:
    merged = document.get("<<")
    for source in _without_aliases(merged if isinstance(merged, list) else [merged]):
        if isinstance(source, dict):
            for key, value in source.items():
                document.setdefault(key, value)


def _local_plugins(plugins: Any) -> Iterator[str]:
    if not isinstance(plugins, dict):
        return
    for kind in ("providers", "languages", "analyzers"):
        entries = plugins.get(kind)
        if not isinstance(entries, list):
            continue
        for entry in entries:
            path = entry.get("path") if isinstance(entry, dict) else None
            if isinstance(path, str) and not posixpath.isabs(path):
                yield path


def _local_packages(packages: Any) -> Iterator[str]:
    if not isinstance(packages, dict):
        return
    for package in _without_aliases(packages.values()):
        source = package.get("source") if isinstance(package, dict) else package
        if isinstance(source, str) and source.startswith("."):
            # An @ may start a version, or be part of the path.
            yield source
            yield source.partition("@")[0]


def _without_aliases(nodes: Iterable[Any]) -> Iterable[Any]:
    """Return each node once. An alias costs nothing in the file, so it must cost nothing here."""
    return {id(node): node for node in nodes}.values()
