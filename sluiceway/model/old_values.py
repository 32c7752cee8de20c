"""The values that a deploy replaces, in the form in which a seal covers them.

A reviewer approves "7 → 30" and not "→ 30". Every adapter reports the old side as it reads it, and
this module alone decides what of it counts.
"""

import json
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any

from sluiceway.model.sides import Sensitive, Unordered
from sluiceway.model.trees import MISSING, Float

__all__ = ["OldValue", "is_same_old_value", "serialise_old_values"]


@dataclass(frozen=True, slots=True)
class OldValue:
    """What a key holds before the deploy. It may be secret, and never leaves the process."""

    path: str
    """The key, as ``Change.changed_keys`` or ``Effect.paths`` has it."""
    value: Any = field(repr=False)
    """A tree, which may contain the markers of a side. ``MISSING`` if the key is new."""
    is_reset: bool = False
    """True if the code does not change the key, so the deploy only undoes what others did."""

    @property
    def is_covered(self) -> bool:
        """False for a number that is reset, or else an autoscaler would move every hash."""
        is_number = type(self.value) in (int, float, Float)
        return not (self.is_reset and is_number)


def serialise_old_values(old_values: Iterable[OldValue]) -> list[tuple[str, str]]:
    """Return the path and the value of each old value that is covered, in a fixed order."""
    return sorted((old.path, _serialise(old.value)) for old in old_values if old.is_covered)


def is_same_old_value(first: Any, second: Any) -> bool:
    """Check whether a seal takes two values for the same, as it does a shuffled JSON document."""
    return _serialise(first) == _serialise(second)


def _serialise(node: Any) -> str:
    if isinstance(node, Sensitive):
        return _serialise(node.value)
    if isinstance(node, dict):
        entries = [f"{key!a}:{_serialise(child)}" for key, child in node.items()]
        return f"{{{','.join(sorted(entries))}}}"
    if isinstance(node, list):
        items = [_serialise(item) for item in node]
        return f"[{','.join(sorted(items) if isinstance(node, Unordered) else items)}]"
    if isinstance(node, str):
        return str(node) if isinstance(node, Float) else _serialise_string(node)
    if node is None or isinstance(node, int | float | bytes):
        return ascii(node)
    return "missing" if node is MISSING else "unknown"


def _serialise_string(text: str) -> str:
    """Ignore the order within a JSON document: IAM hands its principals back shuffled."""
    if text.lstrip().startswith(("{", "[")):
        try:
            document = json.loads(text, parse_int=Float, parse_float=Float, object_pairs_hook=tuple)
            return f"json {_serialise_without_order(document)}"
        except (ValueError, RecursionError):
            pass
    return ascii(str(text))


def _serialise_without_order(node: Any) -> str:
    # An object is a tuple of pairs, so that a repeated key is not lost.
    if isinstance(node, tuple):
        entries = [f"{key!a}:{_serialise_without_order(child)}" for key, child in node]
        return f"{{{','.join(sorted(entries))}}}"
    if isinstance(node, list):
        return f"[{','.join(sorted(map(_serialise_without_order, node)))}]"
    return str(node) if isinstance(node, Float) else ascii(node)
