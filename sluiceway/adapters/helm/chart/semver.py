"""Compares chart versions, and matches them against ranges such as ``2.x.x`` or ``>=1.2 <2``.

This follows Masterminds/semver, the library that helm uses.
"""

import re
from itertools import takewhile
from typing import NamedTuple

_MAX_LENGTH = 512

_NUMBER_OR_WILDCARD = r"(?:[0-9]++|[xX*])"
_VERSION = (
    rf"v?(?P<numbers>{_NUMBER_OR_WILDCARD}(?:\.{_NUMBER_OR_WILDCARD}){{0,2}})"
    r"(?:-(?P<prerelease>[0-9A-Za-z.-]++))?"
    r"(?:\+[0-9A-Za-z.-]++)?"
)
_CONSTRAINT = rf"(?P<operator>!=|[<>]=?|=[<>]?|~>?|\^|)\s*+{_VERSION}(?:[\s,]++|\Z)"
_HYPHEN_RANGE = r"([^\s,]+)\s+-\s+"


class Version(NamedTuple):
    """A version. The order of the fields makes these tuples sort as helm sorts versions."""

    numbers: tuple[int, ...]
    is_release: bool
    prerelease: tuple[tuple[bool, int, str], ...]
    """A sort key for each part, in which numbers come before words."""


def parse_version(text: str) -> Version | None:
    match = re.fullmatch(_VERSION, text) if len(text) <= _MAX_LENGTH else None
    if match is None or not match["numbers"].replace(".", "").isdigit():
        return None
    return _make_version(_parse_numbers(match["numbers"]), match["prerelease"] or "")


def allows(version_range: str, version_text: str) -> bool:
    """Check whether a version is in a range. A range that can't be parsed allows nothing."""
    version = parse_version(version_text)
    if version is None or len(version_range) > _MAX_LENGTH:
        return False

    alternatives = [
        re.sub(_HYPHEN_RANGE, r">=\1 <=", alternative.strip())
        for alternative in version_range.split("||")
    ]
    if not all(re.fullmatch(f"(?:{_CONSTRAINT})+", alternative) for alternative in alternatives):
        return False
    return any(_meets_all(version, alternative) for alternative in alternatives)


def _meets_all(version: Version, constraints_text: str) -> bool:
    constraints = list(re.finditer(_CONSTRAINT, constraints_text))
    # A pre-release matches only if one of the constraints names a pre-release.
    if not version.is_release and not any(constraint["prerelease"] for constraint in constraints):
        return False
    return all(_meets(version, constraint) for constraint in constraints)


def _meets(version: Version, constraint: re.Match[str]) -> bool:
    fixed = _parse_numbers(constraint["numbers"])
    lowest = _make_version(fixed, constraint["prerelease"] or "")

    def shares_prefix(length: int) -> bool:
        prefix = fixed[:length]
        return version >= lowest and version.numbers[: len(prefix)] == prefix

    has_wildcard = len(fixed) < len(version.numbers)
    is_equal = shares_prefix(len(fixed)) if has_wildcard else version == lowest
    is_above = version > lowest and not is_equal

    match constraint["operator"]:
        case "!=":
            return not is_equal
        case ">":
            return is_above
        case "<":
            return version < lowest
        case ">=" | "=>":
            return version >= lowest
        case "<=" | "=<":
            return not is_above
        case "~" | "~>":
            # The major and minor version are fixed, but ~0.0.0 allows everything.
            return shares_prefix(0 if fixed == (0, 0, 0) else 2)
        case "^":
            # Everything up to the first number that is not zero is fixed.
            leading_zeros = len(list(takewhile(lambda number: number == 0, fixed)))
            return shares_prefix(leading_zeros + 1)
        case _:
            return is_equal


def _parse_numbers(text: str) -> tuple[int, ...]:
    """Return the numbers before the first wildcard."""
    return tuple(map(int, takewhile(str.isdigit, text.split("."))))


def _make_version(numbers: tuple[int, ...], prerelease: str) -> Version:
    parts = tuple(
        (False, int(part), "") if part.isdigit() else (True, 0, part)
        for part in prerelease.split(".")
    )
    padded_numbers = (*numbers, 0, 0, 0)[:3]
    return Version(padded_numbers, is_release=not prerelease, prerelease=parts)
