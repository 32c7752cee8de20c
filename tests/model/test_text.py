import pytest

from sluiceway.model.text import format_count, format_duration, make_visible, message_to_markdown
from tests.strategies import for_all, for_each, names


@for_each(
    [
        ("plain name", "plain name"),
        ("é😀", "é😀"),
        ("a\nb", "a\\nb"),
        ("\x1b[31m", "\\x1b[31m"),
        ("\x9b", "\\x9b"),
        ("\u202e", "\\u202e"),
        ("\udc80", "\\udc80"),
        ("\u00a0", "\\xa0"),
        ("::add-mask::x", "\\x3a:add-mask::x"),
        ("  ##[group]x", "  \\x23#[group]x"),
        ("role ##[set-output name=a]b", "role \\x23#[set-output name=a]b"),
        ("###[group]", "#\\x23#[group]"),
        ("a::b", "a::b"),
        ("## [1] #[2]", "## [1] #[2]"),
    ]
)
def test_visible(text: str, seen: str) -> None:
    assert make_visible(text) == seen


@for_all(names)
def test_visible_text_prints_on_one_line(name: str) -> None:
    assert make_visible(name).isprintable()


@pytest.mark.parametrize(("count", "words"), [(0, "0 stacks"), (1, "1 stack"), (2, "2 stacks")])
def test_number(count: int, words: str) -> None:
    assert format_count(count, "stack") == words


@pytest.mark.parametrize(
    ("seconds", "words"), [(0.04, "0.0 s"), (59.94, "59.9 s"), (60, "1 min 0 s"), (125.4, "2 min 5 s")]
)
def test_duration(seconds: float, words: str) -> None:
    assert format_duration(seconds) == words


@pytest.mark.parametrize(
    ("note", "markdown"),
    [
        ("Run `pulumi cancel NAME`, then `a <b>`.", "Run `pulumi cancel NAME`, then `a <b>`."),
        ("Of urn:pulumi:dev::shop::a:b/c:D$e::f_g: (x::y).", "Of `urn:pulumi:dev::shop::a:b/c:D$e::f_g`: (`x::y`)."),
        ("`a``b` and `cut *", r"\`a\`\`b\` and \`cut \*"),
    ],
)
def test_copyable_parts_of_a_note_become_code_spans(note: str, markdown: str) -> None:
    assert message_to_markdown(note) == markdown
