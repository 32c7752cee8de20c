"""Opens the deployment records for approved ticks.

A valid tick may still have to wait: for a newer run, a scan, a dependency, or the rate limit. It
then stays ticked and gets no record. If a dependency already has an open record, the tick gets a
record that is queued behind that one.
"""

from collections.abc import Collection, Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

from sluiceway.dashboard.body import Board, Tick
from sluiceway.dashboard.commits.freshness import (
    OUTDATED,
    find_outdated_ticks,
    find_unscanned_stacks,
)
from sluiceway.dashboard.deployments.records import (
    Approval,
    Record,
    TickId,
    count_affordable_deploys,
    find_rival,
    get_open_records,
    make_matrix_entry,
    open_record,
    set_status,
)
from sluiceway.dashboard.deployments.rules import DeployRules
from sluiceway.dashboard.errors import GitHubError
from sluiceway.dashboard.github import State
from sluiceway.dashboard.resolve.review import Refusal
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.stacks import Stack

_UNSCANNED = (
    "The branch is at {commit}, with changes that affect this stack and that no scan has seen. "
    "It is scanned first: the tick is deployed only if its row stays the same."
)
_RATE_LIMITED = (
    "GitHub's hourly limit of requests has no room for its deploy now. "
    "The first run after {time} takes it: to start one, tick “Scan all stacks now”."
)


@dataclass
class RemainingTicks:
    """How many valid ticks got no record."""

    waiting: int = 0
    over_limit: int = 0
    """These could have been deployed, but the batch was full."""


class Batch:
    """The records that one ``resolve`` opens, and what became of the other ticks."""

    def __init__(
        self,
        step: Step,
        board: Board,
        records: Collection[Record],
        refusals: Iterable[Refusal],
    ) -> None:
        self._step = step
        self._board = board
        self._open_records = get_open_records(records)
        self._ended_ids = {record.id for record in records if not record.is_open}

        self.opened: list[Record] = []
        self.adopted: list[Record] = []
        """Open records of other runs. Their rows are drawn too, so that they can be found again."""
        self.refusals = list(refusals)
        self.wait_reasons: dict[str, str] = {}
        self.remaining = RemainingTicks()

    def adopt_records_of_other_runs(self, ticks: Iterable[Tick]) -> None:
        """Find open records for these very ticks. A refusal's note would use their ticks up."""
        for tick in ticks:
            record = self._open_records.get(tick.stack)
            if record and record.approval.tick_id == TickId.from_tick(tick):
                self.adopted.append(record)

    def open_records(
        self, approvals: Sequence[Approval], rules: DeployRules, limit: int, over_limit_notice: str
    ) -> None:
        """Open up to ``limit`` records, but no more than the rate limit allows to finish."""
        step = self._step
        unscanned = find_unscanned_stacks(step, self._board) if approvals else set()
        tick_times = {approval.stack: approval.ticked_at for approval in approvals}
        outdated = find_outdated_ticks(step, tick_times) | rules.outdated

        # This is counted only once, because a deploy's cost already includes opening its record.
        running = sum(not record.is_waiting for record in self._open_records.values())
        affordable = count_affordable_deploys(step, running=running)
        rate_limit = step.github.get_rate_limit()

        for approval in approvals:
            stack = approval.stack
            dependencies = step.get_dependencies(stack)
            if stack in outdated:
                self._let_wait(stack, OUTDATED)
            elif unscanned.intersection((stack, *dependencies)):
                step.result.rescan = True
                self._let_wait(stack, _UNSCANNED.format(commit=step.run.sha[:7]))
            elif out_of_time := self.check_time_limit(stack):
                self._let_wait(stack, out_of_time)
            elif rate_limit and len(self.opened) == affordable:
                reset_time = rate_limit.resets_at.astimezone(step.settings.zone)
                self._let_wait(stack, _RATE_LIMITED.format(time=f"{reset_time:%H:%M %Z}"))
            elif len(self.opened) == limit:
                self.remaining.over_limit += 1
                if over_limit_notice:
                    self.wait_reasons[stack] = over_limit_notice
            elif blocked := self._check_dependencies(step.stacks[stack], dependencies):
                self._let_wait(stack, blocked)
            else:
                self.queue(approval, dependencies)

    def report_records(self) -> None:
        """Add the opened records to the result and the log."""
        step = self._step
        for record in self.opened:
            if record.is_waiting:
                step.result.deployments.append(record.to_document("waiting"))
            else:
                step.result.deployments.append(record.to_document("queued"))
                step.result.matrix.append(make_matrix_entry(step, record))
            step.log(
                f"{record.stack}: record {record.id}, {record.approval.description}. "
                f"{record.description}"
            )

    def _let_wait(self, stack: str, reason: str) -> None:
        self.remaining.waiting += 1
        self.wait_reasons[stack] = reason

    def check_time_limit(self, stack: str) -> str | None:
        """Return a message if this job would apply the record itself, and lacks the time."""
        if not self._step.is_only_job:
            return None
        return self._step.time_limit.check_time_to_deploy(self._step.stacks[stack])

    def _check_dependencies(self, ticked: Stack, dependencies: Sequence[str]) -> str | None:
        """Return a message if a dependency is neither deployed nor has an open record."""
        rows = self._board.rows
        blockers = []
        for stack in dependencies:
            is_deployed = stack in rows and rows[stack].unblocks_dependents
            if not is_deployed and stack not in self._open_records:
                blockers.append(stack)
        if not blockers:
            return None

        if all(stack in rows and rows[stack].deployable for stack in blockers):
            advice = "tick that too"
        else:
            advice = "a row without a box says what it lacks"
        names = ", ".join(blockers)
        if ticked.destroy:
            return f"It is a dependency of {names}, which must be destroyed first: {advice}."
        return f"It depends on {names}, which must be deployed first: {advice}."

    def queue(self, approval: Approval, dependencies: Sequence[str]) -> None:
        """Open a record with a ``queued`` status, behind the open records of its dependencies."""
        open_records = self._open_records
        behind = {stack: open_records[stack].id for stack in dependencies if stack in open_records}
        record = self._open_unless_taken(replace(approval, behind=behind))
        if record is None:
            return

        if behind:
            # A waiting record links to no run. Whichever run starts it becomes its owner.
            description = f"Waits for {', '.join(behind)}."
            self._step.github.create_status(record.id, State.QUEUED, description)
        else:
            description = "Its deploy follows."
            set_status(self._step, record, State.QUEUED, description)

        owner = None if behind else approval.attempt
        record = replace(record, state=State.QUEUED, owner=owner, description=description)
        open_records[record.stack] = record
        self.opened.append(record)

    def _open_unless_taken(self, approval: Approval) -> Record | None:
        """Open a record. Return None if another run opened one first."""
        record = open_record(self._step, approval)
        rival = find_rival(self._step, record, self._ended_ids)
        if rival is None:
            return record

        # If a response was lost and GitHub listed the record late, the rival is our own first try.
        if rival.state is None and rival.approval == approval:
            self._discard(record, f"This record was made twice; {rival.id} is the one that counts.")
            return rival

        self._discard(record, f"Another run took this tick (record {rival.id}).")
        reason = "Another run took this tick."
        self.refusals.append(
            Refusal(approval.stack, approval.hash, approval.ticker, reason, needs_comment=False)
        )
        if rival.is_open:
            self._open_records[approval.stack] = rival
            self.adopted.append(rival)
        return None

    def _discard(self, record: Record, description: str) -> None:
        # If this fails, the record has no status. Then nothing deploys it, and `settle` ends it.
        with suppress(GitHubError):
            set_status(self._step, record, State.ERROR, description)
