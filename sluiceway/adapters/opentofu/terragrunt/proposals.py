"""Proposes Terragrunt's units for ``sluiceway init``, with one path glob for each tree of them."""

from collections.abc import Sequence
from pathlib import Path

from sluiceway.adapters.base import Proposal
from sluiceway.adapters.layout import find_sample_directory, path_and_parents
from sluiceway.adapters.opentofu.code import suggestions
from sluiceway.adapters.opentofu.code.terragrunt import UNIT_FILES
from sluiceway.adapters.opentofu.terragrunt.checks import is_only_included, to_repo_path
from sluiceway.adapters.opentofu.terragrunt.files import STACK_FILE, UnitFiles, is_known
from sluiceway.adapters.opentofu.tools import TOOLS
from sluiceway.adapters.source_tree import walk_source_directories
from sluiceway.model.globs import make_glob
from sluiceway.repo_files import real_path

_EXPLANATION = "Each Terragrunt unit is a stack. The order comes from the units' own dependencies."
_STACK_FILE_REASON = f"{STACK_FILE} is not supported"
_STACK_FILE_NOTICE = f"{STACK_FILE} is not supported: the units that it generates are left out."


def propose_units(root: Path) -> list[Proposal]:
    units, stack_files = [], []
    for path, names in walk_source_directories(root):
        if STACK_FILE in names:
            stack_files.append(path)
        elif UNIT_FILES.intersection(names) and not is_only_included(root / path):
            units.append(path)

    # A glob must match nothing that is left out.
    samples = {path for path in units if _is_sample(root, path)}
    unfit = {parent for path in (*stack_files, *samples) for parent in path_and_parents(path)}
    unfit.update(units, ["."])

    proposals = [
        Proposal(
            path,
            {},
            explained=(_EXPLANATION,),
            path_glob="" if path in samples else _choose_glob(path, unfit),
        )
        for path in units
    ]
    return proposals + [
        Proposal(path, {}, left_out=_STACK_FILE_REASON, notices=(_STACK_FILE_NOTICE,))
        for path in stack_files
    ]


def _is_sample(root: Path, path: str) -> bool:
    """Go by the directories above a unit. Its own name, like ``load-test``, says what it deploys."""
    return bool(find_sample_directory(root, path.rpartition("/")[0] or path))


def _choose_glob(path: str, unfit_directories: set[str]) -> str:
    for directory in reversed(path_and_parents(path)):
        if directory not in unfit_directories and make_glob(directory) == directory:
            return path if "$" in directory else f"{directory}/**"
    return path


def list_module_paths(root: Path, unit_paths: Sequence[str]) -> list[str]:
    """Return the units' own directories, and their local modules."""
    root = real_path(root)
    paths = set(unit_paths)
    for path in unit_paths:
        sources = filter(is_known, UnitFiles(root / path).sources)
        paths.update(to_repo_path(source, root) for source in sources)
    return sorted(paths)


def suggest_protections(root: Path, unit_paths: Sequence[str]) -> tuple[str, ...]:
    """Return the types that keep data, for the providers that are used or generated."""
    generated = {
        text
        for path in unit_paths
        for _, block in UnitFiles(root / path).blocks("generate")
        for text in block.attributes.get("contents", ())
    }
    module_paths = list_module_paths(root, unit_paths)
    suffixes = TOOLS["opentofu"].suffixes
    return suggestions.suggest_protections(root, module_paths, suffixes, generated)
