"""Runs a scenario's action steps through the same code as Sluiceway's own commands.

Recording and replaying both use the ``Player``. They differ only in the runners that they pass to
it: one kind starts real tools, and the other answers from a recording.
"""

import os
import shutil
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from recorder.scenarios.config_check import check_config
from recorder.scenarios.steps import ActionStep
from recorder.yaml_lines import ScenarioError, format_problems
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
from sluiceway.runs.deploy import Approved, deploy_stack
from sluiceway.runs.diff import diff_stack
from sluiceway.runs.host import Channel, Host
from sluiceway.runs.job import Job
from sluiceway.runs.preview import preview_stack

RunnerFactory = Callable[[Stack, float | None, Path], AbstractContextManager[Runner]]
AdapterLookup = Callable[[str], Adapter | None]

StackResult = dict[str, Any]
"""The result of one step for one stack, as JSON data.

For a preview, drift check or deploy, it is the row without ``seconds``, plus the plan's shape.
"""

_MAX_PARALLEL_REQUESTS = 16
_OUT_OF_TIME_MINUTES = 0.0001
"""This is shorter than the first pause of a wait, so a fast machine gets no second attempt."""


class InvalidConfigError(ScenarioError):
    """Sluiceway would reject ``sluiceway.yaml`` or the files of its stacks."""

    def __init__(self, problems: tuple[Problem, ...]) -> None:
        super().__init__(format_problems(problems))
        self.problems = problems


def _discard_output(_stack: Stack, _channel: Channel, _text: str) -> None:
    pass


