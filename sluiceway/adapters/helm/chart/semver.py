"""Versions of charts, and the ranges in which a chart lists those of its dependencies: ``2.x.x``, ``>=1.2 <2``."""

import re
from itertools import takewhile

Order = tuple[tuple[int, ...], bool, tuple[tuple[bool, int, str], ...]]
"""The three numbers, whether it is a release, and the parts of a pre-release."""

_LONGEST = 512
_VERSION = r"v?((?:[0-9]++|[xX*])(?:\.(?:[0-9]++|[xX*])){0,2})(?:-([0-9A-Za-z.-]++))?(?:\+[0-9A-Za-z.-]++)?"
_TERM = rf"(!=|[<>]=?|=[<>]?|~>?|\^|)\s*+{_VERSION}(?:[\s,]++|\Z)"


def order(version: str) -> Order | None:
    """Return what sorts versions as helm does; None for what is none."""
    found = re.fullmatch(_VERSION, version) if len(version) <= _LONGEST else None
    if found is None or not found[1].replace(".", "").isdigit():
        return None
    return _order(_stated(found[1]), found[2] or "")


def allows(wanted: str, version: str) -> bool:
    """Tell whether ``version`` is in the range ``wanted``. Nothing is in one that can't be read."""
    found = order(version)
    if found is None or len(wanted) > _LONGEST:
        return False
    choices = [
        re.sub(r"([^\s,]+)\s+-\s+", r">=\1 <=", choice.strip()) for choice in wanted.split("||")
    ]
    readable = all(re.fullmatch(f"(?:{_TERM})+", choice) for choice in choices)
    return readable and any(_meets_all(re.findall(_TERM, choice), found) for choice in choices)


def _meets_all(terms: list[tuple[str, str, str]], version: Order) -> bool:
    """Hold a version against terms; a pre-release counts only where one of them names a pre-release."""
    counts = version[1] or any(early for _, _, early in terms)
    return counts and all(
        _meets(sign, _stated(numbers), early, version) for sign, numbers, early in terms
    )


def _meets(sign: str, stated: tuple[int, ...], early: str, version: Order) -> bool:
    lowest, numbers = _order(stated, early), version[0]

    def shares(count: int) -> bool:
        return version >= lowest and numbers[: min(count, len(stated))] == stated[:count]

    exact = len(stated) == len(numbers)
    equal = version == lowest if exact else shares(len(stated))
    above = version > lowest and not equal
    return {
        "": equal,
        "=": equal,
        "!=": not equal,
        ">": above,
        "<": version < lowest,
        ">=": version >= lowest,
        "<=": not above,
        "~": shares(0 if stated == (0, 0, 0) else 2),
        "^": shares(next((place for place, number in enumerate(stated, 1) if number), len(stated))),
    }[{"=>": ">=", "=<": "<=", "~>": "~"}.get(sign, sign)]


def _stated(numbers: str) -> tuple[int, ...]:
    """Return the numbers before the first wildcard."""
    return tuple(map(int, takewhile(str.isdigit, numbers.split("."))))


def _order(stated: tuple[int, ...], early: str) -> Order:
    parts = (
        (False, int(part), "") if part.isdigit() else (True, 0, part) for part in early.split(".")
    )
    return (*stated, 0, 0, 0)[:3], not early, tuple(parts)
