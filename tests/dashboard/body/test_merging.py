from dataclasses import replace
from datetime import timedelta

import pytest

from sluiceway.dashboard.body import (
    Board,
    Deployment,
    IssueEdit,
    MergedBody,
    RecentDeploy,
    Root,
    TooLarge,
    add_recent_deploys,
    apply_scan,
    clear_tick,
    draw_deploying_row,
    draw_row,
    find_ticks,
    is_same_body,
    merge_bodies,
    parse_body,
    replace_rows,
)
from tests.dashboard.body.boards import (
    AT,
    HASH,
    OTHER_HASH,
    ROOT,
    SETTINGS,
    board,
    boards,
    body,
    drawn,
    in_sync,
    pending,
    ticked,
    unticked,
)
from tests.strategies import builds, for_all, text_of

BASE = body(board(drawn("a"), drawn("b"), drawn("c")))
LATER = Root("f" * 40, "4712", AT + timedelta(hours=1))
RECORD = Deployment(7, AT, "octocat", "12")
DEPLOYING = draw_deploying_row("a", RECORD, SETTINGS)


def after(base: str, between: str, written: str) -> MergedBody:
    result = merge_bodies(base, between, written, SETTINGS)
    assert isinstance(result, MergedBody)
    return result


def scan(text: str, a_hash: str = HASH) -> str:
    rows = [drawn("a", a_hash), drawn("b"), draw_row(in_sync("c"), SETTINGS)]
    return body(apply_scan(parse_body(text), rows, LATER, known="abc", full=True).board)


def test_nothing_in_between() -> None:
    assert after(BASE, BASE.replace("\n", "\r\n"), scan(BASE)) == MergedBody(scan(BASE))


def test_a_text_edit_in_between_is_overwritten() -> None:
    edited = BASE.replace("tick a box", "tick me").replace("1 update", "nothing")
    assert after(BASE, edited, scan(BASE)) == MergedBody(scan(BASE))


def test_a_tick_in_between_is_carried_where_the_hash_stays() -> None:
    result = after(BASE, ticked(BASE, "a"), scan(BASE))
    assert result == MergedBody(ticked(scan(BASE), "a").replace("\r\n", "\n"))


def test_a_tick_in_between_is_stale_where_the_hash_moved() -> None:
    result = after(BASE, ticked(BASE, "a"), scan(BASE, OTHER_HASH))
    assert result == MergedBody(scan(BASE, OTHER_HASH), stale=("a",))
    gone = after(BASE, ticked(BASE, "c"), scan(BASE))
    assert gone == MergedBody(scan(BASE), stale=("c",))


def test_a_tick_that_was_taken_back_in_between_goes() -> None:
    base = ticked(BASE, "a").replace("\r\n", "\n")
    result = after(base, unticked(base, "a"), scan(base))
    assert result == MergedBody(scan(BASE))


def test_the_box_of_a_scan_ticked_in_between_stays_ticked() -> None:
    between = BASE.replace("- [ ] Scan all", "- [x] Scan all")
    assert parse_body(after(BASE, between, scan(BASE)).body).rescan
    assert not parse_body(after(between, between.replace("Scanned", "scanned"), scan(between)).body).rescan


def test_a_row_that_another_writer_changed_is_taken() -> None:
    between = body(replace_rows(parse_body(BASE), DEPLOYING))
    result = after(BASE, between, scan(BASE))
    assert result.redrawn == ("a",)
    assert parse_body(result.body).rows["a"].text() == DEPLOYING.text()
    assert parse_body(result.body).rows["c"].state == "in-sync"
    done = body(replace_rows(parse_body(between), draw_row(in_sync("a"), SETTINGS)))
    assert parse_body(after(between, done, scan(between, OTHER_HASH)).body).rows["a"].state == "in-sync"


@pytest.mark.parametrize("moved", [True, False])
def test_a_note_in_between_on_the_old_row_is_no_newer_row(*, moved: bool) -> None:
    base = ticked(BASE, "a")
    noted = body(replace_rows(parse_body(base), clear_tick(parse_body(base).rows["a"], "Not you.")))
    result = after(base, noted, scan(base, OTHER_HASH if moved else HASH))
    row = parse_body(result.body).rows["a"]
    assert (row.hash, row.ticked) == (OTHER_HASH if moved else HASH, False)
    assert ("Not you." in row.text()) is not moved


def test_our_own_open_deployment_stays() -> None:
    ours = body(replace_rows(parse_body(BASE), DEPLOYING))
    between = scan(BASE, OTHER_HASH)
    result = after(BASE, between, ours)
    assert parse_body(result.body).rows["a"].state == "deploying"
    assert result.redrawn == ("c",)
    assert parse_body(result.body).root == parse_body(between).root


