"""What a tick approved, read back from its text, against a fresh row."""

from dataclasses import replace

import pytest

from sluiceway.dashboard.body import TARGET_BODY_SIZE, clear_tick, draw_row, parse_body
from sluiceway.dashboard.body.comparing import DIFFERS, check_ticked_text
from sluiceway.dashboard.body.outlines import compare_with_tick
from sluiceway.model.changes import Change
from sluiceway.model.effects import Effect
from sluiceway.model.row_difference import RowDifference
from sluiceway.model.rows import Row
from tests.dashboard.body.boards import HASH, SETTINGS, board, body, pending
from tests.fakes import DELETE, DRIFT, UPDATE
from tests.strategies import for_all, rows

HOOK = Effect("run", type="before_hook", name="a&b", event="apply")
CLAIMS = Effect("delete-claims", "StatefulSet/shop/db", objects=("data-db-2",))


def make_row(*changes: Change, **fields) -> Row:
    return replace(pending("web", HASH, *changes), **fields)


def compare(ticked: Row, fresh: Row) -> RowDifference | None:
    return compare_with_tick(draw_row(ticked, SETTINGS), fresh, SETTINGS)


@for_all(rows, examples=60)
def test_a_row_agrees_with_itself(row: Row) -> None:
    row = replace(row, state="pending", hash=HASH, reason=None, outcome=None)
    assert compare_with_tick(clear_tick(draw_row(row, SETTINGS), "A note."), row, SETTINGS) == RowDifference()


def test_changes_keys_drift_and_effects_are_compared() -> None:
    wider = replace(UPDATE, changed_keys=(*UPDATE.changed_keys, "data.more"))
    difference = compare(make_row(UPDATE, DELETE, effects=(CLAIMS,)), make_row(wider, effects=(HOOK,), drift=(DRIFT,)))
    assert difference == RowDifference(
        (f"delete {DELETE.address}", CLAIMS.describe()),
        (HOOK.describe(), f"update {UPDATE.address} (data.more)", f"repair {DRIFT.address}"),
    )


def test_objects_are_the_same_in_a_group_and_outside_of_it() -> None:
    updates = [replace(UPDATE, address=f"ConfigMap/shop/{number}") for number in range(8)]
    assert compare(make_row(*updates), make_row(*updates[1:])) == RowDifference(("update ConfigMap/shop/0",))


def test_a_row_that_did_not_name_everything_is_not_compared() -> None:
    row = make_row(UPDATE, DELETE)
    drawn = draw_row(row, SETTINGS)
    shortened = parse_body(body(board(replace(drawn, texts=drawn.texts[-1:])))).rows["web"]
    redacted = draw_row(row, replace(SETTINGS, redact=True))
    assert compare_with_tick(shortened, row, SETTINGS) is compare_with_tick(redacted, row, SETTINGS) is None


def test_a_row_of_an_earlier_release_is_recognised() -> None:
    text = body(board(draw_row(make_row(UPDATE), SETTINGS))).replace(' v="2"', "")
    difference = compare_with_tick(parse_body(text).rows["web"], make_row(UPDATE, effects=(HOOK,)), SETTINGS)
    assert difference == RowDifference(is_of_earlier_release=True)


@pytest.mark.parametrize("effect", [HOOK, CLAIMS])
def test_a_tick_on_a_text_with_another_effect_is_refused(effect: Effect) -> None:
    ticked = draw_row(make_row(UPDATE, effects=(replace(effect, address="harmless"),)), SETTINGS)
    assert check_ticked_text(ticked, make_row(UPDATE, effects=(effect,)), SETTINGS, TARGET_BODY_SIZE) == DIFFERS


def test_every_form_counts_the_effects_and_a_redacted_one_names_none() -> None:
    row = make_row(UPDATE, effects=(HOOK, CLAIMS))
    drawn = draw_row(row, SETTINGS)
    assert drawn.destroys == 1
    assert all("1 update, **1 destructive effect**, 1 effect" in text for text in drawn.texts)
    assert "- 1 effect, not listed here." in drawn.texts[1]

    redacted = draw_row(row, replace(SETTINGS, redact=True)).text()
    assert "1 of type `delete-claims`" in redacted
    assert "shop" not in redacted
    assert "hook" not in redacted
