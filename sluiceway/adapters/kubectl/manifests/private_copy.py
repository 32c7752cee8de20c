"""Copies what a kustomization reads into the private directory, decrypted and filled in.

That must happen before kustomize runs: a generator encodes its input, and derives the name of its
object from it. The copy has the layout and the symlinks of the repo, so relative paths mean the
same in it. A file that is overlooked here is missing there, and kustomize then fails.
"""

import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any, NamedTuple

from sluiceway.adapters.kubectl.manifests.documents import split_chunks
from sluiceway.adapters.kubectl.manifests.encrypted import generator_allows_ciphertext
from sluiceway.adapters.kubectl.manifests.manifest import MAX_SET_BYTES
from sluiceway.adapters.kubectl.manifests.paths import find_kustomization
from sluiceway.adapters.kubectl.manifests.placeholders import format_literal
from sluiceway.adapters.kubectl.manifests.sources import SourceReader
from sluiceway.adapters.kubernetes import gojson, goyaml
from sluiceway.adapters.kubernetes.ciphertext import ALLOW_ANNOTATION
from sluiceway.adapters.kubernetes.objects import Tree, as_list, as_mapping, as_string
from sluiceway.repo_files import is_inside, read_regular_file, real_path

# kustomize ignores the case of a field's name.
_RESOURCE_FIELDS = ("resources", "bases", "components")
_PLUGIN_FIELDS = ("generators", "transformers", "validators")
_GENERATOR_FIELDS = ("configmapgenerator", "secretgenerator")
_YAML_FILE_FIELDS = (
    "configurations",
    "crds",
    "openapi",
    "patches",
    "patchesjson6902",
    "patchesstrategicmerge",
    "replacements",
    # These appear in the configuration of a built-in plugin.
    "path",
    "paths",
    "targetfilepath",
)

_ANNOTATING_FIELDS = ("commonannotations", *_PLUGIN_FIELDS, *_YAML_FILE_FIELDS)
"""Through these, a kustomization can annotate objects that another one generates."""


class _Generator(NamedTuple):
    """A generator of a ConfigMap or a Secret."""

    directory: Path
    config: Tree
    allows_ciphertext: bool = False
    kustomization_file: Path | None = None
    """None for a plugin."""


