import re
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from sluiceway.dashboard import body
from sluiceway.dashboard.body.formatting import code_span, format_link, truncate
from sluiceway.dashboard.body.markers import format_timestamp, parse_timestamp
from sluiceway.model.text import escape_markdown
from tests.dashboard.body.boards import AT, SETTINGS
from tests.dashboard.body.rendering import DRAWN, LINKING, rendered
from tests.strategies import for_all, for_each, names, text_of


@for_all(names)
def test_name_is_code_and_contains_no_marker(name: str) -> None:
    page = rendered(f"- {code_span(name)} x")
    assert len(page.codes) == 1
    assert page.prose.split() == ["x"]
    assert "<!--" not in code_span(name)


def test_escaped_name_stays_readable() -> None:
    assert code_span("a <!-- b") == r"`a \x3c!-- b`"
    assert code_span("a[x] b[X] c[ ] d[0]") == r"`a\x5bx] b\x5bX] c[ ] d[0]`"


@pytest.mark.parametrize("name", ["שלום", "apps/שלום", "سلام", "a\u0661"])
def test_a_name_from_right_to_left_leaves_its_line_as_it_is(name: str) -> None:
    assert code_span(name) == f"\u200e`{name}`\u200e"
    assert code_span("é😀") == "`é😀`"


@for_all(names)
def test_a_sentence_links_and_mentions_nobody(name: str) -> None:
    page = rendered(f"Note: {escape_markdown(name)}.")
    assert page.tags <= {"html", "head", "body", "p", "code"}
    assert not LINKING.search(page.prose)
    assert not DRAWN.search(page.prose)


@for_all(text_of("abf01 :+-_@/`.,", 60))
def test_a_sentence_has_no_emoji_and_no_commit(text: str) -> None:
    page = rendered(f"Note: {escape_markdown(text)}.")
    assert not DRAWN.search(page.prose)
    assert all(DRAWN.fullmatch(code) for code in page.codes)


@pytest.mark.parametrize("name", [":smile:", ":+1:", "(:e-mail:)", "a:tada:b", ":a:b:c:", "12:30:45"])
def test_an_emoji_is_the_text_that_it_was(name: str) -> None:
    page = rendered(f"Note: {escape_markdown(name)}.")
    assert not DRAWN.search(page.prose)
    assert page.prose.replace("\u200b", "").strip() == f"Note: {name}."


@pytest.mark.parametrize("sha", ["0123abc", "0123456789abcdef", "0" * 40, "DEADBEEF", "1234567"])
def test_text_that_looks_like_a_commit_is_formatted_as_code(sha: str) -> None:
    for sentence in (sha, f"({sha})", f"o/r@{sha}.", f"`{sha}`", f"{sha}...{sha}", f"#{sha}", f":{sha}:"):
        page = rendered(f"Note: {escape_markdown(sentence)}")
        assert page.codes == [sha] * sentence.count(sha)
        assert page.links == []
        assert page.tree.text().replace("\u200b", "").strip() == f"Note: {sentence}"
    for word in ("abcdef", "0" * 41, f"x{sha}", "sha256"):
        assert rendered(escape_markdown(word)).codes == []


@for_each("\u034f\u115f\u1160\u17b4\u180b\u200b\u200f\u2800\u3164\ufe00\ufe0f\uffa0\U000e0100")
def test_invisible_characters_are_made_visible(char: str) -> None:
    escape = char.encode("unicode_escape").decode("ascii")
    assert code_span(f"web{char}") == f"`web{escape}`"
    assert escape_markdown(f"web{char}") == f"web\\{escape}"


@for_each(
    [
        *("https://x.example", "ftp://x.example", "www.x.example", "_www.x.example", "(www.x.example)", "a@x.example"),
        *("mailto:a@x.example", "xmpp:a@x.example/b", "GH-1", "_GH-1", "o/r#1", "@o/team", "[^1]", "://www."),
    ]
)
def test_text_that_markdown_would_link(name: str) -> None:
    for sentence in (name, f"see {name}", f"*{name}*", f"~{name}~"):
        page = rendered(f"Note: {escape_markdown(sentence)}.\n\n[^1]: note\n")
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
    assert format_link("run", url) == written


@for_all(names)
def test_a_link_stays_one_link(name: str) -> None:
    page = rendered(f"- {format_link('run', f'https://github.example/{name}')}, x")
    assert len(page.links) == 1
    assert page.prose.strip() == ", x"


def test_a_sentence_for_a_marker_is_cut() -> None:
    assert truncate("a" * 300) == "a" * 300
    assert truncate("a" * 301) == "a" * 299 + "…"
    assert truncate("a" * 300 + "(run 7)", keep_last=7) == "a" * 292 + "…(run 7)"


@pytest.mark.parametrize(
    ("zone", "at", "written"),
    [
        ("UTC", AT, "2026-11-30 12:30 UTC"),
        ("Europe/Berlin", AT, "2026-11-30 13:30 CET"),
        ("Europe/Berlin", datetime(2026, 7, 1, 22, 30, 59, tzinfo=UTC), "2026-07-02 00:30 CEST"),
        ("America/Sao_Paulo", AT, "2026-11-30 09:30 -03"),
    ],
)
def test_times_are_absolute_to_the_minute_and_in_the_zone(zone: str, at: datetime, written: str) -> None:
    assert replace(SETTINGS, zone=ZoneInfo(zone)).format_time(at) == written


def test_repeated_hour_is_distinguished() -> None:
    twice = datetime(2026, 10, 25, 0, 30, tzinfo=UTC)
    assert [SETTINGS.format_time(at) for at in (twice, twice + timedelta(hours=1))] == [
        "2026-10-25 02:30 CEST",
        "2026-10-25 02:30 CET",
    ]


def test_marker_stores_the_minute_in_utc() -> None:
    assert format_timestamp(datetime(2026, 11, 30, 13, 30, 59, tzinfo=ZoneInfo("Europe/Berlin"))) == "2026-11-30T12:30Z"
    assert parse_timestamp("2026-11-30T12:30Z") == AT


@pytest.mark.parametrize("text", ["", "today", "2026-11-30", "2026-13-30T12:30Z", "2026-11-30T12:30Z "])
def test_invalid_timestamps(text: str) -> None:
    assert parse_timestamp(text) is None


def test_links_to_runs_and_commits() -> None:
    assert SETTINGS.link_to_run("4711") == "[run 4711](https://github.example/o/r/actions/runs/4711)"
    assert SETTINGS.link_to_run("x/../y") == "run"
    sha = "0123abc" + "0" * 33
    assert SETTINGS.link_to_commit(sha) == f"[`0123abc`](https://github.example/o/r/commit/{sha})"
    assert SETTINGS.link_to_commit("](x)") == "an unknown commit"


@pytest.mark.parametrize(
    ("deploys", "read_only", "boxes"), [(True, False, True), (False, False, False), (True, True, False)]
)
def test_when_rows_have_boxes(deploys: bool, read_only: bool, boxes: bool) -> None:
    assert replace(SETTINGS, deploys=deploys, read_only=read_only).has_boxes is boxes


def test_no_module_reads_the_clock() -> None:
    sources = {path.name: path.read_text(encoding="utf-8") for path in Path(body.__path__[0]).glob("*.py")}
    assert "formatting.py" in sources
    assert [name for name, source in sources.items() if re.search(r"\.(now|utcnow|today)\(", source)] == []
