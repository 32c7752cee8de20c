"""Implements the adapter protocol for kubectl. Each method delegates to the module for its step."""

import json
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from sluiceway.adapters.base import (
    FileProblem,
    JobSteps,
    Plan,
    Preview,
    Proposal,
    Workplace,
    working_directory,
)
from sluiceway.adapters.builtin import BuiltInAdapter, expect_type
from sluiceway.adapters.errors import StepFailed, returns_failure
from sluiceway.adapters.kubectl.commands import version_command
from sluiceway.adapters.kubectl.errors import explain_failure
from sluiceway.adapters.kubectl.manifests.paths import check_directory_stack, check_file_stack
from sluiceway.adapters.kubectl.target import KubectlTarget, should_wait
from sluiceway.adapters.kubernetes import kubeconfig
from sluiceway.adapters.versions import ToolVersion, VersionRequirement, parse_version
from sluiceway.model.results import CannotCheck, Deployed, DriftFound, Failure, ToolDiff
from sluiceway.model.show_values import COMMON_PATHS
from sluiceway.model.stacks import Destination, Stack
from sluiceway.processes import Runner

# Each method imports its module when it is called, to keep start-up fast.
# ruff: noqa: PLC0415

# The minimum is the oldest Kubernetes release line that was still patched on 2026-09-22.
_REQUIRED_VERSION = VersionRequirement(
    tool="kubectl",
    minimum=(1, 34, 0),
    prefix="v",
    expected_output="clientVersion.gitVersion",
    check_hint="Check that the kubectl on PATH is kubectl",
    upgrade_hint="Install a newer kubectl.",
)

_INSTALL_STEP = """\
# The runner's kubectl is used. It must be within one minor version of the cluster. To pin it:
# - uses: azure/setup-kubectl@829323503d1be3d00ca8346e5391ca0b07a9ab0d # v5.1.0
#   with: {version: v1.37.1}
"""


