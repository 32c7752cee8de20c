"""``sluiceway pr-comment``: keeps a pull request's comment up to date with ``pr-preview``'s file.

The job that wrote the file ran the branch's code, so the file is untrusted. It can't choose the
pull request, the values that may be shown, or any markup.
"""

import os
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Literal, NamedTuple, Self
from zoneinfo import ZoneInfo

from sluiceway.commands.arguments import Arguments, UsageProblem
from sluiceway.commands.github_run import WorkflowRun
from sluiceway.config import Config
from sluiceway.config.keys import DashboardKeys
from sluiceway.config.reading import read_other_version
from sluiceway.dashboard.body import BodySettings
from sluiceway.dashboard.body.markers import Marker, split_marker
from sluiceway.dashboard.errors import DashboardError, Denied
from sluiceway.dashboard.github import Actor, Comment, GitHub
from sluiceway.dashboard.pull_requests.handover import Forecast, Pull
from sluiceway.dashboard.pull_requests.text import (
    OVERTAKEN_COMMENT,
    format_comment,
    format_no_result_comment,
)
from sluiceway.dashboard.scan.shard_file import read_rows_file
from sluiceway.dashboard.workflow.step import get_bot
from sluiceway.git_checkout import find_workspace_checkout
from sluiceway.job_log.log import JobLog
from sluiceway.model.changes import Change, Edit, ShownValue
from sluiceway.model.rows import Row
from sluiceway.model.show_values import ShowValues
from sluiceway.model.text import make_visible
from sluiceway.processes.temp_dirs import private_directory
from sluiceway.repo_files import CONFIG_NAMES

_MARKER_KIND = "pull-request"
_MAX_TRIES = 4
_LEFT_TO_LATER_RUN = "There is a later push or run, so the comment is left to it."


def update_comment(
    args: Arguments, github: GitHub, pull: Pull, *, rows_file: Path, log: JobLog
) -> str:
    """Write, edit or delete the comment. Return its address if it now shows this run's result."""
    run = WorkflowRun.from_arguments(args)
    attempt = run.require_attempt()
    stamp = _Stamp(attempt.run, attempt.number, pull.head)
    thread = _Thread(github, get_bot(github), pull, stamp)

    config = _read_default_branch_config(args, github, log)
    settings = BodySettings(
        repository_url=run.repository_url,
        zone=ZoneInfo(config.dashboard.time_zone),
        redact=config.dashboard.redact,
        read_only=config.dashboard.read_only,
        deploys=config.deploys,
    )
    try:
        forecast = read_rows_file(
            Forecast, rows_file, run.sha, option="--rows", writer="pr-preview"
        )
    except UsageProblem as problem:
        log.annotate("warning", f"The job that previews left no result: {problem}.")
        text = format_no_result_comment(settings, pull.head, run.url)
    else:
        forecast = _restrict_values(forecast, ShowValues(config.dashboard.show_values))
        text = format_comment(forecast, settings, pull.head, run.url)

    # The pull request may have been given another base since the event.
    if github.get_pull_request(pull.number).base != run.default_branch:
        text = ""

    message, url = thread.publish(text)
    log.write(make_visible(f"{message} {url}".strip()))
    return url


def _read_default_branch_config(args: Arguments, github: GitHub, log: JobLog) -> Config:
    """Read the settings from GitHub, because this job's checkout would be the pull request's."""
    root = args.root or Path()
    workspace = Path(args.environ.get("GITHUB_WORKSPACE") or ".")
    directory = os.path.relpath(os.path.realpath(root), find_workspace_checkout(root, workspace))

    contents = {
        name: github.read_file(os.path.normpath(Path(directory, name))) for name in CONFIG_NAMES
    }
    files = [(name, content) for name, content in contents.items() if content is not None]
    if not files:
        return Config()

    name, content = files[0]
    # This job has none of the repo's files, so path globs match nothing.
    with private_directory() as empty:
        # GitHub sends no content if a file is too large. Such a file must count as invalid.
        config = read_other_version(name, content or b"?", empty)
    if config is None or len(files) > 1:
        message = f"{name} of the default branch has problems: the comment names no objects."
        log.annotate("warning", message)
        return Config(dashboard=DashboardKeys(redact=True))
    return config


def _restrict_values(forecast: Forecast, may_show: Callable[[str], bool]) -> Forecast:
    """Drop the values that ``dashboard.showValues`` does not allow."""

    def restrict(row: Row) -> Row:
        changes = tuple(_restrict_change(change, may_show) for change in row.changes)
        return replace(row, changes=changes)

    rows, anyway = tuple(map(restrict, forecast.rows)), tuple(map(restrict, forecast.anyway))
    return replace(forecast, rows=rows, anyway=anyway)


