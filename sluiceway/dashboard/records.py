"""Deployment records: the lock and the history of a stack's deploys (decision 0107)."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from sluiceway.commands.github_run import Attempt, attempt_of
from sluiceway.dashboard import body
from sluiceway.dashboard.body import DashboardRow
from sluiceway.dashboard.errors import sure
from sluiceway.dashboard.github import Actor, Deployment, NotFound, Problem, Record, State, Status
from sluiceway.dashboard.github.deployments import LONGEST_DESCRIPTION
from sluiceway.dashboard.step import Desk

TASK = "sluiceway:"
VERSION = 1
MOST = 300
"""How many of an environment's newest records are looked at; more where the oldest of them are still open."""
_FORMS: Mapping[str, type] = {"hash": str, "ticker": str, "ticked": str, "run": str, "attempt": int, "drift": bool}


@dataclass(frozen=True, slots=True)
class Ticket:
    """What a record was opened for: a tick. ``ticked`` is when, which makes two ticks of one person two.

    ``attempt`` opened it. ``behind`` are the records, by stack, that have to succeed first.
    """

    stack: str
    hash: str
    ticker: str
    ticked: str
    attempt: Attempt
    drift: bool = False
    behind: Mapping[str, int] = field(default_factory=dict)

    @property
    def tick(self) -> tuple[str, str, str]:
        """What is the same of two records only where both are for one tick. People may change their login."""
        return self.stack, self.hash, self.ticked

    @property
    def payload(self) -> dict[str, Any]:
        """The record's payload."""
        return {
            "version": VERSION,
            "hash": self.hash,
            "ticker": self.ticker,
            "ticked": self.ticked,
            "run": str(self.attempt.run),
            "attempt": self.attempt.number,
            "drift": self.drift,
            "behind": dict(self.behind),
        }


@dataclass(frozen=True, slots=True)
class Standing:
    """A record of ours, and where it stands. ``state`` is None before it has a status, ``sha`` the commit it is of.

    ``at`` is when it was opened, ``since`` when it came to stand there, ``page`` that of the run which said so.
    ``owner`` is the attempt that deploys it; None of one that waits for others, which nobody does yet.
    """

    id: int
    ticket: Ticket
    at: datetime
    since: datetime
    state: State | None = None
    owner: Attempt | None = None
    description: str = ""
    sha: str = ""
    page: str = ""

    @property
    def open(self) -> bool:
        """Whether it has no result yet."""
        return self.state is None or self.state.open

    @property
    def succeeded(self) -> bool:
        """Whether it was deployed. GitHub makes an earlier success inactive where another workflow deploys there."""
        return self.state in (State.SUCCESS, State.INACTIVE)

    @property
    def failed(self) -> bool:
        """Whether it ended without being deployed."""
        return not self.open and not self.succeeded

    @property
    def run(self) -> str:
        """The id of the workflow run that deploys it, or that opened it where none does yet."""
        return str((self.owner or self.ticket.attempt).run)

    @property
    def waiting(self) -> bool:
        """Whether it is queued behind others and nobody has started it."""
        return self.open and self.owner is None


def ticket_of(deployment: Deployment) -> Ticket | None:
    """Return what a record was opened for, or None where it is none of ours, or not well-formed."""
    payload, behind = deployment.payload, deployment.payload.get("behind", {})
    if not deployment.task.startswith(TASK) or payload.get("version") != VERSION:
        return None
    if not all(type(payload.get(key)) is form for key, form in _FORMS.items()) or not _is_behind(behind):
        return None
    if not (payload["run"].isascii() and payload["run"].isdigit()):
        return None
    return Ticket(
        stack=deployment.task.removeprefix(TASK),
        hash=payload["hash"],
        ticker=payload["ticker"],
        ticked=payload["ticked"],
        attempt=Attempt(int(payload["run"]), payload["attempt"]),
        drift=payload["drift"],
        behind=behind,
    )


def _is_behind(behind: Any) -> bool:
    return isinstance(behind, dict) and all(type(number) is int for number in behind.values())


def standing(deployment: Deployment, statuses: Sequence[Status], bot: Actor) -> Standing | None:
    """Return where a record stands, or None where it is none of ours: somebody else may have made one like it.

    ``statuses`` are ours, the newest first. Where runs met, the first result stands, the first claim has the record,
    and the first start decides whose it is; of the newest status alone it is the best that can be told.
    """
    ticket = ticket_of(deployment)
    if ticket is None or deployment.creator != bot:
        return None
    at = deployment.created_at
    if not statuses:
        return Standing(deployment.id, ticket, at, at, owner=ticket.attempt, sha=deployment.sha)
    results = [one for one in statuses if not one.state.open]
    newest = results[-1] if results else statuses[0]
    return Standing(
        id=deployment.id,
        ticket=ticket,
        at=at,
        since=newest.created_at,
        state=newest.state,
        owner=_owner(ticket, statuses),
        description=newest.description,
        sha=deployment.sha,
        page=newest.log_url,
    )


