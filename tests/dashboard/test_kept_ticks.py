"""A real tick that the attacker keeps for later, or gets by a click on another box; and honest ticks beside them."""

import pytest

from sluiceway.dashboard.apply.tracing import NO_TICK
from tests.dashboard.attacker import Forger
from tests.dashboard.github.standin import Person
from tests.dashboard.github.standin.state import Deployment
from tests.dashboard.test_attacks import WEB, assert_a_new_tick_deploys, claims_of_last_edit, deployed
from tests.dashboard.world import World

DB = "**`db`**"


def assert_a_tick_deploys_after_a_scan(world: World, boss: Person) -> None:
    world.server.state.clock.advance(hours=2)
    world.job("schedule")
    assert_a_new_tick_deploys(world, boss)


def name_record(world: World, forger: Forger, record: Deployment) -> None:
    row = f'- {WEB}: queued <!-- sluiceway:row stack="web" state="queued" deployment="{record.id}" lines="1" -->'
    forger.write(world.issue(), world.dashboard.body.replace(world.row("web").text(), row))


@pytest.mark.parametrize("tracks", ["left", "removed"])
@pytest.mark.parametrize("since", ["taken back", "deployed by another tick", "deployed by hand", "another change"])
def test_saved_tick_is_void_once_its_row_has_changed(
    world: World, boss: Person, forger: Forger, since: str, tracks: str
) -> None:
    issue, live, unticked = world.issue(), world.cluster.stacks["web"], world.dashboard.body
    boss.tick(1, WEB)
    ticked = issue.body
    record = forger.record("web", "queued", **claims_of_last_edit(world))
    record.environment = "where no run looks"
    name_record(world, forger, record)
    named = len(issue.versions)
    forger.write(issue, ticked if since == "taken back" else unticked)
    if since == "taken back":
        boss.untick(1, WEB)
    elif since == "deployed by another tick":
        record.task = "hidden"  # as ten newer records would hide it
        assert_a_new_tick_deploys(world, boss)
        record.task = "sluiceway:web"
    else:
        live.out, live.gone = (live.code, False) if since == "deployed by hand" else (0, False)
        world.job("schedule")
    live.out, live.gone = 0, True
    before = deployed(world)
    forger.write(issue, unticked)
    name_record(world, forger, record)
    for version in issue.versions[named:-1] if tracks == "removed" else ():
        version.body = None

    world.job("schedule")

    assert deployed(world) == before
    assert record.statuses[-1].description.startswith(NO_TICK)
    assert_a_tick_deploys_after_a_scan(world, boss)


@pytest.mark.parametrize("tracks", ["left", "removed"])
def test_a_click_on_an_old_page_ticks_no_other_box(world: World, boss: Person, forger: Forger, tracks: str) -> None:
    """The attacker sets the box that is about to be clicked, so that the edit seems to change only theirs."""
    untouched = world.dashboard.body
    forger.write(world.issue(), untouched.replace(f"[ ] {WEB}", f"[x] {WEB}"))
    page = world.dashboard.body
    forger.write(world.issue(), untouched.replace(f"[ ] {DB}", f"[x] {DB}"))
    if tracks == "removed":
        world.issue().versions[-2].body = None
    boss.edit(1, page.replace(f"[ ] {DB}", f"[x] {DB}"))

    world.after_edit()

    assert (deployed(world), world.row("web").ticked) == ([], False)
    assert_a_tick_deploys_after_a_scan(world, boss)


@pytest.mark.slow
def test_two_clicks_count_after_somebody_ticked_by_mistake(world: World, boss: Person, ada: Person) -> None:
    ada.tick(1, WEB)
    ada.untick(1, WEB)
    boss.tick(1, DB)
    boss.tick(1, WEB)

    assert (world.after_edit().code, deployed(world)) == (0, ["db", "web"])


def test_a_queued_record_outlasts_a_save_of_an_old_page(world: World, boss: Person, ada: Person) -> None:
    page = world.dashboard.body
    boss.tick(1, WEB)
    with world.workflow("issues"):
        (job,) = world.command("resolve").result["matrix"]
        ada.edit(1, f"{page}\nSee you on Monday.")
        assert world.apply(job["deployment"]).code == 0
    assert deployed(world) == ["web"]
