import re

import pytest
from markdown_it import MarkdownIt
from markdown_it.token import Token

from sluiceway.model.changes import Change
from sluiceway.model.reasons import Reason
from sluiceway.model.rows import Row
from sluiceway.model.stacks import Problem, Stack
from sluiceway.model.text import escape_markdown, make_visible, to_code_span
from sluiceway.reports.markdown import check_markdown, rows_markdown, stacks_markdown, summary_markdown
from tests.fakes import CREATE, DELETE, DRIFT, UPDATE
from tests.strategies import HOSTILE, for_all, for_each, integers, names, one_of, rows, tuples_of

HASH = "0123456789abcdef"
ALLOWED_TOKENS = {
    "heading",
    "paragraph",
    "bullet_list",
    "list_item",
    "inline",
    "text",
    "code_inline",
    "strong",
    "softbreak",
}


def tokens(text: str) -> list[Token]:
    parsed: list[Token] = []
    for token in MarkdownIt("commonmark").enable(["table", "strikethrough"]).parse(text):
        parsed += [token, *(token.children or [])]
    return parsed


def kinds(text: str) -> set[str]:
    return {re.sub("_(open|close)$", "", token.type) for token in tokens(text)}


def test_report_of_a_drifted_stack_with_changes() -> None:
    row = Row("web", "kubectl", "pending", HASH, 1, (CREATE, DELETE, UPDATE), (DRIFT,), True, notes=("Mind *this*",))
    assert rows_markdown([row], ["--root", "a b"]) == (
        "### `web`: pending\n"
        "\n"
        "**1 delete**, 1 create, 1 update, 1 object changed outside the code\n"
        "\n"
        "- **delete** `ConfigMap/shop/old`\n"
        "- create `Service/shop/web`\n"
        "- update `ConfigMap/shop/settings`\n"
        "  - `data.greeting`\n"
        "\n"
        "Changed outside the code:\n"
        "\n"
        "- changed `Deployment.apps/shop/web`\n"
        "  - by `kubectl scale (2026-11-30T12:30:56Z)`\n    - `spec.replicas`\n"
        "\n"
        "- Note: Mind \\*this\\*\n"
        "\n"
        "To deploy exactly this: `sluiceway deploy web --hash 0123456789abcdef --root 'a b' --repair-drift`\n"
    )


def test_report_of_a_failure_and_of_one_in_sync() -> None:
    failed = Row("a_b", "kubectl", "preview-failed", reason=Reason("timed-out", "web_1 is <slow>", "Try."))
    assert rows_markdown([failed, Row("db", "kubectl", "in-sync", HASH)]) == (
        "### `a_b`: preview failed\n\nWhy: web\\_1 is &lt;slow&gt;. Try.\n\n### `db`: in sync\n"
    )


def test_no_rows() -> None:
    assert rows_markdown([]) == "No stacks.\n"


def test_check_and_stacks() -> None:
    problem = Problem("sluiceway.yaml", 3, "stacks[0].path", "is odd")
    stack = Stack("web", "apps/web", "kubectl", {"prune": True})
    assert check_markdown([problem], []) == "- `sluiceway.yaml:3:stacks[0].path`: is odd\n"
    assert check_markdown([], [stack]) == "No problems in 1 stack.\n"
    assert stacks_markdown([stack]) == "- `web`: tool `kubectl`, path `apps/web`, `prune` `true`\n"
    assert stacks_markdown([]) == "No stacks.\n"


@for_all(names)
def test_code_span_contains_exactly_the_name(name: str) -> None:
    inline = [token for token in tokens(f"- {to_code_span(name)} x") if token.type in {"code_inline", "text"}]
    assert [token.type for token in inline] == ["code_inline", "text"]
    assert inline[0].content.strip(" ") == make_visible(name).strip(" ")


@for_all(one_of("deadbeef", names, names), examples=40)
def test_escaped_sentence_contains_no_markup(name: str) -> None:
    parsed = tokens(f"Note: {escape_markdown(name)}.")
    shown = [token for token in parsed if token.type in {"text", "text_special", "code_inline"}]
    assert {token.type for token in parsed if token not in shown} <= {"paragraph_open", "paragraph_close", "inline"}
    # What GitHub would link as a commit is a span.
    assert all(re.fullmatch("[0-9A-Fa-f]{7,40}", token.content) for token in shown if token.type == "code_inline")
    assert "".join(token.content for token in shown).replace("\u200b", "") == f"Note: {make_visible(name)}."


@for_each(["@octocat", "a@octocat", "#12", "o/r#12", "GH-12", "https://x.example", "www.x.example"])
def test_nothing_in_a_sentence_is_linked(name: str) -> None:
    read = "".join(
        token.content for token in tokens(f"x {escape_markdown(name)}") if token.type in {"text", "text_special"}
    )
    assert not re.search(r"@\w|#\d|GH-\d|://\w|www\.\w", read)


