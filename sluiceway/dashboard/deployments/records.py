"""Reads and writes deployment records, which are the lock and the history of a stack's deploys.

A record is a GitHub deployment of our bot with the task ``sluiceway:STACK``. Its payload describes
the tick, or says that the deploy is by rule. Its statuses go from ``queued`` through
``in_progress`` to a result. A status links to the run attempt that owns the record. GitHub has no
locks, so after each write a run reads again, and the oldest record or status wins.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any, NamedTuple, Self

from sluiceway.commands.github_run import Attempt
from sluiceway.dashboard import body
from sluiceway.dashboard.body import WORKING_STATES, Board, DashboardRow
from sluiceway.dashboard.github import Deployment, State, Status
from sluiceway.dashboard.workflow.step import Step
from sluiceway.reports.result_file import DeploymentDocument, DeploymentOutcome, GoDocument

DEFAULT_ENVIRONMENT = "sluiceway"
RECORDS_TO_READ = 300
"""How many records of each environment are read. More are read while the oldest are still open."""
REQUESTS_PER_DEPLOY = 22
"""What one tick costs of the rate limit, with room for concurrent writes (docs/figures.md)."""

_RESERVED_REQUESTS = 50
"""What is kept of the rate limit for settling, a scan and a comment."""
_MAX_RIVALS_CHECKED = 10
_TASK_PREFIX = "sluiceway:"
_PAYLOAD_VERSION = 1
_PAYLOAD_TYPES: Mapping[str, type] = {
    "hash": str,
    "ticker": str,
    "ticked": str,
    "run": str,
    "attempt": int,
    "drift": bool,
}


class TickId(NamedTuple):
    """Identifies a tick. The login is not part of it, because users can change their logins."""

    stack: str
    hash: str
    ticked_at: str

    @classmethod
    def from_tick(cls, tick: body.Tick) -> Self | None:
        """Return None for a tick that belongs to nobody."""
        return cls(tick.stack, tick.hash, tick.edit.at.isoformat()) if tick.edit else None


@dataclass(frozen=True, slots=True)
class Approval:
    """The payload of a record. Any job can write one, so ``apply`` verifies it before a deploy."""

    stack: str
    hash: str
    ticker: str
    ticked_at: str
    attempt: Attempt
    """The run attempt that opened the record."""
    drift: bool = False
    behind: Mapping[str, int] = field(default_factory=dict)
    """The ids of the records that must succeed first, by stack."""
    by_rule: bool = False
    """True if ``autoDeploy`` approves the row. ``ticker`` and ``ticked_at`` are then empty."""

    @classmethod
    def for_rule(cls, stack: str, diff_hash: str, attempt: Attempt) -> Self:
        return cls(stack, diff_hash, ticker="", ticked_at="", attempt=attempt, by_rule=True)

    @classmethod
    def from_deployment(cls, deployment: Deployment) -> Self | None:
        """Return None if the deployment is not Sluiceway's, or if its payload is malformed."""
        payload = deployment.payload
        if not deployment.task.startswith(_TASK_PREFIX) or not _is_valid_payload(payload):
            return None
        return cls(
            stack=deployment.task.removeprefix(_TASK_PREFIX),
            hash=payload["hash"],
            ticker=payload["ticker"],
            ticked_at=payload["ticked"],
            attempt=Attempt(int(payload["run"]), payload["attempt"]),
            drift=payload["drift"],
            behind=payload.get("behind", {}),
            by_rule=payload.get("rule") is True,
        )

    @property
    def payload(self) -> dict[str, Any]:
        payload = {
            "version": _PAYLOAD_VERSION,
            "hash": self.hash,
            "ticker": self.ticker,
            "ticked": self.ticked_at,
            "run": str(self.attempt.run),
            "attempt": self.attempt.number,
            "drift": self.drift,
            "behind": dict(self.behind),
        }
        return {**payload, "rule": True} if self.by_rule else payload

    @property
    def description(self) -> str:
        return "by rule" if self.by_rule else f"ticked by {self.ticker}"

    @property
    def tick_id(self) -> TickId:
        """Identifies the approval. One by rule has no tick, so its run identifies it."""
        origin = f"run {self.attempt.run}" if self.by_rule else self.ticked_at
        return TickId(self.stack, self.hash, origin)


def _is_valid_payload(payload: Mapping[str, Any]) -> bool:
    behind = payload.get("behind", {})
    return (
        payload.get("version") == _PAYLOAD_VERSION
        and all(type(payload.get(key)) is expected for key, expected in _PAYLOAD_TYPES.items())
        and payload["run"].isascii()
        and payload["run"].isdigit()
        and isinstance(behind, dict)
        and all(type(record_id) is int for record_id in behind.values())
    )


