"""Works on several stacks at a time, each as soon as those that it waits for are done."""

import heapq
from collections.abc import Callable, Collection, Generator, Mapping, Sequence
from contextlib import closing
from queue import SimpleQueue
from threading import RLock
from typing import Generic, TypeVar

from sluiceway.model.stacks import Stack

_Result = TypeVar("_Result")


def run_when_ready(
    stacks: Sequence[Stack],
    prerequisites: Mapping[str, Collection[str]],
    work: Callable[[Stack], _Result],
    workers: int,
) -> Generator[_Result, None, None]:
    """Call ``work`` for each stack in up to ``workers`` threads, and yield results as they come.

    ``prerequisites`` maps an id to the ids that must be done first. Those that are not among
    ``stacks`` are ignored. Stacks that are ready start in the given order. Closing the generator
    early starts no more stacks, and waits for those that are running.
    """
    queue = _ReadyQueue(stacks, prerequisites)
    if min(workers, len(stacks)) > 1:
        with closing(_Workers(queue, work, workers)) as pool:
            pool.start_ready_stacks()
            for _ in stacks:
                yield pool.wait_for_result()
        return

    while (stack := queue.pop()) is not None:
        result = work(stack)
        queue.finish(stack)
        yield result


class _ReadyQueue:
    """Hands out the first stack whose prerequisites are done. It is not thread-safe."""

    def __init__(
        self, stacks: Sequence[Stack], prerequisites: Mapping[str, Collection[str]]
    ) -> None:
        self._stacks = stacks
        self._followers: dict[str, list[int]] = {stack.id: [] for stack in stacks}
        self._pending_prerequisites = [0] * len(stacks)
        for position, stack in enumerate(stacks):
            for earlier_id in prerequisites.get(stack.id, ()):
                if earlier_id in self._followers:
                    self._followers[earlier_id].append(position)
                    self._pending_prerequisites[position] += 1
        self._ready = [
            position for position, count in enumerate(self._pending_prerequisites) if not count
        ]

    def pop(self) -> Stack | None:
        return self._stacks[heapq.heappop(self._ready)] if self._ready else None

    def finish(self, stack: Stack) -> None:
        for position in self._followers[stack.id]:
            self._pending_prerequisites[position] -= 1
            if not self._pending_prerequisites[position]:
                heapq.heappush(self._ready, position)


class _Workers(Generic[_Result]):
    """Threads that take stacks from the queue by themselves, so a slow consumer delays nothing."""

    def __init__(self, queue: _ReadyQueue, work: Callable[[Stack], _Result], count: int) -> None:
        from concurrent.futures import ThreadPoolExecutor  # noqa: PLC0415 - slow to import

        self._queue = queue
        self._work = work
        self._pool = ThreadPoolExecutor(count, thread_name_prefix="stack")
        self._results: SimpleQueue[_Result | BaseException] = SimpleQueue()
        self._lock = RLock()
        self._idle_count = count
        self._is_closed = False

    def start_ready_stacks(self) -> None:
        with self._lock:
            while self._idle_count and not self._is_closed and (stack := self._queue.pop()):
                self._idle_count -= 1
                self._pool.submit(self._work_and_continue, stack)

    def wait_for_result(self) -> _Result:
        result = self._results.get()
        if isinstance(result, BaseException):
            raise result
        return result

    def close(self) -> None:
        with self._lock:
            self._is_closed = True
        self._pool.shutdown(wait=True, cancel_futures=True)

    def _work_and_continue(self, stack: Stack) -> None:
        try:
            self._results.put(self._work(stack))
        except BaseException as error:  # noqa: BLE001 - raised again in the consumer's thread
            self._results.put(error)
            return

        with self._lock:
            self._idle_count += 1
            self._queue.finish(stack)
            self.start_ready_stacks()
