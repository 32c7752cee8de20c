"""Collects the stacks that the adapters propose for a repo, and decides which to leave out.

Each adapter sees only its own kind of files. This module resolves what they can't know: that
another tool deploys the same files, or that a directory is only a test or an example. A proposal
that is left out stays in the list with its reason, so that ``init`` can name it in a comment.
"""

from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path

from sluiceway.adapters.base import EmbedsFiles, FindsStacks, Proposal, Proposes
from sluiceway.adapters.layout import SAMPLE_REASON, find_sample_directory, path_and_parents
from sluiceway.adapters.registry import find_adapter, known_tools
from sluiceway.config.file_checks import check_settings
from sluiceway.config.key_types import repo_path
from sluiceway.config.model import make_stack_id
from sluiceway.config.search import Search, SearchResult
from sluiceway.model.globs import make_glob
from sluiceway.model.settings import Setting
from sluiceway.model.stacks import Stack

Proposals = list[tuple[str, Proposal]]
"""Pairs of a tool and one of its proposals."""

DEFAULT_TOOL = "kubectl"
"""For a repo that shows no sign of any tool."""


def propose_stacks(root: Path) -> Proposals:
    """Return the proposals for a repo, sorted by path."""
    code_adapters: dict[str, EmbedsFiles] = {}
    manifest_adapters: dict[str, object] = {}
    for tool in known_tools():
        adapter: object = find_adapter(tool)
        if isinstance(adapter, EmbedsFiles):
            code_adapters[tool] = adapter
        else:
            manifest_adapters[tool] = adapter

    # Programs and root modules come first, because they may deploy the manifests next to them.
    programs = _propose_found_stacks(root)
    left_out = [(tool, proposal) for tool, proposal in programs if proposal.left_out]
    stackless_projects = _map_paths_to_tools(left_out)
    programs += _ask_adapters(code_adapters, root, earlier=programs)

    manifests = _ask_adapters(manifest_adapters, root, earlier=programs)
    if list_stacks(manifests):
        manifests = _leave_out_embedded(manifests, root, code_adapters)
        program_tools = stackless_projects | _map_paths_to_tools(list_stacks(programs))
        manifests = _warn_of_enclosing_programs(manifests, program_tools)

    proposals = _leave_out_samples(programs + manifests, root)
    proposals = _leave_out_project_inputs(proposals, stackless_projects)
    proposals = sorted(proposals, key=lambda pair: pair[1].path)
    proposals = _warn_of_duplicate_applications(proposals)
    return _resolve_dependencies(proposals)


def list_stacks(proposals: Proposals) -> Proposals:
    """Return the proposals that are not left out."""
    return [(tool, proposal) for tool, proposal in proposals if not proposal.left_out]


def to_stack(tool: str, proposal: Proposal) -> Stack:
    return Stack(
        id=_get_id(proposal),
        path=proposal.path,
        tool=tool,
        options=proposal.options,
        name=proposal.name or None,
        settings=tuple(Setting(key, literal=value) for key, value in proposal.settings.items()),
    )


def has_pruning_stack(proposals: Proposals) -> bool:
    return any(proposal.options.get("prune") for _tool, proposal in list_stacks(proposals))


def list_tools_in_use(proposals: Proposals) -> list[str]:
    """Return the tools of the stacks. Without stacks, guess from the files that were left out."""
    with_stacks = {tool for tool, _proposal in list_stacks(proposals)}
    with_notices = {tool for tool, proposal in proposals if proposal.notices}
    with_code = {
        tool for tool, _proposal in proposals if isinstance(find_adapter(tool), EmbedsFiles)
    }
    return sorted(with_stacks or with_notices or with_code or {DEFAULT_TOOL})


def _propose_found_stacks(root: Path) -> Proposals:
    """Propose entries even for found stacks, so that a job fails if it can't preview them."""
    results = Search(root, known_tools(), find_adapter).all_results
    return [(result.tool, _propose_search_result(result, root)) for result in results]


