"""What differs in Sluiceway's own output between two versions of a tool, recording by recording."""

import json
from typing import Any

from recorder import store
from recorder.replay import replay
from recorder.scenarios.model import Scenario
from sluiceway.model.paths import Path as KeyPath
from sluiceway.model.paths import write_path
from sluiceway.model.trees import MISSING, changed_paths, get_at_path


def compare(scenario: Scenario, one: str, other: str) -> list[str]:
    """Return a line for each place that differs between the versions ``one`` and ``other`` in ``scenario``.

    Raises ``RecordingError`` if one of them has no recording of it, or its replay fails.
    """
    before, after = (_tree(scenario, version) for version in (one, other))
    return [
        f"{scenario.name}: {changed_line(before, after, path)}"
        for path in changed_paths(before, after)
    ]


def _tree(scenario: Scenario, version: str) -> dict[str, dict[str, Any]]:
    seen = replay(scenario, store.kept(scenario, version)).seen
    return {step: {each["stack"]: each for each in stacks} for step, stacks in seen.items()}


def changed_line(before: Any, after: Any, path: KeyPath) -> str:
    """Return ``path`` with what stands there in both trees."""
    return f"{write_path(path)}: {_text(before, path)} → {_text(after, path)}"


def _text(tree: Any, path: KeyPath) -> str:
    node = get_at_path(tree, path)
    if node is MISSING:
        return "nothing"
    # What stands below has lines of its own.
    return "…" if isinstance(node, dict | list) and node else json.dumps(node, ensure_ascii=False)
