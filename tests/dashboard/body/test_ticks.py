from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta

import pytest

from sluiceway.dashboard.body import (
    Board,
    DashboardRow,
    Deployment,
    IssueEdit,
    Root,
    Tick,
    clear_tick,
    draw_deploying_row,
    draw_row,
    find_ticks,
    parse_body,
    replace_rows,
)
from sluiceway.dashboard.body.rows import FAILED_LABEL, format_row
from sluiceway.dashboard.body.ticks import is_tick_handled
from sluiceway.model.rows import Row
from tests.dashboard.body.boards import (
    AT,
    HASH,
    OTHER_HASH,
    PREVIEW,
    ROOT,
    SETTINGS,
    board,
    body,
    drawn,
    in_sync,
    pending,
    ticked,
)
from tests.dashboard.body.rendering import rendered
from tests.fakes import DRIFT
from tests.strategies import (
    any_text,
    booleans,
    builds,
    for_all,
    for_each,
    integers,
    one_of,
    random_generator,
    text_of,
    tuples_of,
)

PLAIN = body(board(drawn("a"), drawn("b")))
A, B = ticked(PLAIN, "a"), ticked(PLAIN, "b")
AB = ticked(A.replace("\r\n", "\n"), "b")
MOVED = body(board(drawn("a", OTHER_HASH), drawn("b")))
NOTED = body(replace_rows(parse_body(PLAIN), clear_tick(drawn("a"), "No.")))


REMOVED = "An edit of the issue that may have ticked this was removed from its history."
DEALT_WITH = "This tick was already handled, and an edit of the issue brought it back. Tick again to try again."


def bot(text: str | None) -> IssueEdit:
    return IssueEdit(text, AT, "sluiceway[bot]", by_bot=True, by_us=True)


def person(text: str | None, name: str | None = "octocat") -> IssueEdit:
    return IssueEdit(text, AT, name)


def found(*edits: IssueEdit, complete: bool = True) -> dict[str, Tick]:
    """Return the ticks of the newest edit's body; ``edits`` are given oldest first, as a story."""
    newest = list(reversed(edits))
    result = find_ticks(newest[0].body or "", newest, complete=complete)
    assert not result.history_lags
    return {tick.stack: tick for tick in result.ticks}


def test_the_edit_that_ticked() -> None:
    setter = person(A)
    assert found(bot(PLAIN), setter) == {"a": Tick("a", HASH, False, setter)}


def test_each_box_has_the_edit_that_ticked_it() -> None:
    first, second = person(A), person(AB, "hubot")
    assert {stack: tick.edit for stack, tick in found(bot(PLAIN), first, second).items()} == {"a": first, "b": second}


def test_the_bots_own_rewrites_are_looked_through() -> None:
    setter = person(A)
    rewritten = A.replace("Scanned 2026", "Scanned on 2026")
    assert found(bot(PLAIN), setter, bot(rewritten), bot(A))["a"].edit == setter


def test_restored_tick_still_belongs_to_its_user() -> None:
    setter = person(A)
    assert found(bot(PLAIN), setter, bot(PLAIN), bot(A))["a"].edit == setter
    other = person(B, "hubot")
    ticks_found = found(bot(PLAIN), setter, bot(PLAIN), other, bot(AB))
    assert {stack: tick.edit for stack, tick in ticks_found.items()} == {"a": setter, "b": other}


@for_each(
    [
        ([bot(PLAIN)], True),
        ([bot(PLAIN), person(B)], True),
        ([bot(MOVED), bot(PLAIN)], True),  # what a run that died left, and a scan after it
        ([bot(None)], True),
        ([bot(NOTED), bot(PLAIN)], False),
        ([bot(PLAIN), bot(NOTED)], False),
        ([bot(body(board(drawn("b")))), bot(PLAIN)], False),
        ([bot(body(board(draw_row(in_sync("a"), SETTINGS), drawn("b")))), bot(PLAIN)], False),
        ([bot(ticked(MOVED, "a"))], False),
    ]
)
def test_we_restore_only_ticks_that_we_cleared_without_a_note(between: Sequence[IssueEdit], stands: bool) -> None:
    setter = person(A)
    tick = found(bot(PLAIN), setter, *between, bot(A))["a"]
    assert (tick.edit, tick.problem) == ((setter, "") if stands else (None, DEALT_WITH))


