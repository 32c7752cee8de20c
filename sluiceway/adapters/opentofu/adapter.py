"""The adapter for root modules, with OpenTofu or Terraform."""

from collections.abc import Mapping, Sequence
from contextlib import AbstractContextManager
from pathlib import Path
from typing import TYPE_CHECKING, Any

from sluiceway.adapters.base import FileProblem, JobSteps, Plan, Preview, Proposal, Workplace
from sluiceway.adapters.builtin import BuiltInAdapter
from sluiceway.adapters.errors import amend_failure, returns_failure
from sluiceway.adapters.opentofu.tools import TOOLS
from sluiceway.model.results import CannotCheck, Deployed, DriftFound, Failure, ToolDiff
from sluiceway.model.stacks import Destination, Stack
from sluiceway.processes import Runner

if TYPE_CHECKING:
    from sluiceway.adapters.recording import RecordingRules

# Each step loads what it needs when it is called: start-up is part of every preview.
# ruff: noqa: PLC0415, ARG002


class OpenTofuAdapter(BuiltInAdapter):
    """``tool: opentofu`` or ``tool: terraform``. The two differ in little more than the program's name."""

    def __init__(self, tool: str) -> None:
        self.tool = tool

    def options(self) -> Any:
        """Return the model of the options."""
        from sluiceway.adapters.opentofu.options import RootModuleOptions

        return RootModuleOptions

    def check_files(self, stack: Stack, root: Path) -> list[FileProblem]:
        """Return what is wrong with the root module's directory, and with the files that the options name."""
        from sluiceway.adapters.opentofu.code.checks import check_files

        return check_files(stack, root)

    def destination(
        self,
        stack: Stack,
        root: Path,
        environment: Mapping[str, str],
    ) -> Destination | None:
        """Return the stack's workspace, unless it is the default one."""
        from sluiceway.adapters.opentofu.code.backends import get_workspace

        workspace = get_workspace(stack, environment)
        return None if workspace == "default" else Destination("workspace", workspace)

    def check_neighbours(self, stack: Stack, earlier: Sequence[Stack]) -> list[FileProblem]:
        """Return a problem where another stack of the directory has the other one of the two tools."""
        from sluiceway.adapters.opentofu.code.checks import check_tool

        return check_tool(stack, earlier)

    def warnings(
        self, stack: Stack, root: Path, environment: Mapping[str, str]
    ) -> list[FileProblem]:
        """Return the files that SOPS encrypted, and a warning if the stack's backend lacks a required setting."""
        from sluiceway.adapters.encrypted_files import as_check_problems
        from sluiceway.adapters.opentofu.code.checks import find_warnings
        from sluiceway.adapters.opentofu.code.variables import find_encrypted_settings

        return [
            *as_check_problems(find_encrypted_settings(stack, root, environment)),
            *find_warnings(stack, root, environment),
        ]

    def require_version(self, runner: Runner, root: Path) -> None:
        tool = TOOLS[self.tool]
        running = runner.start(tool.version_command(root))
        import sluiceway.adapters.opentofu.preview  # noqa: F401 - loaded while the tool starts, needed right after

        tool.check_version_output(running.wait())

    def build(
        self,
        stacks: Sequence[Stack],
        root: Path,
        runner: Runner,
        private: Path,
    ) -> dict[str, Path | Failure]:
        """Give the stacks the directory in which ``init`` keeps its results for as long as the job lasts."""
        lasting = private / self.tool
        lasting.mkdir(parents=True, exist_ok=True)
        return {stack.id: lasting for stack in stacks}

    @returns_failure
    def preview(self, place: Workplace, *, keep: bool = False) -> Preview | Failure:
        """Return what a deploy would change. No object is read if the code equals the state."""
        from sluiceway.adapters.opentofu.preview import preview

        with _explain_partial_backend(place):
            return preview(place, keep=keep)

    @returns_failure
    def drift(self, place: Workplace, preview: Preview) -> DriftFound | CannotCheck | Failure:
        """Return what a refreshing plan would put back, and that plan's preview in the place of ``preview``."""
        from sluiceway.adapters.opentofu.preview import drift

        return drift(place, preview)

    @returns_failure
    def tool_diff(self, place: Workplace) -> ToolDiff | Failure:
        """Show the plan as the tool writes it for a person."""
        from sluiceway.adapters.opentofu.preview import tool_diff

        with _explain_partial_backend(place):
            return tool_diff(place)

    @returns_failure
    def deploy(
        self,
        place: Workplace,
        plan: Plan,
        *,
        repair_drift: bool = False,
    ) -> Deployed | Failure:
        """Apply exactly ``plan``. It has refreshed, so it also repairs."""
        from sluiceway.adapters.opentofu.deploy import deploy

        return deploy(place, plan)

    @returns_failure
    def chance(self, place: Workplace, plan: Plan) -> Failure | None:
        """Plan once more, and name an object that the code states otherwise each time."""
        from sluiceway.adapters.opentofu.deploy import chance

        return chance(place, plan)

    def propose(self, root: Path) -> list[Proposal]:
        """Return the root modules that are for this tool."""
        from sluiceway.adapters.opentofu.code.proposals import propose_stacks

        return propose_stacks(root, self.tool)

    def embedded_files(self, root: Path) -> dict[str, str]:
        """Return the manifests and charts that modules read, each with the path of such a module."""
        from sluiceway.adapters.opentofu.code.proposals import find_embedded_files

        return find_embedded_files(root, self.tool)

    def job_steps(self, top: Path, paths: Sequence[str]) -> JobSteps:
        """Return the steps that give a GitHub job the tool, and an example of credentials."""
        from sluiceway.adapters.opentofu.job_steps import steps_for

        return steps_for(self.tool, top, paths)

    def check_job(self, runner: str, steps: Sequence[Mapping[str, Any]]) -> str:
        """Return why a GitHub job ends up without the tool; empty where it may have it."""
        from sluiceway.adapters.opentofu.job_steps import lacks

        return lacks(self.tool, runner, steps)

    def reads(self, stack: Stack, root: Path) -> tuple[str, ...]:
        """Return the local modules, var files and other files that the stack reads outside of its directory."""
        from sluiceway.adapters.opentofu.code.outside_inputs import list_outside_inputs

        return list_outside_inputs(stack, root)

    def recording_rules(self) -> "RecordingRules":
        """Return how the tool is recorded."""
        from sluiceway.adapters.opentofu.recording import rules

        return rules(TOOLS[self.tool])


def _explain_partial_backend(place: Workplace) -> AbstractContextManager[None]:
    """Add the settings that a partial backend lacks to a failure of `init`."""
    from sluiceway.adapters.opentofu.code.backends import explain_partial_backend

    return amend_failure(lambda failure: explain_partial_backend(place, failure))
