"""The step ``check``, which reads the repo as ``sluiceway check`` does, apart from its workflows.

It runs no tool. An invalid configuration is its result, and not a mistake in the scenario.
"""

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from recorder.scenarios.workdir import CONFIG
from sluiceway.commands.project import Project
from sluiceway.commands.stack_checks import check_stacks
from sluiceway.config.discovery import Discovered, discover
from sluiceway.model.stacks import Problem
from sluiceway.reports.json import stacks_document
from sluiceway.reports.text import problem_lines


def check_config(root: Path, environment: Mapping[str, str]) -> dict[str, Any]:
    """Return the errors and warnings, and the stacks if the configuration can be loaded."""
    discovered = discover(root)
    if not isinstance(discovered, Discovered):
        return {"stack": CONFIG, "problems": _describe_problems(discovered, "error", root)}

    project = Project(root, "", discovered.config, discovered.stacks, warnings=(), replay=None)
    errors, stack_warnings = check_stacks(project, environment)
    warnings = [*discovered.warnings, *discovered.remarks, *stack_warnings]
    return {
        "stack": CONFIG,
        "problems": [
            *_describe_problems(errors, "error", root),
            *_describe_problems(warnings, "warning", root),
        ],
        "stacks": _describe_stacks(discovered),
    }


def _describe_stacks(discovered: Discovered) -> list[dict[str, Any]]:
    """Return the output of ``sluiceway stacks``, with more about implied dependencies."""
    documents: list[dict[str, Any]] = stacks_document(discovered.stacks)["stacks"]
    for stack, document in zip(discovered.stacks, documents, strict=True):
        if stack.implied_source_ids:
            document["readsOutputsOf"] = list(stack.implied_source_ids)
        if stack.id in discovered.ids_with_unknown_dependencies:
            document["hasOpenDependencies"] = True
    return documents


def _describe_problems(problems: Sequence[Problem], level: str, root: Path) -> list[dict[str, Any]]:
    """Quote the line of ``sluiceway.yaml`` too, so that a reader can tell the cases apart."""
    config = root / CONFIG
    config_lines = config.read_bytes().splitlines() if config.is_file() else []

    descriptions = []
    for problem, line in zip(problems, problem_lines(problems, level), strict=True):
        text = line.text
        if problem.file == CONFIG and 0 < problem.line <= len(config_lines):
            text += f"\n  | {config_lines[problem.line - 1].decode(errors='replace').strip()}"
        location = {"file": problem.file, "line": problem.line, "key": problem.key}
        descriptions.append({"level": level, **location, "text": text})
    return descriptions
