"""The body's words for a person: what the issue is, when it was scanned, and what to do without a terminal."""

from dataclasses import replace
from datetime import timedelta

import pytest

from sluiceway.dashboard.body import Board, draw_row
from sluiceway.dashboard.body.formatting import translate_commands
from tests.dashboard.body.boards import AT, ROOT, SETTINGS, board, body, pending
from tests.dashboard.body.rendering import rendered
from tests.dashboard.world import World

BY_RULE = "anyone with write access whom the stack's `tickers` allows may tick"


@pytest.mark.parametrize(
    ("more", "entries", "who"),
    [
        ("tickers: maintain\n", {}, "anyone with the role `maintain` may tick"),
        ("tickers: [ada, bob]\n", {}, "`ada` or `bob`, with write access, may tick"),
        ("tickers: [ada]\ndashboard: {redact: true}\n", {}, BY_RULE),
        ("", {"web": "tickers: admin"}, BY_RULE),
    ],
)
def test_the_first_sentence_says_who_may_tick(world: World, more: str, entries: dict[str, str], who: str) -> None:
    world.declare(more, **entries)
    world.job("push")
    assert world.dashboard.body.split("\n\n")[1].endswith(f": {who} a box to deploy exactly what its row shows.")


def test_the_name_of_a_project_stays_text_in_the_first_sentence() -> None:
    text = body(board(), replace(SETTINGS, file="a) [x] <!-- @b #1\n/sluiceway.yaml"))
    assert "/blob/HEAD/a%29%20%5Bx%5D%20%3C!--%20@b%20%231%0A/sluiceway.yaml): anyone" in text.split("\n")[2]
    assert rendered(text).boxes == [False]


@pytest.mark.parametrize(("days", "words"), [(7, "2026-11-23 13:30 CET.**"), (61, "CEST, 61 days before that.**")])
def test_stopped_schedule_is_reported_in_days(days: int, words: str) -> None:
    assert words in body(Board(replace(ROOT, full_scan_at=AT - timedelta(days=days))))


@pytest.mark.parametrize(
    ("typed", "shown"),
    [
        ("the repair that `sluiceway drift 'a b'` offers", "the repair that a scan with `drift.enabled` offers"),
        ("deploy the repair (`--repair-drift`).", "deploy the repair."),
        ("the inventory is behind: `sluiceway deploy app` mends it", "the inventory is behind: a tick mends it"),
        ("Not whole. `sluiceway drift` asks the cluster", "Not whole. A scan with `drift.enabled` asks the cluster"),
    ],
)
def test_row_gives_terminal_advice_only_without_boxes(typed: str, shown: str) -> None:
    assert translate_commands(typed, SETTINGS) == shown
    assert translate_commands(typed, replace(SETTINGS, read_only=True)) == typed
    assert "sluiceway d" not in draw_row(replace(pending("a"), notes=(typed,)), SETTINGS).text()


def test_shortened_rows_are_not_looked_for_in_the_run_of_a_scan_that_left_them_out() -> None:
    rows = board(replace(draw_row(pending("a"), SETTINGS), short=True))
    assert "the [run of the scan](" in body(rows)
    narrowed = replace(rows, root=replace(ROOT, full_scan_at=AT - timedelta(hours=1)))
    assert "the run of a scan of all stacks shows all." in body(narrowed)
