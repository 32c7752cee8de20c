"""Pulumi's projects as their files tell them: the project file, its stack files, and what it names elsewhere.

Files are found as Pulumi finds them (``workspace/paths.go`` of its SDK). No backend is asked.
"""

import json
import os
import posixpath
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml

from sluiceway.adapters.base import FileProblem, Sighting
from sluiceway.adapters.pulumi.project.external_paths import mentioned_paths
from sluiceway.git_checkout import find_checkout_top
from sluiceway.model.globs import GuessedGlob
from sluiceway.model.stacks import Stack
from sluiceway.repo_files import FileTooLarge, is_inside, read_file
from sluiceway.yaml_errors import explain_yaml_error

PROJECT_FILES = ("Pulumi.json", "Pulumi.yaml", "Pulumi.yml")
"""Of several, Pulumi takes the first."""
LARGEST = 4 * 1024 * 1024
"""The largest project file that is read, in bytes. It may hold a whole program in YAML."""
DEEPEST = 100

_STACK_FILE = re.compile(r"Pulumi\.(?P<name>.+)(?P<ending>\.json|\.yaml|\.yml)", re.DOTALL)
_STACK_NAME = re.compile(r"[A-Za-z0-9_.-]{1,100}")
_MOST_NAMED = 8


@dataclass(frozen=True, slots=True)
class UnreadableOutput:
    """Why a file is of no use, and where; line 0 is the file as a whole. Quotes nothing of it."""

    problem: str
    line: int = 0


@dataclass(frozen=True, slots=True)
class Project:
    """A project file. ``settings`` is what it holds, in YAML every scalar as text; nothing where it is ``broken``."""

    file: Path
    settings: Mapping[str, Any] = field(default_factory=dict, repr=False)
    broken: UnreadableOutput | None = None

    def text(self, *keys: str) -> str:
        """Return the text below ``keys``; empty where there is none."""
        value: Any = self.settings
        for key in keys:
            value = value.get(key) if isinstance(value, dict) else None
        return (
            value
            if isinstance(value, str) and value not in {"~", "null"} and "\0" not in value
            else ""
        )

    @property
    def runtime(self) -> str:
        """The program's language, such as ``nodejs``."""
        return self.text("runtime") or self.text("runtime", "name")

    @property
    def refreshes_always(self) -> bool:
        """Whether every preview and deploy reads the objects first."""
        return self.text("options", "refresh") == "always"

    @property
    def stack_directory(self) -> Path:
        """Where the stack files are. ``config`` as text is the older spelling; to Pulumi neither is ever absolute."""
        named = self.text("stackConfigDir") or self.text("config")
        return Path(os.path.normpath(self.file.parent / named.lstrip("/")))

    @property
    def program_directory(self) -> Path:
        """Where the program runs: the directory that ``main`` names, or that holds the file it names."""
        main = self.file.parent / self.text("main")
        return main if os.path.isdir(main) else main.parent  # noqa: PTH112 - Path's own raises for a long name

    @property
    def plugin_paths(self) -> list[Path]:
        """The plugins and packages that the project file takes from a relative path."""
        paths = (
            self.file.parent / name for name in _plugin_paths(self) if name and "\0" not in name
        )
        return [path for path in paths if os.path.lexists(path)]

    def stack_file(self, name: str) -> Path:
        """Return the file that Pulumi reads for the stack ``name``."""
        return self.stack_directory / f"Pulumi.{name}{self.file.suffix}"


def read_project(directory: Path) -> Project | None:
    """Return the project in ``directory``, or None where it has no project file."""
    file = next((directory / name for name in PROJECT_FILES if _is_file(directory / name)), None)
    if file is None:
        return None
    settings = read_mapping(file)
    if isinstance(settings, UnreadableOutput):
        return Project(file, broken=settings)
    project = Project(file, settings)
    return (
        project
        if project.text("name")
        else Project(file, settings, UnreadableOutput("has no `name`: give it one"))
    )


def _is_file(path: Path) -> bool:
    return os.path.isfile(path)  # noqa: PTH113 - Path's own raises for a name that is too long


def content_of(file: Path) -> bytes:
    """Return the bytes of a regular file; nothing if it is none, or can't be read."""
    try:
        return file.read_bytes() if file.is_file() else b""
    except OSError:
        return b""


