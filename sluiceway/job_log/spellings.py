"""The spellings of a secret."""

import json
import re
from base64 import b64encode, urlsafe_b64encode
from collections.abc import Iterator
from functools import lru_cache

MIN_MASKED_LENGTH = 4
"""A value with fewer characters is not concealed: ``on``, ``web`` or ``80`` stand in too many places."""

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

_UNUSUAL = re.compile(r"[^\n\r\t -~]")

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


@lru_cache(maxsize=1024)  # a value is added again with each reading of its object
def _forms(value: str) -> frozenset[str]:
    pieces = {
        piece
        for line in (value, *value.splitlines())
        if len(piece := line.strip()) >= MIN_MASKED_LENGTH
    }
    if not pieces:
        return frozenset()
    forms = {*_encoded(value), *_encoded(value.strip())}
    for piece in {*pieces, value}:
        forms.update(_spellings(piece))
    return frozenset(forms)


def _encoded(value: str) -> Iterator[str]:
    content = value.encode("utf-8", "surrogatepass")
    for encode in (b64encode, urlsafe_b64encode):
        padded = encode(content).decode("ascii")
        yield padded
        yield padded.rstrip("=")


def _within_base64(value: str) -> Iterator[str]:
    """Yield the characters that ``value`` alone decides in the base64 of a longer text, at each of three offsets."""
    content = value.encode("utf-8", "surrogatepass")
    for offset in range(3) if len(value) >= MIN_MASKED_LENGTH else ():
        first, last = (0, 2, 3)[offset], (offset + len(content)) * 4 // 3
        yield from (
            encode(bytes(offset) + content)[first:last].decode()
            for encode in (b64encode, urlsafe_b64encode)
        )


def _spellings(piece: str) -> Iterator[str]:
    yield piece
    yield piece.replace("'", "''")
    plain_json = json.dumps(piece, ensure_ascii=False)[1:-1]
    go_json = plain_json.translate(_GO_JSON_ESCAPES)
    yield plain_json
    yield go_json
    yield json.dumps(piece)[1:-1]
    yield _go_quoted(piece)
    # An annotation that holds an applied object is JSON in JSON, or JSON in %q.
    json_in_json = json.dumps(plain_json, ensure_ascii=False)[1:-1]
    yield json_in_json
    yield _go_quoted(go_json)
    if plain_json != piece:  # a file that escapes it, which YAML prints in double quotes
        yield from map(_yaml_quoted, (piece.replace("'", "''"), json_in_json, _go_quoted(piece)))
    if go_json != plain_json:  # an error that quotes the value with %q, in JSON
        yield json.dumps(_go_quoted(piece), ensure_ascii=False)[1:-1].translate(_GO_JSON_ESCAPES)
    if _UNUSUAL.search(piece):  # all others are written alike by JSON, %q and YAML
        yield _go_quoted(_go_quoted(piece))
        yield json.dumps(go_json, ensure_ascii=False)[1:-1]
        yield _yaml_quoted(piece)
        yield _yaml_quoted(go_json)
        yield "".join(_YAML_ESCAPES.get(character) or _yaml_ascii(character) for character in piece)


def _go_quoted(text: str) -> str:
    """Return ``text`` as Go's ``%q`` writes it, without the quotes."""
    if text.isprintable() and "\\" not in text and '"' not in text:
        return text
    return "".join(_GO_ESCAPES.get(character) or _go_character(character) for character in text)


def _go_character(character: str) -> str:
    if character.isprintable():
        return character
    code = ord(character)
    if code < ord(" ") or code == 0x7F:  # noqa: PLR2004  # DEL
        return f"\\x{code:02x}"
    # what four digits hold
    return f"\\u{code:04x}" if code <= 0xFFFF else f"\\U{code:08x}"  # noqa: PLR2004


def _yaml_quoted(text: str) -> str:
    """Return ``text`` as Go's YAML writes it in double quotes, without them. An emoji is not printable there."""
    return "".join(_YAML_ESCAPES.get(character) or _yaml_character(character) for character in text)


def _yaml_character(character: str) -> str:
    code = ord(character)
    if code > 0xFFFF:  # noqa: PLR2004  # what four digits hold
        return f"\\U{code:08X}"
    if code in {0xFEFF, 0xFFFE, 0xFFFF}:
        return f"\\u{code:04X}"
    # DEL, C1
    return f"\\x{code:02X}" if code < ord(" ") or 0x7F <= code < 0xA0 else character  # noqa: PLR2004


def _yaml_ascii(character: str) -> str:
    """Escape all but ASCII, as some YAML writers do with a string that has an unprintable character."""
    if character.isascii():
        return _yaml_character(character)
    escape = character.encode("ascii", "backslashreplace").decode()
    return r"\_" if character == "\xa0" else escape[:2] + escape[2:].upper()
