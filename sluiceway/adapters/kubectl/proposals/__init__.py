"""What ``init`` proposes for kubectl: the kustomizations, directories and files that people deploy."""

from pathlib import Path

from sluiceway.adapters.base import Proposal
from sluiceway.adapters.kubectl.proposals.choosing import choose
from sluiceway.adapters.kubectl.proposals.overlays import Kustomizations
from sluiceway.adapters.kubectl.proposals.plain import plain_sets
from sluiceway.adapters.kubectl.proposals.readme import Instructions, instructions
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

_DEV = "dev"


def propose(root: Path) -> list[Proposal]:
    """Return the stacks below ``root`` and what is left out. Samples are only read where there is nothing else."""
    found = dict(walk_source_directories(root))
    charts = {path for path, names in found.items() if "Chart.yaml" in names}
    has_dev_tooling = _has_dev_tooling(found)
    samples = {
        path: find_sample_directory(root, path)
        or (_DEV if has_dev_tooling and path.startswith(f"{_DEV}/") else "")
        for path, names in found.items()
        if names and charts.isdisjoint(path_and_parents(path)) and not is_go_package(path, names)
    }
    scanner, told = Scanner(root), instructions(root, found)
    proposals = _among([path for path, above in samples.items() if not above], scanner, told)
    if all(proposal.left_out for proposal in proposals):
        return _among(list(samples), scanner, told)
    skipped: set[str] = set()
    for path, above in samples.items():
        if (
            above
            and above not in skipped
            and any(scanner.read(file).objects for file in scanner.files(path))
        ):
            skipped.add(above)
    return [*proposals, *(Proposal(path, {}, left_out=SAMPLE_REASON) for path in sorted(skipped))]


def _has_dev_tooling(files: dict[str, list[str]]) -> bool:
    """Tell whether ``dev`` in the root is for developers: it holds scripts, and no other environment is beside it."""
    environments = {path for path in files if "/" not in path and guess_environment(path)}
    inside = (
        name for path, names in files.items() if _DEV in path_and_parents(path) for name in names
    )
    return environments == {_DEV} and any(name.endswith((".sh", ".py")) for name in inside)


def _among(paths: list[str], scanner: Scanner, told: Instructions) -> list[Proposal]:
    kustomizations = Kustomizations(paths, scanner, told.paths)
    plain = [path for path in paths if not kustomizations.use(path)]
    return choose([*kustomizations.sets(), *plain_sets(plain, scanner)], told)
