"""``check-github`` on a stand-in that is as assumed, and on ones that are not."""

import pytest

from sluiceway.dashboard.check_github import probe
from sluiceway.dashboard.github import issues
from sluiceway.workflows.permissions import REQUIRED_PERMISSIONS
from tests.dashboard.github.standin import TOKEN, Fault, graph, state


@pytest.fixture
def check(world, ada, monkeypatch):
    """Run the check with the dashboard's rights, on a GitHub that keeps few edits: each costs time."""
    for module, name, value in (
        (probe, "_EDITS_TO_OVERFLOW", 8),
        (issues, "REVISIONS_KEPT", 8),
        (issues, "REVISIONS_PER_PAGE", 3),
    ):
        monkeypatch.setattr(module, name, value)
    for module in (state, graph):
        monkeypatch.setattr(module, "VERSIONS_KEPT", 8)
    world.server.state.token(TOKEN, world.server.state.bot, dict(REQUIRED_PERMISSIONS["check-github"]))
    return lambda **more: world.command("check-github", GITHUB_ACTOR=ada.login, **more)


def listed(outcome, title):
    """Return the first sentence of each line below a title."""
    block = outcome.out.partition(f"\n{title}:\n")[2].partition("\n\n")[0]
    return [line.removeprefix("- ").partition(". ")[0].removesuffix(".") for line in block.splitlines()]


def test_all_works_and_nothing_stays_that_misleads(world, ada, check, tmp_path, snapshot):
    held = world.server.state
    killed = held.open_issue(held.bot, probe.TITLE, probe._INTRODUCTION)
    world.server.faults.before("issues/get", lambda: ada.tick(2, "Click this box"))

    outcome = check(wait=5, GITHUB_STEP_SUMMARY=str(tmp_path / "summary.md"))

    assert (outcome.code, outcome.out.partition(" on ")[2]) == (0, snapshot)
    assert "Everything that could be checked works" in (tmp_path / "summary.md").read_text()
    assert (held.deployments, held.labels, bool(killed.closed), bool(world.issue(2).closed)) == ([], [], True, True)
    assert "[x]" not in world.issue(2).body
    assert world.job("schedule").code == 0
    assert world.dashboard.number == 3


@pytest.mark.parametrize("how", ["refused", "null", "empty"])
def test_refused_history_is_reported_first(world, check, how):
    world.server.state.history = how

    outcome = check(wait=5)

    assert (outcome.code, listed(outcome, "Does not work")) == (1, ["Reading an issue's edit history"])
    assert outcome.out.index("no tick deploys anything") < outcome.out.index("Works:")
    assert "Reading the newest edits without a gap" in listed(outcome, "Could not be checked")
    assert world.issue().closed


def test_a_github_that_keeps_fewer_edits_and_a_click_that_never_comes(check, monkeypatch):
    for module in (state, graph):
        monkeypatch.setattr(module, "VERSIONS_KEPT", 4)

    outcome = check(wait=1)

    assert (outcome.code, listed(outcome, "Does not work")) == (1, ["Reading the newest edits without a gap"])
    assert "Nobody clicked the box within 1 minute" in outcome.out


def test_each_missing_permission_is_named(world, check):
    world.server.state.token(TOKEN, world.server.state.bot, {})

    outcome = check()

    assert (outcome.code, len(listed(outcome, "Does not work")), listed(outcome, "Left behind")) == (1, 4, [])
    assert all(f"`{name}: {level}`" in outcome.out for name, level in REQUIRED_PERMISSIONS["check-github"].items())


def test_unanswered_check_neither_passes_nor_fails(world, check):
    world.server.faults.plan(Fault.SERVER_ERROR, "graphql History", times=5)
    world.server.faults.plan(Fault.SERVER_ERROR, "repos/delete-deployment", times=5)

    outcome = check()

    assert (outcome.code, listed(outcome, "Does not work")) == (1, [])
    assert "Reading an issue's edit history" in listed(outcome, "Could not be checked")
    assert "A deployment with the task sluiceway-check" in outcome.out
    assert world.server.state.deployments[0].statuses[-1].state == "inactive"


def test_personal_token_writes_nothing(world, ada, check):
    world.server.state.token(TOKEN, ada.account)

    outcome = check()

    assert listed(outcome, "Does not work") == ["Acting as a bot"]
    assert (world.server.state.issues, world.server.state.deployments) == ([], [])
