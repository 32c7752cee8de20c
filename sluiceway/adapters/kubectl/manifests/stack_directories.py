"""Decides which of the directories that a path glob matches are stacks, without parsing YAML."""

import os
import re
from pathlib import Path

from sluiceway.adapters.kubectl.manifests.paths import KUSTOMIZATION_NAMES, MANIFEST_EXTENSIONS
from sluiceway.repo_files import read_first_bytes

_MAX_BYTES = 4 * 1024 * 1024
_KIND = re.compile(rb"""\bkind["']?[ \t]*:""")
_COMPONENT = re.compile(rb"""^kind:[ \t]*["']?Component\b""", re.MULTILINE)


def is_stack_directory(directory: Path, *, recursive: bool) -> bool:
    """Check for a kustomization that is not a component, or else for a manifest."""
    for name in KUSTOMIZATION_NAMES:
        if (directory / name).is_file():
            return not _COMPONENT.search(read_first_bytes(directory / name, _MAX_BYTES))

    for parent, _directories, names in os.walk(directory, onerror=_raise):
        if any(_may_be_manifest(Path(parent, name)) for name in names):
            return True
        if not recursive:
            break
    return False


def _may_be_manifest(file: Path) -> bool:
    if not file.name.endswith(MANIFEST_EXTENSIONS) or not file.is_file():
        return False
    content = read_first_bytes(file, _MAX_BYTES)
    return b"apiVersion" in content and _KIND.search(content) is not None


def _raise(error: OSError) -> None:
    raise error
