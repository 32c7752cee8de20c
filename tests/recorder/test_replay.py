"""Replays of a recording that was made with a fake kubectl, through the real adapter."""

import subprocess
from dataclasses import replace
from pathlib import Path

import pytest

from recorder import store
from recorder.record import playing
from recorder.record.job import RecordingJob
from recorder.record.takes import record
from recorder.replay import replay
from recorder.scenarios.model import Scenario
from sluiceway.recordings import Invocation, RecordedCommand, Recording, RecordingError
from tests.recorder.fake_clusters import Clock, FakeResources, tool_finder
from tests.recorder.repo import VERSION, Repo

TEXT = """\
description: A stack in sync, before and after an edit.
example: small
repository: octo-org/small
steps:
  - preview: recorded
  - edit: app/settings.yaml
    old: CANARY
    new: CANARY again
  - preview: recorded
    name: after
"""
RECORDED = []  # for the first test; the others get a copy


@pytest.fixture
def repo(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Repo:
    made = Repo(tmp_path / "repo", tmp_path / "cache")
    made.set_up()
    made.kubectl(script="[ $1 = diff ] && echo a warning with CANARY >&2 || :")
    scenario = Scenario.load(made.scenario("a", TEXT))
    if not RECORDED:
        monkeypatch.setattr(playing, "Timeline", Clock().timeline)
        with FakeResources(find_tool=tool_finder(made.cache)) as stage:
            RECORDED.append(record(RecordingJob(scenario, VERSION, stage, "local")).recording)
    store.save(replace(RECORDED[0], path=store.recording_path(scenario, VERSION)))
    return made


def load(repo: Repo) -> Scenario:
    return Scenario.load(repo.root / "scenarios/kubectl/a.yaml")


def load_recorded(repo: Repo) -> Recording:
    return store.load(load(repo), VERSION)


@pytest.mark.slow
def test_replay_returns_results_and_starts_no_process(repo: Repo, monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse(*_: object, **__: object) -> None:
        raise AssertionError("a process was started")

    monkeypatch.setattr(subprocess, "Popen", refuse)
    monkeypatch.setenv("PATH", "")
    replayed = replay(load(repo), load_recorded(repo))
    assert [seen[0]["state"] for seen in replayed.results.values()] == ["in-sync", "in-sync"]
    assert list(replayed.results) == ["preview", "after"]
    assert [row.stack for row in replayed.rows] == ["app", "app"]
    assert replayed.log_lines == ["a warning with CANARY", "a warning with CANARY"]
    assert "seconds" not in replayed.results["preview"][0]


def test_a_recording_that_is_missing_says_how_to_record(repo: Repo) -> None:
    with pytest.raises(RecordingError, match=r"there is no recording at .*\n  record: "):
        store.load(load(repo), "v9.0.0")


def with_commands(repo: Repo, change) -> Recording:
    made = load_recorded(repo)
    first, after = made.steps
    return replace(made, steps=(replace(first, commands=tuple(change(first.commands))), after))


def test_different_command_fails_the_replay(repo: Repo) -> None:
    def client_side(command):
        argv = tuple(word for word in command.invocation.argv if word != "--server-side")
        return replace(command, invocation=replace(command.invocation, argv=argv))

    with pytest.raises(RecordingError) as error:
        replay(load(repo), with_commands(repo, lambda commands: map(client_side, commands)))
    assert "step preview" in str(error.value)
    assert "argument 2: asked '--server-side', recorded '-f'" in str(error.value)


def test_a_command_that_is_left_over_fails_the_test(repo: Repo) -> None:
    more = RecordedCommand(Invocation(("kubectl", "apply"), "<root>/app"))
    with pytest.raises(RecordingError, match=r"stack app\):\n  kubectl apply \(step preview, command \d\)"):
        replay(load(repo), with_commands(repo, lambda commands: [*commands, more]))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new"), [("name: after", "name: later"), ("preview:", "drift:"), ("octo-org/small", "octo-org/other")]
)
def test_a_recording_of_another_scenario_is_refused(repo: Repo, old: str, new: str) -> None:
    repo.scenario("a", TEXT.replace(old, new))
    with pytest.raises(RecordingError, match=r"from a different version of a.yaml\n  record: "):
        replay(load(repo), load_recorded(repo))


def test_a_recording_of_an_example_that_changed_is_refused(repo: Repo) -> None:
    repo.write("examples/small/app/more.yaml", "{}\n")
    with pytest.raises(
        RecordingError, match=r"step preview differ from those that a.yaml now produces from examples/small"
    ):
        replay(load(repo), load_recorded(repo))


def test_an_edit_that_changed_is_noticed_too(repo: Repo) -> None:
    repo.scenario("a", TEXT.replace("CANARY again", "CANARY anew"))
    with pytest.raises(
        RecordingError, match=r"step after differ from those that a.yaml now produces from examples/small"
    ):
        replay(load(repo), load_recorded(repo))


def test_examples_readme_is_not_recorded(repo: Repo) -> None:
    repo.write("examples/small/README.md", "Other words.\n")
    replay(load(repo), load_recorded(repo))
