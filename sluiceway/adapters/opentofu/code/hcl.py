"""Reads the outline of HCL: blocks, attributes, and the tokens of each expression. Nothing is evaluated.

It never fails, and takes linear time. Code that the tools would refuse gives some outline; they report the error.
"""

from collections.abc import Iterator
from dataclasses import dataclass, field

from sluiceway.adapters.opentofu.code.lexer import Kind, Token, scan, starts_template, unescape

_OPENING, _CLOSING = frozenset("([{"), frozenset(")]}")


class Quoted(str):  # noqa: SLOT000 - a subclass of str can't have slots with data
    """A string or a heredoc, without its quotes and escapes. An interpolation appears in it as it is written."""

    tokens: tuple[Token, ...] = ()
    """The template with its quotes. Empty for a string that does not come from HCL's native syntax."""


Expression = tuple[str, ...]
"""The words, signs and :class:`Quoted` strings of an expression. Commas separate the items of an object."""


@dataclass(slots=True)
class Block:
    """A block, or the body of a whole file."""

    type: str = ""
    labels: tuple[str, ...] = ()
    attributes: dict[str, Expression] = field(default_factory=dict, repr=False)
    blocks: list["Block"] = field(default_factory=list, repr=False)
    is_complete: bool = True
    """Of a file's body: whether the outline holds every token."""

    def blocks_of_type(self, *types: str) -> list["Block"]:
        """Return the blocks of these types that are directly inside this one."""
        return [block for block in self.blocks if block.type in types]

    def text(self, name: str) -> str:
        """Return an attribute that is one string or one word, such as ``true``; else nothing."""
        tokens = self.attributes.get(name, ())
        return tokens[0] if len(tokens) == 1 else ""

    def all_blocks(self) -> Iterator["Block"]:
        """Yield this block and all blocks inside it, in the order of the file."""
        pending = [self]
        while pending:
            block = pending.pop()
            yield block
            pending += reversed(block.blocks)

    def all_attributes(self) -> Iterator[tuple[str, Expression]]:
        """Yield the attributes of this block and of all blocks inside it."""
        for block in self.all_blocks():
            yield from block.attributes.items()


def parse(text: str) -> Block:
    """Return the body of a file."""
    body = Block()
    opened = [body]
    head: list[str] = []
    tokens = tokens_of(text)
    for token in tokens:
        sign = _sign(token)
        if sign == "=" and len(head) == 1:
            body.is_complete &= head[0] not in opened[-1].attributes
            opened[-1].attributes[head[0]], sign = _expression(tokens)
        elif sign == "{":
            opened.append(Block(head[0] if head else "", tuple(head[1:])))
            opened[-2].blocks.append(opened[-1])
        elif sign not in ("\n", "}"):
            head.append(token)
            continue
        elif head:
            body.is_complete = False
        if sign == "}" and len(opened) > 1:
            opened.pop()
        elif sign == "}":
            body.is_complete = False
        head = []
    body.is_complete &= not head and len(opened) == 1
    return body


def _sign(token: str) -> str:
    return "" if isinstance(token, Quoted) else token


def _expression(tokens: Iterator[str]) -> tuple[Expression, str]:
    """Return the expression that comes next, and the sign that ended it."""
    expression: list[str] = []
    brackets: list[str] = []
    previous, starts_line = "", False
    for token in tokens:
        sign = _sign(token)
        if not brackets and sign in ("\n", "}"):
            return tuple(expression), sign
        if sign == "\n":
            starts_line = True
            continue
        if previous == "{" and sign == "for":
            brackets[-1] = "for"
        if (
            starts_line
            and brackets[-1] == "{"
            and previous not in ("{", ",")
            and sign not in ("}", ",")
        ):
            expression.append(",")
        if sign in _OPENING:
            brackets.append(sign)
        elif sign in _CLOSING and brackets:
            brackets.pop()
        expression.append(token)
        previous, starts_line = sign, False
    return tuple(expression), ""


def tokens_of(text: str) -> Iterator[str]:
    """Yield the words, signs, line ends and strings of ``text``."""
    template: list[Token] = []
    depth = start = 0
    for token, end in scan(text):
        if not template and not starts_template(token):
            yield token.text
            continue
        if not template:
            start = end
        template.append(token)
        depth += (token.kind == "open") - (token.kind == "close")
        if not depth:
            yield _quoted(text[start : end - len(token.text)], template)
            template = []
    if template:
        yield _quoted(text[start:], template)


def _quoted(content: str, template: list[Token]) -> Quoted:
    quoted = Quoted(unescape(content) if template[0].text == '"' else content)
    quoted.tokens = tuple(template)
    return quoted


def flatten(expression: Expression) -> list[Token]:
    """Return the tokens of an expression, including those inside its templates."""
    tokens: list[Token] = []
    for part in expression:
        if not isinstance(part, Quoted):
            tokens.append(Token(_kind_of(part), part))
        elif part.tokens:
            tokens += part.tokens
        else:
            tokens += [
                Token("open", '"'),
                *(token for token, _ in scan(part, is_template=True)),
                Token("close", '"'),
            ]
    return tokens


def _kind_of(text: str) -> Kind:
    if text in _OPENING:
        return "open"
    if text in _CLOSING:
        return "close"
    return (
        "word" if len(text) > 1 or text.isalnum() or text == "_" or not text.isascii() else "sign"
    )


def closing_indexes(tokens: list[Token]) -> dict[int, int]:
    """Map the index of each opening token to that of its closing one, or to the end if it has none."""
    closing: dict[int, int] = {}
    opened: list[int] = []
    for index, token in enumerate(tokens):
        if token.kind == "open":
            opened.append(index)
        elif token.kind == "close" and opened:
            closing[opened.pop()] = index
    return closing | dict.fromkeys(opened, len(tokens))
