"""The time limit of a wait, and the growing pauses between its attempts."""

import time
from typing import Self

from sluiceway.adapters.base import Workplace
from sluiceway.processes import interrupted_by

DEFAULT_MINUTES = 10

_FIRST_PAUSE_SECONDS = 0.25
_MAX_PAUSE_SECONDS = 5.0
_BACKOFF_FACTOR = 1.5
_MAX_COOL_DOWN_SECONDS = 15.0
_SIGNAL_CHECK_SECONDS = 0.05


class Deadline:
    """Limits how long a deploy waits.

    An explicit limit of ``minutes`` starts now. Without one, the ``default`` applies. That starts
    only with the first wait, because the apply before it may take long. With ``skips_pauses``, a
    pause only counts against the limit, and takes no time.
    """

    def __init__(
        self, minutes: float | None, *, default: float | None = None, skips_pauses: bool = False
    ) -> None:
        self._skips_pauses = skips_pauses
        self.minutes = minutes or default or DEFAULT_MINUTES
        self._end = time.monotonic() + minutes * 60 if minutes else None
        self._backoff_seconds = _FIRST_PAUSE_SECONDS
        self._attempt_start = time.monotonic()

    @classmethod
    def for_deploy(cls, workplace: Workplace, *, default: float | None = None) -> Self:
        """Start the time limit of the workplace's deploy."""
        return cls(workplace.minutes, default=default, skips_pauses=workplace.skips_pauses)

    @property
    def seconds_left(self) -> float:
        """The remaining time. The first use starts a default limit."""
        if self._end is None:
            self._end = time.monotonic() + self.minutes * 60
        return max(0.0, self._end - time.monotonic())

    def reset_backoff(self) -> None:
        """Go back to short pauses, when starting to wait for something else."""
        self._backoff_seconds = _FIRST_PAUSE_SECONDS
        self._attempt_start = time.monotonic()

    def pause(self) -> bool:
        """Sleep until the next attempt. Returns False if time is up or a signal has arrived."""
        now = time.monotonic()
        # Pause as long as a slow attempt took, so that a large stack doesn't keep the server busy.
        cool_down_seconds = min(now - self._attempt_start, _MAX_COOL_DOWN_SECONDS)
        pause_seconds = max(self._backoff_seconds, cool_down_seconds)
        if self._skips_pauses:
            self._end = now + self.seconds_left - pause_seconds
        else:
            _sleep_until(now + min(pause_seconds, self.seconds_left))

        self._backoff_seconds = min(self._backoff_seconds * _BACKOFF_FACTOR, _MAX_PAUSE_SECONDS)
        self._attempt_start = time.monotonic()
        return interrupted_by() is None and self.seconds_left > 0


def _sleep_until(wake_time: float) -> None:
    """Sleep until ``wake_time``, or until a signal asks the program to end."""
    while interrupted_by() is None:
        remaining = wake_time - time.monotonic()
        if remaining <= 0:
            return
        time.sleep(min(remaining, _SIGNAL_CHECK_SECONDS))
