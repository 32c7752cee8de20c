"""The local bases that a kustomization reads, followed in the files: none may leave the repo."""

import os
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

from sluiceway.adapters.kubectl.kustomized import Source, source
from sluiceway.adapters.kubectl.manifests.documents import RefusedManifest, unreadable
from sluiceway.adapters.kubectl.manifests.paths import kustomization_in, outside
from sluiceway.adapters.kubernetes import goyaml
from sluiceway.adapters.kubernetes.objects import Tree, items, mapping

_LISTS = ("resources", "bases", "components", "generators", "transformers", "validators")
_PATH = re.compile("[./]")
"""What tells the path of ``files: [name=path]`` from a literal that someone put there."""


@dataclass
class Bases:
    """What was found while following.

    ``remote`` are the places that name a base somewhere else than in files. ``secrets`` are the literals of the secret
    generators, whole and without their keys, also where they stand among its files: kustomize's error about one shows
    it (seen). ``empty_files`` are the resources that hold nothing.
    """

    remote: list[str] = field(default_factory=list)
    secrets: list[str] = field(default_factory=list, repr=False)
    empty_files: list[str] = field(default_factory=list)
    _sources: list[Source] = field(default_factory=list)
    _met: set[Path] = field(default_factory=set)

    def follow(self, directory: Path, root: Path) -> None:
        """Follow the kustomization of ``directory``.

        Raises :class:`RefusedManifest` for a base outside ``root``, and for a file that kustomize reads only a part of.
        """
        resolved = directory.resolve()
        name = kustomization_in(directory)
        if name is None or resolved in self._met:
            return
        self._met.add(resolved)
        file = _relative(directory / name, root)
        if outside(directory / name, root):
            raise RefusedManifest(file, 0, "is a link that leads out of the repo")
        tree = _read(self._source(directory / name, file, whole=True))
        self.secrets.extend(_literals(tree))
        for key, entry in _entries(tree):
            self._entry(directory, root, file, key, entry)

    def refuse_syntax(self) -> None:
        """Raise :class:`RefusedManifest` for the first file met that is not YAML. For when kustomize has failed."""
        for met in self._sources:
            met.refuse_syntax()

    def _source(self, path: Path, file: str, *, whole: bool = False) -> Source:
        found = source(path, file, whole=whole)
        found.refuse_losses()
        self._sources.append(found)
        return found

    def _entry(self, directory: Path, root: Path, file: str, key: str, entry: str) -> None:
        path = directory / entry
        if not _exists(path):
            if looks_remote(entry):
                self.remote.append(f"{file} ({key})")
            return
        if outside(path, root):
            raise RefusedManifest(file, 0, f"reads {key}, which leads out of the repo")
        if path.is_dir():
            self.follow(path, root)
        elif path.is_file() and path not in self._met:
            self._met.add(path)
            shown = _relative(path, root)
            if self._source(path, shown).empty:
                self.empty_files.append(shown)


def _read(kustomization: Source) -> Tree:
    for piece in kustomization.pieces:
        try:
            return _fields(goyaml.load(piece.text))
        except goyaml.UnreadableYAML as error:
            if error.cause is None:  # kustomize may well read it, and then bases that nobody has followed
                raise unreadable(piece, error) from None
    return {}


def _fields(node: object) -> Tree:
    """Return a map by its keys in lower case: kustomize takes them in any, and of two the one that sorts last."""
    return {key.casefold(): value for key, value in sorted(mapping(node).items())}


def _entries(tree: Tree) -> Iterator[tuple[str, str]]:
    for name in _LISTS:
        for index, entry in enumerate(items(tree.get(name))):
            if isinstance(entry, str) and "\n" not in entry and entry:
                yield f"{name}[{index}]", entry


def _literals(tree: Tree) -> Iterator[str]:
    for generator in map(_fields, items(tree.get("secretgenerator"))):
        for key in ("literals", "envs", "files"):
            for entry in map(str, items(generator.get(key))):
                value = entry.partition("=")[2]
                if key == "literals" or (value and not (key == "files" and _PATH.search(value))):
                    yield entry
                    yield value


def _exists(path: Path) -> bool:
    try:
        return path.exists()
    except (OSError, ValueError):
        return False


def looks_remote(entry: str) -> bool:
    """Tell whether an entry of a kustomization that names no file names something to fetch."""
    host, slash, _rest = entry.partition("/")
    return "://" in entry or entry.startswith("git@") or "?ref=" in entry or bool(slash and "." in host.strip("."))


def _relative(path: Path, root: Path) -> str:
    shown = Path(os.path.normpath(path))
    return shown.relative_to(root).as_posix() if shown.is_relative_to(root) else path.name
