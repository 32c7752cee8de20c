import random
import re
from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import timedelta
from functools import cache

import pytest

from sluiceway.dashboard.body import (
    MAX_BODY_SIZE,
    TARGET_BODY_SIZE,
    Board,
    BodySettings,
    DashboardRow,
    Deployment,
    FailedDeploy,
    MergedBody,
    RecentDeploy,
    Root,
    TooLarge,
    add_recent_deploys,
    build_body,
    clear_tick,
    draw_deploying_row,
    draw_queued_row,
    draw_row,
    merge_bodies,
    parse_body,
    replace_rows,
)
from sluiceway.dashboard.body.building import BRIEF_ROWS_ABOVE
from sluiceway.dashboard.body.markers import Marker
from sluiceway.dashboard.body.rows import utf16_length
from sluiceway.model.changes import Change
from sluiceway.model.reasons import Reason
from sluiceway.model.rows import Row
from tests.dashboard.body import boards
from tests.dashboard.body.boards import AT, HASH, PREVIEW, SETTINGS, UPDATE, board, body, in_sync, pending
from tests.dashboard.body.rendering import rendered
from tests.fakes import CREATE, DELETE, DRIFT
from tests.strategies import for_all, for_each, integers, names, one_of, random_generator, tuples_of

LATER = Marker("row", {"stack": "f", "state": "new", "lines": "1"})
"""The row of a later version."""
RECENT = (
    "- `c`, 2026-11-30 13:30 CET, by `octocat`, [run 11](https://github.example/o/r/actions/runs/11) "
    '<!-- sluiceway:deployed stack="c" at="2026-11-30T12:30Z" by="octocat" run="11" -->'
)
SHORT = "[run of the scan](https://github.example/o/r/actions/runs/4711) shows all."


def test_a_whole_body() -> None:
    given_board = add_recent_deploys(
        board(
            draw_row(Row("b", "kubectl", "drift", HASH, drift=(DRIFT,)), SETTINGS),
            draw_row(in_sync("c"), SETTINGS),
            draw_row(pending("a", HASH, DELETE, CREATE), SETTINGS),
            draw_queued_row("d", Deployment(8, AT, "octocat", "", ("a",)), SETTINGS),
            draw_deploying_row("e", Deployment(7, AT, "octocat", "12"), SETTINGS),
            DashboardRow(LATER, (f"- f {LATER}",)),
        ),
        RecentDeploy("c", AT, "octocat", "11"),
    )
    text = body(given_board)
    rows = ("  ", "- **`", "- [ ] **`", "<", "- f")
    assert [line for line in text.split("\n") if line and not line.startswith(rows)] == [
        (
            "This is Sluiceway's dashboard of the stacks in "
            "[`sluiceway.yaml`](https://github.example/o/r/blob/HEAD/sluiceway.yaml): "
            "anyone with write access may tick a box to deploy exactly what its row shows."
        ),
        "**6 stacks**: 1 deploying, 1 queued, 1 pending, 1 drifted, 1 in sync, 1 in another state.",
        "**1 object would be deleted or replaced**, in 1 stack.",
        "Scanned 2026-11-30 13:30 CET at commit [`0123abc`](https://github.example/o/r/commit/0123abc" + "0" * 33 + ") "
        "([run 4711](https://github.example/o/r/actions/runs/4711)).",
        (
            "**All stacks were last scanned 2026-11-30 13:30 CET.** If that is long ago, see whether "
            "[the workflow](https://github.example/o/r/actions) still runs: in a public repository GitHub turns it off "
            "after 60 days without activity."
        ),
        "A tick starts a workflow run. The row stays unchanged until that run has begun.",
        "- [ ] Scan all stacks now <!-- sluiceway:rescan -->",
        "## Deploying",
        "## Pending",
        "## Drifted",
        "## In another state",
        "## In sync",
        "## Recently deployed",
        RECENT,
    ]
    assert text.startswith(
        '<!-- sluiceway:dashboard v="1" scan-sha="0123abc' + "0" * 33 + '" scan-run="4711" scan-at="2026-11-30T12:30Z" '
        'full-scan-at="2026-11-30T12:30Z" -->\n'
    )
    page = rendered(text)
    assert page.headings == ["Deploying", "Pending", "Drifted", "In another state", "In sync", "Recently deployed"]
    assert page.boxes == [False, False, False]
    assert [len(found.css("li")) for found in page.lists("Deploying")] == [2]


