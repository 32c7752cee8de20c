"""Collects the stacks that the adapters propose, and leaves out those that ``check`` would refuse."""

from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path

from sluiceway.adapters.base import EmbedsFiles, FindsStacks, Proposal, Proposes, SuggestsValues
from sluiceway.adapters.layout import SAMPLE_REASON, find_sample_directory, path_and_parents
from sluiceway.adapters.registry import find_adapter, known_tools
from sluiceway.config.keys import repo_path
from sluiceway.config.search import Found, Search
from sluiceway.model.globs import make_glob
from sluiceway.model.stacks import Stack

Proposed = list[tuple[str, Proposal]]
"""Proposals, each with its tool."""
USUAL_TOOL = "kubectl"
"""For a repo that shows no sign of any tool."""


def proposed(root: Path) -> Proposed:
    """Return the stacks that the files look like and what is left out, by path; one path is one tool's."""
    adapters: dict[str, object] = {tool: find_adapter(tool) for tool in known_tools()}
    embedding = {
        tool: adapter for tool, adapter in adapters.items() if isinstance(adapter, EmbedsFiles)
    }
    proposals = _searched(root)
    projects = {
        proposal.path: tool
        for tool, proposal in proposals
        if proposal.left_out and proposal.path != "."
    }
    # Programs and root modules come first, because they may deploy the manifests that lie in their directories.
    proposals += _proposed_by(embedding, root, proposals)
    programs = {
        proposal.path: tool
        for tool, proposal in proposals
        if not proposal.left_out and proposal.path != "."
    }
    others = _proposed_by(
        {tool: adapters[tool] for tool in adapters if tool not in embedding}, root, proposals
    )
    if any(not proposal.left_out for _tool, proposal in others):
        others = _without_embedded(others, root, embedding)
        others = [(tool, _within(proposal, projects | programs)) for tool, proposal in others]
    proposals = _without_samples(root, proposals + others)
    proposals = _without_parts_of(projects, proposals)
    return _related(sorted(proposals, key=lambda pair: pair[1].path))


def tools_in_use(proposals: Proposed) -> list[str]:
    """Return the tools of the stacks. If there is none, return the tools whose files were left out."""
    for tools in (
        {tool for tool, proposal in proposals if not proposal.left_out},
        {tool for tool, proposal in proposals if proposal.notices},
        {tool for tool, proposal in proposals if isinstance(find_adapter(tool), EmbedsFiles)},
    ):
        if tools:
            return sorted(tools)
    return [USUAL_TOOL]


def _proposed_by(adapters: Mapping[str, object], root: Path, earlier: Proposed) -> Proposed:
    """Return what ``adapters`` propose at paths that are not an earlier stack's."""
    proposals: Proposed = []
    for tool, adapter in adapters.items():
        taken = {
            proposal.path for _tool, proposal in (*earlier, *proposals) if not proposal.left_out
        }
        proposals += [
            (tool, replace(proposal, left_out=proposal.left_out or _refused(root, tool, proposal)))
            for proposal in (adapter.propose(root) if isinstance(adapter, Proposes) else [])
            if proposal.path not in taken
        ]
    return proposals


def _without_embedded(
    proposals: Proposed, root: Path, adapters: Mapping[str, EmbedsFiles]
) -> Proposed:
    """Leave out the stacks whose files another tool's code reads: two owners would undo each other's deploys."""
    reasons = {
        path: f"read by the {tool} code in {reader}, which probably deploys it"
        for tool, adapter in adapters.items()
        for path, reader in adapter.embedded_files(root).items()
    }
    below = {
        parent: reason for path, reason in reasons.items() for parent in path_and_parents(path)
    }

    def left_out(proposal: Proposal) -> str:
        return proposal.left_out or (below if proposal.options.get("recursive") else reasons).get(
            proposal.path, ""
        )

    return [(tool, replace(proposal, left_out=left_out(proposal))) for tool, proposal in proposals]