@for_all(tuples_of(rows, 3, min_size=1), examples=10)
def test_names_never_become_markup(input_rows: list[Row]) -> None:
    text = rows_markdown(input_rows)
    assert kinds(text) - {"text_special"} <= ALLOWED_TOKENS
    assert sum(token.type == "heading_open" for token in tokens(text)) == len(input_rows)
    assert all(char.isprintable() or char in "\n\u200b" for char in text)


@pytest.mark.slow
@for_each(HOSTILE)
def test_hostile_names_in_each_place(name: str) -> None:
    row = Row(name, name, "preview-failed", reason=Reason("timed-out", name, name), notes=(name,))
    problem, stack = Problem(name, 1, name, name), Stack(name, name, name, {name: name})
    for text in (rows_markdown([row]), check_markdown([problem], []), stacks_markdown([stack])):
        assert kinds(text) - {"text_special"} <= ALLOWED_TOKENS
        assert "- [x]" not in {line.strip()[:5] for line in text.splitlines()}
        assert "##[" not in text


WEB = Row("web", "kubectl", "pending", HASH, 1, (CREATE, DELETE, UPDATE), (DRIFT,), True)
MANY = Row(
    "many",
    "kubectl",
    "pending",
    HASH,
    1,
    tuple(Change(f"{n:03}", "c", f"{n}", "create") for n in range(300)),
    outcome=None,
)
FULL = 1024 * 1024


def size(text: str) -> int:
    return len(text.encode("utf-8", "backslashreplace"))


def test_summary_lists_deletes_above_the_rows() -> None:
    text = summary_markdown([WEB, Row("db", "kubectl", "in-sync", HASH)], "drift", ("--root", "x"), FULL)
    head, rest = text.split("\n\n### ", 1)
    assert head == "## sluiceway drift\n\n2 stacks: 1 in sync, 1 pending\n\n- **1 delete** in `web`"
    assert f"### {rest}" == rows_markdown([WEB, Row("db", "kubectl", "in-sync", HASH)], ("--root", "x"))


def test_a_summary_of_no_rows() -> None:
    assert summary_markdown([], "preview", (), FULL) == "## sluiceway preview\n\nNo stacks.\n"


def test_longest_row_is_shortened_first_and_marked() -> None:
    text = summary_markdown([MANY, WEB], "preview", (), 2000)
    many, web = text.split("### ")[1:]
    assert many == (
        "`many`: pending\n\n300 creates\n\nThis stack is shortened here. The log shows it in full.\n\n"
        f"To deploy exactly this: `sluiceway deploy many --hash {HASH}`\n\n"
    )
    assert f"### {web}" == rows_markdown([WEB])


def test_a_row_loses_its_fields_before_its_objects_and_its_deletes_last() -> None:
    keys = tuple(f"spec.field{n:04}" for n in range(200))
    update = Change("b", "c", "b", "update", changed_keys=keys)
    creates = tuple(Change(f"create-{n:03}", "c", f"{n}", "create") for n in range(100))
    row = Row("web", "kubectl", "pending", HASH, 1, (DELETE, update, *creates), (DRIFT,), True)
    shorter = [summary_markdown([row], "preview", (), max_bytes) for max_bytes in (9000, 4000, 500, 310)]
    assert ["spec.field" in text for text in shorter] == [True, False, False, False]
    assert ["create-099" in text for text in shorter] == [True, True, False, False]
    assert ["**delete** `ConfigMap/shop/old`" in text for text in shorter] == [True, True, True, False]
    assert ["Changed outside" in text for text in shorter] == [True, True, False, False]
    assert all("**1 delete**, 100 creates, 1 update" in text and HASH in text for text in shorter)


def test_stacks_that_do_not_fit_are_counted() -> None:
    input_rows = [Row(f"stack-{n:03}", "kubectl", "in-sync", HASH) for n in range(100)]
    text = summary_markdown(input_rows, "preview", (), 500)
    omitted = int(re.search(r"\n\n(\d+) more stacks did not fit here\. The log shows all stacks\.\n$", text)[1])  # type: ignore[index]
    assert text.count("### ") + omitted == 100
    assert 0 < omitted < 100
    assert size(text) <= 500


@for_all(tuples_of(rows, 6, min_size=1), integers(200, 3000), examples=10)
def test_summary_fits_and_stays_valid_markdown(input_rows: list[Row], max_bytes: int) -> None:
    text = summary_markdown(input_rows, "preview", (), max_bytes)
    assert size(text) <= max_bytes
    assert kinds(text) - {"text_special"} <= ALLOWED_TOKENS


@pytest.mark.parametrize("max_bytes", [0, 1, 50])
def test_summary_respects_a_tiny_limit(max_bytes: int) -> None:
    assert size(summary_markdown([WEB], "preview", (), max_bytes)) <= max_bytes
