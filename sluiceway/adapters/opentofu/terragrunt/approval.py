"""Describes what a unit adds to its module: files, hooks and commands that an approval covers."""

import os
from collections.abc import Iterator
from pathlib import Path

from sluiceway.adapters.input_files import digest_files, walk_files
from sluiceway.adapters.json_trees import as_string, canonical_string
from sluiceway.adapters.opentofu.code.digests import block_digest, digest, expression_digest
from sluiceway.adapters.opentofu.code.modules import list_file_names
from sluiceway.adapters.opentofu.terragrunt.checks import list_named_files
from sluiceway.adapters.opentofu.terragrunt.dependencies import Sources
from sluiceway.adapters.opentofu.terragrunt.files import ConfigFile, UnitFiles, is_known
from sluiceway.adapters.opentofu.terragrunt.rendered import Rendered
from sluiceway.adapters.opentofu.wrapping import Wrapping
from sluiceway.git_checkout import find_checkout_top
from sluiceway.model.text import join_names, make_visible
from sluiceway.repo_files import real_path

_SCRIPT_SUFFIXES = (".sh", ".bash", ".py", ".js", ".rb", ".pl", ".ps1")
_MAX_NAMES = 3


def describe_wrapping(sources: Sources, rendered: Rendered, scratch: Path) -> Wrapping:
    files = sources.files
    checkout = find_checkout_top(files.directory) or real_path(sources.workplace.root)
    notes = list(dict.fromkeys(sources.notes))
    code_types = []
    if rendered.hooks:
        names = sorted({make_visible(as_string(hook.get("name"))) for _, hook in rendered.hooks})
        notes.append(f"Terragrunt runs hooks outside the plan: {join_names(names, _MAX_NAMES)}")
        code_types.append("hook")
    if any(next(file.find_calls("run_cmd"), None) or _may_run(file) for file in files.all_files):
        notes.append("Terragrunt runs commands outside the plan, with run_cmd")
        code_types.append("run_cmd")

    hooks = [list(hook) for hook in rendered.hooks]
    commands = [expression_digest(expression) for _, expression in files.list_commands()]
    return Wrapping(
        scratch=scratch,
        checkout=checkout,
        unit_directory=files.directory,
        sealed={
            "the unit's files": digest(sorted(map(_digest_config, files.all_files))),
            "the hooks": canonical_string(hooks, keep_null=True),
            "the scripts": digest_files(_list_scripts(files, checkout), files.directory),
        },
        target=(digest(commands) if commands else "") + sources.seal_outputs(rendered),
        notes=tuple(notes),
        code_types=tuple(code_types),
    )


def digest_originals(files: UnitFiles, checkout: Path) -> str:
    """Digest what Terragrunt reads or copies again each time that it starts."""
    paths = [file.path for file in files.all_files]
    paths += [*_list_scripts(files, checkout), *filter(is_known, files.list_data_files())]
    paths += [files.directory / name for name in list_file_names(files.directory)]
    for source in filter(is_known, files.sources):
        paths += walk_files(source, lambda path: path.name.startswith("."))
    return digest_files([path for path in paths if ".tfstate" not in path.name], checkout)


def _may_run(file: ConfigFile) -> bool:
    return not file.body.is_complete and "run_cmd" in file.text


def _digest_config(file: ConfigFile) -> str:
    """Digest a file without its comments and layout."""
    return block_digest(file.body) if file.body.is_complete else digest(file.text)


def _list_scripts(files: UnitFiles, checkout: Path) -> Iterator[Path]:
    """Yield the repo's programs that commands name. Any other file may be one that they write."""
    for path in list_named_files(files):
        is_program = path.suffix in _SCRIPT_SUFFIXES or os.access(path, os.X_OK)
        if is_program and path.is_relative_to(checkout):
            yield path
