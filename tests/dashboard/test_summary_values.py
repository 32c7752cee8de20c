"""``scan.values``, and the link to the code that changed."""

from dataclasses import replace
from pathlib import Path

import pytest

from sluiceway.adapters.base import Workplace
from sluiceway.model.changes import Change
from sluiceway.model.sides import FieldSides
from tests.dashboard.github.standin import Person
from tests.dashboard.world import World
from tests.fakes import UPDATE

VALUE = "good-morning"


def preview_with_value(place: Workplace) -> tuple[Change, ...]:
    sides = (FieldSides(("data", "greeting"), "hello", VALUE),) if place.wants_values else None
    return (replace(UPDATE, sides=sides),)


@pytest.fixture
def summary(world: World, tmp_path: Path) -> Path:
    world.cluster.adapter.previews["web"] = preview_with_value
    world.extra["GITHUB_STEP_SUMMARY"] = str(tmp_path / "summary.md")
    return tmp_path / "summary.md"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("setting", "visibility", "is_shown"),
    [
        ("true", "private", True),
        ("internal", "internal", True),
        ("true", "internal", False),
        ("internal", "public", False),
        ("false", "private", False),
    ],
)
def test_values_need_the_key_and_a_private_repository(
    world: World, summary: Path, setting: str, visibility: str, is_shown: bool
) -> None:
    world.declare(f"scan: {{values: {setting}}}")
    world.server.state.visibility = visibility
    stale_event = {"repository": {"fork": False, "default_branch": "main", "visibility": "private"}}
    outcome = world.job("schedule", stale_event)

    assert (outcome.code, VALUE in summary.read_text()) == (0, is_shown)
    assert ("`scan.values` is refused" in outcome.log) is (setting != "false" and not is_shown)


def test_values_are_in_the_summary_and_nowhere_else(world: World, ada: Person, summary: Path, tmp_path: Path) -> None:
    world.declare("scan: {values: true}\ndashboard: {notify: true}")
    world.server.state.visibility = "private"
    world.cluster.stacks["web"].fails = True
    rows_file = tmp_path / "rows.json"

    outcomes = [world.command("scan", shard="1/1", rows=rows_file), world.job("schedule")]
    ada.tick(1, "**`web`**")
    outcomes.append(world.after_edit())

    assert (world.records("web"), summary.read_text().count(VALUE)) == (["failure"], 4)
    texts = [version.body for version in world.dashboard.versions] + [
        comment.body for comment in world.dashboard.comments
    ]
    assert VALUE not in repr([outcomes, texts, rows_file.read_text()])


@pytest.mark.slow
def test_notes_about_values_stay_out_of_the_issue(world: World, ada: Person, summary: Path) -> None:
    world.declare("scan: {values: true}")
    world.server.state.visibility = "private"
    world.push("db")
    world.job("schedule")
    world.cluster.stacks["db"].fails = True
    ada.tick(1, "**`db`**")
    world.after_edit()

    note = "This row has no values"
    assert (note in summary.read_text(), note in world.dashboard.body) == (True, False)


@pytest.mark.slow
def test_a_pending_row_links_the_code_since_its_last_deploy(world: World, ada: Person) -> None:
    world.first_scan("web")
    assert "/compare/" not in world.dashboard.body
    for _ in range(2):
        deployed = world.tip
        ada.tick(1, "**`web`**")
        assert world.after_edit().code == 0
        scanned = world.push("web")
        world.job("push")
        assert f"/octo/shop/compare/{deployed}...{scanned})" in world.row("web").text()