def test_an_empty_board() -> None:
    text = body(Board())
    marker, _opening, *said = text.split("\n\n")
    assert [marker, *said[:2]] == ['<!-- sluiceway:dashboard v="1" -->', "**No stacks.**", "Not scanned yet."]
    assert parse_body(text).root == Root()


def test_without_deploys_and_read_only_the_body_says_why_there_are_no_boxes() -> None:
    off, closed = replace(SETTINGS, deploys=False), replace(SETTINGS, read_only=True)
    assert "deploys are turned off (`deploys: false`)" in body(board(draw_row(pending("a"), off)), off)
    text = body(board(draw_row(pending("a"), closed)), closed)
    assert "it is read-only (`dashboard.readOnly`)" in text
    assert rendered(text).boxes == []


def test_stacks_in_sync_are_kept_unseen_where_they_are_not_listed() -> None:
    settings = replace(SETTINGS, in_sync_section=False)
    text = body(board(*(draw_row(in_sync(stack), settings) for stack in "cab")), settings)
    assert rendered(text).headings == []
    assert "**3 stacks**: 3 in sync." in text
    assert set(parse_body(text).rows) == {"a", "b", "c"}


def test_of_stacks_in_sync_those_are_listed_whose_last_deploy_failed() -> None:
    settings = replace(SETTINGS, in_sync_section=False)
    rows = [draw_row(in_sync(stack), settings, failed=FAILED if stack == "b" else None) for stack in "cab"]
    text = body(board(*rows), settings)
    page = rendered(text)
    assert page.headings == ["In sync"]
    assert len(page.lists("In sync")) == 1
    assert page.tree.text().count("The last deploy failed") == 1
    assert body(parse_body(text), settings) == text


def test_a_section_is_one_list() -> None:
    rows = [draw_row(pending(f"s{index}", HASH, DELETE, CREATE), SETTINGS) for index in range(5)]
    page = rendered(body(board(*rows)))
    (found,) = page.lists("Pending")
    assert len([node for node in found.iter() if node.tag == "li"]) == 5
    assert len(page.tree.css("details")) == 5


@for_all(boards.boards_with_settings, examples=10)
def test_body_survives_a_round_trip(given_: tuple[Board, BodySettings]) -> None:
    given_board, settings = given_
    text = body(given_board, settings)
    back = parse_body(text)
    assert body(back, settings) == text
    assert body(parse_body(text.replace("\n", "\r\n")), settings) == text
    assert back.damaged == ()
    assert (back.root, back.rescan) == (given_board.root, given_board.rescan)
    assert back.recent == given_board.recent[: settings.recently_deployed]
    assert {stack: (row.marker, row.ticked) for stack, row in back.rows.items()} == {
        stack: (row.marker, row.ticked) for stack, row in given_board.rows.items()
    }


@for_all(boards.boards_with_settings, random_generator, examples=10)
def test_the_order_of_rows_makes_no_difference(given_: tuple[Board, BodySettings], chance: random.Random) -> None:
    given_board, settings = given_
    shuffled = list(given_board.rows.items())
    chance.shuffle(shuffled)
    assert body(replace(given_board, rows=dict(shuffled)), settings) == body(given_board, settings)


