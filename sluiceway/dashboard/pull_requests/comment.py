"""``sluiceway pr-comment``: keeps the one comment of a pull request, from the file that ``pr-preview`` wrote.

That job ran what the branch holds, so its file is data: it can't choose the pull request, what may be shown, or markup.
"""

import os
from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Self
from zoneinfo import ZoneInfo

from sluiceway.commands.arguments import Arguments, UsageProblem
from sluiceway.commands.github_run import WorkflowRun
from sluiceway.config import Config
from sluiceway.config.file import CONFIG_NAMES
from sluiceway.config.keys import DashboardKeys
from sluiceway.config.reading import read_config
from sluiceway.dashboard.body import BodySettings
from sluiceway.dashboard.body.markers import Marker, ending
from sluiceway.dashboard.errors import DashboardError, Denied
from sluiceway.dashboard.github import Actor, Comment, GitHub
from sluiceway.dashboard.pull_requests.handover import Forecast, Pull
from sluiceway.dashboard.pull_requests.text import comment_text, no_result_text, overtaken_text
from sluiceway.dashboard.scan.sharding import read_part
from sluiceway.dashboard.workflow.step import bot_of
from sluiceway.git_checkout import find_workspace_checkout
from sluiceway.job_log.log import JobLog
from sluiceway.model.changes import Change, Edit, ShownValue
from sluiceway.model.rows import Row
from sluiceway.model.show_values import ShowValues
from sluiceway.model.text import make_visible
from sluiceway.processes.temp_dirs import private_directory

_KIND = "pull-request"
_TRIES = 4
_LEFT = "A later push or run has the say: the comment is left to it."


def comment(args: Arguments, github: GitHub, pull: Pull, file: Path, log: JobLog) -> str:
    """Write, rewrite or delete the comment, unless a later run has the say. Return its page, where it is ours."""
    run = WorkflowRun.from_arguments(args)
    attempt = run.require_attempt()
    thread = _Thread(github, bot_of(github), pull, _Stamp(attempt.run, attempt.number, pull.head))
    config = _default_branch_config(args, github, log)
    keys = config.dashboard
    settings = BodySettings(
        run.repository_url,
        ZoneInfo(keys.time_zone),
        keys.redact,
        read_only=keys.read_only,
        deploys=config.deploys,
    )
    try:
        forecast = read_part(Forecast, file, run.sha, option="--rows", writer="pr-preview")
    except UsageProblem as problem:
        log.annotate("warning", f"The job that previews left no result: {problem}.")
        text = no_result_text(settings, pull.head, run.url)
    else:
        text = comment_text(
            _restricted(forecast, ShowValues(keys.show_values)), settings, pull.head, run.url
        )
    if github.pull_request(pull.number).base != run.default_branch:
        text = ""
    said, url = thread.keep(text)
    log.write(make_visible(f"{said} {url}".strip()))
    return url


def _default_branch_config(args: Arguments, github: GitHub, log: JobLog) -> Config:
    """Return what may be shown. It is asked of GitHub: a checkout of this job would be the pull request's."""
    root, workspace = args.root or Path(), Path(args.environ.get("GITHUB_WORKSPACE") or ".")
    directory = os.path.relpath(os.path.realpath(root), find_workspace_checkout(root, workspace))
    with private_directory() as private:
        for name in CONFIG_NAMES:
            if (held := github.file(os.path.normpath(Path(directory, name)))) is not None:
                # GitHub sends nothing of a file that is too large
                (private / name).write_bytes(held or b"?")
        reading = read_config(private)
    if reading.findings:
        log.annotate(
            "warning",
            f"{reading.file} of the default branch has problems: the comment names no objects.",
        )
        return Config(dashboard=DashboardKeys(redact=True))
    return reading.config


def _restricted(forecast: Forecast, shows: Callable[[str], bool]) -> Forecast:
    """Return ``forecast`` without the values that may not be shown."""

    def rows(found: Iterable[Row]) -> tuple[Row, ...]:
        return tuple(
            replace(row, changes=tuple(_without_values(it, shows) for it in row.changes))
            for row in found
        )

    return replace(forecast, rows=rows(forecast.rows), anyway=rows(forecast.anyway))