@dataclass(eq=False)
class Player(Host):
    """The host that runs action steps on the repo in ``root``."""

    root: Path
    repository: str
    runner_factory: RunnerFactory
    scratch: Path
    """The directory in which private directories are created."""
    adapter_lookup: AdapterLookup = find_adapter
    on_output: Callable[[Stack, Channel, str], None] = _discard_output
    """Receives what a job would print, after masking."""
    on_preview: Callable[[Preview], None] = lambda _preview: None
    """Receives each preview as the adapter returned it."""
    show_values: tuple[str, ...] | None = None
    """Globs that replace the repo's ``dashboard.showValues``."""
    shows_all_values: bool = False
    wants_values: bool = False
    """Play as with ``--values``."""
    skips_pauses: bool = False
    """Set it if the runners answer from a recording."""
    old_format: bool = False
    """Play as for a snapshot of format 1: no shown values, no masking in rows, no environment."""

    rows: list[Row] = field(default_factory=list)
    """The rows of all steps that were played."""
    results: list[StackResult] = field(default_factory=list)
    """The results of the last step. They are set even if an adapter raised an exception."""
    has_hidden_values: bool = False
    """Whether an adapter had a value that ``showValues`` does not match."""

    # The state of the current step.
    _step: ActionStep = field(init=False, repr=False)
    _first_stack: Stack = field(init=False, repr=False)
    _exceptions: list[Exception] = field(default_factory=list, init=False, repr=False)
    _shapes: dict[str, tuple[str, ...]] = field(default_factory=dict, init=False, repr=False)

    def play(self, step: ActionStep, discovered: Discovered | None = None) -> list[StackResult]:
        """Run ``step`` and return each stack's result, or raise an adapter's first exception.

        Pass ``discovered`` if the configuration in ``root`` has already been read.
        """
        if step.action == "check":
            self.results = [check_config(self.root, dict(step.environment))]
            return self.results

        discovered = discovered or discover_stacks(self.root, self.adapter_lookup)
        stacks = select_stacks(step, discovered.stacks)

        self._step = step
        self._first_stack = stacks[0]
        self._exceptions = []
        self._shapes = {}
        if self.old_format:
            self.masker = _Format1Masker()

        with self.open_private_directory() as private:
            job = self._create_job(discovered, private)
            self.results = self._run_action(job, stacks)

        if self._exceptions:
            raise self._exceptions[0]
        return self.results

    def _create_job(self, discovered: Discovered, private: Path) -> Job:
        step = self._step
        job = Job(
            host=self,
            root=self.root,
            stacks=discovered.stacks,
            private=private,
            repository=self.repository,
            former_repositories=discovered.config.former_repositories,
            seal_key=self.environment(self._first_stack).get(SEAL_KEY, ""),
            observe=self._observe_preview,
            requests=_MAX_PARALLEL_REQUESTS if step.parallel else 1,
            scanning=step.parallel and step.action in ("preview", "drift"),
            wait=step.wait,
            wants_values=self.wants_values,
            skips_pauses=self.skips_pauses,
            unrelated=tuple(discovered.config.scan.unrelated),
        )
        if self.old_format:
            return job
        return replace(job, shows=self._make_value_filter(discovered.config.dashboard.show_values))

    def _observe_preview(self, stack: Stack, preview: Preview | Failure) -> None:
        if isinstance(preview, Preview):
            self._shapes[stack.id] = preview.shape
            self.on_preview(preview)

    def _make_value_filter(self, configured_globs: Iterable[str]) -> Callable[[str], bool]:
        matches = ShowValues(configured_globs if self.show_values is None else self.show_values)

        def is_shown(path: str) -> bool:
            if self.shows_all_values or matches(path):
                return True
            self.has_hidden_values = True
            return False

        return is_shown

    def _run_action(self, job: Job, stacks: tuple[Stack, ...]) -> list[StackResult]:
        action = self._step.action
        if action == "check_version":
            # A job checks the version only once, however many stacks it has.
            return [self._check_version(job, stacks[0])]
        if action == "prepare":
            return self._prepare(job, stacks)

        job.ensure_prepared(stacks)
        if action == "diff":
            return [self._diff(job, stack) for stack in stacks]

        play_stack = self._deploy if action == "deploy" else self._preview
        results = {stack.id: play_stack(job, stack) for stack in _sort_for_playing(job, stacks)}
        return [results[stack.id] for stack in stacks]

    def _check_version(self, job: Job, stack: Stack) -> StackResult:
        with self._open_preview_runner(stack) as runner:
            reason = job.adapter(stack).check_version(runner, job.root)
        return _make_reason_result(stack, reason)

    def _prepare(self, job: Job, stacks: tuple[Stack, ...]) -> list[StackResult]:
        with self._open_preview_runner(stacks[0]) as runner:
            failures = job.prepare_and_build(stacks, runner)
        reasons = {stack_id: failure.reason for stack_id, failure in failures.items()}
        return [_make_reason_result(stack, reasons.get(stack.id)) for stack in stacks]

    @contextmanager
    def _open_preview_runner(self, stack: Stack) -> Iterator[Runner]:
        with (
            self.open_private_directory() as private,
            self.open_runner(stack, stack.preview_timeout, private) as runner,
        ):
            yield runner

    def _diff(self, job: Job, stack: Stack) -> StackResult:
        outcome = diff_stack(job, stack)
        if isinstance(outcome, ToolDiff):
            return {"stack": stack.id, "differs": outcome.differs}

        for note in outcome.notes:
            self.write_output(stack, "message", note)
        return _make_reason_result(stack, outcome.reason)

    def _deploy(self, job: Job, stack: Stack) -> StackResult:
        step = self._step
        row = deploy_stack(
            job,
            stack,
            approve=lambda fresh_row: Approved(step.hash or fresh_row.hash or ""),
            repair_drift=step.repair_drift,
            minutes=_OUT_OF_TIME_MINUTES if step.out_of_time else None,
            approved=step.hash,
        )
        self.rows.append(row)
        return _make_row_result(row, self._shapes.get(stack.id))

    def _preview(self, job: Job, stack: Stack) -> StackResult:
        row = preview_stack(job, stack, drift=self._step.action == "drift")
        self.rows.append(row)

        result = _make_row_result(row, self._shapes.get(stack.id))
        if globs := self._find_external_inputs(stack):
            result["reads"] = globs
        return result

    def _find_external_inputs(self, stack: Stack) -> list[str]:
        """Return globs for the files outside the stack whose change triggers a new preview."""
        if self.old_format or self.shows_all_values or self._step.action != "preview":
            return []
        adapter = self.find_adapter(stack.tool)
        if not isinstance(adapter, ReadsElsewhere):
            return []
        return list(adapter.reads(stack, self.root))

    # The remaining methods implement ``Host``.

    def open_runner(
        self, stack: Stack, minutes: float | None, private: Path
    ) -> AbstractContextManager[Runner]:
        return self.runner_factory(stack, minutes, private)

    @contextmanager
    def open_private_directory(self) -> Iterator[Path]:
        private = self.scratch / f"private-{os.urandom(4).hex()}"
        private.mkdir(0o700)
        try:
            yield private
        finally:
            # Most stay empty. Whatever else can't be removed goes with the scratch directory.
            try:
                private.rmdir()
            except OSError:
                shutil.rmtree(private, ignore_errors=True)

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
        return self.adapter_lookup(tool)

    def environment(self, stack: Stack) -> Mapping[str, str]:  # noqa: ARG002 - one for all stacks
        return {} if self.old_format else dict(self._step.environment)

    def identify_environment(self, stack: Stack) -> str | None:  # noqa: ARG002 - one for all stacks
        return self._step.name if self._step.parallel else None


