"""Implements the adapter protocol by passing each call to the module for that step."""

from collections.abc import Mapping, Sequence
from contextlib import AbstractContextManager
from pathlib import Path
from typing import TYPE_CHECKING, Any

from sluiceway.adapters.base import FileProblem, JobSteps, Plan, Preview, Proposal, Workplace
from sluiceway.adapters.builtin import BuiltInAdapter
from sluiceway.adapters.errors import amend_failure, returns_failure
from sluiceway.adapters.opentofu.tools import TERRAGRUNT, TOOLS
from sluiceway.model.results import CannotCheck, Deployed, DriftFound, Failure, ToolDiff
from sluiceway.model.settings import Outputs
from sluiceway.model.stacks import Destination, Stack
from sluiceway.processes import Runner

if TYPE_CHECKING:
    from sluiceway.adapters.recording import RecordingRules

# Each method imports its own module, to keep start-up fast.
# ruff: noqa: PLC0415, ARG002


class OpenTofuAdapter(BuiltInAdapter):
    """Drives OpenTofu or Terraform, which differ in little more than the program's name."""

    writes_to_checkout = True

    def __init__(self, tool: str) -> None:
        self.tool = tool

    def options(self) -> Any:
        from sluiceway.adapters.opentofu.options import RootModuleOptions

        return RootModuleOptions

    def check_files(self, stack: Stack, root: Path) -> list[FileProblem]:
        """Check the root module's directory, and the files that the options name."""
        from sluiceway.adapters.opentofu.code.checks import check_files

        return check_files(stack, root)

    def is_stack_directory(self, directory: Path, options: Mapping[str, Any]) -> bool:
        suffixes = TOOLS[self.tool].suffixes
        return any(path.name.endswith(suffixes) for path in directory.iterdir())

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
        """Reject a directory whose stacks mix OpenTofu and Terraform."""
        from sluiceway.adapters.opentofu.code.checks import check_tool

        return check_tool(stack, earlier)

    def warnings(
        self, stack: Stack, root: Path, environment: Mapping[str, str]
    ) -> list[FileProblem]:
        """Report var files that are missing or can't be decrypted, and a partial backend."""
        from sluiceway.adapters.opentofu.code.checks import find_warnings

        return find_warnings(stack, root, environment)

    def check_settings(self, stack: Stack, root: Path) -> list[FileProblem]:
        """Reject an undeclared variable, and a secret for one that the tool would print."""
        from sluiceway.adapters.opentofu.code.checks import check_settings

        return check_settings(stack, root)

    def store(self, stack: Stack, root: Path, environment: Mapping[str, str]) -> str | None:
        """Identify the state by its backend and workspace."""
        from sluiceway.adapters.opentofu.code.shared_states import identify_state

        return identify_state(stack, root, environment)

    def require_version(self, runner: Runner, root: Path) -> None:
        tool = TOOLS[self.tool]
        running = runner.start(tool.version_command(root))
        # The preview comes next, so import it while the tool starts.
        import sluiceway.adapters.opentofu.preview  # noqa: F401

        tool.check_version_output(running.wait())

    def build(
        self,
        stacks: Sequence[Stack],
        root: Path,
        runner: Runner,
        private: Path,
    ) -> dict[str, Path | Failure]:
        """Create the directory in which ``init`` keeps its results for the whole job."""
        job_directory = private / self.tool
        job_directory.mkdir(parents=True, exist_ok=True)
        return {stack.id: job_directory for stack in stacks}

    @returns_failure
    def preview(self, place: Workplace, *, keep: bool = False) -> Preview | Failure:
        """Return what a deploy would change. No object is read if the code equals the state."""
        with _name_missing_backend_settings(place):
            if place.checks_drift:
                from sluiceway.adapters.opentofu.drift import preview_with_drift

                return preview_with_drift(place, keep=keep)

            from sluiceway.adapters.opentofu.preview import preview

            return preview(place, keep=keep)

    @returns_failure
    def preview_destroy(self, place: Workplace, *, keep: bool = False) -> Preview | Failure:
        """Return what ``plan -destroy`` would delete."""
        from sluiceway.adapters.opentofu.preview import preview_destroy

        with _name_missing_backend_settings(place):
            result = preview_destroy(place, keep=keep)
        if result.diff.changes and any(other.tool == TERRAGRUNT for other in place.neighbours):
            from sluiceway.adapters.opentofu.code.shared_states import require_unused_state

            require_unused_state(place, (TERRAGRUNT,))
        return result

    @returns_failure
    def list_objects(self, place: Workplace) -> Sequence[str] | Failure:
        """Identify the objects in the state, so that another stack's destroy leaves them alone."""
        from sluiceway.adapters.opentofu.shared_objects import index_objects

        return tuple(index_objects(place))

    @returns_failure
    def read_outputs(self, place: Workplace) -> Outputs | Failure:
        """Read the root module's outputs from its state."""
        from sluiceway.adapters.opentofu.outputs import read_outputs

        with _name_missing_backend_settings(place):
            return read_outputs(place)

    @returns_failure
    def drift(self, place: Workplace, preview: Preview) -> DriftFound | CannotCheck | Failure:
        """Return the drift that a refreshing plan would undo, with that plan's preview."""
        from sluiceway.adapters.opentofu.drift import check_drift

        return check_drift(place, preview)

    @returns_failure
    def tool_diff(self, place: Workplace) -> ToolDiff | Failure:
        """Show the plan in the tool's own text format."""
        from sluiceway.adapters.opentofu.preview import show_tool_diff

        with _name_missing_backend_settings(place):
            return show_tool_diff(place)

    @returns_failure
    def deploy(
        self,
        place: Workplace,
        plan: Plan,
        *,
        repair_drift: bool = False,
    ) -> Deployed | Failure:
        """Apply exactly ``plan``. The plan was refreshed, so it always repairs drift too."""
        from sluiceway.adapters.opentofu.deploy import deploy

        return deploy(place, plan)

    @returns_failure
    def chance(self, place: Workplace, plan: Plan) -> Failure | None:
        """Plan again, and fail if a value differs between the two plans."""
        from sluiceway.adapters.opentofu.deploy import check_plan_is_stable

        check_plan_is_stable(place, plan)
        return None

    def propose(self, root: Path) -> list[Proposal]:
        """Propose a stack for each root module that uses this tool."""
        from sluiceway.adapters.opentofu.code.proposals import propose_stacks

        return propose_stacks(root, self.tool)

    def usual_values(self) -> Sequence[str]:
        """Return the paths of sizes, classes, versions, ports and CIDRs."""
        from sluiceway.adapters.opentofu.code.suggestions import USUAL_VALUES

        return USUAL_VALUES

    def usual_protections(self, root: Path, paths: tuple[str, ...]) -> tuple[str, ...]:
        """Return the types that keep data, for the providers that the root modules use."""
        from sluiceway.adapters.opentofu.code.suggestions import suggest_protections

        return suggest_protections(root, paths, TOOLS[self.tool].suffixes)

    def embedded_files(self, root: Path) -> dict[str, str]:
        """Map each manifest or chart that a module reads to the path of that module."""
        from sluiceway.adapters.opentofu.code.proposals import find_embedded_files

        return find_embedded_files(root, self.tool)

    def job_steps(self, top: Path, paths: Sequence[str]) -> JobSteps:
        """Return the steps that give a GitHub job the tool, and an example of credentials."""
        from sluiceway.adapters.opentofu.job_steps import build_job_steps

        return build_job_steps(self.tool, top, paths)

    def check_job(self, runner: str, steps: Sequence[Mapping[str, Any]]) -> str:
        """Return a problem if a GitHub job doesn't install the tool, or an empty string."""
        from sluiceway.adapters.opentofu.job_steps import check_job_installs_tool

        return check_job_installs_tool(self.tool, runner, steps)

    def reads(self, stack: Stack, root: Path) -> tuple[str, ...]:
        """Return the modules and files that the stack reads outside its directory."""
        from sluiceway.adapters.opentofu.code.outside_inputs import list_outside_inputs

        return list_outside_inputs(stack, root)

    def recording_rules(self) -> "RecordingRules":
        from sluiceway.adapters.opentofu.recording import build_recording_rules

        return build_recording_rules(TOOLS[self.tool])


def _name_missing_backend_settings(workplace: Workplace) -> AbstractContextManager[None]:
    """If ``init`` fails, name the settings that a partial backend lacks."""
    from sluiceway.adapters.opentofu.code.backends import explain_partial_backend

    return amend_failure(lambda failure: explain_partial_backend(workplace, failure))
