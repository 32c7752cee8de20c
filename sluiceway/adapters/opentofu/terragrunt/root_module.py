"""Presents a prepared unit to the OpenTofu adapter as a root module, and runs its commands."""

import shlex
import shutil
from collections.abc import Mapping
from contextlib import nullcontext
from dataclasses import fields, replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.opentofu.commands import ALLOWED_CLI_ARGS
from sluiceway.adapters.opentofu.terragrunt.commands import (
    GO_TUNING,
    find_known_error,
)
from sluiceway.adapters.opentofu.terragrunt.file_use import describe_file_use
from sluiceway.adapters.opentofu.terragrunt.unit import Unit, append_flags
from sluiceway.adapters.opentofu.tools import LOCK_FILE, TOOLS
from sluiceway.adapters.opentofu.wrapping import WrappedWorkplace
from sluiceway.model.reasons import Reason
from sluiceway.processes import Command, Outcome, Runner, Running


def as_root_module(unit: Unit, workplace: Workplace) -> WrappedWorkplace:
    """Return the workplace in which the OpenTofu adapter finds the unit's copy."""
    path = unit.directory.relative_to(unit.copy.top).as_posix()
    source_ids = {setting.stack for setting in workplace.stack.settings}
    wrapped = WrappedWorkplace(
        **{item.name: getattr(workplace, item.name) for item in fields(Workplace)},
        wrapping=unit.wrapping,
    )
    return replace(
        wrapped,
        stack=replace(workplace.stack, path=path, tool=unit.program.tool),
        root=unit.copy.top,
        runner=UnitRunner(unit, workplace.runner, workplace.environment),
        environment=unit.describe_environment(workplace.environment),
        cover_files=lambda use: workplace.cover_files(
            describe_file_use(unit, workplace.environment, use)
        ),
        # The paths of other stacks mean nothing below this root.
        neighbours=tuple(
            replace(stack, tool="") for stack in workplace.neighbours if stack.id in source_ids
        ),
    )


class UnitRunner:
    """Runs the tool with the unit's inputs, or through Terragrunt if it adds more than those."""

    def __init__(self, unit: Unit, runner: Runner, environment: Mapping[str, str]) -> None:
        self._unit = unit
        self._runner = runner
        self._environment = environment
        self.terragrunt_error: Reason | None = None
        """Why Terragrunt failed in the last command that it ran, if it was not the tool's fault."""

    def start(self, command: Command) -> Running:
        if command.argv[0] != TOOLS[self._unit.program.tool].program:
            return self._runner.start(command)
        return self._runner.start(self._complete(command))

    def run(self, command: Command) -> Outcome:
        is_tool = command.argv[0] == TOOLS[self._unit.program.tool].program
        if is_tool and command.argv[1] in self._unit.wrapped_subcommands:
            return self._run_through_terragrunt(command)
        return self.start(command).wait()

    def _complete(self, command: Command) -> Command:
        unit, subcommand = self._unit, command.argv[1]
        # Commands that only read the state or a plan need what the plan has, such as credentials.
        extra = unit.rendered.get_extra_arguments("apply" if subcommand == "apply" else "plan")
        variables = {
            name: value
            for name, value in {**unit.variables, **extra.environment}.items()
            if name not in command.without and not name.startswith("TF_LOG")
        }

        flags = ""
        if subcommand == "init":
            flags = shlex.join(unit.backend_flags)
        elif subcommand == "plan":
            flags = extra.join(*ALLOWED_CLI_ARGS)
        elif subcommand == "apply":
            flags = extra.join("-parallelism", "-compact-warnings")
        if flags:
            name = f"TF_CLI_ARGS_{subcommand}"
            variables.setdefault(name, self._environment.get(name, ""))
            append_flags(variables, name, flags)

        tuning = GO_TUNING if subcommand in ("init", "state") else {}
        # As `tuning` with the user's values removed, the variables apply but are not recorded.
        return replace(
            self._name_private_paths(command),
            argv=(unit.program.path, *command.argv[1:]),
            without=(*command.without, *variables),
            tuning={**tuning, **variables, **command.tuning},
        )

    def _run_through_terragrunt(self, command: Command) -> Outcome:
        terragrunt = self._unit.terragrunt
        lock_file = self._unit.directory / LOCK_FILE
        if lock_file.exists():
            shutil.copyfile(lock_file, terragrunt.scratch / "lock")

        wrapped = terragrunt.wrap(self._name_private_paths(command), self._unit.program)
        is_init = command.argv[1] == "init"
        with terragrunt.keep_lock_file() if is_init else nullcontext():
            outcome = self._runner.run(wrapped)

        # An `errors` block can make Terragrunt ignore that the tool failed.
        if outcome.exit_code == 0 and not is_init and not _has_succeeded(outcome):
            outcome = replace(outcome, exit_code=1)
        self.terragrunt_error = find_known_error(outcome) if outcome.exit_code else None
        return outcome

    def _name_private_paths(self, command: Command) -> Command:
        directory = {str(self._unit.directory): str(self._unit.files.directory)}
        return replace(command, originals={**command.originals, **directory})


def _has_succeeded(outcome: Outcome) -> bool:
    has_run = b'"type":"change_summary"' in outcome.stdout
    return has_run and b'{"@level":"error"' not in outcome.stdout
