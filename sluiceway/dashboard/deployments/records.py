"""Deployment records: the GitHub deployments that are the lock and the history of a stack's deploys (decision 0107)."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from itertools import takewhile
from typing import Any, Self

from sluiceway.commands.github_run import Attempt
from sluiceway.dashboard import body
from sluiceway.dashboard.body import WORKING, Board, DashboardRow
from sluiceway.dashboard.github import Deployment, State, Status
from sluiceway.dashboard.workflow.step import Step
from sluiceway.reports.result_file import DeploymentDocument, DeploymentOutcome, GoDocument

TASK = "sluiceway:"
VERSION = 1
ENVIRONMENT = "sluiceway"
"""The GitHub environment of a stack that names none."""
MOST = 300
"""How many of an environment's newest records are read; more where the oldest of them are still open."""
REQUESTS_A_DEPLOY = 22
"""What a tick costs from its record to its row, with room for writes that cross (docs/figures.md)."""
_REQUESTS_KEPT = 50
"""What is left for settling, a scan and a comment."""
_RIVALS_LOOKED_AT = 10
_TYPES: Mapping[str, type] = {
    "hash": str,
    "ticker": str,
    "ticked": str,
    "run": str,
    "attempt": int,
    "drift": bool,
}


@dataclass(frozen=True, slots=True)
class Approval:
    """The tick that a record was opened for, as its payload holds it. ``ticked`` is when the box was ticked.

    ``attempt`` opened the record. ``behind`` are the records, by stack, that have to succeed first.
    """

    stack: str
    hash: str
    ticker: str
    ticked: str
    attempt: Attempt
    drift: bool = False
    behind: Mapping[str, int] = field(default_factory=dict)

    @classmethod
    def of(cls, deployment: Deployment) -> Self | None:
        """Read a deployment's payload; None where it is not Sluiceway's, or malformed."""
        payload, behind = deployment.payload, deployment.payload.get("behind", {})
        if not (
            deployment.task.startswith(TASK)
            and payload.get("version") == VERSION
            and all(type(payload.get(key)) is kind for key, kind in _TYPES.items())
            and payload["run"].isascii()
            and payload["run"].isdigit()
            and isinstance(behind, dict)
            and all(type(number) is int for number in behind.values())
        ):
            return None
        stack, attempt = (
            deployment.task.removeprefix(TASK),
            Attempt(int(payload["run"]), payload["attempt"]),
        )
        return cls(
            stack,
            payload["hash"],
            payload["ticker"],
            payload["ticked"],
            attempt,
            payload["drift"],
            behind,
        )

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

    @property
    def tick(self) -> tuple[str, str, str]:
        """What tells one tick from another. The login is no part of it: people may change theirs."""
        return self.stack, self.hash, self.ticked


@dataclass(frozen=True, slots=True)
class Record:
    """A deployment of ours, of commit ``sha`` and opened ``at``. ``state`` is None before it has a status.

    ``since``, ``description`` and ``log_url`` are of the status that counts.
    ``owner`` is the attempt that deploys it; None while it waits for other stacks, or for a later run.
    """

    id: int
    approval: Approval
    sha: str
    at: datetime
    since: datetime
    owner: Attempt | None
    state: State | None = None
    description: str = ""
    log_url: str = ""

    @property
    def stack(self) -> str:
        """The id of the stack that it deploys."""
        return self.approval.stack

    @property
    def open(self) -> bool:
        """Whether it has no result yet."""
        return self.state is None or self.state.open

    @property
    def waiting(self) -> bool:
        """Whether it is queued and no run has started it."""
        return self.open and self.owner is None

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
        return str((self.owner or self.approval.attempt).run)

    def document(self, outcome: DeploymentOutcome, note: str = "") -> DeploymentDocument:
        """Return its entry in the result file."""
        entry: DeploymentDocument = {
            "deployment": self.id,
            "stack": self.stack,
            "hash": self.approval.hash,
            "ticker": self.approval.ticker,
            "outcome": outcome,
        }
        return {**entry, "note": note} if note else entry


def _record(step: Step, deployment: Deployment, statuses: Sequence[Status]) -> Record | None:
    """Return a record from our statuses, the newest first; None where somebody else made the deployment.

    Where runs met, the first result stands, the first claim has the record, and else the first start.
    """
    approval = Approval.of(deployment)
    if approval is None or deployment.creator != step.bot:
        return None
    opened = (deployment.id, approval, deployment.sha, deployment.created_at)
    if not statuses:
        return Record(*opened, deployment.created_at, approval.attempt)
    results = [one for one in statuses if not one.state.open]
    claims = [one for one in statuses if one.state is State.IN_PROGRESS]
    # A queued status without a link makes the record wait, again if a run has postponed it.
    since_waiting = takewhile(
        lambda status: status.state is not State.QUEUED or status.log_url, statuses
    )
    starts = [status for status in since_waiting if status.state is State.QUEUED]
    is_waiting = not starts and all(status.state is State.QUEUED for status in statuses)
    owner = (
        None
        if is_waiting
        else Attempt.from_url((claims or starts or statuses[:1])[-1].log_url) or approval.attempt
    )
    status = results[-1] if results else statuses[0]
    return Record(
        *opened, status.created_at, owner, status.state, status.description, status.log_url
    )


