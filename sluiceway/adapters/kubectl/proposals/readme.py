"""The paths that a repo's README and install pages tell people to apply."""

import posixpath
import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from itertools import islice
from pathlib import Path

from sluiceway.adapters.kubectl.manifests.paths import file_problem

_PAGE = re.compile(
    r"(?:readme|(?:docs?/(?:[^/]+/)?)?(?:install|deploy|quick.?start|getting.started)[a-z]*)(?:\.(?:md|rst|adoc|txt))?"
)
_MOST_PAGES, _MOST_CHARACTERS = 20, 256 << 10
_COMMAND = re.compile(r"\b(?:kubectl|kustomize) [^\n|;&`]{1,1000}")
_VERBS = frozenset({"apply", "create", "kustomize"})
_ARGUMENT = re.compile(
    r""" (?:-R?[fk]|--filename|--kustomize|kustomize|build)[ =]++["']?([^\s"'?]+)"""
)
_URL = re.compile(r"(?:https?://)?[\w-]+\.[\w.-]+/[^/]+/[^/]+/+(.+)")


@dataclass(frozen=True, slots=True)
class Instructions:
    """The ``paths`` by their first mention. Those named by a URL are ``published``: others install them."""

    paths: tuple[str, ...]
    published: frozenset[str]


def instructions(root: Path, directories: Mapping[str, list[str]]) -> Instructions:
    """Return what the pages among the files of ``directories`` name."""
    files = [
        posixpath.normpath(f"{path}/{name}")
        for path, names in directories.items()
        for name in names
    ]
    known = {*directories, *files} - {"."}  # `-f .` mostly follows a `cd`
    paths, published = [], set()
    for page in islice((file for file in files if _PAGE.fullmatch(file.lower())), _MOST_PAGES):
        for argument in _arguments(root, page):
            if (path := posixpath.normpath(argument)) in known:
                paths.append(path)
            elif path := next((end for end in _ends(argument) if end in known), ""):
                paths.append(path)
                published.add(path)
    return Instructions(tuple(dict.fromkeys(paths)), frozenset(published))


def _arguments(root: Path, page: str) -> Iterator[str]:
    if file_problem(root / page, root):
        return
    with suppress(OSError), (root / page).open(encoding="utf-8", errors="replace") as file:
        for command in _COMMAND.findall(file.read(_MOST_CHARACTERS).replace("\\\n", " ")):
            if _VERBS.intersection(command.split()):
                yield from _ARGUMENT.findall(command)


def _ends(argument: str) -> list[str]:
    """Return what may be the path in a URL, the longest first: a branch may stand behind host, owner and repo."""
    url = _URL.fullmatch(argument)
    names = url[1].rstrip("/").split("/") if url else []
    return ["/".join(names[at:]) for at in range(len(names))]
