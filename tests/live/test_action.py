"""``action.yml`` with all that it does: packages from the index, real tools and API servers, GitHub's stand-in."""

import json
import shutil
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from sluiceway.dashboard.body import parse_body
from tests.dashboard.github.standin import GitHubServer
from tests.github_actions.action import ROOT, Answer, Job, bare
from tests.live.repo import Repo, config_map, documents
from tests.recorded import VERSIONS

pytestmark = pytest.mark.live

TOKEN = "ghs_c4n4ry-0f-the-action"  # noqa: S105 - it opens nothing but the stand-in
RIGHTS = {"contents": "read", "issues": "write", "deployments": "write", "actions": "read"}
JUST_RUN = ("run", "result")
JUST_INSTALLED = ("install",)
NO_INDEX = {"PIP_NO_INDEX": "1", "PIP_FIND_LINKS": "", "PIP_CACHE_DIR": "/nowhere"}


def python() -> Path:
    """Return the folder of a ``python3`` as a runner has one, outside of any environment."""
    return Path(sys.base_prefix) / "bin"


@pytest.fixture(scope="module")
def installed(tmp_path_factory: pytest.TempPathFactory) -> Job:
    """A job whose Install step has run; its ``RUNNER_TEMP`` has a space in it."""
    place = tmp_path_factory.mktemp("runner")
    for name in ("work", "the temp"):
        (place / name).mkdir()
    # What a runner's pip may be told by its environment: none of it is meant for the action's own.
    pip = {"PIP_USER": "1", "PIP_TARGET": str(place / "target"), "PIP_PREFIX": str(place / "prefix")}
    job = Job(place / "work", place / "the temp", {**bare(python()), **pip})
    used = job.uses(TOKEN, JUST_RUN)
    assert (used.well, used.log) == (True, "")
    assert not (place / "target").exists()
    return job


def test_action_installs_the_lock_file_and_its_own_directory(installed: Job) -> None:
    own = Path(installed.steps["install"]["python"])
    (packages,) = own.parents[1].glob("lib/python3.*/site-packages")
    assert (packages / "sluiceway.pth").read_text() == f"{ROOT}\n"
    found = {place.name.partition("-")[0].lower().replace("_", "-") for place in packages.glob("*.dist-info")}
    lock = (ROOT / "requirements-action.lock").read_text(encoding="utf-8").splitlines()
    locked = {line.partition("==")[0] for line in lock if "==" in line and "win32" not in line}
    assert found - {"pip", "setuptools"} == locked


def test_a_second_step_of_a_job_finds_it_installed(installed: Job) -> None:
    before, environment = installed.steps["install"], dict(installed.environment)
    installed.environment.update(NO_INDEX)
    used = installed.uses(TOKEN, JUST_RUN)
    installed.environment = environment

    assert (used.well, used.log, installed.steps["install"]) == (True, "", before)


def test_an_environment_whose_python_is_gone_is_made_anew(installed: Job) -> None:
    """As on a runner that keeps its files and was given another image."""
    own = Path(installed.steps["install"]["python"])
    own.unlink()
    used = installed.uses(TOKEN, JUST_RUN)
    assert (used.well, used.log, own.exists()) == (True, "", True)


def test_two_refs_in_one_job_have_an_environment_each(installed: Job, tmp_path: Path) -> None:
    shutil.copytree(ROOT / "sluiceway", tmp_path / "v2" / "sluiceway")
    shutil.copy(ROOT / "requirements-action.lock", tmp_path / "v2")
    other = Job(installed.workspace, installed.temporary, installed.environment, tmp_path / "v2")
    assert other.uses(TOKEN, JUST_RUN).well
    assert other.steps["install"]["python"] != installed.steps["install"]["python"]


def test_failed_installation_is_reported_and_retried(tmp_path: Path) -> None:
    job = Job(tmp_path, tmp_path, {**bare(python()), **NO_INDEX})
    for _ in range(2):
        used = job.uses(TOKEN, JUST_RUN)
        assert not used.well
        assert "No matching distribution" in used.log
        assert "::error title=Sluiceway::What Sluiceway needs could not be installed" in used.log
        assert "python" not in job.steps["install"]


def test_a_lock_whose_hash_is_another_installs_nothing(tmp_path: Path) -> None:
    lock = (ROOT / "requirements-action.lock").read_text(encoding="utf-8")
    (tmp_path / "action").mkdir()
    changed = lock.replace("--hash=sha256:", "--hash=sha256:" + "0" * 8)
    (tmp_path / "action" / "requirements-action.lock").write_text(
        "\n".join(line if "sha256" not in line else _cut(line) for line in changed.splitlines()) + "\n"
    )
    used = Job(tmp_path, tmp_path, bare(python()), tmp_path / "action").uses(TOKEN, JUST_RUN)

    assert not used.well
    assert "DO NOT MATCH THE HASHES" in used.log


