"""What is kept is what the tool prints now, byte for byte."""

import pytest

from recorder import store
from recorder.record.finishing import finish_take
from recorder.record.job import RecordingJob
from recorder.record.playing import play_take
from recorder.record.resources import Resources
from recorder.scenarios.model import Scenario
from tests.live.pulumi.repo import LIVE, need
from tests.live.repo import ROOT

pytestmark = pytest.mark.live


@pytest.mark.parametrize("name", ["drift-replaces", "waiting-delete"])
def test_a_scenario_recorded_again_is_the_one_that_is_kept(name: str) -> None:
    need()
    scenario, version = Scenario.load(ROOT / "scenarios" / "pulumi" / f"{name}.yaml"), f"v{LIVE}"
    with Resources() as resources:
        recording = finish_take(play_take(RecordingJob(scenario, version, resources, "none"))).recording
    assert dict(recording.outputs()) == dict(store.load(scenario, version).outputs())
    assert store.matches_saved(recording)
