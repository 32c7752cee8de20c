"""Does a scenario's step as Sluiceway's own commands do it, with whatever ``Runner`` it is given."""

import tempfile
from collections.abc import Callable, Iterable, Iterator
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any, Protocol

from recorder.scenarios.model import Ask, ScenarioError
from recorder.yaml_lines import told
from sluiceway.adapters.base import Adapter, Preview, ReadsElsewhere
from sluiceway.adapters.registry import find_adapter
from sluiceway.config.discovery import Discovered, discover
from sluiceway.job_log.masking import Concealed
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure, ToolDiff
from sluiceway.model.rows import Row
from sluiceway.model.show_values import ShowValues
from sluiceway.model.stacks import Problem, Stack
from sluiceway.processes import Runner
from sluiceway.processes.environment import SEAL_KEY
from sluiceway.reports.json import row_document
from sluiceway.runs.deploy import Approved, Decision, deploy_stack
from sluiceway.runs.job import Job
from sluiceway.runs.preview import diff_stack, preview_stack

OpenRunner = Callable[[Stack, float | None, Path], AbstractContextManager[Runner]]
Seen = dict[str, Any]
"""What Sluiceway made of one stack in one step: its row as JSON without ``seconds``, and the saved plan's shape."""


class WrongStacks(ScenarioError):
    """``sluiceway.yaml``, or the files of its stacks, have these ``problems``."""

    def __init__(self, problems: tuple[Problem, ...]) -> None:
        super().__init__(told(problems))
        self.problems = problems


class Relay(Protocol):
    """Gets the log lines that Sluiceway or an adapter composed."""

    def __call__(self, stack: Stack, text: str, /, *, is_masked: bool) -> None:
        """Take ``text``. ``is_masked``: a job masks it before printing, because it may quote a tool."""


def _discard(_stack: Stack, _text: str, *, is_masked: bool) -> None:
    """Print nothing."""


@dataclass
class Player:
    """Does steps in ``root``, the repository ``repository``, with the runners that ``open_runner`` gives.

    ``scratch`` is a directory for private ones. ``concealed`` collects the values that must not be printed. ``find``
    gives the adapter of a tool.
    """

    root: Path
    repository: str
    open_runner: OpenRunner
    scratch: Path
    concealed: Concealed = field(default_factory=Concealed)
    find: Callable[[str], Adapter | None] = find_adapter
    rows: list[Row] = field(default_factory=list)
    """The rows of every step that was played, for who wants to report them."""
    relay: Relay = _discard
    show_values: tuple[str, ...] | None = None
    """Globs that replace ``dashboard.showValues`` of the repo."""
    shows_all_values: bool = False
    old_format: bool = False
    """Play as snapshots of format 1 were made: no shown values, no masked names, and no environment for the adapter."""
    has_hidden_values: bool = False
    """Whether an adapter had a value that ``showValues`` does not match."""
    seen: list[Seen] = field(default_factory=list)
    """The result of the last step, also if an adapter raised an exception."""

    def play(self, ask: Ask) -> list[Seen]:
        """Do ``ask``; return what was seen of each stack. Raises the first exception that an adapter let through."""
        with self._open_private() as private:
            return self._play(ask, private)

    def _play(self, ask: Ask, private: Path) -> list[Seen]:
        bugs: list[Exception] = []
        shapes: dict[str, tuple[str, ...]] = {}
        found = _discovered(self.root, self.find)
        stacks = found.stacks

        def observe(stack: Stack, preview: Preview | Failure) -> None:
            if isinstance(preview, Preview):
                shapes[stack.id] = preview.shape

        def report_bug(stack: Stack, error: Exception) -> None:
            error.add_note(f"in stack {stack.id}")
            bugs.append(error)

        job = Job(
            root=self.root,
            stacks=stacks,
            find_adapter=self.find,
            repository=self.repository,
            former_repositories=found.config.former_repositories,
            shows=lambda _path: False,
            open_runner=self.open_runner,
            open_private=self._open_private,
            private=private,
            conceal=self.concealed.add,
            relay=lambda stack, text: self.relay(stack, text, is_masked=True),
            observe=observe,
            report_bug=report_bug,
        )
        if not self.old_format:
            job = self._as_configured(job, ask, found.config.dashboard.show_values)
        self.seen = self._seen(job, ask, chosen(ask, stacks), shapes)
        if bugs:
            raise bugs[0]
        return self.seen

    def _as_configured(self, job: Job, ask: Ask, configured_globs: Iterable[str]) -> Job:
        """Add what a real job takes from the repo's configuration and from its environment."""
        matches = ShowValues(configured_globs if self.show_values is None else self.show_values)
        environment = dict(ask.environment)
        first_stack = chosen(ask, job.stacks)[0]
        warnings: set[str] = set()

        def shows(path: str) -> bool:
            is_shown = self.shows_all_values or matches(path)
            self.has_hidden_values |= not is_shown
            return is_shown

        def warn(text: str) -> None:
            if text not in warnings:
                warnings.add(text)
                self.relay(first_stack, text, is_masked=False)

        return replace(
            job,
            shows=shows,
            holds_secret=self.concealed.holds_secret,
            mask_secrets=self.concealed.mask_secrets,
            spare=self.concealed.spare,
            warn=warn,
            tell=lambda stack, lines: (
                self.relay(stack, "\n".join(lines), is_masked=False) if lines else None
            ),
            environment=lambda _stack: environment,
            seal_key=environment.get(SEAL_KEY, ""),
        )

    @contextmanager
    def _open_private(self) -> Iterator[Path]:
        with tempfile.TemporaryDirectory(prefix="private-", dir=self.scratch) as private:
            yield Path(private)

    def _seen(
        self, job: Job, ask: Ask, stacks: tuple[Stack, ...], shapes: dict[str, tuple[str, ...]]
    ) -> list[Seen]:
        if ask.does == "check_version":
            # A version is asked once a job.
            return [{"stack": stacks[0].id, **_reason(_version(job, stacks[0]))}]
        if ask.does == "prepare":
            failures = _prepared(job, stacks)
            return [{"stack": stack.id, **_reason(failures.get(stack.id))} for stack in stacks]
        job.make_ready(stacks)
        if ask.does == "diff":
            return [{"stack": stack.id, **self._tool_diff(job, stack)} for stack in stacks]
        return [
            _document(self._row(job, ask, stack), shapes.get(stack.id))
            | self._reads(job, ask, stack)
            for stack in stacks
        ]

    def _reads(self, job: Job, ask: Ask, stack: Stack) -> Seen:
        """Return the files elsewhere whose change makes the dashboard preview ``stack``."""
        adapter = job.find_adapter(stack.tool)
        if (
            self.old_format
            or self.shows_all_values
            or ask.does != "preview"
            or not isinstance(adapter, ReadsElsewhere)
        ):
            return {}
        globs = adapter.reads(stack, job.root)
        return {"reads": list(globs)} if globs else {}

    def _tool_diff(self, job: Job, stack: Stack) -> Seen:
        result = diff_stack(job, stack)
        if isinstance(result, ToolDiff):
            return {"differs": result.differs}
        for note in result.notes:
            self.relay(stack, note, is_masked=False)
        return _reason(result.reason)

    def _row(self, job: Job, ask: Ask, stack: Stack) -> Row:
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


