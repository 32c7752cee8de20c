"""Reads ``scenarios/versions.yaml``, which lists the tool versions to record and their servers.

An example of the file::

    kubectl: [v1.34.0, v1.37.1]
    helm: [v3.18.0, v4.3.0]
    servers:
      helm: {v3: "1.34", v4: "1.37"}
    outside: [helm-3.18.0]

Each function takes the directory that contains the file. If the file is invalid, it raises a
``ScenarioError`` with the line number.
"""

import re
from pathlib import Path
from typing import NamedTuple

from recorder.tools import TOOLS, satisfies, version_numbers
from recorder.yaml_lines import LocatedNode

FILE = "versions.yaml"

_PACKAGE = Path(__file__).parent
BUILTIN_DIRECTORY = _PACKAGE if (_PACKAGE / FILE).is_file() else _PACKAGE.parent / "scenarios"
"""The directory of Sluiceway's own file. A wheel has a copy of it inside the package."""

_SETTINGS = ("servers", "outside", "images", "afterwards")
"""The top-level keys that are not the name of a tool."""

_THREE_NUMBERS = r"\d+\.\d+\.\d+"
_TWO_OR_THREE_NUMBERS = r"\d+\.\d+(\.\d+)?"
_IMAGE_WITH_DIGEST = r"[^\s@]+@sha256:[0-9a-f]{64}"

# A key under `servers`, such as `v4` or `v4.2.0`.
_VERSION_PREFIX = re.compile(r"v\d+(\.\d+){0,2}")

# The program of an `outside` step that selects a version, such as `helm-3`.
_VERSIONED_PROGRAM = re.compile(r"(?P<tool>.+)-(?P<prefix>\d[\d.]*)")


class ToolVersion(NamedTuple):
    """A tool's name and a version, such as ``v4.3.0``."""

    tool: str
    version: str


def find_directory(home: Path) -> Path:
    """Return the directory of the project's own file, or of Sluiceway's if it has none."""
    directory = home / "scenarios"
    return directory if (directory / FILE).is_file() else BUILTIN_DIRECTORY


def all_versions(directory: Path) -> dict[str, tuple[str, ...]]:
    """Return the versions of each listed tool, oldest first."""
    return {
        tool: _parse_versions(tool, node)
        for tool, node in _read_sections(directory).items()
        if tool not in _SETTINGS
    }


def versions(directory: Path, tool: str) -> tuple[str, ...]:
    """Return the versions of ``tool``, oldest first. There must be at least one."""
    node = _read_sections(directory).get(tool)
    listed = _parse_versions(tool, node) if node else ()
    if not listed:
        _load(directory).fail(f"the versions of {tool} are missing")
    return listed


def newest(directory: Path, tool: str, prefix: str = "") -> str:
    """Return the newest version of ``tool`` that starts with ``prefix``, such as ``v3``."""
    matching = [version for version in versions(directory, tool) if satisfies(version, prefix)]
    if not matching:
        _load(directory).fail(f"no version of {tool} begins with {prefix}")
    return matching[-1]


def server_minor(directory: Path, tool: str, version: str) -> str | None:
    """Return the Kubernetes minor on which a version is recorded, or None if it needs no cluster.

    kubectl uses its own minor. For other tools, the most specific matching key under ``servers``
    wins, then the newest key of the same major version, then the newest key of all.
    """
    if tool == "kubectl":
        return version.removeprefix("v").rpartition(".")[0]

    node = _read_section(directory, "servers").get(tool)
    if node and node.to_data() == "none":
        return None

    minor_by_prefix = _parse_servers(node)
    if not minor_by_prefix:
        _load(directory).fail(
            f"the server of {tool} is missing: under servers, "
            f'write {tool}: {{{version}: "1.34"}}, or {tool}: none if it needs no cluster'
        )

    def rank(prefix: str) -> tuple[bool, bool, tuple[int, ...]]:
        numbers = version_numbers(prefix)
        has_same_major = numbers[0] == version_numbers(version)[0]
        return satisfies(version, prefix), has_same_major, numbers

    return minor_by_prefix[max(minor_by_prefix, key=rank)]


