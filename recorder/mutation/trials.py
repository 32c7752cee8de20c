"""Plants each bug in a child process, and replays the steps that reach it until one fails."""

import gc
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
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
from recorder.mutation.importing import compile_tree, reimport
from recorder.mutation.reach import Reach, Step
from recorder.mutation.sources import Source
from recorder.yaml_lines import ScenarioError

Outcome = Literal["caught", "missed", "unreached"]

# A step hangs if it needs this much CPU time on top of ten times its own. It may have to import.
_EXTRA_SECONDS: Final = 3.0
# A few steps are replayed although the bug's gate is closed in them, because evaluating a dropped
# condition may have had a side effect.
_STEPS_WITH_CLOSED_GATE: Final = 3


@dataclass(frozen=True)
class Trial:
    """The result of planting one bug."""

    bug: Bug
    outcome: Outcome
    caught_by: str = ""
    """The step that failed, or ``a hang``, ``a crash`` or ``an import``."""


class TrialRunner:
    """Tries bugs in forked children.

    This process imports everything that the replays need, so that the children don't have to. It
    replays nothing itself, so they start with empty caches.
    """

    def __init__(
        self, reach: Reach, packages: frozenset[str], tools_that_use: Callable[[Source], set[str]]
    ) -> None:
        self._reach = reach
        self._packages = packages
        self._tools_that_use = tools_that_use
        for module in sorted(reach.imported_modules):
            # Some entries of sys.modules are created by other modules, and can't be imported.
            with suppress(ImportError):
                import_module(module)
        self._functions_by_file = _find_live_functions()
        # A garbage collection in a child would copy every page of memory.
        gc.freeze()

    def run(self, bugs: Sequence[Bug], jobs: int) -> Iterator[Trial]:
        """Yield the trial of each bug as soon as it ends."""
        reached_bugs = []
        for bug in bugs:
            if self._reach.is_reached(bug.source, bug.statement_line):
                reached_bugs.append(bug)
            else:
                yield Trial(bug, "unreached")

        tasks = [partial(self._try_in_child, bug) for bug in reached_bugs]
        for index, result in run_in_children(tasks, jobs):
            bug = reached_bugs[index]
            if isinstance(result, Died):
                yield Trial(bug, "caught", "a hang" if result.is_timeout else "a crash")
            elif isinstance(result, Exception):
                location = f"{bug.source.label}:{bug.line}"
                raise ScenarioError(f"{location}: {bug.new_code} can't be planted: {result}")
            else:
                yield Trial(bug, "caught" if result else "missed", result)

    def _try_in_child(self, bug: Bug) -> str | Exception:
        """Return the first step that fails, an empty string if none does, or a compile error."""
        try:
            code = compile_tree(bug.source, bug.plant())
        except (SyntaxError, TypeError, ValueError) as error:
            return error

        line = (bug.source.module, bug.statement_line)
        runs_on_import = not bug.is_in_function or line in self._reach.import_lines
        steps = self._steps_after_import(bug) if runs_on_import else self._steps_through_gate(bug)

        passes = cases.passes
        if runs_on_import or not _swap_code(self._functions_by_file[bug.source.path], code):
            limit_time(10 * _EXTRA_SECONDS)
            try:
                passes = reimport(self._packages, {bug.source.path: lambda: code}).passes
            except Exception:  # noqa: BLE001 - it would fail every test
                return "an import"

        for step in steps:
            limit_time(_EXTRA_SECONDS + 10 * step.cpu_seconds)
            if not passes(step.case, step.name):
                return str(step)
        return ""

    def _steps_after_import(self, bug: Bug) -> list[Step]:
        """Return all steps of the module's tools, starting with those that run the module."""
        likely_steps: set[Step] = set()
        for (module, _), steps in self._reach.steps_by_line.items():
            if module == bug.source.module:
                likely_steps.update(steps)

        tools = self._tools_that_use(bug.source)
        other_steps = [
            step for step in self._reach.steps if step.tool in tools and step not in likely_steps
        ]
        return _sort_by_cost(likely_steps) + _sort_by_cost(other_steps)

    def _steps_through_gate(self, bug: Bug) -> list[Step]:
        """Return the steps that run the bug's line, mainly those in which its gate is open."""
        steps = _sort_by_cost(self._reach.steps_by_line[bug.source.module, bug.statement_line])
        if bug.gate is None:
            return steps

        open_steps: set[Step] = set()
        for truth in (True, False):
            if bug.gate.truth in (None, truth):
                open_steps.update(
                    self._reach.steps_where(bug.source, bug.gate.condition, truth=truth)
                )
        closed_steps = [step for step in steps if step not in open_steps]
        return [step for step in steps if step in open_steps] + closed_steps[
            :_STEPS_WITH_CLOSED_GATE
        ]


def _sort_by_cost(steps: Iterable[Step]) -> list[Step]:
    """Sort cheapest first, but put other versions of a step last: they seldom show more."""
    first_versions: dict[tuple[str, str], Step] = {}
    other_versions = []
    for step in sorted(steps, key=lambda step: step.cpu_seconds):
        if (step.scenario, step.name) in first_versions:
            other_versions.append(step)
        else:
            first_versions[step.scenario, step.name] = step
    return [*first_versions.values(), *other_versions]


def _find_live_functions() -> dict[Path, list[FunctionType]]:
    resolve = cache(lambda filename: Path(filename).resolve())
    functions = defaultdict(list)
    for candidate in gc.get_objects():
        if type(candidate) is FunctionType:
            functions[resolve(candidate.__code__.co_filename)].append(candidate)
    return functions


def _swap_code(functions: list[FunctionType], module_code: CodeType) -> bool:
    """Replace the code of a module's live functions. Return False if one can't be matched."""
    codes = defaultdict(list)
    for code in _walk_code_objects(module_code):
        codes[code.co_qualname, code.co_firstlineno].append(code)
    for function in functions:
        candidates = codes[function.__code__.co_qualname, function.__code__.co_firstlineno]
        if len(candidates) != 1 or candidates[0].co_freevars != function.__code__.co_freevars:
            return False
        function.__code__ = candidates[0]
    return bool(functions)


def _walk_code_objects(code: CodeType) -> Iterator[CodeType]:
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield constant
            yield from _walk_code_objects(constant)
