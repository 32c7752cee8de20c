"""The workflow step that a dashboard command runs as: its project, its run, GitHub, its log and its result."""

import os
import posixpath
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from functools import cached_property
from pathlib import Path
from zoneinfo import ZoneInfo

from sluiceway.commands.context import CommandContext
from sluiceway.commands.github_run import WorkflowRun
from sluiceway.config import Config
from sluiceway.config.model import Tickers
from sluiceway.dashboard import body
from sluiceway.dashboard.errors import DashboardError, NoHistory
from sluiceway.dashboard.github import Actor, GitHub, Kind, Revision
from sluiceway.dashboard.workflow.result import Result
from sluiceway.dashboard.workflow.time_limit import TimeLimit
from sluiceway.git_checkout import find_workspace_checkout
from sluiceway.model.stacks import Stack
from sluiceway.model.text import make_visible
from sluiceway.runs.job import Job


@dataclass
class Step:
    """All that a dashboard command works with. Any function that takes one may raise :class:`DashboardError`."""

    context: CommandContext
    github: GitHub
    run: WorkflowRun
    now: Callable[[], datetime]
    result: Result
    time_limit: TimeLimit
    untouched: dict[tuple[str, str], frozenset[str] | None] = field(default_factory=dict)
    """The cache of :func:`sluiceway.dashboard.commits.freshness.untouched_stacks`."""
    touched: dict[str, tuple[set[str], str]] = field(default_factory=dict)
    """The cache of what the commits since a scanned one touch."""
    revisions: dict[int, Sequence[Revision]] = field(default_factory=dict)
    """The edit history of each issue as it was last read, without gaps: what a record is traced to stays true."""
    postponed: set[int] = field(default_factory=set)
    """The records that this step has left for a later run."""
    noticed: set[str] = field(default_factory=set)

    @cached_property
    def bot(self) -> Actor:
        """Who we are on GitHub."""
        return bot_of(self.github)

    @cached_property
    def directory(self) -> str:
        """The directory of ``sluiceway.yaml``, from the top of the repo; empty where it is there."""
        workspace, root = (
            self.context.args.environ.get("GITHUB_WORKSPACE"),
            self.context.project.root,
        )
        place = (
            os.path.relpath(os.path.realpath(root), find_workspace_checkout(root, Path(workspace)))
            if workspace
            else "."
        )
        return "" if place == "." else place

    @cached_property
    def job(self) -> Job:
        """The job over all stacks: one for the whole step, so that each tool is asked for its version once."""
        return self.context.job()

    @cached_property
    def settings(self) -> body.BodySettings:
        """The settings of the issue's body."""
        config = self.config.dashboard
        rules = {self.tickers(stack) for stack in self.stacks} or {self.config.tickers}
        return body.BodySettings(
            repository_url=self.run.repository_url,
            zone=ZoneInfo(config.time_zone),
            redact=config.redact,
            read_only=config.read_only,
            deploys=self.config.deploys,
            recently_deployed=config.recently_deployed,
            in_sync_section=config.in_sync_section,
            file=posixpath.join(self.directory, self.config.file) if self.config.file else "",
            tickers=rules.pop() if len(rules) == 1 else None,
        )

    def tickers(self, stack: str) -> Tickers:
        """Return who may deploy a stack by the checkout: the least role, or logins."""
        entry = self.config.entry(stack)
        return entry.tickers if entry else self.config.tickers

    @property
    def config(self) -> Config:
        """What ``sluiceway.yaml`` says."""
        return self.context.project.config

    @cached_property
    def stacks(self) -> dict[str, Stack]:
        """All stacks by id."""
        return {stack.id: stack for stack in self.context.project.stacks}

    def extend_history(self, number: int, newest: Sequence[Revision]) -> None:
        """Put the ``newest`` revisions of an issue in front of those that were read before, if the two overlap."""
        known = self.revisions.get(number)
        if known and known[0] in newest:
            self.revisions[number] = (*newest[: newest.index(known[0])], *known)

    def say(self, text: str) -> None:
        """Write a line to the job log."""
        self.context.log.write(make_visible(text))

    def notice(self, text: str) -> None:
        """Write a notice, once, which GitHub shows beside the run."""
        if text not in self.noticed:
            self.noticed.add(text)
            self.context.log.annotate("notice", make_visible(text))

    def lacks_history(self, error: NoHistory) -> None:
        """Report that the edit history is refused, unless the dashboard is read-only: only ticks need it."""
        if not self.config.dashboard.read_only:
            self.fail(str(error))

    def fail(self, text: str) -> None:
        """Report an error, once, and go on: the command will end red."""
        if text not in self.result.problems:
            self.result.problems.append(text)
            self.context.log.annotate("error", make_visible(text))


def bot_of(github: GitHub) -> Actor:
    """Return whose token it is. A person's is refused: what it writes can't be told from what they tick."""
    found = github.viewer()
    if found.kind is not Kind.BOT:
        raise DashboardError(
            f"The token is that of the account {make_visible(found.login)}: its ticks and ours can't be told apart. "
            "Use the job's own token, or an app's."
        )
    return found
