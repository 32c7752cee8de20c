"""Explains a failing replay: which step and stack differ from the snapshot, and in which lines."""

import difflib
import json
from collections.abc import Iterator, Sequence
from itertools import islice
from typing import Any, Final

from recorder.replay import CommandsDifferError
from recorder.snapshots import Snapshot
from recorder.stack_snapshot import StackSnapshot
from sluiceway.model.paths import Path, write_path
from sluiceway.model.trees import MISSING

_LEGEND: Final = "Sluiceway's output (+) differs from the snapshot (-)."
_UPDATE_ADVICE: Final = "If the new output is right, run again with --snapshot-update."
_MAX_LINES_PER_STACK: Final = 200


def explain_snapshot_mismatch(label: str, expected: Snapshot, actual: Snapshot) -> str:
    """Return the message for a replay that finished but does not match its snapshot."""
    if not expected:
        return (
            f"{label} has no snapshot, or it can't be read.\n"
            "To write it, run again with --snapshot-update."
        )

    lines = list(_diff_snapshots(label, expected, actual))
    if not lines:
        lines = [f"{label}: only the layout of a snapshot file differs"]
    return "\n".join([_LEGEND, *lines, "", _UPDATE_ADVICE])


def explain_command_mismatch(
    label: str, expected: Snapshot, error: CommandsDifferError, record_advice: str
) -> str:
    """Return the message for a step that ran other commands than the recorded ones.

    It advises recording again only if the data up to that point matches the snapshot. Otherwise the
    different commands are probably the result of a bug.
    """
    actual = {step: stacks for step, stacks in error.replayed.snapshot.items() if step in expected}
    expected = {step: expected[step] for step in actual}
    if not error.is_complete and error.step in actual:
        expected[error.step], actual[error.step] = _keep_finished_previews(
            expected[error.step], actual[error.step]
        )

    lines = list(_diff_snapshots(label, expected, actual))

    # A change of wording alone can't lead to different commands.
    if not lines or not _data_differs(expected, actual):
        return (
            f"{label}: {error}\nIf the adapter is meant to run other commands now:{record_advice}"
        )

    return "\n".join(
        [
            _LEGEND,
            *lines,
            "",
            f"Step {error.step} then ran other commands, probably as a result:",
            str(error),
            "",
            f"Look for the cause of the first difference in the code. {_UPDATE_ADVICE}",
        ]
    )


def _data_differs(expected: Snapshot, actual: Snapshot) -> bool:
    for step in actual:
        expected_data = [stack.data for stack in expected[step]]
        actual_data = [stack.data for stack in actual[step]]
        if expected_data != actual_data:
            return True
    return False


def _keep_finished_previews(
    expected: Sequence[StackSnapshot], actual: Sequence[StackSnapshot]
) -> tuple[list[StackSnapshot], list[StackSnapshot]]:
    """Reduce both sides of an unfinished step to the previews that the step did finish."""
    expected_by_id = {stack.stack_id: stack for stack in expected}
    expected_previews = []
    actual_previews = []
    for stack in actual:
        has_preview = stack.data.get("state") not in (None, "preview-failed")
        if stack.stack_id not in expected_by_id or not has_preview:
            continue

        keys = ["stack", "changes", "shape"]
        if "driftReason" not in stack.data:
            keys += ["drift", "hash"]
        expected_previews.append(_keep_keys(expected_by_id[stack.stack_id], keys))
        actual_previews.append(_keep_keys(stack, keys))
    return expected_previews, actual_previews


def _keep_keys(stack: StackSnapshot, keys: list[str]) -> StackSnapshot:
    return StackSnapshot(data={key: stack.data.get(key) for key in keys}, text=[])


def _diff_snapshots(label: str, expected: Snapshot, actual: Snapshot) -> Iterator[str]:
    """Yield a heading for each step and stack that differs, followed by its differences."""
    empty = StackSnapshot(data={}, text=[])
    for step in dict.fromkeys([*actual, *expected]):
        old_stacks = {stack.stack_id: stack for stack in expected.get(step, ())}
        new_stacks = {stack.stack_id: stack for stack in actual.get(step, ())}

        for stack_id in dict.fromkeys([*new_stacks, *old_stacks]):
            old = old_stacks.get(stack_id, empty)
            new = new_stacks.get(stack_id, empty)
            if old == new:
                continue

            lines = list(_diff_stack(old, new))
            yield f"\n{label}, step {step}, stack {stack_id}"
            yield from lines[:_MAX_LINES_PER_STACK]
            if len(lines) > _MAX_LINES_PER_STACK:
                yield f"  and {len(lines) - _MAX_LINES_PER_STACK} more lines"


def _diff_stack(old: StackSnapshot, new: StackSnapshot) -> Iterator[str]:
    if old.text != new.text:
        yield "  text:"
        for line in _diff_lines(old.text, new.text, context=3):
            yield f"    {line}"
    if old.data != new.data:
        yield "  data:"
        for line in _diff_data((), old.data, new.data):
            yield f"    {line}"


def _diff_lines(old: Sequence[str], new: Sequence[str], *, context: int) -> Iterator[str]:
    """Yield a unified diff with a space after each sign, and ``...`` between its hunks."""
    diff = difflib.unified_diff(old, new, n=context, lineterm="")

    # Skip the two file names and the header of the first hunk.
    for line in islice(diff, 3, None):
        yield "..." if line.startswith("@@") else f"{line[0]} {line[1:]}"


def _diff_data(path: Path, old: Any, new: Any) -> Iterator[str]:
    """Yield the differences between two JSON values. Either one may be ``MISSING``."""
    if old == new:
        return

    if _is_list_of_changes(old) and _is_list_of_changes(new):
        yield from _diff_changes(path, old, new)
    elif isinstance(old, dict) and isinstance(new, dict):
        for key in sorted(old.keys() | new.keys()):
            yield from _diff_data((*path, key), old.get(key, MISSING), new.get(key, MISSING))
    elif _are_lists_with_items(old, new):
        yield f"  {write_path(path)}:"
        for line in _diff_lines(_format_items(old), _format_items(new), context=1):
            yield f"{line[0]}  {line[1:]}"
    else:
        if old is not MISSING:
            yield f"- {write_path(path)}: {_to_json(old)}"
        if new is not MISSING:
            yield f"+ {write_path(path)}: {_to_json(new)}"


def _diff_changes(
    path: Path, old: list[dict[str, Any]], new: list[dict[str, Any]]
) -> Iterator[str]:
    """Compare two lists of changes by address instead of by position."""
    old_addresses = [change["address"] for change in old]
    new_addresses = [change["address"] for change in new]
    if sorted(old_addresses) == sorted(new_addresses):
        # The comparison by address would miss a change of order.
        yield from _diff_data(path, old_addresses, new_addresses)

    old_by_address = {change["address"]: change for change in old}
    new_by_address = {change["address"]: change for change in new}
    yield from _diff_data(path, old_by_address, new_by_address)


def _is_list_of_changes(value: Any) -> bool:
    if not isinstance(value, list):
        return False
    return all(isinstance(item, dict) and "address" in item for item in value)


def _are_lists_with_items(old: Any, new: Any) -> bool:
    """Return whether each side is a list or missing, and at least one side has an item."""
    present = [value for value in (old, new) if value is not MISSING]
    return all(isinstance(value, list) for value in present) and any(present)


def _format_items(items: Any) -> list[str]:
    if items is MISSING:
        return []
    return [item if isinstance(item, str) else _to_json(item) for item in items]


def _to_json(value: Any) -> str:
    return json.dumps(value, ensure_ascii=False, sort_keys=True)
