"""Finds the context that kubectl and helm will use, without starting them.

A kubeconfig also contains credentials. This module takes nothing from it but ``current-context``.
"""

import json
import re
from collections.abc import Mapping
from pathlib import Path

from sluiceway.adapters.kubernetes import goyaml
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

    is_json = content.lstrip().startswith('{"')
    document = json.loads(content) if is_json else goyaml.load(content)
    if not isinstance(document, dict):
        return ""
    name = document.get(_CURRENT_CONTEXT) or ""
    return name if isinstance(name, str) else None
