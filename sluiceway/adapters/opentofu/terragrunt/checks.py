"""Answers the questions of ``check``, ``stacks`` and a push about a unit, from its files alone."""

import os
import re
from collections.abc import Iterator
from pathlib import Path

from sluiceway.adapters.base import FileProblem
from sluiceway.adapters.capabilities import Dependencies
from sluiceway.adapters.opentofu.code.evaluator import UNKNOWN
from sluiceway.adapters.opentofu.code.outside_inputs import list_outside_inputs
from sluiceway.adapters.opentofu.terragrunt.files import (
    CONFIG_NAMES,
    HOOK_TYPES,
    STACK_FILE,
    UnitFiles,
    find_config,
    is_known,
    list_words,
)
from sluiceway.adapters.source_tree import walk_source_directories
from sluiceway.git_checkout import find_checkout_top
from sluiceway.model.globs import GuessedGlob
from sluiceway.model.reasons import Reason
from sluiceway.model.stacks import Stack
from sluiceway.repo_files import is_inside, real_path

# ruff: noqa: PTH112, PTH113 - Path's own methods raise for some strings that are no paths

_COMMAND_WORD = re.compile(r"""[^\s"'`;=()<>|&]++""")


def is_stack_directory(directory: Path) -> bool:
    """Accept a stack file too, so that ``check`` refuses it by name instead of skipping it."""
    if os.path.isfile(directory / STACK_FILE):
        return True
    return find_config(directory) is not None and not is_only_included(directory)


def is_only_included(directory: Path) -> bool:
    """Check whether the ``terragrunt.hcl`` in ``directory`` is the parent file of units below."""
    config = find_config(real_path(directory))
    for path, names in walk_source_directories(directory):
        if path != "." and not set(CONFIG_NAMES).isdisjoint(names):
            files = UnitFiles(directory / path)
            if any(file.path == config for file in files.merged):
                return True
    return False


def check_files(stack: Stack, root: Path) -> list[FileProblem]:
    directory = root / stack.path
    if os.path.isfile(directory / STACK_FILE):
        problem = (
            f"{stack.path} has a {STACK_FILE}, which is not supported: list it under `ignore`, "
            "or commit its units as directories with a terragrunt.hcl"
        )
    elif find_config(directory) is None:
        problem = (
            f"{stack.path} contains no terragrunt.hcl: set path to the directory of a unit, or to "
            f"{_join_glob(stack.path)} for all units below"
        )
    elif not stack.path_glob and is_only_included(directory):
        problem = (
            f"the terragrunt.hcl in {stack.path} is included by other units, and is no unit "
            f"itself: set path to {_join_glob(stack.path)}"
        )
    else:
        return []
    return [FileProblem("path", problem)]


def find_warnings(stack: Stack, root: Path) -> list[FileProblem]:
    return [
        FileProblem("path", reason.text.removesuffix("."), fails_preview=True)
        for reason in find_missing_parts(UnitFiles(root / stack.path), root)
    ]


def find_missing_parts(files: UnitFiles, root: Path) -> Iterator[Reason]:
    """Yield a reason for each include and dependency that is not in the repo."""
    root = real_path(root)
    config = to_repo_path(files.own.path, root)
    if not os.path.isfile(files.own.path):
        next_step = "Restore the unit. If it is being destroyed, remove it when nothing is left."
        yield Reason("preparation-failed", f"{config} does not exist", next_step)

    for included in files.merged[:-1]:
        if not os.path.isfile(included.path):
            name = included.path.name
            what = f"{config} includes {name}, which does not exist"
            next_step = "Correct the path of its include block, or add the file."
            yield Reason("preparation-failed", what, next_step, names={"file": name})

    for dependency in files.dependencies:
        if reason := check_dependency(dependency.directory, config, root):
            yield reason


def check_dependency(directory: Path, config: str, root: Path) -> Reason | None:
    if not directory.is_relative_to(find_checkout_top(root) or root):
        what = f"{config} depends on a unit outside the repo, in a directory named {directory.name}"
        next_step = (
            "Move that unit into the repo, or read its outputs with a terraform_remote_state."
        )
    elif find_config(directory) is None:
        what = f"{config} depends on {to_repo_path(directory, root)}, which has no terragrunt.hcl"
        next_step = "Correct the path of the dependency, or remove it."
    else:
        return None
    return Reason("preparation-failed", what, next_step, names={"file": config})


def list_dependencies(files: UnitFiles, root: Path) -> Dependencies:
    root = real_path(root)
    paths = {item: to_repo_path(item.directory, root) for item in files.dependencies}
    return Dependencies(
        paths=tuple(paths.values()),
        output_paths=tuple(path for item, path in paths.items() if item.may_give_outputs),
        is_complete=files.is_complete,
    )


def list_inputs(stack: Stack, root: Path) -> tuple[str, ...]:
    """Return globs of what the unit reads outside its directory. If in doubt, a file counts."""
    root = real_path(root)
    files = UnitFiles(root / stack.path)
    paths = [file.path for file in files.all_files]
    paths += [*files.sources, *files.list_data_files(), *_list_named_files(files)]

    globs: set[str] = set()
    # No commit changes a file outside the checkout, such as the shell that a hook starts.
    checkout = find_checkout_top(root) or root
    for path in set(paths):
        if not is_known(path):
            globs.add(_guess_glob(path, root, is_directory=path in files.sources))
        elif is_inside(path, checkout) and not path.is_relative_to(files.directory):
            suffix = "/**" if os.path.isdir(path) or path in files.sources else ""
            globs.add(f"{to_repo_path(path, root)}{suffix}".removeprefix("./"))

    for directory in filter(is_known, [files.directory, *files.sources]):
        module = Stack(stack.id, to_repo_path(directory, root), "opentofu")
        globs.update(list_outside_inputs(module, root))
    if not files.is_complete:
        globs.add(GuessedGlob("**/*.hcl"))
    return tuple(sorted(globs))


def _list_named_files(files: UnitFiles) -> Iterator[Path]:
    """Yield the existing files that a hook or ``run_cmd`` names."""
    hooks = [(file, hook.attributes.get("execute", ())) for file, hook in files.blocks(*HOOK_TYPES)]
    for file, text in list_words([*hooks, *files.list_run_cmd_arguments()]):
        for word in filter(is_known, _COMMAND_WORD.findall(text)):
            for base in {files.directory, file.path.parent, *filter(is_known, files.sources)}:
                if os.path.isfile(base / word):
                    yield Path(os.path.normpath(base / word))


def to_repo_path(path: Path, root: Path) -> str:
    return Path(os.path.relpath(path, root)).as_posix()


def _join_glob(path: str) -> str:
    return f"{path}/**".removeprefix("./")


def _guess_glob(path: Path, root: Path, *, is_directory: bool) -> GuessedGlob:
    """Match all that a partly unknown path may name: its known start, and the end of its name."""
    start = str(path).partition(UNKNOWN)[0].rpartition("/")[0]
    directory = to_repo_path(Path(start), root) if start else "."
    name = "" if is_directory else f"/*{path.name.rpartition(UNKNOWN)[2]}"
    return GuessedGlob(_join_glob(directory) + name)
