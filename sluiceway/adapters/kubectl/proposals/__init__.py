"""Proposes kubectl stacks for ``sluiceway init``, by reading the repository without any tool.

``scanner`` finds the objects in each file. ``overlays`` groups them by kustomization, and ``plain``
by directory. ``choosing`` then picks the stacks, and prefers those that the ``readme`` mentions.
"""

from pathlib import Path

from sluiceway.adapters.base import Proposal
from sluiceway.adapters.kubectl.proposals.choosing import choose_stacks
from sluiceway.adapters.kubectl.proposals.overlays import Kustomizations
from sluiceway.adapters.kubectl.proposals.plain import group_plain_manifests
from sluiceway.adapters.kubectl.proposals.readme import DocumentedPaths, find_documented_paths
from sluiceway.adapters.kubectl.proposals.scanner import Scanner
from sluiceway.adapters.layout import (
    SAMPLE_REASON,
    find_sample_directory,
    guess_environment,
    is_go_package,
    path_and_parents,
)
from sluiceway.adapters.source_tree import walk_source_directories

__all__ = ["propose"]


def propose(root: Path) -> list[Proposal]:
    """Return the likely stacks and what is left out. Samples are proposed as a last resort."""
    files_by_directory = dict(walk_source_directories(root))
    sample_roots = _find_sample_roots(root, files_by_directory)
    documented = find_documented_paths(root, files_by_directory)
    scanner = Scanner(root)

    regular_directories = [path for path, sample_root in sample_roots.items() if not sample_root]
    proposals = _propose_among(regular_directories, scanner, documented)
    if all(proposal.left_out for proposal in proposals):
        return _propose_among(list(sample_roots), scanner, documented)

    skipped: set[str] = set()
    for path, sample_root in sample_roots.items():
        if sample_root and sample_root not in skipped and scanner.has_objects(path):
            skipped.add(sample_root)
    return proposals + [Proposal(path, {}, left_out=SAMPLE_REASON) for path in sorted(skipped)]


def _propose_among(
    directories: list[str], scanner: Scanner, documented: DocumentedPaths
) -> list[Proposal]:
    kustomizations = Kustomizations(directories, scanner, documented.paths)
    plain_directories = [path for path in directories if not kustomizations.uses_directory(path)]
    object_sets = kustomizations.object_sets() + group_plain_manifests(plain_directories, scanner)
    return choose_stacks(object_sets, documented)


def _find_sample_roots(root: Path, files_by_directory: dict[str, list[str]]) -> dict[str, str]:
    """Map each directory that may have manifests to the directory of samples around it, if any."""
    charts = {path for path, names in files_by_directory.items() if "Chart.yaml" in names}
    has_dev_tooling = _has_dev_tooling(files_by_directory)

    sample_roots = {}
    for path, names in files_by_directory.items():
        if not names or charts.intersection(path_and_parents(path)) or is_go_package(path, names):
            continue
        sample_root = find_sample_directory(root, path)
        if not sample_root and has_dev_tooling and path.startswith("dev/"):
            sample_root = "dev"
        sample_roots[path] = sample_root
    return sample_roots


def _has_dev_tooling(files_by_directory: dict[str, list[str]]) -> bool:
    """Check whether a top-level ``dev`` has scripts, and no other environment beside it."""
    top_level = [path for path in files_by_directory if "/" not in path]
    if set(filter(guess_environment, top_level)) != {"dev"}:
        return False
    for path, names in files_by_directory.items():
        if "dev" in path_and_parents(path) and any(name.endswith((".sh", ".py")) for name in names):
            return True
    return False
