"""The job's own time limit, and a cancel."""

import signal
import time
from datetime import timedelta
from pathlib import Path

import pytest

from sluiceway.commands.init.workflow_text import workflow_text
from sluiceway.dashboard.workflow.time_limit import JOB_MINUTES_VARIABLE, TimeLimit
from sluiceway.processes import Command, ProcessRunner
from sluiceway.processes.signals import CANCEL_SECONDS, Interrupted, handle_signals, seconds_left
from sluiceway.workflows.time_limits import Limits, limits_of_job
from tests.dashboard.github.standin import Person
from tests.dashboard.world import World
from tests.fakes import CONFLICT

STEP = "steps: [{uses: acme/sluiceway@v1, timeout-minutes: 20}, {run: x, timeout-minutes: 1}]"


def job_of(top: Path, workflow: str, job: str = "dashboard") -> dict[str, str]:
    (top / ".github/workflows").mkdir(parents=True, exist_ok=True)
    (top / ".github/workflows/deploy.yml").write_text(workflow, encoding="utf-8")
    reference = "octo/shop/.github/workflows/deploy.yml@refs/heads/main"
    return {"GITHUB_WORKSPACE": str(top), "GITHUB_WORKFLOW_REF": reference, "GITHUB_JOB": job}


@pytest.mark.parametrize(
    ("workflow", "limits"),
    [
        (workflow_text(), Limits(60)),
        (f"jobs: {{dashboard: {{{STEP}}}}}", Limits(360, 20)),
        ("jobs: {dashboard: {timeout-minutes: '${{ vars.A }}', steps: []}}", Limits()),
        ("jobs: {dashboard: {uses: ./called.yml}}", Limits()),
        ("jobs: [", Limits()),
    ],
    ids=["init", "a step", "an expression", "called", "broken"],
)
def test_the_limit_is_read_from_the_workflow(tmp_path: Path, workflow: str, limits: Limits) -> None:
    assert limits_of_job(job_of(tmp_path, workflow)) == limits


def test_the_workflow_is_found_in_a_checkout_below_the_workspace(tmp_path: Path) -> None:
    environ = job_of(tmp_path / "repo", workflow_text()) | {"GITHUB_WORKSPACE": str(tmp_path)}
    for checkout in ("repo", "repo/submodule"):
        (tmp_path / checkout / ".git").mkdir(parents=True)

    assert limits_of_job(environ, tmp_path / "repo/submodule/deploy") == Limits(60)


def test_the_time_of_earlier_steps_counts(world: World, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    later = time.time() + 600
    monkeypatch.setattr(time, "time", lambda: later)
    end = TimeLimit.from_environment({JOB_MINUTES_VARIABLE: "60", "RUNNER_TEMP": str(tmp_path)}, world.now).end

    assert end is not None
    assert timedelta(minutes=49) < end - world.now() <= timedelta(minutes=50)


def test_files_that_an_earlier_job_left_do_not(world: World, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    tomorrow = time.time() + 86_400
    monkeypatch.setattr(time, "time", lambda: tomorrow)
    (tmp_path / "of a container").touch()
    end = TimeLimit.from_environment({JOB_MINUTES_VARIABLE: "60", "RUNNER_TEMP": str(tmp_path)}, world.now).end

    assert end == world.now() + timedelta(hours=1)


@pytest.mark.parametrize(("takes", "entries"), [(50, {}), (30, {"web": "deployTimeout: 30"})])
def test_no_deploy_begins_near_the_limit_and_the_next_run_takes_it(
    world: World, ada: Person, takes: int, entries: dict[str, str]
) -> None:
    world.declare(**entries)
    world.first_scan("db", "web")
    world.extra |= job_of(world.root, workflow_text())
    world.cluster.after_deploy = lambda _stack: world.server.state.clock.advance(minutes=takes)
    for stack in ("db", "web"):
        ada.tick(1, f"**`{stack}`**")

    assert world.after_edit().code == 1
    assert world.states == {"db": "in-sync", "net": "in-sync", "web": "queued"}
    assert "too near its limit of 60 minutes" in world.issue().comments[-1].body

    assert (world.job("push").code, world.records("web")) == (0, ["success"])


def test_a_deploy_is_interrupted_ahead_of_the_limit(world: World, ada: Person) -> None:
    def deploy(place):
        tool = "trap 'exit 9' INT; while :; do sleep 0.05; done"
        outcome = place.runner.run(Command(("/bin/sh", "-c", tool), place.directory, writes=True))
        assert outcome.ended == "interrupted"
        return CONFLICT

    world.first_scan("web")
    world.cluster.adapter.deploys = {"web": deploy}
    ada.tick(1, "**`web`**")
    with world.workflow("issues"):
        (job,) = world.command("resolve").result["matrix"]
        frozen = world.now()
        world.now = lambda: frozen
        outcome = world.command("apply", deployment=job["deployment"], **{JOB_MINUTES_VARIABLE: "0.02"})

    assert (outcome.code, world.records("web")) == (1, ["failure"])
    assert "Interrupted ahead of the job's limit of 0.02 minutes" in world.row("web").text()


def test_a_wrong_variable_is_named(world: World) -> None:
    outcome = world.job("schedule", **{JOB_MINUTES_VARIABLE: "soon"})

    assert (outcome.code, f"{JOB_MINUTES_VARIABLE} takes" in outcome.log) == (2, True)


@pytest.mark.slow
def test_on_github_a_tool_that_writes_outlasts_its_grace_and_the_second_signal(tmp_path: Path) -> None:
    tool = (
        "trap 'kill -TERM $PPID; sleep 1.1; kill -TERM $PPID; sleep 0.2; exit 7' INT; kill -INT $PPID; sleep 9 & wait"
    )
    runner = ProcessRunner(environment={"PATH": "/usr/bin:/bin"}, relay=print, shown=print, write_grace=0.1)
    with pytest.raises(Interrupted) as raised, handle_signals(github=True) as signals, signals.deferred(), runner:  # noqa: PT012 - it is raised on leaving
        outcome = runner.run(Command(("sh", "-c", tool), tmp_path, writes=True))
        left = seconds_left()

    assert (raised.value.signal_number, outcome.exit_code) == (signal.SIGINT, 7)
    assert CANCEL_SECONDS - 60 < left < CANCEL_SECONDS
