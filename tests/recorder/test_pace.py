from dataclasses import dataclass
from pathlib import Path

import pytest

from recorder.clusters.settle import READINGS
from recorder.record.pace import MARGIN_SECONDS, Pacer, Timeline
from sluiceway.processes import Command
from tests.recorder.fake_clusters import NOW, Clock, FakeAdmin


@dataclass
class SetClock:
    time: float

    def now(self) -> float:
        return self.time

    def sleep(self, seconds: float) -> None:
        assert seconds > 0
        self.time += seconds


def timeline(clock: SetClock, since: float = 100.0) -> Timeline:
    return Timeline(since, now=clock.now, sleep=clock.sleep)


def test_a_step_begins_just_after_the_next_full_second() -> None:
    clock = SetClock(107.35)
    timeline(clock).begin(1)
    assert clock.time == 108 + MARGIN_SECONDS


def test_two_steps_never_share_a_second() -> None:
    clock = SetClock(107.35)
    steps = timeline(clock)
    steps.begin(1)
    steps.begin(2)
    assert [second for second, _ in steps.starts] == [108, 109]


def test_a_time_belongs_to_the_step_that_ran_then() -> None:
    clock = SetClock(107.35)
    steps = timeline(clock)
    steps.begin(2)
    clock.sleep(3.7)
    steps.begin(5)
    assert [steps.step_at(second) for second in (100, 107, 108, 111, 112, 500)] == [0, 0, 2, 2, 5, 5]


def test_a_time_before_the_cluster_belongs_to_no_step() -> None:
    assert timeline(SetClock(107.35), since=100.9).step_at(99) is None
    assert timeline(SetClock(107.35), since=100.9).step_at(100) == 0


def test_a_write_waits_for_a_full_second_and_the_next_command_for_the_controllers(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr("recorder.clusters.admin.POLL_SECONDS", 0)
    admin, clock = FakeAdmin(), Clock()
    pace = Pacer(admin, clock.timeline(NOW), wait_for_pods=False)
    pace.before_step(1)
    for verb in ("diff", "apply", "get", "get"):
        pace.before_command(Command(("tool", verb), Path("/repo"), writes=verb == "apply"))
        admin.calls.append(f"{verb} at {int(clock.time - NOW)}")
    assert admin.calls == ["diff at 1", "apply at 2", *["look"] * READINGS, "get at 2", "get at 2"]
