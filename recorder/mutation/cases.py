"""Packs a recording with its snapshots into bytes, and replays single steps of it.

A child process may import Sluiceway again, and then has different classes than its parent. So a
case is passed as a pickle, which each process loads with its own classes.
"""

import pickle
from dataclasses import replace
from functools import lru_cache
from pathlib import Path
from typing import Any

from recorder import snapshots, store
from recorder.replay import replay_step
from recorder.scenarios.model import Scenario


def load(file: Path, version: str) -> tuple[bytes, list[str]]:
    """Return the case of a scenario and version, and the names of its recorded steps."""
    scenario = replace(Scenario.load(file), document=None)
    snapshot = store.snapshot_path(scenario, version)
    case = (
        scenario,
        store.load(scenario, version),
        snapshots.read(snapshot),
        snapshots.has_old_format(snapshot),
    )
    return pickle.dumps(case), [step.name for step in scenario.recorded_steps]


def passes(case: bytes, step: str) -> bool:
    """Replay one step of ``case``, and check that it matches the snapshots."""
    scenario, recording, expected, old_format = _unpack(case)
    try:
        return bool(replay_step(scenario, recording, step, old_format=old_format) == expected[step])
    except Exception:  # noqa: BLE001 - any exception would fail the scenario's test
        return False


@lru_cache(maxsize=1)
def _unpack(case: bytes) -> Any:
    return pickle.loads(case)  # noqa: S301 - made by load
