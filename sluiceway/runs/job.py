"""The state that all previews and deploys of one Sluiceway command share.

A job checks each tool's version once, prepares each stack once, and builds the ``Workplace`` that
an adapter receives.
"""

import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from functools import cached_property, partial
from pathlib import Path
from threading import Lock
from types import MappingProxyType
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
from sluiceway.adapters.capabilities import GivesOutputs, NamesStore, TakesSettings
from sluiceway.adapters.file_use import FileUse
from sluiceway.model.covered_files import CoveredFiles
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.row_masking import mask_row
from sluiceway.model.rows import Row
from sluiceway.model.settings import Outputs, SettingValue
from sluiceway.model.sources import list_scalars
from sluiceway.model.stacks import Destination, Stack
from sluiceway.processes import Runner
from sluiceway.runs.checkout import Checkout
from sluiceway.runs.claims import NO_STORE, Claims, Store
from sluiceway.runs.dependencies import DependencyGraph
from sluiceway.runs.host import Host
from sluiceway.runs.outputs import OutputTracker
from sluiceway.runs.settings import Resolution, Sources, resolve_settings

Settings = Mapping[str, SettingValue]

NO_SETTINGS: Settings = MappingProxyType({})
_MIN_REQUESTS_PER_STACK = 2

_INTERRUPTED = Reason(
    "preparation-failed", "The run was interrupted before this stack was looked at", "Try again."
)
_SOURCE_LEFT_OUT = Reason(
    "preparation-failed",
    "That stack is left out of this job",
    "Preview both stacks in a job that may run their tools.",
)


