"""Brings the parts together: the chosen code, and what the chosen replays reach of it."""

import ast
from collections import defaultdict
from collections.abc import Iterator, Sequence
from pathlib import Path

from recorder.mutation import reach
from recorder.mutation.bugs import Bug, bugs_in, converters
from recorder.mutation.importing import OWN_PACKAGES
from recorder.mutation.sources import Source, Sources
from recorder.mutation.trials import Trial, Trials
from recorder.mutation.usage import Usage
from recorder.tools import version_numbers
from recorder.versions import versions
from recorder.yaml_lines import ScenarioError
from sluiceway.adapters.base import Adapter
from sluiceway.adapters.registry import find_adapter


class Survey:
    """Replays ``scenarios`` once, as far as their tools use the code at ``paths``. Raises ``ScenarioError``."""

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
        adapters = {tool: _adapter(tool) for tool in {file.parent.name for file in scenarios}}
        self.sources = Sources(adapters)
        self._selected = self.sources.select(paths, excluded)
        self._usage = Usage(self.sources.of_adapters, adapters)
        everything = (*self.sources.of_adapters, *self._selected)
        self._packages = OWN_PACKAGES | {source.package_root.stem for source in everything}
        tools = {tool for source in self._selected for tool in self._usage.tools_that_use(source)}
        played = [
            (file, version)
            for file in scenarios
            if file.parent.name in tools
            for version in _versions(file, newest=newest)
        ]
        self._reach = reach.measure(played, self._selected, self._packages, jobs)
        self._setup_lines = self._lines_only_for_setup()

    def bugs(self) -> list[Bug]:
        """Return every bug that can be planted in the chosen code."""
        names = converters({*self.sources.of_adapters, *self._selected})
        return [
            bug
            for source in self._selected
            for bug in bugs_in(source, names)
            if self._counts(source, bug.line)
        ]

    def unreached(self) -> dict[Source, list[ast.stmt]]:
        """Return the statements of the chosen code that no replay runs."""
        return {
            source: [
                node
                for node in self._reach.unreached(source, source.tree)
                if self._counts(source, node.lineno)
            ]
            for source in self._selected
        }

    def trials(self, bugs: Sequence[Bug]) -> Iterator[Trial]:
        """Yield the trial of each of ``bugs`` as it ends."""
        return Trials(self._reach, self._packages, self._usage.tools_that_use).run(bugs, self._jobs)

    def _counts(self, source: Source, line: int) -> bool:
        return line not in self._setup_lines[source] and any(
            line in lines for lines in self._selected[source]
        )

    def _lines_only_for_setup(self) -> dict[Source, set[int]]:
        """Return the lines that only ``init`` and ``check`` use. A replay that runs one refutes that."""
        setup_lines: dict[Source, set[int]] = defaultdict(set)
        for source, node in self._usage.setup_only():
            lines = range(node.lineno, (node.end_lineno or node.lineno) + 1)
            if not any((source.module, line) in self._reach.steps_by_line for line in lines):
                setup_lines[source].update(lines)
        return setup_lines


def _versions(scenario: Path, *, newest: bool) -> Sequence[str]:
    listed = versions(scenario.parent.parent, scenario.parent.name)
    return [max(listed, key=version_numbers)] if newest else listed


def _adapter(tool: str) -> Adapter:
    adapter = find_adapter(tool)
    if adapter is None:
        raise ScenarioError(
            f"no adapter for {tool} is installed: install its package, as with pip install -e ."
        )
    return adapter
