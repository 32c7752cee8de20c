"""Adds sops to the workflow of ``init`` if a proposed stack reads an encrypted file."""

import os
import posixpath
from collections.abc import Iterator
from itertools import product
from pathlib import Path

from sluiceway.adapters.base import JobSteps, ReadsElsewhere
from sluiceway.adapters.decryption import is_encrypted
from sluiceway.adapters.layout import path_and_parents
from sluiceway.adapters.registry import find_adapter
from sluiceway.adapters.source_tree import walk_source_directories
from sluiceway.commands.init.proposals import Proposals, to_stack
from sluiceway.model.globs import glob_matches

_MAX_FILE_BYTES = 1024 * 1024

SOPS_STEPS = JobSteps(
    install="""\
- name: Install sops
  env:
    VERSION: v3.13.1
  run: |
    mkdir -p "$RUNNER_TEMP/sops" && cd "$RUNNER_TEMP/sops"
    release=https://github.com/getsops/sops/releases/download/$VERSION/sops-$VERSION
    curl -fsSL --retry 3 -O "$release.linux.amd64" -O "$release.checksums.txt"
    sha256sum --check --ignore-missing "sops-$VERSION.checksums.txt"
    install "sops-$VERSION.linux.amd64" sops
    echo "$PWD" >> "$GITHUB_PATH"
""",
    credentials="""\
# The secret SOPS_AGE_KEY holds the age key. For a KMS key, log in to its cloud here instead.
- name: Give sops its key
  env:
    KEY: ${{ secrets.SOPS_AGE_KEY }}
  run: |
    [ -n "$KEY" ] || { echo "::warning::The secret SOPS_AGE_KEY is not set."; exit; }
    (umask 077 && printf '%s\\n' "$KEY" > "$RUNNER_TEMP/age-key")
    echo "SOPS_AGE_KEY_FILE=$RUNNER_TEMP/age-key" >> "$GITHUB_ENV"
""",
    to_do=(
        "Some stacks read files that SOPS encrypted. Put the age key into the secret SOPS_AGE_KEY "
        "of that environment, or give the job access to their KMS key."
    ),
)


def needs_sops(stacks: Proposals, root: Path) -> bool:
    """Check whether an encrypted file is in a stack's directory, or among the files it reads."""
    files = list(_find_encrypted_files(root)) if stacks else []
    if not files:
        return False

    enclosing_paths = {path for file in files for path in path_and_parents(file)}
    for tool, proposal in stacks:
        if proposal.path in enclosing_paths:
            return True
        adapter: object = find_adapter(tool)
        if isinstance(adapter, ReadsElsewhere):
            globs = adapter.reads(to_stack(tool, proposal), root)
            if any(glob_matches(glob, file) for glob, file in product(globs, files)):
                return True
    return False


def _find_encrypted_files(root: Path) -> Iterator[str]:
    for directory, names in walk_source_directories(root):
        for name in names:
            path = root / directory / name
            is_small = os.path.isfile(path) and path.stat().st_size <= _MAX_FILE_BYTES  # noqa: PTH113
            if is_small and is_encrypted(path, root):
                yield posixpath.normpath(f"{directory}/{name}")