@dataclass(frozen=True, slots=True)
class Record:
    """One of our deployments, together with the status that counts."""

    id: int
    approval: Approval
    sha: str
    opened_at: datetime
    since: datetime
    """When the record got its state."""
    owner: Attempt | None
    """The attempt that deploys it. None while it waits for other stacks or for a later run."""
    state: State | None = None
    """None until the record has a status."""
    description: str = ""
    log_url: str = ""

    @property
    def stack(self) -> str:
        return self.approval.stack

    @property
    def is_open(self) -> bool:
        """Whether the record has no result yet."""
        return self.state is None or self.state.is_open

    @property
    def is_waiting(self) -> bool:
        """Whether the record is queued, and no run has started it."""
        return self.is_open and self.owner is None

    @property
    def succeeded(self) -> bool:
        # GitHub makes a success inactive when another workflow deploys to the same environment.
        return self.state in (State.SUCCESS, State.INACTIVE)

    @property
    def failed(self) -> bool:
        return not self.is_open and not self.succeeded

    @property
    def run(self) -> str:
        """The id of the run that owns the record, or else of the run that opened it."""
        return str((self.owner or self.approval.attempt).run)

    def to_document(self, outcome: DeploymentOutcome, note: str = "") -> DeploymentDocument:
        """Return the record's entry in the result file."""
        document: DeploymentDocument = {
            "deployment": self.id,
            "stack": self.stack,
            "hash": self.approval.hash,
            "ticker": self.approval.ticker,
            "outcome": outcome,
        }
        if self.approval.by_rule:
            document["byRule"] = True
        if note:
            document["note"] = note
        return document


def read_records(step: Step, board: Board | None = None) -> dict[int, Record]:
    """Return the newest records of all stacks and those that ``board`` shows, oldest first."""
    environments = {_get_environment(step, stack) for stack in step.stacks}
    records: dict[int, Record] = {}
    for environment in sorted(environments | {DEFAULT_ENVIRONMENT}):
        records |= {record.id: record for record in _read_newest_records(step, environment)}

    for record_id in sorted(get_shown_record_ids(board or Board())):
        # A record may be too old for the lists. And anybody can make an open record inactive.
        if record_id not in records or records[record_id].state is State.INACTIVE:
            records.pop(record_id, None)
            if record := read_record(step, record_id):
                records[record_id] = record
    return dict(sorted(records.items()))


def read_record(step: Step, record_id: int) -> Record | None:
    """Read one record with all its statuses. Return None if it does not exist or is not ours."""
    deployment = step.github.get_deployment(record_id)
    if deployment is None:
        return None
    return _build_record(step, deployment, read_own_statuses(step, record_id))


def read_own_statuses(step: Step, record_id: int) -> list[Status]:
    """Return our statuses of a record, newest first. Anybody with write access can add others."""
    return [status for status in step.github.list_statuses(record_id) if status.creator == step.bot]


