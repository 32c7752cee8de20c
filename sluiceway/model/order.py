"""Sorting: by UTF-16 code unit wherever the order is stored or hashed, and with numbers as numbers for people."""

import re
from collections.abc import Callable, Iterable
from typing import TypeVar

T = TypeVar("T")


def code_unit_key(text: str) -> bytes:
    """Return a sort key that orders text by UTF-16 code unit.

    Python orders ``str`` by code point, which differs for characters above U+FFFF.
    Lone surrogates are kept, so every ``str`` has a key.
    """
    return text.encode("utf-16-be", "surrogatepass")


def by_code_unit(items: Iterable[T], key: Callable[[T], str] = str) -> list[T]:
    """Return ``items`` sorted by the UTF-16 code units of ``key(item)``."""
    return sorted(items, key=lambda item: code_unit_key(key(item)))


def sorted_unique(texts: Iterable[str]) -> tuple[str, ...]:
    """Return ``texts`` without duplicates, sorted by code unit."""
    return tuple(sorted(set(texts), key=code_unit_key))


def natural_key(text: str) -> bytes:
    """Return a sort key that puts ``rules[7]`` before ``rules[10]``."""
    return code_unit_key(re.sub("[0-9]+", lambda number: number[0].zfill(12), text))
