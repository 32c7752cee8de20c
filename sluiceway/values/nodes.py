"""The trees that are compared and written.

A node is a dict, a list, a string, ``MISSING`` or one of the classes below. Trees have a limited
depth, so they can be walked by recursion, and ``==`` tells whether they differ.
"""

import hashlib
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from sluiceway.model.sides import MISSING, UNKNOWN, Sensitive
from sluiceway.model.trees import Float

_REFERENCE_KEY = re.compile(r"secret|value_?from", re.IGNORECASE)
_REFERENCE_TEXT = re.compile(
    r"""
    \$\(\w+\)                                     # Kubernetes fills in a variable
    | \$\{?[\w:]{0,60}(?:pass|secret|token|key)   # a shell or the program does
    | :secretsmanager: | \{\{resolve: | /secrets?/ | \bvault:
    """,
    re.IGNORECASE | re.VERBOSE,
)


@dataclass(frozen=True, slots=True)
class Bare:
    """A scalar that is written without quotes: a number, a boolean or null."""

    text: str


NULL = Bare("null")


@dataclass(frozen=True, slots=True)
class Withheld:
    """A value of which only a label is shown."""

    label: str
    identity: object = field(repr=False)
    """The result of :func:`identify`."""

    @property
    def is_known(self) -> bool:
        return isinstance(self.identity, str)


@dataclass(frozen=True, slots=True)
class Document:
    """A string that is JSON or YAML."""

    text: str = field(repr=False)
    language: str
    tree: Any = field(repr=False, compare=False)
    scalars: str = field(repr=False, compare=False)
    """All keys and values before any was withheld, with a NUL between them."""


def to_bare(value: Any) -> Bare | None:
    """Convert a number, a boolean or None. Return None for any other value."""
    if value is None:
        return NULL
    if isinstance(value, bool):
        return Bare("true" if value else "false")
    if isinstance(value, int | float | Float):
        return Bare(str(value))
    return value if isinstance(value, Bare) else None


def walk(value: Any) -> Iterator[tuple[str, Any]]:
    """Yield each node with its key, if it has one. This works on an adapter's tree of any depth."""
    pending = [("", value)]
    while pending:
        key, node = pending.pop()
        yield key, node
        if isinstance(node, Sensitive):
            pending.append(("", node.value))
        elif isinstance(node, dict):
            pending += ((str(name), node[name]) for name in sorted(node, key=str))
        elif isinstance(node, list | tuple):
            pending += (("", item) for item in node)


def identify(value: Any) -> object:
    """Return a digest for comparisons, or a unique object if a part of the value is unknown."""
    digest = hashlib.sha256()
    for key, node in walk(value):
        if node is UNKNOWN:
            return object()
        if isinstance(node, dict | list | tuple):
            digest.update(ascii((key, isinstance(node, dict), len(node))).encode())
        elif isinstance(node, Sensitive):
            digest.update(ascii(key).encode() if key else b"")
        else:
            digest.update(ascii((key, to_bare(node) or node)).encode())
    return digest.hexdigest()


def count_secret_references(node: Any) -> int:
    """Count the keys and strings that look as if they refer to a secret that is kept elsewhere."""
    if isinstance(node, Document):
        return count_secret_references(node.tree)
    if isinstance(node, str):
        return len(_REFERENCE_TEXT.findall(node))
    if isinstance(node, list):
        return sum(map(count_secret_references, node))
    if not isinstance(node, dict):
        return 0

    keys = [key for key, child in node.items() if child is not MISSING]
    reference_keys = [key for key in keys if _REFERENCE_KEY.search(key)]
    return len(reference_keys) + sum(map(count_secret_references, node.values()))
