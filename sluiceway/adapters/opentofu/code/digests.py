"""Digests of code in which comments and layout don't count.

Layout is blanks, line ends, trailing commas, and every order that the language ignores: of files, top-level blocks,
attributes, and the plain keys of an object.
"""

import hashlib
import json
from collections.abc import Iterable
from dataclasses import dataclass, field

from sluiceway.adapters.opentofu.code import hcl
from sluiceway.adapters.opentofu.code.hcl import Block, Expression
from sluiceway.adapters.opentofu.code.lexer import Token
from sluiceway.adapters.opentofu.code.modules import Module, is_override, parse_body
from sluiceway.adapters.private_files import file_sha256

_COMMA = Token("sign", ",")


def digest(value: object) -> str:
    """Return the SHA-256 of nested strings, lists and tuples."""
    return hashlib.sha256(ascii(value).encode()).hexdigest()


def module_digest(module: Module) -> str:
    """Return a digest of all code of a module. A file that can't be understood counts byte for byte."""
    blocks: list[str] = []
    overrides: list[str] = []
    for name, text in module.files.items():
        parts = _parts_of_file(text, is_json=name.endswith(".json")) if text else None
        if parts is None:
            parts = [file_sha256(module.directory / name)]
        (overrides if is_override(name) else blocks).extend(parts)
    return digest((sorted(blocks), overrides))


def _parts_of_file(text: str, *, is_json: bool) -> list[str] | None:
    if is_json:
        try:
            # Pairs, because a key may appear twice and the order of keys is that of blocks.
            return [
                digest(
                    json.loads(
                        text, object_pairs_hook=tuple, parse_int=str.encode, parse_float=str.encode
                    )
                )
            ]
        except (ValueError, RecursionError):
            return None
    body = parse_body(text, is_json=False)
    return (
        list(map(block_digest, body.blocks)) if body.is_complete and not body.attributes else None
    )


def block_digest(block: Block) -> str:
    """Return a digest of a block. The order of the blocks inside it counts: provisioners run in it."""
    outline = []
    for inner in block.all_blocks():
        attributes = sorted(
            (name, expression_digest(expression)) for name, expression in inner.attributes.items()
        )
        outline.append((inner.type, inner.labels, attributes, len(inner.blocks)))
    return digest(outline)


@dataclass(slots=True)
class _Bracket:
    """An open bracket, and its items as far as they were read."""

    opener: str
    items: list[list[Token]] = field(default_factory=lambda: [[]])

    def add(self, token: Token) -> None:
        if token == _COMMA or (token.kind == "newline" and self._is_object()):
            self.items.append([])
        elif token.kind != "newline":
            self.items[-1].append(token)

    def _is_object(self) -> bool:
        return self.opener == "{" and self.items[0][:1] != [("word", "for")]

    def digest(self) -> str:
        items = [item for item in self.items if item]
        if self._is_object() and _have_plain_keys(items):
            # stable: of two items with one key, the later one wins
            items.sort(key=lambda item: item[0])
        return digest((self.opener.rstrip(), [list(map(tuple, item)) for item in items]))


def _have_plain_keys(items: Iterable[list[Token]]) -> bool:
    for key, *rest in items:
        is_name = key.kind == "word" and key.text.isascii() and not key.text[0].isdigit()
        if not is_name or not rest or rest[0] not in (("sign", "="), ("sign", ":")):
            return False
    return True


def expression_digest(expression: Expression) -> str:
    """Return a digest of an expression."""
    brackets = [_Bracket("")]
    for token in hcl.flatten(expression):
        if token.kind == "open":
            brackets.append(_Bracket(token.text))
        elif token.kind == "close" and len(brackets) > 1:
            closed = brackets.pop()
            brackets[-1].add(Token("close", closed.digest()))
        else:
            brackets[-1].add(token)
    return digest([bracket.digest() for bracket in brackets])
