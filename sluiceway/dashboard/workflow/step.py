"""Defines ``Step``, which gives a dashboard command its project, run, GitHub client and log."""

import os
import posixpath
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import cached_property
from pathlib import Path
from zoneinfo import ZoneInfo

from sluiceway.commands.context import CommandContext
from sluiceway.commands.github_run import WorkflowRun
from sluiceway.commands.touched_stacks import TouchedStacks
from sluiceway.config import Config
from sluiceway.config.model import Tickers
from sluiceway.dashboard.body import BodySettings
from sluiceway.dashboard.errors import DashboardError, NoHistory
from sluiceway.dashboard.github import AccountKind, Actor, GitHub, Revision
from sluiceway.dashboard.workflow.reporting import create_job
from sluiceway.dashboard.workflow.result import Result
from sluiceway.dashboard.workflow.time_limit import TimeLimit
from sluiceway.dashboard.workflow.turns import Turns
from sluiceway.git_checkout import find_workspace_checkout
from sluiceway.model.stacks import Stack
from sluiceway.model.text import make_visible
from sluiceway.runs.dependencies import DependencyGraph
from sluiceway.runs.job import Job

ROOT_ADVICE = "If the project is in another directory, set the action's `root`."


@dataclass
class Step:
    """The state of one dashboard command. A function that takes it may raise ``DashboardError``."""

    context: CommandContext
    github: GitHub
    run: WorkflowRun
    now: Callable[[], datetime]
    result: Result
    time_limit: TimeLimit
    is_only_job: bool = False
    """True for ``auto``, whose job applies its own records and has all stacks' credentials."""
    parallel: int = 1
    """How many records are deployed at a time."""
    turns: Turns = field(default_factory=Turns)

    revisions: dict[int, Sequence[Revision]] = field(default_factory=dict)
    """The edit history of each issue as it was last read, without gaps."""
    postponed: set[int] = field(default_factory=set)
    """The ids of the records that this step has left for a later run."""
    current_stacks_cache: dict[tuple[str, str], frozenset[str] | None] = field(default_factory=dict)
    """The results of ``freshness.find_still_current_stacks``, by both commits."""
    touched_stacks_cache: dict[str, TouchedStacks | None] = field(default_factory=dict)
    """The results of ``freshness.find_touched_since``, by the earlier commit."""
    _notices: set[str] = field(default_factory=set, init=False)

    @property
    def config(self) -> Config:
        return self.context.project.config

    @cached_property
    def stacks(self) -> dict[str, Stack]:
        """All stacks of the checkout, by id."""
        return {stack.id: stack for stack in self.context.project.stacks}

    @cached_property
    def graph(self) -> DependencyGraph:
        return DependencyGraph(self.stacks.values())

    @cached_property
    def bot(self) -> Actor:
        """Our own account on GitHub."""
        return get_bot(self.github)

    @cached_property
    def directory(self) -> str:
        """The project's directory in the repo. Empty for the top directory."""
        workspace = self.context.args.environ.get("GITHUB_WORKSPACE")
        if not workspace:
            return ""
        root = self.context.project.root
        checkout = find_workspace_checkout(root, Path(workspace))
        directory = os.path.relpath(os.path.realpath(root), checkout)
        return "" if directory == "." else directory

    @cached_property
    def job(self) -> Job:
        """One job for the whole step, so that each tool's version is checked only once."""
        return create_job(self.context, self._refresh_run).for_deploys(self.parallel)

    @cached_property
    def settings(self) -> BodySettings:
        dashboard = self.config.dashboard
        ticker_rules = {self.get_tickers(stack) for stack in self.stacks} or {self.config.tickers}
        return BodySettings(
            repository_url=self.run.repository_url,
            zone=ZoneInfo(dashboard.time_zone),
            redact=dashboard.redact,
            read_only=dashboard.read_only,
            deploys=self.config.deploys,
            recently_deployed=dashboard.recently_deployed,
            in_sync_section=dashboard.in_sync_section,
            file=posixpath.join(self.directory, self.config.file) if self.config.file else "",
            tickers=ticker_rules.pop() if len(ticker_rules) == 1 else None,
            destroy_ids=frozenset(stack.id for stack in self.stacks.values() if stack.destroy),
        )

    def get_tickers(self, stack: str) -> Tickers:
        """Return who may deploy a stack according to the checkout: a lowest role, or logins."""
        entry = self.config.entry(stack)
        return entry.tickers if entry else self.config.tickers

    def get_dependencies(self, stack: str) -> list[str]:
        """Return the sorted ids of all stacks that are deployed, or destroyed, before this one."""
        return sorted(self.graph.all_prerequisites(stack))

    def extend_history(self, issue_number: int, newest: Sequence[Revision]) -> None:
        """Add the newest revisions to those that were read before, if that leaves no gap."""
        known = self.revisions.get(issue_number)
        if known and known[0] in newest:
            added = newest[: newest.index(known[0])]
            self.revisions[issue_number] = (*added, *known)

    def log(self, message: str) -> None:
        self.context.log.write(make_visible(message))

    def notice(self, message: str) -> None:
        """Add a notice to the run's page, unless it is there already."""
        if message not in self._notices:
            self._notices.add(message)
            self.context.log.annotate("notice", make_visible(message))

    def report_error(self, message: str) -> None:
        """Report an error once. The command continues, but fails in the end."""
        if message not in self.result.problems:
            self.result.problems.append(message)
            self.context.log.annotate("error", make_visible(message))

    def report_missing_history(self, error: NoHistory) -> None:
        # Only ticks need the edit history, and a read-only dashboard has none.
        if not self.config.dashboard.read_only:
            self.report_error(str(error))

    def _refresh_run(self) -> WorkflowRun:
        """Return the run with the repo's current visibility. A re-run's event may be a month old."""
        return replace(self.run, visibility=self.github.get_repository().visibility)


def get_bot(github: GitHub) -> Actor:
    """Return the bot that owns the token.

    A personal token is rejected, because our edits would look like that user's ticks.
    """
    account = github.get_viewer()
    if account.kind is not AccountKind.BOT:
        raise DashboardError(
            f"The token belongs to the account {make_visible(account.login)}, so Sluiceway's "
            "edits would look like that user's ticks. Use the job's own token, or an app's."
        )
    return account
