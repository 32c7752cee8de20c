"""Finds the root modules of a repository, for ``sluiceway init``."""

import os
import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path, PurePosixPath

from sluiceway.adapters.base import Proposal
from sluiceway.adapters.layout import is_base
from sluiceway.adapters.opentofu.code.backends import backend_kind, partial_backend
from sluiceway.adapters.opentofu.code.embedded import embedded_paths
from sluiceway.adapters.opentofu.code.evaluator import UNKNOWN
from sluiceway.adapters.opentofu.code.hcl import Expression
from sluiceway.adapters.opentofu.code.modules import Module, code_files, is_local_source, read_text
from sluiceway.adapters.opentofu.code.remote_states import Dependencies, dependencies
from sluiceway.adapters.opentofu.code.settings_files import MAX_NAMED, SettingsFiles
from sluiceway.adapters.opentofu.code.sources import module_sources
from sluiceway.adapters.opentofu.code.terragrunt import Terragrunt
from sluiceway.adapters.opentofu.code.variables import read_assignments
from sluiceway.adapters.opentofu.tools import LOCK_FILE, TOOLS
from sluiceway.adapters.source_tree import walk_source_directories
from sluiceway.model.stacks import Stack

_ALL = TOOLS["opentofu"].suffixes
_FROM_OPENTOFU = re.compile(r'provider\s+"\w+\.opentofu\.org/')

_NO_BACKEND = "it has no backend: add one, or set localState: true if the state is meant to stay on this machine"
_ENVIRONMENTS = "varFiles: each environment needs a stack of its own, with a name, and its own workspace or backend settings."  # noqa: E501
_NO_ROOT = "code of OpenTofu or Terraform with neither a backend nor a lock file"
_TERRAGRUNT_UNIT = "run by Terragrunt, which is not supported"
_TERRAGRUNT_MODULE = (
    "modules that Terragrunt calls, or that have no backend settings of their own. As a stack, such a module would "
    "not find Terragrunt's state, and would create everything again"
)
_TERRAGRUNT_NOTICE = (
    "Terragrunt is not supported: its units, and the modules that they call, are left out."
)
_TERRAGRUNT_DOUBT = (
    "a source in Terragrunt's files could not be worked out: if Terragrunt calls this, take it out"
)
_PARTIAL_NOTICE = (
    "Some backends are partial: add the settings that the comments name before you preview."
)
_CLOUD_NOTICE = (
    "A cloud block or remote backend is untested with Sluiceway, which saves each plan and applies that file: use the "
    "workspace's local execution mode, and give the job its TF_TOKEN_* variable."
)


def propose_stacks(root: Path, tool: str) -> list[Proposal]:
    """Return the root modules that are for ``tool``: with a backend or a lock file, and no module of another."""
    repo = _Repo(root)
    proposals = [*repo.left_out(), *repo.stacks()]
    return [proposal for proposal in proposals if repo.tool_of(proposal.path) == tool]


def find_embedded_files(root: Path, tool: str) -> dict[str, str]:
    """Return the manifests and charts that the code for ``tool`` reads, each with the path of a module that does."""
    tree = {path: names for path, names in walk_source_directories(root) if code_files(names, _ALL)}
    modules = {path: Module(root / path, _ALL) for path in tree}
    own = {path: module for path, module in modules.items() if _tool_of(module, tree[path]) == tool}
    return embedded_paths(own, root)


