"""The time that a deploy has for waiting, and the pauses between its tries."""

import time

from sluiceway.processes import interrupted_by

DEFAULT_MINUTES = 10
"""How long a deploy without a time limit of its own waits."""

_FIRST_PAUSE, _LONGEST_PAUSE = 0.25, 5.0
_LONGEST_REST = 15.0
_GROWTH = 1.5
_NAP = 0.05
"""Seconds between two looks at whether a signal came."""


class Deadline:
    """``minutes`` count from now. Without them the ``default`` counts from the first wait: an apply may take long."""

    def __init__(self, minutes: float | None, *, default: float | None = None) -> None:
        self.minutes = minutes or default or DEFAULT_MINUTES
        self._end = time.monotonic() + minutes * 60 if minutes else None
        self._pause = _FIRST_PAUSE
        self._woke = time.monotonic()

    @property
    def seconds_left(self) -> float:
        """How long it may still wait."""
        if self._end is None:
            self._end = time.monotonic() + self.minutes * 60
        return max(0.0, self._end - time.monotonic())

    def reset_backoff(self) -> None:
        """Start with short pauses again: something else is waited for now."""
        self._pause, self._woke = _FIRST_PAUSE, time.monotonic()

    def pause(self) -> bool:
        """Sleep until the next try is due; return False where there is none, since time is up or a signal came.

        After a slow try it rests about as long as that took, so that a large stack does not keep the server busy.
        """
        now = time.monotonic()
        due = now + min(max(self._pause, min(now - self._woke, _LONGEST_REST)), self.seconds_left)
        while interrupted_by() is None and (left := due - time.monotonic()) > 0:
            time.sleep(min(left, _NAP))
        self._pause, self._woke = min(self._pause * _GROWTH, _LONGEST_PAUSE), time.monotonic()
        return interrupted_by() is None and self.seconds_left > 0
