from dataclasses import replace
from datetime import timedelta

import pytest

from sluiceway.dashboard.body import (
    Board,
    Deployment,
    RecentDeploy,
    Root,
    add_recent_deploys,
    apply_scan,
    draw_deploying_row,
    draw_queued_row,
    draw_row,
    find_missing_stacks,
    parse_body,
    replace_rows,
)
from tests.dashboard.body.boards import AT, OTHER_HASH, ROOT, SETTINGS, board, body, drawn, in_sync, some_rows, ticked
from tests.strategies import for_all, random_generator

LATER = Root("f" * 40, "4712", AT + timedelta(hours=1))
RECORD = Deployment(7, AT, "octocat", "12")
A, B = drawn("a"), drawn("b")


def test_replacing_rows_leaves_the_others_byte_for_byte() -> None:
    text = body(board(A, B, drawn("c")))
    after = replace_rows(parse_body(text), draw_deploying_row("b", RECORD, SETTINGS))
    assert parse_body(body(after)).rows["a"].text() == A.text()
    assert after.rows["b"].state == "deploying"
    assert body(after).count(drawn("c").text()) == 1


def test_replacing_a_damaged_row_repairs_it() -> None:
    damaged = replace(board(A), damaged=("b", "c"))
    assert replace_rows(damaged, B).damaged == ("c",)


def test_recent_deploys_are_listed_once_and_the_newest_first() -> None:
    one, two = RecentDeploy("a", AT, "octocat", "1"), RecentDeploy("b", AT + timedelta(minutes=1), "octocat", "2")
    same_minute = RecentDeploy("0", AT, "octocat", "3")
    after = add_recent_deploys(add_recent_deploys(Board(), one), two, same_minute, one)
    assert after.recent == (two, same_minute, one)


def test_stacks_without_a_whole_row() -> None:
    assert find_missing_stacks(replace(board(A), damaged=("b",)), ["b", "a", "c"]) == ("b", "c")


def test_a_full_scan_leaves_one_row_for_each_stack() -> None:
    before = replace(board(A, drawn("gone")), damaged=("b",), rescan=True)
    after = apply_scan(before, [B, draw_row(in_sync("a"), SETTINGS)], LATER, known=["a", "b"], full=True)
    assert sorted(after.board.rows) == ["a", "b"]
    assert after.board.rows["a"].state == "in-sync"
    assert (after.board.damaged, after.board.rescan) == ((), False)
    assert after.board.root == replace(LATER, full_scan_at=LATER.scan_at)


def test_a_narrowed_scan_keeps_the_others_byte_for_byte() -> None:
    text = ticked(body(board(A, B, drawn("gone"))), "b")
    after = apply_scan(parse_body(text), [drawn("c"), draw_row(in_sync("a"), SETTINGS)], LATER, known="abc", full=False)
    assert sorted(after.board.rows) == ["a", "b", "c"]
    assert after.board.rows["b"] == parse_body(text).rows["b"]
    assert after.board.root == replace(LATER, full_scan_at=AT)
    assert after.stale == ()


def test_a_narrowed_scan_names_what_stays_damaged() -> None:
    before = replace(board(A), damaged=("b", "c", "gone"))
    assert apply_scan(before, [B], LATER, known="abc", full=False).board.damaged == ("c",)


@pytest.mark.parametrize(
    ("fresh", "kept", "stale"),
    [
        (drawn("a"), True, ()),
        (drawn("a", OTHER_HASH), False, ("a",)),
        (draw_row(in_sync("a"), SETTINGS), None, ("a",)),
    ],
)
def test_a_tick_stays_where_the_hash_does(fresh: object, kept: bool | None, stale: tuple[str, ...]) -> None:
    before = parse_body(ticked(body(board(A, B)), "a"))
    after = apply_scan(before, [fresh, B], LATER, known="ab", full=True)  # type: ignore[list-item]
    assert after.board.rows["a"].ticked is kept
    assert after.stale == stale
    assert after.board.rows["b"].ticked is False


def test_a_tick_on_a_stack_that_is_gone_is_stale() -> None:
    before = parse_body(ticked(body(board(A, B)), "a"))
    assert apply_scan(before, [B], LATER, known="b", full=True).stale == ("a",)


def test_an_open_deployment_wins_over_what_the_scan_found() -> None:
    standing = draw_deploying_row("a", RECORD, SETTINGS)
    again = draw_deploying_row("a", replace(RECORD, run="13"), SETTINGS)
    after = apply_scan(board(standing), [A], LATER, known="a", full=True, open_rows=[again]).board
    assert after.rows["a"] == standing
    waiting = draw_queued_row("a", RECORD, SETTINGS)
    assert apply_scan(board(waiting), [A], LATER, known="a", full=True, open_rows=[again]).board.rows["a"] == again
    other = draw_deploying_row("a", replace(RECORD, id=8), SETTINGS)
    assert apply_scan(board(standing), [A], LATER, known="a", full=True, open_rows=[other]).board.rows["a"] == other
    assert apply_scan(board(standing), [A], LATER, known="a", full=True).board.rows["a"] == A
    assert apply_scan(Board(), [], LATER, known="a", full=True, open_rows=[other]).board.rows["a"] == other


@for_all(some_rows, random_generator, examples=10)
def test_partial_scans_of_all_stacks_equal_a_full_scan(rows, rng) -> None:
    fresh = [draw_row(row, SETTINGS) for row in rows]
    known = [row.stack for row in fresh]
    cut = rng.randint(0, len(fresh))
    whole = apply_scan(Board(), fresh, ROOT, known=known, full=True).board
    first = apply_scan(Board(), fresh[:cut], ROOT, known=known, full=True).board
    both = apply_scan(parse_body(body(first)), fresh[cut:], ROOT, known=known, full=False).board
    assert body(both) == body(whole)
