"""The services that previews and deploys need from the program that runs them.

The code in ``runs`` and ``adapters`` starts no process and writes no log by itself. It asks its
host. The command line is one host, and the recorder is another. Masking is implemented here, so a
scenario's snapshot shows exactly what a real job would print.
"""

import time
from abc import ABC, abstractmethod
from collections.abc import Hashable, Mapping, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass, field
from pathlib import Path
from threading import Lock
from typing import Literal

from sluiceway.adapters import registry
from sluiceway.adapters.base import Adapter
from sluiceway.job_log.masking import Masker, mask_url_credentials
from sluiceway.model.reasons import Reason, internal_error
from sluiceway.model.results import Failure
from sluiceway.model.stacks import Stack
from sluiceway.processes import Runner

# The default implementations ignore arguments that subclasses need.
# ruff: noqa: ARG002

Channel = Literal["stderr", "message", "diff"]
"""The source of a line: a tool's stderr, an adapter's own message, or a tool's diff on stdout."""


@dataclass(kw_only=True, eq=False)
class Host(ABC):
    """Starts a job's tools and shows their output. It is called from several threads."""

    masker: Masker = field(default_factory=Masker, repr=False)
    _shown_warnings: set[str] = field(default_factory=set, repr=False)
    _warnings_lock: Lock = field(default_factory=Lock, repr=False)

    @abstractmethod
    def open_runner(
        self, stack: Stack, minutes: float | None, private: Path
    ) -> AbstractContextManager[Runner]:
        """Open a runner whose commands share a time limit of ``minutes``, or have none."""

    @abstractmethod
    def open_private_directory(self) -> AbstractContextManager[Path]:
        """Create a temporary directory for files that may contain secrets."""

    @abstractmethod
    def write_output(self, stack: Stack, channel: Channel, text: str) -> None:
        """Write text that :meth:`relay` has masked."""

    @abstractmethod
    def write_warning(self, text: str) -> None:
        """Write a warning that :meth:`warn` has not seen before."""

    def relay(self, stack: Stack, channel: Channel, text: str) -> None:
        """Mask the secrets in a tool's output, and write it."""
        if channel == "diff":
            masked = self.masker.mask_diff_line(text)
        else:
            masked = mask_url_credentials(self.masker.mask(text))
        self.write_output(stack, channel, masked)

    def warn(self, text: str) -> None:
        """Write a warning, unless the same one was already written."""
        with self._warnings_lock:
            if text not in self._shown_warnings:
                self._shown_warnings.add(text)
                self.write_warning(text)

    def show_waiting(self, stack: Stack, lines: Sequence[str]) -> None:  # noqa: B027 - optional
        """Show what the stack's deploy is waiting for."""

    def report_exception(self, stack: Stack, error: Exception) -> Reason:
        """Report an exception that escaped from an adapter, and return the reason for the row."""
        return internal_error(error)

    def find_adapter(self, tool: str) -> Adapter | None:
        return registry.find_adapter(tool)

    def set_up(self, stack: Stack) -> Failure | None:
        """Prepare the stack's environment. A job calls this once, before the first command."""
        return None

    def environment(self, stack: Stack) -> Mapping[str, str]:
        """Return the environment variables of the stack's tools, after :meth:`set_up`."""
        return {}

    def identify_environment(self, stack: Stack) -> Hashable | None:
        """Return a key that is equal for stacks that surely reach one cluster as the same user.

        Such stacks get the same ``Workplace.shared``. With None, a stack shares nothing.
        """
        return None

    def is_interrupted(self) -> bool:
        return False

    def now(self) -> float:
        """Return the seconds on a monotonic clock."""
        return time.monotonic()
