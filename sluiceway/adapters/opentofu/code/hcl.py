"""Parses HCL into an outline of blocks and attributes. Expressions stay sequences of tokens.

The parser accepts any input and takes linear time. Invalid code gives a best-effort outline,
because reporting syntax errors is the tool's job.

Tokens come in two forms. An ``Expression`` keeps each template in one piece, as a ``Quoted``
string. ``flatten`` turns an expression into the lexer's tokens, which also split up templates.
"""

from collections.abc import Iterator
from dataclasses import dataclass, field

from sluiceway.adapters.opentofu.code.lexer import Kind, Token, scan, starts_template, unescape

OPENING_BRACKETS = frozenset("([{")
CLOSING_BRACKETS = frozenset(")]}")


class Quoted(str):  # noqa: SLOT000 - a subclass of str can't have slots with data
    """The content of a string or heredoc. Escapes are replaced, and interpolations are kept."""

    tokens: tuple[Token, ...] = ()
    """The template's tokens with its quotes. Empty if the string is not from native syntax."""


Expression = tuple[str, ...]
"""Words, signs and ``Quoted`` strings. The items of an object are always separated by commas."""


@dataclass(slots=True)
class Block:
    """A block, or the body of a whole file."""

    type: str = ""
    labels: tuple[str, ...] = ()
    attributes: dict[str, Expression] = field(default_factory=dict, repr=False)
    blocks: list["Block"] = field(default_factory=list, repr=False)
    is_complete: bool = True
    """False for the body of a file if the parser had to drop some of its tokens."""

    def blocks_of_type(self, *types: str) -> list["Block"]:
        """Return the blocks of these types that are directly inside this block."""
        return [block for block in self.blocks if block.type in types]

    def text(self, name: str) -> str:
        """Return an attribute that is a single string or word, such as ``true``, or else ``""``."""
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
    """Return the body of a file in native syntax."""
    body = Block()
    open_blocks = [body]
    # The tokens of the current line so far: an attribute's name, or a block's type and labels.
    header: list[str] = []

    tokens = tokenize(text)
    for token in tokens:
        current = open_blocks[-1]
        symbol = _as_symbol(token)
        if symbol == "=" and len(header) == 1:
            name = header[0]
            if name in current.attributes:
                body.is_complete = False
            # The token that ends the expression may also close the block.
            current.attributes[name], symbol = _read_expression(tokens)
        elif symbol == "{":
            block = Block(header[0] if header else "", tuple(header[1:]))
            current.blocks.append(block)
            open_blocks.append(block)
        elif symbol not in ("\n", "}"):
            header.append(token)
            continue
        elif header:
            body.is_complete = False

        if symbol == "}":
            if current is body:
                body.is_complete = False
            else:
                open_blocks.pop()
        header = []

    if header or len(open_blocks) > 1:
        body.is_complete = False
    return body


def _as_symbol(token: str) -> str:
    """Return ``""`` for a string, so that the string ``"{"`` is not mistaken for a bracket."""
    return "" if isinstance(token, Quoted) else token


def _read_expression(tokens: Iterator[str]) -> tuple[Expression, str]:
    """Consume the next expression, and return it with the token that ended it."""
    expression: list[str] = []
    brackets: list[str] = []
    previous = ""
    starts_line = False

    for token in tokens:
        symbol = _as_symbol(token)
        if not brackets and symbol in ("\n", "}"):
            return tuple(expression), symbol
        if symbol == "\n":
            starts_line = True
            continue

        # A line break separates the items of an object, but means nothing in `{ for … }`.
        if previous == "{" and symbol == "for":
            brackets[-1] = "for"
        is_new_item = starts_line and brackets[-1] == "{"
        if is_new_item and previous not in ("{", ",") and symbol not in ("}", ","):
            expression.append(",")

        if symbol in OPENING_BRACKETS:
            brackets.append(symbol)
        elif symbol in CLOSING_BRACKETS and brackets:
            brackets.pop()
        expression.append(token)
        previous = symbol
        starts_line = False

    return tuple(expression), ""


def tokenize(text: str) -> Iterator[str]:
    """Yield the words, signs, line breaks and ``Quoted`` strings of ``text``."""
    template: list[Token] = []
    content_start = 0
    depth = 0

    for token, end in scan(text):
        if not template:
            if not starts_template(token):
                yield token.text
                continue
            content_start = end

        template.append(token)
        if token.kind == "open":
            depth += 1
        elif token.kind == "close":
            depth -= 1

        if depth == 0:
            content_end = end - len(token.text)
            yield _make_quoted(text[content_start:content_end], template)
            template = []

    # The text ends inside a template.
    if template:
        yield _make_quoted(text[content_start:], template)


def _make_quoted(content: str, template: list[Token]) -> Quoted:
    is_heredoc = template[0].text != '"'
    quoted = Quoted(content if is_heredoc else unescape(content))
    quoted.tokens = tuple(template)
    return quoted


def is_single_string(expression: Expression) -> bool:
    """Return whether an expression is one string or heredoc and nothing else."""
    return len(expression) == 1 and isinstance(expression[0], Quoted)


def flatten(expression: Expression) -> list[Token]:
    """Return the lexer's tokens for an expression, including those inside its templates."""
    tokens: list[Token] = []
    for part in expression:
        if not isinstance(part, Quoted):
            tokens.append(Token(_classify(part), part))
        elif part.tokens:
            tokens += part.tokens
        else:
            tokens.append(Token("open", '"'))
            tokens += [token for token, _ in scan(part, is_template=True)]
            tokens.append(Token("close", '"'))
    return tokens


def _classify(text: str) -> Kind:
    if text in OPENING_BRACKETS:
        return "open"
    if text in CLOSING_BRACKETS:
        return "close"
    if len(text) > 1 or text.isalnum() or text == "_" or not text.isascii():
        return "word"
    return "sign"


def match_brackets(tokens: list[Token]) -> dict[int, int]:
    """Map the index of each opening token to that of its closing token, or to ``len(tokens)``."""
    closing: dict[int, int] = {}
    unclosed: list[int] = []
    for index, token in enumerate(tokens):
        if token.kind == "open":
            unclosed.append(index)
        elif token.kind == "close" and unclosed:
            closing[unclosed.pop()] = index
    return closing | dict.fromkeys(unclosed, len(tokens))
