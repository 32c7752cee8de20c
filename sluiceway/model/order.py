"""Sort orders for strings.

Everything that is stored or hashed is sorted by UTF-16 code unit. Lists that are only displayed
can use the natural order, in which numbers compare as numbers.
"""

import re
from collections.abc import Callable, Iterable
from typing import TypeVar

T = TypeVar("T")


def code_unit_key(text: str) -> bytes:
    """Return a key that sorts strings by UTF-16 code unit.

    Python sorts by code point, which gives a different order for characters above U+FFFF. Lone
    surrogates are kept, so that every string has a key.
    """
    return text.encode("utf-16-be", "surrogatepass")


def natural_key(text: str) -> bytes:
    """Return a key that sorts ``rules[7]`` before ``rules[10]``."""
    padded = re.sub("[0-9]+", lambda digits: digits[0].zfill(12), text)
    return code_unit_key(padded)


def sort_by_code_unit(items: Iterable[T], key: Callable[[T], str] = str) -> list[T]:
    """Sort ``items`` by the UTF-16 code units of ``key(item)``."""
    return sorted(items, key=lambda item: code_unit_key(key(item)))


def sorted_unique(strings: Iterable[str]) -> tuple[str, ...]:
    """Remove duplicates, and sort by UTF-16 code unit."""
    return tuple(sorted(set(strings), key=code_unit_key))
