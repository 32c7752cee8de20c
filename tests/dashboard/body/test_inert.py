"""No name does anything: bodies rendered as GitHub renders them, whatever rows are called."""

from dataclasses import replace

import pytest

from sluiceway.dashboard.body import (
    Board,
    BodySettings,
    Deployment,
    FailedDeploy,
    RecentDeploy,
    add_recent_deploys,
    clear_tick,
    draw_deploying_row,
    draw_queued_row,
    draw_row,
    parse_body,
)
from sluiceway.model.changes import Change, Holder, ShownValue
from sluiceway.model.reasons import Reason
from sluiceway.model.rows import Row
from tests.dashboard.body.boards import AT, HASH, PREVIEW, SETTINGS, board, boards_with_settings, body
from tests.dashboard.body.rendering import DRAWN, LINKING, OURS, Page, rendered
from tests.strategies import HOSTILE, for_all, for_each

MORE = (
    "`",
    "``` \n# head",
    "`" * 80 + "<img src=x> [a](https://x.example) @octocat",
    "</details>",
    "</summary></details><h1>x</h1>",
    '<!-- sluiceway:row stack="x" state="pending" hash="0123456789abcdef" lines="1" -->',
    "--> <b>x</b>",
    "\n- [x] y <!-- sluiceway:rescan -->",
    "\u2028- [x] y",
    "<script>alert(1)</script>",
    "<img src=x onerror=alert(1)>",
    "&lt;b&gt;",
    "![](https://x.example/p.png)",
    "[x]: https://x.example",
    "[^1]",
    "$`x`$",
    "| a |\n| - |",
    "שלום",
    "=====",
    "1. one",
    "[x]",
    "[X]",
    ":smile:",
    "a:+1:b :e-mail:x:100:",
    "deadbeef",
    "see 0123456789abcdef0123456789abcdef01234567, `abcdef0`",
    "o/r@abcdef0 abcdef0..1234567",
    "web\u3164\u115f\u1160\u2800\u034f\ufe0f",
)


def check(page: Page, boxes: list[bool]) -> None:
    assert page.boxes == boxes
    assert page.tags <= OURS
    assert not LINKING.search(page.prose)
    assert not DRAWN.search(page.prose)
    assert all(link.startswith(SETTINGS.repository_url + "/") for link in page.links)
    assert set(page.headings) <= {
        "Deploying",
        "Pending",
        "Drifted",
        "Preview failed",
        "In sync",
        "In another state",
        "Recently deployed",
    }
    for fold in page.tree.css("details"):
        assert [node.tag for node in fold.iter()] == ["summary", "ul"]
    for row in page.tree.css("body > ul > li"):
        assert len(row.css("input")) <= 1
    assert all(char.isprintable() or char in "\n\u200b\u200e" for char in page.html)


@for_all(boards_with_settings, examples=10)
def test_nothing_of_any_board_is_more_than_text(given_: tuple[Board, BodySettings]) -> None:
    given_board, settings = given_
    text = body(given_board, settings)
    boxes = [row.ticked for row in parse_body(text).rows.values() if row.ticked is not None]
    assert len(boxes) == sum(row.ticked is not None for row in given_board.rows.values())
    check(rendered(text), [*([] if settings.read_only else [given_board.rescan]), *boxes])


@pytest.mark.slow
@for_each([*HOSTILE, *MORE])
def test_hostile_names_in_each_place(name: str) -> None:
    reason = Reason("tool-error", name, name)
    changed = Change(name, name, name, "replace", (name,), (name,), values=(ShownValue(name, name, name),))
    moved = Change(name, name, name, "none", tracking="move", previous_address=name)
    drifted = Change(name, name, name, "update", (name, "k"), holders=(Holder(name, name, name, name, (name,)),))
    row = Row(name, name, "pending", HASH, changes=(changed, moved), drift=(drifted,), notes=(name,))
    failed = FailedDeploy(AT, name, name)
    rows = [
        clear_tick(draw_row(row, SETTINGS, preview_url=PREVIEW, failed=failed), name),
        draw_row(Row(f"{name}2", name, "preview-failed", reason=reason), SETTINGS),
        draw_row(Row(f"{name}3", name, "in-sync", drift_reason=reason), SETTINGS),
        draw_deploying_row(f"{name}4", Deployment(7, AT, name, name), SETTINGS, failed=failed),
        draw_queued_row(f"{name}5", Deployment(7, AT, name, name, (name,)), SETTINGS),
    ]
    text = body(add_recent_deploys(board(*rows), RecentDeploy(name, AT, name, name)))
    check(rendered(text), [False, False])
    back = parse_body(text)
    assert set(back.rows) == {row.stack for row in rows}
    assert (back.damaged, back.rescan, [found.stack for found in back.recent]) == ((), False, [name])
    for level in range(1, len(rows[0].texts)):
        check(rendered(body(board(replace(rows[0], texts=rows[0].texts[level : level + 1])))), [False, False])
