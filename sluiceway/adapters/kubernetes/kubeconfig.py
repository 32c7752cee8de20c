"""Finds the context that kubectl and helm use, without starting them. Nothing else is taken from a kubeconfig."""

import json
import re
from collections.abc import Mapping
from pathlib import Path

from sluiceway.adapters.kubernetes import goyaml
from sluiceway.model.stacks import Destination, Stack

HELM_CONTEXT_VARIABLE = "HELM_KUBECONTEXT"
HELM_SERVER_VARIABLE = "HELM_KUBEAPISERVER"
"""Overrides the address of the context's cluster."""

_KEY = "current-context"
_LARGEST = 16 << 20
"""Bytes of a kubeconfig that are read."""

_PLAIN_LINE = re.compile(
    rf"^{_KEY}: ([A-Za-z0-9][A-Za-z0-9_./@:-]*)\r?\n(?=[A-Za-z]|\Z)", re.MULTILINE
)
"""The line as kubectl writes it. Finding it is much quicker than parsing the certificates of a hundred clusters."""


def helm_context(stack: Stack, environment: Mapping[str, str]) -> str | None:
    """Return the context that is named for a Helm stack, or None if it uses the current one."""
    return stack.options.get("context") or environment.get(HELM_CONTEXT_VARIABLE) or None


def find_destination(
    context: str | None, environment: Mapping[str, str], directory: Path
) -> Destination | None:
    """Return ``context``, else the current one of tools that run in ``directory``; None if there is none."""
    name = context or current_context(environment, directory)
    return Destination("context", name, is_explicit=bool(context)) if name else None


def find_files(environment: Mapping[str, str], directory: Path) -> list[Path]:
    """Return the kubeconfig files of tools that run in ``directory``, in the order in which they are merged."""
    if listed := environment.get("KUBECONFIG"):
        return [directory / name for name in listed.split(":") if name]
    return [Path(environment["HOME"], ".kube", "config")] if environment.get("HOME") else []


def current_context(environment: Mapping[str, str], directory: Path) -> str:
    """Return the current context of the first file that sets one. It is empty if a file can't be understood."""
    try:
        for file in find_files(environment, directory):
            # A pipe can be read only once, and that is for the tool to do.
            if file.exists() and (name := _named_in(file) if file.is_file() else None) != "":
                return name or ""
    except (OSError, ValueError, RecursionError, goyaml.UnreadableYAML):
        return ""
    return ""


def _named_in(file: Path) -> str | None:
    """Return the current context that a file sets: empty for none, None if that can't be told."""
    if file.stat().st_size > _LARGEST:
        return None
    text = file.read_text(encoding="utf-8-sig")
    if (
        text.count(_KEY) == 1
        and "---" not in text
        and (line := _PLAIN_LINE.search(text))
        and line[1] != "null"
    ):
        return line[1]
    document = json.loads(text) if text.lstrip().startswith('{"') else goyaml.load(text)
    name = document.get(_KEY) or "" if isinstance(document, dict) else ""
    return name if isinstance(name, str) else None
