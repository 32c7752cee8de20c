"""Stacks: the smallest thing that is previewed and deployed alone."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Literal

__all__ = ["Destination", "Origin", "Problem", "Stack"]

Origin = Literal["entry", "found", "unasked"]
"""Why a stack is there: an entry or a person named it; it was found; or it was found in a repo whose ``sluiceway.yaml``
lists stacks, and none of its tool."""


@dataclass(frozen=True, slots=True)
class Stack:
    """An entry of ``sluiceway.yaml`` that discovery accepted, or a stack that it found.

    ``id`` is opaque: never split it back. ``path`` is relative to the root, with forward slashes, ``.`` for the root.
    ``options`` holds the tool's options as the records spell them, defaults left out. Time limits are whole minutes.
    """

    id: str
    path: str
    tool: str
    options: Mapping[str, Any] = field(default_factory=dict)
    name: str | None = None
    inputs: tuple[str, ...] = ()
    preview_timeout: int = 10
    deploy_timeout: int | None = None
    depends_on: tuple[str, ...] = ()
    drift_enabled: bool = False
    env_file: str | None = None
    origin: Origin = "entry"


@dataclass(frozen=True, slots=True)
class Destination:
    """Where a stack goes, by the name that its tool uses. The name is not hashed: another job may use another one."""

    kind: Literal["context", "workspace"]
    name: str
    is_explicit: bool = False
    """Whether the stack or its env file may choose this context, which then need not be a reader's current one."""


@dataclass(frozen=True, slots=True)
class Problem:
    """A problem in ``sluiceway.yaml`` or in the files that a stack names.

    ``file`` is relative to the root; ``line`` is 1-based, 0 where no line can be named; ``key`` is the key path
    (``stacks[1].options.fieldManager``), empty for the file itself.
    """

    file: str
    line: int
    key: str
    problem: str
