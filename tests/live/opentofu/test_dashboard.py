"""Three root modules that are linked by outputs go from nothing to deployed and back, by ticks alone."""

import pytest

from tests.live.opentofu.repo import TofuRepo
from tests.live.repo import CANARY
from tests.live.test_dashboard_story import github

pytestmark = pytest.mark.live

STACKS = ("net", "db", "app")
MODULE = """
variable "source_name" {{}}
resource "terraform_data" "main" {{ input = "${{var.source_name}}/{stack}" }}
output "name" {{ value = terraform_data.main.output }}
"""


def configure(repo: TofuRepo, *, destroy: bool = False) -> None:
    """Let each stack read the output of the one before it."""
    sources = [CANARY, *({"stack": stack, "output": "name"} for stack in STACKS[:-1])]
    entries = [
        repo.stack(stack, {"set": {"source_name": source}, "destroy": destroy})
        for stack, source in zip(STACKS, sources, strict=True)
    ]
    repo.configure(*entries, scan={"values": True})


@pytest.mark.parametrize("repo", ["opentofu"], indirect=True)
def test_a_chain_of_outputs_is_deployed_and_destroyed(repo: TofuRepo) -> None:
    for stack in STACKS:
        repo.write(f"{stack}/main.tf", MODULE.format(stack=stack))
    configure(repo)

    with github(repo) as runner:
        runner.server.state.visibility = "private"
        ada = runner.server.person("ada", "write")
        assert runner.job("workflow_dispatch").code == 0

        # Each deploy gives the next stack its box.
        for done, stack in enumerate(STACKS):
            expected = [*["in-sync"] * done, "pending", "waiting", "waiting"][: len(STACKS)]
            assert [runner.states[name] for name in STACKS] == expected
            ada.tick(1, f"**`{stack}`**")
            assert runner.woken().code == 0

        value = f"{CANARY}/net/db/app"
        assert repo.state()["terraform_data.main"]["input"]["value"] == value
        assert value in (repo.machine / "summary.md").read_text()
        assert (CANARY in runner.body, "still empty" in runner.body) == (False, False)

        # All are ticked at once, and each can still read its source when it is destroyed.
        configure(repo, destroy=True)
        assert runner.push("sluiceway.yaml").code == 0
        for stack in STACKS:
            ada.tick(1, f"**`{stack}`**")
        assert runner.woken().code == 0
        assert (runner.states, repo.state()) == (dict.fromkeys(STACKS, "in-sync"), {})
        assert runner.body.count("its entry can go") == len(STACKS)
