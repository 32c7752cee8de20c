import pytest
from rich.cells import cell_len

from sluiceway.reports.lines import Line, Span, as_text, make_line
from sluiceway.reports.terminal import MIN_WIDTH, STYLES, wrap_line
from sluiceway.reports.text import _OP_SIGNS, _STATE_HEADINGS, row_lines
from tests.strategies import for_all, integers, one_of, rows, text_of


def wrapped_text(line: Line, width: int) -> list[str]:
    return as_text(wrap_line(line, width)).splitlines()


def test_a_line_that_fits_is_left_alone() -> None:
    line = make_line("x" * 30)
    assert wrap_line(line, 30) == [line]


def test_wraps_between_words_with_a_hanging_indent() -> None:
    line = make_line(Span("Why:  ", "failed"), "another field manager holds a field", depth=1, hang=8)
    assert wrapped_text(line, 26) == ["  Why:  another field", "        manager holds a", "        field"]


def test_wrapped_spans_keep_their_style() -> None:
    line = make_line(Span("first words ", "delete"), Span("other words", "head"), hang=4)
    assert [[(span.text.strip(), span.style) for span in part.spans] for part in wrap_line(line, 20)] == [
        [("first words", "delete"), ("other", "head")],
        [("", "plain"), ("words", "head")],
    ]


def test_name_is_wrapped_after_punctuation() -> None:
    line = make_line("spec.template.spec.containers[0].image", depth=2)
    assert wrapped_text(line, 26) == ["    spec.template.spec.", "      containers[0].image"]


def test_parentheses_stay_on_one_line_if_possible() -> None:
    assert wrapped_text(make_line("web  12 updates  (2 min 5 s)", hang=4), 24) == ["web  12 updates", "    (2 min 5 s)"]


def test_word_without_punctuation_is_broken_at_the_edge() -> None:
    assert wrapped_text(make_line("x" * 45, hang=2), 20) == ["x" * 20, "  " + "x" * 18, "  " + "x" * 7]


def test_a_wide_character_counts_twice() -> None:
    assert wrapped_text(make_line("\u6f22" * 15, hang=0), 20) == ["\u6f22" * 10, "\u6f22" * 5]


def test_copyable_line_is_never_wrapped() -> None:
    line = make_line("sluiceway deploy " + "web " * 20, copyable=True)
    assert wrap_line(line, 20) == [line]


def test_nothing_is_wrapped_in_a_very_narrow_terminal() -> None:
    line = make_line("some words that are long")
    assert wrap_line(line, MIN_WIDTH - 1) == [line]


@for_all(rows, integers(MIN_WIDTH, 120))
def test_no_character_is_lost_and_no_line_is_too_wide(row: object, width: int) -> None:
    for line in row_lines(row):  # type: ignore[arg-type]  # a row
        parts = wrap_line(line, width)
        assert "".join(part.text for part in parts).replace(" ", "") == line.text.replace(" ", "")
        assert line.copyable or all(cell_len(part.text) <= width for part in parts)


@for_all(
    one_of("a\u0301" * 40, text_of("aÉяשس漢한\u0301\u093f.-(), \u3000©😀", 80)), integers(MIN_WIDTH, 40), examples=40
)
def test_text_in_any_script_is_wrapped(text: str, width: int) -> None:
    parts = wrap_line(make_line(text, hang=4), width)
    assert "".join("".join(part.text.split()) for part in parts) == "".join(text.split())
    assert all(cell_len(part.text) <= width for part in parts)


@pytest.mark.parametrize("width", [40, 80])
def test_hanging_indent_is_at_most_half_the_width(width: int) -> None:
    parts = wrap_line(make_line("word " * 60, hang=200), width)
    assert all(cell_len(part.spans[0].text) == width // 2 for part in parts[1:])


# Red on white and black, as terminals draw their sixteen colours: xterm, VS Code, GNOME, macOS, Windows, Solarized.
REDS = ["cd0000", "cd3131", "cc0000", "c23621", "c50f1f", "dc322f"]
LEGIBLE = 3.0
"""What WCAG asks of large or bold text."""


def luminance(colour: str) -> float:
    parts = [int(colour[index : index + 2], 16) / 255 for index in (0, 2, 4)]
    red, green, blue = (part / 12.92 if part <= 0.04045 else ((part + 0.055) / 1.055) ** 2.4 for part in parts)
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue


def contrast(first: str, second: str) -> float:
    light, dark = sorted((luminance(first), luminance(second)), reverse=True)
    return (light + 0.05) / (dark + 0.05)


@pytest.mark.parametrize("red", REDS)
def test_red_can_be_read_on_light_and_dark(red: str) -> None:
    assert min(contrast(red, "ffffff"), contrast(red, "000000")) >= LEGIBLE


def test_red_is_the_only_colour_for_words() -> None:
    assert {STYLES[style] for _word, style in _STATE_HEADINGS.values()} == {"", "bold", "bold red"}
    coloured = {style for style, look in STYLES.items() if look.split()[-1:] in (["green"], ["yellow"])}
    assert coloured == {style for _sign, style in _OP_SIGNS.values()} - {"delete"}
    assert "dim" not in " ".join(STYLES.values())


def test_meaning_never_depends_on_colour() -> None:
    assert len({sign for sign, _style in _OP_SIGNS.values()}) == len(_OP_SIGNS)
    assert (
        len({word for word, _style in _STATE_HEADINGS.values()}) == len(_STATE_HEADINGS) - 1
    )  # a preview and a deploy both fail
