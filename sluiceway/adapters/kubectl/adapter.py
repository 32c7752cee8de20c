"""The adapter for plain manifests and kustomizations."""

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
from sluiceway.adapters.kubectl import commands
from sluiceway.adapters.kubectl.commands import waits
from sluiceway.adapters.kubectl.errors import failed
from sluiceway.adapters.kubectl.manifests import paths
from sluiceway.adapters.kubernetes import kubeconfig
from sluiceway.adapters.versions import (
    VersionRequirement,
    parse_version,
)
from sluiceway.model.results import CannotCheck, Deployed, DriftFound, Failure, ToolDiff
from sluiceway.model.show_values import COMMON_PATHS
from sluiceway.model.stacks import Destination, Stack
from sluiceway.processes import Outcome, Runner

# Each step loads what it needs when it is called: start-up is part of every preview.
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

_INSTALL = """\
# The runner's kubectl is used. It must be within one minor version of the cluster; to name one:
# - uses: azure/setup-kubectl@829323503d1be3d00ca8346e5391ca0b07a9ab0d # v5.1.0
#   with: {version: v1.37.1}
"""


class KubectlAdapter(BuiltInAdapter):
    """``tool: kubectl``. It knows the world through the Runner and the stack's files only."""

    tool = "kubectl"

    def options(self) -> Any:
        """Return the model of the options."""
        from sluiceway.adapters.kubectl.options import KubectlOptions

        return KubectlOptions

    def check_files(self, stack: Stack, root: Path) -> list[FileProblem]:
        """Return what is wrong with the stack's files."""
        return paths.check(stack, root)

    def check_path(self, stack: Stack, root: Path) -> list[FileProblem]:
        """Return what is wrong with a stack that is one file, or whose path is not there."""
        return paths.check_path(stack, root)

    def warnings(
        self,
        stack: Stack,
        root: Path,
        environment: Mapping[str, str],  # noqa: ARG002
    ) -> list[FileProblem]:
        """Return the files with SOPS ciphertext that the stack would deploy."""
        from sluiceway.adapters.encrypted_files import as_check_problems
        from sluiceway.adapters.kubectl.manifests.encrypted import in_files

        return as_check_problems(
            in_files(root / stack.path, root, recursive=commands.KubectlTarget.of(stack).recursive)
        )

    def require_version(self, runner: Runner, root: Path) -> None:
        running = runner.start(commands.version(root))
        import sluiceway.adapters.kubectl.preview.preview  # noqa: F401 - loaded while kubectl starts, needed right after

        _check_version_output(running.wait())

    @returns_failure
    def preview(self, place: Workplace, *, keep: bool = False) -> Preview | Failure:
        """Return what a deploy would change."""
        from sluiceway.adapters.kubectl.preview.preview import preview

        if not (keep and waits(place)):
            return preview(place, keep=keep)
        from sluiceway.adapters.kubectl.deploy.waiting import once_webhooks_answer

        return once_webhooks_answer(place, lambda: preview(place, keep=True))

    @returns_failure
    def drift(self, place: Workplace, preview: Preview) -> DriftFound | CannotCheck | Failure:  # noqa: ARG002
        """Return which changes came from outside the code: the preview has read all that tells."""
        return preview.drift

    @returns_failure
    def tool_diff(self, place: Workplace) -> ToolDiff | Failure:
        """Show kubectl's own diff of the set, with the job's own diff program."""
        from sluiceway.adapters.kubectl.tool_diff import tool_diff

        return tool_diff(place)

    @returns_failure
    def deploy(
        self,
        place: Workplace,
        plan: Plan,
        *,
        repair_drift: bool = False,  # noqa: ARG002
    ) -> Deployed | Failure:
        """Deploy exactly ``plan``. Its commands have the force that a repair needs."""
        from sluiceway.adapters.kubectl.deploy.deploy import deploy
        from sluiceway.adapters.kubectl.plan import KubectlPlan

        plan = expect_type(plan, KubectlPlan)
        return deploy(place, plan)

    @returns_failure
    def wait(self, place: Workplace, plan: Plan) -> Deployed | Failure:
        """Wait until the workloads of a stack in sync run, if it waits."""
        if not waits(place):
            return Deployed()
        from sluiceway.adapters.kubectl.deploy.waiting import wait_in_sync
        from sluiceway.adapters.kubectl.plan import KubectlPlan

        plan = expect_type(plan, KubectlPlan)
        return wait_in_sync(place, plan)

    def destination(
        self, stack: Stack, root: Path, environment: Mapping[str, str]
    ) -> Destination | None:
        """Return the stack's context, or the kubeconfig's current one."""
        return kubeconfig.find_destination(
            stack.options.get("context"), environment, working_directory(stack, root)
        )

    @returns_failure
    def list_objects(self, place: Workplace) -> Sequence[str] | Failure:
        """Return the addresses of the manifests."""
        from sluiceway.adapters.kubectl.pruning.other_stacks import list_objects

        return list_objects(place)

    def propose(self, root: Path) -> list[Proposal]:
        """Return the kustomizations that no other one reads, and the directories of plain manifests."""
        from sluiceway.adapters.kubectl.proposals import propose

        return propose(root)

    def usual_values(self) -> Sequence[str]:
        """Return the paths of images, replicas, resources and rules."""
        return COMMON_PATHS

    def job_steps(self, top: Path, paths: Sequence[str]) -> JobSteps:  # noqa: ARG002
        """Return the steps that give a GitHub job a cluster."""
        from sluiceway.adapters.kubernetes.job_steps import cluster_job_steps

        return cluster_job_steps(_INSTALL)

    def reads(self, stack: Stack, root: Path) -> tuple[str, ...]:
        """Return what the stack's kustomization reads outside of its directory."""
        from sluiceway.adapters.kubectl.manifests.inputs import reads

        return reads(stack, root)


def _check_version_output(outcome: Outcome) -> None:
    if outcome.ended != "exited":
        raise StepFailed(failed(outcome, "kubectl version"))
    try:
        git_version = json.loads(outcome.stdout)["clientVersion"]["gitVersion"]
    except (ValueError, LookupError, TypeError, RecursionError):
        git_version = None
    _REQUIRED_VERSION.check(parse_version(git_version), outcome.exit_code)
