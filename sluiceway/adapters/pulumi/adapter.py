"""The adapter for Pulumi stacks."""

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any

from sluiceway.adapters.base import FileProblem, JobSteps, Plan, Preview, Sighting, Workplace
from sluiceway.adapters.builtin import BuiltInAdapter
from sluiceway.adapters.errors import returns_failure
from sluiceway.model.results import CannotCheck, Deployed, DriftFound, Failure, ToolDiff
from sluiceway.model.stacks import Stack
from sluiceway.processes import Runner

if TYPE_CHECKING:
    from sluiceway.adapters.recording import RecordingRules

# Each step loads what it needs when it is called: start-up is part of every preview.
# ruff: noqa: PLC0415


class PulumiAdapter(BuiltInAdapter):
    """``tool: pulumi``. The stack's ``name`` is its name in Pulumi."""

    tool = "pulumi"
    checks_version_in_preview = True

    def options(self) -> Any:
        """Return the model of the options."""
        from sluiceway.adapters.pulumi.options import PulumiOptions

        return PulumiOptions

    def check_files(self, stack: Stack, root: Path) -> list[FileProblem]:
        """Return what is wrong with the project file and the stack file."""
        from sluiceway.adapters.pulumi.project.project_file import check

        return check(stack, root)

    def warnings(
        self,
        stack: Stack,
        root: Path,
        environment: Mapping[str, str],  # noqa: ARG002
    ) -> list[FileProblem]:
        """Return the stack's files that SOPS encrypted."""
        from sluiceway.adapters.encrypted_files import as_check_problems
        from sluiceway.adapters.pulumi.project.project_file import read_project
        from sluiceway.adapters.pulumi.project.stack_file import encrypted_with_sops

        return as_check_problems(encrypted_with_sops(stack, root, read_project(root / stack.path)))

    @property
    def marks(self) -> Sequence[str]:
        """The names of a project file."""
        from sluiceway.adapters.pulumi.project.project_file import PROJECT_FILES

        return PROJECT_FILES

    def find(self, path: str, root: Path) -> list[Sighting]:
        """Return a stack for each stack file of the project in ``path``."""
        from sluiceway.adapters.pulumi.project.project_file import sightings

        return sightings(path, root)

    def job_steps(self, top: Path, paths: Sequence[str]) -> JobSteps:
        """Return the steps that give a GitHub job the CLI, the programs' languages and packages, and a login."""
        from sluiceway.adapters.pulumi.job_steps import job_steps

        return job_steps(top, paths)

    def check_job(self, runner: str, steps: Sequence[Mapping[str, Any]]) -> str:
        """Return why a GitHub job ends up without Pulumi; empty where it may have it."""
        from sluiceway.adapters.pulumi.job_steps import lacks

        return lacks(runner, steps)

    def reads(self, stack: Stack, root: Path) -> tuple[str, ...]:
        """Return the program, plugins, packages and stack file that lie outside of the stack's directory."""
        from sluiceway.adapters.pulumi.project.project_file import reads

        return reads(stack, root)

    def require_version(self, runner: Runner, root: Path) -> None:
        from sluiceway.adapters.pulumi.commands import check_version_output, version_command

        check_version_output(runner.run(version_command(root)))

    @returns_failure
    def preview(self, place: Workplace, *, keep: bool = False) -> Preview | Failure:
        """Return what a deploy would change, by the program and the state alone."""
        from sluiceway.adapters.pulumi.preview import preview

        return preview(place, keep=keep)

    @returns_failure
    def drift(self, place: Workplace, preview: Preview) -> DriftFound | CannotCheck | Failure:
        """Return what a refresh would find, and then the preview of the repair in the place of ``preview``."""
        from sluiceway.adapters.pulumi.drift import drift

        return drift(place, preview)

    @returns_failure
    def tool_diff(self, place: Workplace) -> ToolDiff | Failure:
        """Show the preview as Pulumi writes it for a person."""
        from sluiceway.adapters.pulumi.preview import tool_diff

        return tool_diff(place)

    @returns_failure
    def deploy(
        self,
        place: Workplace,
        plan: Plan,
        *,
        repair_drift: bool = False,  # noqa: ARG002
    ) -> Deployed | Failure:
        """Deploy, held to ``plan``. After a check that found drift that is the plan of the repair."""
        from sluiceway.adapters.pulumi.deploy import deploy

        return deploy(place, plan)

    @returns_failure
    def chance(self, place: Workplace, plan: Plan) -> Failure | None:
        """Preview once more, and name a resource that the program states otherwise each time."""
        from sluiceway.adapters.pulumi.deploy import chance

        return chance(place, plan)

    def recording_rules(self) -> "RecordingRules":
        """Return how the tool is recorded."""
        from sluiceway.adapters.pulumi.recording import RULES

        return RULES
