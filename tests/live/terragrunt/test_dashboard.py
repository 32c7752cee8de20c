"""Units on the dashboard and in a pull request."""

import pytest

from tests.dashboard.pull_requests.checkouts import merge_of, pushed
from tests.live.terragrunt.repo import UnitsRepo
from tests.live.test_dashboard_story import TOKEN, github

pytestmark = pytest.mark.live

NETWORK, DATABASE = "live/network", "live/database"


def test_units_are_deployed_by_ticks_and_previewed_in_a_pull_request(repo: UnitsRepo) -> None:
    repo.remove("live/app/terragrunt.hcl")
    with github(repo) as runner:
        state, ada = runner.server.state, runner.server.person("ada", "write")
        assert runner.job("workflow_dispatch").code == 0
        for stack, expected in [(NETWORK, ["pending", "waiting"]), (DATABASE, ["in-sync", "pending"])]:
            assert [runner.states[NETWORK], runner.states[DATABASE]] == expected
            ada.tick(1, f"**`{stack}`**")
            assert runner.woken().code == 0
        assert repo.deployed_input("database") == "shop: database in network-1"

        # The default branch has a waiting change, and is previewed in a checkout of its own.
        repo.edit("root.hcl", "${get_parent_terragrunt_dir()}/states", str(repo.root / "states"))
        repo.edit("root.hcl", '"shop"', '"sales"')
        assert runner.push("root.hcl").code == 0
        assert set(runner.states.values()) == {"pending"}

        head = merge_of(repo.root, lambda: repo.edit(f"{NETWORK}/terragrunt.hcl", '"network"', '"backbone"'))
        event, rows = pushed(runner.server, head), f"--rows={repo.machine / 'rows.json'}"
        state.files["sluiceway.yaml"] = (repo.root / "sluiceway.yaml").read_bytes()
        state.token(TOKEN, state.bot, {"contents": "read", "pull-requests": "write"})
        assert runner.job("pull_request", "pr-preview", "--tool=terragrunt", rows, payload=event).code == 0
        assert runner.job("pull_request", "pr-comment", rows, payload=event).code == 0
        (comment,) = state.issues[1].comments

    deployed, _, waiting = comment.body.partition("Waiting for outputs")
    assert (f"**`{NETWORK}`**: 2 updates" in deployed, DATABASE in waiting) == (True, True), comment.body
    assert "mock-" not in comment.body + runner.body
