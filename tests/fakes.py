# ruff: noqa: ARG002 - the arguments are the protocol's
"""An adapter with scripted results, and a job around it: no tool, no cluster."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from copy import copy
from dataclasses import dataclass, field, replace
from pathlib import Path
from types import TracebackType
from typing import Any, Self

from sluiceway.adapters.base import Adapter, FileProblem, Plan, Preview, Sighting, Workplace
from sluiceway.adapters.options import Options
from sluiceway.adapters.pulumi.project import discovery, project_file
from sluiceway.adapters.registry import BUILT_IN
from sluiceway.job_log.masking import Masker
from sluiceway.model.changes import Change, Diff, Holder
from sluiceway.model.reasons import Reason
from sluiceway.model.results import CannotCheck, Deployed, DriftFound, Failure, ToolDiff
from sluiceway.model.stacks import Stack
from sluiceway.processes import Command, Outcome, Runner, Running
from sluiceway.runs.host import Channel, Host
from sluiceway.runs.job import Job

CANARY = "c4n4ry-v4lue"
"""A secret value, which must never leave an adapter."""

Scripted = Any
"""A result, an exception to raise, or a function of the workplace that returns either."""

UPDATE = Change("ConfigMap/shop/settings", "ConfigMap", "shop/settings", "update", changed_keys=("data.greeting",))
CREATE = Change("Service/shop/web", "Service", "shop/web", "create")
DELETE = Change("ConfigMap/shop/old", "ConfigMap", "shop/old", "delete")
DRIFT = Change(
    "Deployment.apps/shop/web",
    "Deployment",
    "shop/web",
    "update",
    changed_keys=("spec.replicas",),
    holders=(Holder("kubectl", "Update", "scale", "2026-11-30T12:30:56Z", ("spec.replicas",)),),
)
CONFLICT = Failure(
    Reason(
        "tool-error",
        "fake exited with an error (2)",
        "Its words are in the log.",
        exit_code=2,
        detail="conflict",
        names={"manager": "kubectl"},
    )
)


class FakeOptions(Options):
    """The ``options`` of a stack with ``tool: fake``."""

    loud: bool = False


@dataclass
class FakePlan:
    """A plan that records whether its context has exited."""

    stack: str
    left: bool = False

    def __enter__(self) -> Self:
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self.left = True


class FakeRunner:
    """Fails the test if anything starts a command."""

    def start(self, command: Command) -> Running:
        raise AssertionError(command.argv)

    def run(self, command: Command) -> Outcome:
        raise AssertionError(command.argv)


@dataclass
class FakeAdapter:
    """Returns scripted results by stack id, and logs its calls."""

    tool: str = "fake"
    version: Reason | Exception | None = None
    unprepared: Mapping[str, Failure] = field(default_factory=dict)
    previews: Mapping[str, Scripted] = field(default_factory=dict)
    drifts: Mapping[str, Scripted] = field(default_factory=dict)
    deploys: Mapping[str, Scripted] = field(default_factory=dict)
    diffs: Mapping[str, Scripted] = field(default_factory=dict)
    upkeep: frozenset[str] = frozenset()
    calls: list[str] = field(default_factory=list)
    repairs: list[bool] = field(default_factory=list)
    plans: list[FakePlan] = field(default_factory=list)
    places: list[Workplace] = field(default_factory=list)

    def options(self) -> Any:
        return FakeOptions

    def check_files(self, stack: Stack, root: Path) -> list[FileProblem]:
        return []

    def check_version(self, runner: Runner, root: Path) -> Reason | None:
        self.calls.append(f"version {self.tool}")
        if isinstance(self.version, Exception):
            raise self.version
        return self.version

    def prepare(
        self,
        stacks: Sequence[Stack],
        root: Path,
        runner: Runner,
    ) -> dict[str, Failure]:
        self.calls.append("prepare " + " ".join(stack.id for stack in stacks))
        return {name: failure for name, failure in self.unprepared.items() if name in {stack.id for stack in stacks}}

    def preview(self, place: Workplace, *, keep: bool = False) -> Preview | Failure:
        result = self._scripted_result("preview", place, self.previews.get(place.stack.id, ()))
        if isinstance(result, Failure):
            return result
        plan = FakePlan(place.stack.id) if keep else None
        if plan is not None:
            self.plans.append(plan)
        if isinstance(result, Preview):
            return replace(result, plan=plan)
        return Preview(Diff(place.stack.id, tuple(result)), plan=plan, upkeep=place.stack.id in self.upkeep)

    def drift(
        self,
        place: Workplace,
        preview: Preview,
    ) -> DriftFound | CannotCheck | Failure:
        result: DriftFound | CannotCheck | Failure = self._scripted_result(
            "drift", place, self.drifts.get(place.stack.id, DriftFound())
        )
        return result

    def tool_diff(self, place: Workplace) -> ToolDiff | Failure:
        result: ToolDiff | Failure = self._scripted_result(
            "diff", place, self.diffs.get(place.stack.id, ToolDiff(differs=False))
        )
        return result

    def deploy(
        self,
        place: Workplace,
        plan: Plan,
        *,
        repair_drift: bool = False,
    ) -> Deployed | Failure:
        assert isinstance(plan, FakePlan)
        assert not plan.left
        self.repairs.append(repair_drift)
        result: Deployed | Failure = self._scripted_result(
            "deploy", place, self.deploys.get(place.stack.id, Deployed())
        )
        return result

    def _scripted_result(self, step: str, place: Workplace, scripted: Scripted) -> Any:
        self.calls.append(f"{step} {place.stack.id}")
        self.places.append(place)
        result = scripted(place) if callable(scripted) else scripted
        if isinstance(result, BaseException):
            raise result
        return result


@dataclass
class FindingAdapter(FakeAdapter):
    """Discovers Pulumi's stacks like the real adapter, and returns scripted results for them."""

    tool: str = "pulumi"
    marks = project_file.PROJECT_FILES

    def find(self, path: str, root: Path) -> list[Sighting]:
        return discovery.find_stacks(path, root)

    def check_files(self, stack: Stack, root: Path) -> list[FileProblem]:
        return discovery.check_stack(stack, root)

    def install(self, monkeypatch: Any) -> Self:
        monkeypatch.setattr("tests.fakes.FINDING", self, raising=False)
        monkeypatch.setitem(BUILT_IN, "pulumi", "tests.fakes:FINDING")
        return self


