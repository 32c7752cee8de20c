"""Connects the selected code with what the selected replays reach of it."""

import ast
from collections import defaultdict
from collections.abc import Iterator, Sequence
from pathlib import Path

from recorder.mutation import reach
from recorder.mutation.bugs import Bug, find_bugs, find_converters
from recorder.mutation.importing import OWN_PACKAGES
from recorder.mutation.sources import Source, Sources
from recorder.mutation.trials import Trial, TrialRunner
from recorder.mutation.usage import Usage
from recorder.tools import version_numbers
from recorder.versions import versions
from recorder.yaml_lines import ScenarioError
from sluiceway.adapters.base import Adapter
from sluiceway.adapters.registry import find_adapter


class Survey:
    """Replays the scenarios whose tools use the code at ``paths``, and then tries bugs in it."""

    def __init__(
        self,
        scenarios: Sequence[Path],
        paths: Sequence[str],
        excluded: Sequence[str],
        *,
        jobs: int,
        newest: bool,
    ) -> None:
        self._jobs = jobs
        adapters = {tool: _load_adapter(tool) for tool in {file.parent.name for file in scenarios}}
        self.sources = Sources(adapters)
        self._selection = self.sources.select(paths, excluded)
        self._all_sources = {*self.sources.adapter_sources, *self._selection}
        self._packages = OWN_PACKAGES | {source.package_root.stem for source in self._all_sources}
        self._usage = Usage(self.sources.adapter_sources, adapters)

        tools: set[str] = set()
        for source in self._selection:
            tools |= self._usage.tools_that_use(source)
        recordings = []
        for file in scenarios:
            if file.parent.name in tools:
                recordings += [(file, version) for version in _list_versions(file, newest=newest)]

        self._reach = reach.measure(recordings, self._selection, self._packages, jobs)
        self._setup_lines = self._find_setup_lines()

    def list_bugs(self) -> list[Bug]:
        """Return every bug that can be planted in the selected code."""
        converter_names = find_converters(self._all_sources)
        bugs = []
        for source in self._selection:
            candidates = find_bugs(source, converter_names)
            bugs += [bug for bug in candidates if self._is_selected(source, bug.line)]
        return bugs

    def find_unreached(self) -> dict[Source, list[ast.stmt]]:
        """Return the statements of the selected code that no replay runs."""
        unreached = {}
        for source in self._selection:
            nodes = self._reach.find_unreached(source, source.tree)
            unreached[source] = [node for node in nodes if self._is_selected(source, node.lineno)]
        return unreached

    def run_trials(self, bugs: Sequence[Bug]) -> Iterator[Trial]:
        runner = TrialRunner(self._reach, self._packages, self._usage.tools_that_use)
        return runner.run(bugs, self._jobs)

    def _is_selected(self, source: Source, line: int) -> bool:
        if line in self._setup_lines[source]:
            return False
        return any(line in line_range for line_range in self._selection[source])

    def _find_setup_lines(self) -> dict[Source, set[int]]:
        """Return the lines that only ``init`` and ``check`` use, unless a replay disproves that."""
        setup_lines: dict[Source, set[int]] = defaultdict(set)
        for source, node in self._usage.setup_only():
            lines = range(node.lineno, (node.end_lineno or node.lineno) + 1)
            if not any((source.module, line) in self._reach.steps_by_line for line in lines):
                setup_lines[source].update(lines)
        return setup_lines


def _list_versions(scenario_file: Path, *, newest: bool) -> Sequence[str]:
    listed = versions(scenario_file.parent.parent, scenario_file.parent.name)
    return [max(listed, key=version_numbers)] if newest else listed


def _load_adapter(tool: str) -> Adapter:
    adapter = find_adapter(tool)
    if adapter is None:
        raise ScenarioError(
            f"no adapter for {tool} is installed: install its package, as with pip install -e ."
        )
    return adapter
