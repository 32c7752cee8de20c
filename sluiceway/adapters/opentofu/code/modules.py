"""A module as its files state it: its backend, its variables, and the modules that it calls."""

import json
import os
from collections.abc import Iterator, Sequence
from functools import cached_property, lru_cache
from pathlib import Path
from typing import Any

from sluiceway.adapters.opentofu.code import hcl
from sluiceway.adapters.opentofu.code.hcl import Block, Expression, Quoted

LARGEST = 32 << 20
"""Bytes. A larger file is not read; in a root module it is a problem."""

_LABELS = {
    "terraform": 0,
    "locals": 0,
    "variable": 1,
    "module": 1,
    "output": 1,
    "provider": 1,
    "resource": 2,
    "data": 2,
}
_IN_TERRAFORM = {"backend": 1, "cloud": 0, "state_store": 1, "encryption": 0}
"""How many labels the blocks have that we look for: JSON does not tell a block from an attribute."""


class Module:
    """The code in one directory. Of its files only those are parsed that hold the word that is looked for."""

    def __init__(self, directory: Path, suffixes: Sequence[str]) -> None:
        self.directory = directory
        self._suffixes = suffixes

    @cached_property
    def files(self) -> dict[str, str]:
        """The text of each file by its name, in the order in which the tools read them: overrides last."""
        names = code_files(names_in(self.directory), self._suffixes)
        names.sort(key=lambda name: f"_{name.removesuffix('.json').rpartition('.')[0]}".endswith("_override"))
        return {name: text_of(self.directory / name) for name in names}

    def bodies(self, *words: str) -> Iterator[Block]:
        """Yield the body of each file that holds one of ``words``."""
        for name, text in self.files.items():
            if any(word in text for word in words):
                yield body_of(text, is_json=name.endswith(".json"))

    def blocks(self, kind: str) -> list[Block]:
        """Return the top-level blocks of one type."""
        return [block for body in self.bodies(kind) for block in body.of(kind)]

    def settings(self, *kinds: str) -> list[Block]:
        """Return the blocks of these types inside ``terraform`` blocks."""
        return [block for body in self.bodies(*kinds) for outer in body.of("terraform") for block in outer.of(*kinds)]

    @cached_property
    def backend(self) -> Block | None:
        """The block that says where the state is; None where it lies in the directory."""
        return next(reversed(self.settings("backend", "cloud", "state_store")), None)

    @cached_property
    def sources(self) -> list[str]:
        """The ``source`` of each module that this one calls; empty where it is no plain text."""
        return [block.text("source") for block in self.blocks("module") if "source" in block.attributes]

    def with_local_modules(self) -> list["Module"]:
        """Return this module, and each that it calls by a path, directly or not."""
        found = {os.path.realpath(self.directory): self}
        waiting = [self]
        while waiting:
            caller = waiting.pop()
            for source in filter(is_local, caller.sources):
                if (place := os.path.realpath(caller.directory / source)) not in found:
                    found[place] = Module(Path(place), self._suffixes)
                    waiting.append(found[place])
        return list(found.values())


def is_local(source: str) -> bool:
    """Tell whether a module's source is a path, which the tools read in place."""
    return f"{source}/".startswith(("./", "../")) and "\0" not in source and "${" not in source and source.isprintable()


def names_in(directory: Path) -> list[str]:
    """Return the names of the files in a directory, sorted; none where it can't be read."""
    try:
        with os.scandir(directory) as entries:
            return sorted(entry.name for entry in entries if not entry.is_dir())
    except OSError:
        return []


def code_files(names: Sequence[str], suffixes: Sequence[str]) -> list[str]:
    """Return the names that a tool reads as code. For OpenTofu ``a.tofu`` takes the place of ``a.tf``."""
    found = [name for name in names if name.endswith(tuple(suffixes)) and not name.startswith(".")]
    hidden = {".tf".join(name.rsplit(".tofu", 1)) for name in found if name.endswith((".tofu", ".tofu.json"))}
    return [name for name in found if name not in hidden]


def text_of(file: Path) -> str:
    """Return the text of a file; nothing where it can't be read, which the tool will tell."""
    try:
        return file.read_text("utf-8-sig", "replace") if file.is_file() and file.stat().st_size <= LARGEST else ""
    except (OSError, ValueError):
        return ""


def settings_in(file: Path) -> dict[str, Expression]:
    """Return what a var file or a backend's file sets."""
    text = text_of(file)
    if not file.name.endswith(".json"):
        return body_of(text, is_json=False).attributes
    return _block("", (), _loaded(text), {}).attributes


@lru_cache(maxsize=1024)
def body_of(text: str, *, is_json: bool) -> Block:
    """Return the body of a file of code, in either syntax. Stacks share modules, so each text is parsed once."""
    return _block("", (), _loaded(text), _LABELS) if is_json else hcl.parse(text)


def _loaded(text: str) -> Any:
    try:
        return json.loads(text, parse_int=str, parse_float=str)
    except (ValueError, RecursionError):
        return {}


def _block(kind: str, labels: tuple[str, ...], node: Any, inner: dict[str, int]) -> Block:
    block = Block(kind, labels)
    for name, value in node.items() if isinstance(node, dict) else ():
        if name in inner:
            below = _IN_TERRAFORM if name == "terraform" else {}
            block.blocks += [_block(name, found, body, below) for found, body in _labelled(value, inner[name])]
        else:
            block.attributes[name] = tuple(_tokens(value))
    return block


def _labelled(node: Any, count: int) -> Iterator[tuple[tuple[str, ...], Any]]:
    """Yield the labels and the body of each block. At each level JSON may have a list of them."""
    for each in node if isinstance(node, list) else [node]:
        if not count:
            yield (), each
        elif isinstance(each, dict):
            for label, rest in each.items():
                yield from (((label, *labels), body) for labels, body in _labelled(rest, count - 1))


def _tokens(value: Any) -> Iterator[str]:
    waiting = [value]
    while waiting:
        node = waiting.pop()
        if isinstance(node, dict):
            waiting += reversed([part for key, child in node.items() for part in (key, ("=",), child)])
        elif isinstance(node, list):
            waiting += reversed(node)
        elif isinstance(node, tuple):
            yield from node
        else:
            yield Quoted(node) if isinstance(node, str) else json.dumps(node)
