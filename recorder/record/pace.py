"""Starts each step of a take in a second of its own, so that a slow machine records what a fast one does."""

import threading
import time
from collections.abc import Callable
from dataclasses import dataclass, field

from recorder.clusters.admin import Admin, Object
from recorder.clusters.settle import settle
from sluiceway.processes import Command

SLACK = 0.02
"""How far past a full second a step starts, in seconds: past any doubt about which second it is."""


@dataclass(slots=True)
class Timeline:
    """The starts of a take's steps, in whole seconds since the epoch, each with the step's number.

    ``since`` is when the cluster was made: from there to the first step everything is step 0. ``now`` gives seconds
    since the epoch, ``sleep`` waits for seconds.
    """

    since: float
    now: Callable[[], float] = time.time
    sleep: Callable[[float], None] = time.sleep
    starts: list[tuple[int, int]] = field(default_factory=list)

    def begin(self, step: int) -> None:
        """Wait until just after the next full second, where step number ``step`` begins."""
        self.align()
        self.starts.append((int(self.now()), step))

    def align(self) -> None:
        """Wait until just after the next full second: times have whole seconds, so a write lands in one of them."""
        now = self.now()
        self.sleep(int(now) + 1 + SLACK - now)

    def step_of(self, second: float) -> int | None:
        """Return the step that a time (seconds since the epoch) was made in; None for a time before the cluster."""
        if second < int(self.since):
            return None
        return max((step for start, step in self.starts if start <= second), default=0)


@dataclass
class Pace:
    """Holds back the steps and commands of one take until its cluster is at rest; none without an ``admin``.

    With ``pods``, a step also waits until the pods of the step before are ready.
    """

    admin: Admin | None
    timeline: Timeline
    pods: bool
    _written: bool = False
    _lock: threading.Lock = field(default_factory=threading.Lock)

    def before_step(self, number: int) -> None:
        """Wait until step ``number`` may begin, in a second of its own."""
        if self.admin is None:
            return
        if self.timeline.starts:
            self._rest(self.admin, ready=self.pods)
        self._written = False
        self.timeline.begin(number)

    def before_command(self, command: Command) -> None:
        """Wait until ``command`` may start: one that raced the controllers would be retried in some takes only."""
        if self.admin is None:
            return
        with self._lock:
            if self._written:
                self._rest(self.admin, ready=False)
            self._written = command.writes
        if command.writes:
            self.timeline.align()

    def _rest(self, admin: Admin, *, ready: bool) -> None:
        began, _ = self.timeline.starts[-1]
        for path, item in settle(admin, ready=ready).items():
            metadata = item["metadata"]
            if entries := _backdated(metadata.get("managedFields", []), began):
                admin.patch(
                    path,
                    {
                        "metadata": {
                            "resourceVersion": metadata["resourceVersion"],
                            "managedFields": entries,
                        }
                    },
                )


def _backdated(entries: list[Object], second: int) -> list[Object]:
    """Return managed fields with no time after ``second``; nothing where that would leave their order as it is.

    The server sorts them by whole seconds before names, so their order tells whether a controller answered a write
    within the same second. Another take is no cure: a machine that is slow enough misses the second every time.
    """
    latest = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(second))
    dated = [
        {**entry, "time": latest} if entry.get("time", "") > latest else entry for entry in entries
    ]
    order = [
        [
            entry.get(key, "")
            for key in ("operation", "time", "manager", "apiVersion", "subresource")
        ]
        for entry in dated
    ]
    return [] if order == sorted(order) else dated
