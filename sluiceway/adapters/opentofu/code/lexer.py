"""Splits HCL into tokens, including the code inside templates.

A template is a quoted string or a heredoc. It mixes literal text with interpolations (``${…}``)
and directives (``%{…}``), which can contain templates again.

The lexer accepts any input and takes linear time. It drops only comments and the whitespace
between tokens, so two files with the same tokens have the same meaning.
"""

import re
from collections.abc import Iterator
from typing import Literal, NamedTuple

# These names go into the seal, so they must not change.
Kind = Literal["word", "sign", "newline", "open", "close", "quoted text", "plain text"]


class Token(NamedTuple):
    """A token as it is written. Templates and interpolations open and close like brackets."""

    kind: Kind
    text: str


TEXT_KINDS = ("quoted text", "plain text")
"""The literal parts of a template. Only quoted text has backslash escapes."""

# The lexer's mode says what the innermost open bracket contains. The mode of a heredoc is its
# marker, which can't equal any of these.
_IN_CODE = ""
_IN_QUOTES = '"'
_IN_JSON_STRING = "\n"

# Go trims these characters from a line before HCL compares the line with a heredoc's marker.
_GO_WHITESPACE = (
    "\t\n\v\f\r \x85\xa0\u1680\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2007\u2008\u2009\u200a"
    "\u2028\u2029\u202f\u205f\u3000"
)
_BYTE_ORDER_MARK = "\ufeff"

# An identifier, in which any non-ASCII character except whitespace counts as a letter.
_NAME = r"(?:[^\W\d]|[^\x00-\x7f\s])(?>[\w-]|[^\x00-\x7f\s])*+"

# One token of code. The name of the group that matches is the token's kind.
_CODE_TOKEN = re.compile(
    rf"""(?P<skip>[^\S\n]++|(?:\#|//)[^\n]*+|/\*(?:.*?\*/|.*))
      | (?P<open>[(\[{{"]|<<-?(?P<marker>{_NAME})\r?\n)
      | (?P<close>[)\]}}])
      | (?P<word>[0-9]++(?:\.[0-9]++)?(?:[eE][+-]?[0-9]++)?|{_NAME})
      | (?P<newline>\n)
      | (?P<sign>.)""",
    re.VERBOSE | re.DOTALL,
)

# Literal text up to the closing quote, the end of the line, an interpolation or a directive.
_QUOTED_TEXT = re.compile(r'(?>[^\\"\n$%]++|\\.?|\$\$\{|%%\{|[$%](?!\{))*+')

# Literal text up to and including the end of the line, or up to an interpolation or a directive.
_PLAIN_TEXT = re.compile(r"(?>[^\n$%]++|\$\$\{|%%\{|[$%](?!\{))*+\n?")

# A Unicode escape, or one of _SIMPLE_ESCAPES.
_ESCAPE = re.compile(
    r'\\(?:u[0-9A-Fa-f]{4}|U00(?:0[0-9A-Fa-f]|10)[0-9A-Fa-f]{4}|[nrt"\\])|\$\$\{|%%\{'
)
_SIMPLE_ESCAPES = {
    r"\n": "\n",
    r"\r": "\r",
    r"\t": "\t",
    r"\"": '"',
    "\\\\": "\\",
    "$${": "${",
    "%%{": "%{",
}


def scan(text: str, *, is_template: bool = False) -> Iterator[tuple[Token, int]]:
    """Yield each token of ``text`` with the offset of its end.

    Set ``is_template`` for a string from a JSON file, which is a template without quotes.
    """
    modes = [_IN_JSON_STRING if is_template else _IN_CODE]
    offset = 1 if text.startswith(_BYTE_ORDER_MARK) and not is_template else 0

    while offset < len(text):
        if modes[-1] == _IN_CODE:
            match = _CODE_TOKEN.match(text, offset)
            assert match is not None  # noqa: S101 - the last alternative matches any character
            if match["skip"]:
                offset = match.end()
                continue
            token = Token(match.lastgroup, match[0])  # type: ignore[arg-type]
            inner_mode = match["marker"] or (_IN_QUOTES if token.text == '"' else _IN_CODE)
        else:
            token = _read_template_token(text, offset, modes[-1])
            inner_mode = _IN_CODE

        if token.kind == "open":
            modes.append(inner_mode)
        elif token.kind == "close" and len(modes) > 1:
            modes.pop()

        offset += len(token.text)
        yield token, offset


def _read_template_token(text: str, offset: int, mode: str) -> Token:
    if text.startswith(("${", "%{"), offset):
        return Token("open", text[offset : offset + 2])

    if mode == _IN_QUOTES:
        literal = _QUOTED_TEXT.match(text, offset)
        if literal and literal[0]:
            return Token("quoted text", literal[0])
        # This is the closing quote, or the end of the line if the quote is missing.
        return Token("close", text[offset])

    literal = _PLAIN_TEXT.match(text, offset)
    line = literal[0] if literal else text[offset]
    starts_line = offset > 0 and text[offset - 1] == "\n"
    ends_line = line.endswith("\n") or offset + len(line) == len(text)
    if starts_line and ends_line and line.strip(_GO_WHITESPACE) == mode:
        return Token("close", line.removesuffix("\n"))
    return Token("plain text", line)


def starts_template(token: Token) -> bool:
    """Return whether a token opens a quoted string or a heredoc."""
    return token.kind == "open" and token.text.startswith(('"', "<"))


def text_value(token: Token) -> str:
    """Return a literal part of a template with its escapes replaced."""
    if token.kind == "quoted text":
        return unescape(token.text)
    return token.text.replace("$${", "${").replace("%%{", "%{")


def unescape(text: str) -> str:
    """Replace the escapes of a quoted string."""
    return _ESCAPE.sub(_replace_escape, text)


def _replace_escape(match: re.Match[str]) -> str:
    escape = match[0]
    if escape in _SIMPLE_ESCAPES:
        return _SIMPLE_ESCAPES[escape]
    code_point = int(escape.lstrip("\\uU"), 16)
    return chr(code_point)