def _without_parts_of(projects: Mapping[str, str], proposals: Proposed) -> Proposed:
    """Leave out the stacks if all lie in or directly above ``projects`` that have no stack: they are their inputs."""
    parents = {path_and_parents(path)[1] for path in projects} - {"."}

    def is_part(path: str) -> bool:
        return path in parents or not projects.keys().isdisjoint(path_and_parents(path))

    stacks = [(tool, proposal) for tool, proposal in proposals if not proposal.left_out]
    is_program = any(
        isinstance(find_adapter(tool), (FindsStacks, EmbedsFiles)) for tool, _proposal in stacks
    )
    if is_program or not all(is_part(proposal.path) for _tool, proposal in stacks):
        return proposals
    reason = "files in or beside a project that has no stack yet, and whose program may deploy them"
    return [
        (tool, replace(proposal, left_out=proposal.left_out or reason))
        for tool, proposal in proposals
    ]


def usual_values(proposals: Proposed) -> list[str]:
    """Return what ``dashboard.showValues`` usually has for the tools in use."""
    adapters: list[object] = [find_adapter(tool) for tool in tools_in_use(proposals)]
    suggesting = [adapter for adapter in adapters if isinstance(adapter, SuggestsValues)]
    return list(dict.fromkeys(glob for adapter in suggesting for glob in adapter.usual_values()))


def _searched(root: Path) -> Proposed:
    """Return the stacks that are found without an entry. They get one, so that a job that can't preview them fails."""
    results = Search(root, known_tools(), find_adapter).everywhere
    return [(result.tool, _from_search(root, result)) for result in results]


def _from_search(root: Path, result: Found) -> Proposal:
    tool = result.tool
    explained = (
        f"Stacks of {tool} are found without an entry too. With one, a missing tool or login fails.",
    )
    proposal = Proposal(result.path, {}, name=result.seen.name, explained=explained)
    if not result.is_stack:
        left_out = f"files of {tool} that make no stack; `sluiceway check` says why"
        notice = f"Some files of {tool} make no stack: `sluiceway check` says what they lack."
        return replace(proposal, left_out=left_out, notices=(notice,))
    problem = _refused(root, tool, proposal)
    return (
        replace(proposal, unsure=f"`sluiceway check` names a file of it that {problem}")
        if problem
        else proposal
    )


def _within(proposal: Proposal, programs: dict[str, str]) -> Proposal:
    """Warn that a stack in the directory of a program or a root module may be a part of that."""
    path = next((path for path in path_and_parents(proposal.path) if path in programs), None)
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


def _without_samples(root: Path, proposals: Proposed) -> Proposed:
    """Leave out tests, docs and examples, unless the repo has nothing else."""
    above = {
        proposal.path: find_sample_directory(root, proposal.path) for _tool, proposal in proposals
    }
    in_use = (
        proposal for _tool, proposal in proposals if proposal.notices or not proposal.left_out
    )
    if all(above[proposal.path] for proposal in in_use):
        return proposals
    return [
        (tool, _sample(tool, proposal, above[proposal.path]) if above[proposal.path] else proposal)
        for tool, proposal in proposals
    ]


def ignored(proposals: Proposed) -> list[str]:
    """Return the globs that leave out the samples which would be found without an entry."""
    return list(dict.fromkeys(one.ignore for _tool, one in proposals if one.ignore))


def _sample(tool: str, proposal: Proposal, above: str) -> Proposal:
    glob = make_glob(above) + (":*" if proposal.path == above else "/**")
    is_found = isinstance(find_adapter(tool), FindsStacks)
    return Proposal(above, {}, left_out=SAMPLE_REASON, ignore=glob if is_found else "")


def _related(found: Proposed) -> Proposed:
    """Say where two tools seem to deploy one application, and let no stack depend on one that is left out."""
    kept = {one.path for _tool, one in found if not one.left_out}
    first: dict[str, tuple[str, str]] = {}
    related: Proposed = []
    for tool, one in found:
        holders = [
            first.setdefault(name, (tool, one.path))
            for name in sorted(one.applications)
            if not one.left_out
        ]
        twins = [
            f"may be the same application as {path}: if so, keep one"
            for other, path in holders
            if other != tool
        ]
        unsure = "\n".join([*twins[:1], *one.unsure.splitlines()])
        related.append(
            (
                tool,
                replace(
                    one, unsure=unsure, depends_on=tuple(sorted(kept.intersection(one.depends_on)))
                ),
            )
        )
    return related
