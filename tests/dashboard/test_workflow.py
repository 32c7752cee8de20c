"""The workflows that we ship, as GitHub would run them: on the stand-in, with the rights that each job asks for."""

import re
import shutil
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from fnmatch import fnmatch
from functools import cache
from pathlib import Path
from typing import Any

import pytest
import typer

from sluiceway.cli import app
from sluiceway.commands.init.workflow_text import ACTION, workflow_text
from tests.dashboard.github.standin import TOKEN, GitHubServer, Person
from tests.dashboard.world import Cluster, World
from tests.github_actions.shipped import commented_in
from tests.github_actions.workflow import Done, Ran, Started, WorkflowRun, read_workflow

ROOT = Path(__file__).parents[2]
PLACES = {
    name: ROOT / "examples" / name / ".github/workflows/sluiceway.yml" for name in ("dashboard", "dashboard-many")
}
FLOWS = {name: read_workflow(place) for name, place in PLACES.items()}
JOBS = [(flow, job) for flow, found in FLOWS.items() for job in found["jobs"]]
KUBECONFIG = {"CONFIG": "${{ secrets.KUBECONFIG }}"}
RESCAN = "Scan all stacks"


@dataclass
class Repository:
    """A repository with one of the workflows. ``taken`` are other rights of a job, ``after`` what happens behind it."""

    world: World
    flow: Mapping[str, Any]
    artifacts: Path
    monkeypatch: pytest.MonkeyPatch
    taken: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    after: dict[str, Callable[[], object]] = field(default_factory=dict)
    log: list[str] = field(default_factory=list)
    environments: dict[str, str] = field(default_factory=dict)
    used: dict[str, set[tuple[str, str]]] = field(default_factory=lambda: defaultdict(set))
    """The rights that each job has made use of."""

    def happens(self, event: str, payload: Mapping[str, Any]) -> dict[str, Done]:
        """Run the workflow for an event and return its jobs."""
        shutil.rmtree(self.artifacts, ignore_errors=True)  # they are of one run
        with self.world.workflow(event):
            here = {"event_name": event, "run_id": str(self.world.run.id), "ref_name": "main", "event": payload}
            return WorkflowRun(self.flow, here).run(self._job)

    def _job(self, job: Started) -> Ran:
        workspace = self.artifacts.parent / "workspace"
        shutil.rmtree(workspace, ignore_errors=True)
        workspace.mkdir()
        self.monkeypatch.chdir(workspace)
        self.world.server.state.clock.advance(minutes=1)  # until there is a machine for it
        if "environment" in job.definition:
            self.environments[job.name] = job.expressions.filled(job.definition["environment"])
        rights = self.taken.get(job.name, job.permissions)
        steps: dict[str, Mapping[str, str]] = {}
        for step in job.definition["steps"]:
            well, outputs = self._step(job, step, rights)
            steps[step.get("id", "")] = outputs
            if not well:
                return False, steps
        self.after.pop(job.name, list)()
        return True, steps

    def _step(self, job: Started, step: Mapping[str, Any], rights: Mapping[str, str]) -> tuple[bool, dict[str, str]]:
        if "run" in step:  # gives the tools their cluster
            return True, {}
        inputs, uses = job.inputs(step), step["uses"].partition("@")[0]
        if uses == "actions/checkout":  # of a repository that not everybody may read
            self.used[job.name].add(("contents", "read"))
            return rights.get("contents") in {"read", "write"}, {}
        if uses == "actions/upload-artifact":
            shutil.copytree(Path.cwd(), self.artifacts / inputs["name"], ignore=_all_but(inputs["path"]))
            return True, {}
        if uses == "actions/download-artifact":
            for place in sorted(self.artifacts.iterdir()):
                if fnmatch(place.name, inputs["pattern"]):
                    shutil.copytree(place, Path.cwd(), dirs_exist_ok=True)
            return True, {}
        assert step["uses"] == ACTION
        return self._sluiceway(job, inputs, rights)

    def _sluiceway(
        self, job: Started, inputs: Mapping[str, str], rights: Mapping[str, str]
    ) -> tuple[bool, dict[str, str]]:
        state, github = self.world.server.state, job.expressions.contexts["github"]
        state.token(TOKEN, state.bot, {} if inputs.get("token") == "" else dict(rights))
        command, given = typed(inputs.get("command", "auto"))
        try:
            outcome = self.world.command(command, github["event_name"], dict(github["event"]), **given)
        finally:
            self.used[job.name] |= state.tokens[TOKEN].used
            state.token(TOKEN, state.bot)
        self.log.append(f"--- {job.name} {outcome.code} {outcome.log}")
        return outcome.code == 0, outcome.outputs


