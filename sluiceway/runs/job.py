"""A job: all that previews and deploys are handed of the outside world, and the checks made once before them."""

import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass, field, replace
from pathlib import Path
from threading import Lock
from typing import Any

from sluiceway.adapters.base import (
    Adapter,
    Builds,
    ChecksVersionInPreview,
    ListsObjects,
    NamesDestination,
    Preview,
    Workplace,
)
from sluiceway.model.reasons import Reason, internal_error
from sluiceway.model.results import Failure
from sluiceway.model.stacks import Destination, Stack
from sluiceway.processes import Runner


@dataclass(frozen=True)
class Job:
    """One start of Sluiceway, over any number of stacks. Its functions are called from several threads.

    Fields without a description are passed on to each :class:`~sluiceway.adapters.base.Workplace`.
    """

    root: Path
    stacks: tuple[Stack, ...]
    """All of the project, not only those at hand."""
    find_adapter: Callable[[str], Adapter | None]
    repository: str
    shows: Callable[[str], bool]
    open_runner: Callable[[Stack, float | None, Path], AbstractContextManager[Runner]]
    """Gives a runner for a stack, a time limit in minutes (None: none) and a private directory."""
    open_private: Callable[[], AbstractContextManager[Path]]
    private: Path
    """A private directory that lasts as long as the job."""
    conceal: Callable[[Iterable[str]], None]
    concurrency: int = 1
    """How many stacks are previewed side by side."""
    requests: int = 1
    """How many requests all stacks together may have under way; 1 while recording and replaying."""
    scanning: bool = False
    observe: Callable[[Stack, Preview | Failure], None] = lambda _stack, _preview: None
    """Sees each preview as the adapter returned it."""
    clock: Callable[[], float] = time.monotonic
    interrupted: Callable[[], bool] = lambda: False
    set_up: Callable[[Stack], Failure | None] = lambda _stack: None
    """Called for each stack before its first command; returns why it can't go on."""
    report_bug: Callable[[Stack, Exception], None] = lambda _stack, _error: None
    """Told of an exception that an adapter let through, for which ``explain`` gives the reason."""
    explain: Callable[[Exception], Reason] = internal_error
    holds_secret: Callable[[str], bool] = lambda _text: False
    """Tells whether a text holds a secret that ``conceal`` was given."""
    mask_secrets: Callable[[str], str] = str
    """Returns a text with ``***`` in the place of those secrets."""
    seal_key: str = field(default="", repr=False)
    shared: Callable[[Stack], dict[object, Any]] = lambda _stack: {}
    spare: Callable[[Iterable[str]], None] = lambda _names: None
    warn: Callable[[str], None] = lambda _text: None
    environment: Callable[[Stack], Mapping[str, str]] = lambda _stack: {}
    relay: Callable[[Stack, str], None] = lambda _stack, _text: None
    former_repositories: tuple[str, ...] = ()
    wait: bool | None = None
    tell: Callable[[Stack, Sequence[str]], None] = lambda _stack, _lines: None

    _lock: Lock = field(default_factory=Lock, repr=False)
    _unfit_tools: dict[str, Reason | None] = field(default_factory=dict, repr=False)
    _set_up: dict[str, Failure | None] = field(default_factory=dict, repr=False)
    _failures: dict[str, Failure | None] = field(default_factory=dict, repr=False)
    _built: dict[str, Path] = field(default_factory=dict, repr=False)
    _objects: dict[str, Sequence[str] | None] = field(default_factory=dict, repr=False)

    def adapter(self, stack: Stack) -> Adapter:
        """Return the adapter of ``stack``, which :meth:`make_ready` has found."""
        adapter = self.find_adapter(stack.tool)
        if adapter is None:
            raise LookupError(stack.tool)
        return adapter

    def destination(self, stack: Stack) -> Destination | None:
        """Return where ``stack`` goes, if its adapter can tell and its environment could be set up."""
        adapter: object = self.find_adapter(stack.tool)
        environment = self._environment_of(stack)
        if environment is None or not isinstance(adapter, NamesDestination):
            return None
        destination = adapter.destination(stack, self.root, environment)
        # it may name a kubeconfig of its own
        if destination and destination.kind == "context" and stack.env_file:
            return replace(destination, is_explicit=True)
        return destination

    def for_a_scan(self, at_once: int) -> "Job":
        """Return this job for previews alone, so many side by side: each has its share of the requests, at least 2."""
        return replace(
            self, requests=min(self.requests, max(2, self.requests // at_once)), scanning=True
        )

    def failure_of(self, stack: Stack, error: Exception) -> Failure:
        """Report what an adapter let through while it worked on ``stack``, and return it as a failure."""
        self.report_bug(stack, error)
        return Failure(self.explain(error))

    @contextmanager
    def workplace(self, stack: Stack, minutes: float | None, private: Path) -> Iterator[Workplace]:
        """Give what an adapter is handed to work on ``stack``; all its commands share the limit of ``minutes``."""
        with self.open_runner(stack, minutes, private) as runner:
            yield Workplace(
                stack=stack,
                root=self.root,
                runner=runner,
                private=private,
                repository=self.repository,
                former_repositories=self.former_repositories,
                shows=self.shows,
                neighbours=tuple(other for other in self.stacks if other.id != stack.id),
                conceal=self.conceal,
                seal_key=self.seal_key,
                shared=self.shared(stack),
                spare=self.spare,
                warn=self.warn,
                environment=self.environment(stack),
                environment_of=self._environment_of,
                relay=lambda text: self.relay(stack, text),
                next_second=lambda: time.sleep(1 - time.time() % 1),
                built=self._built.get(stack.id),
                requests=self.requests,
                scanning=self.scanning,
                minutes=minutes,
                wait=self.wait,
                tell=lambda lines: self.tell(stack, lines),
                holds_secret=self.holds_secret,
                objects_of=self._objects_of,
            )

    def _environment_of(self, stack: Stack) -> Mapping[str, str] | None:
        """Return the environment of any stack, also of one that this job does not work on; None where it has none."""
        return self.environment(stack) if self._set_up_once(stack) is None else None

    def _objects_of(self, stack: Stack) -> Sequence[str] | None:
        """Return the addresses in the code of any stack, or None. A scan asks each stack once."""
        cache = self._objects if self.scanning else {}
        if stack.id not in cache:
            cache[stack.id] = self._list_objects(stack)
        return cache[stack.id]

    def _list_objects(self, stack: Stack) -> Sequence[str] | None:
        adapter = self.find_adapter(stack.tool)
        if not isinstance(adapter, ListsObjects):
            return ()
        if self.obstacle(stack) is not None:
            return None
        with (
            self.open_private() as private,
            self.workplace(stack, stack.preview_timeout, private) as place,
        ):
            addresses = adapter.list_objects(place)
        return None if isinstance(addresses, Failure) else addresses

    def _set_up_once(self, stack: Stack) -> Failure | None:
        if stack.id not in self._set_up:
            self._set_up[stack.id] = self.set_up(stack)
        return self._set_up[stack.id]

    def make_ready(self, stacks: Sequence[Stack]) -> None:
        """Check the version of each tool once, and prepare the stacks that weren't yet, those of one tool together.

        An unfit tool fails exactly its own stacks. No preview starts meanwhile, so none meets a half-built chart.
        """
        with self._lock:
            new = [stack for stack in stacks if stack.id not in self._failures]
            self._failures.update({stack.id: self._set_up_once(stack) for stack in new})
            free = [stack for stack in new if self._failures[stack.id] is None]
            for tool in dict.fromkeys(stack.tool for stack in free):
                own = [stack for stack in free if stack.tool == tool]
                try:
                    found = self._check_and_prepare(tool, own)
                except Exception as error:  # noqa: BLE001 - a bug in one adapter never stops the stacks of another
                    found = self.failure_of(own[0], error)
                self._failures.update(
                    {it.id: found if isinstance(found, Failure) else found.get(it.id) for it in own}
                )

    def obstacle(self, stack: Stack) -> Failure | None:
        """Make ``stack`` ready, and return why its tool can't be asked now, or None."""
        self.make_ready((stack,))
        if self.interrupted():
            return Failure(
                Reason(
                    "preparation-failed",
                    "The run was interrupted before this stack was looked at",
                    "Run it again.",
                )
            )
        return self._failures[stack.id]

    def prepare(self, stacks: Sequence[Stack], runner: Runner) -> dict[str, Failure]:
        """Prepare ``stacks`` of one tool and keep what was built for them; return why some can't go on."""
        adapter = self.adapter(stacks[0])
        failures = adapter.prepare(stacks, self.root, runner)
        made = (
            adapter.build(stacks, self.root, runner, self.private)
            if isinstance(adapter, Builds)
            else {}
        )
        self._built.update(
            {stack: path for stack, path in made.items() if not isinstance(path, Failure)}
        )
        return {
            stack: failure for stack, failure in made.items() if isinstance(failure, Failure)
        } | failures

    def _check_and_prepare(self, tool: str, stacks: list[Stack]) -> Failure | dict[str, Failure]:
        """Return why none of the stacks of ``tool`` can go on, or by id why some can't."""
        adapter = self.find_adapter(tool)
        if adapter is None:
            return Failure(_no_adapter(tool))
        minutes = max(stack.preview_timeout for stack in stacks)
        with (
            self.open_private() as private,
            self.open_runner(stacks[0], minutes, private) as runner,
        ):
            checks_later = (
                isinstance(adapter, ChecksVersionInPreview) and adapter.checks_version_in_preview
            )
            if tool not in self._unfit_tools and not checks_later:
                self._unfit_tools[tool] = adapter.check_version(runner, self.root)
            reason = self._unfit_tools.get(tool)
            return self.prepare(stacks, runner) if reason is None else Failure(reason)


def _no_adapter(tool: str) -> Reason:
    return Reason(
        "tool-missing",
        f"No adapter for {tool} is installed",
        "Install the package that brings it, or correct the stack's tool.",
        names={"tool": tool},
    )