def test_a_box_that_we_cleared_stays_cleared() -> None:
    base = ticked(BASE, "a").replace("\r\n", "\n")
    ours = body(replace_rows(parse_body(base), clear_tick(parse_body(base).rows["a"], "No.")))
    between = scan(base)
    assert parse_body(between).rows["a"].ticked
    result = parse_body(after(base, between, ours).body)
    assert result.rows["a"].ticked is False
    assert result.rows["c"].state == "in-sync"


def test_a_tick_set_on_a_box_that_another_writer_cleared_is_not_brought_back() -> None:
    base = ticked(BASE, "a").replace("\r\n", "\n")
    between = body(replace_rows(parse_body(base), clear_tick(parse_body(base).rows["a"], "No.")))
    result = parse_body(after(base, between, scan(base)).body)
    assert result.rows["a"].ticked is False
    assert "Note: No." in result.rows["a"].text()


def test_rows_that_were_damaged_or_deleted_in_between_are_ours() -> None:
    for between in ("", BASE.replace('hash="', 'hash="x'), BASE + BASE):
        assert after(BASE, between, scan(BASE)).body == scan(BASE)


def test_rows_that_came_and_went() -> None:
    between = body(replace_rows(parse_body(BASE), drawn("d")))
    assert sorted(parse_body(after(BASE, between, scan(BASE)).body).rows) == ["a", "b", "c", "d"]
    ours = body(apply_scan(parse_body(BASE), [drawn("a")], LATER, known="a", full=True).board)
    assert sorted(parse_body(after(BASE, ticked(BASE, "a"), ours).body).rows) == ["a"]


def test_deploys_of_both_are_listed() -> None:
    one, two = RecentDeploy("a", AT, "octocat", "1"), RecentDeploy("b", AT, "octocat", "2")
    ours, theirs = (body(add_recent_deploys(parse_body(BASE), found)) for found in (one, two))
    assert parse_body(after(BASE, theirs, ours).body).recent == (one, two)


@pytest.mark.parametrize("ours_is_later", [True, False])
def test_the_later_scan_is_the_one_that_is_named(ours_is_later: bool) -> None:
    first, second = scan(BASE), body(apply_scan(parse_body(BASE), [], ROOT, known="abc", full=False).board)
    ours, theirs = (first, second.replace("4711", "4710")) if ours_is_later else (second.replace("4711", "4710"), first)
    root = parse_body(after(BASE, theirs, ours).body).root
    assert root is not None
    assert root.scan_run == "4712"


def test_a_scan_in_between_is_named_where_we_did_not_scan_ourselves() -> None:
    theirs = body(replace(parse_body(BASE), root=Root("f" * 40, "4712", AT, AT)))
    ours = body(replace_rows(parse_body(BASE), DEPLOYING))
    assert parse_body(after(BASE, theirs, ours).body).root == parse_body(theirs).root


def test_too_large_together() -> None:
    long = [draw_row(pending(f"{'x' * 2_000}{index}"), SETTINGS) for index in range(16)]
    ours, theirs = (body(replace_rows(parse_body(BASE), *rows)) for rows in (long[:8], long[8:]))
    assert isinstance(merge_bodies(BASE, theirs, ours, SETTINGS), TooLarge)


@for_all(*[builds(set, text_of("abcd", 4))] * 3)
def test_no_tick_is_lost_and_none_is_made(before: set[str], between: set[str], moved: set[str]) -> None:
    def with_ticks(text: str, stacks: set[str]) -> str:
        found = parse_body(text)
        return body(replace(found, rows={stack: row.with_tick(stack in stacks) for stack, row in found.rows.items()}))

    empty = body(board(*(drawn(stack) for stack in "abcd")))
    base, edited = with_ticks(empty, before), with_ticks(empty, between)
    rows = [drawn(stack, OTHER_HASH if stack in moved else HASH) for stack in "abcd"]
    found = apply_scan(parse_body(base), rows, LATER, known="abcd", full=True)
    result = after(base, edited, body(found.board))
    held = {stack for stack, row in parse_body(result.body).rows.items() if row.ticked}
    assert held == between - moved
    assert set(result.stale) == (between - before) & moved
    assert set(found.stale) == before & moved
    assert between <= held | set(result.stale) | set(found.stale)


def test_carried_tick_still_belongs_to_its_user() -> None:
    setter = IssueEdit(ticked(BASE, "a"), AT, "octocat")
    ours = IssueEdit(scan(BASE), AT, "sluiceway[bot]", by_bot=True, by_us=True)
    again = replace(ours, body=after(BASE, setter.body or "", scan(BASE)).body)
    first = replace(ours, body=BASE)
    assert find_ticks(again.body or "", [again, ours, setter, first], complete=True).ticks[0].edit == setter


@for_all(boards, boards, boards, examples=10)
def test_any_three_bodies_give_one(base: Board, between: Board, written: Board) -> None:
    texts = [body(found) for found in (base, between, written)]
    result = after(*texts)
    again = parse_body(result.body)
    assert again.damaged == ()
    assert set(written.rows) <= set(again.rows)
    assert is_same_body(after(texts[1], texts[1], result.body).body, result.body)
