"""GitHub's side of a workflow: which jobs of a run start, in which order, with which rights and which inputs."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import product
from pathlib import Path
from typing import Any

import yaml

from tests.github_actions.expressions import Expressions

LARGEST_MATRIX = 256
"""How many jobs a matrix of GitHub's may have."""


@dataclass(frozen=True)
class Done:
    """How a job ended."""

    result: str
    outputs: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class Started:
    """A job that starts: one of those that a matrix makes, where it has one."""

    name: str
    definition: Mapping[str, Any]
    expressions: Expressions

    @property
    def permissions(self) -> dict[str, str]:
        return dict(self.definition["permissions"])

    def inputs(self, step: Mapping[str, Any]) -> dict[str, str]:
        """Return the inputs of a step, filled in."""
        return {name: self.expressions.filled(value) for name, value in step.get("with", {}).items()}


Ran = tuple[bool, Mapping[str, Mapping[str, str]]]
"""Whether a job went well, and the outputs of its steps by their ids."""


@dataclass
class WorkflowRun:
    """A run of ``workflow`` for what ``github``, the context, tells. ``done`` are its jobs so far, by name."""

    workflow: Mapping[str, Any]
    github: Mapping[str, Any]
    more: Mapping[str, Any] = field(default_factory=dict)
    """The contexts ``inputs`` and ``vars``."""
    done: dict[str, Done] = field(default_factory=dict)

    def run(self, carry_out: Callable[[Started], Ran]) -> dict[str, Done]:
        """Run all jobs, each after those that it needs."""
        assert self.workflow["permissions"] == {}, "else a job without rights of its own would have some"
        waiting = dict(self.workflow["jobs"])
        while waiting:
            name = next(name for name, job in waiting.items() if set(_needs(job)) <= self.done.keys())
            self.done[name] = self._job(name, waiting.pop(name), carry_out)
        return self.done

    def group(self, holder: Mapping[str, Any]) -> str:
        """Return the concurrency group of the workflow, or of a job."""
        assert holder["concurrency"]["cancel-in-progress"] == "false"
        return str(Expressions({"github": self.github}).filled(holder["concurrency"]["group"]))

    def _job(self, name: str, job: Mapping[str, Any], carry_out: Callable[[Started], Ran]) -> Done:
        needs = {one: {"result": self.done[one].result, "outputs": self.done[one].outputs} for one in _needs(job)}
        contexts = {"github": self.github, "needs": needs, "inputs": {}, "vars": {}, **self.more}
        here = Expressions(contexts, self._status(job))
        if not here.condition(job.get("if")):
            return Done("skipped")
        ended = [self._one(name, job, here, values, carry_out) for values in _matrix(job, here)]
        outputs = {key: value for one in ended for key, value in one.outputs.items()}
        return Done("success" if all(one.result == "success" for one in ended) else "failure", outputs)

    @staticmethod
    def _one(
        name: str,
        job: Mapping[str, Any],
        here: Expressions,
        values: Mapping[str, Any],
        carry_out: Callable[[Started], Ran],
    ) -> Done:
        contexts = {**here.contexts, "matrix": values}
        well, steps = carry_out(Started(name, job, Expressions(contexts)))
        told = Expressions({**contexts, "steps": {one: {"outputs": found} for one, found in steps.items()}})
        outputs = {key: str(told.filled(value) or "") for key, value in job.get("outputs", {}).items()}
        return Done("success" if well else "failure", outputs)

    def _status(self, job: Mapping[str, Any]) -> dict[str, bool]:
        """Return what the functions of the status tell: of all jobs before, also of those before the needed ones."""
        before = [self.done[name].result for name in self._before(job)]
        well = all(result == "success" for result in before)
        return {"success": well, "failure": "failure" in before, "cancelled": False}

    def _before(self, job: Mapping[str, Any]) -> set[str]:
        needed = set(_needs(job))
        return needed.union(*(self._before(self.workflow["jobs"][name]) for name in needed))


def read_workflow(path: Path) -> dict[str, Any]:
    """Return a workflow, all of whose values are text."""
    found: dict[str, Any] = yaml.load(path.read_text(encoding="utf-8"), yaml.BaseLoader)  # noqa: S506 - makes text alone
    return found


def _needs(job: Mapping[str, Any]) -> Sequence[str]:
    needs: str | list[str] = job.get("needs", [])
    return [needs] if isinstance(needs, str) else needs


def _matrix(job: Mapping[str, Any], here: Expressions) -> Iterator[dict[str, Any]]:
    given = job.get("strategy", {}).get("matrix")
    matrix = here.filled(given) if isinstance(given, str) else given or {}
    lists = {name: values for name, values in matrix.items() if name != "include"}
    found = matrix.get("include") or [dict(zip(lists, values, strict=True)) for values in product(*lists.values())]
    assert 0 < len(found) <= LARGEST_MATRIX
    yield from found