def _propose_search_result(result: SearchResult, root: Path) -> Proposal:
    tool = result.tool
    explanation = (
        f"Sluiceway finds {tool} stacks even without an entry. With one, a missing tool or login "
        "is a failure."
    )
    proposal = Proposal(result.path, {}, name=result.sighting.name, explained=(explanation,))

    if not result.is_stack:
        reason = f"{tool} files that don't form a stack; `sluiceway check` says why"
        notice = f"Some {tool} files don't form a stack: `sluiceway check` says what they lack."
        return replace(proposal, left_out=reason, notices=(notice,))
    if problem := _find_problem(tool, proposal, root):
        return replace(
            proposal, unsure=f"`sluiceway check` reports that one of its files {problem}"
        )
    return proposal


def _ask_adapters(adapters: Mapping[str, object], root: Path, earlier: Proposals) -> Proposals:
    """Return the adapters' proposals for the paths that have no stack yet."""
    proposals: Proposals = []
    for tool, adapter in adapters.items():
        if not isinstance(adapter, Proposes):
            continue
        stacks = list_stacks(earlier + proposals)
        used_paths = {proposal.path for _tool, proposal in stacks if not proposal.is_declared}
        for proposal in adapter.propose(root):
            if proposal.is_declared or proposal.path not in used_paths:
                reason = proposal.left_out or _find_problem(tool, proposal, root)
                if reason and proposal.is_declared:
                    reason = f"{proposal.name}: {reason}"
                proposals.append((tool, replace(proposal, left_out=reason)))
    return proposals


def _find_problem(tool: str, proposal: Proposal, root: Path) -> str:
    """Return the first problem that ``check`` would report for the stack, or an empty string."""
    try:
        repo_path(proposal.path).encode()
    except ValueError:
        return "a name that can't be written as a path"

    adapter = find_adapter(tool)
    if adapter is None or not (root / proposal.path).is_dir():
        return ""
    stack = to_stack(tool, proposal)
    problems = adapter.check_files(stack, root) or check_settings(stack, root, adapter)
    return problems[0].problem if problems else ""


def _map_paths_to_tools(proposals: Proposals) -> dict[str, str]:
    """Omit the root, because every other path would count as a part of it."""
    return {proposal.path: tool for tool, proposal in proposals if proposal.path != "."}


def _leave_out_embedded(
    proposals: Proposals, root: Path, adapters: Mapping[str, EmbedsFiles]
) -> Proposals:
    """Leave out stacks whose files another tool's code reads. Two owners would undo each other."""
    reasons = {}
    for tool, adapter in adapters.items():
        for path, reader in adapter.embedded_files(root).items():
            reasons[path] = f"read by the {tool} code in {reader}, which probably deploys it"

    # A recursive stack also includes the files in its subdirectories.
    recursive_reasons = {}
    for path, reason in reasons.items():
        recursive_reasons.update(dict.fromkeys(path_and_parents(path), reason))

    updated = []
    for tool, proposal in proposals:
        applicable = recursive_reasons if proposal.options.get("recursive") else reasons
        updated.append((tool, _leave_out(proposal, applicable.get(proposal.path, ""))))
    return updated


def _warn_of_enclosing_programs(
    proposals: Proposals, program_tools: Mapping[str, str]
) -> Proposals:
    """Warn that a stack in the directory of a program or root module may be a part of it."""
    updated = []
    for tool, proposal in proposals:
        enclosing = [path for path in path_and_parents(proposal.path) if path in program_tools]
        if not enclosing:
            updated.append((tool, proposal))
            continue
        path = enclosing[0]
        doubt = (
            f"is inside {path}, and {program_tools[path]} may deploy it from there: if so, remove "
            "this entry"
        )
        updated.append((tool, _add_doubt(proposal, doubt)))
    return updated