def minors(directory: Path) -> list[str]:
    """Return the Kubernetes minors on which anything is recorded, oldest first."""
    versions_by_tool = all_versions(directory)
    used_minors = set()
    for tool in ("kubectl", *_read_section(directory, "servers")):
        for version in versions_by_tool.get(tool, ()):
            minor = server_minor(directory, tool, version)
            if minor:
                used_minors.add(minor)
    return sorted(used_minors, key=version_numbers)


def all_tools(directory: Path) -> list[ToolVersion]:
    """Return the versions pinned under ``outside``, then each tool's versions, newest first."""
    tool_versions = []
    pins = _read_sections(directory).get("outside")
    if pins:
        for node in pins.items():
            pin = node.matching(
                f".+-{_THREE_NUMBERS}", "expected a tool with its full version, such as helm-3.18.0"
            )
            tool, _, version = pin.rpartition("-")
            tool_versions.append(ToolVersion(tool, f"v{version}"))

    for tool, listed in all_versions(directory).items():
        tool_versions += [ToolVersion(tool, version) for version in reversed(listed)]
    return tool_versions


def outside_tool(directory: Path, program: str, tool: str, version: str) -> ToolVersion | None:
    """Resolve the ``program`` of an ``outside`` step, while ``version`` of ``tool`` is recorded.

    Another tool's plain name means its version for the same server, and ``helm-3`` means a version
    with that prefix. A pinned version takes precedence over the newest listed one. Return None if
    no version matches.
    """
    if program == tool:
        return ToolVersion(tool, version)

    known = all_tools(directory)
    candidates = [candidate for candidate in known if candidate.tool == program]
    if candidates:
        minor = server_minor(directory, tool, version)
        for candidate in candidates:
            if server_minor(directory, candidate.tool, candidate.version) in (minor, None):
                return candidate
        return None

    match = _VERSIONED_PROGRAM.fullmatch(program)
    if match:
        for candidate in known:
            if candidate.tool == match["tool"] and satisfies(candidate.version, match["prefix"]):
                return candidate
    return None


def images(directory: Path) -> dict[str, str]:
    """Return kind's node image for each minor. The file's entries override Sluiceway's own."""
    nodes = _read_section(BUILTIN_DIRECTORY, "images") | _read_section(directory, "images")
    problem = "expected an image with its digest, such as kindest/node:v1.34.0@sha256:…"
    return {minor: node.matching(_IMAGE_WITH_DIGEST, problem) for minor, node in nodes.items()}


def script_after_sync(directory: Path) -> str | None:
    """Return the Python script that ``sync`` runs last, if the file names one."""
    node = _read_sections(directory).get("afterwards")
    return node.text() if node else None


def _load(directory: Path) -> LocatedNode:
    return LocatedNode.load(directory / FILE)


def _read_sections(directory: Path) -> dict[str, LocatedNode]:
    return _as_dict(_load(directory))


def _read_section(directory: Path, key: str) -> dict[str, LocatedNode]:
    return _as_dict(_read_sections(directory).get(key))


def _as_dict(node: LocatedNode | None) -> dict[str, LocatedNode]:
    return node.mapping(node.keys()) if node else {}


def _parse_versions(tool: str, node: LocatedNode) -> tuple[str, ...]:
    # The tool of a third-party adapter may have versions of two numbers, as jq and make do.
    pattern = _THREE_NUMBERS if tool in TOOLS else _TWO_OR_THREE_NUMBERS
    problem = "expected a full version, such as v1.34.0"
    unique = {item.matching(f"v{pattern}", problem) for item in node.items()}
    return tuple(sorted(unique, key=version_numbers))


def _parse_servers(node: LocatedNode | None) -> dict[str, str]:
    """Return the Kubernetes minor for each version prefix of one tool."""
    minor_by_prefix = {}
    for prefix, minor_node in _as_dict(node).items():
        if not _VERSION_PREFIX.fullmatch(prefix):
            minor_node.fail("expected a version or its prefix as the key, such as v4 or v4.2.0")
        minor_by_prefix[prefix] = minor_node.matching(
            r"\d+\.\d+", "expected a Kubernetes minor version, such as 1.34"
        )
    return minor_by_prefix
