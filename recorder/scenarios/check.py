"""Finds the mistakes of a scenario that show in its files: its steps are gone through without a tool or a cluster."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path

from recorder.providers import mirror, pulumi_home, shelf
from recorder.scenarios import workdir
from recorder.scenarios.model import ActionStep, Outside, Publish, Scenario, ScenarioError
from recorder.scenarios.player import WrongStacks, chosen, discover_stacks
from recorder.services.catalog import SERVICES
from recorder.tools import PULUMI_SDK, get_tool
from recorder.versions import all_versions, outside_tool
from recorder.yaml_lines import format_problems
from sluiceway.adapters.registry import BUILT_IN
from sluiceway.config.discovery import Discovered
from sluiceway.config.file_checks import parse_key_path
from sluiceway.model.stacks import Stack
from sluiceway.processes.temp_dirs import private_directory
from sluiceway.recordings.reading import read_files


@dataclass(frozen=True, slots=True)
class Checkout:
    """The repo as a step sees it: its files, and the stacks and configuration that they define."""

    files: dict[str, bytes]
    discovered: Discovered


Checkouts = dict[str, Checkout]
"""The checkout of each recorded step, by the step's name."""


def check_scenario(scenario: Scenario, versions: Iterable[str] = ()) -> Checkouts:
    """Go through ``scenario``, and return the checkouts whose files its recordings must hold.

    Raises :class:`ScenarioError`, with file and line, when it can't be played with ``versions``.
    """
    checkouts: Checkouts = {}
    discovered: Discovered | None = None  # valid until a step changes a file
    _check_services(scenario)
    with private_directory() as scratch:
        root = scratch / "root"
        workdir.create(scenario, root)
        for index, step in enumerate(scenario.steps):
            if isinstance(step, ActionStep):
                discovered = discovered or _discover(scenario, index, root)
                _check_stacks(scenario, index, step, discovered.stacks)
                if step.recorded:
                    checkouts[step.name] = Checkout(read_files(root), discovered)
            elif isinstance(step, Publish):
                if not (root / step.chart / "Chart.yaml").is_file():
                    raise ScenarioError(
                        f"{scenario.where('steps', index)}: {step.chart} holds no Chart.yaml"
                    )
            elif not isinstance(step, Outside):
                with scenario.at("steps", index):
                    workdir.apply_step(step, root)
                discovered = None
    for version in versions:
        resolve_tools(scenario, version)
    return checkouts


def _check_services(scenario: Scenario) -> None:
    """Refuse the use of a service that is not started: the recording would hold a failed look-up of its name."""
    for key, entries in (("stacks", scenario.stacks), ("steps", scenario.steps)):
        for index, entry in enumerate(entries):
            for name, service in SERVICES.items():
                used = (
                    entry.to == name
                    if isinstance(entry, Publish)
                    else f"://{service.address}" in str(entry)
                )
                if used and name not in scenario.services:
                    raise ScenarioError(
                        f"{scenario.where(key, index)}: {name} is not started: add it to services"
                    )


def _discover(scenario: Scenario, index: int, root: Path) -> Discovered:
    try:
        return discover_stacks(root)
    except WrongStacks as wrong:
        # After a step has changed sluiceway.yaml, its keys are no longer those of the scenario's own stacks.
        changed = any(
            getattr(step, "file", "") == workdir.CONFIG for step in scenario.steps[:index]
        )
        lines = [
            f"{scenario.where(*parse_key_path(it.key))}: at step {index + 1}, {it.key}: {it.problem}"
            if scenario.stacks and not changed and it.file == workdir.CONFIG
            else f"{scenario.where('steps', index)}: {format_problems([it])}"
            for it in wrong.problems
        ]
        raise ScenarioError("\n".join(lines)) from None


def _check_stacks(
    scenario: Scenario, index: int, ask: ActionStep, stacks: tuple[Stack, ...]
) -> None:
    with scenario.at("steps", index, "stack"):
        for stack in chosen(ask, stacks):
            # Only the scenario's tool is on PATH. Another package's adapter may well run it under another name.
            if stack.tool != scenario.tool and stack.tool in {
                *BUILT_IN,
                *all_versions(scenario.home / "scenarios"),
            }:
                raise ScenarioError(
                    f"the stack {stack.id} needs {stack.tool}, but scenarios/{scenario.tool}/ is for {scenario.tool}"
                )


def resolve_tools(scenario: Scenario, version: str) -> dict[str, tuple[str, str]]:
    """Return the tool and version behind each name that ``scenario`` runs when it is recorded with ``version``."""
    found = dict.fromkeys(
        (scenario.tool, get_tool(scenario.tool).program), (scenario.tool, version)
    )
    for index, name in _programs(scenario):
        if name not in found:
            tool = outside_tool(scenario.home / "scenarios", name, scenario.tool, version)
            if tool is None:
                raise ScenarioError(
                    f"{scenario.where('steps', index)}: {name} is no tool that scenarios/versions.yaml lists "
                    f"for use with {scenario.tool} {version}"
                )
            found[name] = tool
    return found


def _programs(scenario: Scenario) -> Iterator[tuple[int, str]]:
    """Yield each tool that a step runs beside the adapter, with the step's index."""
    for index, step in enumerate(scenario.steps):
        for each in step.meanwhile if isinstance(step, ActionStep) else [step]:
            if isinstance(each, Publish):
                yield index, "helm"
            elif isinstance(each, Outside) and each.argv[0] != shelf.PROGRAM:
                yield index, each.argv[0]


def list_providers(scenario: Scenario) -> list[str]:
    """Return the providers that the scenario's example or steps name; for Pulumi, what runs its provider."""
    if scenario.tool == pulumi_home.TOOL:
        return [PULUMI_SDK]
    if scenario.tool not in mirror.TOOLS:
        return []
    files = read_files(scenario.home / "examples" / scenario.example).values()
    return mirror.find_providers(
        [repr(scenario.steps), *(data.decode(errors="replace") for data in files)]
    )