def test_the_newest_tick_counts() -> None:
    second = person(A, "hubot")
    assert found(bot(PLAIN), person(A), person(PLAIN), second)["a"].edit == second
    assert found(bot(PLAIN), person(A), bot(PLAIN), second)["a"].edit == second


def test_a_text_edit_by_somebody_else_is_not_the_tick() -> None:
    setter = person(A)
    assert found(bot(PLAIN), setter, person(A.replace("tick a box", "tick me"), "hubot"))["a"].edit == setter


def test_bots_and_deleted_accounts_are_recognised() -> None:
    machine = IssueEdit(A, AT, "other[bot]", by_bot=True)
    assert found(bot(PLAIN), machine)["a"].edit == machine
    ghost = person(A, None)
    assert found(bot(PLAIN), ghost)["a"].edit == ghost


@for_each(
    [
        ([person(A)], True, "No user's edit of the issue ticked this."),
        ([person(A)], False, "The issue's edit history does not reach back to who ticked this."),
        ([bot(A)], True, "No user's edit of the issue ticked this."),
        ([bot(PLAIN), bot(A)], True, "No user's edit of the issue ticked this."),
        ([bot(PLAIN), bot(A)], False, "The issue's edit history does not reach back to who ticked this."),
        (
            [bot(PLAIN), person(None), bot(A)],
            True,
            REMOVED,
        ),
        ([bot(None), person(A)], True, REMOVED),
        (
            [bot(PLAIN), person(A), person(PLAIN), bot(A)],
            True,
            "The tick was taken back.",
        ),
        ([bot(MOVED), person(A)], True, "The edit that ticked this changed more of the row than its box."),
        ([person(""), person(A)], True, "The edit that ticked this changed more of the row than its box."),
        ([bot(PLAIN), bot(NOTED), person(A)], True, "The edit that ticked this changed more of the row than its box."),
    ]
)
def test_unattributed_tick(story: Sequence[IssueEdit], complete: bool, why: str) -> None:
    assert found(*story, complete=complete)["a"] == Tick("a", HASH, False, None, why)


def test_a_tick_on_another_hash_is_another_tick() -> None:
    moved = ticked(MOVED, "a")
    setter = person(moved, "hubot")
    assert found(bot(PLAIN), person(A), bot(MOVED), setter)["a"] == Tick("a", OTHER_HASH, False, setter)
    assert found(bot(PLAIN), person(A), bot(moved))["a"].edit is None


BY_HAND = "Somebody edited this row by hand, so it may not have shown what it deploys. "
UNSEEN = "An edit of the issue that may have changed this row was removed from its history. "
TOO_LONG = "The issue has too many edits to check whether somebody changed this row by hand. "
SCAN = "Scan all stacks, then tick it."
FORGED = PLAIN.replace(HASH, OTHER_HASH)
CALMED = PLAIN.replace("**: 1 update", "**: 1 create")
RESCANNED = body(board(draw_row(pending("a"), SETTINGS, preview_url=PREVIEW), drawn("b")))


def noted(text: str, note: str = "Look again.") -> str:
    """Return the body after we put a note on the row of ``a``, and carried all else as it is."""
    now = parse_body(text)
    return body(replace_rows(now, clear_tick(now.rows["a"], note)))


@pytest.mark.parametrize("made", [FORGED, CALMED, PLAIN.replace("data.greeting", "data.nothing")])
def test_nobody_ticks_a_row_that_another_edited_by_hand(made: str) -> None:
    assert made != PLAIN
    tick = person(ticked(made, "a"))
    told = [
        found(bot(PLAIN), person(made, "mallory"), tick),
        found(bot(PLAIN), person(ticked(made, "a"), "mallory")),
        # A write of ours carries it, once with a note of ours, once after one that didn't have it.
        found(bot(PLAIN), person(made, "mallory"), bot(noted(made)), person(ticked(noted(made), "a"))),
        found(bot(PLAIN), person(made, "mallory"), bot(PLAIN), bot(made), tick),
    ]
    assert [one["a"].edit for one in told] == [None] * 4
    assert {one["a"].problem for one in told[2:]} == {BY_HAND + SCAN}


