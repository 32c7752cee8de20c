"""One repo with stacks of OpenTofu, Pulumi, kubectl and Helm: scanned, ticked, deployed and repaired with the tools."""

import json
import subprocess
from pathlib import Path

import pytest

from recorder import tools
from recorder.providers import mirror, pulumi_home, shelf
from tests.live import helm_repo
from tests.live.opentofu.repo import PROVIDERS, item, need
from tests.live.pulumi import repo as pulumi
from tests.live.repo import CANARY, SECONDS, SECRET, Repo, config_map, documents
from tests.live.test_dashboard_story import github
from tests.recorded import HELMS, VERSIONS

pytestmark = pytest.mark.live


def write_repo(repo: Repo, *, helm_drift: bool) -> None:
    """Write ``store`` (OpenTofu), ``queue:dev`` (Pulumi, found without an entry), ``net`` (kubectl), ``site`` (Helm).

    ``net`` depends on the first two, and ``site`` on ``net``.
    """
    repo.write("store/main.tf", PROVIDERS + item("db", zone="north", size=1, password=SECRET))
    jobs = pulumi.item(shelf="north", text=CANARY, token="${password}")  # noqa: S106 - a reference
    repo.write("queue/Pulumi.yaml", documents({"name": "queue", "runtime": "yaml", "resources": {"jobs": jobs}}))
    repo.write("net/all.yaml", documents(config_map("net")))
    repo.write("site/Chart.yaml", documents({"apiVersion": "v2", "name": "site", "version": "1.0.0"}))
    repo.write("site/templates/all.yaml", documents(config_map("site")))
    release = {"release": "site", "namespace": repo.namespace, "chart": "./"}
    entries = [
        {"path": "store", "tool": "opentofu", "options": {"localState": True}},
        repo.stack("net", {"dependsOn": ["store", "queue:dev"]}, prune=True),
        {"path": "site", "tool": "helm", "dependsOn": ["net"], "options": release, "drift": {"enabled": helm_drift}},
    ]
    repo.configure(*entries, drift={"enabled": True})


def install(repo: Repo, name: str, program: Path) -> None:
    """Put a tool on PATH that notes its calls where kubectl does."""
    repo.program(name, f'echo "{name} $1" >> {repo.machine / "calls"}\nexec {program} "$@"')


def set_up_pulumi(repo: Repo) -> None:
    """Install Pulumi, and make the stack with its secret."""
    program, python = pulumi.need()
    install(repo, "pulumi", program)
    repo.environment |= pulumi_home.set_up(repo.machine, python)
    for words in (["stack", "init", "dev"], ["config", "set", "--secret", "password", SECRET]):
        subprocess.run([program, *words], cwd=repo.root / "queue", env=repo.environment, timeout=SECONDS, check=True)


@pytest.mark.parametrize("kubectl_version", VERSIONS["kubectl"][-1:], indirect=True)
def test_four_tools_on_one_dashboard(repo: Repo, capsys: pytest.CaptureFixture[str]) -> None:
    stacks = ["store", "queue:dev", "net", "site"]
    install(repo, "tofu", need("opentofu"))
    repo.environment |= mirror.set_up(repo.machine)
    install(repo, "helm", tools.need("helm", HELMS[repo.minor]).path)
    drifting = stacks
    if plugins := helm_repo.plugin_directory():
        repo.environment["HELM_PLUGINS"] = str(plugins)
    else:
        drifting = stacks[:-1]
        with capsys.disabled():
            print(f"\nHelm's drift is left out of this story. {helm_repo.missing()}")  # noqa: T201 - the run must say so
    write_repo(repo, helm_drift="site" in drifting)
    set_up_pulumi(repo)
    database, jobs = (repo.machine / "shelf" / f"{name}.json" for name in ("db", "jobs-1"))

    with github(repo) as runner:
        ada = runner.server.person("ada", "write")
        first = runner.job("workflow_dispatch")
        assert (first.code, runner.states) == (0, dict.fromkeys(stacks, "pending")), first.err

        # What runs on the cluster waits for the database and the queue.
        for stack in stacks[2:]:
            ada.tick(1, f"**`{stack}`**")
        assert runner.woken().code == 0
        assert (repo.config_maps(), database.exists(), jobs.exists()) == (set(), False, False)

        # With the last ticks all go out, each after what it depends on.
        for stack in stacks[:2]:
            ada.tick(1, f"**`{stack}`**")
        done = runner.woken()
        assert (done.code, runner.states) == (0, dict.fromkeys(stacks, "in-sync")), done.err
        writes = ["tofu apply", "pulumi up", "apply", "helm upgrade"]
        order = list(dict.fromkeys(call[0] for call in done.commands if call[0] in writes))
        assert (set(order[:2]), order[2:]) == (set(writes[:2]), writes[2:])
        assert repo.config_maps() == set(stacks[2:])
        assert (json.loads(database.read_bytes())["password"], json.loads(jobs.read_bytes())["token"]) == (SECRET,) * 2

        # Someone changes an object of each tool. The scheduled scan shows it, and that two of the repairs replace.
        shelf.change_item(database.parent, ["set", "db", '{"zone": "south", "revision": 7}'])
        shelf.change_item(jobs.parent, ["set", jobs.stem, '{"shelf": "south"}'])
        for name in drifting[2:]:
            repo.by_hand("delete", "configmap", name)
        assert runner.job("schedule").code == 0
        assert [runner.row(stack).drift for stack in drifting] == [1] * len(drifting)
        assert ["replace" in runner.row(stack).text() for stack in stacks[:3]] == [True, True, False]
        assert CANARY not in runner.body + (repo.machine / "summary.md").read_text()

        # A tick on each row puts it back.
        for stack in drifting:
            ada.tick(1, f"**`{stack}`**")
        repaired = runner.woken()
        assert (repaired.code, runner.states) == (0, dict.fromkeys(stacks, "in-sync")), repaired.err
        assert json.loads(database.read_bytes()).items() >= {"zone": "north", "revision": 1}.items()
        assert (jobs.exists(), json.loads(jobs.with_stem("jobs-2").read_bytes())["shelf"]) == (False, "north")
        assert repo.config_maps() == set(stacks[2:])
        assert [runner.records(stack) for stack in drifting] == [["success", "success"]] * len(drifting)
