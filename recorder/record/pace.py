"""Paces a take, so that a slow machine records the same output as a fast one.

Kubernetes timestamps have whole seconds. Each step therefore starts in a second of its own, which
lets a timestamp be replaced by the number of its step. Steps and commands also wait until the
controllers have finished reacting to the previous write.
"""

import threading
import time
from collections.abc import Callable
from dataclasses import dataclass, field

from recorder.clusters.admin import Admin, Object
from recorder.clusters.settle import settle
from sluiceway.processes import Command

MARGIN_SECONDS = 0.02
"""How long after a full second a step starts, so that it is clearly inside that second."""

_MANAGED_FIELDS_SORT_KEYS = ("operation", "time", "manager", "apiVersion", "subresource")


@dataclass(slots=True)
class Timeline:
    """The times at which the steps of a take started, in seconds since the epoch."""

    cluster_created_at: float
    now: Callable[[], float] = time.time
    sleep: Callable[[float], None] = time.sleep
    starts: list[tuple[int, int]] = field(default_factory=list)
    """The whole second in which each step started, and the step's number."""

    def begin(self, step_number: int) -> None:
        self.wait_for_next_second()
        self.starts.append((int(self.now()), step_number))

    def wait_for_next_second(self) -> None:
        now = self.now()
        self.sleep(int(now) + 1 + MARGIN_SECONDS - now)

    def step_at(self, timestamp: float) -> int | None:
        """Return the number of the step that was running at ``timestamp``.

        That is 0 before the first step, and None before the cluster was created.
        """
        if timestamp < int(self.cluster_created_at):
            return None
        return max((number for start, number in self.starts if start <= timestamp), default=0)


@dataclass
class Pacer:
    """Delays the steps and commands of one take until its cluster has settled."""

    admin: Admin | None
    """None if the take has no cluster. Nothing is delayed then."""

    timeline: Timeline
    wait_for_pods: bool
    """Whether a step also waits until the pods of the previous step are ready."""

    _last_command_wrote: bool = False
    _lock: threading.Lock = field(default_factory=threading.Lock)

    def before_step(self, number: int) -> None:
        if self.admin is None:
            return
        if self.timeline.starts:
            self._settle(self.admin, wait_for_pods=self.wait_for_pods)
        self._last_command_wrote = False
        self.timeline.begin(number)

    def before_command(self, command: Command) -> None:
        """Wait for the controllers. A command that raced them would be retried in some takes."""
        if self.admin is None:
            return
        with self._lock:
            if self._last_command_wrote:
                self._settle(self.admin, wait_for_pods=False)
            self._last_command_wrote = command.writes
        if command.writes:
            self.timeline.wait_for_next_second()

    def _settle(self, admin: Admin, *, wait_for_pods: bool) -> None:
        step_start, _ = self.timeline.starts[-1]
        for path, live_object in settle(admin, ready=wait_for_pods).items():
            metadata = live_object["metadata"]
            entries = _backdate_managed_fields(metadata.get("managedFields", []), step_start)
            if entries:
                patch = {"resourceVersion": metadata["resourceVersion"], "managedFields": entries}
                admin.patch(path, {"metadata": patch})


def _backdate_managed_fields(entries: list[Object], latest_second: int) -> list[Object]:
    """Return ``entries`` with no time after ``latest_second``, if that changes their order.

    The server sorts managed fields by time before name. Their order therefore depends on whether a
    controller answered a write within the same second. Repeating the take does not help, because a
    slow machine misses that second every time. The result is empty if no patch is needed.
    """
    latest = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(latest_second))
    backdated = []
    sort_keys = []
    for original in entries:
        entry = {**original, "time": latest} if original.get("time", "") > latest else original
        backdated.append(entry)
        sort_keys.append([entry.get(key, "") for key in _MANAGED_FIELDS_SORT_KEYS])
    return [] if sort_keys == sorted(sort_keys) else backdated