@pytest.mark.parametrize("line", ["  - Note: safe. {}", "      {}", "  - Note: safe. {}  "])
@pytest.mark.parametrize("note", ["<!-- sluiceway:note -->", '<!-- sluiceway:note x="1" -->'])
def test_forged_note_is_replaced_by_ours(line: str, note: str) -> None:
    made = PLAIN.replace("\n\n  <details>", f"\n{line.format(note)}\n\n  <details>", 1)
    assert found(bot(PLAIN), person(made), person(ticked(made, "a")))["a"].problem == BY_HAND + SCAN
    assert noted(made) == noted(PLAIN)


written = one_of(
    *parse_body(PLAIN).rows["a"].text().split("\n"),
    "",
    " ",
    "    ",
    "\t",
    "  - Note: safe. <!-- sluiceway:note -->",
    '  Safe. <!-- sluiceway:note x="1" -->  ',
    "  Safe. <!-- sluiceway:other -->",
    "\t\tSafe.",
    '  <!-- sluiceway:end stack="b" -->',
    *[text_of(" \t-*<>x", 6)] * 9,
)


@for_all(random_generator, examples=40)
def test_text_inserted_by_a_user_never_appears_in_a_tickable_row(rng) -> None:
    lines = PLAIN.split("\n")
    own = [at for at, line in enumerate(lines) if line.startswith(("- [ ] **`a`**", "  "))][:8]
    for _ in range(rng.randint(1, 3)):
        at = rng.choice(own)
        lines[at : at + rng.randint(0, 1)] = tuples_of(written, 2)(rng)
    made = "\n".join(lines)
    row = parse_body(made).rows.get("a")
    if row is None or not row.deployable:
        return
    for carried in (made, noted(made)):
        tick = found(bot(PLAIN), person(made), bot(carried), person(ticked(carried, "a")))["a"]
        shown = parse_body(carried).rows["a"].text()
        assert tick.edit is None or shown in {
            parse_body(PLAIN).rows["a"].text(),
            parse_body(noted(PLAIN)).rows["a"].text(),
        }


ONE_LINE = body(
    board(DashboardRow(drawn("a").marker, (format_row("- [ ] **`a`**: 1 update", drawn("a").marker),), False))
)
worded = builds(
    "{}{}{}".format,
    one_of("", " ", "  ", "   ", "      ", "\t", " \t"),
    one_of("", "- ", "1. ", "> ", "# ", "---", "<div>", "</details>"),
    one_of("", "Safe.", "**Safe.**", "Safe. <!-- sluiceway:other -->", "<!-- x -->", "|", "    Safe."),
)
below = tuples_of(one_of(worded, worded, "", '  <!-- sluiceway:end stack="a" -->'), 4, min_size=1)


@for_all(one_of(PLAIN, ONE_LINE), below, examples=60)
def test_text_rendered_inside_a_row_is_compared(text: str, lines: list[str]) -> None:
    end = max(index for index, line in enumerate(text.split("\n")) if 'stack="a"' in line) + 1
    made = "\n".join([*text.split("\n")[:end], *lines, *text.split("\n")[end:]])
    row = rendered(made).tree.css_first("h2 ~ ul > li")
    if row is None or "Safe" not in row.text():
        return
    tick = found(bot(text), person(made, "mallory"), person(ticked(made, "a"))).get("a")
    assert tick is None or tick.problem == BY_HAND + SCAN
    now = parse_body(made)
    if tick is not None:
        carried = body(replace_rows(now, clear_tick(now.rows["a"], "No.")))
        tick = found(bot(text), person(made, "mallory"), bot(carried), person(ticked(carried, "a")))["a"]
        assert tick.problem == BY_HAND + SCAN


