"""Splits HCL into tokens, also inside templates. It never fails, and takes linear time.

Only comments and the blanks between tokens are dropped, so two files with the same tokens mean the same.
"""

import re
from collections.abc import Iterator
from typing import Literal, NamedTuple

Kind = Literal["word", "sign", "newline", "open", "close", "quoted text", "plain text"]


class Token(NamedTuple):
    """A token as it is written. Quotes, heredocs and interpolations open and close like brackets."""

    kind: Kind
    text: str


TEXT_KINDS = ("quoted text", "plain text")
"""The literal parts of a template. Only quoted text has backslash escapes."""

_SPACES = "\t\n\v\f\r \x85\xa0\u1680\u2028\u2029\u202f\u205f\u3000" + "".join(
    map(chr, range(0x2000, 0x200B))
)
"""What Go trims from a line before HCL compares it with a heredoc's marker."""

_NAME = r"(?:[^\W\d]|[^\x00-\x7f\s])(?:[\w-]|[^\x00-\x7f\s])*+"
_CODE = re.compile(
    rf"""(?P<skip>[^\S\n]++|(?:\#|//)[^\n]*+|/\*(?:.*?\*/|.*))
      | (?P<open>[(\[{{"]|<<-?(?P<marker>{_NAME})\r?\n)
      | (?P<close>[)\]}}])
      | (?P<word>[0-9]++(?:\.[0-9]++)?(?:[eE][+-]?[0-9]++)?|{_NAME})
      | (?P<newline>\n)
      | (?P<sign>.)""",
    re.VERBOSE | re.DOTALL,
)
_QUOTED_TEXT = re.compile(r'(?:[^\\"\n$%]++|\\.?|\$\$\{|%%\{|[$%](?!\{))*+')
_LINE_OF_TEXT = re.compile(r"(?:[^\n$%]++|\$\$\{|%%\{|[$%](?!\{))*+\n?")
_ESCAPE = re.compile(
    r'\\(?:u[0-9A-Fa-f]{4}|U00(?:0[0-9A-Fa-f]|10)[0-9A-Fa-f]{4}|[nrt"\\])|\$\$\{|%%\{'
)
_ESCAPED = {
    r"\n": "\n",
    r"\r": "\r",
    r"\t": "\t",
    r"\"": '"',
    "\\\\": "\\",
    "$${": "${",
    "%%{": "%{",
}

_IN_CODE, _IN_QUOTES, _IN_JSON_STRING = "", '"', "\n"
"""What a bracket holds. For a heredoc it is the marker."""


def scan(text: str, *, is_template: bool = False) -> Iterator[tuple[Token, int]]:
    """Yield each token with the offset of its end. A string of a JSON file ``is_template``, without its quotes."""
    modes = [_IN_JSON_STRING if is_template else _IN_CODE]
    offset = int(text.startswith("\ufeff") and not is_template)
    while offset < len(text):
        if modes[-1] != _IN_CODE:
            token = _template_token(text, offset, modes[-1])
            inner_mode = _IN_CODE
        else:
            match = _CODE.match(text, offset)
            assert match is not None  # noqa: S101 - the last alternative takes any character
            if match["skip"]:
                offset = match.end()
                continue
            token = Token(match.lastgroup, match[0])  # type: ignore[arg-type]
            inner_mode = match["marker"] or (_IN_QUOTES if match[0] == '"' else _IN_CODE)
        if token.kind == "open":
            modes.append(inner_mode)
        elif token.kind == "close" and len(modes) > 1:
            modes.pop()
        offset += len(token.text)
        yield token, offset


def _template_token(text: str, offset: int, mode: str) -> Token:
    if text.startswith(("${", "%{"), offset):
        return Token("open", text[offset : offset + 2])
    if mode == _IN_QUOTES:
        literal = _QUOTED_TEXT.match(text, offset)
        return (
            Token("quoted text", literal[0])
            if literal and literal[0]
            else Token("close", text[offset])
        )
    match = _LINE_OF_TEXT.match(text, offset)
    line = match[0] if match else text[offset]
    is_whole_line = text[offset - 1 : offset] == "\n" and (
        line.endswith("\n") or offset + len(line) == len(text)
    )
    if is_whole_line and line.strip(_SPACES) == mode:
        return Token("close", line.removesuffix("\n"))
    return Token("plain text", line)


def starts_template(token: Token) -> bool:
    """Tell whether a token opens a quoted string or a heredoc."""
    return token.kind == "open" and token.text[0] in '"<'


def text_value(token: Token) -> str:
    """Return the characters that a literal part of a template stands for."""
    if token.kind == "quoted text":
        return unescape(token.text)
    return token.text.replace("$${", "${").replace("%%{", "%{")


def unescape(text: str) -> str:
    """Replace the escapes of a quoted string."""
    return _ESCAPE.sub(
        lambda escape: _ESCAPED.get(escape[0]) or chr(int(escape[0].lstrip("\\uU"), 16)), text
    )
