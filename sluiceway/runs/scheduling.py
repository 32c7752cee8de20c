"""Works on several stacks at a time, each as soon as those that it waits for are done."""

import heapq
from collections.abc import Callable, Collection, Generator, Iterator, Mapping, Sequence
from queue import SimpleQueue
from threading import RLock
from typing import TypeVar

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
        yield from _run_in_threads(queue, work, workers, count=len(stacks))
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
        self._open_counts = [0] * len(stacks)
        for position, stack in enumerate(stacks):
            for earlier_id in prerequisites.get(stack.id, ()):
                if earlier_id in self._followers:
                    self._followers[earlier_id].append(position)
                    self._open_counts[position] += 1
        self._ready = [position for position, count in enumerate(self._open_counts) if not count]

    def pop(self) -> Stack | None:
        return self._stacks[heapq.heappop(self._ready)] if self._ready else None

    def finish(self, stack: Stack) -> None:
        for position in self._followers[stack.id]:
            self._open_counts[position] -= 1
            if not self._open_counts[position]:
                heapq.heappush(self._ready, position)


def _run_in_threads(
    queue: _ReadyQueue, work: Callable[[Stack], _Result], workers: int, *, count: int
) -> Iterator[_Result]:
    from concurrent.futures import Future, ThreadPoolExecutor  # noqa: PLC0415 - slow to import

    pool = ThreadPoolExecutor(workers, thread_name_prefix="stack")
    finished: SimpleQueue[Future[_Result]] = SimpleQueue()
    lock = RLock()
    idle_workers = workers
    is_closed = False

    def start_ready_stacks() -> None:
        nonlocal idle_workers
        with lock:
            while idle_workers and not is_closed and (stack := queue.pop()) is not None:
                idle_workers -= 1
                pool.submit(work_and_continue, stack)

    # Workers start the next stacks themselves, so that a slow consumer delays nothing.
    def work_and_continue(stack: Stack) -> None:
        nonlocal idle_workers
        future: Future[_Result] = Future()
        try:
            future.set_result(work(stack))
        except BaseException as error:  # noqa: BLE001 - raised again in the consumer's thread
            future.set_exception(error)
            finished.put(future)
            return

        finished.put(future)
        with lock:
            idle_workers += 1
            queue.finish(stack)
            start_ready_stacks()

    try:
        start_ready_stacks()
        for _ in range(count):
            yield finished.get().result()
    finally:
        with lock:
            is_closed = True
        pool.shutdown(wait=True, cancel_futures=True)
