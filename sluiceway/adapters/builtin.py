"""The base class of the adapters that ship with Sluiceway."""

from abc import ABC, abstractmethod
from collections.abc import Sequence
from pathlib import Path
from typing import TypeVar

from sluiceway.adapters.errors import StepFailed
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.stacks import Stack
from sluiceway.processes import Runner

_Expected = TypeVar("_Expected")


class BuiltInAdapter(ABC):
    """Implements the parts of the ``Adapter`` protocol that are the same for every tool.

    A subclass is a thin facade. Each method imports the module that does the work when it is
    called, because every import adds to the start-up time of a preview. Methods that run the tool
    are decorated with ``returns_failure``.
    """

    tool: str

    checks_version_in_preview = False
    writes_to_checkout = False
    """Whether the tool may rewrite tracked files, so that git is asked before it starts."""
    """If true, ``preview`` checks the version, and the job doesn't check it first."""

    @abstractmethod
    def require_version(self, runner: Runner, root: Path) -> None:
        """Raise ``StepFailed`` if the tool can't be started, prints no version or is too old."""

    def check_version(self, runner: Runner, root: Path) -> Reason | None:
        try:
            self.require_version(runner, root)
        except StepFailed as error:
            return error.reason
        return None

    def prepare(self, stacks: Sequence[Stack], root: Path, runner: Runner) -> dict[str, Failure]:  # noqa: ARG002
        """Do nothing. The adapters that need generated files make them in ``build``."""
        return {}


def expect_type(result: object, expected: type[_Expected]) -> _Expected:
    """Narrow a plan or preview that the caller handed back to the adapter's own class."""
    if not isinstance(result, expected):
        raise TypeError("a plan or preview of another adapter")
    return result
