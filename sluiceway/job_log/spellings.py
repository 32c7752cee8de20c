"""Lists the ways in which a tool may print a secret.

A tool rarely prints a value verbatim. Kubernetes stores it in base64, an error quotes it with Go's
``%q``, a diff shows it as YAML, and an annotation holds it as JSON inside JSON. The quoting
functions here reproduce those encoders, without the surrounding quotes.
"""

import json
import re
from base64 import b64encode, urlsafe_b64encode
from collections.abc import Iterator
from functools import lru_cache

MIN_MASKED_LENGTH = 4
"""Shorter values are not masked, because ``on``, ``web`` or ``80`` appear in too many places."""

_BASE64_ENCODERS = (b64encode, urlsafe_b64encode)
_UNUSUAL_CHARACTER = re.compile(r"[^\n\r\t -~]")
"""A character that JSON, ``%q`` and YAML may each escape differently."""

_DELETE = 0x7F
_END_OF_C1_CONTROLS = 0xA0
_MAX_FOUR_DIGIT_CODE = 0xFFFF
_BOM_AND_NONCHARACTERS = {0xFEFF, 0xFFFE, 0xFFFF}

_GO_ESCAPES = {
    "\a": r"\a",
    "\b": r"\b",
    "\f": r"\f",
    "\n": r"\n",
    "\r": r"\r",
    "\t": r"\t",
    "\v": r"\v",
    "\\": r"\\",
    '"': r"\"",
}
_YAML_ESCAPES = {
    **_GO_ESCAPES,
    "\0": r"\0",
    "\x1b": r"\e",
    "\x85": r"\N",
    "\u2028": r"\L",
    "\u2029": r"\P",
}
_GO_JSON_ESCAPES = str.maketrans(
    {"<": r"\u003c", ">": r"\u003e", "&": r"\u0026", "\u2028": r"\u2028", "\u2029": r"\u2029"}
)


# An adapter registers a value again each time it reads the object, so the result is cached.
@lru_cache(maxsize=1024)
def list_spellings(value: str) -> frozenset[str]:
    """Return the value in base64, and the value and each of its lines in every style of quoting."""
    stripped_pieces = (piece.strip() for piece in (value, *value.splitlines()))
    pieces = {piece for piece in stripped_pieces if len(piece) >= MIN_MASKED_LENGTH}
    if not pieces:
        return frozenset()

    spellings = {*_base64_spellings(value), *_base64_spellings(value.strip())}
    for piece in {*pieces, value}:
        spellings.update(_quoted_spellings(piece))
    return frozenset(spellings)


def list_base64_fragments(value: str) -> Iterator[str]:
    """Yield what the value looks like inside the base64 of a longer string.

    Base64 encodes three bytes as four characters, so the value can have three alignments. Each
    fragment has only the characters that don't depend on the neighbouring bytes.
    """
    if len(value) < MIN_MASKED_LENGTH:
        return

    content = value.encode("utf-8", "surrogatepass")
    for preceding_bytes, start in ((0, 0), (1, 2), (2, 3)):
        aligned = bytes(preceding_bytes) + content
        end = len(aligned) * 4 // 3
        for encode in _BASE64_ENCODERS:
            yield encode(aligned)[start:end].decode()


def _base64_spellings(value: str) -> Iterator[str]:
    content = value.encode("utf-8", "surrogatepass")
    for encode in _BASE64_ENCODERS:
        padded = encode(content).decode("ascii")
        yield padded
        yield padded.rstrip("=")


def _quoted_spellings(text: str) -> Iterator[str]:
    single_quoted = text.replace("'", "''")
    json_quoted = _quote_json(text)
    go_json_quoted = json_quoted.translate(_GO_JSON_ESCAPES)
    ascii_json_quoted = json.dumps(text)[1:-1]
    go_quoted = _quote_go(text)
    yield from (text, single_quoted, json_quoted, go_json_quoted, ascii_json_quoted, go_quoted)

    # An annotation that holds an applied object is JSON inside JSON, or JSON inside %q.
    json_in_json = _quote_json(json_quoted)
    yield json_in_json
    yield _quote_go(go_json_quoted)

    # A file may contain the value in escaped form, and YAML prints that file in double quotes.
    if json_quoted != text:
        yield from map(_quote_yaml, (single_quoted, json_in_json, go_quoted))

    # An error may quote the value with %q and then be printed as JSON.
    if go_json_quoted != json_quoted:
        yield _quote_json(go_quoted).translate(_GO_JSON_ESCAPES)

    if _UNUSUAL_CHARACTER.search(text):
        yield _quote_go(go_quoted)
        yield _quote_json(go_json_quoted)
        yield _quote_yaml(text)
        yield _quote_yaml(go_json_quoted)
        yield _quote_yaml_as_ascii(text)


def _quote_json(text: str) -> str:
    return json.dumps(text, ensure_ascii=False)[1:-1]


def _quote_go(text: str) -> str:
    if text.isprintable() and "\\" not in text and '"' not in text:
        return text
    return "".join(map(_escape_for_go, text))


def _escape_for_go(character: str) -> str:
    if character in _GO_ESCAPES:
        return _GO_ESCAPES[character]
    if character.isprintable():
        return character

    code = ord(character)
    if code < ord(" ") or code == _DELETE:
        return f"\\x{code:02x}"
    return f"\\u{code:04x}" if code <= _MAX_FOUR_DIGIT_CODE else f"\\U{code:08x}"


def _quote_yaml(text: str) -> str:
    """Escape as Go's YAML library does in double quotes. It treats emoji as unprintable."""
    return "".join(map(_escape_for_yaml, text))


def _escape_for_yaml(character: str) -> str:
    if character in _YAML_ESCAPES:
        return _YAML_ESCAPES[character]

    code = ord(character)
    if code > _MAX_FOUR_DIGIT_CODE:
        return f"\\U{code:08X}"
    if code in _BOM_AND_NONCHARACTERS:
        return f"\\u{code:04X}"
    if code < ord(" ") or _DELETE <= code < _END_OF_C1_CONTROLS:
        return f"\\x{code:02X}"
    return character


def _quote_yaml_as_ascii(text: str) -> str:
    """Escape all non-ASCII characters, as some YAML writers do if any character is unprintable."""
    return "".join(map(_escape_for_ascii_yaml, text))


def _escape_for_ascii_yaml(character: str) -> str:
    if character.isascii() or character in _YAML_ESCAPES:
        return _escape_for_yaml(character)
    if character == "\N{NO-BREAK SPACE}":
        return r"\_"

    escape = character.encode("ascii", "backslashreplace").decode()
    prefix, digits = escape[:2], escape[2:]
    return prefix + digits.upper()
