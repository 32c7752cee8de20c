"""Runs tools as processes.

An adapter knows only ``Command``, ``Outcome``, ``Running`` and ``Runner``, so a recording can take
the place of the real tools. ``ProcessRunner`` starts real processes, ``tool_environment`` builds
their environment, and ``interrupt_all`` stops them.
"""

from sluiceway.processes.environment import tool_environment
from sluiceway.processes.protocol import STDOUT_LIMIT_MIB, Command, End, Outcome, Runner, Running
from sluiceway.processes.runner import ProcessRunner
from sluiceway.processes.signals import interrupt_all, interrupted_by

__all__ = [
    "STDOUT_LIMIT_MIB",
    "Command",
    "End",
    "Outcome",
    "ProcessRunner",
    "Runner",
    "Running",
    "interrupt_all",
    "interrupted_by",
    "tool_environment",
]
