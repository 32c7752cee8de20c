"""Rows that somebody forged, and ticks that somebody else's automation brought back: none of them deploys."""

import pytest

from sluiceway.dashboard.body.building import MAX_BODY_SIZE
from sluiceway.dashboard.body.markers import Marker
from sluiceway.dashboard.body.rows import format_row, utf16_length
from tests.dashboard.github.standin import Died, GitHubServer, Person
from tests.dashboard.test_settle import die
from tests.dashboard.world import World

WARNS = "**Will be deleted:**"


@pytest.fixture
def bob(world: World, server: GitHubServer) -> Person:
    """Who alone may deploy ``web``, which would lose an object."""
    world.declare(web="tickers: [bob]")
    world.cluster.stacks["web"].code = 1
    world.cluster.stacks["web"].gone = True
    world.first_scan("db")
    assert WARNS in world.row("web").text()
    return server.person("bob", "admin")


def refused(world: World) -> str:
    """Run what an edit starts; ``web`` may not be deployed. Return what its row says."""
    outcome = world.after_edit()
    assert (outcome.code, world.cluster.deploys, world.row("web").ticked) == (0, [], False)
    return world.row("web").text()


def calmed(world: World) -> str:
    """Return the body without what would be lost, as somebody may have edited it."""
    lines = [line for line in world.dashboard.body.split("\n") if WARNS not in line]
    return "\n".join(lines).replace("**1 delete**", "1 update")


def edited_often(world: World, by: Person, times: int) -> None:
    """Let somebody write something of no account below the dashboard, again and again."""
    for number in range(times):
        by.edit(1, world.dashboard.body.rstrip() + f"\n\nEdit {number}\n")


@pytest.mark.slow
@pytest.mark.parametrize(("times", "why"), [(47, "edited this row by hand"), (110, "too many edits")])
def test_edits_that_follow_a_forged_row_do_not_make_it_ours(
    world: World, ada: Person, bob: Person, times: int, why: str
) -> None:
    ada.edit(1, calmed(world))
    world.push("db")
    world.job("push")
    edited_often(world, ada, times)
    bob.tick(1, "**`web`**")
    assert why in refused(world)
    world.job("schedule")
    assert WARNS in world.row("web").text()
    bob.tick(1, "**`web`**")
    assert world.after_edit().code == 0
    assert [deploy.stack for deploy in world.cluster.deploys] == ["web"]


@pytest.mark.slow
def test_later_bot_edits_do_not_make_a_forged_row_trusted(world: World, ada: Person, bob: Person) -> None:
    """GitHub keeps a hundred versions: that of the edit that forged the row may be gone, and the first one not."""
    ada.edit(1, calmed(world))
    for number in range(110):
        body = world.dashboard.body
        world.github.write_body(1, f"{body.rstrip()}\n\nWrite {number}\n", base=body)
    bob.tick(1, "**`web`**")
    assert "too many edits" in refused(world)


@pytest.mark.slow
def test_a_row_that_is_older_than_50_edits_can_be_ticked(world: World, ada: Person, bob: Person) -> None:
    edited_often(world, ada, 60)
    bob.tick(1, "**`web`**")
    assert world.after_edit().code == 0
    assert [deploy.stack for deploy in world.cluster.deploys] == ["web"]


@pytest.mark.slow
@pytest.mark.parametrize("note", ["<!-- sluiceway:note -->", '<!-- sluiceway:note x="1" -->'])
def test_forged_note_does_not_stay_below_ours(world: World, ada: Person, bob: Person, note: str) -> None:
    first = world.row("web").text().split("\n")[0]
    forged = f"  - **Reviewed: the delete is a display error.** {note}"
    ada.edit(1, world.dashboard.body.replace(f"{first}\n", f"{first}\n{forged}\n"))
    bob.tick(1, "**`web`**")
    text = refused(world)
    assert "edited this row by hand" in text
    assert "display error" not in text


@pytest.mark.slow
def test_trailing_lines_become_part_of_their_row(world: World, ada: Person, bob: Person) -> None:
    end = '  <!-- sluiceway:end stack="web" -->'
    ada.edit(1, world.dashboard.body.replace(end, f"{end}\n\n  **Reviewed: the delete is a display error.**"))
    bob.tick(1, "**`web`**")
    assert "edited this row by hand" in refused(world)
    bob.tick(1, "**`web`**")
    assert "edited this row by hand" in refused(world)
    world.job("schedule")
    bob.tick(1, "**`web`**")
    assert world.after_edit().code == 0
    assert [deploy.stack for deploy in world.cluster.deploys] == ["web"]


