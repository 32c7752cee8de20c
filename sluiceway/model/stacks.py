"""Stacks, which are the smallest units that are previewed and deployed on their own."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Literal

__all__ = ["Destination", "Origin", "Problem", "Stack"]

Origin = Literal["entry", "found", "unasked"]
"""How a stack became known.

- ``entry``: an entry of ``sluiceway.yaml`` or the user named it.
- ``found``: discovery found it.
- ``unasked``: discovery found it, but ``sluiceway.yaml`` lists only stacks of other tools.
"""


@dataclass(frozen=True, slots=True)
class Stack:
    """A valid entry of ``sluiceway.yaml``, or a stack that discovery found."""

    id: str
    """Opaque: never split it into a path and a name."""
    path: str
    """Relative to the root, with forward slashes. The root itself is ``.``."""
    tool: str
    options: Mapping[str, Any] = field(default_factory=dict)
    """The tool's options, spelled as in ``sluiceway.yaml``. Defaults are omitted."""
    name: str | None = None
    inputs: tuple[str, ...] = ()
    preview_timeout: int = 10
    """In minutes."""
    deploy_timeout: int | None = None
    """In minutes."""
    depends_on: tuple[str, ...] = ()
    drift_enabled: bool = False
    env_file: str | None = None
    origin: Origin = "entry"


@dataclass(frozen=True, slots=True)
class Destination:
    """The kubeconfig context or the workspace that a stack is deployed to.

    The name is not hashed, because another job may know the same destination by another name.
    """

    kind: Literal["context", "workspace"]
    name: str
    is_explicit: bool = False
    """True if the stack or its env file may select the context, so it may not be the user's."""


@dataclass(frozen=True, slots=True)
class Problem:
    """A problem in ``sluiceway.yaml`` or in the files that a stack names."""

    file: str
    """Relative to the root."""
    line: int
    """1-based, or 0 if the line is unknown."""
    key: str
    """A key path such as ``stacks[1].options.fieldManager``, or empty for the whole file."""
    problem: str
