"""Keeps deploys within the job's ``timeout-minutes``.

When the limit is reached, GitHub kills the job, which can leave a tool's state locked and a record
without a result. So no deploy starts close to the limit, and a running deploy is interrupted early
enough for the tool to stop cleanly and for its result to be recorded.
"""

import math
import os
import signal
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path
from threading import Timer
from typing import Self

from sluiceway.commands.arguments import UsageProblem
from sluiceway.model.stacks import Stack
from sluiceway.processes import interrupt_all
from sluiceway.workflows.time_limits import limits_of_job

JOB_MINUTES_VARIABLE = "SLUICEWAY_JOB_MINUTES"
"""Sets the job's limit if it can't be read from the workflow file."""

_SHUTDOWN_MINUTES = 5.0
"""A deploy is interrupted this long before the limit, but at most a quarter of the limit."""
_TOOL_SHARE_OF_SHUTDOWN = 0.8
"""The rest of that time is for updating the record and the row."""
_MIN_DEPLOY_MINUTES = 10.0
"""A deploy needs this long before its interruption, but at most a quarter of the limit."""
_MINUTES_PER_YEAR = 60 * 24 * 365


@dataclass
class TimeLimit:
    """A limit of ``minutes``, which ends the job at ``end``. Without a limit, ``end`` is None."""

    now: Callable[[], datetime]
    minutes: float = math.inf
    end: datetime | None = None
    reached: bool = False
    """True once the limit has interrupted a deploy."""
    _has_deployed: bool = False

    @classmethod
    def from_environment(
        cls, environ: Mapping[str, str], now: Callable[[], datetime], root: Path = Path()
    ) -> Self:
        """Return the limit of the step or of the job, whichever ends first."""
        limits = limits_of_job(environ, root)
        job_limit = _read_job_minutes(environ) or limits.job

        # Each candidate is the minutes that remain, and the limit that they remain of.
        candidates: list[tuple[float, float]] = []
        if limits.step:
            candidates.append((limits.step, limits.step))
        if job_limit:
            candidates.append((job_limit - _estimate_job_age(environ, job_limit), job_limit))

        remaining, minutes = min(candidates, default=(math.inf, math.inf))
        if remaining < _MINUTES_PER_YEAR:
            return cls(now, minutes, end=now() + timedelta(minutes=remaining))
        return cls(now)

    def check_time_to_deploy(self, stack: Stack) -> str | None:
        """Return a message if too little time remains to start a deploy of ``stack``."""
        needed = min(_MIN_DEPLOY_MINUTES, self.minutes / 4)
        # The job's first deploy ignores `deployTimeout`, since no later job would have more time.
        if self._has_deployed and stack.deploy_timeout:
            needed = max(needed, stack.deploy_timeout)

        if self._get_minutes_until_interrupt() >= needed:
            return None
        return (
            f"The job is too near its limit of {self.minutes:g} minutes to begin this deploy. "
            "The next run takes it: to start one, tick “Scan all stacks now”."
        )

    @property
    def interruption_message(self) -> str:
        return (
            f"Interrupted ahead of the job's limit of {self.minutes:g} minutes: "
            "raise its `timeout-minutes`."
        )

    @contextmanager
    def enforce(self) -> Iterator[None]:
        """Interrupt the tools of the block when the limit is near, as a cancelled run does."""
        self._has_deployed = True
        if self.end is None:
            yield
            return

        timer = Timer(max(0.0, self._get_minutes_until_interrupt() * 60), self._interrupt)
        timer.start()
        try:
            yield
        finally:
            timer.cancel()

    @property
    def _shutdown_minutes(self) -> float:
        return min(_SHUTDOWN_MINUTES, self.minutes / 4)

    def _interrupt(self) -> None:
        self.reached = True
        interrupt_all(signal.SIGTERM, within=self._shutdown_minutes * 60 * _TOOL_SHARE_OF_SHUTDOWN)

    def _get_minutes_until_interrupt(self) -> float:
        if self.end is None:
            return math.inf
        return (self.end - self.now()).total_seconds() / 60 - self._shutdown_minutes


def _read_job_minutes(environ: Mapping[str, str]) -> float | None:
    value = environ.get(JOB_MINUTES_VARIABLE)
    if not value:
        return None
    with suppress(ValueError):
        if float(value) > 0:
            return float(value)
    raise UsageProblem(
        f"{JOB_MINUTES_VARIABLE} takes the job's `timeout-minutes`, a number above 0"
    )


def _estimate_job_age(environ: Mapping[str, str], job_limit: float) -> float:
    """Return how many minutes the job has run, judging by the runner's temporary directory.

    The runner empties that directory when a job starts, and each step adds to it. Files that it may
    not delete, such as a container's, remain. So files older than the limit are ignored.
    """
    try:
        with os.scandir(environ["RUNNER_TEMP"]) as entries:
            change_times = [entry.stat(follow_symlinks=False).st_ctime for entry in entries]
    except (KeyError, OSError):
        return 0.0

    ages = [(time.time() - change_time) / 60 for change_time in change_times]
    return max((age for age in ages if 0 < age < job_limit), default=0.0)