class _Repo:
    """The directories with code in a repo, and which of them are root modules."""

    def __init__(self, root: Path) -> None:
        self._root = root
        self._tree = dict(walk_source_directories(root))
        self._terragrunt = Terragrunt(root, self._tree)
        modules = {
            path: Module(root / path, _ALL)
            for path, names in self._tree.items()
            if code_files(names, _ALL)
        }
        called = {
            directory for path, module in modules.items() for directory in _called_by(path, module)
        }
        self._uncalled = {
            path: module
            for path, module in modules.items()
            if os.path.realpath(module.directory) not in called
            and path not in self._terragrunt.units
        }

    def tool_of(self, path: str) -> str:
        return _tool_of(Module(self._root / path, _ALL), self._tree[path])

    def left_out(self) -> Iterator[Proposal]:
        for path in sorted(self._terragrunt.units):
            yield Proposal(path, {}, left_out=_TERRAGRUNT_UNIT, notices=(_TERRAGRUNT_NOTICE,))
        for path in self._uncalled:
            is_library = "modules" in PurePosixPath(path).parts or is_base(PurePosixPath(path).name)
            if self._is_for_terragrunt(path):
                yield Proposal(path, {}, left_out=_TERRAGRUNT_MODULE)
            elif not self._looks_like_root(path) and not is_library:
                yield Proposal(path, {}, left_out=_NO_ROOT)

    def stacks(self) -> Iterator[Proposal]:
        roots = {
            path: module
            for path, module in self._uncalled.items()
            if self._looks_like_root(path) and not self._is_for_terragrunt(path)
        }
        if not roots:
            return
        variables = {path: _variables(path, module) for path, module in roots.items()}
        depends_on = dependencies(roots, variables)
        files = SettingsFiles(self._root, self._tree, roots)
        doubts = (
            [_TERRAGRUNT_DOUBT]
            if self._terragrunt.is_used and self._terragrunt.has_unknown_source
            else []
        )
        for path, module in roots.items():
            var_files = files.var_files(path, _unset_variables(module, variables[path]))
            yield _proposal(
                path,
                module,
                [*doubts, *_backend_doubts(path, module, files)],
                var_files,
                depends_on[path],
            )

    def _looks_like_root(self, path: str) -> bool:
        return self._uncalled[path].backend is not None or LOCK_FILE in self._tree[path]

    def _is_for_terragrunt(self, path: str) -> bool:
        """Tell whether Terragrunt calls a module, or may: it writes the backend, or fills in an empty one."""
        backend = self._uncalled[path].backend
        has_settings = backend is not None and any(backend.all_attributes())
        is_likely = self._terragrunt.is_used and self._looks_like_root(path) and not has_settings
        return is_likely or self._terragrunt.calls(path)


def _bare_stack(path: str) -> Stack:
    return Stack(path, path, "opentofu", {})


def _variables(path: str, module: Module) -> dict[str, Expression]:
    """Return the values that a root module's variables have without any option."""
    return dict(read_assignments(_bare_stack(path), module, {}))


def _called_by(path: str, module: Module) -> Iterator[str]:
    sources = module_sources(module, {})
    if any(UNKNOWN in source for source in sources):
        sources = module_sources(module, _variables(path, module))
    return (
        os.path.realpath(module.directory / source) for source in filter(is_local_source, sources)
    )


def _tool_of(module: Module, names: Sequence[str]) -> str:
    """Return ``terraform`` unless OpenTofu was here: its first apply rewrites the providers' addresses in a state."""
    is_locked_by_tofu = _FROM_OPENTOFU.search(read_text(module.directory / LOCK_FILE))
    has_own_files = bool(code_files(names, (".tofu", ".tofu.json")))
    return (
        "opentofu"
        if is_locked_by_tofu or has_own_files or module.settings("encryption")
        else "terraform"
    )


def _proposal(
    path: str, module: Module, doubts: list[str], var_files: list[str], depends_on: Dependencies
) -> Proposal:
    remote = (_CLOUD_NOTICE,) if backend_kind(module) in ("cloud", "remote") else ()
    partial = (_PARTIAL_NOTICE,) if partial_backend(_bare_stack(path), module, {}) else ()
    if var_files:
        doubts = [
            *doubts,
            f"these are read only if options.varFiles names them: {_listed(var_files)}",
        ]
    return Proposal(
        path,
        {},
        "\n".join([*doubts, *depends_on.doubts]),
        depends_on=tuple(depends_on.paths),
        explained=(*remote, _ENVIRONMENTS) if var_files else remote,
        notices=(*remote, *partial),
    )


def _backend_doubts(path: str, module: Module, files: SettingsFiles) -> Iterator[str]:
    """Yield what a person has to add. Which file goes with which state can't be guessed: a wrong pair is a delete."""
    if module.backend is None:
        yield _NO_BACKEND
        return
    partial = partial_backend(_bare_stack(path), module, {})
    if partial:
        yield f"{partial.description}: {partial.remedy}"
    settings = dict(module.backend.all_attributes())
    if (
        backend_kind(module) in ("cloud", "remote")
        and "name" not in settings
        and {"tags", "prefix"} & settings.keys()
    ):
        yield "its code does not name one workspace: set options.workspace, in one stack for each"
    candidates = files.backend_files(path, partial.missing if partial else ())
    if candidates and backend_kind(module) != "cloud":
        yield f"one of these may be meant for options.backendConfigFiles: {_listed(candidates)}"


def _unset_variables(module: Module, values: Mapping[str, Expression]) -> set[str]:
    return {block.labels[0] for block in module.blocks("variable") if block.labels} - values.keys()


def _listed(files: Sequence[str]) -> str:
    return ", ".join(files[:MAX_NAMED]) + (" and more" if files[MAX_NAMED:] else "")
