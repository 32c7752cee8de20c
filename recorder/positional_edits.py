"""Keeps the snapshots of an earlier release passing, in which edits compare lists by index.

Rows of OpenTofu, Terraform and Pulumi used to have one edit for each changed key. Today they pair
the items of a list by likeness. A stored row that differs only in that way is still right.
"""

import re
from pathlib import Path
from typing import Any, Final

from recorder import snapshots
from recorder.snapshots import Snapshot
from recorder.stack_snapshot import StackSnapshot

TOOLS: Final = ("opentofu", "terraform", "pulumi")

_INDEX: Final = re.compile(r"\[[0-9]+\]")


def accept_positional_edits(actual: Snapshot, file: Path) -> Snapshot:
    """Replace each stack of ``actual`` with the stored one, if that only lacks the pairing."""
    if not any(_describe_list_edits(stack) for stacks in actual.values() for stack in stacks):
        return actual

    stored_stacks = {
        (step, stack.stack_id): stack
        for step, stacks in snapshots.read(file).items()
        for stack in stacks
    }
    return {
        step: [_choose(stack, stored_stacks.get((step, stack.stack_id))) for stack in stacks]
        for step, stacks in actual.items()
    }


def _choose(actual: StackSnapshot, stored: StackSnapshot | None) -> StackSnapshot:
    if stored is None or any(edit.get("keys") != [edit["path"]] for edit in _list_edits(stored)):
        return actual
    is_paired_otherwise = _describe_list_edits(actual) != _describe_list_edits(stored)
    if is_paired_otherwise and _drop_edits(actual.data) == _drop_edits(stored.data):
        return stored
    return actual


def _list_edits(stack: StackSnapshot) -> list[dict[str, Any]]:
    changes = [*stack.data.get("changes", ()), *stack.data.get("drift", ())]
    return [edit for change in changes for edit in change.get("edits", ())]


def _describe_list_edits(stack: StackSnapshot) -> list[tuple[str, str]]:
    return [
        (edit["op"], edit["path"])
        for edit in _list_edits(stack)
        if edit["op"] == "reorder" or _INDEX.search(edit["path"])
    ]


def _drop_edits(node: Any) -> Any:
    """Remove the edits, and the ``mentions`` of their paths in notes."""
    if isinstance(node, dict):
        kept_keys = node.keys() - {"edits", "mentions"}
        return {key: _drop_edits(node[key]) for key in kept_keys}
    return list(map(_drop_edits, node)) if isinstance(node, list) else node
