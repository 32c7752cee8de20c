"""Finds the root modules in a repo, and proposes them as stacks for ``sluiceway init``.

A directory counts as a root module if it has a backend or a lock file, and neither another module
nor Terragrunt calls it. Whatever can't be decided from the files becomes a doubt, which ``init``
writes as a comment next to the stack.
"""

import os
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path, PurePosixPath

from sluiceway.adapters.base import Proposal
from sluiceway.adapters.layout import guess_environment, is_base
from sluiceway.adapters.opentofu.code.backends import find_partial_backend, get_backend_type
from sluiceway.adapters.opentofu.code.embedded import find_embedded_paths
from sluiceway.adapters.opentofu.code.evaluator import UNKNOWN
from sluiceway.adapters.opentofu.code.hcl import Expression
from sluiceway.adapters.opentofu.code.modules import (
    TOFU_SUFFIXES,
    Module,
    is_local_source,
    read_text,
    select_code_files,
)
from sluiceway.adapters.opentofu.code.remote_states import Dependencies, find_dependencies
from sluiceway.adapters.opentofu.code.settings_files import MAX_NAMED_FILES, SettingsFiles
from sluiceway.adapters.opentofu.code.sources import evaluate_sources
from sluiceway.adapters.opentofu.code.terragrunt import Terragrunt
from sluiceway.adapters.opentofu.code.variables import read_assignments
from sluiceway.adapters.opentofu.tools import LOCK_FILE, TOOLS
from sluiceway.adapters.source_tree import walk_source_directories
from sluiceway.model.stacks import Stack

_ALL_SUFFIXES = TOOLS["opentofu"].suffixes
_CLOUD_BACKENDS = ("cloud", "remote")
# A provider in a lock file that comes from OpenTofu's registry.
_OPENTOFU_PROVIDER = re.compile(r'provider\s+"\w+\.opentofu\.org/')
_ENVIRONMENT_VAR_FILE = re.compile(
    r"(?:[\w-]+/)*?(?:(?P<directory>[\w-]+)/terraform|(?P<stem>[\w-]+))\.tfvars(?:\.json)?",
    re.ASCII,
)

# Why a directory is left out.
_NOT_A_ROOT_MODULE = "OpenTofu or Terraform code with neither a backend nor a lock file"
_TERRAGRUNT_MODULE = (
    "modules that Terragrunt calls, or that have no backend settings of their own. As a stack, "
    "such a module would not find Terragrunt's state, and would create everything again"
)

# Comments on a proposed stack.
_NO_BACKEND_DOUBT = (
    "it has no backend: add one, or set localState: true if the state is meant to stay on this "
    "machine"
)
_TERRAGRUNT_DOUBT = (
    "a source in Terragrunt's files could not be evaluated: if Terragrunt calls this module, "
    "remove this stack"
)
_WORKSPACE_DOUBT = (
    "each environment is guessed to have a workspace of its name: compare with `workspace list`, "
    "because a stack in a new workspace would create everything again"
)
_VAR_FILES_EXPLANATION = (
    "varFiles: each environment needs a stack of its own, with a name, and its own workspace or "
    "backend settings."
)

# Notices that `init` prints.
_PARTIAL_BACKEND_NOTICE = (
    "Some backends are partial: add the settings that the comments name before you preview."
)
_CLOUD_NOTICE = (
    "A cloud block or remote backend is untested with Sluiceway, which saves each plan and applies "
    "that file: use the workspace's local execution mode, and give the job its TF_TOKEN_* variable."
)


def propose_stacks(root: Path, tool: str) -> list[Proposal]:
    """Return the stacks for ``tool``, and the directories that are left out with the reason."""
    repo = _Repo(root)
    proposals = [*repo.find_left_out(), *repo.find_stacks()]
    return [proposal for proposal in proposals if repo.detect_tool(proposal.path) == tool]


def find_embedded_files(root: Path, tool: str) -> dict[str, str]:
    """Map each manifest or chart that the code for ``tool`` reads to a module that reads it."""
    tree = dict(walk_source_directories(root))
    modules = {
        path: module
        for path, module in _find_modules(root, tree).items()
        if _detect_tool(module, tree[path]) == tool
    }
    return find_embedded_paths(modules, root)


