"""Lets concurrent deploys take turns at everything but their tools."""

from collections.abc import Iterator
from contextlib import contextmanager
from threading import Lock, local


class Turns:
    """A lock for the step's state and its GitHub client, neither of which is thread-safe.

    Code that runs outside of :meth:`take` has no other threads to fear, and needs no turn.
    """

    def __init__(self) -> None:
        self._lock = Lock()
        self._thread = local()

    @contextmanager
    def take(self) -> Iterator[None]:
        with self._lock:
            self._thread.has_turn = True
            try:
                yield
            finally:
                self._thread.has_turn = False

    @contextmanager
    def give_way(self) -> Iterator[None]:
        """Let other threads have turns during the block, if this thread has one."""
        if not getattr(self._thread, "has_turn", False):
            yield
            return

        self._thread.has_turn = False
        self._lock.release()
        try:
            yield
        finally:
            self._lock.acquire()
            self._thread.has_turn = True
