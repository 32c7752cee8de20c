"""The versions of ``scenarios/versions.yaml`` for tests, benchmarks and docs, which name none themselves."""

from recorder.versions import BUILTIN_DIRECTORY, all_tools, all_versions, minors, newest, server_minor

VERSIONS = all_versions(BUILTIN_DIRECTORY)
MINORS = minors(BUILTIN_DIRECTORY)


def minor_of(tool: str, version: str) -> str:
    return str(server_minor(BUILTIN_DIRECTORY, tool, version))


def _by_minor(tool: str) -> dict[str, str]:
    return {
        minor_of(tool, version): version[1:] for name, version in reversed(all_tools(BUILTIN_DIRECTORY)) if name == tool
    }


CLIENTS, HELMS = _by_minor("kubectl"), _by_minor("helm")
"""One kubectl and one helm for each minor."""


def recorded(name: str) -> str:
    """Return what ``--replay`` takes for ``helm/drift:preview``: the newest helm's; ``helm-3/…`` is Helm 3's."""
    named, _, scenario = name.partition("/")
    tool, _, start = named.partition("-")
    return str(BUILTIN_DIRECTORY.parent / "recordings" / tool / newest(BUILTIN_DIRECTORY, tool, start) / scenario)
