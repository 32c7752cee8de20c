"""Serialises the threads of concurrent deploys, except while their tools run."""

from collections.abc import Iterator
from contextlib import contextmanager
from threading import Lock, local


class Turns:
    """A lock for the step's state and its GitHub client, neither of which is thread-safe.

    A deploy's thread holds it with :meth:`take`, and releases it with :meth:`give_way` while its tool
    runs. Without concurrent deploys, no code needs to take it.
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
        """Release the lock during the block, if this thread holds it."""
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
