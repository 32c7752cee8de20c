"""What the workflow of ``init`` does on a runner. ``test_act.py`` runs each of these in a network namespace."""

import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from recorder import tools
from recorder.clusters.local import LocalCluster
from sluiceway.commands.init.command import WORKFLOW
from sluiceway.dashboard.body import parse_body
from tests.dashboard.github.standin import GitHubServer
from tests.dashboard.pull_requests import checkouts
from tests.github_actions.shipped import commented_in
from tests.github_actions.workflow import read_workflow
from tests.live.repo import CANARY, config_map, documents
from tests.live.runner.act import ACTION, TOKEN, Repository
from tests.live.server import Server

pytestmark = pytest.mark.live

MINOR = "1.34"
"""Of Kubernetes: one that conda-forge has."""
NEEDED = [*(f"{name}={MINOR}" for name in ("kubectl", *tools.CONTROL_PLANE)), "etcd=3", "helm=3", "helm=4"]
"""What CI has the recorder install. Any etcd 3 will do: one that is good enough to record with may need a build."""


@pytest.fixture
def repo(tmp_path: Path) -> Iterator[Repository]:
    with GitHubServer() as server:
        yield Repository(server, tmp_path / "shop", tmp_path / "runner")
    assert server.violations == []


@pytest.fixture
def cluster(repo: Repository) -> Iterator[LocalCluster]:
    """A cluster that the runner reaches by the secret alone."""
    repo.install("kubectl", tools.need("kubectl", MINOR).path)
    with LocalCluster(MINOR) as made:
        repo.secrets["KUBECONFIG"] = made.kubeconfig.read_text(encoding="utf-8")
        yield made


def write(repo: Repository, name: str, text: str) -> None:
    (repo.root / name).parent.mkdir(parents=True, exist_ok=True)
    (repo.root / name).write_text(text, encoding="utf-8")


def settings(repo: Repository, level: str) -> None:
    write(repo, "app/all.yaml", documents(config_map("settings", "default", {"level": f"{CANARY}-{level}"})))


def state_of(repo: Repository) -> str:
    (issue,) = (one for one in repo.server.state.issues if one.author.kind == "Bot")
    return parse_body(issue.body).rows["app"].state


def test_a_push_is_scanned_and_a_tick_deploys_it(repo: Repository, cluster: LocalCluster) -> None:
    told, ada = repo.server.events, repo.server.person("ada")
    settings(repo, "one")
    repo.sluiceway("init", f"--action={ACTION}")

    pushed = repo.happens("push", told.push(repo.commit(), ada))
    assert pushed.jobs == {"dashboard": "success"}, pushed.log
    assert state_of(repo) == "pending"
    assert Server(cluster).get("v1", "ConfigMap", "default", "settings") is None

    before = repo.server.state.issues[0].body
    ada.tick(1, "**`app`**")
    ticked = repo.happens("issues", told.issue_edited(1, ada, before))
    assert ticked.jobs == {"dashboard": "success"}, ticked.log
    assert state_of(repo) == "in-sync"
    assert Server(cluster).get("v1", "ConfigMap", "default", "settings")["data"] == {"level": f"{CANARY}-one"}
    assert CANARY not in pushed.log + ticked.log

    # With what init proposes, a change by hand is a row with a box, and no preview that fails.
    patch = ["patch", "configmap", "settings", "--namespace=default", '--patch={"data": {"level": "by hand"}}']
    subprocess.run(
        [repo.place / "bin/kubectl", *patch], env=repo.environment | cluster.environment(), timeout=120, check=True
    )
    nightly = repo.happens("schedule", {"schedule": "17 4 * * *"})
    assert nightly.jobs == {"dashboard": "success"}, nightly.log
    assert state_of(repo) == "pending"
    assert "- [ ] **`app`**" in repo.server.state.issues[0].body

    # What Sluiceway itself writes into the issue starts no job.
    assert repo.happens("issues", told.issue_edited(1, repo.server.state.bot, before)).jobs == {}


def with_previews(repo: Repository) -> None:
    """Have the workflow of ``init`` with its jobs for pull requests commented in."""
    settings(repo, "one")
    repo.sluiceway("init", f"--action={ACTION}")
    write(repo, WORKFLOW, commented_in((repo.root / WORKFLOW).read_text(encoding="utf-8")))