def read_record(step: Step, number: int) -> Record | None:
    """Return one record, by all of its statuses; None where there is no such record of ours."""
    deployment = step.github.deployment(number)
    return _record(step, deployment, own_statuses(step, number)) if deployment else None


def own_statuses(step: Step, number: int) -> list[Status]:
    """Return the statuses that we gave a record, the newest first: whoever may write can give it others."""
    return [status for status in step.github.statuses(number) if status.creator == step.bot]


def read_records(step: Step, board: Board | None = None) -> dict[int, Record]:
    """Return the newest records of the stacks' environments, and those that ``board`` shows at work; oldest first."""
    found: dict[int, Record] = {}
    for environment in sorted({ENVIRONMENT, *(_environment(step, stack) for stack in step.stacks)}):
        found |= {record.id: record for record in _newest(step, environment)}
    for number in sorted(shown_records(board or Board())):
        # It may be too old to be among them, or inactive, which anybody can have made it before it had a result.
        if number not in found or found[number].state is State.INACTIVE:
            found.pop(number, None)
            if record := read_record(step, number):
                found[number] = record
    return dict(sorted(found.items()))


def shown_records(board: Board) -> set[int]:
    """Return the ids of the records that rows show as queued or deploying."""
    return {
        row.deployment for row in board.rows.values() if row.state in WORKING and row.deployment
    }


def _environment(step: Step, stack: str) -> str:
    entry = step.config.entry(stack)
    return (entry.environment if entry else None) or ENVIRONMENT


def _newest(step: Step, environment: str) -> list[Record]:
    most = MOST
    while True:
        found = [_by_latest(step, *pair) for pair in step.github.latest_statuses(environment, most)]
        if len(found) < most or not any(record and record.open for record in found[-MOST // 3 :]):
            return [record for record in found if record]
        most *= 2


def _by_latest(step: Step, deployment: Deployment, latest: Status | None) -> Record | None:
    """Return a record by its newest status alone, unless somebody else gave it that one.

    A success may be made inactive in anybody's name.
    """
    record = _record(step, deployment, [latest] if latest else [])
    if record and latest and latest.creator != step.bot and latest.state is not State.INACTIVE:
        return read_record(step, record.id)
    return record


def open_by_stack(records: Iterable[Record]) -> dict[str, Record]:
    """Return the open record of each stack; of several, which only a race leaves for a moment, the oldest."""
    return {
        record.stack: record for record in sorted(records, key=lambda one: -one.id) if record.open
    }


def affordable(step: Step, under_way: int) -> int | None:
    """Return how many more deploys the hour's requests carry beside those ``under_way``; None without a limit."""
    allowance = step.github.allowance()
    return (
        None
        if allowance is None
        else max(0, (allowance.left - _REQUESTS_KEPT) // REQUESTS_A_DEPLOY - under_way)
    )


def open_record(step: Step, approval: Approval) -> Record:
    """Open a record. It has no status yet, so nothing deploys it."""
    made = step.github.create_deployment(
        sha=step.run.sha,
        task=f"{TASK}{approval.stack}",
        environment=_environment(step, approval.stack),
        payload=approval.payload,
        description=f"Ticked by {approval.ticker}",
    )
    return Record(made.id, approval, made.sha, made.created_at, made.created_at, approval.attempt)


def find_rival(step: Step, own: Record, ended: Collection[int] = ()) -> Record | None:
    """Return an earlier record of the stack that is open, or for the same tick; those that ``ended`` are not open.

    Two runs may open a record at the same time. Each looks afterwards, and the lower number stays.
    """
    # In any environment: sluiceway.yaml may have named another one while an earlier record was open.
    for deployment in step.github.deployments(_RIVALS_LOOKED_AT, task=f"{TASK}{own.stack}"):
        if deployment.id >= own.id or (known := _record(step, deployment, ())) is None:
            continue
        is_same_tick = known.approval.tick == own.approval.tick
        if is_same_tick or deployment.id not in ended:
            other = _record(step, deployment, own_statuses(step, deployment.id))
            if other is not None and (is_same_tick or other.open):
                return other
    return None


def set_status(step: Step, record: Record, state: State, description: str) -> Status:
    """Give a record a status whose link says that this attempt deploys it, or ended it."""
    return step.github.create_status(record.id, state, description, step.run.url)


def matrix_entry(step: Step, record: Record) -> GoDocument:
    """Return what the job that applies a record is told. GitHub's rules hold back a job, and never a record."""
    return {
        "deployment": record.id,
        "stack": record.stack,
        "environment": _environment(step, record.stack),
    }


def working_row(step: Step, record: Record, old: DashboardRow | None) -> DashboardRow:
    """Return the row of a stack whose record is open."""
    approval = record.approval
    deployment = body.Deployment(
        record.id, record.at, approval.ticker, record.run, tuple(sorted(approval.behind))
    )
    draw = body.queued if record.waiting else body.deploying
    return draw(record.stack, deployment, step.settings, failed=old.failed if old else None)
