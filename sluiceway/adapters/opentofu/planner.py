"""Makes a stack's plans and reads them, each at most once."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field, replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed, UnreadableOutput
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.json_trees import Tree, as_string, load_object
from sluiceway.adapters.lazy import lazy
from sluiceway.adapters.opentofu.code.configuration import Configuration
from sluiceway.adapters.opentofu.errors import failure
from sluiceway.adapters.opentofu.init.initialise import ReadyStack, initialised
from sluiceway.adapters.opentofu.init.modules import load_configuration
from sluiceway.adapters.opentofu.job_log.report import report_diagnostics
from sluiceway.adapters.opentofu.output.messages import Heard
from sluiceway.adapters.opentofu.plan.changes import Planned, planned_changes
from sluiceway.adapters.opentofu.plan.saved_plan import changes_a_provider
from sluiceway.adapters.opentofu.plan.secrets import Secrets
from sluiceway.adapters.opentofu.plan.unstated import configured_modules
from sluiceway.adapters.opentofu.tools import json_of
from sluiceway.adapters.private_files import create_plan_file, file_sha256
from sluiceway.processes import Command, Outcome


@dataclass(frozen=True, slots=True)
class PlanContent:
    """The content of a plan. ``tree`` is empty if its messages proved that there is nothing to read."""

    tree: Tree = field(repr=False)
    secrets: Secrets = field(repr=False)
    changes: list[Planned]


class PlanRun:
    """One run of ``plan``, and its file. Methods raise :class:`StepFailed`."""

    def __init__(self, ready: ReadyStack, name: str, *, refresh: bool, lock: bool = False) -> None:
        self.ready, self.refreshed, self._lock = ready, refresh, lock
        self.file = create_plan_file(ready.place.private, name)
        self.heard = Heard(ready.log, "60 seconds")
        self.digest = ""
        self.replayed = False
        """Whether a recording answered, so that the file is empty."""
        self.is_kept = False

    def run(self, *, is_quiet: bool = False) -> None:
        """Make the plan. A quiet one only answers a question, so the job log gets nothing of its failure."""
        commands = self.ready.commands
        command = commands.plan(self.file, self.heard.take, refresh=self.refreshed, lock=self._lock)
        outcome = self.ready.place.runner.run(command)
        try:
            self._check_outcome(command, outcome)
        except StepFailed:
            if not is_quiet:
                report_diagnostics(self.ready, self.heard.diagnostics, shown=False)
            raise
        self.digest, self.replayed = file_sha256(self.file), outcome.replayed

    def _check_outcome(self, command: Command, outcome: Outcome) -> None:
        if self.heard.version is not None:
            self.ready.commands.tool.check_version(self.heard.version)
        # A plan that failed may have written half a file, which `show` would print without a word.
        if not succeeded(outcome):
            raise StepFailed(failure(command, outcome, self.heard.diagnostics))

    @lazy
    def reading(self) -> PlanContent:
        """The content of the plan. Reading it masks its secrets."""
        if self.heard.outline.is_empty and self.heard.version is not None:
            return PlanContent({}, Secrets({}), [])
        try:
            return self._show()
        except StepFailed:
            report_diagnostics(self.ready, self.heard.diagnostics, shown=False)
            raise

    def report(self) -> None:
        """Write the plan's warnings to the job log. They may quote secrets, which only its content tells."""
        if self.reading.tree:
            report_diagnostics(self.ready, self.heard.diagnostics, shown=True)

    @lazy
    def configuration(self) -> Configuration:
        """The code that the plan was made from."""
        return load_configuration(
            self.ready.commands, (scope for scope, _ in configured_modules(self.reading.tree))
        )

    def _show(self) -> PlanContent:
        place, commands = self.ready.place, self.ready.commands
        command = commands.show(self.file, self.heard.version)
        outcome = place.runner.run(command)
        if not succeeded(outcome):
            raise StepFailed(failure(command, outcome))
        tree = load_object(json_of(outcome), f"stdout of {commands.tool.program} show")
        secrets = Secrets(tree)
        place.conceal(secrets.texts)
        _check_whole(tree)
        commands.tool.check_version(tree.get("terraform_version"))
        return PlanContent(tree, secrets, planned_changes(tree, secrets, place.shows))


def _check_whole(plan: Tree) -> None:
    """Raise :class:`UnreadableOutput` unless this is a whole plan in a format that we know."""
    if not as_string(plan.get("format_version")).startswith("1."):
        raise UnreadableOutput("format_version of the plan", "1.x")
    if plan.get("errored") is not False:
        raise UnreadableOutput("errored of the plan", "false")
    if plan.get("complete", True) is not True:
        raise UnreadableOutput("complete of the plan", "true")
    for key in ("deferred_changes", "deferred_action_invocations"):
        if plan.get(key):
            raise UnreadableOutput(f"{key} of the plan", "none: a part of the plan is put off")


class Planner:
    """The two plans of a stack. With ``keep`` the refreshing one may be applied, and takes the state's lock."""

    def __init__(self, ready: ReadyStack, *, keep: bool) -> None:
        self.ready, self.keep = ready, keep
        self.runs: list[PlanRun] = []
        self._plain: PlanRun | None = None

    def plain(self, *, is_quiet: bool = False) -> PlanRun:
        """Return the plan that compares the code with the state. It is never applied: its values may be stale."""
        if self._plain is None:
            self._plain = self._run(PlanRun(self.ready, "plan", refresh=False), is_quiet=is_quiet)
        return self._plain

    @lazy
    def refreshing(self) -> PlanRun:
        """The plan that reads every object first, which is what a deploy does."""
        run = self._run(
            PlanRun(self.ready, "plan-refreshed", refresh=True, lock=self.keep), is_quiet=False
        )
        run.report()
        return run

    def refreshing_again(self) -> PlanRun:
        """Return a refreshing plan to compare with one that was kept."""
        return self._run(PlanRun(self.ready, "plan-again", refresh=True), is_quiet=True)

    def code_differs(self, *, is_quiet: bool = False) -> bool:
        """Tell whether the code differs from the state."""
        plain = self.plain(is_quiet=is_quiet)
        return (
            plain.heard.outline.has_changes
            or bool(plain.reading.changes)
            or self._changes_a_provider
        )

    @lazy
    def _changes_a_provider(self) -> bool:
        commands = self.ready.commands
        if not any(
            "alias" in code for module in commands.modules for code in module.files.values()
        ):
            return False
        command = commands.state()
        outcome = self.ready.place.runner.run(replace(command, tried=True))
        return changes_a_provider(self.plain().file, json_of(outcome))

    def _run(self, run: PlanRun, *, is_quiet: bool) -> PlanRun:
        self.runs.append(run)
        run.run(is_quiet=is_quiet)
        return run


@contextmanager
def planning(place: Workplace, *, keep: bool = False) -> Iterator[Planner]:
    """Give a planner for a stack. Afterwards no plan file is left, except one that was kept."""
    with initialised(place) as ready:
        planner = Planner(ready, keep=keep)
        try:
            yield planner
        finally:
            for run in planner.runs:
                if not run.is_kept:
                    run.file.unlink(missing_ok=True)
