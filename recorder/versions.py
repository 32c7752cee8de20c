"""Reads ``scenarios/versions.yaml``: the versions that each tool is recorded with, and the servers they run against.

Each function takes the directory of that file, and raises ``ScenarioError`` with the line of a mistake.
"""

import re
from pathlib import Path

from recorder.tools import TOOLS, satisfies, version_numbers
from recorder.yaml_lines import Located

FILE = "versions.yaml"

_PACKAGE = Path(__file__).parent
BUILTIN_DIRECTORY = _PACKAGE if (_PACKAGE / FILE).is_file() else _PACKAGE.parent / "scenarios"
"""The directory of Sluiceway's own file; the wheel carries a copy."""

OWN_SERVER = "kubectl"
"""The tool that is recorded on a server of its own minor; for every other one the file says on which."""

_SETTINGS = ("servers", "outside", "images", "afterwards")
"""The keys that name no tool."""

_WHOLE = r"\d+\.\d+\.\d+"


def find_directory(home: Path) -> Path:
    """Return the directory of the file that applies in ``home``: its own, or else Sluiceway's."""
    return home / "scenarios" if (home / "scenarios" / FILE).is_file() else BUILTIN_DIRECTORY


def all_versions(scenarios: Path) -> dict[str, tuple[str, ...]]:
    """Return the versions of each tool that is listed, oldest first."""
    return {
        tool: _versions(tool, listed)
        for tool, listed in _read(scenarios).items()
        if tool not in _SETTINGS
    }


def versions(scenarios: Path, tool: str) -> tuple[str, ...]:
    """Return the versions of ``tool``, oldest first."""
    listed = _read(scenarios).get(tool)
    return (listed and _versions(tool, listed)) or _document(scenarios).fail(
        f"the versions of {tool} are missing"
    )


def newest(scenarios: Path, tool: str, start: str = "") -> str:
    """Return the newest version of ``tool``, among those that begin with ``start`` (``v3``)."""
    fitting = [version for version in versions(scenarios, tool) if satisfies(version, start)]
    return (
        fitting[-1]
        if fitting
        else _document(scenarios).fail(f"no version of {tool} begins with {start}")
    )


def server_minor(scenarios: Path, tool: str, version: str) -> str | None:
    """Return the Kubernetes minor (``1.34``) that ``version`` of ``tool`` is recorded on; None if it needs no cluster.

    The most exact entry that fits wins (``v4.2`` before ``v4``). If none fits, the newest entry of the same major
    does, or else the newest of all.
    """
    if tool == OWN_SERVER:
        return version.removeprefix("v").rpartition(".")[0]
    stated = _entries(_read(scenarios).get("servers")).get(tool)
    if stated and stated.plain() == "none":
        return None
    servers = _entries(stated)
    if not servers:
        _document(scenarios).fail(
            f'the server of {tool} is missing: under servers, write {tool}: {{{version}: "1.34"}}, '
            f"or {tool}: none if it needs no cluster"
        )
    for start, minor in servers.items():
        if not re.fullmatch(r"v\d+(\.\d+){0,2}", start):
            minor.fail("a version or its beginning is expected as the key (v4, v4.2.0)")
        minor.matching(r"\d+\.\d+", "a minor of Kubernetes is expected (1.34)")
    best = max(
        servers,
        key=lambda it: (
            satisfies(version, it),
            version_numbers(it)[0] == version_numbers(version)[0],
            version_numbers(it),
        ),
    )
    return servers[best].text()


def minors(scenarios: Path) -> list[str]:
    """Return the Kubernetes minors that something is recorded on, oldest first."""
    listed, served = (
        all_versions(scenarios),
        [OWN_SERVER, *_entries(_read(scenarios).get("servers"))],
    )
    found = {
        server_minor(scenarios, tool, version)
        for tool in served
        for version in listed.get(tool, ())
    }
    return sorted(filter(None, found), key=version_numbers)


def all_tools(scenarios: Path) -> list[tuple[str, str]]:
    """Return every tool and version that the file names, those pinned under ``outside`` first, then the newest."""
    pinned = _read(scenarios).get("outside")
    expected = "a tool with its whole version is expected (helm-3.18.0)"
    names = [
        item.matching(f".+-{_WHOLE}", expected).rpartition("-")
        for item in (pinned.items() if pinned else ())
    ]
    listed = [
        (tool, version)
        for tool, each in all_versions(scenarios).items()
        for version in reversed(each)
    ]
    return [(tool, f"v{version}") for tool, _, version in names] + listed


def outside_tool(scenarios: Path, name: str, tool: str, version: str) -> tuple[str, str] | None:
    """Return the tool and version that an ``outside`` step runs as ``name`` while ``tool`` ``version`` is recorded.

    ``helm-3`` is a helm whose version begins so; another tool's plain name is the one for the same server. A pinned
    version comes before the newest listed one. None if nothing fits.
    """
    if name == tool:
        return tool, version
    known = all_tools(scenarios)
    if name in dict(known):
        minor = server_minor(scenarios, tool, version)
        return next(
            (it for it in known if it[0] == name and server_minor(scenarios, *it) in (minor, None)),
            None,
        )
    named = re.fullmatch(r"(.+)-(\d[\d.]*)", name)
    return next(
        (it for it in known if named and it[0] == named[1] and satisfies(it[1], named[2])), None
    )


def images(scenarios: Path) -> dict[str, str]:
    """Return kind's node image for each minor: Sluiceway's own, unless the file states another."""
    stated = _entries(_read(BUILTIN_DIRECTORY).get("images")) | _entries(
        _read(scenarios).get("images")
    )
    expected = "an image with its digest is expected (kindest/node:v1.34.0@sha256:…)"
    return {
        minor: image.matching(r"[^\s@]+@sha256:[0-9a-f]{64}", expected)
        for minor, image in stated.items()
    }


def script_after_sync(scenarios: Path) -> str | None:
    """Return the Python script that ``sync`` runs last, if the file names one."""
    script = _read(scenarios).get("afterwards")
    return script.text() if script else None


def _document(scenarios: Path) -> Located:
    return Located.load(scenarios / FILE)


def _read(scenarios: Path) -> dict[str, Located]:
    return _entries(_document(scenarios))


def _entries(mapping: Located | None) -> dict[str, Located]:
    return mapping.mapping(mapping.keys()) if mapping else {}


def _versions(tool: str, listed: Located) -> tuple[str, ...]:
    form = _WHOLE if tool in TOOLS else r"\d+\.\d+(\.\d+)?"  # jq and make count with two numbers
    found = {
        item.matching(f"v{form}", "a whole version is expected (v1.34.0)")
        for item in listed.items()
    }
    return tuple(sorted(found, key=version_numbers))
