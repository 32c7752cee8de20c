import json
from collections.abc import Callable
from pathlib import Path
from unittest.mock import Mock

import pytest

from sluiceway.dashboard.errors import Denied
from sluiceway.dashboard.github import GitHub
from sluiceway.dashboard.issue.writing import BOX_GONE
from sluiceway.model.results import Failure
from tests.dashboard.github.standin import Fault, GitHubServer, InProcess, Person, over_http
from tests.dashboard.world import Cluster, World
from tests.fakes import CANARY, CONFLICT


def test_a_push_previews_what_claims_its_files(world: World) -> None:
    world.declare("scan: {unrelated: [docs/**]}\n", web="inputs: [shared/**]", db="envFile: db.env")
    (world.root / "db.env").write_text("A=b\n")
    world.first_scan()
    assert world.previewed_for("web/a.yaml") == {"web"}
    assert world.previewed_for("shared/deep/a.yaml") == {"web"}
    assert world.previewed_for("db.env", "docs/a.md") == {"db"}
    assert world.previewed_for("docs/a.md") == set()
    assert world.previewed_for("webs/a.yaml") == {"db", "net", "web"}
    assert world.previewed_for("sluiceway.yaml") == {"db", "net", "web"}


def test_a_push_that_was_never_scanned_is_made_up_for(world: World) -> None:
    world.first_scan()
    world.push("db")
    world.push("web")
    world.job("push")
    assert world.states == {"db": "pending", "net": "in-sync", "web": "pending"}


def test_a_rewritten_history_is_scanned_whole(world: World) -> None:
    first = world.server.state.branches["main"]
    world.first_scan("db")
    world.server.state.force_push(first, ["web/a.yaml"])
    world.cluster.adapter.calls.clear()
    world.job("push")
    assert world.previewed() == {"db", "net", "web"}


def test_a_branch_that_was_moved_back_by_force_is_scanned_whole(world: World) -> None:
    back = world.push("db")
    world.first_scan("web")
    world.cluster.adapter.calls.clear()
    world.server.state.branches["main"] = back
    assert world.job("push", {"forced": True}).code == 0
    assert world.previewed() == {"db", "net", "web"}
    assert world.board.root is not None
    assert world.board.root.scan_sha == back


def test_a_later_scan_is_not_overwritten_by_an_older_push(world: World) -> None:
    old = world.server.state.branches["main"]
    world.first_scan("db")
    body = world.dashboard.body
    outcome = world.job("push", GITHUB_SHA=old)
    assert (outcome.code, world.dashboard.body) == (0, body)
    assert "was scanned already" in outcome.log


def test_a_failed_preview_is_red_and_is_looked_at_again_with_the_next_push(world: World) -> None:
    world.cluster.adapter.previews = {**world.cluster.adapter.previews, "net": Failure(CONFLICT.reason)}
    outcome = world.job("schedule")
    assert (outcome.code, outcome.outputs["preview-failed"], outcome.result["outcome"]) == (1, "1", "failed")
    assert world.states["net"] == "preview-failed"
    world.push("web")
    world.cluster.adapter.calls.clear()
    world.job("push")
    assert world.previewed() == {"net", "web"}


@pytest.mark.slow
def test_shards_give_the_same_body_as_one_scan_byte_for_byte(tmp_path: Path) -> None:
    names = [f"apps/{number:03}" for number in range(12)]
    bodies = []
    for count in (1, 5):
        place = tmp_path / str(count)
        place.mkdir()
        world = World(place / "repo", GitHubServer(), Cluster(names))
        for index, name in enumerate(names):
            world.cluster.stacks[name].code = index % 3
        with world.workflow("schedule"):
            if count == 1:
                assert world.command("scan").code == 0
            else:
                assert _sharded(world, place, count) == 0
        bodies.append(world.dashboard.body)
    assert bodies[0] == bodies[1]
    assert bodies[0].count("sluiceway:row") == 12


def _sharded(world: World, place: Path, count: int) -> int:
    files = [place / f"rows-{number}.json" for number in range(1, count + 1)]
    for number, file in enumerate(files, 1):
        assert world.command("scan", shard=f"{number}/{count}", rows=file, INPUT_TOKEN="", GITHUB_TOKEN="").code == 0
    assert world.server.exchanges == []
    return world.command("scan", merge=[str(file) for file in files]).code


