"""One sluiceway.yaml with an OpenTofu, a kubectl and a Helm stack: scanned, ticked and deployed on the real tools."""

import json
from pathlib import Path

import pytest

from recorder import tools
from recorder.providers import mirror, shelf
from tests.live import helm_repo
from tests.live.opentofu.repo import PROVIDERS, item, need
from tests.live.repo import CANARY, SECRET, Repo, config_map, documents
from tests.live.test_dashboard_story import github
from tests.recorded import HELMS, VERSIONS

pytestmark = pytest.mark.live


def write_repo(repo: Repo, stacks: list[str]) -> None:
    """Write ``store`` (OpenTofu), ``net`` (kubectl) and ``site`` (Helm). Each depends on the one before."""
    repo.write("store/main.tf", PROVIDERS + item("db", zone="north", size=1, password=SECRET))
    repo.write("net/all.yaml", documents(config_map("net")))
    repo.write("site/Chart.yaml", documents({"apiVersion": "v2", "name": "site", "version": "1.0.0"}))
    repo.write("site/templates/all.yaml", documents(config_map("site")))
    release = {"release": "site", "namespace": repo.namespace, "chart": "./"}
    entries = [
        {"path": "store", "tool": "opentofu", "drift": {"enabled": True}, "options": {"localState": True}},
        repo.stack("net", {"dependsOn": ["store"]}),
        {"path": "site", "tool": "helm", "dependsOn": ["net"], "options": release},
    ]
    repo.configure(*(entry for entry in entries if entry["path"] in stacks))


def install(repo: Repo, name: str, program: Path) -> None:
    """Put a tool on PATH that notes its calls where kubectl does."""
    repo.program(name, f'echo "{name} $1" >> {repo.machine / "calls"}\nexec {program} "$@"')


@pytest.mark.parametrize("kubectl_version", VERSIONS["kubectl"][-1:], indirect=True)
def test_three_tools_on_one_dashboard(repo: Repo, capsys: pytest.CaptureFixture[str]) -> None:
    stacks = ["store", "net"]
    install(repo, "tofu", need("opentofu"))
    repo.environment |= mirror.variables(repo.machine)
    if missing := helm_repo.missing():
        with capsys.disabled():
            print(f"\nHelm's part of this story is left out. {missing}")  # noqa: T201 - the run must say so
    else:
        stacks.append("site")
        install(repo, "helm", tools.need("helm", HELMS[repo.minor]).path)
        repo.environment["HELM_PLUGINS"] = str(tools.need(tools.PLUGIN, tools.PLUGIN_WANTED).path.parent)
    write_repo(repo, stacks)
    database = repo.machine / "shelf" / "db.json"

    with github(repo) as runner:
        ada = runner.server.person("ada", "write")
        first = runner.job("workflow_dispatch")
        assert (first.code, runner.states) == (0, dict.fromkeys(stacks, "pending")), first.err

        # What runs on the cluster waits for the database.
        for stack in stacks[1:]:
            ada.tick(1, f"**`{stack}`**")
        assert runner.woken().code == 0
        assert (repo.config_maps(), database.exists()) == (set(), False)

        # With the last tick all go out, one after the other.
        ada.tick(1, "**`store`**")
        done = runner.woken()
        assert (done.code, runner.states) == (0, dict.fromkeys(stacks, "in-sync")), done.err
        writes = ["tofu apply", "apply", "helm upgrade"][: len(stacks)]
        assert list(dict.fromkeys(call[0] for call in done.commands if call[0] in writes)) == writes
        assert (repo.config_maps(), json.loads(database.read_bytes())["password"]) == (set(stacks[1:]), SECRET)

        # Someone moves the database. The scheduled scan shows that putting it back replaces it, and a tick does so.
        shelf.by_hand(database.parent, ["set", "db", '{"zone": "south", "revision": 7}'])
        assert runner.job("schedule").code == 0
        assert (runner.row("store").drift, "1 replace" in runner.row("store").text()) == (1, True)
        assert CANARY not in runner.body + (repo.machine / "summary.md").read_text()
        ada.tick(1, "**`store`**")
        repaired = runner.woken()
        assert (repaired.code, runner.states) == (0, dict.fromkeys(stacks, "in-sync")), repaired.err
        assert json.loads(database.read_bytes()).items() >= {"zone": "north", "revision": 1}.items()
        assert runner.records("store") == ["success", "success"]
