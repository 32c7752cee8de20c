"""What the two jobs of a pull request share: which pull request it is, and the file that the first hands over."""

import re
from dataclasses import dataclass
from typing import ClassVar, Literal

from sluiceway.commands.github_run import WorkflowRun
from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.scan.shard_file import ShardFile, StoredShardFile
from sluiceway.dashboard.scan.stored_rows import Stored, StoredRow
from sluiceway.dashboard.workflow.events import Skip, why_unsafe
from sluiceway.model.rows import Row
from sluiceway.model.text import make_visible

_DEPENDABOT = "dependabot[bot]"
_SHA = re.compile("[0-9a-f]{40,64}")


@dataclass(frozen=True, slots=True)
class Pull:
    """The pull request of a run: its branch is at ``head``, and would be merged into ``base``, last at ``base_sha``.

    ``former_base_sha`` is where the branch was that it was aimed at before, if the event changed that.
    """

    number: int
    head: str
    base: str
    base_sha: str
    former_base_sha: str = ""


@dataclass(frozen=True, slots=True)
class Unseen:
    """A stack that a pull request touches and that was not previewed: by ``--tool``, by ``--skip``, or as excused."""

    stack: str
    tool: str
    why: Literal["tool", "skip", "set-up"]


class _StoredUnseen(Stored):
    target = Unseen

    stack: str
    tool: str
    why: Literal["tool", "skip", "set-up"]


class _StoredForecast(StoredShardFile):
    anyway: list[StoredRow]
    added: list[str]
    removed: list[str]
    unseen: list[_StoredUnseen]
    shared: str


@dataclass(frozen=True, slots=True)
class Forecast(ShardFile):
    """What merging would deploy. No row has a hash: nothing here can be approved.

    ``rows`` hold what is the pull request's own, ``anyway`` what the default branch would deploy without it. ``added``
    and ``removed`` are ids of stacks. ``shared`` is the file that made every stack count as touched, if one did.
    """

    stored_form: ClassVar[type[Stored]] = _StoredForecast

    anyway: tuple[Row, ...] = ()
    added: tuple[str, ...] = ()
    removed: tuple[str, ...] = ()
    unseen: tuple[Unseen, ...] = ()
    shared: str = ""


def pull_of(run: WorkflowRun, actor: str) -> Pull | Skip:
    """Return the pull request of a run that ``actor`` started, or why it has `check` alone.

    Raises :class:`DashboardError` on any other event.
    """
    if run.event != "pull_request":
        event = make_visible(run.event) or "(none)"
        raise DashboardError(
            why_unsafe(run) or f"This command works on the event pull_request only, not on {event}."
        )
    match run.payload.get("pull_request"):
        case {
            "number": int(number),
            "head": {"sha": str(head), "repo": {"full_name": str(source)}},
            "base": {"sha": str(base_sha), "ref": str(base), "repo": {"full_name": str(target)}},
            **rest,
        } if (
            source == target and not run.fork and _SHA.fullmatch(head) and _SHA.fullmatch(base_sha)
        ):
            author = rest.get("user")
        case _:  # also where the fork is gone, or the event does not tell
            return Skip(
                "The branch is in a fork: a preview would run what it holds with this repository's secrets."
            )
    if _DEPENDABOT in (actor, author.get("login") if isinstance(author, dict) else None):
        return Skip(
            "Dependabot's runs get no secrets of Actions: its pull requests are not previewed."
        )
    match run.payload.get("changes"):
        case {"base": {"sha": {"from": str(former)}}}:
            return Pull(number, head, base, base_sha, former)
    return Pull(number, head, base, base_sha)
