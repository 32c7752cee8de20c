"""Lists the var files and backend files of a stack, and finds those that the tool can't use."""

import os
from collections.abc import Iterator, Mapping
from pathlib import Path

from sluiceway.adapters.decryption import is_encrypted
from sluiceway.adapters.encrypted_files import display_path
from sluiceway.adapters.opentofu.code.modules import (
    Module,
)
from sluiceway.adapters.opentofu.code.variables import (
    list_auto_loaded_files,
    list_var_files,
    parse_cli_args,
)
from sluiceway.adapters.opentofu.tools import TOOLS
from sluiceway.model.reasons import Reason
from sluiceway.model.sops import ENCRYPTED
from sluiceway.model.stacks import Stack

FILE_OPTIONS = ("varFiles", "backendConfigFiles")
"""The options of a stack that list files."""


def find_unusable_files(
    stack: Stack, root: Path, environment: Mapping[str, str]
) -> Iterator[tuple[str, Reason]]:
    """Yield why the tool can't be given a file that it needs, with the key that names it.

    This fails only the stack's own preview, because another job may generate a missing file.
    """
    directory = root / stack.path
    if stack.destroy and not Module(directory, TOOLS[stack.tool].suffixes).files:
        what = f"{stack.path} contains no code, so the state to destroy can't be found"
        next_step = "Restore the directory, and remove it when nothing is left."
        yield "path", Reason("preparation-failed", what, next_step)

    for key, name in list_file_options(stack):
        if not os.path.isfile(directory / name):  # noqa: PTH113 - Path.is_file can raise
            file = display_path(directory / name, root)
            what = f"{name} is not a file: the path is relative to {stack.path}"
            next_step = "Correct it, or generate the file before Sluiceway runs."
            yield key, Reason("preparation-failed", what, next_step, names={"file": file})

    for name, next_step in _list_files_read_by_tool(directory, environment):
        if is_encrypted(directory / name, root):
            file = display_path(directory / name, root)
            what = f"{file} {ENCRYPTED}, and {TOOLS[stack.tool].program} would read it as it is"
            yield "path", Reason("preparation-failed", what, next_step, names={"file": file})


def _list_files_read_by_tool(
    directory: Path, environment: Mapping[str, str]
) -> Iterator[tuple[str, str]]:
    """Yield the files for which we can't substitute a decrypted copy, each with a next step."""
    # The tool can parse an encrypted JSON file, so a later var file can override its values.
    for name in list_auto_loaded_files(directory):
        if not name.endswith(".json"):
            yield name, "Give it a name that is not loaded automatically, and list it in varFiles."

    for name in list_var_files(parse_cli_args(environment, "TF_CLI_ARGS", "TF_CLI_ARGS_plan")):
        yield name, "List it in varFiles instead of TF_CLI_ARGS."
    for flag in parse_cli_args(environment, "TF_CLI_ARGS_init"):
        if flag.name == "-backend-config" and flag.value:
            yield flag.value, "List it in backendConfigFiles instead of TF_CLI_ARGS_init."


def list_file_options(stack: Stack) -> Iterator[tuple[str, str]]:
    """Yield the key and the value of each option that names a file."""
    for option in FILE_OPTIONS:
        for index, name in enumerate(stack.options.get(option, ())):
            yield f"options.{option}[{index}]", name