def test_missing_shard_is_reported_in_its_rows(world: World, tmp_path: Path) -> None:
    with world.workflow("schedule"):
        assert world.command("scan", shard="1/2", rows=tmp_path / "rows.json").code == 0
        outcome = world.command("scan", merge=[str(tmp_path / "rows.json")])
        assert outcome.code == 1
        assert world.states == {"db": "in-sync", "net": "preview-failed", "web": "in-sync"}
        twice = world.command("scan", merge=[str(tmp_path / "rows.json")] * 2)
    assert (twice.code, "in more than one of these files" in twice.log) == (2, True)


@pytest.mark.slow
@pytest.mark.parametrize(("minutes", "state"), [(1, "in-sync"), (0, "preview-failed")])
def test_shard_result_is_discarded_if_the_stack_was_deployed_later(
    world: World, ada: Person, tmp_path: Path, minutes: int, state: str
) -> None:
    """Surely after it, by whatever clock, it is in sync; else nobody can tell, and the row says so."""
    world.first_scan("db", "web")
    world.server.state.clock.advance(minutes=5)
    outer = world.run = world.server.state.start_run("schedule")
    assert world.command("scan", shard="1/1", rows=tmp_path / "rows.json").code == 0
    world.server.state.clock.advance(minutes=minutes)
    ada.tick(1, "**`web`**")
    assert world.after_edit().code == 0
    world.run = outer
    world.command("scan", merge=[str(tmp_path / "rows.json")])
    assert world.states == {"db": "pending", "net": "in-sync", "web": state}
    assert ("ended while the shards of the scan were running" in world.row("web").text()) == (minutes == 0)


def test_stack_deployed_just_before_its_shard_ran_is_in_sync(world: World, ada: Person, tmp_path: Path) -> None:
    """A workflow previews all stacks when its deploys are done, which may be in the same seconds."""
    world.first_scan("web")
    ada.tick(1, "**`web`**")
    assert world.after_edit().code == 0
    with world.workflow("schedule"):
        assert world.command("scan", shard="1/1", rows=tmp_path / "rows.json").code == 0
        world.command("scan", merge=[str(tmp_path / "rows.json")])
    assert world.states == {"db": "in-sync", "net": "in-sync", "web": "in-sync"}


def test_shards_that_are_put_together_again_write_nothing_over_a_later_scan(world: World, tmp_path: Path) -> None:
    world.push("web")
    with world.workflow("schedule"):
        assert world.command("scan", shard="1/1", rows=tmp_path / "rows.json").code == 0
    world.server.state.clock.advance(minutes=5)
    world.cluster.stacks["web"].out = world.cluster.stacks["web"].code
    world.job("schedule")
    with world.workflow("schedule"):
        outcome = world.command("scan", merge=[str(tmp_path / "rows.json")])
    assert (outcome.code, world.states["web"]) == (0, "in-sync")
    assert "A later scan of all stacks was written already." in outcome.log


def test_a_shard_of_another_commit_says_nothing_of_this_one(world: World, tmp_path: Path) -> None:
    assert world.command("scan", shard="1/1", rows=tmp_path / "rows.json").code == 0
    old = world.run.sha
    world.push("web")
    with world.workflow("schedule"):
        outcome = world.command("scan", merge=[str(tmp_path / "rows.json")])
    assert (outcome.code, world.server.state.issues) == (2, [])
    assert f"rows.json is from commit {old[:7]}, but this run is on {world.tip[:7]}" in outcome.log


def test_invalid_shard_options_are_reported(world: World, tmp_path: Path) -> None:
    for shard in ("0/3", "4/3", "1", "x/y"):
        assert world.command("scan", shard=shard, rows=tmp_path / "rows.json").code == 2
    (tmp_path / "other.json").write_text(json.dumps({"version": 1}))
    outcome = world.command("scan", merge=[str(tmp_path / "other.json")])
    assert (outcome.code, "is not a file that `scan --shard` wrote" in outcome.log) == (2, True)


def test_two_dashboards_become_one(world: World) -> None:
    world.first_scan()
    world.server.state.open_issue(world.server.state.bot, "Sluiceway", world.dashboard.body, ["sluiceway"])
    assert world.job("schedule").code == 0
    assert [issue.closed is None for issue in world.server.state.issues] == [True, False]
    assert "#1 stays" in world.issue(2).comments[-1].body


def test_a_dashboard_that_lost_its_label_is_closed_where_another_has_it(world: World, ada: Person) -> None:
    world.first_scan()
    ada.close(1)
    ada.rename_label("sluiceway", "other")
    world.job("schedule")
    ada.reopen(1)
    stranger = world.server.state.open_issue(world.server.state.bot, "No dashboard", "Hello", [])
    assert world.job("schedule").code == 0
    assert [issue.closed is None for issue in world.server.state.issues] == [False, True, True]
    assert "#2 stays" in world.issue().comments[-1].body
    assert stranger.comments == []


