"""Rows and boards to test with, and strategies that draw them."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

from sluiceway.dashboard.body import (
    Board,
    BodySettings,
    DashboardRow,
    Deployment,
    FailedDeploy,
    RecentDeploy,
    Root,
    add_recent_deploys,
    apply_scan,
    build_body,
    draw_deploying_row,
    draw_queued_row,
    draw_row,
    replace_rows,
)
from sluiceway.model.changes import Change
from sluiceway.model.rows import Row
from tests.strategies import booleans, builds, integers, names, one_of, rows, tuples_of

SETTINGS = BodySettings("https://github.example/o/r", ZoneInfo("Europe/Berlin"))
AT = datetime(2026, 11, 30, 12, 30, tzinfo=UTC)
ROOT = Root("0123abc" + "0" * 33, "4711", AT)
HASH, OTHER_HASH = "0123456789abcdef", "fedcba9876543210"
PREVIEW = "https://github.example/o/r/actions/runs/4711"
UPDATE = Change("ConfigMap/shop/settings", "ConfigMap", "shop/settings", "update", changed_keys=("data.greeting",))


def pending(stack: str, diff_hash: str = HASH, *changes: Change) -> Row:
    return Row(stack, "kubectl", "pending", diff_hash, changes=changes or (UPDATE,))


def in_sync(stack: str) -> Row:
    return Row(stack, "kubectl", "in-sync", HASH)


def drawn(stack: str, diff_hash: str = HASH) -> DashboardRow:
    return draw_row(pending(stack, diff_hash), SETTINGS)


def board(*rows: DashboardRow) -> Board:
    return replace_rows(Board(root=replace(ROOT, full_scan_at=AT)), *rows)


def body(dashboard: Board, settings: BodySettings = SETTINGS) -> str:
    built = build_body(dashboard, settings)
    assert isinstance(built, str)
    return built


def ticked(text: str, stack: str) -> str:
    """Return the body as GitHub's page writes it after a click on the box of ``stack``."""
    return _with_box(text, stack, "- [ ] ", "- [x] ")


def unticked(text: str, stack: str) -> str:
    return _with_box(text, stack, "- [x] ", "- [ ] ")


def _with_box(text: str, stack: str, before: str, after: str) -> str:
    lines = text.split("\n")
    matches = [index for index, line in enumerate(lines) if f'row stack="{stack}"' in line]
    assert len(matches) == 1
    assert lines[matches[0]].startswith(before)
    lines[matches[0]] = after + lines[matches[0]].removeprefix(before)
    return "\r\n".join(lines)


def is_text(rows: Sequence[Row]) -> bool:
    """Return whether no name contains a surrogate pair, which decoded text never does."""
    return "\\ud800\\udc" not in repr(rows)


def times(rng):
    return AT + timedelta(minutes=rng.randint(0, 10**6))


runs = one_of("", "1", "4711", "no run")
failures = one_of(None, builds(FailedDeploy, times, runs, names))
deployments = builds(Deployment, integers(1, 10**12), times, names, runs, tuples_of(one_of("a", "b/c"), 5))
zones = one_of(UTC, ZoneInfo("Europe/Berlin"), ZoneInfo("Asia/Kolkata"))
settings = builds(
    BodySettings, one_of(SETTINGS.repository_url), zones, booleans, booleans, booleans, integers(0, 3), booleans
)


def some_rows(rng) -> list[Row]:
    """Draw rows of different stacks."""
    return list({row.stack: row for row in tuples_of(rows, 5)(rng)}.values())


def boards(rng, body_settings: BodySettings = SETTINGS) -> Board:
    """Draw a board that the commands could make, with ticks."""
    fresh = [draw_row(row, body_settings, preview_url=PREVIEW, failed=failures(rng)) for row in some_rows(rng)]
    working = [
        rng.choice([draw_deploying_row, draw_queued_row])(row.stack, deployments(rng), body_settings)
        for row in fresh
        if not rng.randrange(4)
    ]
    fresh = [row.with_tick(booleans(rng)) for row in fresh]
    after = apply_scan(Board(), fresh, ROOT, known=[row.stack for row in fresh], full=True, open_rows=working).board
    recent = tuples_of(builds(RecentDeploy, names, times, names, runs), 4)(rng)
    return add_recent_deploys(replace(after, rescan=booleans(rng) and not body_settings.read_only), *recent)


def boards_with_settings(rng) -> tuple[Board, BodySettings]:
    body_settings = settings(rng)
    return boards(rng, body_settings), body_settings
