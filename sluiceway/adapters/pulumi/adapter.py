"""Implements the adapter protocol for Pulumi."""

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any

from sluiceway.adapters.base import FileProblem, JobSteps, Plan, Preview, Sighting, Workplace
from sluiceway.adapters.builtin import BuiltInAdapter, expect_type
from sluiceway.adapters.errors import returns_failure
from sluiceway.model.results import CannotCheck, Deployed, DriftFound, ToolDiff
from sluiceway.model.settings import Outputs
from sluiceway.model.stacks import Stack
from sluiceway.processes import Runner

if TYPE_CHECKING:
    from sluiceway.adapters.recording import RecordingRules

# Imports are local to keep start-up short, and the protocol fixes the parameters.
# ruff: noqa: PLC0415, ARG002


class PulumiAdapter(BuiltInAdapter):
    """The adapter for ``tool: pulumi``. A stack's ``name`` is its name in Pulumi."""

    tool = "pulumi"
    checks_version_in_preview = True
    writes_to_checkout = True

    def options(self) -> Any:
        from sluiceway.adapters.pulumi.options import PulumiOptions

        return PulumiOptions

    @property
    def marks(self) -> Sequence[str]:
        from sluiceway.adapters.pulumi.project.project_file import PROJECT_FILES

        return PROJECT_FILES

    def find(self, path: str, root: Path) -> list[Sighting]:
        from sluiceway.adapters.pulumi.project.discovery import find_stacks

        return find_stacks(path, root)

    def check_files(self, stack: Stack, root: Path) -> list[FileProblem]:
        from sluiceway.adapters.pulumi.project.discovery import check_stack

        return check_stack(stack, root)

    def check_settings(self, stack: Stack, root: Path) -> list[FileProblem]:
        from sluiceway.adapters.pulumi.settings import check_settings

        return check_settings(stack, root)

    def store(self, stack: Stack, root: Path, environment: Mapping[str, str]) -> str | None:
        from sluiceway.adapters.pulumi.neighbours import locate_state

        location = locate_state(stack, root, environment)
        return ascii(location) if location else None

    def usual_protections(self, root: Path, paths: tuple[str, ...]) -> tuple[str, ...]:
        from sluiceway.adapters.pulumi.project.protections import list_usual_protections

        return list_usual_protections(root, paths)

    def warnings(
        self, stack: Stack, root: Path, environment: Mapping[str, str]
    ) -> list[FileProblem]:
        from sluiceway.adapters.encrypted_files import as_check_problems
        from sluiceway.adapters.pulumi.project.project_file import read_project
        from sluiceway.adapters.pulumi.project.stack_file import find_sops_files

        project = read_project(root / stack.path)
        return as_check_problems(find_sops_files(stack, root, project))

    def reads(self, stack: Stack, root: Path) -> tuple[str, ...]:
        from sluiceway.adapters.pulumi.project.external_paths import find_external_globs

        return find_external_globs(stack, root)

    def require_version(self, runner: Runner, root: Path) -> None:
        from sluiceway.adapters.pulumi import commands

        commands.check_version_output(runner.run(commands.version(root)))

    @returns_failure
    def preview(self, place: Workplace, *, keep: bool = False) -> Preview:
        from sluiceway.adapters.pulumi.facts import add_facts
        from sluiceway.adapters.pulumi.preview import preview

        return add_facts(place, preview(place, keep=keep))

    @returns_failure
    def preview_destroy(self, place: Workplace, *, keep: bool = False) -> Preview:
        from sluiceway.adapters.pulumi.destroy import preview_destroy
        from sluiceway.adapters.pulumi.facts import add_facts

        return add_facts(place, preview_destroy(place, keep=keep))

    @returns_failure
    def read_outputs(self, place: Workplace) -> Outputs:
        from sluiceway.adapters.pulumi.outputs import read_outputs

        return read_outputs(place)

    @returns_failure
    def drift(self, place: Workplace, preview: Preview) -> DriftFound | CannotCheck:
        from sluiceway.adapters.pulumi.drift import check_drift
        from sluiceway.adapters.pulumi.preview import StackPreview

        return check_drift(place, expect_type(preview, StackPreview))

    @returns_failure
    def tool_diff(self, place: Workplace) -> ToolDiff:
        from sluiceway.adapters.pulumi.tool_diff import show_diff

        return show_diff(place)

    @returns_failure
    def deploy(self, place: Workplace, plan: Plan, *, repair_drift: bool = False) -> Deployed:
        """Deploy ``plan``. After a check that found drift, that is already the repair's plan."""
        from sluiceway.adapters.pulumi.deploy import deploy
        from sluiceway.adapters.pulumi.preview import PreviewPlan

        return deploy(place, expect_type(plan, PreviewPlan))

    @returns_failure
    def chance(self, place: Workplace, plan: Plan) -> None:
        from sluiceway.adapters.pulumi.preview import PreviewPlan, check_repeatable

        check_repeatable(place, expect_type(plan, PreviewPlan))

    def job_steps(self, top: Path, paths: Sequence[str]) -> JobSteps:
        from sluiceway.adapters.pulumi.job_steps import build_job_steps

        return build_job_steps(top, paths)

    def check_job(self, runner: str, steps: Sequence[Mapping[str, Any]]) -> str:
        from sluiceway.adapters.pulumi.job_steps import check_job

        return check_job(runner, steps)

    def recording_rules(self) -> "RecordingRules":
        from sluiceway.adapters.pulumi.recording import RULES

        return RULES