def test_a_closed_dashboard_is_opened_again_by_a_scan_and_by_nothing_else(world: World, ada: Person) -> None:
    world.first_scan("web")
    ada.tick(1, "**`web`**")
    ada.close(1)
    outcome = world.job("issues", world.edited())
    assert (outcome.code, world.cluster.deploys, world.issue().closed is None) == (0, [], False)
    assert "is closed: nothing is deployed from it" in outcome.log
    world.job("push")
    assert (len(world.server.state.issues), world.issue().closed) == (1, None)


def test_a_renamed_label_and_title_come_back(world: World, ada: Person) -> None:
    world.first_scan()
    ada.rename_label("sluiceway", "other")
    world.issue().title = "Something"
    assert world.job("schedule").code == 0
    assert len(world.server.state.issues) == 1
    assert {label.name for label in world.issue().labels} == {"other", "sluiceway"}
    assert world.issue().title == "Sluiceway"


def test_damaged_body_is_redrawn_and_deploys_nothing(world: World, ada: Person) -> None:
    world.first_scan("web")
    ada.tick(1, "**`web`**")
    ada.edit(1, "Hello\n" + world.dashboard.body.split("\n", 1)[1])
    assert world.job("issues", world.edited()).code == 0
    outcome = world.job("schedule")
    assert (outcome.code, world.cluster.deploys, len(world.server.state.issues)) == (0, [], 1)
    assert (world.row("web").ticked, "Review it, then tick it again" in world.row("web").text()) == (False, True)


def test_dashboard_is_found_without_its_label_and_first_line(world: World, ada: Person) -> None:
    world.first_scan()
    ada.rename_label("sluiceway", "other")
    ada.edit(1, world.dashboard.body.split("\n", 1)[1])
    assert world.job("schedule").code == 0
    assert len(world.server.state.issues) == 1
    assert world.board.root is not None


def test_a_tick_in_the_middle_of_a_scan_is_carried_over_and_deployed(world: World, ada: Person) -> None:
    world.first_scan("web")
    world.server.faults.before("issues/update", lambda: ada.tick(1, "**`web`**"))
    assert world.job("schedule").code == 0
    assert ([deploy.stack for deploy in world.cluster.deploys], world.states["web"]) == (["web"], "in-sync")


def save_an_old_form(world: World, ada: Person) -> None:
    """``web`` is in sync, and somebody puts back what the dashboard said of it before."""
    world.push("web")
    world.job("schedule")
    old = world.dashboard.body
    world.cluster.stacks["web"].out = world.cluster.stacks["web"].code
    world.job("schedule")
    ada.edit(1, old)


@pytest.mark.parametrize("in_between", [False, True])
def test_a_tick_whose_row_has_no_box_any_more_is_answered_by_a_comment(
    world: World, ada: Person, *, in_between: bool
) -> None:
    save_an_old_form(world, ada)
    if in_between:
        world.server.faults.before("issues/update", lambda: ada.tick(1, "**`web`**"))
    else:
        ada.tick(1, "**`web`**")
    with world.workflow("push"):
        outcome = world.command("scan")
    assert (outcome.code, world.row("web").state, world.cluster.deploys) == (0, "in-sync", [])
    (comment,) = world.issue().comments
    assert f"Ticks that were cleared ([run {world.run.id}](" in comment.body
    assert comment.body.endswith(f"\n\n- `web`: {BOX_GONE}")


def test_a_tick_that_meets_deploys_turned_off_is_answered_with_what_is_true(world: World, ada: Person) -> None:
    """The row still shows what it did, without a box."""
    world.first_scan("web")
    ada.tick(1, "**`web`**")
    world.declare("deploys: false\n")
    world.push(files=["sluiceway.yaml"])
    assert world.job("push").code == 0
    assert (world.states["web"], world.cluster.deploys) == ("pending", [])
    (comment,) = world.issue().comments
    assert comment.body.endswith("The row changed after it was ticked. It has no box now, or is gone.")


def test_a_comment_that_fails_is_red_and_leaves_nothing_else_undone(world: World, ada: Person) -> None:
    save_an_old_form(world, ada)
    ada.tick(1, "**`web`**")
    world.issue().title = "Something"
    world.server.faults.plan(Fault.SERVER_ERROR, "issues/create-comment", times=100)
    with world.workflow("push"):
        outcome = world.command("scan")
    assert (outcome.code, world.issue().title, world.states["web"]) == (1, "Sluiceway", "in-sync")
    assert "The ticks of web were cleared, and no comment says so." in outcome.log


