"""Trees, objects and texts as hostile as the world can make them, and a printer of YAML in Go's style."""

import re
import string
from random import Random
from typing import Any, Final

from sluiceway.adapters.kubernetes.goscalars import json_value, resolve
from sluiceway.model.trees import Float
from tests.adapters.kubectl.cases import load_cases
from tests.strategies import booleans, builds, integers, one_of, text_of

LONGEST_KEY = 128
"""Where Go's emitter starts to write a key behind a question mark."""

WIDTH = 80
"""Where Go's emitter starts to fold a long scalar."""

_PLAIN = re.compile(r"[A-Za-z0-9_./+=~$%^()*;<>|\\-][A-Za-z0-9_./+=~$%^()*;<>|\\ é😀-]*\Z")
_PLAIN_START = re.compile(r"[-*%|>=~]|\.\.\.|$")

HOSTILE_TEXTS: Final = tuple(load_cases("texts")["hostile"])
_CHARACTERS = string.ascii_letters[:4] + "y01 .:-#&*!|>'\"%@`,?{}[]\n\t\\~=\x85\u2028é😀"

texts = one_of(one_of(*HOSTILE_TEXTS), text_of(_CHARACTERS, 12))
names = text_of("abcyn01", 3, 1)
_odd_keys = one_of("y", "true", "null", "5", "1.5", "a.b/c", "a-b", "_a", "A", "a b", "x" * 130, "last-applied")
keys = one_of(names, names, _odd_keys, texts)
_whole_numbers = one_of(integers(-3, 12), integers(-(2**63), 2**64 - 1))
_floats = builds(
    lambda digits, power: json_value(float(f"{digits}e{power}")),
    integers(-9999, 9999),
    one_of(integers(-4, 20), integers(-324, 300)),
)
scalars = one_of(None, booleans, _whole_numbers, _floats, texts)


def trees(rng: Random) -> dict[str, Any]:
    """Draw a map of maps, lists and scalars."""
    return {keys(rng): _node(rng, 3) for _ in range(rng.randint(1, 3))}


def _node(rng: Random, depth: int) -> Any:
    shape = rng.randrange(3) if depth else 0
    if shape == 0:
        return scalars(rng)
    below = [_node(rng, depth - 1) for _ in range(rng.randint(0, 3))]
    return below if shape == 1 else {keys(rng): node for node in below}


def _edited(rng: Random, node: Any) -> Any:
    """Draw what became of a tree: parts of it kept, changed, dropped and added."""
    choice = rng.randint(0, 5)
    if choice == 0 or not isinstance(node, dict | list):
        return scalars(rng) if choice == 0 else node
    if isinstance(node, list):
        kept = [_edited(rng, item) for item in node if rng.randint(0, 5)]
        return [*kept, scalars(rng)] if choice == 1 else kept
    tree = {key: _edited(rng, child) for key, child in node.items() if rng.randint(0, 5)}
    return {**tree, keys(rng): scalars(rng)} if choice == 1 else tree


def pairs(rng: Random) -> tuple[dict[str, Any], dict[str, Any]]:
    """Draw a map, and what became of it."""
    before = trees(rng)
    after = _edited(rng, before)
    return before, after if isinstance(after, dict) and after else before


def bare_objects(rng: Random) -> dict[str, Any]:
    """Draw a Kubernetes object that has metadata alone."""
    metadata: dict[str, Any] = {"name": names(rng)}
    if booleans(rng):
        metadata["namespace"] = names(rng)
    if booleans(rng):
        metadata["labels"] = {names(rng): texts(rng) for _ in range(rng.randint(0, 2))}
    kind = rng.choice([("v1", "ConfigMap"), ("v1", "Secret"), ("apps/v1", "Deployment"), ("e.com/v1", "W")])
    return {"apiVersion": kind[0], "kind": kind[1], "metadata": metadata}


def objects(rng: Random) -> dict[str, Any]:
    """Draw a Kubernetes object with any content."""
    return {**trees(rng), **bare_objects(rng)}


