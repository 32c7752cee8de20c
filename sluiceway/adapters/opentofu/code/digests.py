"""Computes digests of code that ignore comments and layout.

Layout means whitespace, line endings, trailing commas, and every order that the language ignores:
the order of files, of top-level blocks, of attributes, and of the plain keys of an object.

The digests go into the seal. Any change to the values that are hashed here, even from a tuple to a
list, invalidates existing approvals.
"""

import hashlib
import json
from dataclasses import dataclass, field

from sluiceway.adapters.opentofu.code import hcl
from sluiceway.adapters.opentofu.code.configuration import Configuration
from sluiceway.adapters.opentofu.code.hcl import Block, Expression
from sluiceway.adapters.opentofu.code.lexer import Token
from sluiceway.adapters.opentofu.code.modules import Module, is_override, parse_body
from sluiceway.adapters.private_files import file_sha256


def digest(value: object) -> str:
    """Return the SHA-256 of nested strings, lists and tuples."""
    return hashlib.sha256(ascii(value).encode()).hexdigest()


def configuration_digest(configuration: Configuration) -> str:
    # Several calls can share a module, which is digested only once.
    modules = {module for module in configuration.modules.values() if module is not None}
    digests = {module: module_digest(module) for module in modules}
    by_scope = [
        (scope, digests[module] if module else "")
        for scope, module in configuration.modules.items()
    ]
    return digest(sorted(by_scope))


def module_digest(module: Module) -> str:
    """Return a digest of a module's code. A file that can't be parsed counts byte for byte."""
    block_digests: list[str] = []
    override_digests: list[str] = []
    for name, text in module.files.items():
        digests = _digest_file(name, text)
        if digests is None:
            digests = [file_sha256(module.directory / name)]

        if is_override(name):
            override_digests += digests
        else:
            block_digests += digests

    # Overrides are not sorted, because a later one wins.
    return digest((sorted(block_digests), override_digests))


def _digest_file(name: str, text: str) -> list[str] | None:
    """Return a digest for each top-level block, or None if the file can't be fully parsed."""
    if not text:
        return None
    if name.endswith(".json"):
        return _digest_json_file(text)

    body = parse_body(text, is_json=False)
    if not body.is_complete or body.attributes:
        return None
    return [block_digest(block) for block in body.blocks]


def _digest_json_file(text: str) -> list[str] | None:
    """Return one digest for the whole file, or None if it is not valid JSON."""
    try:
        # Objects stay pairs, because a key may repeat and the order of keys is that of blocks.
        # Numbers become bytes, so that they keep their spelling and differ from strings.
        content = json.loads(
            text, object_pairs_hook=tuple, parse_int=str.encode, parse_float=str.encode
        )
        return [digest(content)]
    except (ValueError, RecursionError):
        return None


def block_digest(block: Block) -> str:
    """Return a digest of a block. Nested blocks keep their order, since provisioners run in it."""
    outline = []
    for inner in block.all_blocks():
        attributes = sorted(
            (name, expression_digest(expression)) for name, expression in inner.attributes.items()
        )
        outline.append((inner.type, inner.labels, attributes, len(inner.blocks)))
    return digest(outline)


def expression_digest(expression: Expression) -> str:
    """Return a digest of an expression."""
    brackets = [_Bracket(opener="")]
    for token in hcl.flatten(expression):
        if token.kind == "open":
            brackets.append(_Bracket(token.text))
        elif token.kind == "close" and len(brackets) > 1:
            # In its parent, a closed bracket is a single token that holds its digest.
            closed = brackets.pop()
            brackets[-1].add(Token("close", closed.digest()))
        else:
            brackets[-1].add(token)
    return digest([bracket.digest() for bracket in brackets])


@dataclass(slots=True)
class _Bracket:
    """An open bracket with the comma-separated items that have been read so far."""

    opener: str
    items: list[list[Token]] = field(default_factory=lambda: [[]])

    def add(self, token: Token) -> None:
        if token == ("sign", ",") or (token.kind == "newline" and self._is_object()):
            self.items.append([])
        elif token.kind != "newline":
            self.items[-1].append(token)

    def digest(self) -> str:
        items = [item for item in self.items if item]
        if self._is_object() and all(map(_has_plain_key, items)):
            # The sort must be stable, because the later of two items with the same key wins.
            items.sort(key=lambda item: item[0])

        plain_items = [list(map(tuple, item)) for item in items]
        return digest((self.opener.rstrip(), plain_items))

    def _is_object(self) -> bool:
        is_for_expression = self.items[0][:1] == [("word", "for")]
        return self.opener == "{" and not is_for_expression


def _has_plain_key(item: list[Token]) -> bool:
    """Return whether an item of an object starts with an unquoted ASCII name and ``=`` or ``:``."""
    key, *after_key = item
    is_name = key.kind == "word" and key.text.isascii() and not key.text[0].isdigit()
    return is_name and bool(after_key) and after_key[0] in (("sign", "="), ("sign", ":"))
