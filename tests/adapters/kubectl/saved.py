"""Known objects in files, as editors and programs save them. Seeded: the quick tests and the live ones see the same."""

import json
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from random import Random
from typing import Any

import yaml

from sluiceway.model.trees import Float

_TEXTS = (
    *("plain", "", "yes", "null", "~", "012", "1.5", "<<", "a: b", "# c", "it's", 'a "b"', "a/b", "\\/", "\\ud83d"),
    *("two\nlines\n", "kept\n\n", "---\n...\n", "a\r\nb", "\ttab", "é😀", "a\xa0b", "\ufeffx", "\x7f\x9f", "\x00\x1b"),
    *("one \u2028 two", "one \u2029--- two", "one \x85 two", "\uffff", "long" * 300),
)
_SCALARS = (*_TEXTS, None, True, 0, -7, 2**63 - 1, 0.25, 1.5e-9, 1.5e300)
_COMMENTS = ("", "", "\n", "# c\n", "# c\x85", "# c\u2028", "# c\u2029")
_SEPARATORS = ("---\n", "---\n", "--- # c\n", "---\n---\n", "...\n---\n", "---\n# c\n---\n", "---\n\ufeff", "---#c\n")
_STRAY = (
    *("\n", "\n", "\r", "\r\n", "\x85", "\u2028", "\u2029", " ", "\t", "\xa0", "\u3000", "\ufeff", "\x0c", "\x1c"),
    *("# c", "# c", "---", "---", "---\n", "\n---\n", "...", "...\n", "null"),
)


@dataclass(frozen=True)
class File:
    """A file and what it states. ``for_kubectl`` says that kubectl reads all that from the file as it is."""

    name: str
    data: bytes
    trees: list[Any]
    for_kubectl: bool


def spelled(trees: Iterable[Any]) -> list[str]:
    """Return trees as texts that are equal only for equal values of equal types."""
    return [json.dumps(_plain(tree), sort_keys=True) for tree in trees]


def _plain(node: Any) -> Any:
    if isinstance(node, dict):
        return {key: _plain(child) for key, child in node.items()}
    if isinstance(node, list):
        return list(map(_plain, node))
    return float(node) if isinstance(node, Float) else node


def files(seed: int, count: int) -> list[File]:
    """Return files in the order of their names."""
    rng = Random(seed)  # noqa: S311 - no secret
    return [_file(rng, f"f{number:05}") for number in range(count)]


def _file(rng: Random, name: str) -> File:
    trees = [_object(f"{name}-{number}", item=_node(rng, 2)) for number in range(rng.randint(0, 3))]
    values = [{"apiVersion": "v1", "kind": "List", "items": trees}] if trees and rng.random() < 0.25 else trees
    form = rng.choice(("yaml", "yaml", "json", "jsonnet"))
    if form == "json":
        text = rng.choice(("", "\n")).join(_json(rng, value) for value in values)
    elif form == "jsonnet":
        text = "---\n" + "\n---\n".join(json.dumps(value, indent=3) for value in values) + "\n...\n"
    else:
        text = rng.choice(_SEPARATORS).join(rng.choice(_COMMENTS) + _yaml(rng, value) for value in values)
        text = rng.choice(("", "---\n", "# c\n---\n")) + text + rng.choice(("", "---", "---\n", "# c"))
    end = rng.choice(("\n", "\n", "\r\n", "\r\r\n", "\r"))
    only_ours = (end == "\r" and "---" in text) or (form == "jsonnet" and (r"\ude00" in text or "longlong" in text))
    data = text.replace("\n", end).encode(rng.choice(("utf-8", "utf-8-sig")))
    return File(f"{name}.yaml", data, trees, not only_ours)


def _object(name: str, **more: Any) -> dict[str, Any]:
    return {"apiVersion": "example.com/v1", "kind": "Asked", "metadata": {"name": name}, **more}


def _node(rng: Random, depth: int) -> Any:
    if not depth or rng.random() < 0.2:
        return rng.choice(_SCALARS)
    below = [_node(rng, depth - 1) for _ in range(rng.randint(0, 3))]
    return below if rng.random() < 0.5 else {rng.choice(_TEXTS): node for node in below}


def _json(rng: Random, value: Any) -> str:
    text = json.dumps(value, ensure_ascii=rng.random() < 0.5, indent=rng.choice((None, 2, "\t")))
    return text.replace("/", rng.choice(("/", "\\/")))


def _yaml(rng: Random, value: Any) -> str:
    style, indent = rng.choice((None, None, "|", '"')), rng.choice((2, 4))
    return yaml.safe_dump(value, default_style=style, indent=indent, sort_keys=rng.random() < 0.5)


def damaged(seed: int, count: int) -> Iterator[bytes]:
    """Yield files with line breaks, spaces, comments and separators of all kinds strewn around their objects."""
    rng = Random(seed)  # noqa: S311 - no secret
    for number in range(count):
        pieces = rng.choices(_STRAY, k=rng.randint(1, 5))
        for name in "ab"[: rng.choice((1, 1, 2))]:
            tree = _object(f"d{number}{name}")
            forms = (json.dumps(tree), yaml.safe_dump(tree), yaml.safe_dump(tree) + "text: |+\n  x\n")
            pieces.insert(rng.randint(0, len(pieces)), rng.choice(forms))
        yield "".join(pieces).encode()


_FIRST, _LAST = (yaml.safe_dump(_object(name)) for name in ("first", "last"))
_BOTH = f"{_FIRST}---\n{_LAST}"

HALVED_BY_KUSTOMIZE = {
    _BOTH.replace("\n", "\r").encode(): "line end CR",
    _BOTH.replace("\n", "\x85").encode(): "0085",
    f"{_FIRST}--- # c\u2028{json.dumps(_object('last'))}\n".encode(): "2028",
    _BOTH.encode("utf-16"): "UTF-16",
    f"{_FIRST}...\n{_LAST}".encode(): "follows the end of a document",
    f"{json.dumps(_object('first'))}\n{json.dumps(_object('last'))}\n".encode(): "follows the end of a document",
}
"""Resources whose object ``last`` kustomize drops without a word, and a word of our refusal."""

WHOLE_FOR_KUSTOMIZE = (
    _BOTH.replace("\n", "\r\r\n").encode(),
    f"\ufeff{_FIRST}...\n---\n\ufeff{_LAST}".encode(),
    f"# c\n---\n{_LAST}---\n".replace("\n", "\r").encode(),
    _LAST.encode("utf-16"),
    f"--- {json.dumps(_object('last'))}\n".encode(),
)
