"""Finds the root modules of a repository, for ``sluiceway init``."""

import os
import re
from collections.abc import Iterator, Sequence
from pathlib import Path, PurePosixPath

from sluiceway.adapters.base import Proposal
from sluiceway.adapters.layout import is_base
from sluiceway.adapters.opentofu.code.modules import Module, code_files, is_local, names_in, text_of
from sluiceway.adapters.opentofu.tools import LOCK_FILE, TOOLS
from sluiceway.adapters.source_tree import directories

_ALL = TOOLS["opentofu"].suffixes
_VAR_FILE = re.compile(r"(?!terraform\.tfvars).+(?<!\.auto)\.tfvars(?:\.json)?")
_BACKEND_FILE = re.compile(r".*\.tfbackend|.*backend.*\.(?:hcl|conf|config|tfvars)")
_FROM_OPENTOFU = re.compile(r'provider\s+"\w+\.opentofu\.org/')
_FOLDERS = ("env", "envs", "environments", "vars", "tfvars", "config", "backend", "backends")
"""Where a root module keeps a file for each environment, if not beside its code."""

_NO_BACKEND = "it has no backend: add one, or set localState: true if the state is meant to stay on this machine"


def propose(root: Path, tool: str) -> list[Proposal]:
    """Return the root modules that are for ``tool``: with a backend or a lock file, and no module of another."""
    found = {path: names for path, names in directories(root) if code_files(names, _ALL)}
    modules = {path: Module(root / path, _ALL) for path in found}
    called = {
        os.path.realpath(module.directory / source)
        for module in modules.values()
        for source in filter(is_local, module.sources)
    }
    return [
        proposal
        for path, module in modules.items()
        if os.path.realpath(module.directory) not in called and _tool_of(module, found[path]) == tool
        for proposal in _proposals(path, module, found[path])
    ]


def _tool_of(module: Module, names: Sequence[str]) -> str:
    """Return ``terraform`` unless OpenTofu was here: its first apply rewrites the providers' addresses in a state."""
    is_locked_by_tofu = _FROM_OPENTOFU.search(text_of(module.directory / LOCK_FILE))
    has_own_files = bool(code_files(names, (".tofu", ".tofu.json")))
    return "opentofu" if is_locked_by_tofu or has_own_files or module.settings("encryption") else "terraform"


def _proposals(path: str, module: Module, names: Sequence[str]) -> Iterator[Proposal]:
    if "terragrunt.hcl" in names:
        yield Proposal(path, {}, left_out="run by Terragrunt, which is not supported")
    elif module.backend is not None or LOCK_FILE in names:
        yield Proposal(path, {}, "\n".join(_doubts(module)))
    elif "modules" not in PurePosixPath(path).parts and not is_base(PurePosixPath(path).name):
        yield Proposal(path, {}, left_out="code of OpenTofu or Terraform with neither a backend nor a lock file")


def _doubts(module: Module) -> Iterator[str]:
    """Yield what a person has to add. Which file goes with which state can't be guessed: a wrong pair is a delete."""
    files = [*names_in(module.directory)]
    files += [f"{folder}/{name}" for folder in _FOLDERS for name in names_in(module.directory / folder)]
    backends = [file for file in files if _BACKEND_FILE.fullmatch(file)]
    variables = [file for file in files if _VAR_FILE.fullmatch(file) and file not in backends]
    if module.backend is None:
        yield _NO_BACKEND
    elif backends:
        yield f"if its backend is partial, name one of these in options.backendConfigFiles: {', '.join(backends[:6])}"
    if variables:
        yield (
            f"these are read only if options.varFiles names them: {', '.join(variables[:6])}. Each environment needs "
            "a stack of its own, with a name, and its own workspace or backendConfigFiles"
        )
