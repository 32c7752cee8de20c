"""Keeps snapshots of format 1 passing, although they lock more than data.

They contain the wording of reasons and notes, which may change in any version. And their rows of
OpenTofu, Terraform and Pulumi have one edit for each changed key, whereas today's rows pair the
items of a list by likeness. They have no effects. A stored row that differs only in these ways is
still right.
"""

from pathlib import Path
from typing import Any, Final

from recorder import snapshots
from recorder.snapshots import Snapshot
from recorder.stack_snapshot import NAMES_WITH_WORDING, StackSnapshot

_TOOLS_WITH_PAIRED_EDITS: Final = ("opentofu", "terraform", "pulumi")


def accept_stored_wording(actual: Snapshot, file: Path) -> Snapshot:
    """Replace each stack of ``actual`` with the one in ``file``, if both have the same facts."""
    stored_stacks = {}
    for step, stacks in snapshots.read(file).items():
        stored_stacks.update({(step, stack.stack_id): stack for stack in stacks})

    return {
        step: [_choose(stack, stored_stacks.get((step, stack.stack_id))) for stack in stacks]
        for step, stacks in actual.items()
    }


def _choose(actual: StackSnapshot, stored: StackSnapshot | None) -> StackSnapshot:
    if stored is not None and _extract_facts(stored.data) == _extract_facts(actual.data):
        return stored
    return actual


def _extract_facts(result: dict[str, Any]) -> dict[str, Any]:
    facts = {**_omit(result, "effects"), "notes": len(result.get("notes", ()))}
    for key in ("reason", "driftReason"):
        if reason := result.get(key):
            names = _omit(reason["names"], *NAMES_WITH_WORDING)
            facts[key] = {**_omit(reason, "text"), "names": names}

    if result.get("tool") in _TOOLS_WITH_PAIRED_EDITS:
        for key in ("changes", "drift"):
            changes = result.get(key, ())
            facts[key] = [
                _omit(change, "edits", "computedKeys", "deferredKeys") for change in changes
            ]
    return facts


def _omit(mapping: dict[str, Any], *keys: str) -> dict[str, Any]:
    return {key: value for key, value in mapping.items() if key not in keys}