def _read_newest_records(step: Step, environment: str) -> list[Record]:
    limit = RECORDS_TO_READ
    while True:
        records = [
            _build_from_latest_status(step, deployment, status)
            for deployment, status in step.github.list_latest_statuses(environment, limit)
        ]
        oldest = records[-RECORDS_TO_READ // 3 :]
        if len(records) < limit or not any(record and record.is_open for record in oldest):
            return [record for record in records if record]
        limit *= 2


def _build_from_latest_status(
    step: Step, deployment: Deployment, latest: Status | None
) -> Record | None:
    """Build a record from its latest status alone, unless somebody else set that status."""
    if latest is None:
        return _build_record(step, deployment, [])

    record = _build_record(step, deployment, [latest])
    # GitHub makes a success inactive in the name of whoever deploys next.
    if record and latest.creator != step.bot and latest.state is not State.INACTIVE:
        return read_record(step, record.id)
    return record


def _build_record(step: Step, deployment: Deployment, statuses: Sequence[Status]) -> Record | None:
    """Build a record from its statuses, newest first. Return None if the deployment is not ours."""
    approval = Approval.from_deployment(deployment)
    if approval is None or deployment.creator != step.bot:
        return None
    record = _make_new_record(deployment, approval)
    if not statuses:
        return record

    # If runs raced, the first result counts, even if other statuses follow it.
    results = [status for status in statuses if not status.state.is_open]
    status = results[-1] if results else statuses[0]
    return replace(
        record,
        since=status.created_at,
        owner=_find_owner(statuses, opener=approval.attempt),
        state=status.state,
        description=status.description,
        log_url=status.log_url,
    )


def _make_new_record(deployment: Deployment, approval: Approval) -> Record:
    return Record(
        id=deployment.id,
        approval=approval,
        sha=deployment.sha,
        opened_at=deployment.created_at,
        since=deployment.created_at,
        owner=approval.attempt,
    )


def _find_owner(statuses: Sequence[Status], opener: Attempt) -> Attempt | None:
    """Return the attempt that claimed the record first, or else the one that started it first.

    A claim is an ``in_progress`` status, and a start is a ``queued`` status with a link. A queued
    status without a link makes the record wait, and cancels all earlier starts.
    """
    starts = []
    for status in statuses:
        if status.state is State.QUEUED:
            if not status.log_url:
                break
            starts.append(status)
    if not starts and all(status.state is State.QUEUED for status in statuses):
        return None

    claims = [status for status in statuses if status.state is State.IN_PROGRESS]
    candidates = claims or starts
    deciding = candidates[-1] if candidates else statuses[0]
    return Attempt.from_url(deciding.log_url) or opener


def open_record(step: Step, approval: Approval) -> Record:
    """Open a record. It has no status yet, so nothing deploys it."""
    deployment = step.github.create_deployment(
        sha=step.run.sha,
        task=f"{_TASK_PREFIX}{approval.stack}",
        environment=_get_environment(step, approval.stack),
        payload=approval.payload,
        description="By rule (autoDeploy)" if approval.by_rule else f"Ticked by {approval.ticker}",
    )
    return _make_new_record(deployment, approval)


def find_rival(step: Step, record: Record, ended_ids: Collection[int] = ()) -> Record | None:
    """Return an earlier record of the same stack that is still open, or is for the same tick.

    Two runs can open a record at the same time. Each calls this afterwards, and the lower id wins.
    ``ended_ids`` are known not to be open, which saves a request for each.
    """
    # All environments are searched, since the stack's may have changed while a record was open.
    task = f"{_TASK_PREFIX}{record.stack}"
    for deployment in step.github.list_deployments(_MAX_RIVALS_CHECKED, task=task):
        earlier = _build_record(step, deployment, statuses=[])
        if earlier is None or earlier.id >= record.id:
            continue

        is_same_tick = earlier.approval.tick_id == record.approval.tick_id
        if is_same_tick or earlier.id not in ended_ids:
            earlier = _build_record(step, deployment, read_own_statuses(step, deployment.id))
            if earlier is not None and (is_same_tick or earlier.is_open):
                return earlier
    return None


def set_status(step: Step, record: Record, state: State, description: str) -> Status:
    """Add a status that links to this attempt, as the one that deploys or ended the record."""
    return step.github.create_status(record.id, state, description, step.run.url)


def get_open_records(records: Iterable[Record]) -> dict[str, Record]:
    """Return the open record of each stack. If a race briefly leaves several, the oldest wins."""
    newest_first = sorted(records, key=lambda record: record.id, reverse=True)
    return {record.stack: record for record in newest_first if record.is_open}


def group_by_stack(records: Mapping[int, Record]) -> dict[str, list[Record]]:
    """Return the records of each stack, newest first."""
    grouped: dict[str, list[Record]] = {}
    for record_id in sorted(records, reverse=True):
        grouped.setdefault(records[record_id].stack, []).append(records[record_id])
    return grouped


def get_shown_record_ids(board: Board) -> set[int]:
    """Return the ids of the records that rows show as queued or deploying."""
    working_rows = [row for row in board.rows.values() if row.state in WORKING_STATES]
    return {row.deployment for row in working_rows if row.deployment}


def count_affordable_deploys(step: Step, *, running: int) -> int | None:
    """Return how many more deploys the hourly rate limit allows, or None if there is no limit."""
    rate_limit = step.github.get_rate_limit()
    if rate_limit is None:
        return None
    affordable = (rate_limit.remaining - _RESERVED_REQUESTS) // REQUESTS_PER_DEPLOY
    return max(0, affordable - running)


def make_matrix_entry(step: Step, record: Record) -> GoDocument:
    """Describe a record for the job that applies it.

    The job needs the environment, because GitHub's protection rules apply to jobs, not to records.
    """
    return {
        "deployment": record.id,
        "stack": record.stack,
        "environment": _get_environment(step, record.stack),
    }


def draw_record_row(step: Step, record: Record, old_row: DashboardRow | None) -> DashboardRow:
    """Draw the row of an open record, keeping the failed deploy of the stack's old row."""
    deployment = body.Deployment(
        id=record.id,
        at=record.opened_at,
        ticker=record.approval.ticker,
        run=record.run,
        behind=tuple(sorted(record.approval.behind)),
        by_rule=record.approval.by_rule,
    )
    draw = body.draw_queued_row if record.is_waiting else body.draw_deploying_row
    return draw(record.stack, deployment, step.settings, failed=old_row.failed if old_row else None)


def make_recent_deploy(record: Record, ended_at: datetime, run_id: str) -> body.RecentDeploy:
    approval = record.approval
    return body.RecentDeploy(record.stack, ended_at, approval.ticker, run_id, approval.by_rule)


def _get_environment(step: Step, stack: str) -> str:
    entry = step.config.entry(stack)
    return entry.environment if entry and entry.environment else DEFAULT_ENVIRONMENT
