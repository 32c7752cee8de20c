"""Finds a scenario's mistakes without running a tool, and works out which tools it needs.

The check is a dry run on a temporary copy of the example. It applies the steps that change files,
and reads the configuration at each step in which Sluiceway would.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path

from recorder.providers import mirror, pulumi_home, shelf
from recorder.scenarios import workdir
from recorder.scenarios.model import Scenario
from recorder.scenarios.player import InvalidConfigError, discover_stacks, select_stacks
from recorder.scenarios.steps import ActionStep, FileStep, Outside, Publish
from recorder.services.catalog import SERVICES
from recorder.tools import PULUMI_SDK, get_tool
from recorder.versions import all_versions, outside_tool
from recorder.yaml_lines import ScenarioError, format_problems
from sluiceway.adapters.registry import BUILT_IN
from sluiceway.config.discovery import Discovered
from sluiceway.config.file_checks import parse_key_path
from sluiceway.model.stacks import Problem, Stack
from sluiceway.processes.temp_dirs import private_directory
from sluiceway.recordings.reading import read_files


@dataclass(frozen=True, slots=True)
class Checkout:
    """The repo as a step sees it: its files, and the stacks and configuration that they define."""

    files: dict[str, bytes]
    discovered: Discovered | None
    """None for a ``check`` step, which reads the configuration itself."""


Checkouts = dict[str, Checkout]
"""The checkout of each recorded step, keyed by the step's name."""


def check_scenario(scenario: Scenario, versions: Iterable[str] = ()) -> Checkouts:
    """Check ``scenario``, and return the checkouts whose files its recordings must contain.

    Raise a ``ScenarioError`` with file and line if it can't be played with each of ``versions``.
    """
    _check_services(scenario)
    with private_directory() as scratch:
        checkouts = _dry_run(scenario, scratch / "root")
    for version in versions:
        resolve_tools(scenario, version)
    return checkouts


def _check_services(scenario: Scenario) -> None:
    """Reject the use of a service that is not started, which would record a failed DNS lookup."""
    for key, entries in (("stacks", scenario.stacks), ("steps", scenario.steps)):
        for index, entry in enumerate(entries):
            for name in _find_used_services(entry):
                if name not in scenario.services:
                    location = scenario.location(key, index)
                    raise ScenarioError(f"{location}: {name} is not started: add it to services")


def _find_used_services(stack_or_step: object) -> list[str]:
    if isinstance(stack_or_step, Publish):
        return [stack_or_step.to]
    text = str(stack_or_step)
    return [name for name, service in SERVICES.items() if f"://{service.address}" in text]


def _dry_run(scenario: Scenario, root: Path) -> Checkouts:
    workdir.create(scenario, root)
    checkouts: Checkouts = {}

    # The stacks are discovered again only after a step has changed a file.
    discovered: Discovered | None = None
    for index, step in enumerate(scenario.steps):
        if isinstance(step, ActionStep) and step.action == "check":
            checkouts[step.name] = Checkout(read_files(root), None)

        elif isinstance(step, ActionStep):
            discovered = discovered or _discover(scenario, index, root)
            with scenario.locate_errors("steps", index, "stack"):
                for stack in select_stacks(step, discovered.stacks):
                    _check_stack_tool(scenario, stack)
            if step.recorded:
                checkouts[step.name] = Checkout(read_files(root), discovered)

        elif isinstance(step, Publish):
            if not (root / step.chart / "Chart.yaml").is_file():
                location = scenario.location("steps", index)
                raise ScenarioError(f"{location}: {step.chart} has no Chart.yaml")

        elif isinstance(step, FileStep):
            with scenario.locate_errors("steps", index):
                workdir.apply_step(step, root)
            discovered = None
    return checkouts


def _discover(scenario: Scenario, step_index: int, root: Path) -> Discovered:
    try:
        return discover_stacks(root)
    except InvalidConfigError as error:
        lines = [_locate_problem(scenario, step_index, problem) for problem in error.problems]
        raise ScenarioError("\n".join(lines)) from None


def _locate_problem(scenario: Scenario, step_index: int, problem: Problem) -> str:
    """Describe a problem of the configuration, at the line of the scenario that is to blame."""
    # sluiceway.yaml mirrors the scenario's own ``stacks`` until a step changes it.
    earlier_steps = scenario.steps[:step_index]
    config_was_changed = any(
        isinstance(step, FileStep) and step.file == workdir.CONFIG for step in earlier_steps
    )
    if scenario.stacks and not config_was_changed and problem.file == workdir.CONFIG:
        location = scenario.location(*parse_key_path(problem.key))
        return f"{location}: at step {step_index + 1}, {problem.key}: {problem.problem}"

    return f"{scenario.location('steps', step_index)}: {format_problems([problem])}"


def _check_stack_tool(scenario: Scenario, stack: Stack) -> None:
    """Reject a stack that needs another known tool, because only the scenario's is on PATH."""
    if stack.tool == scenario.tool:
        return

    # An unknown name is fine: another package's adapter may run the scenario's tool.
    known_tools = {*BUILT_IN, *all_versions(scenario.home / "scenarios")}
    if stack.tool in known_tools:
        raise ScenarioError(
            f"the stack {stack.id} needs {stack.tool}, "
            f"but scenarios/{scenario.tool}/ is for {scenario.tool}"
        )


def resolve_tools(scenario: Scenario, version: str) -> dict[str, tuple[str, str]]:
    """Map each program that runs while ``version`` is recorded to its tool and version."""
    # A tool's program can have another name than the tool: opentofu is run as tofu.
    main_programs = (scenario.tool, get_tool(scenario.tool).program)
    tools_by_program = dict.fromkeys(main_programs, (scenario.tool, version))

    for index, program in _list_outside_programs(scenario):
        if program in tools_by_program:
            continue
        tool = outside_tool(scenario.home / "scenarios", program, scenario.tool, version)
        if tool is None:
            raise ScenarioError(
                f"{scenario.location('steps', index)}: {program} is not a tool that "
                f"scenarios/versions.yaml lists for use with {scenario.tool} {version}"
            )
        tools_by_program[program] = tool
    return tools_by_program


def _list_outside_programs(scenario: Scenario) -> Iterator[tuple[int, str]]:
    """Yield the step's index and the program for each command that no adapter runs."""
    for index, step in enumerate(scenario.steps):
        substeps = step.meanwhile if isinstance(step, ActionStep) else [step]
        for substep in substeps:
            if isinstance(substep, Publish):
                yield index, "helm"
            elif isinstance(substep, Outside) and substep.argv[0] != shelf.PROGRAM:
                yield index, substep.argv[0]


def list_providers(scenario: Scenario) -> list[str]:
    """Return the providers that the example or the steps name. Pulumi needs its SDK instead."""
    if scenario.tool == pulumi_home.TOOL:
        return [PULUMI_SDK]
    if scenario.tool not in mirror.TOOLS:
        return []

    example_files = read_files(scenario.home / "examples" / scenario.example)
    sources = [content.decode(errors="replace") for content in example_files.values()]
    return mirror.find_providers([repr(scenario.steps), *sources])
