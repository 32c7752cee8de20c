"""A unit that is ready to be planned."""

import shlex
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path

from sluiceway.adapters.opentofu.terragrunt.commands import (
    Answer,
    Program,
    Terragrunt,
)
from sluiceway.adapters.opentofu.terragrunt.files import UnitFiles
from sluiceway.adapters.opentofu.terragrunt.hooks import Hook
from sluiceway.adapters.opentofu.terragrunt.rendered import Rendered
from sluiceway.adapters.opentofu.terragrunt.working_copy import WorkingCopy
from sluiceway.adapters.opentofu.wrapping import Wrapping

_VARIABLE_FLAGS = ("-var", "-var-file")


@dataclass(frozen=True, slots=True)
class Unit:
    """A unit whose module Terragrunt has copied and completed."""

    files: UnitFiles
    rendered: Rendered
    terragrunt: Terragrunt
    program: Program
    relative_directory: Path
    """The working directory, relative to the download directory. It starts with two hashes."""
    variables: Mapping[str, str] = field(repr=False)
    """The inputs and the credentials that Terragrunt adds to the tool's environment."""
    backend_flags: tuple[str, ...] = field(repr=False)
    answers: tuple[Answer, ...] = field(repr=False)
    asks_early: bool
    wrapped_subcommands: frozenset[str]
    """The subcommands that have to go through Terragrunt."""
    wrapping: Wrapping
    hooks: tuple[Hook, ...]
    copy: WorkingCopy

    @property
    def directory(self) -> Path:
        return self.copy.directory

    def describe_environment(self, inherited: Mapping[str, str]) -> dict[str, str]:
        """Return an environment that has the effect of all that Terragrunt passes to the tool."""
        plan = self.rendered.get_extra_arguments("plan")
        init = self.rendered.get_extra_arguments("init")
        environment = {**inherited, **self.variables, **plan.environment}
        append_flags(environment, "TF_CLI_ARGS", plan.join(*_VARIABLE_FLAGS))
        append_flags(environment, "TF_CLI_ARGS_init", shlex.join(self.backend_flags))
        append_flags(environment, "TF_CLI_ARGS_init", init.join("-backend-config"))
        return environment


def append_flags(environment: dict[str, str], name: str, flags: str) -> None:
    if flags:
        environment[name] = f"{environment.get(name, '')} {flags}".lstrip()
