"""Measures which recorded steps run each statement, and in which each condition is true or false.

Calls that are compiled into the modules note that. They cost a fraction of what ``sys.settrace`` does.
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
from pathlib import Path
from types import CodeType, ModuleType
from typing import Any, Final, NamedTuple

from recorder.mutation.bugs import is_condition, is_idle
from recorder.mutation.children import Died, limit_time, run_in_children
from recorder.mutation.importing import compiled, import_afresh
from recorder.mutation.sources import Source
from recorder.yaml_lines import ScenarioError

Line = tuple[str, int]
"""A module's name, and the first line of a statement in it."""

_PROBE: Final = "__recorder_reached__"
_CONDITION_PROBE: Final = "__recorder_tested__"
_MOST_SECONDS: Final = 120.0


class Step(NamedTuple):
    """One recorded step that passes. ``case`` is from ``cases.load``, and ``seconds`` is its CPU time."""

    tool: str
    scenario: str
    version: str
    name: str
    seconds: float
    case: bytes

    def __str__(self) -> str:
        return f"{self.tool}/{self.scenario} {self.version}, step {self.name}"


@dataclass
class Reach:
    """What the replays run."""

    steps: list[Step] = field(default_factory=list)
    steps_by_line: dict[Line, list[Step]] = field(default_factory=lambda: defaultdict(list))
    steps_by_truth: dict[str, list[Step]] = field(default_factory=lambda: defaultdict(list))
    at_import: set[Line] = field(default_factory=set)
    modules: set[str] = field(default_factory=set)
    """All that the replays import."""

    def has(self, source: Source, line: int) -> bool:
        """Tell whether any replay runs the statement that starts at ``line``."""
        return (source.module, line) in self.steps_by_line or (
            source.module,
            line,
        ) in self.at_import

    def steps_where(self, source: Source, condition: ast.expr, *, truth: bool) -> list[Step]:
        """Return the steps in which ``condition`` had this ``truth`` at least once."""
        return self.steps_by_truth.get(_truth_key(source, condition, truth=truth), [])

    def unreached(self, source: Source, block: ast.AST) -> Iterator[ast.stmt]:
        """Yield the outermost statements in ``block`` that no replay runs."""
        for statements in _blocks(block):
            for statement in statements:
                if is_idle(statement) or isinstance(statement, ast.Import | ast.ImportFrom):
                    continue
                if self.has(source, statement.lineno) or isinstance(
                    statement, ast.FunctionDef | ast.ClassDef
                ):
                    yield from self.unreached(source, statement)
                else:
                    yield statement


def measure(
    played: Sequence[tuple[Path, str]],
    sources: Collection[Source],
    packages: frozenset[str],
    jobs: int,
) -> Reach:
    """Replay each scenario's file and version in ``played``. Raises ``ScenarioError`` if one fails without a bug."""
    reach = Reach()
    failures: list[str] = []
    tasks = [
        partial(_measure_share, played[start::jobs], sources, packages) for start in range(jobs)
    ]
    for _, result in run_in_children(tasks, jobs):
        if isinstance(result, Died):
            raise ScenarioError(
                "the replays hang or crash without a planted bug. Run pytest to see where"
            )
        steps, at_import, modules, failed = result
        for fields, lines, truths in steps:
            step = Step(*fields)
            reach.steps.append(step)
            for line in lines:
                reach.steps_by_line[line].append(step)
            for truth in truths:
                reach.steps_by_truth[truth].append(step)
        reach.at_import |= at_import
        reach.modules |= modules
        failures += failed
    if failures:
        heading = f"{len(failures)} replays fail without a planted bug. Make pytest pass first:"
        raise ScenarioError("\n  ".join([heading, *sorted(failures)[:10]]))
    return reach