class _Format1Masker(Masker):
    """Masks the log but not the rows, like the release that wrote snapshots of format 1."""

    def exempt(self, names: Iterable[str]) -> None:
        """Exempt no names."""

    def contains_secret(self, text: str) -> bool:  # noqa: ARG002 - the base class's signature
        return False

    def mask_secrets(self, text: str) -> str:
        return text


def _sort_for_playing(job: Job, stacks: Sequence[Stack]) -> Sequence[Stack]:
    """Keep the order of ids, which existing snapshots have, unless a result depends on the order."""
    if any(stack.destroy or stack.source_ids for stack in stacks):
        return job.graph.sort(stacks)
    return stacks


def _make_row_result(row: Row, shape: tuple[str, ...] | None) -> StackResult:
    result: StackResult = dict(row_document(row))
    del result["seconds"]
    if shape is not None:
        result["shape"] = list(shape)
    return result


def _make_reason_result(stack: Stack, reason: Reason | None) -> StackResult:
    result: StackResult = {"stack": stack.id, "reason": None}
    if reason is not None:
        result["reason"] = {
            "kind": reason.kind,
            "detail": reason.detail,
            "names": dict(reason.names),
            "text": reason.text,
        }
    return result


def discover_stacks(root: Path, adapter_lookup: AdapterLookup = find_adapter) -> Discovered:
    """Read the repo in ``root``. Raise ``InvalidConfigError`` if Sluiceway would reject it."""
    discovered = discover(root, adapter_lookup)
    if not isinstance(discovered, Discovered):
        raise InvalidConfigError(discovered)
    return discovered


def select_stacks(step: ActionStep, stacks: tuple[Stack, ...]) -> tuple[Stack, ...]:
    """Return the stacks that ``step`` acts on. Raise ``ScenarioError`` if there are none."""
    if not stacks:
        raise ScenarioError(
            "there is no stack: list one under stacks, here or in the example's sluiceway.yaml"
        )
    if not step.stack:
        return stacks

    selected = tuple(stack for stack in stacks if stack.id == step.stack)
    if not selected:
        known_ids = ", ".join(stack.id for stack in stacks)
        raise ScenarioError(f"there is no stack {step.stack!r}; the stacks are: {known_ids}")
    return selected


def describe_failure(result: StackResult) -> str | None:
    """Return why the step failed for a stack, or None. A refused or moved deploy has failed."""
    reason = result.get("reason") or result.get("driftReason")
    if reason:
        return str(reason["text"])

    outcome = result.get("outcome")
    if outcome in (None, "deployed", "in-sync"):
        return None

    # The last note explains the outcome.
    description = f"it ended as {outcome}."
    return f"{description} {result['notes'][-1]}" if result["notes"] else description
