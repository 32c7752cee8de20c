"""``sluiceway check-github``: asks a real GitHub, with a job's token, what the dashboard assumes of it.

It writes an issue that is no dashboard, and closes it; and a deployment that is no record, and deletes it.
"""

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from pathlib import Path
from typing import Literal

from sluiceway import __version__
from sluiceway.commands.arguments import Arguments
from sluiceway.commands.github_run import WorkflowRun
from sluiceway.commands.output import Output
from sluiceway.dashboard.body import LIMIT
from sluiceway.dashboard.deployments.records import ENVIRONMENT
from sluiceway.dashboard.errors import DashboardError, NoHistory, Unreachable
from sluiceway.dashboard.github import Actor, GitHub, History, Issue, Kind, Role, State
from sluiceway.dashboard.github.client import REVISIONS_A_PAGE, REVISIONS_KEPT
from sluiceway.dashboard.issue.edit_history import MOST
from sluiceway.dashboard.workflow import events
from sluiceway.dashboard.workflow.result import Result
from sluiceway.dashboard.workflow.step import bot_of
from sluiceway.job_log.log import JobLog
from sluiceway.model.text import escape_markdown, format_count, make_visible
from sluiceway.processes.signals import handle_signals

TITLE = "Sluiceway's check of GitHub (no dashboard)"
TASK = "sluiceway-check"
_ABOUT = "`sluiceway check-github` made this issue to try what a job's token can do. Nothing here deploys anything."
_BOX = "- [ ] Click this box while the job waits"
_EDITS = REVISIONS_KEPT + 5
_TRIES = 4
"""How often the history is asked for until it has the newest edit: as often as a tick's run does."""
_WHO_TICKED = "Nobody can be told to have ticked, so no tick deploys anything."

Verdict = Literal["Works", "Does not work", "Could not be asked"]
_WORKS: Verdict = "Works"
_FAILS: Verdict = "Does not work"
_UNASKED: Verdict = "Could not be asked"


@dataclass(frozen=True, slots=True)
class Answer:
    """What came of one assumption, the ``claim``. ``words`` say what was seen, and what follows from it."""

    verdict: Verdict
    claim: str
    words: str = ""


class _Unasked(Exception):
    """A question can't be put; the text says why."""


_OUT_OF_REACH = (
    Answer(
        _UNASKED,
        "Whether a click from an old browser tab changes only the box",
        "No job can make one. Sluiceway deploys nothing from a row that an edit changed.",
    ),
    Answer(
        _UNASKED,
        "Keeping a comment on a pull request",
        "Only a pull request's own run has that token: the first one with `pr-comment` shows it.",
    ),
)


def check_github(args: Arguments, output: Output, probe: "Probe", result: Result) -> None:
    """Ask everything and report it. What does not work is a problem of ``result``, and so is a doubt about ticks."""
    run = probe.run
    if why := events.why_unsafe(run):
        raise DashboardError(why)
    run.require_attempt()
    with handle_signals():  # a job that is cancelled tidies up too
        try:
            for answer in probe.answers():
                probe.log.write(make_visible(f"{answer.verdict}: {answer.claim}"))
                probe.found.append(answer)
        finally:
            left = list(probe.tidy_up())
    answers = [*probe.found, *_OUT_OF_REACH]
    failed = [it for it in answers if it.verdict == _FAILS]
    result.problems += [make_visible(f"Does not work: {it.claim}. {it.words}") for it in failed]
    if failed:
        verdict = f"{format_count(len(failed), 'thing')} that Sluiceway needs {'does' if len(failed) == 1 else 'do'} not work"  # noqa: E501
    elif probe.lost:
        verdict = "GitHub did not answer everything: run this again"
        result.problems.append(f"{verdict}.")
    else:
        verdict = "All that could be asked works"
    head = f"Sluiceway {__version__} on {run.server}: {verdict}."
    output.text(_report(head, answers, left, make_visible))
    for problem in result.problems:
        probe.log.annotate("error", problem)
    if summary := args.environ.get("GITHUB_STEP_SUMMARY"):
        # stdout has the same
        with suppress(OSError), Path(summary).open("a", encoding="utf-8") as file:
            file.write(_report(head, answers, left, _as_markdown))


def _report(
    head: str, answers: Sequence[Answer], left: Sequence[str], inert: Callable[[str], str]
) -> str:
    parts = {
        verdict: [f"{it.claim}. {it.words}".strip() for it in answers if it.verdict == verdict]
        for verdict in (_FAILS, _WORKS, _UNASKED)
    }
    lists = [*parts.items(), ("Left behind", left)]
    blocks = (
        f"{title}:\n" + "".join(f"- {inert(it)}\n" for it in lines)
        for title, lines in lists
        if lines
    )
    return "\n".join([f"{inert(head)}\n", *blocks])


def _as_markdown(text: str) -> str:
    """Return a sentence in which GitHub's own words do nothing. Backticks of ours would only stand there escaped."""
    return escape_markdown(text.replace("`", ""))