class KubectlAdapter(BuiltInAdapter):
    """The adapter for stacks with ``tool: kubectl``."""

    tool = "kubectl"

    def require_version(self, runner: Runner, root: Path) -> None:
        process = runner.start(version_command(root))
        # The preview comes next, so its modules are loaded while kubectl starts.
        import sluiceway.adapters.kubectl.preview.preview  # noqa: F401

        outcome = process.wait()
        if outcome.ended != "exited":
            raise StepFailed(explain_failure(outcome, "kubectl version"))
        _REQUIRED_VERSION.check(_parse_client_version(outcome.stdout), outcome.exit_code)

    # Previews and deploys

    @returns_failure
    def preview(self, place: Workplace, *, keep: bool = False) -> Preview | Failure:
        from sluiceway.adapters.kubectl.preview.preview import preview_stack

        if keep and should_wait(place):
            from sluiceway.adapters.kubectl.deploy.webhooks import retry_while_webhook_is_down

            return retry_while_webhook_is_down(place, lambda: preview_stack(place, keep=True))
        return preview_stack(place, keep=keep)

    @returns_failure
    def preview_destroy(self, place: Workplace, *, keep: bool = False) -> Preview | Failure:
        from sluiceway.adapters.kubectl.destroy.preview import preview_destroy

        return preview_destroy(place, keep=keep)

    def drift(self, place: Workplace, preview: Preview) -> DriftFound | CannotCheck | Failure:  # noqa: ARG002
        """Return the drift that the preview found. See ``ownership/drift.py``."""
        return preview.drift

    @returns_failure
    def tool_diff(self, place: Workplace) -> ToolDiff | Failure:
        from sluiceway.adapters.kubectl.tool_diff import show_tool_diff

        return show_tool_diff(place)

    @returns_failure
    def deploy(
        self,
        place: Workplace,
        plan: Plan,
        *,
        repair_drift: bool = False,  # noqa: ARG002
    ) -> Deployed | Failure:
        """Deploy ``plan``. A repair is no different: the plan says whether to force conflicts."""
        from sluiceway.adapters.kubectl.deploy.deploy import deploy_plan
        from sluiceway.adapters.kubectl.destroy.deploy import deploy_destroy
        from sluiceway.adapters.kubectl.plan import DestroyPlan, KubectlPlan

        if isinstance(plan, DestroyPlan):
            return deploy_destroy(place, plan)
        return deploy_plan(place, expect_type(plan, KubectlPlan))

    @returns_failure
    def wait(self, place: Workplace, plan: Plan) -> Deployed | Failure:
        if not should_wait(place):
            return Deployed()

        from sluiceway.adapters.kubectl.deploy.waiting import wait_without_deploy
        from sluiceway.adapters.kubectl.plan import KubectlPlan

        return wait_without_deploy(place, expect_type(plan, KubectlPlan))

    @returns_failure
    def list_objects(self, place: Workplace) -> Sequence[str] | Failure:
        from sluiceway.adapters.kubectl.pruning.other_stacks import list_addresses

        return list_addresses(place)

    def destination(
        self, stack: Stack, root: Path, environment: Mapping[str, str]
    ) -> Destination | None:
        directory = working_directory(stack, root)
        return kubeconfig.find_destination(stack.options.get("context"), environment, directory)

    def store(
        self,
        stack: Stack,
        root: Path,  # noqa: ARG002
        environment: Mapping[str, str],  # noqa: ARG002
    ) -> str | None:
        """Name the inventory. Its name is derived from the id, so no other stack can have it."""
        return f"inventory of {stack.id}" if stack.options.get("prune") else ""

    # Checking a stack's configuration

    def options(self) -> Any:
        from sluiceway.adapters.kubectl.options import KubectlOptions

        return KubectlOptions

    def check_files(self, stack: Stack, root: Path) -> list[FileProblem]:
        return [] if stack.destroy else check_directory_stack(stack, root)

    def check_path(self, stack: Stack, root: Path) -> list[FileProblem]:
        return [] if stack.destroy else check_file_stack(stack, root)

    def check_settings(self, stack: Stack, root: Path) -> list[FileProblem]:  # noqa: ARG002
        from sluiceway.adapters.kubectl.manifests.placeholders import is_valid_name

        problem = (
            "is not the name of a placeholder such as `${IMAGE_TAG}`: use letters, digits and `_`, "
            "and no digit first"
        )
        keys = [setting.key for setting in stack.settings]
        return [FileProblem(key, problem) for key in keys if not is_valid_name(key)]

    def is_stack_directory(self, directory: Path, options: Mapping[str, Any]) -> bool:
        from sluiceway.adapters.kubectl.manifests.stack_directories import is_stack_directory

        return is_stack_directory(directory, recursive=options.get("recursive") is True)

    def warnings(
        self,
        stack: Stack,
        root: Path,
        environment: Mapping[str, str],  # noqa: ARG002
    ) -> list[FileProblem]:
        """Report what would fail a preview: undecryptable files, or a destroy without prune."""
        from sluiceway.adapters.encrypted_files import as_check_problems
        from sluiceway.adapters.kubectl.manifests.encrypted import find_encrypted_inputs

        target = KubectlTarget.from_stack(stack)
        if stack.destroy:
            problem = "needs the inventory that `prune: true` keeps: deploy once with that first"
            return [] if target.prune else [FileProblem("destroy", problem, fails_preview=True)]
        reasons = find_encrypted_inputs(root / stack.path, root, recursive=target.recursive)
        return as_check_problems(reasons)

    def reads(self, stack: Stack, root: Path) -> tuple[str, ...]:
        from sluiceway.adapters.kubectl.manifests.inputs import find_external_inputs

        return find_external_inputs(stack, root)

    # `sluiceway init`

    def propose(self, root: Path) -> list[Proposal]:
        from sluiceway.adapters.kubectl.proposals import propose

        return propose(root)

    def usual_values(self) -> Sequence[str]:
        return COMMON_PATHS

    def usual_protections(self, root: Path, paths: tuple[str, ...]) -> tuple[str, ...]:  # noqa: ARG002
        from sluiceway.adapters.kubernetes.collateral import USUAL_PROTECTIONS

        return USUAL_PROTECTIONS

    def job_steps(self, top: Path, paths: Sequence[str]) -> JobSteps:  # noqa: ARG002
        from sluiceway.adapters.kubernetes.job_steps import cluster_job_steps

        return cluster_job_steps(_INSTALL_STEP)


def _parse_client_version(output: bytes) -> ToolVersion | None:
    try:
        git_version = json.loads(output)["clientVersion"]["gitVersion"]
    except (ValueError, LookupError, TypeError, RecursionError):
        return None
    return parse_version(git_version)
