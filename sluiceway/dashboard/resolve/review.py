"""Decides which ticks count: those of a user with write access whom ``tickers`` allows."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass

from sluiceway.dashboard.body import Tick
from sluiceway.dashboard.deployments.records import Approval, Record, TickId
from sluiceway.dashboard.deployments.rules import DeployRules, TickerCheck
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.text import make_visible


@dataclass(frozen=True, slots=True)
class Refusal:
    """A tick that deploys nothing. Its box is cleared, with ``reason`` as the note."""

    stack: str
    hash: str
    ticker: str | None
    reason: str
    needs_comment: bool = True
    """A note only lasts until the next scan, so the reason is usually repeated in a comment."""


def review_ticks(
    step: Step, rules: DeployRules, ticks: Iterable[Tick], records: Collection[Record]
) -> tuple[list[Approval], list[Refusal]]:
    """Return the valid ticks with dependencies first, and the refused ones. Nothing is written."""
    reviewer = _Reviewer(step, rules, records)
    approvals: dict[str, Approval] = {}
    refusals: list[Refusal] = []
    for tick in ticks:
        verdict = reviewer.review(tick)
        if isinstance(verdict, Approval):
            approvals[tick.stack] = verdict
        else:
            refusals.append(verdict)

    approved_stacks = [step.stacks[stack] for stack in approvals]
    ordered = step.graph.sort(approved_stacks)
    return [approvals[stack.id] for stack in ordered], refusals


class _Reviewer:
    def __init__(self, step: Step, rules: DeployRules, records: Collection[Record]) -> None:
        self._step = step
        self._rules = rules
        self._records = records
        self._tickers = TickerCheck(step, rules)

    def review(self, tick: Tick) -> Approval | Refusal:
        if tick.stack not in self._step.stacks:
            return _refuse(tick, f"There is no stack {make_visible(tick.stack)} any more.")
        if refusal := self._check_records(tick):
            return refusal
        if reason := self._rules.check_stack(tick.stack):
            return _refuse(tick, reason)

        edit = tick.edit
        if edit is None:
            return _refuse(tick, tick.problem)
        if edit.editor is None:
            return _refuse(tick, "The account that ticked this is deleted.")
        if edit.by_bot:
            return _refuse(tick, "A bot ticked this; only users can approve.")
        if reason := self._tickers.check(edit.editor, tick.stack):
            return _refuse(tick, reason)

        return Approval(
            stack=tick.stack,
            hash=tick.hash,
            ticker=edit.editor,
            ticked_at=edit.at.isoformat(),
            attempt=self._step.run.require_attempt(),
            drift=tick.drift,
        )

    def _check_records(self, tick: Tick) -> Refusal | None:
        """Refuse a tick if its stack is locked by an open record, or if it already had a record."""
        if any(record.is_open and record.stack == tick.stack for record in self._records):
            reason = "A deployment of this stack is already under way."
            return _refuse(tick, reason, needs_comment=False)

        tick_id = TickId.from_tick(tick)
        earlier_records = [record for record in self._records if record.approval.tick_id == tick_id]
        if not earlier_records:
            return None
        record = earlier_records[-1]
        reason = (
            f"This tick was used before, and ended as {record.state}: "
            f"{record.description} Tick again to try again."
        )
        return _refuse(tick, reason, needs_comment=record.failed)


def _refuse(tick: Tick, reason: str, *, needs_comment: bool = True) -> Refusal:
    ticker = tick.edit.editor if tick.edit else None
    return Refusal(tick.stack, tick.hash, ticker, reason, needs_comment=needs_comment)