class _Repo:
    """The directories of a repo that contain code. Paths are relative to the repo's root."""

    def __init__(self, root: Path) -> None:
        self._root = root
        self._tree = dict(walk_source_directories(root))
        self._terragrunt = Terragrunt(root, self._tree)

        modules = _find_modules(root, self._tree)
        called_directories: set[str] = set()
        for path, module in modules.items():
            called_directories.update(_find_called_directories(path, module))

        self._uncalled_modules = {
            path: module
            for path, module in modules.items()
            if os.path.realpath(module.directory) not in called_directories
            and path not in self._terragrunt.units
        }

    def detect_tool(self, path: str) -> str:
        return _detect_tool(Module(self._root / path, _ALL_SUFFIXES), self._tree[path])

    def find_left_out(self) -> Iterator[Proposal]:
        """Yield the directories that a user might expect as stacks, but that are not proposed."""
        for path in self._uncalled_modules:
            if self._may_belong_to_terragrunt(path):
                yield Proposal(path, {}, left_out=_TERRAGRUNT_MODULE)
            elif not self._looks_like_root_module(path) and not _looks_like_library(path):
                yield Proposal(path, {}, left_out=_NOT_A_ROOT_MODULE)

    def find_stacks(self) -> Iterator[Proposal]:
        root_modules = {
            path: module
            for path, module in self._uncalled_modules.items()
            if self._looks_like_root_module(path) and not self._may_belong_to_terragrunt(path)
        }
        if not root_modules:
            return

        variables = {path: _read_variables(path, module) for path, module in root_modules.items()}
        dependencies = find_dependencies(root_modules, variables)
        settings_files = SettingsFiles(self._root, self._tree, root_modules)

        for path, module in root_modules.items():
            doubts = []
            if self._terragrunt.is_used and self._terragrunt.has_unknown_source:
                doubts.append(_TERRAGRUNT_DOUBT)
            doubts += _find_backend_doubts(path, module, settings_files)

            unset_variables = _find_declared_variables(module) - variables[path].keys()
            var_files = settings_files.find_var_files(path, unset_variables)
            environments = _find_environments(path, module, var_files, settings_files)
            proposal = _build_proposal(
                path,
                module,
                doubts=[*doubts, _WORKSPACE_DOUBT] if environments else doubts,
                var_files=[file for file in var_files if file not in environments.values()],
                dependencies=dependencies[path],
            )
            if not environments:
                yield proposal
            for name, file in environments.items():
                options = {"workspace": name, "varFiles": [file]}
                yield replace(proposal, name=name, environment=name, options=options)

    def _looks_like_root_module(self, path: str) -> bool:
        return self._uncalled_modules[path].backend is not None or LOCK_FILE in self._tree[path]

    def _may_belong_to_terragrunt(self, path: str) -> bool:
        if self._terragrunt.may_call(path):
            return True

        # Terragrunt generates a module's backend block, or fills in an empty one.
        backend = self._uncalled_modules[path].backend
        has_settings = backend is not None and any(backend.all_attributes())
        return self._terragrunt.is_used and self._looks_like_root_module(path) and not has_settings


def _find_modules(root: Path, tree: Mapping[str, Sequence[str]]) -> dict[str, Module]:
    return {
        path: Module(root / path, _ALL_SUFFIXES)
        for path, file_names in tree.items()
        if select_code_files(file_names, _ALL_SUFFIXES)
    }


def _find_called_directories(path: str, module: Module) -> list[str]:
    """Return the real paths of the local modules that a module calls."""
    sources = evaluate_sources(module, {})
    if any(UNKNOWN in source for source in sources):
        sources = evaluate_sources(module, _read_variables(path, module))

    local_sources = filter(is_local_source, sources)
    return [os.path.realpath(module.directory / source) for source in local_sources]


def _looks_like_library(path: str) -> bool:
    directory = PurePosixPath(path)
    return "modules" in directory.parts or is_base(directory.name)


