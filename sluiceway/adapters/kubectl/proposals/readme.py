"""Finds the paths that a repository's README and installation pages tell readers to apply."""

import posixpath
import re
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

from sluiceway.adapters.kubectl.manifests.paths import find_file_problem

_MAX_PAGES = 20
_MAX_PAGE_CHARACTERS = 256 * 1024

_PAGE_NAME = re.compile(
    r"""
    (?: readme
      | (?:docs?/(?:[^/]+/)?)?      # In the root, in docs, or one level below that.
        (?:install|deploy|quick.?start|getting.started)[a-z]*
    )
    (?:\.(?:md|rst|adoc|txt))?
    """,
    re.VERBOSE,
)
_COMMAND = re.compile(r"\b(?:kubectl|kustomize) [^\n|;&`]{1,1000}")
_DEPLOY_VERBS = frozenset({"apply", "create", "kustomize"})
_PATH_ARGUMENT = re.compile(
    r""" (?:-R?[fk]|--filename|--kustomize|kustomize|build)[ =]++["']?([^\s"'?]+)"""
)

# A host, an owner and a repository, followed by a path.
_REPOSITORY_URL = re.compile(r"(?:https?://)?[\w-]+\.[\w.-]+/[^/]+/[^/]+/+(?P<path>.+)")


@dataclass(frozen=True, slots=True)
class DocumentedPaths:
    """The files and directories that the documentation applies."""

    paths: tuple[str, ...]
    """In the order of their first mention."""
    published: frozenset[str]
    """The paths that are named by a URL, which means that others install them."""


def find_documented_paths(
    root: Path, files_by_directory: Mapping[str, list[str]]
) -> DocumentedPaths:
    files = []
    for directory, names in files_by_directory.items():
        files += [posixpath.normpath(f"{directory}/{name}") for name in names]
    pages = [file for file in files if _PAGE_NAME.fullmatch(file.lower())]
    # `-f .` usually follows a `cd`, and does not mean the root.
    existing_paths = {*files_by_directory, *files} - {"."}

    paths = []
    published = set()
    for page in pages[:_MAX_PAGES]:
        for argument in _find_path_arguments(root / page, root):
            if posixpath.normpath(argument) in existing_paths:
                paths.append(posixpath.normpath(argument))
            elif path := _find_path_in_url(argument, existing_paths):
                paths.append(path)
                published.add(path)
    return DocumentedPaths(tuple(dict.fromkeys(paths)), frozenset(published))


def _find_path_arguments(page: Path, root: Path) -> list[str]:
    if find_file_problem(page, root):
        return []
    try:
        with page.open(encoding="utf-8", errors="replace") as file:
            text = file.read(_MAX_PAGE_CHARACTERS)
    except OSError:
        return []

    arguments = []
    for command in _COMMAND.findall(text.replace("\\\n", " ")):
        if _DEPLOY_VERBS.intersection(command.split()):
            arguments += _PATH_ARGUMENT.findall(command)
    return arguments


def _find_path_in_url(argument: str, existing_paths: set[str]) -> str:
    """Return the longest end of a URL that is a path in the repository. A branch may precede it."""
    url = _REPOSITORY_URL.fullmatch(argument)
    segments = url["path"].rstrip("/").split("/") if url else []
    for start in range(len(segments)):
        path = "/".join(segments[start:])
        if path in existing_paths:
            return path
    return ""
