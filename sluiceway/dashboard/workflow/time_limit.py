"""The job's own time limit: no deploy begins near it, and one that runs into it is interrupted in time."""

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

VARIABLE = "SLUICEWAY_JOB_MINUTES"
"""Names the job's limit if its workflow file does not."""
_TO_WIND_UP = 5.0
"""Minutes before the limit at which a deploy is interrupted; at most a quarter of the limit."""
_TOOLS_SHARE = 0.8
"""How much of that the tool gets. The rest is for the record and the row."""
_TO_BEGIN = 10.0
"""Minutes that a deploy must have before it would be interrupted; at most a quarter of the limit."""
_LONGEST = 60 * 24 * 365


@dataclass
class TimeLimit:
    """A limit of ``minutes`` that ends the job at ``end``; None without one. ``reached``: it interrupted a deploy."""

    now: Callable[[], datetime]
    minutes: float = math.inf
    end: datetime | None = None
    reached: bool = False
    _has_deployed: bool = False

    @classmethod
    def of(
        cls, environ: Mapping[str, str], now: Callable[[], datetime], root: Path = Path()
    ) -> Self:
        """Return the limit that ends this step first. Raises :class:`UsageProblem` for a wrong variable."""
        limits = limits_of_job(environ, root)
        job_minutes = _given_minutes(environ) or limits.job
        ends = [(limits.step, limits.step)] if limits.step else []
        ends += (
            [(job_minutes - _minutes_since_start(environ, job_minutes), job_minutes)]
            if job_minutes
            else []
        )
        left, minutes = min(ends, default=(math.inf, math.inf))
        return cls(now, minutes, now() + timedelta(minutes=left)) if left < _LONGEST else cls(now)

    def why_no_deploy(self, stack: Stack) -> str | None:
        """Return why the job is too near its limit for a deploy of ``stack``, or None.

        A ``deployTimeout`` counts only after another deploy: else a job of its own would have no more time.
        """
        wanted = (stack.deploy_timeout or 0) if self._has_deployed else 0
        if self._minutes_left() >= max(min(_TO_BEGIN, self.minutes / 4), wanted):
            return None
        return (
            f"The job is too near its limit of {self.minutes:g} minutes to begin this deploy. The next run takes it: "
            "to start one, tick “Scan all stacks now”."
        )

    @property
    def interruption(self) -> str:
        """What is said of a deploy that the limit has interrupted."""
        return f"Interrupted ahead of the job's limit of {self.minutes:g} minutes: raise its `timeout-minutes`."

    @contextmanager
    def watching(self) -> Iterator[None]:
        """Interrupt the block's tools when the limit is near, as a cancel does."""
        self._has_deployed = True
        if self.end is None:
            yield
            return
        timer = Timer(max(0.0, self._minutes_left() * 60), self._interrupt)
        timer.start()
        try:
            yield
        finally:
            timer.cancel()

    def _interrupt(self) -> None:
        self.reached = True
        interrupt_all(signal.SIGTERM, within=self._wind_up * 60 * _TOOLS_SHARE)

    @property
    def _wind_up(self) -> float:
        return min(_TO_WIND_UP, self.minutes / 4)

    def _minutes_left(self) -> float:
        """Return the minutes until a deploy is interrupted."""
        return (
            math.inf
            if self.end is None
            else (self.end - self.now()).total_seconds() / 60 - self._wind_up
        )


def _given_minutes(environ: Mapping[str, str]) -> float | None:
    if not environ.get(VARIABLE):
        return None
    with suppress(ValueError):
        if (minutes := float(environ[VARIABLE])) > 0:
            return minutes
    raise UsageProblem(f"{VARIABLE} takes the job's `timeout-minutes`, a number above 0")


def _minutes_since_start(environ: Mapping[str, str], limit: float) -> float:
    """Return how long the job has run: the runner empties its temporary directory first, and each step adds to it.

    It leaves what it may not delete, such as a container's files. So what is older than the ``limit`` does not count.
    """
    try:
        with os.scandir(environ["RUNNER_TEMP"]) as entries:
            ages = [
                (time.time() - entry.stat(follow_symlinks=False).st_ctime) / 60 for entry in entries
            ]
    except (KeyError, OSError):
        return 0.0
    return max((age for age in ages if 0 < age < limit), default=0.0)
