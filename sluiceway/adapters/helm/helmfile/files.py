"""Finds the helmfiles of a repo, and reads those that are plain YAML."""

import glob
import posixpath
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml

from sluiceway.adapters.helm.chart.yaml_files import UnreadableFile, parse_mapping, read_text
from sluiceway.adapters.helm.helmfile.scalars import load_document
from sluiceway.adapters.json_trees import as_list
from sluiceway.adapters.source_tree import walk_source_directories

_HELMFILE_NAME = re.compile(r"(?:.*[-_.])?helmfile(?:[-_.].*)?\.ya?ml(?:\.gotmpl)?")
_YAML_NAME = re.compile(r".+\.ya?ml(?:\.gotmpl)?")
_TEMPLATE_ACTION = re.compile(r"^(?![ \t]*+#).*?\{\{", re.MULTILINE)
_DOCUMENT_START = re.compile(r"^---[ \t]*(?:#.*)?\r?$", re.MULTILINE)


class NotTaken(Exception):
    """Something in a helmfile has no equivalent. The message completes "it ..."."""


@dataclass(frozen=True, slots=True)
class Helmfile:
    """A helmfile, with its documents and bases merged."""

    root: Path
    path: str
    text: str = field(repr=False)
    content: Mapping[str, Any] = field(default_factory=dict, repr=False)
    problem: str = ""
    """Why it has no content. It completes "it ..."."""

    @property
    def directory(self) -> str:
        return posixpath.dirname(self.path) or "."

    def resolve(self, name: str) -> str:
        """Return the repo path of a file that the helmfile names."""
        return posixpath.normpath(posixpath.join(self.directory, name))

    def match_files(self, pattern: str) -> list[str]:
        """Return the files that a path or glob names, relative to the helmfile."""
        matches = glob.glob(pattern, root_dir=self.root / self.directory)  # noqa: PTH207 - `..`
        return sorted(posixpath.normpath(match) for match in matches)


def find_helmfiles(root: Path) -> list[Helmfile]:
    """Return the files that are named like helmfiles, and those that they list in ``helmfiles``."""
    pending = [
        posixpath.normpath(f"{directory}/{name}")
        for directory, names in walk_source_directories(root)
        for name in names
        if _HELMFILE_NAME.fullmatch(name)
        or (posixpath.basename(directory) == "helmfile.d" and _YAML_NAME.fullmatch(name))
    ]
    helmfiles: dict[str, Helmfile] = {}
    while pending:
        path = pending.pop()
        if path not in helmfiles:
            helmfiles[path] = _read_helmfile(root, path)
            pending += _list_nested_files(helmfiles[path])
    return [helmfiles[path] for path in sorted(helmfiles)]


def _read_helmfile(root: Path, path: str) -> Helmfile:
    text = read_text(root / path, root)
    helmfile = Helmfile(root, path, text if isinstance(text, str) else "")
    content: dict[str, Any] = {}
    try:
        for document in _read_documents(root, path):
            for base in as_list(document.pop("bases", None)):
                for base_document in _read_documents(root, helmfile.resolve(str(base))):
                    if "bases" in base_document:
                        raise NotTaken("has a base with bases of its own")  # noqa: TRY301
                    _add_layer(content, base_document)
            _add_layer(content, document)
    except NotTaken as error:
        return Helmfile(root, path, helmfile.text, problem=str(error))
    return Helmfile(root, path, helmfile.text, content)


def _read_documents(root: Path, path: str) -> Iterator[dict[str, Any]]:
    text = read_text(root / path, root)
    if isinstance(text, UnreadableFile):
        raise NotTaken(f"can't be read ({path}: {text.problem})")
    if _TEMPLATE_ACTION.search(text):
        raise NotTaken("uses templates")

    for part in _DOCUMENT_START.split(text):
        # This also limits the depth and the aliases.
        checked = parse_mapping(part)
        if isinstance(checked, UnreadableFile):
            raise NotTaken(f"can't be read ({path}: {checked.problem})")
        try:
            yield load_document(part)
        except (yaml.YAMLError, ValueError, RecursionError):
            raise NotTaken(f"can't be read ({path} has a tag or is nested too deeply)") from None


def _add_layer(content: dict[str, Any], layer: Mapping[str, Any]) -> None:
    for key, value in layer.items():
        earlier = content.get(key)
        if isinstance(earlier, dict) and isinstance(value, dict) and not earlier.keys() & value:
            content[key] = earlier | value
        elif key == "repositories":
            content[key] = as_list(earlier) + as_list(value)
        elif not earlier:
            content[key] = value
        elif value and value != earlier:
            # How layers are merged depends on the version of helmfile.
            raise NotTaken(f"sets `{key}` in several documents or bases")


def _list_nested_files(helmfile: Helmfile) -> Iterator[str]:
    for item in as_list(helmfile.content.get("helmfiles")):
        pattern = item.get("path") if isinstance(item, dict) else item
        if isinstance(pattern, str):
            yield from map(helmfile.resolve, helmfile.match_files(pattern))