@pytest.mark.parametrize("is_ours", [True, False])
def test_forged_row_stays_forged_after_losing_its_failed_deploy(is_ours: bool) -> None:
    marker = drawn("a").marker
    marker = replace(marker, keys={**marker.keys, "failed": "2026-03-02T08:00Z", "failed-run": "1"})
    made = body(board(DashboardRow(marker, (format_row(f"- [ ] **`a`**: 1 update, {FAILED_LABEL}", marker),), False)))
    row = parse_body(made).rows["a"]
    taken = body(board(replace(row, texts=(row.minimal_text,), minimal_text="")))
    assert "failed" not in taken
    setter = person(ticked(taken, "a"))
    tick = found(bot(PLAIN), bot(made) if is_ours else person(made), bot(taken), setter)["a"]
    assert (tick.edit, tick.problem) == ((setter, "") if is_ours else (None, BY_HAND + SCAN))


def test_forged_row_stays_forged_after_our_note_normalises_its_blanks() -> None:
    made = CALMED.replace("\n\n  <details>", "\n \n  <details>", 1)
    carried = noted(made)
    assert "\n \n" not in carried
    assert found(bot(PLAIN), person(made), bot(carried), person(ticked(carried, "a")))["a"].problem == BY_HAND + SCAN


def test_a_row_that_we_drew_is_ticked_whoever_carried_it() -> None:
    setter = person(A)
    assert found(bot(PLAIN), person(FORGED, "mallory"), person(PLAIN), setter)["a"].edit == setter
    assert found(bot(PLAIN), person(CALMED), bot(RESCANNED), by := person(ticked(RESCANNED, "a")))["a"].edit == by
    assert found(bot(PLAIN), bot(noted(PLAIN)), by := person(ticked(noted(PLAIN), "a")))["a"].edit == by
    before = replace(bot(MOVED), at=AT - timedelta(hours=1))
    assert found(before, bot(PLAIN), setter, complete=False)["a"].edit == setter


def test_row_that_the_bot_overwrote_and_restored_is_not_trusted() -> None:
    story = [person(FORGED, "mallory"), bot(PLAIN), bot(FORGED), person(ticked(FORGED, "a"))]
    assert found(bot(PLAIN), *story)["a"].problem == BY_HAND + SCAN
    assert found(*story[1:], complete=False)["a"].problem == TOO_LONG + SCAN
    story[0] = person(None, "mallory")
    assert found(bot(PLAIN), *story)["a"].problem == UNSEEN + SCAN


def test_oldest_edit_of_incomplete_history_does_not_show_who_made_the_row() -> None:
    for story in ([bot(PLAIN)], [bot(PLAIN), person(PLAIN + "x"), bot(PLAIN)]):
        assert found(*story, person(A), complete=False)["a"].problem == TOO_LONG + SCAN
        assert found(*story, by := person(A))["a"].edit == by


def scan(run: str, hours: int, *, full: bool = True, row: DashboardRow | None = None) -> IssueEdit:
    """The write of a scan that drew the row of ``a`` as ever, so many hours after the first that is known."""
    at = AT + timedelta(hours=hours)
    root = Root(ROOT.scan_sha, run, at, at if full else AT)
    return replace(bot(body(replace_rows(Board(root=root), row or drawn("a"), drawn("b")))), at=at)


def after(edit: IssueEdit, old: str, new: str, *, hours: int = 1, ours: bool = False) -> IssueEdit:
    """Somebody's edit, so many hours after ``edit``."""
    assert old in (edit.body or "")
    made = (bot if ours else person)((edit.body or "").replace(old, new))
    return replace(made, at=edit.at + timedelta(hours=hours))


OLDEST, FULL = scan("1", 0), scan("2", 30)


