"""The inputs of a stack, which come from ``set``, and its outputs."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Literal

__all__ = ["Forecast", "Output", "Outputs", "Setting", "SettingValue"]


@dataclass(frozen=True, slots=True)
class Setting:
    """One key of ``set``. It has a variable in ``env``, a ``stack`` and ``output``, or a literal."""

    key: str
    literal: Any = field(default=None, repr=False)
    env: str = ""
    stack: str = ""
    output: str = ""
    is_secret: bool = False

    @property
    def is_literal(self) -> bool:
        return not self.env and not self.stack


@dataclass(frozen=True, slots=True)
class SettingValue:
    """The value of a key of ``set``. It must not reach a command line or the checkout."""

    value: Any = field(repr=False)
    """JSON data. A value from the environment is always a string."""
    is_secret: bool = False
    is_literal: bool = False
    """Whether ``sluiceway.yaml`` itself contains the value."""
    seal: str = field(default="", repr=False, compare=False)
    """For another stack's output, its digest under ``Outputs.seal_key``, if there is one."""


@dataclass(frozen=True, slots=True)
class Output:
    """An output in a stack's state."""

    value: Any = field(repr=False)
    is_secret: bool = False


@dataclass(frozen=True, slots=True)
class Outputs:
    """What a stack's state has for other stacks to read."""

    values: Mapping[str, Output]
    is_deployed: bool
    """False if the stack has no state yet, or an empty one."""
    declared: frozenset[str] | None = None
    """The outputs that the code declares, if that can be read without a preview."""
    seal_key: str = field(default="", repr=False, compare=False)
    """A random value in the state. It lets a reader that has no key of its own seal the outputs."""


@dataclass(frozen=True, slots=True)
class Forecast:
    """What a stack's pending deploy would do to its outputs."""

    state: Literal["previewed", "waiting", "failed"] = "previewed"
    changed: frozenset[str] = frozenset()

    def may_change(self, name: str) -> bool:
        """Check whether an output may change. All may if the stack itself waits for inputs."""
        return self.state == "waiting" or name in self.changed
