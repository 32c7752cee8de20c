"""Recording on real servers: what is kept is what is recorded now, byte for byte."""

import os
from collections.abc import Iterator
from pathlib import Path

import pytest

from recorder import store
from recorder.record.job import RecordingJob
from recorder.record.resources import Resources
from recorder.record.takes import record
from recorder.scenarios.model import Scenario
from recorder.versions import versions
from tests.live import helm_repo, registry
from tests.recorder import compose
from tests.recorder.programs import write_program

HOME = Path(__file__).parents[2]

pytestmark = pytest.mark.live


@pytest.fixture(scope="module")
def stage() -> Iterator[Resources]:
    with Resources() as made:
        yield made


@pytest.mark.parametrize("version", versions(HOME / "scenarios", "kubectl"))
@pytest.mark.parametrize("name", ["drift-changed", "prune"])
def test_a_scenario_recorded_again_is_the_one_that_is_kept(stage: Resources, name: str, version: str) -> None:
    scenario = Scenario.load(HOME / "scenarios" / "kubectl" / f"{name}.yaml")
    finished = record(RecordingJob(scenario, version, stage, "local"))
    assert dict(finished.recording.outputs()) == dict(store.load(scenario, version).outputs())
    assert store.matches_saved(finished.recording)


@pytest.mark.parametrize("engine", [True, False], ids=["containers", "processes"])
@pytest.mark.parametrize("name", ["registry-upgrade", "dependencies-remote"])
def test_services_give_the_same_recording_either_way(stage: Resources, name, engine, tmp_path, monkeypatch) -> None:
    if missing := helm_repo.missing() or registry.missing():
        pytest.skip(missing)
    write_program(tmp_path / "docker", compose.script(tmp_path) if engine else "exit 1")
    monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)
    monkeypatch.setenv("DOCKER_HOST", f"unix://{tmp_path}/none")  # the machine's own docker finds no engine
    scenario = Scenario.load(HOME / "scenarios" / "helm" / f"{name}.yaml")
    finished = record(RecordingJob(scenario, versions(HOME / "scenarios", "helm")[-1], stage, "local"))
    assert store.matches_saved(finished.recording)
    assert (tmp_path / "calls").exists() == engine