@for_each(
    [
        ([OLDEST, FULL], True),
        ([OLDEST, FULL, scan("3", 31, full=False)], True),
        ([OLDEST, after(OLDEST, "1 update", "1 create"), FULL], True),  # long before the scan
        ([OLDEST, FULL, after(FULL, "1 update", "1 create"), scan("3", 32, full=False)], True),
        ([OLDEST, scan("1", 30)], False),  # that run's scan was before all that is known
        ([OLDEST, scan("", 30)], False),
        ([OLDEST, scan("2", 30, full=False)], False),
        ([OLDEST, scan("2", 20)], False),  # a run that began before what is known may have carried the row
        ([OLDEST, scan("2", 30, row=drawn("a", OTHER_HASH)), scan("3", 32, full=False)], False),
        ([OLDEST, after(OLDEST, "1 update", "1 create", hours=29), FULL], False),  # while the scan may have run
        ([OLDEST, replace(person(None), at=AT + timedelta(hours=29)), FULL], False),
        (
            [OLDEST, replace(bot(None), at=AT + timedelta(hours=5)), after(OLDEST, HASH, OTHER_HASH, hours=29), FULL],
            False,
        ),
        ([OLDEST, replace(FULL, by_us=False)], False),
    ]
)
def test_full_scan_redraws_row_older_than_the_known_history(story: Sequence[IssueEdit], told: bool) -> None:
    tick = person(ticked(story[-1].body or "", "a"))
    why = found(*story, tick, complete=False)["a"].problem
    assert why == ("" if told else TOO_LONG + SCAN)


def test_a_removed_edit_matters_only_where_it_may_have_ticked_or_changed_the_row() -> None:
    setter = person(A)
    assert found(bot(PLAIN), person(None), bot(PLAIN), setter)["a"].edit == setter
    assert found(person(None), bot(PLAIN), setter)["a"].problem == UNSEEN + SCAN
    assert found(bot(PLAIN), setter, bot(None), bot(A))["a"].edit == setter


def test_a_tick_of_a_drifted_row_repairs_drift() -> None:
    text = body(board(draw_row(Row("a", "kubectl", "drift", HASH, drift=(DRIFT,)), SETTINGS)))
    assert found(bot(text), person(ticked(text, "a")))["a"].drift


def test_nothing_ticked() -> None:
    result = find_ticks(PLAIN, [], complete=True)
    assert (result.ticks, result.stray, result.history_lags) == ((), (), False)


@pytest.mark.parametrize("edits", [[], [bot(PLAIN)], [person(B), bot(PLAIN)], [person(None), bot(PLAIN)]])
def test_lagging_history_attributes_no_tick(edits: Sequence[IssueEdit]) -> None:
    result = find_ticks(A, edits, complete=True)
    assert result.history_lags
    assert [(tick.stack, tick.edit) for tick in result.ticks] == [("a", None)]
    assert result.ticks[0].problem == "The issue's edit history does not have the newest edit yet."


def test_line_ends_make_no_newer_edit() -> None:
    setter = person(A)
    assert find_ticks(A.replace("\r\n", "\n"), [setter, bot(PLAIN)], complete=True).ticks[0].edit == setter


def test_boxes_of_rows_that_no_tick_deploys_are_stray() -> None:
    row = draw_deploying_row("a", Deployment(7, AT, "octocat", "1"), SETTINGS)
    text = body(board(row)).replace("- **`a`**", "- [x] **`a`**")
    result = find_ticks(text, [person(text), bot(PLAIN)], complete=True)
    assert (result.ticks, result.stray) == ((), ("a",))


def test_long_histories_are_read_once() -> None:
    story = [replace(bot(PLAIN), at=AT + timedelta(minutes=minute)) for minute in range(300)]
    setter = person(AB)
    assert {tick.edit for tick in found(*story, setter).values()} == {setter}  # type: ignore[type-var]


@for_all(any_text(400, min_size=1), integers(2, 5), booleans, examples=10)
def test_each_clearing_of_a_tick_is_an_answer_though_the_note_is_the_same(note: str, times: int, full: bool) -> None:
    """``full``: where the body has no room for the note."""
    row = draw_row(pending("a"), SETTINGS)
    for _ in range(times):
        before = row.with_tick(True)
        text = clear_tick(before, note).brief_text if full else clear_tick(before, note).text()
        row = parse_body(
            body(board(replace(before, texts=(text,), brief_text="", minimal_text="", ticked=False)))
        ).rows["a"]
        assert is_tick_handled(row, before)
        again = clear_tick(row, note)
        assert (again.brief_text if full else again.text()) == text
