"""Measures which recorded steps run each statement, and in which each condition is true or false.

The modules are compiled with probes, which are calls that record this. Probes cost a fraction of
what ``sys.settrace`` does.
"""

import ast
import builtins
import gc
import sys
import time
from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field
from functools import _lru_cache_wrapper, cache, partial
from importlib.machinery import SourceFileLoader
from itertools import chain
from pathlib import Path
from types import CodeType, ModuleType
from typing import Any, Final, NamedTuple

from recorder.mutation.bugs import has_no_effect, is_condition
from recorder.mutation.children import Died, limit_time, run_in_children
from recorder.mutation.importing import compile_tree, reimport
from recorder.mutation.sources import Source
from recorder.yaml_lines import ScenarioError

Line = tuple[str, int]
"""A module's name, and the first line of a statement in it."""

_LINE_PROBE: Final = "__recorder_reached__"
_CONDITION_PROBE: Final = "__recorder_tested__"
_MAX_SECONDS_PER_CASE: Final = 120.0


class Step(NamedTuple):
    """A recorded step that passes without a planted bug."""

    tool: str
    scenario: str
    version: str
    name: str
    cpu_seconds: float
    case: bytes
    """The scenario and its recording, from ``cases.load``."""

    def __str__(self) -> str:
        return f"{self.tool}/{self.scenario} {self.version}, step {self.name}"


@dataclass
class Reach:
    """The code that the replays run."""

    steps: list[Step] = field(default_factory=list)
    steps_by_line: dict[Line, list[Step]] = field(default_factory=lambda: defaultdict(list))
    steps_by_truth: dict[str, list[Step]] = field(default_factory=lambda: defaultdict(list))
    import_lines: set[Line] = field(default_factory=set)
    """The statements that run while a module is imported."""
    imported_modules: set[str] = field(default_factory=set)

    def is_reached(self, source: Source, line_number: int) -> bool:
        """Check whether any replay runs the statement that starts at this line."""
        line = (source.module, line_number)
        return line in self.steps_by_line or line in self.import_lines

    def steps_where(self, source: Source, condition: ast.expr, *, truth: bool) -> list[Step]:
        """Return the steps in which ``condition`` had this value at least once."""
        return self.steps_by_truth.get(_truth_key(source, condition, truth=truth), [])

    def find_unreached(self, source: Source, parent: ast.AST) -> Iterator[ast.stmt]:
        """Yield the outermost statements in ``parent`` that no replay runs."""
        for statement in chain.from_iterable(_statement_blocks(parent)):
            if has_no_effect(statement) or isinstance(statement, ast.Import | ast.ImportFrom):
                continue
            is_definition = isinstance(statement, ast.FunctionDef | ast.ClassDef)
            if is_definition or self.is_reached(source, statement.lineno):
                yield from self.find_unreached(source, statement)
            else:
                yield statement


def measure(
    recordings: Sequence[tuple[Path, str]],
    sources: Collection[Source],
    packages: frozenset[str],
    jobs: int,
) -> Reach:
    """Replay each pair of scenario file and version. Raise ``ScenarioError`` if one fails."""
    tasks = [
        partial(_measure_in_child, recordings[start::jobs], sources, packages)
        for start in range(jobs)
    ]
    reach = Reach()
    failures: list[str] = []
    for _, result in run_in_children(tasks, jobs):
        if isinstance(result, Died):
            raise ScenarioError(
                "the replays hang or crash without a planted bug. Run pytest to see where"
            )
        for measurement in result["steps"]:
            step = Step(**measurement["step"])
            reach.steps.append(step)
            for line in measurement["lines"]:
                reach.steps_by_line[line].append(step)
            for truth_key in measurement["truth_keys"]:
                reach.steps_by_truth[truth_key].append(step)
        reach.import_lines |= result["import_lines"]
        reach.imported_modules |= result["modules"]
        failures += result["failures"]

    if failures:
        heading = f"{len(failures)} replays fail without a planted bug. Make pytest pass first:"
        raise ScenarioError("\n  ".join([heading, *sorted(failures)[:10]]))
    return reach


def _measure_in_child(
    recordings: Sequence[tuple[Path, str]], sources: Collection[Source], packages: frozenset[str]
) -> dict[str, Any]:
    """Replay with probes. The result has only built-in types, as our classes are imported anew."""
    lines, truth_keys = _install_probes()
    import_lines = _separate_import_lines()
    replacements = {source.path: cache(partial(_compile_with_probes, source)) for source in sources}
    cases = reimport(packages, replacements)
    caches = _FunctionCaches({source.module for source in sources})

    measurements = []
    failures = []
    for file, version in recordings:
        limit_time(_MAX_SECONDS_PER_CASE)
        label = f"{file.parent.name}/{file.stem} {version}"
        try:
            case, step_names = cases.load(file, version)
        except Exception as error:  # noqa: BLE001 - the reimported classes are unknown here
            failures.append(f"{label}: {str(error).splitlines()[0]}")
            continue

        for name in step_names:
            caches.clear()
            lines.clear()
            truth_keys.clear()
            start_time = time.process_time()
            if not cases.passes(case, name):
                failures.append(f"{label}, step {name}")
                break
            cpu_seconds = time.process_time() - start_time
            step = Step(file.parent.name, file.stem, version, name, cpu_seconds, case)
            measurements.append(
                {"step": step._asdict(), "lines": list(lines), "truth_keys": list(truth_keys)}
            )

    return {
        "steps": measurements,
        "import_lines": import_lines,
        "modules": set(sys.modules),
        "failures": failures,
    }


