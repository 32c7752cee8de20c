"""Turns an adapter's trees into nodes, and collects the secrets that it finds on the way."""

import re
from dataclasses import replace
from enum import Enum, auto
from typing import Any

from sluiceway.model.changes import Change
from sluiceway.model.paths import ItemName
from sluiceway.model.sides import MISSING, UNKNOWN, FieldSides, Sensitive, Unordered
from sluiceway.model.text import format_count
from sluiceway.model.value_lines import DIGEST, NOT_KNOWN, SECRET
from sluiceway.values.documents import parse_document
from sluiceway.values.guesses import guess_gaps
from sluiceway.values.names import can_be_secret, describes_secret, is_digest, is_secret_name
from sluiceway.values.nodes import Document, Withheld, identify, to_bare, walk
from sluiceway.values.redaction import decode_base64

MAX_DEPTH = 32

# These annotations repeat a whole object, with the values that were secret when it was applied.
_COPIES_OF_OBJECT = ("last-applied-configuration", "kapp.k14s.io/original")

_SELECTOR_NEIGHBOURS = {"key": ("name", "path", "secretName"), "secretKey": ("remoteRef",)}
"""Next to one of these, a key only selects an entry of a secret that is kept elsewhere."""

_OPTION = re.compile(r"--?[\w.-]+")
_PLAIN_WORD = re.compile(r"[A-Za-z][a-z]{0,11}|\d{1,5}")
_BINARY_CHARACTER = re.compile("[\x00\ud800-\udfff\ufffd]")
_LONG_BASE64 = re.compile(r"[A-Za-z0-9+/]{160,}+={0,2}")
_MIN_DISTINCT_CHARACTERS = 40


class _Suspicion(Enum):
    """Why the strings in a field are assumed to be secrets."""

    NONE = auto()
    OWN_NAME = auto()
    """As in ``password: ...``."""
    PARENT_NAME = auto()
    """As in ``passwords: {alice: ...}``."""

    def of_child(self, key: str) -> "_Suspicion":
        """Return the suspicion one level down. Keys such as ``value`` don't count as a level."""
        if is_secret_name(key):
            return _Suspicion.OWN_NAME
        if self is _Suspicion.NONE:
            return self
        if key.lower() in ("value", "values", "data", "stringdata"):
            return self
        if self is _Suspicion.OWN_NAME and not describes_secret(key):
            return _Suspicion.PARENT_NAME
        return _Suspicion.NONE


class TreeMarker:
    """Marks the trees of one row. ``secrets`` are then hidden wherever else they appear."""

    def __init__(self) -> None:
        self.secrets: set[str] = set()

    def mark_change(self, change: Change) -> Change:
        if change.sides is None:
            return change
        return replace(change, sides=tuple(map(self._mark_sides, change.sides)))

    def mark(
        self, value: Any, name: str = "", suspicion: _Suspicion = _Suspicion.NONE, depth: int = 0
    ) -> Any:
        """Return the node for a value. ``name`` is its key, or the variable that it sets."""
        if value is MISSING:
            return value
        if value is UNKNOWN:
            return Withheld(NOT_KNOWN, identify(value))
        if isinstance(value, Sensitive):
            return self._withhold_secret(value.value)
        if name.endswith(_COPIES_OF_OBJECT):
            return Withheld("(never shown)", identify(value))
        if bare := to_bare(value):
            return bare
        if isinstance(value, bytes):
            return _withhold_binary(value, len(value))
        if not isinstance(value, dict | list | tuple):
            return self._mark_string(str(value), name, suspicion, depth)

        if depth >= MAX_DEPTH:
            return self._withhold_deep_tree(value)
        if isinstance(value, dict):
            return self._mark_map(value, suspicion, depth + 1)
        return self._mark_list(value, name, suspicion, depth + 1)

    def _mark_sides(self, sides: FieldSides) -> FieldSides:
        name, suspicion = _find_name_and_suspicion(sides)
        before = self.mark(sides.before, name, suspicion)
        after = self.mark(sides.after, name, suspicion)
        return replace(sides, before=before, after=after)

    def _mark_map(self, mapping: dict[Any, Any], suspicion: _Suspicion, depth: int) -> Any:
        # To the tools, a field that is null is not set.
        children = {
            str(key): child
            for key, child in mapping.items()
            if child is not MISSING and child is not None
        }
        marked = {}
        for key, child in children.items():
            name = _find_variable_name(key, children)
            child_suspicion = suspicion.of_child(key)
            if name != key and is_secret_name(name):
                child_suspicion = _Suspicion.OWN_NAME
            elif not children.keys().isdisjoint(_SELECTOR_NEIGHBOURS.get(key, ())):
                child_suspicion = _Suspicion.NONE
            marked[key] = self.mark(child, name, child_suspicion, depth)
        return marked

    def _mark_list(self, items: Any, name: str, suspicion: _Suspicion, depth: int) -> list[Any]:
        marked = Unordered() if isinstance(items, Unordered) else list[Any]()
        previous = None
        for item in items:
            item_suspicion = (
                _Suspicion.OWN_NAME if _is_secret_argument(previous, item) else suspicion
            )
            marked.append(self.mark(item, name, item_suspicion, depth))
            previous = item
        return marked

    def _mark_string(self, text: str, name: str, suspicion: _Suspicion, depth: int) -> Any:
        if suspicion is not _Suspicion.NONE and can_be_secret(text):
            return self._withhold_secret(text)
        # Registries keep `user:password` under `auth`. Elsewhere that key names a login method.
        if name == "auth" and ":" in (decode_base64(text) or ""):
            return self._withhold_secret(text)
        if is_digest(name, text):
            return Withheld(DIGEST, identify(text))
        if size := _measure_binary(text):
            return _withhold_binary(text, size)

        if parsed := parse_document(text):
            language, tree = parsed
            marked = self.mark(tree, depth=depth + 1)
            scalars = _list_scalars(tree, include_keys=True)
            return Document(text, language, marked, "\0".join(scalars))
        self._collect_guesses(text)
        return text

    def _withhold_secret(self, value: Any) -> Withheld:
        for text in _list_scalars(value):
            self.secrets.add(text)
            self._collect_guesses(text)
        return Withheld(SECRET, identify(value))

    def _withhold_deep_tree(self, tree: Any) -> Withheld:
        for key, node in walk(tree):
            is_guessed = isinstance(node, str) and is_secret_name(key) and can_be_secret(node)
            if is_guessed or isinstance(node, Sensitive):
                self.secrets.update(_list_scalars(node))
        return Withheld(f"(folded: nested more than {MAX_DEPTH} levels deep)", identify(tree))

    def _collect_guesses(self, text: str) -> None:
        for start, end, replacement in guess_gaps(text):
            guess = text[start:end]
            # In prose such as "the token: see below", a guess hits a word that is everywhere.
            is_prose = _PLAIN_WORD.fullmatch(guess) and text[start - 1 : start] == " "
            if replacement == SECRET and not is_prose:
                self.secrets.add(guess)


