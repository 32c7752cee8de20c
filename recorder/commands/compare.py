"""Compares Sluiceway's own output between the recordings of two versions of a tool."""

import json
from typing import Any

from recorder import store
from recorder.replay import replay
from recorder.scenarios.model import Scenario
from sluiceway.model.paths import Path as KeyPath
from sluiceway.model.paths import write_path
from sluiceway.model.trees import MISSING, changed_paths, get_at_path


def compare(scenario: Scenario, old_version: str, new_version: str) -> list[str]:
    """Return a line for each value in a scenario's rows that differs between the two versions.

    Raise ``RecordingError`` if a version has no recording, or its replay fails.
    """
    before = _replay_rows(scenario, old_version)
    after = _replay_rows(scenario, new_version)
    paths = changed_paths(before, after)
    return [f"{scenario.name}: {changed_line(before, after, path)}" for path in paths]


def changed_line(before: Any, after: Any, path: KeyPath) -> str:
    """Format a path with its value in both trees."""
    return f"{write_path(path)}: {_format_value(before, path)} → {_format_value(after, path)}"


def _replay_rows(scenario: Scenario, version: str) -> dict[str, dict[str, Any]]:
    """Return the rows of a replay, by step and by stack."""
    rows_by_step = replay(scenario, store.load(scenario, version)).results
    return {step: {row["stack"]: row for row in rows} for step, rows in rows_by_step.items()}


def _format_value(tree: Any, path: KeyPath) -> str:
    node = get_at_path(tree, path)
    if node is MISSING:
        return "nothing"
    # The children of a map or list get their own lines.
    if isinstance(node, dict | list) and node:
        return "…"
    return json.dumps(node, ensure_ascii=False)
