import pytest

from sluiceway.dashboard.body.markers import Marker, decode_value, encode_value, find_markers, split_marker
from tests.dashboard.body.rendering import rendered
from tests.strategies import HOSTILE, any_text, builds, for_all, for_each, names, one_of, text_of, tuples_of

texts = one_of(names, any_text(10))
keys = builds("-".join, tuples_of(text_of("abcxyz", 5, min_size=1), 3, min_size=1))
markers = builds(Marker, keys, builds(dict, tuples_of(lambda rng: (keys(rng), texts(rng)), 4)))


def test_a_marker_is_a_comment_with_its_keys() -> None:
    marker = Marker("row", {"stack": "envs/prod", "state": "pending"})
    assert str(marker) == '<!-- sluiceway:row stack="envs/prod" state="pending" -->'


@pytest.mark.parametrize(
    ("text", "written"),
    [
        ("envs/prod:a.b@c+d", "envs/prod:a.b@c+d"),
        ("é😀", "é😀"),
        ('100% "<a>"', "100%25%20%22%3Ca%3E%22"),
        ("a\nb\x7f", "a%0Ab%7F"),
        ("a--b---c-", "a-%2Db-%2D%2Dc-"),
        ("a[x]b[X]c[0][ ]", "a%5Bx]b%5BX]c[0][%20]"),
        ("\u202e\x85\ud800", "%E2%80%AE%C2%85%ED%A0%80"),
    ],
)
def test_value_encoding(text: str, written: str) -> None:
    assert encode_value(text) == written
    assert decode_value(written) == text


@pytest.mark.parametrize("written", ["%", "%2", "a%zz", "%ff", "%C3"])
def test_values_that_cannot_be_decoded(written: str) -> None:
    assert decode_value(written) is None
    assert split_marker(f'<!-- sluiceway:row stack="{written}" -->') is None


@for_all(texts)
def test_any_text_comes_back(text: str) -> None:
    assert decode_value(encode_value(text)) == text


@for_all(markers, one_of("", "- [ ] `a` ", "  "), one_of("", " ", "\t "))
def test_any_marker_comes_back_from_the_end_of_a_line(marker: Marker, before: str, after: str) -> None:
    line = f"{before}{marker}"
    assert "\n" not in line
    assert line.isprintable()
    assert split_marker(line + after) == (before, marker)
    assert list(find_markers(line)) == [marker]


@for_all(markers)
def test_no_value_ends_the_comment(marker: Marker) -> None:
    comment = str(marker).removeprefix("<!--").removesuffix("-->")
    assert "--" not in comment
    assert ">" not in comment
    page = rendered(f"a {marker}\n\n{marker}\n")
    assert page.tags == {"html", "head", "body", "p"}
    assert page.prose.split() == ["a"]


@for_each(
    [
        "",
        "text",
        '<!-- sluiceway:row stack="a" --> text',
        '<!-- sluiceway:row stack="a" stack="b" -->',
        "<!-- sluiceway:row stack=a -->",
        '<!-- sluiceway:row stack="a"-->',
        '<!-- sluiceway:row  stack="a" -->',
        '<!-- sluiceway:Row stack="a" -->',
        '<!-- other:row stack="a" -->',
        '<!-- sluiceway:row stack="a" --&gt;',
    ]
)
def test_invalid_markers_at_the_end_of_a_line(line: str) -> None:
    assert split_marker(line) is None


def test_several_markers_on_one_line_are_all_seen() -> None:
    one, two = Marker("row", {"stack": "a"}), Marker("row", {"stack": "b"})
    assert list(find_markers(f"x {one} y {two} z")) == [one, two]
    assert split_marker(f"x {one} y {two}") == (f"x {one} y ", two)


@for_each(HOSTILE)
def test_a_hostile_name_in_a_marker_shows_nothing(name: str) -> None:
    assert rendered(f"a {Marker('row', {'stack': name * 3})}").prose.split() == ["a"]
