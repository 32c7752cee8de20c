"""The adapter for Helm releases."""

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from sluiceway.adapters.base import FileProblem, JobSteps, Plan, Preview, Proposal, Workplace
from sluiceway.adapters.builtin import BuiltInAdapter, expect_type
from sluiceway.adapters.errors import returns_failure
from sluiceway.model.results import CannotCheck, Deployed, DriftFound, Failure, ToolDiff
from sluiceway.model.show_values import COMMON_PATHS
from sluiceway.model.stacks import Destination, Stack
from sluiceway.processes import Runner

# Each step loads what it needs when it is called: start-up is part of every preview.
# ruff: noqa: PLC0415


class HelmAdapter(BuiltInAdapter):
    """``tool: helm``. It knows the world through the Runner and the stack's directory only."""

    tool = "helm"

    def options(self) -> Any:
        """Return the model of the options."""
        from sluiceway.adapters.helm.options import HelmOptions

        return HelmOptions

    def check_files(self, stack: Stack, root: Path) -> list[FileProblem]:
        """Return what is wrong with the stack's chart and its values files."""
        from sluiceway.adapters.helm.chart import check

        return check.check(stack, root)

    def warnings(
        self,
        stack: Stack,
        root: Path,
        environment: Mapping[str, str],  # noqa: ARG002
    ) -> list[FileProblem]:
        """Return the files that the release reads and that SOPS encrypted, and time limits that contradict."""
        from sluiceway.adapters.encrypted_files import as_check_problems
        from sluiceway.adapters.helm.chart.encrypted import in_stack
        from sluiceway.adapters.helm.deploy.time_limit import contradictions

        return [*as_check_problems(in_stack(stack, root)), *contradictions(stack)]

    def require_version(self, runner: Runner, root: Path) -> None:
        from sluiceway.adapters.helm import versions

        versions.require_helm(runner, root)

    def build(
        self, stacks: Sequence[Stack], root: Path, runner: Runner, private: Path
    ) -> dict[str, Path | Failure]:
        """Build the local charts that lack dependencies, each once, lowest level first."""
        from sluiceway.adapters.helm.chart import build

        return build.build(stacks, root, runner, private)

    @returns_failure
    def preview(self, place: Workplace, *, keep: bool = False) -> Preview | Failure:
        """Return what a deploy would change of what helm stored for the release."""
        from sluiceway.adapters.helm.preview.row import preview

        return preview(place, keep=keep)

    @returns_failure
    def drift(self, place: Workplace, preview: Preview) -> DriftFound | CannotCheck | Failure:
        """Return what was changed outside the code."""
        from sluiceway.adapters.helm import versions
        from sluiceway.adapters.helm.drift import drift
        from sluiceway.adapters.helm.preview.row import HelmPreview

        preview = expect_type(preview, HelmPreview)
        versions.require_plugin(place)
        return drift(place, preview)

    @returns_failure
    def tool_diff(self, place: Workplace) -> ToolDiff | Failure:
        """Show the diff plugin's own diff."""
        from sluiceway.adapters.helm import versions
        from sluiceway.adapters.helm.tool_diff import tool_diff

        versions.require_plugin(place)
        return tool_diff(place)

    @returns_failure
    def deploy(
        self, place: Workplace, plan: Plan, *, repair_drift: bool = False
    ) -> Deployed | Failure:
        """Deploy exactly ``plan``. A repair takes fields back from other field managers where that is needed."""
        from sluiceway.adapters.helm.deploy.upgrade import deploy
        from sluiceway.adapters.helm.preview.plan import HelmPlan

        plan = expect_type(plan, HelmPlan)
        return deploy(place, plan, repair_drift=repair_drift)

    @returns_failure
    def wait(self, place: Workplace, plan: Plan) -> Deployed | Failure:
        """Wait for a release in sync as after its upgrade, unless ``wait`` is off."""
        from sluiceway.adapters.helm.client import HelmClient
        from sluiceway.adapters.helm.deploy.waiting import wait_deadline, wait_for
        from sluiceway.adapters.helm.preview.plan import HelmPlan

        plan = expect_type(plan, HelmPlan)
        client = HelmClient.at(place)
        return wait_for(client, plan, wait_deadline(client))

    @returns_failure
    def chance(self, place: Workplace, plan: Plan) -> Failure | None:
        """Return a failure if the chart renders something else than a moment ago, or None."""
        from sluiceway.adapters.helm.deploy.preflight import chance
        from sluiceway.adapters.helm.preview.plan import HelmPlan

        plan = expect_type(plan, HelmPlan)
        return chance(place, plan)

    def destination(
        self, stack: Stack, root: Path, environment: Mapping[str, str]
    ) -> Destination | None:
        """Return the context that helm uses for the stack."""
        from sluiceway.adapters.helm.destination import destination

        return destination(stack, root, environment)

    @returns_failure
    def list_objects(self, place: Workplace) -> Sequence[str] | Failure:
        """Return the addresses of what the chart renders."""
        from sluiceway.adapters.helm.preview.other_stacks import list_objects

        return list_objects(place)

    def propose(self, root: Path) -> list[Proposal]:
        """Return a release for each chart that no other one depends on."""
        from sluiceway.adapters.helm.chart.proposals import propose

        return propose(root)

    def usual_values(self) -> Sequence[str]:
        """Return the paths of images, replicas, resources and rules."""
        return COMMON_PATHS

    def job_steps(self, top: Path, paths: Sequence[str]) -> JobSteps:  # noqa: ARG002
        """Return the steps that give a GitHub job the diff plugin and a cluster."""
        from sluiceway.adapters.helm.job_steps import STEPS

        return STEPS

    def check_job(self, runner: str, steps: Sequence[Mapping[str, Any]]) -> str:
        """Return why a GitHub job ends up without the diff plugin; empty where it may have it."""
        from sluiceway.adapters.helm.job_steps import lacks

        return lacks(runner, steps)

    def reads(self, stack: Stack, root: Path) -> tuple[str, ...]:
        """Return the charts and values files that the release reads outside of its directory."""
        from sluiceway.adapters.helm.chart.proposals import reads

        return reads(stack, root)
