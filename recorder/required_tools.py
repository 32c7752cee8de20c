"""Which tools recording takes, derived from ``versions.yaml`` and the scenarios."""

import re
from collections.abc import Iterable, Sequence
from pathlib import Path

from recorder import tools, versions
from recorder.providers import mirror, pulumi_home
from recorder.scenarios.check import providers_of, tools_of
from recorder.scenarios.model import Scenario
from recorder.services.catalog import SERVICES
from recorder.yaml_lines import ScenarioError

Requirement = tuple[str, str]
"""A tool and the version wanted of it, as ``tools.find`` takes them."""


def for_all_versions(home: Path) -> list[Requirement]:
    """Return the tools for every version that applies in ``home``, on either kind of cluster."""
    scenarios = versions.find_directory(home)
    needed = [(tool, version[1:]) for tool, version in versions.all_tools(scenarios)]
    order = list(dict(needed))
    needed.sort(key=lambda need: (order.index(need[0]), tools.version_numbers(need[1])))
    needed += _helpers(tools.PLUGIN, "crane") if "helm" in order else []
    needed += _helpers(*tools.PROVIDERS, "rclone") if set(mirror.TOOLS) & set(order) else []
    needed += _helpers(tools.PULUMI_SDK) if pulumi_home.TOOL in order else []
    if minors := versions.minors(scenarios):
        needed += _of_cluster("local", minors) + _of_cluster("kind", minors)
    return list(dict.fromkeys(needed))


def for_names(home: Path, names: Iterable[str]) -> list[Requirement]:
    """Return the tools that ``names`` mean: ``helm=4.2.0`` is that one, ``helm`` each that ``home`` calls for."""
    needed: list[Requirement] = []
    for name in names:
        match = re.fullmatch(r"(\w[\w.-]*)(?:=v?(\d+(?:\.\d+){0,2}))?", name)
        if match is None:
            raise ScenarioError(f"{name} names no tool: write it as helm or helm=4.2.0")
        if match[2]:
            needed.append((match[1], match[2]))
        else:
            needed += [need for need in for_all_versions(home) if need[0] == name] or _helpers(name)
    return needed


def for_recording(scenario: Scenario, version: str, cluster: str) -> list[Requirement]:
    """Return the tools that recording ``scenario`` with ``version`` on that kind of ``cluster`` takes."""
    needed = [(tool, its[1:]) for tool, its in tools_of(scenario, version).values()]
    needed += _helpers(tools.PLUGIN) if "helm" in dict(needed) else []
    needed += _helpers(*providers_of(scenario))
    needed += _helpers(
        *sorted({SERVICES[name].process[0] for name in scenario.services} - {"python"})
    )
    if scenario.needs_cluster and (
        minor := versions.server_minor(scenario.home / "scenarios", scenario.tool, version)
    ):
        needed += _of_cluster(cluster, [minor])
        if cluster == "kind":  # a kubectl asks whether the node is ready
            kubectl = versions.outside_tool(
                scenario.home / "scenarios", "kubectl", scenario.tool, version
            )
            needed.append(("kubectl", kubectl[1][1:] if kubectl else minor))
    return needed


def matrix_entry(scenarios: Sequence[Scenario], version: str) -> dict[str, str]:
    """Return a workflow's matrix entry for recording one tool's ``scenarios`` with ``version`` on kind.

    It has the version of each program under the name that the scenarios use, and under ``needs`` all the tools.
    """
    programs = {
        name: its for each in scenarios for name, (_, its) in tools_of(each, version).items()
    }
    needed = dict.fromkeys(
        tools.format_requirement(*need)
        for each in scenarios
        for need in for_recording(each, version, "kind")
    )
    return {**programs, "tool": scenarios[0].tool, "version": version, "needs": " ".join(needed)}


def _of_cluster(cluster: str, minors: Sequence[str]) -> list[Requirement]:
    if cluster == "kind":
        return _helpers("docker", "kind")
    return [(name, minor) for name in tools.CONTROL_PLANE for minor in minors] + _helpers(
        "etcd", "kwok"
    )


def _helpers(*names: str) -> list[Requirement]:
    return [(name, tools.FLOORS.get(name, "")) for name in names]
