"""Interprets unquoted YAML scalars as kubectl and helm do.

Both parse YAML with Go's yaml.v2, and sigs.k8s.io/yaml then converts the result to JSON. The rules
differ from PyYAML's: ``y`` and ``on`` are booleans, ``08`` is a number, and a date or ``12:30:45``
is a string. Two different values never become equal here, because integers are exact and a float
is kept as a string (:class:`~sluiceway.model.trees.Float`).
"""

import json
import math
import re
import struct
from typing import NoReturn

from sluiceway.model.trees import Float

Resolved = str | int | bool | float | None
"""A scalar as Go's YAML parser returns it, before the conversion to JSON."""

_TRUE = frozenset({"y", "Y", "yes", "Yes", "YES", "true", "True", "TRUE", "on", "On", "ON"})
_FALSE = frozenset({"n", "N", "no", "No", "NO", "false", "False", "FALSE", "off", "Off", "OFF"})
_NULL = frozenset({"", "~", "null", "Null", "NULL"})

KEYWORDS = _TRUE | _FALSE | _NULL

LETTERS = frozenset("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz")
"""A scalar that starts with one of these is a string, unless it is one of the ``KEYWORDS``."""

_NON_FINITE = {
    **dict.fromkeys((".inf", ".Inf", ".INF", "+.inf", "+.Inf", "+.INF"), math.inf),
    **dict.fromkeys(("-.inf", "-.Inf", "-.INF"), -math.inf),
    **dict.fromkeys((".nan", ".NaN", ".NAN"), math.nan),
}

_NUMBER_START = frozenset("+-.0123456789")
_FLOAT = re.compile(r"[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?\Z")
_FLOAT_WITH_LEADING_POINT = re.compile(r"\.[0-9]+(_[0-9]+)*([eE][-+]?[0-9]+(_[0-9]+)*)?\Z")
"""In this form Go allows an underscore only between digits. In other numbers it drops them all."""
_DECIMAL_INTEGER = re.compile(r"[-+]?(0|[1-9][0-9]{0,24})\Z")
_PREFIXED_INTEGER = re.compile(r"[-+]?(0[xX][0-9a-fA-F]+|0[bB][01]+|0[oO]?[0-7]+)\Z")
_BINARY_WITH_INNER_SIGN = re.compile(r"0b([-+][01]+)\Z")

_INT64_LIMIT = 2**63
_UINT64_LIMIT = 2**64

_MAX_FLOAT32_DECIMALS = 9
_EXPONENTS_WRITTEN_OUT = range(-4, 6)
"""Outside of this range, Go's shortest format for a float uses an exponent."""


def resolve(text: str) -> Resolved:
    """Return the value of an unquoted scalar."""
    if text in _NULL:
        return None
    if text in _TRUE:
        return True
    if text in _FALSE:
        return False
    return _resolve_number(text) if text[0] in _NUMBER_START else text


def _resolve_number(text: str) -> str | int | float:
    """Return the number that ``text`` spells, or ``text`` itself if it spells none."""
    if text in _NON_FINITE:
        return _NON_FINITE[text]

    digits = text.replace("_", "")
    if text[0] == ".":
        is_float = _FLOAT_WITH_LEADING_POINT.match(text)
    else:
        integer = _parse_integer(digits)
        if integer is not None:
            return integer
        is_float = _FLOAT.match(digits)

    if not is_float:
        return text
    value = float(digits)
    return value if math.isfinite(value) else text


def _parse_integer(digits: str) -> int | None:
    """Return an integer that fits into 64 bits, or None."""
    if _DECIMAL_INTEGER.match(digits):
        value = int(digits)
    elif _PREFIXED_INTEGER.match(digits):
        value = _parse_prefixed_integer(digits)
    elif binary := _BINARY_WITH_INNER_SIGN.match(digits):
        value = int(binary[1], 2)
    else:
        return None

    # Go parses a number as unsigned only if it has no sign.
    upper_limit = _INT64_LIMIT if digits[0] == "+" else _UINT64_LIMIT
    return value if -_INT64_LIMIT <= value < upper_limit else None


def _parse_prefixed_integer(digits: str) -> int:
    unsigned = digits.lstrip("+-").lower()
    # A bare leading zero means octal, which Python doesn't detect by itself.
    base = 0 if unsigned.startswith(("0x", "0b", "0o")) else 8
    value = int(unsigned, base)
    return -value if digits[0] == "-" else value


# Values in JSON


def json_value(resolved: Resolved) -> str | int | bool | Float | None:
    """Convert a resolved scalar to its JSON value. Raises ``ValueError`` for infinity and NaN."""
    if not isinstance(resolved, float):
        return resolved
    if not math.isfinite(resolved):
        raise ValueError
    if resolved.is_integer() and -_INT64_LIMIT < resolved < _INT64_LIMIT:
        return _whole_float_to_int(resolved)
    return Float(repr(resolved))


def _whole_float_to_int(value: float) -> int:
    """Convert as Go writes it: the fewest digits that identify the float, padded with zeros."""
    mantissa, _, exponent = repr(value).partition("e")
    if not exponent:
        return int(value)
    integer_part, _, fraction = mantissa.partition(".")
    return int(integer_part + fraction + "0" * (int(exponent) - len(fraction)))


def _parse_json_number(digits: str) -> int | Float:
    integer = _parse_integer(digits)
    value = json_value(float(digits) if integer is None else integer)
    assert isinstance(value, int | Float)  # noqa: S101 - the argument was a number
    return value


def _reject_constant(_name: str) -> NoReturn:
    raise ValueError


JSON = json.JSONDecoder(
    parse_float=_parse_json_number, parse_int=_parse_json_number, parse_constant=_reject_constant
)
"""Gives a JSON number the same value as in YAML. Rejects ``NaN`` and ``Infinity``, as Go does."""


# Keys in JSON


def key_string(resolved: Resolved) -> str:
    """Convert a resolved scalar to a JSON key, which is always a string.

    Raises ``ValueError`` for null and for an integer that exceeds a signed 64-bit integer.
    """
    if resolved is None or (isinstance(resolved, int) and resolved >= _INT64_LIMIT):
        raise ValueError
    if isinstance(resolved, bool):
        return "true" if resolved else "false"
    return _format_float_key(resolved) if isinstance(resolved, float) else str(resolved)


def _format_float_key(value: float) -> str:
    """Format a float as kubectl does for a key: with 32 bits, in Go's shortest format."""
    if math.isnan(value):
        return ".nan"
    rounded = _to_float32(value)
    if math.isinf(rounded):
        return ".inf" if rounded > 0 else "-.inf"

    decimals = _fewest_decimals(rounded)
    scientific = f"{rounded:.{decimals}e}"
    exponent = int(scientific.partition("e")[2])
    if exponent in _EXPONENTS_WRITTEN_OUT:
        return f"{rounded:.{max(decimals - exponent, 0)}f}"
    return scientific


def _fewest_decimals(float32: float) -> int:
    """Return how many decimals scientific notation needs to identify a 32-bit float."""
    for decimals in range(_MAX_FLOAT32_DECIMALS):
        if _to_float32(float(f"{float32:.{decimals}e}")) == float32:
            return decimals
    return _MAX_FLOAT32_DECIMALS


def _to_float32(value: float) -> float:
    try:
        return float(struct.unpack("f", struct.pack("f", value))[0])
    except OverflowError:
        return math.copysign(math.inf, value)