class KustomizeSources:
    """The local files of a kustomization, as kustomize should see them."""

    def __init__(self, root: Path, reader: SourceReader) -> None:
        self._root = real_path(root)
        self._original_root = root
        self._reader = reader
        # All paths below are those of the repo, with their symlinks resolved.
        self._contents: dict[Path, bytes] = {}
        self._unfilled: dict[Path, bytes] = {}
        self._links: dict[Path, Path] = {}
        self._directories: set[Path] = set()
        self._kustomizations: dict[Path, Tree] = {}
        self._generators: list[_Generator] = []
        self._may_allow_ciphertext_anywhere = False

    @property
    def needs_copy(self) -> bool:
        return self._reader.has_decrypted or bool(self._reader.placeholders)

    def collect(self, stack_path: str) -> None:
        self._add_resource(self._root, stack_path, is_plugin=False)

        # A file that one generator ships as ciphertext must not be decrypted for another.
        changed_files = set()
        for generator in sorted(self._generators, key=lambda item: not item.allows_ciphertext):
            directory, config, allows_ciphertext, file = generator
            decrypts = not (allows_ciphertext or self._may_allow_ciphertext_anywhere)
            self._follow_generator(directory, config, decrypts=decrypts)
            if file and isinstance(config, dict) and self._inline_env_files(directory, config):
                changed_files.add(file)
        for file in changed_files:
            self._contents[file] = _dump(self._kustomizations[file])

    @contextmanager
    def write(self, copy_root: Path) -> Iterator[None]:
        """Write the copy, and remove it again after the block."""

        def in_copy(path: Path) -> Path:
            target = copy_root / path.relative_to(self._root)
            target.parent.mkdir(parents=True, exist_ok=True)
            return target

        copy_root.mkdir(mode=0o700)
        try:
            for directory in self._directories:
                in_copy(directory).mkdir(exist_ok=True)
            for file, content in self._contents.items():
                in_copy(file).touch(mode=0o600)
                in_copy(file).write_bytes(content)
            for link, target in self._links.items():
                in_copy(link).symlink_to(in_copy(target))
            yield
        finally:
            shutil.rmtree(copy_root, ignore_errors=True)

    # Following references

    def _add_resource(self, directory: Path, entry: str, *, is_plugin: bool) -> None:
        path = self._resolve(directory, entry)
        if path is None:
            if is_plugin:
                self._follow_plugins(directory, entry)
        elif path.is_dir():
            self._add_kustomization(path, is_plugin=is_plugin)
        elif (content := self._add_yaml(path, is_config=is_plugin)) and is_plugin:
            self._follow_plugins(directory, content.decode("utf-8", "replace"))

    def _add_kustomization(self, directory: Path, *, is_plugin: bool) -> None:
        if directory in self._directories:
            return
        self._directories.add(directory)
        file = self._resolve(directory, find_kustomization(directory) or "")
        if file is None:
            return
        kustomization = _parse(self._add_yaml(file, is_config=True).decode("utf-8-sig", "replace"))

        for entry in _list_field(kustomization, *_RESOURCE_FIELDS):
            self._add_resource(directory, as_string(entry), is_plugin=is_plugin)
        for entry in _list_field(kustomization, *_PLUGIN_FIELDS):
            self._add_resource(directory, as_string(entry), is_plugin=True)
        self._follow_yaml_files(directory, kustomization)

        self._kustomizations[file] = kustomization
        for generator in map(as_mapping, _list_field(kustomization, *_GENERATOR_FIELDS)):
            allows_ciphertext = generator_allows_ciphertext(kustomization, generator)
            self._generators.append(_Generator(directory, generator, allows_ciphertext, file))
        self._look_for_annotation(repr(_list_field(kustomization, *_ANNOTATING_FIELDS)))

    def _follow_plugins(self, directory: Path, text: str) -> None:
        self._look_for_annotation(text)
        for plugin in map(_parse, split_chunks(text)):
            self._follow_yaml_files(directory, plugin)
            self._generators.append(_Generator(directory, plugin))

    def _look_for_annotation(self, text: str) -> None:
        """Note a patch that permits ciphertext. Only kustomize knows which objects get it."""
        # A JSON patch escapes the slash in the annotation's name.
        if ALLOW_ANNOTATION in text.replace("~1", "/"):
            self._may_allow_ciphertext_anywhere = True

    def _follow_yaml_files(self, directory: Path, config: Tree) -> None:
        for entry in _list_field(config, *_YAML_FILE_FIELDS):
            for name in (entry, *_list_field(as_mapping(entry), "path")):
                if file := self._resolve(directory, as_string(name)):
                    content = self._add_yaml(file, is_config=False)
                    self._look_for_annotation(content.decode("utf-8", "replace"))

    def _follow_generator(self, directory: Path, generator: Tree, *, decrypts: bool) -> None:
        for entry in map(as_string, _list_field(generator, "envs", "env")):
            if file := self._add_generator_input(directory, entry, decrypts=decrypts):
                self._contents.setdefault(file, self._unfilled[file])
        for entry in map(as_string, _list_field(generator, "files")):
            # `key=path` is a valid entry.
            _, _, name = entry.rpartition("=")
            if file := self._add_generator_input(directory, name, decrypts=decrypts):
                self._contents[file] = self._reader.fill_bytes(self._unfilled[file])

    def _inline_env_files(self, directory: Path, generator: dict[str, Any]) -> bool:
        """Turn the env files that have placeholders into literals. Return whether there were any.

        An env file has no way to quote a value, so a line break in one would start another key.
        """
        placeholders = self._reader.placeholders
        literals = []
        for field in [key for key in generator if key.casefold() in ("envs", "env")]:
            kept_entries = []
            for entry in _as_items(generator[field]):
                file = self._resolve(directory, as_string(entry))
                content = self._unfilled.get(file, b"") if file else b""
                variables = list(_parse_env_file(content)) if placeholders else []
                if not any(placeholders.appear_in(f"{key}={value}") for key, value in variables):
                    kept_entries.append(entry)
                    continue
                for key, value in variables:
                    filled = placeholders.fill_text(key), placeholders.fill_text(value)
                    literals.append(format_literal(*filled))

            if not kept_entries:
                del generator[field]
            elif isinstance(generator[field], list):
                generator[field] = kept_entries

        if literals:
            field = next((key for key in generator if key.casefold() == "literals"), "literals")
            generator[field] = [*as_list(generator.get(field)), *literals]
        return bool(literals)

    # Single files

    def _add_yaml(self, file: Path, *, is_config: bool) -> bytes:
        data = None if file in self._contents else read_regular_file(file, MAX_SET_BYTES)
        if data is not None:
            self._contents[file] = self._reader.read_yaml(
                self._in_checkout(file), data, is_kustomize_config=is_config
            )
        return self._contents.get(file, b"")

    def _add_generator_input(self, directory: Path, name: str, *, decrypts: bool) -> Path | None:
        file = self._resolve(directory, name)
        if file is None or file in self._unfilled:
            return file
        data = read_regular_file(file, MAX_SET_BYTES)
        if data is None:
            return None
        path = self._in_checkout(file)
        self._unfilled[file] = self._reader.read_generator_input(path, data, decrypts=decrypts)
        return file

    def _in_checkout(self, file: Path) -> Path:
        return self._original_root / file.relative_to(self._root)

    def _resolve(self, directory: Path, entry: str) -> Path | None:
        """Return what an entry names in the repo, and note the symlinks on the way there."""
        # Like kustomize, this takes `..` out before it follows any symlink.
        path = Path(os.path.normpath(directory / entry))
        # Unlike Path.exists, this does not raise if the entry is inline YAML or too long.
        exists = bool(entry) and os.path.exists(path)  # noqa: PTH110
        if not exists or not path.is_relative_to(self._root):
            return None

        current = self._root
        for name in path.relative_to(self._root).parts:
            current /= name
            if not current.is_symlink():
                continue
            # kustomize refuses a file behind such a link, and the scan refuses a base.
            if not is_inside(current, self._root):
                return None
            self._links[current] = real_path(current)
            current = self._links[current]
        return current


def _list_field(config: Tree, *fields: str) -> list[Any]:
    """Return the items of some fields. A field that is not a list is its only item."""
    items = []
    for key, value in config.items():
        if key.casefold() in fields:
            items += _as_items(value)
    return items


def _as_items(value: Any) -> list[Any]:
    return value if isinstance(value, list) else [value]


def _parse(text: str) -> Tree:
    """Return an empty map for invalid YAML, which kustomize reports."""
    with suppress(goyaml.UnreadableYAML):
        return as_mapping(goyaml.load(text))
    return {}


def _dump(kustomization: Tree) -> bytes:
    return gojson.dump(kustomization, MAX_SET_BYTES).encode("utf-8", "surrogateescape")


def _parse_env_file(content: bytes) -> Iterator[tuple[str, str]]:
    """Read an env file as kustomize does: quotes and trailing spaces belong to the value."""
    for raw_line in content.decode("utf-8-sig", "surrogateescape").split("\n"):
        line = raw_line.removesuffix("\r").lstrip()
        key, _, value = line.partition("=")
        if key and not key.startswith("#"):
            yield key, value
