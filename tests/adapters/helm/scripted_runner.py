"""A Runner that returns scripted outcomes for helm commands, and records the commands."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.model.stacks import Stack
from sluiceway.processes import Command, Outcome, Running

OPTIONS = {"release": "web", "namespace": "shop", "chart": "./web"}
LOOKUP = "helm install sluiceway-live"


@dataclass(frozen=True)
class FinishedCommand:
    """A command that has already finished."""

    runner: "ScriptedRunner"
    name: str
    outcome: Outcome

    def wait(self) -> Outcome:
        self.runner.waited.append(self.name)
        return self.outcome


@dataclass
class ScriptedRunner:
    """Picks the outcome by the longest matching prefix of the command line (``helm get metadata``)."""

    answers: Mapping[str, Outcome | list[Outcome]]
    calls: list[Command] = field(default_factory=list)
    waited: list[str] = field(default_factory=list)

    @property
    def lines(self) -> list[str]:
        """The command lines, in order."""
        return [" ".join(command.argv) for command in self.calls]

    def start(self, command: Command) -> Running:
        self.calls.append(command)
        line = " ".join(command.argv)
        name = max((prefix for prefix in self.answers if line.startswith(prefix)), key=len)
        answer = self.answers[name]
        return FinishedCommand(self, name, answer.pop(0) if isinstance(answer, list) else answer)

    def run(self, command: Command) -> Outcome:
        return self.start(command).wait()


@dataclass
class HelmStack:
    """A stack with a local chart. ``masked`` maps each masked value to the number of commands before it."""

    workplace: Workplace
    runner: ScriptedRunner
    masked: dict[str, int]


def helm_stack(root: Path, answers: Mapping[str, Outcome | list[Outcome]], **options: Any) -> HelmStack:
    (root / "stack" / "web").mkdir(parents=True)
    (root / "stack" / "web" / "Chart.yaml").write_text("apiVersion: v2\nname: web\nversion: 0.1.0\n")
    runner, masked = ScriptedRunner({LOOKUP: printed(), "helm history": printed(), **answers}), dict[str, int]()

    def conceal(values: Iterable[str]) -> None:
        for value in values:
            masked.setdefault(value, len(runner.calls))

    stack = Stack("shop/web", path="stack", tool="helm", options={**OPTIONS, **options})
    workplace = Workplace(stack, root, runner, root / "private", conceal=conceal)
    return HelmStack(workplace, runner, masked)


def scripted_client(answers: Mapping[str, Outcome], private: Path = Path("/nonexistent")) -> HelmClient:
    """Return the client of a stack that has no files."""
    stack = Stack("shop/web", path="stack", tool="helm", options=OPTIONS)
    return HelmClient.for_stack(Workplace(stack, private, ScriptedRunner(answers), private))


def returns_reason(function: Callable[..., Any]) -> Callable[..., Any]:
    """Make ``function`` return the reason instead of raising ``StepFailed``."""

    def call(*args: Any, **kwargs: Any) -> Any:
        try:
            return function(*args, **kwargs)
        except StepFailed as error:
            return error.reason

    return call


def printed(stdout: bytes | str = b"", stderr: str = "") -> Outcome:
    return Outcome("exited", 0, stdout.encode() if isinstance(stdout, str) else stdout, stderr)


def exited(stderr: str = "", code: int = 1) -> Outcome:
    return Outcome("exited", code, b"", stderr)
