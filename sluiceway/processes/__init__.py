"""Runs tools as processes.

``Command``, ``Outcome``, ``Running`` and ``Runner`` are all that an adapter knows; a recording answers the same
protocol. ``ProcessRunner`` starts real processes, ``tool_environment`` gives them their environment, and
``interrupt_all`` ends them.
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
