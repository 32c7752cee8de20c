"""Implements the adapter protocols for Helm releases."""

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from sluiceway.adapters.base import FileProblem, JobSteps, Plan, Preview, Proposal, Workplace
from sluiceway.adapters.builtin import BuiltInAdapter, expect_type
from sluiceway.adapters.errors import returns_failure
from sluiceway.model.results import Deployed, DriftFound, Failure, ToolDiff
from sluiceway.model.show_values import COMMON_PATHS
from sluiceway.model.stacks import Destination, Stack
from sluiceway.processes import Runner

# Each method imports what it needs, because every import adds to the start-up time of a preview.
# ruff: noqa: PLC0415


class HelmAdapter(BuiltInAdapter):
    """The adapter for ``tool: helm``. The protocols in ``base.py`` document its methods."""

    tool = "helm"

    # Configuration

    def options(self) -> Any:
        from sluiceway.adapters.helm.options import HelmOptions

        return HelmOptions

    def check_files(self, stack: Stack, root: Path) -> list[FileProblem]:
        from sluiceway.adapters.helm.chart.check import check_files

        # A destroy reads only what helm has stored.
        return [] if stack.destroy else check_files(stack, root)

    def is_stack_directory(self, directory: Path, options: Mapping[str, Any]) -> bool:
        from sluiceway.adapters.helm.chart.stack_directories import is_stack_directory

        return is_stack_directory(directory, options)

    def warnings(
        self,
        stack: Stack,
        root: Path,
        environment: Mapping[str, str],  # noqa: ARG002
    ) -> list[FileProblem]:
        """Report missing values files, ciphertext in a chart, and time limits that conflict."""
        from sluiceway.adapters.encrypted_files import as_check_problems
        from sluiceway.adapters.helm.chart.check import find_missing_values_files
        from sluiceway.adapters.helm.chart.encrypted import find_encrypted_inputs
        from sluiceway.adapters.helm.deploy.time_limit import find_timeout_problems

        if stack.destroy:
            return []
        return [
            *find_missing_values_files(stack, root),
            *as_check_problems(find_encrypted_inputs(stack, root)),
            *find_timeout_problems(stack),
        ]

    def check_settings(self, stack: Stack, root: Path) -> list[FileProblem]:
        from sluiceway.adapters.helm.chart.settings import check_settings

        return check_settings(stack, root)

    def store(self, stack: Stack, root: Path, environment: Mapping[str, str]) -> str | None:
        from sluiceway.adapters.kubernetes.neighbours import name_cluster, stack_release

        cluster = name_cluster(stack, root, environment)
        return None if cluster is None else repr((self.tool, cluster, stack_release(stack)))

    def destination(
        self, stack: Stack, root: Path, environment: Mapping[str, str]
    ) -> Destination | None:
        from sluiceway.adapters.helm.destination import find_destination

        return find_destination(stack, root, environment)

    def reads(self, stack: Stack, root: Path) -> tuple[str, ...]:
        from sluiceway.adapters.helm.chart.input_globs import list_input_globs

        return list_input_globs(stack, root)

    # Previews and deploys

    def require_version(self, runner: Runner, root: Path) -> None:
        from sluiceway.adapters.helm.versions import require_helm

        require_helm(runner, root)

    def build(
        self, stacks: Sequence[Stack], root: Path, runner: Runner, private: Path
    ) -> dict[str, Path | Failure]:
        """Build the missing dependencies of local charts, and download charts of repositories."""
        from sluiceway.adapters.helm.chart.build import build_charts
        from sluiceway.adapters.helm.chart.repository import pull_charts

        # A destroy needs no chart.
        stacks = [stack for stack in stacks if not stack.destroy]
        built = build_charts(stacks, root, runner, private)
        return built | pull_charts(stacks, root, runner, private)

    @returns_failure
    def preview(self, place: Workplace, *, keep: bool = False) -> Preview:
        from sluiceway.adapters.helm.preview.row import preview_stack

        return preview_stack(place, keep=keep)

    @returns_failure
    def preview_destroy(self, place: Workplace, *, keep: bool = False) -> Preview:
        from sluiceway.adapters.helm.destroy.row import preview_destroy

        return preview_destroy(place, keep=keep)

    @returns_failure
    def drift(self, place: Workplace, preview: Preview) -> DriftFound:
        from sluiceway.adapters.helm.drift import check_drift
        from sluiceway.adapters.helm.preview.row import HelmPreview
        from sluiceway.adapters.helm.versions import require_plugin

        preview = expect_type(preview, HelmPreview)
        require_plugin(place)
        return check_drift(place, preview)

    @returns_failure
    def tool_diff(self, place: Workplace) -> ToolDiff:
        from sluiceway.adapters.helm.tool_diff import show_tool_diff
        from sluiceway.adapters.helm.versions import require_plugin

        require_plugin(place)
        return show_tool_diff(place)

    @returns_failure
    def deploy(self, place: Workplace, plan: Plan, *, repair_drift: bool = False) -> Deployed:
        from sluiceway.adapters.helm.deploy.upgrade import deploy
        from sluiceway.adapters.helm.preview.plan import HelmPlan

        if place.stack.destroy:
            from sluiceway.adapters.helm.destroy.plan import DestroyPlan
            from sluiceway.adapters.helm.destroy.uninstall import destroy

            return destroy(place, expect_type(plan, DestroyPlan))
        return deploy(place, expect_type(plan, HelmPlan), repair_drift=repair_drift)

    @returns_failure
    def wait(self, place: Workplace, plan: Plan) -> Deployed:
        from sluiceway.adapters.helm.client import HelmClient
        from sluiceway.adapters.helm.deploy.waiting import start_deadline, wait_for_release
        from sluiceway.adapters.helm.preview.plan import HelmPlan

        plan = expect_type(plan, HelmPlan)
        client = HelmClient.for_stack(place)
        return wait_for_release(client, plan, start_deadline(client))

    @returns_failure
    def chance(self, place: Workplace, plan: Plan) -> None:
        """Fail if another render of the chart differs from the one in ``plan``."""
        from sluiceway.adapters.helm.deploy.preflight import check_render_is_stable
        from sluiceway.adapters.helm.preview.plan import HelmPlan

        check_render_is_stable(place, expect_type(plan, HelmPlan))

    @returns_failure
    def list_objects(self, place: Workplace) -> Sequence[str]:
        from sluiceway.adapters.helm.preview.other_stacks import list_objects

        return () if place.stack.destroy else list_objects(place)

    # ``sluiceway init`` and GitHub workflows

    def propose(self, root: Path) -> list[Proposal]:
        from sluiceway.adapters.helm.chart.proposals import propose_releases
        from sluiceway.adapters.helm.helmfile.files import find_helmfiles
        from sluiceway.adapters.helm.helmfile.proposals import (
            find_helmfile_of_chart,
            propose_from_helmfiles,
        )

        helmfiles = find_helmfiles(root)
        charts = propose_releases(root, lambda chart: find_helmfile_of_chart(helmfiles, chart))
        return [*propose_from_helmfiles(helmfiles), *charts]

    def usual_values(self) -> Sequence[str]:
        return COMMON_PATHS

    def usual_protections(self, root: Path, paths: tuple[str, ...]) -> tuple[str, ...]:  # noqa: ARG002
        from sluiceway.adapters.kubernetes.collateral import USUAL_PROTECTIONS

        return USUAL_PROTECTIONS

    def job_steps(self, top: Path, paths: Sequence[str]) -> JobSteps:  # noqa: ARG002
        from sluiceway.adapters.helm.job_steps import STEPS

        return STEPS

    def check_job(self, runner: str, steps: Sequence[Mapping[str, Any]]) -> str:
        from sluiceway.adapters.helm.job_steps import find_job_problem

        return find_job_problem(runner, steps)