def _detect_tool(module: Module, file_names: Sequence[str]) -> str:
    """Return ``opentofu`` if the module shows a sign of it, and ``terraform`` otherwise.

    Terraform is the safe guess, because OpenTofu's first apply rewrites the providers' addresses
    in the state.
    """
    uses_opentofu = (
        _OPENTOFU_PROVIDER.search(read_text(module.directory / LOCK_FILE))
        or select_code_files(file_names, TOFU_SUFFIXES)
        or module.settings("encryption")
    )
    return "opentofu" if uses_opentofu else "terraform"


def _build_proposal(
    path: str,
    module: Module,
    *,
    doubts: Sequence[str],
    var_files: Sequence[str],
    dependencies: Dependencies,
) -> Proposal:
    comments = list(doubts)
    explanations = []
    notices = []
    if get_backend_type(module) in _CLOUD_BACKENDS:
        explanations.append(_CLOUD_NOTICE)
        notices.append(_CLOUD_NOTICE)
    if find_partial_backend(_make_plain_stack(path), module, {}):
        notices.append(_PARTIAL_BACKEND_NOTICE)
    if var_files:
        names = _format_files(var_files)
        comments.append(f"these files are ignored unless options.varFiles lists them: {names}")
        explanations.append(_VAR_FILES_EXPLANATION)
    comments += dependencies.doubts

    return Proposal(
        path,
        {},
        "\n".join(comments),
        depends_on=tuple(dependencies.paths),
        explained=tuple(explanations),
        notices=tuple(notices),
    )


def _find_environments(
    path: str, module: Module, var_files: Sequence[str], settings_files: SettingsFiles
) -> dict[str, str]:
    """Map environments to files like ``prod.tfvars``, if only workspaces can keep them apart."""
    if (
        get_backend_type(module) in _CLOUD_BACKENDS
        or find_partial_backend(_make_plain_stack(path), module, {})
        or settings_files.find_backend_files(path, ())
    ):
        return {}

    files_by_name: dict[str, str] = {}
    for file in var_files:
        own_file = _ENVIRONMENT_VAR_FILE.fullmatch(file)
        name = own_file and (own_file["directory"] or own_file["stem"])
        if name and guess_environment(name):
            if name in files_by_name:
                return {}
            files_by_name[name] = file
    return files_by_name if len(files_by_name) > 1 else {}


def _find_backend_doubts(path: str, module: Module, settings_files: SettingsFiles) -> Iterator[str]:
    """Yield the backend settings that the user has to add.

    Backend files are only suggested. Pairing one with the wrong stack would plan to delete the
    objects in that state.
    """
    if module.backend is None:
        yield _NO_BACKEND_DOUBT
        return

    partial = find_partial_backend(_make_plain_stack(path), module, {})
    if partial:
        yield f"{partial.description}: {partial.remedy}"

    backend_type = get_backend_type(module)
    settings = dict(module.backend.all_attributes())
    has_many_workspaces = "name" not in settings and ("tags" in settings or "prefix" in settings)
    if backend_type in _CLOUD_BACKENDS and has_many_workspaces:
        yield "its code selects several workspaces: add a stack with options.workspace for each"

    backend_files = settings_files.find_backend_files(path, partial.missing if partial else ())
    if backend_files and backend_type != "cloud":
        names = _format_files(backend_files)
        yield f"one of these may be meant for options.backendConfigFiles: {names}"


def _make_plain_stack(path: str) -> Stack:
    """Return a stack without options."""
    return Stack(path, path, "opentofu", {})


def _read_variables(path: str, module: Module) -> dict[str, Expression]:
    """Return the values that a root module's variables have in a stack without options."""
    return dict(read_assignments(_make_plain_stack(path), module, {}))


def _find_declared_variables(module: Module) -> set[str]:
    return {block.labels[0] for block in module.blocks("variable") if block.labels}


def _format_files(files: Sequence[str]) -> str:
    names = ", ".join(files[:MAX_NAMED_FILES])
    return f"{names} and more" if len(files) > MAX_NAMED_FILES else names
