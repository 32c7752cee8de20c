"""The versions of ``scenarios/versions.yaml`` for tests, benchmarks and docs, which name none themselves."""

from recorder.versions import OURS, all_tools, all_versions, minors, newest, server_minor

VERSIONS = all_versions(OURS)
MINORS = minors(OURS)


def minor_of(tool: str, version: str) -> str:
    return str(server_minor(OURS, tool, version))


def _by_minor(tool: str) -> dict[str, str]:
    return {minor_of(tool, version): version[1:] for name, version in reversed(all_tools(OURS)) if name == tool}


CLIENTS, HELMS = _by_minor("kubectl"), _by_minor("helm")
"""One kubectl and one helm for each minor."""


def recorded(name: str) -> str:
    """Return what ``--replay`` takes for ``helm/drift:preview``: the newest helm's; ``helm-3/…`` is Helm 3's."""
    named, _, scenario = name.partition("/")
    tool, _, start = named.partition("-")
    return str(OURS.parent / "recordings" / tool / newest(OURS, tool, start) / scenario)
