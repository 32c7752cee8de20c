"""Defines what the two jobs share: the pull request of the run, and the file with the forecast."""

import re
from dataclasses import dataclass
from typing import ClassVar, Literal

from sluiceway.commands.github_run import WorkflowRun
from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.scan.shard_file import ShardFile, StoredShardFile
from sluiceway.dashboard.scan.stored_rows import Stored, StoredRow
from sluiceway.dashboard.workflow.events import Skip, check_event_is_safe
from sluiceway.model.rows import Row
from sluiceway.model.text import make_visible

_DEPENDABOT = "dependabot[bot]"
_SHA = re.compile("[0-9a-f]{40,64}")

SkipCause = Literal["tool", "skip", "set-up", "outputs"]
"""Not named by ``--tool``, matched by ``--skip``, found without an entry and not set up, or in need
of outputs that the job can't read."""


@dataclass(frozen=True, slots=True)
class Pull:
    """A pull request, as the run's event describes it."""

    number: int
    head: str
    """The last commit of its branch."""
    base: str
    """The branch that it would be merged into."""
    base_sha: str
    former_base_sha: str = ""
    """The last commit of its previous base, if the event changed the base."""


@dataclass(frozen=True, slots=True)
class Unpreviewed:
    """A stack that the pull request touches, but that the job did not preview."""

    stack: str
    tool: str
    why: SkipCause
    source: str = ""
    """The stack whose outputs can't be read."""


class _StoredUnpreviewed(Stored):
    target = Unpreviewed

    stack: str
    tool: str
    why: SkipCause
    source: str = ""


class _StoredForecast(StoredShardFile):
    anyway: list[StoredRow]
    added: list[str]
    removed: list[str]
    unseen: list[_StoredUnpreviewed]
    shared: str


@dataclass(frozen=True, slots=True)
class Forecast(ShardFile):
    """What merging would deploy. ``rows`` have the pull request's own changes, but no hashes.

    The names of the fields are the keys of the file, so they must not change.
    """

    stored_form: ClassVar[type[Stored]] = _StoredForecast

    anyway: tuple[Row, ...] = ()
    """What the default branch would deploy even without the pull request."""
    added: tuple[str, ...] = ()
    """The ids of new stacks."""
    removed: tuple[str, ...] = ()
    unseen: tuple[Unpreviewed, ...] = ()
    shared: str = ""
    """The changed file that made all stacks count as touched, if there is one."""


def read_pull_request(run: WorkflowRun, actor: str) -> Pull | Skip:
    """Return the pull request of a run that ``actor`` started, or why it gets no preview.

    Raises ``DashboardError`` on any other event.
    """
    if problem := check_event_is_safe(run):
        raise DashboardError(problem)
    if run.event != "pull_request":
        event = make_visible(run.event) or "(none)"
        raise DashboardError(f"This command works on the event pull_request only, not on {event}.")

    pull = _parse_same_repo_pull(run)
    if pull is None:
        return Skip(
            "The branch is in a fork: a preview would run its code with this repository's secrets."
        )

    author = run.payload["pull_request"].get("user")
    author_login = author.get("login") if isinstance(author, dict) else None
    if _DEPENDABOT in (actor, author_login):
        return Skip(
            "Dependabot's runs get no Actions secrets, so its pull requests are not previewed."
        )
    return pull


def _parse_same_repo_pull(run: WorkflowRun) -> Pull | None:
    """Return None unless the event proves that the branch is in this repo, and that is no fork."""
    match run.payload.get("pull_request"):
        case {
            "number": int(number),
            "head": {"sha": str(head), "repo": {"full_name": str(source)}},
            "base": {"sha": str(base_sha), "ref": str(base), "repo": {"full_name": str(target)}},
        }:
            has_valid_commits = _SHA.fullmatch(head) and _SHA.fullmatch(base_sha)
            if source == target and not run.fork and has_valid_commits:
                return Pull(number, head, base, base_sha, former_base_sha=_get_former_base(run))
    return None


def _get_former_base(run: WorkflowRun) -> str:
    match run.payload.get("changes"):
        case {"base": {"sha": {"from": str(sha)}}}:
            return sha
    return ""