class _FunctionCaches:
    """The ``functools`` caches of some modules. A hit would hide that a step needs the code."""

    def __init__(self, modules: set[str]) -> None:
        self._modules = modules
        self._module_count = 0
        self._caches: list[Any] = []
        # Frozen objects are not searched, so each search sees only those that are new.
        gc.freeze()

    def clear(self) -> None:
        if self._module_count != len(sys.modules):
            self._module_count = len(sys.modules)
            self._caches += [
                candidate
                for candidate in gc.get_objects()
                if type(candidate) is _lru_cache_wrapper and candidate.__module__ in self._modules
            ]
            gc.freeze()
        for function_cache in self._caches:
            function_cache.cache_clear()


def _install_probes() -> tuple[set[Line], set[str]]:
    """Define the probes as builtins, and return the sets of lines and truths that they fill."""
    lines: set[Line] = set()
    truth_keys: set[str] = set()

    def record_truth(value: object, true_key: str, false_key: str) -> object:
        try:
            truth_keys.add(true_key if value else false_key)
        except (TypeError, ValueError):
            # The last operand of "or" need not have a truth value.
            truth_keys.update((true_key, false_key))
        return value

    setattr(builtins, _LINE_PROBE, lines.add)
    setattr(builtins, _CONDITION_PROBE, record_truth)
    return lines, truth_keys


def _separate_import_lines() -> set[Line]:
    """Return a set that collects the lines that run during imports, which count for no step."""
    import_lines: set[Line] = set()
    original_exec_module = SourceFileLoader.exec_module
    step_probe = getattr(builtins, _LINE_PROBE)
    running_imports = 0

    def exec_module(loader: SourceFileLoader, module: ModuleType) -> None:
        nonlocal running_imports
        running_imports += 1
        setattr(builtins, _LINE_PROBE, import_lines.add)
        try:
            original_exec_module(loader, module)
        finally:
            # Threads may import at the same time, and finish in any order.
            running_imports -= 1
            if not running_imports:
                setattr(builtins, _LINE_PROBE, step_probe)

    SourceFileLoader.exec_module = exec_module  # type: ignore[method-assign, assignment]
    return import_lines


def _compile_with_probes(source: Source) -> CodeType:
    _add_condition_probes(source)
    _add_line_probes(source, source.tree)
    return compile_tree(source, source.tree)


def _add_condition_probes(source: Source) -> None:
    parents = [node for node in ast.walk(source.tree) if not has_no_effect(node)]
    for parent in parents:
        for field_name in ("test", "ifs", "values"):
            value = getattr(parent, field_name, None)
            if not value or not is_condition(parent, field_name):
                continue
            if isinstance(value, list):
                setattr(parent, field_name, [_wrap_condition(source, node) for node in value])
            else:
                setattr(parent, field_name, _wrap_condition(source, value))


def _wrap_condition(source: Source, condition: ast.expr) -> ast.expr:
    probe_name = ast.Name(_CONDITION_PROBE, ast.Load())
    keys = [ast.Constant(_truth_key(source, condition, truth=truth)) for truth in (True, False)]
    call = ast.Call(probe_name, [condition, *keys], [])
    for new_node in (probe_name, *keys, call):
        ast.copy_location(new_node, condition)
    return call


def _add_line_probes(source: Source, parent: ast.AST) -> None:
    for block in _statement_blocks(parent):
        probed_block: list[ast.stmt] = []
        for statement in block:
            _add_line_probes(source, statement)
            # Nothing may come before a docstring or a future import.
            if not has_no_effect(statement) and getattr(statement, "module", "") != "__future__":
                probed_block.append(_make_line_probe(source, statement))
            probed_block.append(statement)
        block[:] = probed_block


def _make_line_probe(source: Source, statement: ast.stmt) -> ast.stmt:
    line = ast.Constant((source.module, statement.lineno))  # type: ignore[arg-type]
    probe = ast.Expr(ast.Call(ast.Name(_LINE_PROBE, ast.Load()), [line], []))
    return ast.fix_missing_locations(ast.copy_location(probe, statement))


def _truth_key(source: Source, node: ast.expr, *, truth: bool) -> str:
    span = f"{node.lineno}:{node.col_offset}:{node.end_lineno}:{node.end_col_offset}"
    return f"{source.module}:{span}:{truth}"


def _statement_blocks(node: ast.AST) -> Iterator[list[ast.stmt]]:
    """Yield the lists of statements directly in ``node``, in source order."""
    yield getattr(node, "body", [])
    for clause in (*getattr(node, "handlers", []), *getattr(node, "cases", [])):
        yield clause.body
    yield getattr(node, "orelse", [])
    yield getattr(node, "finalbody", [])