@pytest.mark.slow
def test_forged_row_stays_untrusted_when_a_full_body_shortens_it(
    world: World, server: GitHubServer, ada: Person, bob: Person
) -> None:
    """What a row says of its last deploy goes where a body is full, so that no text of the forged row is left."""
    row = world.row("web")
    keys = {**row.marker.keys, "failed": "2026-03-02T08:00Z", "failed-run": "1", "failed-why": "x" * 200}
    forged = world.dashboard.body.replace(row.text(), format_row("- [ ] **`web`**: 1 update", Marker("row", keys)))
    line = next(line for line in forged.split("\n") if "**`db`**" in line)
    ada.edit(1, forged.replace(line, f"{line}\n  {'y' * (MAX_BODY_SIZE - 100 - utf16_length(forged))}"))
    server.person("tom", "read").tick(1, "**`db`**")
    assert world.after_edit().code == 0
    assert "failed" not in world.row("web").text()
    bob.tick(1, "**`web`**")
    refused(world)


@pytest.mark.slow
def test_failure_reason_comes_from_the_record(world: World, ada: Person) -> None:
    world.first_scan("db", "web")
    world.cluster.stacks["db"].fails = True
    ada.tick(1, "**`db`**")
    assert world.after_edit().code == 1
    why = world.row("db").failed
    assert why is not None
    words = "Reviewed: the delete is a display error."
    for stack in ("web", "db"):
        row = world.row(stack)
        forged = Marker("row", {**row.marker.keys, "failed": "2026-03-02T08:00Z", "failed-why": words})
        ada.edit(1, world.dashboard.body.replace(str(row.marker), str(forged)))
        assert world.row(stack).failed is not None
    world.job("schedule")
    assert "The last deploy failed" in world.row("web").text()
    assert "display error" not in world.dashboard.body
    assert why.reason in world.row("db").text()


@pytest.mark.slow
@pytest.mark.parametrize("answer", ["a note", "a deploy"])
def test_a_tick_that_was_dealt_with_is_not_set_again_by_another_workflow(
    world: World, server: GitHubServer, ada: Person, answer: str
) -> None:
    web = world.cluster.stacks["web"]
    world.first_scan("web")
    ada.tick(1, "**`web`**")
    if answer == "a note":
        world.push("web")
        world.job("push")
        assert "Review it, then tick it again" in world.row("web").text()
        web.code = 1
    else:
        assert world.after_edit().code == 0
        web.out = 0
    world.job("schedule")
    deploys = len(world.cluster.deploys)
    # Another workflow of the repo has the same token's name as ours.
    Person(server.state, server.state.bot).tick(1, "**`web`**")
    outcome = world.job("schedule")
    assert (outcome.code, len(world.cluster.deploys), world.row("web").ticked) == (0, deploys, False)
    assert "This tick was already handled" in outcome.result["refused"][0]["why"]


def test_a_tick_whose_record_was_opened_by_a_run_that_died_gets_no_other_one(world: World, ada: Person) -> None:
    world.first_scan("web")
    ada.tick(1, "**`web`**")
    world.server.faults.before("repos/create-deployment-status", die)
    with pytest.raises(Died), world.workflow("issues", "cancelled"):
        world.command("resolve")
    assert world.row("web").ticked
    with world.workflow("schedule"):
        world.command("settle")
        outcome = world.command("resolve")
    assert (outcome.code, world.cluster.deploys, world.records("web")) == (0, [], ["error"])
    assert "This tick was used before" in world.row("web").text()
    world.job("schedule")  # a scan draws the row without the note
    assert ["This tick was used before" in comment.body for comment in world.issue().comments] == [True]


@pytest.mark.slow
@pytest.mark.parametrize("is_rerun", [True, False])
def test_tick_refused_twice_with_the_same_note_does_not_come_back(world: World, ada: Person, *, is_rerun: bool) -> None:
    """The notes of one run are the same; each is an answer all the same, whatever `tickers` says days later."""
    world.declare(web="tickers: [bob]", net="dependsOn: [db]")
    world.first_scan("db", "net", "web")
    run = world.server.state.start_run("issues")
    for _ in range(2):
        ada.tick(1, "**`web`**")
        world.run = run
        assert world.command("auto", "issues", world.edited()).code == 0
        run.attempt += is_rerun
    world.server.state.end_run(run)
    assert world.row("web").ticked is False
    world.declare(web="tickers: [ada]")
    world.push(files=["sluiceway.yaml"])
    world.job("push")
    assert world.job("schedule").code == 0
    assert (world.cluster.deploys, world.row("web").ticked) == ([], False)


def test_an_edit_history_that_lags_is_waited_for(world: World, ada: Person) -> None:
    world.first_scan("web")
    world.server.state.lag = 2.5
    ada.tick(1, "**`web`**")
    assert world.after_edit().code == 0
    assert [deploy.stack for deploy in world.cluster.deploys] == ["web"]


@pytest.mark.slow
def test_while_it_lags_no_older_edit_with_the_same_text_is_taken_for_ours(world: World, ada: Person) -> None:
    world.first_scan()
    world.push("web")
    world.job("schedule")
    drawn = world.dashboard.body
    world.server.state.clock.advance(minutes=1)
    world.server.state.lag = 2.5
    ada.edit(1, f"{drawn}\nHello\n")
    assert world.after_edit().code == 0
    assert world.dashboard.body == drawn
