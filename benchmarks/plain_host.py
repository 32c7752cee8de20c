"""A host for benchmarks that run previews and deploys without the command line."""

from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager
from dataclasses import dataclass
from pathlib import Path

from sluiceway.model.reasons import Reason
from sluiceway.model.stacks import Stack
from sluiceway.processes import ProcessRunner, Runner
from sluiceway.processes.temp_dirs import private_directory
from sluiceway.runs.host import Channel, Host

# ruff: noqa: ARG002 - the arguments are those of Host


@dataclass(kw_only=True, eq=False)
class PlainHost(Host):
    """Runs real tools in one environment, and lets an adapter's exception end the benchmark."""

    variables: Mapping[str, str]
    log: Callable[[str], None] = print
    logs_messages: bool = True
    """Whether the adapter's own messages go to ``log`` too, and not only the tools' stderr."""

    def open_runner(self, stack: Stack, minutes: float | None, private: Path) -> AbstractContextManager[Runner]:
        return ProcessRunner(environment=self.variables, relay=self.log, shown=print)

    def open_private_directory(self) -> AbstractContextManager[Path]:
        return private_directory()

    def write_output(self, stack: Stack, channel: Channel, text: str) -> None:
        if self.logs_messages:
            self.log(text)

    def write_warning(self, text: str) -> None:
        if self.logs_messages:
            self.log(text)

    def report_exception(self, stack: Stack, error: Exception) -> Reason:
        raise error

    def environment(self, stack: Stack) -> Mapping[str, str]:
        return self.variables