def _restrict_change(change: Change, may_show: Callable[[str], bool]) -> Change:
    allowed = {value.path: value for value in change.values if may_show(value.path)}
    allowed_pairs = {(value.old, value.new) for value in allowed.values()}

    def may_show_in_edit(value: ShownValue, edit: Edit) -> bool:
        # An edit refers to a list item by name, while a glob may refer to it by index.
        return (
            may_show(value.path)
            or (value.old, value.new) in allowed_pairs
            or any(key in allowed for key in edit.keys)
        )

    edits = []
    for edit in change.edits:
        values = tuple(value for value in edit.values if may_show_in_edit(value, edit))
        edits.append(replace(edit, values=values))
    return replace(change, values=tuple(allowed.values()), edits=tuple(edits))


@dataclass(frozen=True, slots=True, order=True)
class _Stamp:
    """The run that wrote a comment, and the commit that it is about. A later run sorts higher."""

    run: int
    attempt: int
    head: str

    @classmethod
    def parse(cls, body: str) -> Self | None:
        """Parse the marker that makes up the first line of our comments."""
        marked = split_marker(body.partition("\n")[0].rstrip("\r"))
        if marked is None or marked.text or marked.marker.kind != _MARKER_KIND:
            return None
        keys = marked.marker.keys
        try:
            return cls(int(keys["run"]), int(keys["attempt"]), keys["head"])
        except (KeyError, ValueError):
            # The comment is ours, but any other stamp outranks it.
            return cls(0, 0, "")

    def prepend_to(self, text: str) -> str:
        keys = {"run": str(self.run), "attempt": str(self.attempt), "head": self.head}
        return f"{Marker(_MARKER_KIND, keys)}\n\n{text}"

    def rank(self, current_head: str) -> tuple[bool, Self]:
        """Rank the branch's current commit highest, since a force push can restore an old one."""
        return self.head == current_head, self


class _StampedComment(NamedTuple):
    comment: Comment
    stamp: _Stamp


@dataclass(frozen=True, slots=True)
class _Thread:
    """Our comments on one pull request, as one run sees them.

    GitHub has no lock and no conditional write. So a run reads again after each write, and all runs
    follow the same rule: only the comment with the highest rank stays.
    """

    github: GitHub
    bot: Actor
    pull: Pull
    stamp: _Stamp

    def publish(self, text: str) -> tuple[str, str]:
        """Set the comment, or delete it if ``text`` is empty. Return a log line and its address."""
        body = self.stamp.prepend_to(text)
        last_write: Literal["added", "edited"] | None = None
        for _ in range(_MAX_TRIES):
            comments, head = self._read_comments()
            best, best_stamp = comments.pop() if comments else (None, None)
            # This is set if the best comment is the one that this run has just written.
            written = best if last_write and best_stamp == self.stamp else None

            if written and self._undo_overwrite(written, head):
                continue
            for duplicate in comments:
                self.github.delete_comment(duplicate.comment.id)

            if head != self.pull.head or self._is_outranked(best_stamp, head):
                # The later run may have had nothing to say, and so would not replace our comment.
                if written and last_write == "added":
                    self.github.delete_comment(written.id)
                return _LEFT_TO_LATER_RUN, ""
            if not text:
                return self._delete(best), ""

            if best is None:
                self.github.add_comment(self.pull.number, body)
                last_write = "added"
            elif written or best.body == body:
                return "The comment is up to date:", best.url
            else:
                self.github.edit_comment(best.id, body)
                last_write = "edited"
        raise DashboardError(
            "Others keep changing the comment of this pull request. Run this job again."
        )

    def _read_comments(self) -> tuple[list[_StampedComment], str]:
        """Return our comments with the highest rank last, and then the branch's commit."""
        comments = []
        for comment in self.github.list_comments(self.pull.number):
            stamp = _Stamp.parse(comment.body) if comment.author == self.bot else None
            if stamp:
                comments.append(_StampedComment(comment, stamp))

        head = self.github.get_pull_request(self.pull.number).head
        comments.sort(key=lambda entry: (entry.stamp.rank(head), -entry.comment.id))
        return comments, head

    def _is_outranked(self, other: _Stamp | None, head: str) -> bool:
        return other is not None and other.rank(head) > self.stamp.rank(head)

    def _delete(self, comment: Comment | None) -> str:
        """Delete the comment, if there is one, and return a log line."""
        if comment is None:
            return "Merging would deploy nothing: no comment."
        self.github.delete_comment(comment.id)

        # If there was a push meanwhile, we may have deleted its result, and that can't be undone.
        if self.github.get_pull_request(self.pull.number).head != self.pull.head:
            remaining, _ = self._read_comments()
            if not remaining:
                self.github.add_comment(self.pull.number, self.stamp.prepend_to(OVERTAKEN_COMMENT))
                return _LEFT_TO_LATER_RUN
        return "Merging would deploy nothing: the comment is deleted."

    def _undo_overwrite(self, comment: Comment, head: str) -> bool:
        """Restore what the run of a later push wrote between our read and our edit, if anything."""
        if head == self.pull.head:
            return False

        # Without access to the history, our comment stays. It says which commit it is about.
        with suppress(Denied):
            for revision in self.github.read_comment_history(self.pull.number, comment.id):
                if not revision.body or revision.editor != self.bot:
                    continue
                if self._is_outranked(_Stamp.parse(revision.body), head):
                    self.github.edit_comment(comment.id, revision.body)
                    return True
        return False