def write_files(root: Path, files: Mapping[str, str | bytes]) -> None:
    for name, content in files.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_bytes(content.encode() if isinstance(content, str) else content)


def pulumi_project(path: str, *names: str, more: str = "") -> dict[str, str]:
    """The files of a project with the stacks ``names``."""
    stack_files = {f"{path}/Pulumi.{name}.yaml": "" for name in names}
    return {f"{path}/Pulumi.yaml": f"name: shop\nruntime: yaml\n{more}", **stack_files}


@dataclass
class World:
    """Creates jobs, and records what they opened, closed, masked and reported."""

    root: Path
    runners: list[tuple[str, float | None]] = field(default_factory=list)
    opened: int = 0
    closed: int = 0
    bugs: list[tuple[str, Exception]] = field(default_factory=list)
    masked: list[str] = field(default_factory=list)
    interrupted: bool = False

    def job(self, adapters: Adapter | Sequence[Adapter], stacks: Sequence[Stack], **overrides: Any) -> Job:
        """Return a job. ``overrides`` are as for :func:`override`."""
        adapters = adapters if isinstance(adapters, Sequence) else (adapters,)
        host = FakeHost(self, {adapter.tool: adapter for adapter in adapters}, masker=_ListingMasker(self.masked))
        job = Job(host, self.root, tuple(stacks), self.root / "private", repository="acme/shop")
        return override(job, **overrides)


class _ListingMasker(Masker):
    """Collects the values but masks nothing, so that a test sees everything an adapter prints."""

    def __init__(self, values: list[str]) -> None:
        super().__init__()
        self._values = values

    def add(self, values: Iterable[str]) -> None:
        self._values.extend(values)


@dataclass(eq=False)
class FakeHost(Host):
    world: World
    adapters: Mapping[str, Adapter]

    @contextmanager
    def open_private_directory(self) -> Iterator[Path]:
        self.world.opened += 1
        private = self.world.root / f"private-{self.world.opened}"
        private.mkdir()
        try:
            yield private
        finally:
            self.world.closed += 1

    @contextmanager
    def open_runner(self, stack: Stack, minutes: float | None, private: Path) -> Iterator[Runner]:
        assert private.is_dir()
        self.world.runners.append((stack.id, minutes))
        yield FakeRunner()

    def write_output(self, stack: Stack, channel: Channel, text: str) -> None:
        """Drop it."""

    def write_warning(self, text: str) -> None:
        """Drop it."""

    def report_exception(self, stack: Stack, error: Exception) -> Reason:
        self.world.bugs.append((stack.id, error))
        return super().report_exception(stack, error)

    def find_adapter(self, tool: str) -> Adapter | None:
        return self.adapters.get(tool)

    def is_interrupted(self) -> bool:
        return self.world.interrupted


def override(job: Job, **overrides: Any) -> Job:
    """Return a copy of ``job`` in which fields of the job, or methods of its host, are replaced."""
    host = copy(job.host)
    for name in [name for name in overrides if hasattr(host, name)]:
        setattr(host, name, overrides.pop(name))
    return replace(job, host=host, **overrides)


def stack(name: str, *depends_on: str, tool: str = "fake", **more: Any) -> Stack:
    return Stack(name, path=name, tool=tool, depends_on=depends_on, **more)


def stacks(*names: str) -> list[Stack]:
    return [stack(name) for name in names]


def fake_clock(*seconds: float) -> Callable[[], float]:
    times = iter(seconds)
    return lambda: next(times)


INSTALLED: Adapter = FakeAdapter()
"""The adapter that the registry finds for ``tool: fake``, once a test has registered it."""


@dataclass
class CapableAdapter(FakeAdapter):
    """Also supports settings, outputs, state stores and destroys."""

    outputs: Mapping[str, Scripted] = field(default_factory=dict)
    stores: Mapping[str, str | None] = field(default_factory=dict)

    def check_settings(self, stack: Stack, root: Path) -> list[FileProblem]:
        return []

    def read_outputs(self, place: Workplace) -> Any:
        return self._scripted_result("outputs", place, self.outputs[place.stack.id])

    def store(self, stack: Stack, root: Path, environment: Mapping[str, str]) -> str | None:
        return self.stores.get(stack.id, stack.id)

    def preview_destroy(self, place: Workplace, *, keep: bool = False) -> Preview | Failure:
        self.calls.append(f"destroy {place.stack.id}")
        return self.preview(place, keep=keep)
