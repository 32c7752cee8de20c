import time

import pytest

from sluiceway.job_log.escapes import strip_escapes
from tests.strategies import for_all, for_each, text_of

HOSTILE = text_of("\x1b\x9b\x9d\x90\x9c\x07[]P^_\\m;0 aé\t\r\n\x00\x7f\u202e", 20)


@for_each(
    [
        ("as it is: é, ✓, 日本\ttab", "as it is: é, ✓, 日本\ttab"),
        ("\x1b[1;38:5:9mcolour\x1b[0m", "colour"),
        ("\x9b31mC1\x9bm", "C1"),
        ("\x1b[2J\x1b[?25lclear and hide\x1b[1 q", "clear and hide"),
        ("\x1b]0;title\x07osc\x1b]8;;https://host/\x1b\\link\x1b]8;;\x1b\\", "osclink"),
        ("\x9dtitle\x9cC1 osc", "C1 osc"),
        ("\x1bPdevice\x1b\\\x1b_program\x1b\\\x1b^private\x1b\\\x1bXstart\x1b\\strings", "strings"),
        ("\x1b7\x1b8\x1b(B\x1bcsingle", "single"),
        ("cut short: \x1b[12", "cut short: "),
        ("\x1b]unterminated strings lose no text", "unterminated strings lose no text"),
        ("alone\x1b", "alone"),
        ("bell\x07 back\x08 nul\x00 del\x7f return\r line\n next\x85", "bell back nul del return line next"),
        ("a\u202eb\u2066c\u200fd\u2028e", "abcde"),
    ]
)
def test_leaves_plain_text(text: str, plain: str) -> None:
    assert strip_escapes(text) == plain


def test_keeps_colours_only_on_request() -> None:
    text = "\x1b[31mred\x1b[0m\x1b[2J\x1b]0;t\x07\x1b[1Aup\x1b\x1b[32mgreen"
    assert strip_escapes(text, keep_colour=True) == "\x1b[31mred\x1b[0mup\x1b[32mgreen"


@for_all(HOSTILE, examples=200)
def test_no_control_character_remains(text: str) -> None:
    plain = strip_escapes(text)
    assert all(character.isprintable() or character == "\t" for character in plain)
    assert strip_escapes(plain) == plain


@for_all(HOSTILE, examples=200)
def test_keep_colour_keeps_only_complete_colour_sequences(text: str) -> None:
    assert strip_escapes(strip_escapes(text, keep_colour=True)) == strip_escapes(text)


@pytest.mark.slow
@pytest.mark.parametrize("part", ["\x1b]", "\x9d", "\x1b[", "\x9b0;", "\x1b[0;", "\x1bP0", "\x1b(", "\x1b", "\x90\x1b"])
def test_hostile_line_takes_linear_time(part: str) -> None:
    start_time = time.process_time()
    strip_escapes(part * 100_000 + "é", keep_colour=True)
    assert time.process_time() - start_time < 1