def object_pairs(rng: Random) -> tuple[dict[str, Any] | None, dict[str, Any] | None]:
    """Draw both sides of an object as a diff shows them: one of them may be missing."""
    before = objects(rng)
    after = {**before, "spec": _edited(rng, before.get("spec", {"a": 1}))}
    return rng.choice([(before, after), (before, after), (None, after), (before, None)])


def dump(tree: Any) -> str:
    """Return a map as Go's yaml prints it: keys sorted, list items where their key is, blocks for several lines."""
    return "".join(f"{line}\n" for line in _lines(tree))


def _lines(node: Any) -> list[str]:
    if isinstance(node, dict) and node:
        return [line for key in sorted(node) for line in _entry(key, node[key])]
    if isinstance(node, list) and node:
        return [line for item in node for line in _item(item)]
    raise AssertionError("only what is filled has lines of its own")


def _entry(key: str, node: Any) -> list[str]:
    first, *more = _scalar(key)
    if not more and len(key) <= LONGEST_KEY:
        return _under([f"{first}:"], node)
    return _under([f"? {first}", *_indented(more), ":"], node)


def _under(head: list[str], node: Any) -> list[str]:
    if _filled(node):
        below = _lines(node)
        return [*head, *(below if isinstance(node, list) else _indented(below))]
    first, *more = _value(node)
    return [*head[:-1], f"{head[-1]} {first}", *_indented(more)]


def _indented(lines: list[str]) -> list[str]:
    return [f"  {line}" if line else "" for line in lines]


def _item(node: Any) -> list[str]:
    first, *more = _lines(node) if _filled(node) else _value(node)
    return [f"- {first}", *_indented(more)]


def _filled(node: Any) -> bool:
    return isinstance(node, dict | list) and bool(node)


def _value(node: Any) -> list[str]:
    if isinstance(node, Float):
        return [str(node)]
    if isinstance(node, str):
        return _scalar(node)
    words: dict[Any, str] = {None: "null", True: "true", False: "false"}
    if node is None or isinstance(node, bool):
        return [words[node]]
    return [{"{}": "{}", "[]": "[]"}.get(str(node), str(node))]


def _scalar(text: str) -> list[str]:
    if "\n" in text and _printable(text) and text.strip() and "\t" not in text:
        return _literal(text)
    if not isinstance(resolve(text), str) or not _printable(text) or "\n" in text or "\t" in text:
        return _folded(f'"{"".join(map(_escaped, text))}"')
    if _PLAIN.match(text) and not _PLAIN_START.match(text) and not text.endswith(" "):
        return _folded(text)
    doubled = text.replace("'", "''")
    return _folded(f"'{doubled}'")


def _printable(text: str) -> bool:
    return all(character == "\n" or character.isprintable() for character in text)


def _literal(text: str) -> list[str]:
    ending = "-" if not text.endswith("\n") else "+" if text.endswith("\n\n") else ""
    hint = "2" if text[0] in " \n" else ""
    lines = text.removesuffix("\n").split("\n")
    return [f"|{hint}{ending}", *lines]


def _escaped(character: str) -> str:
    known = {'"': '\\"', "\\": "\\\\", "\n": "\\n", "\t": "\\t", "\r": "\\r"}
    if character in known or character.isprintable():
        return known.get(character, character)
    code = ord(character)
    return f"\\x{code:02x}" if code < 256 else f"\\u{code:04x}" if code < 65536 else f"\\U{code:08x}"


def _folded(written: str) -> list[str]:
    """Fold a long scalar at single spaces, as Go's emitter does once a line is longer than :data:`WIDTH`."""
    lines = [""]
    for word in re.split(r"(?<=[^ ]) (?=[^ ])", written):
        if len(lines[-1]) > WIDTH:
            lines.append(word)
        else:
            lines[-1] = f"{lines[-1]} {word}" if lines[-1] else word
    return lines