def _without_values(change: Change, shows: Callable[[str], bool]) -> Change:
    """Drop the values that no glob allows. An edit calls an item by its name, and a glob may do so by its index."""
    by_index = {value.path: value for value in change.values if shows(value.path)}
    allowed = {(value.old, value.new) for value in by_index.values()}

    def may(value: ShownValue, edit: Edit) -> bool:
        return (
            shows(value.path)
            or (value.old, value.new) in allowed
            or not by_index.keys().isdisjoint(edit.keys)
        )

    edits = tuple(
        replace(edit, values=tuple(it for it in edit.values if may(it, edit)))
        for edit in change.edits
    )
    return replace(change, values=tuple(by_index.values()), edits=edits)


@dataclass(frozen=True, slots=True, order=True)
class _Stamp:
    """Which run wrote a comment, of which commit. A later run has a higher id."""

    run: int
    attempt: int
    head: str

    @classmethod
    def of(cls, body: str) -> Self | None:
        """Read the marker that is the whole first line of a comment."""
        found = ending(body.partition("\n")[0].rstrip("\r"))
        if found is None or found[0] or found[1].kind != _KIND:
            return None
        keys = found[1].keys
        try:
            return cls(int(keys["run"]), int(keys["attempt"]), keys["head"])
        except (KeyError, ValueError):
            return cls(0, 0, "")

    def on(self, text: str) -> str:
        """Return the body of a comment that says ``text``."""
        return f"{Marker(_KIND, {'run': str(self.run), 'attempt': str(self.attempt), 'head': self.head})}\n\n{text}"

    def rank(self, head: str) -> tuple[bool, Self]:
        """Return what orders comments while the branch is at ``head``: a force push may go back to an old commit."""
        return self.head == head, self


@dataclass(frozen=True, slots=True)
class _Thread:
    """The comments of one pull request, as one run sees them.

    GitHub has no lock and no conditional write. So each write is followed by another look, and all runs apply one rule:
    the comment of the highest rank stays.
    """

    github: GitHub
    bot: Actor
    pull: Pull
    stamp: _Stamp

    def keep(self, text: str) -> tuple[str, str]:
        """Make the comment say ``text``, or go where that is empty. Return what was done, and the comment's page."""
        body, done = self.stamp.on(text), ""
        for _ in range(_TRIES):
            ours, head = self._look()
            best, stamp = ours[-1] if ours else (None, None)
            if done and best and stamp == self.stamp and self._put_back(best, head):
                continue
            for other, _stamp in ours[:-1]:
                self.github.delete_comment(other.id)
            if head != self.pull.head or (stamp and stamp.rank(head) > self.stamp.rank(head)):
                # the later run may have had nothing to say
                if best and done == "added" and stamp == self.stamp:
                    self.github.delete_comment(best.id)
                return _LEFT, ""
            if not text:
                return self._delete(
                    best
                ) if best else "Merging would deploy nothing: no comment.", ""
            if best and (best.body == body or (done and stamp == self.stamp)):
                return "The comment is up to date:", best.url
            if best:
                self.github.edit_comment(best.id, body)
            else:
                self.github.add_comment(self.pull.number, body)
            done = "edited" if best else "added"
        raise DashboardError(
            "Others keep changing the comment of this pull request. Run this job again."
        )

    def _look(self) -> tuple[list[tuple[Comment, _Stamp]], str]:
        """Return our comments, the highest rank last, and the commit that the branch is at after they were read."""
        found = [
            (it, _Stamp.of(it.body))
            for it in self.github.comments(self.pull.number)
            if it.author == self.bot
        ]
        head = self.github.pull_request(self.pull.number).head
        stamped = ((it, stamp) for it, stamp in found if stamp)
        return sorted(stamped, key=lambda pair: (pair[1].rank(head), -pair[0].id)), head

    def _delete(self, found: Comment) -> str:
        """Delete the comment. Nothing undoes that, so after a push meanwhile, say that nothing is known."""
        self.github.delete_comment(found.id)
        if (
            self.github.pull_request(self.pull.number).head != self.pull.head
            and not self._look()[0]
        ):
            self.github.add_comment(self.pull.number, self.stamp.on(overtaken_text()))
            return _LEFT
        return "Merging would deploy nothing: the comment is deleted."

    def _put_back(self, written: Comment, head: str) -> bool:
        """Undo our edit where it fell on what the run of a later push wrote between our look and our write."""
        if head == self.pull.head:
            return False
        with suppress(Denied):  # then the comment says which commit it is of
            for edit in self.github.comment_history(self.pull.number, written.id):
                stamp = _Stamp.of(edit.body or "") if edit.editor == self.bot else None
                if edit.body and stamp and stamp.rank(head) > self.stamp.rank(head):
                    self.github.edit_comment(written.id, edit.body)
                    return True
        return False
