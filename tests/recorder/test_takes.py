"""Recording: takes, their environment, what is waited for, and when it is given up."""

from collections.abc import Callable, Iterator, Mapping
from functools import partial
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from recorder import store
from recorder.clusters import admin as admin_module
from recorder.clusters.base import ClusterError
from recorder.record import outside, playing
from recorder.record import takes as recording
from recorder.record.finishing import FinishedTake, TakeError
from recorder.record.job import RecordingJob
from recorder.record.playing import play_take
from recorder.record.takes import record
from recorder.rules import loading
from recorder.scenarios.model import Scenario, ScenarioError
from recorder.tools import MissingToolError
from sluiceway.adapters.recording import RecordingRules
from tests.recorder.fake_clusters import Clock, FakeAdmin, FakeResources, tool_finder
from tests.recorder.repo import HELM, HELM_4, OTHER, VERSION, Repo
from tests.recorder.test_writing import sample

STEPS = """\
description: A stack in sync.
example: small
repository: octo-org/small
steps:
"""


@pytest.fixture
def repo(tmp_path: Path) -> Repo:
    made = Repo(tmp_path / "repo", tmp_path / "cache")
    made.set_up()
    return made


@pytest.fixture
def stage(repo: Repo) -> Iterator[FakeResources]:
    with FakeResources(find_tool=tool_finder(repo.cache)) as made:
        yield made


@pytest.fixture(autouse=True)
def clock(monkeypatch: pytest.MonkeyPatch) -> Clock:
    made = Clock()
    monkeypatch.setattr(playing, "Timeline", made.timeline)
    monkeypatch.setattr(admin_module, "POLL_SECONDS", 0)
    return made


Open = Callable[..., RecordingJob]


@pytest.fixture
def session(repo: Repo, stage: FakeResources) -> Open:
    def opened(
        steps: str, *, version: str = VERSION, kind: str = "local", tool: str = "kubectl", **rest: object
    ) -> RecordingJob:
        repo.versions(VERSION, OTHER)
        scenario = Scenario.load(repo.scenario("a", STEPS + steps, tool=tool))
        return RecordingJob(scenario, version, stage, kind, **rest)  # type: ignore[arg-type]

    return opened


def counting(tmp_path: Path, answers: Mapping[int, str], last: str) -> str:
    """Return a script whose diff prints another text at each call, to stderr and so without any meaning."""
    cases = "".join(f"{number}) echo '{answer}' >&2;; " for number, answer in answers.items())
    count = tmp_path / "count"
    return (
        f"[ $1 = diff ] || exit 0\necho x >> {count}\n"
        f'case $(/usr/bin/wc -l < {count}) in {cases}*) echo "{last}" >&2;; esac'
    )


@pytest.mark.slow
def test_two_takes_that_are_alike_make_a_recording(repo: Repo, session: Open, stage: FakeResources) -> None:
    repo.kubectl()
    finished = record(session("  - preview: recorded\n"))
    assert stage.admin.calls == ["reset shop", "reset shop"]
    made = finished.recording
    assert (made.cluster, made.versions) == ("local", {"kubectl": VERSION, "server": "v1.34.9"})
    assert [command.invocation.argv[1] for command in made.steps[0].commands][:2] == ["version", "diff"]
    assert finished.results["preview"][0]["state"] == "in-sync"


@pytest.mark.slow
def test_one_take_is_enough_if_it_matches_the_existing_recording(
    repo: Repo, session: Open, stage: FakeResources
) -> None:
    repo.kubectl()
    store.save(record(session("  - preview: recorded\n")).recording)
    stage.admin.calls.clear()
    record(session("  - preview: recorded\n"))
    assert stage.admin.calls == ["reset shop"]


@pytest.mark.slow
def test_takes_that_differ_are_taken_again(repo: Repo, session: Open, stage: FakeResources, tmp_path: Path) -> None:
    repo.kubectl(script=counting(tmp_path, {1: "one", 2: "two"}, "three"))
    finished = record(session("  - preview: recorded\n"))
    assert finished.recording.steps[0].commands[1].stderr == b"three\n"
    assert len(stage.admin.calls) == 4


def test_a_raced_take_is_taken_again(repo: Repo, session: Open, stage: FakeResources, tmp_path: Path) -> None:
    sides = """'-  resourceVersion: "1"' '+  resourceVersion: "2"'"""
    script = (
        counting(tmp_path, {}, "calm") + f"\n[ $(/usr/bin/wc -l < {tmp_path}/count) -gt 1 ] || printf '%s\\n' {sides}"
    )
    repo.kubectl(script=script)
    record(session("  - preview: recorded\n"))
    assert len(stage.admin.calls) == 3