@dataclass
class Probe:
    """The questions. Each method that puts one returns what was seen, and raises where that is not as assumed.

    ``actor`` started the run. ``minutes`` is how long to wait for a person's click.
    """

    github: GitHub
    run: WorkflowRun
    log: JobLog
    actor: str
    minutes: int
    now: Callable[[], datetime]
    found: list[Answer] = field(default_factory=list)
    lost: bool = False
    """Whether a question went without an answer from GitHub."""
    _bot: Actor | None = None
    _issue: Issue | None = None
    _bodies: list[str] = field(default_factory=list)
    _readable: bool = False
    _deployment: int | None = None

    def answers(self) -> Iterator[Answer]:
        """Put the questions, one after the other. One that fails keeps only those from being put that build on it."""
        no_lock = "No tick gets a record, so none deploys. It takes `deployments: write`."
        questions = (
            ("Acting as a bot", self._who, "Sluiceway refuses to work with it."),
            (
                "Writing an issue and finding it again",
                self._write,
                "No dashboard: it takes `issues: write`.",
            ),
            ("Reading an issue's edit history", self._history, _WHO_TICKED),
            ("Telling who clicked a box", self._click, _WHO_TICKED),
            (
                f"Writing an issue of {LIMIT:,} characters",
                self._largest,
                "A dashboard of many stacks can't be written.",
            ),
            (
                "Reading the newest edits without a gap",
                self._kept,
                "A tick may be put down to the wrong person.",
            ),
            ("Commenting on an issue", self._comment, "Only the log says why a tick was refused."),
            ("Asking for a person's role", self._role, "No tick deploys anything."),
            ("Writing a deployment record and reading it back", self._record, no_lock),
            (
                "Comparing commits",
                self._compare,
                "Pushes are not scanned. It takes `contents: read`.",
            ),
            (
                "Asking whether a run has ended",
                self._run,
                "A dead run's record stays open. It takes `actions: read`.",
            ),
        )
        for claim, ask, otherwise in questions:
            try:
                yield Answer(_WORKS, claim, ask())
            except (_Unasked, Unreachable) as error:
                self.lost |= isinstance(error, Unreachable)
                yield Answer(_UNASKED, claim, str(error))
            except NoHistory as error:  # it says what follows
                yield Answer(_FAILS, claim, str(error))
            except DashboardError as error:
                yield Answer(_FAILS, claim, f"{error} {otherwise}")

    def tidy_up(self) -> Iterator[str]:
        """Close and delete what was made, also by an earlier check that was killed; yield what is left."""
        if self._issue is not None:
            yield self._closed(self._issue)
        if self._deployment is not None:
            try:
                self.github.create_status(
                    self._deployment, State.INACTIVE, "Only a check: nothing was deployed."
                )
                self.github.delete_deployment(self._deployment)
            except DashboardError as error:
                yield f"A deployment with the task {TASK}, which deployed nothing and which Sluiceway ignores. {error}"
            yield f"The environment {ENVIRONMENT}, which the dashboard's records use too. No job can delete one."

    def _closed(self, issue: Issue) -> str:
        body = f"{_ABOUT} The check is over, and its run has the result: {self.run.url}"
        try:
            self.github.update_issue(
                issue.number, body=body, state="closed", state_reason="not_planned"
            )
            for other in self.github.open_issues(self._token().login):
                if (
                    other.title == TITLE
                    and other.body.startswith(_ABOUT)
                    and other.number < issue.number
                ):
                    self.github.update_issue(
                        other.number, body=_ABOUT, state="closed", state_reason="not_planned"
                    )
        except DashboardError as error:
            return f"The issue {issue.url}, perhaps still open: close it. {error}"
        return f"The closed issue {issue.url}. Only an admin can delete one."

    def _token(self) -> Actor:
        if self._bot is None:
            raise _Unasked("That takes a bot's token.")
        return self._bot

    def _own_issue(self) -> Issue:
        if self._issue is None:
            raise _Unasked("That takes an issue of our own.")
        return self._issue

    def _who(self) -> str:
        self._bot = bot_of(self.github)
        return f"The token is that of {self._bot.login}."

    def _write(self) -> str:
        bot = self._token()
        self._bodies.append(f"{_ABOUT}\n\nRun: {self.run.url}")
        self._issue = issue = self.github.create_issue(title=TITLE, body=self._bodies[0], labels=[])
        self._edit(
            "<!-- a marker -->\n\n- A row, äß→😀\n  <details><summary>A fold</summary>\n\n  </details>"
        )
        self._edit("Another edit.")
        for again in range(1, _TRIES + 1):
            if any(it.number == issue.number for it in self.github.open_issues(bot.login)):
                return ""
            self.github.pause(again)
        raise DashboardError("The list of the bot's open issues lacks it.")

    def _edit(self, words: str, *, size: int = 0) -> None:
        body = f"{_ABOUT}\n\n{words}".ljust(size, ".")
        written = self.github.write_body(self._own_issue().number, body, was=self._bodies[-1])
        self._bodies.append(written.body)
        if written.body != body:
            raise DashboardError("GitHub keeps another text than was written.")

    def _caught_up(self, most: int) -> History:
        """Return the history once it has the newest edit."""
        for again in range(_TRIES):
            history = self.github.history(self._own_issue().number, most=most, again=again)
            if history.edits and history.edits[0].body == self._bodies[-1]:
                return history
        raise DashboardError(
            "Its first entry is not the whole text after the newest edit, also after some seconds."
        )

    def _history(self) -> str:
        if len(self._bodies) < 2:  # noqa: PLR2004 - as it was created, and an edit
            raise _Unasked("That takes an issue that was edited.")
        history = self._caught_up(REVISIONS_A_PAGE)
        if [edit.body for edit in history.edits] != self._bodies[::-1]:
            raise DashboardError("It does not hold each version whole, the newest first.")
        if any(edit.editor != self._bot for edit in history.edits):
            raise DashboardError("It does not name the bot as the editor of the bot's edits.")
        self._readable = True
        return "It holds each version whole, the newest first, with its editor."

    def _need_history(self) -> None:
        if not self._readable:
            raise _Unasked("That takes the edit history.")

    def _click(self) -> str:
        self._need_history()
        if not self.minutes:
            raise _Unasked(
                "That takes a person: give `--wait MINUTES`, and click the box that the log names."
            )
        issue, until = self._own_issue(), self.now() + timedelta(minutes=self.minutes)
        self._edit(_BOX)
        self.log.annotate(
            "notice", f"Click the box in {issue.url} within {format_count(self.minutes, 'minute')}."
        )
        while (body := self.github.issue(issue.number).body) == self._bodies[-1]:
            if self.now() >= until:
                raise _Unasked(
                    f"Nobody clicked the box within {format_count(self.minutes, 'minute')}."
                )
            self.github.pause(3)
        self._bodies.append(body)
        editor = self._caught_up(1).edits[0].editor
        if editor.kind is not Kind.PERSON:
            raise DashboardError(f"The history names {editor.login} as the editor.")
        if body.replace("\r\n", "\n").rstrip() != self._bodies[-2].replace("[ ]", "[x]"):
            raise _Unasked(
                f"{editor.login} changed more than the box: run this again, and only click it."
            )
        return f"{editor.login} clicked, and only the box changed."

    def _largest(self) -> str:
        self._edit("As long as an issue may be", size=LIMIT)
        if self._readable:
            self._caught_up(1)
        return ""

    def _kept(self) -> str:
        self._need_history()
        self.log.write(f"The issue is edited {_EDITS} times, which takes about two minutes.")
        for count in range(_EDITS):
            self._edit(f"Edit {count + 1} of {_EDITS}.")
        history, written = self._caught_up(MOST), self._bodies[::-1]
        bodies = [edit.body for edit in history.edits]
        if any(edit.editor != self._bot and edit.body not in written for edit in history.edits):
            raise _Unasked("Somebody edited the issue meanwhile: run this again.")
        if bodies != (written if history.whole else written[: len(bodies)]):
            raise DashboardError(
                f"Of {len(written)} versions GitHub gives {len(bodies)}, and Sluiceway sees no gap."
            )
        return f"Of {len(written)} versions, the newest {len(bodies)} can be relied on."

    def _comment(self) -> str:
        self.github.comment(self._own_issue().number, "A comment of `sluiceway check-github`.")
        return ""

    def _role(self) -> str:
        if not self.actor or self.actor.endswith("[bot]"):
            raise _Unasked("That takes a run that a person started.")
        permission = self.github.permission(self.actor)
        if permission is None or permission.user.kind is not Kind.PERSON:
            raise DashboardError(f"GitHub knows no person {self.actor}, who started this run.")
        if self.run.event == "workflow_dispatch" and permission.role < Role.WRITE:
            raise DashboardError(
                f"GitHub gives {self.actor} no write access, without which nobody starts a run."
            )
        return f"That of {self.actor} is {permission.role.name.lower()}."

    def _record(self) -> str:
        github, bot, payload = self.github, self._token(), {"check": self.run.url}
        about = "Only a check of Sluiceway: nothing is deployed."
        made = github.create_deployment(
            sha=self.run.sha, task=TASK, environment=ENVIRONMENT, payload=payload, description=about
        )
        self._deployment = made.id
        github.create_status(made.id, State.QUEUED, about, self.run.url)
        wanted = (made.id, TASK, payload, bot, State.QUEUED, self.run.url)
        for again in range(1, _TRIES + 1):
            for it, status in github.latest_statuses(ENVIRONMENT, REVISIONS_A_PAGE):
                if (
                    status
                    and (it.id, it.task, it.payload, it.creator, status.state, status.log_url)
                    == wanted
                ):
                    return ""
            github.pause(again)
        raise DashboardError("The list of deployments does not show it as it was written.")

    def _compare(self) -> str:
        found = self.github.compare(self.run.sha, self.run.sha)
        if found is None or not found.ahead:
            raise DashboardError("GitHub does not compare this run's commit with itself.")
        return ""

    def _run(self) -> str:
        attempt = self.run.require_attempt()
        found = self.github.run(attempt.run, attempt.number)
        if found is None or found.ended is not None:
            raise DashboardError("GitHub does not show this run as one that goes on.")
        return ""