def _all_but(name: str) -> Callable[[str, list[str]], list[str]]:
    return lambda _folder, names: [one for one in names if one != name]


@cache
def _program() -> Any:
    return typer.main.get_command(app)


@cache
def typed(text: str) -> tuple[str, dict[str, Any]]:
    """Return the command and the options that the input ``command`` asks for, as the command line reads them."""
    name, *words = text.split()
    given = _program().commands[name].make_context(name, words).params
    options = {"deployment": given.get("deployment_id"), "rows": given.get("rows") and Path(given["rows"])}
    options |= {option: given.get(option) for option in ("drift", "shard", "merge")}
    return name, {option: value for option, value in options.items() if value is not None}


@pytest.fixture(params=FLOWS)
def repository(
    request: pytest.FixtureRequest, server: GitHubServer, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> Repository:
    """A repo of four stacks, one behind another, with each of the workflows in turn."""
    world = World(tmp_path / "repo", server, Cluster(["db", "net", "web", "zoo"]))
    world.declare(web="dependsOn: [db]")
    return Repository(world, FLOWS[request.param], tmp_path / "artifacts", monkeypatch)


@cache
def events() -> dict[str, dict[str, Any]]:
    """Return events as GitHub tells of them, each as the context ``github``."""
    server = GitHubServer()
    ada, bot = server.person("ada"), server.state.bot
    server.state.open_issue(bot, "Deploys", "- [ ] one\n")
    server.state.open_issue(ada.account, "A bug", "It is broken\n")
    told = server.events
    tick = told.issue_edited(1, ada, "-")
    forked = {"repository": {**tick["repository"], "fork": True}}
    push = told.push(server.state.push(["a"]), ada)
    found = {
        "a pull request": ("pull_request", told.pull_request(7, ada, fork=False)),
        "a pull request of a fork": ("pull_request", told.pull_request(7, ada, fork=True)),
        "a merge queue": ("merge_group", {"action": "checks_requested", "repository": push["repository"]}),
        "an event that somebody added": ("pull_request_review", told.pull_request(7, ada, fork=False)),
        "a push": ("push", push),
        "a push in a fork": ("push", {**push, **forked}),
        "a tick": ("issues", tick),
        "a tick in a fork": ("issues", {**tick, **forked}),
        "an edit of a bot": ("issues", told.issue_edited(1, bot, "-")),
        "an edit of a person's issue": ("issues", told.issue_edited(2, ada, "-")),
        "an edit of the title": ("issues", {**tick, "changes": {"title": {"from": "-"}}}),
        "the clock": ("schedule", {"schedule": "17 4 * * *"}),
        "the clock in a fork": ("schedule", {"schedule": "17 4 * * *", **forked}),
        "by hand": ("workflow_dispatch", told.dispatch(ada)),
    }
    return {
        name: {"event_name": event, "event": payload, "run_id": str(number), "ref_name": "main"}
        for number, (name, (event, payload)) in enumerate(found.items(), 100)
    }


def well(_job: Started) -> Ran:
    """Have a job end well, and tell of nothing to deploy."""
    return True, {"ticks": {}, "settle": {}}


def ran(done: Mapping[str, Done]) -> list[str]:
    return [name for name, one in done.items() if one.result != "skipped"]


MANY = {
    "a pull request": ["check"],
    "a pull request of a fork": ["check"],
    "a merge queue": ["check"],
    "a push": ["scan", "resolve", "settle"],
    "a tick": ["resolve", "settle"],
    "the clock": ["resolve", "settle", "preview", "merge"],
    "by hand": ["resolve", "settle", "preview", "merge"],
}
ONE = {name: jobs if jobs == ["check"] else ["dashboard"] for name, jobs in MANY.items()}


@pytest.mark.slow
@pytest.mark.parametrize(("flow", "expected"), [("dashboard", ONE), ("dashboard-many", MANY)])
def test_each_event_starts_its_jobs(flow: str, expected: dict[str, list[str]]) -> None:
    found = {name: ran(WorkflowRun(FLOWS[flow], context).run(well)) for name, context in events().items()}

    assert {name: jobs for name, jobs in found.items() if jobs} == expected


@pytest.mark.parametrize("flow", FLOWS)
def test_ticks_wait_for_ticks_and_what_starts_nothing_takes_no_place(flow: str) -> None:
    workflow = FLOWS[flow]
    holders = [one for one in (workflow, *workflow["jobs"].values()) if "concurrency" in one]
    assert len(holders) == 1
    told = events()
    groups = {name: WorkflowRun(workflow, context).group(holders[0]) for name, context in told.items()}

    assert groups["a push"] == "sluiceway-pushes"
    assert groups["a tick"] == "sluiceway-ticks-1"
    assert groups["the clock"] == groups["by hand"] == "sluiceway-scans"
    edits = ["an edit of a bot", "an edit of a person's issue", "an edit of the title"]
    alone = [*edits, "a pull request", "a pull request of a fork", "a merge queue"]
    assert {name: groups[name] for name in alone} == {name: f"sluiceway-{told[name]['run_id']}" for name in alone}


@pytest.mark.slow
@pytest.mark.parametrize("repository", ["dashboard-many"], indirect=True)
def test_a_job_that_deploys_names_the_environment_of_its_stack(repository: Repository, ada: Person) -> None:
    repository.world.declare(web="dependsOn: [db], environment: production")
    repository.world.first_scan("db", "web")

    assert red(ticked(repository, ada, "**`db`**", "**`web`**")) == []
    assert repository.environments == {"deploy": "sluiceway", "deploy-next": "production"}


def test_many_jobs_scan_by_hand_the_default_branch_alone() -> None:
    context = {**events()["by hand"], "ref_name": "topic"}

    assert ran(WorkflowRun(FLOWS["dashboard-many"], context).run(well)) == []


def dead_record(repository: Repository, ada: Person, stack: str) -> Callable[[], object]:
    """Have a run open a record for a stack; what is returned lets it die."""
    world = repository.world
    world.push(stack)
    with world.workflow("schedule"):
        world.command("scan")
    ada.tick(1, f"**`{stack}`**")
    own = world.server.state.start_run("issues")
    before, world.run = world.run, own
    world.command("resolve")
    world.run = before
    assert world.states[stack] == "deploying"
    return lambda: world.server.state.end_run(own, "cancelled")


def ticked(repository: Repository, ada: Person, *texts: str) -> dict[str, Done]:
    """Tick boxes and run what that starts."""
    before = repository.world.dashboard.body
    for text in texts:
        ada.tick(1, text)
    return repository.happens("issues", repository.world.server.events.issue_edited(1, ada, before))


def story(repository: Repository, ada: Person) -> Iterator[dict[str, Done]]:
    """All that a workflow is for, in a few runs, of which each gives its jobs."""
    world, told = repository.world, repository.world.server.events
    yield repository.happens("pull_request", told.pull_request(7, ada, fork=True))
    world.push("db", "web")
    yield repository.happens("schedule", {"schedule": "17 4 * * *"})
    yield ticked(repository, ada, "**`db`**", "**`web`**")
    yield repository.happens("push", told.push(world.push("net"), ada))
    dead_record(repository, ada, "net")()
    yield ticked(repository, ada, RESCAN)
    dead_record(repository, ada, "net")()
    yield repository.happens("push", told.push(world.push("db"), ada))
    # Where there are several jobs, its run dies when this one has settled what was dead before.
    dies = dead_record(repository, ada, "net")
    if "preview" in repository.flow["jobs"]:
        repository.after["preview"] = dies
    else:
        dies()
    yield repository.happens("workflow_dispatch", told.dispatch(ada))


def red(done: Mapping[str, Done]) -> list[str]:
    return [name for name, one in done.items() if one.result == "failure"]


@pytest.mark.slow
def test_workflow_works_with_exactly_the_permissions_it_requests(repository: Repository, ada: Person) -> None:
    world, told = repository.world, story(repository, ada)
    assert ran(next(told)) == ["check"]
    assert world.server.exchanges == []
    assert red(next(told)) == []
    assert world.states == {"db": "pending", "net": "in-sync", "web": "pending", "zoo": "in-sync"}

    # Both are deployed, one behind the other.
    assert red(next(told)) == []
    assert [deploy.stack for deploy in world.cluster.deploys] == ["db", "web"]
    assert set(world.states.values()) == {"in-sync"}

    assert red(next(told)) == []
    assert world.states["net"] == "pending"
    for done in told:
        assert red(done) == [], repository.log
    assert [deploy.stack for deploy in world.cluster.deploys] == ["db", "web"]
    assert world.states == {"db": "pending", "net": "pending", "web": "in-sync", "zoo": "in-sync"}
    assert set(world.records("net")) == {"error"}

    # And it asks for no right that it does not use.
    for name, job in repository.flow["jobs"].items():
        needed = dict(sorted(repository.used[name]))  # "write" comes after "read"
        needed.pop("metadata", None)
        assert needed == job["permissions"], name


def less(rights: Mapping[str, str]) -> Iterator[dict[str, str]]:
    """Give rights without one of them, and with one that may read and no longer write."""
    for name, level in rights.items():
        yield {one: rights[one] for one in rights if one != name}
        if level == "write":
            yield {**rights, name: "read"}


@pytest.mark.slow
@pytest.mark.parametrize("repository", ["dashboard"], indirect=True)
@pytest.mark.parametrize("rights", list(less(FLOWS["dashboard"]["jobs"]["dashboard"]["permissions"])), ids=" ".join)
def test_job_without_a_required_permission_fails(repository: Repository, ada: Person, rights: dict[str, str]) -> None:
    repository.world.first_scan("web")
    dead_record(repository, ada, "net")()
    repository.taken = {"dashboard": rights}
    ada.tick(1, "**`web`**")

    assert red(repository.happens("schedule", {"schedule": "17 4 * * *"})) == ["dashboard"]


@pytest.mark.parametrize(("flow", "name"), JOBS)
def test_a_job_hands_its_token_to_nobody(flow: str, name: str) -> None:
    workflow, job = FLOWS[flow], FLOWS[flow]["jobs"][name]
    steps = job["steps"]

    assert "env" not in workflow
    assert "env" not in job
    assert [step["env"] for step in steps if "env" in step or "run" in step] in ([], [KUBECONFIG])
    assert [step["with"] for step in steps if "checkout" in step.get("uses", "")] == [{"persist-credentials": "false"}]
    assert int(job["timeout-minutes"]) <= 60
    assert set(workflow["on"]) == {"push", "pull_request", "merge_group", "issues", "schedule", "workflow_dispatch"}


def test_only_the_jobs_that_reach_the_cluster_have_its_credentials() -> None:
    jobs = FLOWS["dashboard-many"]["jobs"]

    assert {name for name, job in jobs.items() if "secrets." in str(job)} == {
        "scan",
        "deploy",
        "deploy-next",
        "preview",
    }


@pytest.mark.parametrize(("flow", "name"), JOBS)
def test_a_job_has_a_name_that_reads_well_where_it_is_skipped(flow: str, name: str) -> None:
    """GitHub fills in no expression for a job that doesn't run."""
    assert "${{" not in FLOWS[flow]["jobs"][name]["name"]


def test_the_parts_of_the_previews_are_as_many_as_are_put_together() -> None:
    jobs = FLOWS["dashboard-many"]["jobs"]
    parts = jobs["preview"]["strategy"]["matrix"]["part"]
    shard, merge = (jobs[name]["steps"][2]["with"]["command"] for name in ("preview", "merge"))

    assert shard == f"scan --shard ${{{{ matrix.part }}}}/{len(parts)} --rows rows-${{{{ matrix.part }}}}.json"
    assert merge == " ".join(["scan", *(f"--merge rows-{part}.json" for part in parts)])


def test_docs_list_the_permissions_and_cluster_access_of_each_job() -> None:
    text = (ROOT / "docs" / "dashboard.md").read_text("utf-8")
    rows = re.findall(r"^\| `([a-z-]+)` \| .* \| ([^|]+) \| ([a-z]*) ?\|$", text, re.MULTILINE)
    told = {name: (rights, bool(reaches)) for name, rights, reaches in rows}
    with_cluster = {"scan", "deploy", "deploy-next", "preview"}

    assert told == {
        name: (", ".join(f"`{scope}: {level}`" for scope, level in job["permissions"].items()), name in with_cluster)
        for name, job in FLOWS["dashboard-many"]["jobs"].items()
    }


@pytest.mark.parametrize("flow", FLOWS)
def test_every_job_with_a_secret_names_an_environment(flow: str) -> None:
    jobs = FLOWS[flow]["jobs"]

    assert {name for name, job in jobs.items() if "environment" in job} == {
        name for name, job in jobs.items() if "secrets." in str(job)
    }


@pytest.mark.slow
@pytest.mark.parametrize(("change", "is_previewed"), [("base", True), ("title", False), ("body", False)])
def test_a_pull_request_that_gets_a_new_base_is_previewed(tmp_path: Path, change: str, is_previewed: bool) -> None:
    (tmp_path / "workflow.yml").write_text(commented_in(workflow_text()), encoding="utf-8")
    workflow, opened = read_workflow(tmp_path / "workflow.yml"), events()["a pull request"]
    edited = {**opened["event"], "action": "edited", "changes": {change: {"from": "-"}}}
    context = {**opened, "event": edited, "actor": "ada", "repository": "octo/shop"}

    assert "edited" in workflow["on"]["pull_request"]["types"]
    assert ran(WorkflowRun(workflow, context).run(well)) == ["check", *["pr-preview", "pr-comment"] * is_previewed]