def test_a_pull_request_gets_a_comment_with_what_it_would_deploy(repo: Repository, cluster: LocalCluster) -> None:
    state = repo.server.state
    repo.secrets = {"KUBECONFIG_PREVIEW": repo.secrets["KUBECONFIG"]}
    with_previews(repo)
    state.files["sluiceway.yaml"] = (repo.root / "sluiceway.yaml").read_bytes()
    state.token(TOKEN, state.bot, read_workflow(repo.root / WORKFLOW)["jobs"]["pr-comment"]["permissions"])
    head = checkouts.merge_of(repo.root, lambda: write(repo, "app/new.yaml", documents(config_map("new", "default"))))
    repo.git("update-ref", "refs/pull/1/merge", "HEAD")
    opened = repo.server.events.pull_request(1, repo.server.person("ada"), fork=False)

    run = repo.happens("pull_request", opened | checkouts.pushed(repo.server, head), "refs/pull/1/merge")

    assert run.jobs == dict.fromkeys(("check", "pr-preview", "pr-comment"), "success"), run.log
    (comment,) = state.issues[0].comments
    own, _, anyway = comment.body.partition("Not from this pull request")
    assert ("default/new" in own, "default/settings" in own, "default/settings" in anyway) == (True, False, True)
    assert Server(cluster).names("v1", "ConfigMap", "default") <= {"kube-root-ca.crt"}
    assert CANARY not in run.log + comment.body


def test_a_fork_and_a_merge_queue_are_checked_and_no_more(repo: Repository) -> None:
    told, ada = repo.server.events, repo.server.person("ada")
    with_previews(repo)
    repo.commit()

    settings(repo, "two")
    repo.git("update-ref", "refs/pull/7/merge", repo.commit("topic"))
    opened = told.pull_request(7, ada, fork=True)
    checked = repo.happens("pull_request", opened, "refs/pull/7/merge")
    assert checked.jobs == {"check": "success"}, checked.log
    assert "No problems in 1 stack." in checked.log
    assert "warning: " not in checked.log

    shutil.rmtree(repo.root / "app")
    queue = "gh-readonly-queue/main/pr-7"
    repo.commit(queue)
    asked = {"action": "checks_requested", "repository": opened["repository"], "sender": opened["sender"]}
    queued = repo.happens("merge_group", asked, f"refs/heads/{queue}")
    assert queued.jobs == {"check": "failure"}, queued.log
    assert "stacks[0].path" in queued.log
    assert repo.server.exchanges == []


@pytest.mark.parametrize("major", ["3", "4"])
def test_the_diff_plugin_is_installed_with_either_helm(repo: Repository, tmp_path: Path, major: str) -> None:
    """git is told to take the plugin's repository from a directory, where a script that prints a version is."""
    repo.install("helm", tools.need("helm", major).path)
    write(repo, "web/Chart.yaml", "apiVersion: v2\nname: web\nversion: 1.0.0\n")
    write(repo, "web/templates/all.yaml", documents(config_map("web")))
    repo.sluiceway("init", f"--action={ACTION}")
    steps = read_workflow(repo.root / WORKFLOW)["jobs"]["dashboard"]["steps"]
    (script,) = (step["run"] for step in steps if "helm" in step.get("run", ""))

    for version in ("3.15.11", "9.0.0"):
        write(repo, "plugin.yaml", f"name: diff\nversion: {version}\ncommand: echo {version}\n")
        repo.git("tag", f"v{version}", repo.commit())
    repo.git("config", "--global", f"url.{repo.root}.insteadOf", "https://github.com/databus23/helm-diff")

    for _again in range(2):  # as on a runner that keeps its files
        for command in (script, "helm diff version"):
            done = subprocess.run(
                ["/bin/bash", "-ec", command],
                cwd=tmp_path,
                env=repo.environment,
                capture_output=True,
                text=True,
                timeout=120,
                check=False,
            )
            assert done.returncode == 0, done.stderr
        assert done.stdout == "3.15.11 version\n"
