"""Tries out, on a real GitHub, everything that the dashboard relies on.

Much of that is not documented, such as the order and the length of an issue's edit history. The
probe creates an issue that is not a dashboard and closes it again. It also creates a deployment
that is not a record, and deletes it again.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from enum import StrEnum
from typing import NamedTuple

from sluiceway.commands.github_run import WorkflowRun
from sluiceway.dashboard.body import MAX_BODY_SIZE
from sluiceway.dashboard.deployments.records import DEFAULT_ENVIRONMENT
from sluiceway.dashboard.errors import DashboardError, NoHistory, Unreachable
from sluiceway.dashboard.github import AccountKind, Actor, GitHub, History, Issue, Role, State
from sluiceway.dashboard.github.issues import REVISIONS_KEPT, REVISIONS_PER_PAGE
from sluiceway.dashboard.issue.edit_history import MAX_EDITS, MAX_HISTORY_READS
from sluiceway.dashboard.workflow.step import get_bot
from sluiceway.job_log.log import JobLog
from sluiceway.model.text import format_count

# The title and the introduction identify the issues of earlier checks, so they must not change.
TITLE = "Sluiceway's check of GitHub (no dashboard)"
_INTRODUCTION = (
    "`sluiceway check-github` made this issue to try what a job's token can do. "
    "Nothing here deploys anything."
)
TASK = "sluiceway-check"

_EDITS_TO_OVERFLOW = REVISIONS_KEPT + 5
_MAX_LIST_READS = 4
_DEPLOYMENTS_TO_READ = 20
_TICKER_UNKNOWN = "It is not known who ticked, so no tick deploys anything."


class Verdict(StrEnum):
    """The outcome of a check. The report lists them in this order."""

    FAILS = "Does not work"
    WORKS = "Works"
    UNCHECKED = "Could not be checked"


@dataclass(frozen=True, slots=True)
class Finding:
    """The result of one check. ``detail`` says what was observed, and what follows from it."""

    verdict: Verdict
    subject: str
    detail: str = ""


class _Check(NamedTuple):
    subject: str
    run: Callable[[], str]
    """Returns what it observed, or raises ``DashboardError`` if GitHub is not as we assume."""
    consequence: str
    """What a failure means for the user."""


class _Unchecked(Exception):
    """A check can't be run. The message says why."""


