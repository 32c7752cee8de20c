"""A job: everything a run is handed of the world, so that a run itself reaches none of it."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass, field
from pathlib import Path
from threading import Lock

from sluiceway.adapters.base import Adapter, Builds, Preview, Workplace
from sluiceway.model.reasons import Reason, internal_error
from sluiceway.model.results import Failure
from sluiceway.model.stacks import Stack
from sluiceway.processes import Runner


class Readiness:
    """What a job found out about its tools, each asked once.

    A tool that can't serve fails exactly the stacks of that tool. Nothing else of the job runs while a tool is asked
    or stacks are prepared, so that no preview meets a half-built chart.
    """

    def __init__(self) -> None:
        self._lock = Lock()
        self._tools: dict[str, Reason | None] = {}
        self._stacks: dict[str, Failure | None] = {}
        self.built: dict[str, Path] = {}

    def ensure(self, job: Job, stacks: Sequence[Stack]) -> None:
        """Check the tools of ``stacks`` and prepare those that weren't yet, all stacks of one tool together."""
        with self._lock:
            new = [stack for stack in stacks if stack.id not in self._stacks]
            self._stacks.update({stack.id: job.hindrance(stack) for stack in new})
            free = [stack for stack in new if self._stacks[stack.id] is None]
            for tool in dict.fromkeys(stack.tool for stack in free):
                self._ensure_tool(job, tool, [stack for stack in free if stack.tool == tool])

    def failure(self, job: Job, stack: Stack) -> Failure | None:
        """Return why ``stack`` can't go on, or None; finds out first where :meth:`ensure` did not."""
        self.ensure(job, (stack,))
        return self._stacks[stack.id]

    def prepare(self, job: Job, stacks: Sequence[Stack], runner: Runner) -> dict[str, Failure]:
        """Prepare ``stacks`` of one tool and keep what was built for them; return why some can't go on."""
        adapter = job.adapter(stacks[0])
        failures = adapter.prepare(stacks, job.root, runner)
        made = adapter.build(stacks, job.root, runner, job.private) if isinstance(adapter, Builds) else {}
        self.built |= {stack: path for stack, path in made.items() if not isinstance(path, Failure)}
        return {stack: failure for stack, failure in made.items() if isinstance(failure, Failure)} | failures

    def _ensure_tool(self, job: Job, tool: str, stacks: list[Stack]) -> None:
        try:
            found = self._asked(job, tool, stacks)
        except Exception as error:  # noqa: BLE001 - a bug in one tool's adapter never stops the stacks of another
            found = dict.fromkeys((stack.id for stack in stacks), job.broken(stacks[0], error))
        for stack in stacks:
            self._stacks[stack.id] = found.get(stack.id)

    def _asked(self, job: Job, tool: str, stacks: list[Stack]) -> dict[str, Failure]:
        adapter = job.find_adapter(tool)
        if adapter is None:
            return dict.fromkeys((stack.id for stack in stacks), Failure(no_adapter(tool)))
        minutes = max(stack.preview_timeout for stack in stacks)
        with job.open_private() as private, job.open_runner(stacks[0], minutes, private) as runner:
            if tool not in self._tools:
                self._tools[tool] = adapter.check_version(runner, job.root)
            reason = self._tools[tool]
            if reason is not None:
                return dict.fromkeys((stack.id for stack in stacks), Failure(reason))
            return self.prepare(job, stacks, runner)


def no_adapter(tool: str) -> Reason:
    """No installed package brings an adapter for ``tool``."""
    return Reason(
        "tool-missing",
        f"No adapter for {tool} is installed",
        "Install the package that brings it, or correct the stack's tool.",
        names={"tool": tool},
    )


def _unobserved(_stack: Stack, _preview: Preview | Failure) -> None:
    """Look at nothing."""


def _unhindered(_stack: Stack) -> Failure | None:
    """Find nothing in the way."""
    return None


def _unreported(_stack: Stack, _error: Exception) -> None:
    """Tell nobody."""


@dataclass(frozen=True)
class Job:
    """One start of Sluiceway, over any number of stacks.

    ``stacks`` are all that ``sluiceway.yaml`` declares, not only those at hand. ``open_runner`` gives a runner for one
    stack, a time limit in minutes (None: none) and a private directory. ``conceal`` takes values that must never be
    relayed. ``concurrency`` is how many stacks are previewed side by side, at least 1. ``observe`` sees each preview
    as the adapter returned it. ``interrupted`` tells whether someone asked the run to end. ``hindrance`` tells what
    keeps a stack from any command of its tool, asked once a stack. ``seal_key``, ``shared``, ``spare`` and ``warn``
    are those of a :class:`~sluiceway.adapters.base.Workplace`. ``report_bug`` is told of an exception that an
    adapter let through, and ``explain`` gives the reason for it. All of these, and ``clock`` (seconds, monotonic), are
    called from several threads. ``private`` is a private directory that lasts as long as the job.
    """

    root: Path
    stacks: tuple[Stack, ...]
    find_adapter: Callable[[str], Adapter | None]
    repository: str
    shows: Callable[[str], bool]
    open_runner: Callable[[Stack, float | None, Path], AbstractContextManager[Runner]]
    open_private: Callable[[], AbstractContextManager[Path]]
    private: Path
    conceal: Callable[[Iterable[str]], None]
    concurrency: int = 1
    observe: Callable[[Stack, Preview | Failure], None] = _unobserved
    clock: Callable[[], float] = time.monotonic
    interrupted: Callable[[], bool] = lambda: False
    report_bug: Callable[[Stack, Exception], None] = _unreported
    hindrance: Callable[[Stack], Failure | None] = _unhindered
    explain: Callable[[Exception], Reason] = internal_error
    seal_key: str = field(default="", repr=False)
    shared: Callable[[Stack], dict[object, str]] = lambda _stack: {}
    spare: Callable[[Iterable[str]], None] = lambda _names: None
    warn: Callable[[str], None] = lambda _text: None
    environment: Callable[[Stack], Mapping[str, str]] = lambda _stack: {}
    """That of a stack's tools."""
    holds_secret: Callable[[str], bool] = lambda _text: False
    """Tells whether a text holds a secret that ``conceal`` was given."""
    readiness: Readiness = field(default_factory=Readiness, repr=False, compare=False)

    def adapter(self, stack: Stack) -> Adapter:
        """Return the adapter of ``stack``, whose tool :class:`Readiness` found one for."""
        adapter = self.find_adapter(stack.tool)
        if adapter is None:
            raise LookupError(stack.tool)
        return adapter

    def broken(self, stack: Stack, error: Exception) -> Failure:
        """Report what an adapter let through while it worked on ``stack``, and return it as a failure."""
        self.report_bug(stack, error)
        return Failure(self.explain(error))

    def place(self, stack: Stack, runner: Runner, private: Path) -> Workplace:
        """Return what an adapter is handed to work on ``stack``."""
        return Workplace(
            stack=stack,
            root=self.root,
            runner=runner,
            private=private,
            repository=self.repository,
            shows=self.shows,
            neighbours=tuple(other for other in self.stacks if other.id != stack.id),
            conceal=self.conceal,
            seal_key=self.seal_key,
            shared=self.shared(stack),
            spare=self.spare,
            warn=self.warn,
            environment=self.environment(stack),
            next_second=lambda: time.sleep(1 - time.time() % 1),
            built=self.readiness.built.get(stack.id),
        )