@pytest.mark.slow
@pytest.mark.parametrize("before", [True, False])
def test_a_scan_that_is_asked_for_is_made_though_a_push_is_scanned_first(
    world: World, ada: Person, *, before: bool
) -> None:
    world.first_scan()
    world.push("db")
    if before:
        ada.tick(1, "Scan all stacks now")
    else:
        world.server.faults.before("issues/update", lambda: ada.tick(1, "Scan all stacks now"))
    world.job("push")
    assert world.board.rescan
    world.cluster.adapter.calls.clear()
    assert world.job("issues", world.edited()).code == 0
    assert (world.previewed(), world.board.rescan) == ({"db", "net", "web"}, False)


def test_a_tick_is_not_lost_with_an_answer_and_what_is_written_after_it(world: World, ada: Person) -> None:
    world.first_scan("web")
    ada.tick(1, "**`web`**")
    world.cluster.stacks["web"].out = world.cluster.stacks["web"].code

    def edit() -> None:
        ada.edit(1, world.dashboard.body + "Hello\n")

    world.server.faults.plan(Fault.LOST, "issues/update")
    world.server.faults.before("issues/get", lambda: world.server.faults.before("issues/get", edit_once(world, edit)))
    with world.workflow("push"):
        world.command("scan")
    assert world.states["web"] == "in-sync"
    assert [comment.body.endswith(f"- `web`: {BOX_GONE}") for comment in world.issue().comments] == [True]


def edit_once(world: World, edit: Callable[[], None]) -> Callable[[], None]:
    """Return what edits the issue once it is drawn in sync, at the first look after that."""

    def look() -> None:
        if world.states["web"] == "in-sync":
            edit()
        else:
            world.server.faults.before("issues/get", look)

    return look


def test_forbidden_pin_is_reported_but_does_not_fail(world: World, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(GitHub, "pin", Mock(side_effect=Denied("The token may not pin.")))
    world.declare("dashboard: {pin: true}\n")
    outcome = world.job("schedule")
    assert (outcome.code, "can't be pinned: The token may not pin." in outcome.log) == (0, True)


def test_personal_token_is_refused(world: World, ada: Person) -> None:
    world.server.state.token("ghp_ada", ada.account)
    world.github = InProcess(world.server, "ghp_ada").client()
    outcome = world.job("schedule")
    assert (outcome.code, world.server.state.issues) == (1, [])
    assert "The token belongs to the account ada" in outcome.log


def test_a_root_without_a_config_is_red_and_leaves_the_rows(world: World) -> None:
    world.first_scan()
    body = world.dashboard.body
    (world.root / "sluiceway.yaml").rename(world.root / "moved.yaml")
    outcome = world.job("schedule")
    assert (outcome.code, world.dashboard.body) == (1, body)
    assert "there is no sluiceway.yaml in" in outcome.log


def test_unreachable_github_fails_the_job_and_writes_nothing(world: World) -> None:
    world.server.faults.plan(Fault.SERVER_ERROR, times=1000)
    outcome = world.job("schedule")
    assert (outcome.code, world.server.state.issues) == (1, [])
    assert "GitHub can't be reached" in outcome.log


def test_refused_pin_is_reported_but_does_not_fail(world: World) -> None:
    world.declare("dashboard: {pin: true}\n")
    assert world.job("schedule").code == 0
    assert world.issue().pinned


def test_no_token_is_seen(world: World) -> None:
    world.server.state.token(CANARY, world.server.state.bot)
    world.extra = {"INPUT_TOKEN": CANARY}
    outcome = world.job("schedule")
    assert CANARY not in outcome.out + outcome.log + json.dumps(outcome.result) + world.dashboard.body


@pytest.mark.slow
def test_github_enterprise_server(tmp_path: Path) -> None:
    with GitHubServer(enterprise=True) as server:
        world = World(tmp_path / "repo", server, Cluster(["web"]))
        world.github = over_http(server)
        world.push("web")
        assert world.job("schedule").code == 0
        server.person("ada", "write").tick(1, "**`web`**")
        assert world.after_edit().code == 0
        assert world.states == {"web": "in-sync"}
    assert server.violations == []


def test_no_report_gives_a_command_for_what_a_tick_deploys(world: World, tmp_path: Path) -> None:
    world.push("db", "web")
    summary = tmp_path / "summary.md"
    outcome = world.job("schedule", GITHUB_ACTIONS="true", GITHUB_STEP_SUMMARY=str(summary))
    assert (outcome.out.count("PENDING"), summary.read_text().count(": pending")) == (2, 2)
    assert "sluiceway deploy" not in outcome.out + summary.read_text()
