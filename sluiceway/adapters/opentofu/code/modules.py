"""Reads a module, which is the code in one directory, and the other files that the tools load.

The tools merge all files of a module. Override files, such as ``backend_override.tf``, are read
last and replace parts of the blocks in the other files.
"""

import json
import os
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property, lru_cache
from pathlib import Path
from typing import Any

from sluiceway.adapters.opentofu.code import hcl, json_syntax
from sluiceway.adapters.opentofu.code.hcl import Block, Expression
from sluiceway.model import sops
from sluiceway.repo_files import read_regular_file

MODULES_MANIFEST = "modules.json"
"""The file in which the tool's ``init`` lists the modules that it has installed."""

TOFU_SUFFIXES = (".tofu", ".tofu.json")
"""The suffixes of the files that only OpenTofu reads."""

MAX_FILE_MIB = 32
MAX_FILE_BYTES = MAX_FILE_MIB * 1024 * 1024
"""A larger file is not read. ``sluiceway check`` reports such a file in a root module."""


@dataclass(frozen=True, slots=True)
class PrivateFiles:
    """The var files and backend files that a run writes to its private directory."""

    decrypted: Mapping[str, Path] = field(default_factory=dict)
    """The plain copy of each encrypted file, by its name relative to the root module."""
    set_file: Path | None = None
    """The var file with the values of ``set``."""
    secret_variables: frozenset[str] = frozenset()
    """The variables that have encrypted values."""

    def locate(self, name: str) -> str:
        """Return the path from which the file ``name`` has to be read."""
        return str(self.decrypted.get(name, name))


NO_PRIVATE_FILES = PrivateFiles()


class Module:
    """The code in one directory. A file is parsed only if it contains the word being looked up.

    Only the root module of a stack that is being run has ``private_files``.
    """

    def __init__(
        self,
        directory: Path,
        suffixes: Sequence[str],
        private_files: PrivateFiles = NO_PRIVATE_FILES,
    ) -> None:
        self.directory = directory
        self.private_files = private_files
        self._suffixes = suffixes

    @cached_property
    def files(self) -> dict[str, str]:
        """The text of each file by name, in the order in which the tools read them."""
        names = select_code_files(list_file_names(self.directory), self._suffixes)
        names.sort(key=is_override)
        return {name: read_text(self.directory / name) for name in names}

    def bodies(self, *words: str) -> Iterator[Block]:
        """Yield the body of each file that contains one of ``words``. ``""`` selects all files."""
        for name, text in self.files.items():
            if any(word in text for word in words):
                yield parse_body(text, is_json=name.endswith(".json"))

    def blocks(self, block_type: str) -> list[Block]:
        """Return the top-level blocks of one type."""
        blocks = []
        for body in self.bodies(block_type):
            blocks += body.blocks_of_type(block_type)
        return blocks

    def settings(self, *block_types: str) -> list[Block]:
        """Return the blocks of these types that are inside ``terraform`` blocks."""
        blocks = []
        for body in self.bodies(*block_types):
            for terraform in body.blocks_of_type("terraform"):
                blocks += terraform.blocks_of_type(*block_types)
        return blocks

    def read_settings(self, name: str) -> dict[str, Expression]:
        """Return what a var file or backend file sets, decrypted if this run has done that."""
        return read_settings(self.directory / self.private_files.locate(name))

    def is_still_encrypted(self, name: str) -> bool:
        """Check whether we can only see the ciphertext of a var file or backend file."""
        file = self.directory / self.private_files.locate(name)
        return sops.is_encrypted_file(read_text(file))

    def variable_defaults(self) -> Iterator[tuple[str, Expression]]:
        """Yield the name and the default of each variable that has a default."""
        for block in self.blocks("variable"):
            if block.labels and "default" in block.attributes:
                yield block.labels[0], block.attributes["default"]

    @cached_property
    def backend(self) -> Block | None:
        """The block that says where the state is stored, or None for the default local state."""
        blocks = self.settings("backend", "cloud", "state_store")
        return blocks[-1] if blocks else None

    @cached_property
    def sources(self) -> list[str]:
        """The ``source`` of each module call, or ``""`` for one that is not a single string."""
        calls = self.blocks("module")
        return [call.text("source") for call in calls if "source" in call.attributes]

    @cached_property
    def has_computed_source(self) -> bool:
        """Whether the ``source`` or ``version`` of any module call is not a literal string."""
        for call in self.blocks("module"):
            for name in call.attributes.keys() & {"source", "version"}:
                text = call.text(name)
                if not text or "${" in text or "%{" in text:
                    return True
        return False

    def with_local_modules(self) -> list["Module"]:
        """Return this module and all modules that it calls by a path, directly or indirectly."""
        modules = {os.path.realpath(self.directory): self}
        pending = [self]
        while pending:
            caller = pending.pop()
            for source in filter(is_local_source, caller.sources):
                directory = os.path.realpath(caller.directory / source)
                if directory not in modules:
                    modules[directory] = Module(Path(directory), self._suffixes)
                    pending.append(modules[directory])
        return list(modules.values())


