"""Reads the outline of HCL: blocks, attributes, and the texts in each expression. Nothing is evaluated.

It never fails, and takes linear time. What the tools would refuse gives some outline; they tell what is wrong.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field

_TOKEN = re.compile(
    r"""(?P<skip>[^\S\n]++|(?:\#|//)[^\n]*+|/\*(?:.*?\*/|.*))
      | (?P<heredoc><<-?(?P<marker>[^\W\d][\w-]*+)\r?\n)
      | (?P<word>\w[\w-]*+)
      | .""",
    re.VERBOSE | re.DOTALL,
)
_IN_QUOTES = re.compile(r'\\.|\$\$\{|%%\{|[$%]\{|["\n]')
_ESCAPE = re.compile(r'\\(?:u[0-9A-Fa-f]{4}|U000[0-9A-Fa-f]{5}|[nrt"\\])|\$\$\{|%%\{')
_ESCAPED = {r"\n": "\n", r"\r": "\r", r"\t": "\t", r"\"": '"', "\\\\": "\\", "$${": "${", "%%{": "%{"}
_OPENING, _CLOSING = frozenset("([{"), frozenset(")]}")


class Quoted(str):
    """A token that is a text, without its quotes and escapes. An interpolation stands in it as it is written."""

    __slots__ = ()


Expression = tuple[str, ...]
"""The tokens of an expression: words, signs and :class:`Quoted` texts."""


@dataclass(slots=True)
class Block:
    """A block, or the body of a whole file."""

    type: str = ""
    labels: tuple[str, ...] = ()
    attributes: dict[str, Expression] = field(default_factory=dict, repr=False)
    blocks: list["Block"] = field(default_factory=list, repr=False)

    def of(self, *types: str) -> list["Block"]:
        """Return the blocks of these types that stand right in this one."""
        return [block for block in self.blocks if block.type in types]

    def text(self, name: str) -> str:
        """Return an attribute that is one text or one word, such as ``true``; else nothing."""
        tokens = self.attributes.get(name, ())
        return tokens[0] if len(tokens) == 1 else ""

    def all_attributes(self) -> Iterator[tuple[str, Expression]]:
        """Yield the attributes of this block and of all inside it."""
        waiting = [self]
        while waiting:
            block = waiting.pop()
            yield from block.attributes.items()
            waiting += reversed(block.blocks)


def parse(text: str) -> Block:
    """Return the body of a file."""
    opened = [Block()]
    head: list[str] = []
    tokens = tokens_of(text)
    for token in tokens:
        sign = "" if isinstance(token, Quoted) else token
        if sign == "=" and len(head) == 1:
            opened[-1].attributes[head[0]], sign = _expression(tokens)
        elif sign == "{":
            opened.append(Block(head[0] if head else "", tuple(head[1:])))
            opened[-2].blocks.append(opened[-1])
        elif sign not in ("\n", "}"):
            head.append(token)
            continue
        if sign == "}" and len(opened) > 1:
            opened.pop()
        head = []
    return opened[0]


def _expression(tokens: Iterator[str]) -> tuple[Expression, str]:
    """Return the expression that comes next, and the sign that ended it."""
    found: list[str] = []
    depth = 0
    for token in tokens:
        sign = "" if isinstance(token, Quoted) else token
        if not depth and sign in ("\n", "}"):
            return tuple(found), sign
        depth = max(0, depth + (sign in _OPENING) - (sign in _CLOSING))
        if sign != "\n":
            found.append(token)
    return tuple(found), ""


def tokens_of(text: str) -> Iterator[str]:
    """Yield the words, signs, line ends and texts of ``text``."""
    at = int(text.startswith("\ufeff"))
    while found := _TOKEN.match(text, at):
        at = found.end()
        if found["heredoc"]:
            end, at = _heredoc_end(text, found)
            yield Quoted(text[found.end() : end])
        elif found[0] == '"':
            at = _closing_quote(text, at) + 1
            yield Quoted(_ESCAPE.sub(_unescaped, text[found.end() : at - 1]))
        elif not found["skip"]:
            yield found[0]


def _unescaped(escape: re.Match[str]) -> str:
    return _ESCAPED.get(escape[0]) or chr(int(escape[0].lstrip("\\uU"), 16))


def _heredoc_end(text: str, start: re.Match[str]) -> tuple[int, int]:
    """Return where the last line of a heredoc begins and ends."""
    at = start.end()
    while at < len(text):
        end = text.find("\n", at)
        end = len(text) if end < 0 else end
        if text[at:end].strip() == start["marker"]:
            return at, end
        at = end + 1
    return len(text), len(text)


def _closing_quote(text: str, at: int) -> int:
    """Return where the text that goes on at ``at`` ends. Its interpolations may hold texts of their own."""
    inside = ['"']
    while found := _IN_QUOTES.search(text, at) if inside[-1] == '"' else _TOKEN.match(text, at):
        at, sign = found.end(), found[0]
        if inside[-1] == '"':
            if sign in ('"', "\n"):
                inside.pop()
            elif sign in ("${", "%{"):
                inside.append("{")
        elif found["heredoc"]:
            at = _heredoc_end(text, found)[1]
        elif sign in ('"', "{"):
            inside.append(sign)
        elif sign == "}":
            inside.pop()
        if not inside:
            return at - 1
    return len(text)
