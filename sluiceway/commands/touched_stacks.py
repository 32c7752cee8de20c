"""Maps changed files to the stacks that they touch.

A changed file touches the stacks that claim it. Any stack might read a shared file, so that touches
all stacks unless ``scan.unrelated`` lists it. A stack that reads outputs of a touched stack is
touched too.
"""

import os
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from sluiceway.commands.project import Project
from sluiceway.model.globs import glob_matches, list_fixed_segments
from sluiceway.repo_files import CONFIG_NAMES
from sluiceway.runs.dependencies import find_readers
from sluiceway.runs.stack_files import FileClaim, list_file_claims


class TouchedStacks(NamedTuple):
    """The ids of the touched stacks. If a ``shared_file`` changed, those are all stacks."""

    stacks: set[str]
    shared_file: str | None = None


def find_touched_stacks(
    versions: Sequence[Project], directory: str, files: Iterable[str]
) -> TouchedStacks:
    """Return the stacks that ``files`` touch. The paths are relative to the top of the repo.

    ``versions`` are checkouts of the project in ``directory``, with the newest last.
    """
    claims: set[FileClaim] = set()
    for project in versions:
        claims.update(list_file_claims(project.stacks, project.root, directory))
    claim_index = _ClaimIndex(claims)
    unrelated_globs = versions[-1].config.scan.unrelated

    touched: set[str] = set()
    for file in sorted(files):
        project_path = os.path.relpath(file, directory or ".")
        matching = claim_index.find_affected(file)
        is_accounted_for = (
            project_path.startswith("../")
            or any(not claim.is_loose for claim in matching)
            or any(glob_matches(glob, project_path) for glob in unrelated_globs)
        )
        if project_path in CONFIG_NAMES or not is_accounted_for:
            # Every stack claims at least its own path.
            return TouchedStacks({claim.stack for claim in claims}, shared_file=project_path)
        touched.update(claim.stack for claim in matching)
    return TouchedStacks(touched | find_readers(touched, versions[-1].stacks))


class _ClaimIndex:
    """Finds the claims on a file without trying the globs of all stacks."""

    def __init__(self, claims: Iterable[FileClaim]) -> None:
        self._by_fixed_prefix: dict[tuple[str, ...], list[FileClaim]] = {}
        self._by_parent: dict[tuple[str, ...], list[FileClaim]] = {}
        for claim in claims:
            self._by_fixed_prefix.setdefault(list_fixed_segments(claim.glob), []).append(claim)
            segments = tuple(claim.glob.split("/"))
            for length in range(1, len(segments)):
                self._by_parent.setdefault(segments[:length], []).append(claim)

    def find_affected(self, changed_file: str) -> list[FileClaim]:
        segments = tuple(changed_file.split("/"))
        # A submodule, or a link to a directory, changes as a single file above the glob.
        claims = list(self._by_parent.get(segments, ()))
        for length in range(len(segments) + 1):
            candidates = self._by_fixed_prefix.get(segments[:length], ())
            claims += [claim for claim in candidates if glob_matches(claim.glob, changed_file)]
        return claims