def _measure_share(
    played: Sequence[tuple[Path, str]], sources: Collection[Source], packages: frozenset[str]
) -> Any:
    """Run in a child. Return plain values only: its classes are not the parent's."""
    lines: set[Line] = set()
    truths: set[str] = set()

    def note_truth(value: object, if_true: str, if_false: str) -> object:
        try:
            truths.add(if_true if value else if_false)
        except (TypeError, ValueError):  # the last operand of "or" need not have a truth
            truths.update((if_true, if_false))
        return value

    setattr(builtins, _PROBE, lines.add)
    setattr(builtins, _CONDITION_PROBE, note_truth)
    at_import = _divert_imports()
    cases = import_afresh(
        packages, {source.path: cache(partial(_with_probes, source)) for source in sources}
    )
    caches = _Caches({source.module for source in sources})
    steps, failed = [], []
    for file, version in played:
        limit_time(_MOST_SECONDS)
        label = f"{file.parent.name}/{file.stem} {version}"
        try:
            case, names = cases.load(file, version)
        except Exception as error:  # noqa: BLE001 - its classes were imported afresh, so none can be named here
            failed.append(f"{label}: {str(error).splitlines()[0]}")
            continue
        for name in names:
            caches.clear()
            lines.clear()
            truths.clear()
            started = time.process_time()
            if not cases.passes(case, name):
                failed.append(f"{label}, step {name}")
                break
            fields = (
                file.parent.name,
                file.stem,
                version,
                name,
                time.process_time() - started,
                case,
            )
            steps.append((fields, list(lines), list(truths)))
    return steps, at_import, set(sys.modules), failed


class _Caches:
    """The ``functools`` caches of some modules. A step that hits one would not seem to run the function."""

    def __init__(self, modules: set[str]) -> None:
        self._modules = modules
        self._module_count = 0
        self._caches: list[Any] = []
        gc.freeze()  # the search below then skips all that the parent made

    def clear(self) -> None:
        """Empty them."""
        if self._module_count != len(sys.modules):
            self._module_count = len(sys.modules)
            caches = (
                candidate for candidate in gc.get_objects() if type(candidate) is _lru_cache_wrapper
            )
            self._caches += [cached for cached in caches if cached.__module__ in self._modules]
            gc.freeze()
        for cached in self._caches:
            cached.cache_clear()


def _divert_imports() -> set[Line]:
    """Return a set that gets the lines that run during an import. They count for no step."""
    at_import: set[Line] = set()
    original, step_probe = SourceFileLoader.exec_module, getattr(builtins, _PROBE)
    running_imports = 0

    def exec_module(loader: SourceFileLoader, module: ModuleType) -> None:
        nonlocal running_imports
        running_imports += 1
        setattr(builtins, _PROBE, at_import.add)
        try:
            original(loader, module)
        finally:
            running_imports -= 1
            if not running_imports:  # threads may import at the same time, and end in any order
                setattr(builtins, _PROBE, step_probe)

    SourceFileLoader.exec_module = exec_module  # type: ignore[method-assign, assignment]
    return at_import


def _truth_key(source: Source, node: ast.expr, *, truth: bool) -> str:
    return f"{source.module}:{node.lineno}:{node.col_offset}:{node.end_lineno}:{node.end_col_offset}:{truth}"


def _add_condition_probes(source: Source) -> None:
    def probed(node: ast.expr) -> ast.expr:
        name = ast.Name(_CONDITION_PROBE, ast.Load())
        keys = [ast.Constant(_truth_key(source, node, truth=truth)) for truth in (True, False)]
        call = ast.Call(name, [node, *keys], [])
        for new_node in (name, *keys, call):
            ast.copy_location(new_node, node)
        return call

    for parent in [node for node in ast.walk(source.tree) if not is_idle(node)]:
        for name in ("test", "ifs", "values"):
            if (value := getattr(parent, name, None)) and is_condition(parent, name):
                setattr(
                    parent,
                    name,
                    list(map(probed, value)) if isinstance(value, list) else probed(value),
                )


def _with_probes(source: Source) -> CodeType:
    def add_probes(node: ast.AST) -> None:
        for statements in _blocks(node):
            for index, statement in reversed(list(enumerate(statements))):
                add_probes(statement)
                # Nothing may come before a docstring or a future import.
                if not is_idle(statement) and getattr(statement, "module", "") != "__future__":
                    line = ast.Constant((source.module, statement.lineno))  # type: ignore[arg-type]
                    probe = ast.Expr(ast.Call(ast.Name(_PROBE, ast.Load()), [line], []))
                    statements.insert(
                        index, ast.fix_missing_locations(ast.copy_location(probe, statement))
                    )

    _add_condition_probes(source)
    add_probes(source.tree)
    return compiled(source, source.tree)


def _blocks(node: ast.AST) -> Iterator[list[ast.stmt]]:
    """Yield the lists of statements directly in ``node``, in the order of the source."""
    for name in ("body", "handlers", "cases", "orelse", "finalbody"):
        block = getattr(node, name, [])
        if name in ("handlers", "cases"):
            yield from (clause.body for clause in block)
        else:
            yield block
