from pathlib import Path

import pytest

from recorder.pace import Pace
from recorder.settle import READINGS
from sluiceway.processes import Command
from tests.recorder.stand import NOW, Clock, SaidAdmin


def test_a_write_waits_for_a_full_second_and_the_next_command_for_the_controllers(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr("recorder.admin.POLL_SECONDS", 0)
    admin, clock = SaidAdmin(), Clock()
    pace = Pace(admin, clock.timeline(NOW), pods=False)
    pace.before_step(1)
    for verb in ("diff", "apply", "get", "get"):
        pace.before_command(Command(("tool", verb), Path("/repo"), writes=verb == "apply"))
        admin.account.append(f"{verb} at {int(clock.time - NOW)}")
    assert admin.account == ["diff at 1", "apply at 2", *["look"] * READINGS, "get at 2", "get at 2"]
