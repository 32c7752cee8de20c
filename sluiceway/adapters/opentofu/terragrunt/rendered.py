"""Reads the configuration that ``terragrunt render`` prints, and tells when it is needed."""

import os
import shlex
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.json_trees import as_list, as_mapping, as_string, get_child
from sluiceway.adapters.opentofu.code.variables import Flag, parse_cli_args
from sluiceway.adapters.opentofu.commands import ALLOWED_CLI_ARGS, describe_allowed_flags
from sluiceway.adapters.opentofu.terragrunt.files import HOOK_TYPES, UnitFiles
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure

# Our own flags override these, so they change nothing.
_OVERRIDDEN_FLAGS = ("-lock-timeout", "-input", "-no-color")
_MIGRATION_FLAGS = ("-force-copy", "-migrate-state")

# The blocks and attributes whose whole effect is in what Terragrunt passes to the tool. None
# stands for any attribute.
_PLAIN_BLOCKS: dict[str, set[str] | None] = {
    "": {"inputs", "download_dir", "terraform_version_constraint", "terragrunt_version_constraint"},
    "terraform": {"source", "include_in_copy", "exclude_from_copy", "copy_terraform_lock_file"},
    "remote_state": {"backend", "config", "generate", "encryption", "disable_init"},
    "dependency": {"config_path", "mock_outputs", "mock_outputs_allowed_terraform_commands"},
    **dict.fromkeys(("include", "locals", "generate", "dependencies", "feature", "catalog")),
}


def needs_rendering(files: UnitFiles) -> bool:
    """Check for anything but plain blocks. A start of Terragrunt costs as much as three plans."""
    for file in files.merged:
        for block in file.body.all_blocks():
            allowed = _PLAIN_BLOCKS.get(block.type, set())
            is_known_type = block.type in _PLAIN_BLOCKS and block.is_complete
            if not is_known_type or (allowed is not None and block.attributes.keys() - allowed):
                return True

    return files.has_open_part


@dataclass(frozen=True, slots=True)
class ExtraArguments:
    """What the ``extra_arguments`` blocks add to one command of the tool."""

    flags: list[Flag] = field(default_factory=list, repr=False)
    environment: dict[str, str] = field(default_factory=dict, repr=False)
    block_count: int = 0
    depends_on_order: bool = False
    """Whether several blocks set variables. ``render`` doesn't say which of them comes last."""

    def join(self, *names: str) -> str:
        """Return the flags with these names, as a value for ``TF_CLI_ARGS``."""
        flags = [flag for flag in self.flags if flag.name in names]
        return shlex.join(name if value is None else f"{name}={value}" for name, value in flags)


@dataclass(frozen=True, slots=True)
class Rendered:
    """A unit's evaluated configuration. ``tree`` is empty for a unit that needs no rendering."""

    directory: Path
    tree: Mapping[str, Any] = field(default_factory=dict, repr=False)

    @property
    def dependencies(self) -> dict[str, Mapping[str, Any]]:
        blocks = as_mapping(self.tree.get("dependency"))
        return {name: as_mapping(block) for name, block in blocks.items()}

    def has_hooks(self, subcommand: str) -> bool:
        blocks = [block for hook_type in HOOK_TYPES for block in self.list_blocks(hook_type)]
        return any(subcommand in list_commands(block) for block in blocks)

    def get_extra_arguments(self, subcommand: str) -> ExtraArguments:
        flags: list[Flag] = []
        environment: dict[str, str] = {}
        block_count = setter_count = 0
        for block in self.list_blocks("extra_arguments"):
            if subcommand not in list_commands(block):
                continue
            block_flags = list(self._read_flags(block))
            variables = as_mapping(block.get("env_vars"))
            flags += block_flags
            environment |= {name: as_string(value) for name, value in variables.items()}
            block_count += 1
            setter_count += bool(variables) or any("-var" in flag.name for flag in block_flags)
        return ExtraArguments(flags, environment, block_count, depends_on_order=setter_count > 1)

    def list_backend_flags(self) -> list[str]:
        """Return the plain settings of ``remote_state`` as flags, unless it generates them."""
        remote_state = as_mapping(self.tree.get("remote_state"))
        settings = {} if remote_state.get("generate") else as_mapping(remote_state.get("config"))
        return [
            f"-backend-config={name}={value}"
            for name, value in settings.items()
            if isinstance(value, str)
        ]

    def require_supported(self, *, destroys: bool) -> None:
        """Raise ``StepFailed`` if the unit must not be planned, or not as it is configured."""
        exclude = as_mapping(self.tree.get("exclude"))
        actions = {"all", "all_except_output", "plan", "apply", "destroy" if destroys else "init"}
        is_excluded = exclude.get("if") is True and actions & set(as_list(exclude.get("actions")))
        if is_excluded:
            what = "The unit's exclude block keeps it from being planned or applied"
            next_step = "List the stack under `ignore` in sluiceway.yaml, or remove the block."
            raise StepFailed(Reason("preparation-failed", what, next_step))
        if destroys and self.tree.get("prevent_destroy") is True:
            what = "The unit has prevent_destroy = true"
            next_step = "Remove it from the unit, or remove `destroy` from sluiceway.yaml."
            reason = Reason("preparation-failed", what, next_step, detail="protected")
            raise StepFailed(Failure(reason, refused=True))

        for subcommand in ("plan", "apply"):
            self._require_allowed_flags(subcommand)

    def require_harmless_init(self) -> None:
        """Refuse an ``init`` that would write a state file of the unit to its backend."""
        extra = self.get_extra_arguments("init")
        flags = parse_cli_args(extra.environment, "TF_CLI_ARGS", "TF_CLI_ARGS_init")
        for name, _ in (*extra.flags, *flags):
            if name in _MIGRATION_FLAGS:
                what = f"With {name} in the unit's extra_arguments, a preview could write a state"
                next_step = "Migrate the state with Terragrunt, and then remove that flag."
                raise StepFailed(Reason("preparation-failed", what, next_step))

    def _require_allowed_flags(self, subcommand: str) -> None:
        extra = self.get_extra_arguments(subcommand)
        variables = ("TF_CLI_ARGS", f"TF_CLI_ARGS_{subcommand}")
        flags = [*extra.flags, *parse_cli_args(extra.environment, *variables)]
        if any(flag.name not in (*ALLOWED_CLI_ARGS, *_OVERRIDDEN_FLAGS) for flag in flags):
            what = (
                f"The unit's extra_arguments give {subcommand} a flag that could change what is "
                "planned or applied"
            )
            next_step = f"Keep only {describe_allowed_flags()} in its arguments and env_vars."
            raise StepFailed(Reason("preparation-failed", what, next_step))

    def _read_flags(self, block: Mapping[str, Any]) -> Iterator[Flag]:
        words = shlex.join(map(as_string, as_list(block.get("arguments"))))
        yield from parse_cli_args({"arguments": words}, "arguments")
        for name in map(as_string, as_list(block.get("required_var_files"))):
            yield Flag("-var-file", name)
        for name in map(as_string, as_list(block.get("optional_var_files"))):
            if os.path.exists(self.directory / name):  # noqa: PTH110 - Path.exists can raise
                yield Flag("-var-file", name)

    def list_blocks(self, block_type: str) -> list[Mapping[str, Any]]:
        blocks = as_mapping(get_child(self.tree.get("terraform"), block_type))
        return [as_mapping(block) for block in blocks.values()]


def list_commands(block: Mapping[str, Any]) -> list[str]:
    return [as_string(command) for command in as_list(block.get("commands"))]