@dataclass(frozen=True)
class Job:
    """One run of Sluiceway over any number of stacks. Its methods are called from several threads.

    Fields without a description have the same meaning as in ``Workplace``.
    """

    host: Host
    root: Path
    stacks: tuple[Stack, ...]
    """All stacks of the project, including those that this job does not work on."""
    private: Path
    """A private directory that lasts as long as the job."""
    repository: str = ""
    former_repositories: tuple[str, ...] = ()
    shows: Callable[[str], bool] = lambda _path: False
    seal_key: str = field(default="", repr=False)
    wait: bool | None = None
    scanning: bool = False
    wants_values: bool = False
    skips_pauses: bool = False
    concurrency: int = 1
    """How many stacks are previewed concurrently."""
    requests: int = 1
    """How many requests all stacks together may have in flight; 1 when recording or replaying."""
    observe: Callable[[Stack, Preview | Failure], None] = lambda _stack, _preview: None
    """Receives each preview before it becomes a row."""
    parallel: int = 1
    """How many stacks may be deployed concurrently. Set it with :meth:`for_deploys`."""
    deploys_disabled_by: str = ""
    """The setting that turns ``autoDeploy`` off, such as ``deploys: false``."""
    previews_sources: bool = False
    """Whether a stack whose outputs are read is previewed too, to see if they will change."""
    may_read_outputs: Callable[[Stack], bool] = lambda _stack: True
    """Checks whether this job may start a stack's tool to read its outputs."""
    unrelated: tuple[str, ...] = ()
    """The globs of ``scan.unrelated``."""
    list_all_stacks: Callable[[], Sequence[Stack]] | None = None
    """Adds the found stacks that ``stacks`` may lack. Their files are not shared files."""

    # These are fields so that the copies made by replace() share them.
    outputs: OutputTracker = field(default_factory=OutputTracker, repr=False)
    claims: Claims = field(default_factory=Claims, repr=False)
    destroyed_ids: set[str] = field(default_factory=set, repr=False)
    """The stacks that this job has destroyed, or has found to be gone."""
    _adapter_cache: dict[object, Any] = field(default_factory=dict, repr=False)
    """``Workplace.job_cache``. It also contains the ``Workplace.shared`` of each environment."""
    _preparation_lock: Lock = field(default_factory=Lock, repr=False)
    _version_problems: dict[str, Reason | None] = field(default_factory=dict, repr=False)
    _set_up_failures: dict[str, Failure | None] = field(default_factory=dict, repr=False)
    _preparation_failures: dict[str, Failure | None] = field(default_factory=dict, repr=False)
    _built_paths: dict[str, Path] = field(default_factory=dict, repr=False)
    _stores: dict[str, Store] = field(default_factory=dict, repr=False)
    _listed_objects: dict[str, Sequence[str] | None] = field(default_factory=dict, repr=False)

    @cached_property
    def stacks_by_id(self) -> Mapping[str, Stack]:
        return {stack.id: stack for stack in self.stacks}

    @cached_property
    def graph(self) -> DependencyGraph:
        return DependencyGraph(self.stacks)

    @property
    def _checkout(self) -> Checkout:
        if Checkout not in self._adapter_cache:
            self._adapter_cache.setdefault(
                Checkout, Checkout(self.root, self.list_all_stacks or self.stacks, self.unrelated)
            )
        checkout: Checkout = self._adapter_cache[Checkout]
        return checkout

    @cached_property
    def _positions(self) -> Mapping[str, int]:
        return {stack.id: position for position, stack in enumerate(self.stacks)}

    def for_scan(self, workers: int) -> "Job":
        """Return a copy for previews only, in which ``workers`` stacks share the requests."""
        return replace(self, requests=self._share_requests(workers), scanning=True)

    def for_deploys(self, parallel: int) -> "Job":
        """Return a copy with which ``parallel`` threads may deploy at a time."""
        return replace(self, requests=self._share_requests(parallel), parallel=parallel)

    def _share_requests(self, workers: int) -> int:
        return min(self.requests, max(_MIN_REQUESTS_PER_STACK, self.requests // workers))

    def is_interrupted(self) -> bool:
        return self.host.is_interrupted()

    def adapter(self, stack: Stack) -> Adapter:
        """Return the stack's adapter. :meth:`find_blocker` has checked that it is installed."""
        adapter = self.host.find_adapter(stack.tool)
        if adapter is None:
            raise LookupError(stack.tool)
        return adapter

    def destination(self, stack: Stack) -> Destination | None:
        """Return the context or workspace that the stack deploys to, if it can be determined."""
        adapter: object = self.host.find_adapter(stack.tool)
        environment = self._find_environment(stack)
        if environment is None or not isinstance(adapter, NamesDestination):
            return None

        destination = adapter.destination(stack, self.root, environment)
        # An env file may select its own kubeconfig, so advice has to name the context.
        if destination and destination.kind == "context" and stack.env_files:
            return replace(destination, is_explicit=True)
        return destination

    def report_exception(self, stack: Stack, error: Exception) -> Failure:
        """Report an exception that escaped from the stack's adapter, and return it as a failure."""
        return Failure(self.host.report_exception(stack, error))

    def mask_row(self, row: Row) -> Row:
        """Mask the secrets that are known so far in the row's values, paths and notes."""
        masker = self.host.masker
        return mask_row(row, masker.contains_secret, masker.mask_secrets)

    @contextmanager
    def open_workplace(
        self, stack: Stack, minutes: float | None, private: Path, settings: Settings = NO_SETTINGS
    ) -> Iterator[Workplace]:
        """Open a workplace whose commands share a time limit of ``minutes``."""
        host = self.host
        with host.open_runner(stack, minutes, private) as runner:
            yield Workplace(
                stack=stack,
                root=self.root,
                runner=runner,
                private=private,
                minutes=minutes,
                neighbours=self._list_neighbours(stack),
                built=self._built_paths.get(stack.id),
                repository=self.repository,
                former_repositories=self.former_repositories,
                shows=self.shows,
                seal_key=self.seal_key,
                wait=self.wait,
                scanning=self.scanning,
                wants_values=self.wants_values,
                skips_pauses=self.skips_pauses,
                wants_facts=bool(stack.rules.protect or stack.rules.auto_deploy),
                settings=settings,
                outputs_of=self._read_outputs_if_supported,
                job_cache=self._adapter_cache,
                requests=self.requests,
                conceal=host.masker.add,
                spare=host.masker.exempt,
                holds_secret=host.masker.contains_secret,
                relay=partial(host.relay, stack, "message"),
                warn=host.warn,
                tell=partial(host.show_waiting, stack),
                shared=self._get_shared_cache(stack),
                environment=host.environment(stack),
                environment_of=self._find_environment,
                objects_of=self._list_objects_cached,
                next_second=self._wait_for_next_second,
                cover_files=partial(self._cover_files, stack),
            )

    @contextmanager
    def open_scratch_workplace(
        self, stack: Stack, settings: Settings = NO_SETTINGS
    ) -> Iterator[Workplace]:
        """Open a workplace with a private directory of its own and the preview's time limit."""
        with (
            self.host.open_private_directory() as private,
            self.open_workplace(stack, stack.preview_timeout, private, settings) as workplace,
        ):
            yield workplace

    def resolve_settings(
        self, stack: Stack, sources: Sources | None = None
    ) -> Resolution | Failure:
        """Resolve a prepared stack's ``set``. By default, outputs count as they are in the state."""
        if not stack.settings:
            return Resolution()
        if not isinstance(self.adapter(stack), TakesSettings):
            return unsupported_key_failure(stack, "set")
        environment = self.host.environment(stack)
        sources = sources or Sources(self.read_outputs)
        return resolve_settings(stack.settings, environment, sources, self.host.masker.add)

    def require_settings(self, stack: Stack) -> Settings | Failure:
        """Return all values of a prepared stack's ``set``, or why one of them is missing."""
        resolution = self.resolve_settings(stack)
        if isinstance(resolution, Failure):
            return resolution
        return resolution.as_failure() if resolution.waits_for else resolution.values

    def read_outputs(self, stack_id: str) -> Outputs | Failure:
        """Return the outputs in a stack's state, and mask the secret ones."""
        return self.outputs.read(stack_id, partial(self._read_outputs_from_state, stack_id))

    def find_store(self, stack: Stack) -> Store:
        """Identify the release, state or inventory of any stack of the project."""
        if stack.id not in self._stores:
            adapter: object = self.host.find_adapter(stack.tool)
            self._stores[stack.id] = Store(type(adapter), self._identify_store(adapter, stack))
        return self._stores[stack.id]

    def find_blocker(self, stack: Stack) -> Failure | None:
        """Prepare the stack if necessary, and return why its tool can't run now, or None."""
        self.ensure_prepared((stack,))
        if self.is_interrupted():
            return Failure(_INTERRUPTED)
        return self._preparation_failures[stack.id]

    def ensure_prepared(self, stacks: Sequence[Stack]) -> None:
        """Prepare the stacks that are not prepared yet, grouped by tool.

        A missing or outdated tool fails only its own stacks. No preview can start while the lock is
        held, so none sees a half-built chart.
        """
        with self._preparation_lock:
            unprepared = [stack for stack in stacks if stack.id not in self._preparation_failures]
            set_up_failures = {stack.id: self._set_up_once(stack) for stack in unprepared}
            self._preparation_failures.update(set_up_failures)

            stacks_by_tool: dict[str, list[Stack]] = {}
            for stack in unprepared:
                if set_up_failures[stack.id] is None:
                    stacks_by_tool.setdefault(stack.tool, []).append(stack)

            for tool, tool_stacks in stacks_by_tool.items():
                try:
                    failures = self._check_version_and_prepare(tool, tool_stacks)
                except Exception as error:  # noqa: BLE001 - other tools' stacks must still run
                    failures = _fail_all(tool_stacks, self.report_exception(tool_stacks[0], error))
                for stack in tool_stacks:
                    self._preparation_failures[stack.id] = failures.get(stack.id)

    def prepare_and_build(self, stacks: Sequence[Stack], runner: Runner) -> dict[str, Failure]:
        """Prepare stacks of one tool, keep what was built, and return the failures by stack id."""
        adapter = self.adapter(stacks[0])
        failures = dict(adapter.prepare(stacks, self.root, runner))
        if not isinstance(adapter, Builds):
            return failures

        for stack_id, result in adapter.build(stacks, self.root, runner, self.private).items():
            if isinstance(result, Failure):
                failures.setdefault(stack_id, result)
            else:
                self._built_paths[stack_id] = result
        return failures

    def _check_version_and_prepare(self, tool: str, stacks: list[Stack]) -> dict[str, Failure]:
        adapter = self.host.find_adapter(tool)
        if adapter is None:
            return _fail_all(stacks, Failure(_missing_adapter_reason(tool)))

        minutes = max(stack.preview_timeout for stack in stacks)
        with (
            self.host.open_private_directory() as private,
            self.host.open_runner(stacks[0], minutes, private) as runner,
        ):
            if getattr(adapter, "writes_to_checkout", False):
                self._checkout.read(runner)

            checks_later = (
                isinstance(adapter, ChecksVersionInPreview) and adapter.checks_version_in_preview
            )
            if tool not in self._version_problems and not checks_later:
                self._version_problems[tool] = adapter.check_version(runner, self.root)

            version_problem = self._version_problems.get(tool)
            if version_problem is not None:
                return _fail_all(stacks, Failure(version_problem))
            return self.prepare_and_build(stacks, runner)

    def _cover_files(self, stack: Stack, use: FileUse) -> CoveredFiles:
        from sluiceway.runs.covered_files import cover_files  # noqa: PLC0415 - only for changes

        def read_checkout() -> Checkout:
            if not self._checkout.is_read:
                with (
                    self.host.open_private_directory() as private,
                    self.host.open_runner(stack, stack.preview_timeout, private) as runner,
                ):
                    self._checkout.read(runner)
            return self._checkout

        return cover_files(read_checkout, stack, use, will_deploy=not self.scanning)

    def _set_up_once(self, stack: Stack) -> Failure | None:
        if stack.id not in self._set_up_failures:
            self._set_up_failures[stack.id] = self.host.set_up(stack)
        return self._set_up_failures[stack.id]

    def _find_environment(self, stack: Stack) -> Mapping[str, str] | None:
        """Return the environment of any stack of the project, or None if it can't be set up."""
        if self._set_up_once(stack) is not None:
            return None
        return self.host.environment(stack)

    def _identify_store(self, adapter: object, stack: Stack) -> str | None:
        if not isinstance(adapter, NamesStore):
            return NO_STORE
        environment = self._find_environment(stack)
        return None if environment is None else adapter.store(stack, self.root, environment)

    def _get_shared_cache(self, stack: Stack) -> dict[object, Any]:
        environment_key = self.host.identify_environment(stack)
        if environment_key is None:
            return {}
        cache: dict[object, Any] = self._adapter_cache.setdefault(("shared", environment_key), {})
        return cache

    def _wait_for_next_second(self) -> None:
        if not self.skips_pauses:
            time.sleep(1 - time.time() % 1)

    def _list_neighbours(self, stack: Stack) -> tuple[Stack, ...]:
        # With thousands of stacks, slicing is many times faster than filtering.
        position = self._positions.get(stack.id, len(self.stacks))
        return self.stacks[:position] + self.stacks[position + 1 :]

    def _read_outputs_if_supported(self, stack: Stack) -> Outputs | Failure | None:
        has_outputs = isinstance(self.host.find_adapter(stack.tool), GivesOutputs)
        return self.read_outputs(stack.id) if has_outputs else None

    def _read_outputs_from_state(self, stack_id: str) -> Outputs | Failure:
        source = self.stacks_by_id.get(stack_id)
        if source is None or not self.may_read_outputs(source):
            return Failure(_SOURCE_LEFT_OUT)
        blocker = self.find_blocker(source)
        if blocker is not None:
            return blocker
        adapter: object = self.adapter(source)
        if not isinstance(adapter, GivesOutputs):
            return unsupported_key_failure(source, "output")

        with self.open_scratch_workplace(source) as workplace:
            outputs = adapter.read_outputs(workplace)
        if isinstance(outputs, Outputs):
            secrets = [output.value for output in outputs.values.values() if output.is_secret]
            self.host.masker.add(list_scalars(secrets))
        return outputs

    def _list_objects_cached(self, stack: Stack) -> Sequence[str] | None:
        # Only a scan may cache, because nothing is deployed between its previews.
        if not self.scanning:
            return self._list_objects(stack)
        if stack.id not in self._listed_objects:
            self._listed_objects[stack.id] = self._list_objects(stack)
        return self._listed_objects[stack.id]

    def _list_objects(self, stack: Stack) -> Sequence[str] | None:
        """Return the addresses of the objects in a stack's code, or None if listing them fails."""
        adapter = self.host.find_adapter(stack.tool)
        if not isinstance(adapter, ListsObjects):
            return ()
        if self.find_blocker(stack) is not None:
            return None
        settings = self.require_settings(stack)
        if isinstance(settings, Failure):
            return None

        with self.open_scratch_workplace(stack, settings) as workplace:
            addresses = adapter.list_objects(workplace)
        return None if isinstance(addresses, Failure) else addresses


def unsupported_key_failure(stack: Stack, key: str) -> Failure:
    what = f"The adapter for {stack.tool} does not support `{key}`"
    return Failure(Reason("preparation-failed", what, "Remove that key from sluiceway.yaml."))


def _fail_all(stacks: Sequence[Stack], failure: Failure) -> dict[str, Failure]:
    return {stack.id: failure for stack in stacks}


def _missing_adapter_reason(tool: str) -> Reason:
    return Reason(
        "tool-missing",
        f"No adapter for {tool} is installed",
        "Install the package that provides it, or correct the stack's tool.",
        names={"tool": tool},
    )
