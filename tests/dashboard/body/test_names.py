import pytest
from hypothesis import given
from hypothesis import strategies as st

from sluiceway.dashboard.body.names import cut, link, named, said
from tests.dashboard.body.rendering import DRAWN, LINKING, rendered
from tests.strategies import names


@given(names)
def test_a_name_is_code_and_holds_no_marker(name: str) -> None:
    page = rendered(f"- {named(name)} x")
    assert len(page.codes) == 1
    assert page.prose.split() == ["x"]
    assert "<!--" not in named(name)


def test_what_is_read_in_a_name_is_still_readable_by_people() -> None:
    assert named("a <!-- b") == r"`a \x3c!-- b`"
    assert named("a[x] b[X] c[ ] d[0]") == r"`a\x5bx] b\x5bX] c[ ] d[0]`"


@pytest.mark.parametrize("name", ["שלום", "apps/שלום", "سلام", "a\u0661"])
def test_a_name_from_right_to_left_leaves_its_line_as_it_is(name: str) -> None:
    assert named(name) == f"\u200e`{name}`\u200e"
    assert named("é😀") == "`é😀`"


@given(names)
def test_a_sentence_links_and_mentions_nobody(name: str) -> None:
    page = rendered(f"Note: {said(name)}.")
    assert page.tags <= {"html", "head", "body", "p", "code"}
    assert not LINKING.search(page.prose)
    assert not DRAWN.search(page.prose)


@given(st.text("abf01 :+-_@/`.,", max_size=60))
def test_a_sentence_has_no_emoji_and_no_commit(text: str) -> None:
    page = rendered(f"Note: {said(text)}.")
    assert not DRAWN.search(page.prose)
    assert all(DRAWN.fullmatch(code) for code in page.codes)


@pytest.mark.parametrize("name", [":smile:", ":+1:", "(:e-mail:)", "a:tada:b", ":a:b:c:", "12:30:45"])
def test_an_emoji_is_the_text_that_it_was(name: str) -> None:
    page = rendered(f"Note: {said(name)}.")
    assert not DRAWN.search(page.prose)
    assert page.prose.replace("\u200b", "").strip() == f"Note: {name}."


@pytest.mark.parametrize("sha", ["0123abc", "0123456789abcdef", "0" * 40, "DEADBEEF", "1234567"])
def test_what_may_be_a_commit_is_code(sha: str) -> None:
    for sentence in (sha, f"({sha})", f"o/r@{sha}.", f"`{sha}`", f"{sha}...{sha}", f"#{sha}", f":{sha}:"):
        page = rendered(f"Note: {said(sentence)}")
        assert page.codes == [sha] * sentence.count(sha)
        assert page.links == []
        assert page.tree.text().replace("\u200b", "").strip() == f"Note: {sentence}"
    for word in ("abcdef", "0" * 41, f"x{sha}", "sha256"):
        assert rendered(said(word)).codes == []


@pytest.mark.parametrize("char", "\u034f\u115f\u1160\u17b4\u180b\u200b\u200f\u2800\u3164\ufe00\ufe0f\uffa0\U000e0100")
def test_what_shows_nothing_is_shown(char: str) -> None:
    escape = char.encode("unicode_escape").decode("ascii")
    assert named(f"web{char}") == f"`web{escape}`"
    assert said(f"web{char}") == f"web\\{escape}"


@pytest.mark.parametrize(
    "name",
    [
        *("https://x.example", "ftp://x.example", "www.x.example", "_www.x.example", "(www.x.example)", "a@x.example"),
        *("mailto:a@x.example", "xmpp:a@x.example/b", "GH-1", "_GH-1", "o/r#1", "@o/team", "[^1]", "://www."),
    ],
)
def test_what_markdown_makes_a_link_of(name: str) -> None:
    for sentence in (name, f"see {name}", f"*{name}*", f"~{name}~"):
        page = rendered(f"Note: {said(sentence)}.\n\n[^1]: note\n")
        assert page.links == []
        assert not LINKING.search(page.prose)
        assert page.prose.replace("\u200b", "").startswith(f"Note: {sentence}.")


@pytest.mark.parametrize(
    ("url", "written"),
    [
        (
            "https://github.example/o/r/actions/runs/1#summary-2",
            "[run](https://github.example/o/r/actions/runs/1#summary-2)",
        ),
        ("http://ghes.example:8080/a b)<c>\n", "[run](http://ghes.example:8080/a%20b%29%3Cc%3E%0A)"),
        ("javascript:alert(1)", "run"),
        ("", "run"),
    ],
)
def test_a_link_goes_to_the_web_or_nowhere(url: str, written: str) -> None:
    assert link("run", url) == written


@given(names)
def test_a_link_stays_one_link(name: str) -> None:
    page = rendered(f"- {link('run', f'https://github.example/{name}')}, x")
    assert len(page.links) == 1
    assert page.prose.strip() == ", x"


def test_a_sentence_for_a_marker_is_cut() -> None:
    assert cut("a" * 300) == "a" * 300
    assert cut("a" * 301) == "a" * 299 + "…"
    assert cut("a" * 300 + "(run 7)", end=7) == "a" * 292 + "…(run 7)"