def long_row(stack: str, length: int, *loud: Change) -> Row:
    changes = [Change(f"{'n' * 985}{index}", "T", "n", "create") for index in range(length // 1_000)]
    return pending(stack, HASH, *loud, *changes)


def test_the_biggest_row_is_shortened_and_no_other() -> None:
    rows = [draw_row(pending(f"s{index}", HASH, DELETE, CREATE), SETTINGS) for index in range(20)]
    built = body(board(*rows, draw_row(long_row("big", 70_000, DELETE), SETTINGS, preview_url=PREVIEW)))
    assert f"1 row is shortened to fit here; the {SHORT}" in built
    assert utf16_length(built) <= TARGET_BODY_SIZE
    assert all(row.text() in built for row in rows)
    big = parse_body(built).rows["big"]
    assert "- **Will be deleted:** `ConfigMap/shop/old`" in big.text()
    assert "70 other changes, not listed here." in big.text()
    assert body(parse_body(built)) == built


@pytest.mark.slow
def test_rows_of_70_000_characters_of_deletes() -> None:
    gone = [Change(f"{'n' * 1_200}{index}", "T", "n", "delete") for index in range(60)]
    rows = [draw_row(pending(stack, HASH, *gone), SETTINGS) for stack in "abc"]
    assert all(utf16_length(row.text()) > 70_000 for row in rows)
    built = body(board(*rows))
    assert ("3 rows are shortened" in built, utf16_length(built) < 2_000) == (True, True)
    assert built.count("- **60 objects will be deleted or replaced**, not listed here.") == 3
    assert built.count("**60 deletes**") == 3
    assert "Will be deleted:" not in built


def test_rows_without_deletes_give_way_before_a_delete_is_hidden() -> None:
    rows = [draw_row(pending(f"{index:0700}", HASH, UPDATE), SETTINGS, preview_url=PREVIEW) for index in range(28)]
    rows += [draw_row(pending(f"{index:0800}", HASH, UPDATE, DELETE), SETTINGS) for index in range(4)]
    text = body(board(*rows))
    assert (text.count("Will be deleted:"), 'short="line"' in text) == (4, True)


def test_one_name_of_70_000_characters() -> None:
    row = draw_row(pending("a", HASH, replace(DELETE, address="😀" * 35_000)), SETTINGS)
    built = body(board(row))
    assert "😀" not in built
    assert parse_body(built).rows["a"].deployable


@pytest.mark.slow
@pytest.mark.parametrize("length", [15, 30, 40])
def test_300_pending_stacks_fit(length: int) -> None:
    stacks = [f"{'envs/production/service-':.<{length - 3}}{index:03}" for index in range(300)]
    rows = [
        draw_row(pending(stack, f"{index:016x}", CREATE, DELETE), SETTINGS, preview_url=PREVIEW)
        for index, stack in enumerate(stacks)
    ]
    built = body(board(*rows))
    assert utf16_length(built) <= MAX_BODY_SIZE
    back = parse_body(built)
    assert [row.deployable for row in back.rows.values()] == [True] * 300
    assert [row.hash for row in back.rows.values()] == [row.hash for row in rows]
    assert built.count("**1 delete**, 1 create") == 300
    assert len(rendered(built).boxes) == 301


@pytest.mark.slow
def test_300_pending_stacks_fit_that_all_drifted_too() -> None:
    rows = [
        draw_row(replace(pending(stack[8:], HASH, CREATE, DELETE, UPDATE), drift=(DRIFT, DELETE)), SETTINGS)
        for stack in STACKS
    ]
    text = built(board(*rows))
    words = Counter(re.findall("1 delete.*?, 1 create, 1 update, (.*?) <!--", text))
    assert (sum(words.values()), set(words)) == (300, {"2 drifted", "2 objects changed outside the code"})


@pytest.mark.slow
def test_board_that_does_not_fit_when_shortened_has_no_body() -> None:
    rows = [draw_row(pending(f"{index:02000}"), SETTINGS) for index in range(30)]
    found = build_body(board(*rows), SETTINGS)
    assert isinstance(found, TooLarge)
    assert found.size > MAX_BODY_SIZE


def test_a_row_that_was_read_is_never_shortened() -> None:
    text = body(board(draw_row(long_row("old", 40_000), SETTINGS)))
    fresh = draw_row(long_row("new", 40_000), SETTINGS)
    built = body(replace_rows(parse_body(text), fresh))
    assert parse_body(text).rows["old"].text() in built
    assert ("1 row is shortened" in built, parse_body(built).rows["new"].short) == (True, True)


def test_a_row_that_was_shortened_before_is_counted_still() -> None:
    text = body(board(draw_row(long_row("a", 70_000), SETTINGS), draw_row(pending("b"), SETTINGS)))
    again = body(replace_rows(parse_body(text), draw_row(in_sync("b"), SETTINGS)))
    assert "1 row is shortened" in again


@for_all(lambda rng: {name: rng.randint(0, 40_000) for name in tuples_of(names, 6, min_size=1)(rng)}, examples=10)
def test_any_rows_fit_or_are_too_large(lengths: dict[str, int]) -> None:
    rows = [draw_row(long_row(stack, length, DELETE), SETTINGS) for stack, length in lengths.items()]
    built = body(board(*rows))
    assert utf16_length(built) <= TARGET_BODY_SIZE + 100
    back = parse_body(built)
    assert back.damaged == ()
    assert sorted(back.rows) == sorted(row.stack for row in rows)
    assert len(rendered(built).boxes) == len(rows) + 1
    assert built.count("Will be deleted:") == len(rows)


STACKS = [f"{'envs/production/service-':.<28}{index:03}" for index in range(300)]
NOTE = "Only people with write access can deploy, and this account has read access to the repository. (run 4711)"
RECENTS = [
    RecentDeploy(stack, AT + timedelta(minutes=index), "octocat", "4711") for index, stack in enumerate(STACKS[:100])
]
HUNDRED = replace(SETTINGS, recently_deployed=100)


def waiting(stack: str) -> DashboardRow:
    layer = [other for other in STACKS if other < stack]
    return draw_queued_row(stack, Deployment(3_123_456_789, AT, "octocat", "4711", tuple(layer)), SETTINGS)


def many(number: int = 300, *changes: Change) -> list[DashboardRow]:
    return [
        draw_row(pending(stack, f"{index:016x}", *(changes or (UPDATE,))), SETTINGS, preview_url=PREVIEW)
        for index, stack in enumerate(STACKS[:number])
    ]


@cache
def full(number: int = 300, *changes: Change) -> Board:
    """Return the board that is read of a body which has no room left."""
    return parse_body(body(board(*many(number, *changes))))


FAILED = FailedDeploy(AT, "12345678901", "The tool ended with an error. " * 9)
BROKEN = Reason("tool-error", "helm could not reach the cluster", "Look at the log.")
DEPLOYING = Deployment(3_123_456_789, AT, "octocat", "12345678901")


def failing(stack: str, row: DashboardRow) -> DashboardRow:
    return draw_row(pending(stack, row.hash or HASH, UPDATE), SETTINGS, preview_url=PREVIEW, failed=FAILED)


@cache
def all_failed() -> str:
    """Return a full body after the deploy of each of its stacks failed."""
    return built(replace_rows(full(), *(failing(stack, row) for stack, row in full().rows.items())))


@cache
def all_noted() -> str:
    """Return a full body after the tick of each stack but the first was cleared with a note."""
    return built(replace_rows(full(), *(clear_tick(full().rows[stack], NOTE) for stack in STACKS[1:])))


def essence(row: DashboardRow) -> object:
    return row.state, row.hash, row.ticked, row.deployment, row.destroys, row.deletes, row.drift


def built(given_board: Board, settings: BodySettings = SETTINGS) -> str:
    """Return a body that can be read back with all that is acted on."""
    text = body(given_board, settings)
    assert utf16_length(text) <= MAX_BODY_SIZE
    back = parse_body(text)
    assert back.damaged == ()
    assert {stack: essence(row) for stack, row in back.rows.items()} == {
        stack: essence(row) for stack, row in given_board.rows.items()
    }
    assert body(back, settings) == text
    return text


@pytest.mark.slow
def test_notes_in_a_full_body_lose_their_text() -> None:
    before = full()
    noted = [clear_tick(before.rows[stack], NOTE) for stack in STACKS[:60]]
    text = built(replace_rows(before, *noted[:10]))
    assert text.count("Only people with write access") == 10
    text = built(replace_rows(before, *noted))
    assert 0 < text.count("Only people with write access") < 60
    assert text.count(' note="1"') == text.count("Only people with write access")
    assert len(re.findall(' note="[0-9a-f]{6}"', text)) + text.count(' note="1"') == 60
    assert utf16_length(text) <= BRIEF_ROWS_ABOVE
    assert all_noted().count("Only people with write access") == 0


@pytest.mark.slow
def test_shortened_notes_are_carried_over_unchanged() -> None:
    text = all_noted()
    after = built(replace_rows(parse_body(text), waiting(STACKS[0])))
    between = built(replace_rows(parse_body(text), draw_row(in_sync(STACKS[0]), SETTINGS)))
    merged = merge_bodies(text, between, after, SETTINGS)
    assert isinstance(merged, MergedBody)
    noted = {stack: row for stack, row in parse_body(text).rows.items() if stack != STACKS[0]}
    assert all(row.short for row in noted.values())
    for later in (parse_body(after), parse_body(merged.body)):
        assert {stack: row for stack, row in later.rows.items() if stack != STACKS[0]} == noted


@pytest.mark.slow
def test_scan_restores_a_shortened_row_if_it_fits() -> None:
    text = all_failed()
    old = next(row for row in parse_body(text).rows.values() if row.failed)
    again = body(board(draw_row(pending(old.stack), SETTINGS, preview_url=PREVIEW, failed=old.failed)))
    assert "- **The last deploy failed**, 2026-11-30 13:30 CET, [run 12345678901](" in again
    assert not parse_body(again).rows[old.stack].short


@pytest.mark.slow
def test_failed_deploys_in_a_full_body_lose_their_reason() -> None:
    before = full()
    text = built(replace_rows(before, *(failing(stack, before.rows[stack]) for stack in STACKS[:80])))
    assert text.count("**last deploy failed**") == 80
    assert [row.failed for row in parse_body(text).rows.values() if row.failed] == [replace(FAILED, reason="")] * 80


def test_the_facts_of_failed_deploys_go_where_there_would_be_no_body() -> None:
    text = all_failed()
    told = sum(row.failed is not None for row in parse_body(text).rows.values())
    assert 150 < told < 300
    assert text.count("**last deploy failed**") == told


def test_a_row_of_one_line_that_lost_its_failed_deploy_is_a_shortened_one() -> None:
    """Else the sentence on how many are would be another one when the body is built again."""
    for row in (
        draw_row(pending("a"), SETTINGS, failed=FAILED),
        draw_queued_row("a", DEPLOYING, SETTINGS, failed=FAILED),
    ):
        read = parse_body(body(board(replace(row, texts=row.texts[-1:])))).rows["a"]
        least = parse_body(body(board(replace(read, texts=(read.minimal_text,), minimal_text="")))).rows["a"]
        assert (least.failed, least.short, least.hash, least.deployment) == (None, True, row.hash, row.deployment)
        assert "failed" not in least.text()


@pytest.mark.slow
@pytest.mark.parametrize("state", ["pending", "deploying"])
def test_carried_rows_drop_the_failed_deploy_before_building_fails(state: str) -> None:
    failed = parse_body(all_failed())
    if state == "deploying":
        rows = [
            draw_deploying_row(stack, DEPLOYING, SETTINGS, failed=failed.rows[stack].failed) for stack in STACKS[:200]
        ]
        failed = parse_body(built(replace_rows(failed, *rows)))
    noted = [clear_tick(failed.rows[stack], NOTE) for stack in STACKS[200:]]
    text = built(replace_rows(failed, *noted))
    assert utf16_length(text) <= MAX_BODY_SIZE
    after = parse_body(text)
    assert [row.hash for row in after.rows.values()] == [row.hash for row in failed.rows.values()]
    assert all("note" in after.rows[row.stack].marker.keys for row in noted if row.deployable)
    kept = [row for row in after.rows.values() if row.failed]
    assert text.count("**last deploy failed**") == sum(row.state == "pending" for row in kept)


def test_300_stacks_queue_behind_each_other() -> None:
    text = built(replace_rows(full(), *map(waiting, STACKS)))
    assert utf16_length(text) <= BRIEF_ROWS_ABOVE
    assert len(rendered(text).lists("Deploying")[0].css("li")) == 300
    one_hundred = [f"layer-{index % 5}/stack-{index}" for index in range(100)]
    deployment = Deployment(7, AT, "octocat", "", tuple(one_hundred))
    rows = [draw_queued_row(stack, deployment, SETTINGS) for stack in one_hundred]
    assert body(board(*rows)).count(", waits for 100 stacks <!--") == 100


def test_recent_deploys_give_way_before_the_last_level_of_rows() -> None:
    few = add_recent_deploys(board(*many(100)), *RECENTS)
    text = built(few, HUNDRED)
    kept = parse_body(text).recent
    assert 0 < len(kept) < 100
    assert kept == few.recent[: len(kept)]
    assert not any(row.short for row in parse_body(text).rows.values())
    assert body(parse_body(text), HUNDRED) == text


@pytest.mark.slow
@for_each(range(20, 140, 10))
def test_sentence_about_shortening_is_included_in_the_size(length: int) -> None:
    rows = [draw_row(long_row(f"{'s' * length}{index}", 4_000), SETTINGS) for index in range(20)]
    text = built(add_recent_deploys(board(*rows), *RECENTS[:3]))
    assert "rows are shortened" in text
    assert len(parse_body(text).recent) == 3
    assert utf16_length(text) <= TARGET_BODY_SIZE


def test_no_recent_deploy_is_listed_in_a_full_body() -> None:
    text = built(add_recent_deploys(full(), *RECENTS), HUNDRED)
    assert "Recently deployed" not in text
    assert utf16_length(text) <= TARGET_BODY_SIZE


WRITES: Sequence[Callable[[DashboardRow], DashboardRow]] = (
    lambda row: clear_tick(row, NOTE),
    lambda row: clear_tick(row.with_tick(True), "x" * 5_000),
    lambda row: row.with_tick(True),
    lambda row: failing(row.stack, row),
    lambda row: waiting(row.stack),
    lambda row: draw_deploying_row(row.stack, DEPLOYING, SETTINGS, failed=FAILED),
    lambda row: draw_row(in_sync(row.stack), SETTINGS, failed=row.failed),
    lambda row: draw_row(Row(row.stack, "helm", "preview-failed", reason=BROKEN), SETTINGS, failed=row.failed),
)


@for_all(integers(1, 2), one_of((40,), (300,), (300, CREATE, DELETE)), integers(0, 2**32), examples=3)
def test_whatever_one_writer_after_the_other_makes_of_a_full_body_fits(writers: int, scanned: tuple, seed: int) -> None:
    now = full(*scanned)
    stacks, chance = sorted(now.rows), random.Random(seed)  # noqa: S311 - no secret hangs on it
    for _ in range(writers):
        writes = chance.sample(WRITES, chance.randint(1, len(WRITES)))
        chosen = chance.sample(stacks, chance.choice([1, len(stacks) // 3, len(stacks)]))
        rows = [chance.choice(writes)(now.rows[stack]) for stack in chosen]
        after = add_recent_deploys(replace_rows(now, *rows), *chance.sample(RECENTS, chance.choice([0, 1, 100])))
        now = parse_body(built(after, HUNDRED))


def test_units_are_those_of_utf_16() -> None:
    assert [utf16_length(text) for text in ("", "a", "é", "日", "😀", "\ud800")] == [0, 1, 1, 1, 2, 1]


def test_recent_deploys_are_cut_to_the_setting() -> None:
    recent = [RecentDeploy("a", AT.replace(minute=minute), "octocat", str(minute)) for minute in range(12)]
    given_board = add_recent_deploys(board(), *recent)
    assert [found.run for found in parse_body(body(given_board)).recent] == [str(minute) for minute in range(11, 1, -1)]
    assert "Recently deployed" not in body(given_board, replace(SETTINGS, recently_deployed=0))