def read_mapping(file: Path) -> dict[str, Any] | UnreadableOutput:
    """Return the mapping in a JSON or YAML file, in YAML with every scalar as a string."""
    try:
        data = read_file(file, LARGEST)
    except FileTooLarge:
        return UnreadableOutput(f"is larger than {LARGEST >> 20} MiB, and is not read: split it")
    except OSError as error:
        return UnreadableOutput(f"can't be read ({error.strerror}): see who may read it")
    document = _json(data) if file.suffix == ".json" else _yaml(data)
    return (
        document
        if isinstance(document, (dict, UnreadableOutput))
        else UnreadableOutput("expected a mapping with a `name`")
    )


def _json(data: bytes) -> Any:
    try:
        return json.loads(data, parse_int=str)
    except json.JSONDecodeError as error:
        return UnreadableOutput("is not JSON: mend it", error.lineno)
    except (ValueError, RecursionError):
        return UnreadableOutput("is not JSON in UTF-8, or is nested too deep: mend it")


def _yaml(data: bytes) -> Any:
    """Return the first document, which is all that Pulumi reads."""
    try:
        if line := _too_deep(data):
            return UnreadableOutput(f"is nested more than {DEEPEST} deep: nest it less", line)
        document = next(yaml.load_all(data, yaml.CBaseLoader), None)
    except yaml.YAMLError as error:
        cause = explain_yaml_error(data.decode("utf-8", "replace"), error)
        return UnreadableOutput(f"is not YAML: {cause.message}", cause.line)
    if not isinstance(document, dict):
        return document
    merged = document.get("<<")
    for source in {
        id(it): it for it in (merged if isinstance(merged, list) else [merged])
    }.values():
        for key, value in source.items() if isinstance(source, dict) else ():
            document.setdefault(key, value)
    return document


def _too_deep(data: bytes) -> int:
    """Return the line at which the first document is nested too deep, or 0: libyaml's loader would crash on it."""
    depth = 0
    for event in yaml.parse(data, yaml.CBaseLoader):
        depth += isinstance(event, yaml.CollectionStartEvent) - isinstance(
            event, yaml.CollectionEndEvent
        )
        if depth > DEEPEST:
            return event.start_mark.line + 1 if event.start_mark else 1
        if isinstance(event, yaml.DocumentEndEvent):
            break
    return 0


def sightings(path: str, root: Path) -> list[Sighting]:
    """Return the stacks of the project in the directory ``path``, and the files that only look like one."""
    project = read_project(root / path)
    if project is None:
        return []
    file = _from_root(project.file, root)
    if wrong := _leaves_the_repo(project, root):
        return [Sighting("", file, wrong)]
    found = [
        Sighting(
            match["name"],
            _from_root(project.stack_directory / match[0], root),
            _wrong_with(match, project, root),
        )
        for match in _stack_files(project)
    ]
    if found:
        return found
    if project.broken:
        return [Sighting("", file, project.broken.problem, project.broken.line, harmless=True)]
    missing = _from_root(project.stack_file("NAME"), root)
    advice = f"commit {missing} for each of its stacks"
    return [
        Sighting(
            "",
            file,
            f"is a project without a stack file, so it has no row: {advice}",
            harmless=True,
        )
    ]


def _stack_files(project: Project) -> Iterator[re.Match[str]]:
    try:
        names = sorted(os.listdir(project.stack_directory))  # noqa: PTH208 - only the names are needed
    except (OSError, ValueError):
        return
    for match in filter(None, map(_STACK_FILE.fullmatch, names)):
        file = project.stack_directory / match[0]
        if _is_file(file) and not (
            match["name"].endswith(".deploy") and _holds_deployment_settings(file)
        ):
            yield match


def _holds_deployment_settings(file: Path) -> bool:
    """Tell ``Pulumi.dev.deploy.yaml``, which is for Pulumi Deployments, from the file of a stack ``dev.deploy``."""
    settings = read_mapping(file)
    return isinstance(settings, dict) and "settings" in settings


