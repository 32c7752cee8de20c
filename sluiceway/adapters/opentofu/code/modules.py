"""A module as its files state it: its backend, its variables, and the modules that it calls."""

import json
import os
from collections.abc import Iterator, Sequence
from functools import cached_property, lru_cache
from pathlib import Path
from typing import Any

from sluiceway.adapters.opentofu.code import hcl
from sluiceway.adapters.opentofu.code.hcl import Block, Expression, Quoted
from sluiceway.repo_files import read_regular_file

MODULES_MANIFEST = "modules.json"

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
    "ephemeral": 2,
    "action": 2,
    "check": 1,
    "import": 0,
    "moved": 0,
    "removed": 0,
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
        names.sort(key=is_override)
        return {name: read_text(self.directory / name) for name in names}

    def bodies(self, *words: str) -> Iterator[Block]:
        """Yield the body of each file that holds one of ``words``."""
        for name, text in self.files.items():
            if any(word in text for word in words):
                yield parse_body(text, is_json=name.endswith(".json"))

    def blocks(self, kind: str) -> list[Block]:
        """Return the top-level blocks of one type."""
        return [block for body in self.bodies(kind) for block in body.blocks_of_type(kind)]

    def settings(self, *kinds: str) -> list[Block]:
        """Return the blocks of these types inside ``terraform`` blocks."""
        return [
            block
            for body in self.bodies(*kinds)
            for outer in body.blocks_of_type("terraform")
            for block in outer.blocks_of_type(*kinds)
        ]

    @cached_property
    def backend(self) -> Block | None:
        """The block that says where the state is; None where it lies in the directory."""
        return next(reversed(self.settings("backend", "cloud", "state_store")), None)

    @cached_property
    def sources(self) -> list[str]:
        """The ``source`` of each module that this one calls; empty where it is no plain text."""
        return [
            block.text("source") for block in self.blocks("module") if "source" in block.attributes
        ]

    @cached_property
    def has_computed_source(self) -> bool:
        """Whether the ``source`` or ``version`` of a module call is more than a plain string."""
        settings = (
            (block, name) for block in self.blocks("module") for name in ("source", "version")
        )
        strings = (block.text(name) for block, name in settings if name in block.attributes)
        return any(not string or "${" in string or "%{" in string for string in strings)

    def with_local_modules(self) -> list["Module"]:
        """Return this module, and each that it calls by a path, directly or not."""
        found = {os.path.realpath(self.directory): self}
        waiting = [self]
        while waiting:
            caller = waiting.pop()
            for source in filter(is_local_source, caller.sources):
                if (place := os.path.realpath(caller.directory / source)) not in found:
                    found[place] = Module(Path(place), self._suffixes)
                    waiting.append(found[place])
        return list(found.values())


def is_local_source(source: str) -> bool:
    """Tell whether a module's source is a path, which the tools read in place."""
    return (
        f"{source}/".startswith(("./", "../"))
        and "\0" not in source
        and "${" not in source
        and source.isprintable()
    )


def is_override(name: str) -> bool:
    """Tell whether a file's blocks are merged into those of the other files."""
    return f"_{name.removesuffix('.json').rpartition('.')[0]}".endswith("_override")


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
    hidden = {
        ".tf".join(name.rsplit(".tofu", 1))
        for name in found
        if name.endswith((".tofu", ".tofu.json"))
    }
    return [name for name in found if name not in hidden]


def read_text(file: Path) -> str:
    """Return the text of a file with its own line ends; nothing if it can't be read, which the tool will report."""
    content = read_regular_file(file, LARGEST) or b""
    return content.decode("utf-8-sig", "replace")


def read_installed_modules(directory: Path) -> dict[str, dict[str, Any]]:
    """Return the entries of the manifest that ``init`` keeps in ``directory``, by key, such as ``vpc.subnets``."""
    try:
        entries = json.loads(read_text(directory / MODULES_MANIFEST))["Modules"]
        return {
            entry["Key"]: entry
            for entry in entries
            if type(entry["Key"]) is type(entry["Dir"]) is str
        }
    except (ValueError, LookupError, TypeError, RecursionError):
        return {}


def settings_in(file: Path) -> dict[str, Expression]:
    """Return what a var file or a backend's file sets."""
    text = read_text(file)
    if not file.name.endswith(".json"):
        return parse_body(text, is_json=False).attributes
    return _block("", (), _loaded(text), {}).attributes


@lru_cache(maxsize=1024)
def parse_body(text: str, *, is_json: bool) -> Block:
    """Return the body of a file of code, in either syntax. Stacks share modules, so each text is parsed once."""
    return _block("", (), _loaded(text), _LABELS) if is_json else hcl.parse(text)


class _Pairs(tuple[tuple[str, Any], ...]):
    """A JSON object. The tools read every value of a key that appears twice."""

    __slots__ = ()


class _Sign(str):
    """A token that is no string."""

    __slots__ = ()


def _loaded(text: str) -> Any:
    try:
        return json.loads(text, object_pairs_hook=_Pairs, parse_int=str, parse_float=str)
    except (ValueError, RecursionError):
        return _Pairs()


def _pairs(node: Any) -> Iterator[tuple[str, Any]]:
    """Yield the properties of an object, or of each object in a list: the tools accept both at every level."""
    for element in node if isinstance(node, list) else [node]:
        if isinstance(element, _Pairs):
            yield from element


def _block(kind: str, labels: tuple[str, ...], node: Any, label_counts: dict[str, int]) -> Block:
    block = Block(kind, labels)
    attributes: dict[str, list[str]] = {}
    for name, value in _pairs(node):
        if name in label_counts:
            inner = _IN_TERRAFORM if name == "terraform" else {}
            block.blocks += [
                _block(name, names, body, inner)
                for names, body in _labelled(value, label_counts[name])
            ]
        else:
            attributes.setdefault(name, []).extend(_tokens(value))
    block.attributes = {name: tuple(tokens) for name, tokens in attributes.items()}
    return block


def _labelled(node: Any, count: int) -> Iterator[tuple[tuple[str, ...], Any]]:
    """Yield the labels and the body of each block."""
    if not count:
        yield from (((), body) for body in (node if isinstance(node, list) else [node]))
        return
    for label, rest in _pairs(node):
        yield from (((label, *labels), body) for labels, body in _labelled(rest, count - 1))


def _tokens(value: Any) -> Iterator[str]:
    """Yield a JSON value as the tokens of the same value in the native syntax."""
    pending = [value]
    while pending:
        node = pending.pop()
        if isinstance(node, _Sign):
            yield str(node)
        elif isinstance(node, _Pairs):
            parts = [part for key, child in node for part in (key, _Sign("="), child, _Sign(","))]
            pending += reversed([_Sign("{"), *parts[:-1], _Sign("}")])
        elif isinstance(node, list):
            parts = [part for child in node for part in (child, _Sign(","))]
            pending += reversed([_Sign("["), *parts[:-1], _Sign("]")])
        else:
            yield Quoted(node) if isinstance(node, str) else json.dumps(node)
