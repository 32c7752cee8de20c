"""Explains a failing replay: which step and stack differ from the snapshot, and in which lines."""

import difflib
import json
from collections.abc import Iterator, Sequence
from itertools import islice
from typing import Any, Final

from recorder.replay import CommandsDifferError
from recorder.snapshots import Steps
from recorder.stack_snapshot import StackSnapshot
from sluiceway.model.paths import Path, write_path
from sluiceway.model.trees import MISSING

_LEGEND: Final = "What Sluiceway shows (+) is not what the snapshot holds (-)."
_UPDATE: Final = "If it is right, run again with --snapshot-update."
_MOST_LINES: Final = 200
"""For each stack. Lines themselves are never cut."""


def snapshot_failure(name: str, expected: Steps, actual: Steps) -> str:
    """Return why the replay ``name`` does not match its snapshots."""
    if not expected:
        return f"{name} has no snapshot, or it can't be read.\nTo write it, run again with --snapshot-update."
    lines = list(differences(name, expected, actual)) or [
        f"{name}: only the layout of a snapshot file differs"
    ]
    return "\n".join([_LEGEND, *lines, "", _UPDATE])


def commands_failure(name: str, expected: Steps, error: CommandsDifferError, advice: str) -> str:
    """Return why a step ran other commands. ``advice`` to record again is given only if all before it was right."""
    actual = {step: stacks for step, stacks in error.replayed.shown.items() if step in expected}
    expected = {step: expected[step] for step in actual}
    if not error.is_complete and error.step in actual:
        expected[error.step], actual[error.step] = _previews(
            expected[error.step], actual[error.step]
        )
    lines = list(differences(name, expected, actual))
    if not lines or not _has_other_data(expected, actual):
        return f"{name}: {error}\nIf the adapter is meant to run other commands now:{advice}"
    return "\n".join(
        [
            _LEGEND,
            *lines,
            "",
            f"Step {error.step} then ran other commands, probably as a result:",
            str(error),
            "",
            f"Look for the cause of the first difference in the code. {_UPDATE}",
        ]
    )


def _has_other_data(expected: Steps, actual: Steps) -> bool:
    """Tell whether more than the wording differs: that alone changes no command."""
    return any(
        [stack.data for stack in expected[step]] != [stack.data for stack in actual[step]]
        for step in actual
    )


def _previews(
    expected: Sequence[StackSnapshot], actual: Sequence[StackSnapshot]
) -> tuple[list[StackSnapshot], list[StackSnapshot]]:
    """Return both sides of an unfinished step, reduced to the previews that it did finish."""
    snapshot = {stack.stack: stack.data for stack in expected}
    before, after = [], []
    for stack in actual:
        if stack.stack in snapshot and stack.data.get("state") not in (None, "preview-failed"):
            keys = (
                "stack",
                "changes",
                "shape",
                *(() if "driftReason" in stack.data else ("drift", "hash")),
            )
            before.append(StackSnapshot({key: snapshot[stack.stack].get(key) for key in keys}, []))
            after.append(StackSnapshot({key: stack.data.get(key) for key in keys}, []))
    return before, after


def differences(name: str, expected: Steps, actual: Steps) -> Iterator[str]:
    """Yield a heading for each step and stack that differs, with its changed text and data below."""
    for step in dict.fromkeys([*actual, *expected]):
        before, after = (
            {stack.stack: stack for stack in steps.get(step, ())} for steps in (expected, actual)
        )
        for stack in dict.fromkeys([*after, *before]):
            old, new = (side.get(stack, StackSnapshot({}, [])) for side in (before, after))
            if old != new:
                yield f"\n{name}, step {step}, stack {stack}"
                lines = _stack_lines(old, new)
                yield from islice(lines, _MOST_LINES)
                if more := sum(1 for _ in lines):
                    yield f"  and {more} more lines"


def _stack_lines(old: StackSnapshot, new: StackSnapshot) -> Iterator[str]:
    if old.text != new.text:
        yield "  text:"
        yield from (f"    {line}" for line in _line_diff(old.text, new.text, context=3))
    if old.data != new.data:
        yield "  data:"
        yield from (f"    {line}" for line in _data_lines((), old.data, new.data))


def _line_diff(old: Sequence[str], new: Sequence[str], *, context: int) -> Iterator[str]:
    for line in islice(difflib.unified_diff(old, new, n=context, lineterm=""), 3, None):
        yield "..." if line.startswith("@@") else f"{line[0]} {line[1:]}"


def _data_lines(path: Path, old: Any, new: Any) -> Iterator[str]:
    if old == new:
        return
    if _are_objects(old) and _are_objects(new):
        addresses = [[item["address"] for item in side] for side in (old, new)]
        if addresses[0] != addresses[1] and sorted(addresses[0]) == sorted(addresses[1]):
            yield from _data_lines(path, *addresses)
        old, new = ({item["address"]: item for item in side} for side in (old, new))
    if isinstance(old, dict) and isinstance(new, dict):
        for key in sorted(old.keys() | new.keys()):
            yield from _data_lines((*path, key), old.get(key, MISSING), new.get(key, MISSING))
    elif all(isinstance(side, list) or side is MISSING for side in (old, new)) and any(
        map(_items, (old, new))
    ):
        yield f"  {write_path(path)}:"
        yield from (
            f"{line[0]}  {line[1:]}" for line in _line_diff(_items(old), _items(new), context=1)
        )
    else:
        sides = (("-", old), ("+", new))
        yield from (
            f"{sign} {write_path(path)}: {_json(side)}"
            for sign, side in sides
            if side is not MISSING
        )


def _are_objects(node: Any) -> bool:
    return isinstance(node, list) and all(
        isinstance(item, dict) and "address" in item for item in node
    )


def _items(node: Any) -> list[str]:
    return (
        [] if node is MISSING else [item if isinstance(item, str) else _json(item) for item in node]
    )


def _json(node: Any) -> str:
    return json.dumps(node, ensure_ascii=False, sort_keys=True)