def _wrong_with(stack_file: re.Match[str], project: Project, root: Path) -> str:
    name = stack_file["name"]
    if not _STACK_NAME.fullmatch(name):
        return "is no stack's file: a stack's name has 1 to 100 letters, digits, `_`, `.` and `-`. Rename or remove it"
    right = project.stack_file(name)
    if stack_file["ending"] != project.file.suffix:
        remedy = "remove it" if _is_file(right) else "rename it"
        return f"is not read by Pulumi, which takes the ending of {project.file.name} and reads {right.name}: {remedy}"
    return (
        ""
        if _is_in_checkout(right, root)
        else "is a link that leads out of the repo: put what it leads to there"
    )


def _leaves_the_repo(project: Project, root: Path) -> str:
    if not _is_in_checkout(project.file, root):
        return "is a link that leads out of the repo: put what it leads to there"
    if not _is_in_checkout(project.stack_directory, root):
        return "has a `stackConfigDir` outside the repo: keep the stack files inside it"
    return ""


def _is_in_checkout(path: Path, root: Path) -> bool:
    """Tell whether ``path`` lies in the checkout, of which the root may be a part."""
    return is_inside(path, find_checkout_top(root) or root)


def _from_root(path: Path, root: Path) -> str:
    return Path(os.path.relpath(path, root)).as_posix()


def check(stack: Stack, root: Path) -> list[FileProblem]:
    """Return what is wrong with the stack's project file, or that the project has no such stack."""
    project = read_project(root / stack.path)
    if project is None:
        return [
            FileProblem(
                "path", f"{stack.path} holds no Pulumi.yaml: name the directory of a project"
            )
        ]
    if project.broken:
        return [
            FileProblem(
                "path", project.broken.problem, _from_root(project.file, root), project.broken.line
            )
        ]
    if (
        stack.name
        and _STACK_NAME.fullmatch(stack.name)
        and _is_file(project.stack_file(stack.name))
    ):
        return []
    names = [it.name for it in sightings(stack.path, root) if not it.problem]
    there = ", ".join(names[:_MOST_NAMED]) + (", …" if names[_MOST_NAMED:] else "")
    has = f"The project has: {there}" if names else "The project has no stack file"
    if not stack.name:
        return [FileProblem("name", f"is required: the name of Pulumi's stack. {has}")]
    missing = _from_root(project.stack_file(stack.name), root)
    return [
        FileProblem("name", f"there is no {missing}: mend the name, or commit that file. {has}")
    ]


def reads(stack: Stack, root: Path) -> tuple[str, ...]:
    """Return globs of what the project file or the program names outside the stack's directory."""
    project = read_project(root / stack.path)
    if project is None:
        return ()
    directory = project.file.parent
    names = (project.text("main"), *_plugin_paths(project))
    places = {_from_root(directory / name, root) for name in names if name and "\0" not in name}
    # Of a program that is one file, the files beside it are a part.
    if (main := project.text("main")) and _is_file(directory / main):
        places.add(_from_root((directory / main).parent, root))
    globs = {
        glob for place in places for glob in (("**",) if place == "." else (place, f"{place}/**"))
    }
    globs.add(_from_root(project.stack_file(stack.name or ""), root))
    starts = [directory, *(root / place for place in sorted(places))]
    for path in mentioned_paths(starts, find_checkout_top(root)) - {
        Path(os.path.normpath(project.stack_directory.absolute()))
    }:
        globs |= {GuessedGlob(f"{_from_root(path, root)}{below}") for below in ("", "/**")}
    own = "" if stack.path == "." else f"{stack.path}/"
    return tuple(
        sorted(glob for glob in globs if glob.startswith("../") or not f"{glob}/".startswith(own))
    )


def _plugin_paths(project: Project) -> Iterator[str]:
    plugins, packages = project.settings.get("plugins"), project.settings.get("packages")
    for kind in ("providers", "languages", "analyzers"):
        listed = plugins.get(kind) if isinstance(plugins, dict) else None
        paths = (
            (it.get("path") for it in listed if isinstance(it, dict))
            if isinstance(listed, list)
            else ()
        )
        yield from (path for path in paths if isinstance(path, str) and not posixpath.isabs(path))
    # An alias repeats a package at no cost in the file, and must cost nothing here.
    for package in (
        {id(it): it for it in packages.values()}.values() if isinstance(packages, dict) else ()
    ):
        source = package.get("source") if isinstance(package, dict) else package
        if isinstance(source, str) and source.startswith("."):
            yield from (source, source.partition("@")[0])
