"""The values before and after a change, which an adapter provides for ``--values``.

A side is a tree of dicts, lists and scalars, in which the markers of this module may appear at any
depth. The adapter marks only what its tool says. The runtime decides what is secret and what is
shown, and drops the sides before a row is reported.
"""

from dataclasses import dataclass, field
from typing import Any, Final

from sluiceway.model import trees
from sluiceway.model.paths import Path

__all__ = ["MISSING", "UNKNOWN", "FieldSides", "Sensitive", "Unordered"]


class _Unknown:
    """The type of :data:`UNKNOWN`."""


MISSING: Final = trees.MISSING
"""A side that does not exist, as opposed to one that is null."""

UNKNOWN: Final = _Unknown()
"""A value that is known only after the deploy."""


@dataclass(frozen=True, slots=True)
class Sensitive:
    """A value or a whole subtree that is secret. Neither its content nor its keys are shown."""

    value: Any = field(default=UNKNOWN, repr=False)
    """Used only to tell whether it changes, and to find copies. Omit it if the tool hides it."""


class Unordered(list[Any]):
    """A list whose order has no meaning, such as a set. Its items are paired by likeness."""


@dataclass(frozen=True, slots=True)
class FieldSides:
    """A field before and after the deploy. In drift, ``before`` is what it is now."""

    path: Path
    """With an ``ItemName`` for each list item that has a name. Empty for the whole object."""
    before: Any = field(default=MISSING, repr=False)
    after: Any = field(default=MISSING, repr=False)
    is_next_to_secret: bool = False
    """Whether the value may have moved into a secret, as when ``valueFrom`` replaces ``value``."""
    key: str = ""
    """The name of the variable that the field sets, if the path does not end in that name."""
