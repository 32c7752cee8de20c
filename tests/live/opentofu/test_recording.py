"""What is kept is what the tools print now, byte for byte."""

import pytest

from recorder import store
from recorder.record.finishing import finish_take
from recorder.record.job import RecordingJob
from recorder.record.playing import play_take
from recorder.record.resources import Resources
from recorder.scenarios.model import Scenario
from tests.live.opentofu.repo import LIVE, need
from tests.live.repo import ROOT

pytestmark = pytest.mark.live


@pytest.mark.parametrize("tool", LIVE)
@pytest.mark.parametrize("name", ["drift", "stale-plan", "deposed"])
def test_a_scenario_recorded_again_is_the_one_that_is_kept(name: str, tool: str) -> None:
    need(tool)
    scenario, version = Scenario.load(ROOT / "scenarios" / tool / f"{name}.yaml"), f"v{LIVE[tool]}"
    with Resources() as resources:
        recording = finish_take(play_take(RecordingJob(scenario, version, resources, "none"))).recording
    assert dict(recording.outputs()) == dict(store.load(scenario, version).outputs())
    assert store.matches_saved(recording)
