"""Works out which tools recording requires, from ``versions.yaml`` and the scenarios."""

import re
from collections.abc import Iterable, Sequence
from pathlib import Path

from recorder import tools, versions
from recorder.providers import mirror, pulumi_home
from recorder.scenarios.check import list_providers, resolve_tools
from recorder.scenarios.model import Scenario
from recorder.services.catalog import SERVICES
from recorder.yaml_lines import ScenarioError

Requirement = tuple[str, str]
"""A tool's name and its wanted version, as the arguments of ``tools.find``."""

# A command-line argument such as `helm`, `helm=4` or `helm=v4.2.0`.
_TOOL_ARGUMENT = re.compile(r"(?P<tool>\w[\w.-]*)(?:=v?(?P<version>\d+(?:\.\d+){0,2}))?")


def for_all_versions(home: Path) -> list[Requirement]:
    """Return the tools that record every version of the project in ``home``, on any cluster."""
    directory = versions.find_directory(home)
    wanted_by_tool: dict[str, list[str]] = {}
    for tool, version in versions.all_tools(directory):
        wanted_by_tool.setdefault(tool, []).append(version.removeprefix("v"))

    requirements = []
    for tool, wanted_versions in wanted_by_tool.items():
        wanted_versions.sort(key=tools.version_numbers)
        requirements += [(tool, wanted) for wanted in wanted_versions]

    if "helm" in wanted_by_tool:
        requirements += _for_helpers(tools.PLUGIN, "crane")
    if any(tool in wanted_by_tool for tool in mirror.TOOLS):
        requirements += _for_helpers(*tools.PROVIDERS, "rclone")
    if tools.TERRAGRUNT in wanted_by_tool:
        requirements.append(tools.WRAPPED_BY_TERRAGRUNT)
    if pulumi_home.TOOL in wanted_by_tool:
        requirements += _for_helpers(tools.PULUMI_SDK)

    minors = versions.minors(directory)
    if minors:
        requirements += _for_cluster("local", minors)
        requirements += _for_cluster("kind", minors)
    return list(dict.fromkeys(requirements))


def for_names(home: Path, arguments: Iterable[str]) -> list[Requirement]:
    """Return the tools that command-line arguments name.

    ``helm=4.2.0`` means that version, and ``helm`` means each version that the project uses.
    """
    requirements: list[Requirement] = []
    for argument in arguments:
        match = _TOOL_ARGUMENT.fullmatch(argument)
        if match is None:
            raise ScenarioError(f"{argument} is not a valid tool: write helm or helm=4.2.0")

        if match["version"]:
            requirements.append((match["tool"], match["version"]))
        else:
            listed = [(tool, wanted) for tool, wanted in for_all_versions(home) if tool == argument]
            requirements += listed or _for_helpers(argument)
    return requirements


def for_recording(scenario: Scenario, version: str, cluster_kind: str) -> list[Requirement]:
    """Return the tools that record ``scenario`` with one ``version`` of its tool."""
    requirements = []
    for tool, tool_version in resolve_tools(scenario, version).values():
        requirements.append((tool, tool_version.removeprefix("v")))

    if any(tool == "helm" for tool, _ in requirements):
        requirements += _for_helpers(tools.PLUGIN)
    if scenario.tool == tools.TERRAGRUNT:
        requirements.append(tools.WRAPPED_BY_TERRAGRUNT)
    requirements += _for_helpers(*list_providers(scenario))
    if scenario.needs_sops:
        requirements += _for_helpers("sops")

    service_programs = {SERVICES[name].process[0] for name in scenario.services}
    requirements += _for_helpers(*sorted(service_programs - {"python"}))

    if scenario.needs_cluster:
        requirements += _for_scenario_cluster(scenario, version, cluster_kind)
    return requirements


def matrix_entry(scenarios: Sequence[Scenario], version: str) -> dict[str, str]:
    """Return the workflow matrix entry that records one tool's ``scenarios`` on kind.

    The entry has the version of each program under the name that the scenarios use for it. Its
    ``needs`` are the arguments for ``tools --install``.
    """
    entry = {}
    install_arguments = []
    for scenario in scenarios:
        for program, (_, program_version) in resolve_tools(scenario, version).items():
            entry[program] = program_version
        for tool, wanted in for_recording(scenario, version, "kind"):
            install_arguments.append(tools.format_requirement(tool, wanted))

    needs = " ".join(dict.fromkeys(install_arguments))
    return {**entry, "tool": scenarios[0].tool, "version": version, "needs": needs}


def _for_scenario_cluster(scenario: Scenario, version: str, cluster_kind: str) -> list[Requirement]:
    directory = scenario.home / "scenarios"
    minor = versions.server_minor(directory, scenario.tool, version)
    if minor is None:
        return []

    requirements = _for_cluster(cluster_kind, [minor])
    if cluster_kind == "kind":
        # The recorder uses kubectl to wait for kind's node.
        kubectl = versions.outside_tool(directory, "kubectl", scenario.tool, version)
        wanted = kubectl.version.removeprefix("v") if kubectl else minor
        requirements.append(("kubectl", wanted))
    return requirements


def _for_cluster(cluster_kind: str, minors: Sequence[str]) -> list[Requirement]:
    if cluster_kind == "kind":
        return _for_helpers("docker", "kind")
    control_plane = [(name, minor) for name in tools.CONTROL_PLANE for minor in minors]
    return control_plane + _for_helpers("etcd", "kwok")


def _for_helpers(*names: str) -> list[Requirement]:
    return [(name, tools.FLOORS.get(name, "")) for name in names]
