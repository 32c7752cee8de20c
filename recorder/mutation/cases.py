"""A recording with its snapshots, as bytes: a child may have imported Sluiceway afresh, and then has other classes."""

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
    snapshot = store.snapshot(scenario, version)
    case = (
        scenario,
        store.kept(scenario, version),
        snapshots.read(snapshot),
        snapshots.has_old_format(snapshot),
    )
    return pickle.dumps(case), [ask.name for ask in scenario.recorded]


def passes(case: bytes, step: str) -> bool:
    """Replay one step of ``case``, and tell whether it shows what the snapshots hold."""
    scenario, recording, expected, old_format = _unpacked(case)
    try:
        return bool(replay_step(scenario, recording, step, old_format=old_format) == expected[step])
    except Exception:  # noqa: BLE001 - whatever is raised fails the scenario's test
        return False


@lru_cache(maxsize=1)
def _unpacked(case: bytes) -> Any:
    return pickle.loads(case)  # noqa: S301 - made by load
