"""Runs and reads the plans of a stack, each at most once.

The plain plan (``-refresh=false``) compares the code with the state, and reads no object. The
refreshing plan reads every object first. The plain plan is applied only if it is empty.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field, replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed, UnreadableOutput
from sluiceway.adapters.json_trees import Tree, as_string, load_object
from sluiceway.adapters.lazy import lazy
from sluiceway.adapters.opentofu.code.configuration import Configuration
from sluiceway.adapters.opentofu.errors import require_success
from sluiceway.adapters.opentofu.init.initialise import InitialisedStack, initialise
from sluiceway.adapters.opentofu.init.modules import load_configuration
from sluiceway.adapters.opentofu.job_log.report import report_diagnostics
from sluiceway.adapters.opentofu.output.messages import Messages
from sluiceway.adapters.opentofu.plan.changes import PlannedChange, read_changes
from sluiceway.adapters.opentofu.plan.saved_plan import switches_provider
from sluiceway.adapters.opentofu.plan.secrets import PlanSecrets
from sluiceway.adapters.opentofu.plan.unstated import configured_modules
from sluiceway.adapters.opentofu.tools import extract_json
from sluiceway.adapters.private_files import create_plan_file, file_sha256


@contextmanager
def open_planner(workplace: Workplace, *, keep: bool = False) -> Iterator["Planner"]:
    """Initialise a stack and yield its planner. On exit, delete the plan files that aren't kept."""
    with initialise(workplace) as stack:
        planner = Planner(stack, keep=keep)
        try:
            yield planner
        finally:
            for run in planner.runs:
                if not run.is_kept:
                    run.file.unlink(missing_ok=True)


class Planner:
    """The plans of one stack. With ``keep``, a deploy follows, so the state is locked to plan."""

    def __init__(self, stack: InitialisedStack, *, keep: bool) -> None:
        self.stack = stack
        self.keep = keep
        self.runs: list[PlanRun] = []
        self._plain_plan: PlanRun | None = None
        self._refreshing_plan: PlanRun | None = None

    def plain_plan(self, *, quiet: bool = False) -> "PlanRun":
        if self._plain_plan is None:
            self._plain_plan = self._run("plan", refresh=False, quiet=quiet)
        return self._plain_plan

    def refreshing_plan(self) -> "PlanRun":
        if self._refreshing_plan is None:
            run = self._run("plan-refreshed", refresh=True, lock=self.keep)
            run.report_warnings()
            self._refreshing_plan = run
        return self._refreshing_plan

    def repeat_refreshing_plan(self) -> "PlanRun":
        """Run a refreshing plan that is only compared with an earlier one."""
        return self._run("plan-again", refresh=True, quiet=True)

    def code_differs_from_state(self, *, quiet: bool = False) -> bool:
        run = self.plain_plan(quiet=quiet)
        # The checks are ordered by cost: the second runs `show`, and the third `state pull`.
        return (
            run.messages.outline.has_changes or bool(run.content.changes) or self._switches_provider
        )

    @lazy
    def _switches_provider(self) -> bool:
        commands = self.stack.commands
        if not commands.code_contains("alias"):
            return False
        outcome = self.stack.workplace.runner.run(replace(commands.state_pull(), tried=True))
        return switches_provider(self.plain_plan().file, extract_json(outcome))

    def _run(
        self, file_name: str, *, refresh: bool, lock: bool = False, quiet: bool = False
    ) -> "PlanRun":
        run = PlanRun(self.stack, file_name, refresh=refresh)
        self.runs.append(run)
        run.execute(lock=lock, quiet=quiet)
        return run


@dataclass(frozen=True, slots=True)
class PlanContent:
    """What ``show -json`` prints for a plan. ``tree`` is empty if ``show`` was not needed."""

    tree: Tree = field(repr=False)
    secrets: PlanSecrets = field(repr=False)
    changes: list[PlannedChange]


class PlanRun:
    """One run of ``plan``, and the file that it wrote."""

    def __init__(self, stack: InitialisedStack, file_name: str, *, refresh: bool) -> None:
        self.stack = stack
        self.refreshed = refresh
        self.file = create_plan_file(stack.workplace.private, file_name)
        self.messages = Messages(stack.log, "60 seconds", stack.commands.originals)
        self.digest = ""
        self.is_replayed = False
        """Whether the output came from a recording. The file is usually empty then."""
        self.is_kept = False
        self.pulled_state = b""
        """What ``state pull`` printed, if it ran. Decrypting a state again would be costly."""

    def execute(self, *, lock: bool, quiet: bool) -> None:
        """Run ``plan``. With ``quiet``, its errors are not written to the job log."""
        commands = self.stack.commands
        messages = self.messages
        command = commands.plan(self.file, messages.read_line, refresh=self.refreshed, lock=lock)
        outcome = self.stack.workplace.runner.run(command)

        try:
            if messages.tool_version is not None:
                commands.tool.check_version(messages.tool_version)
            # A failed plan may leave a partial file, which `show` would print without complaint.
            require_success(command, outcome, messages.diagnostics)
        except StepFailed:
            if not quiet:
                self._report_diagnostics(plan_is_masked=False)
            raise

        self.digest = file_sha256(self.file)
        self.is_replayed = outcome.replayed

    def report_warnings(self) -> None:
        """Log the plan's warnings. The plan is read first, to mask the secrets they may quote."""
        if self.content.tree:
            self._report_diagnostics(plan_is_masked=True)

    @lazy
    def content(self) -> PlanContent:
        """The content of the plan. Reading it masks the plan's secrets in the job log."""
        if self.messages.outline.is_empty and self.messages.tool_version is not None:
            return PlanContent({}, PlanSecrets({}), [])
        try:
            return self._show()
        except StepFailed:
            self._report_diagnostics(plan_is_masked=False)
            raise

    @lazy
    def configuration(self) -> Configuration:
        """The code that the plan was made from."""
        plan = self.content.tree
        scopes = [scope for scope, _ in configured_modules(plan)] if plan else None
        return load_configuration(self.stack.commands, scopes)

    def _report_diagnostics(self, *, plan_is_masked: bool) -> None:
        commands, log = self.stack.commands, self.stack.log
        report_diagnostics(commands, log, self.messages.diagnostics, plan_is_masked=plan_is_masked)

    def _show(self) -> PlanContent:
        workplace = self.stack.workplace
        tool = self.stack.commands.tool
        command = self.stack.commands.show(self.file, self.messages.tool_version)
        outcome = workplace.runner.run(command)
        require_success(command, outcome)

        plan = load_object(extract_json(outcome), f"stdout of {tool.program} show")
        secrets = PlanSecrets(plan)
        workplace.conceal(secrets.strings)

        _check_complete(plan)
        tool.check_version(plan.get("terraform_version"))
        return PlanContent(plan, secrets, read_changes(plan, secrets, workplace.shows))


def _check_complete(plan: Tree) -> None:
    """Raise ``UnreadableOutput`` unless the plan is complete and in a known format."""
    if not as_string(plan.get("format_version")).startswith("1."):
        raise UnreadableOutput("format_version of the plan", "1.x")
    if plan.get("errored") is not False:
        raise UnreadableOutput("errored of the plan", "false")
    if plan.get("complete", True) is not True:
        raise UnreadableOutput("complete of the plan", "true")
    for key in ("deferred_changes", "deferred_action_invocations"):
        if plan.get(key):
            raise UnreadableOutput(f"{key} of the plan", "none, but a part of the plan is deferred")
