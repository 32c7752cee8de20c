"""No code may depend on the wording of a reason or a note."""

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
MESSAGE = re.compile(r"(?!self\.).*(\.what|\.next_step|\.cause|reason\.text)|note")
MATCHING_METHODS = {"startswith", "endswith", "partition", "rpartition", "split", "replace", "removeprefix", "find"}
REGEX_FUNCTIONS = {"search", "fullmatch", "findall", "sub"}
ALLOWED = {
    # Public constants, which adapters of other packages pass as plain strings.
    "note.startswith(NOT_COVERED)",
    "note.startswith(NOT_TIED)",
    # Masking looks for names in a note, not for words.
    "address in note",
    "re.findall(BRACKETED_SEGMENT, note)",
    # This cause is one of two fixed words, and no message.
    "awaited.cause == 'missing'",
}


def find_matches_on_messages(source: str) -> Iterator[str]:
    for node in ast.walk(ast.parse(source)):
        if any(MESSAGE.fullmatch(ast.unparse(operand)) for operand in matched_operands(node)):
            yield ast.unparse(node)


def matched_operands(node: ast.AST) -> list[ast.expr]:
    """Return the operands of ``node`` whose text is compared with words, searched or split."""
    match node:
        case ast.Compare(ast.Constant(str(words)), _, [operand]) | ast.Compare(operand, _, [ast.Constant(str(words))]):
            return [operand] if re.search(r"\w", words) else []
        case ast.Compare(left, [ast.Eq() | ast.NotEq()], [right]):
            return [left, right]
        case ast.Compare(_, [ast.In() | ast.NotIn()], [container]):
            return [container]
        case ast.Call(ast.Attribute(operand, method)) if method in MATCHING_METHODS:
            return [operand]
        case ast.Call(ast.Attribute(_, function), [*_, operand]) if function in REGEX_FUNCTIONS:
            return [operand]
    return []


@pytest.mark.parametrize(
    "source",
    [
        "reason.next_step == STEP",
        "' as invalid' in reason.what",
        "UNUSUAL in reason.what",
        "note.startswith(MOVED)",
        "re.search('again', row.reason.text)",
    ],
)
def test_check_finds_a_match_on_a_message(source: str) -> None:
    assert list(find_matches_on_messages(source))


@pytest.mark.slow
def test_no_code_matches_on_a_message() -> None:
    matches = []
    for path in (ROOT / "sluiceway").rglob("*.py"):
        source = path.read_text("utf-8")
        if re.search(r"\.what|\.next_step|\.cause|reason\.text|\bnote\b", source):
            matches += [f"{path.name}: {code}" for code in find_matches_on_messages(source) if code not in ALLOWED]
    assert matches == []