def _find_name_and_suspicion(sides: FieldSides) -> tuple[str, _Suspicion]:
    """Derive both from a field's path. The name of ``env[TOKEN].value`` is ``TOKEN``."""
    name = ""
    suspicion = _Suspicion.NONE
    item_name = ""
    for segment in sides.path:
        if isinstance(segment, ItemName):
            item_name = segment
        elif isinstance(segment, str):
            name = item_name if item_name and segment.lower() == "value" else segment
            suspicion = _Suspicion.OWN_NAME if is_secret_name(name) else suspicion.of_child(segment)
            item_name = ""

    if sides.key and is_secret_name(sides.key):
        suspicion = _Suspicion.OWN_NAME
    return sides.key or name, suspicion


def _find_variable_name(key: str, mapping: dict[str, Any]) -> str:
    """Return the name for the ``value`` of a pair such as ``{name, value}``, or else ``key``."""
    if not key.lower().endswith("value"):
        return key
    prefix = key[: -len("value")]
    for name_key in ("name", "Name", "key", "Key", f"{prefix}Name", f"{prefix}Key"):
        if isinstance(mapping.get(name_key), str):
            return str(mapping[name_key])
    return key


def _is_secret_argument(previous: Any, item: Any) -> bool:
    """Check for the item after an option such as ``--password``, unless it is the next option."""
    is_after_option = isinstance(previous, str) and _OPTION.fullmatch(previous) is not None
    is_option = isinstance(item, str) and item.startswith("--")
    return is_after_option and is_secret_name(previous) and not is_option


def _list_scalars(tree: Any, *, include_keys: bool = False) -> list[str]:
    scalars = []
    for key, node in walk(tree):
        if include_keys:
            scalars.append(key)
        if bare := to_bare(node):
            scalars.append(bare.text)
        elif isinstance(node, str):
            scalars.append(node)
    return scalars


def _measure_binary(text: str) -> int:
    """Return the size of binary data, which may be in base64, or 0 for a text."""
    if _BINARY_CHARACTER.search(text):
        return len(text.encode("utf-8", "replace"))
    is_encoded = _LONG_BASE64.fullmatch(text) and len(set(text)) >= _MIN_DISTINCT_CHARACTERS
    if is_encoded and decode_base64(text) is None:
        return len(text.rstrip("=")) * 3 // 4
    return 0


def _withhold_binary(value: str | bytes, size: int) -> Withheld:
    return Withheld(f"(binary data, {format_count(size, 'byte')})", identify(value))
