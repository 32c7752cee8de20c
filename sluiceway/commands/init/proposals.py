"""Collects the stacks that the adapters propose, and leaves out those that ``check`` would refuse."""

from dataclasses import replace
from pathlib import Path

from sluiceway.adapters.base import Proposal, Proposes
from sluiceway.adapters.layout import SAMPLES, samples_above
from sluiceway.adapters.registry import find_adapter, known_tools
from sluiceway.config.keys import repo_path
from sluiceway.model.stacks import Stack

Proposed = list[tuple[str, Proposal]]
"""Proposals, each with its tool."""


def proposed(root: Path) -> Proposed:
    """Return the stacks that the files look like and what is left out, by path; one path is one tool's."""
    found: Proposed = []
    for tool in known_tools():
        adapter = find_adapter(tool)
        taken = {one.path for _tool, one in found if not one.left_out}
        proposals: list[Proposal] = adapter.propose(root) if isinstance(adapter, Proposes) else []
        found += [
            (tool, replace(one, left_out=one.left_out or _refused(root, tool, one)))
            for one in proposals
            if one.path not in taken
        ]
    return _related(sorted(_without_samples(root, found), key=lambda pair: pair[1].path))


def _refused(root: Path, tool: str, proposal: Proposal) -> str:
    try:
        repo_path(proposal.path).encode()
    except ValueError:
        return "a name that can't be written as a path"
    adapter = find_adapter(tool)
    if adapter is None or not (root / proposal.path).is_dir():
        return ""
    problems = adapter.check_files(Stack(proposal.path, proposal.path, tool, proposal.options), root)
    return problems[0].problem if problems else ""


def _without_samples(root: Path, found: Proposed) -> Proposed:
    """Leave out tests, docs and examples, unless the repo has nothing else."""
    above = {one.path: samples_above(root, one.path) for _tool, one in found}
    if all(one.left_out or above[one.path] for _tool, one in found):
        return found
    return [(tool, Proposal(above[one.path], {}, left_out=SAMPLES) if above[one.path] else one) for tool, one in found]


def _related(found: Proposed) -> Proposed:
    """Say where two tools seem to deploy one application, and let no stack depend on one that is left out."""
    kept = {one.path for _tool, one in found if not one.left_out}
    first: dict[str, tuple[str, str]] = {}
    related: Proposed = []
    for tool, one in found:
        holders = [first.setdefault(name, (tool, one.path)) for name in sorted(one.applications) if not one.left_out]
        twins = [f"may be the same application as {path}: if so, keep one" for other, path in holders if other != tool]
        unsure = "\n".join([*twins[:1], *one.unsure.splitlines()])
        related.append((tool, replace(one, unsure=unsure, depends_on=tuple(sorted(kept.intersection(one.depends_on))))))
    return related