@dataclass
class Probe:
    """Runs the checks, and tracks what they have created."""

    github: GitHub
    run: WorkflowRun
    log: JobLog
    actor: str
    """The login of whoever started the run."""
    wait_minutes: int
    """How long to wait for a user's click."""
    now: Callable[[], datetime]

    missed_response: bool = False
    """True if GitHub did not respond during a check."""
    _bot: Actor | None = None
    _issue: Issue | None = None
    _bodies: list[str] = field(default_factory=list)
    """Every version of the issue's body, oldest first."""
    _can_read_history: bool = False
    _deployment_id: int | None = None

    def run_checks(self) -> Iterator[Finding]:
        """Run the checks in order. A failure only prevents the checks that build on it."""
        for check in self._list_checks():
            try:
                yield Finding(Verdict.WORKS, check.subject, check.run())
            except _Unchecked as error:
                yield Finding(Verdict.UNCHECKED, check.subject, str(error))
            except Unreachable as error:
                self.missed_response = True
                yield Finding(Verdict.UNCHECKED, check.subject, str(error))
            except NoHistory as error:
                # This message already states the consequence.
                yield Finding(Verdict.FAILS, check.subject, str(error))
            except DashboardError as error:
                yield Finding(Verdict.FAILS, check.subject, f"{error} {check.consequence}")

    def _list_checks(self) -> list[_Check]:
        return [
            _Check("Acting as a bot", self._check_bot, "Sluiceway refuses to work with it."),
            _Check(
                "Writing an issue and finding it again",
                self._check_issue,
                "There can be no dashboard. The job needs `issues: write`.",
            ),
            _Check("Reading an issue's edit history", self._check_history, _TICKER_UNKNOWN),
            _Check("Finding out who clicked a box", self._check_click, _TICKER_UNKNOWN),
            _Check(
                f"Writing an issue of {MAX_BODY_SIZE:,} characters",
                self._check_largest_body,
                "A dashboard of many stacks can't be written.",
            ),
            _Check(
                "Reading the newest edits without a gap",
                self._check_long_history,
                "A tick may be attributed to the wrong user.",
            ),
            _Check(
                "Commenting on an issue",
                self._check_comment,
                "Only the log says why a tick was refused.",
            ),
            _Check("Reading a user's role", self._check_role, "No tick deploys anything."),
            _Check(
                "Writing a deployment record and reading it back",
                self._check_deployment,
                "No tick gets a record, so none deploys. The job needs `deployments: write`.",
            ),
            _Check(
                "Comparing commits",
                self._check_compare,
                "Pushes are not scanned. The job needs `contents: read`.",
            ),
            _Check(
                "Asking whether a run has ended",
                self._check_run,
                "A dead run's record stays open. The job needs `actions: read`.",
            ),
        ]

    def _check_bot(self) -> str:
        self._bot = get_bot(self.github)
        return f"The token belongs to {self._bot.login}."

    def _check_issue(self) -> str:
        bot = self._require_bot()
        self._bodies.append(f"{_INTRODUCTION}\n\nRun: {self.run.url}")
        issue = self._issue = self.github.create_issue(title=TITLE, body=self._bodies[0], labels=[])
        self._edit_issue(
            "<!-- a marker -->\n\n- A row, äß→😀\n"
            "  <details><summary>A fold</summary>\n\n  </details>"
        )
        self._edit_issue("Another edit.")

        for attempt in range(_MAX_LIST_READS):
            if issue.number in {
                listed.number for listed in self.github.list_open_issues(bot.login)
            }:
                return ""
            self.github.pause(attempt + 1)
        raise DashboardError("The list of the bot's open issues lacks it.")

    def _check_history(self) -> str:
        if len(self._bodies) <= 1:
            raise _Unchecked("This needs an issue that was edited.")

        edits = self._read_current_history(REVISIONS_PER_PAGE).edits
        if [edit.body for edit in edits] != self._bodies[::-1]:
            raise DashboardError("It does not contain each version in full, newest first.")
        if any(edit.editor != self._bot for edit in edits):
            raise DashboardError("It does not name the bot as the editor of the bot's edits.")
        self._can_read_history = True
        return "It contains each version in full, newest first, with its editor."

    def _check_click(self) -> str:
        self._require_history()
        if not self.wait_minutes:
            raise _Unchecked(
                "This needs a user: pass `--wait MINUTES`, and click the box that the log names."
            )

        self._edit_issue("- [ ] Click this box while the job waits")
        expected_body = self._bodies[-1].replace("[ ]", "[x]")
        body = self._wait_for_edit()
        self._bodies.append(body)

        editor = self._read_current_history(1).edits[0].editor
        if editor.kind is not AccountKind.PERSON:
            raise DashboardError(f"The history names {editor.login} as the editor.")
        if body.replace("\r\n", "\n").rstrip() != expected_body:
            raise _Unchecked(
                f"{editor.login} changed more than the box: run this again, and only click it."
            )
        return f"{editor.login} clicked, and only the box changed."

    def _wait_for_edit(self) -> str:
        issue = self._require_issue()
        deadline = self.now() + timedelta(minutes=self.wait_minutes)
        duration = format_count(self.wait_minutes, "minute")
        self.log.annotate("notice", f"Click the box in {issue.url} within {duration}.")
        while True:
            body = self.github.get_issue(issue.number).body
            if body != self._bodies[-1]:
                return body
            if self.now() >= deadline:
                raise _Unchecked(f"Nobody clicked the box within {duration}.")
            # This waits about eight seconds.
            self.github.pause(3)

    def _check_largest_body(self) -> str:
        self._edit_issue("As long as an issue may be", pad_to=MAX_BODY_SIZE)
        if self._can_read_history:
            self._read_current_history(1)
        return ""

    def _check_long_history(self) -> str:
        """Make more edits than GitHub keeps, and check that the client returns no hidden gap."""
        self._require_history()
        self.log.write(
            f"The issue is edited {_EDITS_TO_OVERFLOW} times, which takes about two minutes."
        )
        for count in range(_EDITS_TO_OVERFLOW):
            self._edit_issue(f"Edit {count + 1} of {_EDITS_TO_OVERFLOW}.")

        history = self._read_current_history(MAX_EDITS)
        written = self._bodies[::-1]
        if any(edit.editor != self._bot and edit.body not in written for edit in history.edits):
            raise _Unchecked("Somebody edited the issue meanwhile: run this again.")

        bodies = [edit.body for edit in history.edits]
        expected = written if history.complete else written[: len(bodies)]
        if bodies != expected:
            raise DashboardError(
                f"Of {len(written)} versions GitHub returns {len(bodies)}, and Sluiceway sees no "
                "gap."
            )
        return f"Of {len(written)} versions, the newest {len(bodies)} can be relied on."

    def _check_comment(self) -> str:
        issue = self._require_issue()
        self.github.comment_on_issue(issue.number, "A comment of `sluiceway check-github`.")
        return ""

    def _check_role(self) -> str:
        if not self.actor or self.actor.endswith("[bot]"):
            raise _Unchecked("This needs a run that a user started.")

        permission = self.github.get_permission(self.actor)
        if permission is None or permission.user.kind is not AccountKind.PERSON:
            raise DashboardError(f"GitHub knows no user {self.actor}, who started this run.")
        if self.run.event == "workflow_dispatch" and permission.role < Role.WRITE:
            raise DashboardError(
                f"GitHub reports no write access for {self.actor}, although starting a run "
                "requires it."
            )
        return f"The role of {self.actor} is {permission.role.name.lower()}."

    def _check_deployment(self) -> str:
        bot = self._require_bot()
        payload = {"check": self.run.url}
        description = "Only a check of Sluiceway: nothing is deployed."
        created = self.github.create_deployment(
            sha=self.run.sha,
            task=TASK,
            environment=DEFAULT_ENVIRONMENT,
            payload=payload,
            description=description,
        )
        self._deployment_id = created.id
        self.github.create_status(created.id, State.QUEUED, description, self.run.url)

        for attempt in range(_MAX_LIST_READS):
            listed = self.github.list_latest_statuses(DEFAULT_ENVIRONMENT, _DEPLOYMENTS_TO_READ)
            for deployment, status in listed:
                if deployment.id != created.id or status is None:
                    continue
                fields = (deployment.task, deployment.payload, deployment.creator)
                is_queued = status.state is State.QUEUED and status.log_url == self.run.url
                if fields == (TASK, payload, bot) and is_queued:
                    return ""
            self.github.pause(attempt + 1)
        raise DashboardError("The list of deployments does not show it as it was written.")

    def _check_compare(self) -> str:
        comparison = self.github.compare(self.run.sha, self.run.sha)
        if comparison is None or not comparison.ahead:
            raise DashboardError("GitHub does not compare this run's commit with itself.")
        return ""

    def _check_run(self) -> str:
        attempt = self.run.require_attempt()
        run = self.github.get_run(attempt.run, attempt.number)
        if run is None or run.ended is not None:
            raise DashboardError("GitHub does not show this run as running.")
        return ""

    def _edit_issue(self, text: str, *, pad_to: int = 0) -> None:
        body = f"{_INTRODUCTION}\n\n{text}".ljust(pad_to, ".")
        written = self.github.write_body(self._require_issue().number, body, base=self._bodies[-1])
        self._bodies.append(written.body)
        if written.body != body:
            raise DashboardError("GitHub stored a different text than was written.")

    def _read_current_history(self, limit: int) -> History:
        """Wait for the history to include the newest edit, as long as a tick's run would wait."""
        issue = self._require_issue()
        for attempt in range(MAX_HISTORY_READS):
            history = self.github.read_history(issue.number, limit=limit, attempt=attempt)
            if history.edits and history.edits[0].body == self._bodies[-1]:
                return history
        raise DashboardError(
            "Its first entry is not the whole text after the newest edit, even after several "
            "seconds."
        )

    def _require_bot(self) -> Actor:
        if self._bot is None:
            raise _Unchecked("This needs a bot's token.")
        return self._bot

    def _require_issue(self) -> Issue:
        if self._issue is None:
            raise _Unchecked("This needs an issue that the check created.")
        return self._issue

    def _require_history(self) -> None:
        if not self._can_read_history:
            raise _Unchecked("This needs the edit history.")

    def clean_up(self) -> Iterator[str]:
        """Close and delete what the checks created. Yield a sentence for each leftover."""
        if self._issue is not None:
            yield self._close_issues(self._issue)
        if self._deployment_id is None:
            return

        try:
            # GitHub only deletes an inactive deployment.
            description = "Only a check: nothing was deployed."
            self.github.create_status(self._deployment_id, State.INACTIVE, description)
            self.github.delete_deployment(self._deployment_id)
        except DashboardError as error:
            yield (
                f"A deployment with the task {TASK}, which deployed nothing and which Sluiceway "
                f"ignores. {error}"
            )
        yield (
            f"The environment {DEFAULT_ENVIRONMENT}, which the dashboard's records use too. "
            "No job can delete one."
        )

    def _close_issues(self, issue: Issue) -> str:
        """Close our issue, and those of earlier checks that were killed."""
        try:
            self._close(
                issue,
                f"{_INTRODUCTION} The check is over, and its run has the result: {self.run.url}",
            )
            for other in self.github.list_open_issues(self._require_bot().login):
                is_from_check = other.title == TITLE and other.body.startswith(_INTRODUCTION)
                if is_from_check and other.number < issue.number:
                    self._close(other, _INTRODUCTION)
        except DashboardError as error:
            return f"The issue {issue.url}, perhaps still open: close it. {error}"
        return f"The closed issue {issue.url}. Only an admin can delete one."

    def _close(self, issue: Issue, body: str) -> None:
        self.github.update_issue(
            issue.number, body=body, state="closed", state_reason="not_planned"
        )
