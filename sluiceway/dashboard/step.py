"""The desk: what every command of the dashboard works with."""

import os
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from functools import cached_property
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from sluiceway.commands.arguments import Arguments
from sluiceway.commands.context import CommandContext, open_context
from sluiceway.commands.github_run import Facts, Home, facts, home
from sluiceway.commands.output import Output
from sluiceway.commands.project import Project
from sluiceway.config import Config
from sluiceway.dashboard import body
from sluiceway.dashboard.errors import Halt, sure
from sluiceway.dashboard.github import Actor, GitHub, Kind, connect
from sluiceway.dashboard.result import Result
from sluiceway.model.stacks import Stack
from sluiceway.model.text import visible
from sluiceway.runs.job import Job

if TYPE_CHECKING:
    from sluiceway.dashboard.age import Age


def now() -> datetime:
    """Return the time, by this machine."""
    return datetime.now(UTC)


@dataclass(frozen=True)
class Place:
    """Where GitHub is, and what time it is; tests hand in their own."""

    github: GitHub
    now: Callable[[], datetime] = now


@dataclass
class Desk:
    """A session, GitHub, and the workflow run. ``result`` collects what the run's end says."""

    session: CommandContext
    github: GitHub
    facts: Facts
    now: Callable[[], datetime]
    result: Result
    ages: "dict[tuple[str, str], Age]" = field(default_factory=dict)
    """What GitHub said of a commit beside one that was scanned, asked once."""

    @cached_property
    def bot(self) -> Actor:
        """Who we are on GitHub. Raises :class:`~sluiceway.dashboard.errors.Halt`, also for a person.

        What a person writes by a token can't be told from what they tick.
        """
        found = sure(self.github.viewer())
        if found.kind is not Kind.BOT:
            raise Halt(
                f"The token is that of the account {visible(found.login)}: its ticks and ours can't be told apart. "
                "Use the job's own token, or an app's."
            )
        return found

    @cached_property
    def home(self) -> Home:
        """What the repository is, from the event where that tells. Raises ``Halt`` where GitHub gives no answer."""
        told = home(self.facts)
        if told is None:
            asked = sure(self.github.repository())
            told = Home(asked.fork, asked.default_branch)
        return told

    @cached_property
    def project(self) -> str:
        """The directory of ``sluiceway.yaml``, from the top of the repo; empty where it is there."""
        top = self.session.args.environ.get("GITHUB_WORKSPACE")
        own = os.path.realpath(self.session.project.root)
        place = os.path.relpath(own, os.path.realpath(top)) if top else "."
        return "" if place == "." else place

    @cached_property
    def job(self) -> Job:
        """The job over all stacks: one for all that this process does, so that tools are asked once."""
        return self.session.job()

    @cached_property
    def settings(self) -> body.Settings:
        """The settings of the issue's body."""
        config = self.config.dashboard
        return body.Settings(
            repository_url=self.facts.page,
            zone=ZoneInfo(config.time_zone),
            redact=config.redact,
            read_only=config.read_only,
            deploys=self.config.deploys,
            recently_deployed=config.recently_deployed,
            in_sync_section=config.in_sync_section,
        )

    @property
    def config(self) -> Config:
        """What ``sluiceway.yaml`` says."""
        return self.session.project.config

    @cached_property
    def stacks(self) -> dict[str, Stack]:
        """All stacks by id."""
        return {stack.id: stack for stack in self.session.project.stacks}

    def environment(self, stack: str) -> str:
        """Return the GitHub environment of a stack's records."""
        entry = self.config.entry(stack)
        return (entry.environment if entry else None) or ENVIRONMENT

    def say(self, text: str) -> None:
        """Write a line to the job log."""
        self.session.log.say(visible(text))

    def notice(self, text: str) -> None:
        """Say something that GitHub shows beside the run."""
        self.session.log.annotate("notice", visible(text))

    def fail(self, text: str) -> None:
        """Say what is not well, once; the command ends red."""
        if text in self.result.problems:
            return
        self.result.problems.append(text)
        self.session.log.annotate("error", visible(text))


_TOKENS = ("INPUT_TOKEN", "GITHUB_TOKEN")
ENVIRONMENT = "sluiceway"
"""The GitHub environment of a stack that names none."""


def need_file(project: Project) -> None:
    """Raise ``Halt`` where there is no ``sluiceway.yaml``: every row would go, and the job be green."""
    if project.config.file is None:
        raise Halt(f"{project.why_no_stacks()} Where it lies elsewhere, say so by the action's `root`.")


@contextmanager
def open_desk(settings: Arguments, output: Output, act: str, place: Place | None, result: Result) -> Iterator[Desk]:
    """Open a session and GitHub for the command ``act``. Raises as :func:`session` does, and ``Halt``."""
    found = facts(settings)
    here = place or Place(sure(connect({**settings.environ, "GITHUB_REPOSITORY": found.repository})))
    with open_context(replace(settings, by_tick=True), output, act) as opened:
        need_file(opened.project)
        # No tool gets it; should one learn it some other way, it must not print it.
        opened.concealed.add(token for name in _TOKENS if (token := settings.environ.get(name)))
        yield Desk(opened, here.github, found, here.now, result)
