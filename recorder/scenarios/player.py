"""Does a scenario's step as Sluiceway's own commands do it, with whatever ``Runner`` it is given."""

import tempfile
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from recorder.scenarios.model import ActionStep, ScenarioError
from recorder.yaml_lines import format_problems
from sluiceway.adapters.base import Adapter, Preview, ReadsElsewhere
from sluiceway.adapters.registry import find_adapter
from sluiceway.config.discovery import Discovered, discover
from sluiceway.job_log.masking import Masker
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure, ToolDiff
from sluiceway.model.rows import Row
from sluiceway.model.show_values import ShowValues
from sluiceway.model.stacks import Problem, Stack
from sluiceway.processes import Runner
from sluiceway.processes.environment import SEAL_KEY
from sluiceway.reports.json import row_document
from sluiceway.runs.deploy import Approved, Decision, deploy_stack
from sluiceway.runs.diff import diff_stack
from sluiceway.runs.host import Channel, Host
from sluiceway.runs.job import Job
from sluiceway.runs.preview import preview_stack

OpenRunner = Callable[[Stack, float | None, Path], AbstractContextManager[Runner]]
StackResult = dict[str, Any]
"""What Sluiceway made of one stack in one step: its row as JSON without ``seconds``, and the saved plan's shape."""


_PARALLEL_REQUESTS = 16
"""How many requests a ``parallel`` step may have under way."""


class WrongStacks(ScenarioError):
    """``sluiceway.yaml``, or the files of its stacks, have these ``problems``."""

    def __init__(self, problems: tuple[Problem, ...]) -> None:
        super().__init__(format_problems(problems))
        self.problems = problems


def _discard(_stack: Stack, _channel: Channel, _text: str) -> None:
    """Print nothing."""


class _Format1Masker(Masker):
    """Masks as the release that wrote snapshots of format 1 did: the log, but not the rows."""

    def exempt(self, names: Iterable[str]) -> None:
        """Exempt no names."""

    def contains_secret(self, text: str) -> bool:  # noqa: ARG002
        return False

    def mask_secrets(self, text: str) -> str:
        return text


@dataclass(eq=False)
class Player(Host):
    """Does steps in ``root``, the repository ``repository``, with the runners that ``runner_factory`` gives.

    ``scratch`` is a directory for private ones. ``find`` gives the adapter of a tool.
    """

    root: Path
    repository: str
    runner_factory: OpenRunner
    scratch: Path
    find: Callable[[str], Adapter | None] = find_adapter
    rows: list[Row] = field(default_factory=list)
    """The rows of every step that was played, for who wants to report them."""
    on_output: Callable[[Stack, Channel, str], None] = _discard
    """Receives what a job would print, after masking."""
    show_values: tuple[str, ...] | None = None
    """Globs that replace ``dashboard.showValues`` of the repo."""
    shows_all_values: bool = False
    old_format: bool = False
    """Play as snapshots of format 1 were made: no shown values, no masked names, and no environment for the adapter."""
    has_hidden_values: bool = False
    """Whether an adapter had a value that ``showValues`` does not match."""
    seen: list[StackResult] = field(default_factory=list)
    """The result of the last step, also if an adapter raised an exception."""

    _ask: ActionStep = field(init=False, repr=False)
    _first_stack: Stack = field(init=False, repr=False)
    _exceptions: list[Exception] = field(default_factory=list, init=False, repr=False)
    _shared: dict[object, Any] = field(default_factory=dict, init=False, repr=False)

    def shared_cache(self, stack: Stack) -> dict[object, Any]:  # noqa: ARG002
        return self._shared if self._ask.parallel else {}

    def play(self, ask: ActionStep, discovered: Discovered | None = None) -> list[StackResult]:
        """Do ``ask`` and return each stack's result. Raises the first exception of an adapter.

        ``discovered`` is the configuration of ``root``, if the caller has read it already.
        """
        with self.open_private_directory() as private:
            return self._play(ask, discovered or discover_stacks(self.root, self.find), private)

    def _play(self, ask: ActionStep, discovered: Discovered, private: Path) -> list[StackResult]:
        stacks = chosen(ask, discovered.stacks)
        self._ask, self._first_stack, self._exceptions = ask, stacks[0], []
        self._shared = {}
        shapes: dict[str, tuple[str, ...]] = {}

        def observe(stack: Stack, preview: Preview | Failure) -> None:
            if isinstance(preview, Preview):
                shapes[stack.id] = preview.shape

        job = Job(
            host=self,
            root=self.root,
            stacks=discovered.stacks,
            private=private,
            repository=self.repository,
            former_repositories=discovered.config.former_repositories,
            seal_key=self.environment(stacks[0]).get(SEAL_KEY, ""),
            observe=observe,
            requests=_PARALLEL_REQUESTS if ask.parallel else 1,
            scanning=ask.parallel and ask.does in ("preview", "drift"),
            wait=ask.wait,
        )
        if self.old_format:
            self.masker = _Format1Masker()
        else:
            job = replace(job, shows=self._value_filter(discovered.config.dashboard.show_values))

        self.seen = self._seen(job, ask, stacks, shapes)
        if self._exceptions:
            raise self._exceptions[0]
        return self.seen

    def _value_filter(self, configured_globs: Iterable[str]) -> Callable[[str], bool]:
        matches = ShowValues(configured_globs if self.show_values is None else self.show_values)

        def shows(path: str) -> bool:
            is_shown = self.shows_all_values or matches(path)
            self.has_hidden_values |= not is_shown
            return is_shown

        return shows

    def open_runner(
        self, stack: Stack, minutes: float | None, private: Path
    ) -> AbstractContextManager[Runner]:
        return self.runner_factory(stack, minutes, private)

    @contextmanager
    def open_private_directory(self) -> Iterator[Path]:
        with tempfile.TemporaryDirectory(prefix="private-", dir=self.scratch) as private:
            yield Path(private)

    def write_output(self, stack: Stack, channel: Channel, text: str) -> None:
        self.on_output(stack, channel, text)

    def write_warning(self, text: str) -> None:
        if not self.old_format:
            self.write_output(self._first_stack, "message", text)

    def show_waiting(self, stack: Stack, lines: Sequence[str]) -> None:
        if lines and not self.old_format:
            self.write_output(stack, "message", "\n".join(lines))

    def report_exception(self, stack: Stack, error: Exception) -> Reason:
        error.add_note(f"in stack {stack.id}")
        self._exceptions.append(error)
        return super().report_exception(stack, error)

    def find_adapter(self, tool: str) -> Adapter | None:
        return self.find(tool)

    def environment(self, stack: Stack) -> Mapping[str, str]:  # noqa: ARG002 - one for all stacks
        return {} if self.old_format else dict(self._ask.environment)

    def _seen(
        self,
        job: Job,
        ask: ActionStep,
        stacks: tuple[Stack, ...],
        shapes: dict[str, tuple[str, ...]],
    ) -> list[StackResult]:
        if ask.does == "check_version":
            # A version is asked once a job.
            return [{"stack": stacks[0].id, **_reason(_version(job, stacks[0]))}]
        if ask.does == "prepare":
            failures = _prepared(job, stacks)
            return [{"stack": stack.id, **_reason(failures.get(stack.id))} for stack in stacks]
        job.ensure_prepared(stacks)
        if ask.does == "diff":
            return [{"stack": stack.id, **self._tool_diff(job, stack)} for stack in stacks]
        return [
            _document(self._row(job, ask, stack), shapes.get(stack.id))
            | self._reads(job, ask, stack)
            for stack in stacks
        ]

    def _reads(self, job: Job, ask: ActionStep, stack: Stack) -> StackResult:
        """Return the files elsewhere whose change makes the dashboard preview ``stack``."""
        adapter = job.host.find_adapter(stack.tool)
        if (
            self.old_format
            or self.shows_all_values
            or ask.does != "preview"
            or not isinstance(adapter, ReadsElsewhere)
        ):
            return {}
        globs = adapter.reads(stack, job.root)
        return {"reads": list(globs)} if globs else {}

    def _tool_diff(self, job: Job, stack: Stack) -> StackResult:
        result = diff_stack(job, stack)
        if isinstance(result, ToolDiff):
            return {"differs": result.differs}
        for note in result.notes:
            self.write_output(stack, "message", note)
        return _reason(result.reason)

    def _row(self, job: Job, ask: ActionStep, stack: Stack) -> Row:
        if ask.does == "deploy":
            row = deploy_stack(
                job,
                stack,
                approve=_approval(ask),
                repair_drift=ask.repair_drift,
                approved=ask.hash or "",
            )
        else:
            row = preview_stack(job, stack, drift=ask.does == "drift")
        self.rows.append(row)
        return row