def _leave_out_samples(proposals: Proposals, root: Path) -> Proposals:
    """Leave out tests, docs and examples, unless the repo has nothing else."""
    sample_directories = {
        proposal.path: "" if proposal.path_glob else find_sample_directory(root, proposal.path)
        for _tool, proposal in proposals
    }
    paths_in_use = [
        proposal.path for _tool, proposal in proposals if proposal.notices or not proposal.left_out
    ]
    if all(sample_directories[path] for path in paths_in_use):
        return proposals

    updated = []
    for tool, proposal in proposals:
        if directory := sample_directories[proposal.path]:
            updated.append((tool, _leave_out_sample(tool, proposal, directory)))
        else:
            updated.append((tool, proposal))
    return updated


def _leave_out_sample(tool: str, proposal: Proposal, directory: str) -> Proposal:
    # A stack that needs no entry has to be ignored explicitly.
    glob = ""
    if isinstance(find_adapter(tool), FindsStacks):
        glob = make_glob(directory) + (":*" if proposal.path == directory else "/**")
    return Proposal(directory, {}, left_out=SAMPLE_REASON, ignore=glob)


def _leave_out_project_inputs(
    proposals: Proposals, stackless_projects: Mapping[str, str]
) -> Proposals:
    """Leave out all stacks if each one is in, or directly above, a project that has no stack.

    In such a repo, the manifests are probably inputs of those projects' programs.
    """
    parents = {path_and_parents(path)[1] for path in stackless_projects} - {"."}
    for tool, proposal in list_stacks(proposals):
        if isinstance(find_adapter(tool), (FindsStacks, EmbedsFiles)):
            return proposals
        is_in_project = any(path in stackless_projects for path in path_and_parents(proposal.path))
        if not is_in_project and proposal.path not in parents:
            return proposals

    reason = (
        "files in or next to a project that has no stack yet, and whose program may deploy them"
    )
    return [(tool, _leave_out(proposal, reason)) for tool, proposal in proposals]


def _warn_of_duplicate_applications(proposals: Proposals) -> Proposals:
    """Warn if a stack seems to deploy the same application as an earlier one of another tool."""
    first_deployers: dict[str, tuple[str, str]] = {}
    updated = []
    for tool, proposal in proposals:
        applications = [] if proposal.left_out else sorted(proposal.applications)
        duplicates = []
        for application in applications:
            first_tool, first_path = first_deployers.setdefault(application, (tool, proposal.path))
            if first_tool != tool:
                duplicates.append(first_path)

        if duplicates:
            doubt = f"may be the same application as {duplicates[0]}: if so, keep one"
            updated.append((tool, _add_doubt(proposal, doubt)))
        else:
            updated.append((tool, proposal))
    return updated


def _resolve_dependencies(proposals: Proposals) -> Proposals:
    """Turn paths into ids, and drop the stacks that are left out, which ``check`` would reject."""
    stacks_by_reference: dict[str, list[Proposal]] = {}
    for _tool, proposal in list_stacks(proposals):
        for reference in {proposal.path, _get_id(proposal)}:
            stacks_by_reference.setdefault(reference, []).append(proposal)

    updated = []
    for tool, proposal in proposals:
        ids: set[str] = set()
        for reference in proposal.depends_on:
            stacks = stacks_by_reference.get(reference, [])
            same_environment = [
                other for other in stacks if other.environment == proposal.environment
            ]
            ids.update(map(_get_id, same_environment or stacks))
        updated.append((tool, replace(proposal, depends_on=tuple(sorted(ids)))))
    return updated


def _get_id(proposal: Proposal) -> str:
    return make_stack_id(proposal.path, proposal.name)


def _leave_out(proposal: Proposal, reason: str) -> Proposal:
    """Set the reason, unless the proposal has one already."""
    return replace(proposal, left_out=proposal.left_out or reason)


def _add_doubt(proposal: Proposal, doubt: str) -> Proposal:
    return replace(proposal, unsure="\n".join([doubt, *proposal.unsure.splitlines()]))