def stacks_in(
    root: Path, find: Callable[[str], Adapter | None] = find_adapter
) -> tuple[Stack, ...]:
    """Return the stacks of the repo in ``root``; raise :class:`WrongStacks` when Sluiceway would refuse them."""
    return _discovered(root, find).stacks


def _discovered(root: Path, find: Callable[[str], Adapter | None]) -> Discovered:
    found = discover(root, find)
    if not isinstance(found, Discovered):
        raise WrongStacks(found)
    return found


def chosen(ask: Ask, stacks: tuple[Stack, ...]) -> tuple[Stack, ...]:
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


def failure_of(seen: Seen) -> str | None:
    """Return why a step failed for a stack, None if it did not. A deploy that was refused or moved has failed."""
    if reason := seen.get("reason") or seen.get("driftReason"):
        return str(reason["text"])
    if seen.get("outcome") not in (None, "deployed", "in-sync"):
        return " ".join([f"it ended as {seen['outcome']}.", *seen["notes"][-1:]])
    return None


def _document(row: Row, shape: tuple[str, ...] | None) -> Seen:
    document: Seen = {**row_document(row)}
    del document["seconds"]
    return document if shape is None else {**document, "shape": list(shape)}


def _approval(ask: Ask) -> Callable[[Row], Decision]:
    return lambda row: Approved(ask.hash or row.hash or "")


def _version(job: Job, stack: Stack) -> Reason | None:
    with (
        job.open_private() as private,
        job.open_runner(stack, stack.preview_timeout, private) as runner,
    ):
        return job.adapter(stack).check_version(runner, job.root)


def _prepared(job: Job, stacks: tuple[Stack, ...]) -> dict[str, Reason]:
    first = stacks[0]
    with (
        job.open_private() as private,
        job.open_runner(first, first.preview_timeout, private) as runner,
    ):
        failures = job.prepare(stacks, runner)
    return {stack_id: failure.reason for stack_id, failure in failures.items()}


def _reason(reason: Reason | None) -> Seen:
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