def _owner(ticket: Ticket, statuses: Sequence[Status]) -> Attempt | None:
    claims = [one for one in statuses if one.state is State.IN_PROGRESS]
    starts = [one for one in statuses if one.state is State.QUEUED and one.log_url]
    if ticket.behind and not starts and all(one.state is State.QUEUED for one in statuses):
        return None
    first = (claims or starts or [statuses[0]])[-1]
    return attempt_of(first.log_url) or ticket.attempt


def all_standing(desk: Desk) -> dict[int, Standing]:
    """Return the records of all environments that the stacks have, by id, the newest first."""
    found: dict[int, Standing] = {}
    for environment in sorted({desk.environment(stack) for stack in desk.stacks} | {desk.environment("")}):
        found.update(_of_environment(desk, environment))
    return dict(sorted(found.items(), reverse=True))


def _of_environment(desk: Desk, environment: str) -> dict[int, Standing]:
    most = MOST
    while True:
        records = sure(desk.github.records(environment=environment, most=most))
        found = _ours(desk, records)
        oldest = _ours(desk, records[-MOST // 3 :])
        if len(records) < most or not any(one.open for one in oldest.values()):
            return found
        most *= 2


def _ours(desk: Desk, records: Iterable[Record]) -> dict[int, Standing]:
    ours = (_by_newest(desk, record) for record in records)
    return {one.id: one for one in ours if one is not None}


def _by_newest(desk: Desk, record: Record) -> Standing | None:
    """Return where a record stands by its newest status; by all of ours where somebody else gave it that one.

    A success may have been made inactive in anybody's name.
    """
    newest = record.newest
    found = standing(record.deployment, [newest] if newest else [], desk.bot)
    if found is None or newest is None or newest.creator == desk.bot or newest.state is State.INACTIVE:
        return found
    return one_standing(desk, found.id)


def one_standing(desk: Desk, number: int) -> Standing | None:
    """Return where one record stands, by all of its statuses, or None where there is no such record of ours."""
    deployment = desk.github.deployment(number)
    if isinstance(deployment, NotFound):
        return None
    return standing(sure(deployment), own_statuses(desk, number), desk.bot)


def own_statuses(desk: Desk, number: int) -> tuple[Status, ...]:
    """Return the statuses that we gave a record, the newest first: whoever may write can give it others."""
    return tuple(one for one in sure(desk.github.statuses(number)) if one.creator == desk.bot)


def opened(desk: Desk, ticket: Ticket) -> Standing:
    """Open a record. It has no status yet, so nothing deploys it. Raises ``Halt`` without an answer."""
    made = sure(
        desk.github.create_deployment(
            sha=desk.facts.sha,
            task=f"{TASK}{ticket.stack}",
            environment=desk.environment(ticket.stack),
            payload=ticket.payload,
            description=f"Ticked by {ticket.ticker}",
        )
    )
    return Standing(made.id, ticket, made.created_at, made.created_at, owner=ticket.attempt, sha=made.sha)


def rival(desk: Desk, own: Standing, over: Collection[int] = ()) -> Standing | None:
    """Return an earlier record that stands in the way of ``own``: one for the same tick, or one that is open.

    Two runs may open a record for one stack at the same time. Each looks after it did; the lower number stays. Records
    that are known to be ``over`` are not asked about.
    """
    # Of whatever environment: sluiceway.yaml may have named another one while an earlier record was open.
    found = sure(desk.github.deployments(task=f"{TASK}{own.ticket.stack}", most=_LOOKED_AT))
    for deployment in found:
        if deployment.id >= own.id or (ticket := ticket_of(deployment)) is None or deployment.creator != desk.bot:
            continue
        if deployment.id in over and ticket.tick != own.ticket.tick:
            continue
        other = one_standing(desk, deployment.id)
        if other is not None and (other.open or ticket.tick == own.ticket.tick):
            return other
    return None


_LOOKED_AT = 10


def tell(desk: Desk, number: int, state: State, words: str, *, owned: bool = True) -> Status | Problem:
    """Give a record a status. ``owned`` says that this attempt deploys it, or ended it."""
    page = desk.facts.run_page if owned else ""
    short = words if len(words) <= LONGEST_DESCRIPTION else f"{words[: LONGEST_DESCRIPTION - 1]}…"
    return desk.github.create_status(number, state, description=short, log_url=page)


def working_row(desk: Desk, one: Standing, old: DashboardRow | None) -> DashboardRow:
    """Return the row of a stack whose record is open."""
    ticket = one.ticket
    deployment = body.Deployment(one.id, one.at, ticket.ticker, one.run, tuple(sorted(ticket.behind)))
    drawn = body.queued if one.waiting else body.deploying
    return drawn(ticket.stack, deployment, desk.settings, failed=old.failed if old else None)