def discover_stacks(root: Path, find: Callable[[str], Adapter | None] = find_adapter) -> Discovered:
    """Read the repo in ``root``. Raises :class:`WrongStacks` if Sluiceway would refuse it."""
    discovered = discover(root, find)
    if not isinstance(discovered, Discovered):
        raise WrongStacks(discovered)
    return discovered


def chosen(ask: ActionStep, stacks: tuple[Stack, ...]) -> tuple[Stack, ...]:
    """Return the stacks that ``ask`` is for: at least one."""
    if not stacks:
        raise ScenarioError(
            "there is no stack: list one under stacks, here or in the example's sluiceway.yaml"
        )
    found = tuple(stack for stack in stacks if ask.stack in ("", stack.id))
    if not found:
        raise ScenarioError(
            f"there is no stack {ask.stack!r}; known: {', '.join(stack.id for stack in stacks)}"
        )
    return found


def describe_failure(seen: StackResult) -> str | None:
    """Return why a step failed for a stack, None if it did not. A deploy that was refused or moved has failed."""
    if reason := seen.get("reason") or seen.get("driftReason"):
        return str(reason["text"])
    if seen.get("outcome") not in (None, "deployed", "in-sync"):
        return " ".join([f"it ended as {seen['outcome']}.", *seen["notes"][-1:]])
    return None


def _document(row: Row, shape: tuple[str, ...] | None) -> StackResult:
    document: StackResult = {**row_document(row)}
    del document["seconds"]
    return document if shape is None else {**document, "shape": list(shape)}


def _approval(ask: ActionStep) -> Callable[[Row], Decision]:
    return lambda row: Approved(ask.hash or row.hash or "")


def _version(job: Job, stack: Stack) -> Reason | None:
    with (
        job.host.open_private_directory() as private,
        job.host.open_runner(stack, stack.preview_timeout, private) as runner,
    ):
        return job.adapter(stack).check_version(runner, job.root)


def _prepared(job: Job, stacks: tuple[Stack, ...]) -> dict[str, Reason]:
    first = stacks[0]
    with (
        job.host.open_private_directory() as private,
        job.host.open_runner(first, first.preview_timeout, private) as runner,
    ):
        failures = job.prepare_and_build(stacks, runner)
    return {stack_id: failure.reason for stack_id, failure in failures.items()}


def _reason(reason: Reason | None) -> StackResult:
    if reason is None:
        return {"reason": None}
    return {
        "reason": {
            "kind": reason.kind,
            "detail": reason.detail,
            "names": dict(reason.names),
            "text": reason.text,
        }
    }