@pytest.mark.slow
def test_unstable_recording_is_abandoned_and_the_difference_is_shown(
    repo: Repo, session: Open, stage: FakeResources, tmp_path: Path
) -> None:
    repo.kubectl(script=counting(tmp_path, {}, f"$(/usr/bin/wc -l < {tmp_path}/count) CANARY"))
    with pytest.raises(TakeError) as error:
        record(session("  - preview: recorded\n"))
    assert error.match(r"no two of 10 takes .* differ in step preview, command 2 \(kubectl diff .*\), stderr, line 1")
    assert "CANARY" not in str(error.value)
    assert len(stage.admin.calls) == 10


def test_takes_must_also_agree_on_their_results(repo: Repo, session: Open, monkeypatch: pytest.MonkeyPatch) -> None:
    repo.kubectl()
    takes = iter(
        [FinishedTake(sample(), {"p": []}), FinishedTake(sample(), {"p": [{}]}), FinishedTake(sample(), {"p": [{}]})]
    )
    monkeypatch.setattr(recording, "finish_take", lambda _: next(takes))
    assert record(session("  - preview: recorded\n")).results == {"p": [{}]}


def test_recorded_processes_see_nothing_of_the_person(
    repo: Repo, session: Open, stage: FakeResources, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for name in ("KUBECONFIG", "KUBERC", "KUBECTL_EXTERNAL_DIFF", "LANG", "HTTPS_PROXY", "GOGC"):
        monkeypatch.setenv(name, "of-the-person")
    repo.kubectl(script=f"/usr/bin/env > {tmp_path}/env-$1")
    play_take(session("  - outside: [kubectl, scale]\n  - preview: arranged\n  - check_version: recorded\n"))
    seen = sorted(path.name for path in tmp_path.glob("env-*"))
    assert seen == ["env-diff", "env-get", "env-scale"]
    for name in seen:
        found = dict(line.split("=", 1) for line in (tmp_path / name).read_text().splitlines())
        for of_the_shell in ("PWD", "OLDPWD", "SHLVL", "_"):
            found.pop(of_the_shell, None)
        of_the_adapter = found.keys() & {"GOGC", "KUBERC", "KUBECTL_EXTERNAL_DIFF"}
        assert found.keys() - of_the_adapter == {"HOME", "LC_ALL", "PATH", "TMPDIR", "TZ", "KUBECONFIG"}
        assert (found["LC_ALL"], found["TZ"]) == ("C", "UTC")
        assert found["KUBECONFIG"] == str(stage.directory / "kubeconfig")
        assert found["HOME"].startswith(str(stage.directory))
        assert "of-the-person" not in found.values()


def test_each_step_starts_with_an_empty_home_and_finds_one_kubectl(repo: Repo, session: Open, tmp_path: Path) -> None:
    repo.kubectl(script=f"/bin/ls -A $HOME >> {tmp_path}/homes; : > $HOME/cache; /bin/ls $PATH > {tmp_path}/path")
    play_take(session("  - outside: [kubectl, get]\n  - outside: [kubectl, get]\n  - check_version: recorded\n"))
    assert (tmp_path / "homes").read_text() == ""
    assert (tmp_path / "path").read_text().split() == ["diff", "kubectl"]


def test_the_cluster_is_settled_after_whatever_may_have_written_and_steps_have_seconds_of_their_own(
    repo: Repo, session: Open, stage: FakeResources, clock: Clock
) -> None:
    repo.kubectl()
    steps = "  - outside: [kubectl, scale]\n  - remove: app\n  - write: app/b.yaml\n    text: '{}'\n"
    made = play_take(session(steps + "  - outside: [kubectl, scale]\n  - check_version: recorded\n"))
    assert stage.admin.calls == ["reset shop", *["look"] * 6]
    assert stage.admin.pods is False
    assert [step for _, step in made.timeline.starts] == [1, 4, 5]
    assert len({second for second, _ in made.timeline.starts}) == 3
    assert clock.time % 1 == pytest.approx(0.02, abs=0.001)


def test_a_recorded_step_keeps_the_files_as_it_saw_them(repo: Repo, session: Open) -> None:
    repo.kubectl()
    steps = "  - check_version: recorded\n  - edit: app/settings.yaml\n    old: CANARY\n    new: again\n"
    made = play_take(session(steps + "  - check_version: recorded\n    name: after\n"))
    assert [b"CANARY" in step.files["app/settings.yaml"] for step in made.steps] == [True, False]


@pytest.mark.slow
def test_build_output_is_neither_recorded_nor_left_for_the_next_step(repo: Repo, session: Open, tmp_path: Path) -> None:
    repo.kubectl(
        script=f"[ $1 = diff ] || exit 0; /bin/ls -A . >> {tmp_path}/seen; : > built.tgz; echo x >> settings.yaml"
    )
    more = "'# more'"
    steps = f"  - preview: arranged\n  - write: app/more.yaml\n    text: {more}\n  - preview: recorded\n"
    made = play_take(session(steps))
    assert (tmp_path / "seen").read_text().split() == ["settings.yaml", "more.yaml", "settings.yaml"]
    assert sorted(made.steps[0].files) == ["app/more.yaml", "app/settings.yaml", "sluiceway.yaml"]
    assert made.steps[0].files["app/settings.yaml"] == (repo.root / "examples/small/app/settings.yaml").read_bytes()


def test_outside_step_sees_the_build_output_of_an_earlier_one(repo: Repo, session: Open, tmp_path: Path) -> None:
    repo.kubectl(script=f"/bin/ls -A app >> {tmp_path}/seen; : > app/built.tgz")
    play_take(session("  - outside: [kubectl, a]\n  - outside: [kubectl, b]\n  - check_version: recorded\n"))
    assert (tmp_path / "seen").read_text().split() == ["settings.yaml", "built.tgz", "settings.yaml"]


def settled(waited: list[bool], _admin: object, *, ready: bool) -> dict[str, object]:
    waited.append(ready)
    return {}


def test_helm_is_recorded_on_nodes_with_its_plugin_and_says_which(
    repo: Repo, session: Open, stage: FakeResources, monkeypatch: pytest.MonkeyPatch
) -> None:
    waited: list[bool] = []
    monkeypatch.setattr("recorder.record.pace.settle", partial(settled, waited))
    repo.helm(HELM_4)
    repo.plugin()
    steps = "  - outside: [helm, list]\n  - outside: [helm, list]\n  - check_version: recorded\n"
    finished = record(session(steps, tool="helm", version=HELM_4))
    assert set(stage.calls) == {("local", "1.37", 1)}
    assert set(waited) == {True}
    versions = finished.recording.versions
    assert versions == {"helm": HELM_4, "helm-diff": "v3.15.11", "server": "v1.37.9"}


def test_kubectl_is_recorded_without_nodes_and_waits_for_no_pod(
    repo: Repo, session: Open, stage: FakeResources, monkeypatch: pytest.MonkeyPatch
) -> None:
    waited: list[bool] = []
    monkeypatch.setattr("recorder.record.pace.settle", partial(settled, waited))
    repo.kubectl()
    play_take(session("  - outside: [kubectl, scale]\n  - check_version: recorded\n"))
    assert stage.calls == [("local", "1.34", 0)]
    assert waited == [False]


def test_a_missing_plugin_ends_the_recording_before_anything_is_started(repo: Repo, session: Open) -> None:
    repo.helm(HELM)
    with pytest.raises(MissingToolError, match=r"helm-diff >=3.15.11 was not found: looked in HELM_PLUGINS"):
        record(session("  - check_version: recorded\n", tool="helm", version=HELM, kind="none"))


@pytest.mark.slow
@pytest.mark.parametrize(("version", "kubectl"), [(HELM, VERSION), (HELM_4, OTHER)])
def test_outside_kubectl_matches_the_server_and_outside_helm_the_named_version(
    repo: Repo, session: Open, tmp_path: Path, version: str, kubectl: str
) -> None:
    for each in (VERSION, OTHER):
        repo.kubectl(each, script=f'echo "kubectl {each} $HELM_PLUGINS" >> {tmp_path}/said')
    for each in (HELM, HELM_4):
        repo.helm(each, script=f'echo "helm {each} $(/bin/ls $HELM_PLUGINS)" >> {tmp_path}/said')
    repo.plugin()
    steps = "  - outside: [kubectl, get]\n  - outside: [helm-3, list]\n  - outside: [helm, list]\n"
    play_take(session(f"{steps}  - check_version: recorded\n", tool="helm", version=version))
    said = [line.rstrip() for line in (tmp_path / "said").read_text().splitlines()]
    assert said == [f"kubectl {kubectl}", f"helm {HELM} diff", f"helm {version} diff"]


def test_a_version_check_needs_no_cluster_and_waits_for_no_second(
    repo: Repo, session: Open, stage: FakeResources, clock: Clock
) -> None:
    repo.kubectl()
    finished = record(session("  - check_version: recorded\n", kind="none"))
    assert finished.recording.cluster == "none"
    assert finished.recording.versions == {"kubectl": VERSION}
    assert (stage.calls, clock) == ([], Clock())


def test_a_scenario_that_needs_a_cluster_is_refused_where_there_is_none(repo: Repo, session: Open) -> None:
    repo.kubectl()
    with pytest.raises(TakeError, match="a needs a cluster: --cluster=kind or --cluster=local says which"):
        record(session("  - preview: recorded\n", kind="none"))


def test_a_cluster_that_is_not_the_recorders_own_any_more_is_not_touched(
    repo: Repo, session: Open, stage: FakeResources
) -> None:
    repo.kubectl()
    stage.lost = True
    with pytest.raises(ClusterError, match="its kubeconfig leads elsewhere"):
        record(session("  - preview: recorded\n"))
    assert stage.admin.calls == []


def test_someone_elses_command_runs_in_the_root_and_may_be_of_another_version(
    repo: Repo, session: Open, tmp_path: Path
) -> None:
    repo.kubectl(script=f'echo "{VERSION} $*" >> {tmp_path}/said')
    repo.kubectl(OTHER, script=f'echo "{OTHER} $*" >> {tmp_path}/said; /bin/ls >> {tmp_path}/said')
    steps = "  - outside: [kubectl, a]\n  - outside: [kubectl-1.37, b, 'c d']\n  - check_version: recorded\n"
    play_take(session(steps))
    assert (tmp_path / "said").read_text().splitlines() == [f"{VERSION} a", f"{OTHER} b c d", "app", "sluiceway.yaml"]


def test_failing_outside_command_ends_the_scenario_and_its_output_is_logged(repo: Repo, session: Open) -> None:
    repo.kubectl(script="echo CANARY refused >&2; exit 3")
    said: list[str] = []
    with pytest.raises(ScenarioError) as error:
        play_take(session("  - outside: [kubectl, scale]\n  - check_version: recorded\n", log=said.append))
    assert "a.yaml:5: kubectl ended with exit code 3\n" in str(error.value)
    assert said == ["CANARY refused"]


def test_hanging_outside_command_ends_the_scenario(repo: Repo, session: Open, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(outside, "TIMEOUT_SECONDS", 0.2)
    repo.kubectl(script="PATH=/usr/bin:/bin exec sleep 30")
    with pytest.raises(ScenarioError, match=r"a.yaml:5: kubectl timed out after 0.2 seconds"):
        play_take(session("  - outside: [kubectl, wait]\n  - check_version: recorded\n"))


@pytest.mark.parametrize("does", ["preview", "drift", "diff", "deploy"])
def test_an_arranged_step_that_fails_stops_the_recording(repo: Repo, session: Open, does: str) -> None:
    repo.kubectl(script="exit 3")
    with pytest.raises(ScenarioError, match=rf"a.yaml:6: the arranged {does} failed\n  app: kubectl .* code 3"):
        record(session(f"  - check_version: recorded\n  - {does}: arranged\n"))


@pytest.mark.parametrize("step", ["deploy: arranged", "outside: [kubectl, scale]"])
def test_a_step_that_may_fail_does_not_stop_it(repo: Repo, session: Open, step: str) -> None:
    repo.kubectl(script="exit 3")
    assert len(play_take(session(f"  - {step}\n    may_fail: true\n  - check_version: recorded\n")).steps) == 1


def test_outside_command_can_be_killed_while_it_runs(repo: Repo, session: Open, tmp_path: Path) -> None:
    repo.kubectl(script=f"echo began > {tmp_path}/began; PATH=/usr/bin:/bin exec sleep 30")
    play_take(session("  - outside: [kubectl, wait]\n    killed_after: 1\n  - check_version: recorded\n"))
    assert (tmp_path / "began").exists()


def test_a_step_has_its_own_variables_and_the_next_has_not(repo: Repo, session: Open, tmp_path: Path) -> None:
    repo.kubectl(script=f"echo $1 $WHO >> {tmp_path}/seen")
    steps = ("outside: [kubectl, wait], environment: {WHO: ada}", "preview: recorded, environment: {WHO: job}")
    play_take(session("".join(f"  - {{{step}}}\n" for step in (*steps, "outside: [kubectl, get]"))))
    seen = (tmp_path / "seen").read_text().splitlines()
    assert (seen[0], "diff job" in seen, seen[-1]) == ("wait ada", True, "get")


def test_the_kill_waits_for_the_object_that_the_step_names(repo: Repo, session: Open, tmp_path, monkeypatch) -> None:
    hook = {"kind": "Secret", "metadata": {"name": "hook"}}
    made = tmp_path / "made"
    repo.kubectl(script=f"[ $1 = wait ] || exit 0; PATH=/usr/bin:/bin; sleep 1.3; touch {made}; exec sleep 30")
    monkeypatch.setattr(FakeAdmin, "read_objects", lambda _self: {"secrets/hook": hook} if made.exists() else {})
    play_take(
        session(
            "  - outside: [kubectl, wait]\n    killed_after: 1\n    not_before: Secret/hook\n  - preview: recorded\n"
        )
    )
    assert made.exists()


def test_a_command_that_ends_before_it_is_killed_is_not_what_the_scenario_tells(repo: Repo, session: Open) -> None:
    repo.kubectl()
    with pytest.raises(ScenarioError, match=r"a.yaml:5: kubectl ended before it was killed, after 5 seconds"):
        play_take(session("  - outside: [kubectl, wait]\n    killed_after: 5\n  - check_version: recorded\n"))


def test_hanging_deploy_is_ended_and_not_recorded(repo: Repo, session: Open, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(playing, "MAX_STEP_MINUTES", 0.5 / 60)
    monkeypatch.setattr(playing, "GRACE_SECONDS", 0.1)
    repo.kubectl(script="PATH=/usr/bin:/bin; [ $1 = diff ] && exec sleep 30")
    with pytest.raises(ScenarioError, match=r"a.yaml:5: kubectl diff .* timed out"):
        record(session("  - preview: recorded\n"))


def test_a_recorder_that_was_stopped_begins_no_step(repo: Repo, session: Open) -> None:
    repo.kubectl()
    with pytest.raises(TakeError, match="a: stopped before step 1"):
        play_take(session("  - preview: recorded\n", is_stopped=lambda: True))


def declare(monkeypatch: pytest.MonkeyPatch, **rules: Any) -> None:
    adapter = SimpleNamespace(recording_rules=lambda: RecordingRules(**rules))
    monkeypatch.setattr(loading, "find_adapter", lambda _tool: adapter)


def test_another_tool_has_its_name_its_programs_its_variables_and_its_state(
    repo: Repo, session: Open, monkeypatch: pytest.MonkeyPatch
) -> None:
    declare(monkeypatch, program="mt", environment={"STORE": "<state>/store"}, state_files=["*.state"])
    script = """#!/usr/bin/env sh
        [ $1 = --version ] && exec echo ${STORE:+1.0.0}
        echo $1 | tee -a $STORE a.state a.built
        echo $(cat $STORE) / $(cat a.state) / $(cat a.built) >&2"""
    repo.write(f"{repo.cache}/sluiceway/assets/mint/v1.0.0/mt", script).chmod(0o755)
    monkeypatch.setattr("recorder.scenarios.player.Player.play", lambda *_: [])
    said: list[str] = []
    steps = "  - outside: [mt, a]\n  - preview: recorded\n  - outside: [mint, b]\n"
    opened = session(steps, tool="mint", version="v1.0.0", log=said.append)
    repo.write("scenarios/versions.yaml", "mint: [v1.0.0]\nservers: {mint: none}\n")
    record(opened)
    assert said == ["a / a / a", "a b / a b / b"] * 2


def test_without_a_cluster_a_missing_rule_is_not_left_to_luck(
    repo: Repo, session: Open, monkeypatch: pytest.MonkeyPatch
) -> None:
    declare(monkeypatch)
    repo.kubectl().write_text(f"#!/bin/sh\necho {VERSION} $$\n")
    takes: dict[int, str] = {}
    with pytest.raises(TakeError, match="two takes differ in step check_version, command 1"):
        record(session("  - check_version: recorded\n", on_take=takes.__setitem__))
    assert takes == {1: "", 2: "to confirm take 1, which has no recording to match"}


def test_each_repeated_take_says_why(repo: Repo, session: Open) -> None:
    repo.kubectl()
    store.save(record(session("  - check_version: recorded\n")).recording)
    repo.kubectl().write_text(f"#!/bin/sh\necho {VERSION} $$\n")
    takes: dict[int, str] = {}
    with pytest.raises(TakeError, match="no two of 10 takes"):
        record(session("  - check_version: recorded\n", on_take=takes.__setitem__))
    assert takes[2].startswith("to confirm take 1, which differs from the recording in step check_version, command 1")
    assert takes[3].startswith("takes 1 and 2 differ in step check_version, command 1 (kubectl version")