def is_local_source(source: str) -> bool:
    """Return whether a module's source is a literal path, which the tools read in place."""
    is_path = source in (".", "..") or source.startswith(("./", "../"))
    # The marker for an unknown part of a string is not printable, so it is rejected here too.
    return is_path and "${" not in source and source.isprintable()


def is_override(file_name: str) -> bool:
    """Return whether a file of code is an override file."""
    stem = file_name.removesuffix(".json").rpartition(".")[0]
    return stem == "override" or stem.endswith("_override")


def list_file_names(directory: Path) -> list[str]:
    """Return the sorted names of the files in a directory, or none if it can't be read."""
    try:
        with os.scandir(directory) as entries:
            return sorted(entry.name for entry in entries if not entry.is_dir())
    except OSError:
        return []


def select_code_files(file_names: Sequence[str], suffixes: Sequence[str]) -> list[str]:
    """Return the files that a tool reads as code. For OpenTofu, ``a.tofu`` replaces ``a.tf``."""
    candidates = [
        name for name in file_names if name.endswith(tuple(suffixes)) and not name.startswith(".")
    ]
    replaced = set()
    for name in candidates:
        if name.endswith(TOFU_SUFFIXES):
            stem, _, json_suffix = name.rpartition(".tofu")
            replaced.add(f"{stem}.tf{json_suffix}")
    return [name for name in candidates if name not in replaced]


def read_text(file: Path) -> str:
    """Return the text of a file with its original line endings.

    An unreadable file gives ``""``, because the tool will report it.
    """
    content = read_regular_file(file, MAX_FILE_BYTES) or b""
    return content.decode("utf-8-sig", "replace")


def read_installed_modules(directory: Path) -> dict[str, dict[str, Any]]:
    """Return the entries of the manifest in ``directory`` by key, such as ``vpc.subnets``."""
    try:
        entries = json.loads(read_text(directory / MODULES_MANIFEST))["Modules"]
        return {entry["Key"]: entry for entry in entries if _is_valid_entry(entry)}
    except (ValueError, LookupError, TypeError, RecursionError):
        return {}


def _is_valid_entry(entry: Any) -> bool:
    key, directory = entry["Key"], entry["Dir"]
    return isinstance(key, str) and isinstance(directory, str)


def read_settings(file: Path) -> dict[str, Expression]:
    """Return the attributes that a var file or a backend file sets."""
    text = read_text(file)
    if file.name.endswith(".json"):
        return json_syntax.parse_settings(text)
    return parse_body(text, is_json=False).attributes


@lru_cache(maxsize=1024)
def parse_body(text: str, *, is_json: bool) -> Block:
    """Return the body of a file of code. The result is cached, because stacks share modules."""
    return json_syntax.parse_code(text) if is_json else hcl.parse(text)
