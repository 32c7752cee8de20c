"""Implements the adapter protocol by passing each call to the module for that step."""

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any

from sluiceway.adapters.base import FileProblem, JobSteps, Plan, Preview, Proposal, Workplace
from sluiceway.adapters.builtin import BuiltInAdapter
from sluiceway.adapters.capabilities import Dependencies
from sluiceway.adapters.errors import returns_failure
from sluiceway.adapters.opentofu import opentofu
from sluiceway.adapters.opentofu.tools import TERRAGRUNT
from sluiceway.model.results import CannotCheck, Deployed, DriftFound, Failure, ToolDiff
from sluiceway.model.settings import Outputs
from sluiceway.model.stacks import Destination, Stack
from sluiceway.processes import Runner

if TYPE_CHECKING:
    from sluiceway.adapters.recording import RecordingRules

# Each method imports its own module, to keep start-up fast.
# ruff: noqa: PLC0415, ARG002


class TerragruntAdapter(BuiltInAdapter):
    """Drives OpenTofu or Terraform in the directory that Terragrunt prepares for a unit."""

    tool = TERRAGRUNT
    writes_to_checkout = True

    def options(self) -> Any:
        from sluiceway.adapters.opentofu.terragrunt.options import UnitOptions

        return UnitOptions

    def check_files(self, stack: Stack, root: Path) -> list[FileProblem]:
        from sluiceway.adapters.opentofu.terragrunt.checks import check_files

        return check_files(stack, root)

    def is_stack_directory(self, directory: Path, options: Mapping[str, Any]) -> bool:
        from sluiceway.adapters.opentofu.terragrunt.checks import is_stack_directory

        return is_stack_directory(directory)

    def warnings(
        self, stack: Stack, root: Path, environment: Mapping[str, str]
    ) -> list[FileProblem]:
        """Report includes, dependencies and modules that are not there."""
        from sluiceway.adapters.opentofu.terragrunt.checks import find_warnings

        return find_warnings(stack, root)

    def check_settings(self, stack: Stack, root: Path) -> list[FileProblem]:
        """Find nothing. Only a preview has the module and the variables that are generated."""
        return []

    def reads(self, stack: Stack, root: Path) -> tuple[str, ...]:
        """Return the included files, the local module, and other files that the unit reads."""
        from sluiceway.adapters.opentofu.terragrunt.checks import list_inputs

        return list_inputs(stack, root)

    def dependencies(self, stack: Stack, root: Path) -> Dependencies:
        from sluiceway.adapters.opentofu.terragrunt.checks import list_dependencies
        from sluiceway.adapters.opentofu.terragrunt.files import UnitFiles

        return list_dependencies(UnitFiles(root / stack.path), root)

    def ask_dependencies(
        self, stacks: Sequence[Stack], root: Path, runner: Runner
    ) -> dict[str, Dependencies]:
        from sluiceway.adapters.opentofu.terragrunt.checks import list_dependencies
        from sluiceway.adapters.opentofu.terragrunt.commands import find_units

        units = find_units([stack.path for stack in stacks], root, runner)
        return {
            stack.id: list_dependencies(units[stack.path], root)
            for stack in stacks
            if stack.path in units
        }

    def destination(
        self, stack: Stack, root: Path, environment: Mapping[str, str]
    ) -> Destination | None:
        return opentofu.destination(stack, root, environment)

    def store(self, stack: Stack, root: Path, environment: Mapping[str, str]) -> str | None:
        """Identify the unit. Only Terragrunt knows its backend, so previews compare the states."""
        return ascii((self.tool, stack.path, stack.env_files))

    def require_version(self, runner: Runner, root: Path) -> None:
        from sluiceway.adapters.opentofu.terragrunt.commands import require_version

        require_version(runner, root)

    def build(
        self, stacks: Sequence[Stack], root: Path, runner: Runner, private: Path
    ) -> dict[str, Path | Failure]:
        """Use the job directory of root modules, so that units share providers with them."""
        return opentofu.build(stacks, root, runner, private)

    @returns_failure
    def preview(self, place: Workplace, *, keep: bool = False) -> Preview | Failure:
        from sluiceway.adapters.opentofu.terragrunt.steps import preview

        return preview(place, keep=keep)

    @returns_failure
    def preview_destroy(self, place: Workplace, *, keep: bool = False) -> Preview | Failure:
        from sluiceway.adapters.opentofu.terragrunt.steps import preview_destroy

        return preview_destroy(place, keep=keep)

    @returns_failure
    def read_outputs(self, place: Workplace) -> Outputs | Failure:
        from sluiceway.adapters.opentofu.terragrunt.preparation import read_source

        return read_source(place).outputs

    @returns_failure
    def drift(self, place: Workplace, preview: Preview) -> DriftFound | CannotCheck | Failure:
        from sluiceway.adapters.opentofu.terragrunt.steps import check_drift

        return check_drift(place, preview)

    @returns_failure
    def tool_diff(self, place: Workplace) -> ToolDiff | Failure:
        from sluiceway.adapters.opentofu.terragrunt.steps import show_tool_diff

        return show_tool_diff(place)

    @returns_failure
    def deploy(
        self, place: Workplace, plan: Plan, *, repair_drift: bool = False
    ) -> Deployed | Failure:
        from sluiceway.adapters.opentofu.terragrunt.steps import deploy

        return deploy(place, plan)

    def chance(self, place: Workplace, plan: Plan) -> Failure | None:
        """Evaluate the unit and plan again, and fail if a value differs between the two plans."""
        from sluiceway.adapters.opentofu.terragrunt.steps import find_unstable_value

        return find_unstable_value(place, plan)

    def propose(self, root: Path) -> list[Proposal]:
        from sluiceway.adapters.opentofu.terragrunt.proposals import propose_units

        return propose_units(root)

    def usual_values(self) -> Sequence[str]:
        return opentofu.usual_values()

    def usual_protections(self, root: Path, paths: tuple[str, ...]) -> tuple[str, ...]:
        from sluiceway.adapters.opentofu.terragrunt.proposals import suggest_protections

        return suggest_protections(root, paths)

    def embedded_files(self, root: Path) -> dict[str, str]:
        """Return nothing, because the adapters for root modules read the units' modules too."""
        return {}

    def job_steps(self, top: Path, paths: Sequence[str]) -> JobSteps:
        from sluiceway.adapters.opentofu.terragrunt.job_steps import build_job_steps

        return build_job_steps(top, paths)

    def check_job(self, runner: str, steps: Sequence[Mapping[str, Any]]) -> str:
        from sluiceway.adapters.opentofu.terragrunt.job_steps import check_job_installs_terragrunt

        return check_job_installs_terragrunt(steps)

    def recording_rules(self) -> "RecordingRules":
        from sluiceway.adapters.opentofu.recording import build_terragrunt_rules

        return build_terragrunt_rules()
