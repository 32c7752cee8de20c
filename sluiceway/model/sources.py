"""Helpers for reading the outputs of other stacks, shared by ``set`` and the adapters.

A stack that reads an output is a *reader*, and the stack that has the output is its *source*.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from sluiceway.model.reasons import Reason
from sluiceway.model.rows import AwaitedOutput
from sluiceway.model.stacks import Stack
from sluiceway.model.text import join_names

SOURCE_UNREADABLE = "source-unreadable"
"""The id of the reason of a stack whose source's outputs can't be read. It has ``names.stack``."""


def find_counterparts(reader: Stack, candidates: Sequence[Stack]) -> Sequence[Stack]:
    """Of the stacks at one path, return those with the reader's target, or else all of them."""
    return [stack for stack in candidates if stack.target == reader.target] or candidates


def describe_waiting(waits_for: Sequence[AwaitedOutput]) -> Reason:
    """Return the reason why a reader can't be previewed yet."""
    outputs = join_names([f"{item.output or 'those'} of {item.stack}" for item in waits_for])
    stack_ids = join_names(list(dict.fromkeys(item.stack for item in waits_for)))
    what = f"It waits for outputs: {outputs}"
    return Reason("preparation-failed", what, f"Deploy {stack_ids} first.")


def explain_unreadable_source(source_id: str, cause: Reason) -> Reason:
    # In a chain of stacks, only the first one that can't be read is named.
    if cause.id == SOURCE_UNREADABLE:
        return cause
    return replace(
        cause,
        what=f"Not previewed, because the outputs of {source_id} can't be read: {cause.what}",
        names={**cause.names, "stack": source_id},
        id=SOURCE_UNREADABLE,
    )


def list_scalars(value: Any) -> Iterator[str]:
    """Yield the strings and numbers in JSON data as text. This uses no recursion."""
    pending = [value]
    while pending:
        node = pending.pop()
        if isinstance(node, Mapping):
            pending.extend(node.values())
        elif isinstance(node, list | tuple):
            pending.extend(node)
        elif node is not None and not isinstance(node, bool):
            yield str(node)