def _cut(line: str) -> str:
    head, mark, tail = line.partition("sha256:")
    digits = tail.split()[0]
    return f"{head}{mark}{digits[:64]}{tail[len(digits) :]}"


@dataclass
class Uses:
    """The action, used in jobs on ``repo``, whose root is a directory of the checkout with a space in its name."""

    repo: Repo
    server: GitHubServer
    job: Job

    def on(self, event: str, payload: Any = None, **inputs: str) -> Answer:
        """Use the action in a workflow run for an event."""
        run = self.server.state.start_run(event)
        file = self.repo.machine / "event.json"
        base = {"repository": {"fork": False, "default_branch": "main"}}
        file.write_text(json.dumps({**base, **(payload or {})}))
        told = {name: value for name, value in self.server.environment().items() if name != "INPUT_TOKEN"}
        self.job.environment = {
            **{name: value for name, value in self.repo.environment.items() if name != "PYTHONPATH"},
            **told,
            "GITHUB_EVENT_NAME": event,
            "GITHUB_EVENT_PATH": str(file),
            "GITHUB_REF": "refs/heads/main",
            "GITHUB_RUN_ATTEMPT": "1",
            "GITHUB_RUN_ID": str(run.id),
            "GITHUB_SHA": self.server.state.branches["main"],
        }
        used = self.job.uses(TOKEN, JUST_INSTALLED, root=self.repo.root.name, **inputs)
        self.server.state.end_run(run, "success" if used.well else "failure")
        return used


@pytest.fixture
def uses(repo: Repo, installed: Job) -> Iterator[Uses]:
    repo.root = repo.root.rename(repo.root.parent / "all stacks")
    with GitHubServer() as server:
        server.state.token(TOKEN, server.state.bot, RIGHTS)
        job = Job(repo.root.parent, installed.temporary, {}, steps={"install": installed.steps["install"]})
        yield Uses(repo, server, job)
    assert server.violations == []


@pytest.mark.parametrize("kubectl_version", VERSIONS["kubectl"][-1:], indirect=True)
def test_from_the_first_scan_to_a_deploy(uses: Uses) -> None:
    repo, server = uses.repo, uses.server
    repo.write("net/all.yaml", documents(config_map("net")))
    repo.configure(repo.stack("net"))
    seen = repo.machine / "seen"
    repo.hook(f"{{ env; ps -ww -eo args; }} >> {seen}")
    ada = server.person("ada", "write")

    # The first scan makes the issue, and tells of it.
    scanned = uses.on("workflow_dispatch")
    assert scanned.well, scanned.log
    (issue,) = server.state.issues
    assert [label.name for label in issue.labels] == ["sluiceway"]
    assert parse_body(issue.body).rows["net"].state == "pending"
    counts = {"pending": "1", "preview-failed": "0", "in-sync": "0"}
    assert {name: scanned.outputs[name] for name in counts} == counts
    assert (scanned.outputs["outcome"], scanned.outputs["matrix"], scanned.outputs["rescan"]) == ("ok", "", "")
    assert scanned.outputs["dashboard-url"].endswith("/octo/shop/issues/1")
    file = Path(scanned.outputs["result-file"])
    assert json.loads(file.read_text())["counts"]["pending"] == 1
    summary = (uses.job.temporary / "summary.md").read_text()
    assert "net" in summary

    # A tick deploys.
    ada.tick(1, "**`net`**")
    edit = server.events.issue_edited(1, ada, "-")
    deployed = uses.on("issues", edit)
    assert deployed.well, deployed.log
    assert (repo.config_maps(), parse_body(issue.body).rows["net"].state) == ({"net"}, "in-sync")
    assert json.loads(Path(deployed.outputs["result-file"]).read_text())["deployments"][-1]["outcome"] == "deployed"
    assert json.loads(file.read_text())["deployments"] == []  # of the first use, as it was

    # What fails is red, and tells of itself.
    repo.write("net/all.yaml", "apiVersion: v1\nkind: Nonsense\nmetadata: {name: net}\n")
    failed = uses.on("workflow_dispatch", command="scan")
    assert (failed.well, failed.outputs["outcome"], failed.outputs["preview-failed"]) == (False, "failed", "1")
    assert json.loads(Path(failed.outputs["result-file"]).read_text())["outcome"] == "failed"

    # A pull request is checked, without a request to GitHub.
    before = len(server.exchanges)
    checked = uses.on("pull_request")
    assert checked.well, checked.log
    assert len(server.exchanges) == before

    everything = seen.read_text() + scanned.log + deployed.log + failed.log + checked.log + summary
    assert "-m sluiceway auto --root=all stacks" in everything
    assert TOKEN not in everything
    assert {place.name for place in repo.root.iterdir()} == {"net", "sluiceway.yaml"}
