"""Collects the stacks that the adapters propose, and leaves out those that ``check`` would refuse."""

from dataclasses import replace
from pathlib import Path

from sluiceway.adapters.base import FindsStacks, Proposal, Proposes, SuggestsValues
from sluiceway.adapters.layout import SAMPLES, and_above, samples_above
from sluiceway.adapters.registry import find_adapter, known_tools
from sluiceway.config.keys import repo_path
from sluiceway.config.search import Search
from sluiceway.model.globs import glob_of
from sluiceway.model.stacks import Stack

Proposed = list[tuple[str, Proposal]]
"""Proposals, each with its tool."""


def proposed(root: Path) -> Proposed:
    """Return the stacks that the files look like and what is left out, by path; one path is one tool's."""
    found = _searched(root)
    programs = {one.path: tool for tool, one in found if not one.left_out and one.path != "."}
    for tool in known_tools():
        adapter = find_adapter(tool)
        taken = {one.path for _tool, one in found if not one.left_out}
        proposals: list[Proposal] = adapter.propose(root) if isinstance(adapter, Proposes) else []
        found += [
            (tool, replace(_within(one, programs), left_out=one.left_out or _refused(root, tool, one)))
            for one in proposals
            if one.path not in taken
        ]
    return _related(sorted(_without_samples(root, found), key=lambda pair: pair[1].path))


def usual_values(proposals: Proposed) -> list[str]:
    """Return what ``dashboard.showValues`` usually has for the tools of these stacks."""
    adapters: list[object] = [find_adapter(tool) for tool, one in proposals if not one.left_out]
    return list(dict.fromkeys(it for one in adapters if isinstance(one, SuggestsValues) for it in one.usual_values()))


def _searched(root: Path) -> Proposed:
    """Return the stacks that are found without an entry. They get one, so that a job that can't preview them fails."""
    found: Proposed = []
    for it in Search(root, known_tools(), find_adapter).everywhere:
        explained = (f"Stacks of {it.tool} are found without an entry too. With one, a missing tool or login fails.",)
        left_out = "" if it.is_stack else f"files of {it.tool} that make no stack; `sluiceway check` says why"
        proposal = Proposal(it.path, {}, name=it.seen.name, explained=explained, left_out=left_out)
        if it.is_stack and (wrong := _refused(root, it.tool, proposal)):
            proposal = replace(proposal, unsure=f"`sluiceway check` names a file of it that {wrong}")
        found.append((it.tool, proposal))
    return found


def _within(proposal: Proposal, programs: dict[str, str]) -> Proposal:
    """Say of a stack that lies in the directory of a found one that it may be a part of that."""
    path = next((path for path in and_above(proposal.path) if path in programs), None)
    if path is None:
        return proposal
    doubt = f"lies in {path}, and {programs[path]} may deploy it from there: if so, take it out"
    return replace(proposal, unsure="\n".join([doubt, *proposal.unsure.splitlines()]))


def _refused(root: Path, tool: str, proposal: Proposal) -> str:
    try:
        repo_path(proposal.path).encode()
    except ValueError:
        return "a name that can't be written as a path"
    adapter = find_adapter(tool)
    if adapter is None or not (root / proposal.path).is_dir():
        return ""
    problems = adapter.check_files(
        Stack(proposal.path, proposal.path, tool, proposal.options, proposal.name or None), root
    )
    return problems[0].problem if problems else ""


def _without_samples(root: Path, found: Proposed) -> Proposed:
    """Leave out tests, docs and examples, unless the repo has nothing else."""
    above = {one.path: samples_above(root, one.path) for _tool, one in found}
    if all(one.left_out or above[one.path] for _tool, one in found):
        return found
    return [(tool, _sample(tool, one, above[one.path]) if above[one.path] else one) for tool, one in found]


def ignored(proposals: Proposed) -> list[str]:
    """Return the globs that leave out the samples which would be found without an entry."""
    return list(dict.fromkeys(one.ignore for _tool, one in proposals if one.ignore))


def _sample(tool: str, proposal: Proposal, above: str) -> Proposal:
    glob = glob_of(above) + (":*" if proposal.path == above else "/**")
    is_found = isinstance(find_adapter(tool), FindsStacks)
    return Proposal(above, {}, left_out=SAMPLES, ignore=glob if is_found else "")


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
