"""Finds the context that kubectl and helm will use, without starting them.

A kubeconfig also contains credentials. This module takes nothing from it but ``current-context``
and the addresses of servers.
"""

import json
import re
from collections.abc import Iterable, Mapping
from functools import lru_cache
from pathlib import Path
from typing import Any, NamedTuple

from sluiceway.adapters.kubernetes import goyaml
from sluiceway.adapters.kubernetes.objects import as_list, as_mapping, as_string
from sluiceway.model.stacks import Destination, Stack

HELM_CONTEXT_VARIABLE = "HELM_KUBECONTEXT"
HELM_SERVER_VARIABLE = "HELM_KUBEAPISERVER"
"""Overrides the address of the context's cluster."""

_CURRENT_CONTEXT = "current-context"
_MAX_FILE_BYTES = 16 * 2**20

_PLAIN_LINE = re.compile(
    rf"^{_CURRENT_CONTEXT}: (?P<name>[A-Za-z0-9][A-Za-z0-9_./@:-]*)\r?\n(?=[A-Za-z]|\Z)",
    re.MULTILINE,
)
"""The line as kubectl writes it, followed by another top-level key or by the end of the file."""


def find_destination(
    context: str | None, environment: Mapping[str, str], directory: Path
) -> Destination | None:
    """Return ``context`` if it is set, otherwise the current context, otherwise None."""
    name = context or current_context(environment, directory)
    return Destination("context", name, is_explicit=bool(context)) if name else None


def helm_context(stack: Stack, environment: Mapping[str, str]) -> str | None:
    """Return the context that is named for a Helm stack, or None if it uses the current one."""
    return stack.options.get("context") or environment.get(HELM_CONTEXT_VARIABLE) or None


def find_files(environment: Mapping[str, str], directory: Path) -> list[Path]:
    """Return the kubeconfig files of a tool that runs in ``directory``, in merge order."""
    if search_path := environment.get("KUBECONFIG"):
        return [directory / name for name in search_path.split(":") if name]
    if home := environment.get("HOME"):
        return [Path(home, ".kube", "config")]
    return []


def current_context(environment: Mapping[str, str], directory: Path) -> str:
    """Return the current context of the first file that sets one.

    The result is empty if no file does, or if a file before that one can't be read.
    """
    try:
        for file in find_files(environment, directory):
            if not file.exists():
                continue
            name = _read_current_context(file)
            if name is None:
                return ""
            if name:
                return name
    except (OSError, ValueError, RecursionError, goyaml.UnreadableYAML):
        return ""
    return ""


def find_server(context: str, files: Iterable[Path]) -> str | None:
    """Return the server of ``context``: empty if no file defines it, None if one can't be read."""
    clusters_by_context: dict[str, str] = {}
    servers_by_cluster: dict[str, str] = {}
    try:
        for file in files:
            if not file.exists():
                continue
            status = file.stat()
            if not file.is_file() or status.st_size > _MAX_FILE_BYTES:
                return None
            # The first file that defines a name wins.
            entries = _read_entries(file, (status.st_mtime_ns, status.st_size))
            clusters_by_context = entries.clusters_by_context | clusters_by_context
            servers_by_cluster = entries.servers_by_cluster | servers_by_cluster
    except (OSError, ValueError, RecursionError, goyaml.UnreadableYAML):
        return None
    return servers_by_cluster.get(clusters_by_context.get(context, ""), "")


class _Entries(NamedTuple):
    clusters_by_context: dict[str, str]
    servers_by_cluster: dict[str, str]


@lru_cache(maxsize=16)
def _read_entries(file: Path, _version: tuple[int, int]) -> _Entries:
    """Parse a file once for all stacks. ``_version`` makes the cache notice a changed file."""
    document = as_mapping(_parse(file.read_text(encoding="utf-8-sig")))

    def read_section(section: str, field: str) -> dict[str, str]:
        values = {}
        for entry in map(as_mapping, as_list(document.get(f"{section}s"))):
            value = as_mapping(entry.get(section)).get(field)
            values[as_string(entry.get("name"))] = as_string(value)
        return values

    return _Entries(read_section("context", "cluster"), read_section("cluster", "server"))


def _parse(content: str) -> Any:
    is_json = content.lstrip().startswith('{"')
    return json.loads(content) if is_json else goyaml.load(content)


def _read_current_context(file: Path) -> str | None:
    """Return the file's current context: empty if it sets none, None if that is unknown."""
    # A pipe can be read only once, and the tool needs it.
    if not file.is_file() or file.stat().st_size > _MAX_FILE_BYTES:
        return None
    content = file.read_text(encoding="utf-8-sig")

    # Finding one line is much faster than parsing the certificates of a hundred clusters.
    if content.count(_CURRENT_CONTEXT) == 1 and "---" not in content:
        line = _PLAIN_LINE.search(content)
        if line and line["name"] != "null":
            return line["name"]

    document = _parse(content)
    if not isinstance(document, dict):
        return ""
    name = document.get(_CURRENT_CONTEXT) or ""
    return name if isinstance(name, str) else None
