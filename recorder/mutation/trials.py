"""Plants each bug in a child process, and replays the steps that reach it until one fails."""

import gc
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cache, partial
from importlib import import_module
from pathlib import Path
from types import CodeType, FunctionType
from typing import Final, Literal

from recorder.mutation import cases
from recorder.mutation.bugs import Bug
from recorder.mutation.children import Died, limit_time, run_in_children
from recorder.mutation.importing import compiled, import_afresh
from recorder.mutation.reach import Reach, Step
from recorder.mutation.sources import Source
from recorder.yaml_lines import ScenarioError

Outcome = Literal["caught", "missed", "unreached"]

_SPARE_SECONDS: Final = 3.0
"""CPU time that each step gets besides ten times its own, before it counts as a hang. It may have modules to import."""
_BEHIND_GATE: Final = 3
"""How many steps are replayed although the bug's gate is shut in them: a dropped condition may have had an effect."""


@dataclass(frozen=True)
class Trial:
    """How one bug fared. ``caught_by`` is the step that failed, ``a hang`` or ``a crash``."""

    bug: Bug
    outcome: Outcome
    caught_by: str = ""


class Trials:
    """Tries bugs. This process imports all that the replays need, and replays nothing, so its caches stay empty."""

    def __init__(
        self, reach: Reach, packages: frozenset[str], tools_that_use: Callable[[Source], set[str]]
    ) -> None:
        self._reach = reach
        self._packages = packages
        self._tools_that_use = tools_that_use
        for module in sorted(reach.modules):
            with suppress(ImportError):  # some entries of sys.modules are made by other modules
                import_module(module)
        self._functions = _functions_by_file()
        gc.freeze()  # a collection in a child would copy every page

    def run(self, bugs: Sequence[Bug], jobs: int) -> Iterator[Trial]:
        """Yield the trial of each bug as it ends."""
        yield from (
            Trial(bug, "unreached")
            for bug in bugs
            if not self._reach.has(bug.source, bug.statement_line)
        )
        reached = [bug for bug in bugs if self._reach.has(bug.source, bug.statement_line)]
        for index, result in run_in_children([partial(self._try, bug) for bug in reached], jobs):
            bug = reached[index]
            if isinstance(result, Died):
                yield Trial(bug, "caught", "a hang" if result.is_timeout else "a crash")
            elif isinstance(result, Exception):
                raise ScenarioError(
                    f"{bug.source.label}:{bug.line}: {bug.texts[1]} can't be planted: {result}"
                )
            else:
                yield Trial(bug, "caught" if result else "missed", result)

    def _try(self, bug: Bug) -> str | Exception:
        """Run in a child. Return the first step that fails, or nothing."""
        try:
            code = compiled(bug.source, bug.planted_tree())
        except (SyntaxError, TypeError, ValueError) as error:
            return error
        runs_at_import = (
            not bug.is_in_function
            or (bug.source.module, bug.statement_line) in self._reach.at_import
        )
        steps = self._steps_for(bug, runs_at_import=runs_at_import)
        passes = cases.passes
        if runs_at_import or not _swap_code(self._functions[bug.source.path], code):
            limit_time(10 * _SPARE_SECONDS)
            try:
                passes = import_afresh(self._packages, {bug.source.path: lambda: code}).passes
            except Exception:  # noqa: BLE001 - every test fails then
                return "an import"
        for step in steps:
            limit_time(_SPARE_SECONDS + 10 * step.seconds)
            if not passes(step.case, step.name):
                return str(step)
        return ""

    def _steps_for(self, bug: Bug, *, runs_at_import: bool) -> list[Step]:
        if not runs_at_import:
            return self._steps_through_gate(bug)
        # Any step of the tool may read what an import made. Those that run the module are the likeliest to.
        by_line = self._reach.steps_by_line
        likely = {
            step
            for (module, _), steps in by_line.items()
            if module == bug.source.module
            for step in steps
        }
        tools = self._tools_that_use(bug.source)
        others = [step for step in self._reach.steps if step.tool in tools and step not in likely]
        return [*_cheapest_first(list(likely)), *_cheapest_first(others)]

    def _steps_through_gate(self, bug: Bug) -> list[Step]:
        reaching = _cheapest_first(self._reach.steps_by_line[bug.source.module, bug.statement_line])
        if bug.gate is None:
            return reaching
        truths = (True, False) if bug.gate.truth is None else (bug.gate.truth,)
        open_in = {
            step
            for truth in truths
            for step in self._reach.steps_where(bug.source, bug.gate.condition, truth=truth)
        }
        others = [step for step in reaching if step not in open_in]
        return [*(step for step in reaching if step in open_in), *others[:_BEHIND_GATE]]


def _cheapest_first(steps: list[Step]) -> list[Step]:
    """Order ``steps``. The same step of another version seldom shows more, so those come last."""
    first: dict[tuple[str, str], Step] = {}
    by_cost = sorted(steps, key=lambda step: step.seconds)
    for step in by_cost:
        first.setdefault((step.scenario, step.name), step)
    return sorted(by_cost, key=lambda step: first[step.scenario, step.name] is not step)


def _functions_by_file() -> dict[Path, list[FunctionType]]:
    resolved = cache(lambda filename: Path(filename).resolve())
    functions = defaultdict(list)
    for candidate in gc.get_objects():
        if type(candidate) is FunctionType:
            functions[resolved(candidate.__code__.co_filename)].append(candidate)
    return functions


def _swap_code(functions: list[FunctionType], module_code: CodeType) -> bool:
    """Give the live ``functions`` of a module their code from ``module_code``, and tell whether that was possible."""
    codes = defaultdict(list)
    for code in _nested_codes(module_code):
        codes[code.co_qualname, code.co_firstlineno].append(code)
    for function in functions:
        candidates = codes[function.__code__.co_qualname, function.__code__.co_firstlineno]
        if len(candidates) != 1 or candidates[0].co_freevars != function.__code__.co_freevars:
            return False
        function.__code__ = candidates[0]
    return bool(functions)


def _nested_codes(code: CodeType) -> Iterator[CodeType]:
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield constant
            yield from _nested_codes(constant)
